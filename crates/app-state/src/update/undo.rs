//! Applies entries from the undo and redo stacks.

use std::mem;
use std::rc::Rc;

use cluster::Command;

use super::base::{Outcome, cancel_animation, return_to};
use super::lesson;
use super::line::focus_mentioned_server;
use super::step::{cancel_step, finish_animation};
use crate::lesson::Reading;
use crate::notice::Notice;
use crate::playback::PendingStep;
use crate::state::AppState;
use crate::undo::{Change, Direction, Entry, Snapshot, UndoPoint};
use crate::undo_label::UndoLabel;

pub(super) fn undo(state: &mut AppState) -> Outcome {
    if !state.lessons.is_replaying()
        && let Some(step) = cancel_step(state)
    {
        state.playback.pause();
        state.ui.take_notice();
        if let PendingStep::Command(command) = step
            && command != Command::Step
        {
            state.ui.notify(Notice::Undone(UndoLabel::Command(command.into())));
        }
        return Ok(());
    }
    if state.lesson_has_previous() && (!state.undo.can_undo() || state.playback.prompt().is_some())
    {
        return undo_lesson_step(state);
    }
    finish_animation(state);
    let label = apply_next(state, Direction::Undo).ok_or(Notice::NothingToUndo)?;
    state.ui.notify(Notice::Undone(label));
    Ok(())
}

pub(super) fn redo(state: &mut AppState) -> Outcome {
    finish_animation(state);
    // Finishing the animation may have recorded a new change, which invalidates the redo stack.
    let label = if state.undo.has_pending() { None } else { apply_next(state, Direction::Redo) };
    state.ui.notify(Notice::Redone(label.ok_or(Notice::NothingToRedo)?));
    Ok(())
}

/// Goes back one lesson step and keeps the undo and redo stacks consistent. If that step is the top
/// entry of the undo stack, going back is the same as undoing it.
pub(super) fn undo_lesson_step(state: &mut AppState) -> Outcome {
    if state.lessons.is_replaying() {
        finish_animation(state);
    }
    let current = state.snapshot();
    let mut earlier = state.clone();
    lesson::step_back(&mut earlier)?;
    // Going back may open the previous lesson. That must not add an undo entry.
    earlier.undo.restore_pending(&state.undo);
    let target = earlier.lessons.reading().map(Reading::lesson_position);
    let position_changes = current.choices.lesson_position() != target;
    let was_last_change = position_changes && state.undo.lesson_position_after_undo() == target;
    // A command that cut a step's animation short shares its entry, which then leads to after the step.
    let leads_back = state.undo.position_after_undo() == Some(earlier.position());
    if was_last_change && leads_back && earlier.playback.prompt().is_none() {
        apply_next(state, Direction::Undo);
        focus_mentioned_server(state);
        lesson::show_saved_verdict(state);
        return Ok(());
    }
    *state = earlier;
    if was_last_change {
        // The step is reverted or its prompt is open again, so the entry has nothing left to undo.
        state.undo.pop(Direction::Undo);
    } else if position_changes {
        let change = Change::Move(undo_point_for(state, current));
        state.undo.push(Direction::Redo, Entry { label: UndoLabel::Step, change });
    }
    Ok(())
}

/// Applies the top entry of one stack and pushes its inverse onto the other. Entries that refer to
/// a deleted branch are skipped.
fn apply_next(state: &mut AppState, from: Direction) -> Option<UndoLabel> {
    let to = if from == Direction::Undo { Direction::Redo } else { Direction::Undo };
    loop {
        let Entry { label, mut change } = state.undo.pop(from)?;
        // The lesson of a link or a file loads after its run, but is part of the same change.
        if let (UndoLabel::OpenedRun, Change::Move(point)) = (&label, &mut change) {
            point.after = state.choices();
            state.lessons.set_progress_to_resume(None);
        }
        if let Some(change) = apply(state, change) {
            state.undo.push(to, Entry { label: label.clone(), change });
            return Some(label);
        }
    }
}

/// Applies a change and returns its inverse. Returns `None` if the change refers to a branch that
/// no longer exists.
fn apply(state: &mut AppState, change: Change<AppState>) -> Option<Change<AppState>> {
    let timeline = &mut state.timeline;
    Some(match change {
        Change::Move(point) => Change::Move(move_to(state, &point)?),
        Change::Delete(branch) => Change::Delete(timeline.toggle_deleted(branch)),
        Change::Rename(branch, name) => Change::Rename(branch, timeline.rename(branch, name)?),
        Change::Talk(talk) => Change::Talk(mem::replace(&mut state.talk, talk)),
        Change::Script(branch, script) => {
            Change::Script(branch, timeline.swap_script(branch, script))
        }
        Change::Replace(other) => Change::Replace(swap_state(state, &other)),
    })
}

/// Returns to an undo point, and returns the point that leads back.
pub(super) fn move_to(state: &mut AppState, point: &UndoPoint) -> Option<Box<UndoPoint>> {
    let UndoPoint { cursor, forks, before, after } = point;
    let previous = state.timeline.cursor();
    // Before the end of a detached branch, forking again would cut off the steps up to that end.
    let is_detached = state.history().is_detached() && state.timeline.is_at_end();
    if !return_to(state, cursor) {
        return None;
    }
    state.scene.furthest = 0;
    if *forks && !state.timeline.is_at_end() {
        state.timeline.fork();
    }
    let choices = state.choices();
    let lesson = choices.reading.as_ref().map(|reading| reading.lesson().clone());
    // Revert only what the change touched, so that later choices survive.
    state.ui.revert_inputs(&before.inputs, &after.inputs);
    if before.seats != after.seats {
        state.seats.set_taken(before.seats);
    }
    if before.talk != after.talk {
        state.talk.clone_from(&before.talk);
    }
    if before.played_from != after.played_from {
        state.scene.played_from = before.played_from;
    }
    if before.reading != after.reading {
        state.lessons.set_reading(before.reading.clone());
    }
    let inverse = undo_point_for(state, Snapshot { cursor: previous, is_detached, choices });
    // The restored progress may have been saved in another language or in the middle of a replay,
    // so switch it to the current translation and end the replay.
    if let Some(lesson) = lesson {
        state.lessons.translate(&lesson);
    }
    state.lessons.take_replay();
    Some(inverse)
}

/// Returns an undo point that leads from the current state back to `earlier`.
fn undo_point_for(state: &AppState, earlier: Snapshot) -> Box<UndoPoint> {
    let Snapshot { cursor, is_detached: forks, choices: before } = earlier;
    Box::new(UndoPoint { cursor, forks, before, after: state.choices() })
}

/// Switches to `other`, keeping the preferences, the curriculum and the undo stack. Returns the
/// previous state, paused and stripped of its caches.
pub(super) fn swap_state(state: &mut AppState, other: &AppState) -> Rc<AppState> {
    let mut previous = mem::replace(state, other.clone());
    state.undo = mem::take(&mut previous.undo);
    state.playback.copy_preferences(&previous.playback);
    state.lessons.copy_curriculum(&previous.lessons);
    state.timeline.wake(previous.timeline.is_scrubbing());
    previous.playback.pause();
    cancel_animation(&mut previous);
    previous.lessons.take_replay();
    previous.timeline.suspend();
    Rc::new(previous)
}
