//! Log replication (§5.3) and the commit rule (§5.4.2).

mod pipeline;

use crate::breakable::BreakableRule;
use crate::event::{CatchUpEnd, Effect, Reason, Rule};
use crate::log::{BackUpHint, Entries, Entry, Payload};
use crate::message::{AppendEntries, AppendEntriesReply, MessageKind};
use crate::server::{Server, Step};
use crate::state::{DurablePoint, Leader, Progress, Role};
use crate::types::{EntryId, Index, MAX_SERVERS, ServerId, ServerSet, Value};

impl Server {
    /// Handles a client's command. The leader appends and replicates it, and any other server
    /// redirects the client (§5.3, §8).
    pub(crate) fn handle_client_request(&mut self, step: &mut Step<'_>, payload: Payload) {
        let Some(&value) = payload.value() else {
            return;
        };
        match &self.volatile.role {
            Role::Leader(_) if self.transfer_target().is_some() => {
                let effect = Effect::Redirected { value, leader: None };
                step.emit(Rule::TransferLeadership, effect);
            }
            Role::Leader(_) => self.accept_command(step, payload, value),
            role => {
                let leader = role.known_leader();
                step.emit(Rule::RedirectClient, Effect::Redirected { value, leader });
            }
        }
    }

    /// Replicates a command. If the command has already been applied, answers the client
    /// immediately instead (§8).
    fn accept_command(&mut self, step: &mut Step<'_>, payload: Payload, value: Value) {
        match payload {
            Payload::Command(session, _)
                if self.volatile.state_machine.has_applied(session)
                    && !self.is_broken(BreakableRule::SessionDedup) =>
            {
                step.emit(Rule::Deduplicate, Effect::AnsweredFromSession { session, value });
            }
            _ => self.replicate(step, payload),
        }
    }

    fn replicate(&mut self, step: &mut Step<'_>, payload: Payload) {
        if self.append_as_leader(step, Rule::ClientRequest, payload) {
            self.broadcast_append_entries(step, Rule::ClientRequest);
            // A leader that is the only voter commits immediately.
            self.advance_commit_index(step);
        }
    }

    /// Appends a new entry to the leader's log (§5.3). Every entry that a leader creates goes
    /// through this function. During a leadership transfer, it appends nothing and returns `false`
    /// (dissertation §3.10).
    pub(crate) fn append_as_leader(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        payload: Payload,
    ) -> bool {
        let may_append = self.transfer_target().is_none();
        if may_append {
            self.append(step, rule, Entry { term: self.persistent.current_term, payload });
        }
        may_append
    }

    /// Sends heartbeats so that the followers do not time out (§5.2), and does the leader's other
    /// periodic work.
    pub(crate) fn handle_heartbeat_due(&mut self, step: &mut Step<'_>) {
        if !self.is_leader() {
            return;
        }
        if self.is_catch_up_stalled(step.now) {
            self.abort_catch_up(step, CatchUpEnd::Stalled);
        }
        for follower in self.receivers().iter() {
            self.send_append_entries(step, Rule::Heartbeat, follower);
        }
        self.restart_heartbeat_timer(step);
        self.send_read_index(step, Rule::Heartbeat);
        self.transfer_if_caught_up(step);
    }

    /// Resends requests that have not been answered in time (§5.5).
    pub(crate) fn handle_retry_due(&mut self, step: &mut Step<'_>) {
        match &self.volatile.role {
            Role::Follower { .. } => {}
            Role::PreCandidate(_) | Role::Candidate(_) => {
                self.retry_request_votes(step);
                // A candidate may be waiting for a lease to expire. If it is the only voter, no
                // reply will ever arrive to trigger another check, so check here.
                if self.config.lease {
                    self.become_leader_if_elected(step);
                }
            }
            Role::Leader(leader) => {
                let overdue = |server: &ServerId| {
                    leader.progress[server.slot()].retry_at.is_some_and(|at| at <= step.now)
                };
                let overdue: ServerSet =
                    ServerSet::first(MAX_SERVERS).iter().filter(overdue).collect();
                let receivers = self.receivers();
                for follower in overdue.iter() {
                    if receivers.contains(follower) {
                        self.send_append_entries(step, Rule::Retry, follower);
                    } else {
                        self.stop_retrying(follower);
                    }
                }
            }
        }
    }

