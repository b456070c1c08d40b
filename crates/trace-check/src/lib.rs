//! Checks traces and logs from other Raft implementations against the rules in the Raft paper.
//!
//! A [`TraceReader`] parses each line into [`Observation`]s. A [`TraceChecker`] tracks what is
//! known about each server and reports the steps that violate a rule. Any state that a trace omits
//! is treated as unknown and never causes a violation. The more fields a trace reports, the more
//! rules can be checked. `docs/trace-reference.md` describes the format. [`check_files`] also
//! returns a [`TraceReport`], which says which rules could be checked.
//!
//! ```
//! let trace = r#"{"server":1,"event":"leader","term":3}
//!                {"server":2,"event":"leader","term":3}"#;
//! let mut found = Vec::new();
//! trace_check::check(&mut trace.as_bytes(), |line, it| found.push((line, it.rule.name))).unwrap();
//! assert_eq!(found, [(2, "election-safety")]);
//! ```

mod checker;
mod format;
mod input;
mod model;
mod reader;
mod view;

use std::io::BufRead;

pub use self::checker::engine::{TraceChecker, TraceSummary, TraceViolation};
pub use self::checker::report::{TraceReport, TraceRun, TraceWarning};
pub use self::checker::rules::{RULES, RaftRule, listed_rules};
use self::checker::session::Session;
pub use self::checker::session::TraceFinding;
pub use self::checker::states::MAX_STATES;
pub use self::format::{
    MAX_DESCRIPTION_BYTES, MAX_NAMES, PatternSet, RecognizedFields, guess_format, is_parser,
    pattern_for,
};
pub use self::input::records::MAX_LINE_BYTES;
pub use self::model::location::TraceLocation;
pub use self::model::observation::{
    Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole,
    ObservedRpc, ObservedSnapshot, ObservedState,
};
pub use self::model::options::{TraceOption, TraceOptions};
pub use self::model::reason::{TraceError, TraceReason};
pub use self::reader::{MAX_FILES, SNIFF_BYTES, TraceFile, TraceReader, decode_prefix, is_known};
pub use self::view::change::StateChange;
pub use self::view::compare::TraceDifference;
pub use self::view::describe::{describe_vote, role_key};
pub use self::view::lab_bugs::exercise_explanation;
pub use self::view::names::short_names;
pub use self::view::reading::{TraceChunk, TraceProgress, TraceReading};
pub use self::view::request::ReadRequest;
pub use self::view::run::ObservedRun;
pub use self::view::step::ObservedStep;

/// Checks a single file with the default settings, and calls `found` with the line number and
/// details of each violation.
///
/// # Errors
/// Fails if the trace cannot be read. Any violations reported before the error remain valid.
pub fn check(
    trace: &mut impl BufRead,
    mut found: impl FnMut(usize, TraceViolation),
) -> Result<TraceSummary, TraceError> {
    let (reader, files) = (TraceReader::default(), vec![TraceFile::new("", trace)]);
    let outcome =
        check_files(reader, files, |finding, _| found(finding.violation.line, finding.violation));
    outcome.error.map_or(Ok(outcome.summary), Err)
}

/// The result of [`check_files`].
#[derive(Debug)]
pub struct TraceOutcome {
    /// A summary that includes the event and violation counts.
    pub summary: TraceSummary,
    /// The rules that could be checked, and the warnings.
    pub report: TraceReport,
    /// The error that stopped the reader early, if any.
    pub error: Option<TraceError>,
}

/// Checks a trace that consists of one or more files, merging their lines by timestamp. Calls
/// `found` with each violation and the run (the test or Raft group) in which it occurred.
pub fn check_files(
    reader: TraceReader,
    files: Vec<TraceFile<'_>>,
    mut found: impl FnMut(TraceFinding, &TraceRun),
) -> TraceOutcome {
    let lines = reader.open(files);
    let mut session = Session::new(lines.as_ref().is_ok_and(|lines| lines.is_merged));
    let read = lines.and_then(|mut lines| {
        while let Some(line) = lines.next_line()? {
            for finding in session.check_line(&line).map_err(|error| error.in_file(line.0.file))? {
                found(finding, &session.report.runs[session.run]);
            }
        }
        Ok(())
    });
    session.finish();
    TraceOutcome { summary: session.summary, report: session.report, error: read.err() }
}
