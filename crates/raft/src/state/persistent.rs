//! The state that a server keeps on disk (Figure 2).

use std::sync::Arc;

use crate::breakable::{BreakableRule, BrokenRules};
use crate::log::Log;
use crate::quorum::Configuration;
use crate::state_machine::StateMachine;
use crate::types::{EntryId, Index, ServerId, Term};

/// The state that survives a crash. It must be persisted before the server responds to an RPC.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Persistent {
    /// The latest term that the server has seen. It never decreases.
    pub current_term: Term,
    /// The candidate that received the server's vote in the current term.
    pub voted_for: Option<ServerId>,
    /// The entries after the snapshot.
    pub log: Log,
    /// The snapshot that covers the compacted entries (§7).
    pub snapshot: Option<Arc<Snapshot>>,
}

impl Persistent {
    /// Returns the state that survives a crash: all of it, unless a persistence rule is disabled.
    #[must_use]
    pub fn after_crash(mut self, broken: BrokenRules) -> Self {
        if broken.contains(BreakableRule::PersistVote) {
            (self.current_term, self.voted_for) = (0, None);
        }
        if broken.contains(BreakableRule::PersistLog) {
            self.log = Log::after(self.log.start(), []);
        }
        self
    }
}

/// The term and log index up to which a server's state is durable. A server does not count its own
/// vote or entries toward a quorum until they are durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DurablePoint {
    /// The latest term for which `currentTerm` and `votedFor` are durable.
    pub term: Term,
    /// The last durable log index. Only a leader uses it. When a server is elected, its entire log
    /// is already durable.
    pub index: Index,
}

impl DurablePoint {
    /// Marks all state as durable, for callers that persist synchronously. This is the default.
    pub const EVERYTHING: Self = Self { term: Term::MAX, index: Index::MAX };
}

/// A snapshot of the state machine, which replaces a prefix of the log (§7).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Snapshot {
    /// The last entry that the snapshot covers.
    pub last: EntryId,
    /// The configuration as of that entry.
    pub configuration: Configuration,
    /// The state machine after applying that entry.
    pub state: StateMachine,
}
