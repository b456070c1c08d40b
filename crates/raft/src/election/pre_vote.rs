//! Pre-vote (dissertation §9.6), which keeps a server that cannot win an election from disrupting
//! the cluster.

use crate::event::{Effect, Reason, Rule};
use crate::message::{MessageKind, PreVote, PreVoteReply};
use crate::server::{Server, Step};
use crate::state::{Candidate, Role};
use crate::types::{ServerId, ServerSet};

impl Server {
    /// Becomes a pre-candidate and requests pre-votes. `currentTerm` and `votedFor` do not change.
    pub(crate) fn become_pre_candidate(&mut self, step: &mut Step<'_>, forced: bool) {
        self.abort_follower_reads(step);
        let candidate = self.new_candidate(step, forced);
        let election_timer = candidate.election_timer;
        self.volatile.role = Role::PreCandidate(candidate);
        let term = self.persistent.current_term + 1;
        step.emit(Rule::PreVote, Effect::BecamePreCandidate { term });
        let timeout_us = election_timer.ends_at - election_timer.started_at;
        step.emit(Rule::PreVote, Effect::TimerStarted { timeout_us });
        self.request_pre_votes(step, Rule::PreVote, self.peers());
        self.campaign_if_pre_vote_won(step);
    }

    pub(crate) fn request_pre_votes(&self, step: &mut Step<'_>, rule: Rule, voters: ServerSet) {
        let term = self.persistent.current_term + 1;
        let last = self.persistent.log.last();
        for voter in voters.iter() {
            self.send(step, rule, voter, PreVote { term, last }, None);
        }
    }

    /// Grants or denies a pre-vote. A pre-vote is not binding, so nothing is persisted and the
    /// election timer is not reset.
    pub(crate) fn handle_pre_vote(
        &self,
        step: &mut Step<'_>,
        candidate: ServerId,
        request: PreVote,
    ) {
        let rejection = self.pre_vote_rejection(step, request);
        let rule = match rejection {
            None => Rule::GrantPreVote,
            Some(Reason::StaleTerm { .. }) => Rule::StaleTerm,
            Some(_) => Rule::DenyPreVote,
        };
        if let Some(reason) = rejection {
            let kind = MessageKind::PreVote;
            step.emit(rule, Effect::Rejected { from: candidate, kind, reason });
        }
        let granted = rejection.is_none();
        let term = if granted { request.term } else { self.persistent.current_term };
        self.send(step, rule, candidate, PreVoteReply { term, granted }, rejection);
    }

    fn pre_vote_rejection(&self, step: &Step<'_>, request: PreVote) -> Option<Reason> {
        let PreVote { term, last } = request;
        let ours = self.persistent.current_term;
        if term <= ours {
            return Some(Reason::StaleTerm { theirs: term, ours });
        }
        if let Some(leader) = self.recent_leader(step.now) {
            return Some(Reason::LeaderAlive(leader));
        }
        self.stale_log_rejection(last, self.persistent.log.last())
    }

    /// Counts a pre-vote if the server is still a pre-candidate for that term.
    pub(crate) fn handle_pre_vote_reply(
        &mut self,
        step: &mut Step<'_>,
        voter: ServerId,
        PreVoteReply { term, granted }: PreVoteReply,
    ) {
        let kind = MessageKind::PreVoteReply;
        let ours = self.persistent.current_term;
        let expected = if granted { ours + 1 } else { ours };
        if term < expected {
            return self.ignore(step, voter, kind, Reason::StaleTerm { theirs: term, ours });
        }
        // `term > expected` means a pre-vote for a term that this server never requested, which
        // only happens if the reply is forged.
        if !matches!(self.volatile.role, Role::PreCandidate(_)) || term > expected {
            return self.ignore(step, voter, kind, Reason::NotCandidate);
        }
        self.count_vote(step, Rule::CountPreVotes, voter, granted);
        self.campaign_if_pre_vote_won(step);
    }

    /// Starts the real election once this server has pre-votes from a majority.
    fn campaign_if_pre_vote_won(&mut self, step: &mut Step<'_>) {
        if let Role::PreCandidate(Candidate { votes, forced, .. }) = self.volatile.role
            && self.configuration.has_quorum(votes, self.config.broken)
        {
            self.campaign(step, Rule::CountPreVotes, forced);
        }
    }
}
