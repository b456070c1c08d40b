//! The trace viewer's panels that show how thoroughly a trace was checked: the warnings, the runs
//! (tests or Raft groups) in the trace, and the rules that could not be checked for lack of data.

use observed::{RaftRule, TraceReport, TraceRun, TraceWarning};
use text::{Texts, key};
use yew::prelude::*;

use crate::trace::playback::Playback;
use crate::trace::reader::SharedRun;

/// The maximum number of runs to list.
const LISTED_RUNS: usize = 40;

/// Renders the warnings. A warning about a specific event links to that event's line.
pub(crate) fn warnings(texts: &Texts, run: &SharedRun, playback: &Playback) -> Html {
    let warning = |warning: &TraceWarning| {
        let label = warning.location.map(|at| run.line_label(texts, at.file, at.line, warning.run));
        let content =
            html! { <><small>{ label }</small><span>{ warning.sentence(texts) }</span></> };
        html! {
            <li data-warning={warning.kind.clone()}>
                if let Some(position) = warning.place {
                    <button type="button" class="trace-go" onclick={playback.seek.reform(move |_| position)}>{ content }</button>
                } else {
                    <p class="trace-go">{ content }</p>
                }
            </li>
        }
    };
    let trace = run.borrow();
    let warnings = &trace.report().warnings;
    html! {
        if !warnings.is_empty() {
            <div class="trace-found trace-warnings">
                <h3>{ "⚠ " }{ texts.get(key!("trace-warnings")) }</h3>
                <ol>{ for warnings.iter().map(warning) }</ol>
            </div>
        }
    }
}

/// Renders a summary of how much of the input was used, and a collapsed list that shows which rules
/// were checked.
pub(crate) fn coverage(texts: &Texts, report: &TraceReport) -> Html {
    let run = |(index, run): (usize, &TraceRun)| {
        let name = run.name(texts).unwrap_or_else(|| (index + 1).to_string());
        html! { <li>{ (run.violations > 0).then_some("✗ ") }{ name }</li> }
    };
    let rule = |rule: &'static RaftRule, is_checked: bool| {
        html! {
            <li data-rule={rule.name} data-checked={is_checked.to_string()}>
                { texts.get(rule.says) }
                if !is_checked {
                    <small>{ texts.get(key!("trace-property-unchecked")) }{ ": " }
                        { texts.with(key!("trace-rule-needs"), &[("fields", rule.needs().into())]) }</small>
                }
            </li>
        }
    };
    html! {
        <div class="trace-coverage">
            { for report.describe_input(texts).into_iter().map(|line| html! { <p>{ line }</p> }) }
            if report.runs.len() > 1 {
                <details>
                    <summary>{ texts.with(key!("trace-runs"), &[("count", report.runs.len().into())]) }</summary>
                    <ul>{ for report.runs.iter().enumerate().take(LISTED_RUNS).map(run) }</ul>
                </details>
            }
            <details>
                <summary>{ report.describe_rules(texts) }</summary>
                <ul>
                    { for report.rules(true).map(|it| rule(it, true)) }
                    { for report.rules(false).map(|it| rule(it, false)) }
                </ul>
            </details>
        </div>
    }
}
