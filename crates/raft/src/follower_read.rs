//! Reads that a follower answers itself (dissertation §6.4): it asks its leader how much is committed,
//! and answers once it has applied as much.

use super::breakable::BreakableRule;
use super::event::{Effect, Reason, Rule};
use super::message::{MessageKind, ReadIndex};
use super::server::{Server, Step};
use super::state::FollowerRead;
use super::types::{Index, Micros, ServerId, Term};

impl Server {
    /// §6.4: the follower asks its leader. Whoever leads answers as ever, and who is no member, and may not
    /// hear of what is committed, sends the client on.
    pub(super) fn handle_read_here(&mut self, step: &mut Step<'_>, id: u64) {
        if self.is_leader() || !self.configuration.contains(self.id) {
            return self.handle_read(step, id);
        }
        if self.is_broken(BreakableRule::ReadConfirmation) {
            let index = self.volatile.last_applied;
            step.emit(Rule::ReadIndex, Effect::ReadTaken { id, index: Some(index) });
            return step.emit(Rule::ReadIndex, Effect::ReadFromApplied { id, index });
        }
        let Some(leader) = self.known_leader() else {
            return step.emit(Rule::RedirectClient, Effect::ReadRedirected { id, leader: None });
        };
        if !self.volatile.reads.iter().any(|read| read.id == id) {
            self.volatile.reads.push(FollowerRead { id, index: None, asked_at: step.now });
        }
        self.ask_for_index(step, leader, id);
    }

    fn ask_for_index(&self, step: &mut Step<'_>, leader: ServerId, id: u64) {
        step.emit(Rule::ReadIndex, Effect::IndexAsked { id, leader });
        let term = self.persistent.current_term;
        self.send(
            step,
            Rule::ReadIndex,
            leader,
            ReadIndex { term, round: id, follower: true },
            None,
        );
    }

    /// §5.5: a question without an answer is asked again when the leader is heard. The answer takes two
    /// rounds of messages: that to the leader, and the leader's own. Where no time has passed at all, somebody
    /// has stopped the clock, and the leader's word is all that tells of it.
    pub(super) fn ask_again_for_index(&mut self, step: &mut Step<'_>, leader: ServerId) {
        let now = step.now;
        let patience: Micros = 2 * self.config.retry_us;
        let mut overdue = Vec::new();
        for read in &mut self.volatile.reads {
            let is_overdue = now == read.asked_at || now >= read.asked_at + patience;
            if read.index.is_none() && is_overdue {
                read.asked_at = now;
                overdue.push(read.id);
            }
        }
        overdue.into_iter().for_each(|id| self.ask_for_index(step, leader, id));
    }

    /// The leader's answer: it led, and so much was committed, when the follower asked.
    pub(super) fn take_index(
        &mut self,
        step: &mut Step<'_>,
        leader: ServerId,
        (term, id): (Term, u64),
        index: Index,
    ) {
        let ours = self.persistent.current_term;
        let waits = |read: &&mut FollowerRead| read.id == id && read.index.is_none();
        let reason = if term < ours {
            Reason::StaleTerm { theirs: term, ours }
        } else if let Some(read) = self.volatile.reads.iter_mut().find(waits) {
            read.index = Some(index);
            step.emit(Rule::ReadIndex, Effect::ReadTaken { id, index: Some(index) });
            return;
        } else {
            Reason::NoSuchRead(id)
        };
        self.ignore(step, leader, MessageKind::ReadIndexReply, reason);
    }

    /// §6.4: once as much is applied as was committed when the read came, it is answered. Whoever is no
    /// member any more may never hear of that.
    pub(super) fn answer_own_reads(&mut self, step: &mut Step<'_>) {
        if !self.configuration.contains(self.id) {
            return self.give_up_own_reads(step);
        }
        let applied = self.volatile.last_applied;
        self.volatile.reads.retain(|read| match read.index {
            Some(index) if index <= applied => {
                step.emit(Rule::ReadIndex, Effect::ReadFromApplied { id: read.id, index });
                false
            }
            _ => true,
        });
    }

    /// Abandons the pending reads: a server that campaigns, or is removed, has no leader to ask.
    pub(super) fn give_up_own_reads(&mut self, step: &mut Step<'_>) {
        for read in self.volatile.reads.drain(..) {
            step.emit(Rule::ReadIndex, Effect::ReadGivenUp { id: read.id });
        }
    }
}
