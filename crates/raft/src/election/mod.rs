//! Leader election (§5.2) and the election restriction (§5.4.1).

mod check_quorum;
mod pre_vote;
mod stickiness;
mod transfer;

pub use transfer::TransferRejection;

use crate::breakable::BreakableRule;
use crate::event::{Effect, Reason, Rule};
use crate::log::Payload;
use crate::message::{MessageKind, RequestVote, RequestVoteReply};
use crate::server::{Server, Step};
use crate::state::{Candidate, Leader, Persistent, Progress, Role};
use crate::types::{EntryId, MAX_SERVERS, ServerId, ServerSet};

impl Server {
    /// Starts an election after a follower or candidate times out (§5.2).
    ///
    /// Does nothing on a leader, a learner or a server that does not know the configuration yet. A
    /// server that knows it was removed has no running timer, so it starts an election only when an
    /// operator triggers one.
    ///
    /// If `forced` is set, the `RequestVote`s carry a flag that tells voters to respond even if
    /// they have recently heard from a leader (§6).
    pub(crate) fn handle_election_timeout(&mut self, step: &mut Step<'_>, forced: bool) {
        if self.is_leader() || self.never_campaigns() {
            return;
        }
        if self.owes_lease_until(step.now).is_none() {
            self.volatile.leader_contact_at = None;
        }
        if self.config.pre_vote {
            self.become_pre_candidate(step, forced);
        } else {
            self.campaign(step, Rule::ElectionTimeout, forced);
        }
    }

    /// Becomes a candidate and requests votes from all other voters (§5.2).
    pub(crate) fn campaign(&mut self, step: &mut Step<'_>, rule: Rule, forced: bool) {
        self.become_candidate(step, rule, forced);
        self.request_votes(step, rule, self.peers(), forced);
        self.become_leader_if_elected(step);
    }

    /// Increments the term, records the server's vote for itself and resets the election timer
    /// (§5.2).
    fn become_candidate(&mut self, step: &mut Step<'_>, rule: Rule, forced: bool) {
        self.abort_follower_reads(step);
        let from = self.persistent.current_term;
        let term = from + 1;
        self.persistent.current_term = term;
        self.persistent.voted_for = Some(self.id);
        let candidate = self.new_candidate(step, forced);
        let election_timer = candidate.election_timer;
        self.volatile.role = Role::Candidate(candidate);
        step.emit(rule, Effect::TermAdvanced { from, to: term });
        step.emit(rule, Effect::BecameCandidate { term });
        step.emit(rule, Effect::Voted { candidate: self.id });
        let timeout_us = election_timer.ends_at - election_timer.started_at;
        step.emit(rule, Effect::TimerStarted { timeout_us });
    }

    /// Returns the initial state of a candidate or pre-candidate, which has only its own vote and a
    /// fresh election timeout.
    pub(crate) fn new_candidate(&mut self, step: &Step<'_>, forced: bool) -> Candidate {
        Candidate {
            votes: ServerSet::from_iter([self.id]),
            rejections: ServerSet::default(),
            election_timer: self.random_election_timer(step.now),
            retry_at: Some(step.now + self.config.retry_us),
            forced,
        }
    }

    fn request_votes(&self, step: &mut Step<'_>, rule: Rule, voters: ServerSet, forced: bool) {
        let term = self.persistent.current_term;
        let last = self.persistent.log.last();
        for voter in voters.iter() {
            self.send(step, rule, voter, RequestVote { term, last, forced }, None);
        }
    }

    /// Grants or denies a vote (§5.2, §5.4.1). The vote is recorded before the reply is emitted.
    pub(crate) fn handle_request_vote(
        &mut self,
        step: &mut Step<'_>,
        candidate: ServerId,
        request: RequestVote,
    ) {
        let rejection = self.vote_rejection(candidate, request);
        let rule = match rejection {
            None => Rule::GrantVote,
            Some(Reason::StaleTerm { .. }) => Rule::StaleTerm,
            Some(_) => Rule::DenyVote,
        };
        match rejection {
            None => self.vote_for(step, candidate),
            Some(reason) => {
                let kind = MessageKind::RequestVote;
                step.emit(rule, Effect::Rejected { from: candidate, kind, reason });
            }
        }
        let reply =
            RequestVoteReply { term: self.persistent.current_term, granted: rejection.is_none() };
        self.send(step, rule, candidate, reply, rejection);
    }

