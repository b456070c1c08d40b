//! The basic operations that the action handlers share: executing a command, seeking, starting a
//! run, and opening a prompt or starting an animation.

use std::rc::Rc;

use cluster::{Command, EnvelopeId, Mode, Rejection, Settings};
use diagnosis::stickiness_ends_in_flight;
use lesson::seat::Turn;
use raft::Micros;
use script::AppliedChange;

use crate::history::{Cursor, time_of};
use crate::notice::Notice;
use crate::playback::{PendingStep, message_of};
use crate::script_line::{LineReplay, since_last_reset};
use crate::seat::Prompt;
use crate::state::AppState;
use crate::undo_label::UndoLabel;

/// The maximum number of events that we run in one animation frame. Any others wait for the next
/// frame.
pub(super) const MAX_EVENTS_PER_FRAME: usize = 500;

/// The result of an action handler. An error is shown to the user as a notice.
pub(crate) type Outcome = Result<(), Notice>;

pub(super) fn resume_if(state: &mut AppState, resumes: bool) {
    state.playback.resume_if(resumes, state.timeline.cluster());
}

/// Completes the replay of the script line that ends at the current position, if there is one, and reports
/// the error that cut it short.
pub(super) fn finish_line(state: &mut AppState) -> Outcome {
    state.timeline.show_line_end();
    state.timeline.swap_line_error(None).map_or(Ok(()), |error| Err(Notice::Script(error)))
}

/// Ends the animation without executing its step, and returns that step.
pub(super) fn cancel_animation(state: &mut AppState) -> Option<PendingStep> {
    state.playback.take_animation(state.timeline.cluster())
}

/// Runs `update` with animations turned off.
pub(super) fn without_animation(
    state: &mut AppState,
    update: impl FnOnce(&mut AppState) -> Outcome,
) -> Outcome {
    let animates = state.playback.set_animates(false);
    let outcome = update(state);
    state.playback.set_animates(animates);
    outcome
}

/// Executes a command. If the cluster has then violated a safety property, pauses the clock and
/// turns off fault injection.
pub(super) fn execute(state: &mut AppState, command: &Command) -> Outcome {
    state.timeline.execute(command)?;
    if state.cluster().violation().is_some() {
        state.playback.pause();
        state.playback.set_fault_percent(None);
    }
    state.ui.deselect_missing_message(state.timeline.cluster());
    Ok(())
}

/// Executes a command and records it for undo.
pub(super) fn execute_undoable(state: &mut AppState, command: &Command) -> Outcome {
    let cursor = state.timeline.cursor();
    if let Command::Deliver(message) = command {
        outwait_stickiness(state, *message);
    }
    execute(state, command)?;
    state.timeline.mark_batch(cursor.position);
    state.undo.record_move(cursor, UndoLabel::Command(command.clone().into()));
    Ok(())
}

/// Lets the clock run before a delivery by hand, if the receiver would otherwise ignore a vote
/// request only because it took no time to arrive. The clock never passes an event, and a lesson
/// keeps the times of its script.
fn outwait_stickiness(state: &mut AppState, message: EnvelopeId) {
    let cluster = state.cluster();
    let envelope = cluster.network().envelope(message).filter(|_| !state.is_following_lesson());
    if let Some(at) = envelope.and_then(|request| stickiness_ends_in_flight(cluster, request)) {
        state.timeline.idle_until(at);
    }
}

/// Executes the commands that a script produced.
pub(super) fn execute_all(state: &mut AppState, played: &[AppliedChange]) -> Outcome {
    for played in since_last_reset(played) {
        match played {
            AppliedChange::Fresh(settings, setup) => {
                start_run(state, **settings)?;
                // A script's clock starts at 0.
                state.timeline.show_initial_state();
                setup.iter().try_for_each(|command| execute(state, command))?;
            }
            AppliedChange::Command(command) => execute(state, command)?,
        }
    }
    Ok(())
}

/// Runs the next event, or replays the next recorded one. If the clock is running but the recorded
/// run was holding messages for manual delivery at this point, pauses the clock instead.
pub(super) fn advance(state: &mut AppState) -> Outcome {
    let Some((before_step, command)) = state.timeline.recorded_next() else {
        if prompt_before(state, &Command::Step, true) {
            return Ok(());
        }
        return execute(state, &Command::Step);
    };
    let must_pause = state.is_playing() && before_step.mode() == Mode::Hold;
    state.timeline.show_cluster(Rc::new(before_step));
    if must_pause {
        state.playback.pause();
        return Ok(());
    }
    execute(state, &command)
}

/// Replays the next recorded step. In a batch, or at the start of a script line, replays the rest too.
pub(super) fn replay_step(state: &mut AppState) -> Outcome {
    let end = state.timeline.stride_end();
    while state.position() < end {
        advance(state)?;
    }
    let outcome = finish_line(state);
    state.timeline.restore_mode();
    outcome
}

/// Animates the next recorded step, or replays it immediately if there is nothing to animate.
pub(crate) fn step_recorded(state: &mut AppState) -> Outcome {
    let (before_step, command) =
        state.timeline.recorded_next().ok_or(Notice::Rejected(Rejection::NothingCanHappen))?;
    // A walkthrough's step may drop other messages before it delivers its own.
    let walkthrough = state.timeline.program().filter(|_| state.timeline.follows_walkthrough());
    let message =
        message_of(&before_step, &command).or_else(|| walkthrough?.next_delivery(&before_step));
    let until = time_of(&before_step, &command).unwrap_or(before_step.now());
    if animate(state, &PendingStep::Recorded, until, message) { Ok(()) } else { replay_step(state) }
}

