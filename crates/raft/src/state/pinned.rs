//! The compacted data that a leader retains for followers that needed a snapshot (§7).

use std::sync::Arc;

use super::persistent::Snapshot;
use crate::log::{Entries, Log};
use crate::types::{EntryId, Index, Micros, ServerId};

/// The compacted data that a leader retains for one follower.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Pin {
    follower: ServerId,
    /// The snapshot that is being sent, or `None` once the follower has reached the leader's log.
    snapshot: Option<Arc<Snapshot>>,
    /// The entries that the follower may still need, up to the start of the leader's log.
    entries: Log,
    pinned_at: Micros,
    /// Whether automatic snapshots were still overtaking the follower after an election timeout.
    is_under_load: bool,
    /// When the follower last made progress, if that gave it the whole log.
    caught_up_at: Option<Micros>,
}

/// A leader's pinned snapshots and entries, at most one set per follower.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PinnedSnapshots(Vec<Pin>);

impl PinnedSnapshots {
    fn get(&self, follower: ServerId) -> Option<&Pin> {
        self.0.iter().find(|pin| pin.follower == follower)
    }

    /// Returns the snapshot that is pinned for a follower.
    pub(crate) fn snapshot(&self, follower: ServerId) -> Option<&Arc<Snapshot>> {
        self.get(follower)?.snapshot.as_ref()
    }

    /// Pins a snapshot for a follower, unless one is pinned already.
    pub(crate) fn pin(&mut self, now: Micros, follower: ServerId, snapshot: Arc<Snapshot>) {
        if self.snapshot(follower).is_none() {
            self.release(follower);
            let entries = Log::after(snapshot.last, []);
            self.0.push(Pin {
                follower,
                snapshot: Some(snapshot),
                entries,
                pinned_at: now,
                is_under_load: false,
                caught_up_at: None,
            });
        }
    }

    /// Returns whether any follower's data is older than the leader's newest snapshot.
    pub(crate) fn has_compacted_entries(&self) -> bool {
        self.0.iter().any(|pin| pin.entries.entries().len() > 0)
    }

    /// Returns the log that holds the entry before `next_index`. This is either the leader's own
    /// log or the entries retained for this follower. Returns `None` if the follower needs a
    /// snapshot.
    #[inline]
    pub(crate) fn log_from<'a>(
        &'a self,
        leader_log: &'a Log,
        follower: ServerId,
        next_index: Index,
    ) -> Option<&'a Log> {
        if next_index > leader_log.start().index {
            return Some(leader_log);
        }
        self.get(follower).map(|pin| &pin.entries).filter(|log| log.get(next_index).is_some())
    }

    /// Returns up to `max_entries` entries starting at `next_index`, and the ID of the entry before
    /// them. Returns `None` if the follower needs a snapshot.
    ///
    /// A batch of retained entries continues into the leader's log. If it stopped short, a leader
    /// that keeps compacting would always be one batch ahead.
    #[inline]
    pub(crate) fn batch(
        &self,
        leader_log: &Log,
        follower: ServerId,
        next_index: Index,
        max_entries: usize,
    ) -> Option<(EntryId, Entries)> {
        let log = self.log_from(leader_log, follower, next_index)?;
        let mut entries = log.entries_from(next_index, max_entries);
        if next_index <= leader_log.start().index {
            let all = entries.iter().chain(leader_log.entries());
            entries = all.take(max_entries).copied().collect();
        }
        Some((log.before(next_index), entries))
    }

    /// Discards what a follower no longer needs. Its transfer is over once it has reached the
    /// leader's log. Entries are still retained until it has the whole log, or the next compaction
    /// would overtake it again. Under load, it has the whole log only until the next write, so the
    /// pin stays until the writes pause.
    pub(crate) fn record_progress(
        &mut self,
        now: Micros,
        log: &Log,
        follower: ServerId,
        match_index: Index,
    ) {
        let Some(pin) = self.0.iter_mut().find(|pin| pin.follower == follower) else {
            return;
        };
        pin.caught_up_at = (match_index == log.last_index()).then_some(now);
        if pin.caught_up_at.is_some() && !pin.is_under_load {
            self.release(follower);
        } else if match_index >= log.start().index {
            pin.snapshot = None;
            pin.entries = Log::after(log.start(), []);
        }
    }

    /// Records that the leader is taking an automatic snapshot.
    pub(crate) fn record_load(&mut self, now: Micros, election_timeout: Micros) {
        for pin in &mut self.0 {
            pin.is_under_load |= now >= pin.pinned_at + election_timeout;
        }
    }

    /// Releases the pins of followers that had the whole log an election timeout ago and have
    /// acknowledged nothing new since.
    #[inline]
    pub(crate) fn release_idle(&mut self, now: Micros, election_timeout: Micros) {
        self.0.retain(|pin| pin.caught_up_at.is_none_or(|at| now < at + election_timeout));
    }

    /// Releases the pins for which `is_obsolete` holds. Its arguments are the follower and whether
    /// that follower's transfer is over.
    #[inline]
    pub(crate) fn release_if(&mut self, is_obsolete: impl Fn(ServerId, bool) -> bool) {
        self.0.retain(|pin| !is_obsolete(pin.follower, pin.snapshot.is_none()));
    }

    /// Copies the entries up to `last`, which the leader is about to compact.
    pub(crate) fn retain_compacted(&mut self, log: &Log, last: Index) {
        for pin in &mut self.0 {
            for (_, entry) in log.iter().take_while(|(id, _)| id.index <= last) {
                pin.entries.push(*entry);
            }
        }
    }

    /// Releases the snapshot and entries retained for a follower.
    pub(crate) fn release(&mut self, follower: ServerId) {
        self.0.retain(|pin| pin.follower != follower);
    }
}
