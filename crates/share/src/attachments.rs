//! The scripts and the custom lesson that are saved together with a run.
//!
//! Both are saved as source text, which the page parses again. This crate only limits their size.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::{BranchId, Run};
use raft::Micros;

use crate::progress::StoredLesson;

/// The scripts and the custom lesson that were loaded when a run was saved.
///
/// Positions name their branch. In browser storage, that is a branch of the session. In a link or a
/// file, it is [`Self::SAVED_RUN`] or one of the lesson's [other runs](AttachedLesson::other_runs).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Attachments {
    /// The scripts, most important first.
    pub scripts: Vec<AttachedScript>,
    /// The custom lesson.
    pub lesson: Option<AttachedLesson>,
}

/// A script and the progress through it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AttachedScript {
    /// The text of the script.
    pub source: Rc<str>,
    /// The steps that have run, starting with the script's setup.
    pub steps: Vec<ScriptStep>,
}

/// The part of a run that one step of a script produced.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ScriptStep {
    /// The branch on which the step ran.
    pub branch: BranchId,
    /// The position before the step.
    pub from: u64,
    /// The position after the step.
    pub to: u64,
    /// The number of the script's commands that had run after the step.
    pub commands_run: usize,
    /// The virtual time after the step.
    pub at: Micros,
    /// The clock mode after the step.
    pub mode: Mode,
}

/// A lesson and the progress through it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AttachedLesson {
    /// The Markdown of a custom lesson. It is empty for a lesson of the course, which the progress
    /// names.
    pub source: Rc<str>,
    /// The progress. Browser storage keeps it in the session instead.
    pub progress: Option<StoredLesson>,
    /// The other runs that the progress refers to, as branches 1, 2 and so on. When a link or a
    /// file is opened, the list ends before the first run that cannot be replayed.
    pub other_runs: Vec<Run>,
}

impl Attachments {
    /// The branch that represents the run of a link or a file.
    pub const SAVED_RUN: BranchId = BranchId(0);

    /// Returns whether there is neither a script nor a lesson.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.scripts.is_empty() && self.lesson.is_none()
    }
}

impl AttachedScript {
    /// Creates a script of which no step has run.
    #[must_use]
    pub fn new(source: Rc<str>) -> Self {
        Self { source, steps: Vec::new() }
    }
}

impl ScriptStep {
    /// Creates a step that ran between two positions and ended with the clock at `at` in `mode`.
    #[must_use]
    pub fn new(
        branch: BranchId,
        (from, to): (u64, u64),
        commands_run: usize,
        (at, mode): (Micros, Mode),
    ) -> Self {
        Self { branch, from, to, commands_run, at, mode }
    }
}

impl AttachedLesson {
    /// Creates a lesson without progress.
    #[must_use]
    pub fn new(source: Rc<str>) -> Self {
        Self { source, progress: None, other_runs: Vec::new() }
    }
}
