//! Exports a run (the settings and timed commands that define a simulation) as a script.

use std::fmt::Write;
use std::{iter, ptr};

use cluster::history::{Run, TimedCommand};
use cluster::{Cluster, Command, Mode, Rejection};
use raft::Micros;
use script::{Error, MAX_RUN_US, MAX_STEPS_PER_LINE, Runner, Sentence, copy};
use text::key;

use crate::codec::script_line;
use crate::saved::{Saved, SavedBookmark};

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
    write_parts(&[(run, Vec::new())])
}

/// Works like [`to_script`], but also writes the bookmarks, in their order. A script cannot go back,
/// so it starts a new cluster wherever a bookmark does not lie ahead of the previous one. It ends
/// with the saved run.
///
/// # Errors
/// Fails if [`to_script`] fails for any of the branches.
pub fn to_script_with_bookmarks(saved: &Saved) -> Result<String, Error> {
    let mut all: Vec<(&Run, &SavedBookmark)> = Vec::new();
    for branch in iter::once(saved).chain(&saved.other_branches) {
        for bookmark in &branch.bookmarks {
            let index = all.partition_point(|(_, other)| other.order <= bookmark.order);
            all.insert(index, (&branch.run, bookmark));
        }
    }
    let stretches = all.chunk_by(|(run, bookmark), (next_run, next)| {
        ptr::eq(*run, *next_run) && (bookmark.position, bookmark.at) <= (next.position, next.at)
    });
    let mut parts: Vec<Part<'_>> = stretches
        .map(|stretch| (stretch[0].0, stretch.iter().map(|(_, bookmark)| *bookmark).collect()))
        .collect();
    if parts.last().is_none_or(|(run, _)| !ptr::eq(*run, &saved.run)) {
        parts.push((&saved.run, Vec::new()));
    }
    write_parts(&parts)
}

/// A run, and the bookmarks to write on its way, sorted by position.
type Part<'a> = (&'a Run, Vec<&'a SavedBookmark>);

fn write_parts(parts: &[Part<'_>]) -> Result<String, Error> {
    let (text, runner) = (String::new(), Runner::new());
    let mut writer = ScriptWriter { text, lines: 0, runner, position: 0, force_boot: false };
    for (run, bookmarks) in parts {
        writer.push_run(run, bookmarks)?;
    }
    script::parse(&writer.text).map(|_| writer.text)
}

/// Returns whether a bookmark's line goes before that of a command. At the same position, it follows
/// the commands that lead to the cluster which it shows: a boot, or a change to its mode.
fn precedes(bookmark: &SavedBookmark, action: &TimedCommand) -> bool {
    let leads_to_bookmark = match action.command {
        Command::Hold => bookmark.mode == Some(Mode::Hold),
        Command::Flow => bookmark.mode == Some(Mode::Flow) && action.at <= bookmark.at,
        _ => !action.is_step(),
    };
    bookmark.position < action.after || (bookmark.position == action.after && !leads_to_bookmark)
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
    fn push_run(&mut self, run: &Run, bookmarks: &[&SavedBookmark]) -> Result<(), Error> {
        if run.start.is_some() {
            return Err(Error { line: 1, message: Sentence::of(key!("error-goes-on")) });
        }
        let setup = [copy::reset(self.runner.cluster()), copy::preamble(&run.settings)].concat();
        setup.iter().try_for_each(|line| self.push(line))?;
        (self.position, self.force_boot) = (0, starts_from_unreachable_state(run));
        let mut bookmarks = bookmarks.iter().peekable();
        for action in &run.commands {
            while let Some(bookmark) = bookmarks.next_if(|bookmark| precedes(bookmark, action)) {
                let latest =
                    if bookmark.position == action.after { action.at } else { Micros::MAX };
                self.push_bookmark(bookmark, latest)?;
            }
            self.step_to(action.after)?;
            self.wait_for(action.at)?;
            self.push_action(action)?;
        }
        bookmarks.try_for_each(|bookmark| self.push_bookmark(bookmark, Micros::MAX))?;
        self.step_to(run.steps)
    }

    /// Writes a bookmark at its position, and at its time unless that would change the run: the clock
    /// must not pass `latest` or the next event.
    fn push_bookmark(&mut self, bookmark: &SavedBookmark, latest: Micros) -> Result<(), Error> {
        self.step_to(bookmark.position)?;
        let (cluster, at) = (self.runner.cluster(), bookmark.at.min(latest));
        let is_idle =
            cluster.next().is_none_or(|(next, _)| at < next) && cluster.violation().is_none();
        if cluster.mode() == Mode::Flow && is_idle && at > cluster.now() {
            self.wait_for(at)?;
        }
        // A string in a script ends at the first quote, and cannot span lines.
        let name = bookmark.name.replace('"', "'").replace(char::is_control, " ");
        let name = if name.trim().is_empty() { "?".to_owned() } else { name };
        self.push(&script::Instruction::Bookmark(name, bookmark.view))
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
