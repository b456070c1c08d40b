//! Undo and redo: one key takes back what was done last, another one does it again.
//!
//! An act is stored as the data that undoes it, never as a copy of the history: where the table was
//! and what else the act changed on the page; a name or a bookmark; a branch without its keyframes;
//! or, where another session was brought back, the one before, without its keyframes. So memory
//! stays bounded by [`MAX_UNDO`] and the limits of the history. What came of an act that is taken
//! back stays, on its branch.

use std::rc::Rc;

use cluster::Command;
use cluster::history::{Bookmark, Branch, BranchId};
use lesson::Answers;

use super::lesson::Reading;
use super::travel::RunPosition;
use super::{AppState, Choices, Notice, PendingStep};
use crate::program::PlayedScript;

/// How many acts can be taken back.
pub const MAX_UNDO: usize = 1_000;

/// Something that was done, to be told when it is taken back or done again.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UndoLabel {
    /// This was done to the cluster.
    Command(Box<Command>),
    /// All rules were mended.
    MendedAll,
    /// A line of a script was played.
    Line,
    /// The clock went on to a second leader.
    SecondLeader,
    /// A step of a lesson was taken.
    Step,
    /// A new cluster was started.
    NewCluster,
    /// A new cluster was started that goes on from another run.
    FromHere,
    /// A script was put on the table.
    Script,
    /// A script was left.
    LeftScript,
    /// A run from a link or a file was opened.
    Run,
    /// The last session was brought back.
    Restored,
    /// A lesson of this name was opened.
    Lesson(String),
    /// A lesson was laid aside.
    LeftLesson,
    /// A lesson was taken up where it had been left.
    Return,
    /// Another branch was looked at.
    LookedAt,
    /// A branch was deleted.
    Deleted(Rc<Branch>),
    /// A branch got this name; an empty one if it lost its own.
    Named(Rc<str>),
    /// A place got this name.
    Bookmarked(Rc<str>),
    /// A place lost this name.
    Unmarked(Rc<str>),
}

/// How an act is taken back, or done again.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Change {
    /// By going there.
    Move(Box<UndoPoint>),
    /// By putting a branch back that was deleted, or deleting it.
    Delete(Rc<Branch>),
    /// By giving a branch this name, or none.
    Rename(BranchId, Option<Rc<str>>),
    /// By giving a place of a branch this bookmark, or none.
    Bookmark(BranchId, u64, Option<Bookmark>),
    /// By giving a branch this script, or none.
    Script(BranchId, Option<PlayedScript>),
    /// By going on with this session.
    Become(Rc<AppState>),
}

impl Change {
    /// Where in which lesson the reader is then, if it changes that.
    fn leads_to(&self) -> Option<InLesson> {
        match self {
            Self::Move(place) => place.chosen.in_lesson_before(),
            _ => None,
        }
    }
}

/// Where the page was.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct UndoPoint {
    position: RunPosition,
    /// Whether what the branch has after the position must not come by itself: it was taken back.
    stays_back: bool,
    chosen: Chosen,
}

/// The choices before a change and after it.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Chosen {
    before: Rc<Choices>,
    after: Rc<Choices>,
}

impl Chosen {
    /// Where in which lesson the reader was before, if the change led elsewhere.
    fn in_lesson_before(&self) -> Option<InLesson> {
        let Self { before, after } = self;
        if before.lesson == after.lesson { None } else { in_lesson(before.lesson.as_deref()) }
    }
}

/// An act, and how it is taken back or done again.
#[derive(Clone, PartialEq, Eq, Debug)]
struct UndoEntry {
    label: UndoLabel,
    change: Change,
}

/// The acts that can be taken back, and those that can be done again.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Undo {
    done: Vec<UndoEntry>,
    undone: Vec<UndoEntry>,
    /// The changes of the action that is being carried out.
    changing: Option<UndoEntry>,
}

