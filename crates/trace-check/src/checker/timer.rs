//! Checks that a server starts an election when its timeout elapses (Figure 2).
//!
//! A process can be paused at any time, and its timer with it. So only the server's own lines show
//! that it was running, and a silence longer than the timeout starts the count again.

use text::{Key, key};

use super::knowledge::CheckedStep;
use crate::model::observation::ObservedEvent;
use crate::model::reason::TraceReason;

/// A server's election timer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timer {
    since: f64,
    timeout: f64,
    /// The time of the server's latest line.
    last_seen: f64,
}

/// Returns whether the server itself logs this event. A test harness may log a crash or a lost
/// message long after the server has stopped.
fn is_from_server(event: &ObservedEvent) -> bool {
    !matches!(event, ObservedEvent::Lost(_) | ObservedEvent::Crashed)
}

impl Timer {
    pub(super) fn start(time: f64, timeout: f64) -> Self {
        Self { since: time, timeout, last_seen: time }
    }

    /// Returns the timer after a line that does not reset it, or `None` once it has been reported.
    pub(super) fn after_line(self, event: &ObservedEvent, time: Option<f64>) -> Option<Self> {
        match time.filter(|_| is_from_server(event)) {
            Some(time) if self.may_have_paused(time) => Some(Self::start(time, self.timeout)),
            Some(time) => (!self.is_overdue(time)).then_some(Self { last_seen: time, ..self }),
            None => Some(self),
        }
    }

    /// The factor of two allows for real timers firing late.
    fn is_overdue(self, time: f64) -> bool {
        time - self.since > 2.0 * self.timeout
    }

    fn may_have_paused(self, time: f64) -> bool {
        time - self.last_seen > self.timeout
    }
}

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
    let applies = is_from_server(step.event) && !step.is_non_member();
    let rounded = |span: f64| ((span * 1e3).round() / 1e3).to_string();
    (applies && timer.is_overdue(time) && timer.may_have_paused(time) == after_silence).then(|| {
        let reason = TraceReason::new(key).with("waited", rounded(time - timer.since));
        reason.with("timeout", rounded(timer.timeout))
    })
}
