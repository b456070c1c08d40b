//! The messages that a server received most recently, and how it handled each one.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::RecordedStep;
use explain::{MessageOutcome, Received};
use raft::ServerId;
use text::key;
use yew::prelude::*;

use crate::ui::names::term_class;
use crate::ui::shared::{Shared, use_shared};

/// The maximum number of messages shown.
const MAX_MESSAGES: usize = 5;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ReceivedProps {
    pub(super) past: Rc<VecDeque<Rc<RecordedStep>>>,
    pub(super) server: ServerId,
}

/// Renders the messages, newest first.
#[component]
pub(super) fn ReceivedMessages(props: &ReceivedProps) -> Html {
    let shared = use_shared();
    let steps = props.past.iter().rev();
    let messages: Vec<Received> = steps
        .flat_map(|step| explain::received(&shared.texts, &step.before, &step.events, props.server))
        .take(MAX_MESSAGES)
        .collect();
    html! {
        <section aria-labelledby="inspector-received">
            <h3 id="inspector-received">{ shared.text(key!("inspector-received")) }</h3>
            if messages.is_empty() {
                <p class="panel-reason">{ shared.text(key!("inspector-received-none")) }</p>
            }
            <ol class="received">{ for messages.iter().map(|message| item(&shared, message)) }</ol>
        </section>
    }
}

fn item(shared: &Shared, received: &Received) -> Html {
    let is_reply = received.envelope.message.kind().is_reply();
    let (class, symbol, key) = match received.outcome {
        // A reply does not ask for anything, so it cannot be accepted or rejected.
        MessageOutcome::Accepted if is_reply => ("noted", "·", key!("inspector-processed")),
        MessageOutcome::Accepted => ("accepted", "✓", key!("inspector-accepted")),
        MessageOutcome::Rejected => ("refused", "✗", key!("inspector-rejected")),
        MessageOutcome::Ignored => ("ignored", "–", key!("inspector-ignored")),
    };
    let from =
        shared.texts.with(key!("inspector-from"), &[("from", received.envelope.from.into())]);
    html! {
        <li key={received.at.to_string() + &received.envelope.id.to_string()}
            class={classes!("received-message", class, term_class(received.envelope.message.term()))}>
            <small>{ explain::time(&shared.texts, received.at) }{ " · " }{ from }</small>
            <b>{ &received.summary }</b>
            <span class="received-outcome">
                <span aria-hidden="true">{ symbol }{ " " }</span>{ shared.text(key) }
            </span>
            { ". " }{ &received.text }
        </li>
    }
}
