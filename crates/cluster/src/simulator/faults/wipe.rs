//! Erases a server's disk.
//!
//! A server with an empty log falls back on the cluster's initial configuration. That suits a voter
//! that has lost its data. A former voter, however, would campaign for a cluster that no longer
//! exists, so it starts without a configuration, like a new server.
//!
//! The initial configuration is not a log entry, so replication cannot restore it. A server therefore
//! keeps it for as long as the cluster could return to it.

use raft::{BrokenRules, Configuration, Effect, Index, Persistent, ServerId, ServerSet, StepEvent};

use crate::event::{Event, EventKind, OperatorEvent};
use crate::node::Node;
use crate::rejection::Rejection;
use crate::simulator::Cluster;

impl Cluster {
    /// Erases a server's disk. A running or paused server is restarted, and a crashed one stays
    /// down.
    pub(crate) fn wipe(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Rejection> {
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
        let may_remove = |it: &StepEvent| {
            matches!(it.effect, Effect::MembersChanged { .. } | Effect::CommitAdvanced { .. })
        };
        if self.step_events.iter().any(may_remove) {
            for id in self.wiped.iter() {
                self.erase_node(id);
            }
        }
    }

    fn erase_node(&mut self, id: ServerId) {
        let before = &self.nodes[id.slot()];
        let after = before.wiped_among(self.nodes.iter());
        self.corrections.record_if(after.initial_members() != before.initial_members());
        self.nodes[id.slot()] = after;
    }
}

impl Node {
    /// Returns this node after a crash that erases its disk, in the cluster of `nodes`.
    #[must_use]
    pub fn wiped_among<'a>(&self, nodes: impl Iterator<Item = &'a Node>) -> Self {
        let mut wiped = self.clone().crashed();
        if let Self::Crashed { id, initial_members, persistent, .. } = &mut wiped {
            *persistent = Persistent::default();
            if is_removed(*id, *initial_members, nodes) {
                *initial_members = ServerSet::default();
            }
        }
        wiped
    }
}

/// Returns whether the most up-to-date of the other servers no longer counts `id` as a voter. A
/// leader ranks by its own term, so it outranks older logs, and a deposed one is outranked.
fn is_removed<'a>(
    id: ServerId,
    initial_members: ServerSet,
    nodes: impl Iterator<Item = &'a Node>,
) -> bool {
    let others: Vec<&Node> = nodes.filter(|node| node.id() != id).collect();
    let views = others.iter().filter_map(|node| {
        let voters = node.configuration().voters();
        let last = node.persistent().log.last();
        let term = if node.is_leader() { node.persistent().current_term } else { last.term };
        (!voters.is_empty())
            .then(|| ((term, last.index, voters.contains(id), node.is_leader()), node))
    });
    let Some(((_, _, false, _), newest)) = views.max_by_key(|(rank, _)| *rank) else {
        return false;
    };
    let (_, index) = newest.persistent().configuration_at(initial_members, Index::MAX);
    let (previous, _) =
        newest.persistent().configuration_at(initial_members, index.saturating_sub(1));
    previous != Configuration::simple(initial_members) || is_committed(newest, index, &others)
}

/// Returns whether the configuration entry at `index` in the log of `holder` is committed.
fn is_committed(holder: &Node, index: Index, nodes: &[&Node]) -> bool {
    let term = holder.persistent().log.term_at(index);
    let commit_index = |node: &Node| {
        node.server().map_or(node.persistent().log.start().index, |it| it.volatile().commit_index)
    };
    if nodes.iter().any(|node| commit_index(node) >= index) {
        return true;
    }
    if holder.is_leader() && term == Some(holder.persistent().current_term) {
        return false;
    }
    // The leader that appended the entry is gone, and so is its `commitIndex`. The entry is safe if a
    // majority would deny its vote to every server that lacks it (§5.4.1).
    let rank = |node: &Node| {
        let last = node.persistent().log.last();
        (last.term, last.index)
    };
    let rivals = nodes.iter().filter(|node| node.persistent().log.term_at(index) != term);
    let best_rival = rivals.map(|node| rank(node)).max();
    let ahead = nodes.iter().filter(|node| Some(rank(node)) > best_rival).map(|node| node.id());
    holder.configuration().has_quorum(ahead.collect(), BrokenRules::default())
}
