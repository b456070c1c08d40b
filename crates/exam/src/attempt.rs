//! A student's answers to a fixed-length exam.

use std::collections::BTreeSet;

use crate::task::Task;

/// The answers of one attempt.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Attempt {
    answers: Vec<BTreeSet<u8>>,
}

/// Collects the choices selected for each question. An empty set means that there is no answer.
impl FromIterator<BTreeSet<u8>> for Attempt {
    fn from_iter<I: IntoIterator<Item = BTreeSet<u8>>>(answers: I) -> Self {
        Self { answers: answers.into_iter().collect() }
    }
}

impl Attempt {
    /// Returns the answer to a question, as indexes into [`Task::choices`].
    #[must_use]
    pub fn answer(&self, question: usize) -> Option<&BTreeSet<u8>> {
        self.answers.get(question).filter(|choices| !choices.is_empty())
    }

    /// Returns the number of answered questions.
    #[must_use]
    pub fn answered(&self) -> usize {
        self.answers.iter().filter(|choices| !choices.is_empty()).count()
    }

    /// Returns the number of correct answers. An answer is correct if it includes all the right
    /// choices and no others.
    #[must_use]
    pub fn score<'a>(&self, tasks: impl IntoIterator<Item = &'a Task>) -> usize {
        let answers = tasks.into_iter().zip(&self.answers);
        answers.filter(|(task, choices)| task.correct_choices() == **choices).count()
    }
}
