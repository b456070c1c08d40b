//! Runs single steps of the simulation. A step is animated first, and executed when the animation
//! ends.

use cluster::{Command, EnvelopeId};
use raft::Micros;

use super::base::{
    Outcome, animate, cancel_animation, execute, execute_undoable, prompt_before, replay_step,
    without_animation,
};
use super::{beat, lesson_steps, line, messages, script};
use crate::playback::PendingStep;
use crate::state::AppState;

/// Animates a step, or executes it immediately if there is nothing to animate.
pub(super) fn start(
    state: &mut AppState,
    step: &PendingStep,
    until: Micros,
    message: Option<EnvelopeId>,
) -> Outcome {
    if animate(state, step, until, message) { Ok(()) } else { perform(state, step) }
}

fn perform(state: &mut AppState, step: &PendingStep) -> Outcome {
    match step {
        PendingStep::Command(command) if prompt_before(state, command, false) => Ok(()),
        PendingStep::Command(Command::Step) => execute(state, &Command::Step),
        PendingStep::Command(command) => execute_undoable(state, command),
        PendingStep::Deliveries(ids) => messages::apply_to_each(state, ids, Command::Deliver),
        PendingStep::Line => script::step(state),
        PendingStep::Beat if !state.has_script_to_play() => beat::end(state),
        PendingStep::Beat => script::end_beat(state).inspect_err(|_| state.playback.pause()),
        PendingStep::Recorded => replay_step(state),
        // The delivery has just been animated, so don't animate it again.
        PendingStep::Lesson => without_animation(state, lesson_steps::play_next),
    }
}

/// Executes the step whose animation has ended. Does nothing if `number` does not identify the
/// current animation.
pub(super) fn animation_ended(state: &mut AppState, number: u64) -> Outcome {
    if state.playback.animation().is_none_or(|animation| animation.number != number) {
        return Ok(());
    }
    let outcome = cancel_animation(state).map_or(Ok(()), |step| perform(state, &step));
    line::continue_replay(state);
    outcome
}

/// Ends the animation without executing its step. Returns that step if the user had asked for it.
pub(super) fn cancel_step(state: &mut AppState) -> Option<PendingStep> {
    cancel_animation(state).filter(|step| !matches!(step, PendingStep::Beat))
}

/// Skips to the end of any animation or replay in progress.
pub(crate) fn finish_animation(state: &mut AppState) {
    if let Some(step) = cancel_step(state) {
        let position = state.position();
        // The step was valid when its animation started, and nothing has happened since.
        let _ = perform(state, &step);
        if matches!(step, PendingStep::Command(_) | PendingStep::Deliveries(_)) {
            // Ignoring an error is safe: if the lesson cannot continue, its next step will report
            // the error.
            let _ = lesson_steps::recognize(state, Some(position));
        }
    }
    line::finish_replay(state);
}

/// Finishes any animation and executes a user's command. If the user has taken on the role of the
/// server that would handle the command, this opens a prompt instead of executing the command.
pub(super) fn submit(state: &mut AppState, command: &Command) -> Outcome {
    finish_animation(state);
    if prompt_before(state, command, false) { Ok(()) } else { execute_undoable(state, command) }
}
