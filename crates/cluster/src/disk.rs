//! Simulated disks, and the messages that wait for them.
//!
//! Figure 2 requires the term, vote and log to be "updated on stable storage before responding to
//! RPCs". A server's [`Persistent`] is the in-memory copy of that state, and the copy on disk may
//! lag behind. A message is not sent until the state that it depends on is durable. The exception
//! is that a leader sends entries while it is still writing them to its own disk (dissertation
//! §10.2.1). Only durable state survives a crash.
//!
//! Each disk performs one write at a time, and a write includes every change made since the
//! previous write. A disk can be configured to *lie*: it acknowledges writes immediately, but keeps
//! them in a volatile cache until that setting is turned off. If writes are instant and no disk
//! lies or fails, disks are not simulated at all.

use raft::{
    AppendEntriesReply, DurablePoint, Index, InstallSnapshotReply, Log, Message, Micros,
    Persistent, Reason, RequestVoteReply, Rule, ServerId, Term,
};
use rand_pcg::Pcg32;

use crate::node::Node;

/// The disks of all servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Disks {
    /// The disks, indexed by [`ServerId::slot`].
    pub(crate) disks: Vec<Disk>,
    /// The source of write latencies.
    pub(crate) random: Pcg32,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Disk {
    /// The durable state, which survives a crash.
    pub(crate) written: Persistent,
    /// The write in progress and its completion time.
    pub(crate) write: Option<(Persistent, Micros)>,
    /// The messages that are waiting for a write, oldest first.
    pub(crate) queued: Vec<PendingMessage>,
    /// Whether the next write fails.
    pub(crate) will_fail: bool,
}

/// A message that depends on state that is not durable yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct PendingMessage {
    pub(crate) to: ServerId,
    pub(crate) content: (Message, Option<Box<Reason>>),
    pub(crate) rule: Rule,
    /// Whether the write in progress includes the state that the message depends on. If not, the
    /// next write will.
    pub(crate) is_being_written: bool,
}

/// A change to a server's state that has not been persisted. If several changes are pending, the
/// first variant that applies is reported.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PendingWrite {
    /// The entries in this inclusive index range.
    Entries(Index, Index),
    /// The vote for this server.
    Vote(ServerId),
    /// This `currentTerm`.
    Term(Term),
    /// The truncation or compaction of entries.
    Removal,
}

impl PendingWrite {
    /// Compares a server's state with its disk. Returns `None` if the disk is up to date.
    pub(crate) fn between(persistent: &Persistent, disk: &Persistent) -> Option<Self> {
        if persistent == disk {
            return None;
        }
        let first = common_index(&persistent.log, &disk.log).max(persistent.log.start().index) + 1;
        let last = persistent.log.last_index();
        let vote = persistent.voted_for.filter(|_| {
            (persistent.current_term, persistent.voted_for) != (disk.current_term, disk.voted_for)
        });
        Some(match vote {
            _ if first <= last => Self::Entries(first, last),
            Some(candidate) => Self::Vote(candidate),
            None if persistent.current_term != disk.current_term => {
                Self::Term(persistent.current_term)
            }
            None => Self::Removal,
        })
    }
}

/// Returns the term and index that are durable once `persistent` is on disk.
pub(crate) fn durable_position(persistent: &Persistent) -> DurablePoint {
    DurablePoint { term: persistent.current_term, index: persistent.log.last_index() }
}

/// Returns the highest index up to which two logs of the same server agree. By Log Matching,
/// comparing terms is enough (§5.3).
pub(crate) fn common_index(a: &Log, b: &Log) -> Index {
    let start = a.start().index.max(b.start().index);
    let end = a.last_index().min(b.last_index());
    let agrees = |&index: &Index| a.term_at(index) == b.term_at(index);
    (start..=end).rev().find(agrees).unwrap_or(start.min(end))
}

/// Returns whether `persistent` contains everything that `message` depends on (Figure 2). That
/// means the message's term, any entries that it acknowledges, and the sender's vote if the message
/// grants or requests a vote. `persistent` is a state that is on disk or being written, and
/// `current` is the sender's in-memory state.
pub(crate) fn covers_message(
    persistent: &Persistent,
    current: &Persistent,
    message: &Message,
) -> bool {
    let has_entry = |index| {
        let term = persistent.log.term_at(index);
        index <= persistent.log.start().index
            || (term.is_some() && term == current.log.term_at(index))
    };
    let has_vote =
        || persistent.voted_for == current.voted_for || persistent.current_term > message.term();
    let has_term = !message.has_real_term() || persistent.current_term >= message.term();
    has_term
        && match *message {
            Message::RequestVote(_)
            | Message::RequestVoteReply(RequestVoteReply { granted: true, .. }) => has_vote(),
            Message::AppendEntriesReply(AppendEntriesReply {
                accepted: true, match_index, ..
            }) => has_entry(match_index),
            Message::InstallSnapshotReply(InstallSnapshotReply { done: true, last, .. }) => {
                has_entry(last.index)
            }
            _ => true,
        }
}

impl Disks {
    /// Creates disks that hold each node's current state.
    pub(crate) fn new(nodes: &[Node], random: Pcg32) -> Self {
        Self { disks: nodes.iter().map(Disk::of).collect(), random }
    }

    /// Finds the write that will complete next among the running servers. Returns its completion
    /// time and its server.
    pub(crate) fn next_write(&self, nodes: &[Node]) -> Option<(Micros, ServerId)> {
        let running = nodes.iter().zip(&self.disks).filter(|(node, _)| node.is_up());
        running.filter_map(|(node, disk)| Some((disk.write.as_ref()?.1, node.id()))).min()
    }
}

impl Disk {
    /// Creates a disk that holds the node's current state.
    pub(crate) fn of(node: &Node) -> Self {
        Self { written: node.persistent().clone(), ..Self::default() }
    }
}
