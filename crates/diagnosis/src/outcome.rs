//! Classifies what came of a step, so that steps can be ranked and equal ones can share a sentence.

use std::mem::discriminant;
use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{DiskEvent, Envelope, Event, EventKind, Loss, NetworkEvent, Origin, ServerEvent};
use raft::{Effect, EntryId, Index, Message, Reason, Rule, ServerId, ServerSet};

use crate::turning_point::server_events;

/// What came of one step, or of several steps that differ only in their receivers or only in their
/// senders.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome {
    /// What happened.
    pub kind: OutcomeKind,
    /// The step, or the last of the steps.
    pub step: Rc<RecordedStep>,
    /// The receivers of the messages.
    pub receivers: ServerSet,
    /// The senders of the messages.
    pub senders: ServerSet,
    /// The number of steps.
    pub steps: usize,
}

/// The kinds of [`Outcome`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutcomeKind {
    /// The message did not arrive.
    Lost(Loss),
    /// A step that changed nothing, and that no other kind covers.
    Routine,
    /// A leader received the reply to a heartbeat.
    Acknowledged,
    /// A follower received a heartbeat.
    Heard,
    /// A server ignored a reply that came too late.
    Late(Reason),
    /// A follower heard from a new leader.
    Followed,
    /// A follower confirmed its leader for a read (§8).
    Confirmed,
    /// A leader learned that a follower stores its log up to this index.
    Replicated(Index),
    /// A follower advanced its `commitIndex` from the first index to the second.
    LearnedCommit(Index, Index),
    /// A candidate received a denial. A forged denial has no reason.
    Denied(Option<Reason>),
    /// A server rejected or ignored a request.
    Rejected(Reason),
    /// A leader lowered a follower's `nextIndex` after a rejection (§5.3).
    BackedUp,
    /// A candidate received a vote or a pre-vote.
    Counted,
    /// A server granted its vote or a pre-vote.
    Voted,
    /// A follower appended the entries from this index up to this entry.
    Appended(Index, EntryId),
    /// A server did not apply a retried command again (§8). The index is that of the duplicate, if
    /// it got into the log.
    SkippedDuplicate(Option<Index>),
    /// A leader delayed a read until it has committed an entry of its own term (§8).
    ReadDelayed,
    /// Any other change.
    Other,
}

impl OutcomeKind {
    /// Classifies one step.
    #[must_use]
    pub fn of(step: &RecordedStep) -> Self {
        if let Some(EventKind::Network(NetworkEvent::Lost(_, loss))) =
            step.events.first().map(|it| &it.kind)
        {
            return Self::Lost(*loss);
        }
        let envelope = message_of(step);
        let kinds = server_events(step).filter_map(|(_, it)| Self::of_event(it, envelope));
        let main = kinds.reduce(|main, next| match (main, next) {
            (Self::Appended(first, _), Self::Appended(_, last)) => Self::Appended(first, last),
            _ if (next.is_rejection(), next.weight()) > (main.is_rejection(), main.weight()) => {
                next
            }
            _ => main,
        });
        main.unwrap_or_else(|| match envelope.map(|it| &it.message) {
            _ if !is_uneventful(&step.events) => Self::Other,
            Some(Message::PreVote(_)) => Self::Voted,
            Some(Message::AppendEntries(request)) if request.entries.is_empty() => Self::Heard,
            Some(Message::AppendEntriesReply(reply)) if reply.accepted => Self::Acknowledged,
            Some(Message::ReadIndex(request)) if !request.follower => Self::Confirmed,
            _ => Self::Routine,
        })
    }

