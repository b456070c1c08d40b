//! Answers the question whether a log entry can be lost (§5.4).

use cluster::{Cluster, Node};
use raft::{
    BreakableRule, EntryId, Index, Log, Payload, Server, ServerId, ServerSet, Value, is_up_to_date,
};

use crate::protection::{Copies, committed_term, is_guaranteed};
use crate::quorum::Count;
use crate::reach::{commit_index, reached, servers_where};

/// Whether an entry can be lost, who stores it, and whether it is committed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Durability {
    /// The entry's index and term.
    pub entry: EntryId,
    /// Its contents.
    pub payload: Payload,
    /// The verdict.
    pub prospect: Prospect,
    /// The servers that have it on disk, in their log or in their snapshot.
    pub holders: ServerSet,
    /// The voters among them.
    pub count: Count,
    /// Whether it is committed and, if not, what is missing.
    pub commitment: Commitment,
}

/// What can still happen to an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Prospect {
    /// It cannot be lost: every future leader will have it.
    Safe,
    /// It is lost: its log conflicts at this index with an entry that cannot be lost.
    Lost(Index),
    /// It can be lost, because the newest leader lacks it.
    Overruled {
        /// That leader.
        leader: ServerId,
        /// Whether its log already conflicts with the entry. If not, its next write will.
        conflicts: bool,
    },
    /// It can be lost, because a server that lacks it could win an election with the logs as they
    /// are. Crashed and unreachable servers count, because they can come back.
    Outvoted {
        /// That server.
        rival: ServerId,
        /// The other servers that would vote for it.
        voters: ServerSet,
        /// Whether it is down, or does not reach all of those voters.
        is_blocked: bool,
    },
    /// It can be lost in a crash, because too few of its copies are on disk.
    Unwritten,
    /// Raft's guarantees do not apply, because a rule is disabled or a server is faulty.
    Unprotected,
    /// It is not known to be safe, but none of the ways to lose it above applies.
    Unproven,
}

/// How far an entry is from being committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Commitment {
    /// It is committed, and these servers know that.
    Committed(ServerSet),
    /// No majority stores it.
    TooFewCopies,
    /// A majority stores it, but no running leader of its term does (§5.4.2).
    NoLeader,
    /// A majority stores it, but the leader has not counted a majority yet.
    Unacknowledged,
}

impl Durability {
    /// Diagnoses an entry. Returns `None` if it is in no server's log.
    #[must_use]
    pub fn of(cluster: &Cluster, entry: EntryId) -> Option<Self> {
        let mut logs = cluster.nodes().iter().map(|node| &node.persistent().log);
        let log =
            logs.find(|log| log.get(entry.index).is_some_and(|own| own.term == entry.term))?;
        let copies = Copies::of(cluster, entry);
        let holders = copies.durable_holders();
        let leader = cluster.leaders().find(|leader| copies.holders().contains(leader.id()));
        let configuration = leader.map_or(cluster.configuration(), Server::configuration);
        let count = Count::new(cluster, configuration, holders);
        let may_commit = |leader: &Server| {
            leader.current_term() == leader.persistent().log.last().term
                || leader.config().broken.contains(BreakableRule::CurrentTermCommit)
        };
        let commitment = if copies.is_committed {
            let knows = |node: &Node| commit_index(Some(node)) >= Some(entry.index);
            Commitment::Committed(servers_where(cluster, knows).intersection(copies.holders()))
        } else if !count.is_majority() {
            Commitment::TooFewCopies
        } else if leader.is_some_and(may_commit) {
            Commitment::Unacknowledged
        } else {
            Commitment::NoLeader
        };
        let prospect = if copies.are_safe() {
            Prospect::Safe
        } else if let Some(index) = safe_conflict(cluster, log, entry) {
            Prospect::Lost(index)
        } else if let Some(risk) = overruling_leader(cluster, log, entry, copies.holders()) {
            risk
        } else if let Some((rival, voters)) = threat(cluster, copies.holders()) {
            Prospect::Outvoted { rival, voters, is_blocked: is_blocked(cluster, (rival, voters)) }
        } else if !is_guaranteed(cluster) {
            Prospect::Unprotected
        } else if !count.is_majority() && holders != copies.holders() {
            Prospect::Unwritten
        } else {
            Prospect::Unproven
        };
        let payload = log.get(entry.index)?.payload;
        Some(Self { entry, payload, prospect, holders, count, commitment })
    }
}

