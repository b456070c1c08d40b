//! The catch-up phase of a membership change (§6; dissertation §4.2.1).
//!
//! A voter that lags behind can stall commits, so new servers first receive the log without voting.
//! The leader replicates to them in *rounds*. A round ends when every new server has acknowledged
//! the entries that the leader had when the round began. Once a round takes less than an election
//! timeout, the servers are close enough to vote. The leader abandons the change if that does not
//! seem likely to happen, so that it can accept other changes.

use crate::event::{Effect, Rule};
use crate::leadership::{CatchUpRound, PATIENCE};
use crate::server::{Server, Step};
use crate::state::CatchUp;
use crate::types::{Index, Micros, ServerId, ServerSet};

/// The number of rounds after which the leader abandons the change.
const MAX_ROUNDS: u8 = 10;

impl Server {
    /// Starts replicating to the new servers in `catch_up`.
    pub(crate) fn start_catch_up(&mut self, step: &mut Step<'_>, catch_up: CatchUp) {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        leader.catch_up = Some(catch_up);
        self.leadership.round = self.first_round(step.now, catch_up.learners);
        step.emit(Rule::CatchUp, Effect::CatchUpStarted { learners: catch_up.learners });
        for learner in catch_up.learners.iter() {
            self.send_append_entries(step, Rule::CatchUp, learner);
        }
    }

    /// Returns a round that begins now. Acknowledgments from before do not count, because their
    /// senders may have failed since.
    pub(crate) fn first_round(&self, now: Micros, learners: ServerSet) -> CatchUpRound {
        CatchUpRound {
            number: 1,
            started_at: now,
            abandon_at: Micros::MAX,
            last_index: self.persistent.log.last_index(),
            waiting_for: learners,
        }
    }

    /// Counts an acknowledgment toward the current round. If it ends a round that was too slow, it
    /// also counts toward the next one, which may have nothing to replicate.
    pub(crate) fn advance_catch_up(&mut self, step: &mut Step<'_>, server: ServerId, acked: Index) {
        let Some(CatchUp { learners, .. }) = self.catch_up() else {
            return;
        };
        if !self.leadership.round.waiting_for.contains(server)
            || acked < self.leadership.round.last_index
        {
            return;
        }
        self.leadership.round.waiting_for.remove(server);
        let CatchUpRound { number, started_at, waiting_for, .. } = self.leadership.round;
        let duration = step.now.saturating_sub(started_at);
        if !waiting_for.is_empty() || duration < self.config.election_timeout_max_us {
            return self.begin_change_if_caught_up(step);
        }
        if number == MAX_ROUNDS {
            return self.abort_catch_up(step);
        }
        let abandon_at = step.now + duration.max(self.patience());
        let next = self.first_round(step.now, learners);
        self.leadership.round = CatchUpRound { number: number + 1, abandon_at, ..next };
        self.advance_catch_up(step, server, acked);
    }

    /// Begins the pending membership change if the last round was fast enough. Does nothing during
    /// a leadership transfer.
    pub(crate) fn begin_change_if_caught_up(&mut self, step: &mut Step<'_>) {
        if self.leadership.round.waiting_for.is_empty()
            && let Some(leader) = self.volatile.role.as_leader_mut()
            && leader.transfer.is_none()
            && let Some(CatchUp { target, .. }) = leader.catch_up.take()
        {
            self.begin_change(step, target);
        }
    }

    /// Returns whether a new server has stopped replying or is falling further behind.
    pub(crate) fn is_catch_up_stalled(&self, now: Micros) -> bool {
        let CatchUpRound { started_at, abandon_at, waiting_for, .. } = self.leadership.round;
        let is_stalled = |server: ServerId| {
            now >= abandon_at.min(self.replied_at(server).max(started_at) + self.patience())
        };
        self.catch_up().is_some() && waiting_for.iter().any(is_stalled)
    }

    /// Abandons the membership change that is waiting for new servers, if there is one. Such a
    /// change is not in any log yet, so it is also lost when the leader steps down.
    #[cold]
    pub(crate) fn abort_catch_up(&mut self, step: &mut Step<'_>) {
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && let Some(CatchUp { learners, .. }) = leader.catch_up.take()
        {
            step.emit(Rule::CatchUp, Effect::CatchUpEnded { learners });
        }
    }

    /// Returns the index that ends the current round, the servers that have yet to acknowledge it,
    /// and the round's start time. The model checker needs them to tell states apart.
    #[must_use]
    pub fn catch_up_round(&self) -> Option<(Index, ServerSet, Micros)> {
        let CatchUpRound { last_index, waiting_for, started_at, .. } = self.leadership.round;
        self.catch_up().map(|_| (last_index, waiting_for, started_at))
    }

    pub(crate) fn catch_up(&self) -> Option<CatchUp> {
        self.volatile.role.as_leader()?.catch_up
    }

    /// Returns how long a new server may be silent. A round that lasts longer than this must also
    /// be shorter than the previous one.
    fn patience(&self) -> Micros {
        PATIENCE * self.config.election_timeout_max_us
    }
}
