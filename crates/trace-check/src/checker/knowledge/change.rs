//! How a line changes a server's log.

use crate::model::observation::ObservedLog;

/// The difference between a server's log and the log that it reported last time.
#[derive(Clone, Copy, Default)]
pub(crate) struct LogChange {
    /// The index of the first removed entry.
    pub(crate) lost: Option<u64>,
    /// The index of the first new entry.
    pub(crate) first_new: u64,
}

impl LogChange {
    pub(crate) fn between(before: Option<&ObservedLog>, after: Option<&ObservedLog>) -> Self {
        let Some((before, after)) = before.zip(after) else {
            return Self::default();
        };
        let lost = before.first_lost_index(after);
        Self { lost, first_new: lost.unwrap_or(before.last_index() + 1) }
    }

    /// Returns the index and term of each new entry in `log`.
    pub(crate) fn new_entries(self, log: &ObservedLog) -> impl Iterator<Item = (u64, u64)> {
        log.entries_from(self.first_new)
    }
}
