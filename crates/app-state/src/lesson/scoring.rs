//! Keeps the score of the lesson on screen, and the records that outlive the visit.

use std::rc::Rc;

use lesson::{Lesson, PageAnswer};
use raft::ServerId;
use share::store::StoredLesson;

use super::Lessons;
use super::marks::{LessonResult, ScoredPages};
use super::reading::Reading;
use super::record::Record;
use super::records::{Records, has_progress};
use super::score::Score;
use crate::attempts::Device;

// The score.
impl Lessons {
    /// Returns how many pages of the current lesson were answered correctly on the first try, and
    /// how many have a question or an exercise in which the user plays a server.
    #[must_use]
    pub fn first_tries(&self) -> (usize, usize) {
        self.score().map_or((0, 0), Score::first_tries)
    }

    /// Returns whether the score is worth showing. A presenter who only reveals the answers has none, and neither
    /// has a learner who has tried no page.
    #[must_use]
    pub fn has_score(&self) -> bool {
        let has_graded =
            !self.is_presented || self.reading().is_some_and(Reading::has_graded_answers);
        has_graded && self.score().is_some_and(Score::has_tries)
    }

    /// Returns whether an answer to the question on screen would be the first try.
    #[must_use]
    pub fn is_first_try(&self) -> bool {
        self.reading().zip(self.score()).is_none_or(|(it, score)| score.is_untried(it.page()))
    }

    /// Returns whether the user has reached the end of the current lesson and has answered or
    /// skipped all of its questions. Opening it at a later page passes questions unseen.
    #[must_use]
    pub fn is_completed(&self) -> bool {
        self.reading().zip(self.score()).is_some_and(|(reading, score)| {
            let mut pages = 0..reading.lesson().pages.len();
            reading.is_over() && !pages.any(|page| score.is_untried(page))
        })
    }

    /// Returns whether the lesson is over and has a missed question to repeat.
    #[must_use]
    pub fn can_repeat(&self) -> bool {
        self.reading().is_some_and(Reading::is_over) && self.next_missed_page().is_some()
    }

    /// Returns whether the forward key leads through the missed questions after the last page. It
    /// does after a wrong answer, but a user who only skipped questions has to ask for them.
    pub(crate) fn repeats_questions(&self) -> bool {
        self.reading().is_some_and(|it| it.is_repeated() || it.has_wrong_choices(self.is_presented))
            && self.next_missed_page().is_some()
    }

    /// Returns the earliest page whose question still has to be repeated. A missed question is
    /// repeated until it is answered correctly or its answer is revealed. An audience repeats only
    /// its wrong answers, because the presenter reveals every answer.
    pub(crate) fn next_missed_page(&self) -> Option<usize> {
        let reading = self.reading()?;
        let score = self.score().filter(|_| !self.has_audience());
        (0..reading.lesson().pages.len()).find(|&page| {
            let is_missed = reading.has_wrong_choice(page, self.is_presented)
                || score.is_some_and(|score| score.is_missed(page));
            is_missed
                && !score.is_some_and(|score| score.was_retried(page))
                && reading.awaits_second_try(page)
        })
    }

    /// Updates the score with what is on screen. `is_ahead` means that the user has run the cluster
    /// past the lesson's last step.
    pub(crate) fn observe(&mut self, is_ahead: bool) {
        let Some(reading) = self.reading.clone() else { return };
        if self.score().is_none() {
            self.replace_score(self.restored_score(&reading));
        }
        let has_moved_on = reading.has_open_question() && (is_ahead || reading.steps().0 > 0);
        self.update_score(|score, _| score.observe(&reading, has_moved_on));
        self.update_record(&reading);
    }

    /// Records that the user is moving on, which skips the page's question if it is open.
    pub(crate) fn skip_question(&mut self) {
        if self.reading().is_some_and(Reading::has_open_question) {
            self.update_score(Score::skip_question);
        }
    }

    /// Scores the user's answers for `server`, provided that the lesson asked for them. `None` means
    /// that the user had the answers revealed.
    pub(crate) fn record_exercise(&mut self, server: ServerId, is_correct: Option<bool>) {
        if !self.reading().is_some_and(|it| it.asks_for(server)) {
            return;
        }
        let is_by_class = self.is_presented;
        if let Some((is_correct, reading)) = is_correct.zip(self.reading_mut()) {
            reading.record_exercise(is_correct, is_by_class);
        }
        if is_correct != Some(true) {
            self.update_score(Score::fail_exercise);
        }
    }

    /// Returns [`Self::stored`] together with the score. A link or a file omits the score, because it
    /// is for someone else.
    pub(crate) fn stored_with_score(&self) -> Option<StoredLesson> {
        let mut stored = self.stored()?;
        if let Some(score) = self.score() {
            score.save_into(&mut stored.answers);
        }
        Some(stored)
    }

