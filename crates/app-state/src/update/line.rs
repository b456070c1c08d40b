//! Executes one line of a script or lesson. A lesson line is first executed in full, and then
//! rewound and replayed so that the user can watch it.
//!
//! A *seat* is a server that the user plays. If a command would give such a server an input, such
//! as a message, the line is suspended while a *prompt* asks the user how the server should react.

use std::rc::Rc;
use std::slice;

use cluster::{Cluster, Command, Mode};
use lesson::seat::Turn;
use raft::{Micros, ServerSet};
use script::AppliedChange;

use super::base::{
    Outcome, abandon_line, advance, execute_all, open_prompt, resume_if, return_to, seek,
    step_recorded, take_prompt,
};
use crate::history::Cursor;
use crate::lesson::{Reading, Replay};
use crate::notice::Notice;
use crate::script_line::{CompletedLine, LineReplay, LineSource};
use crate::state::AppState;
use crate::undo_label::UndoLabel;

/// Executes the rest of a line, or as much of it as comes before the next prompt.
pub(super) fn play(state: &mut AppState, mut line: LineReplay) -> Outcome {
    let from = state.timeline.cursor();
    while let Some(next) = line.peek() {
        if let Some((cluster, turn)) = next_turn(state, &line) {
            suspend(state, cluster, turn, line, from);
            return Ok(());
        }
        execute_all(state, slice::from_ref(next))?;
        line.advance();
    }
    match line.source().clone() {
        LineSource::Script(program, result) => {
            let start = if line.starts_new_run() { 0 } else { line.start().position };
            state.timeline.record_line(start, *program);
            // An aftermath changes nothing in the run.
            if state.timeline.overwritten_entry().is_none() {
                state.undo.record_move(from, UndoLabel::Line);
            }
            result.map_err(Notice::Script)
        }
        LineSource::Lesson(completed) => {
            let from = replay_start(state, &line, from);
            complete_line(state, &completed, &from)
        }
    }
}

fn play_or_notify(state: &mut AppState, line: LineReplay) {
    if let Err(notice) = play(state, line) {
        state.ui.notify(notice);
    }
}

/// Returns the questions that the user must answer before the line's next command.
fn next_turn(state: &AppState, line: &LineReplay) -> Option<(Rc<Cluster>, Turn)> {
    let Some(AppliedChange::Command(command)) = line.peek() else {
        return None;
    };
    let is_automatic = *command == Command::Step && state.cluster().mode() == Mode::Flow;
    state.seats.turn_before(state.cluster(), command, is_automatic)
}

/// Suspends a line at a prompt. For a lesson line, the events leading up to the prompt are replayed
/// first.
fn suspend(state: &mut AppState, cluster: Rc<Cluster>, turn: Turn, line: LineReplay, from: Cursor) {
    if !line.belongs_to_lesson() && state.timeline.cursor() != from {
        state.undo.record_move(from.clone(), UndoLabel::Line);
    }
    state.timeline.show_cluster(cluster);
    match line.source() {
        LineSource::Lesson(completed)
            if state.playback.animates() && state.timeline.cursor() != from =>
        {
            let (from, uses_clock) = (replay_start(state, &line, from), completed.uses_clock);
            start_replay(state, &from, uses_clock, Some(line));
        }
        _ => open_prompt(state, turn, Some(line)),
    }
}

/// Advances the lesson past a completed line, and replays that line starting at the cursor `from`.
fn complete_line(state: &mut AppState, completed: &CompletedLine, from: &Cursor) -> Outcome {
    state.playback.pause();
    let old_seats = state.lessons.reading().map(Reading::seats);
    if let Some(reading) = state.lessons.reading_mut() {
        reading.complete_line(completed, state.timeline.cursor());
    }
    if old_seats != Some(completed.seats) {
        set_seats(state, completed.seats);
    }
    prepare_for_user(state);
    if completed.is_step && state.playback.animates() {
        start_replay(state, from, completed.uses_clock, None);
    }
    completed.result.clone().map_err(Notice::Script)
}

/// Reverts the lesson's last step if the run has returned to where that step began.
pub(super) fn revert_completed_line(state: &mut AppState) {
    let current = state.timeline.cursor();
    let reading = state.lessons.reading_mut();
    let Some(reading) = reading.filter(|it| it.previous_cursor() == Some(&current)) else {
        return;
    };
    let old_seats = reading.seats();
    reading.step_back();
    let seats = reading.seats();
    if seats != old_seats {
        set_seats(state, seats);
    }
}

