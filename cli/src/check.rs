//! `raft-workshop check`: holds the trace of another implementation against the rules of Raft.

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

/// Find the first step in the log of your own Raft that the paper does not allow
///
/// The trace has a JSON object a line: who did something, what, and as much of the state as you like;
/// docs/trace-format.md says how to write it. What raft-workshop trace writes and the traces of
/// etcd-io/raft and CCF can be read, too, and logs of TiKV and ShiViz. What no line tells is not held
/// against anybody.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct CheckArguments {
    /// The trace; - for standard input
    file: PathBuf,
    /// What the lines of a log in words tell; docs/trace-format.md says how to write it
    #[arg(long, value_name = "FILE")]
    words: Option<PathBuf>,
    /// What is allowed, whatever the trace says: all, none, or some of pre-vote, no-op, batches, snapshots,
    /// single-server, joint-consensus, check-quorum, etcd
    #[arg(long, value_name = "NAMES", value_parser = options_in)]
    options: Option<TraceOptions>,
    /// Another trace: tells where its servers do something else, instead of checking
    #[arg(long, value_name = "FILE")]
    compare: Option<PathBuf>,
    /// How many breaches or differences are told: what comes after the first one may follow from it
    #[arg(long, value_name = "COUNT", default_value_t = 10)]
    most: usize,
    /// The format: text for people, or one JSON object a breach
    #[arg(long, value_enum, default_value_t)]
    format: Format,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop check run.jsonl
  go test -run TestBackup3B | raft-workshop check -
  raft-workshop check run.jsonl --format json
  raft-workshop check run.jsonl --options batches,snapshots
  raft-workshop check run.log --words words.txt
  raft-workshop check run.jsonl --compare earlier.jsonl

Exit codes: 0 if every step is allowed, or if two traces tell the same; 1 if not; 2 if the call is wrong or the trace can't be
read.";

/// Checks the trace.
///
/// # Errors
/// When the trace can't be read, or the result can't be written.
pub fn run(arguments: &CheckArguments) -> Result<ExitCode> {
    let path = &arguments.file;
    if let Some(other) = &arguments.compare {
        return compare(arguments, other);
    }
    let mut trace = open(path)?;
    let (mut out, english) = (MaybeUnread(stdout()), Texts::english());
    let (mut found, mut written) = (0_usize, Ok(()));
    let reader =
        arguments.words.as_deref().map_or_else(|| Ok(TraceReader::default()), described)?;
    let read = check_read_by(reader.with_options(arguments.options), &mut trace, |line, breach| {
        found += 1;
        if found <= arguments.most && written.is_ok() {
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
        bail!("there is nothing in {}", path.display());
    }
    if let Some(caveat) = summary.caveat(&english) {
        complain(format_args!("{caveat}"));
    }
    match found {
        0 if summary.has_clocks => complain(format_args!("{lines} events; the page draws them")),
        0 => complain(format_args!("{lines} lines, and Raft allows every step")),
        found if found > arguments.most => {
            complain(format_args!("{} more; --most {found} tells them", found - arguments.most));
        }
        _ => {}
    }
    Ok(ExitCode::from(u8::from(found > 0)))
}

fn options_in(names: &str) -> Result<TraceOptions, String> {
    TraceOptions::of(names).map_err(|reason| reason.sentence(&Texts::english()))
}

/// Tells where two traces differ: what a server does in one, and what in the other.
fn compare(arguments: &CheckArguments, other: &Path) -> Result<ExitCode> {
    let read = |path: &Path| {
        let mut trace = Vec::new();
        open(path)?.read_to_end(&mut trace).map_err(|error| unreadable(path, error))?;
        let reader =
            arguments.words.as_deref().map_or_else(|| Ok(TraceReader::default()), described)?;
        let run = ObservedRun::read_by(reader, &trace);
        if let Some(mistake) = &run.progress().mistake {
            return Err(in_file(path, mistake));
        }
        if run.is_empty() {
            bail!("there is nothing in {}", path.display());
        }
        Ok((run, trace))
    };
    let paths = [&arguments.file, other];
    let runs = [read(paths[0])?, read(paths[1])?];
    let (mut out, english) = (MaybeUnread(stdout()), Texts::english());
    let differences = runs[0].0.differences_from(&runs[1].0);
    for difference in differences.iter().take(arguments.most) {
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
        0 => complain(format_args!("each server does the same in both")),
        found if found > arguments.most => {
            complain(format_args!("{} more; --most {found} tells them", found - arguments.most));
        }
        _ => {}
    }
    Ok(ExitCode::from(u8::from(!differences.is_empty())))
}

/// The numbers of two lines, and what they say. Where words don't show the difference, they are told as they are.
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

/// `file:line: sentence`.
fn in_file(path: &Path, mistake: &TraceMistake) -> anyhow::Error {
    anyhow!("{}:{}", path.display(), mistake.sentence(&Texts::english()))
}

/// Reads a log as this file says.
fn described(path: &Path) -> Result<TraceReader> {
    let text = fs::read_to_string(path).map_err(|error| unreadable(path, error))?;
    let description = TraceDescription::of(&text);
    let description = description.map_err(|mistake| in_file(path, &mistake))?;
    Ok(TraceReader::described(description))
}

/// Describes a breach: the server's behavior, the section it violates, and the lesson on it.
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
