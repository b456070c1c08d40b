//! One line of a trace for the TLA+ specification `raft.tla`, and its JSON serialization.

use std::fmt;

use cluster::Envelope;
use raft::{
    AppendEntries, AppendEntriesReply, EntryId, Index, Message, RequestVote, RequestVoteReply,
    ServerId, Term,
};

/// One line of a trace. Its `Display` output is the line's JSON.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    action: TraceAction,
    server: ServerId,
    envelope: Option<TracedEnvelope>,
    state: Option<TracedState>,
}

/// The action of a trace line. The variant's name is written to the line's `e` field.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum TraceAction {
    Timeout,
    Send,
    Recv,
    Drop,
    Dup,
    BecomeLeader,
    Commit,
    Propose,
    Restart,
}

/// A message with its sender and receiver. It has no ID, because `raft.tla` does not distinguish
/// between identical messages.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct TracedEnvelope {
    pub(super) from: ServerId,
    pub(super) to: ServerId,
    pub(super) message: Message,
}

/// The part of a server's state that a trace reports. Terms start at 0 here, as in the simulator.
/// They are shifted to start at 1 when the line is written.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct TracedState {
    pub(super) term: Term,
    pub(super) role: TracedRole,
    pub(super) voted_for: Option<ServerId>,
    /// The term of each log entry.
    pub(super) log: Vec<Term>,
    pub(super) commit_index: Index,
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum TracedRole {
    #[default]
    Follower,
    Candidate,
    Leader,
}

impl TracedEnvelope {
    /// Copies an envelope's sender, receiver and message. Returns `None` if `raft.tla` has no such
    /// message.
    pub(super) fn from_envelope(envelope: &Envelope) -> Option<Self> {
        let is_supported = matches!(
            envelope.message,
            Message::RequestVote(_)
                | Message::RequestVoteReply(_)
                | Message::AppendEntries(_)
                | Message::AppendEntriesReply(_)
        );
        let copy =
            || Self { from: envelope.from, to: envelope.to, message: envelope.message.clone() };
        is_supported.then(copy)
    }
}

impl Record {
    /// Creates the record of a server's action.
    pub(super) fn of_server(
        action: TraceAction,
        server: ServerId,
        envelope: Option<TracedEnvelope>,
        state: TracedState,
    ) -> Self {
        Self { action, server, envelope, state: Some(state) }
    }

    /// Creates the record of a network action. A duplicate is attributed to the sender, and a loss
    /// to the receiver.
    pub(super) fn of_network(action: TraceAction, envelope: TracedEnvelope) -> Self {
        let server = if action == TraceAction::Dup { envelope.from } else { envelope.to };
        Self { action, server, envelope: Some(envelope), state: None }
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, r#"{{"e":"{:?}","i":"{}""#, self.action, TracedServer(self.server))?;
        if let Some(envelope) = &self.envelope {
            write!(f, r#","m":{envelope}"#)?;
        }
        if let Some(state) = &self.state {
            write!(f, r#","st":{state}"#)?;
        }
        write!(f, "}}")
    }
}

impl fmt::Display for TracedEnvelope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mtype = match &self.message {
            Message::RequestVote(_) => "rv",
            Message::RequestVoteReply(_) => "rvr",
            Message::AppendEntries(_) => "ae",
            Message::AppendEntriesReply(_) => "aer",
            other => unreachable!("raft.tla has no message like {other:?}"),
        };
        let (from, to, term) =
            (TracedServer(self.from), TracedServer(self.to), tla_term(self.message.term()));
        write!(f, r#"{{"mtype":"{mtype}","from":"{from}","to":"{to}","term":{term}"#)?;
        match &self.message {
            Message::RequestVote(RequestVote { last, forced, .. }) => {
                write!(f, r#","lastIndex":{},"lastTerm":{}"#, last.index, tla_entry_term(*last))?;
                write!(f, "{}", if *forced { r#","forced":true"# } else { "" })?;
            }
            Message::RequestVoteReply(RequestVoteReply { granted, .. }) => {
                write!(f, r#","granted":{granted}"#)?
            }
            Message::AppendEntries(AppendEntries { prev, entries, commit, .. }) => {
                let terms = Terms(entries.iter().map(|entry| entry.term));
                let commit = (*commit).min(prev.index + entries.len() as Index);
                write!(f, r#","prevIndex":{},"prevTerm":{}"#, prev.index, tla_entry_term(*prev))?;
                write!(f, r#","entries":{terms},"commit":{commit}"#)?;
            }
            Message::AppendEntriesReply(AppendEntriesReply { accepted, match_index, .. }) => {
                // In `raft.tla`, a rejection carries no index.
                let matched = if *accepted { *match_index } else { 0 };
                write!(f, r#","success":{accepted},"match":{matched}"#)?;
            }
            other => unreachable!("raft.tla has no message like {other:?}"),
        }
        write!(f, "}}")
    }
}

impl fmt::Display for TracedState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let term = tla_term(self.term);
        let role = match self.role {
            TracedRole::Follower => "follower",
            TracedRole::Candidate => "candidate",
            TracedRole::Leader => "leader",
        };
        write!(f, r#"{{"term":{term},"role":"{role}","voted":""#)?;
        match self.voted_for {
            Some(candidate) => TracedServer(candidate).fmt(f)?,
            None => write!(f, "nil")?,
        }
        let log = Terms(self.log.iter().copied());
        write!(f, r#"","log":{log},"commit":{}}}"#, self.commit_index)
    }
}

/// A server's name as it appears in a trace, where `S1` is written `s1`.
struct TracedServer(ServerId);

impl fmt::Display for TracedServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "s{}", self.0.number())
    }
}

/// The terms of a list of log entries, displayed as a JSON array.
struct Terms<I>(I);

impl<I: Iterator<Item = Term> + Clone> fmt::Display for Terms<I> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "[")?;
        for (nth, term) in self.0.clone().enumerate() {
            write!(f, "{}{}", if nth == 0 { "" } else { "," }, tla_term(term))?;
        }
        write!(f, "]")
    }
}

/// Converts a term to the numbering of `raft.tla`, which starts at 1.
fn tla_term(term: Term) -> Term {
    term + 1
}

/// Returns an entry's term in the numbering of `raft.tla`. Index 0 has term 0 in both `raft.tla`
/// and the simulator.
fn tla_entry_term(id: EntryId) -> Term {
    if id.index == 0 { 0 } else { tla_term(id.term) }
}
