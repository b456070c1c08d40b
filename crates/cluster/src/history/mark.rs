//! Marks: the notable events of a run, such as elections and crashes, which the timeline shows.

use raft::{Effect, Index, Micros, Rule, ServerId, ServerSet, Term, Timer};

use crate::event::{ClientEvent, NetworkEvent, OperatorEvent, ServerEvent};
use crate::{Cluster, Event, EventKind, Property};

/// A notable event on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The position just after the step that caused the mark.
    pub position: u64,
    /// The virtual time.
    pub at: Micros,
    /// The kind of event.
    pub kind: MarkKind,
}

/// The kind of event that a [`Mark`] represents.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkKind {
    /// A new term began: a server became the first to reach this term.
    Term(Term),
    /// A server started an election.
    Campaigned(ServerId, Term),
    /// A server became leader.
    Elected(ServerId, Term),
    /// A split vote was requested.
    SplittingVote(Term),
    /// A server crashed.
    Crashed(ServerId),
    /// A server restarted from its persistent state.
    Restarted(ServerId),
    /// A server was paused.
    Paused(ServerId),
    /// A server was resumed.
    Resumed(ServerId),
    /// The network was partitioned into this many groups.
    Split(usize),
    /// A link was cut in one direction.
    Cut(ServerId, ServerId),
    /// All partitions and cut links were healed.
    Healed,
    /// A link was healed in one direction.
    LinkHealed(ServerId, ServerId),
    /// A client sent a request to this server.
    Requested(ServerId),
    /// A leader committed everything up to this index.
    Committed(ServerId, Index),
    /// This server denied a vote or a pre-vote, or rejected entries.
    Rejected(ServerId),
    /// A leader was asked to change the membership.
    Members(ServerId),
    /// A leader was asked to transfer leadership.
    Transfer(ServerId, ServerId),
    /// The settings changed, or a rule was disabled or restored.
    Settings,
    /// A safety property was violated.
    Violated(Property),
}

/// Returns the marks that one step produces, and updates `highest`, the highest term so far.
/// `after` is the cluster just after the step.
pub(super) fn marks(
    position: u64,
    highest: &mut Term,
    after: &Cluster,
    events: &[Event],
) -> Vec<Mark> {
    let mut marks = Vec::new();
    for event in events {
        let mut mark = |kind| marks.push(Mark { position, at: event.at, kind });
        if let Some(term) = new_term(event, after).filter(|term| term > highest) {
            *highest = term;
            mark(MarkKind::Term(term));
        }
        mark_kind(event).into_iter().for_each(mark);
    }
    marks
}

/// Returns the highest `currentTerm` of any server.
pub(super) fn highest_term(cluster: &Cluster) -> Term {
    cluster.nodes().iter().map(|node| node.persistent().current_term).max().unwrap_or(0)
}

fn new_term(event: &Event, after: &Cluster) -> Option<Term> {
    match &event.kind {
        EventKind::Server(ServerEvent::Effect(_, effect)) => match effect.effect {
            Effect::TermAdvanced { to, .. } => Some(to),
            Effect::BecameCandidate { term } => Some(term),
            _ => None,
        },
        EventKind::Operator(OperatorEvent::Booted(server)) => {
            after.node(*server).map(|node| node.persistent().current_term)
        }
        _ => None,
    }
}

fn mark_kind(event: &Event) -> Option<MarkKind> {
    Some(match &event.kind {
        EventKind::Server(ServerEvent::Effect(server, effect)) => match effect.effect {
            Effect::BecameCandidate { term } => MarkKind::Campaigned(*server, term),
            Effect::BecameLeader { term, .. } => MarkKind::Elected(*server, term),
            Effect::CommitAdvanced { to, .. } if effect.rule == Rule::AdvanceCommitIndex => {
                MarkKind::Committed(*server, to)
            }
            Effect::Rejected { .. } => MarkKind::Rejected(*server),
            _ => return None,
        },
        EventKind::Operator(OperatorEvent::SplittingVote(term, _)) => {
            MarkKind::SplittingVote(*term)
        }
        EventKind::Operator(OperatorEvent::Crashed(server)) => MarkKind::Crashed(*server),
        EventKind::Operator(OperatorEvent::Restarted(server)) => MarkKind::Restarted(*server),
        EventKind::Operator(OperatorEvent::Paused(server)) => MarkKind::Paused(*server),
        EventKind::Operator(OperatorEvent::Resumed(server)) => MarkKind::Resumed(*server),
        EventKind::Operator(OperatorEvent::Split(sides)) => MarkKind::Split(sides.len()),
        EventKind::Operator(OperatorEvent::Cut(from, to)) => MarkKind::Cut(*from, *to),
        EventKind::Operator(OperatorEvent::Healed) => MarkKind::Healed,
        EventKind::Operator(OperatorEvent::LinkHealed(from, to)) => {
            MarkKind::LinkHealed(*from, *to)
        }
        EventKind::Client(ClientEvent::Requested(_, server, _)) => MarkKind::Requested(*server),
        EventKind::Operator(
            OperatorEvent::MembersRequested(server, _)
            | OperatorEvent::LearnerRequested(server, ..),
        ) => MarkKind::Members(*server),
        EventKind::Operator(OperatorEvent::TransferRequested(from, to)) => {
            MarkKind::Transfer(*from, *to)
        }
        EventKind::Operator(
            OperatorEvent::Set(_) | OperatorEvent::Broken(_) | OperatorEvent::Restored(_),
        ) => MarkKind::Settings,
        EventKind::Violated(violation) => MarkKind::Violated(violation.property()),
        _ => return None,
    })
}

