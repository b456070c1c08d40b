//! `raft-workshop play`: runs a script, lesson or saved run and prints its transcript.

use std::fmt::Display;
use std::fs;
use std::io::BufWriter;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Result, bail};

use crate::diagnostic::{excerpt, trimmed_span};
use crate::input::{is_saved_run, is_stdin, is_trace, read};
use crate::lesson_warnings::lesson_warnings;
use crate::output::{Format, print_diagnostic, report_error, stdout};
use crate::output_file::OutputFile;
use crate::player::{Outputs, StopReason, TraceWriter, TranscriptWriter, play, play_saved};

/// Run a script, lesson or saved run and print its transcript
///
/// The transcript is streamed to standard output, one line per event. In a lesson, every step that
/// asks the reader to act is performed automatically. The run stops at the first syntax error,
/// rejected command or failed expectation. The problem is reported on standard error with its
/// location (FILE:LINE). Likely mistakes in a lesson, such as broken links, are reported there as
/// warnings and do not change the exit code.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct PlayArguments {
    /// The script, lesson or saved run, or - for standard input
    file: PathBuf,
    /// The transcript format; json prints one object per line (see docs/transcript-json.md)
    #[arg(long, default_value = "text", value_name = "text|json", hide_possible_values = true)]
    format: Format,
    /// Also write a trace to this file, for validation against raft.tla (scripts and lessons only)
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

Exit codes: 0 on success, 1 if the input has an error or an expectation fails, 2 for a usage or
I/O error. If the reader closes the pipe, the run still goes on to its end.";

/// A script, lesson or saved run, with the file name to use in errors.
pub struct PlaySource<'a> {
    name: &'a Path,
    pub text: String,
}

/// Runs the `play` command. If the run fails, the trace file is left as it was.
///
/// # Errors
/// Fails if the input cannot be read or the output cannot be written.
pub fn run(arguments: &PlayArguments) -> Result<ExitCode> {
    let source = PlaySource::read(&arguments.file)?;
    let result = play_source(&source, arguments);
    // Print the warnings last, so that a long transcript does not scroll them out of view.
    for warning in lesson_warnings(&source.text) {
        let message = format_args!("warning: {}", warning.sentence);
        source.report(warning.line, &message, trimmed_span);
    }
    result
}

fn play_source(source: &PlaySource<'_>, arguments: &PlayArguments) -> Result<ExitCode> {
    let (format, mut out) = (arguments.format, stdout());
    if let Some(path) = &arguments.trace {
        return source.trace_to_file(path, Some(format));
    }
    let mut transcript = TranscriptWriter::new(format, &mut out);
    source.finish(if is_saved_run(&source.text) {
        play_saved(&source.text, &mut transcript)
    } else {
        play(&source.text, Outputs { transcript: Some(transcript), trace_writer: None })
    })
}

impl<'a> PlaySource<'a> {
    /// Reads the input.
    ///
    /// # Errors
    /// Fails if the input cannot be read, is too large, is empty or is not text.
    pub fn read(name: &'a Path) -> Result<Self> {
        Ok(Self { name, text: read(name)? })
    }

    /// Runs the script and writes its trace to `path`, unless the run fails. Also prints
    /// the transcript if a format is given.
    ///
    /// # Errors
    /// Fails if the input is a saved run or the file cannot be created.
    pub fn trace_to_file(&self, path: &Path, transcript: Option<Format>) -> Result<ExitCode> {
        self.check_traceable()?;
        check_not_same_file(self.name, path)?;
        let (mut file, mut out) = (OutputFile::create(path)?, stdout());
        let mut trace = BufWriter::new(&mut file);
        let transcript = transcript.map(|format| TranscriptWriter::new(format, &mut out));
        let trace_writer = Some(TraceWriter::new(&mut trace));
        let result = play(&self.text, Outputs { transcript, trace_writer });
        // A successful run has flushed the buffer, and a failed one must not.
        drop(trace.into_parts());
        if result.is_ok() {
            return file.commit().map(|()| ExitCode::SUCCESS);
        }
        let exit_code = self.finish(result).unwrap_or_else(|error| report_error(&error));
        if file.is_direct() {
            print_diagnostic(format_args!("the trace written to {} is incomplete", path.display()));
        } else {
            print_diagnostic(format_args!("no trace was written"));
        }
        Ok(exit_code)
    }

    /// Checks that the input can be traced.
    ///
    /// # Errors
    /// Fails if the input is a saved run.
    pub fn check_traceable(&self) -> Result<()> {
        if is_saved_run(&self.text) {
            bail!("cannot trace a saved run: only scripts and lessons can be traced");
        }
        Ok(())
    }

    /// Prints a message and its source line. `span` selects the part of the line to underline.
    fn report(&self, line: usize, message: &dyn Display, span: impl Fn(&str) -> Range<usize>) {
        // We omit the usual `error:` prefix, because editors recognize `file:line:` only at the
        // start of a line.
        print_diagnostic(format_args!("{}:{line}: {message}", self.name.display()));
        if let Some(excerpt) = excerpt(&self.text, line, span) {
            print_diagnostic(format_args!("{excerpt}"));
        }
    }

    /// Reports any error in the input and returns the exit code.
    ///
    /// # Errors
    /// Fails if the output could not be written.
    pub fn finish(&self, result: Result<(), StopReason>) -> Result<ExitCode> {
        match result {
            Ok(()) => Ok(ExitCode::SUCCESS),
            Err(StopReason::WriteFailed(error)) => Err(error),
            Err(StopReason::SavedRunError(_)) if is_trace(&self.text) => {
                let name = self.name.display();
                print_diagnostic(format_args!(
                    "{name}: this is a trace, not a saved run; use `raft-workshop check {name}`"
                ));
                Ok(ExitCode::FAILURE)
            }
            Err(StopReason::SavedRunError(message)) => {
                print_diagnostic(format_args!("{}: {message}", self.name.display()));
                Ok(ExitCode::FAILURE)
            }
            Err(StopReason::ScriptError(error)) => {
                self.report(error.line, &error.message, |line| error.span(line));
                Ok(ExitCode::FAILURE)
            }
            Err(StopReason::Untraceable(line, reason)) => {
                self.report(line, &reason, trimmed_span);
                Ok(ExitCode::FAILURE)
            }
        }
    }
}

/// Fails if writing the trace would overwrite the script.
fn check_not_same_file(file: &Path, trace: &Path) -> Result<()> {
    let file = if is_stdin(file) { Path::new("/dev/stdin") } else { file };
    match (fs::canonicalize(file), fs::canonicalize(trace)) {
        (Ok(input), Ok(output)) if input == output && input.is_file() => {
            bail!("cannot write the trace to {}: that would overwrite the script", trace.display())
        }
        _ => Ok(()),
    }
}