    fn of_event(event: &raft::StepEvent, envelope: Option<&Envelope>) -> Option<Self> {
        Some(match event.effect {
            Effect::SkippedDuplicate { id, .. } => Self::SkippedDuplicate(Some(id.index)),
            Effect::AnsweredFromSession { .. } => Self::SkippedDuplicate(None),
            Effect::ReadAccepted { index: None, .. } => Self::ReadDelayed,
            _ if envelope.is_none() => return None,
            Effect::Ignored { kind, reason, .. } if kind.is_reply() => Self::Late(reason),
            Effect::Rejected { reason, .. } | Effect::Ignored { reason, .. } => {
                Self::Rejected(reason)
            }
            Effect::RejectionCounted { .. } => Self::Denied(envelope?.reason.as_deref().copied()),
            Effect::Voted { .. } if event.rule == Rule::GrantVote => Self::Voted,
            Effect::VoteCounted { .. } => Self::Counted,
            Effect::Appended { id, .. } if event.rule == Rule::AppendEntries => {
                Self::Appended(id.index, id)
            }
            Effect::CommitAdvanced { from, to } if event.rule == Rule::FollowCommitIndex => {
                Self::LearnedCommit(from, to)
            }
            Effect::Progressed { .. } if event.rule == Rule::BackUp => Self::BackedUp,
            Effect::Progressed { match_index, .. } => Self::Replicated(match_index),
            Effect::FoundLeader { .. } => Self::Followed,
            Effect::SteppedDown { .. }
            | Effect::BecameCandidate { .. }
            | Effect::MembersChanged { .. }
            | Effect::ChunkStored { .. }
            | Effect::SnapshotInstalled { .. }
            | Effect::ReadReady { .. }
            | Effect::ReadFromApplied { .. } => Self::Other,
            _ => return None,
        })
    }

    /// Returns whether Raft said no.
    #[must_use]
    pub fn is_rejection(self) -> bool {
        matches!(
            self,
            Self::Denied(_)
                | Self::Rejected(_)
                | Self::BackedUp
                | Self::SkippedDuplicate(_)
                | Self::ReadDelayed
        )
    }

    /// Returns whether Raft said no for a reason that the audience cannot guess. A server that has
    /// voted denies the other candidates, and the sender of a stale request is about to step down
    /// with an explanation of its own.
    pub(crate) fn needs_explaining(self) -> bool {
        match self {
            Self::Rejected(reason) | Self::Denied(Some(reason)) => {
                !matches!(reason, Reason::AlreadyVoted(_) | Reason::StaleTerm { .. })
            }
            other => matches!(other, Self::SkippedDuplicate(_) | Self::ReadDelayed),
        }
    }

    /// Returns the rank of this kind. The highest one in a batch is narrated.
    pub(crate) fn weight(self) -> u8 {
        match self {
            Self::Lost(_) => 0,
            Self::Routine | Self::Acknowledged | Self::Heard => 1,
            Self::Late(_) => 2,
            Self::Followed | Self::Confirmed | Self::Replicated(_) => 3,
            Self::Denied(_) | Self::BackedUp => 4,
            Self::Rejected(_) | Self::SkippedDuplicate(_) | Self::ReadDelayed => 5,
            Self::LearnedCommit(..) | Self::Counted => 6,
            Self::Other => 7,
            Self::Voted | Self::Appended(..) => 8,
        }
    }
}

impl Outcome {
    /// Classifies one step.
    pub(crate) fn of(step: &Rc<RecordedStep>) -> Self {
        let envelope = message_of(step);
        Self {
            kind: OutcomeKind::of(step),
            step: step.clone(),
            receivers: envelope.iter().map(|it| it.to).collect(),
            senders: envelope.iter().map(|it| it.from).collect(),
            steps: 1,
        }
    }

    /// Classifies consecutive steps. A server's appends count as one, and equal outcomes are merged.
    pub(crate) fn of_batch(steps: &[Rc<RecordedStep>]) -> Vec<Self> {
        let mut singles: Vec<Self> = Vec::new();
        for step in steps {
            let mut outcome = Self::of(step);
            singles.retain(|earlier| !outcome.continue_append(earlier));
            singles.push(outcome);
        }
        let mut merged: Vec<Self> = Vec::new();
        for outcome in singles {
            if !merged.iter_mut().any(|earlier| earlier.absorb(&outcome)) {
                merged.push(outcome);
            }
        }
        merged
    }

    /// Returns whether this is a RequestVote that is denied because of the candidate's log, or the
    /// reply to one.
    pub(crate) fn denies_vote_for_log(&self) -> bool {
        use OutcomeKind::{Denied, Rejected};
        let message = message_of(&self.step).map(|envelope| &envelope.message);
        matches!(message, Some(Message::RequestVote(_) | Message::RequestVoteReply(_)))
            && matches!(
                self.kind,
                Rejected(Reason::LogBehind { .. }) | Denied(Some(Reason::LogBehind { .. }))
            )
    }

