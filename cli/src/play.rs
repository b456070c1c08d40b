//! `raft-workshop play`: runs a script, a lesson or a saved run and prints what happened.

use std::fs;
use std::io::BufWriter;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, bail};

use crate::input::{is_saved_run, read};
use crate::output::{Format, MaybeUnread, complain, create, stdout, trouble};
use crate::player::{Stop, Tracing, Transcript, Wanted, play, play_saved};

/// Run a script, a lesson or a saved run, and print what happened
///
/// The transcript goes to standard output while the run goes on, a line an event. A lesson is run as
/// if its reader did all that is asked for. At the first line that does not parse, can't be carried
/// out, or expects what is not so, FILE:LINE and a sentence go to standard error.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct PlayArguments {
    /// The script, the lesson or the saved run; - for standard input
    file: PathBuf,
    /// How the transcript is written: text, or a JSON object a line (docs/transcript-json.md)
    #[arg(long, default_value = "text", hide_possible_values = true)]
    format: Format,
    /// Also write what can be checked against raft.tla to this file; of a script or a lesson only
    #[arg(long, value_name = "OUT")]
    trace: Option<PathBuf>,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop play first.raft
  raft-workshop play static/lessons/en/game-2.md
  echo 'until leader' | raft-workshop play -
  raft-workshop play run.json --format json | jq 'select(.event == \"became-leader\")'
  raft-workshop play first.raft --trace first.jsonl

Exit codes: 0 if all of it was carried out, 1 if something in it is wrong or not as expected, 2 if
the call is wrong or something can't be read or written.";

/// The text to play, with the name of its source.
pub struct PlaySource<'a> {
    name: &'a Path,
    pub text: String,
}

/// Plays what the arguments name. If it can't be played to its end, no trace is left.
///
/// # Errors
/// When it can't be read, or what comes of it can't be written.
pub fn run(arguments: &PlayArguments) -> Result<ExitCode> {
    let source = PlaySource::read(&arguments.file)?;
    let (format, mut out) = (arguments.format, stdout());
    if let Some(path) = &arguments.trace {
        return source.trace_to_file(path, Some(format));
    }
    let mut transcript = Transcript { format, out: &mut out };
    source.end(if is_saved_run(&source.text) {
        play_saved(&source.text, &mut transcript)
    } else {
        play(&source.text, Wanted { transcript: Some(transcript), tracing: None })
    })
}

impl<'a> PlaySource<'a> {
    /// Reads what is to be played.
    ///
    /// # Errors
    /// When it can't be read, or nothing that is in it can be played.
    pub fn read(name: &'a Path) -> Result<Self> {
        Ok(Self { name, text: read(name)? })
    }

    /// Plays a script and writes its trace to the file that is at `path`: all of it, or none and
    /// the file is gone. Its transcript is written in this format, if in any.
    ///
    /// # Errors
    /// When it has no trace, or it can't be written.
    pub fn trace_to_file(&self, path: &Path, transcript: Option<Format>) -> Result<ExitCode> {
        self.refuse_without_a_trace()?;
        refuse_to_overwrite(self.name, path)?;
        let mut trace = BufWriter::new(create(path)?);
        // The trace is wanted whether or not somebody reads the transcript to its end.
        let mut out = MaybeUnread(stdout());
        let transcript = transcript.map(|format| Transcript { format, out: &mut out });
        let tracing = Some(Tracing::to(&mut trace));
        let done = play(&self.text, Wanted { transcript, tracing });
        let failed = done.is_err();
        let end = self.end(done).unwrap_or_else(|error| trouble(&error));
        if failed {
            // What it still holds is not written to a file that is gone.
            drop(trace.into_parts());
            remove(path)?;
            complain(format_args!("{}", what_is_left(path)));
        }
        Ok(end)
    }

    /// Checks that a trace can be written of it.
    ///
    /// # Errors
    /// When it is a saved run.
    pub fn refuse_without_a_trace(&self) -> Result<()> {
        if is_saved_run(&self.text) {
            bail!("a trace is written of a script only");
        }
        Ok(())
    }

    /// Says what is wrong with it, if something is.
    ///
    /// # Errors
    /// When what comes of it could not be written.
    pub fn end(&self, done: Result<(), Stop>) -> Result<ExitCode> {
        match done {
            Ok(()) => Ok(ExitCode::SUCCESS),
            Err(Stop::Unread) => Ok(ExitCode::SUCCESS),
            Err(Stop::Unwritten(error)) => Err(error),
            Err(Stop::Mistake(mistake)) => {
                let space = if is_saved_run(&self.text) { " " } else { "" };
                // The line is the message: nothing may stand before it.
                complain(format_args!("{}:{space}{mistake}", self.name.display()));
                Ok(ExitCode::FAILURE)
            }
        }
    }
}

/// A trace written over its script would be the end of the script.
fn refuse_to_overwrite(file: &Path, trace: &Path) -> Result<()> {
    let places = (fs::canonicalize(file), fs::canonicalize(trace));
    match places {
        (Ok(file), Ok(trace)) if file == trace => {
            bail!("{} is the script; name another file for its trace", trace.display())
        }
        _ => Ok(()),
    }
}

/// Removes half a trace. What is no plain file, such as a pipe, is not ours to remove.
fn remove(path: &Path) -> Result<()> {
    if path.is_file() && !path.is_symlink() {
        fs::remove_file(path).with_context(|| format!("{} cannot be removed", path.display()))?;
    }
    Ok(())
}

/// Says in a sentence whether a failure has left a partial trace file.
fn what_is_left(path: &Path) -> String {
    if path.exists() {
        format!("what has been written to {} is half a trace", path.display())
    } else {
        "no trace is written".to_owned()
    }
}
