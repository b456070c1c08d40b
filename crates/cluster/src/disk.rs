//! The servers' disks, and the messages that wait for them.
//!
//! Figure 2 has the term, the vote and the log "updated on stable storage before responding to RPCs".
//! A server's [`Persistent`] is the state that it means to have written; its disk may be behind. A
//! message that promises something goes out once that is written; a leader's entries go out at once
//! (dissertation §10.2.1). Only the written state survives a crash.
//!
//! Writes are done in order, one at a time, and each takes all that has changed since the last one.
//! A disk that lies says at once that it has written, and keeps everything in its cache until it is
//! honest again. Where writes take no time, and no disk lies or fails, there is nothing of all this.

use raft::{
    AppendEntriesReply, Index, InstallSnapshotReply, Log, Message, Micros, Persistent, Reason,
    RequestVoteReply, Rule, ServerId, Term, Written,
};
use rand_pcg::Pcg32;

use super::node::Node;

/// The disks of all servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Disks {
    /// By [`ServerId::slot`].
    pub(super) disks: Vec<Disk>,
    /// Draws how long writes take.
    pub(super) random: Pcg32,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Disk {
    /// The part that a crash leaves.
    pub(super) written: Persistent,
    /// The write under way, and when it is done.
    pub(super) write: Option<(Persistent, Micros)>,
    /// The messages that go out once it is written, the oldest first.
    pub(super) waiting: Vec<PromisedMessage>,
    /// Whether the next write fails.
    pub(super) will_fail: bool,
}

/// A message that promises what is not written yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct PromisedMessage {
    pub(super) to: ServerId,
    pub(super) content: (Message, Option<Box<Reason>>),
    pub(super) rule: Rule,
    /// Whether the write that is under way has what it promises; otherwise the next one has.
    pub(super) is_being_written: bool,
}

/// The part of a server's state that its disk lacks: the part that tells most.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unwritten {
    /// The entries from this index to that.
    Entries(Index, Index),
    /// The vote for this server.
    Vote(ServerId),
    /// This term.
    Term(Term),
    /// That some entries are gone, or stand in a snapshot.
    Removal,
}

impl Unwritten {
    /// `None` if the disk has everything.
    pub(super) fn between(persistent: &Persistent, disk: &Persistent) -> Option<Self> {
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

pub(super) fn written_of(persistent: &Persistent) -> Written {
    Written { term: persistent.current_term, index: persistent.log.last_index() }
}

/// Up to where two logs of one server are the same: equal terms at an index make them so (§5.3).
pub(super) fn common_index(one: &Log, other: &Log) -> Index {
    let start = one.start().index.max(other.start().index);
    let end = one.last_index().min(other.last_index());
    let agrees = |&index: &Index| one.term_at(index) == other.term_at(index);
    (start..=end).rev().find(agrees).unwrap_or(start.min(end))
}

/// Figure 2: whether this persistent state has what a message promises of another: the term that it names,
/// the vote that it gives or claims, the entries that it says are there.
pub(super) fn has_promised(persistent: &Persistent, own: &Persistent, message: &Message) -> bool {
    let has_entry = |index| {
        let term = persistent.log.term_at(index);
        index <= persistent.log.start().index || (term.is_some() && term == own.log.term_at(index))
    };
    let has_vote =
        || persistent.voted_for == own.voted_for || persistent.current_term > message.term();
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
    /// Disks that have everything written.
    pub(super) fn new(nodes: &[Node], random: Pcg32) -> Self {
        Self { disks: nodes.iter().map(Disk::of).collect(), random }
    }

    /// The write that is done first of those whose server is there to go on.
    pub(super) fn next_write(&self, nodes: &[Node]) -> Option<(Micros, ServerId)> {
        let under_way = nodes.iter().zip(&self.disks).filter(|(node, _)| node.is_up());
        under_way.filter_map(|(node, disk)| Some((disk.write.as_ref()?.1, node.id()))).min()
    }
}

impl Disk {
    /// The disk of a server that has written everything.
    pub(super) fn of(node: &Node) -> Self {
        Self { written: node.persistent().clone(), ..Self::default() }
    }
}