impl Undo {
    fn push(&mut self, entry: UndoEntry) {
        self.done.push(entry);
        let too_many = self.done.len().saturating_sub(MAX_UNDO);
        self.done.drain(..too_many);
    }
}

/// The page before an action, as far as that can be taken back.
pub(super) struct PageBefore {
    position: RunPosition,
    is_detached: bool,
    choices: Rc<Choices>,
}

impl PageBefore {
    /// The branch that was looked at; of one that had nothing of its own yet, the one that it had left.
    pub(super) fn branch(&self) -> BranchId {
        self.position.branch
    }

    fn in_lesson(&self) -> Option<InLesson> {
        in_lesson(self.choices.lesson.as_deref())
    }
}

/// Where in which lesson the reader is.
#[derive(PartialEq, Eq)]
struct InLesson {
    slug: String,
    page: usize,
    step: usize,
    answers: Rc<Answers>,
    is_shut: bool,
}

fn in_lesson(reading: Option<&Reading>) -> Option<InLesson> {
    reading.map(|reading| InLesson {
        slug: reading.lesson().slug.clone(),
        page: reading.page(),
        step: reading.steps().0,
        answers: reading.answers().clone(),
        is_shut: reading.is_shut(),
    })
}

impl AppState {
    pub(super) fn before(&self) -> PageBefore {
        PageBefore {
            position: self.position(),
            is_detached: self.history.is_detached(),
            choices: self.choices.clone(),
        }
    }

    /// The action that is being carried out can be taken back: to there, if it did nothing before.
    pub(super) fn can_go_back_to(&mut self, position: RunPosition, label: UndoLabel) {
        // What it changes is known when it is over.
        let chosen = Chosen { before: self.choices.clone(), after: self.choices.clone() };
        let place = UndoPoint { position, stays_back: false, chosen };
        self.can_be_taken_back(label, Change::Move(Box::new(place)));
    }

    /// The action that is being carried out can be taken back like this, if it did nothing before.
    pub(super) fn can_be_taken_back(&mut self, label: UndoLabel, change: Change) {
        let undo = Rc::make_mut(&mut self.undone);
        let first = undo.changing.take().map(|before| before.change);
        undo.changing = Some(UndoEntry { label, change: first.unwrap_or(change) });
    }

    /// Gives the act that is being carried out another name as a whole.
    pub(super) fn relabel(&mut self, label: UndoLabel) {
        if self.undone.changing.is_some() {
            let changing = &mut Rc::make_mut(&mut self.undone).changing;
            *changing = changing.take().map(|entry| UndoEntry { label, ..entry });
        }
    }

    /// An action is over: what it changed can be taken back. If it may turn a lesson, a step of it
    /// is an act as well, and so is leaving it or returning to it.
    pub(super) fn keep_undo(&mut self, before: PageBefore, may_turn: bool) {
        if self.undone.changing.is_none() {
            let (then, now) = (before.in_lesson(), in_lesson(self.reading()));
            if !may_turn || then == now {
                return;
            }
            let is_shut = |place: &Option<InLesson>| place.as_ref().is_some_and(|it| it.is_shut);
            let label = match (is_shut(&then), is_shut(&now)) {
                (_, true) => UndoLabel::LeftLesson,
                (true, false) => UndoLabel::Return,
                (false, false) => UndoLabel::Step,
            };
            self.can_go_back_to(before.position.clone(), label);
        }
        let chosen = Chosen { before: before.choices, after: self.choices.clone() };
        let (branch, place) = (self.history.branch().id(), self.place);
        let is_at_end = self.is_at_end();
        let undo = Rc::make_mut(&mut self.undone);
        let Some(mut entry) = undo.changing.take() else {
            return;
        };
        if let Change::Move(to) = &mut entry.change {
            let is_act = matches!(
                entry.label,
                UndoLabel::Command(_)
                    | UndoLabel::MendedAll
                    | UndoLabel::Line
                    | UndoLabel::SecondLeader
            );
            let went_on = branch == to.position.branch && (place > to.position.place || is_at_end);
            to.stays_back = before.is_detached || (is_act && went_on);
            to.chosen = chosen;
        }
        undo.push(entry);
        undo.undone.clear();
    }

