//! The line-based format in which a workshop room streams its run (the shared simulation) to the
//! participants. A header with the settings comes first, followed by one line per *action*. An
//! action is a command, together with the simulation step and the time at which it was issued.
//!
//! The format is part of version 1 of the room protocol. Unlike a saved run, it does not record the
//! version of the simulator's rules, because the room sends its own checksum with every update.

use cluster::history::{Run, TimedCommand};
use cluster::{Command, Settings};
use script::Sentence;
use text::key;

use crate::codec::script_line;
use crate::codec::settings::settings_after;
use crate::link::{LinkError, run_of, to_unstamped_fragment};
use crate::saved::Saved;

/// The separator between the `set` lines of an action that changes several settings. No `set` line
/// contains it.
const SEPARATOR: &str = "; ";

/// Returns the header for a run. The header is encoded like the URL fragment of a share link, and
/// holds only the run's settings and starting state.
///
/// # Errors
/// Fails if the link would be too long.
pub fn write_header(run: &Run) -> Result<String, LinkError> {
    to_unstamped_fragment(&Saved::at_start(run.emptied()))
}

/// Parses a header into a run that has no actions or steps yet.
///
/// # Errors
/// Fails if the header is not a valid link.
pub fn read_header(text: &str) -> Result<Run, LinkError> {
    Ok(run_of(text)?.emptied())
}

/// An encoder and decoder for a sequence of actions. It tracks the settings, because a `set` line
/// holds only what changed.
#[derive(Clone, Debug)]
pub struct CommandLines {
    settings: Settings,
}

impl CommandLines {
    /// Creates a codec for the actions that come after `actions`, in a run whose initial settings
    /// are `settings`.
    #[must_use]
    pub fn after(settings: Settings, actions: &[TimedCommand]) -> Self {
        let settings =
            actions.iter().fold(settings, |it, action| settings_after(it, &action.command));
        Self { settings }
    }

    /// Encodes the next action as a line with three fields: the number of simulation steps before
    /// the action, the virtual time in microseconds, and the command. Returns `None` if the script
    /// language cannot express the command.
    pub fn write(&mut self, action: &TimedCommand) -> Option<String> {
        let command = self.write_command(&action.command)?;
        self.settings = settings_after(self.settings, &action.command);
        Some(format!("{} {} {command}", action.after, action.at))
    }

    /// Formats a command relative to the current settings. Unlike [`Self::write`], this does not
    /// update the settings that the codec tracks. Returns `None` if the script language cannot
    /// express the command.
    #[must_use]
    pub fn write_command(&self, command: &Command) -> Option<String> {
        let lines = script_line::to_lines(command, &self.settings)?;
        Some(lines.iter().map(script::Instruction::stored_line).collect::<Vec<_>>().join(SEPARATOR))
    }

    /// Parses the next line into an action.
    ///
    /// # Errors
    /// Fails if the line is not a valid action.
    pub fn read(&mut self, line: &str) -> Result<TimedCommand, Sentence> {
        let no_command = || Sentence::of(key!("error-no-command"));
        let mut parts = line.splitn(3, ' ');
        let mut number = || parts.next().and_then(|part| part.parse().ok()).ok_or_else(no_command);
        let (after, at) = (number()?, number()?);
        let command = self.read_command(parts.next().ok_or_else(no_command)?)?;
        self.settings = settings_after(self.settings, &command);
        Ok(TimedCommand { after, at, command })
    }

    /// Parses a command relative to the current settings. Unlike [`Self::read`], this does not
    /// update the settings that the codec tracks.
    ///
    /// # Errors
    /// Fails if the text is not a valid command.
    pub fn read_command(&self, text: &str) -> Result<Command, Sentence> {
        let lines =
            if text.starts_with("set ") { text.split(SEPARATOR).collect() } else { vec![text] };
        script_line::from_lines(lines.into_iter(), &self.settings)
    }
}
