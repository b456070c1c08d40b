//! State transitions for joining a room and for taking over as its conductor. A tab on standby
//! queues its actions.

use crate::room::RoomKeys;
use crate::state::AppState;
use crate::undo::UndoStack;
use crate::update::{cancel_prompt, rejoin_take};

impl AppState {
    /// Returns the state of a tab that has joined a room but has not received the room's state yet.
    /// While it waits, a presenter's tab is on standby and a participant's tab shows no prompt.
    #[must_use]
    pub(crate) fn joining_room(mut self, is_presenter: bool) -> Self {
        if is_presenter {
            self.room.enter_standby();
        } else {
            cancel_prompt(&mut self);
        }
        self
    }

    /// Returns this state with the panel, view, talk and curriculum copied from `other`. Each group in a
    /// room has its own `AppState`, but these settings are common to all of them.
    #[must_use]
    pub fn with_ui_of(mut self, other: &Self) -> Self {
        self.ui.set_panel(other.ui.panel());
        self.ui.set_view(other.ui.scene_view());
        self.talk.clone_from(&other.talk);
        self.timeline.set_scrubbing(other.timeline.is_scrubbing());
        self.lessons.copy_curriculum(&other.lessons);
        self
    }

    /// Returns this state without the actions that were queued on standby.
    #[must_use]
    pub(crate) fn without_queued_actions(mut self) -> Self {
        self.room.clear_queue();
        self
    }

    /// Returns a copy of this state for a simulation that runs off screen. The copy has no queued
    /// actions, and its forward key always advances the lesson.
    pub(super) fn off_screen(&self) -> Self {
        let mut copy = self.clone().without_queued_actions();
        (copy.room.keys, copy.room.pending_reveal) = (RoomKeys::default(), None);
        copy
    }

    /// Takes this tab off standby and applies the queued actions. The undo history is cleared
    /// first, because changes made in other tabs cannot be undone.
    #[must_use]
    pub(crate) fn into_conductor(mut self) -> Self {
        let queued = self.room.leave_standby();
        self.room.stop_following();
        self.room.pending_reveal = None;
        self.undo = UndoStack::default();
        // The room has only the part of a take that has been shown.
        rejoin_take(&mut self);
        self.ui.continue_letters(self.timeline.history().branch().commands());
        queued.iter().fold(self, |state, action| (action.apply)(state))
    }
}
