//! [`Attempt`]: the user's score in one lesson.
//!
//! Back and Undo reopen a question, but the user still knows its answer. The score is therefore kept
//! apart from the [`Reading`], and navigation never reverts it.

use std::rc::Rc;

use cluster::{Cluster, Command, Mode};
use lesson::{Answers, FROM_A_FILE, Lesson, Page, PageAnswer};
use script::{AppliedChange, Instruction, Runner};

use super::reading::{Reading, is_translation};
use super::records::{Completion, Record, Records};
use crate::seat::Seats;

/// The result of the first try at one page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Mark {
    /// The page has neither a question nor an exercise.
    Unscored,
    Untried,
    /// Everything was correct so far, but the page may have more exercises.
    Passing,
    Correct,
    /// The user made a mistake, skipped the question or saw the outcome before answering.
    Missed,
}

/// The first tries in a lesson, and the answers as the user left them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Attempt {
    lesson: Rc<Lesson>,
    /// The number of this attempt, as in [`Record::attempt`].
    number: u32,
    /// One mark per page.
    marks: Vec<Mark>,
    pub(super) answers: Rc<Answers>,
    /// Whether the user left the lesson at its end.
    pub(super) is_over: bool,
    /// Whether the user has been at the end with every question answered or skipped.
    was_completed: bool,
}

impl Attempt {
    /// Starts an attempt. The marks come from the `record` of an earlier visit or, if `reading` was
    /// restored, from its answers.
    pub(super) fn new(reading: &Reading, record: Option<&Record>) -> Self {
        if let Some(record) = record.filter(|record| is_from_earlier_attempt(reading, record)) {
            let answers = reading.current.answers.clone();
            return Self {
                number: record.attempt - 1,
                ..Self::from_answers(reading.lesson(), answers)
            };
        }
        let mut answers = Answers::clone(&reading.current.answers);
        let recorded = record.into_iter().flat_map(|it| it.answers.iter());
        recorded.filter(|it| it.graded != 0).for_each(|it| answers.insert(*it));
        let mut attempt = Self::from_answers(reading.lesson(), answers.into());
        attempt.number = record.map_or(0, |record| record.attempt);
        attempt.was_completed = record.is_some_and(Record::is_completed);
        if attempt.marks[reading.page()] == Mark::Correct {
            attempt.marks[reading.page()] = Mark::Passing;
        }
        attempt
    }

    /// Starts over, after the attempt in `record`.
    pub(super) fn following(reading: &Reading, record: Option<&Record>) -> Self {
        let number = record.map_or(0, |record| record.attempt.saturating_add(1));
        Self { number, ..Self::new(reading, None) }
    }

    /// Recreates the completed attempt that a restarted lesson's score comes from, if there is one.
    pub(super) fn earlier(lesson: &Rc<Lesson>, record: &Record) -> Option<Self> {
        let number =
            record.attempt.checked_sub(1).filter(|_| !record.earlier_answers.is_empty())?;
        Some(Self { number, ..Self::from_answers(lesson, record.earlier_answers.clone().into()) })
    }

    /// Returns whether another tab has completed this attempt or started a later one.
    pub(super) fn is_superseded_by(&self, record: &Record) -> bool {
        (record.attempt, record.is_completed()) > (self.number, self.was_completed)
    }

    /// Adopts the first tries that another tab has made in this attempt.
    pub(super) fn catch_up(&mut self, record: &Record) {
        if record.attempt != self.number {
            return;
        }
        for (nth, (mark, page)) in self.marks.iter_mut().zip(&self.lesson.pages).enumerate() {
            match (*mark, record.answers.get(nth, false).is_flawless(page.choices())) {
                (Mark::Untried, Some(true)) => *mark = Mark::Correct,
                (Mark::Untried | Mark::Passing, Some(false)) => *mark = Mark::Missed,
                _ => {}
            }
        }
    }

    fn from_answers(lesson: &Rc<Lesson>, answers: Rc<Answers>) -> Self {
        let exercises = pages_with_exercises(lesson);
        let mark = |(nth, page): (usize, &Page)| {
            if page.choices().is_empty() && !exercises.contains(&nth) {
                return Mark::Unscored;
            }
            match answers.get(nth, false).is_flawless(page.choices()) {
                Some(true) => Mark::Correct,
                Some(false) => Mark::Missed,
                None => Mark::Untried,
            }
        };
        let marks = lesson.pages.iter().enumerate().map(mark).collect();
        Self {
            lesson: lesson.clone(),
            number: 0,
            marks,
            answers,
            is_over: false,
            was_completed: false,
        }
    }

