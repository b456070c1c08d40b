//! A row of the diagram: a moment, and what it left.

use std::rc::Rc;

use cluster::Cluster;
use cluster::history::Moment;
use raft::Micros;

/// How many rows lie between the two ends of an arrow at most. Of a longer one only the ends are
/// drawn.
pub const REACH: u64 = 128;

/// A moment, and what it left.
#[derive(Clone, Debug)]
pub struct Row {
    /// The moment: its events, and the cluster just before.
    pub moment: Rc<Moment>,
    /// The cluster just after.
    pub after: Rc<Cluster>,
}

impl Row {
    /// How many moments came before it.
    #[must_use]
    pub fn place(&self) -> u64 {
        self.moment.place
    }

    /// The virtual time.
    #[must_use]
    pub fn at(&self) -> Micros {
        self.moment.events.first().map_or(self.moment.before.now(), |event| event.at)
    }
}
