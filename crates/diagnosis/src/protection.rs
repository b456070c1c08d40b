//! Proves that every future leader will have a log entry (§5.4.3), whether or not it is committed.
//!
//! The proof holds for any sequence of crashes, partitions, requests and lost or reordered messages. It
//! assumes that no disk is erased from now on. If it fails, the entry may be safe all the same.
//!
//! Raft's own theorems apply only to a run that has never left Raft's fault model. After a wipe or a
//! disabled rule, the proof relies on nothing but the current state.

use cluster::{Cluster, Envelope, Node, Origin, Property};
use raft::{
    BreakableRule, BrokenRules, Configuration, EntryId, Index, Message, Persistent, Server,
    ServerSet, Term, is_up_to_date,
};

use crate::reach::{received_votes, servers_where};

/// The rules that play no part in protecting the log.
const UNRELATED_RULES: [BreakableRule; 4] = [
    BreakableRule::RandomTimeouts,
    BreakableRule::ReadConfirmation,
    BreakableRule::CommitBeforeRead,
    BreakableRule::SessionDedup,
];

/// Returns the term of the committed entry at `index`, or `None` if no server has committed that
/// far or the entry is known only from a snapshot.
#[must_use]
pub fn committed_term(cluster: &Cluster, index: Index) -> Option<Term> {
    let (entry, _) = cluster.safety()?.commitments().nth(index.checked_sub(1)? as usize)?;
    Some(entry.term).filter(|term| *term > 0)
}

/// Returns whether Raft's guarantees for the log apply. They do not once a rule that protects it is
/// disabled or violated, a disk lies, or a server or a message does not follow the protocol.
pub(crate) fn is_guaranteed(cluster: &Cluster) -> bool {
    let settings = cluster.settings();
    let is_enabled = |rule| !settings.raft.broken.contains(rule);
    let violated = cluster.violation().map(cluster::Violation::property);
    BreakableRule::ALL.into_iter().all(|rule| is_enabled(rule) || UNRELATED_RULES.contains(&rule))
        && settings.disk_lies.is_empty()
        && cluster.deviators().union(cluster.about_to_deviate()).is_empty()
        && violated.is_none_or(|property| !Property::FIGURE_3.contains(&property))
        && cluster.network().envelopes().iter().all(|envelope| envelope.origin != Origin::Forged)
}

/// The copies of one entry in a cluster.
#[derive(Clone, Copy)]
pub(crate) struct Copies<'a> {
    cluster: &'a Cluster,
    entry: EntryId,
    /// Whether a leader has committed the entry, even if no server remembers that.
    pub(crate) is_committed: bool,
}

impl<'a> Copies<'a> {
    pub(crate) fn of(cluster: &'a Cluster, entry: EntryId) -> Self {
        let known_term = |node: &Node| {
            let server =
                node.server().filter(|server| server.volatile().commit_index >= entry.index);
            server?.persistent().log.term_at(entry.index)
        };
        let committed = committed_term(cluster, entry.index)
            .or_else(|| cluster.nodes().iter().find_map(known_term));
        Self { cluster, entry, is_committed: committed == Some(entry.term) }
    }

    /// Returns the servers that have the entry in their log or in their snapshot.
    pub(crate) fn holders(self) -> ServerSet {
        servers_where(self.cluster, |node| self.is_in(node.persistent()))
    }

    /// Returns the holders that would still have the entry after a crash.
    pub(crate) fn durable_holders(self) -> ServerSet {
        servers_where(self.cluster, |node| {
            self.states(node).into_iter().all(|state| self.is_in(state))
        })
    }

    /// Returns whether the entry cannot be lost. A later entry that wins every election protects all
    /// entries before it (§5.4.2), and the first entry of a term is the one with the most copies.
    pub(crate) fn are_safe(self) -> bool {
        let is_protected_by_later_entry = |node: &Node| {
            let log = &node.persistent().log;
            let mut term = self.entry.term;
            let ids = [log.start()].into_iter().chain(log.iter().map(|(id, _)| id));
            let mut first_of_terms = ids.filter(|id| {
                id.index > self.entry.index && std::mem::replace(&mut term, id.term) != id.term
            });
            self.is_in(node.persistent())
                && first_of_terms.any(|id| Self::of(self.cluster, id).win_every_election())
        };
        let (nodes, is_within_model) = (self.cluster.nodes(), self.cluster.is_within_fault_model());
        // The holders may have voted for such a candidate while the election restriction was disabled.
        let has_pending_rival = || {
            let holders = self.durable_holders();
            let mut rivals = nodes
                .iter()
                .filter_map(Node::server)
                .filter(|server| !self.is_in(server.persistent()));
            !is_within_model && rivals.any(|rival| self.may_win_with_earlier_votes(rival, holders))
        };
        let committed = committed_term(self.cluster, self.entry.index);
        is_guaranteed(self.cluster)
            && committed.is_none_or(|term| term == self.entry.term)
            && ((self.is_committed && is_within_model)
                || self.win_every_election()
                || (nodes.iter().any(is_protected_by_later_entry) && !has_pending_rival()))
    }

