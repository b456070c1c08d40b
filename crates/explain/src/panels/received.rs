//! The messages that a server received, and how it handled each one.

use std::rc::Rc;

use cluster::{Cluster, Envelope, Event, EventKind, NetworkEvent, ServerEvent};
use raft::{Effect, Micros, ServerId};
use text::Texts;

use crate::explanation::Explanation;
use crate::labels::message::message_label;
use crate::protocol::step::{explain_step, explain_step_with_state};

/// A message that a server received.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Received {
    /// The virtual time of delivery.
    pub at: Micros,
    /// The message.
    pub envelope: Rc<Envelope>,
    /// The message's title and details, in one line.
    pub summary: String,
    /// The outcome of the delivery.
    pub outcome: MessageOutcome,
    /// The explanation of the server's reaction.
    pub text: String,
}

/// The outcome of delivering a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageOutcome {
    /// The server granted the request or processed the reply.
    Accepted,
    /// The server rejected the request.
    Rejected,
    /// The server ignored the message.
    Ignored,
}

/// Returns the messages that a server received in these events, newest first. `before` is the
/// cluster's state before the first event.
#[must_use]
pub fn received(
    texts: &Texts,
    before: &Cluster,
    events: &[Event],
    server: ServerId,
) -> Vec<Received> {
    let steps = events.chunk_by(|a, b| a.step == b.step).enumerate();
    let messages = steps.filter_map(|(nth, events)| {
        let (at, delivered) = events.iter().find_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Delivered(envelope)) if envelope.to == server => {
                Some((event.at, envelope))
            }
            _ => None,
        })?;
        // We have the cluster's state before the first step, but not before the later ones.
        let lines = match nth {
            0 => explain_step_with_state(texts, before, events),
            _ => explain_step(texts, events),
        };
        let is_about_server = |line: &&Explanation| line.server == Some(server);
        let text: Vec<&str> =
            lines.iter().filter(is_about_server).map(|line| line.text.as_str()).collect();
        let label = message_label(texts, delivered);
        Some(Received {
            at,
            envelope: delivered.clone(),
            summary: format!("{} · {}", label.title, label.detail),
            outcome: outcome(events, server),
            text: text.join(" "),
        })
    });
    let mut messages: Vec<Received> = messages.collect();
    messages.reverse();
    messages
}

fn outcome(events: &[Event], server: ServerId) -> MessageOutcome {
    let mut outcomes = events.iter().rev().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(id, effect)) if *id == server => {
            match effect.effect {
                Effect::Rejected { .. } => Some(MessageOutcome::Rejected),
                Effect::Ignored { .. } => Some(MessageOutcome::Ignored),
                _ => None,
            }
        }
        _ => None,
    });
    outcomes.next().unwrap_or(MessageOutcome::Accepted)
}
