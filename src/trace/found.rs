//! The findings on a trace: Raft's properties, the breaches of its rules, and the reasons for the
//! other steps. Each links to its line.

use observed::{ObservedMoment, ObservedRun, RULES, TraceBreach};
use text::{Key, Texts, key};
use yew::prelude::*;

use super::reading::ReadingStage;
use super::walk::Walk;

/// So many breaches are listed: what comes after the first one may follow from it.
const LISTED: usize = 50;

/// So many reasons are told, of so many lines before the one that is shown.
const REASONS: usize = 4;
const REASONS_AMONG: usize = 100;

/// The rules that are the properties of Figure 3, and their lamps.
const LAMPS: [(&str, Key); 5] = [
    ("election-safety", key!("lamp-election-safety")),
    ("leader-append-only", key!("lamp-leader-append-only")),
    ("log-matching", key!("lamp-log-matching")),
    ("leader-completeness", key!("lamp-leader-completeness")),
    ("state-machine-safety", key!("lamp-state-machine-safety")),
];

/// The list of breaches, or that there is nothing to list; and what the verdict rests on.
pub(super) fn found(texts: &Texts, run: &ObservedRun, stage: ReadingStage, walk: &Walk) -> Html {
    let (breaches, progress) = (run.breaches(), run.progress());
    let breach = |(place, breach): &(usize, TraceBreach)| {
        way_to(texts, walk, (*place, breach.line), breach.sentence(texts).into())
    };
    let more = progress.summary.breaches.saturating_sub(LISTED);
    let is_judged = is_whole(run) && !progress.summary.has_clocks;
    html! {
        <div class="trace-found">
            { cut_short(texts, run, stage) }
            if !breaches.is_empty() {
                <h3>{ texts.get(key!("trace-found")) }</h3>
                <ol>{ for breaches.iter().take(LISTED).map(breach) }</ol>
                if more > 0 { <p>{ texts.with(key!("trace-more"), &[("count", more.into())]) }</p> }
            } else if is_judged {
                <h3 class="trace-allowed">{ "✓ " }{ texts.get(key!("trace-allowed")) }</h3>
            } else if progress.is_over && run.is_empty() {
                <h3>{ texts.get(key!("trace-words-none")) }</h3>
            }
            <p>{ progress.summary.caveat(texts) }</p>
            if progress.joins_by_content { <small>{ texts.get(key!("trace-by-content")) }</small> }
        </div>
    }
}

/// Whether all of a trace has been read, and it tells something.
pub(super) fn is_whole(run: &ObservedRun) -> bool {
    run.progress().is_over && run.progress().mistake.is_none() && !run.is_empty()
}

/// Why a trace has not been read to its end.
pub(super) fn cut_short(texts: &Texts, run: &ObservedRun, stage: ReadingStage) -> Html {
    let why = match (stage, &run.progress().mistake) {
        (_, Some(mistake)) => {
            let reason = ("reason", mistake.reason.sentence(texts).into());
            texts.with(key!("trace-mistake"), &[("line", mistake.line.into()), reason])
        }
        (ReadingStage::Canceled, _) => texts.get(key!("trace-canceled")),
        (ReadingStage::Failed, _) => texts.get(key!("trace-failed")),
        (ReadingStage::UnderWay | ReadingStage::Over, _) => return html! {},
    };
    html! { <p class="trace-mistake" role="alert">{ why }</p> }
}

/// Whether each property holds of what is told up to this place.
pub(super) fn lamps(texts: &Texts, run: &ObservedRun, at: usize) -> Html {
    let lamp = |(name, lamp): (&'static str, Key)| {
        let holds = !run.breaches().iter().any(|(place, it)| *place <= at && it.rule.name == name);
        let (sign, state) =
            if holds { ("✓", key!("lamp-holds")) } else { ("✗", key!("lamp-violated")) };
        let says = RULES.iter().find(|rule| rule.name == name).map(|rule| texts.get(rule.says));
        html! {
            <li class="lamp" data-property={name} data-holds={holds.to_string()} title={says}>
                <span class="lamp-sign" aria-hidden="true">{ sign }</span>{ texts.get(lamp) }
                <span class="only-heard">{ texts.get(state) }</span>
            </li>
        }
    };
    html! { <ul class="trace-lamps" aria-label={texts.get(key!("lamps-label"))}>{ for LAMPS.map(lamp) }</ul> }
}

/// The last elections, refusals and commits up to the line that is shown, each with the rule behind it.
pub(super) fn why(texts: &Texts, run: &ObservedRun, walk: &Walk) -> Html {
    let reason = |moment: &ObservedMoment| {
        let rule = moment.why().filter(|_| !walk.breaches.contains(&moment.place))?;
        let words = html! { <>{ moment.sentence(texts) }<small>{ texts.get(rule) }</small></> };
        Some(way_to(texts, walk, (moment.place, moment.number), words))
    };
    let moments = run.between(walk.at.saturating_sub(REASONS_AMONG)..walk.at + 1);
    let reasons: Vec<Html> = moments.iter().rev().filter_map(reason).take(REASONS).collect();
    html! {
        if !reasons.is_empty() {
            <div class="trace-found"><h3>{ texts.get(key!("why-title")) }</h3><ol>{ for reasons }</ol></div>
        }
    }
}

/// Words that lead to the line with this place and number.
fn way_to(texts: &Texts, walk: &Walk, (place, number): (usize, usize), words: Html) -> Html {
    html! {
        <li>
            <button type="button" class="trace-go" aria-current={(place == walk.at).then_some("true")}
                onclick={walk.go.reform(move |_| place)}>
                <small>{ texts.with(key!("trace-line"), &[("line", number.into())]) }</small>
                <span>{ words }</span>
            </button>
        </li>
    }
}
