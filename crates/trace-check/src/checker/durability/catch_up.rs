//! Follows a restarted server to the end of its term.
//!
//! A leader's line does not say whether a reply was sent before or after its sender's restart. It was
//! sent before if the server never had the acknowledged entries again in that term.

use crate::checker::knowledge::CheckedStep;
use crate::model::observation::{ObservedEvent, ObservedLog};

/// How far a server's log has grown since a restart, within the term of that restart.
#[derive(Clone, Copy, Debug, Default)]
pub(super) enum CatchUp {
    /// The log may have changed without a line.
    #[default]
    Unknown,
    /// The server is still in the term, and its log has reached this index.
    SoFar(u64),
    /// The server has left the term for good, and its log never went beyond this index.
    AtMost(u64),
}

impl CatchUp {
    /// Starts at the first log after a restart, if the server logs the requests that it receives.
    pub(super) fn start(step: &CheckedStep, log: &ObservedLog) -> Self {
        if step.before.appends_received > 0 { Self::SoFar(log.last_index()) } else { Self::Unknown }
    }

    /// Records a later line. `has_left` says whether a later term is on the disk.
    pub(super) fn advance(&mut self, step: &CheckedStep, has_left: bool) {
        let Self::SoFar(reached) = *self else { return };
        let log = step.after.log.as_ref();
        let is_hidden = step.cluster.line.has_unusable_message()
            || matches!(step.event, ObservedEvent::Restarted | ObservedEvent::Crashed)
            || log.is_none() && step.may_receive_request();
        let reached = log.map_or(reached, |log| log.last_index().max(reached));
        *self = match (is_hidden, has_left) {
            (true, _) => Self::Unknown,
            (false, true) => Self::AtMost(reached),
            (false, false) => Self::SoFar(reached),
        };
    }

    /// Records that lines may be missing from the trace here.
    pub(super) fn interrupt(&mut self) {
        if matches!(self, Self::SoFar(_)) {
            *self = Self::Unknown;
        }
    }
}
