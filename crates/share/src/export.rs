//! Exports a run (the settings and timed commands that define a simulation) or a talk as a script.

use std::fmt::Write;

use cluster::history::{Run, TimedCommand};
use cluster::{Cluster, Command, Mode, Rejection};
use raft::Micros;
use script::{
    Error, Instruction, MAX_RUN_US, MAX_STEPS_PER_LINE, Runner, ScenePace, Sentence, TalkLine, copy,
};
use text::key;

use crate::codec::script_line;
use crate::replay::is_idle_until;
use crate::saved::Moment;
use crate::talk::{Scene, SceneContent, Take, Talk};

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
    let mut writer = ScriptWriter::default();
    writer.begin_run(run)?;
    writer.advance(run, run.steps)?;
    writer.finish()
}

/// Returns a script that opens as this talk. A script cannot go back, so it starts a new cluster for each
/// take that does not continue the previous one.
///
/// # Errors
/// Fails if [`to_script`] fails for any of the takes.
pub fn talk_to_script(talk: &Talk) -> Result<String, Error> {
    let mut writer = ScriptWriter::default();
    let mut previous: Option<&Take> = None;
    // Whether the lines that follow would be added to the latest scene.
    let mut is_in_scene = false;
    for scene in talk.scenes.iter() {
        let Some(take) = scene.take() else {
            writer.push_bookmark(scene)?;
            is_in_scene = false;
            continue;
        };
        let continued = previous.replace(take).filter(|previous| continues(previous, take));
        let is_seamless = continued.is_some_and(|previous| previous.end == take.start);
        if is_in_scene && !is_seamless {
            writer.push(&Instruction::Talk(TalkLine::End))?;
        }
        if continued.is_none() {
            writer.begin_run(&take.run)?;
        }
        writer.show(&take.run, take.start)?;
        writer.push_bookmark(scene)?;
        writer.show(&take.run, take.end)?;
        is_in_scene = true;
    }
    writer.finish()
}

/// Returns whether the last frame of `previous` lies on the way to the first frame of `take`.
fn continues(previous: &Take, take: &Take) -> bool {
    let end = previous.end;
    let leaves_time = match take.run.commands.iter().find(|timed| timed.after == end.position) {
        Some(next) => end.at <= next.at,
        None => end == take.start || take.run.mode_at(end.position) == Mode::Flow,
    };
    previous.run.is_prefix_of(&take.run) && end.point() <= take.start.point() && leaves_time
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
#[derive(Default)]
struct ScriptWriter {
    text: String,
    lines: usize,
    runner: Runner,
    /// The number of steps of the run that the script has covered so far.
    position: u64,
    /// The number of the run's commands that it has covered.
    commands_done: usize,
    /// The mode that those commands have set for the next step.
    mode: Mode,
    /// Whether to write `boot!` instead of `boot`.
    force_boot: bool,
}

impl ScriptWriter {
    fn finish(self) -> Result<String, Error> {
        script::check(&self.text).map(|()| self.text)
    }

    fn begin_run(&mut self, run: &Run) -> Result<(), Error> {
        if run.start.is_some() {
            return Err(Error { line: 1, message: Sentence::of(key!("error-goes-on")) });
        }
        let setup = [copy::reset(self.runner.cluster()), copy::preamble(&run.settings)].concat();
        setup.iter().try_for_each(|line| self.push(line))?;
        (self.position, self.commands_done, self.mode) = (0, 0, Mode::Flow);
        self.force_boot = starts_from_unreachable_state(run);
        Ok(())
    }

    /// Writes the steps of the run that come before `position`.
    fn advance(&mut self, run: &Run, position: u64) -> Result<(), Error> {
        let due = if position < run.steps { &run.truncated(position) } else { run };
        for action in due.commands.iter().skip(self.commands_done) {
            self.step_to(action.after)?;
            self.wait_for(action.at)?;
            self.push_action(action)?;
            self.commands_done += 1;
        }
        self.step_to(position)
    }

    /// Writes the lines that lead to a moment. They let time pass only if that cannot change the run.
    fn show(&mut self, run: &Run, moment: Moment) -> Result<(), Error> {
        self.advance(run, moment.position)?;
        let (cluster, next) = (self.runner.cluster(), run.commands.get(self.commands_done));
        let is_idle = cluster.violation().is_none() && is_idle_until(cluster, moment.at);
        if is_idle && cluster.now() < moment.at && next.is_none_or(|next| moment.at <= next.at) {
            self.wait_for(moment.at)?;
        }
        self.set_mode(moment.mode)
    }

    fn set_mode(&mut self, mode: Mode) -> Result<(), Error> {
        if self.runner.cluster().mode() == mode {
            return Ok(());
        }
        self.push(&Instruction::apply(if mode == Mode::Hold {
            Command::Hold
        } else {
            Command::Flow
        }))
    }

    fn push_bookmark(&mut self, scene: &Scene) -> Result<(), Error> {
        // A string in a script cannot span lines.
        let name = scene.name.replace(char::is_control, " ");
        let name = if name.trim().is_empty() { "?".to_owned() } else { name };
        let (pace, built_in) = match &scene.content {
            SceneContent::Take(take) => (take.pace, None),
            SceneContent::BuiltIn(built_in) => (ScenePace::default(), Some(built_in.clone())),
        };
        if !self.text.is_empty() {
            self.text.push('\n');
            self.lines += 1;
        }
        self.push(&Instruction::Talk(TalkLine::Bookmark {
            name,
            view: scene.view,
            pace,
            built_in,
        }))?;
        for line in scene.note.split('\n').filter(|_| !scene.note.is_empty()) {
            self.push(&Instruction::Talk(TalkLine::Note(line.to_owned())))?;
        }
        Ok(())
    }

    fn error(&self, sentence: Sentence) -> Error {
        Error { line: self.lines, message: sentence }
    }

    fn push(&mut self, line: &Instruction) -> Result<(), Error> {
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
            self.set_mode(self.mode)?;
            let count = remaining.min(MAX_STEPS_PER_LINE);
            let steps = self.runner.cluster().steps();
            self.push(&Instruction::Step(count))?;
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
            self.push(&Instruction::Run(span))?;
            remaining -= span;
        }
        Ok(())
    }

    fn push_action(&mut self, action: &TimedCommand) -> Result<(), Error> {
        if let Command::Hold | Command::Flow = action.command {
            self.mode = if action.command == Command::Hold { Mode::Hold } else { Mode::Flow };
            return self.set_mode(self.mode);
        }
        self.set_mode(self.mode)?;
        let cluster = self.runner.cluster();
        let changes_settings =
            matches!(action.command, Command::Set(_) | Command::Break(_) | Command::Restore(_));
        let needs_separator = changes_settings && cluster.steps() == 0 && cluster.now() == 0;
        let settings = *cluster.settings();
        // Start the clock with `run 0ms`. Otherwise the change would become part of the initial
        // settings.
        if needs_separator {
            self.push(&Instruction::Run(0))?;
        }
        if let (Command::Boot(server, persistent), true) = (&action.command, self.force_boot) {
            return self.push(&Instruction::BootUnchecked(*server, persistent.clone()));
        }
        let lines = script_line::to_lines(&action.command, &settings);
        let lines = lines.ok_or_else(|| self.error(Sentence::of(key!("error-no-script-form"))))?;
        lines.iter().try_for_each(|line| self.push(line))?;
        self.position += u64::from(action.is_step());
        Ok(())
    }
}
