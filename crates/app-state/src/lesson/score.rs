//! [`Score`]: this tab's attempt at one lesson.
//!
//! Back and Undo reopen a question, but the user still knows its answer. The score is therefore kept
//! apart from the [`Reading`], and navigation never reverts it.

use std::rc::Rc;

use lesson::{Answers, Lesson, PageAnswer};

use super::marks::{Mark, ScoredPages, first_tries};
use super::reading::{Reading, is_translation};
use super::record::{FirstTry, Record};
use crate::attempts::AttemptId;

/// The first tries in a lesson, and the answers as the user left them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Score {
    pub(super) pages: Rc<ScoredPages>,
    /// The ID of the attempt, which may not have been saved yet. A class's attempt has none.
    pub(super) id: Option<AttemptId>,
    /// One mark per page.
    marks: Vec<Mark>,
    pub(super) answers: Rc<Answers>,
    /// Whether the user left the lesson at its end, rather than at a question on its last page.
    pub(super) is_over: bool,
    /// Whether the user has been at the end with every question answered or skipped.
    pub(super) was_completed: bool,
}

impl Score {
    /// Begins an attempt, or continues the one in `record`.
    pub(super) fn new(
        pages: Rc<ScoredPages>,
        id: Option<AttemptId>,
        record: Option<&Record>,
    ) -> Self {
        let (marks, answers) = (pages.marks_in(record), Rc::default());
        let was_completed = record.is_some_and(|record| pages.is_finished_in(record));
        Self { pages, id, marks, answers, is_over: false, was_completed }
    }

    /// Adopts the first tries in a reading that was restored.
    pub(super) fn restore(&mut self, reading: &Reading) {
        for page in 0..self.marks.len() {
            let graded = self
                .counted(reading.current.answers.get(page, false))
                .map_or(0, |answer| answer.graded);
            self.marks[page] = match (self.marks[page], self.pages.mark(page, graded)) {
                (Mark::Untried, Mark::Correct) if page == reading.page() => Mark::Passing,
                (Mark::Untried, restored) => restored,
                (recorded, _) => recorded,
            };
        }
    }

    /// Returns an answer, unless this is the learner's own attempt and someone else gave it.
    fn counted(&self, answer: PageAnswer) -> Option<PageAnswer> {
        (self.id.is_none() || !answer.is_by_others).then_some(answer)
    }

    /// Adopts the first tries that another tab has made in this attempt.
    pub(super) fn catch_up(&mut self, record: &Record) {
        for (mark, recorded) in self.marks.iter_mut().zip(self.pages.marks_in(Some(record))) {
            if *mark == Mark::Untried || (*mark == Mark::Passing && recorded == Mark::Missed) {
                *mark = recorded;
            }
        }
    }

    /// Returns whether this is an attempt at `lesson`, in any language. All custom lessons have the
    /// same slug, so they are compared in full.
    pub(super) fn is_at(&self, lesson: &Rc<Lesson>) -> bool {
        let own = &self.pages.lesson;
        own == lesson || (!lesson.is_custom() && is_translation(own, lesson))
    }

    /// Marks the page on screen. `has_moved_on` means that the cluster on screen is past the state
    /// in which the page opened.
    pub(super) fn observe(&mut self, reading: &Reading, has_moved_on: bool) {
        self.answers.clone_from(&reading.current.answers);
        self.is_over = reading.is_over() && (reading.is_repeated() || !reading.has_open_question());
        if reading.is_repeated() {
            return;
        }
        let is_counted = self.counted(reading.answer()).is_some();
        let mark = &mut self.marks[reading.page()];
        if *mark == Mark::Untried && is_counted {
            *mark = first_mark(reading, has_moved_on);
        }
        if *mark == Mark::Passing && reading.is_explained() {
            *mark = Mark::Correct;
        }
        self.was_completed |= reading.is_over() && !self.marks.contains(&Mark::Untried);
    }

    /// Returns what to add to `known`, the attempt's record, while `page` is on screen.
    pub(super) fn record(&self, id: AttemptId, page: usize, known: Option<&Record>) -> Record {
        let recorded = self.pages.marks_in(known);
        let first_try = |nth: usize| {
            let (answer, is_implied) = self.first_try(nth)?;
            let (mark, PageAnswer { graded, is_shown, .. }) = (self.marks[nth], answer);
            let is_recorded = recorded[nth] == mark || recorded[nth] == Mark::Retried;
            let (page, is_final) = (self.pages.ids[nth], mark == Mark::Correct);
            (is_implied || !is_recorded).then_some(FirstTry {
                page,
                graded,
                is_shown,
                is_final,
                is_retried: false,
            })
        };
        let mut tries: Vec<_> = (0..self.marks.len()).filter_map(first_try).collect();
        if !known.is_some_and(|record| self.pages.is_finished_in(record)) {
            let version = self.pages.version().filter(|_| !tries.is_empty());
            tries.extend(version.map(|page| FirstTry { page, ..FirstTry::default() }));
            // An attempt begins at the first page, but is saved only once the user has moved on.
            let seen = [page].into_iter().chain(known.is_none().then_some(0));
            tries.extend(
                seen.map(|nth| FirstTry { page: self.pages.ids[nth], ..FirstTry::default() }),
            );
        }
        Record::new(id, self.was_completed, &tries)
    }

