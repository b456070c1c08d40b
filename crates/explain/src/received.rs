//! The notes that a server got, and what each of them led to.

use std::rc::Rc;

use cluster::{Cluster, Envelope, Event, EventKind, NetworkEvent, ServerEvent};
use raft::{Effect, Micros, ServerId};
use text::Texts;

use super::explanation::Explanation;
use super::note::note;
use super::step::{tell_step, tell_step_after};

/// A note that a server got.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Received {
    /// When, in virtual time.
    pub at: Micros,
    /// The note.
    pub note: Rc<Envelope>,
    /// The message's title and details, in one line.
    pub says: String,
    /// How the server handled it.
    pub outcome: NoteOutcome,
    /// The explanation of the server's reaction.
    pub text: String,
}

/// How a server handled a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoteOutcome {
    /// It did what the note asked for, or took what it says.
    Accepted,
    /// It did not grant what it was asked for.
    Refused,
    /// It took no notice.
    Ignored,
}

/// The notes that a server got in a step, the latest first; `before` is the table before it.
#[must_use]
pub fn received(
    texts: &Texts,
    before: &Cluster,
    events: &[Event],
    server: ServerId,
) -> Vec<Received> {
    let steps = events.chunk_by(|a, b| a.step == b.step).enumerate();
    let notes = steps.filter_map(|(nth, events)| {
        let (at, delivered) = events.iter().find_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Delivered(note)) if note.to == server => {
                Some((event.at, note))
            }
            _ => None,
        })?;
        // Only of the first of several steps the table before it is known.
        let lines = match nth {
            0 => tell_step_after(texts, before, events),
            _ => tell_step(texts, events),
        };
        let own = |line: &&Explanation| line.server == Some(server);
        let text: Vec<&str> = lines.iter().filter(own).map(|line| line.text.as_str()).collect();
        let said = note(texts, delivered);
        Some(Received {
            at,
            note: delivered.clone(),
            says: format!("{} · {}", said.title, said.detail),
            outcome: outcome(events, server),
            text: text.join(" "),
        })
    });
    let mut notes: Vec<Received> = notes.collect();
    notes.reverse();
    notes
}

fn outcome(events: &[Event], server: ServerId) -> NoteOutcome {
    let mut outcomes = events.iter().rev().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Acted(id, acted)) if *id == server => match acted.effect {
            Effect::Refused { .. } => Some(NoteOutcome::Refused),
            Effect::Ignored { .. } => Some(NoteOutcome::Ignored),
            _ => None,
        },
        _ => None,
    });
    outcomes.next().unwrap_or(NoteOutcome::Accepted)
}
