//! The interface shared by all formats: they parse the lines of a file into observations.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::model::observation::{Observation, ObservedMessage};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// The maximum number of servers in a trace.
pub const MAX_NAMES: usize = 1_000;

/// The location of a line in its file.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct LineOrigin {
    /// The line number, starting at 1.
    pub(crate) number: usize,
    pub(crate) bytes: Range<u64>,
}

/// The parsed content of a line.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct LineContent {
    /// The events that the line reports, all at one server. Empty for other output.
    pub(crate) observations: Vec<Observation>,
    /// The timestamp, as written.
    pub(crate) time: Option<String>,
    #[serde(skip)]
    pub(crate) metadata: LineMetadata,
}

/// The parts of a line that only the checker needs.
#[derive(Clone, Debug, Default)]
pub(crate) struct LineMetadata {
    /// Whether the trace reports every step from here on.
    pub(crate) is_complete: bool,
    /// The options enabled from here on.
    pub(crate) options: Option<TraceOptions>,
    /// The options implied by the names in the line.
    pub(crate) used_options: Vec<TraceOption>,
    /// The reply that this step sends, in a format that has no line for it.
    pub(crate) reply: Option<ObservedMessage>,
    /// The reason why `raft.tla` rejects the line, in a trace written for that specification.
    pub(crate) tla_error: Option<TraceReason>,
    /// Whether a crash undid the server's latest steps before any other server saw their effects.
    pub(crate) rolls_back: bool,
    /// The region that is read, if this line is left out for being of another one.
    pub(crate) only_region: Option<u64>,
}

impl From<LineMetadata> for LineContent {
    fn from(metadata: LineMetadata) -> Self {
        Self { metadata, ..Self::default() }
    }
}

impl From<Vec<Observation>> for LineContent {
    fn from(observations: Vec<Observation>) -> Self {
        Self { observations, ..Self::default() }
    }
}

/// A parsed line and its location.
pub(crate) type ParsedLine = (LineOrigin, LineContent);

/// A stateful parser for one trace format.
pub(super) trait TraceFormat {
    /// Parses the next line of the file.
    fn read(&mut self, line: &str, origin: &LineOrigin) -> Result<LineContent, TraceReason>;

    /// Returns the next line that was buffered until the end of the file.
    fn next_buffered(&mut self) -> Option<ParsedLine> {
        None
    }
}
