//! Constants shared by the code that reads run files and the code that writes them. A *run file* is
//! a recorded simulation (a *run*) saved as JSON.

use cluster::Mode;
use script::{ScenePace, View};

/// The value of the `format` field.
pub(super) const FORMAT: &str = "raft-workshop-run";

/// The format version for a run that starts from a saved cluster state.
pub(super) const VERSION: u64 = 2;

/// The format version for a run that starts with a fresh cluster.
pub(super) const LAST_VERSION_WITHOUT_START: u64 = 1;

/// The letter at the beginning of the `start` field, which holds the encoded cluster state.
pub(super) const START_KIND: char = 'b';

/// The version of the encoding used in the `start` field. It comes right after [`START_KIND`].
pub(super) const START_VERSION: u64 = 1;

/// The letter at the beginning of a lesson's `progress` field.
pub(super) const PROGRESS_KIND: char = 'p';

/// The version of the encoding used in that field.
pub(super) const PROGRESS_VERSION: u64 = 1;

/// The maximum size of a file.
pub const MAX_FILE_BYTES: usize = 4 << 20;

/// The maximum cost of replaying a file's run. Most events cost 1, but an event that uses a lot of
/// memory costs more.
pub const MAX_FILE_WORK: usize = 20_000_000;

/// The clock modes (running and paused) and their names in a file.
pub(super) const MODES: [(&str, Mode); 2] = [("flow", Mode::Flow), ("hold", Mode::Hold)];

/// The views and their names in a file.
pub(super) const VIEWS: [(&str, View); 3] =
    [("table", View::Cluster), ("diagram", View::Diagram), ("logs", View::Logs)];

/// The paces of a scene and their names in a file.
pub(super) const PACES: [(&str, ScenePace); 2] =
    [("play", ScenePace::Play), ("step", ScenePace::Step)];
