//! Runs of other implementations of Raft, as their own logs tell them, held against the rules of the paper.
//!
//! A trace is read line by line, whatever its format, into [`Observation`]s. A [`TraceChecker`] keeps what is known
//! of each server and names every step that Raft does not allow. What no line tells stays unknown, and nothing
//! unknown is held against anybody: more fields, more checks. `docs/trace-format.md` is for those who write traces.
//!
//! | file | holds |
//! | --- | --- |
//! | `observation.rs` | what a line can tell |
//! | `format/` | a file a format |
//! | `checker.rs` | goes through a trace, line by line |
//! | `knowledge.rs` | what is known of the servers so far |
//! | `rules.rs` | the rules, one function each |
//! | `options.rs` | what may be done beyond the plainest Raft |
//! | `beyond.rs` | which of that a step does |
//! | `possible.rs` | the states in which a server can be |
//! | `actions.rs` | how Figure 2 leads from one to the next |
//! | `reason.rs` | what is wrong, in any language |
//! | `reading.rs` | reads a trace piece by piece, to be shown |
//! | `block.rs` | what is kept of its lines |
//! | `other_ends.rs` | which line receives what another one sends |
//! | `run.rs` | a trace that one goes back and forth in |
//! | `compare.rs` | where two traces differ |
//! | `script.rs` | a moment as a script, by which a cluster of the page goes on |
//! | `moment.rs` | what has happened in a line |
//! | `change.rs` | what it has changed |
//! | `words.rs` | both in words |
//! | `course.rs` | the mistakes behind the traces of the debugging course |

mod actions;
mod beyond;
mod block;
mod change;
mod checker;
mod compare;
mod course;
mod format;
mod knowledge;
mod moment;
mod observation;
mod options;
mod other_ends;
mod possible;
mod reading;
mod reason;
mod rules;
mod run;
mod script;
mod words;

use std::io::BufRead;

pub use self::change::StateChange;
pub use self::checker::{TraceBreach, TraceChecker, TraceSummary};
pub use self::compare::TraceDifference;
pub use self::course::mistake_behind;
pub use self::format::{
    BEGINNING_BYTES, MAX_DESCRIPTION_BYTES, MAX_LINE_BYTES, MAX_NAMES, RecognizedFields,
    TraceDescription, TraceReader, guess_at, is_known, is_parser, pattern_for,
};
pub use self::moment::ObservedMoment;
pub use self::observation::{
    Observation, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedState, Place,
};
pub use self::options::{TraceOption, TraceOptions};
pub use self::possible::MAX_STATES;
pub use self::reading::{TracePiece, TraceProgress, TraceReading};
pub use self::reason::{TraceMistake, TraceReason};
pub use self::rules::{RULES, RaftRule};
pub use self::run::ObservedRun;
pub use self::words::{role_key, voted};

/// Reads a trace to its end, and gives `found` each breach with the number of its line, from 1.
///
/// # Errors
/// If the trace can't be read; breaches found up to there remain valid.
pub fn check(
    trace: &mut impl BufRead,
    found: impl FnMut(usize, TraceBreach),
) -> Result<TraceSummary, TraceMistake> {
    check_read_by(TraceReader::default(), trace, found)
}

/// Like [`check`], with a custom reader.
///
/// # Errors
/// If the trace can't be read; breaches found up to there remain valid.
pub fn check_read_by(
    reader: TraceReader,
    trace: &mut impl BufRead,
    mut found: impl FnMut(usize, TraceBreach),
) -> Result<TraceSummary, TraceMistake> {
    let (mut lines, mut checker) = (reader.open(trace)?, TraceChecker::default());
    while let Some(line) = lines.next_line()? {
        checker.judge(&line)?.into_iter().for_each(|breach| found(breach.line, breach));
    }
    Ok(checker.summary())
}
