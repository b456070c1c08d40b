//! The results of checking a trace: the safety properties, the violations and explanations of
//! recent steps.

use observed::{ObservedMoment, ObservedRun, RULES, TraceBreach};
use text::{Key, Texts, key};
use yew::prelude::*;

use crate::trace::playback::Playback;
use crate::trace::reader::{ReadingStage, SharedRun};

/// The maximum number of violations listed. Later ones often follow from the first.
const LISTED: usize = 50;

/// The number of steps explained, and the number of recent lines searched for them.
const REASONS: usize = 4;
const REASONS_AMONG: usize = 100;

/// The rule names and labels of the five safety properties (Figure 3).
const PROPERTIES: [(&str, Key); 5] = [
    ("election-safety", key!("lamp-election-safety")),
    ("leader-append-only", key!("lamp-leader-append-only")),
    ("log-matching", key!("lamp-log-matching")),
    ("leader-completeness", key!("lamp-leader-completeness")),
    ("state-machine-safety", key!("lamp-state-machine-safety")),
];

/// Renders the verdict: the list of violations, and any limits of the check.
pub(crate) fn findings(
    texts: &Texts,
    shared: &SharedRun,
    stage: ReadingStage,
    playback: &Playback,
) -> Html {
    let run = &*shared.borrow();
    let (breaches, progress) = (run.breaches(), run.progress());
    let breach = |(place, breach): &(usize, TraceBreach)| {
        let is_plain = run.report().runs.len() == 1 && shared.file_name(0).is_none();
        let moment = (!is_plain).then(|| run.at(*place)).flatten();
        let (file, of_run) = moment.map_or((0, None), |it| (it.file, Some(it.run)));
        let label = shared.line_label(texts, file, breach.line, of_run);
        line_link(playback, (*place, label), breach.sentence(texts).into())
    };
    let more = progress.summary.breaches.saturating_sub(LISTED);
    let is_checked = is_complete(run) && !run.report().is_unchecked();
    html! {
        <div class="trace-found">
            { interruption(texts, shared, stage) }
            if !breaches.is_empty() {
                <h3>{ texts.get(key!("trace-found")) }</h3>
                <ol>{ for breaches.iter().take(LISTED).map(breach) }</ol>
                if more > 0 { <p>{ texts.with(key!("trace-more"), &[("count", more.into())]) }</p> }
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
    run.progress().is_over && run.progress().mistake.is_none() && !run.is_empty()
}

/// Renders the reason why reading stopped early, if it did.
pub(crate) fn interruption(texts: &Texts, shared: &SharedRun, stage: ReadingStage) -> Html {
    let run = shared.borrow();
    let file = run.failed_file().and_then(|file| shared.file_name(file)).map(|name| name + ": ");
    let why = match (stage, &run.progress().mistake) {
        (_, Some(mistake)) => {
            let reason = ("reason", mistake.reason.sentence(texts).into());
            texts.with(key!("trace-mistake"), &[("line", mistake.line.into()), reason])
        }
        (ReadingStage::Canceled, _) => texts.get(key!("trace-canceled")),
        (ReadingStage::Failed, _) => texts.get(key!("trace-failed")),
        (ReadingStage::Running | ReadingStage::Over, _) => return html! {},
    };
    html! { <p class="trace-mistake" role="alert">{ file }{ why }</p> }
}

/// Renders whether each safety property holds up to position `at`, or that it had no data.
pub(crate) fn safety_properties(texts: &Texts, run: &ObservedRun, at: usize) -> Html {
    let property = |(name, property): (&'static str, Key)| {
        let holds = !run.breaches().iter().any(|(place, it)| *place <= at && it.rule.name == name);
        let (sign, state, holds) = match holds {
            false => ("✗", key!("lamp-violated"), "false"),
            true if run.report().has_checked(name) => ("✓", key!("lamp-holds"), "true"),
            true => ("?", key!("trace-property-unchecked"), "unknown"),
        };
        let says = RULES.iter().find(|rule| rule.name == name).map(|rule| texts.get(rule.says));
        html! {
            <li class="lamp" data-property={name} data-holds={holds} title={says}>
                <span class="lamp-sign" aria-hidden="true">{ sign }</span>{ texts.get(property) }
                <span class="only-heard">{ texts.get(state) }</span>
            </li>
        }
    };
    html! { <ul class="trace-lamps" aria-label={texts.get(key!("lamps-label"))}>{ for PROPERTIES.map(property) }</ul> }
}

/// Renders the latest elections, rejections and commits, each with the rule that explains it.
pub(crate) fn why(texts: &Texts, shared: &SharedRun, playback: &Playback) -> Html {
    let run = shared.borrow();
    let reason = |moment: &ObservedMoment| {
        let rule = moment.why().filter(|_| !playback.breaches.contains(&moment.place))?;
        let content = html! { <>{ moment.sentence(texts) }<small>{ texts.get(rule) }</small></> };
        let label = shared.line_label(texts, moment.file, moment.number, None);
        Some(line_link(playback, (moment.place, label), content))
    };
    let moments = run.between(playback.at.saturating_sub(REASONS_AMONG)..playback.at + 1);
    let reasons: Vec<Html> = moments.iter().rev().filter_map(reason).take(REASONS).collect();
    html! {
        if !reasons.is_empty() {
            <div class="trace-found"><h3>{ texts.get(key!("why-title")) }</h3><ol>{ for reasons }</ol></div>
        }
    }
}

/// Renders a list item that jumps to the line at this position.
fn line_link(playback: &Playback, (place, label): (usize, String), content: Html) -> Html {
    html! {
        <li>
            <button type="button" class="trace-go" aria-current={(place == playback.at).then_some("true")}
                onclick={playback.go.reform(move |_| place)}>
                <small>{ label }</small>
                <span>{ content }</span>
            </button>
        </li>
    }
}