    /// Returns the first of the paper's voting conditions that the request fails, if any.
    fn vote_rejection(&self, candidate: ServerId, request: RequestVote) -> Option<Reason> {
        let RequestVote { term, last, .. } = request;
        let Persistent { current_term, voted_for, log, .. } = &self.persistent;
        if term < *current_term {
            return Some(Reason::StaleTerm { theirs: term, ours: *current_term });
        }
        if let Some(other) = voted_for.filter(|&voted_for| voted_for != candidate)
            && !self.is_broken(BreakableRule::VoteOnce)
        {
            return Some(Reason::AlreadyVoted(other));
        }
        self.stale_log_rejection(last, log.last())
    }

    /// Returns a reason to deny the vote if the candidate's log is less up-to-date than the voter's
    /// (§5.4.1).
    pub(crate) fn stale_log_rejection(&self, theirs: EntryId, ours: EntryId) -> Option<Reason> {
        let is_behind =
            !is_up_to_date(theirs, ours) && !self.is_broken(BreakableRule::UpToDateCheck);
        is_behind.then_some(Reason::LogBehind { theirs, ours })
    }

    /// Records the vote and resets the election timer. A repeated request from the same candidate
    /// does not reset the timer again (§5.5). Otherwise, a candidate that keeps retrying could
    /// prevent other servers from starting an election.
    fn vote_for(&mut self, step: &mut Step<'_>, candidate: ServerId) {
        if self.persistent.voted_for != Some(candidate) {
            self.persistent.voted_for = Some(candidate);
            step.emit(Rule::GrantVote, Effect::Voted { candidate });
            self.restart_election_timer(step, Rule::GrantVote);
        }
    }

    /// Counts a vote if it is for the current term. Each voter counts once (§5.2).
    pub(crate) fn handle_request_vote_reply(
        &mut self,
        step: &mut Step<'_>,
        voter: ServerId,
        RequestVoteReply { term, granted }: RequestVoteReply,
    ) {
        let kind = MessageKind::RequestVoteReply;
        let ours = self.persistent.current_term;
        if term < ours {
            return self.ignore(step, voter, kind, Reason::StaleTerm { theirs: term, ours });
        }
        if !matches!(self.volatile.role, Role::Candidate(_)) {
            return self.ignore(step, voter, kind, Reason::NotCandidate);
        }
        if granted && self.waits_for_lease(step.now) {
            // This server recently acknowledged a leader whose lease may still be valid, so it must
            // not win yet. We leave the vote uncounted, which makes the server keep retrying its
            // request until the lease has expired.
            let reason = Reason::LeaseMayHold;
            return step.emit(Rule::StickToLeader, Effect::Ignored { from: voter, kind, reason });
        }
        self.count_vote(step, Rule::CountVotes, voter, granted);
        self.become_leader_if_elected(step);
    }

    /// Records a granted or denied vote for a candidate or pre-candidate.
    pub(crate) fn count_vote(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        voter: ServerId,
        granted: bool,
    ) {
        let (peers, configuration) = (self.peers(), self.configuration);
        let (Role::Candidate(candidate) | Role::PreCandidate(candidate)) = &mut self.volatile.role
        else {
            return;
        };
        let tally = if granted { &mut candidate.votes } else { &mut candidate.rejections };
        tally.insert(voter);
        if candidate.pending_voters(peers).is_empty() {
            candidate.retry_at = None;
        }
        if !granted {
            return step.emit(rule, Effect::RejectionCounted { voter });
        }
        let votes = candidate.votes;
        let tallies = configuration.tallies(votes, self.config.broken);
        step.emit(rule, Effect::VoteCounted { voter, votes, tallies });
    }

