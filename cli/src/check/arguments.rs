//! The arguments of `raft-workshop check`.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, anyhow};
use text::Texts;
use trace_check::{PatternSet, TraceError, TraceOption, TraceOptions, TraceReader};

use crate::input::{decode, read_error};
use crate::output::Format;

/// Check a trace or log from another Raft implementation against the paper
///
/// A trace has one JSON object per line. Each object names a server and an event, and can include
/// any state that you choose to log (see docs/trace-format.md). The ordinary logs of etcd,
/// hashicorp/raft (Consul, Vault, Nomad) and TiKV are recognized too, as are traces from
/// `raft-workshop trace`, etcd-io/raft and CCF. A missing field is never reported as a violation.
/// Instead, --details lists the rules that could not be checked. Input that is damaged or
/// ambiguous gets a warning.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct CheckArguments {
    /// The trace, or - for standard input. If you give several files, they are merged by timestamp
    #[arg(required = true, value_name = "FILE")]
    pub(super) files: Vec<PathBuf>,
    /// Patterns for parsing a plain-text log (see docs/trace-format.md)
    #[arg(long, value_name = "FILE")]
    pub(super) patterns: Option<PathBuf>,
    /// Raft extensions to allow: all, none, or a comma-separated list of pre-vote, no-op, batches,
    /// snapshots, single-server, joint-consensus, check-quorum, etcd. Overrides the trace's header
    #[arg(long, value_name = "NAMES", value_parser = parse_options)]
    options: Option<(TraceOptions, bool)>,
    /// Compare the trace with this one instead of checking it
    #[arg(long, value_name = "FILE")]
    pub(super) compare: Option<PathBuf>,
    /// Maximum number of violations or differences to report
    #[arg(long, value_name = "COUNT", default_value_t = 10)]
    pub(super) limit: usize,
    /// Output format; json prints one object per violation, then a summary object
    #[arg(long, value_enum, default_value_t)]
    pub(super) format: Format,
    /// List every warning, the tests and groups, and the rules that were and were not checked
    #[arg(long)]
    pub(super) details: bool,
    /// Omit the summary object at the end of the JSON output
    #[arg(long)]
    pub(super) no_summary: bool,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop check run.jsonl
  go test -v -run TestBackup3B | raft-workshop check -
  raft-workshop check etcd-1.log etcd-2.log etcd-3.log.gz
  raft-workshop check run.jsonl --details
  raft-workshop check run.jsonl --format json
  raft-workshop check run.jsonl --options no-op,batches,snapshots
  raft-workshop check run.log --patterns patterns.txt
  raft-workshop check run.jsonl --compare earlier.jsonl

Exit codes: 0 if no violation or difference was found; 1 if any was found; 2 if the arguments are
invalid, the trace cannot be read or no rule could be checked. Warnings do not affect the exit code.
On Ctrl-C, `check -` reports on what it has read and exits with 130.";

impl CheckArguments {
    /// Returns a reader with the requested patterns and options.
    pub(super) fn reader(&self) -> Result<TraceReader> {
        let (options, names_etcd) = self.options.unzip();
        let configured = |reader: TraceReader| {
            reader.with_options(options).expecting_etcd(names_etcd == Some(true))
        };
        let Some(path) = &self.patterns else { return Ok(configured(TraceReader::default())) };
        let text = decode(path, &fs::read(path).map_err(|error| read_error(path, error))?)?;
        let patterns = match self.files.len() {
            1 => PatternSet::of(&text),
            _ => PatternSet::for_server_files(&text),
        };
        let patterns = patterns.map_err(|error| error_in_file(path, &error))?;
        Ok(configured(TraceReader::with_patterns(patterns)))
    }
}

/// Returns the options in a list, and whether it names `etcd`.
fn parse_options(names: &str) -> Result<(TraceOptions, bool), String> {
    let options = TraceOptions::of(names).map_err(|reason| reason.sentence(&Texts::english()))?;
    Ok((options, TraceOption::Etcd.is_named_in(names)))
}

/// Formats an error as `file:line: message`.
pub(super) fn error_in_file(path: &Path, error: &TraceError) -> anyhow::Error {
    anyhow!("{}:{}", path.display(), error.sentence(&Texts::english()))
}
