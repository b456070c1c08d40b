//! Exports a run as a script.

use std::fmt::Write;

use cluster::history::{Act, Run};
use cluster::{Cluster, Command, Refusal, Settings};
use raft::Micros;
use script::{Error, MAX_RUN_US, MAX_STEPS_PER_LINE, Runner, Sentence, copy};
use text::key;

use crate::codec::script_line;

/// Returns a script that reproduces the run.
///
/// A [`Runner`] produces the same events from it as [`Run::play`], with two exceptions: it reports
/// the rules that are disabled from the start, and it reports settings that changed together one at
/// a time.
///
/// # Errors
/// Fails if the script would exceed a limit of the language, if a command cannot be expressed in
/// it, or if the run cannot be replayed. The error names the line where this happens.
pub fn to_script(run: &Run) -> Result<String, Error> {
    if run.start.is_some() {
        return Err(Error { line: 1, sentence: Sentence::of(key!("error-goes-on")) });
    }
    let mut writer = ScriptWriter::of_settings(&run.settings)?;
    writer.force_boot = is_unreachable(run);
    for act in &run.acts {
        writer.step_to(act.after)?;
        writer.wait_for(act.at)?;
        writer.act(act)?;
    }
    writer.step_to(run.moments)?;
    script::parse(&writer.text).map(|_| writer.text)
}

/// Returns whether the servers boot into a state that Raft cannot reach. A script needs `boot!` for
/// such a state.
fn is_unreachable(run: &Run) -> bool {
    let Ok(mut cluster) = Cluster::new(run.settings) else { return false };
    let boots = run.acts.iter().filter(|act| matches!(act.command, Command::Boot(..)));
    let done = boots.map(|act| cluster.apply(&act.command, &mut Vec::new()));
    done.filter(Result::is_ok).count() > 0 && cluster.reason_unreachable().is_some()
}

/// A script under construction. Each line is executed as it is added, to keep track of the time.
struct ScriptWriter {
    text: String,
    lines: usize,
    runner: Runner,
    place: u64,
    /// Whether to write `boot!` instead of `boot`.
    force_boot: bool,
}

impl ScriptWriter {
    fn of_settings(settings: &Settings) -> Result<Self, Error> {
        let (text, runner) = (String::new(), Runner::new());
        let mut writer = Self { text, lines: 0, runner, place: 0, force_boot: false };
        copy::preamble(settings).iter().try_for_each(|line| writer.push(line))?;
        Ok(writer)
    }

    fn error(&self, sentence: Sentence) -> Error {
        Error { line: self.lines, sentence }
    }

    fn push(&mut self, line: &script::Instruction) -> Result<(), Error> {
        self.lines += 1;
        let done = self.runner.run(line, &mut Vec::new());
        done.map_err(|sentence| self.error(sentence))?;
        // Writing to a string cannot fail.
        let _ = writeln!(self.text, "{line}");
        Ok(())
    }

    fn step_to(&mut self, place: u64) -> Result<(), Error> {
        let out_of_order = || self.error(Sentence::of(key!("error-acts-out-of-order")));
        let mut left = place.checked_sub(self.place).ok_or_else(out_of_order)?;
        while left > 0 {
            let count = left.min(MAX_STEPS_PER_LINE);
            let steps = self.runner.cluster().steps();
            self.push(&script::Instruction::Step(count))?;
            if self.runner.cluster().steps() - steps < count {
                return Err(self.error(Sentence::of(key!("error-goes-on-after-fall"))));
            }
            left -= count;
        }
        self.place = place;
        Ok(())
    }

    fn wait_for(&mut self, at: Micros) -> Result<(), Error> {
        let now = self.runner.cluster().now();
        let backward = || self.error(Refusal::TimeGoesOnlyForward.into());
        let mut left = at.checked_sub(now).ok_or_else(backward)?;
        while left > 0 {
            let span = left.min(MAX_RUN_US);
            self.push(&script::Instruction::Run(span))?;
            left -= span;
        }
        Ok(())
    }

    fn act(&mut self, act: &Act) -> Result<(), Error> {
        let cluster = self.runner.cluster();
        let is_set = matches!(act.command, Command::Set(_) | Command::Break(_) | Command::Mend(_));
        let needs_separator = is_set && cluster.steps() == 0 && cluster.now() == 0;
        let settings = *cluster.settings();
        // Without `run 0ms`, the line would become part of the initial settings.
        if needs_separator {
            self.push(&script::Instruction::Run(0))?;
        }
        if let (Command::Boot(server, persistent), true) = (&act.command, self.force_boot) {
            return self.push(&script::Instruction::BootAnyway(*server, persistent.clone()));
        }
        let lines = script_line::to_lines(&act.command, &settings);
        let lines = lines.ok_or_else(|| self.error(Sentence::of(key!("error-no-words"))))?;
        lines.iter().try_for_each(|line| self.push(line))?;
        self.place += u64::from(act.is_moment());
        Ok(())
    }
}
