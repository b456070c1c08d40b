//! Pipelined replication (dissertation §10.2.2).
//!
//! In Figure 2, `nextIndex` advances only on a reply. With pipelining, the leader first probes for
//! the point where the follower's log matches its own, and from then on advances `nextIndex` as
//! soon as it sends entries. A lost or reordered request causes a rejection or a timeout, and
//! `nextIndex` falls back to `matchIndex + 1`.

use crate::event::{Effect, Reason, Rule};
use crate::message::{AppendEntries, MessageKind};
use crate::server::{Server, Step};
use crate::state::{Inflight, Leader, Progress};
use crate::types::{Index, Micros, ServerId};

impl Leader {
    fn in_flight_to(&self, follower: ServerId) -> usize {
        self.inflights.iter().filter(|request| request.follower == follower).count()
    }

    /// Returns whether the follower's log is known to match up to `nextIndex`, apart from entries
    /// in flight. Until then the leader is still probing, and pipelining gains nothing.
    pub(crate) fn is_replicating_to(&self, follower: ServerId) -> bool {
        let progress = self.progress[follower.slot()];
        progress.match_index + 1 == progress.next_index || self.in_flight_to(follower) > 0
    }

    /// Records that a follower has acknowledged all entries through index `up_to`. If this
    /// completes a request, the retry deadline for the remaining requests moves to `retry_at`.
    /// Returns whether any requests to that follower are still in flight.
    pub(crate) fn record_ack(
        &mut self,
        follower: ServerId,
        up_to: Index,
        retry_at: Micros,
    ) -> bool {
        let before = self.inflights.len();
        self.inflights.retain(|request| request.follower != follower || request.last > up_to);
        let has_in_flight = self.in_flight_to(follower) > 0;
        if self.inflights.len() < before {
            self.progress[follower.slot()].retry_at = has_in_flight.then_some(retry_at);
        }
        has_in_flight
    }

    /// Clears the record of what was sent to a follower and what it acknowledged. `next_index` is
    /// kept as the first index to probe.
    ///
    /// The `log_lost` flag, which marks a follower that has lost entries, is kept too, because
    /// acknowledgments that the follower sent before the loss may still be in flight.
    pub(crate) fn reset_follower(&mut self, follower: ServerId) {
        if self.in_flight_to(follower) > 0 {
            self.fall_back(follower);
        }
        let progress = &mut self.progress[follower.slot()];
        let Progress { next_index, log_lost, .. } = *progress;
        *progress =
            Progress { next_index, log_lost, match_index: 0, retry_at: None, snapshot: None };
    }

    /// Forgets the requests in flight and resets `nextIndex` to `matchIndex + 1`.
    fn fall_back(&mut self, follower: ServerId) {
        self.inflights.retain(|request| request.follower != follower);
        let progress = &mut self.progress[follower.slot()];
        progress.next_index = progress.match_index + 1;
        progress.retry_at = None;
    }
}

impl Server {
    /// Sends requests until the follower's pipeline window is full, and advances `nextIndex` past
    /// them. Returns whether it sent anything, or `None` if pipelining does not apply, in which
    /// case the caller should send a single request, as in Figure 2.
    pub(crate) fn send_pipelined(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        follower: ServerId,
    ) -> Option<bool> {
        let leader = self.volatile.role.as_leader_mut()?;
        if !leader.is_replicating_to(follower) {
            return None;
        }
        // When resending, send a single request. A full window would be wasted if the follower
        // rejected the first one.
        let is_resend = matches!(rule, Rule::Retry | Rule::BackUp | Rule::LeaveCluster);
        if is_resend {
            leader.fall_back(follower);
        }
        let next_index = leader.progress[follower.slot()].next_index;
        // A snapshot is never pipelined.
        leader.pinned.log_from(&self.persistent.log, follower, next_index)?;
        let window = if is_resend { 1 } else { self.config.pipeline };
        let free = window.saturating_sub(leader.in_flight_to(follower));
        let sent = (0..free).take_while(|_| self.send_next(step, rule, follower)).count();
        let needs_heartbeat =
            sent == 0 && !matches!(rule, Rule::ClientRequest | Rule::CountReplica);
        if needs_heartbeat {
            self.send_pipeline_heartbeat(step, rule, follower);
        }
        Some(sent > 0 || needs_heartbeat)
    }

