//! Opens, closes and resumes lessons, and steps through them.

use std::rc::Rc;

use lesson::Lesson;
use raft::ServerSet;

use super::base::{
    Outcome, abandon_line, cancel_animation, execute, resume_if, return_to, take_prompt,
    without_animation,
};
use super::lesson_steps::{open_page, play_next, skip_to_page};
use super::line::{self, prepare_for_user, set_seats};
use super::seat;
use super::step::{self, finish_animation};
use crate::lesson::{MISSING_LINE, Reading};
use crate::notice::Notice;
use crate::playback::PendingStep;
use crate::state::AppState;
use crate::ui::Panel;
use crate::undo_label::UndoLabel;

/// Opens a lesson at `page`. If the lesson has no such page, opens it at the end. Existing branches
/// are kept.
pub(crate) fn open_lesson(state: &mut AppState, lesson: &Rc<Lesson>, page: usize) -> Outcome {
    finish_animation(state);
    // A line that waits at a prompt must not resume in another lesson.
    if let Some((prompt, _)) = take_prompt(state) {
        abandon_line(state, prompt.line(), prompt.turn.before().mode());
    }
    state.playback.pause();
    let page = state.lessons.start(lesson, page, &state.timeline);
    state
        .lessons
        .set_autoplays(page == 0 && state.lessons.is_homework() && state.playback.animates());
    // If one of these panels is open now, it was opened while the lesson was still loading.
    let panel =
        state.ui.panel().filter(|panel| matches!(panel, Panel::Room | Panel::Share | Panel::Talk));
    state.undo.record_move(state.timeline.cursor(), UndoLabel::Lesson(lesson.title.clone()));
    state.seats.set_taken(ServerSet::default());
    let outcome =
        without_animation(state, |state| open_page(state).and_then(|()| skip_to_page(state, page)));
    state.ui.set_panel(panel);
    take_lesson_seats(state);
    outcome
}

/// Resumes the lesson that the user was reading before a reload. The saved progress may no longer
/// match the lesson's script. In that case, if the lesson was open, we restart it at the same page.
/// The saved run then stays on screen until the user returns to the lesson. A link for a class has no
/// position, and opens the lesson where the learner left it.
pub(super) fn resume_after_reload(state: &mut AppState, lesson: Option<&Rc<Lesson>>) -> Outcome {
    let Some(stored) = state.lessons.take_progress_to_resume() else {
        return Ok(());
    };
    let lesson = lesson.ok_or_else(|| Notice::NoSuchLesson(stored.slug.to_string()))?;
    if stored.checkpoints.is_empty() && !stored.is_closed {
        let page = state.lessons.own_records().page_in(lesson);
        return open_lesson(state, lesson, page);
    }
    let restored = Reading::from_stored(lesson, &stored);
    if let Some(reading) = restored.filter(|it| it.fits(&state.timeline)) {
        if !reading.is_closed() {
            // Seats are restored with the rest of the state, but older formats did not store them.
            set_seats(state, state.seats.taken().union(reading.seats()));
        }
        state.lessons.set_reading(Some(Rc::new(reading)));
        prepare_for_user(state);
    } else if let Some(last) = stored.checkpoints.last().filter(|_| !stored.is_closed) {
        let saved = state.timeline.cursor();
        open_lesson(state, lesson, last.page)?;
        state.lessons.keep_answers(&stored);
        if saved.position > 0 && last.line != MISSING_LINE {
            return_to(state, &saved);
        }
    }
    Ok(())
}

/// Closes the lesson and takes back its settings. Closing a story also starts the clock. If the user
/// skips the story, we first go back to the run that was on screen before it began.
pub(super) fn leave(state: &mut AppState) {
    finish_animation(state);
    let (is_story, is_on_path) = (state.lessons.story().is_some(), !state.has_diverged());
    let was_open = state.lessons.is_open();
    state.lessons.set_closed(true);
    set_seats(state, ServerSet::default());
    if was_open && !state.timeline.is_read_only() {
        restore_settings(state);
    }
    if is_story {
        let skipped = state.lessons.reading().filter(|reading| is_on_path && !reading.is_over());
        if let Some(origin) = skipped.and_then(Reading::origin).cloned() {
            return_to(state, &origin);
        }
        resume_if(state, true);
    }
}

