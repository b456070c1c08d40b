//! Noticing that there is a leader, or that there is none any more: a leader that a majority
//! doesn't answer steps down (dissertation §6.2); a server that hears a leader takes no notice of
//! candidates (§6).

use super::event::Rule;
use super::message::{Message, RequestVote};
use super::server::{Server, Step};
use super::state::{Persistent, QuorumWatch};
use super::types::{MAX_SERVERS, Micros, ServerId};

impl Server {
    /// To begin with everybody counts as heard.
    pub(super) fn start_quorum_watch(&self, now: Micros) -> QuorumWatch {
        let looks_at = now + self.config.election_timeout_max_us;
        QuorumWatch { answered_at: [now; MAX_SERVERS], looks_at }
    }

    /// Dissertation §6.2: without answers from a majority for an election timeout, somebody else
    /// may lead by now, and clients had better ask there. While there are answers, the leader looks
    /// again when the latest ones of a majority will be that old.
    pub(super) fn check_quorum(&mut self, step: &mut Step<'_>) {
        let (id, configuration, config) = (self.id, self.configuration, self.config);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let Some(watch) = &mut leader.quorum_watch else {
            return;
        };
        watch.answered_at[id.slot()] = step.now;
        let answered_at = |server: ServerId| watch.answered_at[server.slot()];
        let majority_answered_at = configuration.reached_by_quorum(answered_at, config.broken);
        watch.looks_at = majority_answered_at + config.election_timeout_max_us;
        if watch.looks_at <= step.now {
            self.become_follower(step, Rule::CheckQuorum, None);
        }
    }

    /// A leader heard from a follower in its term.
    pub(super) fn record_answer(&mut self, step: &Step<'_>, follower: ServerId) {
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && let Some(watch) = &mut leader.quorum_watch
        {
            watch.answered_at[follower.slot()] = step.now;
        }
    }

    /// §6: a server that was removed, and doesn't know it, hears no leader and stands again and
    /// again; so does one that can send and not hear. Whoever has heard from a leader lately takes no
    /// notice of a candidate, whoever it is: it neither goes on to its term nor gives it a vote.
    /// Only an election that somebody forced is heard all the same (dissertation §4.2.3).
    ///
    /// Nor does a leader take notice of the newer term in the answer of a server that it asks for
    /// nothing any more: it was told that it is removed, and stood before it heard.
    pub(super) fn is_disturbance(&self, now: Micros, from: ServerId, message: &Message) -> bool {
        let Persistent { current_term, voted_for, .. } = self.persistent;
        let disturbs = match *message {
            Message::RequestVote(RequestVote { term, forced, .. }) => {
                !forced && (term > current_term || (term == current_term && voted_for.is_none()))
            }
            _ => {
                message.kind().is_reply()
                    && message.term() > current_term
                    && self.is_leader()
                    && !self.configuration.contains(from)
                    && !self.receivers().contains(from)
            }
        };
        let is_faithful =
            || self.recent_leader(now).is_some() || self.owes_lease_until(now).is_some();
        disturbs && self.config.leader_stickiness && is_faithful()
    }

    /// The leader of the term, if it was heard within the shortest election timeout; itself if it
    /// leads.
    pub(super) fn recent_leader(&self, now: Micros) -> Option<ServerId> {
        if self.is_leader() {
            return Some(self.id);
        }
        let contact_at = self.volatile.leader_contact_at?;
        let is_recent = now < contact_at + self.config.election_timeout_min_us;
        self.volatile.role.known_leader().filter(|_| is_recent)
    }
}
