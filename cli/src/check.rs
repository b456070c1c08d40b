//! `raft-workshop check`: checks another implementation's trace against the rules of Raft.

use std::fs;
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Result, anyhow, bail};
use observed::{
    ObservedMoment, ObservedRun, TraceBreach, TraceDescription, TraceMistake, TraceOptions,
    TraceReader, check_read_by,
};
use serde_json::{Value, json};
use text::Texts;

use crate::input::{open, unreadable};
use crate::output::{Format, MaybeUnread, complain, stdout};

/// Check a trace or log of another Raft implementation against the paper
///
/// A trace has one JSON object per line, with a server, an event and any state that you choose to
/// log (see docs/trace-format.md). The output of `raft-workshop trace`, traces of etcd-io/raft and
/// CCF, and logs of TiKV and ShiViz are also recognized. State that a trace omits never causes a
/// violation.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct CheckArguments {
    /// The trace, or - for standard input
    file: PathBuf,
    /// Patterns for parsing a plain-text log (see docs/trace-format.md)
    #[arg(long, alias = "words", value_name = "FILE")]
    patterns: Option<PathBuf>,
    /// Extensions to allow, overriding the trace's header: all, none, or a comma-separated list of
    /// pre-vote, no-op, batches, snapshots, single-server, joint-consensus, check-quorum, etcd
    #[arg(long, value_name = "NAMES", value_parser = options_in)]
    options: Option<TraceOptions>,
    /// Compare with another trace instead of checking
    #[arg(long, value_name = "FILE")]
    compare: Option<PathBuf>,
    /// Maximum number of violations or differences to report
    #[arg(long, alias = "most", value_name = "COUNT", default_value_t = 10)]
    limit: usize,
    /// Output format; json prints one object per line
    #[arg(long, value_enum, default_value_t)]
    format: Format,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop check run.jsonl
  go test -run TestBackup3B | raft-workshop check -
  raft-workshop check run.jsonl --format json
  raft-workshop check run.jsonl --options batches,snapshots
  raft-workshop check run.log --patterns patterns.txt
  raft-workshop check run.jsonl --compare earlier.jsonl

Exit codes: 0 if there is no violation or difference; 1 if there is one; 2 on a usage error or an
unreadable trace.";

/// Checks or compares the traces.
///
/// # Errors
/// Fails if a trace cannot be read or the result cannot be written.
pub fn run(arguments: &CheckArguments) -> Result<ExitCode> {
    let path = &arguments.file;
    if let Some(other) = &arguments.compare {
        return compare(arguments, other);
    }
    let mut trace = open(path)?;
    let (mut out, english) = (MaybeUnread(stdout()), Texts::english());
    let (mut found, mut written) = (0_usize, Ok(()));
    let reader =
        arguments.patterns.as_deref().map_or_else(|| Ok(TraceReader::default()), described)?;
    let read = check_read_by(reader.with_options(arguments.options), &mut trace, |line, breach| {
        found += 1;
        if found <= arguments.limit && written.is_ok() {
            let place = format!("{}:{line}", path.display());
            written = match arguments.format {
                Format::Text => writeln!(out, "{place}: {}", in_words(&breach, &english)),
                Format::Json => writeln!(out, "{}", as_json(line, &breach, &english)),
            };
        }
    });
    written?;
    out.flush()?;
    let summary = read.map_err(|mistake| in_file(path, &mistake))?;
    let lines = summary.lines;
    if lines == 0 {
        bail!("{} contains no events", path.display());
    }
    if let Some(caveat) = summary.caveat(&english) {
        complain(format_args!("{caveat}"));
    }
    match found {
        0 if summary.has_clocks => {
            complain(format_args!("{lines} events; open the file on the page to see the diagram"))
        }
        0 => complain(format_args!("no violations in {lines} events")),
        found if found > arguments.limit => {
            complain(format_args!(
                "{} more; use --limit {found} to see all",
                found - arguments.limit
            ));
        }
        _ => {}
    }
    Ok(ExitCode::from(u8::from(found > 0)))
}

