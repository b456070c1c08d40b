//! Steps through a loaded script and plays it.
//!
//! Play records a line in full, exactly as Step does, then returns to the line's start and replays
//! the recording. Playing and stepping therefore produce the same run, and a script that is paused
//! in the middle of a line needs no state besides the history. Commands that take no virtual time
//! are separated by a [beat](super::beat).

use std::rc::Rc;

use cluster::{Cluster, Command, Mode};
use raft::Micros;

use super::base::{MAX_EVENTS_PER_FRAME, Outcome, execute, finish_line};
use super::beat::start_beat;
use super::line;
use crate::history::time_of;
use crate::notice::Notice;
use crate::playback::message_of;
use crate::script_line::{LineReplay, LineSource, takes_time};
use crate::state::AppState;

/// Runs the next line, or replays the next recorded step of a line that playback has left unfinished.
pub(super) fn step(state: &mut AppState) -> Outcome {
    let timeline = &state.timeline;
    let is_unfinished = timeline.is_within_line() && !timeline.is_between_lines();
    let outcome = match timeline.scripted_next().filter(|_| is_unfinished) {
        Some((before, command)) => replay(state, before, &command),
        None => next_line(state).map_or(Ok(()), |line| line::play(state, line)),
    };
    // A line that creates a cluster starts the clock.
    state.playback.pause();
    outcome
}

/// Computes the commands of the script's next line. If the line fails partway through, they are the
/// commands before the failure.
fn next_line(state: &mut AppState) -> Option<LineReplay> {
    let mut program = state.timeline.program()?.clone();
    if state.timeline.line_idles_until().is_some() {
        state.timeline.show_line_end();
    }
    let (played, result) = program.play(state.cluster());
    let source = LineSource::Script(Box::new(program), result);
    Some(LineReplay::new(played, state.timeline.cursor(), source))
}

/// Advances the clock to `now`, or until the script needs a beat or stops.
pub(super) fn tick(state: &mut AppState, now: Micros) -> Outcome {
    for _ in 0..MAX_EVENTS_PER_FRAME {
        schedule(state)?;
        if !state.playback.accepts_ticks() {
            return Ok(());
        }
        match (state.timeline.line_idles_until(), state.timeline.recorded_next()) {
            (Some(end), _) if end <= now => finish_line(state)?,
            (None, Some((before, command))) if time_of(&before, &command) <= Some(now) => {
                replay(state, before, &command)?;
            }
            _ => return state.timeline.run_to(now),
        }
    }
    schedule(state)
}

/// Does what the beat was waiting for: the next recorded step, or the start of the next line.
pub(super) fn end_beat(state: &mut AppState) -> Outcome {
    if !state.playback.resumes() {
        return Ok(());
    }
    state.playback.play();
    let mut next = state.timeline.scripted_next();
    if next.is_none() {
        let animated = state.timeline.program().and_then(|it| it.next_delivery(state.cluster()));
        record_line(state)?;
        while let Some((before, command)) = state.timeline.scripted_next()
            && state.timeline.is_cleanup(&command)
        {
            replay(state, before, &command)?;
        }
        // Any other first step has not been shown yet, and gets its own beat.
        next = state.timeline.scripted_next().filter(|(before, command)| {
            !uses_clock(state, before, command) && message_of(before, command) == animated
        });
    }
    if let Some((before, command)) = next {
        replay(state, before, &command)?;
    }
    schedule(state)
}

/// Decides how a playing script continues. Afterward, either the clock runs toward a recorded
/// step or the end of a line, or a beat has started, or playback is paused.
pub(super) fn schedule(state: &mut AppState) -> Outcome {
    while state.playback.accepts_ticks() {
        if state.timeline.line_idles_until().is_some() {
            state.timeline.set_mode(Mode::Flow);
            break;
        }
        if let Some(error) = state.timeline.swap_line_error(None) {
            return Err(Notice::Script(error));
        }
        let Some((program, line)) =
            state.timeline.program().and_then(|it| Some((it, it.next_line()?)))
        else {
            state.playback.pause();
            break;
        };
        match state.timeline.scripted_next() {
            Some((before, command)) if uses_clock(state, &before, &command) => {
                state.timeline.set_mode(Mode::Flow);
                break;
            }
            Some((before, command)) if state.timeline.is_cleanup(&command) => {
                replay(state, before, &command)?;
            }
            Some((before, command)) => {
                let until = time_of(&before, &command).unwrap_or(before.now());
                start_beat(state, until, message_of(&before, &command));
            }
            None if takes_time(&line.command) => record_line(state)?,
            None => {
                let message = program.next_delivery(state.cluster());
                start_beat(state, state.cluster().now(), message);
            }
        }
    }
    Ok(())
}

/// Returns whether the running clock leads to a recorded step, so that it needs no beat.
fn uses_clock(state: &AppState, before: &Cluster, command: &Command) -> bool {
    let is_timed = *command == Command::Step || before.now() > state.cluster().now();
    is_timed && before.mode() == Mode::Flow && state.timeline.is_recorded_in_flow()
}

/// Records the next line and returns to its start. A line that opens a prompt pauses there instead.
fn record_line(state: &mut AppState) -> Outcome {
    let Some(line) = next_line(state) else {
        return Ok(());
    };
    let progress = |state: &AppState| (state.position(), state.cluster().now());
    let before = progress(state);
    let start = (!line.starts_new_run()).then(|| state.timeline.save_position());
    let error = match line::play(state, line) {
        Err(Notice::Script(error)) => Some(error),
        outcome => outcome.map(|()| None)?,
    };
    if state.playback.prompt().is_some() {
        state.playback.pause();
        return Ok(());
    }
    state.timeline.swap_line_error(error);
    // A line such as `hold` leaves nothing to replay, so going back would undo it.
    if let Some(start) = start.filter(|_| progress(state) != before) {
        state.timeline.restore_position(start);
    }
    state.playback.play();
    Ok(())
}

/// Replays a recorded step, and completes the line if nothing else is left of it.
fn replay(state: &mut AppState, before: Cluster, command: &Command) -> Outcome {
    state.timeline.show_cluster(Rc::new(before));
    execute(state, command)?;
    if state.timeline.line_idles_until().is_none() { finish_line(state) } else { Ok(()) }
}