    fn score(&self) -> Option<&Score> {
        let lesson = self.reading()?.lesson();
        self.scores.iter().find(|score| score.is_at(lesson)).map(|score| &**score)
    }

    /// Calls `update` with the score of the current lesson and the current page.
    fn update_score(&mut self, update: impl FnOnce(&mut Score, usize)) {
        let Some(reading) = &self.reading else { return };
        let mut scores = Rc::make_mut(&mut self.scores).iter_mut();
        if let Some(score) = scores.find(|score| score.is_at(reading.lesson())) {
            update(Rc::make_mut(score), reading.page());
        }
    }

    fn replace_score(&mut self, score: Score) {
        let scores = Rc::make_mut(&mut self.scores);
        scores.retain(|known| known.pages.lesson_id != score.pages.lesson_id);
        scores.push(Rc::new(score));
    }
}

// The progress that outlives the visit.
impl Lessons {
    /// Returns the learner's progress in every lesson.
    #[must_use]
    pub fn records(&self) -> &Rc<Records> {
        &self.records
    }

    /// Returns the records, or none in front of a class, which starts every lesson afresh.
    #[must_use]
    pub fn own_records(&self) -> Rc<Records> {
        if self.is_presented { Rc::default() } else { self.records.clone() }
    }

    /// Returns whether a learner follows a track or a plan without a presenter.
    #[must_use]
    pub fn is_homework(&self) -> bool {
        !self.curriculum.plan.is_empty() && !self.is_presented
    }

    /// Returns the results of the learner's other attempts at the current lesson, starting with its score.
    #[must_use]
    pub fn other_results(&self) -> Vec<LessonResult> {
        let Some(score) = self.score().filter(|_| !self.is_presented) else { return Vec::new() };
        let mut results = self.records.results_in(&score.pages);
        results.retain(|result| Some(result.id) != score.id);
        results
    }

    /// Returns whether the learner had finished the current attempt before the lesson got a new question.
    #[must_use]
    pub fn is_reopened(&self) -> bool {
        self.score().filter(|score| !score.was_completed).is_some_and(|score| {
            let record = score.id.and_then(|id| self.records.at(&score.pages.lesson_id).get(id));
            let is_finished = |record: &Record| score.pages.is_finished_in(record);
            record.is_some_and(|record| record.is_finished)
                && !self.records.scored_attempt(&score.pages).is_some_and(is_finished)
        })
    }

    /// Adds the progress of earlier visits and other tabs.
    pub(crate) fn load_records(&mut self, stored: &Records, device: Device) {
        if *stored != *self.records {
            self.records = stored.clone().merged(&self.records).into();
        }
        self.device = device;
        for score in Rc::make_mut(&mut self.scores) {
            let Some(id) = score.id else { continue };
            let known = self.records.at(&score.pages.lesson_id).get(id);
            // Until this device has the attempt, another tab can be the first to write it.
            let may_follow = !score.was_completed
                && (!known.is_some_and(has_progress) || id.device != device.id);
            let is_sequel = |latest: &&Record| {
                // A learner who has answered nothing here continues the attempt in a file.
                let is_begun =
                    !score.pages.is_finished_in(latest) && score.pages.result_of(latest).is_some();
                (is_begun && !score.has_tries())
                    || (may_follow
                        && latest.id.device == device.id
                        && latest.id.number >= id.number)
            };
            let latest = self.records.attempts_at(&score.pages).first().copied();
            if let Some(record) = latest.filter(is_sequel).or(known) {
                let score = Rc::make_mut(score);
                score.id = Some(record.id);
                score.catch_up(record);
            }
        }
    }

    /// Chooses the attempt for the lesson that has just been started, and gives the reading its answers.
    /// Returns the page to skip to, given the one that was asked for.
    ///
    /// Returning to a later page brings back the user's answers, and the end of the lesson if the
    /// user left it there. Starting over from the end of a lesson, which `previous` shows, begins a new attempt.
    pub(super) fn choose_attempt(
        &mut self,
        lesson: &Rc<Lesson>,
        page: usize,
        previous: Option<&Reading>,
    ) -> usize {
        let (pages, records) = (Rc::new(ScoredPages::of(lesson)), self.own_records());
        let latest = records.attempts_at(&pages).first().copied();
        let is_finished = latest.is_some_and(|record| pages.is_finished_in(record));
        let is_current = |score: &&Score| {
            latest.is_none_or(|record| {
                score.id == Some(record.id) && score.was_completed == is_finished
            })
        };
        let kept = self.score().filter(is_current).cloned();
        let left_end = previous.is_some_and(|previous| {
            kept.as_ref().is_some_and(|score| score.is_over && score.is_at(previous.lesson()))
        });
        let (mut answers, mut target) = (Rc::default(), page);
        match (kept, latest) {
            _ if page == 0 && (left_end || is_finished) => {
                self.replace_score(self.score_for(pages, None))
            }
            (Some(_), _) if page == 0 => {}
            (Some(score), _) => {
                answers = score.answers;
                if score.is_over && page == lesson.pages.len() - 1 {
                    target = usize::MAX;
                }
            }
            (None, Some(record)) => {
                // A link to any other page asks that page's question again.
                let continues = !is_finished && pages.place_in(record) == page;
                let last = if continues { Some(usize::MAX) } else { page.checked_sub(1) };
                answers = last.map_or_default(|last| pages.answers_in(record).up_to(last)).into();
                self.replace_score(self.score_for(pages, latest));
            }
            (None, None) => self.replace_score(self.score_for(pages, None)),
        }
        if let Some(reading) = self.reading_mut() {
            reading.current.answers = answers;
        }
        target
    }

