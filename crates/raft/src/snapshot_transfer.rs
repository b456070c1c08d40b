//! The leader's side of `InstallSnapshot` (§7).
//!
//! A transfer takes one round trip per chunk, so a busy leader may take newer snapshots before it
//! ends. Starting over each time would starve the follower. Once the follower has answered a chunk,
//! the leader therefore pins the snapshot, along with every entry that it compacts afterwards, until
//! the follower has reached the start of the log. A follower that never answers pins nothing, and is
//! always offered the newest snapshot.

use std::sync::Arc;

use super::event::{Reason, Rule};
use super::log::Log;
use super::message::{InstallSnapshot, InstallSnapshotReply, MessageKind};
use super::server::{Server, Step};
use super::state::Snapshot;
use super::state_machine::StateMachine;
use super::types::{EntryId, Index, ServerId, Value};

/// The compacted data that a leader keeps for one follower that is catching up.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct PinnedSnapshot {
    follower: ServerId,
    snapshot: Arc<Snapshot>,
    /// The entries between `snapshot` and the start of the leader's log.
    entries: Log,
}

/// The snapshots that a leader has pinned, at most one per follower.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct PinnedSnapshots(Vec<PinnedSnapshot>);

impl PinnedSnapshots {
    fn of(&self, follower: ServerId) -> Option<&PinnedSnapshot> {
        self.0.iter().find(|pin| pin.follower == follower)
    }

    /// Returns the compacted entries kept for a follower, if they include `next_index`.
    pub(super) fn entries_for(&self, follower: ServerId, next_index: Index) -> Option<&Log> {
        self.of(follower).map(|pin| &pin.entries).filter(|log| log.get(next_index).is_some())
    }

    /// Copies the entries up to `last`, which the leader is about to compact.
    pub(super) fn keep_entries(&mut self, log: &Log, last: Index) {
        for pin in &mut self.0 {
            for (_, entry) in log.iter().take_while(|(id, _)| id.index <= last) {
                pin.entries.push(*entry);
            }
        }
    }

    /// Drops whatever is kept for a follower.
    pub(super) fn release(&mut self, follower: ServerId) {
        self.0.retain(|pin| pin.follower != follower);
    }
}

impl Server {
    /// Returns whether this leader is still serving a follower from a snapshot older than its
    /// newest one.
    #[must_use]
    pub fn is_sending_superseded_snapshot(&self) -> bool {
        self.pinned.0.iter().any(|pin| pin.snapshot.last != self.persistent.log.start())
    }

    fn snapshot_for(&self, follower: ServerId) -> Option<Arc<Snapshot>> {
        let pinned = self.pinned.of(follower).map(|pin| &pin.snapshot);
        pinned.or(self.persistent.snapshot.as_ref()).cloned()
    }

    /// Pins the newest snapshot for a follower, unless one is pinned already.
    fn pin_snapshot(&mut self, follower: ServerId) {
        if self.pinned.of(follower).is_none()
            && let Some(snapshot) = self.persistent.snapshot.clone()
        {
            let entries = Log::behind(snapshot.last, []);
            self.pinned.0.push(PinnedSnapshot { follower, snapshot, entries });
        }
    }

    /// Sends the next chunk to a follower whose next entry has been compacted (§7).
    pub(super) fn send_snapshot_chunk(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        follower: ServerId,
    ) {
        let Some(snapshot) = self.snapshot_for(follower) else {
            return;
        };
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let progress = &mut leader.progress[follower.slot()];
        let offset = match progress.snapshot {
            Some((last, arrived)) if last == snapshot.last => arrived,
            _ => 0,
        };
        progress.snapshot = Some((snapshot.last, offset));
        progress.retry_at = Some(step.now + self.config.retry_us);
        let left = snapshot.state.values_from(offset as usize);
        let chunk: Vec<Value> = left.clone().take(self.config.snapshot_chunk).copied().collect();
        let done = chunk.len() == left.len();
        let carrier = if done { &snapshot.state } else { &StateMachine::default() };
        let call = InstallSnapshot {
            term: self.persistent.current_term,
            last: snapshot.last,
            configuration: snapshot.configuration,
            offset,
            chunk: Arc::new(carrier.with_values(chunk)),
            done,
        };
        self.send(step, rule, follower, call, None);
    }

    /// Sends the next chunk, or the entries after the snapshot (§7). A late reply moves nothing back
    /// and sends nothing.
    pub(super) fn handle_install_snapshot_reply(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        reply @ InstallSnapshotReply { last, received, done, .. }: InstallSnapshotReply,
    ) {
        let kind = MessageKind::InstallSnapshotReply;
        if let Some(reason) = self.reason_to_ignore_reply(follower, &reply.into()) {
            return self.ignore(step, follower, kind, reason);
        }
        self.record_answer(step, follower);
        if done {
            return self.count_success(step, follower, last.index);
        }
        let is_news = self.record_chunk(follower, last, received);
        if is_news && received == 0 {
            // The follower has lost its chunks, so the transfer may as well use the newest snapshot.
            self.pinned.release(follower);
        }
        if self.needs_snapshot(follower) {
            self.pin_snapshot(follower);
        }
        if is_news {
            self.send_append_entries(step, Rule::InstallSnapshot, follower);
        } else {
            self.ignore(step, follower, kind, Reason::OtherSnapshot(last));
        }
    }

    fn needs_snapshot(&self, follower: ServerId) -> bool {
        let is_compacted = |index| index <= self.persistent.log.start().index;
        let leader = self.volatile.role.as_leader();
        leader.is_some_and(|leader| is_compacted(leader.progress[follower.slot()].next_index))
    }

    /// Records how many values of a snapshot a follower has. Returns whether that is news: more than
    /// before, or none at all because the follower crashed.
    fn record_chunk(&mut self, follower: ServerId, last: EntryId, received: u64) -> bool {
        let values = self.snapshot_for(follower).map_or(0, |it| it.state.values().len() as u64);
        let leader = self.volatile.role.as_leader_mut();
        let transfer = leader.and_then(|it| it.progress[follower.slot()].snapshot.as_mut());
        let Some((_, arrived)) = transfer.filter(|(sent, _)| *sent == last) else {
            return false;
        };
        let is_news =
            received <= values && (received > *arrived || (received == 0 && *arrived > 0));
        if is_news {
            *arrived = received;
        }
        is_news
    }
}