    /// Extends an append to the entries that its server appended just before them in an earlier step.
    /// Returns whether it did.
    fn continue_append(&mut self, earlier: &Self) -> bool {
        let is_same_link = (self.senders, self.receivers) == (earlier.senders, earlier.receivers);
        match (earlier.kind, &mut self.kind) {
            (OutcomeKind::Appended(start, end), OutcomeKind::Appended(first, _))
                if is_same_link && end.index + 1 == *first =>
            {
                *first = start;
                true
            }
            _ => false,
        }
    }

    /// Extends this outcome with that of a later step, if one sentence is true of both. Returns
    /// whether it did.
    pub(crate) fn absorb(&mut self, later: &Self) -> bool {
        let is_alike = self.is_like(later);
        if is_alike {
            *self = Self {
                receivers: self.receivers.union(later.receivers),
                senders: self.senders.union(later.senders),
                steps: self.steps + later.steps,
                ..later.clone()
            };
        }
        is_alike
    }

    fn is_like(&self, other: &Self) -> bool {
        use OutcomeKind::{BackedUp, Denied, Late, Lost, Other, ReadDelayed, Rejected, Routine};
        let Some((a, b)) = message_of(&self.step).zip(message_of(&other.step)) else {
            return false;
        };
        let round = |it: &Envelope| {
            let kind = it.message.kind();
            let caller = if kind.is_reply() { it.to } else { it.from };
            (kind, caller, it.message.term(), discriminant(&it.origin))
        };
        match (self.kind, other.kind) {
            (Lost(one), Lost(other)) => one == other,
            (Routine | Late(_) | BackedUp | ReadDelayed | Other, _) => false,
            _ if round(a) != round(b) => false,
            (Rejected(one), Rejected(other)) => is_same_reason((a.to, one), (b.to, other)),
            (Denied(Some(one)), Denied(Some(other))) => {
                is_same_reason((a.from, one), (b.from, other))
            }
            (one, other) => one == other,
        }
    }
}

/// Returns whether the reasons of two servers can be worded as one.
fn is_same_reason((a, one): (ServerId, Reason), (b, other): (ServerId, Reason)) -> bool {
    use Reason::{AlreadyVoted, LeaderAlive, LogBehind, PrevEntryMissing};
    match (one, other) {
        (LogBehind { .. }, LogBehind { .. }) => true,
        (PrevEntryMissing { prev, .. }, PrevEntryMissing { prev: same, .. }) => prev == same,
        (AlreadyVoted(x), AlreadyVoted(y)) | (LeaderAlive(x), LeaderAlive(y)) => {
            (x != a).then_some(x) == (y != b).then_some(y)
        }
        (Reason::StaleTerm { .. } | Reason::PrevEntryConflicts { .. }, _) => one == other,
        _ => false,
    }
}

/// Returns the message that a step delivered or lost.
#[must_use]
pub fn message_of(step: &RecordedStep) -> Option<&Envelope> {
    match &step.events.first()?.kind {
        EventKind::Network(NetworkEvent::Delivered(it) | NetworkEvent::Lost(it, _)) => Some(it),
        _ => None,
    }
}

/// Returns whether these events leave every server's role, term, vote and log as they are, and
/// reject nothing.
#[must_use]
pub fn is_uneventful(events: &[Event]) -> bool {
    events.iter().all(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(_, effect)) => match effect.effect {
            Effect::Progressed { .. } => effect.rule != Rule::BackUp,
            Effect::TimerStarted { .. }
            | Effect::FoundLeader { .. }
            | Effect::RejectionCounted { .. }
            | Effect::Ignored { .. } => true,
            _ => false,
        },
        EventKind::Server(ServerEvent::Disk(_, disk_event)) => {
            matches!(disk_event, DiskEvent::WriteStarted { .. } | DiskEvent::Wrote(_))
        }
        EventKind::Server(ServerEvent::TimedOut(..)) => true,
        EventKind::Network(NetworkEvent::Lost(_, loss)) => *loss != Loss::Dropped,
        EventKind::Network(NetworkEvent::Sent(envelope)) => envelope.origin != Origin::Forged,
        EventKind::Network(_) => true,
        EventKind::Client(_) | EventKind::Operator(_) | EventKind::Violated(_) => false,
    })
}
