//! [`Records`]: where the learner stopped in each lesson, and what they answered.
//!
//! A record holds no run, because a lesson's script recreates any of its pages. It therefore
//! outlives the session, and stays valid when a lesson's commands change.
//!
//! Records only grow: each change is merged into what is known. Several tabs or devices can
//! therefore exchange them in any order.

use std::fmt::Write;
use std::rc::Rc;

use lesson::{Answers, CompletedLessons, Lesson, MAX_COMPLETED, MAX_PAGES, PageAnswer};

/// The start of the stored word that holds [`Record::attempt`].
const ATTEMPT_PREFIX: &str = "attempt=";

/// The start of each stored word that holds one of the [`Record::earlier_answers`].
const EARLIER_PREFIX: &str = "earlier=";

/// Whether the learner has completed a lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Completion {
    /// The lesson has never been completed.
    #[default]
    Started,
    /// The latest attempt completed it.
    Completed,
    /// It has been completed before, and the latest attempt is unfinished.
    Restarted,
}

impl Completion {
    /// Returns the word that represents this value in storage.
    fn word(self) -> &'static str {
        match self {
            Self::Started => "false",
            Self::Completed => "true",
            Self::Restarted => "again",
        }
    }

    fn from_word(word: &str) -> Option<Self> {
        [Self::Started, Self::Completed, Self::Restarted]
            .into_iter()
            .find(|known| known.word() == word)
    }
}

/// The learner's progress in one lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Record {
    /// The lesson's ID.
    pub slug: String,
    /// The number of times that the learner has started over.
    pub attempt: u32,
    /// The index of the furthest page in the latest attempt.
    pub page: usize,
    /// Whether the learner has completed the lesson.
    pub completion: Completion,
    /// The first tries in the latest attempt.
    pub answers: Answers,
    /// The first tries in the last completed attempt, while the latest one is unfinished.
    pub earlier_answers: Answers,
}

impl Record {
    /// Returns whether the latest attempt completed the lesson.
    #[must_use]
    pub fn is_completed(&self) -> bool {
        self.completion == Completion::Completed
    }

    /// Returns the first tries that the lesson's score is based on. A score stays until a new
    /// attempt is completed.
    #[must_use]
    pub fn scored_answers(&self) -> &Answers {
        if self.earlier_answers.is_empty() { &self.answers } else { &self.earlier_answers }
    }

    /// Returns whether this is all that [`Records::mark_completed`] has recorded.
    fn is_only_marked(&self) -> bool {
        self.is_completed() && self.page == 0 && self.answers.is_empty()
    }

    /// Combines two records of a lesson. If both have completed the same attempt, this one's score
    /// stays.
    fn merged(self, other: Self) -> Self {
        let rank =
            |record: &Self| (record.attempt, !record.is_only_marked(), record.is_completed());
        let (mut newer, older) =
            if rank(&other) > rank(&self) { (other, self) } else { (self, other) };
        if newer.attempt == older.attempt {
            newer.page = newer.page.max(older.page);
            older.answers.iter().for_each(|answer| newer.add_answer(*answer));
        }
        if !newer.is_completed() && older.completion != Completion::Started {
            newer.completion = Completion::Restarted;
            if newer.earlier_answers.is_empty() {
                newer.earlier_answers =
                    if older.is_completed() { older.answers } else { older.earlier_answers };
            }
        }
        newer
    }

    /// Adds the choices of another answer in the same attempt, unless its score is final.
    fn add_answer(&mut self, answer: PageAnswer) {
        let known = self.answers.get(answer.page, false);
        let (graded, is_shown) = (known.graded | answer.graded, known.is_shown || answer.is_shown);
        let combined = PageAnswer { graded, is_shown, ..known };
        if combined != known && !(self.is_completed() && known.graded != 0) {
            self.answers.insert(combined);
        }
    }

    /// Parses a line such as `game-2 4 false 1:2:false`: the ID, the page, whether the lesson is
    /// completed, and each answer's page, graded choices and whether it was revealed. After a restart, it
    /// also has words such as `attempt=1` and `earlier=1:4:false`.
    fn from_line(line: &str) -> Option<Self> {
        let answer = |word: &str| {
            let mut parts = word.split(':');
            Some(PageAnswer {
                page: parts.next()?.parse().ok()?,
                graded: parts.next()?.parse().ok()?,
                is_shown: parts.next()?.parse().ok()?,
                ..PageAnswer::default()
            })
        };
        let mut words = line.split(' ');
        let (slug, page) = (words.next()?.to_owned(), words.next()?.parse().ok()?);
        let completion = Completion::from_word(words.next()?)?;
        let with_prefix =
            |prefix: &'static str| words.clone().filter_map(move |word| word.strip_prefix(prefix));
        let answers = |prefix| {
            Answers::from_stored(with_prefix(prefix).filter_map(answer).take(MAX_PAGES).collect())
        };
        Some(Self {
            slug,
            attempt: with_prefix(ATTEMPT_PREFIX).find_map(|word| word.parse().ok()).unwrap_or(0),
            page,
            completion,
            answers: answers(""),
            earlier_answers: answers(EARLIER_PREFIX),
        })
    }
}

/// The records of all lessons, ending with the one that changed last.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Records(Vec<Record>);

