//! Determines what has become of a write whose client got no reply.

use raft::{EntryId, Index, Message, Persistent, Value};

use super::Cluster;
use crate::check::DigestedEntry;
use crate::network::Envelope;
use crate::node::Node;
use crate::request::{Request, RequestState, WriteFate};

impl Cluster {
    /// Returns what has become of a request, if it is a write whose client got no reply.
    #[must_use]
    pub fn write_fate(&self, request: &Request) -> Option<WriteFate> {
        let RequestState::Unanswered(entries) = &request.state else { return None };
        let value = request.value?;
        let committed = entries.iter().filter(|id| self.has_committed(**id, value));
        if let Some(index) = committed.map(|id| id.index).min() {
            return Some(WriteFate::Committed(index));
        }
        let conflicts = |id: &EntryId| self.conflicts_with_committed(*id);
        let is_lost = |id: &EntryId| conflicts(id) || !self.has_copy_of(*id);
        Some(if entries.is_empty() {
            WriteFate::NeverAppended
        } else if self.is_within_fault_model && entries.iter().all(is_lost) {
            WriteFate::Lost
        } else if entries.iter().all(conflicts) {
            WriteFate::Superseded
        } else {
            WriteFate::Undecided
        })
    }

    fn committed_entry(&self, index: Index) -> Option<&DigestedEntry> {
        self.safety.as_ref()?.committed_entry(index)
    }

    fn has_committed(&self, id: EntryId, value: Value) -> bool {
        self.committed_entry(id.index)
            .is_some_and(|entry| entry.term == id.term && entry.payload.value() == Some(&value))
    }

    /// Returns whether no log can have both this entry and the committed ones. Either another entry
    /// is committed at its index, or one from a later term is committed before it.
    fn conflicts_with_committed(&self, id: EntryId) -> bool {
        let last = self.safety.as_ref().map_or(0, |safety| safety.committed_len() as Index);
        if id.index <= last {
            self.committed_entry(id.index).is_some_and(|entry| entry.term != id.term)
        } else {
            self.committed_entry(last).is_some_and(|entry| entry.term > id.term)
        }
    }

    /// Returns whether an uncommitted entry is in a log, on a disk or in a message.
    fn has_copy_of(&self, id: EntryId) -> bool {
        let stores = |state: &Persistent| state.log.term_at(id.index) == Some(id.term);
        let has_copy = |node: &Node| {
            let on_disk = [self.disk(node.id()), self.write_in_progress(node.id())];
            stores(node.persistent()) || on_disk.into_iter().flatten().any(stores)
        };
        let carries = |message: &Message| match message {
            Message::AppendEntries(request) => (request.prev.index + 1..)
                .zip(request.entries.iter())
                .any(|(index, entry)| EntryId { index, term: entry.term } == id),
            _ => false,
        };
        let in_flight = self.network.envelopes().iter().map(|envelope| &**envelope);
        let disks = self.disks.iter().flat_map(|disks| &disks.disks);
        let queued = disks.flat_map(|disk| &disk.queued).map(|queued| &queued.content.0);
        // Without the checker's record of commits, a compacted entry would seem to have vanished.
        self.safety.is_none()
            || self.nodes.iter().any(has_copy)
            || in_flight.map(|Envelope { message, .. }| message).chain(queued).any(carries)
    }
}
