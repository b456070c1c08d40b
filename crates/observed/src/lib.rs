//! Checks traces and logs of other Raft implementations against the rules of the paper.
//!
//! A [`TraceReader`] parses each line into [`Observation`]s. A [`TraceChecker`] tracks what is known
//! about each server and reports the steps that violate a rule. State that a trace omits is unknown
//! and never causes a violation, so more fields enable more checks. `docs/trace-format.md`
//! describes the format.
//!
//! ```
//! let trace = r#"{"server":1,"event":"leader","term":3}
//!                {"server":2,"event":"leader","term":3}"#;
//! let mut found = Vec::new();
//! observed::check(&mut trace.as_bytes(), |line, it| found.push((line, it.rule.name))).unwrap();
//! assert_eq!(found, [(2, "election-safety")]);
//! ```

mod checker;
mod format;
mod model;
mod view;

use std::io::BufRead;

pub use self::checker::rules::{RULES, RaftRule};
pub use self::checker::states::MAX_STATES;
pub use self::checker::{TraceBreach, TraceChecker, TraceSummary};
pub use self::format::{
    BEGINNING_BYTES, MAX_DESCRIPTION_BYTES, MAX_LINE_BYTES, MAX_NAMES, RecognizedFields,
    TraceDescription, TraceReader, guess_at, is_known, is_parser, pattern_for,
};
pub use self::model::observation::{
    Observation, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedState, Place,
};
pub use self::model::options::{TraceOption, TraceOptions};
pub use self::model::reason::{TraceMistake, TraceReason};
pub use self::view::change::StateChange;
pub use self::view::compare::TraceDifference;
pub use self::view::course::mistake_behind;
pub use self::view::describe::{role_key, voted};
pub use self::view::moment::ObservedMoment;
pub use self::view::reading::{TracePiece, TraceProgress, TraceReading};
pub use self::view::request::ReadRequest;
pub use self::view::run::ObservedRun;

/// Checks a whole trace and calls `found` with the line number and details of each violation.
///
/// # Errors
/// Fails if the trace cannot be read. The violations reported before that remain valid.
pub fn check(
    trace: &mut impl BufRead,
    found: impl FnMut(usize, TraceBreach),
) -> Result<TraceSummary, TraceMistake> {
    check_read_by(TraceReader::default(), trace, found)
}

/// Checks a trace like [`check`], with a custom reader.
///
/// # Errors
/// Fails if the trace cannot be read. The violations reported before that remain valid.
pub fn check_read_by(
    reader: TraceReader,
    trace: &mut impl BufRead,
    mut found: impl FnMut(usize, TraceBreach),
) -> Result<TraceSummary, TraceMistake> {
    let (mut lines, mut checker) = (reader.open(trace)?, TraceChecker::default());
    while let Some(line) = lines.next_line()? {
        checker.check_line(&line)?.into_iter().for_each(|breach| found(breach.line, breach));
    }
    Ok(checker.summary())
}