    fn is_in(self, state: &Persistent) -> bool {
        if self.entry.index < state.log.start().index {
            return self.is_committed;
        }
        state.log.term_at(self.entry.index) == Some(self.entry.term)
    }

    /// Returns a server's state in memory, and the states that a crash now or after the write in
    /// progress would leave.
    fn states(self, node: &'a Node) -> [&'a Persistent; 3] {
        let (memory, id) = (node.persistent(), node.id());
        [None, self.cluster.disk(id), self.cluster.write_in_progress(id)]
            .map(|state| state.unwrap_or(memory))
    }

    /// Returns whether every election needs the vote of a holder, and no log without the entry is more
    /// up-to-date or can become so. The holders then deny their votes to every candidate that lacks it.
    fn win_every_election(self) -> bool {
        let (nodes, holders) = (self.cluster.nodes(), self.durable_holders());
        let is_majority_for = |node: &Node| {
            [self.entry.index, Index::MAX].into_iter().any(|up_to| {
                let (members, _) =
                    node.persistent().configuration_at(node.initial_members(), up_to);
                holders.contains(node.id()) && members.has_quorum(holders, BrokenRules::default())
            })
        };
        // Within the fault model, the majorities of successive configurations overlap (§6).
        let overlaps = self.cluster.is_within_fault_model() && nodes.iter().any(is_majority_for);
        let others = self.cluster.servers().difference(holders);
        let needs_holder =
            |members: Configuration| !members.has_quorum(others, BrokenRules::default());
        let is_threat = |state: &Persistent| match self.is_in(state) {
            // A holder that has forgotten its term would obey an earlier leader.
            true => state.current_term.min(state.log.last().term) < self.entry.term,
            false => is_up_to_date(state.log.last(), self.entry),
        };
        let may_lead = |server: &&Server| {
            !self.is_in(server.persistent())
                && (server.is_leader() || self.may_win_with_earlier_votes(server, holders))
        };
        let rivals = || nodes.iter().filter_map(Node::server).filter(may_lead);
        let blocks_elections = || {
            self.rival_configurations().into_iter().all(needs_holder)
                && !rivals().any(|rival| self.may_change_members_without(rival, holders))
        };
        (overlaps || blocks_elections())
            && !nodes.iter().flat_map(|node| self.states(node)).any(is_threat)
            && rivals().all(|rival| rival.current_term() < self.entry.term)
            && !self.may_be_overwritten_by_former_leader()
            && (self.cluster.is_within_fault_model() || !self.may_lose_to_forgotten_vote())
    }

    /// Returns whether a message in flight belongs to an election that a wiped server without the entry
    /// has forgotten. When that server reaches the term again, it counts the vote.
    fn may_lose_to_forgotten_vote(self) -> bool {
        let term_without_entry = |id| {
            let state = self.cluster.node(id)?.persistent();
            (!self.is_in(state)).then_some(state.current_term)
        };
        let envelopes = self.cluster.network().envelopes().iter();
        let mut recent = envelopes.filter(|envelope| envelope.message.term() >= self.entry.term);
        recent.any(|envelope| match envelope.message {
            Message::RequestVote(request) if is_up_to_date(request.last, self.entry) => {
                term_without_entry(envelope.from).is_some_and(|term| term <= request.term)
            }
            Message::RequestVoteReply(reply) if reply.granted => {
                term_without_entry(envelope.to).is_some_and(|term| term < reply.term)
            }
            _ => false,
        })
    }

