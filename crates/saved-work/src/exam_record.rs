//! [`ExamRecord`]: everything that is stored about one exam.

use std::collections::BTreeSet;
use std::fmt::Write;

use exam::Attempt;

/// The last finished attempt at an exam, and the attempt in progress.
///
/// It is stored as up to two lines, such as `finished@2 0,2 - 1` and `open 0 -@2 1@3`. After the
/// first word, each word lists the choices selected for one question, or is `-` if there are none.
/// A number after `@` counts the finished attempts, or the changes to an answer. It is left out
/// where it has the lowest possible value.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ExamRecord {
    finished_count: u32,
    finished: Vec<Answer>,
    open: Vec<Answer>,
}

/// The answer to one question. Of two answers, the greater one is newer.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
struct Answer {
    changes: u32,
    choices: BTreeSet<u8>,
}

impl ExamRecord {
    /// Returns the number of finished attempts.
    #[must_use]
    pub fn finished_count(&self) -> u32 {
        self.finished_count
    }

    /// Returns the last finished attempt.
    #[must_use]
    pub fn finished(&self) -> Option<Attempt> {
        (self.finished_count > 0).then(|| attempt(&self.finished))
    }

    /// Returns the attempt in progress, which has no answers until the learner gives one.
    #[must_use]
    pub fn open(&self) -> Attempt {
        attempt(&self.open)
    }

    /// Sets an answer of the attempt in progress.
    pub fn answer(&mut self, question: usize, choices: BTreeSet<u8>) {
        self.make_room(question + 1);
        let answer = &mut self.open[question];
        if answer.choices != choices {
            *answer = Answer { changes: answer.changes.saturating_add(1), choices };
        }
    }

    /// Finishes the attempt in progress, which replaces the last finished one.
    pub fn finish(&mut self) {
        self.finished_count = self.finished_count.saturating_add(1);
        self.finished = std::mem::take(&mut self.open);
    }

    /// Combines two copies. The one with more finished attempts wins. Otherwise, each question gets
    /// its newer answer, and the finished attempt is this copy's.
    pub(crate) fn merged(mut self, other: Self) -> Self {
        if other.finished_count != self.finished_count {
            return if other.finished_count > self.finished_count { other } else { self };
        }
        self.make_room(other.open.len());
        for (ours, theirs) in self.open.iter_mut().zip(other.open) {
            if theirs > *ours {
                *ours = theirs;
            }
        }
        self
    }

    fn make_room(&mut self, questions: usize) {
        self.open.resize(self.open.len().max(questions), Answer::default());
    }

    /// Parses the stored text. A damaged line loses only its own attempt.
    pub(crate) fn from_text(text: &str) -> Self {
        let mut record = Self::default();
        for line in text.lines() {
            let mut words = line.split(' ');
            let state = words.next().and_then(split_count);
            match (state, words.map(Answer::from_word).collect()) {
                (Some(("open", _)), Some(answers)) => record.open = answers,
                (Some(("finished", count)), Some(answers)) => {
                    (record.finished_count, record.finished) = (count.unwrap_or(1), answers);
                }
                _ => {}
            }
        }
        record
    }

    pub(crate) fn to_text(&self) -> String {
        let line = |state: String, answers: &[Answer]| {
            answers.iter().fold(state, |line, answer| line + " " + &answer.to_word())
        };
        let mut lines = Vec::new();
        if self.finished_count > 0 {
            let state = with_count("finished".to_owned(), self.finished_count, 1);
            lines.push(line(state, &self.finished));
        }
        if !self.open.is_empty() {
            lines.push(line("open".to_owned(), &self.open));
        }
        lines.join("\n")
    }
}

impl Answer {
    fn from_word(word: &str) -> Option<Self> {
        let (list, changes) = split_count(word)?;
        let mut choices = BTreeSet::new();
        for choice in list.split(',').filter(|_| list != "-") {
            choices.insert(choice.parse().ok()?);
        }
        Some(Self { changes: changes.unwrap_or(u32::from(!choices.is_empty())), choices })
    }

    fn to_word(&self) -> String {
        let choices: Vec<String> = self.choices.iter().map(u8::to_string).collect();
        let list = if choices.is_empty() { "-".to_owned() } else { choices.join(",") };
        with_count(list, self.changes, u32::from(!choices.is_empty()))
    }
}

fn attempt(answers: &[Answer]) -> Attempt {
    answers.iter().map(|answer| answer.choices.clone()).collect()
}

/// Splits a word such as `0,2@3`. Returns `None` if its count is not a number.
fn split_count(word: &str) -> Option<(&str, Option<u32>)> {
    match word.split_once('@') {
        Some((word, count)) => Some((word, Some(count.parse().ok()?))),
        None => Some((word, None)),
    }
}

fn with_count(mut word: String, count: u32, implied: u32) -> String {
    if count != implied {
        // Writing to a string cannot fail.
        let _ = write!(word, "@{count}");
    }
    word
}