/// Takes back the lesson's settings with one batch of recorded commands.
fn restore_settings(state: &mut AppState) {
    let Some(reading) = state.lessons.reading() else { return };
    let (commands, start) = (reading.closing_commands(state.cluster()), state.position());
    if let Err(notice) = commands.iter().try_for_each(|command| execute(state, command)) {
        state.ui.notify(notice);
    }
    state.timeline.mark_batch(start);
}

/// Reopens the lesson and moves the run back to the lesson's last checkpoint.
pub(super) fn return_to_path(state: &mut AppState) {
    state.lessons.set_closed(false);
    if state.has_diverged() {
        let current = state.timeline.cursor();
        cancel_animation(state);
        go_to_checkpoint(state);
        state.undo.record_move(current, UndoLabel::ResumedLesson);
    }
    take_lesson_seats(state);
}

/// Takes the lesson's next step, or finishes the current one if a prompt interrupted it.
pub(super) fn step_forward(state: &mut AppState) -> Outcome {
    if seat::step(state)? {
        return Ok(());
    }
    state.playback.pause();
    state.lessons.skip_question();
    match state.lessons.reading().and_then(|reading| reading.next_delivery(state.cluster())) {
        Some(id) => step::start(state, &PendingStep::Lesson, state.cluster().now(), Some(id)),
        None => play_next(state),
    }
}

/// Reverts the lesson's most recent step. If the lesson has not taken any steps yet, goes to the
/// end of the previous lesson.
pub(super) fn step_back(state: &mut AppState) -> Outcome {
    state.playback.pause();
    if cancel_animation(state).is_some() && !state.lessons.is_replaying() {
        return Ok(());
    }
    if back_within_step(state) {
        if state.is_within_lesson_line() {
            return Ok(());
        }
    } else if let Some(reading) = state.lessons.reading_mut().filter(|it| it.has_begun()) {
        reading.step_back();
        let seats = reading.seats();
        go_to_checkpoint(state);
        set_seats(state, seats);
        state.ui.select_message(None);
    } else {
        let previous = state.lessons.previous().cloned().ok_or(Notice::NothingBefore)?;
        return open_lesson(state, &previous, usize::MAX);
    }
    prepare_for_user(state);
    show_saved_verdict(state);
    Ok(())
}

/// Goes back within a step that involves prompts. Returns `false` if no such step is in progress.
fn back_within_step(state: &mut AppState) -> bool {
    let Some(suspended) = state.lessons.take_replay().and_then(|replay| replay.line) else {
        return seat::back(state);
    };
    line::rewind(state, suspended);
    true
}

/// Shows the verdict that ended the current step, if there was one.
pub(super) fn show_saved_verdict(state: &mut AppState) {
    if let Some(verdict) = state.lessons.reading().and_then(Reading::verdict) {
        state.seats.show_verdict(Rc::new(verdict.reissued(state.timeline.cluster())));
    }
}

/// Repeats the next question that the user missed, and shows the cluster as it was on that
/// question's page.
pub(super) fn repeat_missed(state: &mut AppState) {
    finish_animation(state);
    let page = state.lessons.next_missed_page().filter(|_| state.lessons.can_repeat());
    let Some(cursor) = page.and_then(|page| state.lessons.reading_mut()?.repeat(page)) else {
        return;
    };
    state.playback.pause();
    state.lessons.set_acted(false);
    set_seats(state, ServerSet::default());
    return_to(state, &cursor);
    take_lesson_seats(state);
    prepare_for_user(state);
}

/// Shows how a page ended, if the latest action has settled its repeated question. `before` is the
/// lesson before that action.
pub(super) fn show_repeated_outcome(state: &mut AppState, before: Option<&Reading>) {
    let Some((before, now)) = before.zip(state.lessons.open_reading()) else { return };
    let is_settled = before.has_open_question() && !now.has_open_question();
    if is_settled && now.is_repeated() && now.is_on_same_page(before) {
        go_to_checkpoint(state);
    }
}

/// Opens a lesson at the first question that the user missed in it.
pub(super) fn review(state: &mut AppState, lesson: &Rc<Lesson>) -> Outcome {
    open_lesson(state, lesson, usize::MAX)?;
    state.lessons.start_review();
    state.lessons.observe(false);
    repeat_missed(state);
    Ok(())
}

