//! A student's answers to a fixed-length exam.

use std::collections::BTreeSet;
use std::fmt;

use crate::task::Task;

/// The answers given so far.
///
/// The browser stores an attempt as text, such as `open 0,2 - 1`. The first word is `open` or
/// `finished`. Each remaining word lists the choices selected for one question, or is `-` if that
/// question is unanswered.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Attempt {
    answers: Vec<BTreeSet<u8>>,
    is_finished: bool,
}

impl Attempt {
    /// Starts an attempt at an exam that has the given number of questions.
    #[must_use]
    pub fn new(questions: usize) -> Self {
        Self { answers: vec![BTreeSet::new(); questions], is_finished: false }
    }

    /// Parses a stored attempt. Returns `None` if the text is invalid or does not have the given
    /// number of questions.
    #[must_use]
    pub fn parse(text: &str, questions: usize) -> Option<Self> {
        let mut words = text.split(' ');
        let state = words.next().filter(|state| ["open", "finished"].contains(state))?;
        let choices = |word: &str| match word {
            "-" => Some(BTreeSet::new()),
            _ => word.split(',').map(|choice| choice.parse().ok()).collect(),
        };
        let answers: Vec<_> = words.map(choices).collect::<Option<_>>()?;
        (answers.len() == questions).then_some(Self { answers, is_finished: state == "finished" })
    }

    /// Returns the answer to a question, as indexes into [`Task::choices`].
    #[must_use]
    pub fn answer(&self, question: usize) -> Option<&BTreeSet<u8>> {
        self.answers.get(question).filter(|choices| !choices.is_empty())
    }

    /// Sets the answer to a question and returns the updated attempt. A finished attempt is
    /// returned unchanged.
    #[must_use]
    pub fn with_answer(mut self, question: usize, choices: BTreeSet<u8>) -> Self {
        if let Some(answer) = self.answers.get_mut(question).filter(|_| !self.is_finished) {
            *answer = choices;
        }
        self
    }

    /// Returns the number of answered questions.
    #[must_use]
    pub fn answered(&self) -> usize {
        self.answers.iter().filter(|choices| !choices.is_empty()).count()
    }

    /// Ends the attempt.
    #[must_use]
    pub fn finish(self) -> Self {
        Self { is_finished: true, ..self }
    }

    /// Returns whether the attempt has ended.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.is_finished
    }

    /// Returns the number of correct answers. An answer is correct if it includes all the right
    /// choices and no others.
    #[must_use]
    pub fn score<'a>(&self, tasks: impl IntoIterator<Item = &'a Task>) -> usize {
        let answers = tasks.into_iter().zip(&self.answers);
        answers.filter(|(task, choices)| task.correct_choices() == **choices).count()
    }
}

impl fmt::Display for Attempt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.is_finished { "finished" } else { "open" })?;
        self.answers.iter().try_for_each(|choices| {
            let choices: Vec<String> = choices.iter().map(u8::to_string).collect();
            write!(f, " {}", if choices.is_empty() { "-".to_owned() } else { choices.join(",") })
        })
    }
}
