//! Compares each request with its sender's log. A violation is attributed to the sender, even if
//! the receiver logged the message.
//!
//! The checks rely only on what stays true for a whole term, so they hold however late a message
//! arrives and however the lines of different servers interleave.

use text::{Key, key};

use super::knowledge::{CheckedStep, KnownServer, SenderLog};
use crate::model::observation::{ObservedEntryId, ObservedMessage, ObservedRole, ObservedRpc};
use crate::model::reason::TraceReason;

/// A request, and what is known about its sender in the request's term.
struct Request<'a> {
    step: &'a CheckedStep<'a>,
    message: &'a ObservedMessage,
    term: u64,
    sender: &'a KnownServer,
    known: &'a SenderLog,
}

impl<'a> Request<'a> {
    /// Returns the step's message if the trace has shown its sender's log in this role.
    fn of(step: &'a CheckedStep, role: ObservedRole) -> Option<Self> {
        let message = step.event.message()?;
        let sender = match message.from == step.server {
            true => step.before,
            false => step.others.get(&message.from)?,
        };
        let term = message.term?;
        let known = sender.logs_as_sender.get(&term).filter(|it| it.role == role)?;
        Some(Self { step, message, term, sender, known })
    }

    /// Returns the term that the sender has, or will have, at an index.
    fn term_at(&self, index: u64) -> Option<u64> {
        // A leader only appends entries of its own term.
        if index > self.known.log.last_index() {
            return Some(self.term);
        }
        // An entry that was committed in a later term may have replaced the sender's.
        let committed = &self.step.cluster.committed;
        let is_shared = index <= self.known.committed
            || self.known.role == ObservedRole::Leader && index <= committed.index_by(self.term);
        let shared = || committed.entries.get(&index).filter(|_| is_shared).map(|entry| entry.term);
        self.known.log.term_at(index).or_else(shared)
    }

    fn reason(&self, key: Key, field: &str, actual: u64) -> TraceReason {
        let reason = TraceReason::new(key).with("server", self.message.from.as_str());
        reason.with("field", field).with("actual", actual)
    }

    /// Checks the term that `field` gives for an entry.
    fn check_term(
        &self,
        field: &str,
        ObservedEntryId { term, index }: ObservedEntryId,
    ) -> Option<TraceReason> {
        let own = self.term_at(index).filter(|own| *own != term && index > 0)?;
        let latest = &self.sender.last_known;
        let log = latest.log.as_ref().filter(|_| latest.term == Some(self.term));
        let reason = match index > log.unwrap_or(&self.known.log).last_index() {
            true => self.reason(key!("trace-sends-unknown-entry"), field, term),
            false => self.reason(key!("trace-sends-wrong-term"), field, term).with("own", own),
        };
        Some(reason.with("entry", index))
    }
}

fn vote_request<'a>(step: &'a CheckedStep) -> Option<(Request<'a>, ObservedEntryId)> {
    let ObservedRpc::RequestVote { last } = step.event.message()?.rpc else { return None };
    let request = Request::of(step, ObservedRole::Candidate)?;
    (!step.may_sender_reuse_term()).then_some((request, last?))
}

pub(super) fn can_compare_vote_request(step: &CheckedStep) -> Option<bool> {
    vote_request(step).map(|_| true)
}

/// Checks that a `RequestVote` describes the last entry of the candidate's log (§5.4.1).
pub(super) fn vote_request_matches(step: &CheckedStep) -> Option<TraceReason> {
    let (request, last) = vote_request(step)?;
    let own = request.known.log.last_index();
    if last.index != own {
        let reason = request.reason(key!("trace-sends-wrong-index"), "lastLogIndex", last.index);
        return Some(reason.with("last", own));
    }
    if own == 0 && last.term > 0 {
        return Some(request.reason(key!("trace-sends-empty-log"), "lastLogTerm", last.term));
    }
    request.check_term("lastLogTerm", last)
}

fn append_request<'a>(step: &'a CheckedStep) -> Option<(Request<'a>, ObservedEntryId, &'a [u64])> {
    let ObservedRpc::AppendEntries { prev, entries, .. } = &step.event.message()?.rpc else {
        return None;
    };
    Some((
        Request::of(step, ObservedRole::Leader)?,
        (*prev)?,
        entries.as_deref().unwrap_or_default(),
    ))
}

pub(super) fn can_compare_append(step: &CheckedStep) -> Option<bool> {
    append_request(step).map(|_| true)
}

/// Checks that an `AppendEntries` has the leader's entries and the term of the one before (§5.3).
pub(super) fn append_matches(step: &CheckedStep) -> Option<TraceReason> {
    let (request, prev, entries) = append_request(step)?;
    let mut entries =
        (prev.index + 1..).zip(entries).map(|(index, term)| ObservedEntryId { term: *term, index });
    let check_entries = || entries.find_map(|entry| request.check_term("entries[].term", entry));
    request.check_term("prevLogTerm", prev).or_else(check_entries)
}

fn snapshot_request<'a>(step: &'a CheckedStep) -> Option<(Request<'a>, ObservedEntryId)> {
    let snapshot = step.snapshot_request()?;
    Some((
        Request::of(step, ObservedRole::Leader)?,
        ObservedEntryId::of(snapshot.last_term, snapshot.last_index)?,
    ))
}

pub(super) fn can_compare_snapshot(step: &CheckedStep) -> Option<bool> {
    snapshot_request(step).map(|_| true)
}

/// Checks that an `InstallSnapshot` has the term of the last entry that it replaces (§7).
pub(super) fn snapshot_matches(step: &CheckedStep) -> Option<TraceReason> {
    let (request, last) = snapshot_request(step)?;
    request.check_term("lastIncludedTerm", last)
}
