//! Starts and pauses the clock.

use cluster::{Command, Mode};

use super::base::{Outcome, execute_undoable, resume_if};
use super::step::finish_animation;
use super::take::{approach_stop, choose_stop};
use super::{beat, lesson, script, seat};
use crate::notice::Notice;
use crate::state::AppState;

pub(super) fn toggle_clock(state: &mut AppState) -> Outcome {
    if lesson::is_replaying_with_clock(state) {
        resume_if(state, !state.is_playing());
        return Ok(());
    }
    if state.has_script_to_play() {
        return play_pause_script(state).inspect_err(|_| state.playback.pause());
    }
    if state.playback.prompt().is_some() {
        seat::finish_prompt(state)?;
    }
    let should_play = !state.is_playing();
    finish_animation(state);
    if state.playback.prompt().is_some() {
        return Ok(());
    }
    if let Some(reason) = state.timeline.stop_reason() {
        return Err(Notice::Rejected(reason));
    }
    if should_play {
        state.timeline.check_capacity(Mode::Flow)?;
        choose_stop(state);
        if approach_stop(state, state.cluster().now()) {
            return Ok(());
        }
        // A lesson's recorded steps are played by the lesson's own button.
        if !state.is_following_lesson() && beat::start_if_needed(state) {
            return Ok(());
        }
        if state.timeline.is_holding() {
            execute_undoable(state, &Command::Flow)?;
        }
    }
    resume_if(state, should_play);
    Ok(())
}

fn play_pause_script(state: &mut AppState) -> Outcome {
    if state.is_playing() {
        finish_animation(state);
        state.playback.pause();
        return Ok(());
    }
    // A prompt or a verdict may have suspended a line, which has to finish first.
    let had_prompt = state.playback.prompt().is_some();
    seat::step(state)?;
    if had_prompt || state.playback.prompt().is_some() {
        return Ok(());
    }
    if let Some(reason) = state.timeline.stop_reason() {
        return Err(Notice::Rejected(reason));
    }
    state.playback.play();
    script::schedule(state)
}
