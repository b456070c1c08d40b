//! Decides which replies a leader may act on (§5.1).
//!
//! A reply carries its sender's current term, not the term of the request, so a reply to an old
//! request can look current. For example, S1 sends a request in term 2 and is then elected leader
//! of term 3. If S2 is already in term 3 when the request arrives, it rejects the request with a
//! reply that carries term 3.
//!
//! Such a rejection must not confirm a read, extend a lease, count toward the leader's quorum check
//! or move `nextIndex`. A reply normally echoes the request's index, snapshot ID or round number.
//! When a server rejects an old request, it sets that field to zero instead, so that the leader can
//! tell the difference. The field is never zero when a server rejects a current request or confirms
//! a current round.

use crate::event::Reason;
use crate::message::{AppendEntriesReply, InstallSnapshotReply, Message, ReadIndexReply};
use crate::server::Server;
use crate::types::ServerId;

impl Server {
    /// Returns the reason why a leader must ignore a reply, or `None` if the reply answers a
    /// request that the leader sent in its current term.
    #[inline]
    pub(crate) fn reason_to_ignore_reply(&self, from: ServerId, reply: &Message) -> Option<Reason> {
        let (theirs, ours) = (reply.term(), self.persistent.current_term);
        // A follower sends `ReadIndex` too, so its role is no reason to ignore the rejection.
        let is_rejected_read =
            matches!(reply, Message::ReadIndexReply(ReadIndexReply { round: 0, .. }));
        if theirs < ours {
            Some(Reason::StaleTerm { theirs, ours })
        } else if !self.is_leader() && !is_rejected_read {
            Some(Reason::NotLeader)
        } else if from == self.id && self.is_leader() {
            // A message that claims to come from the leader itself must be forged.
            Some(Reason::ReceiverIsLeader)
        } else {
            rejects_stale_request(reply).then_some(Reason::StaleRequest)
        }
    }
}

fn rejects_stale_request(reply: &Message) -> bool {
    match reply {
        Message::AppendEntriesReply(AppendEntriesReply {
            accepted: false, match_index: 0, ..
        })
        | Message::ReadIndexReply(ReadIndexReply { round: 0, .. }) => true,
        Message::InstallSnapshotReply(InstallSnapshotReply { last, .. }) => last.index == 0,
        _ => false,
    }
}
