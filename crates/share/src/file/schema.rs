//! The constants that the reader and the writer share.

use cluster::Mode;

/// The value of the `format` field.
pub(super) const FORMAT: &str = "raft-workshop-run";

/// The format version of a run that has a starting state.
pub(super) const VERSION: u64 = 2;

/// The format version of a run that starts with a fresh cluster.
pub(super) const FRESH_ONLY: u64 = 1;

/// The frame letter and version of an encoded starting state.
pub(super) const START_KIND: char = 'b';
pub(super) const START_VERSION: u64 = 1;

/// The maximum size of a file.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// The maximum work of replaying the run in a file, measured in events. Events that hold a lot of
/// memory count as several.
pub const MAX_FILE_WORK: usize = 20_000_000;

/// The modes and their names in a file.
pub(super) const MODES: [(&str, Mode); 2] = [("flow", Mode::Flow), ("hold", Mode::Hold)];
