//! Decides when heartbeats are the subject although they are routine: in an idle cluster, and when
//! they are the last ones before a timeout.

use cluster::history::RecordedStep;
use cluster::{Cluster, Command, Envelope, Event, EventKind, Fate, Node, ServerEvent};
use raft::{Message, Server, Timer};

use crate::outcome::message_of;
use crate::routine::is_routine;
use crate::timers::{counting_down, election_timer};

/// Returns whether nothing but heartbeats is in flight or about to happen.
#[must_use]
pub fn is_idle(cluster: &Cluster) -> bool {
    if expects_timeout(cluster) || !counting_down(cluster).is_empty() || has_news(cluster) {
        return false;
    }
    // The next heartbeats may announce a commit, or reach a server that has fallen behind.
    let mut next_round = cluster.clone();
    for leader in cluster.leaders() {
        // This is rejected only if the run has stopped, in which case nothing more happens.
        let _ = next_round.apply(&Command::Heartbeat(leader.id()), &mut Vec::new());
    }
    !has_news(&next_round)
}

fn has_news(cluster: &Cluster) -> bool {
    let mut in_flight = cluster.network().envelopes().iter();
    in_flight.any(|message| !cluster.is_blocked(message) && !is_routine(cluster, message))
}

/// Returns whether a step gets a press and a sentence of its own even if it is routine. The leftovers
/// of an election never do.
#[must_use]
pub fn features_heartbeat(step: &RecordedStep) -> bool {
    let cluster = &step.before;
    let Some(envelope) = message_of(step) else { return is_idle(cluster) };
    matches!(envelope.message, Message::AppendEntries(_) | Message::AppendEntriesReply(_))
        && (is_last_heartbeat(cluster, envelope) || is_idle(cluster))
}

/// Returns whether a step fired a leader's heartbeat timer in an idle cluster.
#[must_use]
pub fn starts_idle_round(step: &RecordedStep) -> bool {
    let is_heartbeat_timer = |event: &Event| {
        matches!(event.kind, EventKind::Server(ServerEvent::TimedOut(_, Timer::Heartbeat)))
    };
    step.events.first().is_some_and(is_heartbeat_timer) && is_idle(&step.before)
}

/// Returns whether a message is the last one in flight that resets the timer of a server that has
/// lost its leader. Each reset draws a new timeout, so only after it can the timers be compared.
#[must_use]
pub fn is_last_heartbeat(cluster: &Cluster, envelope: &Envelope) -> bool {
    let delays_timeout = |request: &Envelope| {
        let Some(receiver) = cluster.node(request.to).and_then(Node::up) else { return false };
        matches!(request.message, Message::AppendEntries(_))
            && request.fate == Fate::Arrives
            && request.message.term() >= receiver.current_term()
            && lacks_leader(cluster, receiver)
    };
    let mut others = cluster.network().envelopes().iter().filter(|other| other.id != envelope.id);
    delays_timeout(envelope) && !others.any(|other| delays_timeout(other))
}

/// Returns whether an election timer is running that no leader's heartbeats can reset.
#[must_use]
pub fn expects_timeout(cluster: &Cluster) -> bool {
    cluster.nodes().iter().filter_map(Node::up).any(|server| lacks_leader(cluster, server))
}

fn lacks_leader(cluster: &Cluster, server: &Server) -> bool {
    let reaches_server = |leader: &Server| {
        leader.current_term() >= server.current_term()
            && leader.receivers().contains(server.id())
            && !cluster.network().is_cut(leader.id(), server.id())
    };
    election_timer(server).is_some() && !cluster.leaders().any(reaches_server)
}
