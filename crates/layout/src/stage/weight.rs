//! Weighs a message by what its delivery would change.

use cluster::{Cluster, Envelope, Fate, Node};
use diagnosis::{ahead_of, is_idle, is_routine};
use raft::{Message, Reason, ServerSet, is_up_to_date};

/// The importance of a message, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Weight {
    /// It cannot change anything (see [`is_routine`]), so it recedes.
    Routine,
    /// It is part of what is happening, but it is waiting or another message matters more.
    Secondary,
    /// It is a heartbeat or its reply while nothing else happens (see [`is_idle`]).
    Idle,
    /// It decides something.
    Decisive,
}

/// Weighs each message in flight, oldest first. The weights do not give away how the `undisclosed`
/// servers will respond.
#[must_use]
pub fn weights(cluster: &Cluster, undisclosed: ServerSet) -> Vec<Weight> {
    let is_idle = undisclosed.is_empty() && is_idle(cluster);
    let weigh = |envelope: &Envelope| {
        let is_heartbeat_or_reply =
            matches!(envelope.message, Message::AppendEntries(_) | Message::AppendEntriesReply(_));
        if undisclosed.contains(envelope.to) {
            Weight::at_face_value(cluster, envelope)
        } else if is_idle
            && is_heartbeat_or_reply
            && !cannot_arrive(cluster, envelope)
            && !cluster.is_blocked(envelope)
        {
            Weight::Idle
        } else {
            Weight::of(cluster, envelope)
        }
    };
    cluster.network().envelopes().iter().map(|envelope| weigh(envelope)).collect()
}

fn cannot_arrive(cluster: &Cluster, envelope: &Envelope) -> bool {
    envelope.fate == Fate::LostToPartition || cluster.node(envelope.to).is_none_or(Node::is_crashed)
}

impl Weight {
    /// Weighs a message without predicting how its receiver will respond.
    fn at_face_value(cluster: &Cluster, envelope: &Envelope) -> Self {
        if cannot_arrive(cluster, envelope) || cluster.is_routine(envelope) {
            Self::Routine
        } else if cluster.is_blocked(envelope) {
            Self::Secondary
        } else {
            Self::Decisive
        }
    }

    /// Weighs a message, assuming that all messages arrive in their scheduled order.
    fn of(cluster: &Cluster, envelope: &Envelope) -> Self {
        if is_routine(cluster, envelope) {
            Self::Routine
        } else if cluster.is_blocked(envelope) || is_outranked(cluster, envelope) {
            Self::Secondary
        } else {
            Self::Decisive
        }
    }
}

/// Returns whether a message is a heartbeat beside new entries, or concerns a vote that goes to
/// another candidate (§5.2).
fn is_outranked(cluster: &Cluster, envelope: &Envelope) -> bool {
    let Some(receiver) = cluster.node(envelope.to).map(Node::persistent) else { return false };
    match &envelope.message {
        Message::AppendEntries(request) if request.entries.is_empty() => {
            cluster.network().envelopes().iter().any(|other| {
                matches!(&other.message, Message::AppendEntries(write) if !write.entries.is_empty())
                    && (other.from, other.to) == (envelope.from, envelope.to)
            })
        }
        Message::RequestVote(request) => {
            let takes_vote = |other: &Envelope| match other.message {
                Message::RequestVote(rival) => {
                    rival.term >= request.term && is_up_to_date(rival.last, receiver.log.last())
                }
                _ => false,
            };
            let has_voted = receiver.current_term == request.term && receiver.voted_for.is_some();
            has_voted || ahead_of(cluster, envelope).any(takes_vote)
        }
        _ => matches!(envelope.reason.as_deref(), Some(Reason::AlreadyVoted(_))),
    }
}
