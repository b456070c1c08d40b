//! The address of a moment in the history.

use cluster::Mode;
use cluster::history::BranchId;
use raft::Micros;

/// A point in the history. It consists of a branch, a position in that branch, and the cluster's
/// clock and mode at that point.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Cursor {
    pub(crate) branch: BranchId,
    pub(crate) position: u64,
    pub(crate) at: Micros,
    pub(crate) mode: Mode,
}
