//! Detects whether a run would have behaved differently under version 2 of the simulator's rules. A
//! *correction* is a change in behavior made since that version. The corrections are listed in
//! `CHANGELOG.md`.
//!
//! Runs saved under version 2 have no checksum of their outcome, so this check is the only way to
//! warn the user that a replay may differ from the recording. When in doubt, we warn. The check
//! only observes the run and never affects it.

use raft::{
    CatchUpEnd, Config, Effect, Input, Leader, MAX_SERVERS, Message, MessageKind, Micros, Progress,
    Reason, Role, Rule, Server, ServerId, ServerSet, StepEvent, Term, Timer,
};

/// A record of whether any correction since version 2 has affected a run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Corrections {
    triggered: bool,
    /// For each server, the latest term in which an operator triggered an election that was not
    /// marked as forced. Version 2 would have marked that election as forced, which overrides
    /// leader stickiness.
    unforced_terms: [Term; MAX_SERVERS],
    /// The servers that timed out while honoring a lease. Under version 2, a timeout made a server
    /// stop honoring the lease.
    early_candidates: ServerSet,
}

impl Corrections {
    pub(crate) fn was_triggered(&self) -> bool {
        self.triggered
    }

    /// Records that a correction has affected the run if `is_affected` is set.
    pub(crate) fn record_if(&mut self, is_affected: bool) {
        self.triggered |= is_affected;
    }

    /// Records that a server's election in `term` lost its `forced` flag because leases are on.
    pub(crate) fn record_unforced(&mut self, candidate: ServerId, term: Term) {
        let latest = &mut self.unforced_terms[candidate.slot()];
        *latest = term.max(*latest);
    }

    /// Checks whether a correction affects the servers that are about to join. Under version 2, the
    /// leader reused any replication state left over from their earlier membership.
    pub(crate) fn observe_join(&mut self, leader: &Server, servers: ServerSet) {
        let Some(state) = leader.role().as_leader() else { return };
        self.triggered |=
            servers.difference(leader.receivers()).without(leader.id()).iter().any(|id| {
                let progress = state.progress[id.slot()];
                progress.match_index > 0
                    || progress.snapshot.is_some()
                    || state.inflights.iter().any(|entries| entries.follower == id)
            });
    }

    /// Checks whether a correction affects a server whose settings are about to change. Under
    /// version 2, reads that were already pending could grant a lease under the new settings.
    pub(crate) fn observe_settings(&mut self, server: &Server, config: &Config) {
        self.triggered |= config.lease
            && config.lease_duration() != server.config().lease_duration()
            && server.role().as_leader().is_some_and(|leader| !leader.reads.is_empty());
    }

    /// Checks whether a correction affects the step that a server is about to take. Under version
    /// 2, a leader ignored candidates even without a quorum.
    #[inline]
    pub(crate) fn observe_input(&mut self, now: Micros, server: &Server, input: Input<'_>) {
        if let Input::Receive { from, message } = input
            && server.is_leader()
            && message.term() > server.current_term()
        {
            let was_ignored = match message {
                Message::PreVote(_) => true,
                Message::RequestVote(request) => !request.forced,
                _ => message.kind().is_reply() && !server.receivers().contains(from),
            };
            self.triggered |= was_ignored && server.has_lost_quorum(now);
        }
    }

    /// Checks whether a correction affected the step that a server has just taken.
    #[inline]
    pub(crate) fn observe_step(
        &mut self,
        now: Micros,
        server: &Server,
        input: Input<'_>,
        events: &[StepEvent],
    ) {
        // Most steps handle routine replication, which no correction affects.
        let is_routine = match input {
            Input::Receive { message: Message::AppendEntries(_), .. } => !server.is_leader(),
            Input::Receive { message: Message::AppendEntriesReply(_), .. } => events.is_empty(),
            _ => false,
        };
        if !is_routine && !self.triggered {
            self.inspect_step(now, server, input, events);
        }
    }