    /// Stops resending to a server that has left the cluster (§6).
    fn stop_retrying(&mut self, server: ServerId) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.progress[server.slot()].retry_at = None;
            leader.pinned.release(server);
        }
    }

    /// Sends `AppendEntries` to every follower. This replaces the next heartbeat only if it leaves
    /// the heartbeat nothing to do. Otherwise, steady writes would postpone that work forever.
    pub(crate) fn broadcast_append_entries(&mut self, step: &mut Step<'_>, rule: Rule) {
        let mut has_reached_all = true;
        for follower in self.receivers().iter() {
            has_reached_all &= self.send_append_entries(step, rule, follower);
        }
        if has_reached_all
            && !self.is_confirming_reads()
            && self.transfer_target().is_none()
            && !self.is_catch_up_stalled(step.now)
        {
            self.restart_heartbeat_timer(step);
        }
    }

    fn restart_heartbeat_timer(&mut self, step: &Step<'_>) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            leader.heartbeat_at = step.now + self.config.heartbeat_us;
        }
    }

    /// Sends the entries starting at `nextIndex` (§5.3), or a snapshot if those entries have been
    /// compacted (§7). Returns `false` if it sends nothing, as when a pipeline window is full.
    pub(crate) fn send_append_entries(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        follower: ServerId,
    ) -> bool {
        if let Some(removal) = self.removal_of(follower)
            && let Some(leader) = self.volatile.role.as_leader_mut()
            && leader.progress[follower.slot()].match_index >= removal.index
        {
            // A server that has its removal lacks at most the commit. Its reply to this heartbeat
            // shows no progress, which ends the exchange (§6).
            leader.progress[follower.slot()].retry_at = None;
            let (term, commit) = (self.persistent.current_term, self.volatile.commit_index);
            let request =
                AppendEntries { term, prev: removal, entries: Entries::default(), commit };
            self.send(step, rule, follower, request, None);
            return true;
        }
        if self.config.pipeline > 1
            && let Some(has_sent) = self.send_pipelined(step, rule, follower)
        {
            return has_sent;
        }
        let Some(leader) = self.volatile.role.as_leader() else {
            return false;
        };
        let next_index = leader.progress[follower.slot()].next_index;
        let log = &self.persistent.log;
        if next_index > log.start().index {
            let entries = log.entries_from(next_index, self.batch_limit(follower, next_index));
            self.send_entries(step, rule, follower, log.before(next_index), entries);
        } else {
            self.send_compacted(step, rule, follower, next_index);
        }
        true
    }

    /// Sends one `AppendEntries`, and schedules a retry unless the follower has the whole log (§5.5).
    #[inline]
    pub(crate) fn send_entries(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        follower: ServerId,
        prev: EntryId,
        entries: Entries,
    ) {
        if let Some(leader) = self.volatile.role.as_leader_mut() {
            let is_behind = prev.index < self.persistent.log.last_index();
            let retry_at = is_behind.then_some(step.now + self.config.retry_us);
            leader.progress[follower.slot()].retry_at = retry_at;
        }
        let (term, commit) = (self.persistent.current_term, self.volatile.commit_index);
        step.emit_with(rule, || {
            let message = AppendEntries { term, prev, entries, commit }.into();
            Effect::Sent { to: follower, message, reason: None }
        });
    }

    /// Handles an `AppendEntries` request on the follower (§5.3).
    pub(crate) fn handle_append_entries(
        &mut self,
        step: &mut Step<'_>,
        leader: ServerId,
        &AppendEntries { term, prev, ref entries, commit }: &AppendEntries,
    ) {
        let ours = self.persistent.current_term;
        if term < ours {
            let reason = Reason::StaleTerm { theirs: term, ours };
            return self.reject_entries(step, Rule::StaleTerm, leader, 0, reason);
        }
        if self.is_leader() {
            let kind = MessageKind::AppendEntries;
            return self.ignore(step, leader, kind, Reason::ReceiverIsLeader);
        }
        self.recognize_leader(step, leader);
        if let Some(reason) = self.check_consistency(prev) {
            return self.reject_entries(step, Rule::ConsistencyCheck, leader, prev.index, reason);
        }
        self.store_entries(step, prev.index, entries);
        let match_index = prev.index + entries.len() as Index;
        self.follow_commit_index(step, commit.min(match_index));
        let term = self.persistent.current_term;
        let reply = AppendEntriesReply { term, accepted: true, match_index, hint: None };
        let effect = || Effect::Sent { to: leader, message: reply.into(), reason: None };
        step.emit_with(Rule::AppendEntries, effect);
    }

    /// Recognizes `leader` as the leader of the current term and resets the election timer (§5.2).
    pub(crate) fn recognize_leader(&mut self, step: &mut Step<'_>, leader: ServerId) {
        let is_known = matches!(
            self.volatile.role,
            Role::Follower { leader: Some(known), .. } if known == leader
        );
        if !is_known {
            self.become_follower(step, Rule::RecognizeLeader, Some(leader));
            step.emit(Rule::RecognizeLeader, Effect::FoundLeader { leader });
        }
        self.volatile.leader_contact_at = Some(step.now);
        self.restart_election_timer(step, Rule::Heartbeat);
        if !self.volatile.reads.is_empty() {
            self.retry_follower_reads(step, leader);
        }
    }

    /// Performs the consistency check (§5.3) and returns the reason if it fails. If the entry at
    /// `prevLogIndex` matches, Log Matching guarantees that all earlier entries match too.
    fn check_consistency(&self, prev: EntryId) -> Option<Reason> {
        let log = &self.persistent.log;
        // Compacted entries are committed, so they match on every server (§7).
        if prev.index < log.start().index || self.is_broken(BreakableRule::LogMatchingCheck) {
            return None;
        }
        match log.term_at(prev.index) {
            None => Some(Reason::PrevEntryMissing { prev, ours: log.last() }),
            Some(term) if term != prev.term => {
                let ours = EntryId { index: prev.index, term };
                Some(Reason::PrevEntryConflicts { prev, ours })
            }
            Some(_) => None,
        }
    }

    /// Rejects an `AppendEntries`. The reply echoes `prevLogIndex` so that the leader knows which
    /// request failed, and optionally includes a back-up hint (§5.3).
    fn reject_entries(
        &self,
        step: &mut Step<'_>,
        rule: Rule,
        leader: ServerId,
        prev_index: Index,
        reason: Reason,
    ) {
        let kind = MessageKind::AppendEntries;
        step.emit(rule, Effect::Rejected { from: leader, kind, reason });
        let has_hint = self.config.back_up_by_terms && rule == Rule::ConsistencyCheck;
        let reply = AppendEntriesReply {
            term: self.persistent.current_term,
            accepted: false,
            match_index: prev_index,
            hint: has_hint.then(|| BackUpHint::of(&self.persistent.log, prev_index)),
        };
        self.send(step, rule, leader, reply, Some(reason));
    }

    /// Appends the entries that are not in the log yet (§5.3). Only a conflict truncates the log,
    /// so a delayed copy of an old request is harmless.
    fn store_entries(&mut self, step: &mut Step<'_>, prev_index: Index, entries: &[Entry]) {
        let start = self.persistent.log.start().index;
        if self.is_broken(BreakableRule::TruncateOnlyOnConflict) {
            self.truncate_after(step, prev_index.max(start));
        }
        for (index, &entry) in (prev_index + 1..).zip(entries).filter(|(index, _)| *index > start) {
            match self.persistent.log.term_at(index) {
                Some(term) if term == entry.term => {}
                Some(_) => {
                    self.truncate_conflict(step, index);
                    self.append(step, Rule::AppendEntries, entry);
                }
                None => self.append(step, Rule::AppendEntries, entry),
            }
        }
    }

    fn truncate_after(&mut self, step: &mut Step<'_>, index: Index) {
        if index < self.persistent.log.last_index() {
            self.truncate_conflict(step, index + 1);
        }
    }

    /// Deletes a conflicting entry and all entries after it (§5.3).
    fn truncate_conflict(&mut self, step: &mut Step<'_>, index: Index) {
        let log = &mut self.persistent.log;
        let first = log.before(index + 1);
        let last = log.last();
        log.truncate_from(index);
        step.emit(Rule::TruncateConflict, Effect::Truncated { first, last });
        self.roll_back_configuration(step);
    }

    /// Advances a follower's `commitIndex`, but not past the last entry that is known to match the
    /// leader's log (§5.3).
    fn follow_commit_index(&mut self, step: &mut Step<'_>, commit: Index) {
        // The log can be shorter than `commit` only if the consistency check is disabled.
        let commit = commit.min(self.persistent.log.last_index());
        if commit > self.volatile.commit_index {
            self.commit_up_to(step, Rule::FollowCommitIndex, commit);
        }
    }

    /// Handles an `AppendEntries` reply on the leader (§5.3).
    pub(crate) fn handle_append_entries_reply(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        reply @ AppendEntriesReply { accepted, match_index, hint, .. }: AppendEntriesReply,
    ) {
        if let Some(reason) = self.reason_to_ignore_reply(follower, &reply.into()) {
            return self.ignore(step, follower, MessageKind::AppendEntriesReply, reason);
        }
        self.record_contact(step, follower);
        if accepted {
            self.record_success(step, follower, match_index);
        } else if !self.fall_back_if_pipelined(step, follower, match_index) {
            self.back_up(step, follower, match_index, hint);
        }
    }

    /// Records a follower's progress, then resumes any membership change or leadership transfer
    /// that was waiting for that follower to catch up.
    pub(crate) fn record_success(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        match_index: Index,
    ) {
        let progressed = self.count_replica(step, follower, match_index);
        self.advance_catch_up(step, follower, match_index);
        if progressed && self.transfer_target() == Some(follower) {
            self.transfer_if_caught_up(step);
        }
    }

    /// Advances `nextIndex` and `matchIndex` after a successful reply, and sends any remaining
    /// entries (§5.3). Returns whether either index changed.
    ///
    /// A delayed or duplicate reply never decreases either index, and it does not trigger another
    /// request. If it did, every duplicated message would start an extra chain of requests and
    /// replies.
    fn count_replica(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        match_index: Index,
    ) -> bool {
        let last_index = self.persistent.log.last_index();
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return false;
        };
        let retry_at = step.now + self.config.retry_us;
        let has_in_flight = leader.record_ack(follower, match_index, retry_at);
        let progress = &mut leader.progress[follower.slot()];
        let before = *progress;
        // Only a forged reply can acknowledge an index beyond the leader's log.
        progress.match_index = progress.match_index.max(match_index.min(last_index));
        progress.next_index = progress.next_index.max(progress.match_index + 1);
        let Progress { next_index, match_index, .. } = *progress;
        let has_more = next_index <= last_index;
        if !has_more && !has_in_flight {
            progress.retry_at = None;
        }
        if (before.next_index, before.match_index) == (next_index, match_index) {
            return false;
        }
        let log = &self.persistent.log;
        leader.pinned.record_progress(step.now, log, follower, match_index);
        step.emit(Rule::CountReplica, Effect::Progressed { follower, next_index, match_index });
        if match_index > self.volatile.commit_index {
            self.advance_commit_index(step);
        }
        if has_more {
            self.send_append_entries(step, Rule::CountReplica, follower);
        }
        true
    }

    /// Lowers `nextIndex` after a rejection and retries (§5.3). The leader backs up by one entry,
    /// or by a whole term if the reply has a hint, but `nextIndex` always stays above `matchIndex`.
    /// If the same index is rejected repeatedly, the leader backs up only once.
    fn back_up(
        &mut self,
        step: &mut Step<'_>,
        follower: ServerId,
        rejected_index: Index,
        hint: Option<BackUpHint>,
    ) {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let progress = &mut leader.progress[follower.slot()];
        progress.reset_if_log_lost(rejected_index);
        let Progress { next_index, match_index, .. } = *progress;
        let obsolete = if rejected_index <= match_index {
            Some(Reason::AlreadyMatched(match_index))
        } else {
            (rejected_index != next_index - 1).then_some(Reason::AlreadyBackedUp(rejected_index))
        };
        if let Some(reason) = obsolete {
            return self.ignore(step, follower, MessageKind::AppendEntriesReply, reason);
        }
        let log = &self.persistent.log;
        let earlier =
            hint.map_or(next_index - 1, |hint| hint.next_index_to_try(log, next_index - 1));
        // Only a forged hint can point outside this range.
        progress.next_index = earlier.clamp(match_index + 1, next_index - 1);
        let next_index = progress.next_index;
        step.emit(Rule::BackUp, Effect::Progressed { follower, next_index, match_index });
        self.send_append_entries(step, Rule::BackUp, follower);
    }

    /// Commits the highest index stored on a majority, provided that its entry is from the current
    /// term. By Log Matching, this commits all earlier entries too (§5.3, §5.4.2).
    pub(crate) fn advance_commit_index(&mut self, step: &mut Step<'_>) {
        let Some(leader) = self.volatile.role.as_leader() else {
            return;
        };
        let replicated = self.quorum_match_index(leader);
        if replicated <= self.volatile.commit_index {
            return;
        }
        let id = self.persistent.log.before(replicated + 1);
        let term = self.persistent.current_term;
        if id.term != term && !self.is_broken(BreakableRule::CurrentTermCommit) {
            return step.emit(Rule::CurrentTermOnly, Effect::CommitHeldBack { id, term });
        }
        let leaving = self.leaving_servers();
        self.commit_up_to(step, Rule::AdvanceCommitIndex, replicated);
        self.continue_change(step, leaving);
        self.release_reads(step);
    }

    /// Handles a completed disk write (Figure 2; dissertation §10.2.1). A leader replicates entries
    /// while it is still writing them to disk, but its own copy does not count toward a majority
    /// until the write is durable. Likewise, a candidate cannot win until its own vote is durable.
    /// If that took longer than its election timeout, the timer starts over.
    pub(crate) fn handle_written(&mut self, step: &mut Step<'_>, written: DurablePoint) {
        let timer = self.volatile.role.election_timer();
        let was_held_up =
            self.is_writing_own_vote() && timer.is_some_and(|it| it.ends_at <= step.now);
        let before = std::mem::replace(&mut self.written, written);
        if was_held_up && !self.is_writing_own_vote() {
            self.restart_election_timer(step, Rule::ElectionTimeout);
        }
        self.become_leader_if_elected(step);
        if written.index > before.index {
            self.advance_commit_index(step);
        }
    }

    /// Returns the highest index stored on a quorum. The leader counts its own log only if it is a
    /// voter (§6), and only up to the last durable entry.
    fn quorum_match_index(&self, leader: &Leader) -> Index {
        let match_index_of = |server: ServerId| {
            if server == self.id {
                self.persistent.log.last_index().min(self.written.index)
            } else {
                leader.progress[server.slot()].match_index
            }
        };
        self.configuration.reached_by_quorum(match_index_of, self.config.broken)
    }

    /// Returns the servers whose copies of an entry the leader counts toward a majority: the followers
    /// that have acknowledged it, and itself once it is on its disk (dissertation §10.2.1). A server
    /// that is not the leader knows only about itself.
    #[must_use]
    pub fn replicas(&self, index: Index) -> ServerSet {
        let leader = self.volatile.role.as_leader();
        let stores = |server: &ServerId| match *server == self.id {
            true => self.written.index >= index,
            false => {
                leader.is_some_and(|leader| leader.progress[server.slot()].match_index >= index)
            }
        };
        ServerSet::first(MAX_SERVERS).iter().filter(stores).collect()
    }
}

impl Progress {
    /// Resets `matchIndex` if the follower rejected that index and is known to have lost entries.
    /// If the follower has not lost any, a rejection at `matchIndex` can only be a delayed reply.
    fn reset_if_log_lost(&mut self, rejected_index: Index) {
        if self.log_lost
            && rejected_index == self.match_index
            && self.next_index == rejected_index + 1
        {
            (self.match_index, self.snapshot) = (0, None);
        }
    }
}
