//! `raft-workshop check`: checks another implementation's trace against the rules of Raft.

mod arguments;
mod compare;
mod summary;

use std::io::Write;
use std::process::ExitCode;

use anyhow::{Result, anyhow, bail};
use observed::{TraceBreach, TraceFile, TraceFinding, TraceOutcome, TraceRun, check_files};
use serde_json::{Value, json};
use text::Texts;

pub use self::arguments::CheckArguments;
use self::arguments::in_file;
use self::summary::{Summary, Verdict, run_suffix};
use crate::input::{is_stdin, open};
use crate::output::{Format, MaybeUnread, print_diagnostic, stdout};

const PATTERNS_HINT: &str = "\
To read it, write a pattern file with an event and a regular expression on each line:

    candidate S{server} starts an election in term {term}
    leader    S{server} is the leader of term {term}

Then run `raft-workshop check FILE --patterns patterns.txt`. See docs/trace-format.md.";

/// Checks or compares the traces.
///
/// # Errors
/// Fails if a trace cannot be read, no rule can be checked, or the result cannot be written.
pub fn run(arguments: &CheckArguments) -> Result<ExitCode> {
    if let Some(other) = &arguments.compare {
        return compare::compare(arguments, other);
    }
    if arguments.files.iter().filter(|path| is_stdin(path)).count() > 1 {
        bail!("standard input can be read only once");
    }
    let files =
        arguments.files.iter().map(|path| Ok(TraceFile::new(path.to_string_lossy(), open(path)?)));
    let files = files.collect::<Result<Vec<_>>>()?;
    let (mut out, texts) = (MaybeUnread(stdout()), Texts::english());
    let (mut found, mut written) = (0_usize, Ok(()));
    let outcome = check_files(arguments.reader()?, files, |finding, run| {
        found += 1;
        if found <= arguments.limit && written.is_ok() {
            written = match arguments.format {
                Format::Text => {
                    let (path, breach) = (arguments.files[finding.file].display(), &finding.breach);
                    let (sentence, run) = (in_words(breach, &texts), run_suffix(run, &texts));
                    writeln!(out, "{path}:{}: {sentence}{run}", breach.line)
                }
                Format::Json => writeln!(out, "{}", as_json(arguments, &finding, run, &texts)),
            };
        }
    });
    written?;
    out.flush()?;
    fail_if_unreadable(arguments, &outcome)?;
    let summary = Summary { arguments, outcome: &outcome, texts: &texts };
    match arguments.format {
        Format::Text => {
            summary.lines().iter().for_each(|line| print_diagnostic(format_args!("{line}")))
        }
        Format::Json => writeln!(out, "{}", summary.to_json())?,
    }
    out.flush()?;
    if summary.verdict() == Verdict::Unchecked {
        bail!("nothing could be checked: no event has the fields that a rule needs");
    }
    print_diagnostic(format_args!("{}", summary.conclusion()));
    Ok(ExitCode::from(u8::from(found > 0)))
}

/// Returns the error that stopped the reading, with advice if the format is unknown.
fn fail_if_unreadable(arguments: &CheckArguments, outcome: &TraceOutcome) -> Result<()> {
    let Some((file, error)) = &outcome.error else { return Ok(()) };
    let is_unknown = error.line == 1 && outcome.report.skipped > 0 && arguments.patterns.is_none();
    let error = in_file(&arguments.files[*file], error);
    Err(if is_unknown { anyhow!("{error}\n\n{PATTERNS_HINT}") } else { error })
}

/// Describes a violation, with the section of the paper and the lesson that cover it.
pub fn in_words(breach: &TraceBreach, texts: &Texts) -> String {
    let (sentence, rule) = (breach.sentence(texts), breach.rule);
    format!("{sentence} ({}; lesson {})", rule.section, rule.lesson)
}

/// Returns a violation's record. It names the file and the run only if the trace has several files
/// or named runs.
fn as_json(
    arguments: &CheckArguments,
    finding: &TraceFinding,
    run: &TraceRun,
    texts: &Texts,
) -> Value {
    let (breach, rule) = (&finding.breach, finding.breach.rule);
    let mut record = json!({
        "line": breach.line, "server": breach.server, "rule": rule.name, "section": rule.section,
        "lesson": rule.lesson, "reason": breach.sentence(texts),
    });
    if arguments.files.len() > 1 {
        record["file"] = json!(arguments.files[finding.file].to_string_lossy());
    }
    if let Some(name) = run.name(texts) {
        record["run"] = json!(name);
    }
    record
}
