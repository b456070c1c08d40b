//! Decides which messages are *routine*. Unless the cluster is [idle](crate::is_idle), the stage draws
//! those gray, Step passes over them, and they do not replace a conclusion in the narration.

use cluster::history::RecordedStep;
use cluster::{
    Cluster, Envelope, Event, EventKind, Fate, Loss, Mode, NetworkEvent, Node, Origin, ServerEvent,
};
use raft::{
    AppendEntries, BreakableRule, CatchUp, Effect, Message, RoleKind, Server, ServerId, Term,
};

use crate::election::is_decided;
use crate::outcome::{is_uneventful, message_of};
use crate::reach::{arriving, received_votes};
use crate::turning_point::TurningPoint;

/// Returns whether neither a message nor its reply can change anything, assuming that all messages
/// arrive in their scheduled order. That is true of a heartbeat without news, its acknowledgment,
/// the rest of a decided election, a repeated request and a message that cannot arrive.
#[must_use]
pub fn is_routine(cluster: &Cluster, envelope: &Envelope) -> bool {
    let receiver = cluster.node(envelope.to).and_then(Node::server);
    let Some(receiver) = receiver.filter(|_| envelope.fate != Fate::LostToPartition) else {
        return true;
    };
    // A duplicate, a forgery and an overridden reply are faults that the user wants to watch.
    let is_fault = !matches!(envelope.origin, Origin::Sent(_))
        || cluster.about_to_deviate().contains(envelope.to);
    let is_same =
        |other: &Envelope| other.from == envelope.from && other.message == envelope.message;
    !is_fault
        && (changes_nothing(cluster, envelope, receiver)
            || ahead_of(cluster, envelope).any(is_same))
}

/// Returns whether a step changed nothing, and delivered, lost or sent only routine messages. `after`
/// is the cluster just after it.
#[must_use]
pub fn is_routine_step(step: &RecordedStep, after: &Cluster) -> bool {
    let is_routine_event = |event: &Event| match &event.kind {
        EventKind::Network(NetworkEvent::Lost(_, Loss::Dropped))
        | EventKind::Server(ServerEvent::Disk(..)) => false,
        EventKind::Network(NetworkEvent::Delivered(message) | NetworkEvent::Lost(message, _)) => {
            is_routine(&step.before, message)
        }
        EventKind::Network(NetworkEvent::Sent(message)) => is_routine(after, message),
        EventKind::Server(ServerEvent::Effect(_, effect))
            if matches!(effect.effect, Effect::Rejected { .. })
                || (matches!(effect.effect, Effect::VoteCounted { .. })
                    && message_of(step).is_some()) =>
        {
            true
        }
        _ => is_uneventful(std::slice::from_ref(event)),
    };
    step.events.iter().all(is_routine_event) && TurningPoint::all(step, after).is_empty()
}

/// Returns a message's position in the order of delivery.
#[must_use]
pub fn arrival_order(cluster: &Cluster, envelope: &Envelope) -> (u64, u64) {
    let due = if cluster.mode() == Mode::Hold { 0 } else { envelope.arrives_at };
    (due, envelope.id.0)
}

/// Iterates over the messages that reach the same receiver earlier.
pub fn ahead_of<'a>(
    cluster: &'a Cluster,
    envelope: &'a Envelope,
) -> impl Iterator<Item = &'a Envelope> {
    let all = cluster.network().envelopes().iter().map(|other| &**other);
    all.filter(move |other| {
        other.to == envelope.to
            && other.fate != Fate::LostToPartition
            && arrival_order(cluster, other) < arrival_order(cluster, envelope)
            && (!cluster.is_held_back(other) || cluster.is_held_back(envelope))
    })
}

