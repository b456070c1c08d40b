//! A lesson that another page of the presenter reads: this one reads along, and can go on with it at any moment.

use std::rc::Rc;

use cluster::Mode;
use lesson::{Lesson, PageAnswer};
use room::ShownLesson;
use share::store::StoredTurn;

use super::kept::turns_of;
use super::{AppState, Reading};

impl AppState {
    /// The lesson that lies open, as other pages are told of it.
    pub(crate) fn shown_lesson(&self) -> Option<ShownLesson> {
        let reading = self.reading().filter(|reading| !reading.shut)?;
        let (page, line) = reading.lines_done();
        let position = &reading.at.position;
        Some(ShownLesson {
            name: reading.lesson.slug.clone(),
            page,
            line,
            place: position.place,
            at_us: position.at,
            holds: position.mode == Mode::Hold,
            is_answered: reading.answer().is_shown,
            is_left: self.is_off_the_path(),
        })
    }

    /// Opens the lesson that the other page reads, turns to where it stands there, or lays it aside. The table is as
    /// the other page shows it already.
    pub(crate) fn read_along(&mut self, shown: Option<&ShownLesson>) {
        self.to_take_up = None;
        self.is_telling = false;
        let Some(shown) = shown else {
            if self.has_open_lesson() {
                self.change_reading(|reading| reading.shut = true);
            }
            return;
        };
        if let Some(standby) = &mut self.standby {
            Rc::make_mut(standby).has_left_lesson = shown.is_left;
        }
        let read = self.reading().filter(|reading| reading.lesson.slug == shown.name);
        let known = read.map(|reading| (reading.lesson.clone(), reading.stored().turns));
        // While lessons are on their way, there is none.
        let Some((lesson, turns)) = known.or_else(|| self.turns_before(shown)) else {
            return;
        };
        self.turn_lesson_to(&lesson, turns, shown);
    }

    /// A lesson that has not been read here, and the steps up to the page that is: so there is a way back.
    fn turns_before(&mut self, shown: &ShownLesson) -> Option<(Rc<Lesson>, Vec<StoredTurn>)> {
        let lesson = self.curriculum.catalog.get(&shown.name)?.clone();
        let mut reader = Self { standby: None, animate: false, ..self.clone() };
        // Up to a step that can't be taken there is a way back all the same.
        let _ = reader.open_lesson(&lesson, shown.page);
        Rc::make_mut(&mut self.history).take_in(&reader.history);
        Some((lesson, reader.reading()?.stored().turns))
    }

    /// The lesson stands behind these steps, where the other page has it.
    fn turn_lesson_to(
        &mut self,
        lesson: &Rc<Lesson>,
        mut turns: Vec<StoredTurn>,
        shown: &ShownLesson,
    ) {
        let ShownLesson { page, line, place, at_us: at, holds, is_answered, is_left, .. } = *shown;
        let read = self.reading().filter(|reading| reading.lesson.slug == lesson.slug);
        let is_here = read.is_some_and(|reading| {
            let stands = (reading.lines_done(), reading.answer().is_shown);
            !reading.shut && stands == ((page, line), is_answered)
        });
        let mode = if holds { Mode::Hold } else { Mode::Flow };
        let turn = StoredTurn { page, line, branch: self.position().branch, place, at, mode };
        if is_here && (is_left || turns.last() == Some(&turn)) {
            return;
        }
        let mut answers = read.map(|reading| reading.answers().up_to(page)).unwrap_or_default();
        answers.keep(PageAnswer { is_shown: is_answered, ..answers.to(page, false) });
        turns.retain(|turn| (turn.page, turn.line) < (page, line));
        turns.push(turn);
        let mut turns = turns_of(lesson, &turns, &answers).unwrap_or_default();
        if let Some(at) = turns.pop() {
            let reading = Reading::taken_up(lesson.clone(), at, turns, false);
            self.choices_mut().lesson = Some(Rc::new(reading));
        }
    }
}

impl Reading {
    /// The page, and how many of its lines have been carried out.
    fn lines_done(&self) -> (usize, usize) {
        (self.at.page, self.at.progress.next())
    }
}
