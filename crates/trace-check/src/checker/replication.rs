//! Checks how entries get into a follower's log, and names the step of Figure 2 that it skips.

use text::{Key, key};

use super::knowledge::CheckedStep;
use crate::model::observation::{ObservedEntryId, ObservedLog, ObservedRole, ObservedRpc};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

/// A received `AppendEntries`, and the receiver's log before and after it.
struct Append<'a> {
    prev: ObservedEntryId,
    entries: &'a [u64],
    before: &'a ObservedLog,
    after: &'a ObservedLog,
}

impl<'a> Append<'a> {
    /// Returns `None` unless the trace shows enough to tell what the log should be afterwards.
    fn of(step: &'a CheckedStep) -> Option<Self> {
        let message = step.received().filter(|it| it.term.is_some() && step.term().is_some())?;
        let ObservedRpc::AppendEntries { prev: Some(prev), entries: Some(entries), .. } =
            &message.rpc
        else {
            return None;
        };
        let (before, after) = (step.before.previous_line.log.as_ref()?, step.after.log.as_ref()?);
        // Entries that the trace does not list are known to match only if they are committed.
        let is_listed = prev.index + 1 >= before.first || step.before.committed + 1 >= before.first;
        (before.first == after.first && is_listed).then_some(Self {
            prev: *prev,
            entries,
            before,
            after,
        })
    }

    /// Returns the index and term of each entry in the message that is not in a snapshot.
    fn new_entries(&self) -> impl Iterator<Item = (u64, u64)> {
        let entries = (self.prev.index + 1..).zip(self.entries.iter().copied());
        entries.filter(|(index, _)| *index >= self.before.first)
    }

    /// Returns the log that steps 2 to 4 prescribe.
    fn expected(&self) -> ObservedLog {
        let mut log = self.before.clone();
        if log.has(self.prev) {
            log.merge(self.new_entries());
        }
        log
    }

    /// Returns the index of the first entry that conflicts with the message but is still there.
    fn kept_conflict(&self) -> Option<u64> {
        let conflicts = |(index, term): &(u64, u64)| {
            self.before.term_at(*index).is_some_and(|own| own != *term)
        };
        let (index, _) = self.new_entries().find(conflicts)?;
        (self.after.term_at(index) == self.before.term_at(index)).then_some(index)
    }
}

/// Returns whether the trace shows enough to check this step.
pub(super) fn is_decidable(step: &CheckedStep) -> Option<bool> {
    Append::of(step).map(|_| true)
}

/// Returns whether the message made the server commit an entry. A leader may have committed for
/// reasons of its own, and the entries in a snapshot were committed before.
fn commits_on_message(step: &CheckedStep, log: &ObservedLog) -> Option<bool> {
    let (before, after) = (&step.before.previous_line, step.after.commit?);
    Some(before.role? != ObservedRole::Leader && after > before.commit? && after >= log.first)
}

/// Checks that an `AppendEntries` either changes the log as Figure 2 prescribes or has no effect.
pub(super) fn append_entries(step: &CheckedStep) -> Option<TraceReason> {
    let (append, message) = (Append::of(step)?, step.received()?);
    let Append { prev, before, after, .. } = append;
    let reason = |key: Key| TraceReason::new(key).with("from", message.from.as_str());
    let (is_changed, commits) = (
        before.last_index() != after.last_index() || !before.agrees_with(after),
        commits_on_message(step, after) == Some(true),
    );
    if message.term < step.term() {
        return (is_changed || commits).then(|| reason(key!("trace-obeys-old")));
    }
    if !before.has(prev) {
        if commits || after.first_lost_index(before).is_some() {
            let reason = match before.term_at(prev.index) {
                Some(own) => reason(key!("trace-accepts-mismatch")).with("own", own),
                None => reason(key!("trace-accepts-gap")),
            };
            return Some(reason.with("entry", prev.index).with("term", prev.term));
        }
        if before.conflicts_with(prev) {
            // Figure 2 deletes this entry in a later round, but deleting it now is safe.
            let lost = before.first_lost_index(after).filter(|lost| *lost < prev.index)?;
            let reason = reason(key!("trace-truncates-too-far")).with("entry", lost);
            return Some(reason.with("index", prev.index));
        }
    } else if let Some(index) = append.kept_conflict() {
        // A server may reject a request that starts in its snapshot, and etcd may ignore any.
        let is_in_snapshot = prev.index < before.first && before.first > 1;
        let may_ignore = is_in_snapshot
            || message.term > step.term()
            || step.cluster.options.has(TraceOption::Etcd);
        if is_changed || commits || !may_ignore {
            let reason = reason(key!("trace-keeps-conflict")).with("entry", index);
            return Some(reason.with("own", before.term_at(index)?));
        }
    }
    let expected = is_changed.then(|| append.expected())?;
    let first = after.first_lost_index(&expected).or_else(|| expected.first_lost_index(after))?;
    let is_truncated = expected == *before && first == after.last_index() + 1;
    let key = if is_truncated { key!("trace-truncates") } else { key!("trace-log") };
    Some(reason(key).with("entry", first))
}

/// Checks that only a leader appends client commands (§5.3). Some traces also log `append` for a
/// replicated entry, so an entry that may have come from the leader is accepted.
pub(super) fn only_leader_appends(step: &CheckedStep) -> Option<TraceReason> {
    if !step.cluster.line.appends_command || step.after.role? == ObservedRole::Leader {
        return None;
    }
    let log = step.after.log.as_ref()?;
    let entry = ObservedEntryId { term: step.term()?, index: log.last_index() };
    let is_new =
        entry.index > step.before.previous_line.log.as_ref()?.last_index() && log.has(entry);
    let mut other_logs = step.others.values().filter_map(|it| it.last_known.log.as_ref());
    // The leader's line with the entry may still follow.
    let may_be_replicated = !step.cluster.is_ordered()
        || step.before.possible.may_have_received(entry.index)
        || other_logs.any(|it| it.has(entry));
    (is_new && !may_be_replicated)
        .then(|| TraceReason::new(key!("trace-follower-appends")).with("entry", entry.index))
}
