//! Shared test helpers: constructors for logs and messages, and harnesses for a single server and
//! for a cluster.
#![allow(missing_docs, reason = "simple test accessors need no documentation")]

#[cfg(not(target_arch = "wasm32"))]
pub mod cases;
#[cfg(not(target_arch = "wasm32"))]
pub mod docs;
pub mod faults;
#[cfg(not(target_arch = "wasm32"))]
pub mod golden;
pub mod harness;
pub mod host;
pub mod lessons;
#[cfg(not(target_arch = "wasm32"))]
pub mod messages;
#[cfg(not(target_arch = "wasm32"))]
pub mod port;
#[cfg(not(target_arch = "wasm32"))]
pub mod programs;
#[cfg(not(target_arch = "wasm32"))]
pub mod schedule;
pub mod single;
pub mod transcripts;

use std::sync::Arc;

use cluster::Command;
use raft::{
    AppendEntries, AppendEntriesReply, ClientId, ClientSession, Configuration, Entries, Entry,
    EntryId, Index, InstallSnapshot, InstallSnapshotReply, Log, Message, Payload, Persistent,
    RequestVote, RequestVoteReply, ServerId, ServerSet, Snapshot, StateMachine, Term, Value,
};

/// Returns the ID of the server with this number.
pub fn s(number: usize) -> ServerId {
    ServerId::new(number).expect("a server has a number from 1 to 9")
}

/// Returns the set of servers with these numbers.
pub fn servers(numbers: &[usize]) -> ServerSet {
    numbers.iter().map(|&number| s(number)).collect()
}

