//! Linearizable reads that bypass the log (§8; dissertation §6.4). The leader records its
//! `commitIndex` as the read index, confirms with a quorum that it is still leader, and then
//! answers the read.

mod follower;
mod lease;

use crate::breakable::BreakableRule;
use crate::event::{Effect, Reason, Rule};
use crate::message::{Message, MessageKind, ReadIndex, ReadIndexReply};
use crate::server::{Server, Step};
use crate::state::PendingRead;
use crate::types::{Index, ServerId, ServerSet};

impl Server {
    /// Accepts a read on the leader. Other servers redirect the client (§8).
    pub(crate) fn handle_read(&mut self, step: &mut Step<'_>, id: u64) {
        if self.is_leader() {
            return self.enqueue_read(step, id, None);
        }
        let leader = self.volatile.role.known_leader();
        step.emit(Rule::RedirectClient, Effect::ReadRedirected { id, leader });
    }

    /// Queues a read with the current read index (§8).
    fn enqueue_read(&mut self, step: &mut Step<'_>, id: u64, follower: Option<ServerId>) {
        let index = self.read_index();
        let only_leader = ServerSet::from_iter([self.id]);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        // If this is a retry of a queued read, keep the original read along with its confirmations.
        let is_known = leader.reads.iter().any(|read| (read.id, read.follower) == (id, follower));
        step.emit(Rule::ReadIndex, Effect::ReadAccepted { id, index });
        if !is_known {
            let started_at = step.now;
            let (round, confirmed_by) = (0, only_leader);
            leader.reads.push(PendingRead { id, follower, index, round, started_at, confirmed_by });
        }
        if index.is_some() && !is_known {
            self.confirm_leadership(step);
        }
    }

    /// Returns `commitIndex` as the read index, or `None` if the leader has not yet committed an
    /// entry of its own term. Until then, its `commitIndex` may be out of date, which is why a new
    /// leader appends a no-op (§8).
    fn read_index(&self) -> Option<Index> {
        let has_committed_in_term = self.last_committed_term()? == self.persistent.current_term;
        let is_known = has_committed_in_term || self.is_broken(BreakableRule::CommitBeforeRead);
        is_known.then_some(self.volatile.commit_index)
    }

    /// Resumes pending reads after a commit. A read may have been waiting for the first commit of
    /// the term. Alternatively, the configuration may have changed so that the confirmations
    /// already received now form a quorum.
    pub(crate) fn release_reads(&mut self, step: &mut Step<'_>) {
        let index = self.read_index();
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        if index.is_none() || leader.reads.iter().all(|read| read.index.is_some()) {
            return self.answer_reads(step);
        }
        for read in leader.reads.iter_mut().filter(|read| read.index.is_none()) {
            read.index = index;
            step.emit(Rule::ReadIndex, Effect::ReadAccepted { id: read.id, index });
        }
        self.confirm_leadership(step);
    }

    /// Starts a new round of `ReadIndex` requests to confirm that this server is still leader (§8).
    /// The round covers all reads that are not yet part of an earlier one.
    fn confirm_leadership(&mut self, step: &mut Step<'_>) {
        let skips_confirmation = self.is_broken(BreakableRule::ReadConfirmation);
        if skips_confirmation || self.lease_ends_at(step.now).is_some() {
            return self.answer_reads(step);
        }
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        leader.read_round += 1;
        let round = leader.read_round;
        for read in leader.reads.iter_mut().filter(|read| read.index.is_some() && read.round == 0) {
            read.round = round;
            read.started_at = step.now;
        }
        self.send_read_index(step, Rule::ReadIndex);
        self.answer_reads(step);
    }

    /// Sends a `ReadIndex` request for the current round to all other voters. The leader calls this
    /// again on every heartbeat in case the request was lost.
    pub(crate) fn send_read_index(&self, step: &mut Step<'_>, rule: Rule) {
        let Some(leader) = self.volatile.role.as_leader() else {
            return;
        };
        if !self.is_confirming_reads() {
            return;
        }
        let message = Message::ReadIndex(ReadIndex {
            term: self.persistent.current_term,
            round: leader.read_round,
            follower: false,
        });
        for follower in self.peers().iter() {
            self.send(step, rule, follower, message.clone(), None);
        }
    }

    /// Returns whether this is a leader with a read that is waiting for a quorum's confirmation.
    pub(crate) fn is_confirming_reads(&self) -> bool {
        self.role().as_leader().is_some_and(|leader| leader.reads.iter().any(|read| read.round > 0))
    }

