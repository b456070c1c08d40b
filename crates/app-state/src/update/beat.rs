//! Plays recorded commands that the running clock cannot pace, because they were issued while it
//! was stopped. Each one gets a *beat*: an animation whose length depends on the speed.

use cluster::{Command, EnvelopeId, Mode};
use raft::Micros;

use super::base::{Outcome, replay_step, resume_if, start_animation};
use super::take::approach_stop;
use crate::history::time_of;
use crate::playback::{PendingStep, message_of};
use crate::state::AppState;

/// Starts a beat if the next recorded step needs one, and returns whether it did. A tab that
/// follows a room's presenter takes its pace from there instead.
pub(super) fn start_if_needed(state: &mut AppState) -> bool {
    let next = state.timeline.recorded_next().filter(|_| state.room.presenter_time().is_none());
    let Some((before, command)) = next else { return false };
    let modes = [state.history().branch().mode_at(state.position()), before.mode()];
    let takes_time = command == Command::Step || before.now() > state.cluster().now();
    if takes_time && modes == [Mode::Flow; 2] {
        return false;
    }
    let until = time_of(&before, &command).unwrap_or(before.now());
    state.playback.play();
    start_beat(state, until, message_of(&before, &command));
    true
}

/// Replays the step that the beat was waiting for, and plays on.
pub(super) fn end(state: &mut AppState) -> Outcome {
    if !state.playback.resumes() {
        return Ok(());
    }
    state.playback.pause();
    replay_step(state)?;
    if !approach_stop(state, state.cluster().now()) && !start_if_needed(state) {
        resume_if(state, true);
    }
    Ok(())
}

/// Starts a beat. With animations off, the beat still takes time, but nothing moves.
pub(super) fn start_beat(state: &mut AppState, until: Micros, message: Option<EnvelopeId>) {
    let (now, animates) = (state.cluster().now(), state.playback.animates());
    let until = if animates { until.max(now) } else { now };
    start_animation(state, PendingStep::Beat, until, message.filter(|_| animates));
}
