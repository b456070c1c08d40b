//! Advances the current lesson, either by playing the next line of its script or by recognizing
//! that the user has performed that line.

use raft::ServerSet;

use super::base::Outcome;
use super::line::{self, prepare_for_user, set_seats};
use crate::lesson::Reading;
use crate::state::AppState;

/// Plays the next line, or turns the page.
pub(super) fn play_next(state: &mut AppState) -> Outcome {
    let Some(reading) = state.lessons.reading() else {
        return Ok(());
    };
    if reading.next_line().is_some() {
        return play(state, 1, false);
    }
    if reading.is_over() {
        return Ok(());
    }
    if let Some(reading) = state.lessons.reading_mut() {
        reading.turn_page();
    }
    open_page(state)
}

/// Plays the lines before the user's first task, so that they have already run when the page's text
/// appears. These lines never prompt the user, even if they involve a server that the user plays.
pub(super) fn open_page(state: &mut AppState) -> Outcome {
    state.lessons.set_acted(false);
    let Some(reading) = state.lessons.reading() else {
        return Ok(());
    };
    let (lesson_seats, steps) = (reading.seats(), reading.opening_steps());
    let taken = state.seats.set_taken(ServerSet::default());
    let outcome = play(state, steps, true);
    if state.lessons.reading().is_some_and(|reading| reading.seats() == lesson_seats) {
        set_seats(state, taken);
    }
    outcome
}

/// Plays all steps before `page`, or the whole lesson if it has fewer pages.
pub(super) fn skip_to_page(state: &mut AppState, page: usize) -> Outcome {
    while let Some(reading) = state.lessons.reading().filter(|it| it.page() < page) {
        if state.lessons.must_reveal_answer() {
            state.lessons.reveal_answer();
        } else if reading.is_over() {
            break;
        } else {
            state.seats.set_taken(ServerSet::default());
            play_next(state)?;
        }
    }
    Ok(())
}

fn play(state: &mut AppState, steps: usize, is_opening: bool) -> Outcome {
    let Some(reading) = state.lessons.reading() else {
        return Ok(());
    };
    match reading.prepare_line(steps, is_opening, &state.timeline) {
        Some(prepared) => line::play(state, prepared),
        None => {
            prepare_for_user(state);
            Ok(())
        }
    }
}

/// Counts a change of the cluster as a lesson step if it is what the page asks for.
/// `commands_start` is the position where the user's commands began, if there were any.
pub(super) fn recognize(state: &mut AppState, commands_start: Option<u64>) -> Outcome {
    // In a shared room, only the page that drives the simulation recognizes steps.
    let may_count =
        state.has_diverged() && state.playback.prompt().is_none() && !state.room.is_standby();
    if !may_count || !state.lessons.recognize(&state.timeline, commands_start) {
        return Ok(());
    }
    if state.is_playing() {
        state.playback.pause();
    }
    play(state, 0, false)
}

/// Records whether the run has diverged from the lesson's script or returned to it.
pub(super) fn track_detour(state: &mut AppState, was_command: bool) {
    let was_off = state.lessons.reading().is_some_and(Reading::is_on_detour);
    let is_off = state.has_diverged() && (was_off || state.playback.prompt().is_none());
    if is_off != was_off
        && let Some(reading) = state.lessons.reading_mut()
    {
        if is_off { reading.start_detour(was_command) } else { reading.end_detour() }
    }
}
