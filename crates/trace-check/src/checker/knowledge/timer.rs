//! What a trace has shown about a server's election timer.
//!
//! A process can be paused at any time, and its timer with it. So only the server's own lines show
//! that it was running, and a silence longer than the timeout starts the count again.

use crate::model::observation::ObservedEvent;

/// A server's election timer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timer {
    pub(crate) since: f64,
    pub(crate) timeout: f64,
    /// The time of the server's latest line.
    last_seen: f64,
}

/// Returns whether the server itself logs this event. A test harness may log a crash long after the
/// server has stopped.
pub(crate) fn is_from_server(event: &ObservedEvent) -> bool {
    *event != ObservedEvent::Crashed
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
    pub(crate) fn is_overdue(self, time: f64) -> bool {
        time - self.since > 2.0 * self.timeout
    }

    pub(crate) fn may_have_paused(self, time: f64) -> bool {
        time - self.last_seen > self.timeout
    }
}
