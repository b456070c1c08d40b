//! The binary encoding of [`Attachments`]. Reading them also checks that a lesson's other runs replay.

use cluster::history::{BranchId, MAX_BRANCHES, MAX_STEPS, Run};
use lesson::MAX_LESSON_BYTES;
use script::{MAX_LINES, MAX_SCRIPT_BYTES};

use crate::attachments::{AttachedLesson, AttachedScript, Attachments, ScriptStep};
use crate::codec::bytes::{ByteReader, ByteWriter};
use crate::codec::run::{StartSupport, read_position, read_run, write_position, write_run};
use crate::codec::values::{read_mode, write_mode};
use crate::progress::StoredLesson;
use crate::replay;

/// The maximum number of steps in all of a lesson's other runs.
const MAX_OTHER_STEPS: u64 = 200_000;

/// The maximum cost of replaying one of those runs: a fixed amount, and an amount per step.
const OTHER_RUN_WORK: (u64, u64) = (20_000, 20);

impl Attachments {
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

impl ScriptStep {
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
