//! Finds what a restart has lost without proof of a fault, and words the warnings about it.

use text::key;

use crate::checker::knowledge::{CheckedStep, KnownServer};
use crate::model::observation::{ObservedLog, ObservedState};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// Returns an entry that the server had shown or committed, and that `log` no longer has.
pub(super) fn missing_entry(step: &CheckedStep, log: &ObservedLog) -> Option<u64> {
    let before = step.before.last_known.log.as_deref();
    // An entry of a later term is no loss: it has replaced the one that the server showed before.
    let is_reverted = |lost: &u64| log.term_at(*lost) < before.and_then(|log| log.term_at(*lost));
    match step.change.lost.filter(|lost| *lost <= log.last_index()) {
        Some(lost) => Some(lost).filter(is_reverted),
        None => first_cut_off(step, log),
    }
}

/// Returns the index after the end of `log`, if the server had reached it before.
pub(super) fn first_cut_off(step: &CheckedStep, log: &ObservedLog) -> Option<u64> {
    let last = step.before.last_known.log.as_deref().map_or(0, ObservedLog::last_index);
    Some(log.last_index() + 1).filter(|next| *next <= last.max(step.before.reached))
}

/// Handles the restart of a server whose last lines may be ahead of its disk: goes back to the term
/// and the vote that were `written`. Returns a warning if a later term or vote is gone.
pub(super) fn roll_back_vote(
    server: &str,
    known: &mut KnownServer,
    (written_term, written_vote): (u64, Option<String>),
    loaded: &ObservedState,
) -> Option<TraceReason> {
    let before = known.last_known.term?;
    let term = loaded.term.unwrap_or(written_term);
    if term < written_term || term > before {
        return None;
    }
    let had_vote = matches!(known.last_known.voted_for, Some(Some(_)));
    let vote = written_vote.filter(|_| term == written_term);
    let is_lost = term < before || had_vote && vote.is_none() && loaded.voted_for == Some(None);
    known.roll_back(term, vote);
    let reason = TraceReason::new(key!("trace-restart-unwritten")).with("server", server);
    (is_lost && loaded.term.is_some()).then(|| reason.with("term", before))
}

/// Returns the warning about a restart that loses `entry` without proof that it was on the disk.
pub(crate) fn unproven_loss(server: &str, entry: u64, options: TraceOptions) -> TraceReason {
    let others = options.with(TraceOption::Etcd, false);
    let names = match others {
        TraceOptions::NONE => "none".to_owned(),
        _ => others.to_string().replace(' ', ""),
    };
    let reason = match options.has(TraceOption::Etcd) {
        true => TraceReason::new(key!("trace-restart-excused")).with("options", names),
        false => TraceReason::new(key!("trace-restart-unproven")),
    };
    reason.with("server", server).with("entry", entry)
}
