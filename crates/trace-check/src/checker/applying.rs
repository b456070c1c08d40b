//! Checks that a state machine applies every command once and in log order, across snapshots too
//! (Figure 2, and step 8 of Figure 13).

use text::key;

use super::knowledge::CheckedStep;
use crate::format::Applied;
use crate::model::observation::ObservedEvent;
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

/// Checks that entries are applied in log order and that none is applied twice.
pub(super) fn apply_in_order(step: &CheckedStep) -> Option<TraceReason> {
    let index = step.applied_index()?;
    let out_of_order = |entry: u64, other: u64| {
        TraceReason::new(key!("trace-applies-before")).with("entry", entry).with("other", other)
    };
    if let Some(gap) = step.before.applied_entries.gap_at(index) {
        return (!gap.is_reported).then(|| out_of_order(gap.to, index));
    }
    let reached = step.reached_before(index)?;
    if index <= reached {
        let reason = TraceReason::new(key!("trace-applies-again"));
        return Some(reason.with("entry", index).with("other", reached));
    }
    let log = step.log()?;
    let is_command = |(at, term): &(u64, u64)| {
        if may_have_configurations(step) {
            return step.cluster.applied_indexes.contains(at);
        }
        !step.cluster.options.has(TraceOption::NoOp) || step.term_at(at - 1) == Some(*term)
    };
    // With request IDs, a skipped entry could be a duplicate command.
    let may_skip = matches!(step.event, ObservedEvent::Applied(..));
    let mut skipped = log.entries_from(reached + 1).take_while(|(at, _)| *at < index);
    let (skipped, _) = skipped.find(is_command).filter(|_| !may_skip)?;
    Some(out_of_order(index, skipped))
}

/// Returns whether the server reports its membership. An entry that no server has applied could then
/// be a configuration.
fn may_have_configurations(step: &CheckedStep) -> bool {
    !step.before.last_known.members.is_empty()
}

/// Checks that the state machine is restored from a snapshot before it skips the entries that the
/// snapshot replaced, and that a snapshot never moves it backward.
pub(super) fn restores_snapshot(step: &CheckedStep) -> Option<TraceReason> {
    if let Some(Applied::Snapshot(index)) = step.cluster.line.applied {
        let reached = step.reached_before(0).filter(|_| !step.cluster.may_reject_snapshots)?;
        let reason = TraceReason::new(key!("trace-restores-older")).with("entry", index);
        return (index < reached).then(|| reason.with("other", reached));
    }
    let (index, reached) = skipped_into_snapshot(step)?;
    let last = index.min(step.log()?.first) - 1;
    let has_command = if let ObservedEvent::Applied(..) = step.event {
        let mut commands = step.cluster.requests.commands.range(reached + 1..=last);
        step.cluster.reports_snapshots && commands.next().is_some()
    } else if may_have_configurations(step) {
        let mut commands = step.cluster.applied_indexes.range(reached + 1..=last);
        step.cluster.reports_snapshots && commands.next().is_some()
    } else {
        // A term has at most one no-op, so any further entry is a command.
        let last_term = [last, index].into_iter().find_map(|it| step.term_at(it));
        let last_term = last_term.or(step.before.last_known.term)?;
        let terms = last_term.saturating_sub(step.term_at(reached).unwrap_or_default());
        last - reached > terms || !step.cluster.options.has(TraceOption::NoOp)
    };
    has_command.then(|| {
        let reason = TraceReason::new(key!("trace-skips-snapshot")).with("entry", index);
        reason.with("other", reached).with("last", last)
    })
}

/// If the step skips entries that are no longer in the log, returns the index that it applies and
/// the index that the state machine had reached.
fn skipped_into_snapshot(step: &CheckedStep) -> Option<(u64, u64)> {
    let index = step.applied_index()?;
    let reached = step.reached_before(index)?;
    (reached.saturating_add(1) < index.min(step.log()?.first)).then_some((index, reached))
}

/// Returns whether the trace shows enough to judge an applied entry or a restored snapshot.
pub(super) fn is_decidable(step: &CheckedStep) -> Option<bool> {
    if let Some(Applied::Snapshot(_)) = step.cluster.line.applied {
        return step.reached_before(0).map(|_| true);
    }
    let index = step.applied_index()?;
    let is_next = index <= step.reached_before(index)?.saturating_add(1);
    Some(is_next || step.log().is_some() && skipped_into_snapshot(step).is_none())
}
