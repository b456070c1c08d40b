//! `raft-workshop check`: checks another implementation's trace against the rules of Raft.

mod arguments;
mod compare;
mod interrupt;
mod summary;

use std::io::Write;
use std::process::ExitCode;

use anyhow::{Context, Result, anyhow, bail};
use serde_json::{Value, json};
use text::Texts;
use trace_check::{
    TraceFile, TraceFinding, TraceOutcome, TraceRun, TraceViolation, TraceWarning, check_files,
};

pub use self::arguments::CheckArguments;
use self::arguments::error_in_file;
use self::interrupt::Interrupt;
use self::summary::{Summary, Verdict, run_suffix};
use crate::input::{is_stdin, open, reject_saved_run};
use crate::output::{
    Format, IgnoreBrokenPipe, WRITE_FAILED, print_diagnostic, print_error, stdout,
};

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
    let inputs = arguments.files.iter().chain(&arguments.compare).chain(&arguments.patterns);
    if inputs.filter(|path| is_stdin(path)).count() > 1 {
        bail!("standard input can be read only once");
    }
    if let Some(other) = &arguments.compare {
        return compare::compare(arguments, other);
    }
    let interrupt = Interrupt::default();
    let result = check(arguments, &interrupt);
    if !interrupt.has_occurred() {
        return result;
    }
    if let Err(error) = result {
        print_error(&error);
    }
    print_diagnostic(format_args!("interrupted: only the input so far was checked"));
    Ok(ExitCode::from(interrupt::EXIT_CODE))
}

fn check(arguments: &CheckArguments, interrupt: &Interrupt) -> Result<ExitCode> {
    let reader = arguments.reader()?;
    let files = arguments.files.iter().map(|path| {
        let mut input = if is_stdin(path) { interrupt.stdin()? } else { open(path)? };
        reject_saved_run(path, &mut input)?;
        Ok(TraceFile::new(path.to_string_lossy(), input))
    });
    let files = files.collect::<Result<Vec<_>>>()?;
    let (mut out, texts) = (IgnoreBrokenPipe(stdout()), Texts::english());
    // In text, the violations are held back so that they appear last, next to the verdict.
    let (mut count, mut held_back, mut written) = (0_usize, String::new(), Ok(()));
    let outcome = check_files(reader, files, |finding, run| {
        count += 1;
        match arguments.format {
            _ if count > arguments.limit || written.is_err() => {}
            Format::Text => {
                let (path, violation) =
                    (arguments.files[finding.file].display(), &finding.violation);
                let (sentence, run) =
                    (describe_violation(violation, &texts), run_suffix(run, &texts));
                held_back += &format!("{path}:{}: {sentence}{run}\n", violation.line);
            }
            Format::Json => {
                written = writeln!(out, "{}", violation_json(arguments, &finding, run, &texts));
            }
        }
    });
    written.context(WRITE_FAILED)?;
    let summary = Summary {
        arguments,
        outcome: &outcome,
        texts: &texts,
        was_interrupted: interrupt.has_occurred(),
    };
    match arguments.format {
        _ if outcome.error.is_some() => {}
        Format::Text => {
            summary.lines().iter().for_each(|line| print_diagnostic(format_args!("{line}")))
        }
        Format::Json if arguments.no_summary => {}
        Format::Json => writeln!(out, "{}", summary.to_json()).context(WRITE_FAILED)?,
    }
    write!(out, "{held_back}").and_then(|()| out.flush()).context(WRITE_FAILED)?;
    fail_if_unreadable(arguments, &outcome)?;
    if summary.verdict() == Verdict::Unchecked {
        return Err(explain_unchecked(arguments, &outcome));
    }
    print_diagnostic(format_args!("{}", summary.conclusion()));
    Ok(ExitCode::from(u8::from(count > 0)))
}

/// Returns the error for input in which no rule could be checked.
fn explain_unchecked(arguments: &CheckArguments, outcome: &TraceOutcome) -> anyhow::Error {
    let report = &outcome.report;
    if let Some(system) = report.system() {
        return anyhow!("nothing could be checked in the {system} log");
    }
    let has_skipped_all = report.lines > 0 && report.skipped >= report.lines;
    let reason = match &arguments.patterns {
        _ if !has_skipped_all => "no event has the fields that a rule needs".to_owned(),
        _ if report.warnings.iter().any(TraceWarning::is_damage) => {
            "every line that looks like a step is damaged".to_owned()
        }
        Some(path) => {
            format!("no pattern in {} matches a line of the log\n\n{PATTERNS_HINT}", path.display())
        }
        None => format!("the log is in an unknown format\n\n{PATTERNS_HINT}"),
    };
    anyhow!("nothing could be checked: {reason}")
}

/// Fails if an error prevented a trace from being read to the end. If the trace's format was not
/// recognized, the error includes a hint about pattern files.
fn fail_if_unreadable(arguments: &CheckArguments, outcome: &TraceOutcome) -> Result<()> {
    let Some(error) = &outcome.error else { return Ok(()) };
    let is_unknown_format =
        error.line == 1 && outcome.report.skipped > 0 && arguments.patterns.is_none();
    let error = error_in_file(&arguments.files[error.file], error);
    Err(if is_unknown_format { anyhow!("{error}\n\n{PATTERNS_HINT}") } else { error })
}

/// Describes a violation, with the section of the paper and the lesson that cover it.
pub fn describe_violation(violation: &TraceViolation, texts: &Texts) -> String {
    let (sentence, rule) = (violation.sentence(texts), violation.rule);
    format!("{sentence} ({}; lesson {})", rule.section, rule.lesson)
}

/// Returns the JSON record of a violation. The record includes the file name only when several
/// files are being checked. It also includes the run's name, if there is one.
fn violation_json(
    arguments: &CheckArguments,
    finding: &TraceFinding,
    run: &TraceRun,
    texts: &Texts,
) -> Value {
    let (violation, rule) = (&finding.violation, finding.violation.rule);
    let mut record = json!({
        "line": violation.line, "server": violation.server, "rule": rule.name,
        "section": rule.section, "lesson": rule.lesson, "reason": violation.sentence(texts),
    });
    if arguments.files.len() > 1 {
        record["file"] = json!(arguments.files[finding.file].to_string_lossy());
    }
    if let Some(name) = run.name(texts) {
        record["run"] = json!(name);
    }
    record
}