impl Records {
    /// Parses the stored text. A damaged line loses only its own record.
    #[must_use]
    pub fn from_text(text: &str) -> Self {
        Self(text.lines().filter_map(Record::from_line).take(MAX_COMPLETED).collect())
    }

    /// Serializes the records for [`Self::from_text`].
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut text = String::new();
        // Writing to a string cannot fail.
        for Record { slug, attempt, page, completion, answers, earlier_answers } in &self.0 {
            let _ = write!(text, "{slug} {page} {}", completion.word());
            if *attempt > 0 {
                let _ = write!(text, " {ATTEMPT_PREFIX}{attempt}");
            }
            for (prefix, answers) in [("", answers), (EARLIER_PREFIX, earlier_answers)] {
                for PageAnswer { page, graded, is_shown, .. } in answers.iter() {
                    let _ = write!(text, " {prefix}{page}:{graded}:{is_shown}");
                }
            }
            text.push('\n');
        }
        text
    }

    /// Iterates over the records, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = &Record> {
        self.0.iter()
    }

    /// Returns a lesson's record.
    #[must_use]
    pub fn get(&self, slug: &str) -> Option<&Record> {
        self.0.iter().find(|it| it.slug == slug)
    }

    /// Merges a record into that of its lesson. If that changes anything, the lesson becomes the
    /// latest one.
    pub fn insert(&mut self, record: Record) {
        if let Some(record) = self.changed_by(record) {
            self.0.retain(|known| known.slug != record.slug);
            self.0.push(record);
        }
    }

    /// Returns the result of merging `record` into that of its lesson, unless it adds nothing.
    pub(super) fn changed_by(&self, record: Record) -> Option<Record> {
        match self.get(&record.slug) {
            Some(known) => Some(known.clone().merged(record)).filter(|merged| merged != known),
            None => (self.0.len() < MAX_COMPLETED).then_some(record),
        }
    }

    /// Adds the progress of another tab or device.
    #[must_use]
    pub fn merged(mut self, other: &Self) -> Self {
        for record in &other.0 {
            match record.is_only_marked() {
                true => self.mark_completed(&record.slug),
                false => self.insert(record.clone()),
            }
        }
        self
    }

    /// Returns whether the learner has been through all of these lessons, even if they have since
    /// restarted one. A story may have been skipped.
    #[must_use]
    pub fn has_finished(&self, lessons: &[Rc<Lesson>]) -> bool {
        let is_skipped = |lesson: &Lesson| lesson.is_story && self.get(&lesson.slug).is_some();
        lessons.iter().all(|lesson| self.has_completed(&lesson.slug) || is_skipped(lesson))
    }

    /// Returns whether any attempt has completed a lesson.
    pub(super) fn has_completed(&self, slug: &str) -> bool {
        self.get(slug).is_some_and(|record| record.completion != Completion::Started)
    }

    /// Records a completion that has no answers, such as one in front of a class. The learner's own
    /// place and answers stay as they are.
    pub fn mark_completed(&mut self, slug: &str) {
        if self.has_completed(slug) {
            return;
        }
        match self.0.iter_mut().find(|record| record.slug == slug) {
            Some(unfinished) => unfinished.completion = Completion::Restarted,
            None => {
                // It goes before the unfinished lessons at the end, so that they still continue.
                let position =
                    self.0.iter().rposition(Record::is_completed).map_or(0, |last| last + 1);
                let (slug, completion) = (slug.to_owned(), Completion::Completed);
                self.0.insert(position, Record { slug, completion, ..Record::default() });
            }
        }
    }

    /// Returns the lessons that any attempt has completed.
    #[must_use]
    pub fn completed(&self) -> CompletedLessons {
        let completed = self.0.iter().filter(|record| record.completion != Completion::Started);
        completed.fold(CompletedLessons::default(), |all, record| all.with(&record.slug))
    }

    /// Returns the page at which a lesson continues. A completed lesson starts over.
    #[must_use]
    pub fn page_in(&self, lesson: &Lesson) -> usize {
        let unfinished = self.get(&lesson.slug).filter(|it| !it.is_completed());
        unfinished.map_or(0, |it| it.page.min(lesson.pages.len() - 1))
    }

    /// Returns the lesson among `lessons` that the learner worked on last, unless it is completed.
    #[must_use]
    pub fn interrupted<'a>(&self, lessons: &'a [Rc<Lesson>]) -> Option<&'a Rc<Lesson>> {
        let find = |it: &Record| lessons.iter().find(|lesson| lesson.slug == it.slug);
        self.0.iter().rfind(|it| find(it).is_some()).filter(|it| !it.is_completed()).and_then(find)
    }

    /// Returns the lesson and page at which a track continues, or `None` if it is completed. A
    /// story that the learner skipped does not come back.
    #[must_use]
    pub fn next_in(&self, lessons: &[Rc<Lesson>]) -> Option<(Rc<Lesson>, usize)> {
        let is_due = |lesson: &&Rc<Lesson>| {
            self.get(&lesson.slug).is_none_or(|it| !it.is_completed() && !lesson.is_story)
        };
        let lesson = self.interrupted(lessons).or_else(|| lessons.iter().find(is_due))?;
        Some((lesson.clone(), self.page_in(lesson)))
    }
}
