//! The interface shared by all formats: they parse the lines of a file into observations.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::observation::{Observation, ObservedMessage};
use crate::options::{TraceOption, TraceOptions};
use crate::reason::TraceReason;

/// So many servers a trace can name.
pub const MAX_NAMES: usize = 1_000;

/// Where a line stands in its file.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct LineOrigin {
    /// Its number, from 1.
    pub(crate) number: usize,
    pub(crate) bytes: Range<u64>,
}

/// The parsed content of a line.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct LineContent {
    /// Of one server; none, if it tells nothing.
    pub(crate) observations: Vec<Observation>,
    /// When, by whatever clock.
    pub(crate) time: Option<String>,
    #[serde(skip)]
    pub(crate) remarks: LineRemarks,
}

/// The parts of a line that only the checker needs.
#[derive(Clone, Debug, Default)]
pub(crate) struct LineRemarks {
    /// Whether every step is told from here on.
    pub(crate) is_complete: bool,
    /// The options that are on from here on.
    pub(crate) options: Option<TraceOptions>,
    /// Those that its words show.
    pub(crate) shown: Vec<TraceOption>,
    /// The reply that goes out here, in a format that has no line for that.
    pub(crate) reply: Option<ObservedMessage>,
    /// Why `raft.tla` refuses it, in the format for that.
    pub(crate) refusal: Option<TraceReason>,
    /// Whether a crash has undone the last lines of its server, of which nobody else had heard.
    pub(crate) takes_back: bool,
    /// The region that is read, if this line is left out for being of another one.
    pub(crate) only_region: Option<u64>,
}

impl From<LineRemarks> for LineContent {
    fn from(remarks: LineRemarks) -> Self {
        Self { remarks, ..Self::default() }
    }
}

impl From<Vec<Observation>> for LineContent {
    fn from(observations: Vec<Observation>) -> Self {
        Self { observations, ..Self::default() }
    }
}

/// A line that has been read.
pub(crate) type ParsedLine = (LineOrigin, LineContent);

/// A format of traces, while it reads one.
pub(super) trait TraceFormat {
    /// Parses the next line of the file.
    fn read(&mut self, line: &str, origin: &LineOrigin) -> Result<LineContent, TraceReason>;

    /// At the end of the file: the next of the lines that had to wait for it.
    fn held_back(&mut self) -> Option<ParsedLine> {
        None
    }
}
