//! Shared test helpers: shorthands for logs and messages, one server alone, a table of servers.
#![allow(missing_docs, reason = "for tests only; the names say it")]

#[cfg(not(target_arch = "wasm32"))]
pub mod cases;
#[cfg(not(target_arch = "wasm32"))]
pub mod docs;
#[cfg(not(target_arch = "wasm32"))]
pub mod golden;
pub mod host;
pub mod lessons;
pub mod lone;
#[cfg(not(target_arch = "wasm32"))]
pub mod programs;
#[cfg(not(target_arch = "wasm32"))]
pub mod schedule;
pub mod table;
pub mod transcripts;

use std::sync::Arc;

use cluster::Command;
use raft::{
    AppendEntries, AppendEntriesReply, ClientId, ClientSession, Configuration, Entries, Entry,
    EntryId, Index, InstallSnapshot, InstallSnapshotReply, Log, Message, Payload, Persistent,
    RequestVote, RequestVoteReply, ServerId, ServerSet, Snapshot, StateMachine, Term, Value,
};

/// The server with this number.
pub fn s(number: usize) -> ServerId {
    ServerId::new(number).expect("a server has a number from 1 to 9")
}

/// The servers with these numbers.
pub fn servers(numbers: &[usize]) -> ServerSet {
    numbers.iter().map(|&number| s(number)).collect()
}

/// The terms of the logs in Figure 7: the leader's, and those of its followers (a) to (f).
pub const FIGURE_7: [&[Term]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/// A client's value.
pub fn value(text: &str) -> Value {
    Value::new(text).expect("a test's value is fit")
}

/// A client that asks the leader.
pub fn request(text: &str) -> Command {
    Command::Request(None, value(text))
}

/// A place in a log.
pub fn at(index: Index, term: Term) -> EntryId {
    EntryId { index, term }
}

/// The entry at a place. Its value tells the place, so that equal places hold equal values.
pub fn entry(index: Index, term: Term) -> Entry {
    Entry { term, payload: Payload::Value(value(&format!("{index}.{term}"))) }
}

/// Entries of these terms, from `first` on.
pub fn entries(first: Index, terms: &[Term]) -> Entries {
    (first..).zip(terms).map(|(index, &term)| entry(index, term)).collect()
}

/// A log whose entries have these terms.
pub fn log(terms: &[Term]) -> Log {
    entries(1, terms).iter().copied().collect()
}

/// The terms of a log.
pub fn terms(log: &Log) -> Vec<Term> {
    log.entries().map(|entry| entry.term).collect()
}

/// A sheet: the current term, the vote, the terms of the log.
pub fn sheet(current_term: Term, voted_for: Option<usize>, terms: &[Term]) -> Persistent {
    Persistent { current_term, voted_for: voted_for.map(s), log: log(terms), snapshot: None }
}

/// A candidate asks for a vote.
pub fn request_vote(term: Term, last: EntryId) -> Message {
    Message::RequestVote(RequestVote { term, last, forced: false })
}

/// A candidate asks for a vote that somebody made stand.
pub fn forced_request_vote(term: Term, last: EntryId) -> Message {
    Message::RequestVote(RequestVote { term, last, forced: true })
}

/// A voter grants its vote.
pub fn granted(term: Term) -> Message {
    Message::RequestVoteReply(RequestVoteReply { term, granted: true })
}

/// A voter refuses.
pub fn denied(term: Term) -> Message {
    Message::RequestVoteReply(RequestVoteReply { term, granted: false })
}

/// A leader sends entries of these terms behind `prev`.
pub fn append_entries(term: Term, prev: EntryId, terms: &[Term], commit: Index) -> Message {
    Message::AppendEntries(AppendEntries {
        term,
        prev,
        entries: entries(prev.index.wrapping_add(1), terms),
        commit,
    })
}

/// A follower accepts entries.
pub fn accepted(term: Term, match_index: Index) -> Message {
    Message::AppendEntriesReply(AppendEntriesReply {
        term,
        accepted: true,
        match_index,
        hint: None,
    })
}

/// A follower refuses entries, as the logs don't agree at this place.
pub fn refused_at(term: Term, place: Index) -> Message {
    Message::AppendEntriesReply(AppendEntriesReply {
        term,
        accepted: false,
        match_index: place,
        hint: None,
    })
}

/// A follower refuses entries, and doesn't say at which place.
pub fn refused(term: Term) -> Message {
    refused_at(term, 0)
}

/// These members.
pub fn simple(numbers: &[usize]) -> Configuration {
    Configuration::simple(servers(numbers))
}

/// C-old,new.
pub fn joint(old: &[usize], new: &[usize]) -> Configuration {
    Configuration::joint(servers(old), servers(new))
}

/// The entry of this term that sets the members.
pub fn members_entry(term: Term, configuration: Configuration) -> Entry {
    Entry { term, payload: Payload::Members(configuration) }
}

/// A leader sends these very entries behind `prev`.
pub fn append(term: Term, prev: EntryId, entries: &[Entry], commit: Index) -> Message {
    Message::AppendEntries(AppendEntries { term, prev, entries: entries.into(), commit })
}

/// The values that a log of these terms leaves in a state machine, see [`entry`].
pub fn values(terms: &[Term]) -> Vec<Value> {
    let payloads = (1..).zip(terms).map(|(index, &term)| entry(index, term).payload);
    payloads.filter_map(|payload| payload.value().copied()).collect()
}

/// A sheet whose snapshot stands for the first so many of the entries, among these members.
pub fn compacted(
    current_term: Term,
    terms: &[Term],
    upto: usize,
    configuration: Configuration,
) -> Persistent {
    let mut sheet = sheet(current_term, None, terms);
    let last = at(upto as Index, terms[upto - 1]);
    let state = StateMachine::of(values(&terms[..upto]));
    sheet.log.compact(last);
    sheet.snapshot = Some(Arc::new(Snapshot { last, configuration, state }));
    sheet
}

/// A leader sends a part of its snapshot: all values from `offset` to `end` of a log of these
/// terms.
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

/// A follower has so much of a snapshot, or all of it.
pub fn installed(term: Term, last: EntryId, received: u64, done: bool) -> Message {
    Message::InstallSnapshotReply(InstallSnapshotReply { term, last, received, done })
}

/// The number of a client's command.
pub fn session(client: u16, serial: u32) -> ClientSession {
    ClientSession { client: ClientId(client), serial }
}
