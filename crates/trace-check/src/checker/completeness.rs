//! Checks Leader Completeness (Figure 3): a leader has every entry that was committed before its
//! term. Terms order the commits and the leaders, so the order of their lines does not matter.

use std::collections::{BTreeMap, BTreeSet};
use std::iter;

use text::key;

use super::committed::CommittedLog;
use super::knowledge::CheckedStep;
use crate::model::observation::{ObservedEntryId, ObservedLog, ObservedRpc};
use crate::model::reason::TraceReason;

/// Checks the first log that a leader shows in its term.
pub(super) fn leader_completeness(step: &CheckedStep) -> Option<TraceReason> {
    leads_without_commit(step.first_log_as_leader()?, step.term()?, &step.cluster.committed)
}

/// Reports an entry that was committed before `term`, and that the log of its leader lacks.
pub(super) fn leads_without_commit(
    log: &ObservedLog,
    term: u64,
    committed: &CommittedLog,
) -> Option<TraceReason> {
    let index = committed.first_missing(log, committed.index_by(term.checked_sub(1)?))?;
    describe_missing_entry(index, term, committed)
}

fn describe_missing_entry(index: u64, term: u64, committed: &CommittedLog) -> Option<TraceReason> {
    let reason = match committed.entries.get(&index) {
        Some(entry) => TraceReason::new(key!("trace-leads-without"))
            .with("other", entry.by.as_str())
            .with("own", entry.term),
        None => TraceReason::new(key!("trace-leads-without-index"))
            .with("other", committed.witness_by(term.checked_sub(1)?)?),
    };
    Some(reason.with("term", term).with("entry", index))
}

/// The evidence about leaders whose own lines do not show their logs.
#[derive(Clone, Debug, Default)]
pub(super) struct Completeness {
    /// The term and the last log entry in each candidate's latest `RequestVote`.
    campaigns: BTreeMap<String, (u64, ObservedEntryId)>,
    /// The terms whose leader has been reported.
    reported: BTreeSet<u64>,
}

impl Completeness {
    /// Records a step, and reports a leader whose requests show that it lacks a committed entry.
    pub(super) fn observe(&mut self, step: &CheckedStep) -> Option<TraceReason> {
        if let Some(message) = step.event.message()
            && let (ObservedRpc::RequestVote { last: Some(last) }, Some(term)) =
                (&message.rpc, message.term)
        {
            self.campaigns.insert(message.from.clone(), (term, *last));
        }
        self.check_campaign(step).or_else(|| check_entries(step))
    }

    /// Returns whether this is the first report about its term's leader, and records it.
    pub(super) fn is_first_report(&mut self, reason: &TraceReason) -> bool {
        reason.term().is_none_or(|term| self.reported.insert(term))
    }

    /// Checks a new leader against its `RequestVote`, because a candidate's log does not change.
    fn check_campaign(&self, step: &CheckedStep) -> Option<TraceReason> {
        let term = step.term().filter(|_| step.is_leader() && !step.was_leader())?;
        let (_, last) = self.campaigns.get(step.server).filter(|(sent_in, _)| *sent_in == term)?;
        let log = ObservedLog::ending_at(last.index, Some(last.term))?;
        let reason = leads_without_commit(&log, term, &step.cluster.committed)?;
        Some(reason.with("server", step.server))
    }
}

/// Checks the part of the leader's log that an `AppendEntries` shows. The log may continue after it.
fn check_entries(step: &CheckedStep) -> Option<TraceReason> {
    let (request, committed) = (step.event.message()?, &step.cluster.committed);
    let ObservedRpc::AppendEntries { prev: Some(prev), entries, .. } = &request.rpc else {
        return None;
    };
    let (term, entries) = (request.term?, entries.as_deref().unwrap_or_default());
    let end = committed.index_by(term.checked_sub(1)?);
    // `requests.rs` compares the request with a leader's own log.
    if end == 0 || step.leader_log(term).is_some() {
        return None;
    }
    let previous = iter::once(prev.term).filter(|_| prev.index > 0);
    let terms = previous.chain(entries.iter().copied()).collect();
    let part = ObservedLog { first: prev.index.max(1), terms };
    let index = committed.first_missing(&part, end.min(part.last_index()))?;
    Some(describe_missing_entry(index, term, committed)?.with("server", request.from.as_str()))
}
