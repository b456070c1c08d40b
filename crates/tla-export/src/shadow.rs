//! Keeps a shadow copy of a server's state, rebuilt from the effects that the server reports (such
//! as "voted" or "appended"). The tracer needs this copy because `raft.tla` splits one simulator
//! step into several actions, and the trace reports the state after each of them.

use raft::{AppendEntriesReply, Effect, Index, MAX_SERVERS, Message, Payload, Reason};

use super::record::{TracedEnvelope, TracedRole, TracedState};

/// The part of a server's state that `raft.tla` models.
#[derive(Clone, Default, Debug)]
pub(super) struct Shadow {
    state: TracedState,
    /// The progress of each follower, indexed by [`slot`](raft::ServerId::slot). It is meaningful
    /// only while this server is the leader.
    progress: [TracedProgress; MAX_SERVERS],
}

#[derive(Clone, Copy, Default, Debug)]
struct TracedProgress {
    next_index: Index,
    match_index: Index,
}

impl Shadow {
    pub(super) fn state(&self) -> &TracedState {
        &self.state
    }

    pub(super) fn is_leader(&self) -> bool {
        self.state.role == TracedRole::Leader
    }

    /// Applies an effect. Returns `None` if `raft.tla` has no equivalent.
    pub(super) fn apply(&mut self, effect: &Effect) -> Option<()> {
        match *effect {
            Effect::TermAdvanced { to, .. } => {
                self.state.term = to;
                self.state.voted_for = None;
            }
            Effect::Voted { candidate } => self.state.voted_for = Some(candidate),
            Effect::BecameCandidate { .. } => self.state.role = TracedRole::Candidate,
            Effect::BecameLeader { .. } => self.become_leader(),
            Effect::SteppedDown { .. } => self.state.role = TracedRole::Follower,
            Effect::Appended { id, payload: Payload::Value(_) } => self.state.log.push(id.term),
            Effect::Truncated { first, .. } => {
                self.state.log.truncate(first.index as usize - 1);
            }
            Effect::CommitAdvanced { to, .. } => self.state.commit_index = to,
            Effect::Progressed { follower, next_index, match_index } => {
                self.progress[follower.slot()] = TracedProgress { next_index, match_index };
            }
            // Rejecting or ignoring a message changes no state, and its delivery is already traced.
            Effect::Rejected { .. }
            | Effect::Ignored {
                reason:
                    Reason::StaleTerm { .. }
                    | Reason::StaleRequest
                    | Reason::NotCandidate
                    | Reason::NotLeader
                    | Reason::AlreadyMatched(_)
                    | Reason::AlreadyBackedUp(_)
                    | Reason::LeaderAlive(_),
                ..
            } => {}
            // `raft.tla` either does not model these or treats them as part of handling a message.
            Effect::FoundLeader { .. }
            | Effect::VoteCounted { .. }
            | Effect::RejectionCounted { .. }
            | Effect::TimerStarted { .. }
            | Effect::CommitHeldBack { .. }
            | Effect::Applied { .. }
            | Effect::Redirected { .. } => {}
            _ => return None,
        }
        Some(())
    }

    fn become_leader(&mut self) {
        let next_index = self.state.log.len() as Index + 1;
        self.state.role = TracedRole::Leader;
        self.progress = [TracedProgress { next_index, match_index: 0 }; MAX_SERVERS];
    }

    /// Restarts the server as a follower, keeping its persistent state.
    pub(super) fn restart(&mut self) {
        self.state.role = TracedRole::Follower;
        self.state.commit_index = 0;
    }

    /// Returns whether the message is a stale reply. The simulator ignores such a reply, but in
    /// `raft.tla` it would move `nextIndex` or `matchIndex` back.
    pub(super) fn is_stale_reply(&self, envelope: &TracedEnvelope) -> bool {
        let Message::AppendEntriesReply(AppendEntriesReply { term, accepted, match_index, .. }) =
            envelope.message
        else {
            return false;
        };
        let progress = self.progress[envelope.from.slot()];
        let is_stale = if accepted {
            match_index < progress.match_index
        } else {
            // In a rejection, `match_index` is the rejected index, which should be `nextIndex` − 1.
            // A rejection caused by a stale term carries no index.
            let is_other_index = match_index + 1 != progress.next_index;
            1 < progress.next_index
                && (progress.next_index <= progress.match_index + 1 || is_other_index)
        };
        self.is_leader() && term == self.state.term && is_stale
    }
}
