//! Permanent learners (dissertation §4.2.1), which receive the log but do not count toward any
//! quorum.

use crate::membership::ChangeRejection;
use crate::quorum::LearnerChange;
use crate::server::{Server, Step};
use crate::types::{ServerId, ServerSet};

impl Server {
    /// Returns why this change cannot be made to `server`, or `None` if it can.
    #[must_use]
    pub fn reason_to_reject_learner(
        &self,
        change: LearnerChange,
        server: ServerId,
    ) -> Option<ChangeRejection> {
        if !self.is_leader() {
            return Some(ChangeRejection::NotLeader);
        }
        let is_voter = self.configuration.old().contains(server);
        let is_learner = self.configuration.learners().contains(server);
        let invalid = match change {
            LearnerChange::Add if is_voter => Some(ChangeRejection::AlreadyVoter(server)),
            LearnerChange::Add if is_learner => Some(ChangeRejection::NoChange),
            LearnerChange::Remove | LearnerChange::Promote if !is_learner => {
                Some(ChangeRejection::NotLearner(server))
            }
            LearnerChange::Demote if !is_voter => Some(ChangeRejection::NotVoter(server)),
            _ => None,
        };
        invalid.or_else(|| self.common_change_rejection(self.members_after(change, server).0))
    }

    /// Returns the voters and the learners after the change.
    fn members_after(&self, change: LearnerChange, server: ServerId) -> (ServerSet, ServerSet) {
        let (voters, learners) = (self.configuration.old(), self.configuration.learners());
        match change {
            LearnerChange::Add => (voters, learners.with(server)),
            LearnerChange::Remove => (voters, learners.without(server)),
            LearnerChange::Promote => (voters.with(server), learners.without(server)),
            LearnerChange::Demote => (voters.without(server), learners.with(server)),
        }
    }

    /// Handles a learner change. Like any new voter, a learner must catch up before it is promoted
    /// (§6).
    pub(crate) fn handle_change_learner(
        &mut self,
        step: &mut Step<'_>,
        change: LearnerChange,
        server: ServerId,
    ) {
        if self.reason_to_reject_learner(change, server).is_some() {
            return;
        }
        let (voters, learners) = self.members_after(change, server);
        self.reset_joining_servers(learners);
        if change == LearnerChange::Promote {
            self.handle_change_members(step, voters);
        } else {
            self.begin_change_to(step, voters, learners);
        }
    }
}
