//! [`Records`]: the learner's attempts at all lessons, and what follows from them.
//!
//! Records only grow, so several tabs or devices can exchange them in any order.

use std::rc::Rc;

use lesson::{CompletedLessons, Lesson};

use super::marks::{LessonResult, ScoredPages};
use super::record::{self, FirstTry, Record};
use crate::attempts::{Attempt, AttemptId, Attempts, Device};

/// The attempts at each lesson, ordered by [`Lesson::progress_id`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Records(Vec<(String, Attempts<FirstTry>)>);

impl Records {
    /// Parses the stored text, in which a line has an attempt and its lesson. A damaged line loses only its
    /// own attempt.
    #[must_use]
    pub fn from_text(text: &str) -> Self {
        let mut records = Self::default();
        for (nth, line) in (0..).zip(text.lines()) {
            let current = Attempt::from_line(line).map(|(record, lesson)| (lesson, vec![record]));
            if let Some((lesson, attempts)) =
                current.or_else(|| record::from_earlier_release(nth, line))
            {
                attempts.iter().for_each(|record| records.merge(lesson, record));
            }
        }
        records
    }

    /// Serializes the records for [`Self::from_text`].
    #[must_use]
    pub fn to_text(&self) -> String {
        self.iter().map(|(lesson, record)| format!("{} {lesson}\n", record.to_line())).collect()
    }

    /// Adds the progress of another tab or device.
    #[must_use]
    pub fn merged(mut self, other: &Self) -> Self {
        other.iter().for_each(|(lesson, record)| self.merge(lesson, record));
        self
    }

    fn iter(&self) -> impl Iterator<Item = (&str, &Record)> {
        self.0
            .iter()
            .flat_map(|(lesson, attempts)| attempts.all().iter().map(|record| (&**lesson, record)))
    }

    fn position(&self, lesson: &str) -> Result<usize, usize> {
        self.0.binary_search_by(|(known, _)| known.as_str().cmp(lesson))
    }

    pub(super) fn at(&self, lesson: &str) -> &Attempts<FirstTry> {
        static NONE: Attempts<FirstTry> = Attempts::new();
        self.position(lesson).map_or(&NONE, |index| &self.0[index].1)
    }

    pub(super) fn merge(&mut self, lesson: &str, record: &Record) {
        let index = self.position(lesson).unwrap_or_else(|index| {
            self.0.insert(index, (lesson.to_owned(), Attempts::new()));
            index
        });
        self.0[index].1.merge(record);
    }

    /// Returns a time that is later than every change so far.
    pub(super) fn time_after_changes(&self, device: Device) -> u64 {
        self.iter()
            .fold(device.now_ms, |time, (_, record)| time.max(record.time_ms.saturating_add(1)))
    }

    /// Records a completion that has no answers, such as one in front of a class. The learner's own
    /// place and answers stay as they are.
    pub fn mark_completed(&mut self, slug: &str) {
        if !self.has_completed(slug) {
            self.merge(slug, &record::completion(self.time_after_changes(Device::default())));
        }
    }

    /// Returns the learner's attempts at a lesson, the latest first.
    fn attempts_about(&self, pages: &ScoredPages) -> Vec<&Record> {
        let mut attempts = self.at(&pages.lesson_id).distinct();
        attempts.retain(|record| record.id != AttemptId::default() && pages.is_subject_of(record));
        attempts
    }

    /// Returns the attempts that a lesson may continue, starting with the one that it does. Merely opening or
    /// paging through a lesson does not displace an attempt.
    pub(super) fn attempts_at(&self, pages: &ScoredPages) -> Vec<&Record> {
        let mut attempts = self.attempts_about(pages);
        // An attempt at other questions is continued only if the learner has never answered these.
        let is_of_version =
            |record: &Record| pages.version().is_some_and(|id| record.answer(id).is_some());
        if attempts.iter().any(|record| is_of_version(record)) {
            attempts.retain(|record| {
                is_of_version(record)
                    || pages.is_finished_in(record)
                    || pages.result_of(record).is_none()
            });
        }
        let latest = attempts.iter().position(|record| has_progress(record));
        let mut unfinished = attempts.iter().take_while(|record| !pages.is_finished_in(record));
        let answered = unfinished.position(|record| pages.result_of(record).is_some());
        attempts.drain(..answered.or(latest).unwrap_or(0));
        attempts
    }

    /// Returns the attempt that a lesson's score comes from: the latest finished one, or else the latest.
    pub(super) fn scored_attempt(&self, pages: &ScoredPages) -> Option<&Record> {
        let attempts = self.attempts_at(pages);
        let is_scored =
            |record: &&&Record| pages.is_finished_in(record) && pages.result_of(record).is_some();
        attempts.iter().find(is_scored).or(attempts.first()).copied()
    }

