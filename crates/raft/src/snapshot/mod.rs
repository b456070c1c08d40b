//! Log compaction (§7): taking snapshots, and the follower's side of `InstallSnapshot`.

mod send;

use std::sync::Arc;

use crate::event::{Effect, Reason, Rule};
use crate::message::{InstallSnapshot, InstallSnapshotReply, MessageKind};
use crate::server::{Server, Step};
use crate::state::{PartialSnapshot, Snapshot};
use crate::types::{EntryId, Index, ServerId};

impl Server {
    /// Takes a snapshot once the log holds enough applied entries. Each server decides this
    /// independently (§7).
    pub(crate) fn take_snapshot_if_due(&mut self, step: &mut Step<'_>) {
        let applied = self.volatile.last_applied - self.persistent.log.start().index;
        if self.config.snapshot_at.is_some_and(|length| applied >= length as Index) {
            if let Some(leader) = self.volatile.role.as_leader_mut() {
                leader.pinned.record_load(step.now, self.config.election_timeout_max_us);
            }
            self.take_snapshot(step);
        }
    }

    /// Takes a snapshot at an operator's request. Unlike automatic snapshots, it cannot overtake a
    /// follower again and again, so it retains entries only for a transfer in progress.
    pub(crate) fn handle_take_snapshot(&mut self, step: &mut Step<'_>) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.pinned.release_if(|_, is_transfer_over| is_transfer_over);
        }
        self.take_snapshot(step);
    }

    /// Replaces the applied prefix of the log with a snapshot (§7).
    fn take_snapshot(&mut self, step: &mut Step<'_>) {
        let Some(last) = self.last_to_compact() else {
            return;
        };
        self.record_removals();
        let (configuration, _) = self.configuration_at(last.index);
        let state = self.volatile.state_machine.clone();
        self.persistent.snapshot = Some(Arc::new(Snapshot { last, configuration, state }));
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.pinned.retain_compacted(&self.persistent.log, last.index);
        }
        self.persistent.log.compact(last);
        step.emit(Rule::TakeSnapshot, Effect::SnapshotTaken { last });
    }

    /// Returns the last entry that a snapshot taken now would cover.
    ///
    /// Returns `None` if nothing has been applied since the previous snapshot. Also returns `None`
    /// on a new server that does not know the configuration yet, because a snapshot must include
    /// the configuration.
    #[must_use]
    pub fn last_to_compact(&self) -> Option<EntryId> {
        let log = &self.persistent.log;
        let index = self.volatile.last_applied;
        let term = log.term_at(index)?;
        let knows_configuration = || !self.configuration_at(index).0.old().is_empty();
        (index > log.start().index && knows_configuration()).then_some(EntryId { index, term })
    }

    /// Handles an `InstallSnapshot` request on the follower (§7).
    pub(crate) fn handle_install_snapshot(
        &mut self,
        step: &mut Step<'_>,
        leader: ServerId,
        request: &InstallSnapshot,
    ) {
        let kind = MessageKind::InstallSnapshot;
        let ours = self.persistent.current_term;
        if request.term < ours {
            let reason = Reason::StaleTerm { theirs: request.term, ours };
            return self.reject_chunk(step, Rule::StaleTerm, leader, EntryId::default(), reason);
        }
        if self.is_leader() {
            return self.ignore(step, leader, kind, Reason::ReceiverIsLeader);
        }
        self.recognize_leader(step, leader);
        let mut reply =
            InstallSnapshotReply { term: ours, last: request.last, received: 0, done: true };
        // A snapshot that ends at or before `commitIndex` is a duplicate or is obsolete, so we just
        // acknowledge it.
        if request.last.index > self.volatile.commit_index {
            match self.store_chunk(step, request) {
                Ok(received) => reply.received = received,
                Err(reason) => {
                    return self.reject_chunk(
                        step,
                        Rule::InstallSnapshot,
                        leader,
                        request.last,
                        reason,
                    );
                }
            }
            reply.done = request.done;
            if request.done {
                self.install_snapshot(step, request);
            }
        }
        self.send(step, Rule::InstallSnapshot, leader, reply, None);
    }

    /// Appends a chunk to the incoming snapshot and returns how many values have arrived so far
    /// (§7). If this is the first chunk of a different snapshot, the transfer starts over.
    fn store_chunk(
        &mut self,
        step: &mut Step<'_>,
        &InstallSnapshot { last, offset, ref chunk, .. }: &InstallSnapshot,
    ) -> Result<u64, Reason> {
        let incoming = &mut self.volatile.incoming;
        if offset == 0 && incoming.as_ref().is_none_or(|it| it.last != last) {
            *incoming = Some(PartialSnapshot { last, values: Vec::new() });
        }
        let Some(incoming) = incoming.as_mut().filter(|it| it.last == last) else {
            return Err(Reason::ChunkMissing { received: 0 });
        };
        let received = incoming.values.len() as u64;
        if offset > received {
            // This server crashed and lost chunks that it had acknowledged. Discard any chunks that
            // we still have, and make the leader restart from offset zero. We cannot ask it to go
            // back only part of the way, because it would mistake that for a delayed reply.
            self.volatile.incoming = None;
            return Err(Reason::ChunkMissing { received });
        }
        // Chunks can overlap, because a different leader may use different chunk boundaries.
        let new_values = chunk.values_from((received - offset) as usize);
        if new_values.len() == 0 {
            return Ok(received);
        }
        incoming.values.extend(new_values);
        let received = incoming.values.len() as u64;
        step.emit(Rule::InstallSnapshot, Effect::ChunkStored { last, received });
        Ok(received)
    }

    /// Installs the received snapshot (§7). If the log contains the snapshot's last entry, the
    /// entries after that one are kept. Otherwise, the entire log is discarded.
    fn install_snapshot(
        &mut self,
        step: &mut Step<'_>,
        &InstallSnapshot { last, configuration, ref chunk, .. }: &InstallSnapshot,
    ) {
        let Some(PartialSnapshot { values, .. }) = self.volatile.incoming.take() else {
            return;
        };
        // The last chunk carries the client sessions.
        let state = chunk.with_values(values);
        let kept_log = self.persistent.log.term_at(last.index) == Some(last.term);
        self.persistent.log.compact(last);
        let snapshot = Snapshot { last, configuration, state: state.clone() };
        self.persistent.snapshot = Some(Arc::new(snapshot));
        self.volatile.state_machine = state;
        self.volatile.commit_index = last.index;
        self.volatile.last_applied = last.index;
        step.emit(Rule::InstallSnapshot, Effect::SnapshotInstalled { last, kept_log });
        let from = self.configuration;
        self.find_configuration();
        let to = self.configuration;
        if from != to {
            step.emit(Rule::InstallSnapshot, Effect::MembersChanged { from, to });
        }
    }

    fn reject_chunk(
        &self,
        step: &mut Step<'_>,
        rule: Rule,
        leader: ServerId,
        last: EntryId,
        reason: Reason,
    ) {
        let kind = MessageKind::InstallSnapshot;
        step.emit(rule, Effect::Rejected { from: leader, kind, reason });
        let term = self.persistent.current_term;
        let reply = InstallSnapshotReply { term, last, received: 0, done: false };
        self.send(step, rule, leader, reply, Some(reason));
    }
}
