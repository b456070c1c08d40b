//! The trace viewer's panels that show how thoroughly a trace was checked: the warnings, the runs
//! (tests or Raft groups) in the trace, and the rules that could not be checked for lack of data.

use text::{Texts, key};
use trace_check::{ObservedRun, RaftRule, TraceReport, TraceRun, TraceWarning};
use yew::prelude::*;

use crate::trace_viewer::playback::Playback;
use crate::trace_viewer::reader::SharedRun;

/// The maximum number of runs to list.
const LISTED_RUNS: usize = 40;

/// The maximum number of failure messages shown above the current line.
const LISTED_FAILURES: usize = 3;

/// Renders the failures that the tests report, unless a violation already explains them. If
/// the current line belongs to a failed test, also renders the final states of its servers.
pub(crate) fn failures(texts: &Texts, run: &SharedRun, playback: &Playback) -> Html {
    let trace = run.borrow();
    let failures = trace.report().warnings.iter().filter(|it| it.is_test_failure());
    let final_states = || {
        let test = trace.at(playback.at).and_then(|step| trace.report().runs.get(step.run));
        test.map_or_default(|it| it.describe_final_states(texts))
    };
    html! {
        if is_failure_unexplained(&trace) {
            <div class="trace-found trace-warnings trace-failure">
                <h2>{ "✗ " }{ texts.get(key!("trace-failure")) }</h2>
                <ol>{ for failures.take(LISTED_FAILURES).map(|it| warning(texts, run, playback, it)) }</ol>
                <small>{ texts.get(key!("trace-failure-unexplained")) }</small>
                { for final_states().into_iter().map(|it| html! { <p class="trace-final-state">{ it }</p> }) }
            </div>
        }
    }
}

/// Returns whether a test has failed although no rule was violated.
pub(crate) fn is_failure_unexplained(run: &ObservedRun) -> bool {
    run.report().failed_tests > 0 && run.violations().is_empty()
}

/// Renders the warnings that [`failures`] does not show.
pub(crate) fn warnings(texts: &Texts, run: &SharedRun, playback: &Playback) -> Html {
    let trace = run.borrow();
    let mut shown_above = 0..if is_failure_unexplained(&trace) { LISTED_FAILURES } else { 0 };
    let rest = trace
        .report()
        .warnings
        .iter()
        .filter(|it| !it.is_test_failure() || shown_above.next().is_none());
    let rest: Vec<Html> = rest.map(|it| warning(texts, run, playback, it)).collect();
    html! {
        if !rest.is_empty() {
            <div class="trace-found trace-warnings">
                <h3>{ "⚠ " }{ texts.get(key!("trace-warnings")) }</h3>
                <ol>{ for rest }</ol>
            </div>
        }
    }
}

/// Renders a warning. If it is about a specific event, it links to that event's line.
fn warning(texts: &Texts, run: &SharedRun, playback: &Playback, warning: &TraceWarning) -> Html {
    let label = warning.location.map(|at| run.line_label(texts, at.file, at.line, warning.run));
    let content = html! { <><small>{ label }</small><span>{ warning.sentence(texts) }</span></> };
    html! {
        <li data-warning={warning.kind.clone()}>
            if let Some(position) = warning.position {
                <button type="button" class="trace-go" onclick={playback.seek.reform(move |_| position)}>{ content }</button>
            } else {
                <p class="trace-go">{ content }</p>
            }
        </li>
    }
}

/// Renders a summary of how much of the input was used, and a collapsed list that shows which rules
/// were checked.
pub(crate) fn coverage(texts: &Texts, report: &TraceReport) -> Html {
    let run = |(index, run): (usize, &TraceRun)| {
        let name = run.name(texts).unwrap_or_else(|| (index + 1).to_string());
        html! { <li>{ (run.violations > 0 || run.has_failed).then_some("✗ ") }{ name }</li> }
    };
    let rule = |rule: &'static RaftRule, is_checked: bool| {
        let lack = match is_checked {
            true => report.missing_for(rule.name).map(|needs| (key!("trace-rule-partly"), needs)),
            false => Some((key!("trace-property-unchecked"), rule.needs())),
        };
        html! {
            <li data-rule={rule.name}>
                { texts.get(rule.description_key) }
                if let Some((extent, needs)) = lack {
                    <small>{ texts.get(extent) }
                        // An operator cannot add fields to an application's log.
                        if report.system().is_none() {
                            { ": " }{ texts.with(key!("trace-rule-needs"), &[("fields", needs.into())]) }
                        }
                    </small>
                }
            </li>
        }
    };
    html! {
        <div class="trace-coverage">
            { for report.remarks(texts).into_iter().chain(report.describe_input(texts)).map(|line| html! { <p>{ line }</p> }) }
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
