//! Formats the times in a transcript.

use std::fmt;

use raft::Micros;

/// A time that displays in milliseconds.
pub(super) struct Millis(pub(super) Micros);

impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:03}ms", self.0 / 1_000, self.0 % 1_000)
    }
}
