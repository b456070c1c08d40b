//! `raft-workshop trace`: runs a script and writes its trace for `raft.tla`.

use std::io::{self, BufWriter};
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Result;

use crate::output::IgnoreBrokenPipe;
use crate::play::PlaySource;
use crate::player::{Outputs, TraceWriter, play};

/// Run a script and write a trace that can be validated against raft.tla
///
/// The trace has one JSON object per line. Each line corresponds to actions of raft.tla (see
/// docs/tla-export.md). The specification models only Figure 2 of the paper, so start the script
/// with `set max-entries 1` and do not disable any rule. If a script line fails or cannot be
/// traced, the error goes to standard error as FILE:LINE, and the partial trace is unusable.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct TraceArguments {
    /// The script or lesson, or - for standard input
    file: PathBuf,
    /// Write to this file instead of standard output; on error, the file is left as it was
    #[arg(long, value_name = "OUT")]
    out: Option<PathBuf>,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop trace first.raft > first.jsonl
  raft-workshop trace first.raft --out first.jsonl

Exit codes: 0 on success; 1 if the script is invalid, fails an expectation or cannot be traced;
2 on a usage or I/O error. If the reader closes the pipe, the script still runs to its end.";

/// Runs the script and writes its trace.
///
/// # Errors
/// Fails if the script cannot be read or the trace cannot be written.
pub fn run(arguments: &TraceArguments) -> Result<ExitCode> {
    let source = PlaySource::read(&arguments.file)?;
    if let Some(path) = &arguments.out {
        return source.trace_to_file(path, None);
    }
    source.check_traceable()?;
    // The exit code is the script's result, so the script runs on after a reader such as `head` exits.
    let mut out = BufWriter::new(IgnoreBrokenPipe(io::stdout().lock()));
    let trace_writer = Some(TraceWriter::new(&mut out));
    source.finish(play(&source.text, Outputs { transcript: None, trace_writer }))
}
