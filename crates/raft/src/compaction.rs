//! Log compaction: a snapshot instead of the log's beginning (§7).

use std::sync::Arc;

use super::event::{Effect, Reason, Rule};
use super::message::{InstallSnapshot, InstallSnapshotReply, MessageKind};
use super::server::{Server, Step};
use super::state::{Incoming, Snapshot};
use super::types::{EntryId, Index, ServerId};

impl Server {
    /// §7: every server takes its snapshots by itself, when its log has grown to the set length.
    pub(super) fn take_snapshot_if_due(&mut self, step: &mut Step<'_>) {
        let applied = self.volatile.last_applied - self.persistent.log.start().index;
        if self.config.snapshot_at.is_some_and(|length| applied >= length as Index) {
            self.take_snapshot(step);
        }
    }

    /// §7: what was applied stands in the snapshot, and no longer in the log.
    pub(super) fn take_snapshot(&mut self, step: &mut Step<'_>) {
        let Some(last) = self.last_to_compact() else {
            return;
        };
        let (configuration, _) = self.configuration_at(last.index);
        let state = self.volatile.state_machine.clone();
        self.persistent.snapshot = Some(Arc::new(Snapshot { last, configuration, state }));
        self.pinned.keep_entries(&self.persistent.log, last.index);
        self.persistent.log.compact(last);
        step.emit(Rule::TakeSnapshot, Effect::SnapshotTaken { last });
    }

    /// The last entry that a snapshot taken now would stand for; `None` if nothing has been
    /// applied since the last one. A new server that has not been told yet who the members are
    /// waits: a snapshot has to say it.
    #[must_use]
    pub fn last_to_compact(&self) -> Option<EntryId> {
        let log = &self.persistent.log;
        let index = self.volatile.last_applied;
        let term = log.term_at(index)?;
        let knows_members = || !self.configuration_at(index).0.old().is_empty();
        (index > log.start().index && knows_members()).then_some(EntryId { index, term })
    }

    /// §7: the follower's side.
    pub(super) fn handle_install_snapshot(
        &mut self,
        step: &mut Step<'_>,
        leader: ServerId,
        call: &InstallSnapshot,
    ) {
        let kind = MessageKind::InstallSnapshot;
        let ours = self.persistent.current_term;
        if call.term < ours {
            let reason = Reason::StaleTerm { theirs: call.term, ours };
            return self.refuse_chunk(step, Rule::StaleTerm, leader, EntryId::default(), reason);
        }
        if self.is_leader() {
            return self.ignore(step, leader, kind, Reason::LeadsItself);
        }
        self.recognize_leader(step, leader);
        let mut reply =
            InstallSnapshotReply { term: ours, last: call.last, received: 0, done: true };
        // Otherwise it has come before, or the log has grown beyond it in the meantime.
        if call.last.index > self.volatile.commit_index {
            match self.store_chunk(step, call) {
                Ok(received) => reply.received = received,
                Err(reason) => {
                    return self.refuse_chunk(
                        step,
                        Rule::InstallSnapshot,
                        leader,
                        call.last,
                        reason,
                    );
                }
            }
            reply.done = call.done;
            if call.done {
                self.install_snapshot(step, call);
            }
        }
        self.send(step, Rule::InstallSnapshot, leader, reply, None);
    }

    /// §7: chunks are put together in order; the first one of another snapshot starts anew.
    /// How many values have come then.
    fn store_chunk(
        &mut self,
        step: &mut Step<'_>,
        &InstallSnapshot { last, offset, ref chunk, .. }: &InstallSnapshot,
    ) -> Result<u64, Reason> {
        let incoming = &mut self.volatile.incoming;
        if offset == 0 && incoming.as_ref().is_none_or(|it| it.last != last) {
            *incoming = Some(Incoming { last, values: Vec::new() });
        }
        let Some(incoming) = incoming.as_mut().filter(|it| it.last == last) else {
            return Err(Reason::ChunkMissing { received: 0 });
        };
        let received = incoming.values.len() as u64;
        if offset > received {
            // The leader goes by what was here before a crash: to ask for less than it has counted
            // would look like a late answer, to ask for everything does not.
            self.volatile.incoming = None;
            return Err(Reason::ChunkMissing { received });
        }
        // Another leader may cut the snapshot into other chunks.
        let news = chunk.values_from((received - offset) as usize);
        if news.len() == 0 {
            return Ok(received);
        }
        incoming.values.extend(news);
        let received = incoming.values.len() as u64;
        step.emit(Rule::InstallSnapshot, Effect::ChunkStored { last, received });
        Ok(received)
    }

    /// §7: the snapshot takes the place of the log up to its last entry. What follows that entry
    /// stays if the log holds it; otherwise the whole log goes.
    fn install_snapshot(
        &mut self,
        step: &mut Step<'_>,
        &InstallSnapshot { last, configuration, ref chunk, .. }: &InstallSnapshot,
    ) {
        let Some(Incoming { values, .. }) = self.volatile.incoming.take() else {
            return;
        };
        // The last chunk carries the sessions.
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

    fn refuse_chunk(
        &self,
        step: &mut Step<'_>,
        rule: Rule,
        leader: ServerId,
        last: EntryId,
        reason: Reason,
    ) {
        let kind = MessageKind::InstallSnapshot;
        step.emit(rule, Effect::Refused { from: leader, kind, reason });
        let term = self.persistent.current_term;
        let reply = InstallSnapshotReply { term, last, received: 0, done: false };
        self.send(step, rule, leader, reply, Some(reason));
    }
}
