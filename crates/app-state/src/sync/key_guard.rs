//! Keeps a double press of the forward key from answering what the first press has just put on the
//! screen.

use room::RoomQuestion;

use super::activity::Activity;

/// How long the key is ignored after a decision appears, in milliseconds.
const HOLD_MS: u64 = 1_000;

/// How long the key is ignored after an ignored press, so that no burst outlasts the guard.
const QUIET_MS: u64 = 400;

/// Something on the screen that the forward key would settle.
#[derive(PartialEq, Eq)]
pub(super) enum Decision {
    /// Whether to interrupt the groups that are still playing.
    Confirmation,
    /// Whether to reveal the answer to a question.
    Vote(RoomQuestion),
    /// Whether to leave an activity that replaces the stage, such as a game or its discussion.
    Leave(Activity),
}

/// The decision on the screen, and the time until which the key is ignored.
#[derive(Default)]
pub(super) struct KeyGuard {
    decision: Option<Decision>,
    until_ms: u64,
}

impl KeyGuard {
    /// Records the decision that is on the screen now.
    pub(super) fn observe(&mut self, decision: Option<Decision>, now_ms: u64) {
        if self.decision != decision {
            self.until_ms = if decision.is_some() { now_ms + HOLD_MS } else { 0 };
            self.decision = decision;
        }
    }

    /// Records a key press, and returns whether it is deliberate.
    pub(super) fn admits(&mut self, now_ms: u64) -> bool {
        let is_deliberate = now_ms >= self.until_ms;
        if !is_deliberate {
            self.until_ms = self.until_ms.max(now_ms + QUIET_MS);
        }
        is_deliberate
    }
}
