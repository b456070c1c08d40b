//! The location of a line in a trace, which may consist of several files.

use serde::{Deserialize, Serialize};

/// A line in one of a trace's files.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub struct TraceLocation {
    /// The index of the file.
    pub file: usize,
    /// The line number, starting at 1.
    pub line: usize,
}

/// A line's location in its file, and its index among the trace's events.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Position {
    pub(crate) location: TraceLocation,
    pub(crate) event_index: usize,
}
