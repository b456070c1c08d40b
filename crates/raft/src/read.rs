//! Reads that write nothing into the log: a leader that knows what is committed makes sure that it
//! still leads, and answers (§8; dissertation §6.4).

use super::breakable::BreakableRule;
use super::event::{Effect, Reason, Rule};
use super::message::{Message, MessageKind, ReadIndex, ReadIndexReply};
use super::server::{Server, Step};
use super::state::PendingRead;
use super::types::{Index, ServerId, ServerSet};

impl Server {
    /// §8: who doesn't lead names the leader.
    pub(super) fn handle_read(&mut self, step: &mut Step<'_>, id: u64) {
        if self.is_leader() {
            return self.take_read(step, id, None);
        }
        let leader = self.volatile.role.known_leader();
        step.emit(Rule::RedirectClient, Effect::ReadRedirected { id, leader });
    }

    /// §8: the leader records how much is committed now.
    fn take_read(&mut self, step: &mut Step<'_>, id: u64, follower: Option<ServerId>) {
        let index = self.index_to_read();
        let own = ServerSet::from_iter([self.id]);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        // Whoever asks again asks for the same read: the answers so far still count.
        let is_known = leader.reads.iter().any(|read| (read.id, read.follower) == (id, follower));
        step.emit(Rule::ReadIndex, Effect::ReadTaken { id, index });
        if !is_known {
            let asked_at = step.now;
            let (round, confirmed_by) = (0, own);
            leader.reads.push(PendingRead { id, follower, index, round, asked_at, confirmed_by });
        }
        if index.is_some() && !is_known {
            self.confirm_leadership(step);
        }
    }

    /// §8: until an entry of its own term is committed, a leader can't know how much is. That is
    /// what the empty entry at the beginning of a term is for.
    fn index_to_read(&self) -> Option<Index> {
        let is_sure = self.last_committed_term()? == self.persistent.current_term;
        let is_known = is_sure || self.is_broken(BreakableRule::CommitBeforeRead);
        is_known.then_some(self.volatile.commit_index)
    }

    /// Reads that waited for an entry of the leader's term; and those that need nobody's word any
    /// more, as the members have changed.
    pub(super) fn release_reads(&mut self, step: &mut Step<'_>) {
        let index = self.index_to_read();
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        if index.is_none() || leader.reads.iter().all(|read| read.index.is_some()) {
            return self.answer_reads(step);
        }
        for read in leader.reads.iter_mut().filter(|read| read.index.is_none()) {
            read.index = index;
            step.emit(Rule::ReadIndex, Effect::ReadTaken { id: read.id, index });
        }
        self.confirm_leadership(step);
    }

    /// §8: the reads that have not been sent round yet go together in one round.
    fn confirm_leadership(&mut self, step: &mut Step<'_>) {
        let may_answer = self.is_broken(BreakableRule::ReadConfirmation);
        if may_answer || self.lease_ends_at(step.now).is_some() {
            return self.answer_reads(step);
        }
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        leader.read_round += 1;
        let round = leader.read_round;
        for read in leader.reads.iter_mut().filter(|read| read.index.is_some() && read.round == 0) {
            read.round = round;
            read.asked_at = step.now;
        }
        self.send_read_index(step, Rule::ReadIndex);
        self.answer_reads(step);
    }

    /// Asks all other members; a lost message is made up for with the next heartbeat.
    pub(super) fn send_read_index(&self, step: &mut Step<'_>, rule: Rule) {
        let Some(leader) = self.volatile.role.as_leader() else {
            return;
        };
        if leader.reads.iter().all(|read| read.round == 0) {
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

    /// The follower's side: a leader that is heard is a leader. A follower that asks is told by who
    /// leads, as soon as that is sure that it does (dissertation §6.4).
    pub(super) fn handle_read_index(
        &mut self,
        step: &mut Step<'_>,
        leader: ServerId,
        ReadIndex { term, round, follower }: ReadIndex,
    ) {
        let kind = MessageKind::ReadIndex;
        let ours = self.persistent.current_term;
        let reply = |round| ReadIndexReply { term: ours, round, commit: None };
        if term < ours {
            let reason = Reason::StaleTerm { theirs: term, ours };
            step.emit(Rule::StaleTerm, Effect::Refused { from: leader, kind, reason });
            // Round numbers restart in every term, so echoing this one could confirm a later read.
            self.send(step, Rule::StaleTerm, leader, reply(0), Some(reason));
        } else if follower && self.is_leader() {
            self.take_read(step, round, Some(leader));
        } else if follower {
            self.ignore(step, leader, kind, Reason::NotLeader);
        } else if self.is_leader() {
            self.ignore(step, leader, kind, Reason::LeadsItself);
        } else {
            self.recognize_leader(step, leader);
            self.send(step, Rule::ReadIndex, leader, reply(round), None);
        }
    }

    /// The leader's side: who answers in this term has no later one.
    pub(super) fn handle_read_index_reply(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        reply @ ReadIndexReply { term, round, commit }: ReadIndexReply,
    ) {
        if let Some(index) = commit {
            return self.take_index(step, follower, (term, round), index);
        }
        let kind = MessageKind::ReadIndexReply;
        if let Some(reason) = self.reason_to_ignore_reply(follower, &reply.into()) {
            return self.ignore(step, follower, kind, reason);
        }
        self.record_answer(step, follower);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let asked = |read: &&mut PendingRead| read.round > 0 && read.round <= round;
        let mut confirmed = false;
        for read in leader.reads.iter_mut().filter(asked) {
            read.confirmed_by.insert(follower);
            confirmed = true;
        }
        if !confirmed {
            return self.ignore(step, follower, kind, Reason::NoSuchRead(round));
        }
        self.answer_reads(step);
    }

    /// §8: what a majority has confirmed is answered. All that was committed has been applied. A
    /// follower that is to answer itself is told how much that is.
    fn answer_reads(&mut self, step: &mut Step<'_>) {
        let (configuration, broken) = (self.configuration, self.config.broken);
        let lease_ends_at = self.lease_ends_at(step.now);
        let asks_nobody =
            lease_ends_at.is_some() || broken.contains(BreakableRule::ReadConfirmation);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let is_confirmed = |read: &PendingRead| configuration.has_quorum(read.confirmed_by, broken);
        let is_ready = |read: &PendingRead| {
            read.index.is_some() && (asks_nobody || (read.round > 0 && is_confirmed(read)))
        };
        if !leader.reads.iter().any(is_ready) {
            return;
        }
        let (ready, waiting) = leader.reads.drain(..).partition(is_ready);
        leader.reads = waiting;
        let ready: Vec<PendingRead> = ready;
        // A round that a majority has answered serves the reads to come as well.
        let confirmed =
            ready.iter().filter(|read| read.round > self.outdated_round && is_confirmed(read));
        if let Some(began_at) = confirmed.map(|read| read.asked_at).max() {
            self.extend_lease(began_at);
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
