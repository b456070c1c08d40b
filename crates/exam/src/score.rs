//! A learner's progress through the practice questions.

use std::fmt;
use std::str::FromStr;

/// The current question and the score so far.
///
/// The browser stores this as text. For example, `17 9 12` means that the learner is on question 17
/// and has answered 9 of 12 correctly. Once the current question has been answered, the text also
/// ends with the verdict, `true` or `false`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ExamScore {
    /// The number of the current question, starting at 0.
    pub number: u64,
    /// The number of correct answers.
    pub correct: u64,
    /// The total number of answers.
    pub answered: u64,
    /// Whether the current question was answered correctly, or `None` if it is unanswered.
    pub verdict: Option<bool>,
}

/// The error for text that is not a valid score.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ParseScoreError;

impl ExamScore {
    /// Returns the score after an answer. Only the first answer to a question counts.
    #[must_use]
    pub fn after(self, is_correct: bool) -> Self {
        if self.verdict.is_some() {
            return self;
        }
        let correct = self.correct + u64::from(is_correct);
        Self { correct, answered: self.answered + 1, verdict: Some(is_correct), ..self }
    }

    /// Moves to question `number`, which starts out unanswered.
    #[must_use]
    pub fn at(self, number: u64) -> Self {
        Self { number, verdict: None, ..self }
    }
}

impl fmt::Display for ExamScore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { number, correct, answered, verdict } = self;
        write!(f, "{number} {correct} {answered}")?;
        verdict.map_or(Ok(()), |is_correct| write!(f, " {is_correct}"))
    }
}

impl FromStr for ExamScore {
    type Err = ParseScoreError;

    fn from_str(text: &str) -> Result<Self, ParseScoreError> {
        let mut words = text.split(' ');
        let mut next_number = || words.next()?.parse().ok();
        let (number, correct, answered) = (next_number(), next_number(), next_number());
        let verdict = words.next().map(str::parse).transpose().map_err(|_| ParseScoreError)?;
        match (number, correct, answered) {
            (Some(number), Some(correct), Some(answered)) if correct <= answered => {
                Ok(Self { number, correct, answered, verdict })
            }
            _ => Err(ParseScoreError),
        }
    }
}
