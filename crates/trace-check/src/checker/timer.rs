//! Checks that a server starts an election when its timeout elapses (Figure 2).

use text::{Key, key};

use super::knowledge::CheckedStep;
use super::knowledge::timer::is_from_server;
use crate::model::reason::TraceReason;

/// Reports a server that kept running without starting an election.
pub(super) fn timer_expires(step: &CheckedStep) -> Option<TraceReason> {
    describe_overdue(step, false, key!("trace-timer-overdue"))
}

/// Returns the warning about a server whose timer is overdue after a silence.
pub(super) fn silent_server(step: &CheckedStep) -> Option<TraceReason> {
    Some(describe_overdue(step, true, key!("trace-timer-silent"))?.with("server", step.server))
}

fn describe_overdue(step: &CheckedStep, after_silence: bool, key: Key) -> Option<TraceReason> {
    let (timer, time) = (step.before.timer?, step.cluster.time?);
    let applies =
        is_from_server(step.event) && !step.is_non_member() && !step.has_unknown_members();
    let rounded = |span: f64| ((span * 1e3).round() / 1e3).to_string();
    (applies && timer.is_overdue(time) && timer.may_have_paused(time) == after_silence).then(|| {
        let reason = TraceReason::new(key).with("waited", rounded(time - timer.since));
        reason.with("timeout", rounded(timer.timeout))
    })
}