    /// Returns the result of each attempt in which the learner has tried a page, starting with the score.
    #[must_use]
    pub fn results(&self, lesson: &Rc<Lesson>) -> Vec<LessonResult> {
        self.pages_of(lesson).map_or_default(|pages| self.results_in(&pages))
    }

    pub(super) fn results_in(&self, pages: &ScoredPages) -> Vec<LessonResult> {
        let scored = self.scored_attempt(pages);
        let others =
            self.attempts_about(pages).into_iter().filter(|record| Some(*record) != scored);
        scored.into_iter().chain(others).filter_map(|record| pages.result_of(record)).collect()
    }

    /// Returns the scored pages of a lesson, unless it has no attempt. Finding them may run its script.
    fn pages_of(&self, lesson: &Rc<Lesson>) -> Option<ScoredPages> {
        self.position(&lesson.progress_id()).ok().map(|_| ScoredPages::of(lesson))
    }

    /// Returns the page at which a lesson continues. A finished lesson starts over.
    #[must_use]
    pub fn page_in(&self, lesson: &Rc<Lesson>) -> usize {
        let may_continue = lesson.is_custom() || self.is_in_progress(&lesson.slug);
        let Some(pages) = may_continue.then(|| self.pages_of(lesson)).flatten() else { return 0 };
        self.attempts_at(&pages).first().map_or(0, |record| pages.place_in(record))
    }
}

// The course.
impl Records {
    /// Returns whether the learner has been through all of these lessons, even if they have since
    /// restarted one. A story may have been skipped.
    #[must_use]
    pub fn has_finished(&self, lessons: &[Rc<Lesson>]) -> bool {
        lessons.iter().all(|lesson| self.has_completed(&lesson.slug) || self.has_skipped(lesson))
    }

    fn has_skipped(&self, lesson: &Lesson) -> bool {
        lesson.is_story && self.position(&lesson.slug).is_ok()
    }

    /// Returns whether any attempt has finished a lesson.
    pub(super) fn has_completed(&self, slug: &str) -> bool {
        self.at(slug).all().iter().any(|record| record.is_finished)
    }

    /// Returns the learner's own latest attempt at a lesson.
    fn latest(&self, slug: &str) -> Option<&Record> {
        let own = self.at(slug).all().iter().filter(|record| record.id != AttemptId::default());
        own.max_by_key(|record| (has_progress(record), record.recency()))
    }

    fn is_in_progress(&self, slug: &str) -> bool {
        self.latest(slug).is_some_and(|record| !record.is_finished)
    }

    /// Returns the lessons that any attempt has finished, in the order in which they were finished.
    #[must_use]
    pub fn completed(&self) -> CompletedLessons {
        let is_of_course = |lesson: &str| !lesson.contains(' ');
        let mut finished: Vec<_> = self
            .iter()
            .filter(|(lesson, record)| record.is_finished && is_of_course(lesson))
            .collect();
        cluster::sort_by_key(&mut finished, |(_, record)| record.time_ms);
        finished.iter().fold(CompletedLessons::default(), |all, (slug, _)| all.with(slug))
    }

    /// Returns the lesson among `lessons` that the learner worked on last, unless it is finished.
    #[must_use]
    pub fn interrupted<'a>(&self, lessons: &'a [Rc<Lesson>]) -> Option<&'a Rc<Lesson>> {
        let begun = lessons.iter().filter_map(|lesson| Some((lesson, self.latest(&lesson.slug)?)));
        let (lesson, record) = begun.max_by_key(|(_, record)| record.time_ms)?;
        (!record.is_finished).then_some(lesson)
    }

    /// Returns the lesson and page at which a track continues, or `None` if it is completed. A
    /// story that the learner skipped does not come back.
    #[must_use]
    pub fn next_in(&self, lessons: &[Rc<Lesson>]) -> Option<(Rc<Lesson>, usize)> {
        let is_due = |lesson: &&Rc<Lesson>| {
            let is_open = self.is_in_progress(&lesson.slug) || !self.has_completed(&lesson.slug);
            is_open && !self.has_skipped(lesson)
        };
        let lesson = self.interrupted(lessons).or_else(|| lessons.iter().find(is_due))?;
        Some((lesson.clone(), self.page_in(lesson)))
    }
}

/// Returns whether the learner has done more than open the lesson.
pub(super) fn has_progress(record: &Record) -> bool {
    match record.answers() {
        [] => false,
        [only] => record.is_finished || only.graded != 0,
        _ => true,
    }
}
