//! Keeps a session from deciding anything on a state that lacks its own earlier actions.
//!
//! A tab applies dispatched actions later, and may synchronize in between. Acting on that outdated
//! state would repeat a step, or publish the state that was about to be replaced.

use crate::{Action, AppState, UiAction};

/// How long to wait for a batch, in milliseconds. The wait has a limit because restoring a saved
/// state can overwrite the batch's number.
const MAX_WAIT_MS: u64 = 10_000;

/// The number of the batch of actions that has yet to be applied, and the end of the wait for it.
#[derive(Default)]
pub(super) struct Batches(Option<(u64, u64)>);

impl Batches {
    /// Returns whether `state` reflects every action that has been dispatched.
    pub(super) fn are_applied(&mut self, state: &AppState, now_ms: u64) -> bool {
        self.0.take_if(|(number, until_ms)| state.room.batch == *number || now_ms >= *until_ms);
        self.0.is_none()
    }

    /// Completes a batch of actions that were derived from `state`.
    pub(super) fn end(&mut self, actions: &mut Vec<Action>, state: &AppState, now_ms: u64) {
        if !actions.is_empty() {
            let number = state.room.batch + 1;
            actions.push(UiAction::EndRoomBatch(number).into());
            self.0 = Some((number, now_ms + MAX_WAIT_MS));
        }
    }
}
