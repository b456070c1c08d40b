//! Advances the current lesson, either by running the next line of its script or by recognizing
//! that the user has already done what that line describes.

use raft::ServerSet;

use super::base::Outcome;
use super::line::{self, prepare_for_user, set_seats};
use crate::lesson::Reading;
use crate::state::AppState;

/// Runs the next script line, or turns the page if there are no lines left on it.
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

/// Runs the script lines that come before the user's first task on a page, so that their effects
/// are visible when the page's text appears. These lines never prompt the user, even if they
/// involve a server that the user plays.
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

/// Runs all the steps before `page`. If the lesson has no such page, runs the whole lesson.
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

/// Checks whether the latest change to the cluster is what the lesson page asks for, and if so,
/// counts it as a lesson step. If the user's commands caused the change, `commands_start` is the
/// position just before those commands.
pub(super) fn recognize(state: &mut AppState, commands_start: Option<u64>) -> Outcome {
    // In a shared room, only the browser tab that drives the simulation recognizes steps.
    let can_recognize =
        state.has_diverged() && state.playback.prompt().is_none() && !state.room.is_standby();
    if !can_recognize || !state.lessons.recognize(&state.timeline, commands_start) {
        return Ok(());
    }
    if state.is_playing() {
        state.playback.pause();
    }
    play(state, 0, false)
}

/// Records whether the run has diverged from the lesson's script or returned to it.
pub(super) fn track_detour(state: &mut AppState, was_command: bool) {
    let was_on_detour = state.lessons.reading().is_some_and(Reading::is_on_detour);
    let is_on_detour = state.has_diverged() && (was_on_detour || state.playback.prompt().is_none());
    if is_on_detour != was_on_detour
        && let Some(reading) = state.lessons.reading_mut()
    {
        if is_on_detour { reading.start_detour(was_command) } else { reading.end_detour() }
    }
}

/// Updates the score with the answers and outcomes that are on screen.
pub(super) fn keep_score(state: &mut AppState) {
    let is_ahead = state.lessons.reading().is_some_and(|reading| {
        let (branch, cursor) = (state.history().branch(), reading.cursor());
        let continues_lesson = branch.id() == cursor.branch
            || branch.fork().is_some_and(|fork| fork.branch == cursor.branch);
        continues_lesson && state.position() > cursor.position
    });
    state.lessons.observe(is_ahead && state.has_diverged());
}
