//! [`Records`]: where the learner stopped in each lesson, and what they answered.
//!
//! A record holds no run, because a lesson's script recreates any of its pages. It therefore
//! outlives the session, and stays valid when a lesson's commands change.

use std::fmt::Write;
use std::rc::Rc;

use lesson::{Answers, CompletedLessons, Lesson, MAX_COMPLETED, MAX_PAGES, PageAnswer};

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
    /// The index of the page that the learner saw last.
    pub page: usize,
    /// Whether the learner has completed the lesson.
    pub completion: Completion,
    /// The first tries.
    pub answers: Answers,
}

impl Record {
    /// Returns whether the latest attempt completed the lesson.
    #[must_use]
    pub fn is_completed(&self) -> bool {
        self.completion == Completion::Completed
    }

    /// Parses a line such as `game-2 4 false 1:2:false`: the ID, the page, whether the lesson is
    /// completed, and each answer's page, graded choices and whether it was revealed.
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
        Some(Self {
            slug: words.next()?.to_owned(),
            page: words.next()?.parse().ok()?,
            completion: Completion::from_word(words.next()?)?,
            answers: Answers::from_stored(words.take(MAX_PAGES).filter_map(answer).collect()),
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
        for Record { slug, page, completion, answers } in &self.0 {
            let _ = write!(text, "{slug} {page} {}", completion.word());
            for PageAnswer { page, graded: judged, is_shown, .. } in answers.iter() {
                let _ = write!(text, " {page}:{judged}:{is_shown}");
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

    /// Replaces a lesson's record, and makes it the latest one.
    pub fn insert(&mut self, record: Record) {
        let record = self.with_earlier_completion(record);
        self.0.retain(|it| it.slug != record.slug);
        self.0.push(record);
    }

    /// Returns `record` as it would be stored: a lesson that was completed once stays so.
    pub(super) fn with_earlier_completion(&self, mut record: Record) -> Record {
        if record.completion == Completion::Started && self.has_completed(&record.slug) {
            record.completion = Completion::Restarted;
        }
        record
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
