//! Leader stickiness: a server that has recently heard from a leader ignores candidates (§6).

use crate::message::{Message, RequestVote};
use crate::server::Server;
use crate::state::Persistent;
use crate::types::{Micros, ServerId};

impl Server {
    /// Returns whether leader stickiness requires ignoring this message. The check precedes the
    /// term check of Figure 2, because its purpose is to keep the message's term from spreading.
    pub(crate) fn is_disruptive(&self, now: Micros, from: ServerId, message: &Message) -> bool {
        let disrupts = match message {
            Message::RequestVote(request) => self.is_unforced_challenge(request),
            _ if message.term() <= self.persistent.current_term => false,
            _ if self.is_leader() => self.is_reply_from_removed_server(from, message),
            _ => self.is_late_vote_reply(now, message),
        };
        let honors_leader =
            || self.recent_leader(now).is_some() || self.owes_lease_until(now).is_some();
        disrupts && self.config.leader_stickiness && honors_leader()
    }

    /// Returns whether a request could change this server's term or vote, and is not forced.
    ///
    /// A server may start elections over and over, for example because it does not know that it was
    /// removed, or because it can send but not receive (§6). A forced request is exempt, as in a
    /// leadership transfer (dissertation §4.2.3).
    fn is_unforced_challenge(&self, &RequestVote { term, forced, .. }: &RequestVote) -> bool {
        let Persistent { current_term, voted_for, .. } = self.persistent;
        !forced && (term > current_term || (term == current_term && voted_for.is_none()))
    }

    /// Returns whether this leader no longer replicates to the sender of a reply. The sender may
    /// have started an election before it learned of its removal.
    ///
    /// Ignoring its term is this simulator's own rule: §6 exempts only requests.
    fn is_reply_from_removed_server(&self, from: ServerId, message: &Message) -> bool {
        message.kind().is_reply()
            && !self.configuration.contains(from)
            && !self.receivers().contains(from)
    }

    /// Returns whether a follower of a live leader has received a reply to its earlier campaign. A
    /// newer term would make it reject the leader and campaign again, and so on forever if its
    /// requests are always late.
    ///
    /// Ignoring that term is this simulator's own rule: §6 exempts only requests.
    fn is_late_vote_reply(&self, now: Micros, message: &Message) -> bool {
        matches!(message, Message::RequestVoteReply(_) | Message::PreVoteReply(_))
            && message.has_real_term()
            && self.recent_leader(now).is_some()
    }

    /// Returns the current leader if this server heard from it within the minimum election timeout.
    ///
    /// A leader returns its own ID, but only while a majority is answering it. Otherwise a deposed
    /// leader would ignore the candidates that need its vote.
    pub(crate) fn recent_leader(&self, now: Micros) -> Option<ServerId> {
        if self.is_leader() {
            return (!self.has_lost_quorum(now)).then_some(self.id);
        }
        let contact_at = self.volatile.leader_contact_at?;
        let is_recent = now < contact_at + self.config.election_timeout_min_us;
        self.volatile.role.known_leader().filter(|_| is_recent)
    }
}
