//! How far somebody is with the questions.

use std::fmt;
use std::str::FromStr;

/// The question that is asked, and how the earlier ones were answered.
///
/// As text, which a browser keeps: `17 9 12`, and whether this question was answered rightly, if it was.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ExamScore {
    /// The number of the question, from 0.
    pub number: u64,
    /// How many answers were right.
    pub right: u64,
    /// How many answers there were.
    pub answered: u64,
    /// Whether this question was answered rightly; `None` before it is answered.
    pub verdict: Option<bool>,
}

/// The text is no score.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NoExamScore;

impl ExamScore {
    /// The score after this answer. A question counts once.
    #[must_use]
    pub fn after(self, is_right: bool) -> Self {
        if self.verdict.is_some() {
            return self;
        }
        let right = self.right + u64::from(is_right);
        Self { right, answered: self.answered + 1, verdict: Some(is_right), ..self }
    }

    /// The score moved to question `number`, which has no verdict yet.
    #[must_use]
    pub fn at(self, number: u64) -> Self {
        Self { number, verdict: None, ..self }
    }
}

impl fmt::Display for ExamScore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { number, right, answered, verdict } = self;
        write!(f, "{number} {right} {answered}")?;
        verdict.map_or(Ok(()), |is_right| write!(f, " {is_right}"))
    }
}

impl FromStr for ExamScore {
    type Err = NoExamScore;

    fn from_str(text: &str) -> Result<Self, NoExamScore> {
        let mut words = text.split(' ');
        let mut count = || words.next()?.parse().ok();
        let (number, right, answered) = (count(), count(), count());
        let verdict = words.next().map(str::parse).transpose().map_err(|_| NoExamScore)?;
        match (number, right, answered) {
            (Some(number), Some(right), Some(answered)) if right <= answered => {
                Ok(Self { number, right, answered, verdict })
            }
            _ => Err(NoExamScore),
        }
    }
}
