//! The multiple-choice questions on a lesson's pages. A question that the user gets wrong is
//! *missed*, and is asked again after the last page.

use std::rc::Rc;

use lesson::{PageAnswer, PageChoice};
use raft::{ServerId, ServerSet};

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

    /// Returns whether the page is shown a second time because its question was missed.
    #[must_use]
    pub fn is_repeated(&self) -> bool {
        self.current.is_repeated
    }

    /// Returns how many pages were answered correctly on the first try, and how many were answered
    /// in total. A page counts if it has a question or an exercise in which the user plays a server.
    #[must_use]
    pub fn first_tries(&self) -> (usize, usize) {
        let result =
            |answer: &PageAnswer| answer.is_flawless(self.lesson.pages.get(answer.page)?.choices());
        let results = || self.first_answers().filter_map(result);
        (results().filter(|&is_flawless| is_flawless).count(), results().count())
    }

    fn first_answers(&self) -> impl Iterator<Item = &PageAnswer> {
        self.current.answers.iter().filter(|answer| !answer.is_repeated)
    }

    fn has_wrong_choice(&self, answer: &PageAnswer) -> bool {
        self.lesson.pages.get(answer.page).is_some_and(|page| answer.is_missed(page.choices()))
    }

    /// Returns the first checkpoint on the earliest page whose question still has to be repeated. A
    /// missed question is repeated until it is answered correctly or its answer is revealed.
    fn next_missed_question(&self) -> Option<&Checkpoint> {
        let is_pending = |answer: &&PageAnswer| {
            let second_try = self.current.answers.get(answer.page, true);
            self.has_wrong_choice(answer)
                && !second_try.is_settled(self.lesson.pages[answer.page].choices())
        };
        let first = self.first_answers().filter(is_pending).map(|answer| answer.page).min()?;
        self.checkpoints().find(|it| it.page == first && !it.is_repeated)
    }

    /// Returns whether a question will be repeated after the last page.
    pub(crate) fn has_missed_questions(&self) -> bool {
        self.next_missed_question().is_some()
    }

    /// Returns the cursor at the end of the last page, where the review of missed questions began.
    /// Returns `None` if no review is in progress.
    pub(crate) fn cursor_before_review(&self) -> Option<&Cursor> {
        let end = self.trail.iter().rfind(|it| !it.is_repeated)?;
        (self.current.is_repeated && !self.is_closed).then_some(&end.cursor)
    }

    pub(super) fn choose_answer(&mut self, choice: usize, defers_grading: bool) {
        if choice < self.choices().len() {
            let answer = self.answer();
            self.save_answer(if defers_grading {
                PageAnswer { marked: Some(choice), ..answer }
            } else {
                answer.with(choice)
            });
        }
    }

    /// Scores the user's answers for `server`, provided that the lesson asked for them.
    pub(crate) fn record_exercise(&mut self, server: ServerId, is_correct: bool) {
        if self.seats().contains(server) && !self.is_closed && !self.is_on_detour() {
            self.save_answer(self.answer().with_exercise(is_correct));
        }
    }

    /// Reveals the answer. Doing so counts as a step.
    pub(super) fn reveal_answer(&mut self) {
        if self.has_open_question() {
            self.push(self.current.clone());
            self.save_answer(self.answer().shown());
        }
    }

    /// Moves to the next missed question and returns the cursor for its page.
    pub(crate) fn repeat_missed(&mut self) -> Option<Cursor> {
        let missed = self.next_missed_question()?.clone();
        let (answers, seats) = (self.current.answers.clone(), ServerSet::default());
        self.push(Checkpoint { answers, seats, verdict: None, is_repeated: true, ..missed });
        Some(self.current.cursor.clone())
    }

    fn save_answer(&mut self, answer: PageAnswer) {
        Rc::make_mut(&mut self.current.answers).insert(answer);
    }
}