    /// Returns what to add to the record if the user has just repeated a missed page without a mistake.
    pub(super) fn retry(&self, reading: &Reading) -> Option<Record> {
        let (answer, page) = (self.counted(reading.answer())?, self.pages.ids[reading.page()]);
        let is_correct =
            answer.is_flawless(reading.choices()) == Some(true) && reading.is_explained();
        let retried = FirstTry { page, is_retried: true, ..FirstTry::default() };
        let is_retried = reading.is_repeated() && is_correct && self.is_missed(reading.page());
        Some(Record::new(self.id.filter(|_| is_retried)?, false, &[retried]))
    }

    /// Records that the user skipped a page's question without answering it.
    pub(super) fn skip_question(&mut self, page: usize) {
        if self.marks[page] == Mark::Untried {
            self.marks[page] = Mark::Missed;
        }
    }

    /// Records that the user got one of a page's exercises wrong, or had its answer revealed.
    pub(super) fn fail_exercise(&mut self, page: usize) {
        if matches!(self.marks[page], Mark::Untried | Mark::Passing) {
            self.marks[page] = Mark::Missed;
        }
    }

    pub(super) fn first_tries(&self) -> (usize, usize) {
        first_tries(&self.marks)
    }

    pub(super) fn has_tries(&self) -> bool {
        self.marks.iter().any(|mark| !matches!(mark, Mark::Unscored | Mark::Untried))
    }

    pub(super) fn is_untried(&self, page: usize) -> bool {
        self.marks[page] == Mark::Untried
    }

    pub(super) fn is_missed(&self, page: usize) -> bool {
        self.marks[page] == Mark::Missed
    }

    /// Returns whether a missed page had been repeated correctly before this tab took up the attempt.
    pub(super) fn was_retried(&self, page: usize) -> bool {
        self.marks[page] == Mark::Retried
    }

    /// Returns an answer that yields a page's mark, and whether it is the answer as the user left it. The
    /// stored formats have no field for a mark, so any other one becomes the result of an exercise.
    fn first_try(&self, page: usize) -> Option<(PageAnswer, bool)> {
        let is_correct = match self.marks[page] {
            Mark::Unscored | Mark::Untried => return None,
            Mark::Passing | Mark::Correct => true,
            Mark::Missed | Mark::Retried => false,
        };
        let empty = PageAnswer { page, ..PageAnswer::default() };
        let answer = self.counted(self.answers.get(page, false)).unwrap_or(empty);
        if answer.is_flawless(self.pages.lesson.pages[page].choices()) == Some(is_correct) {
            return Some((answer, true));
        }
        // A mistake after a correct first try does not count.
        let graded = if is_correct { 0 } else { answer.graded };
        let is_by_others = self.id.is_none();
        Some((PageAnswer { graded, is_by_others, ..answer }.with_exercise(is_correct), false))
    }

    /// Adds the marks that `answers` does not imply, so that [`Self::restore`] finds them.
    pub(super) fn save_into(&self, answers: &mut Answers) {
        for page in 0..self.marks.len() {
            if let Some((answer, false)) = self.first_try(page)
                && self.counted(answers.get(page, false)).is_some()
            {
                answers.insert(answer);
            }
        }
    }
}

/// Returns the mark for the page on screen, given that it has none yet.
fn first_mark(reading: &Reading, has_moved_on: bool) -> Mark {
    let answer = reading.answer();
    let choices = reading.choices();
    // A choice that awaits grading was made before the outcome appeared, so it counts.
    let graded = if has_moved_on { answer.shown() } else { answer };
    let has_correct_choice = PageAnswer { is_shown: false, ..graded }.is_settled(choices);
    match graded.is_flawless(choices) {
        Some(false) => Mark::Missed,
        Some(true) if choices.is_empty() || has_correct_choice => Mark::Passing,
        _ if reading.is_explained() || (graded.is_shown && !choices.is_empty()) => Mark::Missed,
        _ => Mark::Untried,
    }
}
