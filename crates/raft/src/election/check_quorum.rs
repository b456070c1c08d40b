//! Check quorum: a leader that stops hearing from a majority steps down (dissertation §6.2).

use crate::breakable::BrokenRules;
use crate::event::Rule;
use crate::server::{Server, Step};
use crate::state::QuorumWatch;
use crate::types::{MAX_SERVERS, Micros, ServerId};

impl Server {
    /// Returns the state that a new leader uses to check its quorum. Initially, every server is
    /// treated as if it had just replied.
    pub(crate) fn start_quorum_watch(&self, now: Micros) -> QuorumWatch {
        let check_at = now + self.config.election_timeout_max_us;
        QuorumWatch { replied_at: [now; MAX_SERVERS], check_at }
    }

    /// Steps down if a majority has not replied within an election timeout, so that clients move on
    /// to whichever server is leader by now (dissertation §6.2).
    ///
    /// If a majority has replied, the next check is scheduled for the time at which those replies
    /// become one election timeout old.
    pub(crate) fn check_quorum(&mut self, step: &mut Step<'_>) {
        let (id, configuration, config) = (self.id, self.configuration, self.config);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let Some(watch) = &mut leader.quorum_watch else {
            return;
        };
        watch.replied_at[id.slot()] = step.now;
        let replied_at = |server: ServerId| watch.replied_at[server.slot()];
        let majority_answered_at = configuration.reached_by_quorum(replied_at, config.broken);
        watch.check_at = majority_answered_at + config.election_timeout_max_us;
        if watch.check_at <= step.now {
            self.become_follower(step, Rule::CheckQuorum, None);
        }
    }

    /// Records that a follower replied in the leader's current term.
    pub(crate) fn record_contact(&mut self, step: &Step<'_>, follower: ServerId) {
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        leader.replied_at[follower.slot()] = step.now;
        if let Some(watch) = &mut leader.quorum_watch {
            watch.replied_at[follower.slot()] = step.now;
        }
    }

    /// Returns whether this is a leader that no majority has answered for an election timeout.
    #[must_use]
    pub fn has_lost_quorum(&self, now: Micros) -> bool {
        let Some(leader) = self.volatile.role.as_leader() else {
            return false;
        };
        let replied_at =
            |id: ServerId| if id == self.id { now } else { leader.replied_at[id.slot()] };
        let majority_replied_at =
            self.configuration.reached_by_quorum(replied_at, BrokenRules::default());
        now >= majority_replied_at + self.config.election_timeout_max_us
    }
}
