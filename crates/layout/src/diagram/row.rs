//! One row of the space-time diagram, which shows one simulation step.

use std::rc::Rc;

use cluster::Cluster;
use cluster::history::RecordedStep;
use raft::Micros;

/// The maximum number of rows that an arrow can span. For a message that takes longer, we draw only
/// a short stub at each end.
pub const REACH: u64 = 128;

/// A simulation step and the cluster state after it.
#[derive(Clone, Debug)]
pub struct Row {
    /// The step's events and the cluster state just before them.
    pub step: Rc<RecordedStep>,
    /// The cluster state just after the step.
    pub after: Rc<Cluster>,
}

impl Row {
    /// Returns the row's index, which is the number of simulation steps before this one.
    #[must_use]
    pub fn position(&self) -> u64 {
        self.step.position
    }

    /// Returns the virtual time of the row.
    #[must_use]
    pub fn at(&self) -> Micros {
        self.step.events.first().map_or(self.step.before.now(), |event| event.at)
    }
}
