//! Runs a script one line at a time.

use std::rc::Rc;

use cluster::{Cluster, Command, EnvelopeId};
use script::{AppliedChange, Error, Instruction, MessageOp, Runner, Statement, TalkLine};

/// A script and the progress through it.
#[derive(Clone, Debug)]
pub struct Program {
    source: Rc<str>,
    lines: Rc<[Statement]>,
    /// The number of lines that have run so far.
    lines_run: usize,
    /// The interpreter after those lines, or `None` until a line runs.
    runner: Option<Rc<Runner>>,
}

impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.lines, &other.lines) && self.lines_run == other.lines_run
    }
}

impl Eq for Program {}

impl Program {
    /// The first line of a *walkthrough*, a script in which each paragraph is one step.
    pub const WALKTHROUGH: &str = "# Walkthrough: each paragraph is one step.";

    /// The start of the comment above the step in which a walkthrough's disabled rule would have acted.
    pub const RULE_WOULD_ACT: &str = "# The missing rule would have acted here.";

    /// The comment above a walkthrough's second part if the restored rule rejects that step, so that
    /// the paragraph ends before it.
    pub const RULE_REJECTS: &str =
        "# The same schedule with the rule, which refuses the next step.";

    /// The comment above a walkthrough's step that runs no command, and shows the aftermath of the
    /// violation before it.
    pub const AFTERMATH: &str =
        "# The run has stopped, but the page shows how the new leader overwrites the entry.";

    /// Parses a script.
    ///
    /// # Errors
    /// Returns the first syntax error.
    pub fn new(source: &str) -> Result<Self, Error> {
        let lines = script::parse(source)?.lines.into();
        Ok(Self { source: source.into(), lines, lines_run: 0, runner: None })
    }

    /// Returns this script as it was after `lines_run` lines, or `None` if it has fewer.
    pub(super) fn resumed_after(&self, lines_run: usize) -> Option<Self> {
        (lines_run <= self.lines.len()).then(|| Self { lines_run, runner: None, ..self.clone() })
    }

    /// Returns the script as its author wrote it.
    #[must_use]
    pub fn source(&self) -> &Rc<str> {
        &self.source
    }

    /// Returns whether the script is a [walkthrough](Self::WALKTHROUGH).
    #[must_use]
    pub fn is_walkthrough(&self) -> bool {
        self.source.starts_with(Self::WALKTHROUGH)
    }

    /// Returns the rules that the script disables.
    pub(crate) fn disabled_rules(&self) -> raft::BrokenRules {
        self.lines.iter().flat_map(|line| line.command.disabled_rules()).collect()
    }

    /// Returns the script's lines.
    pub(crate) fn lines(&self) -> &[Statement] {
        &self.lines
    }

    /// Returns whether the script sets a bookmark.
    pub(crate) fn has_bookmarks(&self) -> bool {
        self.lines
            .iter()
            .any(|line| matches!(line.command, Instruction::Talk(TalkLine::Bookmark { .. })))
    }

    /// Returns whether the script creates more than one cluster.
    pub(super) fn has_several_clusters(&self) -> bool {
        self.lines.iter().filter(|line| matches!(line.command, Instruction::Cluster(_))).count() > 1
    }

    /// Returns the lines that have not run yet, up to the next blank line or comment.
    fn next_paragraph(&self) -> &[Statement] {
        let rest = &self.lines[self.lines_run..];
        rest.chunk_by(|line, next| line.number + 1 == next.number).next().unwrap_or_default()
    }

    /// Returns the line of a walkthrough's first part that the restored rule rejects at this point.
    pub(super) fn rejected_line(&self) -> Option<&Instruction> {
        let mut paragraphs =
            self.lines[..self.lines_run].chunk_by(|line, next| line.number + 1 == next.number);
        paragraphs.next_back().filter(|latest| self.has_comment(&latest[0], Self::RULE_REJECTS))?;
        let marked = paragraphs.find(|lines| self.has_comment(&lines[0], Self::RULE_WOULD_ACT))?;
        let mut instructions = marked.iter().map(|line| &line.command);
        instructions.rfind(|instruction| !matches!(instruction, Instruction::Expect(_)))
    }

    /// Returns whether the next step shows the [aftermath](Self::AFTERMATH).
    pub(super) fn is_before_aftermath(&self) -> bool {
        self.is_aftermath(self.next_line())
    }

    /// Returns whether the latest step shows the [aftermath](Self::AFTERMATH).
    pub(super) fn has_reached_aftermath(&self) -> bool {
        self.is_aftermath(self.lines[..self.lines_run].last())
    }

    fn is_aftermath(&self, line: Option<&Statement>) -> bool {
        let is_check = |line: &&Statement| matches!(line.command, Instruction::Expect(_));
        self.is_walkthrough()
            && line.filter(is_check).is_some_and(|line| self.has_comment(line, Self::AFTERMATH))
    }

    /// Returns whether the source line above `line` starts with `comment`.
    fn has_comment(&self, line: &Statement, comment: &str) -> bool {
        let above = Self::source_line(&self.source, line.number - 1);
        above.is_some_and(|above| above.starts_with(comment))
    }

