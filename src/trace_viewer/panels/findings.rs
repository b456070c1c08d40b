//! The results of checking a trace: the safety properties, the violations, and explanations of
//! recent steps.

use text::{Key, Texts, key};
use trace_check::{ObservedRun, ObservedStep, TraceViolation, listed_rules};
use yew::prelude::*;

use super::coverage::is_failure_unexplained;
use crate::trace_viewer::playback::Playback;
use crate::trace_viewer::reader::{ReadStatus, SharedRun};
use crate::ui::repository::with_program_link;

/// The maximum number of violations to list. Later violations are often consequences of the first.
const MAX_LISTED: usize = 50;

/// The maximum number of recent steps that are listed with an explanation.
const MAX_EXPLAINED: usize = 4;

/// How many lines we look back from the current line to find steps to explain.
const EXPLAINED_WINDOW: usize = 100;

/// The five safety properties from Figure 3 of the Raft paper, each with its rule name and label.
const PROPERTIES: [(&str, Key); 5] = [
    ("election-safety", key!("property-label-election-safety")),
    ("leader-append-only", key!("property-label-leader-append-only")),
    ("log-matching", key!("property-label-log-matching")),
    ("leader-completeness", key!("property-label-leader-completeness")),
    ("state-machine-safety", key!("property-label-state-machine-safety")),
];

/// Renders the verdict: the list of violations, and any caveats about the check.
pub(crate) fn findings(
    texts: &Texts,
    shared: &SharedRun,
    status: ReadStatus,
    playback: &Playback,
) -> Html {
    let run = &*shared.borrow();
    let (violations, progress) = (run.violations(), run.progress());
    let violation = |(position, violation): &(usize, TraceViolation)| {
        let is_single_run = run.report().runs.len() == 1 && shared.file_name(0).is_none();
        let step = (!is_single_run).then(|| run.at(*position)).flatten();
        let (file, run_index) = step.map_or((0, None), |it| (it.file, Some(it.run)));
        let label = shared.line_label(texts, file, violation.line, run_index);
        line_link(playback, (*position, label), violation.sentence(texts).into())
    };
    let more = progress.summary.violations.saturating_sub(MAX_LISTED);
    let is_checked = is_complete(run) && !run.report().is_unchecked();
    html! {
        <div class="trace-found">
            { interruption(texts, shared, status) }
            if !violations.is_empty() {
                <h3>{ texts.get(key!("trace-found")) }</h3>
                <ol>{ for violations.iter().take(MAX_LISTED).map(violation) }</ol>
                if more > 0 { <p>{ texts.with(key!("trace-more"), &[("count", more.into())]) }</p> }
            } else if is_failure_unexplained(run) {
                // The failure is the verdict, and it is shown at the top.
            } else if is_checked {
                <h3 class="trace-allowed">{ "✓ " }{ texts.get(key!("trace-allowed")) }</h3>
            } else if progress.is_over && run.is_empty() {
                <h3>{ texts.get(key!("trace-editor-none")) }</h3>
            } else if is_complete(run) {
                <h3 class="trace-unchecked">{ texts.get(key!("trace-unchecked")) }</h3>
            }
            <p>{ progress.summary.caveat(texts) }</p>
            if progress.joins_by_content { <small>{ texts.get(key!("trace-by-content")) }</small> }
        </div>
    }
}

/// Returns whether the trace was read to its end and has at least one event.
pub(crate) fn is_complete(run: &ObservedRun) -> bool {
    run.progress().is_over && run.progress().error.is_none() && !run.is_empty()
}

/// Renders the reason why reading stopped early, if it did.
pub(crate) fn interruption(texts: &Texts, shared: &SharedRun, status: ReadStatus) -> Html {
    let run = shared.borrow();
    let error = run.progress().error.as_ref();
    let file = error.and_then(|error| shared.file_name(error.file)).map(|name| name + ": ");
    let message = match (status, error) {
        (_, Some(error)) => {
            let reason = ("reason", error.reason.sentence(texts).into());
            texts.with(key!("trace-error"), &[("line", error.line.into()), reason])
        }
        (ReadStatus::Canceled, _) => texts.get(key!("trace-canceled")),
        (ReadStatus::Failed, _) => texts.get(key!("trace-failed")),
        (ReadStatus::Running | ReadStatus::Finished, _) => return html! {},
    };
    html! { <p class="trace-error" role="alert">{ file }{ with_program_link(&message) }</p> }
}

/// Renders whether each safety property holds up to position `at`. If the trace has too little data
/// to check a property, that property gets a question mark. So does every property in a test that
/// fails for no known reason, because the failure may be a violation that the trace does not show.
pub(crate) fn safety_properties(texts: &Texts, run: &ObservedRun, at: usize) -> Html {
    let current = run.at(at).and_then(|step| run.report().runs.get(step.run));
    let current = current.filter(|it| !it.has_failed || it.violations > 0);
    let property = |(name, property): (&'static str, Key)| {
        let holds =
            !run.violations().iter().any(|(position, it)| *position <= at && it.rule.name == name);
        let (symbol, state, holds) = match holds {
            false => ("✗", key!("property-label-violated"), "false"),
            true if current.is_some_and(|it| it.has_checked(name)) => {
                ("✓", key!("property-label-holds"), "true")
            }
            true => ("?", key!("trace-property-unchecked"), "unknown"),
        };
        let description = listed_rules()
            .find(|rule| rule.name == name)
            .map(|rule| texts.get(rule.description_key));
        html! {
            <li class="property" data-property={name} data-holds={holds} title={description}>
                <span class="property-sign" aria-hidden="true">{ symbol }</span>{ texts.get(property) }
                <span class="visually-hidden">{ texts.get(state) }</span>
            </li>
        }
    };
    html! { <ul class="trace-properties" aria-label={texts.get(key!("properties-label"))}>{ for PROPERTIES.map(property) }</ul> }
}

/// Renders the latest elections, rejections and commits, each with the rule that explains it.
pub(crate) fn recent_explanations(texts: &Texts, shared: &SharedRun, playback: &Playback) -> Html {
    let run = shared.borrow();
    let reason = |step: &ObservedStep| {
        let rule = step.rule_key().filter(|_| !playback.violations.contains(&step.position))?;
        let content = html! { <>{ step.sentence(texts) }<small>{ texts.get(rule) }</small></> };
        let label = shared.line_label(texts, step.file, step.number, None);
        Some(line_link(playback, (step.position, label), content))
    };
    let steps = run.between(playback.at.saturating_sub(EXPLAINED_WINDOW)..playback.at + 1);
    let reasons: Vec<Html> = steps.iter().rev().filter_map(reason).take(MAX_EXPLAINED).collect();
    html! {
        if !reasons.is_empty() {
            <div class="trace-found"><h3>{ texts.get(key!("explanation-title")) }</h3><ol>{ for reasons }</ol></div>
        }
    }
}

/// Renders a list item that jumps to the line at this position.
fn line_link(playback: &Playback, (position, label): (usize, String), content: Html) -> Html {
    html! {
        <li>
            <button type="button" class="trace-go" aria-current={(position == playback.at).then_some("true")}
                onclick={playback.seek.reform(move |_| position)}>
                <small>{ label }</small>
                <span>{ content }</span>
            </button>
        </li>
    }
}