    /// Returns every configuration that a server could come to use without having the entry.
    fn rival_configurations(self) -> Vec<Configuration> {
        let mut configurations = Vec::new();
        for node in self.cluster.nodes() {
            for state in self.states(node) {
                let end = if self.is_in(state) { self.entry.index } else { Index::MAX };
                if state.log.start().index < end {
                    configurations.push(state.configuration_at(node.initial_members(), 0).0);
                }
                let entries = state.log.iter().take_while(|(id, _)| id.index < end);
                configurations.extend(entries.filter_map(|(_, entry)| entry.payload.members()));
            }
        }
        // A message can outlive the log that it was taken from.
        let can_lack_entry = |index, term| index < self.entry.index || term < self.entry.term;
        for envelope in self.cluster.network().envelopes() {
            match &envelope.message {
                Message::AppendEntries(request) => {
                    let entries = (request.prev.index + 1..).zip(request.entries.iter());
                    let entries =
                        entries.filter(|(index, entry)| can_lack_entry(*index, entry.term));
                    configurations.extend(entries.filter_map(|(_, entry)| entry.payload.members()));
                }
                Message::InstallSnapshot(chunk)
                    if can_lack_entry(chunk.last.index, chunk.last.term) =>
                {
                    configurations.push(chunk.configuration);
                }
                _ => {}
            }
        }
        configurations
    }

    /// Returns whether a deposed leader may append a configuration that needs none of the `holders`.
    /// It must first commit its current one, for which their earlier acknowledgments count (§6).
    fn may_change_members_without(self, leader: &Server, holders: ServerSet) -> bool {
        let (members, index) =
            leader.persistent().configuration_at(leader.initial_members(), Index::MAX);
        let is_ack = |envelope: &Envelope| {
            matches!(envelope.message, Message::AppendEntriesReply(reply)
                if reply.accepted && reply.term == leader.current_term() && reply.match_index >= index)
        };
        let in_flight = self.cluster.network().envelopes();
        let may_count = servers_where(self.cluster, |node| {
            let progress = leader.role().as_leader().map(|role| role.progress[node.id().slot()]);
            !holders.contains(node.id())
                || progress.is_some_and(|progress| progress.match_index >= index)
                || in_flight.iter().any(|envelope| envelope.from == node.id() && is_ack(envelope))
        });
        let is_quorum = |servers| members.has_quorum(servers, BrokenRules::default());
        // A new joint configuration still needs a holder. If they are a quorum, any next one does.
        (members.is_joint() || leader.config().single_server_changes)
            && !is_quorum(holders)
            && (leader.is_configuration_committed() || is_quorum(may_count))
    }

    /// Returns whether a candidate may win with votes that `holders` cast before they got the entry.
    fn may_win_with_earlier_votes(self, candidate: &Server, holders: ServerSet) -> bool {
        let (id, term) = (candidate.id(), candidate.current_term());
        let is_vote = |envelope: &Envelope| matches!(envelope.message, Message::RequestVoteReply(reply) if reply.granted && reply.term == term);
        let in_flight = self.cluster.network().envelopes().iter();
        let arriving = in_flight.filter(|envelope| envelope.to == id && is_vote(envelope));
        // Within the fault model, a holder's earlier votes have left by the time the entry is on disk.
        let unsent = self.cluster.writing().filter(|_| !self.cluster.is_within_fault_model());
        let pending = arriving.map(|envelope| envelope.from).chain(unsent);
        let cast = received_votes(candidate).union(pending.collect());
        let can_vote = |state: &Persistent| {
            (state.current_term, state.voted_for.is_some_and(|other| other != id)) <= (term, false)
        };
        let undecided =
            servers_where(self.cluster, |node| self.states(node).into_iter().any(can_vote));
        let votes = cast.union(undecided.difference(holders));
        candidate.role().as_candidate().is_some()
            && !cast.intersection(holders).is_empty()
            && candidate.configuration().has_quorum(votes, BrokenRules::default())
    }

    /// Returns whether entries from a later leader that lacked this one may still be in flight.
    fn may_be_overwritten_by_former_leader(self) -> bool {
        let Some(safety) = self.cluster.safety() else { return true };
        let later_leaders = || {
            let later = safety.elected().filter(|(term, ..)| *term > self.entry.term);
            later.map(|(term, _, log)| {
                let stored = log.get(self.entry.index as usize - 1);
                (term, stored.is_some_and(|stored| stored.term == self.entry.term))
            })
        };
        let may_conflict = |message: &Message| {
            let changes_log = match message {
                Message::AppendEntries(request) => !request.entries.is_empty(),
                other => matches!(other, Message::InstallSnapshot(_)),
            };
            changes_log
                && message.term() > self.entry.term
                && !later_leaders().any(|leader| leader == (message.term(), true))
        };
        self.cluster.network().envelopes().iter().any(|envelope| may_conflict(&envelope.message))
    }
}
