//! A run as lines of text, for pages that follow it while it grows: how it begins, and a line an act.

use cluster::history::{Act, Run};
use cluster::{Command, Mode, Settings};
use script::Sentence;
use text::key;

use super::link::{LinkError, from_fragment, to_fragment};
use super::saved::{Saved, Shown, View};
use super::settings::settings_after;
use super::words;

/// Parts the lines of an act that takes several: those of an act that sets several things, which have no
/// such sign in them.
const NEXT: &str = "; ";

/// How a run begins: a link to it in which nothing has been done yet.
///
/// # Errors
/// If the link would be too long.
pub fn write_beginning(run: &Run) -> Result<String, LinkError> {
    let shown = Shown { place: 0, at: 0, mode: Mode::Flow, view: View::default() };
    to_fragment(&Saved { run: run.unplayed(), shown, bookmarks: Vec::new(), name: None })
}

/// The run that begins so, in which nothing has been done yet.
///
/// # Errors
/// If the link is invalid.
pub fn read_beginning(text: &str) -> Result<Run, LinkError> {
    Ok(from_fragment(text)?.run.unplayed())
}

/// Writes and reads acts, one behind the other: what some of them say depends on the settings that
/// those before them have left.
#[derive(Clone, Debug)]
pub struct ActLines {
    settings: Settings,
}

impl ActLines {
    /// Goes on behind these acts of a run that began with these settings.
    #[must_use]
    pub fn behind(settings: Settings, acts: &[Act]) -> Self {
        let settings = acts.iter().fold(settings, |it, act| settings_after(it, &act.command));
        Self { settings }
    }

    /// The next act as a line: how many moments came before it, the virtual time in microseconds, and
    /// what was done. `None` where the script language has no words for it.
    pub fn write(&mut self, act: &Act) -> Option<String> {
        let done = self.write_command(&act.command)?;
        self.settings = settings_after(self.settings, &act.command);
        Some(format!("{} {} {done}", act.after, act.at))
    }

    /// A command that could come next, in words. `None` where there are none for it.
    #[must_use]
    pub fn write_command(&self, command: &Command) -> Option<String> {
        let lines = words::to_lines(command, &self.settings)?;
        Some(lines.iter().map(ToString::to_string).collect::<Vec<_>>().join(NEXT))
    }

    /// The act in the next line.
    ///
    /// # Errors
    /// If the line is not a valid act.
    pub fn read(&mut self, line: &str) -> Result<Act, Sentence> {
        let no_act = || Sentence::of(key!("error-no-command"));
        let mut parts = line.splitn(3, ' ');
        let mut number = || parts.next().and_then(|part| part.parse().ok()).ok_or_else(no_act);
        let (after, at) = (number()?, number()?);
        let command = self.read_command(parts.next().ok_or_else(no_act)?)?;
        self.settings = settings_after(self.settings, &command);
        Ok(Act { after, at, command })
    }

    /// The command in these words, if it came next.
    ///
    /// # Errors
    /// If the words are not a valid command.
    pub fn read_command(&self, text: &str) -> Result<Command, Sentence> {
        let lines = if text.starts_with("set ") { text.split(NEXT).collect() } else { vec![text] };
        words::from_lines(lines.into_iter(), &self.settings)
    }
}