/// Goes to another page of the lesson. An earlier page appears as the user left it, and a later
/// page starts from the beginning.
pub(super) fn visit_page(state: &mut AppState, page: usize) -> Outcome {
    finish_animation(state);
    state.ui.close_all();
    // The skipped steps must not open prompts.
    set_seats(state, ServerSet::default());
    state.lessons.set_closed(false);
    if let Some(reading) = state.lessons.reading_mut() {
        reading.rewind_to_page(page);
    }
    go_to_checkpoint(state);
    let outcome = without_animation(state, |state| skip_to_page(state, page));
    take_lesson_seats(state);
    prepare_for_user(state);
    show_saved_verdict(state);
    outcome
}

/// Closes the lesson and restores the run that was on screen before the lesson began. If the user
/// has left the lesson's path, the current run is kept instead.
pub(super) fn visit_free_play(state: &mut AppState) {
    let on_path = state.lessons.reading().filter(|_| !state.has_diverged());
    let origin = on_path.and_then(Reading::origin).cloned();
    leave(state);
    state.ui.set_panel(None);
    if let Some(origin) = origin {
        return_to(state, &origin);
    }
}

/// Advances the story unless it is paused, waiting or over.
pub(super) fn advance_story(state: &mut AppState) -> Outcome {
    if state.story_delay_ms().is_some() { step_forward(state) } else { Ok(()) }
}

/// Pauses or resumes the story. Returns `false` if the story has ended, none is open, or the user
/// is exploring.
pub(super) fn toggle_story(state: &mut AppState) -> bool {
    let is_unfinished = |story: &Reading| !story.is_over() || story.is_replaying();
    if !state.lessons.story().is_some_and(is_unfinished) || state.has_diverged() {
        return false;
    }
    let autoplays = state.lessons.story_autoplays() == Some(false);
    state.lessons.set_autoplays(autoplays);
    if is_replaying_with_clock(state) {
        resume_if(state, autoplays);
    }
    true
}

pub(super) fn is_replaying_with_clock(state: &AppState) -> bool {
    state.lessons.is_replaying() && state.playback.animation().is_none()
}

/// Adapts the UI to the lesson's page and task. `before` and `panel_before` are the lesson and the
/// open panel before the latest action.
pub(super) fn adapt_ui(
    state: &mut AppState,
    before: Option<&Reading>,
    panel_before: Option<Panel>,
) {
    let before = before.filter(|reading| !reading.is_closed());
    let is_same_page = |now: &Reading| before.is_some_and(|before| before.is_on_same_page(now));
    if state.lessons.open_reading().is_some_and(|now| !is_same_page(now)) {
        clear_previous_page(state);
    }
    let now = state.lessons.open_reading();
    let requested = now.and_then(Reading::requested_value);
    if requested.as_deref() != state.ui.suggested_value() {
        state.ui.suggest_value(requested);
    }
    let (old_panel, new_panel) =
        (before.and_then(Reading::task_panel), now.and_then(Reading::task_panel));
    if old_panel != new_panel {
        state.ui.close_panel_if(|panel| Some(panel) == old_panel);
    }
    let has_opened =
        new_panel.is_some() && state.ui.panel() == new_panel && panel_before != new_panel;
    if has_opened {
        state.ui.clear_proposed_members();
        state.ui.reset_sides(state.timeline.cluster());
    }
    let is_one_way = now.is_some_and(Reading::has_one_way_task);
    if has_opened || is_one_way != before.is_some_and(Reading::has_one_way_task) {
        state.ui.set_cuts_one_way(is_one_way);
    }
}

/// Removes the verdict, the panel and the selection that belong to the page that the user has left.
fn clear_previous_page(state: &mut AppState) {
    if state.seats.take_verdict().is_some() && !state.has_diverged() {
        show_saved_verdict(state);
    }
    state.ui.close_panel_if(Panel::serves_tasks);
    state.ui.select_server(None);
    if state.playback.prompt().is_none() {
        state.ui.select_message(None);
    }
}

fn go_to_checkpoint(state: &mut AppState) {
    if let Some(cursor) = state.lessons.reading().map(|reading| reading.cursor().clone()) {
        return_to(state, &cursor);
    }
}

fn take_lesson_seats(state: &mut AppState) {
    if let Some(seats) = state.lessons.reading().map(Reading::seats) {
        set_seats(state, seats);
    }
}
