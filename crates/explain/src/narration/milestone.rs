//! Classifies simulation steps ([`Moment`]s) by importance, so that the narration can favor the
//! important ones and skip routine traffic.

use cluster::history::Moment;
use cluster::{
    Cluster, DiskNews, Event, EventKind, Loss, NetworkEvent, Node, OperatorEvent, ServerEvent,
};
use raft::{Effect, Rule};

use super::situation::split_vote;

/// A kind of step that the audience must not miss. The variants are in increasing order of
/// importance, and if several apply to a step, we use the most important one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Milestone {
    /// A server started an election or a pre-vote.
    Timeout,
    /// A leader committed an entry.
    Committed,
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
    /// Returns a step's milestone, if it has one. `after` is the cluster's state just after the
    /// step.
    #[must_use]
    pub fn of(moment: &Moment, after: &Cluster) -> Option<Self> {
        if is_routine(&moment.events) {
            return None;
        }
        let becomes_split = split_vote(after)
            .is_some_and(|now| split_vote(&moment.before).is_none_or(|old| old.term != now.term));
        let from_events =
            moment.events.iter().filter_map(|it| Self::from_event(&moment.before, it));
        from_events.chain(becomes_split.then_some(Self::SplitVote)).max()
    }

    fn from_event(before: &Cluster, event: &Event) -> Option<Self> {
        Some(match &event.kind {
            EventKind::Violated(_) => Self::Violation,
            EventKind::Operator(OperatorEvent::Crashed(id)) if before.leader() == Some(*id) => {
                Self::LeaderDown
            }
            EventKind::Operator(OperatorEvent::Split(_)) => Self::Partition,
            EventKind::Operator(OperatorEvent::Healed) => Self::Healed,
            // The simulator reports a split vote only once the next election has started, which is
            // too late. `Milestone::of` detects it from the cluster's state instead.
            EventKind::Operator(OperatorEvent::VoteSplit(_)) => return None,
            EventKind::Operator(_) | EventKind::Network(NetworkEvent::Lost(_, Loss::Dropped)) => {
                Self::Intervention
            }
            EventKind::Server(ServerEvent::Acted(id, acted)) => match acted.effect {
                Effect::BecameCandidate { .. } | Effect::BecamePreCandidate { .. } => Self::Timeout,
                Effect::BecameLeader { .. } => Self::Elected,
                Effect::Truncated { .. } => Self::Overwritten,
                Effect::CommitHeldBack { .. } => Self::CommitHeldBack,
                Effect::CommitAdvanced { .. } if acted.rule == Rule::AdvanceCommitIndex => {
                    Self::Committed
                }
                Effect::SteppedDown { .. } if before.node(*id).is_some_and(Node::is_leader) => {
                    Self::Deposed
                }
                _ => return None,
            },
            _ => return None,
        })
    }

    /// Returns a short identifier for the milestone, such as `split-vote`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Timeout => "timeout",
            Self::Committed => "committed",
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

/// Returns whether a step is routine: a heartbeat, an acknowledgment, a retry, a late reply or a
/// message that the network lost.
#[must_use]
pub fn is_routine(events: &[Event]) -> bool {
    events.iter().all(|event| match &event.kind {
        EventKind::Server(ServerEvent::Acted(_, acted)) => match acted.effect {
            Effect::Progressed { .. } => acted.rule != Rule::BackUp,
            Effect::TimerStarted { .. }
            | Effect::FoundLeader { .. }
            | Effect::RefusalCounted { .. }
            | Effect::Ignored { .. } => true,
            _ => false,
        },
        EventKind::Server(ServerEvent::Disk(_, disk_event)) => {
            matches!(disk_event, DiskNews::Writes { .. } | DiskNews::Wrote(_))
        }
        EventKind::Server(ServerEvent::TimedOut(..)) => true,
        EventKind::Network(NetworkEvent::Lost(_, loss)) => *loss != Loss::Dropped,
        EventKind::Network(NetworkEvent::Sent(envelope)) => {
            envelope.origin != cluster::Origin::Forged
        }
        EventKind::Network(_) => true,
        EventKind::Client(_) | EventKind::Operator(_) | EventKind::Violated(_) => false,
    })
}