/// The logs from Figure 7 of the Raft paper. Each log is written as a list of its entries' terms.
/// The leader's log comes first, then those of followers (a) to (f).
pub const FIGURE_7: [&[Term]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/// What presenters type into the request field, in all three scripts. No text is a single letter.
pub const TYPED_VALUES: [&str; 20] = [
    "hello",
    "SET 5",
    "set x=5",
    "x=10",
    "x=20",
    "10",
    "5",
    "WITHDRAW",
    "counter=10",
    "counter=20",
    "longest-value-16",
    "привет",
    "мир",
    "ШИФРОВКА",
    "х = 1",
    "你好",
    "好",
    "你好世界",
    "余额=100",
    "👍",
];

/// Returns the value that the page stores for one of [`TYPED_VALUES`], which `nth` wraps around.
pub fn typed_value(nth: usize) -> Value {
    value(&TYPED_VALUES[nth % TYPED_VALUES.len()].replace(" = ", "=").replace(' ', "_"))
}

/// Builds a value that a client can submit to be appended to the log.
pub fn value(text: &str) -> Value {
    Value::new(text).expect("the value is valid")
}

/// Builds a client command addressed to the leader.
pub fn request(text: &str) -> Command {
    Command::Request(None, value(text))
}

/// Builds an entry ID.
pub fn at(index: Index, term: Term) -> EntryId {
    EntryId { index, term }
}

/// Builds an entry whose value is `INDEX.TERM`. Two entries with the same index and term are
/// therefore equal, as Log Matching requires.
pub fn entry(index: Index, term: Term) -> Entry {
    Entry { term, payload: Payload::Value(value(&format!("{index}.{term}"))) }
}

/// Builds entries with these terms, starting at index `first`.
pub fn entries(first: Index, terms: &[Term]) -> Entries {
    (first..).zip(terms).map(|(index, &term)| entry(index, term)).collect()
}

/// Builds a log whose entries have these terms.
pub fn log(terms: &[Term]) -> Log {
    entries(1, terms).iter().copied().collect()
}

/// Returns the terms of a log's entries.
pub fn terms(log: &Log) -> Vec<Term> {
    log.entries().map(|entry| entry.term).collect()
}

/// Builds a persistent state from a term, a vote and the terms of the log entries.
pub fn persistent_state(
    current_term: Term,
    voted_for: Option<usize>,
    terms: &[Term],
) -> Persistent {
    Persistent { current_term, voted_for: voted_for.map(s), log: log(terms), snapshot: None }
}

/// Builds a `RequestVote`.
pub fn request_vote(term: Term, last: EntryId) -> Message {
    Message::RequestVote(RequestVote { term, last, forced: false })
}

/// Builds a `RequestVote` for an election that was forced by an operator or a leadership transfer.
/// Such a request overrides leader stickiness.
pub fn forced_request_vote(term: Term, last: EntryId) -> Message {
    Message::RequestVote(RequestVote { term, last, forced: true })
}

/// Builds a reply that grants a vote.
pub fn granted(term: Term) -> Message {
    Message::RequestVoteReply(RequestVoteReply { term, granted: true })
}

/// Builds a reply that denies a vote.
pub fn denied(term: Term) -> Message {
    Message::RequestVoteReply(RequestVoteReply { term, granted: false })
}

/// Builds an `AppendEntries` that carries one entry for each of `terms`, starting after `prev`.
pub fn append_entries(term: Term, prev: EntryId, terms: &[Term], commit: Index) -> Message {
    Message::AppendEntries(AppendEntries {
        term,
        prev,
        entries: entries(prev.index.wrapping_add(1), terms),
        commit,
    })
}

/// Builds a successful `AppendEntries` reply.
pub fn accepted(term: Term, match_index: Index) -> Message {
    Message::AppendEntriesReply(AppendEntriesReply {
        term,
        accepted: true,
        match_index,
        hint: None,
    })
}

/// Builds an `AppendEntries` reply that reports a failed consistency check at `prev_index`.
pub fn rejected_at(term: Term, prev_index: Index) -> Message {
    Message::AppendEntriesReply(AppendEntriesReply {
        term,
        accepted: false,
        match_index: prev_index,
        hint: None,
    })
}

/// Builds an `AppendEntries` reply that rejects the request because its term is stale.
pub fn rejected(term: Term) -> Message {
    rejected_at(term, 0)
}

/// Builds a simple (not joint) configuration with these voters.
pub fn simple(numbers: &[usize]) -> Configuration {
    Configuration::simple(servers(numbers))
}

/// Builds the joint configuration C-old,new.
pub fn joint(old: &[usize], new: &[usize]) -> Configuration {
    Configuration::joint(servers(old), servers(new))
}

/// Builds a configuration entry.
pub fn members_entry(term: Term, configuration: Configuration) -> Entry {
    Entry { term, payload: Payload::Members(configuration) }
}

/// Builds an `AppendEntries` with the given entries after `prev`.
pub fn append(term: Term, prev: EntryId, entries: &[Entry], commit: Index) -> Message {
    Message::AppendEntries(AppendEntries { term, prev, entries: entries.into(), commit })
}

/// Returns the client values in the log that [`log`] builds from these terms.
pub fn values(terms: &[Term]) -> Vec<Value> {
    let payloads = (1..).zip(terms).map(|(index, &term)| entry(index, term).payload);
    payloads.filter_map(|payload| payload.value().copied()).collect()
}

/// Builds a persistent state whose first `up_to` entries are compacted into a snapshot.
pub fn compacted(
    current_term: Term,
    terms: &[Term],
    up_to: usize,
    configuration: Configuration,
) -> Persistent {
    let mut persistent = persistent_state(current_term, None, terms);
    let last = at(up_to as Index, terms[up_to - 1]);
    let state = StateMachine::of(values(&terms[..up_to]));
    persistent.log.compact(last);
    persistent.snapshot = Some(Arc::new(Snapshot { last, configuration, state }));
    persistent
}

/// Builds one chunk of an `InstallSnapshot`. The snapshot covers an entire log, and `terms` gives
/// the term of each entry in that log. The chunk carries the values in the range `offset..end`.
pub fn chunk(
    term: Term,
    terms: &[Term],
    (offset, end): (usize, usize),
    configuration: Configuration,
) -> Message {
    Message::InstallSnapshot(InstallSnapshot {
        term,
        last: at(terms.len() as Index, terms[terms.len() - 1]),
        configuration,
        offset: offset as u64,
        chunk: Arc::new(StateMachine::of(values(terms)[offset..end].to_vec())),
        done: end == terms.len(),
    })
}

/// Builds an `InstallSnapshot` reply.
pub fn installed(term: Term, last: EntryId, received: u64, done: bool) -> Message {
    Message::InstallSnapshotReply(InstallSnapshotReply { term, last, received, done })
}

/// Builds the client ID and serial number that identify a client's command.
pub fn session(client: u16, serial: u32) -> ClientSession {
    ClientSession { client: ClientId(client), serial }
}
