//! Exports a run (the settings and timed commands that define a simulation) as a script.

use std::fmt::Write;

use cluster::history::{Run, TimedCommand};
use cluster::{Cluster, Command, Rejection, Settings};
use raft::Micros;
use script::{Error, MAX_RUN_US, MAX_STEPS_PER_LINE, Runner, Sentence, copy};
use text::key;

use crate::codec::script_line;

/// Returns a script that reproduces the run.
///
/// Executing the script with a [`Runner`] produces the same events as [`Run::play`], with two
/// exceptions. First, the runner emits an extra event for each rule that is disabled from the
/// start. Second, if one command changed several settings, the runner emits a separate event for
/// each setting.
///
/// # Errors
///
/// Fails if the script would exceed a limit of the language, if a command cannot be
/// written as a script line, or if the run cannot be replayed. The error includes the number of the
/// script line that failed.
pub fn to_script(run: &Run) -> Result<String, Error> {
    if run.start.is_some() {
        return Err(Error { line: 1, message: Sentence::of(key!("error-goes-on")) });
    }
    let mut writer = ScriptWriter::new(&run.settings)?;
    writer.force_boot = starts_from_unreachable_state(run);
    for action in &run.commands {
        writer.step_to(action.after)?;
        writer.wait_for(action.at)?;
        writer.push_action(action)?;
    }
    writer.step_to(run.steps)?;
    script::parse(&writer.text).map(|_| writer.text)
}

/// Returns whether the run boots its servers into a state that Raft could never reach. If so, the
/// script must use `boot!`, which skips the reachability check.
fn starts_from_unreachable_state(run: &Run) -> bool {
    let Ok(mut cluster) = Cluster::new(run.settings) else { return false };
    let boots = run.commands.iter().filter(|action| matches!(action.command, Command::Boot(..)));
    let results = boots.map(|action| cluster.apply(&action.command, &mut Vec::new()));
    results.filter(Result::is_ok).count() > 0 && cluster.reason_unreachable().is_some()
}

/// A script under construction. Each line is executed as it is added, so that we always know the
/// current simulated time.
struct ScriptWriter {
    text: String,
    lines: usize,
    runner: Runner,
    /// The number of steps of the run that the script has covered so far.
    position: u64,
    /// Whether to write `boot!` instead of `boot`.
    force_boot: bool,
}

impl ScriptWriter {
    fn new(settings: &Settings) -> Result<Self, Error> {
        let (text, runner) = (String::new(), Runner::new());
        let mut writer = Self { text, lines: 0, runner, position: 0, force_boot: false };
        copy::preamble(settings).iter().try_for_each(|line| writer.push(line))?;
        Ok(writer)
    }

    fn error(&self, sentence: Sentence) -> Error {
        Error { line: self.lines, message: sentence }
    }

    fn push(&mut self, line: &script::Instruction) -> Result<(), Error> {
        self.lines += 1;
        let result = self.runner.run(line, &mut Vec::new());
        result.map_err(|sentence| self.error(sentence))?;
        // Writing to a string cannot fail.
        let _ = writeln!(self.text, "{line}");
        Ok(())
    }

    fn step_to(&mut self, position: u64) -> Result<(), Error> {
        let out_of_order = || self.error(Sentence::of(key!("error-actions-out-of-order")));
        let mut remaining = position.checked_sub(self.position).ok_or_else(out_of_order)?;
        while remaining > 0 {
            let count = remaining.min(MAX_STEPS_PER_LINE);
            let steps = self.runner.cluster().steps();
            self.push(&script::Instruction::Step(count))?;
            if self.runner.cluster().steps() - steps < count {
                return Err(self.error(Sentence::of(key!("error-goes-on-after-violation"))));
            }
            remaining -= count;
        }
        self.position = position;
        Ok(())
    }

    fn wait_for(&mut self, at: Micros) -> Result<(), Error> {
        let now = self.runner.cluster().now();
        let backward = || self.error(Rejection::TimeInPast.into());
        let mut remaining = at.checked_sub(now).ok_or_else(backward)?;
        while remaining > 0 {
            let span = remaining.min(MAX_RUN_US);
            self.push(&script::Instruction::Run(span))?;
            remaining -= span;
        }
        Ok(())
    }

    fn push_action(&mut self, action: &TimedCommand) -> Result<(), Error> {
        let cluster = self.runner.cluster();
        let changes_settings =
            matches!(action.command, Command::Set(_) | Command::Break(_) | Command::Restore(_));
        let needs_separator = changes_settings && cluster.steps() == 0 && cluster.now() == 0;
        let settings = *cluster.settings();
        // Start the clock with `run 0ms`. Otherwise the change would become part of the initial
        // settings.
        if needs_separator {
            self.push(&script::Instruction::Run(0))?;
        }
        if let (Command::Boot(server, persistent), true) = (&action.command, self.force_boot) {
            return self.push(&script::Instruction::BootUnchecked(*server, persistent.clone()));
        }
        let lines = script_line::to_lines(&action.command, &settings);
        let lines = lines.ok_or_else(|| self.error(Sentence::of(key!("error-no-words"))))?;
        lines.iter().try_for_each(|line| self.push(line))?;
        self.position += u64::from(action.is_step());
        Ok(())
    }
}
