//! How far a lesson has been read, as it outlives a reload.

use std::rc::Rc;

use lesson::{Answers, Lesson};
use raft::ServerSet;
use script::{Instruction, Runner};
use share::store::{StoredReading, StoredTurn};

use super::acts::Aside;
use super::{AppState, Checkpoint, PageProgress, Reading};
use crate::Notice;
use crate::travel::RunPosition;

impl AppState {
    /// How far the lesson has been read, step by step; or had been, if it is not taken up yet.
    pub(crate) fn stored_reading(&self) -> Option<StoredReading> {
        match self.reading() {
            Some(reading) => Some(reading.stored()),
            None => self.to_take_up.as_deref().cloned(),
        }
    }

    /// The name of the lesson that was read before a reload and is to be taken up again.
    #[must_use]
    pub fn lesson_to_take_up(&self) -> Option<&Rc<str>> {
        self.to_take_up.as_ref().map(|reading| &reading.slug)
    }

    /// Takes up the lesson where it was left, in runs that have been brought back. One that has
    /// other pages now is not taken up.
    pub(crate) fn take_up_lesson(&mut self, lesson: Option<&Rc<Lesson>>) -> Result<(), Notice> {
        let Some(stored) = self.to_take_up.take() else {
            return Ok(());
        };
        let lesson = lesson.ok_or_else(|| Notice::NoSuchLesson(stored.slug.to_string()))?;
        let mut turns = turns_of(lesson, &stored.turns, &stored.answers).unwrap_or_default();
        if let Some(mut at) = turns.pop() {
            at.answers = Rc::new(stored.answers.clone());
            let reading = Reading::taken_up(lesson.clone(), at, turns, stored.shut);
            if !reading.shut {
                // The seats come back with the session; one of an older version kept none.
                self.ask_seats(self.choices.seats.union(reading.at.seats));
            }
            self.choices_mut().lesson = Some(Rc::new(reading));
            self.await_the_reader();
        }
        Ok(())
    }
}

impl Reading {
    /// A lesson that stands there after these steps.
    pub(super) fn taken_up(
        lesson: Rc<Lesson>,
        at: Checkpoint,
        trail: Vec<Checkpoint>,
        shut: bool,
    ) -> Self {
        let (trail, aside) = (Rc::new(trail), Aside::default());
        Self { lesson, at, trail, show: None, aside, before: None, shut }
    }

    /// Where the reader went another way through a page, the lesson is kept as it stood before that. What
    /// is asked once more is asked anew from the end of the pages.
    pub(super) fn stored(&self) -> StoredReading {
        let turn = |turn: &Checkpoint| {
            let Checkpoint { page, position: RunPosition { branch, place, at, mode }, .. } = *turn;
            let line = turn.progress.as_written()?;
            Some(StoredTurn { page, line, branch, place, at, mode })
        };
        let passed = self.trail.iter().chain([&self.at]).filter(|turn| !turn.is_repeated);
        let mut turns: Vec<StoredTurn> = passed.filter_map(turn).collect();
        // Where only an answer was shown, nothing else is kept of it.
        turns.dedup();
        let (slug, answers) = (self.lesson.slug.as_str().into(), Answers::clone(&self.at.answers));
        StoredReading { slug, shut: self.shut, turns, answers }
    }
}

/// The steps of a lesson up to where it was left; `None` if they are not this lesson's.
pub(super) fn turns_of(
    lesson: &Lesson,
    kept: &[StoredTurn],
    answers: &Answers,
) -> Option<Vec<Checkpoint>> {
    let mut runner = Runner::new();
    let mut seats = ServerSet::default();
    let (mut page, mut line) = (0, 0);
    let mut turns = Vec::new();
    for turn in kept {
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
        let position = RunPosition { branch, place, at, mode };
        let runner = Rc::new(runner.clone());
        let progress = PageProgress::up_to(line);
        let answers = Rc::new(answers.up_to(page));
        let (verdict, is_repeated) = (None, false);
        turns.push(Checkpoint {
            page,
            progress,
            is_led: false,
            runner,
            position,
            seats,
            verdict,
            answers,
            is_repeated,
        });
    }
    Some(turns)
}
