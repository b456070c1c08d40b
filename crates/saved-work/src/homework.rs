//! [`Homework`]: the one owner of a learner's stored work.

use app_state::{Completion, Record, Records};
use exam::{ExamPlan, ExamScore};
use script::Sentence;
use share::store::Stored;

use crate::area::StorageArea;
use crate::exam_record::ExamRecord;
use crate::kind::{Kind, LESSONS_KEY, PRACTICE_KEY, exam_key, is_homework};
use crate::{file, runs};

/// The key under which earlier releases listed the completed lessons. It is only read.
const COMPLETED_KEY: &str = "raft-workshop-done";

/// One tab's access to the homework.
///
/// It caches nothing, so every change applies to what all tabs have stored so far. Work that does
/// not fit in the shared area is *unsaved*. It waits under the same key in the tab's area, or else
/// in memory, and every read includes it.
pub struct Homework<A> {
    shared: A,
    tab: A,
    in_memory: Vec<(String, String)>,
}

impl<A: StorageArea> Homework<A> {
    /// Creates the owner for a page that has just loaded.
    pub const fn new(shared: A, tab: A) -> Self {
        Self { shared, tab, in_memory: Vec::new() }
    }

    /// Returns the text under a key.
    pub fn get(&self, key: &str) -> Option<String> {
        let in_memory = self.in_memory.iter().find(|(known, _)| known == key);
        let unsaved = in_memory.map(|(_, text)| text.clone()).or_else(|| self.tab.get(key));
        match (unsaved, self.shared.get(key), Kind::of(key)) {
            (Some(unsaved), Some(saved), Some(kind)) => Some(kind.merge(&unsaved, &saved)),
            (unsaved, saved, _) => unsaved.or(saved),
        }
    }

    /// Replaces the text under a key, which must have been derived from what [`Self::get`] has just
    /// returned. Returns whether the text will outlast the tab.
    pub fn set(&mut self, key: &str, text: &str) -> bool {
        self.in_memory.retain(|(known, _)| known != key);
        let is_saved = self.shared.get(key).unwrap_or_default() == text
            || runs::set_displacing(&self.shared, key, text);
        if is_saved {
            self.tab.remove(key);
        } else if !self.tab.set(key, text) {
            self.in_memory.push((key.to_owned(), text.to_owned()));
        }
        is_saved
    }

    /// Returns whether closing the tab would lose any work.
    pub fn has_unsaved(&self) -> bool {
        !self.unsaved_keys().is_empty()
    }

    /// Tries again to store the unsaved work.
    pub fn retry(&mut self) {
        for key in self.unsaved_keys() {
            self.set(&key, &self.text(&key));
        }
    }

    fn unsaved_keys(&self) -> Vec<String> {
        let mut keys = self.tab.keys();
        keys.retain(|key| is_homework(key));
        keys.extend(self.in_memory.iter().map(|(key, _)| key.clone()));
        keys
    }

    fn text(&self, key: &str) -> String {
        self.get(key).unwrap_or_default()
    }

    /// Returns the progress in all lessons, including what earlier releases have stored.
    pub fn lessons(&self) -> Records {
        let completed = self.shared.get(COMPLETED_KEY).unwrap_or_default();
        let mut records = match self.get(LESSONS_KEY) {
            Some(text) => Records::from_text(&text),
            None => self.records_in_session(&completed).unwrap_or_default(),
        };
        completed.split_terminator(',').for_each(|slug| records.mark_completed(slug));
        records
    }

    /// Derives a record from the previous session, for a release that saved no records.
    fn records_in_session(&self, completed: &str) -> Option<Records> {
        let session = Stored::from_text(&runs::previous_session(&self.shared, &self.tab)?).ok()?;
        let lesson = session.lesson.filter(|lesson| *lesson.slug != *lesson::FROM_A_FILE)?;
        let is_completed = completed.split(',').any(|slug| *slug == *lesson.slug);
        let mut records = Records::default();
        records.insert(Record {
            slug: lesson.slug.to_string(),
            page: lesson.checkpoints.last().map_or(0, |checkpoint| checkpoint.page),
            completion: if is_completed { Completion::Completed } else { Completion::Started },
            answers: lesson.answers.up_to(usize::MAX),
            ..Record::default()
        });
        Some(records)
    }

    /// Adds a tab's progress in the lessons.
    pub fn save_lessons(&mut self, records: &Records) {
        self.set(LESSONS_KEY, &self.lessons().merged(records).to_text());
    }

    /// Returns the attempts at an exam.
    pub fn exam(&self, plan: &ExamPlan) -> ExamRecord {
        ExamRecord::from_text(&self.text(&exam_key(plan)))
    }

    /// Changes the attempt that is in progress in `shown`, the record on the screen. Does nothing
    /// if another tab has finished that attempt in the meantime.
    pub fn update_exam(
        &mut self,
        plan: &ExamPlan,
        shown: &ExamRecord,
        change: impl FnOnce(&mut ExamRecord),
    ) {
        let mut record = self.exam(plan).merged(shown.clone());
        if record.finished_count() == shown.finished_count() {
            change(&mut record);
            self.set(&exam_key(plan), &record.to_text());
        }
    }

    /// Returns the practice score, at the question that any tab has turned to last.
    pub fn practice(&self) -> ExamScore {
        self.text(PRACTICE_KEY).parse().unwrap_or_default()
    }

    /// Turns to a practice question, and counts its `verdict` unless it already has one.
    pub fn save_practice(&mut self, number: u64, verdict: Option<bool>) {
        let stored = self.practice();
        let score = if stored.number == number { stored } else { stored.at(number) };
        let score = verdict.map_or(score, |is_correct| score.after(is_correct));
        self.set(PRACTICE_KEY, &score.to_string());
    }

    /// Returns a progress file with all homework, whether it is saved or not.
    pub fn to_file(&self) -> String {
        let keys = self.shared.keys().into_iter().chain(self.unsaved_keys());
        let keys = keys.filter(|key| Kind::of(key).is_some_and(Kind::is_portable));
        let items = keys.map(|key| (key.clone(), self.text(&key)));
        file::write(items.chain([(LESSONS_KEY.to_owned(), self.lessons().to_text())]))
    }

    /// Adds the work in a progress file to the work that is already here.
    ///
    /// # Errors
    /// Fails without any change if the text is not a progress file that this release can read.
    pub fn open_file(&mut self, text: &str) -> Result<(), Sentence> {
        let items = file::read(text)?;
        // The progress that an earlier release has left must be under its key to be merged.
        self.save_lessons(&Records::default());
        for (key, theirs) in items {
            if let Some(kind) = Kind::of(&key).filter(|kind| kind.is_portable()) {
                self.set(&key, &kind.merge(&self.text(&key), &theirs));
            }
        }
        Ok(())
    }
}
