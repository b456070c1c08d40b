//! Grades a stored attempt against the lesson as it is now. Answers to pages that it lacks do not count.

use std::rc::Rc;

use cluster::{Cluster, Command, Mode};
use lesson::{Answers, Lesson, PageAnswer};
use script::{AppliedChange, Instruction, Runner};

use super::record::{FirstTry, Record};
use crate::attempts::AttemptId;
use crate::seat::Seats;

/// The result of the first try at one page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Mark {
    /// The page has neither a question nor an exercise.
    Unscored,
    Untried,
    /// Everything was correct so far, but the page may have more exercises.
    Passing,
    Correct,
    /// The user made a mistake, skipped the question or saw the outcome before answering.
    Missed,
    /// The user missed the page, and has since repeated it without a mistake.
    Retried,
}

/// The result of one attempt at a lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LessonResult {
    /// The attempt.
    pub id: AttemptId,
    /// The number of pages that were correct on the first try.
    pub correct: usize,
    /// The number of pages that have a question or an exercise.
    pub count: usize,
    /// The number of missed pages that the learner has yet to repeat correctly.
    pub to_retry: usize,
    /// Whether the attempt is finished.
    pub is_finished: bool,
}

/// A lesson, with the ID of each page and whether it has a question or an exercise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ScoredPages {
    pub(super) lesson: Rc<Lesson>,
    pub(super) lesson_id: String,
    pub(super) ids: Vec<u64>,
    with_exercises: Vec<usize>,
}

impl ScoredPages {
    pub(super) fn of(lesson: &Rc<Lesson>) -> Self {
        let (lesson_id, ids) = (lesson.progress_id(), lesson.page_ids());
        Self {
            lesson: lesson.clone(),
            lesson_id,
            ids,
            with_exercises: pages_with_exercises(lesson),
        }
    }

    /// Returns whether a record is an attempt at this lesson. Two custom lessons may share a title and some pages,
    /// so it must have one of the questions, or else no page of another lesson.
    pub(super) fn is_subject_of(&self, record: &Record) -> bool {
        let has_page = |page: &usize| record.answer(self.ids[*page]).is_some();
        let is_scored = |page: &usize| self.mark(*page, 0) != Mark::Unscored;
        let shared: Vec<usize> = (0..self.ids.len()).filter(has_page).collect();
        let has_no_question = !(0..self.ids.len()).any(|page| is_scored(&page));
        !self.lesson.is_custom()
            || shared.len() == record.answers().len()
            || shared.iter().any(|page| has_no_question || is_scored(page))
    }

    /// Returns the ID of an entry that records in which version of a custom lesson the learner has answered.
    pub(super) fn version(&self) -> Option<u64> {
        let scored = (0..self.ids.len()).filter(|page| self.mark(*page, 0) != Mark::Unscored);
        self.lesson
            .is_custom()
            .then(|| scored.fold(1, |sum: u64, page| sum.wrapping_add(self.ids[page])))
    }

    /// Returns a record's first tries, with the pages' current indexes.
    pub(super) fn answers_in(&self, record: &Record) -> Answers {
        let answer = |(page, id): (usize, &u64)| {
            let FirstTry { graded, is_shown, .. } = *record.answer(*id)?;
            (graded != 0 || is_shown).then(|| PageAnswer {
                page,
                graded,
                is_shown,
                ..PageAnswer::default()
            })
        };
        Answers::from_stored(self.ids.iter().enumerate().filter_map(answer).collect())
    }

    /// Returns the mark of a page whose first try has the `graded` bits of a [`PageAnswer`].
    pub(super) fn mark(&self, page: usize, graded: u8) -> Mark {
        let choices = self.lesson.pages[page].choices();
        if choices.is_empty() && !self.with_exercises.contains(&page) {
            return Mark::Unscored;
        }
        match (PageAnswer { graded, ..PageAnswer::default() }).is_flawless(choices) {
            Some(true) => Mark::Correct,
            Some(false) => Mark::Missed,
            None => Mark::Untried,
        }
    }