/// Starts a step's animation. Returns `false` if animations are off or nothing would move.
pub(super) fn animate(
    state: &mut AppState,
    step: &PendingStep,
    until: Micros,
    message: Option<EnvelopeId>,
) -> bool {
    let should_animate =
        state.playback.animates() && (message.is_some() || until > state.cluster().now());
    if should_animate {
        cancel_prompt(state);
        start_animation(state, step.clone(), until, message);
    }
    should_animate
}

/// Starts an animation in which `message` flies, along with the others that the step delivers.
pub(super) fn start_animation(
    state: &mut AppState,
    step: PendingStep,
    until: Micros,
    message: Option<EnvelopeId>,
) {
    let deliveries = message.map_or_default(|message| state.deliveries_of(&step, message));
    state.playback.start_animation(step, until, message, deliveries);
}

/// Pauses and goes to `position`. Clears the cached steps first, because they may belong to
/// another branch.
pub(crate) fn seek(state: &mut AppState, position: u64) {
    state.timeline.clear_cache();
    seek_in_branch(state, position);
}

/// Pauses and goes to `position` in the same branch, reusing the cached steps.
pub(super) fn seek_in_branch(state: &mut AppState, position: u64) {
    state.playback.pause();
    cancel_animation(state);
    state.lessons.take_replay();
    state.ui.select_message(None);
    state.timeline.seek(position);
}

/// Pauses and goes to `cursor`. Returns `false` and does nothing if the cursor's branch no longer
/// exists.
pub(super) fn return_to(state: &mut AppState, cursor: &Cursor) -> bool {
    if !state.timeline.switch_to(cursor.branch) {
        return false;
    }
    seek(state, cursor.position);
    state.timeline.idle_until(cursor.at);
    state.timeline.set_mode(cursor.mode);
    true
}

/// Starts a new cluster on a new branch. A recording starts over with it.
pub(super) fn start_run(state: &mut AppState, settings: Settings) -> Outcome {
    state.timeline.start_run(settings)?;
    reset(state, settings)?;
    if let Some(recording) = &mut state.talk.recording {
        recording.origin = state.timeline.empty_take();
    }
    Ok(())
}

/// Resets everything that belongs to a run. The history, the lesson and the user's preferences are
/// kept.
pub(crate) fn reset(state: &mut AppState, settings: Settings) -> Outcome {
    state.lessons.take_replay();
    state.timeline.reset(settings).map_err(|error| Notice::Rejected(error.into()))?;
    state.playback.reset();
    state.seats.reset();
    state.lessons.set_progress_to_resume(None);
    state.room.stop_following();
    state.ui.reset(settings.servers);
    Ok(())
}

/// Opens a prompt if `command` would deliver an input to a server that the user plays. Returns
/// `true` if a prompt was opened, in which case the command must wait for the answer.
pub(crate) fn prompt_before(state: &mut AppState, command: &Command, is_automatic: bool) -> bool {
    let turn = |state: &AppState| state.seats.turn_before(state.cluster(), command, is_automatic);
    let mut next = turn(state);
    // Cancelling an open prompt can switch the cluster's mode, which affects the questions, so
    // compute them again.
    if next.is_some() && cancel_prompt(state) {
        next = turn(state);
    }
    let Some((cluster, turn)) = next else {
        return false;
    };
    state.timeline.show_cluster(cluster);
    open_prompt(state, turn, None);
    true
}

pub(super) fn open_prompt(state: &mut AppState, turn: Turn, line: Option<LineReplay>) {
    state.ui.select_message(turn.message().map(|message| message.id));
    state.ui.focus_server(turn.server());
    // If a full-screen panel such as the room lobby or the lesson plan is open, leave it open so
    // that we do not interrupt the user.
    state.ui.close_panel_if(|panel| !panel.covers_stage());
    state.seats.take_verdict();
    state.playback.open_prompt(Prompt::new(turn, line));
}

/// Closes and returns the prompt. Also returns whether the clock was running before the prompt
/// opened.
pub(super) fn take_prompt(state: &mut AppState) -> Option<(Rc<Prompt>, bool)> {
    state.playback.take_prompt(state.timeline.cluster())
}

/// Closes the prompt without an answer and abandons the script line that it interrupted. Returns
/// whether a prompt was open.
pub(crate) fn cancel_prompt(state: &mut AppState) -> bool {
    let Some((prompt, _)) = take_prompt(state) else {
        return false;
    };
    abandon_line(state, prompt.line(), prompt.turn.before().mode());
    true
}

/// Abandons a script line that was suspended while the cluster was in `mode`. A line may
/// temporarily switch the cluster from hold mode (manual delivery) to flow mode (automatic
/// delivery). We therefore restore the mode that the cluster had before the line started, unless
/// the user has changed the mode in the meantime.
pub(super) fn abandon_line(state: &mut AppState, line: Option<&LineReplay>, mode: Mode) {
    if let Some(line) = line.filter(|line| !line.is_over())
        && !state.is_playing()
        && state.cluster().mode() == mode
    {
        state.timeline.set_mode(line.start().mode);
    }
}