    /// Returns a score that continues `record`, or else begins an attempt.
    fn score_for(&self, pages: Rc<ScoredPages>, record: Option<&Record>) -> Score {
        let new_id = || self.records.at(&pages.lesson_id).next_id(self.device);
        let id = (!self.is_presented).then(|| record.map_or_else(new_id, |record| record.id));
        Score::new(pages, id, record)
    }

    /// Returns the score of a reading that was not started in this tab, or not for this audience. It
    /// continues the latest attempt that has all of the learner's answers in it.
    fn restored_score(&self, reading: &Reading) -> Score {
        let (pages, records) = (Rc::new(ScoredPages::of(reading.lesson())), self.own_records());
        let is_own = |answer: &&PageAnswer| answer.graded != 0 && !answer.is_by_others;
        let answers = reading.current.answers.up_to(pages.ids.len() - 1);
        let own: Vec<_> = answers.iter().filter(is_own).collect();
        let has_answers = |record: &&Record| {
            let recorded = pages.answers_in(record);
            let mark = |answer: &PageAnswer| pages.mark(answer.page, answer.graded);
            own.iter().all(|answer| mark(answer) == mark(&recorded.get(answer.page, false)))
        };
        let has_started_over =
            |record: &Record| own.is_empty() && reading.page() == 0 && pages.is_finished_in(record);
        let record = records.attempts_at(&pages).into_iter().find(has_answers);
        let mut score =
            self.score_for(pages.clone(), record.filter(|record| !has_started_over(record)));
        score.restore(reading);
        score
    }

    /// Adopts the answers of saved progress that no longer fits the lesson.
    pub(crate) fn keep_answers(&mut self, stored: &StoredLesson) {
        let Some(reading) = self.reading_mut().filter(|_| !stored.answers.is_empty()) else {
            return;
        };
        for earlier in Rc::make_mut(&mut reading.trail) {
            earlier.answers = Rc::new(stored.answers.up_to(earlier.page));
        }
        reading.current.answers = Rc::new(stored.answers.clone());
        let reading = reading.clone();
        self.replace_score(self.restored_score(&reading));
    }

    /// Makes every missed question of the current lesson due again. The lesson then leads back to
    /// the track's results.
    pub(crate) fn start_review(&mut self) {
        self.returns_to_results = true;
        let (records, pages) = (self.own_records(), self.score().map(|score| score.pages.clone()));
        let Some(pages) = pages else { return };
        let Some(record) = records.scored_attempt(&pages) else { return };
        if let Some(reading) = self.reading_mut() {
            reading.current.answers = pages.answers_in(record).into();
        }
        self.replace_score(self.score_for(pages, Some(record)));
    }

    fn update_record(&mut self, reading: &Reading) {
        let Some(score) = self.score().filter(|_| !reading.is_closed) else { return };
        let (lesson, records) = (score.pages.lesson_id.clone(), &self.records);
        let Some(id) = score.id else {
            if self.is_completed()
                && !reading.lesson().is_custom()
                && !records.has_completed(&lesson)
            {
                Rc::make_mut(&mut self.records).mark_completed(&lesson);
            }
            return;
        };
        let attempts = records.at(&lesson);
        // Merely opening a lesson again changes nothing.
        if !reading.has_begun() && !reading.has_graded_answers() && !attempts.all().is_empty() {
            return;
        }
        let device = Device { now_ms: records.time_after_changes(self.device), ..self.device };
        let changed =
            attempts.changed_by(&score.record(id, reading.page(), attempts.get(id)), device);
        // A retry changes no answer, so any device can add it, and the attempt keeps its time.
        let retry =
            score.retry(reading).filter(|retry| attempts.changed_by(retry, device).is_some());
        if let Some(record) = changed.or(retry) {
            Rc::make_mut(&mut self.records).merge(&lesson, &record);
            self.update_score(|score, _| score.id = Some(record.id));
        }
    }
}
