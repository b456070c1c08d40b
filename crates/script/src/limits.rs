//! Resource limits for untrusted scripts. They ensure that parsing and running a script takes only
//! a few seconds and a bounded amount of memory. If a script exceeds a limit, the error says which
//! one.

use raft::Micros;

/// The maximum size of a script, in bytes.
pub const MAX_SCRIPT_BYTES: usize = 1 << 20;

/// The maximum number of lines, including comments and blank lines.
pub const MAX_LINES: usize = 10_000;

/// The maximum length of a line, in bytes.
pub const MAX_LINE_BYTES: usize = 4_096;

/// The maximum length of the name of a scene or a run, in bytes.
pub const MAX_NAME_BYTES: usize = 200;

/// The maximum number of events that one `step`, `settle` or `split-vote` line may execute.
pub const MAX_STEPS_PER_LINE: u64 = 100_000;

/// The maximum amount of work that one script may do, measured in events. An event costs extra if
/// it involves a large message, or if it occurs while many messages are in flight.
pub const MAX_EVENTS_PER_SCRIPT: usize = 1_000_000;

/// The maximum duration of one `run` line: one hour.
pub const MAX_RUN_US: Micros = 3_600_000_000;

/// The longest that an `until` line waits for its condition before failing: ten seconds of virtual
/// time.
pub const MAX_UNTIL_US: Micros = 10_000_000;
