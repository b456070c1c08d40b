//! The scripts and the custom lesson that are saved together with a run, and their binary encoding.
//!
//! Both are saved as source text, which the page parses again. This crate only limits their size.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::{BranchId, MAX_BRANCHES, MAX_STEPS, Run};
use lesson::MAX_LESSON_BYTES;
use raft::Micros;
use script::{MAX_LINES, MAX_SCRIPT_BYTES};

use crate::codec::bytes::{ByteReader, ByteWriter};
use crate::codec::run::{StartSupport, read_position, read_run, write_position, write_run};
use crate::codec::values::{read_mode, write_mode};
use crate::progress::StoredLesson;
use crate::replay;

/// The maximum number of steps in all of a lesson's other runs.
const MAX_OTHER_STEPS: u64 = 200_000;

/// The maximum cost of replaying one of those runs: a fixed amount, and an amount per step.
const OTHER_RUN_WORK: (u64, u64) = (20_000, 20);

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

    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        let mut out = ByteWriter::default();
        out.number(self.scripts.len() as u64);
        for AttachedScript { source, steps } in &self.scripts {
            out.bytes(source.as_bytes());
            out.number(steps.len() as u64);
            steps.iter().for_each(|step| step.write(&mut out));
        }
        out.optional(self.lesson.as_ref(), |out, lesson| {
            out.bytes(lesson.source.as_bytes());
            lesson.write_progress(out);
        });
        out.into_bytes()
    }

    pub(crate) fn from_bytes(bytes: &[u8]) -> Option<Self> {
        // Every item takes at least one byte.
        let (max_items, mut bytes) = (bytes.len(), ByteReader::new(bytes));
        let mut scripts = Vec::new();
        for _ in 0..bytes.count(max_items)? {
            let source = bytes.text(MAX_SCRIPT_BYTES)?.into();
            let steps = (0..bytes.count(max_items)?).map(|_| ScriptStep::read(&mut bytes));
            scripts.push(AttachedScript { source, steps: steps.collect::<Option<_>>()? });
        }
        let lesson = bytes.optional(|bytes| {
            AttachedLesson::new(bytes.text(MAX_LESSON_BYTES)?.into()).read_progress(bytes)
        })?;
        bytes.end().map(|()| Self { scripts, lesson })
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

    fn write(&self, out: &mut ByteWriter) {
        out.number(self.branch.0.into());
        write_position(out, self.to, self.at);
        out.number(self.to.saturating_sub(self.from));
        out.number(self.commands_run as u64);
        write_mode(out, self.mode);
    }

    fn read(bytes: &mut ByteReader<'_>) -> Option<Self> {
        let branch = BranchId(bytes.number()?.try_into().ok()?);
        let (to, at) = read_position(bytes, MAX_STEPS)?;
        let from = to - bytes.number_up_to(to)?;
        let commands_run = bytes.count(MAX_LINES)?;
        Some(Self { branch, from, to, commands_run, at, mode: read_mode(bytes)? })
    }
}

impl AttachedLesson {
    /// Creates a lesson without progress.
    #[must_use]
    pub fn new(source: Rc<str>) -> Self {
        Self { source, progress: None, other_runs: Vec::new() }
    }

    pub(crate) fn write_progress(&self, out: &mut ByteWriter) {
        StoredLesson::write(self.progress.as_ref(), out);
        let encode = |run| {
            let mut out = ByteWriter::default();
            write_run(&mut out, run, StartSupport::Optional).ok().map(|()| out.into_bytes())
        };
        let runs: Vec<_> = self.other_runs.iter().take(MAX_BRANCHES).map_while(encode).collect();
        out.number(runs.len() as u64);
        runs.iter().for_each(|run| out.bytes(run));
    }

    pub(crate) fn read_progress(mut self, bytes: &mut ByteReader<'_>) -> Option<Self> {
        self.progress = StoredLesson::read(bytes, true)?;
        for _ in 0..bytes.count(MAX_BRANCHES)? {
            let mut run = ByteReader::new(bytes.bytes(usize::MAX)?);
            self.other_runs.push(read_run(&mut run, StartSupport::Optional)?);
        }
        let (mut steps, (base, per_step)) = (0, OTHER_RUN_WORK);
        let replays = |run: &&Run| {
            steps += run.steps;
            steps <= MAX_OTHER_STEPS
                && replay::play(run, (base + per_step * run.steps) as usize).is_ok()
        };
        let usable = self.other_runs.iter().take_while(replays).count();
        self.other_runs.truncate(usable);
        Some(self)
    }
}
