//! Types shared by the components of the space-time diagram: the run being drawn and the row or
//! arrow that the user is pointing at. A run is one branch of the history.

use std::rc::Rc;

use cluster::EnvelopeId;
use cluster::history::{Branch, BranchId};

/// A branch with a cheap equality check.
#[derive(Clone, Debug)]
pub struct DiagramRun(pub Rc<Branch>);

/// A branch's ID and fork position. As long as both stay the same, the branch can only grow at its
/// end, so rows that were computed earlier remain valid.
pub type RunKey = (BranchId, Option<u64>);

impl DiagramRun {
    pub(super) fn key(&self) -> RunKey {
        (self.0.id(), self.0.fork().map(|fork| fork.position))
    }
}

impl PartialEq for DiagramRun {
    fn eq(&self, other: &Self) -> bool {
        let identity = |run: &Self| (run.key(), run.0.len(), run.0.name().map(str::to_owned));
        Rc::ptr_eq(&self.0, &other.0) || identity(self) == identity(other)
    }
}

/// The row or arrow that is under the pointer or has the focus.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// A row.
    Row(u64),
    /// A message's arrow in a row.
    Arrow(u64, EnvelopeId),
}

impl Target {
    pub(crate) fn row(self) -> u64 {
        match self {
            Self::Row(row) | Self::Arrow(row, _) => row,
        }
    }
}
