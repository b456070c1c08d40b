//! Computes the rows of the message list, for the page and for the presenter's window. Identical
//! messages on one link share a row.

use std::rc::Rc;

use app_state::AppState;
use cluster::{Cluster, Envelope, EnvelopeId, Fate, Node, Origin};
use layout::Weight;
use presenter_protocol::message::MessageRow;
use raft::ServerSet;
use text::{Key, Texts, key};

/// The maximum number of rows. Deliver all and Drop all cover the other messages too.
const MAX_ROWS: usize = 80;

/// The part of the page's state that determines the rows.
#[derive(Clone, PartialEq)]
pub(super) struct ListState {
    pub(super) cluster: Rc<Cluster>,
    /// The messages in the order of their delivery.
    pub(super) messages: Vec<Rc<Envelope>>,
    selected: Option<EnvelopeId>,
    /// The message that Step delivers.
    next: Option<EnvelopeId>,
    /// The servers that the user plays, whose responses the list must not predict.
    seats: ServerSet,
}

/// Identical messages on one link.
struct Group<'a> {
    /// The marked message, or else the first.
    message: &'a Envelope,
    ids: Vec<u64>,
    tag: Option<Key>,
}

impl ListState {
    pub(super) fn of(state: &AppState) -> Self {
        Self {
            cluster: state.cluster().clone(),
            messages: state.in_flight(),
            selected: state.ui().selected_message(),
            next: state.next_message(),
            seats: state.seats().taken(),
        }
    }

    fn is_marked(&self, message: &Envelope) -> bool {
        self.selected.or(self.next) == Some(message.id)
    }

    /// Returns the rows in the order of their first messages.
    pub(super) fn rows(&self, texts: &Texts) -> Vec<MessageRow> {
        let weights = layout::weights(&self.cluster, self.seats);
        let are_routine = |ids: &[u64]| {
            let mut weighed = self.cluster.network().envelopes().iter().zip(&weights);
            weighed
                .all(|(message, weight)| *weight == Weight::Routine || !ids.contains(&message.id.0))
        };
        let mut rows = Vec::new();
        for Group { message, ids, tag } in self.groups() {
            if rows.len() >= MAX_ROWS && !self.is_marked(message) {
                continue;
            }
            let label = explain::message_label(texts, message);
            rows.push(MessageRow {
                id: message.id.0,
                route: format!("{}→{}", message.from, message.to),
                title: label.title,
                detail: label.short,
                is_positive: label.is_positive,
                tag: tag.map(|key| texts.with(key, &[("server", message.to.into())])),
                is_next: self.next == Some(message.id),
                is_selected: self.selected == Some(message.id),
                is_routine: !self.is_marked(message) && are_routine(&ids),
                ids,
            });
        }
        rows
    }

    fn groups(&self) -> Vec<Group<'_>> {
        let mut groups: Vec<Group<'_>> = Vec::new();
        for message in &self.messages {
            let tag = tag(&self.cluster, message);
            let is_identical = |group: &&mut Group<'_>| {
                (group.message.from, group.message.to, group.tag) == (message.from, message.to, tag)
                    && group.message.message == message.message
            };
            let Some(group) = groups.iter_mut().find(is_identical) else {
                groups.push(Group { message, ids: vec![message.id.0], tag });
                continue;
            };
            group.ids.push(message.id.0);
            if self.is_marked(message) {
                group.message = message;
            }
        }
        groups
    }
}

fn tag(cluster: &Cluster, envelope: &Envelope) -> Option<Key> {
    let (receiver, is_blocked) = (cluster.node(envelope.to), cluster.is_blocked(envelope));
    match () {
        () if envelope.fate == Fate::LostToPartition => Some(key!("flight-lost")),
        () if receiver.is_some_and(Node::is_crashed) => Some(key!("flight-down")),
        () if is_blocked && receiver.is_some_and(Node::is_paused) => Some(key!("flight-paused")),
        () if is_blocked => Some(key!("flight-delayed")),
        () => matches!(envelope.origin, Origin::CopyOf(_)).then_some(key!("message-is-duplicate")),
    }
}
