//! Steps forward and back through the simulation's history when no lesson is guiding the user.

use std::rc::Rc;

use cluster::Command;
use raft::{BreakableRule, Micros};

use super::base::{Outcome, execute, seek, seek_in_branch};
use super::{seat, step};
use crate::history::toggle_command;
use crate::notice::Notice;
use crate::playback::PendingStep;
use crate::skipping::{Leap, MAX_LEAP};
use crate::state::AppState;
use crate::undo_label::UndoLabel;

/// Pauses and takes one step. If playback was already paused and a deliverable message is selected,
/// the step delivers that message. Otherwise it takes the next step, after any routine ones that are
/// skipped.
pub(super) fn step_forward(state: &mut AppState) -> Outcome {
    if seat::step(state)? {
        return Ok(());
    }
    let was_playing = state.is_playing();
    state.playback.pause();
    if let Some(message) = state.deliverable_selection().filter(|_| !was_playing) {
        let (step, now) = (PendingStep::Command(Command::Deliver(message)), state.cluster().now());
        return step::start(state, &step, now, Some(message));
    }
    let Some(Leap { end, message, until }) = state.leap_ahead() else {
        return step::start_next(state);
    };
    let leap =
        PendingStep::Leap { from: state.cluster().now(), end, shows_last_step: message.is_some() };
    step::start(state, &leap, until, message)
}

/// Pauses and goes back by one stride, and on to the stop before it. The history does not change.
pub(super) fn step_back(state: &mut AppState) -> Outcome {
    state.playback.pause();
    if step::cancel_step(state).is_none() {
        if seat::back(state) {
            return Ok(());
        }
        state.ui.select_message(None);
        if !state.timeline.stride_back() {
            return Err(Notice::NothingBefore);
        }
    }
    for _ in 1..MAX_LEAP {
        if !state.is_between_stops() || !state.timeline.step_back() {
            break;
        }
    }
    Ok(())
}

/// Pauses and returns to the instant just before the most recent command.
pub(super) fn rewind(state: &mut AppState) -> Outcome {
    step::finish_animation(state);
    let position = state.timeline.last_command().ok_or(Notice::NoEarlierCommand)?;
    seek_in_branch(state, position + 1);
    state.timeline.step_back();
    Ok(())
}

pub(super) fn seek_time(state: &mut AppState, time: Micros) {
    seek_in_branch(state, state.history().branch().position_at(time));
    if !state.timeline.is_at_end() {
        state.timeline.idle_until(time);
    }
}

/// Replays the step at `position` with `rule` toggled, to show what the rule changes.
pub(super) fn what_if(state: &mut AppState, position: u64, rule: BreakableRule) -> Outcome {
    let cursor = state.timeline.cursor();
    seek(state, position);
    let (before_step, command) = state.timeline.recorded_next().ok_or(Notice::NoSuchMoment)?;
    let toggle = toggle_command(rule, &before_step);
    state.timeline.show_cluster(Rc::new(before_step));
    execute(state, &toggle)?;
    state.undo.record_move(cursor, UndoLabel::Command(toggle.into()));
    execute(state, &command)
}