/// Goes back to the line's previous prompt. If there is none, goes back to the start of the line.
pub(super) fn rewind(state: &mut AppState, mut line: LineReplay) {
    if line.belongs_to_lesson() && line.is_over() {
        return_to(state, line.start());
        revert_completed_line(state);
    }
    if let Some(cursor) = line.rewind_to_prompt() {
        return_to(state, &cursor);
        // The user may have stopped playing that server in the meantime.
        if let Some((cluster, turn)) = next_turn(state, &line) {
            state.timeline.show_cluster(cluster);
            return open_prompt(state, turn, Some(line));
        }
    }
    return_to(state, line.start());
}

/// Replaces the user's seats with `seats`. If the open prompt is about a server that is no longer
/// in `seats`, the prompt closes and the suspended script line resumes.
pub(crate) fn set_seats(state: &mut AppState, seats: ServerSet) {
    let seats = seats.intersection(state.cluster().servers());
    state.seats.set_taken(seats);
    if state.playback.prompt().is_none_or(|prompt| seats.contains(prompt.turn.server())) {
        return;
    }
    let Some((prompt, resumes)) = take_prompt(state) else {
        return;
    };
    resume_if(state, resumes);
    match prompt.line() {
        Some(line)
            if state.timeline.is_showing(prompt.turn.before()) && can_resume(state, line) =>
        {
            play_or_notify(state, line.clone());
        }
        line => abandon_line(state, line, prompt.turn.before().mode()),
    }
}

/// Returns whether a suspended line can resume. A line that belongs to a lesson can resume only
/// while the lesson is open.
pub(super) fn can_resume(state: &AppState, line: &LineReplay) -> bool {
    !line.belongs_to_lesson() || state.lessons.is_open()
}

/// Prepares the UI for the user's next step in the lesson: fills in the value for the client
/// request, and selects the relevant server.
pub(super) fn prepare_for_user(state: &mut AppState) {
    state.ui.suggest_value(state.lessons.open_reading().and_then(Reading::requested_value));
    focus_mentioned_server(state);
}

/// Selects the server that the current lesson page is about, because a small screen shows only one
/// server in full.
pub(super) fn focus_mentioned_server(state: &mut AppState) {
    let servers = state.cluster().nodes().len();
    if let Some(server) = state.lessons.reading().and_then(|it| it.mentioned_server(servers)) {
        state.ui.focus_server(server);
    }
}

/// Returns the point where a line's replay starts. This is normally `from`, but it is time 0 if the
/// line has just created the cluster.
fn replay_start(state: &AppState, line: &LineReplay, from: Cursor) -> Cursor {
    let is_new_run = line.starts_new_run() && !line.has_prompted();
    if is_new_run { Cursor { position: 0, at: 0, ..state.timeline.cursor() } } else { from }
}

/// Rewinds to `from` and replays the run up to the current position. Then resumes `line`, if there
/// is one.
fn start_replay(state: &mut AppState, from: &Cursor, uses_clock: bool, line: Option<LineReplay>) {
    let end = state.timeline.cursor();
    if end.position == from.position && end.at == from.at {
        if let Some(line) = line {
            play_or_notify(state, line);
        }
        return;
    }
    seek(state, from.position);
    state.timeline.idle_until(from.at);
    if let Some(reading) = state.lessons.reading_mut() {
        reading.start_replay(Replay { end, uses_clock, line });
    }
    if uses_clock {
        state.timeline.set_mode(Mode::Flow);
        resume_if(state, true);
    } else {
        continue_replay(state);
    }
}

/// Continues an event-by-event replay until it ends or an event starts an animation.
pub(super) fn continue_replay(state: &mut AppState) {
    while state.playback.animation().is_none() {
        let replay = state.lessons.reading().and_then(Reading::replay);
        let Some(end) = replay.filter(|it| !it.uses_clock).map(|it| it.end.position) else {
            return;
        };
        if state.position() >= end || step_recorded(state).is_err() {
            return finish_replay(state);
        }
    }
}

/// Advances a clock-driven replay to the virtual time `now`.
pub(super) fn tick_replay(state: &mut AppState, now: Micros) {
    let replay = state.lessons.reading().and_then(Reading::replay);
    let Some(end) = replay.filter(|it| it.uses_clock).map(|it| it.end.clone()) else {
        return;
    };
    while state.position() < end.position
        && state.timeline.next_event_at().is_some_and(|at| at <= now)
    {
        if advance(state).is_err() || !state.is_playing() {
            return finish_replay(state);
        }
    }
    let is_over = state.position() >= end.position && now >= end.at;
    if is_over || state.timeline.run_to(now).is_err() {
        finish_replay(state);
    }
}

/// Skips to the end of the replay. If a line was waiting for the replay, that line resumes and may
/// open a prompt.
pub(super) fn finish_replay(state: &mut AppState) {
    if let Some(replay) = state.lessons.take_replay() {
        return_to(state, &replay.end);
        if let Some(line) = replay.line {
            play_or_notify(state, line);
        }
    }
}
