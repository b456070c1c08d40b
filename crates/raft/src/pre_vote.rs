//! Asking before standing, so that nobody is disturbed by who can't win (dissertation §9.6).

use super::event::{Effect, Reason, Rule};
use super::message::{MessageKind, PreVote, PreVoteReply};
use super::server::{Server, Step};
use super::state::{Candidate, Role};
use super::types::{ServerId, ServerSet};

impl Server {
    /// §9.6: whoever would stand asks all others first. Its term and its vote stay as they are.
    pub(super) fn ask_for_pre_votes(&mut self, step: &mut Step<'_>, forced: bool) {
        self.give_up_own_reads(step);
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

    pub(super) fn request_pre_votes(&self, step: &mut Step<'_>, rule: Rule, voters: ServerSet) {
        let term = self.persistent.current_term + 1;
        let last = self.persistent.log.last();
        for voter in voters.iter() {
            self.send(step, rule, voter, PreVote { term, last }, None);
        }
    }

    /// §9.6: a promise binds nobody, so nothing is written down and no timer starts anew.
    pub(super) fn handle_pre_vote(&self, step: &mut Step<'_>, candidate: ServerId, call: PreVote) {
        let refusal = self.reason_to_refuse_pre_vote(step, call);
        let rule = match refusal {
            None => Rule::GrantPreVote,
            Some(Reason::StaleTerm { .. }) => Rule::StaleTerm,
            Some(_) => Rule::RefusePreVote,
        };
        if let Some(reason) = refusal {
            let kind = MessageKind::PreVote;
            step.emit(rule, Effect::Refused { from: candidate, kind, reason });
        }
        let granted = refusal.is_none();
        let term = if granted { call.term } else { self.persistent.current_term };
        self.send(step, rule, candidate, PreVoteReply { term, granted }, refusal);
    }

    fn reason_to_refuse_pre_vote(&self, step: &Step<'_>, call: PreVote) -> Option<Reason> {
        let PreVote { term, last } = call;
        let ours = self.persistent.current_term;
        if term <= ours {
            return Some(Reason::StaleTerm { theirs: term, ours });
        }
        if let Some(leader) = self.recent_leader(step.now) {
            return Some(Reason::LeaderAlive(leader));
        }
        self.reason_to_find_log_behind(last, self.persistent.log.last())
    }

    /// §9.6: promises count while the server still would stand in the term they are for.
    pub(super) fn handle_pre_vote_reply(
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
        // Only a message that nobody wrote promises a term that nobody asked about.
        if !matches!(self.volatile.role, Role::PreCandidate(_)) || term > expected {
            return self.ignore(step, voter, kind, Reason::NotCandidate);
        }
        self.count_vote(step, Rule::CountPreVotes, voter, granted);
        self.campaign_if_pre_vote_won(step);
    }

    /// §9.6: who would win stands.
    fn campaign_if_pre_vote_won(&mut self, step: &mut Step<'_>) {
        if let Role::PreCandidate(Candidate { votes, forced, .. }) = self.volatile.role
            && self.configuration.has_quorum(votes, self.config.broken)
        {
            self.campaign(step, Rule::CountPreVotes, forced);
        }
    }
}
