//! Sending on without waiting for answers (dissertation §10.2.2).
//!
//! As in Figure 2, nextIndex moves on replies only. With a pipeline it moves when entries are sent,
//! as soon as the logs are known to agree up to there. What is lost or overtaken shows in a refusal,
//! or in no answer: then nextIndex goes back to what the follower is known to hold.

use super::event::{Effect, Reason, Rule};
use super::message::{AppendEntries, MessageKind};
use super::server::{Server, Step};
use super::state::{EntriesUnderWay, Leader, Progress};
use super::types::{Index, Micros, ServerId};

impl Leader {
    fn under_way_to(&self, follower: ServerId) -> usize {
        self.under_way.iter().filter(|it| it.follower == follower).count()
    }

    /// Whether the follower's log is known to equal the leader's up to nextIndex, but for what is
    /// under way. As long as it isn't, there is nothing to gain by sending on.
    pub(super) fn knows_place_of(&self, follower: ServerId) -> bool {
        let progress = self.progress[follower.slot()];
        progress.match_index + 1 == progress.next_index || self.under_way_to(follower) > 0
    }

    /// A follower holds everything up to here: that much is no longer under way; the rest has until
    /// `retry_at`. Whether there is any.
    pub(super) fn record_arrival(
        &mut self,
        follower: ServerId,
        up_to: Index,
        retry_at: Micros,
    ) -> bool {
        let before = self.under_way.len();
        self.under_way.retain(|it| it.follower != follower || it.last > up_to);
        let is_waiting = self.under_way_to(follower) > 0;
        if self.under_way.len() < before {
            self.progress[follower.slot()].retry_at = is_waiting.then_some(retry_at);
        }
        is_waiting
    }

    /// Forgets everything that was sent to a follower or acknowledged by it. `next_index` remains as
    /// the first guess, and `doubted` because acknowledgments from before may still be in flight.
    pub(super) fn reset_follower(&mut self, follower: ServerId) {
        if self.under_way_to(follower) > 0 {
            self.fall_back(follower);
        }
        let progress = &mut self.progress[follower.slot()];
        let Progress { next_index, doubted, .. } = *progress;
        *progress =
            Progress { next_index, doubted, match_index: 0, retry_at: None, snapshot: None };
    }

    /// Back to what the follower is known to hold.
    fn fall_back(&mut self, follower: ServerId) {
        self.under_way.retain(|it| it.follower != follower);
        let progress = &mut self.progress[follower.slot()];
        progress.next_index = progress.match_index + 1;
        progress.retry_at = None;
    }
}

impl Server {
    /// Sends what follows nextIndex, as many messages as may be under way, and moves it. Whether it did:
    /// otherwise there is one message at a time, as in Figure 2.
    pub(super) fn send_ahead(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        follower: ServerId,
    ) -> bool {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return false;
        };
        if !leader.knows_place_of(follower) {
            return false;
        }
        // A single message, sent again, tells how things stand; several would be refused once more each.
        let again = matches!(rule, Rule::Retry | Rule::BackUp | Rule::LeaveCluster);
        if again {
            leader.fall_back(follower);
        }
        if leader.progress[follower.slot()].next_index <= self.persistent.log.start().index {
            return false;
        }
        let most = if again { 1 } else { self.config.pipeline };
        let room = most.saturating_sub(leader.under_way_to(follower));
        let sent = (0..room).take_while(|_| self.send_next(step, rule, follower)).count();
        if sent == 0 && !matches!(rule, Rule::ClientRequest | Rule::CountReplica) {
            self.send_nothing_new(step, rule, follower);
        }
        true
    }

    /// The entries that follow nextIndex, which moves behind them. Whether there are any.
    fn send_next(&mut self, step: &mut Step<'_>, rule: Rule, follower: ServerId) -> bool {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return false;
        };
        let progress = &mut leader.progress[follower.slot()];
        let entries =
            self.persistent.log.entries_from(progress.next_index, self.config.max_entries);
        if entries.is_empty() {
            return false;
        }
        let prev = self.persistent.log.before(progress.next_index);
        let last = prev.index + entries.len() as Index;
        progress.next_index = last + 1;
        progress.retry_at.get_or_insert(step.now + self.config.retry_us);
        leader.under_way.push(EntriesUnderWay { follower, prev: prev.index, last });
        let (term, commit) = (self.persistent.current_term, self.volatile.commit_index);
        self.send(step, rule, follower, AppendEntries { term, prev, entries, commit }, None);
        true
    }

    /// A heartbeat stands behind what the follower is known to hold: it may overtake what is under
    /// way.
    fn send_nothing_new(&mut self, step: &mut Step<'_>, rule: Rule, follower: ServerId) {
        let Some(leader) = self.volatile.role.as_leader() else {
            return;
        };
        let log = &self.persistent.log;
        let held = leader.progress[follower.slot()].match_index.max(log.start().index);
        let (term, commit) = (self.persistent.current_term, self.volatile.commit_index);
        let (prev, entries) = (log.before(held + 1), Default::default());
        self.send(step, rule, follower, AppendEntries { term, prev, entries, commit }, None);
    }

    /// A refusal of entries that were sent ahead: one before them was lost or overtaken. Whether it
    /// is about such entries at all.
    pub(super) fn fall_back_if_sent_ahead(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        refused: Index,
    ) -> bool {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return false;
        };
        if leader.under_way_to(follower) == 0 {
            return false;
        }
        let Progress { match_index, doubted, .. } = leader.progress[follower.slot()];
        if doubted && refused == match_index {
            // It has lost what it held: from here on the leader looks for the place, as at first.
            leader.fall_back(follower);
            return false;
        }
        let is_refused = |it: &EntriesUnderWay| it.follower == follower && it.prev == refused;
        let late = if refused <= match_index {
            Some(Reason::AlreadyMatched(match_index))
        } else {
            let is_news = leader.under_way.iter().any(is_refused);
            (!is_news).then_some(Reason::AlreadyBackedUp(refused))
        };
        if let Some(reason) = late {
            self.ignore(step, follower, MessageKind::AppendEntriesReply, reason);
            return true;
        }
        leader.fall_back(follower);
        let next_index = match_index + 1;
        step.emit(Rule::BackUp, Effect::Progressed { follower, next_index, match_index });
        self.send_append_entries(step, Rule::BackUp, follower);
        true
    }

    /// Without a pipeline nothing is sent ahead: where something was, nextIndex goes back.
    /// It is sent again when it would have been.
    pub(super) fn end_pipeline(&mut self) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            while let Some(it) = leader.under_way.first().copied() {
                let retry_at = leader.progress[it.follower.slot()].retry_at;
                leader.fall_back(it.follower);
                leader.progress[it.follower.slot()].retry_at = retry_at;
            }
        }
    }
}
