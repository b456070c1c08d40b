//! The undo and redo stacks.
//!
//! An entry holds only the data needed to reverse a change, never a copy of the history. When an
//! entry stores a branch, we strip that branch's cached copies of the cluster. Memory use is
//! therefore bounded by [`MAX_UNDO`] and the history's own limits. The events that followed an
//! undone command remain available as a branch.

use std::rc::Rc;

use cluster::history::{Branch, BranchId};
use raft::ServerSet;

use crate::history::{Cursor, PlayedScript, Timeline};
use crate::lesson::{LessonPosition, Reading};
use crate::talk::OpenTalk;
use crate::ui::Inputs;
use crate::undo_label::UndoLabel;

/// The maximum number of changes that can be undone.
pub const MAX_UNDO: usize = 1_000;

/// The operation that undoes or redoes a change. Applying an operation returns its inverse. `S` is
/// the type of the whole state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Change<S> {
    /// Returns to another point in the history.
    Move(Box<UndoPoint>),
    /// Deletes the branch, or restores it if it has already been deleted.
    Delete(Rc<Branch>),
    Rename(BranchId, Option<Rc<str>>),
    Talk(OpenTalk),
    Script(BranchId, Option<PlayedScript>),
    /// Swaps in another state.
    Replace(Rc<S>),
}

/// A point in the history to return to, with the user's choices before and after the change.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct UndoPoint {
    pub(crate) cursor: Cursor,
    /// Whether to fork at the cursor, so that the undone command is not replayed.
    pub(crate) forks: bool,
    pub(crate) before: Choices,
    pub(crate) after: Choices,
}

/// The state outside the history that undo also restores: the form inputs, the servers that the
/// user plays, the lesson progress and the talk.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Choices {
    pub(crate) inputs: Rc<Inputs>,
    pub(crate) seats: ServerSet,
    pub(crate) reading: Option<Rc<Reading>>,
    pub(crate) talk: OpenTalk,
    /// The position from which the clock ran during the recording.
    pub(crate) played_from: Option<u64>,
}

impl Choices {
    pub(crate) fn lesson_position(&self) -> Option<LessonPosition> {
        self.reading.as_deref().map(Reading::lesson_position)
    }
}

/// The parts of the state that undo restores, captured just before an action runs.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Snapshot {
    pub(crate) cursor: Cursor,
    pub(crate) is_detached: bool,
    pub(crate) choices: Choices,
}

/// An undoable change.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Entry<S> {
    pub(crate) label: UndoLabel,
    pub(crate) change: Change<S>,
}

/// One of the two stacks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Direction {
    Undo,
    Redo,
}

/// The changes that can be undone and redone. An action adds at most one entry. The entry stays in
/// `pending` while the action runs, and [`commit`](Self::commit) then pushes it onto the undo
/// stack.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct UndoStack<S> {
    done: Rc<Vec<Entry<S>>>,
    undone: Rc<Vec<Entry<S>>>,
    pending: Option<Box<Entry<S>>>,
}

impl<S> Default for UndoStack<S> {
    fn default() -> Self {
        Self { done: Rc::default(), undone: Rc::default(), pending: None }
    }
}

impl<S: Clone> UndoStack<S> {
    pub(crate) fn can_undo(&self) -> bool {
        !self.done.is_empty()
    }

    pub(crate) fn can_redo(&self) -> bool {
        !self.undone.is_empty()
    }

    /// Returns whether the current action has recorded a change.
    pub(crate) fn has_pending(&self) -> bool {
        self.pending.is_some()
    }

    /// Records a change made by the current action. If an action records several changes, we keep
    /// only the first, because undoing it also reverts the later ones. The label comes from the
    /// last change.
    pub(crate) fn record(&mut self, label: UndoLabel, change: Change<S>) {
        let first = self.pending.take().map(|entry| entry.change);
        self.pending = Some(Box::new(Entry { label, change: first.unwrap_or(change) }));
    }

