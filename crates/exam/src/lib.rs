//! Exam questions about Raft logs, in the style of the paper's Figures 7 and 8.
//!
//! No answer is hard-coded. To build a question, we run a simulated cluster through a scenario of
//! elections, client requests and partial replication (see [`LeaderTerms`]). The question asks about the
//! resulting logs, and we find the answer by simulating what the servers do next. For logs that
//! cannot occur, the answer names the Raft guarantee that they violate.
//!
//! ```
//! use exam::{ExamAnswer, ExamQuestion};
//!
//! let task = exam::task(0).expect("every number has a question");
//! assert_eq!(task.question, ExamQuestion::CanWin);
//! assert_eq!(task.logs, [vec![1, 1, 2], vec![1, 1, 2], vec![1, 1]]);
//! assert!(matches!(task.answer, ExamAnswer::Servers(servers) if servers.len() == 2));
//! ```
//!
//! The lowest-numbered questions are curated. The rest are generated randomly with the question's
//! number as the seed, so everyone gets the same questions. Among the generated questions, some
//! answers are far more common than others, so [`next_number`] and [`ExamPlan`] select questions so
//! that each kind of answer comes up about equally often.

mod attempt;
mod judge;
mod plan;
mod questions;
mod scenario;
mod score;
mod task;
mod topic;

pub use attempt::Attempt;
pub use judge::{ImpossibleLogs, check_logs};
pub use plan::{ExamPlan, MAX_QUESTIONS, PlanError};
pub use questions::balanced::next_number;
pub use questions::curated::CURATED_COUNT;
pub use scenario::leaders::{InvalidLeaderTerms, LeaderTerm, LeaderTerms};
pub use scenario::replication::Copies;
pub use scenario::simulation::Election;
pub use score::{ExamScore, ParseScoreError};
pub use task::{ExamAnswer, ExamQuestion, Justification, Task};
pub use topic::Topic;

/// Returns the question with this number. Questions numbered below [`CURATED_COUNT`] are curated, and the
/// rest are generated. The same number always gives the same question.
#[must_use]
pub fn task(number: u64) -> Option<Task> {
    questions::curated::curated(number).or_else(|| questions::random::random(number))
}