fn changes_nothing(cluster: &Cluster, envelope: &Envelope, receiver: &Server) -> bool {
    let (message, sender) = (&envelope.message, cluster.node(envelope.from).and_then(Node::server));
    let (term, current_term) = (message.term(), receiver.current_term());
    let is_reply = message.kind().is_reply();
    let is_pre_candidate = |server: &Server| server.role().kind() == RoleKind::PreCandidate;
    // The sender, unless no reply can reach it.
    let caller = sender.filter(|_| !cluster.network().is_cut(envelope.to, envelope.from));
    match message {
        // The term of a pre-vote is only a proposal.
        Message::PreVote(_) => caller.is_none_or(|caller| {
            !is_pre_candidate(caller) && caller.current_term() >= current_term
        }),
        Message::PreVoteReply(reply) => {
            !is_pre_candidate(receiver) && (reply.granted || term <= current_term)
        }
        // A stale request matters only if its rejection is the first news of the higher term (§5.1).
        _ if term < current_term => {
            is_reply || caller.is_none_or(|caller| learns_term(cluster, caller, current_term))
        }
        _ if term > current_term => {
            is_reply && ahead_of(cluster, envelope).any(|other| carries_term(other, term))
        }
        Message::RequestVote(_) => match receiver.persistent().voted_for {
            _ if cluster.settings().raft.broken.contains(BreakableRule::VoteOnce) => false,
            Some(candidate) if candidate == envelope.from => {
                !caller.is_some_and(|caller| awaits_vote(cluster, caller, envelope.to))
            }
            Some(_) => is_decided(cluster, envelope.from, term),
            None => false,
        },
        Message::RequestVoteReply(reply) if reply.granted => {
            !awaits_vote(cluster, receiver, envelope.from)
        }
        Message::RequestVoteReply(_) => is_decided(cluster, envelope.to, term),
        Message::AppendEntries(request) => {
            let last_index = request.prev.index + request.entries.len() as u64;
            let acknowledges = |reply: &Message| matches!(reply, Message::AppendEntriesReply(reply) if reply.accepted && reply.match_index >= last_index);
            is_up_to_date(receiver, request)
                && (!caller.is_some_and(|leader| awaits_match(leader, envelope.to, last_index))
                    || arriving(cluster, envelope.to, envelope.from).any(acknowledges))
        }
        Message::AppendEntriesReply(reply) if reply.accepted => {
            !awaits_match(receiver, envelope.from, reply.match_index)
        }
        Message::AppendEntriesReply(_) => !receiver.is_leader(),
        Message::ReadIndex(request) if !request.follower => {
            receiver.role().kind() == RoleKind::Follower
                && !caller.is_some_and(|leader| awaits_read(leader, envelope.to, request.round))
        }
        Message::ReadIndexReply(reply) => {
            receiver.is_leader() && !awaits_read(receiver, envelope.from, reply.round)
        }
        _ => false,
    }
}

/// Returns whether a server knows of `term`, or a message in flight is going to inform it.
fn learns_term(cluster: &Cluster, server: &Server, term: Term) -> bool {
    let informs = |message: &Envelope| {
        (message.to, message.fate) == (server.id(), Fate::Arrives)
            && carries_term(message, term)
            && !cluster.is_held_back(message)
    };
    server.current_term() >= term
        || cluster.network().envelopes().iter().any(|message| informs(message))
}

fn carries_term(envelope: &Envelope, term: Term) -> bool {
    !matches!(envelope.message, Message::PreVote(_) | Message::PreVoteReply(_))
        && envelope.message.term() >= term
}

/// Returns whether a follower has everything that a request would bring: its entries and its commit.
fn is_up_to_date(server: &Server, request: &AppendEntries) -> bool {
    let log = &server.persistent().log;
    let last_index = request.prev.index + request.entries.len() as u64;
    let last_term = request.entries.last().map_or(request.prev.term, |entry| entry.term);
    server.role().kind() == RoleKind::Follower
        && log.last_index() >= last_index
        && log.term_at(last_index).is_none_or(|term| term == last_term)
        && server.volatile().commit_index >= last_index.min(request.commit)
}

/// Returns whether a server is a candidate that lacks this vote, in an election that nobody has won.
fn awaits_vote(cluster: &Cluster, server: &Server, voter: ServerId) -> bool {
    server.role().as_candidate().is_some()
        && !received_votes(server).contains(voter)
        && cluster.leaders().all(|leader| leader.current_term() != server.current_term())
}

fn awaits_match(server: &Server, follower: ServerId, index: u64) -> bool {
    let leader = server.role().as_leader();
    // A round of catching up needs a new acknowledgment, even of entries that are known to match.
    let ends_round =
        |CatchUp { round, .. }| round.waiting_for.contains(follower) && index >= round.last_index;
    leader.is_some_and(|leader| leader.progress[follower.slot()].match_index < index)
        || server.catch_up().is_some_and(ends_round)
}

fn awaits_read(server: &Server, follower: ServerId, round: u64) -> bool {
    let mut reads = server.role().as_leader().into_iter().flat_map(|leader| leader.reads.iter());
    reads.any(|read| (1..=round).contains(&read.round) && !read.confirmed_by.contains(follower))
}
