//! Deviations: servers that are made to answer differently than Raft prescribes.

use raft::{ServerId, ServerSet};

/// How a server answers the next call that reaches it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Deviation {
    /// It gives its vote, or takes the entries.
    Yes,
    /// It refuses.
    No,
    /// It says nothing.
    Silence,
}

/// The pending and past deviations of a cluster's servers.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Deviations {
    /// The servers that will deviate at their next call, and how.
    pub(super) next: Vec<(ServerId, Deviation)>,
    /// The servers that have ever deviated.
    pub(super) past: ServerSet,
}

impl Deviations {
    pub(super) fn take(&mut self, server: ServerId) -> Option<Deviation> {
        let nth = self.next.iter().position(|(other, _)| *other == server)?;
        self.past.insert(server);
        Some(self.next.swap_remove(nth).1)
    }
}