    /// Whether there is something that can be taken back, and something that can be done again.
    #[must_use]
    pub fn can_undo_redo(&self) -> (bool, bool) {
        let can_undo = !self.undone.done.is_empty()
            || self.animation().is_some()
            || self.lesson_has_previous();
        (can_undo, !self.undone.undone.is_empty())
    }

    pub(super) fn undo(&mut self) -> Result<(), Notice> {
        let is_showing = self.reading().is_some_and(Reading::is_showing);
        if !is_showing && let Some(animation) = self.take_animation() {
            self.stop();
            self.notice = match animation.step {
                PendingStep::Command(command) if command != Command::Step => {
                    Some(Notice::TookBack(UndoLabel::Command(command.into())))
                }
                _ => None,
            };
            return Ok(());
        }
        if self.lesson_has_previous() && (self.undone.done.is_empty() || self.asked().is_some()) {
            return self.step_back_in_lesson();
        }
        self.settle_animation();
        let label = self.take_back().ok_or(Notice::NothingToUndo)?;
        self.notice = Some(Notice::TookBack(label));
        Ok(())
    }

    pub(super) fn redo(&mut self) -> Result<(), Notice> {
        self.settle_animation();
        // A step that was being shown has been taken now: something new was done.
        let is_new = self.undone.changing.is_some();
        let label = if is_new { None } else { self.do_again() };
        self.notice = Some(Notice::DidAgain(label.ok_or(Notice::NothingToRedo)?));
        Ok(())
    }

    /// One step back in a lesson. If that is what was done last, it is taken back.
    pub(super) fn step_back_in_lesson(&mut self) -> Result<(), Notice> {
        if self.reading().is_some_and(Reading::is_showing) {
            self.settle_animation();
        }
        let here = self.before();
        let mut back = self.clone();
        back.lesson_back()?;
        // To open the lesson before is no act of its own here.
        Rc::make_mut(&mut back.undone).changing.clone_from(&self.undone.changing);
        let there = in_lesson(back.reading());
        let latest = self.undone.done.last().and_then(|entry| entry.change.leads_to());
        let moves = here.in_lesson() != there;
        let is_latest = moves && latest == there;
        let asks = back.asked().is_some();
        if is_latest && !asks {
            self.take_back();
            self.select_mentioned_server();
            self.show_verdict_again();
            return Ok(());
        }
        *self = back;
        if is_latest {
            // The answer is open again, so that it is not done.
            Rc::make_mut(&mut self.undone).done.pop();
        } else if moves {
            let chosen = Chosen { before: here.choices, after: self.choices.clone() };
            let place = UndoPoint { position: here.position, stays_back: here.is_detached, chosen };
            let entry = UndoEntry { label: UndoLabel::Step, change: Change::Move(Box::new(place)) };
            Rc::make_mut(&mut self.undone).undone.push(entry);
        }
        Ok(())
    }

    /// Takes back what was done last. An act on what is gone by now is passed over.
    fn take_back(&mut self) -> Option<UndoLabel> {
        while let Some(UndoEntry { label, change }) = Rc::make_mut(&mut self.undone).done.pop() {
            if let Some(change) = self.swap(change) {
                let entry = UndoEntry { label: label.clone(), change };
                Rc::make_mut(&mut self.undone).undone.push(entry);
                return Some(label);
            }
        }
        None
    }

    fn do_again(&mut self) -> Option<UndoLabel> {
        while let Some(UndoEntry { label, change }) = Rc::make_mut(&mut self.undone).undone.pop() {
            if let Some(change) = self.swap(change) {
                Rc::make_mut(&mut self.undone).push(UndoEntry { label: label.clone(), change });
                return Some(label);
            }
        }
        None
    }

