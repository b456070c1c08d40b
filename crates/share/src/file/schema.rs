//! Constants shared by the reader and the writer of run files, the JSON form of a saved simulation.

use cluster::Mode;

/// The value of the `format` field.
pub(super) const FORMAT: &str = "raft-workshop-run";

/// The format version for a run that starts from a saved cluster state.
pub(super) const VERSION: u64 = 2;

/// The format version of a run that starts with a fresh cluster.
pub(super) const FRESH_ONLY: u64 = 1;

/// The letter and version that prefix the encoded cluster state in the `start` field.
pub(super) const START_KIND: char = 'b';
pub(super) const START_VERSION: u64 = 1;

/// The maximum size of a file.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// The limit on the work of replaying the run in a file, measured in events. An event that holds a
/// lot of memory counts as several.
pub const MAX_FILE_WORK: usize = 20_000_000;

/// The clock modes (running and paused) and their names in a file.
pub(super) const MODES: [(&str, Mode); 2] = [("flow", Mode::Flow), ("hold", Mode::Hold)];
