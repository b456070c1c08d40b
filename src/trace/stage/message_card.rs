//! The card that shows a line's message.

use observed::{ObservedEvent, ObservedMoment, ObservedRpc};
use text::{Texts, key};
use yew::prelude::*;

use crate::ui::names::term_class;

/// The maximum number of entries shown.
const CELLS: usize = 5;

/// Renders the line's message, if it has one. `style` positions the card, and `label`
/// shortens a server's name.
pub(crate) fn message_card(
    texts: &Texts,
    moment: &ObservedMoment,
    style: Option<String>,
    label: &dyn Fn(&str) -> String,
) -> Html {
    let Some(message) = moment.message() else {
        return html! {};
    };
    let (title, consent) = message.title();
    let verdict = consent.map(|yes| if yes { "consent" } else { "refusal" });
    let is_received = matches!(moment.event, ObservedEvent::Received(_));
    html! {
        <article key={moment.number} class={classes!("trace-note", verdict, consent.map(|_| "reply"),
                is_received.then_some("come"), term_class(message.term.unwrap_or_default()))}
            {style} data-from={message.from.clone()} data-to={message.to.clone()}>
            <p><b class="note-way">{ format!("{}→{}", label(&message.from), label(&message.to)) }</b>{ " " }
                <span class="note-kind">{ texts.get(title) }</span></p>
            <p class="note-detail">{ message.detail(texts) }</p>
            { entries(&message.rpc) }
            if let Some((class, answer)) = answer(texts, moment) { <p {class}>{ answer }</p> }
        </article>
    }
}

/// Returns the CSS class and text of the message's outcome, if the line shows it.
pub(crate) fn answer(texts: &Texts, moment: &ObservedMoment) -> Option<(&'static str, String)> {
    if matches!(moment.event, ObservedEvent::Lost(_)) {
        return Some(("trace-no", format!("✗ {}", texts.get(key!("diagram-sign-lost")))));
    }
    let is_vote = matches!(moment.message()?.rpc, ObservedRpc::RequestVote { .. });
    let (class, key) = match (is_vote, moment.consent?) {
        (true, true) => ("trace-yes", key!("note-vote-granted")),
        (true, false) => ("trace-no", key!("note-vote-refused")),
        (false, true) => ("trace-yes", key!("note-accepted")),
        (false, false) => ("trace-no", key!("note-rejected")),
    };
    Some((class, texts.get(key)))
}

/// Renders the entries of an AppendEntries as log cells.
fn entries(rpc: &ObservedRpc) -> Html {
    let ObservedRpc::AppendEntries { entries: Some(entries), .. } = rpc else {
        return html! {};
    };
    let cell = |term: &u64| {
        html! { <span class={classes!("cell", "uncommitted", term_class(*term))}><b>{ *term }</b></span> }
    };
    html! {
        if !entries.is_empty() {
            <div class="log-cells">
                { for entries.iter().take(CELLS).map(cell) }
                if entries.len() > CELLS { <span class="log-hidden">{ "…" }</span> }
            </div>
        }
    }
}
