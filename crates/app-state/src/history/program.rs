//! Runs a script one line at a time, and remembers which part of the history each line produced.
//!
//! A *position* is an index into one branch of the recorded history.

use std::collections::BTreeMap;
use std::rc::Rc;

use cluster::history::BranchId;
use cluster::{Cluster, Command, EnvelopeId, Settings};
use script::{Error, Instruction, NoteAct, Played, Runner, Statement};

/// A script and the progress through it.
#[derive(Clone, Debug)]
pub struct Program {
    lines: Rc<[Statement]>,
    /// The number of lines that have run so far.
    lines_run: usize,
    runner: Runner,
}

impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.lines, &other.lines) && self.lines_run == other.lines_run
    }
}

impl Eq for Program {}

impl Program {
    /// Parses a script.
    ///
    /// # Errors
    /// Returns the first syntax error.
    pub fn new(text: &str) -> Result<Self, Error> {
        let lines = script::parse(text)?.lines.into();
        Ok(Self { lines, lines_run: 0, runner: Runner::new() })
    }

    /// Returns the next line, or `None` at the end.
    #[must_use]
    pub fn next_line(&self) -> Option<&Statement> {
        self.lines.get(self.lines_run)
    }

    /// Returns the number of lines that have run and the total number of lines.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        (self.lines_run, self.lines.len())
    }

    /// Runs the setup lines at the start of the script. These configure the cluster without
    /// advancing the simulation. Returns a record of the new cluster's creation and of the commands
    /// that were applied to it.
    ///
    /// # Errors
    /// Returns the error of the first line that fails.
    pub fn run_setup(&mut self) -> Result<Vec<Played>, Error> {
        self.runner.record();
        self.play_setup_lines()?;
        self.check_reachable()?;
        let played = [Played::Fresh(Settings::default(), Vec::new())];
        Ok(played.into_iter().chain(self.runner.take_record()).collect())
    }

    /// Runs the setup lines on an existing cluster.
    ///
    /// # Errors
    /// Returns the error of the first line that fails.
    pub fn run_setup_on(&mut self, cluster: &Cluster) -> Result<Vec<Played>, Error> {
        self.runner.adopt(cluster.clone());
        self.runner.record();
        self.play_setup_lines()?;
        Ok(self.runner.take_record())
    }

    fn play_setup_lines(&mut self) -> Result<(), Error> {
        let mut events = Vec::new();
        while let Some(line) = self.lines.get(self.lines_run).filter(|line| is_setup(&line.command))
        {
            self.runner.run_line(line, &mut events)?;
            self.lines_run += 1;
        }
        Ok(())
    }

    /// Fails if the setup lines produced a cluster state that Raft could never reach. The check is
    /// skipped while the script still has servers to set up.
    fn check_reachable(&self) -> Result<(), Error> {
        let is_setup_done = self.next_line().is_none_or(|line| line.command.begins());
        let last = self.lines[..self.lines_run].last().filter(|_| is_setup_done);
        last.map_or(Ok(()), |line| line.check_reachable(&self.runner))
    }

    /// Runs the next line on `cluster`, together with the `expect` lines that follow it. Returns
    /// the resulting commands and the first error. After an error, the script stays at the failed
    /// line.
    pub fn play(&mut self, cluster: &Cluster) -> (Vec<Played>, Result<(), Error>) {
        self.runner.adopt(cluster.clone());
        self.runner.record();
        let result = self.play_lines();
        (self.runner.take_record(), result)
    }

    fn play_lines(&mut self) -> Result<(), Error> {
        let mut events = Vec::new();
        while let Some(line) = self.lines.get(self.lines_run) {
            self.runner.run_line(line, &mut events)?;
            self.lines_run += 1;
            let is_expectation = |line: &Statement| matches!(line.command, Instruction::Expect(_));
            if !events.is_empty() && !self.next_line().is_some_and(is_expectation) {
                break;
            }
        }
        Ok(())
    }

    /// Returns the message that the next line delivers, if it delivers exactly one.
    #[must_use]
    pub fn next_delivery(&self, cluster: &Cluster) -> Option<EnvelopeId> {
        let Instruction::Notes(NoteAct::Deliver, selector) = &self.next_line()?.command else {
            return None;
        };
        let mut runner = self.runner.clone();
        runner.adopt(cluster.clone());
        match runner.select(selector).ok()?[..] {
            [message] => Some(message),
            _ => None,
        }
    }
}

fn is_setup(command: &Instruction) -> bool {
    let is_rule = |command: &Command| matches!(command, Command::Break(_) | Command::Mend(_));
    command.sets_the_stage()
        || matches!(command, Instruction::Apply { commands, .. } if commands.iter().all(is_rule))
}

/// A script line that has run: the positions where it started and ended, and the state of the
/// script afterward.
#[derive(Clone, PartialEq, Eq, Debug)]
struct PlayedLine {
    from: u64,
    to: u64,
    program: Rc<Program>,
}

/// The script lines that have run on one branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedScript(Vec<PlayedLine>);

/// The script lines that have run, grouped by branch.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Programs(Rc<BTreeMap<BranchId, Vec<PlayedLine>>>);

impl Programs {
    /// Returns the state that a branch's script was in at `position`.
    #[must_use]
    pub fn at(&self, branch: BranchId, position: u64) -> Option<&Rc<Program>> {
        let lines = self.0.get(&branch)?;
        lines.iter().rev().find(|line| line.to <= position).map(|line| &line.program)
    }

    /// Returns the start position of the line that ended at `position`.
    #[must_use]
    pub fn line_start(&self, branch: BranchId, position: u64) -> Option<u64> {
        let lines = self.0.get(&branch)?;
        lines
            .iter()
            .rev()
            .find(|line| line.to == position && line.from < position)
            .map(|line| line.from)
    }

    /// Returns the end position of the line that started at `position`.
    #[must_use]
    pub fn line_end(&self, branch: BranchId, position: u64) -> Option<u64> {
        let lines = self.0.get(&branch)?;
        lines.iter().find(|line| line.from == position && line.to > position).map(|line| line.to)
    }

    /// Records that a line ran between two positions.
    pub fn record(&mut self, branch: BranchId, (from, to): (u64, u64), program: Program) {
        let lines = Rc::make_mut(&mut self.0).entry(branch).or_default();
        // Replaying a line replaces its earlier record.
        lines.retain(|line| (line.from, line.to) != (from, to));
        let at = lines.partition_point(|line| line.to <= to);
        lines.insert(at, PlayedLine { from, to, program: Rc::new(program) });
    }

    /// Records that branch `to` forks from branch `from` at `position`. The new branch inherits the
    /// lines that had run by then.
    pub fn fork(&mut self, from: BranchId, to: BranchId, position: u64) {
        if let Some(lines) = self.0.get(&from).filter(|_| from != to) {
            let shared = lines.iter().filter(|line| line.to <= position).cloned().collect();
            Rc::make_mut(&mut self.0).insert(to, shared);
        }
    }

    /// Sets or removes a branch's script and returns the old one.
    pub fn swap(&mut self, branch: BranchId, script: Option<PlayedScript>) -> Option<PlayedScript> {
        let programs = Rc::make_mut(&mut self.0);
        let before = match script {
            Some(PlayedScript(lines)) => programs.insert(branch, lines),
            None => programs.remove(&branch),
        };
        before.map(PlayedScript)
    }
}
