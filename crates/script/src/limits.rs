//! Resource limits for untrusted scripts. They keep parsing and running within a few seconds and
//! bounded memory. Exceeding a limit produces an error that names it.

use raft::Micros;

/// The maximum size of a script, in bytes.
pub const MAX_SCRIPT_BYTES: usize = 1 << 20;

/// The maximum number of lines, including comments and blank lines.
pub const MAX_LINES: usize = 10_000;

/// The maximum length of a line, in bytes.
pub const MAX_LINE_BYTES: usize = 4_096;

/// The maximum number of events that one `step`, `settle` or `split-vote` line may execute.
pub const MAX_STEPS_PER_LINE: u64 = 100_000;

/// The maximum work for one script, measured in events. Large messages count extra, and so do
/// events that occur while many messages are in flight.
pub const MAX_EVENTS_PER_SCRIPT: usize = 1_000_000;

/// The maximum duration of one `run` line: one hour.
pub const MAX_RUN_US: Micros = 3_600_000_000;

/// The virtual time that an `until` line waits before it fails: ten seconds.
pub const MAX_UNTIL_US: Micros = 10_000_000;
