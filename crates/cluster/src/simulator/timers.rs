//! Commands that fire or set timers, including the command that forces a split vote.

use raft::{Input, MAX_TIMER_US, Micros, ServerId, Timer};

use super::faults::SplitVote;
use super::{Cluster, overrides_stickiness};
use crate::event::{Event, EventKind, OperatorEvent};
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

    /// Releases the held-back messages once the term of a forced split vote is over.
    pub(crate) fn end_split_vote(&mut self, events: &mut Vec<Event>) {
        let Some(term) = self.split_vote.as_ref().map(|split| split.term) else {
            return;
        };
        if self.is_leaderless(term) {
            self.split_vote = None;
            self.log(events, EventKind::Operator(OperatorEvent::VoteSplit(term)));
        } else if self.was_elected_in(term) {
            // A candidate won anyway, thanks to forged votes, so we abandon the split vote.
            self.split_vote = None;
        }
    }
}
