//! Follower reads (dissertation §6.4). A follower asks the leader for a read index and answers the
//! client once it has applied its log up to that index.

use crate::breakable::BreakableRule;
use crate::event::{Effect, Reason, Rule};
use crate::message::{MessageKind, ReadIndex};
use crate::server::{Server, Step};
use crate::state::FollowerRead;
use crate::types::{Index, Micros, ServerId, Term};

impl Server {
    /// Starts a follower read (dissertation §6.4). A leader handles it as an ordinary read. A
    /// non-voter might never learn of new commits, so it redirects the client.
    pub(crate) fn handle_follower_read(&mut self, step: &mut Step<'_>, id: u64) {
        if self.is_leader() || !self.configuration.contains(self.id) {
            return self.handle_read(step, id);
        }
        if self.is_broken(BreakableRule::ReadConfirmation) {
            let index = self.volatile.last_applied;
            step.emit(Rule::ReadIndex, Effect::ReadAccepted { id, index: Some(index) });
            return step.emit(Rule::ReadIndex, Effect::ReadFromApplied { id, index });
        }
        let Some(leader) = self.known_leader() else {
            return step.emit(Rule::RedirectClient, Effect::ReadRedirected { id, leader: None });
        };
        if !self.volatile.reads.iter().any(|read| read.id == id) {
            self.volatile.reads.push(FollowerRead { id, index: None, requested_at: step.now });
        }
        self.request_read_index(step, leader, id);
    }

    fn request_read_index(&self, step: &mut Step<'_>, leader: ServerId, id: u64) {
        step.emit(Rule::ReadIndex, Effect::ReadIndexRequested { id, leader });
        let term = self.persistent.current_term;
        self.send(
            step,
            Rule::ReadIndex,
            leader,
            ReadIndex { term, round: id, follower: true },
            None,
        );
    }

    /// Asks the leader for a read index again if its reply is overdue (§5.5). Called whenever the
    /// follower hears from the leader.
    ///
    /// The timeout allows for two round trips: one from the follower to the leader, and one from
    /// the leader to a quorum.
    ///
    /// A request also counts as overdue if no time at all has passed since it was sent. This
    /// happens when the simulator delivers messages with its clock paused, in which case the
    /// timeout would never expire.
    pub(crate) fn retry_follower_reads(&mut self, step: &mut Step<'_>, leader: ServerId) {
        let now = step.now;
        let timeout: Micros = 2 * self.config.retry_us;
        let mut overdue = Vec::new();
        for read in &mut self.volatile.reads {
            let is_overdue = now == read.requested_at || now >= read.requested_at + timeout;
            if read.index.is_none() && is_overdue {
                read.requested_at = now;
                overdue.push(read.id);
            }
        }
        overdue.into_iter().for_each(|id| self.request_read_index(step, leader, id));
    }

    /// Records the read index from the leader's reply.
    pub(crate) fn record_read_index(
        &mut self,
        step: &mut Step<'_>,
        leader: ServerId,
        term: Term,
        id: u64,
        index: Index,
    ) {
        let ours = self.persistent.current_term;
        let is_pending = |read: &&mut FollowerRead| read.id == id && read.index.is_none();
        let reason = if term < ours {
            Reason::StaleTerm { theirs: term, ours }
        } else if let Some(read) = self.volatile.reads.iter_mut().find(is_pending) {
            read.index = Some(index);
            step.emit(Rule::ReadIndex, Effect::ReadAccepted { id, index: Some(index) });
            return;
        } else {
            Reason::NoSuchRead(id)
        };
        self.ignore(step, leader, MessageKind::ReadIndexReply, reason);
    }

    /// Answers each read once the log has been applied up to its read index (dissertation §6.4). A
    /// server that is no longer a voter abandons its pending reads instead, because it may never
    /// learn of new commits.
    pub(crate) fn answer_follower_reads(&mut self, step: &mut Step<'_>) {
        if !self.configuration.contains(self.id) {
            return self.abort_follower_reads(step);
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

    /// Abandons the pending reads. Called when the server starts an election or is removed, because
    /// it then has no leader to ask.
    pub(crate) fn abort_follower_reads(&mut self, step: &mut Step<'_>) {
        for read in self.volatile.reads.drain(..) {
            step.emit(Rule::ReadIndex, Effect::ReadAborted { id: read.id });
        }
    }
}
