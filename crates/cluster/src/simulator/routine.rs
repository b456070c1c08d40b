//! Identifies routine messages. These are the heartbeats and heartbeat replies in a stable cluster,
//! and they carry no new information.

use raft::{AppendEntries, AppendEntriesReply, Message, RoleKind};

use super::Cluster;
use crate::network::Envelope;

impl Cluster {
    /// Returns whether a message carries no new information for its receiver. That is true of a
    /// heartbeat that would do no more than reset the election timer, and of the reply to such a
    /// heartbeat.
    #[must_use]
    pub fn is_routine(&self, envelope: &Envelope) -> bool {
        let receiver = self.node(envelope.to).and_then(|node| node.server());
        match &envelope.message {
            Message::AppendEntries(AppendEntries { term, prev, entries, commit, .. }) => {
                let is_up_to_date = |server: &raft::Server| {
                    (server.current_term(), server.role().kind()) == (*term, RoleKind::Follower)
                        && server.known_leader() == Some(envelope.from)
                        && server.persistent().log.last_index() >= prev.index
                        && server
                            .persistent()
                            .log
                            .term_at(prev.index)
                            .is_none_or(|it| it == prev.term)
                        && server.volatile().commit_index >= prev.index.min(*commit)
                };
                let is_cut_off = self.network().is_cut(envelope.from, envelope.to);
                entries.is_empty() && (is_cut_off || receiver.is_none_or(is_up_to_date))
            }
            Message::AppendEntriesReply(AppendEntriesReply {
                accepted: true, match_index, ..
            }) => receiver.and_then(|server| server.role().as_leader()).is_none_or(|leader| {
                let progress = leader.progress.get(envelope.from.slot());
                progress.is_none_or(|progress| progress.match_index >= *match_index)
            }),
            _ => false,
        }
    }
}