    /// Handles a `ReadIndex` request. If it comes from the leader, the follower replies to confirm
    /// that it still recognizes that leader. If it comes from a follower, the leader queues it and
    /// replies after confirming its own leadership (dissertation §6.4).
    pub(crate) fn handle_read_index(
        &mut self,
        step: &mut Step<'_>,
        sender: ServerId,
        ReadIndex { term, round, follower }: ReadIndex,
    ) {
        let kind = MessageKind::ReadIndex;
        let ours = self.persistent.current_term;
        let reply = |round| ReadIndexReply { term: ours, round, commit: None };
        if term < ours {
            let reason = Reason::StaleTerm { theirs: term, ours };
            step.emit(Rule::StaleTerm, Effect::Rejected { from: sender, kind, reason });
            // Reply with round 0. Round numbers restart in every term, so if we echoed `round`, the
            // sender could mistake this reply for the confirmation of a later read.
            self.send(step, Rule::StaleTerm, sender, reply(0), Some(reason));
        } else if follower && self.is_leader() {
            self.enqueue_read(step, round, Some(sender));
        } else if follower {
            self.ignore(step, sender, kind, Reason::NotLeader);
        } else if self.is_leader() {
            self.ignore(step, sender, kind, Reason::ReceiverIsLeader);
        } else {
            self.recognize_leader(step, sender);
            self.send(step, Rule::ReadIndex, sender, reply(round), None);
        }
    }

    /// Handles a `ReadIndex` reply. A leader records that the follower has seen no newer term. A
    /// follower records the read index that the leader returned.
    pub(crate) fn handle_read_index_reply(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        reply @ ReadIndexReply { term, round, commit }: ReadIndexReply,
    ) {
        if let Some(index) = commit {
            return self.record_read_index(step, follower, term, round, index);
        }
        let kind = MessageKind::ReadIndexReply;
        if let Some(reason) = self.reason_to_ignore_reply(follower, &reply.into()) {
            return self.ignore(step, follower, kind, reason);
        }
        self.record_contact(step, follower);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let is_in_round = |read: &&mut PendingRead| read.round > 0 && read.round <= round;
        let mut confirmed = false;
        for read in leader.reads.iter_mut().filter(is_in_round) {
            read.confirmed_by.insert(follower);
            confirmed = true;
        }
        if !confirmed {
            return self.ignore(step, follower, kind, Reason::NoSuchRead(round));
        }
        self.answer_reads(step);
    }

    /// Answers the reads that a quorum has confirmed (§8). There is no need to wait for the state
    /// machine, because the leader applies entries as soon as it commits them. For a follower read,
    /// the answer is a reply that carries the read index.
    fn answer_reads(&mut self, step: &mut Step<'_>) {
        let (configuration, broken) = (self.configuration, self.config.broken);
        let lease_ends_at = self.lease_ends_at(step.now);
        let skips_quorum =
            lease_ends_at.is_some() || broken.contains(BreakableRule::ReadConfirmation);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let is_confirmed = |read: &PendingRead| configuration.has_quorum(read.confirmed_by, broken);
        let is_ready = |read: &PendingRead| {
            read.index.is_some() && (skips_quorum || (read.round > 0 && is_confirmed(read)))
        };
        if !leader.reads.iter().any(is_ready) {
            return;
        }
        let (ready, pending) = leader.reads.drain(..).partition(is_ready);
        leader.reads = pending;
        let ready: Vec<PendingRead> = ready;
        // A confirmed round also extends the lease for future reads.
        let confirmed = ready
            .iter()
            .filter(|read| read.round > leader.last_outdated_round && is_confirmed(read));
        if let Some(started_at) = confirmed.map(|read| read.started_at).max() {
            self.extend_lease(started_at);
        }
        for read in ready {
            let PendingRead { id, follower, index, .. } = read;
            match follower {
                None => {
                    let index = index.unwrap_or_default();
                    let effect = match lease_ends_at {
                        _ if is_confirmed(&read) => Effect::ReadReady { id, index },
                        Some(until) => Effect::ReadByLease { id, index, until },
                        None => Effect::ReadFromApplied { id, index },
                    };
                    step.emit(Rule::ReadIndex, effect);
                }
                Some(follower) => {
                    let term = self.persistent.current_term;
                    let reply = ReadIndexReply { term, round: id, commit: index };
                    self.send(step, Rule::ReadIndex, follower, reply, None);
                }
            }
        }
    }
}
