//! The learner's progress through a lesson, as saved in browser storage, links and files.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::BranchId;
use lesson::Answers;
use raft::Micros;

/// The open lesson and the learner's progress through it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoredLesson {
    /// The lesson's id, as used in URLs.
    pub slug: Rc<str>,
    /// Whether the learner has left the lesson to experiment freely.
    pub is_closed: bool,
    /// A checkpoint for each step that the learner took in the lesson. The last checkpoint is where
    /// the learner is now.
    pub checkpoints: Vec<StoredCheckpoint>,
    /// The answers to the lesson's questions.
    pub answers: Answers,
}

/// A checkpoint: a position in a lesson, together with the corresponding position in the
/// simulation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StoredCheckpoint {
    /// The lesson page, counting from 0.
    pub page: usize,
    /// The number of script lines on that page that had been executed.
    pub line: usize,
    /// The branch of the timeline that was shown.
    pub branch: BranchId,
    /// The number of simulation steps that had happened.
    pub position: u64,
    /// The virtual time, in microseconds.
    pub at: Micros,
    /// Whether the clock was running or paused.
    pub mode: Mode,
}
