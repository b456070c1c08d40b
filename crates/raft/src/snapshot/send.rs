//! The leader's side of `InstallSnapshot` (§7).
//!
//! A transfer takes one round trip per chunk, so a busy leader may take newer snapshots before the
//! transfer ends. If the transfer restarted with each new snapshot, the follower might never catch
//! up.
//!
//! To prevent this, the leader *pins* the snapshot as soon as the follower replies to a chunk. This
//! means that the leader keeps the snapshot, along with every entry that it compacts afterward,
//! until the follower has caught up or falls silent. Nothing is pinned for a follower that never
//! replies, so such a follower is always offered the newest snapshot.

use std::sync::Arc;

use crate::event::{Reason, Rule};
use crate::message::{InstallSnapshot, InstallSnapshotReply, MessageKind};
use crate::server::{Server, Step};
use crate::state::Snapshot;
use crate::state_machine::StateMachine;
use crate::types::{EntryId, Index, Micros, ServerId, Value};

impl Server {
    /// Returns whether this leader is still using a snapshot other than its newest one to bring a
    /// follower up to date.
    #[must_use]
    pub fn is_sending_superseded_snapshot(&self) -> bool {
        self.volatile.role.as_leader().is_some_and(|leader| leader.pinned.has_compacted_entries())
    }

    fn snapshot_for(&self, follower: ServerId) -> Option<Arc<Snapshot>> {
        let leader = self.volatile.role.as_leader()?;
        leader.pinned.snapshot(follower).or(self.persistent.snapshot.as_ref()).cloned()
    }

    /// Pins the newest snapshot for a follower that needs it, even if it has every entry before
    /// `known_next_index`.
    fn pin_snapshot(&mut self, now: Micros, follower: ServerId, known_next_index: Index) {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let next_index = leader.progress[follower.slot()].next_index.max(known_next_index);
        if leader.pinned.log_from(&self.persistent.log, follower, next_index).is_none()
            && let Some(snapshot) = self.persistent.snapshot.clone()
        {
            leader.pinned.pin(now, follower, snapshot);
        }
    }

    /// Replicates to a follower whose next entry has been compacted. It gets a snapshot (§7),
    /// unless it has just installed one and the entries after that one are pinned.
    pub(crate) fn send_compacted(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        follower: ServerId,
        next_index: Index,
    ) {
        let Some(leader) = self.volatile.role.as_leader() else { return };
        let limit = self.batch_limit(follower, next_index);
        match leader.pinned.batch(&self.persistent.log, follower, next_index, limit) {
            Some((prev, entries)) => self.send_entries(step, rule, follower, prev, entries),
            None => self.send_snapshot_chunk(step, rule, follower),
        }
    }

    /// Sends the first chunk that the follower has not acknowledged (§7).
    fn send_snapshot_chunk(&mut self, step: &mut Step<'_>, rule: Rule, follower: ServerId) {
        let Some(snapshot) = self.snapshot_for(follower) else {
            return;
        };
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let progress = &mut leader.progress[follower.slot()];
        let offset = match progress.snapshot {
            Some((last, acknowledged)) if last == snapshot.last => acknowledged,
            _ => 0,
        };
        progress.snapshot = Some((snapshot.last, offset));
        progress.retry_at = Some(step.now + self.config.retry_us);
        let remaining = snapshot.state.values_from(offset as usize);
        let chunk: Vec<Value> =
            remaining.clone().take(self.config.snapshot_chunk).copied().collect();
        let done = chunk.len() == remaining.len();
        let session_source = if done { &snapshot.state } else { &StateMachine::default() };
        let request = InstallSnapshot {
            term: self.persistent.current_term,
            last: snapshot.last,
            configuration: snapshot.configuration,
            offset,
            chunk: Arc::new(session_source.with_values(chunk)),
            done,
        };
        self.send(step, rule, follower, request, None);
    }

    /// Handles an `InstallSnapshot` reply by sending the next chunk, or the entries after the
    /// snapshot (§7). A delayed reply neither undoes progress nor triggers a request.
    pub(crate) fn handle_install_snapshot_reply(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        reply @ InstallSnapshotReply { last, received, done, .. }: InstallSnapshotReply,
    ) {
        let kind = MessageKind::InstallSnapshotReply;
        if let Some(reason) = self.reason_to_ignore_reply(follower, &reply.into()) {
            return self.ignore(step, follower, kind, reason);
        }
        self.record_contact(step, follower);
        if done {
            // A snapshot that fits in one chunk can be superseded before it is acknowledged too.
            self.pin_snapshot(step.now, follower, last.index.saturating_add(1));
            return self.record_success(step, follower, last.index);
        }
        let progressed = self.record_chunk(follower, last, received);
        if progressed
            && received == 0
            && let Some(leader) = self.volatile.role.as_leader_mut()
        {
            // The follower has lost its chunks, so restart the transfer with the newest snapshot.
            leader.pinned.release(follower);
        }
        self.pin_snapshot(step.now, follower, 0);
        if progressed {
            self.send_append_entries(step, Rule::InstallSnapshot, follower);
        } else {
            self.ignore(step, follower, kind, Reason::OtherSnapshot(last));
        }
    }

    /// Records how many of the snapshot's values a follower has received. Returns `true` if the
    /// count grew, or if it dropped to zero because the follower crashed.
    fn record_chunk(&mut self, follower: ServerId, last: EntryId, received: u64) -> bool {
        let values = self.snapshot_for(follower).map_or(0, |it| it.state.values().len() as u64);
        let leader = self.volatile.role.as_leader_mut();
        let transfer = leader.and_then(|it| it.progress[follower.slot()].snapshot.as_mut());
        let Some((_, acknowledged)) = transfer.filter(|(sent, _)| *sent == last) else {
            return false;
        };
        let progressed = received <= values
            && (received > *acknowledged || (received == 0 && *acknowledged > 0));
        if progressed {
            *acknowledged = received;
        }
        progressed
    }
}