    /// Returns whether this is an attempt at `lesson`, in any language. All custom lessons have the
    /// same ID, so they are compared in full.
    pub(super) fn is_at(&self, lesson: &Rc<Lesson>) -> bool {
        self.lesson == *lesson
            || (lesson.slug != FROM_A_FILE && is_translation(&self.lesson, lesson))
    }

    pub(super) fn has_slug(&self, slug: &str) -> bool {
        self.lesson.slug == slug
    }

    /// Marks the page on screen. `has_moved_on` means that the cluster on screen is past the state
    /// in which the page opened.
    pub(super) fn observe(&mut self, reading: &Reading, has_moved_on: bool) {
        self.answers.clone_from(&reading.current.answers);
        self.is_over = reading.is_over();
        if reading.is_repeated() {
            return;
        }
        let mark = &mut self.marks[reading.page()];
        if *mark == Mark::Untried {
            *mark = first_mark(reading, has_moved_on);
        }
        if *mark == Mark::Passing && reading.is_explained() {
            *mark = Mark::Correct;
        }
        self.was_completed |= self.is_over && !self.marks.contains(&Mark::Untried);
    }

    /// Returns what a later visit needs to continue this attempt at `page`.
    pub(super) fn record(&self, page: usize) -> Record {
        let mut answers = self.answers.up_to(usize::MAX);
        self.save_into(&mut answers);
        let completion =
            if self.was_completed { Completion::Completed } else { Completion::Started };
        let (slug, attempt) = (self.lesson.slug.clone(), self.number);
        Record { slug, attempt, page, completion, answers, ..Record::default() }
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

    /// Returns the number of pages that were correct on the first try, and the number of pages that
    /// have a question or an exercise.
    pub(super) fn first_tries(&self) -> (usize, usize) {
        let count = |wanted: &[Mark]| self.marks.iter().filter(|it| wanted.contains(it)).count();
        (count(&[Mark::Passing, Mark::Correct]), self.marks.len() - count(&[Mark::Unscored]))
    }

    pub(super) fn is_untried(&self, page: usize) -> bool {
        self.marks[page] == Mark::Untried
    }

    pub(super) fn is_missed(&self, page: usize) -> bool {
        self.marks[page] == Mark::Missed
    }

    /// Adds the marks that `answers` does not imply, so that [`Self::new`] restores them. The storage
    /// format has no field for a mark, so it is saved as the result of an exercise.
    pub(super) fn save_into(&self, answers: &mut Answers) {
        for (nth, (mark, page)) in self.marks.iter().zip(&self.lesson.pages).enumerate() {
            let is_correct = match mark {
                Mark::Unscored | Mark::Untried => continue,
                Mark::Passing | Mark::Correct => true,
                Mark::Missed => false,
            };
            let answer = answers.get(nth, false);
            if answer.is_flawless(page.choices()) != Some(is_correct) {
                // A mistake after a correct first try does not count.
                let graded = if is_correct { 0 } else { answer.graded };
                answers.insert(PageAnswer { graded, ..answer }.with_exercise(is_correct));
            }
        }
    }
}

impl Records {
    /// Returns how many pages of a lesson were correct on the first try, and how many are scored.
    /// Returns `None` if no try is recorded.
    #[must_use]
    pub fn first_tries(&self, lesson: &Rc<Lesson>) -> Option<(usize, usize)> {
        let answers = self.get(&lesson.slug)?.scored_answers();
        let attempt = Attempt::from_answers(lesson, answers.clone().into());
        let is_tried = |it: &Mark| matches!(it, Mark::Correct | Mark::Missed);
        attempt.marks.iter().any(is_tried).then(|| attempt.first_tries())
    }
}

/// Returns whether a restored `reading` belongs to an attempt before the unfinished one in `record`,
/// which another tab has started. The record would otherwise have all of its answers.
fn is_from_earlier_attempt(reading: &Reading, record: &Record) -> bool {
    let is_unknown = |answer: &PageAnswer| {
        answer.graded != 0 && record.answers.get(answer.page, false).graded == 0
    };
    record.attempt > 0 && !record.is_completed() && reading.current.answers.iter().any(is_unknown)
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
