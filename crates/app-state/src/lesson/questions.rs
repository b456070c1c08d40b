//! The questions of pages: what the reader chooses, and what was missed, once more at the end.

use std::rc::Rc;

use lesson::{Answers, PageAnswer, PageChoice};
use raft::ServerSet;

use super::{AppState, Checkpoint, Reading};
use crate::travel::RunPosition;

impl Reading {
    /// The answers to choose from on the page; empty where it asks no such question.
    #[must_use]
    pub fn choices(&self) -> &[PageChoice] {
        self.lesson.pages[self.at.page].choices()
    }

    /// The reader's answer to the question of the page.
    #[must_use]
    pub fn answer(&self) -> PageAnswer {
        self.at.answers.to(self.at.page, self.at.is_repeated)
    }

    /// The reader's answers in the lesson so far.
    pub(crate) fn answers(&self) -> &Rc<Answers> {
        &self.at.answers
    }

    /// Whether the page has asked a question, and neither was a right answer found nor shown.
    #[must_use]
    pub fn has_open_question(&self) -> bool {
        let choices = self.choices();
        !choices.is_empty() && !self.answer().is_settled(choices)
    }

    /// Whether the page is there once more, because its question was missed.
    #[must_use]
    pub fn is_repeated(&self) -> bool {
        self.at.is_repeated
    }

    /// How many questions were answered right at the first try, of those that were answered.
    #[must_use]
    pub fn first_tries(&self) -> (usize, usize) {
        let answered = || self.first_answers().filter(|answer| answer.judged != 0);
        (answered().filter(|answer| !self.is_missed(answer)).count(), answered().count())
    }

    fn first_answers(&self) -> impl Iterator<Item = &PageAnswer> {
        self.at.answers.iter().filter(|answer| !answer.is_repeated)
    }

    fn is_missed(&self, answer: &PageAnswer) -> bool {
        self.lesson.pages.get(answer.page).is_some_and(|page| answer.is_missed(page.choices()))
    }

    /// The page whose question was missed and has not been asked again, as it was when it opened.
    fn next_missed(&self) -> Option<&Checkpoint> {
        let is_left = |answer: &&PageAnswer| {
            let again = self.at.answers.to(answer.page, true);
            self.is_missed(answer) && !again.is_settled(self.lesson.pages[answer.page].choices())
        };
        let first = self.first_answers().filter(is_left).map(|answer| answer.page).min()?;
        let mut places = self.trail.iter().chain([&self.at]);
        places.find(|place| place.page == first && !place.is_repeated)
    }

    /// Whether something comes once more, when all pages have been read.
    pub(super) fn has_missed(&self) -> bool {
        self.next_missed().is_some()
    }
}

impl AppState {
    /// Whether a room reads the lesson: with a presenter, or by a plan. It talks about an answer before it is
    /// told what is right.
    #[must_use]
    pub fn is_for_a_room(&self) -> bool {
        self.is_presented || self.plan_progress().is_some()
    }

    /// Whether the answer to the question of the page is shown before anything else leads on. Whoever reads alone
    /// may pass it, but not once more.
    pub(super) fn reveals_first(&self) -> bool {
        let is_due =
            |it: &Reading| it.has_open_question() && (it.at.is_repeated || self.is_for_a_room());
        self.reading().is_some_and(is_due)
    }

    /// The reader chooses an answer to the question of the page. In a room it is only marked, and judged when
    /// the answer is shown.
    pub(super) fn choose_on_page(&mut self, nth: usize) {
        let is_open = |it: &&Reading| it.has_open_question() && nth < it.choices().len();
        let Some(answer) = self.reading().filter(is_open).map(Reading::answer) else {
            return;
        };
        self.keep_answer(match self.is_for_a_room() {
            true => PageAnswer { marked: Some(nth), ..answer },
            false => answer.with(nth),
        });
    }

    fn keep_answer(&mut self, answer: PageAnswer) {
        self.change_reading(|reading| Rc::make_mut(&mut reading.at.answers).keep(answer));
    }

    /// The answer to the question of the page is shown, as a step of the lesson.
    pub(crate) fn show_answer_on_page(&mut self) {
        let Some(answer) = self.reading().filter(|it| it.has_open_question()).map(Reading::answer)
        else {
            return;
        };
        self.change_reading(|reading| Rc::make_mut(&mut reading.trail).push(reading.at.clone()));
        self.keep_answer(answer.shown());
    }

    /// Where the pages ended, while a question is asked once more at its own table.
    pub(crate) fn end_of_pages(&self) -> Option<&RunPosition> {
        let reading = self.reading().filter(|it| it.at.is_repeated && !it.shut)?;
        let end = reading.trail.iter().rfind(|turn| !turn.is_repeated)?;
        let is_kept = self.history.get(end.position.branch).is_some();
        (is_kept && !self.is_off_the_path()).then_some(&end.position)
    }

    /// The next question that was missed is asked once more, at its table.
    pub(super) fn repeat_missed(&mut self) {
        let Some(missed) = self.reading().and_then(Reading::next_missed).cloned() else {
            return;
        };
        self.stop();
        let position = missed.position.clone();
        self.change_reading(|reading| {
            let (answers, seats) = (reading.at.answers.clone(), ServerSet::default());
            let at = Checkpoint { answers, seats, verdict: None, is_repeated: true, ..missed };
            let before = std::mem::replace(&mut reading.at, at);
            Rc::make_mut(&mut reading.trail).push(before);
        });
        self.ask_seats(ServerSet::default());
        self.return_to(&position);
        self.selected_note = None;
        self.select_mentioned_server();
    }
}