/// The newest write that a leader has from an earlier term, provided that it cannot be lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Survivor {
    /// The write's entry.
    pub entry: EntryId,
    /// Its value.
    pub value: Value,
    /// Whether an earlier leader committed it.
    pub is_committed: bool,
}

impl Survivor {
    fn under(cluster: &Cluster, leader: &Server) -> Option<Self> {
        let entries = leader.persistent().log.iter().rev();
        let mut inherited = entries.filter(|(id, _)| id.term < leader.current_term());
        let (entry, value) =
            inherited.find_map(|(id, entry)| Some((id, *entry.payload.value()?)))?;
        let copies = Copies::of(cluster, entry);
        copies.are_safe().then_some(Self { entry, value, is_committed: copies.is_committed })
    }

    /// Returns the write if the previous leader accepted it.
    pub(crate) fn of_failover(cluster: &Cluster, leader: &Server) -> Option<Self> {
        let terms = cluster.safety()?.elected().map(|(term, ..)| term);
        let previous = terms.take_while(|term| *term < leader.current_term()).last()?;
        Self::under(cluster, leader).filter(|survivor| survivor.entry.term == previous)
    }

    /// Returns the write if the leader does not know it to be committed.
    pub(crate) fn unmarked(cluster: &Cluster, leader: &Server) -> Option<Self> {
        let known = leader.volatile().commit_index;
        Self::under(cluster, leader).filter(|survivor| survivor.entry.index > known)
    }
}

/// Finds an index up to `entry` at which its `log` conflicts with an entry that cannot be lost.
fn safe_conflict(cluster: &Cluster, log: &Log, entry: EntryId) -> Option<Index> {
    cluster.nodes().iter().find_map(|node| {
        let other = &node.persistent().log;
        let term_at = |index| match index < other.start().index {
            true => committed_term(cluster, index),
            false => other.term_at(index),
        };
        let mut own = log.iter().take_while(|(id, _)| id.index <= entry.index);
        let conflict = own.find_map(|(id, _)| {
            let term = term_at(id.index).filter(|term| *term != id.term)?;
            Some(EntryId { index: id.index, term })
        })?;
        Copies::of(cluster, conflict).are_safe().then_some(conflict.index)
    })
}

/// Returns the risk from a running leader that lacks an entry, if all of its `holders` would obey it.
fn overruling_leader(
    cluster: &Cluster,
    log: &Log,
    entry: EntryId,
    holders: ServerSet,
) -> Option<Prospect> {
    let leader = cluster.leaders().next().filter(|leader| !holders.contains(leader.id()))?;
    let obeys =
        servers_where(cluster, |node| node.persistent().current_term <= leader.current_term());
    let own = &leader.persistent().log;
    let shared = own.last_index().min(entry.index);
    let conflicts = own.term_at(shared) != log.term_at(shared) && shared >= log.start().index;
    holders
        .difference(obeys)
        .is_empty()
        .then_some(Prospect::Overruled { leader: leader.id(), conflicts })
}

fn is_blocked(cluster: &Cluster, (rival, voters): (ServerId, ServerSet)) -> bool {
    !voters.with(rival).difference(reached(cluster, rival)).is_empty()
}

/// Finds a server outside `holders` that could win. It prefers one that can do so at once, and then
/// the one with the most votes.
fn threat(cluster: &Cluster, holders: ServerSet) -> Option<(ServerId, ServerSet)> {
    let disabled = cluster.settings().raft.broken;
    let election = |node: &Node| {
        let (id, configuration) = (node.id(), node.configuration());
        let willing = servers_where(cluster, |voter| {
            disabled.contains(BreakableRule::UpToDateCheck)
                || is_up_to_date(node.persistent().log.last(), voter.persistent().log.last())
        });
        let may_campaign = configuration.voters().contains(id)
            || node.server().is_some_and(|it| it.may_campaign());
        // If the voters within reach suffice, the others need no mention.
        let within_reach = willing.intersection(reached(cluster, id)).with(id);
        let willing =
            if configuration.has_quorum(within_reach, disabled) { within_reach } else { willing };
        (may_campaign && configuration.has_quorum(willing, disabled))
            .then(|| (id, willing.intersection(configuration.voters()).without(id)))
    };
    let others = cluster.nodes().iter().rev().filter(|it| !holders.contains(it.id()));
    others
        .filter_map(election)
        .max_by_key(|(id, voters)| (!is_blocked(cluster, (*id, *voters)), voters.len()))
}
