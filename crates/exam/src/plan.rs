//! A fixed-length exam, defined by its topics, its number of questions and a seed.

use std::fmt;

use crate::questions::balanced::select;
use crate::task::Task;
use crate::topic::Topic;

/// The maximum number of questions in an exam.
pub const MAX_QUESTIONS: usize = 30;

/// The maximum number of questions per topic. It cannot be much higher, because [`Topic::Clients`]
/// would run out of distinct questions.
const MAX_PER_TOPIC: usize = 15;

/// The definition of an exam. Equal plans have the same questions in the same order.
///
/// A plan is displayed as the query string for a link to the exam, such as
/// `topics=elections,safety&questions=10&seed=7`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExamPlan {
    topics: Vec<Topic>,
    questions: usize,
    seed: u64,
}

/// The reason why an [`ExamPlan`] is invalid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PlanError {
    /// The list of topics is empty or contains an unknown topic.
    Topics,
    /// The number of questions is not between 1 and the maximum for the chosen topics. The field
    /// holds that maximum.
    Questions(usize),
    /// The seed is not an unsigned 64-bit number.
    Seed,
}

impl Default for ExamPlan {
    fn default() -> Self {
        Self { topics: Topic::ALL.to_vec(), questions: 10, seed: 1 }
    }
}

impl ExamPlan {
    /// The names of the query parameters in a link to an exam.
    pub const PARAMETERS: [&str; 3] = ["topics", "questions", "seed"];

    /// Parses the values of the [parameters](Self::PARAMETERS). The topics are separated by commas,
    /// and their order does not matter.
    ///
    /// # Errors
    /// Returns an error for the first invalid parameter.
    pub fn parse([topics, questions, seed]: [&str; 3]) -> Result<Self, PlanError> {
        let names: Vec<&str> = topics.split(',').map(str::trim).collect();
        if !names.iter().all(|name| Topic::ALL.iter().any(|topic| topic.name() == *name)) {
            return Err(PlanError::Topics);
        }
        let topics: Vec<Topic> =
            Topic::ALL.iter().copied().filter(|topic| names.contains(&topic.name())).collect();
        let max = MAX_QUESTIONS.min(MAX_PER_TOPIC * topics.len());
        let questions = questions.trim().parse().ok().filter(|count| (1..=max).contains(count));
        let questions = questions.ok_or(PlanError::Questions(max))?;
        Ok(Self { topics, questions, seed: seed.trim().parse().map_err(|_| PlanError::Seed)? })
    }

    /// Returns the values of the [parameters](Self::PARAMETERS).
    #[must_use]
    pub fn values(&self) -> [String; 3] {
        let names: Vec<&str> = self.topics.iter().map(|topic| topic.name()).collect();
        [names.join(","), self.questions.to_string(), self.seed.to_string()]
    }

    /// Returns the seed.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Generates the questions. Each comes with its number, which [`task`](crate::task()) accepts
    /// to generate the same question again.
    #[must_use]
    pub fn questions(&self) -> Vec<(u64, Task)> {
        select(&self.topics, self.questions, self.seed)
    }
}

impl fmt::Display for ExamPlan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs = Self::PARAMETERS.iter().zip(self.values());
        let pairs: Vec<String> = pairs.map(|(name, value)| format!("{name}={value}")).collect();
        f.write_str(&pairs.join("&"))
    }
}
