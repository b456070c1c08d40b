//! Commands that fire or set timers, including the command that forces a split vote.

use raft::{
    Input, MAX_TIMER_US, Micros, RequestVoteReply, Role, Server, ServerId, ServerSet, Term, Timer,
};

use super::faults::SplitVote;
use super::{Cluster, Next, overrides_stickiness};
use crate::event::{Event, EventKind, OperatorEvent};
use crate::network::Fate;
use crate::node::Node;
use crate::rejection::Rejection;

impl Cluster {
    pub(crate) fn time_out(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        if self.follower_or_candidate(id)?.never_campaigns() {
            return Err(Rejection::NotAVoter(id));
        }
        self.steps += 1;
        self.force_election(id, events);
        self.end_split_vote(events);
        Ok(())
    }

    /// Forces an election, overriding leader stickiness. A server that was removed from the cluster
    /// gets an ordinary timeout instead, so that it cannot disrupt the remaining servers (§6).
    fn force_election(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let broken = self.settings.raft.broken;
        let is_forced = overrides_stickiness(self.nodes.iter(), id, broken);
        if is_forced && self.settings.raft.protects_leases() {
            let term = self.nodes[id.slot()].persistent().current_term;
            self.corrections.record_unforced(id, term + 1);
        }
        let input = if is_forced { Input::ForceElection } else { Input::Timer(Timer::Election) };
        self.fire_with_input(id, Timer::Election, input, events);
    }

    pub(crate) fn set_timer(
        &mut self,
        id: ServerId,
        in_us: Micros,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        if !self.follower_or_candidate(id)?.may_campaign() {
            return Err(Rejection::NotAVoter(id));
        }
        if in_us > MAX_TIMER_US {
            return Err(Rejection::TimerTooLong);
        }
        let now = self.now;
        if let Some(server) = self.nodes[id.slot()].up_mut() {
            server.set_election_timer(now, now + in_us);
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::TimerSet(id, in_us)));
        Ok(())
    }

    pub(crate) fn heartbeat(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        if !self.running_server(id)?.is_leader() {
            return Err(Rejection::IsNotLeader(id));
        }
        self.steps += 1;
        self.fire(id, Timer::Heartbeat, events);
        Ok(())
    }

    pub(crate) fn force_split_vote(&mut self, events: &mut Vec<Event>) -> Result<(), Rejection> {
        self.ensure_not_stopped()?;
        if self.split_vote.is_some() {
            return Err(Rejection::SplitVoteInProgress);
        }
        let (members, pre_vote) = (self.configuration().old(), self.settings.raft.pre_vote);
        let split = SplitVote::plan(&self.nodes, &self.network, members, pre_vote)?;
        self.log_step(
            events,
            EventKind::Operator(OperatorEvent::SplittingVote(split.term, split.candidates)),
        );
        self.split_vote = Some(split.clone());
        for candidate in split.candidates.iter() {
            let current_term = self.nodes[candidate.slot()].persistent().current_term;
            for _ in 0..split.timeouts_needed(current_term) {
                self.force_election(candidate, events);
            }
        }
        Ok(())
    }

    /// Reports that the term of a forced split vote is over, and releases the held-back messages once
    /// no candidate is left to use them. The report does not wait for a straggler.
    pub(crate) fn end_split_vote(&mut self, events: &mut Vec<Event>) {
        let Some(SplitVote { term, candidates, .. }) = self.split_vote else { return };
        // A candidate can win anyway, thanks to forged votes.
        let (was_won, has_left) = (self.was_elected_in(term), self.has_left(term));
        let is_over =
            || has_left || (!self.may_elect_despite_a_tie() && self.is_overtaken(term, candidates));
        if !was_won && self.tied_term != Some(term) && is_over() {
            self.tied_term = Some(term);
            self.log(events, EventKind::Operator(OperatorEvent::VoteSplit(term)));
        }
        if was_won || has_left {
            (self.split_vote, self.tied_term) = (None, None);
        }
    }

    /// Returns whether none of the `candidates` of a forced term is running, or the next event at the
    /// latest decides a later election: a server wins it, or one of them times out again.
    fn is_overtaken(&self, term: Term, candidates: ServerSet) -> bool {
        let next = self.next().map(|(_, next)| next);
        let arriving = match next {
            Some(Next::Envelope(id)) => {
                self.network.envelope(id).filter(|next| next.fate == Fate::Arrives)
            }
            _ => None,
        };
        let wins = |server: &Server| {
            let vote: raft::Message =
                RequestVoteReply { term: server.current_term(), granted: true }.into();
            let voter = arriving.filter(|reply| reply.to == server.id() && reply.message == vote);
            server.role().as_candidate().zip(voter).is_some_and(|(campaign, reply)| {
                server
                    .configuration()
                    .has_quorum(campaign.votes.with(reply.from), self.settings.raft.broken)
            })
        };
        let times_out_again = |server: &Server| {
            let has_timed_out = match server.role() {
                Role::PreCandidate(_) => server.current_term() >= term,
                role => role.as_candidate().is_some() && server.current_term() > term,
            };
            has_timed_out && next == Some(Next::Timer(server.id(), Timer::Election))
        };
        let running = || self.nodes.iter().filter_map(Node::up);
        let forced = || running().filter(|server| candidates.contains(server.id()));
        forced().next().is_none()
            || forced().any(times_out_again)
            || running()
                .any(|server| server.current_term() > term && (server.is_leader() || wins(server)))
    }

    /// Returns whether a disabled rule or a wrong answer may give a forced split vote a winner.
    #[must_use]
    pub fn may_elect_despite_a_tie(&self) -> bool {
        use raft::BreakableRule::{Majority, StepDownOnNewerTerm, VoteOnce};
        let mut disabled = self.settings.raft.broken.iter();
        disabled.any(|rule| matches!(rule, Majority | VoteOnce | StepDownOnNewerTerm))
            || !self.about_to_deviate().is_empty()
    }
}
