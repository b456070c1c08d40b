//! Erases a server's disk.
//!
//! A server with an empty log falls back on the cluster's initial configuration. That suits a voter
//! that has lost its data. A former voter, however, would campaign for a cluster that no longer
//! exists, so it starts without a configuration, like a new server.

use raft::{Effect, ServerId, ServerSet};

use crate::event::{Event, EventKind, OperatorEvent};
use crate::node::Node;
use crate::rejection::Refusal;
use crate::simulator::Cluster;

impl Cluster {
    /// Erases a server's disk. A running or paused server is restarted, and a crashed one stays
    /// down.
    pub(crate) fn wipe(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Refusal> {
        let was_crashed = self.existing_node(id)?.is_crashed();
        self.steps += 1;
        if !was_crashed {
            self.crash_node(id, events);
        }
        self.wiped.insert(id);
        self.erase_node(id);
        self.init_disk(id);
        self.report_log_loss(id, events);
        self.log(events, EventKind::Operator(OperatorEvent::Wiped(id)));
        if !was_crashed {
            self.restart_node(id, events);
        }
        self.end_split_vote(events);
        Ok(())
    }

    /// Handles a step that may have removed a wiped server while it is still down. The result is
    /// the same as if the server had been removed first.
    #[cold]
    pub(crate) fn update_wiped_servers(&mut self) {
        if self.step_events.iter().any(|it| matches!(it.effect, Effect::MembersChanged { .. })) {
            for id in self.wiped.iter() {
                self.erase_node(id);
            }
        }
    }

    fn erase_node(&mut self, id: ServerId) {
        let before = &self.nodes[id.slot()];
        let after = before.wiped_among(self.nodes.iter());
        self.corrections.record_if(after.first_members() != before.first_members());
        self.nodes[id.slot()] = after;
    }
}

impl Node {
    /// Returns this node as a wipe leaves it in the cluster of `nodes`. The model checker shares
    /// this rule with the simulator.
    #[doc(hidden)]
    #[must_use]
    pub fn wiped_among<'a>(&self, nodes: impl Iterator<Item = &'a Node>) -> Self {
        let mut wiped = self.clone().wiped();
        if let Self::Crashed { id, first_members, .. } = &mut wiped
            && is_removed(*id, nodes)
        {
            *first_members = ServerSet::default();
        }
        wiped
    }
}

/// Returns whether the most up-to-date of the other servers no longer counts `id` as a voter. A
/// leader ranks by its own term, so it outranks older logs, and a deposed one is outranked.
fn is_removed<'a>(id: ServerId, nodes: impl Iterator<Item = &'a Node>) -> bool {
    let views = nodes.filter(|node| node.id() != id).filter_map(|node| {
        let voters = node.configuration().voters();
        let last = node.persistent().log.last();
        let term = if node.is_leader() { node.persistent().current_term } else { last.term };
        (!voters.is_empty()).then(|| (term, last.index, voters.contains(id)))
    });
    views.max().is_some_and(|(_, _, is_voter)| !is_voter)
}