    /// Becomes leader if a majority has voted for this candidate (§5.2). A joint configuration
    /// requires both majorities (§6).
    ///
    /// A server that knows that its removal is committed steps down instead. As leader it would
    /// have to do so immediately (§6).
    pub(crate) fn become_leader_if_elected(&mut self, step: &mut Step<'_>) {
        if let Role::Candidate(Candidate { votes, .. }) = self.volatile.role
            && self.persistent.current_term <= self.written.term
            && self.configuration.has_quorum(votes, self.config.broken)
            && !self.waits_for_lease(step.now)
        {
            if self.may_campaign() {
                self.become_leader(step, votes);
            } else {
                self.become_follower(step, Rule::LeaveCluster, None);
            }
        }
    }

    /// Returns whether this is a candidate whose own vote is not durable yet. It has not been able
    /// to ask for votes, so its election timer must not fire. Otherwise a server with a slow disk
    /// would start terms faster than any leader could follow.
    pub(crate) fn is_writing_own_vote(&self) -> bool {
        matches!(self.volatile.role, Role::Candidate(_))
            && self.written.term < self.persistent.current_term
    }

    /// Initializes `nextIndex` to the index just past the end of the log and `matchIndex` to 0, and
    /// announces the new leader to all followers (§5.2, §5.3).
    fn become_leader(&mut self, step: &mut Step<'_>, votes: ServerSet) {
        let term = self.persistent.current_term;
        let progress = Progress {
            next_index: self.persistent.log.last_index() + 1,
            match_index: 0,
            retry_at: None,
            snapshot: None,
            log_lost: false,
        };
        self.volatile.role = Role::Leader(Leader {
            votes,
            progress: std::iter::repeat_n(progress, MAX_SERVERS).collect(),
            heartbeat_at: step.now,
            replied_at: [step.now; MAX_SERVERS],
            quorum_watch: self.config.check_quorum.then(|| self.start_quorum_watch(step.now)),
            ..Leader::default()
        });
        step.emit(Rule::CountVotes, Effect::BecameLeader { term, votes });
        // The leader must commit an entry from its own term before it can finish an earlier
        // leader's membership change (§5.4.2) or start a single-server change. In both cases we
        // append a no-op, even if `no_op` is off.
        let is_changing = self.configuration.is_joint() || !self.is_configuration_committed();
        if self.config.no_op || self.config.single_server_changes || is_changing {
            self.append_as_leader(step, Rule::BecomeLeader, Payload::NoOp);
        }
        self.broadcast_append_entries(step, Rule::BecomeLeader);
        self.advance_commit_index(step);
    }

    /// Resends the vote request to voters that have not replied (§5.5).
    pub(crate) fn retry_request_votes(&mut self, step: &mut Step<'_>) {
        let (peers, retry_at) = (self.peers(), step.now + self.config.retry_us);
        match &mut self.volatile.role {
            Role::Candidate(candidate) => {
                candidate.retry_at = Some(retry_at);
                let (unanswered, forced) = (candidate.pending_voters(peers), candidate.forced);
                self.request_votes(step, Rule::Retry, unanswered, forced);
            }
            Role::PreCandidate(candidate) => {
                candidate.retry_at = Some(retry_at);
                let unanswered = candidate.pending_voters(peers);
                self.request_pre_votes(step, Rule::Retry, unanswered);
            }
            Role::Follower { .. } | Role::Leader(_) => {}
        }
    }
}

/// Returns whether the candidate's log is at least as up-to-date as the voter's, given their last
/// entries. The log whose last entry has the later term is more up-to-date. If the last terms are
/// equal, the longer log is more up-to-date (§5.4.1).
#[must_use]
pub fn is_up_to_date(candidate: EntryId, voter: EntryId) -> bool {
    (candidate.term, candidate.index) >= (voter.term, voter.index)
}
