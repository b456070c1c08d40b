//! The trace viewer's panel that describes the current line of the trace and any violations on that
//! line.

use text::{Key, Texts, key};
use trace_check::{ObservedState, ObservedStep, StateChange, TraceViolation};
use yew::prelude::*;

use crate::trace_viewer::reader::{LineSource, RawLine, SharedRun};
use crate::trace_viewer::stage::message_card::answer;
use crate::trace_viewer::stage::server_card::ServerCard;

/// Renders a line's description, with the raw line in a collapsed section.
pub(crate) fn step_summary(texts: &Texts, step: &ObservedStep, run: &SharedRun) -> Html {
    let answer = answer(texts, step);
    let changes = step.changes(texts);
    let time =
        step.time.as_deref().map(|it| texts.with(key!("trace-time"), &[("time", it.into())]));
    html! {
        <div class="trace-step" role="status">
            <small>{ run.line_label(texts, step.file, step.number, Some(step.run)) }
                { time.map(|time| format!(" · {time}")) }</small>
            <h2>{ step.sentence(texts) }</h2>
            <ul class="trace-changes">
                if let Some((class, answer)) = answer { <li {class}>{ answer }</li> }
                { for changes.into_iter().map(|change| html! { <li>{ change }</li> }) }
            </ul>
            <details class="trace-raw">
                <summary>{ texts.get(key!("trace-raw")) }</summary>
                <RawLine run={run.clone()} line={LineSource::of(step)} />
            </details>
        </div>
    }
}

/// Renders a line's violations, and the state of the line's server before and after the event.
pub(crate) fn violation_details<'a>(
    texts: &Texts,
    step: &ObservedStep,
    violations: impl Iterator<Item = &'a TraceViolation>,
) -> Html {
    let reason = |violation: &TraceViolation| {
        let rule = violation.rule;
        html! {
            <li>
                <b>{ violation.sentence(texts) }</b>
                <p>{ texts.get(rule.description_key) }{ " " }
                    <span class="trace-section">{ rule.section }{ " · " }
                        <a href={format!("?lesson={}", rule.lesson)} target="_blank">{ texts.get(key!("trace-lesson")) }</a>
                    </span></p>
            </li>
        }
    };
    let reasons: Html = violations.map(reason).collect();
    let change = step.change();
    let after = step.state(&step.server).unwrap_or(&step.before);
    let card = |title: Key, state: &ObservedState, is_after: bool| {
        let card = ServerCard {
            name: &step.server,
            label: &step.server,
            state,
            is_crashed: if is_after { step.is_crashed(&step.server) } else { step.was_crashed },
        };
        let change = if is_after { change.clone() } else { StateChange::default() };
        html! { <figure><figcaption>{ texts.get(title) }</figcaption>{ card.render_compared(texts, &change) }</figure> }
    };
    html! {
        <div class="trace-violation">
            <h2>{ "✗ " }{ texts.get(key!("trace-forbidden")) }</h2>
            <ul>{ reasons }</ul>
            <div class="trace-compared">
                { card(key!("trace-before"), &step.before, false) }
                { card(key!("trace-after"), after, true) }
            </div>
        </div>
    }
}
