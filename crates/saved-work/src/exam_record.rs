//! [`ExamRecord`]: everything that is stored about one exam.

use std::collections::BTreeSet;

use app_state::attempts::{Attempt, AttemptId, Attempts, Device, StoredAnswer};
use exam::MAX_QUESTIONS;

/// The attempts at an exam, as one device sees them. Each is stored as one line.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ExamRecord {
    attempts: Attempts<Answer>,
    device: u64,
}

/// An attempt that the learner can look at.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExamAttempt {
    /// The ID.
    pub id: AttemptId,
    /// The answers.
    pub answers: exam::Attempt,
}

/// The answer to one question. Of two copies, the greater one is newer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Answer {
    question: u64,
    changes: u32,
    choices: BTreeSet<u8>,
}

impl ExamRecord {
    /// Returns the finished attempts, the latest first.
    #[must_use]
    pub fn finished(&self) -> Vec<ExamAttempt> {
        self.attempts
            .distinct()
            .into_iter()
            .filter(|attempt| attempt.is_finished)
            .map(shown)
            .collect()
    }

    /// Returns the unfinished attempts, the latest first.
    #[must_use]
    pub fn unfinished(&self) -> Vec<ExamAttempt> {
        self.attempts
            .distinct()
            .into_iter()
            .filter(|attempt| !attempt.is_finished)
            .map(shown)
            .collect()
    }

    /// Returns the attempt in progress: this device's unfinished one, or else the latest attempt if it is
    /// unfinished. Otherwise returns a new one.
    #[must_use]
    pub fn open(&self) -> ExamAttempt {
        let attempts = self.attempts.distinct();
        let own = attempts
            .iter()
            .find(|attempt| !attempt.is_finished && attempt.id.device == self.device);
        let id = self.attempts.next_id(Device { id: self.device, now_ms: 0 });
        let open = own.or(attempts.first()).filter(|attempt| !attempt.is_finished);
        open.map_or(ExamAttempt { id, answers: exam::Attempt::default() }, |attempt| shown(attempt))
    }

    /// Sets an answer of the attempt in progress.
    pub fn answer(&mut self, question: usize, choices: BTreeSet<u8>, now_ms: u64) {
        let (id, question) = (self.open().id, question as u64);
        let known = self.attempts.get(id).and_then(|attempt| attempt.answer(question));
        if known.map_or(!choices.is_empty(), |known| known.choices != choices) {
            let changes = known.map_or(0, |known| known.changes).saturating_add(1);
            self.save(&Attempt::new(id, false, &[Answer { question, changes, choices }]), now_ms);
        }
    }

    /// Finishes the attempt in progress.
    pub fn finish(&mut self, now_ms: u64) {
        self.save(&Attempt::new(self.open().id, true, &[]), now_ms);
    }

    fn save(&mut self, change: &Attempt<Answer>, now_ms: u64) {
        if let Some(changed) = self.attempts.changed_by(change, Device { id: self.device, now_ms })
        {
            self.attempts.merge(&changed);
        }
    }

    /// Parses and merges copies of the stored text. A damaged line loses only its own attempt.
    pub(crate) fn from_texts(texts: &[&str], device: u64) -> Self {
        let mut attempts = Attempts::default();
        for text in texts {
            let mut number = 1;
            for line in text.lines() {
                let current = Attempt::from_line(line).map(|(attempt, _)| attempt);
                if let Some(attempt) = current.or_else(|| from_earlier_release(line, number)) {
                    number = attempt.id.number.saturating_add(1);
                    attempts.merge(&attempt);
                }
            }
        }
        Self { attempts, device }
    }

    pub(crate) fn to_text(&self) -> String {
        self.attempts.all().iter().map(|attempt| attempt.to_line() + "\n").collect()
    }
}

impl StoredAnswer for Answer {
    fn question(&self) -> u64 {
        self.question
    }

    fn join(&mut self, other: &Self) {
        if *other > *self {
            self.clone_from(other);
        }
    }

    /// Returns a word such as `4:0,2@3`, for choices 0 and 2 of question 4 after 3 changes.
    fn to_word(&self) -> String {
        let choices: Vec<String> = self.choices.iter().map(u8::to_string).collect();
        let list = if choices.is_empty() { "-".to_owned() } else { choices.join(",") };
        format!("{}:{list}@{}", self.question, self.changes)
    }

    fn from_word(word: &str) -> Option<Self> {
        let (question, rest) = word.split_once(':')?;
        let (list, changes) = rest.split_once('@').unwrap_or((rest, "1"));
        let mut choices = BTreeSet::new();
        for choice in list.split(',').filter(|_| list != "-") {
            choices.insert(choice.parse().ok()?);
        }
        let question = question.parse().ok().filter(|question| *question < MAX_QUESTIONS as u64)?;
        Some(Self { question, changes: changes.parse().ok()?, choices })
    }
}

fn shown(attempt: &Attempt<Answer>) -> ExamAttempt {
    let count = attempt.answers().last().map_or(0, |last| last.question + 1);
    let choices = |question| attempt.answer(question).map(|answer| answer.choices.clone());
    let answers = (0..count).map(|question| choices(question).unwrap_or_default()).collect();
    ExamAttempt { id: attempt.id, answers }
}

/// Parses a line that release 0.2 or an earlier one stored, such as `finished@2 0,2 - 1` or `open 0 -@2 1@3`.
/// The number after the first word counts the finished attempts. Otherwise the attempt has `number`. Each further word is one
/// answer.
fn from_earlier_release(line: &str, number: u32) -> Option<Attempt<Answer>> {
    let mut words = line.split(' ');
    let state = words.next()?;
    let (state, number) = state
        .split_once('@')
        .map_or(Some((state, number)), |(state, count)| Some((state, count.parse().ok()?)))?;
    let is_finished = ["open", "finished"].iter().position(|known| *known == state)? == 1;
    let answers =
        (0..).zip(words).map(|(question, word)| Answer::from_word(&format!("{question}:{word}")));
    Some(Attempt::of_earlier_release(number, is_finished, &answers.collect::<Option<Vec<_>>>()?))
}
