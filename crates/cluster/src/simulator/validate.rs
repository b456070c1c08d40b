//! Precondition checks shared by the commands, and validation of untrusted state and messages.

use raft::{
    AppendEntries, Configuration, Entry, Index, InstallSnapshot, InstallSnapshotReply, Message,
    Persistent, PreVote, RequestVote, Server, ServerId, ServerSet,
};

use super::Cluster;
use crate::command::{MAX_INDEX, MAX_LOG_ENTRIES, MAX_TERM};
use crate::node::Node;
use crate::rejection::Rejection;

impl Cluster {
    pub(crate) fn ensure_not_stopped(&self) -> Result<(), Rejection> {
        self.violation.map_or(Ok(()), |violation| Err(Rejection::Stopped(violation.property())))
    }

    pub(crate) fn existing_node(&self, id: ServerId) -> Result<&Node, Rejection> {
        self.node(id).ok_or(Rejection::NoSuchServer(id))
    }

    /// Returns the server if it is running and has an election timer, that is, if it is not a
    /// leader.
    pub(crate) fn follower_or_candidate(&self, id: ServerId) -> Result<&Server, Rejection> {
        let server = self.running_server(id)?;
        if server.is_leader() { Err(Rejection::IsLeader(id)) } else { Ok(server) }
    }

    /// Returns the server if it is running and no violation has stopped the run.
    pub(crate) fn running_server(&self, id: ServerId) -> Result<&Server, Rejection> {
        self.ensure_not_stopped()?;
        match self.existing_node(id)? {
            Node::Up(server) => Ok(server),
            Node::Paused(_) => Err(Rejection::IsPaused(id)),
            Node::Crashed { .. } => Err(Rejection::IsCrashed(id)),
        }
    }
}

/// Rejects a state that no server could have persisted.
pub(crate) fn check_persistent(
    persistent: &Persistent,
    servers: ServerSet,
) -> Result<(), Rejection> {
    let entries = persistent.log.entries();
    let terms = || entries.clone().map(|entry| entry.term);
    let is_plausible = terms().is_sorted()
        && terms().all(|term| (1..=persistent.current_term).contains(&term))
        && persistent.voted_for.is_none_or(|voted_for| servers.contains(voted_for));
    if persistent.current_term > MAX_TERM {
        return Err(Rejection::TermTooHigh);
    }
    if !is_plausible || entries.len() > MAX_LOG_ENTRIES {
        return Err(Rejection::ImpossibleState);
    }
    check_entries(entries, servers)
}

/// Validates a forged message. The message can claim anything, as long as its numbers are within
/// the limits and the servers it names exist.
pub(crate) fn check_forgery(message: &Message, servers: ServerSet) -> Result<(), Rejection> {
    let mut terms = vec![message.term()];
    match message {
        Message::RequestVote(RequestVote { last, .. })
        | Message::PreVote(PreVote { last, .. })
        | Message::InstallSnapshotReply(InstallSnapshotReply { last, .. }) => terms.push(last.term),
        Message::InstallSnapshot(InstallSnapshot { last, configuration, .. }) => {
            terms.push(last.term);
            check_index(last.index)?;
            check_members(*configuration, servers)?;
        }
        Message::AppendEntries(AppendEntries { prev, entries, .. }) => {
            terms.extend(entries.iter().map(|entry| entry.term).chain([prev.term]));
            check_index(prev.index)?;
            check_entries(entries.iter(), servers)?;
        }
        Message::RequestVoteReply(_)
        | Message::AppendEntriesReply(_)
        | Message::PreVoteReply(_)
        | Message::TimeoutNow(_)
        | Message::ReadIndex(_)
        | Message::ReadIndexReply(_) => {}
    }
    if terms.into_iter().any(|term| term > MAX_TERM) { Err(Rejection::TermTooHigh) } else { Ok(()) }
}

fn check_index(index: Index) -> Result<(), Rejection> {
    if index > MAX_INDEX { Err(Rejection::IndexTooHigh) } else { Ok(()) }
}

/// Checks that every server named in a configuration entry exists. Otherwise, a leader would send
/// messages to a nonexistent server.
fn check_entries<'a>(
    entries: impl Iterator<Item = &'a Entry>,
    servers: ServerSet,
) -> Result<(), Rejection> {
    let mut referenced = entries.filter_map(|entry| entry.payload.members());
    referenced.try_for_each(|members| check_members(members, servers))
}

fn check_members(members: Configuration, servers: ServerSet) -> Result<(), Rejection> {
    let unknown = members.everyone().difference(servers).iter().next();
    unknown.map_or(Ok(()), |unknown| Err(Rejection::NoSuchServer(unknown)))
}
