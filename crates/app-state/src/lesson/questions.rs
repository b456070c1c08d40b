//! The multiple-choice questions on a lesson's pages. A question that the user gets wrong, skips or
//! answers only after seeing the outcome is *missed*, and can be repeated after the last page.

use std::rc::Rc;

use lesson::{PageAnswer, PageChoice};
use raft::ServerId;

use super::reading::{Checkpoint, Reading};
use crate::history::Cursor;

impl Reading {
    /// Returns the choices for the page's question, or an empty slice if the page has no question.
    #[must_use]
    pub fn choices(&self) -> &[PageChoice] {
        self.current_page().choices()
    }

    /// Returns the user's answer to the page's question.
    #[must_use]
    pub fn answer(&self) -> PageAnswer {
        self.current.answers.get(self.current.page, self.current.is_repeated)
    }

    /// Returns whether the page has a question that is still open: the user has not answered it
    /// correctly, and the answer has not been revealed.
    #[must_use]
    pub fn has_open_question(&self) -> bool {
        let choices = self.choices();
        !choices.is_empty() && !self.answer().is_settled(choices)
    }

    /// Returns whether the page shows the answer to its question, or has begun to solve its challenge.
    pub(crate) fn shows_answer(&self) -> bool {
        match self.lesson().pages[self.page()].goal() {
            Some(_) => self.steps().0 > 0,
            None => !self.choices().is_empty() && !self.has_open_question(),
        }
    }

    /// Returns whether the page is shown a second time because its question was missed.
    #[must_use]
    pub fn is_repeated(&self) -> bool {
        self.current.is_repeated
    }

    /// Returns whether the user has had a choice graded or has passed an exercise.
    #[must_use]
    pub fn has_graded_answers(&self) -> bool {
        let is_graded = |it: &PageAnswer| {
            let page = self.lesson.pages.get(it.page);
            page.is_some_and(|page| (0..page.choices().len()).any(|nth| it.is_graded(nth)))
        };
        self.current.answers.iter().any(|it| is_graded(it) || it.is_flawless(&[]) == Some(true))
    }

    /// Returns whether the class, or else the learner, has chosen wrongly on a page.
    pub(super) fn has_wrong_choice(&self, page: usize, is_class: bool) -> bool {
        let answer = self.current.answers.get(page, false);
        (is_class || !answer.is_by_others) && answer.is_missed(self.lesson.pages[page].choices())
    }

    pub(super) fn has_wrong_choices(&self, is_class: bool) -> bool {
        (0..self.lesson.pages.len()).any(|page| self.has_wrong_choice(page, is_class))
    }

    /// Returns whether the review has yet to settle a page's question, or to finish its exercises.
    pub(super) fn awaits_second_try(&self, page: usize) -> bool {
        let (choices, lines) = (self.lesson.pages[page].choices(), &self.lesson.pages[page].lines);
        let is_retried = if choices.is_empty() {
            let mut repeated = self.checkpoints().filter(|it| it.is_repeated && it.page == page);
            repeated.any(|it| it.progress.next() == lines.len())
        } else {
            self.current.answers.get(page, true).is_settled(choices)
        };
        !is_retried && self.first_checkpoint(page).is_some()
    }

    fn first_checkpoint(&self, page: usize) -> Option<&Checkpoint> {
        self.checkpoints().find(|it| it.page == page && !it.is_repeated)
    }

    /// Returns the answer that the class or the learner is about to add to. A learner does not build on
    /// someone else's answer.
    fn answer_by(&self, is_by_class: bool) -> PageAnswer {
        let answer @ PageAnswer { page, is_repeated, .. } = self.answer();
        if answer.is_by_others && !is_by_class {
            return PageAnswer { page, is_repeated, ..PageAnswer::default() };
        }
        PageAnswer { is_by_others: is_by_class, ..answer }
    }

    pub(super) fn choose_answer(&mut self, choice: usize, is_by_class: bool) {
        if choice < self.choices().len() {
            let answer = self.answer_by(is_by_class);
            self.save_answer(if is_by_class {
                PageAnswer { marked: Some(choice), ..answer }
            } else {
                answer.with(choice)
            });
        }
    }

    /// Returns whether a prompt for `server` is one of the lesson's exercises.
    pub(super) fn asks_for(&self, server: ServerId) -> bool {
        self.seats().contains(server) && !self.is_closed && !self.is_on_detour()
    }

    pub(super) fn record_exercise(&mut self, is_correct: bool, is_by_class: bool) {
        self.save_answer(self.answer_by(is_by_class).with_exercise(is_correct));
    }

    /// Reveals the answer. Doing so counts as a step.
    pub(super) fn reveal_answer(&mut self, is_by_class: bool) {
        if self.has_open_question() {
            self.push(self.current.clone());
            self.save_answer(self.answer_by(is_by_class).shown());
        }
    }

    /// Repeats the question or the exercises on `page` and returns the cursor at which it was asked.
    pub(crate) fn repeat(&mut self, page: usize) -> Option<Cursor> {
        let answers = self.current.answers.clone();
        self.push(self.first_checkpoint(page)?.repeated(&self.lesson, answers));
        Some(self.current.cursor.clone())
    }

    /// Saves an answer. A repeated question runs no lines, so once it is settled, the lesson moves to
    /// where its page ended. The explanation describes that state.
    fn save_answer(&mut self, answer: PageAnswer) {
        Rc::make_mut(&mut self.current.answers).insert(answer);
        if self.repeats_choices() && !self.has_open_question() {
            self.current.skip_to_end_of_page(&self.trail);
        }
    }
}
