//! Sums up several messages that were delivered or dropped in one action.

use std::rc::Rc;

use cluster::history::Moment;
use cluster::{Cluster, EventKind, NetworkEvent};
use raft::{Effect, ServerId, ServerSet};

use crate::turning_point::{commit_index, server_events};

/// What happened to the messages of one action, and what their receivers did.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Batch {
    /// The number of messages that arrived.
    pub delivered: usize,
    /// The number of messages that were dropped or could not arrive.
    pub lost: usize,
    /// The receivers of the lost messages.
    pub unreached: ServerSet,
    /// Each candidate that was granted a vote, with its new voters.
    pub votes: Vec<(ServerId, ServerSet)>,
    /// The servers that appended entries.
    pub appended: ServerSet,
    /// The servers that rejected a request or denied a vote.
    pub rejected: ServerSet,
    /// The servers whose `commitIndex` advanced.
    pub committed: ServerSet,
    /// The servers that received a message.
    pub reached: ServerSet,
}

impl Batch {
    /// Sums up the steps that led from `before` to `after`.
    pub(crate) fn new(before: &Cluster, moments: &[Rc<Moment>], after: &Cluster) -> Self {
        let mut batch = Self::default();
        for event in moments.iter().flat_map(|it| it.events.iter()) {
            if let EventKind::Network(event) = &event.kind {
                batch.count(event);
            }
        }
        let acted = moments.iter().flat_map(|it| server_events(it));
        let appends = acted.filter(|(_, it)| matches!(it.effect, Effect::Appended { .. }));
        batch.appended = appends.map(|(id, _)| id).collect();
        let has_committed =
            |id: &ServerId| commit_index(after.node(*id)) > commit_index(before.node(*id));
        batch.committed = after.servers().iter().filter(has_committed).collect();
        let vote = |cluster: &Cluster, id| {
            let state = cluster.node(id)?.persistent();
            Some((state.current_term, state.voted_for?))
        };
        for candidate in after.servers().iter() {
            let is_new_voter = |id: &ServerId| {
                vote(after, *id)
                    .is_some_and(|it| it.1 == candidate && Some(it) != vote(before, *id))
            };
            let voters: ServerSet =
                batch.reached.without(candidate).iter().filter(is_new_voter).collect();
            batch.votes.extend((!voters.is_empty()).then_some((candidate, voters)));
        }
        batch
    }

    fn count(&mut self, event: &NetworkEvent) {
        match event {
            NetworkEvent::Delivered(envelope) => {
                self.delivered += 1;
                self.reached.insert(envelope.to);
            }
            NetworkEvent::Lost(envelope, _) => {
                self.lost += 1;
                self.unreached.insert(envelope.to);
            }
            NetworkEvent::Sent(envelope) if envelope.reason.is_some() => {
                self.rejected.insert(envelope.from);
            }
            _ => {}
        }
    }
}