/// Returns the server that stepped down or crashed in this event.
pub(super) fn stepped_down(event: &Event) -> Option<ServerId> {
    match &event.kind {
        EventKind::Server(ServerEvent::Effect(server, effect)) => {
            matches!(effect.effect, Effect::SteppedDown { .. }).then_some(*server)
        }
        EventKind::Operator(OperatorEvent::Crashed(server)) => Some(*server),
        _ => None,
    }
}

/// Returns whether the event is a leader's heartbeat timer firing.
pub(super) fn is_heartbeat(event: &Event) -> bool {
    matches!(event.kind, EventKind::Server(ServerEvent::TimedOut(_, Timer::Heartbeat)))
}

/// Returns the servers involved in an event, for example the receiver of a delivered or lost
/// message, or the server that acted.
#[must_use]
pub fn servers_involved(event: &Event) -> ServerSet {
    let servers: &[ServerId] = match &event.kind {
        EventKind::Network(NetworkEvent::Delivered(envelope) | NetworkEvent::Lost(envelope, _)) => {
            &[envelope.to]
        }
        EventKind::Network(NetworkEvent::Sent(envelope)) => &[envelope.from],
        EventKind::Server(
            ServerEvent::TimedOut(server, _)
            | ServerEvent::Effect(server, _)
            | ServerEvent::Disk(server, _),
        )
        | EventKind::Network(NetworkEvent::Overflow(server, _))
        | EventKind::Operator(
            OperatorEvent::Crashed(server)
            | OperatorEvent::Restarted(server)
            | OperatorEvent::Paused(server)
            | OperatorEvent::Resumed(server)
            | OperatorEvent::Booted(server)
            | OperatorEvent::TimerSet(server, _)
            | OperatorEvent::Joined(server)
            | OperatorEvent::MembersRequested(server, _)
            | OperatorEvent::LearnerRequested(server, ..)
            | OperatorEvent::SnapshotRequested(server)
            | OperatorEvent::Wiped(server)
            | OperatorEvent::Deviates(server, _)
            | OperatorEvent::DiskSet(server, _)
            | OperatorEvent::WriteWillFail(server),
        )
        | EventKind::Client(
            ClientEvent::Requested(_, server, _)
            | ClientEvent::Redirected(_, server, _, _)
            | ClientEvent::NoLeaderKnown(_, server, _)
            | ClientEvent::Transferring(_, server, _)
            | ClientEvent::Answered(_, server, _)
            | ClientEvent::Unanswered(_, server, _)
            | ClientEvent::Retried(_, server, _, _)
            | ClientEvent::Read(_, server, _),
        ) => &[*server],
        EventKind::Operator(
            OperatorEvent::TransferRequested(from, to)
            | OperatorEvent::Cut(from, to)
            | OperatorEvent::LinkHealed(from, to),
        ) => &[*from, *to],
        EventKind::Operator(OperatorEvent::SplittingVote(_, candidates)) => return *candidates,
        EventKind::Network(NetworkEvent::Duplicated(..))
        | EventKind::Operator(
            OperatorEvent::Set(_)
            | OperatorEvent::Split(_)
            | OperatorEvent::Healed
            | OperatorEvent::Broken(_)
            | OperatorEvent::Restored(_)
            | OperatorEvent::VoteSplit(_),
        )
        | EventKind::Violated(_) => &[],
    };
    servers.iter().copied().collect()
}
