//! Weighs a message by what its delivery would change.

use std::rc::Rc;

use cluster::{Cluster, Envelope, Fate, Mode, Node, Origin};
use raft::{BreakableRule, Message, Reason, RequestVote, ServerId, is_up_to_date};

/// The importance of a message, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Weight {
    /// It comes too late to change anything, like a request for a vote that is already cast.
    Futile,
    /// It brings no news, like a heartbeat or a repetition, or it will not arrive.
    Routine,
    /// It could decide something, but it is waiting or another message will arrive first.
    Secondary,
    /// It decides something.
    Decisive,
}

impl Weight {
    /// Weighs a message without predicting how its receiver will respond.
    pub(super) fn at_face_value(cluster: &Cluster, envelope: &Envelope) -> Self {
        let is_lost = envelope.fate == Fate::LostAtWall
            || cluster.node(envelope.to).is_none_or(Node::is_crashed);
        if cluster.is_held_back(envelope) {
            Self::Futile
        } else if is_lost || cluster.is_routine(envelope) {
            Self::Routine
        } else if cluster.is_blocked(envelope) {
            Self::Secondary
        } else {
            Self::Decisive
        }
    }

    /// Weighs a message, assuming that all messages arrive in their scheduled order.
    pub(super) fn of(cluster: &Cluster, envelope: &Envelope) -> Self {
        let face_value = Self::at_face_value(cluster, envelope);
        let follows_raft = !cluster.about_to_deviate().contains(envelope.to);
        match cluster.node(envelope.to) {
            Some(receiver) if follows_raft && face_value > Self::Routine => face_value
                .min(novelty(cluster, envelope))
                .min(predicted(cluster, envelope, receiver)),
            _ => face_value,
        }
    }
}

/// Returns a message's place in the order of delivery.
pub(super) fn arrival_order(cluster: &Cluster, envelope: &Envelope) -> (u64, u64) {
    let due = if cluster.mode() == Mode::Hold { 0 } else { envelope.arrives_at };
    (due, envelope.id.0)
}

/// Weighs a message by whether an identical one arrives first. A duplicate keeps some weight,
/// because it is a fault that the user wants to watch.
fn novelty(cluster: &Cluster, envelope: &Envelope) -> Weight {
    let is_same =
        |other: &Envelope| other.from == envelope.from && other.message == envelope.message;
    match envelope.origin {
        _ if !ahead_of(cluster, envelope).any(is_same) => Weight::Decisive,
        Origin::Sent(_) => Weight::Routine,
        Origin::CopyOf(_) | Origin::Forged => Weight::Secondary,
    }
}

/// Weighs a message by the state of its receiver.
fn predicted(cluster: &Cluster, envelope: &Envelope, receiver: &Node) -> Weight {
    let message = &envelope.message;
    let (term, current_term) = (message.term(), receiver.persistent().current_term);
    let is_reply = message.kind().is_reply();
    match message {
        // The term of a pre-vote is only a proposal.
        Message::PreVote(_) | Message::PreVoteReply(_) => Weight::Decisive,
        _ if term < current_term => stale(cluster, envelope),
        Message::RequestVote(request) => vote_request(cluster, envelope, request, receiver),
        _ if is_reply && term > current_term => {
            let is_first = !ahead_of(cluster, envelope).any(|other| other.message.term() >= term);
            if is_first { Weight::Decisive } else { Weight::Routine }
        }
        Message::RequestVoteReply(_) => {
            let came_late = matches!(
                envelope.reason.as_deref(),
                Some(Reason::AlreadyVoted(_) | Reason::StaleTerm { .. })
            );
            let has_given_up = !receiver.is_candidate() && !receiver.is_leader();
            if came_late || has_given_up { Weight::Futile } else { Weight::Decisive }
        }
        Message::AppendEntriesReply(_) if !receiver.is_leader() => Weight::Futile,
        _ => Weight::Decisive,
    }
}

/// Weighs a message from an earlier term than its receiver's. Only its rejection can matter, by
/// telling the sender about the new term (§5.1).
fn stale(cluster: &Cluster, envelope: &Envelope) -> Weight {
    let message = &envelope.message;
    let sender_term = cluster.node(envelope.from).map(|node| node.persistent().current_term);
    let informs_sender = |other: &Rc<Envelope>| {
        (other.to, other.fate) == (envelope.from, Fate::Arrives)
            && other.message.term() > message.term()
    };
    match message {
        _ if message.kind().is_reply() || sender_term > Some(message.term()) => Weight::Futile,
        Message::AppendEntries(request) if request.entries.is_empty() => Weight::Routine,
        _ if cluster.network().envelopes().iter().any(informs_sender) => Weight::Routine,
        _ => Weight::Decisive,
    }
}

/// Weighs a request for a vote, which goes to the first candidate that deserves it (§5.2).
fn vote_request(
    cluster: &Cluster,
    envelope: &Envelope,
    request: &RequestVote,
    voter: &Node,
) -> Weight {
    if cluster.settings().raft.broken.contains(BreakableRule::VoteOnce) {
        return Weight::Decisive;
    }
    let state = voter.persistent();
    let takes_vote = |other: &Envelope| match other.message {
        Message::RequestVote(rival) if other.from != envelope.from => {
            rival.term >= request.term && is_up_to_date(rival.last, state.log.last())
        }
        _ => false,
    };
    let vote: Option<ServerId> = state.voted_for.filter(|_| state.current_term == request.term);
    match vote {
        Some(candidate) if candidate != envelope.from => Weight::Futile,
        Some(_) => Weight::Secondary,
        None if ahead_of(cluster, envelope).any(takes_vote) => Weight::Secondary,
        None => Weight::Decisive,
    }
}

/// Iterates over the messages that reach the same receiver earlier.
fn ahead_of<'a>(
    cluster: &'a Cluster,
    envelope: &'a Envelope,
) -> impl Iterator<Item = &'a Envelope> {
    let all = cluster.network().envelopes().iter().map(|other| &**other);
    all.filter(move |other| {
        other.to == envelope.to
            && other.fate != Fate::LostAtWall
            && arrival_order(cluster, other) < arrival_order(cluster, envelope)
            && !cluster.is_held_back(other)
    })
}