fn options_in(names: &str) -> Result<TraceOptions, String> {
    TraceOptions::of(names).map_err(|reason| reason.sentence(&Texts::english()))
}

/// Prints the points at which a server behaves differently in the two traces.
fn compare(arguments: &CheckArguments, other: &Path) -> Result<ExitCode> {
    let read = |path: &Path| {
        let mut trace = Vec::new();
        open(path)?.read_to_end(&mut trace).map_err(|error| unreadable(path, error))?;
        let reader =
            arguments.patterns.as_deref().map_or_else(|| Ok(TraceReader::default()), described)?;
        let run = ObservedRun::read_by(reader, &trace);
        if let Some(mistake) = &run.progress().mistake {
            return Err(in_file(path, mistake));
        }
        if run.is_empty() {
            bail!("{} contains no events", path.display());
        }
        Ok((run, trace))
    };
    let paths = [&arguments.file, other];
    let runs = [read(paths[0])?, read(paths[1])?];
    let (mut out, english) = (MaybeUnread(stdout()), Texts::english());
    let differences = runs[0].0.differences_from(&runs[1].0);
    for difference in differences.iter().take(arguments.limit) {
        let descriptions = runs[0].0.tell_difference(&runs[1].0, difference, &english);
        let descriptions = sides(descriptions, [&runs[0].1, &runs[1].1]);
        match arguments.format {
            Format::Text => {
                for (path, (line, says)) in paths.iter().zip(descriptions) {
                    let line = line.map(|line| format!(":{line}")).unwrap_or_default();
                    writeln!(out, "{}{line}: {says}", path.display())?;
                }
            }
            Format::Json => {
                let sides = descriptions.map(|(line, says)| json!({ "line": line, "says": says }));
                writeln!(out, "{}", json!({ "server": difference.server, "sides": sides }))?;
            }
        }
    }
    out.flush()?;
    match differences.len() {
        0 => complain(format_args!("every server behaves the same in both traces")),
        found if found > arguments.limit => {
            complain(format_args!(
                "{} more; use --limit {found} to see all",
                found - arguments.limit
            ));
        }
        _ => {}
    }
    Ok(ExitCode::from(u8::from(!differences.is_empty())))
}

/// Returns the line number and description of both sides. If the descriptions are equal, returns
/// the raw lines instead.
fn sides(
    descriptions: [(Option<ObservedMoment>, String); 2],
    traces: [&[u8]; 2],
) -> [(Option<usize>, String); 2] {
    [0, 1].map(|nth| match &descriptions[nth] {
        (Some(moment), says) if *says == descriptions[1 - nth].1 => {
            let line = &traces[nth][moment.bytes.start as usize..moment.bytes.end as usize];
            (Some(moment.number), String::from_utf8_lossy(line).trim().to_owned())
        }
        (moment, says) => (moment.as_ref().map(|moment| moment.number), says.clone()),
    })
}

/// Formats an error as `file:line: message`.
fn in_file(path: &Path, mistake: &TraceMistake) -> anyhow::Error {
    anyhow!("{}:{}", path.display(), mistake.sentence(&Texts::english()))
}

/// Returns a reader that uses the patterns in this file.
fn described(path: &Path) -> Result<TraceReader> {
    let text = fs::read_to_string(path).map_err(|error| unreadable(path, error))?;
    let description = TraceDescription::of(&text);
    let description = description.map_err(|mistake| in_file(path, &mistake))?;
    Ok(TraceReader::described(description))
}

/// Describes a violation, with the section of the paper and the lesson that cover it.
pub fn in_words(breach: &TraceBreach, texts: &Texts) -> String {
    let (sentence, rule) = (breach.sentence(texts), breach.rule);
    format!("{sentence} ({}; lesson {})", rule.section, rule.lesson)
}

fn as_json(line: usize, breach: &TraceBreach, texts: &Texts) -> Value {
    let rule = breach.rule;
    json!({
        "line": line, "server": breach.server, "rule": rule.name, "section": rule.section,
        "lesson": rule.lesson, "reason": breach.sentence(texts),
    })
}
