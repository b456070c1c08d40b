//! Classifies [`RecordedStep`]s by importance, so that the narration can favor the important ones.

use cluster::history::RecordedStep;
use cluster::{Event, EventKind, Loss, NetworkEvent, OperatorEvent};

/// A kind of step that the audience must not miss. The variants are in increasing order of
/// importance, and if several apply to a step, we use the most important one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Milestone {
    /// A server started an election or a pre-vote.
    Timeout,
    /// A candidate lost its election.
    Defeated,
    /// A leader committed an entry.
    Committed,
    /// A membership change took effect or was completed.
    Reconfigured,
    /// An entry is stored on a majority, but the leader did not commit it because the entry is from
    /// an earlier term.
    CommitHeldBack,
    /// A leader stepped down.
    Deposed,
    /// A server became the leader.
    Elected,
    /// A follower deleted conflicting entries.
    Overwritten,
    /// The user intervened in a way that no other variant covers, such as by restarting a server or
    /// dropping a message.
    Intervention,
    /// An election became a split vote: no candidate can reach a majority anymore.
    SplitVote,
    /// The network was partitioned.
    Partition,
    /// The network was healed.
    Healed,
    /// The current leader crashed.
    LeaderDown,
    /// A safety property was violated.
    Violation,
}

impl Milestone {
    /// Returns the milestone of a step in which the user intervened, or `None` for any other step.
    pub(crate) fn of_intervention(step: &RecordedStep) -> Option<Self> {
        // A wipe restarts the server at once.
        let is_down = |id| {
            !step
                .events
                .iter()
                .any(|event| event.kind == EventKind::Operator(OperatorEvent::Restarted(id)))
        };
        let of_event = |event: &Event| {
            Some(match &event.kind {
                EventKind::Operator(OperatorEvent::Crashed(id))
                    if step.before.leader() == Some(*id) && is_down(*id) =>
                {
                    Self::LeaderDown
                }
                EventKind::Operator(OperatorEvent::Split(_)) => Self::Partition,
                EventKind::Operator(OperatorEvent::Healed) => Self::Healed,
                // The simulator reports this by itself, when the next election starts.
                EventKind::Operator(OperatorEvent::VoteSplit(_)) => return None,
                EventKind::Operator(_)
                | EventKind::Network(NetworkEvent::Lost(_, Loss::Dropped)) => Self::Intervention,
                _ => return None,
            })
        };
        step.events.iter().filter_map(of_event).max()
    }

    /// Returns a short identifier for the milestone, such as `split-vote`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Timeout => "timeout",
            Self::Defeated => "defeated",
            Self::Committed => "committed",
            Self::Reconfigured => "reconfigured",
            Self::CommitHeldBack => "commit-held-back",
            Self::Deposed => "deposed",
            Self::Elected => "elected",
            Self::Overwritten => "overwritten",
            Self::Intervention => "intervention",
            Self::SplitVote => "split-vote",
            Self::Partition => "partition",
            Self::Healed => "healed",
            Self::LeaderDown => "leader-down",
            Self::Violation => "violation",
        }
    }
}
