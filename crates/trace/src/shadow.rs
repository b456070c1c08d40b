//! Reconstructs a server's state from its effects.

use raft::{AppendEntriesReply, Effect, Index, MAX_SERVERS, Message, Payload, Reason};

use super::record::{TracedEnvelope, TracedRole, TracedState};

/// The part of a server's state that `raft.tla` models.
#[derive(Clone, Default, Debug)]
pub(super) struct Shadow {
    state: TracedState,
    /// The progress of its followers while it leads, by [`slot`](raft::ServerId::slot).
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
    pub(super) fn follow(&mut self, effect: &Effect) -> Option<()> {
        match *effect {
            Effect::TermAdvanced { to, .. } => {
                self.state.term = to;
                self.state.voted_for = None;
            }
            Effect::Voted { candidate } => self.state.voted_for = Some(candidate),
            Effect::BecameCandidate { .. } => self.state.role = TracedRole::Candidate,
            Effect::BecameLeader { .. } => self.lead(),
            Effect::SteppedDown { .. } => self.state.role = TracedRole::Follower,
            Effect::Appended { id, payload: Payload::Value(_) } => self.state.log.push(id.term),
            Effect::Truncated { first, .. } => {
                self.state.log.truncate(first.index as usize - 1);
            }
            Effect::CommitAdvanced { to, .. } => self.state.commit_index = to,
            Effect::Progressed { follower, next_index, match_index } => {
                self.progress[follower.slot()] = TracedProgress { next_index, match_index };
            }
            // The line of the received message already covers these.
            Effect::Refused { .. }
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
            // Not part of raft.tla, or part of the handling of a message.
            Effect::FoundLeader { .. }
            | Effect::VoteCounted { .. }
            | Effect::RefusalCounted { .. }
            | Effect::TimerStarted { .. }
            | Effect::CommitHeldBack { .. }
            | Effect::Applied { .. }
            | Effect::Redirected { .. } => {}
            _ => return None,
        }
        Some(())
    }

    fn lead(&mut self) {
        let next_index = self.state.log.len() as Index + 1;
        self.state.role = TracedRole::Leader;
        self.progress = [TracedProgress { next_index, match_index: 0 }; MAX_SERVERS];
    }

    /// Restarts the server as a follower; its persistent state stays.
    pub(super) fn restart(&mut self) {
        self.state.role = TracedRole::Follower;
        self.state.commit_index = 0;
    }

    /// Returns whether this is a stale reply, which the simulator ignores but which would move
    /// `nextIndex` or `matchIndex` back in `raft.tla`.
    pub(super) fn ignores(&self, envelope: &TracedEnvelope) -> bool {
        let Message::AppendEntriesReply(AppendEntriesReply { term, accepted, match_index, .. }) =
            envelope.message
        else {
            return false;
        };
        let held = self.progress[envelope.from.slot()];
        let late = if accepted {
            match_index < held.match_index
        } else {
            // A rejection caused by a stale term carries no index.
            let is_of_other_place = match_index + 1 != held.next_index;
            1 < held.next_index && (held.next_index <= held.match_index + 1 || is_of_other_place)
        };
        self.is_leader() && term == self.state.term && late
    }
}
