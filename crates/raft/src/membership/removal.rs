//! Limits what a leader sends to a removed server (§6).
//!
//! The server gets the log up to the entry that removes it, so that it stops starting elections. If
//! it needs a snapshot for that, it gets the leader's, which may cover later entries too.

use crate::server::Server;
use crate::types::{EntryId, Index, MAX_SERVERS, ServerId, ServerSet};

impl Server {
    /// Returns the most entries that a request to `follower` may carry, starting at `next_index`.
    pub(crate) fn batch_limit(&self, follower: ServerId, next_index: Index) -> usize {
        let Some(removal) = self.removal_of(follower) else { return self.config.max_entries };
        let remaining = (removal.index + 1).saturating_sub(next_index);
        remaining.min(self.config.max_entries as Index) as usize
    }

    /// Returns the entry that removed a server, or `None` if it has not been removed.
    #[must_use]
    pub fn removal_of(&self, server: ServerId) -> Option<EntryId> {
        if self.receivers().with(self.id).contains(server) {
            return None;
        }
        let (log, mut index) = (&self.persistent.log, self.configuration_index);
        while index > log.start().index {
            let (previous, previous_index) = self.configuration_at(index - 1);
            if previous.everyone().contains(server) {
                return Some(log.before(index + 1));
            }
            index = previous_index;
        }
        // A leader from a starting state has no record of the entries in its snapshot.
        let leader = self.volatile.role.as_leader();
        let recorded = leader.and_then(|leader| *leader.removals.get(server.slot())?);
        recorded.or(self.initial_members().contains(server).then_some(log.start()))
    }

    /// Records where each server was removed, before a leader compacts those entries.
    pub(crate) fn record_removals(&mut self) {
        let servers = ServerSet::first(MAX_SERVERS).iter().filter(|_| self.is_leader());
        let removals = servers.map(|server| self.removal_of(server)).collect();
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.removals = removals;
        }
    }
}
