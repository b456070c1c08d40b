//! Checks how a server's log changes when it takes or installs a snapshot (Figure 13).

use text::{Key, key};

use super::knowledge::CheckedStep;
use crate::model::observation::{
    ObservedLog, ObservedRole, ObservedRpc, ObservedSnapshot, ObservedState,
};
use crate::model::reason::TraceReason;

/// Returns the server's state before the snapshot and its log afterwards, if the trace lists both
/// logs.
fn logs<'a>(step: &'a CheckedStep) -> Option<(&'a ObservedState, &'a ObservedLog)> {
    let known = step.before;
    let after = step.after.log.as_deref().filter(|_| step.cluster.line.lists_entries)?;
    // The handler may have logged a `snapshot` line before the `receive` line.
    let is_same_snapshot =
        step.snapshot_request().is_some_and(|it| it.last_index == Some(after.first - 1));
    let before = known.before_compaction.as_ref().filter(|_| is_same_snapshot);
    let before = before.unwrap_or(&known.previous_line);
    (known.lists_entries && before.log.is_some()).then_some((before, after))
}

/// Returns whether the trace shows enough to check a received `InstallSnapshot`.
pub(super) fn is_decidable(step: &CheckedStep) -> Option<bool> {
    let request = step.snapshot_request()?;
    logs(step).and(step.received()?.term).and(step.term()).and(request.last_index)?;
    Some(request.last_term.is_some())
}

/// Checks that a snapshot either changes the log as Figure 13 prescribes or leaves it unchanged.
pub(super) fn install_snapshot(step: &CheckedStep) -> Option<TraceReason> {
    let compacts_log = step.cluster.line.compacts_log;
    let has_snapshot_rpc = matches!(
        step.rpc(),
        Some(ObservedRpc::InstallSnapshot(_) | ObservedRpc::InstallSnapshotReply)
    );
    if !compacts_log && !has_snapshot_rpc {
        return None;
    }
    let (before, after) = logs(step)?;
    let (log, index) = (before.log.as_deref().filter(|log| *log != after)?, after.first - 1);
    if after.first < log.first {
        let reason = TraceReason::new(key!("trace-snapshot-older")).with("entry", index);
        return Some(reason.with("other", log.first - 1));
    }
    let own_term = || log.term_at(index).filter(|_| index <= step.before.committed);
    if compacts_log {
        // The server either compacts its own log or installs a snapshot that it received earlier.
        let received = step.before.received_snapshots.get(&index).copied();
        let term = own_term().or(received).filter(|_| step.cluster.reports_appends)?;
        return keeps_matching_entries(step, log, after, term);
    }
    let (request, message) = (step.snapshot_request()?, step.received()?);
    let reason = |key: Key| TraceReason::new(key).with("from", message.from.as_str());
    if request.last_index? != index {
        // The trace may omit the server's own snapshots, but those do not shorten its log.
        let lost = Some(after.last_index() + 1).filter(|lost| *lost <= log.last_index());
        let lost = lost.filter(|_| step.cluster.reports_appends)?;
        return Some(reason(key!("trace-snapshot-unsaved")).with("entry", lost));
    }
    let may_be_own = index <= log.last_index()
        && (before.commit.is_none_or(|commit| commit >= index)
            || before.role.is_none_or(|role| role == ObservedRole::Leader));
    if after.first > log.first && !may_be_own {
        if message.term.is_some() && message.term < step.term() {
            return Some(reason(key!("trace-snapshot-stale")));
        }
        if is_partial(step, request) {
            return Some(reason(key!("trace-snapshot-partial")));
        }
    }
    keeps_matching_entries(step, log, after, request.last_term?)
}

/// Returns whether more chunks follow. An implementation that sends whole snapshots may still have
/// a `done` field that it never sets, so the field counts only once the trace has used chunks.
fn is_partial(step: &CheckedStep, request: ObservedSnapshot) -> bool {
    request.done == Some(false) && step.cluster.reports_chunks
}

/// Checks steps 6 and 7: the entries after a snapshot are retained if the log has the snapshot's
/// last entry, and are discarded otherwise. `term` is the term of that last entry.
fn keeps_matching_entries(
    step: &CheckedStep,
    before: &ObservedLog,
    after: &ObservedLog,
    term: u64,
) -> Option<TraceReason> {
    let index = after.first - 1;
    if after.first == before.first || before.term_at(index) == Some(term) {
        if after.last_index() > before.last_index() && step.cluster.reports_appends {
            let reason =
                TraceReason::new(key!("trace-snapshot-grows")).with("last", before.last_index());
            return Some(reason.with("entry", after.last_index()));
        }
        let lost = before.first_lost_index(after)?;
        Some(
            TraceReason::new(key!("trace-snapshot-discards"))
                .with("entry", lost)
                .with("last", index),
        )
    } else {
        let reason = TraceReason::new(key!("trace-snapshot-keeps")).with("entry", index + 1);
        (!after.terms.is_empty()).then(|| reason.with("last", index).with("term", term))
    }
}
