//! [`Homework`]: the one owner of a learner's stored work.

use app_state::Records;
use exam::{ExamPlan, ExamScore};
use lesson::CompletedLessons;
use script::Sentence;
use share::store::{Stored, StoredLesson};

use crate::area::StorageArea;
use crate::exam_record::ExamRecord;
use crate::kind::{
    EXERCISES_KEY, Kind, LESSONS_KEY, PRACTICE_KEY, current_key, earlier_key, exam_key, is_homework,
};
use crate::practice::PracticeScores;
use crate::{file, runs};

/// The key under which earlier releases listed the completed lessons. It is only read.
const COMPLETED_KEY: &str = "raft-workshop-done";

/// The key of the ID that all tabs give their attempts.
const DEVICE_KEY: &str = "raft-workshop-device";

/// One tab's access to the homework.
///
/// It caches nothing, so every change applies to what all tabs have stored so far. Work that does
/// not fit in the shared area is *unsaved*. It waits under the same key in the tab's area, or else
/// in memory, and every read includes it. The page passes it on to the other tabs.
pub struct Homework<A> {
    shared: A,
    tab: A,
    in_memory: Vec<(String, String)>,
    random_id: u64,
}

impl<A: StorageArea> Homework<A> {
    /// Creates the owner for a page that has just loaded. `random_id` identifies the device, unless it has an ID.
    pub const fn new(shared: A, tab: A, random_id: u64) -> Self {
        Self { shared, tab, in_memory: Vec::new(), random_id }
    }

    /// Returns the ID of the device.
    pub fn device_id(&self) -> u64 {
        self.shared.get(DEVICE_KEY).and_then(|id| id.parse().ok()).unwrap_or(self.random_id)
    }

    /// Returns the text under a key.
    pub fn get(&self, key: &str) -> Option<String> {
        let in_memory = self.in_memory.iter().find(|(known, _)| known == key);
        let unsaved = in_memory.map(|(_, text)| text.clone()).or_else(|| self.tab.get(key));
        let earlier = earlier_key(key)
            .into_iter()
            .flat_map(|key| [self.shared.get(&key), self.tab.get(&key)]);
        let copies = [unsaved, self.shared.get(key)].into_iter().chain(earlier).flatten();
        let kind = Kind::of(key)?;
        copies.reduce(|ours, theirs| kind.merge(&ours, &theirs))
    }