    /// Records that undoing the current action means returning to `cursor`.
    pub(crate) fn record_move(&mut self, cursor: Cursor, label: UndoLabel) {
        // `commit` fills in the rest.
        let (before, after) = (Choices::default(), Choices::default());
        let point = UndoPoint { cursor, forks: false, before, after };
        self.record(label, Change::Move(Box::new(point)));
    }

    /// Changes the label of the current action, if it has recorded a change.
    pub(crate) fn relabel(&mut self, label: UndoLabel) {
        if let Some(entry) = &mut self.pending {
            entry.label = label;
        }
    }

    /// Makes the current action part of the last change if the two have the same label.
    pub(crate) fn merge_repeated(&mut self) {
        let last_label = self.done.last().map(|entry| &entry.label);
        if self.pending.take_if(|entry| Some(&entry.label) == last_label).is_some() {
            self.undone = Rc::default();
        }
    }

    /// Replaces the pending entry with the one from `earlier`, discarding anything recorded since.
    pub(crate) fn restore_pending(&mut self, earlier: &Self) {
        self.pending.clone_from(&earlier.pending);
    }

    /// Records an entry if the action advanced, closed or resumed a lesson and has not recorded any
    /// other change.
    pub(crate) fn record_lesson_progress(&mut self, before: &Snapshot, now: &Choices) {
        let (then, now) = (before.choices.lesson_position(), now.lesson_position());
        if self.has_pending() || then == now {
            return;
        }
        let is_closed = |at: &Option<LessonPosition>| at.as_ref().is_some_and(|it| it.is_closed);
        let label = match (is_closed(&then), is_closed(&now)) {
            (_, true) => UndoLabel::LeftLesson,
            (true, false) => UndoLabel::ResumedLesson,
            (false, false) => UndoLabel::Step,
        };
        self.record_move(before.cursor.clone(), label);
    }

    /// Ends an action. If the action recorded a change, pushes that change onto the undo stack and
    /// clears the redo stack.
    pub(crate) fn commit(&mut self, before: Snapshot, now: Choices, timeline: &Timeline) {
        let Some(mut entry) = self.pending.take() else {
            return;
        };
        if let Change::Move(point) = &mut entry.change {
            let is_command = matches!(
                entry.label,
                UndoLabel::Command(_)
                    | UndoLabel::DeliveredAll(_)
                    | UndoLabel::DroppedAll(_)
                    | UndoLabel::RestoredAllRules
                    | UndoLabel::Line
            );
            let extended_branch = timeline.branch_id() == point.cursor.branch
                && (timeline.position() > point.cursor.position || timeline.is_at_end());
            point.forks = before.is_detached || (is_command && extended_branch);
            (point.before, point.after) = (before.choices, now);
        }
        self.push(Direction::Undo, *entry);
        self.undone = Rc::default();
    }

    /// Returns the lesson position that undoing the last change would restore, or `None` if that
    /// change did not affect the lesson, or led to another scene.
    pub(crate) fn lesson_position_after_undo(&self) -> Option<LessonPosition> {
        match &self.done.last()?.change {
            Change::Move(point) if point.before.talk != point.after.talk => None,
            Change::Move(point) if point.before.reading != point.after.reading => {
                point.before.lesson_position()
            }
            _ => None,
        }
    }

    /// Returns the position in the run that undoing the last change would restore, if it moves there.
    pub(crate) fn position_after_undo(&self) -> Option<u64> {
        match &self.done.last()?.change {
            Change::Move(point) => Some(point.cursor.position),
            _ => None,
        }
    }

    pub(crate) fn pop(&mut self, stack: Direction) -> Option<Entry<S>> {
        self.stack_mut(stack).pop()
    }

    pub(crate) fn push(&mut self, stack: Direction, entry: Entry<S>) {
        let entries = self.stack_mut(stack);
        entries.push(entry);
        if stack == Direction::Undo && entries.len() > MAX_UNDO {
            entries.remove(0);
        }
    }

    fn stack_mut(&mut self, stack: Direction) -> &mut Vec<Entry<S>> {
        Rc::make_mut(match stack {
            Direction::Undo => &mut self.done,
            Direction::Redo => &mut self.undone,
        })
    }
}