    /// Returns the mark of each page.
    pub(super) fn marks_in(&self, record: Option<&Record>) -> Vec<Mark> {
        let mark = |(page, id): (usize, &u64)| {
            let first_try =
                record.and_then(|record| record.answer(*id)).copied().unwrap_or_default();
            match self.mark(page, first_try.graded) {
                Mark::Missed if first_try.is_retried => Mark::Retried,
                Mark::Correct if !first_try.is_final => Mark::Passing,
                mark => mark,
            }
        };
        self.ids.iter().enumerate().map(mark).collect()
    }

    /// Returns whether a record has finished the lesson. A question that its author has added since reopens
    /// a custom lesson.
    pub(super) fn is_finished_in(&self, record: &Record) -> bool {
        record.is_finished
            && !(self.lesson.is_custom() && self.marks_in(Some(record)).contains(&Mark::Untried))
    }

    /// Returns the page at which a record continues: the furthest one seen, but none beyond an untried
    /// question. A finished lesson starts over.
    pub(super) fn place_in(&self, record: &Record) -> usize {
        let untried = self.marks_in(Some(record)).iter().position(|mark| *mark == Mark::Untried);
        let end = untried.map_or(self.ids.len(), |page| page + 1);
        let seen = self.ids[..end].iter().rposition(|id| record.answer(*id).is_some());
        seen.filter(|_| !self.is_finished_in(record)).unwrap_or(0)
    }

    /// Returns a record's result, or `None` if it has no try at these pages.
    pub(super) fn result_of(&self, record: &Record) -> Option<LessonResult> {
        let marks = self.marks_in(Some(record));
        let (correct, count) = first_tries(&marks);
        let pages_with = |wanted: Mark| marks.iter().filter(|mark| **mark == wanted).count();
        let (to_retry, is_finished) = (pages_with(Mark::Missed), self.is_finished_in(record));
        let result = LessonResult { id: record.id, correct, count, to_retry, is_finished };
        (pages_with(Mark::Untried) < count).then_some(result)
    }
}

/// Returns the number of pages that were correct on the first try, and the number of scored pages.
pub(super) fn first_tries(marks: &[Mark]) -> (usize, usize) {
    let count = |wanted: &[Mark]| marks.iter().filter(|mark| wanted.contains(mark)).count();
    (count(&[Mark::Passing, Mark::Correct]), marks.len() - count(&[Mark::Unscored]))
}

/// Returns the pages on which the lesson prompts the user for a server that the user plays.
fn pages_with_exercises(lesson: &Lesson) -> Vec<usize> {
    let mut found = Vec::new();
    if !lesson.lines().any(|line| matches!(line.command.with_any_leader(), Instruction::Ask(_))) {
        return found;
    }
    let mut runner = Runner::new();
    let mut seats = Seats::default();
    for (nth, page) in lesson.pages.iter().enumerate() {
        let setup_len = page.setup_len();
        for (index, line) in page.lines.iter().enumerate() {
            let may_prompt = index >= setup_len && !seats.taken().is_empty();
            let before = may_prompt.then(|| Rc::new(runner.cluster().clone()));
            runner.record();
            if runner.run_line(line, &mut Vec::new()).is_err() {
                return found;
            }
            if before.is_some_and(|before| prompts(&seats, before, &runner.take_record())) {
                found.push(nth);
            }
            if let Instruction::Ask(servers) = line.command.resolved(runner.cluster()) {
                seats.set_taken(*servers);
            }
        }
    }
    found
}

/// Returns whether applying `changes` to `cluster` opens a prompt.
fn prompts(seats: &Seats, mut cluster: Rc<Cluster>, changes: &[AppliedChange]) -> bool {
    for change in changes {
        let AppliedChange::Command(command) = change else { break };
        let is_automatic = *command == Command::Step && cluster.mode() == Mode::Flow;
        if seats.turn_before(&cluster, command, is_automatic).is_some() {
            return true;
        }
        if Rc::make_mut(&mut cluster).apply(command, &mut Vec::new()).is_err() {
            break;
        }
    }
    false
}
