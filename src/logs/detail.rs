//! The columns to the right of the log table's entries.

use text::{Key, key};

/// The smallest width of the state machine column, in rem.
pub(super) const STATE_MACHINE_REM: f64 = 3.8;

/// The position of the state machine column in [`HEADERS`].
pub(super) const STATE_MACHINE: usize = 1;

/// How much of a server's state the table shows to the right of its log entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Detail {
    /// `commitIndex` and the state machine.
    StateMachine,
    /// Only `nextIndex`.
    Next,
    /// `commitIndex`, `matchIndex` and `nextIndex`.
    Progress,
    /// All columns, including `lastApplied`.
    Full,
}

/// The title and the width in rem of all columns to the right of the entries.
const HEADERS: [(Key, f64); 5] = [
    (key!("logs-commit"), 3.4),
    (key!("logs-machine"), STATE_MACHINE_REM),
    (key!("logs-applied"), 5.0),
    (key!("logs-match"), 5.2),
    (key!("logs-next"), 4.4),
];

impl Detail {
    /// Returns the columns to the right of the entries, as indices into [`HEADERS`].
    pub(super) fn columns(self) -> &'static [usize] {
        match self {
            Self::StateMachine => &[0, 1],
            Self::Next => &[4],
            Self::Progress => &[0, 3, 4],
            Self::Full => &[0, 1, 2, 3, 4],
        }
    }

    /// Returns whether one of those columns is the state machine.
    pub(super) fn has_state_machine(self) -> bool {
        self.columns().contains(&STATE_MACHINE)
    }

    /// Returns the titles and widths of those columns.
    pub(super) fn headers(self, state_width: f64) -> Vec<(Key, f64)> {
        let mut headers = HEADERS;
        headers[STATE_MACHINE].1 = state_width;
        self.columns().iter().map(|&nth| headers[nth]).collect()
    }

    /// Returns their smallest total width in rem.
    pub(super) fn width(self) -> f64 {
        self.columns().iter().map(|&nth| HEADERS[nth].1).sum()
    }
}
