//! Runs single steps of the simulation. A step is animated first, and executed when the animation
//! ends.

use cluster::{Command, EnvelopeId, Rejection};
use raft::Micros;

use super::base::{
    Outcome, advance, animate, cancel_animation, execute, execute_undoable, prompt_before,
    replay_step, step_recorded, without_animation,
};
use super::{beat, lesson_steps, line, messages, script};
use crate::notice::Notice;
use crate::playback::{PendingStep, message_of};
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

/// Replays the next recorded step, runs the script's next line, or processes the next event, in that
/// order of preference.
pub(super) fn start_next(state: &mut AppState) -> Outcome {
    if state.timeline.recorded_next().is_some() {
        return step_recorded(state);
    }
    let cluster = state.cluster();
    if let Some(program) = state.timeline.program().filter(|it| it.next_line().is_some()) {
        let (now, message) = (cluster.now(), program.next_delivery(cluster));
        return start(state, &PendingStep::Line, now, message);
    }
    state.timeline.check(&Command::Step)?;
    let (until, _) = cluster.next().ok_or(Notice::Rejected(Rejection::NothingCanHappen))?;
    let message = message_of(cluster, &Command::Step);
    start(state, &PendingStep::Command(Command::Step), until, message)
}

/// Runs the steps before the position `end` that are due by the virtual time `now`.
pub(super) fn run_routine(state: &mut AppState, end: u64, now: Micros) -> Outcome {
    for _ in state.position()..end {
        if state.timeline.next_event_at().is_none_or(|at| at > now) {
            break;
        }
        advance(state)?;
    }
    Ok(())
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
        PendingStep::Leap { end, shows_last_step, .. } => {
            run_routine(state, *end, Micros::MAX)?;
            // A timer, or a message that was sent on the way, has an animation of its own.
            if *shows_last_step { without_animation(state, start_next) } else { start_next(state) }
        }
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
    // A leap may end by starting the animation of the step that it leads to.
    if state.is_leaping()
        && let Some(leap) = cancel_step(state)
    {
        let _ = perform(state, &leap);
    }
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
