//! Serializes a [`Reading`] for browser storage and for the presenter's other pages.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::BranchId;
use lesson::{Answers, Lesson, PageAnswer};
use raft::ServerSet;
use room::ShownLesson;
use script::{Instruction, Runner};
use share::store::{StoredReading, StoredTurn};

use super::reading::{Checkpoint, Reading};
use crate::history::RunPosition;
use crate::line::PageProgress;

impl Reading {
    /// Returns the progress to save. Steps done out of order and repeated questions are omitted, so
    /// the lesson resumes just before them.
    pub(crate) fn to_stored(&self) -> StoredReading {
        let turn = |checkpoint: &Checkpoint| {
            let RunPosition { branch, place, at, mode } = checkpoint.position;
            let (page, line) = (checkpoint.page, checkpoint.progress.line_if_in_order()?);
            Some(StoredTurn { page, line, branch, place, at, mode })
        };
        let mut turns: Vec<StoredTurn> =
            self.checkpoints().filter(|it| !it.is_repeated).filter_map(turn).collect();
        // Revealing an answer creates a duplicate checkpoint.
        turns.dedup();
        let (slug, answers) = (self.lesson.slug.as_str().into(), Answers::clone(&self.at.answers));
        StoredReading { slug, shut: self.is_closed, turns, answers }
    }

    /// Restores saved progress. Returns `None` if the lesson's pages no longer match it.
    pub(crate) fn from_stored(lesson: &Rc<Lesson>, stored: &StoredReading) -> Option<Self> {
        let mut reading = rebuild(lesson, &stored.turns, &stored.answers)?;
        reading.at.answers = Rc::new(stored.answers.clone());
        reading.is_closed = stored.shut;
        Some(reading)
    }

    /// Describes the progress to the other clients in a room.
    pub(crate) fn to_remote(&self, has_diverged: bool) -> ShownLesson {
        let position = &self.at.position;
        ShownLesson {
            name: self.lesson.slug.clone(),
            page: self.at.page,
            line: self.at.progress.next(),
            place: position.place,
            at_us: position.at,
            holds: position.mode == Mode::Hold,
            is_answered: self.answer().is_shown,
            is_left: has_diverged,
        }
    }

    /// Returns the reading that matches another client's progress, with `turns` as its earlier
    /// checkpoints. Returns `None` if `current` already matches or the progress does not fit the
    /// lesson.
    pub(crate) fn from_remote(
        current: Option<&Self>,
        lesson: &Rc<Lesson>,
        mut turns: Vec<StoredTurn>,
        shown: &ShownLesson,
        branch: BranchId,
    ) -> Option<Self> {
        let ShownLesson { page, line, place, at_us: at, holds, is_answered, is_left, .. } = *shown;
        let is_at_line = current.is_some_and(|it| {
            let ours = (it.at.page, it.at.progress.next(), it.answer().is_shown);
            !it.is_closed && ours == (page, line, is_answered)
        });
        let mode = if holds { Mode::Hold } else { Mode::Flow };
        let turn = StoredTurn { page, line, branch, place, at, mode };
        if is_at_line && (is_left || turns.last() == Some(&turn)) {
            return None;
        }
        let mut answers = current.map(|it| it.at.answers.up_to(page)).unwrap_or_default();
        answers.keep(PageAnswer { is_shown: is_answered, ..answers.to(page, false) });
        turns.retain(|turn| (turn.page, turn.line) < (page, line));
        turns.push(turn);
        rebuild(lesson, &turns, &answers)
    }
}

/// Rebuilds the checkpoints by running the lesson's script. Returns `None` if there are none or they
/// do not fit the lesson.
fn rebuild(lesson: &Rc<Lesson>, turns: &[StoredTurn], answers: &Answers) -> Option<Reading> {
    let mut runner = Runner::new();
    let mut seats = ServerSet::default();
    let (mut page, mut line) = (0, 0);
    let mut trail = Vec::new();
    for turn in turns {
        while (page, line) < (turn.page, turn.line) {
            match lesson.pages.get(page)?.lines.get(line) {
                Some(next) => {
                    runner.run_line(next, &mut Vec::new()).ok()?;
                    if let Instruction::Ask(servers) = next.command {
                        seats = servers;
                    }
                    line += 1;
                }
                None => (page, line) = (page + 1, 0),
            }
        }
        if (page, line) != (turn.page, turn.line) || lesson.pages.len() <= page {
            return None;
        }
        let StoredTurn { branch, place, at, mode, .. } = *turn;
        trail.push(Checkpoint {
            page,
            progress: PageProgress::up_to(line),
            runner: Rc::new(runner.clone()),
            seats,
            answers: Rc::new(answers.up_to(page)),
            ..Checkpoint::first(RunPosition { branch, place, at, mode })
        });
    }
    let at = trail.pop()?;
    Some(Reading::at(lesson.clone(), at, trail))
}
