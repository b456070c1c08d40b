//! The catch-up phase of a membership change (§6; dissertation §4.2.1).
//!
//! A voter that lags behind can stall commits, so new servers first receive the log without voting.
//! The leader replicates to them in *rounds*. A round ends when every new server has acknowledged
//! the entries that the leader had when the round began. Once a round takes less than an election
//! timeout, the servers are close enough to vote. The leader abandons the change if that does not
//! seem likely to happen, so that it can accept other changes.

use crate::event::{CatchUpEnd, Effect, Rule};
use crate::server::{Server, Step};
use crate::state::{CatchUp, CatchUpRound, PATIENCE};
use crate::types::{Index, Micros, ServerId, ServerSet};

/// The number of rounds after which the leader abandons the change.
const MAX_ROUNDS: u8 = 10;

impl Server {
    /// Starts replicating to `learners`, the servers in `target` that are not voters yet.
    pub(crate) fn start_catch_up(
        &mut self,
        step: &mut Step<'_>,
        target: ServerSet,
        learners: ServerSet,
    ) {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let round = CatchUpRound::first(step.now, self.persistent.log.last_index(), learners);
        leader.catch_up = Some(CatchUp { target, learners, round });
        step.emit(Rule::CatchUp, Effect::CatchUpStarted { learners });
        for learner in learners.iter() {
            self.send_append_entries(step, Rule::CatchUp, learner);
        }
    }

    /// Counts an acknowledgment toward the current round. If it ends a round that was too slow, it
    /// also counts toward the next one, which may have nothing to replicate.
    pub(crate) fn advance_catch_up(&mut self, step: &mut Step<'_>, server: ServerId, acked: Index) {
        let patience = self.patience();
        let leader = self.volatile.role.as_leader_mut();
        let Some(CatchUp { learners, round, .. }) =
            leader.and_then(|leader| leader.catch_up.as_mut())
        else {
            return;
        };
        if !round.waiting_for.contains(server) || acked < round.last_index {
            return;
        }
        round.waiting_for.remove(server);
        let duration = step.now.saturating_sub(round.started_at);
        if !round.waiting_for.is_empty() || duration < self.config.election_timeout_max_us {
            return self.begin_change_if_caught_up(step);
        }
        if round.number == MAX_ROUNDS {
            return self.abort_catch_up(step, CatchUpEnd::Stalled);
        }
        *round = CatchUpRound {
            number: round.number + 1,
            abandon_at: step.now + duration.max(patience),
            ..CatchUpRound::first(step.now, self.persistent.log.last_index(), *learners)
        };
        self.advance_catch_up(step, server, acked);
    }

    /// Begins the pending membership change if the last round was fast enough. Does nothing during
    /// a leadership transfer.
    pub(crate) fn begin_change_if_caught_up(&mut self, step: &mut Step<'_>) {
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && leader.transfer.is_none()
            && let Some(CatchUp { target, round, .. }) = leader.catch_up
            && round.waiting_for.is_empty()
        {
            leader.catch_up = None;
            self.begin_change(step, target);
        }
    }

    /// Returns whether a new server has stopped replying or is falling further behind.
    pub(crate) fn is_catch_up_stalled(&self, now: Micros) -> bool {
        let Some(leader) = self.volatile.role.as_leader() else { return false };
        let Some(CatchUp { round, .. }) = leader.catch_up else { return false };
        round.waiting_for.iter().any(|server| {
            let silent_since = leader.replied_at[server.slot()].max(round.started_at);
            now >= round.abandon_at.min(silent_since + self.patience())
        })
    }

    /// Abandons the membership change that is waiting for new servers, if there is one. Such a
    /// change is not in any log yet, so it is also lost when the leader steps down.
    #[cold]
    pub(crate) fn abort_catch_up(&mut self, step: &mut Step<'_>, cause: CatchUpEnd) {
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && let Some(CatchUp { learners, .. }) = leader.catch_up.take()
        {
            step.emit(Rule::CatchUp, Effect::CatchUpEnded { learners, cause });
        }
    }

    /// Returns the membership change that is waiting for new servers, if this is a leader with one.
    #[must_use]
    pub fn catch_up(&self) -> Option<CatchUp> {
        self.volatile.role.as_leader()?.catch_up
    }

    /// Returns how long a new server may be silent. A round that lasts longer than this must also
    /// be shorter than the previous one.
    fn patience(&self) -> Micros {
        PATIENCE * self.config.election_timeout_max_us
    }
}