    /// Sends one batch of entries and advances `nextIndex` past it. Returns `false` if there was
    /// nothing to send.
    fn send_next(&mut self, step: &mut Step<'_>, rule: Rule, follower: ServerId) -> bool {
        let Some(leader) = self.volatile.role.as_leader() else { return false };
        let next_index = leader.progress[follower.slot()].next_index;
        let limit = self.batch_limit(follower, next_index);
        let Some(leader) = self.volatile.role.as_leader_mut() else { return false };
        let progress = &mut leader.progress[follower.slot()];
        let batch = leader.pinned.batch(&self.persistent.log, follower, next_index, limit);
        let Some((prev, entries)) = batch.filter(|(_, entries)| !entries.is_empty()) else {
            return false;
        };
        let last = prev.index + entries.len() as Index;
        progress.next_index = last + 1;
        progress.retry_at.get_or_insert(step.now + self.config.retry_us);
        leader.inflights.push(Inflight { follower, prev: prev.index, last });
        let (term, commit) = (self.persistent.current_term, self.volatile.commit_index);
        self.send(step, rule, follower, AppendEntries { term, prev, entries, commit }, None);
        true
    }

    /// Sends a heartbeat whose `prevLogIndex` is `matchIndex`, so that it passes the consistency
    /// check even if it overtakes the requests in flight.
    fn send_pipeline_heartbeat(&mut self, step: &mut Step<'_>, rule: Rule, follower: ServerId) {
        let Some(leader) = self.volatile.role.as_leader() else {
            return;
        };
        let (leader_log, matched) =
            (&self.persistent.log, leader.progress[follower.slot()].match_index);
        let log = leader.pinned.log_from(leader_log, follower, matched + 1).unwrap_or(leader_log);
        let matched = matched.max(log.start().index);
        let (term, commit) = (self.persistent.current_term, self.volatile.commit_index);
        let (prev, entries) = (log.before(matched + 1), Default::default());
        self.send(step, rule, follower, AppendEntries { term, prev, entries, commit }, None);
    }

    /// Handles the rejection of a pipelined request. Such a rejection means that an earlier request
    /// was lost or overtaken. Returns `false` if the caller should handle the rejection instead, by
    /// lowering `nextIndex` as usual.
    pub(crate) fn fall_back_if_pipelined(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        rejected_index: Index,
    ) -> bool {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return false;
        };
        if leader.in_flight_to(follower) == 0 {
            return false;
        }
        let Progress { match_index, log_lost, .. } = leader.progress[follower.slot()];
        if log_lost && rejected_index == match_index {
            // The follower has lost its log, so go back to probing.
            leader.fall_back(follower);
            return false;
        }
        let is_rejected =
            |request: &Inflight| request.follower == follower && request.prev == rejected_index;
        let obsolete = if rejected_index <= match_index {
            Some(Reason::AlreadyMatched(match_index))
        } else {
            let is_in_flight = leader.inflights.iter().any(is_rejected);
            (!is_in_flight).then_some(Reason::AlreadyBackedUp(rejected_index))
        };
        if let Some(reason) = obsolete {
            self.ignore(step, follower, MessageKind::AppendEntriesReply, reason);
            return true;
        }
        leader.fall_back(follower);
        let next_index = match_index + 1;
        step.emit(Rule::BackUp, Effect::Progressed { follower, next_index, match_index });
        self.send_append_entries(step, Rule::BackUp, follower);
        true
    }

    /// Resets `nextIndex` for every follower that has pipelined requests in flight. Called when
    /// pipelining is turned off. The retry timers keep running.
    pub(crate) fn end_pipeline(&mut self) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            while let Some(request) = leader.inflights.first().copied() {
                let retry_at = leader.progress[request.follower.slot()].retry_at;
                leader.fall_back(request.follower);
                leader.progress[request.follower.slot()].retry_at = retry_at;
            }
        }
    }
}
