//! What all formats have in common: they turn lines of a file into lines that tell something.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::observation::{Observation, ObservedMessage};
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

/// What a line tells.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct LineContent {
    /// Of one server; none, if it tells nothing.
    pub(crate) observations: Vec<Observation>,
    /// When, by whatever clock.
    pub(crate) time: Option<String>,
    /// Whether every step is told from here on.
    #[serde(skip)]
    pub(crate) is_complete: bool,
    /// The reply that goes out here, in a format that has no line for that.
    #[serde(skip)]
    pub(crate) reply: Option<ObservedMessage>,
}

impl From<Vec<Observation>> for LineContent {
    fn from(observations: Vec<Observation>) -> Self {
        Self { observations, ..Self::default() }
    }
}

/// A line that has been read.
pub(crate) type ToldLine = (LineOrigin, LineContent);

/// A format of traces, while it reads one.
pub(super) trait TraceFormat {
    /// What the next line of the file tells.
    fn read(&mut self, line: &str, origin: &LineOrigin) -> Result<LineContent, TraceReason>;

    /// At the end of the file: the next of the lines that had to wait for it.
    fn held_back(&mut self) -> Option<ToldLine> {
        None
    }
}