    /// Carries out a change. Returns the one that leads back; `None` if what it is about is gone.
    fn swap(&mut self, change: Change) -> Option<Change> {
        match change {
            Change::Move(place) => self.move_to(*place).map(Box::new).map(Change::Move),
            Change::Delete(branch) => Some(Change::Delete(self.toggle(branch))),
            Change::Rename(branch, name) => {
                let before = Rc::make_mut(&mut self.history).rename(branch, name)?;
                Some(Change::Rename(branch, before))
            }
            Change::Bookmark(branch, place, bookmark) => {
                let history = Rc::make_mut(&mut self.history);
                let before = history.bookmark(branch, place, bookmark)?;
                Some(Change::Bookmark(branch, place, before))
            }
            Change::Script(branch, script) => {
                Some(Change::Script(branch, self.programs.swap(branch, script)))
            }
            Change::Become(other) => Some(Change::Become(self.trade_with(&other))),
        }
    }

    /// Deletes a branch, or puts it back if it is deleted.
    fn toggle(&mut self, branch: Rc<Branch>) -> Rc<Branch> {
        let history = Rc::make_mut(&mut self.history);
        let deleted = history.delete(branch.id());
        if deleted.is_none() {
            history.restore(branch.clone());
        }
        deleted.unwrap_or(branch)
    }

    /// Goes to a place. Returns the one that was left; `None` if its branch is gone.
    fn move_to(&mut self, place: UndoPoint) -> Option<UndoPoint> {
        let UndoPoint { position, stays_back, chosen } = place;
        let (left, was_detached) = (self.position(), self.history.is_detached());
        if !self.return_to(&position) {
            return None;
        }
        if stays_back && !self.is_at_end() {
            self.leave_future();
        }
        let chosen = self.choose_again(&chosen);
        Some(UndoPoint { position: left, stays_back: was_detached, chosen })
    }

    /// Makes the choices before a change once more. Returns those that lead back from that.
    fn choose_again(&mut self, Chosen { before, after }: &Chosen) -> Chosen {
        let left = self.choices.clone();
        self.choices_mut().take_back(before, after);
        let chosen = Chosen { before: left, after: self.choices.clone() };
        // A lesson is read in the language of today, and what is shown of a step is over.
        if let Some(reading) = &chosen.before.lesson {
            self.translate_lesson(reading.lesson());
        }
        self.leave_show();
        chosen
    }

    /// Goes on with another session, at the speed that is chosen. Returns this one, at rest.
    fn trade_with(&mut self, other: &Rc<Self>) -> Rc<Self> {
        let Self { animate, slowness, .. } = *self;
        let undone = std::mem::take(&mut self.undone);
        let other = Self {
            animate,
            slowness,
            undone,
            curriculum: self.curriculum.clone(),
            act_reader: self.act_reader,
            is_presented: self.is_presented,
            is_scrubbing: self.is_scrubbing,
            ..Self::clone(other)
        };
        let mut left = std::mem::replace(self, other);
        left.stop();
        left.take_animation();
        left.leave_show();
        left.past = Rc::default();
        left.history = Rc::new(left.history.without_keyframes());
        // What rests wakes up.
        let here = self.history.branch().id();
        Rc::make_mut(&mut self.history).look_at(here);
        self.past = self.moments_before(self.place);
        Rc::new(left)
    }

    /// Goes on with another session, which was brought back.
    pub(super) fn replace_with(&mut self, other: &Rc<Self>) -> Result<(), Notice> {
        let number = self.number + 1;
        let left = self.trade_with(other);
        self.number = number;
        self.can_be_taken_back(UndoLabel::Restored, Change::Become(left));
        self.notice.take().map_or(Ok(()), Err)
    }
}
