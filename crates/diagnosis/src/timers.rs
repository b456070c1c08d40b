//! Determines which election timers are running out, which of them expires first, and why (§5.2).

use cluster::{Cluster, Command, Envelope, Fate, Next};
use raft::{Countdown, Message, Micros, Server, ServerId, ServerSet, Term, Timer};

use crate::outlook::Outlook;
use crate::reach::servers_where;

/// The most steps for which [`next_to_time_out`] looks ahead.
const MAX_STEPS_AHEAD: usize = 400;

/// Returns a server's election timer, unless it is a leader or may not start an election.
#[must_use]
pub fn election_timer(server: &Server) -> Option<Countdown> {
    server.role().election_timer().filter(|_| server.may_campaign())
}

/// Returns the running servers whose election timers no leader is going to reset in time.
#[must_use]
pub fn counting_down(cluster: &Cluster) -> ServerSet {
    servers_where(cluster, |node| {
        let timer = node.up().and_then(|server| Some((server, election_timer(server)?)));
        timer.is_some_and(|(server, timer)| !expects_heartbeat(cluster, server, timer))
    })
}

fn expects_heartbeat(cluster: &Cluster, server: &Server, timer: Countdown) -> bool {
    let (id, settings) = (server.id(), cluster.settings());
    let will_send = |leader: &Server| {
        let sends_at = leader.role().as_leader().map(|role| role.heartbeat_at);
        let (_, max_latency) = settings.link_latency_us(leader.id(), id);
        leader.current_term() >= server.current_term()
            && leader.receivers().contains(id)
            && !cluster.network().is_cut(leader.id(), id)
            && settings.loss_percent < 100
            && sends_at.is_some_and(|at| at + max_latency <= timer.ends_at)
    };
    let will_arrive = |envelope: &Envelope| {
        matches!(envelope.message, Message::AppendEntries(_) | Message::InstallSnapshot(_))
            && (envelope.to, envelope.fate) == (id, Fate::Arrives)
            && envelope.message.term() >= server.current_term()
            && envelope.ends_at() <= timer.ends_at
    };
    cluster.leaders().any(will_send)
        || cluster.network().envelopes().iter().any(|envelope| will_arrive(envelope))
}

/// Returns the servers that time out next: their timers have the least time left, and expire before
/// anything resets them. A vote or a new leader may do that, so this simulates a copy of the
/// cluster. Returns none while an election is open, because that would give away its result.
#[must_use]
pub fn next_to_time_out(cluster: &Cluster) -> ServerSet {
    let counting = counting_down(cluster);
    if counting.is_empty() || matches!(Outlook::of(cluster), Outlook::Election(..)) {
        return ServerSet::default();
    }
    let timer = |cluster: &Cluster, id: ServerId| election_timer(cluster.node(id)?.up()?);
    let ends_at = |id: ServerId| timer(cluster, id).map(|timer| timer.ends_at);
    let earliest = counting.iter().filter_map(ends_at).min();
    let mut shortest: ServerSet = counting.iter().filter(|id| ends_at(*id) == earliest).collect();
    let (mut copy, mut events) = (cluster.clone(), Vec::new());
    for _ in 0..MAX_STEPS_AHEAD {
        if let Some((_, Next::Timer(id, Timer::Election))) = copy.next() {
            let is_earliest = timer(&copy, id).map(|timer| timer.ends_at) == earliest;
            return if is_earliest { shortest } else { ServerSet::default() };
        }
        events.clear();
        if shortest.is_empty() || copy.apply(&Command::Step, &mut events).is_err() {
            break;
        }
        shortest = shortest.iter().filter(|id| timer(&copy, *id) == timer(cluster, *id)).collect();
    }
    ServerSet::default()
}

/// Returns the running leader whose heartbeats all of `servers` have missed before they campaign for
/// `term`, although no partition or cut link is in the way.
#[must_use]
pub fn missed_leader(cluster: &Cluster, servers: ServerSet, term: Term) -> Option<ServerId> {
    let leader = cluster.leaders().next().filter(|leader| leader.current_term() + 1 >= term)?.id();
    let has_missed =
        |id| cluster.has_missed_heartbeat(id, leader) && !cluster.network().is_cut(leader, id);
    servers.iter().all(has_missed).then_some(leader)
}

/// Returns the time at which the receiver of a vote request stops honoring its leader (§6), if that
/// is while the request is in flight. Delivered before then, the request fails only for being early.
#[must_use]
pub fn stickiness_ends_in_flight(cluster: &Cluster, envelope: &Envelope) -> Option<Micros> {
    let voter = cluster.node(envelope.to)?.up()?;
    let is_subject = match envelope.message {
        Message::RequestVote(request) => voter.config().leader_stickiness && !request.forced,
        Message::PreVote(_) => true,
        _ => false,
    };
    let ends_at = voter.volatile().leader_contact_at? + voter.config().election_timeout_min_us;
    let is_in_flight = cluster.now() < ends_at && ends_at <= envelope.arrives_at;
    (is_subject && is_in_flight && !voter.is_leader()).then_some(ends_at)
}