    /// Replaces the text under a key, which must have been derived from what [`Self::get`] has just
    /// returned. Returns whether the text will outlast the tab.
    pub fn set(&mut self, key: &str, text: &str) -> bool {
        self.in_memory.retain(|(known, _)| known != key);
        let is_saved = self.shared.get(key).unwrap_or_default() == text
            || runs::set_displacing(&self.shared, key, text);
        if is_saved {
            self.tab.remove(key);
            earlier_key(key).iter().for_each(|key| self.tab.remove(key));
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

    /// Returns the keys and texts of the unsaved work. The ID of the device comes first, because it may not
    /// have fit either.
    pub fn unsaved(&self) -> Vec<(String, String)> {
        let device =
            self.has_unsaved().then(|| (DEVICE_KEY.to_owned(), self.device_id().to_string()));
        let work = self.unsaved_keys().into_iter().map(|key| (key.clone(), self.text(&key)));
        device.into_iter().chain(work).collect()
    }

    /// Adds an item of another tab's [unsaved work](Self::unsaved).
    pub fn receive(&mut self, key: &str, theirs: &str) {
        if let Some(kind) = Kind::of(key) {
            self.set(key, &kind.merge(theirs, &self.text(key)));
        } else if let Ok(id) = theirs.parse::<u64>() {
            // If two tabs have begun at once, both take the lower ID.
            self.random_id = if self.has_unsaved() { id.min(self.random_id) } else { id };
        }
    }

    fn unsaved_keys(&self) -> Vec<String> {
        let stored = self.tab.keys().into_iter().filter(|key| is_homework(key));
        let mut keys: Vec<_> = stored.map(|key| current_key(&key)).collect();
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
        let is_own =
            |lesson: &StoredLesson| !lesson.answers.iter().any(|answer| answer.is_by_others);
        let lesson = session
            .lesson
            .filter(|lesson| *lesson.slug != *lesson::FROM_A_FILE && is_own(lesson))?;
        let is_completed = completed.split(',').any(|slug| *slug == *lesson.slug);
        let page = lesson.checkpoints.last().map_or(0, |checkpoint| checkpoint.page);
        let first_tries = lesson.answers.up_to(usize::MAX);
        let answers = first_tries
            .iter()
            .map(|answer| format!(" {}:{}:{}", answer.page, answer.graded, answer.is_shown));
        let answers: String = answers.collect();
        Some(Records::from_text(&format!("{} {page} {is_completed}{answers}", lesson.slug)))
    }

    /// Adds a tab's progress in the lessons.
    pub fn save_lessons(&mut self, records: &Records) {
        self.set_attempts(LESSONS_KEY, &self.lessons().merged(records).to_text());
    }

    /// Works like [`Self::set`] for a text that names this device.
    fn set_attempts(&mut self, key: &str, text: &str) -> bool {
        let is_saved = self.set(key, text);
        if self.shared.get(DEVICE_KEY).is_none() {
            self.shared.set(DEVICE_KEY, &self.random_id.to_string());
        }
        is_saved
    }

    /// Returns the attempts at an exam.
    pub fn exam(&self, plan: &ExamPlan) -> ExamRecord {
        ExamRecord::from_texts(&[&self.text(&exam_key(plan))], self.device_id())
    }

    /// Changes the attempt that is in progress in `shown`, the record on the screen. Does nothing
    /// if another tab has finished that attempt in the meantime.
    pub fn update_exam(
        &mut self,
        plan: &ExamPlan,
        shown: &ExamRecord,
        change: impl FnOnce(&mut ExamRecord),
    ) {
        let key = exam_key(plan);
        let mut record =
            ExamRecord::from_texts(&[&self.text(&key), &shown.to_text()], self.device_id());
        if record.finished().len() == shown.finished().len() {
            change(&mut record);
            self.set_attempts(&key, &record.to_text());
        }
    }

    /// Returns the solved debugging exercises.
    pub fn exercises(&self) -> CompletedLessons {
        CompletedLessons::from_text(&self.text(EXERCISES_KEY))
    }

    /// Marks a debugging exercise as solved.
    pub fn solve_exercise(&mut self, name: &str) {
        self.set(EXERCISES_KEY, &self.exercises().with(name).to_text());
    }

    /// Returns the practice score of all devices, at the question that any tab has turned to last.
    pub fn practice(&self) -> ExamScore {
        PracticeScores::from_texts(&[&self.text(PRACTICE_KEY)]).total(self.device_id())
    }

    /// Turns to a practice question, and counts its `verdict` unless it already has one.
    pub fn save_practice(&mut self, number: u64, verdict: Option<bool>) {
        let mut scores = PracticeScores::from_texts(&[&self.text(PRACTICE_KEY)]);
        scores.record(self.device_id(), number, verdict);
        // A tab of an earlier release would go on from its old score, which would then count twice.
        if self.set_attempts(PRACTICE_KEY, &scores.to_text()) {
            earlier_key(PRACTICE_KEY).iter().for_each(|key| self.shared.remove(key));
        }
    }

    /// Returns a progress file with all homework, whether it is saved or not.
    pub fn to_file(&self) -> String {
        let keys =
            self.shared.keys().into_iter().map(|key| current_key(&key)).chain(self.unsaved_keys());
        // Merging rewrites what an earlier release has stored.
        let items = keys.filter_map(|key| {
            let text =
                Kind::of(&key).filter(|kind| kind.is_portable())?.merge(&self.text(&key), "");
            Some((key, text))
        });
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
            let key = current_key(&key);
            if let Some(kind) = Kind::of(&key).filter(|kind| kind.is_portable()) {
                self.set(&key, &kind.merge(&self.text(&key), &theirs));
            }
        }
        Ok(())
    }
}
