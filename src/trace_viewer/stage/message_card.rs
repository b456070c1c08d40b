//! The trace viewer's card for the message that is sent, received or dropped on the current line of
//! the trace.

use text::{Texts, key};
use trace_check::{ObservedEvent, ObservedRpc, ObservedStep};
use yew::prelude::*;

use crate::stage::entry::entry;
use crate::stage::message::{card_content, outcome_class};
use crate::ui::names::term_class;

/// Renders the line's message, if it has one.
pub(crate) fn message_card(texts: &Texts, step: &ObservedStep) -> Html {
    let Some(message) = step.message() else {
        return html! {};
    };
    let (title, outcome) = message.title();
    let terms: &[u64] = match &message.rpc {
        ObservedRpc::AppendEntries { entries: Some(terms), .. } => terms,
        _ => &[],
    };
    let entries = terms.iter().map(|term| entry("", Some(*term), classes!()));
    html! {
        <article class={classes!("message", outcome_class(outcome), term_class(message.term.unwrap_or_default()))}
            data-from={message.from.clone()} data-to={message.to.clone()}>
            { card_content(&texts.get(title), "", entries) }
            <small>{ message.detail(texts) }</small>
            if let Some((class, answer)) = answer(texts, step) { <small {class}>{ answer }</small> }
        </article>
    }
}

/// Returns the CSS class and the text for the message's outcome, such as a granted vote. Returns
/// `None` if the trace line does not reveal the outcome.
pub(crate) fn answer(texts: &Texts, step: &ObservedStep) -> Option<(&'static str, String)> {
    if matches!(step.event, ObservedEvent::Lost(_)) {
        return Some(("trace-no", format!("✕ {}", texts.get(key!("diagram-symbol-lost")))));
    }
    let is_vote = matches!(step.message()?.rpc, ObservedRpc::RequestVote { .. });
    let (class, key) = match (is_vote, step.granted?) {
        (true, true) => ("trace-yes", key!("message-vote-granted")),
        (true, false) => ("trace-no", key!("message-vote-rejected")),
        (false, true) => ("trace-yes", key!("message-accepted")),
        (false, false) => ("trace-no", key!("message-rejected")),
    };
    Some((class, texts.get(key)))
}
