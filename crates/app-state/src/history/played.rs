//! Remembers which part of the history each line of a script produced.

use std::rc::Rc;

use cluster::Mode;
use cluster::history::{BranchId, History};
use raft::Micros;
use script::Error;
use share::{AttachedScript, ScriptStep};

use super::program::Program;

/// A script line that has run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct PlayedLine {
    /// The position where the line started.
    pub(super) from: u64,
    /// The position where it ended.
    pub(super) to: u64,
    /// The time at which it ended, which may be later than its last step.
    pub(super) at: Micros,
    /// The mode in which it left the cluster.
    pub(super) mode: Mode,
    /// The state of the script afterward.
    pub(super) program: Rc<Program>,
    /// The error that cut the line short, until playback reaches it.
    pub(super) error: Option<Rc<Error>>,
}

/// The script lines that have run on one branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedScript(Vec<PlayedLine>);

/// The script lines that have run, grouped by branch and sorted by where they end. The branches are
/// in a sorted list, because a map would add its code to the first download.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Programs(Rc<Vec<(BranchId, Vec<PlayedLine>)>>);

impl Programs {
    fn slot(&self, branch: BranchId) -> Result<usize, usize> {
        self.0.binary_search_by_key(&branch, |(id, _)| *id)
    }

    fn lines_mut(&mut self, branch: BranchId) -> Option<&mut Vec<PlayedLine>> {
        let nth = self.slot(branch).ok()?;
        Some(&mut Rc::make_mut(&mut self.0)[nth].1)
    }

    fn lines_or_new(&mut self, branch: BranchId) -> &mut Vec<PlayedLine> {
        let nth = self.slot(branch).unwrap_or_else(|nth| {
            Rc::make_mut(&mut self.0).insert(nth, (branch, Vec::new()));
            nth
        });
        &mut Rc::make_mut(&mut self.0)[nth].1
    }

    /// Returns the lines that have run on a branch.
    pub(super) fn lines(&self, branch: BranchId) -> &[PlayedLine] {
        self.slot(branch).map_or(&[], |nth| &self.0[nth].1)
    }

    /// Returns the last line that had ended by `position`.
    pub(super) fn at(&self, branch: BranchId, position: u64) -> Option<&PlayedLine> {
        self.lines(branch).iter().rev().find(|line| line.to <= position)
    }

    pub(super) fn at_mut(&mut self, branch: BranchId, position: u64) -> Option<&mut PlayedLine> {
        let lines = self.lines_mut(branch)?;
        lines.iter_mut().rev().find(|line| line.to <= position)
    }

    /// Returns the start position of the line that ended at `position`.
    pub(super) fn line_start(&self, branch: BranchId, position: u64) -> Option<u64> {
        let lines = self.lines(branch);
        lines
            .iter()
            .rev()
            .find(|line| line.to == position && line.from < position)
            .map(|line| line.from)
    }

    /// Returns the end position of the line that started at `position`.
    pub(super) fn line_end(&self, branch: BranchId, position: u64) -> Option<u64> {
        let lines = self.lines(branch);
        lines.iter().find(|line| line.from == position && line.to > position).map(|line| line.to)
    }

    /// Returns whether a line produced the step that follows `position`.
    pub(super) fn covers(&self, branch: BranchId, position: u64) -> bool {
        self.lines(branch).iter().any(|line| line.from <= position && position < line.to)
    }

    /// Records a line, replacing an earlier record with the same positions.
    pub(super) fn record(&mut self, branch: BranchId, line: PlayedLine) {
        let lines = self.lines_or_new(branch);
        match lines.binary_search_by_key(&(line.to, line.from), |it| (it.to, it.from)) {
            Ok(index) => lines[index] = line,
            Err(index) => lines.insert(index, line),
        }
    }

    /// Removes the lines that come after `line`.
    pub(super) fn forget_after(&mut self, branch: BranchId, line: &PlayedLine) {
        if let Some(lines) = self.lines_mut(branch) {
            lines.retain(|other| (other.to, other.from) <= (line.to, line.from));
        }
    }

    /// Records that the run moved from branch `from` to branch `to` at `position`, or that the fork
    /// point of `from` moved there. `to` inherits the lines that had run by then. If it is a parent
    /// that ran the same script, it keeps its own lines, which match its later recorded steps.
    pub(super) fn fork(&mut self, from: BranchId, to: BranchId, position: u64) {
        let program = |branch| self.at(branch, position).map(|line| &line.program);
        let is_same = from != to && program(from) == program(to);
        if self.slot(from).is_ok() && !is_same {
            let shared =
                self.lines(from).iter().filter(|line| line.to <= position).cloned().collect();
            *self.lines_or_new(to) = shared;
        }
    }

    /// Sets or removes a branch's script and returns the old one.
    pub(super) fn swap(
        &mut self,
        branch: BranchId,
        script: Option<PlayedScript>,
    ) -> Option<PlayedScript> {
        let before = self.slot(branch).ok().map(|nth| Rc::make_mut(&mut self.0).remove(nth).1);
        if let Some(PlayedScript(lines)) = script {
            *self.lines_or_new(branch) = lines;
        }
        before.map(PlayedScript)
    }

    /// Returns the scripts of these branches, in the order of their first use. Each pair holds a
    /// branch and the ID to save it under.
    pub(super) fn attached(&self, branches: &[(BranchId, BranchId)]) -> Vec<AttachedScript> {
        let mut scripts: Vec<AttachedScript> = Vec::new();
        for (branch, saved_as) in branches {
            for PlayedLine { from, to, at, mode, program, .. } in self.lines(*branch) {
                let known = scripts.iter().position(|it| it.source == *program.source());
                let index = known.unwrap_or_else(|| {
                    scripts.push(AttachedScript::new(program.source().clone()));
                    scripts.len() - 1
                });
                let (commands_run, _) = program.progress();
                let step = ScriptStep::new(*saved_as, (*from, *to), commands_run, (*at, *mode));
                scripts[index].steps.push(step);
            }
        }
        scripts
    }

    /// Adds a saved script. `branch_of` translates the saved branch IDs. Steps that lie outside the
    /// history or the script are ignored.
    pub(super) fn attach(
        &mut self,
        script: &AttachedScript,
        history: &History,
        branch_of: &dyn Fn(BranchId) -> Option<BranchId>,
    ) -> Result<(), Error> {
        let program = Program::new(&script.source)?;
        let mut steps = script.steps.clone();
        // In this order, each line is appended to its branch.
        cluster::sort_by_key(&mut steps, |step| (step.to, step.from));
        for ScriptStep { branch, from, to, commands_run, at, mode, .. } in steps {
            let branch = branch_of(branch).and_then(|id| history.get(id));
            let branch = branch.filter(|branch| from <= to && to <= branch.len());
            if let Some((branch, program)) = branch.zip(program.resumed_after(commands_run)) {
                let program = Rc::new(program);
                self.record(branch.id(), PlayedLine { from, to, at, mode, program, error: None });
            }
        }
        Ok(())
    }
}
