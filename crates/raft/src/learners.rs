//! Members without a vote that stay (dissertation §4.2.1): they get the log, and count for nothing.

use super::configuration::LearnerChange;
use super::membership::ChangeRefusal;
use super::server::{Server, Step};
use super::types::{ServerId, ServerSet};

impl Server {
    /// Why this can't be done to the server; `None` if it can.
    #[must_use]
    pub fn reason_to_refuse_learner(
        &self,
        change: LearnerChange,
        server: ServerId,
    ) -> Option<ChangeRefusal> {
        if !self.is_leader() {
            return Some(ChangeRefusal::NotLeader);
        }
        let votes = self.configuration.old().contains(server);
        let learns = self.configuration.learners().contains(server);
        let unfit = match change {
            LearnerChange::Add if votes => Some(ChangeRefusal::Votes(server)),
            LearnerChange::Add if learns => Some(ChangeRefusal::NoChange),
            LearnerChange::Remove | LearnerChange::Promote if !learns => {
                Some(ChangeRefusal::IsNoLearner(server))
            }
            LearnerChange::Demote if !votes => Some(ChangeRefusal::HasNoVote(server)),
            _ => None,
        };
        unfit.or_else(|| self.reason_to_refuse_any_change(self.members_after(change, server).0))
    }

    /// The voters and the learners after the change.
    fn members_after(&self, change: LearnerChange, server: ServerId) -> (ServerSet, ServerSet) {
        let (voters, learners) = (self.configuration.old(), self.configuration.learners());
        match change {
            LearnerChange::Add => (voters, learners.with(server)),
            LearnerChange::Remove => (voters, learners.without(server)),
            LearnerChange::Promote => (voters.with(server), learners.without(server)),
            LearnerChange::Demote => (voters.without(server), learners.with(server)),
        }
    }

    /// Handles a learner change. A promoted learner must first catch up, like every new member (§6).
    pub(super) fn handle_change_learner(
        &mut self,
        step: &mut Step<'_>,
        change: LearnerChange,
        server: ServerId,
    ) {
        if self.reason_to_refuse_learner(change, server).is_some() {
            return;
        }
        let (voters, learners) = self.members_after(change, server);
        self.admit(learners);
        if change == LearnerChange::Promote {
            self.handle_change_members(step, voters);
        } else {
            self.begin_change_to(step, voters, learners);
        }
    }
}
