//! The former names of renamed items. They keep existing programs compiling.

use cluster::Settings;
use cluster::history::{BranchId, Run, TimedCommand};
use script::Sentence;

use crate::lines::CommandLines;
use crate::link::LinkError;
use crate::store::StoreText;

pub(crate) mod lines {
    use super::*;

    #[doc(hidden)]
    #[deprecated(note = "use `CommandLines`")]
    pub type ActLines = crate::lines::CommandLines;

    #[doc(hidden)]
    #[deprecated(note = "use `write_header`")]
    pub fn write_beginning(run: &Run) -> Result<String, LinkError> {
        crate::lines::write_header(run)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `read_header`")]
    pub fn read_beginning(text: &str) -> Result<Run, LinkError> {
        crate::lines::read_header(text)
    }
}

pub(crate) mod store {
    #[doc(hidden)]
    #[deprecated(note = "use `StoredLesson`")]
    pub type StoredReading = crate::store::StoredLesson;

    #[doc(hidden)]
    #[deprecated(note = "use `StoredCheckpoint`")]
    pub type StoredTurn = crate::store::StoredCheckpoint;
}

impl CommandLines {
    #[doc(hidden)]
    #[deprecated(note = "use `after`")]
    #[must_use]
    pub fn behind(settings: Settings, actions: &[TimedCommand]) -> Self {
        Self::after(settings, actions)
    }
}

impl StoreText {
    #[doc(hidden)]
    #[deprecated(note = "use `warning`")]
    #[must_use]
    pub fn trouble(&self, current_id: BranchId) -> Option<Sentence> {
        self.warning(current_id)
    }
}