    #[inline(never)]
    fn inspect_step(
        &mut self,
        now: Micros,
        server: &Server,
        input: Input<'_>,
        events: &[StepEvent],
    ) {
        self.triggered = match server.role() {
            Role::Leader(leader) => {
                server.is_sending_superseded_snapshot()
                    || would_have_begun_change(server, leader)
                    || events.iter().any(|event| leads_differently(now, server, event))
            }
            Role::Candidate(_) => has_outlasted_timeout(now, server, input, events),
            _ => events.first().is_some_and(|first| {
                first.rule == Rule::CountVotes
                    && events.iter().any(|it| it.rule == Rule::LeaveCluster)
            }),
        };
        if matches!(input, Input::Timer(Timer::Election) | Input::ForceElection)
            && server.owes_lease_until(now).is_some()
        {
            self.early_candidates.insert(server.id());
        }
        if let Some(&StepEvent { rule, effect: Effect::Ignored { from, kind, reason } }) =
            events.last()
        {
            self.triggered |= match (reason, input) {
                (Reason::StaleRequest, _) => would_have_counted(server, from, kind),
                (Reason::LeaseMayHold, _) if self.early_candidates.contains(server.id()) => true,
                (_, Input::Receive { message: Message::RequestVote(request), .. }) => {
                    rule == Rule::StickToLeader && request.term <= self.unforced_terms[from.slot()]
                }
                (Reason::LeaderAlive(leader), _) => kind.is_reply() && leader != server.id(),
                _ => false,
            };
        }
        self.triggered |= events.iter().any(|event| may_withhold_entries(server, event));
        self.triggered |= server.waits_for_lease(now) && would_have_won(server, events);
    }
}

/// Returns whether a leader is replicating to a server that was removed before the last entry.
/// Version 2 sent it the later entries too.
fn may_withhold_entries(leader: &Server, event: &StepEvent) -> bool {
    let follower = match event.effect {
        Effect::Sent { to, .. } if event.rule == Rule::LeaveCluster => to,
        Effect::Progressed { follower, .. } => follower,
        _ => return false,
    };
    leader.removal_of(follower).is_some_and(|removal| removal != leader.persistent().log.last())
}

/// Returns whether version 2 would have ended the catch-up phase by now. It only required the new
/// servers to have reached the leader's `commitIndex`.
fn would_have_begun_change(server: &Server, leader: &Leader) -> bool {
    let is_caught_up = |id: ServerId| {
        let Progress { next_index, match_index, .. } = leader.progress[id.slot()];
        let has_in_flight = leader.inflights.iter().any(|entries| entries.follower == id);
        match_index >= server.volatile().commit_index
            && (next_index == match_index + 1 || has_in_flight)
    };
    leader.transfer.is_none()
        && leader.catch_up.is_some_and(|it| it.learners.iter().all(is_caught_up))
}

/// Returns whether a leader's event shows that it kept its heartbeat timer running, abandoned a
/// change on its own, or added a voter that had not reached its `commitIndex`.
fn leads_differently(now: Micros, server: &Server, event: &StepEvent) -> bool {
    let Some(leader) = server.role().as_leader() else { return false };
    match event.effect {
        Effect::Appended { .. } => leader.heartbeat_at != now + server.config().heartbeat_us,
        Effect::CatchUpEnded { cause, .. } => cause != CatchUpEnd::Canceled,
        Effect::MembersChanged { from, to } => {
            let lags = |id: ServerId| {
                leader.progress[id.slot()].match_index < server.volatile().commit_index
            };
            to.voters().difference(from.voters()).iter().any(lags)
        }
        _ => false,
    }
}

/// Returns whether a candidate's election timer has expired while it was writing its vote. Under
/// version 2, it would have started another election.
fn has_outlasted_timeout(
    now: Micros,
    candidate: &Server,
    input: Input<'_>,
    events: &[StepEvent],
) -> bool {
    candidate.role().election_timer().is_some_and(|timer| timer.ends_at < now)
        || (matches!(input, Input::Written(_)) && !events.is_empty())
}

/// Returns whether the leader could have acted on this reply under version 2. The reply rejects a
/// stale request, so the current version ignores it.
fn would_have_counted(leader: &Server, from: ServerId, kind: MessageKind) -> bool {
    let Some(state) = leader.role().as_leader() else { return false };
    let progress = state.progress[from.slot()];
    state.quorum_watch.is_some()
        || progress.log_lost
        || match kind {
            MessageKind::ReadIndexReply => !state.reads.is_empty(),
            MessageKind::InstallSnapshotReply => progress.snapshot.is_some(),
            _ => false,
        }
}

/// Returns whether version 2 could have elected this candidate, which is waiting for a lease to
/// expire. That is the case if the candidate has just ignored a vote, or if it already has a
/// quorum.
fn would_have_won(candidate: &Server, events: &[StepEvent]) -> bool {
    let is_vote = |event: &StepEvent| {
        matches!(
            event.effect,
            Effect::Ignored {
                kind: MessageKind::RequestVoteReply,
                reason: Reason::LeaseMayHold,
                ..
            }
        )
    };
    let has_quorum = |votes| candidate.configuration().has_quorum(votes, candidate.config().broken);
    events.iter().any(is_vote)
        || candidate.role().as_candidate().is_some_and(|it| has_quorum(it.votes))
}