    /// Returns the text of the source line with this one-based number.
    #[must_use]
    pub fn source_line(source: &str, number: usize) -> Option<&str> {
        let line = source.lines().nth(number.checked_sub(1)?)?;
        Some(line.trim())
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
    pub fn run_setup(&mut self) -> Result<Vec<AppliedChange>, Error> {
        let (played, result) = self.record(None, |program, runner| {
            program.play_setup_lines(runner)?;
            program.check_reachable(runner)
        });
        let fresh = AppliedChange::Fresh(Box::default(), Vec::new());
        result.map(|()| [fresh].into_iter().chain(played).collect())
    }

    /// Runs the setup lines on an existing cluster.
    ///
    /// # Errors
    /// Returns the error of the first line that fails.
    pub(crate) fn run_setup_on(&mut self, cluster: &Cluster) -> Result<Vec<AppliedChange>, Error> {
        let (played, result) = self.record(Some(cluster), Self::play_setup_lines);
        result.map(|()| played)
    }

    /// Runs the next line on `cluster`, together with the `expect` lines that follow it, or the next
    /// paragraph of a walkthrough. Returns the resulting commands and the first error. After an
    /// error, the script stays at the failed line.
    pub(crate) fn play(&mut self, cluster: &Cluster) -> (Vec<AppliedChange>, Result<(), Error>) {
        let play = if self.is_walkthrough() { Self::play_paragraph } else { Self::play_lines };
        self.record(Some(cluster), play)
    }

    /// Returns the lines that continue the script in a new interpreter: those that have not run,
    /// preceded by the fault rate if there is one.
    pub(super) fn remaining(&self) -> impl Iterator<Item = &Instruction> {
        let (done, rest) = self.lines.split_at(self.lines_run);
        let rate = done.iter().rev().map(|line| &line.command).find(|command| {
            matches!(command, Instruction::InjectFaults(_) | Instruction::Cluster(_))
        });
        let rate =
            rate.filter(|it| matches!(it, Instruction::InjectFaults(Some(_))) && !rest.is_empty());
        rate.into_iter().chain(rest.iter().map(|line| &line.command))
    }

    fn record(
        &mut self,
        cluster: Option<&Cluster>,
        run: fn(&mut Self, &mut Runner) -> Result<(), Error>,
    ) -> (Vec<AppliedChange>, Result<(), Error>) {
        let mut runner = self.runner.take().map_or_else(|| self.new_runner(), Rc::unwrap_or_clone);
        if let Some(cluster) = cluster {
            runner.adopt(cluster.clone());
        }
        runner.record();
        let result = run(self, &mut runner);
        let played = runner.take_record();
        self.runner = Some(Rc::new(runner));
        (played, result)
    }

    /// Creates an interpreter that can continue after the lines that have run. Apart from its
    /// cluster, which is replaced, an interpreter depends only on the setup lines and on whether the
    /// clock has started.
    fn new_runner(&self) -> Runner {
        let mut runner = Runner::new();
        for line in &self.lines[..self.lines_run] {
            let command = match &line.command {
                Instruction::Run(_) => &Instruction::Run(0),
                command @ Instruction::InjectFaults(_) => command,
                command if command.is_setup() => command,
                _ => continue,
            };
            // A line can fail here only because this cluster has not run the other lines.
            let _ = runner.run(command, &mut Vec::new());
        }
        runner
    }

    fn play_setup_lines(&mut self, runner: &mut Runner) -> Result<(), Error> {
        let mut events = Vec::new();
        while let Some(line) = self.next_line().filter(|line| is_setup(&line.command)) {
            runner.run_line(line, &mut events)?;
            self.lines_run += 1;
        }
        Ok(())
    }

    /// Fails if the setup lines produced a cluster state that Raft could never reach. The check is
    /// skipped while the script still has servers to set up.
    fn check_reachable(&self, runner: &Runner) -> Result<(), Error> {
        let is_setup_done = self.next_line().is_none_or(|line| line.command.starts_simulation());
        let last = self.lines[..self.lines_run].last().filter(|_| is_setup_done);
        last.map_or(Ok(()), |line| line.check_reachable(runner))
    }

    fn play_lines(&mut self, runner: &mut Runner) -> Result<(), Error> {
        let mut events = Vec::new();
        while let Some(line) = self.next_line() {
            // A new cluster is a step of its own, so that its run can be watched from the start.
            if matches!(line.command, Instruction::Cluster(_)) {
                return self.play_setup_lines(runner);
            }
            runner.run_line(line, &mut events)?;
            self.lines_run += 1;
            let is_expectation = |line: &Statement| matches!(line.command, Instruction::Expect(_));
            if !events.is_empty() && !self.next_line().is_some_and(is_expectation) {
                break;
            }
        }
        Ok(())
    }

    fn play_paragraph(&mut self, runner: &mut Runner) -> Result<(), Error> {
        for _ in 0..self.next_paragraph().len() {
            runner.run_line(&self.lines[self.lines_run], &mut Vec::new())?;
            self.lines_run += 1;
        }
        Ok(())
    }

    /// Returns the message that the next line delivers, if it delivers exactly one. In a walkthrough,
    /// the lines that drop messages do not count.
    pub(crate) fn next_delivery(&self, cluster: &Cluster) -> Option<EnvelopeId> {
        let is_cleanup = |line: &&Statement| {
            self.is_walkthrough()
                && matches!(line.command, Instruction::Messages(MessageOp::Drop, _))
        };
        let line = self.next_paragraph().iter().find(|line| !is_cleanup(line))?;
        let Instruction::Messages(MessageOp::Deliver, selector) = line.command.resolved(cluster)
        else {
            return None;
        };
        let mut runner = Runner::new();
        runner.adopt(cluster.clone());
        match runner.select(selector).ok()?[..] {
            [message] => Some(message),
            _ => None,
        }
    }
}

fn is_setup(command: &Instruction) -> bool {
    let is_rule = |command: &Command| matches!(command, Command::Break(_) | Command::Restore(_));
    command.is_setup()
        || matches!(command, Instruction::Apply { commands, .. } if commands.iter().all(is_rule))
}
