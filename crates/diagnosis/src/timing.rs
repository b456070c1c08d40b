//! Detects timing that keeps a cluster from electing or keeping a leader (§5.2, §5.6).

use cluster::history::RecordedStep;
use cluster::{Cluster, Event, EventKind, Mode, ServerEvent};
use raft::{BreakableRule, Micros, Server, ServerSet, Timer};

use crate::quorum::{contenders, reaches_majority, voters_ahead_of};
use crate::reach::reached;

/// The timing of a cluster in which most candidates time out before their votes return.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ShortTimeout {
    /// The shortest and the longest time from a request to its reply. If latencies differ, this is the
    /// slowest link that the best-placed candidate needs for a majority.
    pub round_trip: (Micros, Micros),
    /// The shortest and the longest election timeout.
    pub timeout: (Micros, Micros),
}

impl ShortTimeout {
    /// Returns the timing if an average round trip takes at least an average election timeout. While
    /// messages are held, no time passes, so the timing does not matter.
    pub(crate) fn of(cluster: &Cluster) -> Option<Self> {
        let (min_latency, max_latency) = election_latency(cluster);
        let round_trip = (2 * min_latency, 2 * max_latency);
        let timeout = timeout_range(cluster);
        let is_too_short = round_trip.0 + round_trip.1 >= timeout.0 + timeout.1;
        (is_too_short && cluster.mode() == Mode::Flow && cluster.members().len() > 1)
            .then_some(Self { round_trip, timeout })
    }
}

/// Returns the latency that limits the fastest possible election.
fn election_latency(cluster: &Cluster) -> (Micros, Micros) {
    let settings = cluster.settings();
    let usual = (settings.latency_min_us, settings.latency_max_us);
    if settings.server_latencies.is_empty() {
        return usual;
    }
    let electable = contenders(cluster).filter(|server| reaches_majority(cluster, server));
    let latencies = electable.filter_map(|server| majority_latency(cluster, server));
    latencies.min_by_key(|(min, max)| min + max).unwrap_or(usual)
}

/// Returns the latency of the slowest link that a server needs to reach its nearest majority.
fn majority_latency(cluster: &Cluster, server: &Server) -> Option<(Micros, Micros)> {
    let (id, settings) = (server.id(), cluster.settings());
    let peers = reached(cluster, id).without(id).difference(voters_ahead_of(cluster, server));
    let average = |peer| {
        let (min, max) = settings.link_latency_us(id, peer);
        min.midpoint(max)
    };
    let completes_majority = |farthest| {
        let near: ServerSet =
            peers.iter().filter(|peer| average(*peer) <= average(farthest)).collect();
        server.configuration().has_quorum(near.with(id), settings.raft.broken)
    };
    let farthest =
        peers.iter().filter(|peer| completes_majority(*peer)).min_by_key(|peer| average(*peer))?;
    Some(settings.link_latency_us(id, farthest))
}

/// The timing of a cluster in which a follower can time out between two heartbeats.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SlowHeartbeat {
    /// The heartbeat interval.
    pub interval: Micros,
    /// The shortest and the longest election timeout.
    pub timeout: (Micros, Micros),
    /// Whether an election starts before the next heartbeat, whichever timeouts the followers draw.
    pub deposes_every_leader: bool,
}

impl SlowHeartbeat {
    /// Returns the timing if the heartbeat interval exceeds the shortest election timeout.
    pub(crate) fn of(cluster: &Cluster) -> Option<Self> {
        let settings = cluster.settings();
        let (interval, timeout) = (settings.raft.heartbeat_us, timeout_range(cluster));
        // A heartbeat can still cancel a pre-vote until its replies are back.
        let (_, max_latency) = settings.latency_bounds_us();
        let pre_vote_us = if settings.raft.pre_vote { 3 * max_latency } else { 0 };
        let deposes_every_leader = interval > timeout.1 + pre_vote_us;
        let timing = Self { interval, timeout, deposes_every_leader };
        (interval > timeout.0 && cluster.members().len() > 1).then_some(timing)
    }

    /// Returns the timing if it explains a step: a follower's timeout ran its full course, although
    /// its leader was running and could reach it.
    pub(crate) fn behind(step: &RecordedStep) -> Option<Self> {
        let cluster = &*step.before;
        let timing = Self::of(cluster)?;
        let is_starved = |event: &Event| {
            let EventKind::Server(ServerEvent::TimedOut(id, Timer::Election)) = event.kind else {
                return None;
            };
            let follower = cluster.node(id)?.up()?;
            let (timer, leader) = (follower.role().election_timer()?, follower.known_leader()?);
            let waited = event.at.saturating_sub(timer.started_at);
            let is_reached =
                cluster.leader() == Some(leader) && !cluster.network().is_cut(leader, id);
            let has_expired = event.at >= timer.ends_at;
            Some(
                is_reached && has_expired && (timing.timeout.0..=timing.interval).contains(&waited),
            )
        };
        step.events.iter().any(|event| is_starved(event) == Some(true)).then_some(timing)
    }
}

/// Returns the shortest and the longest election timeout, if they are so close that the servers
/// usually time out before the first candidate's request reaches them.
#[must_use]
pub fn narrow_timeout(cluster: &Cluster) -> Option<(Micros, Micros)> {
    let (min, max) = timeout_range(cluster);
    let (min_latency, _) = cluster.settings().latency_bounds_us();
    (2 * (max - min) <= min_latency).then_some((min, max))
}

/// Returns the shortest and the longest election timeout that a server can draw.
fn timeout_range(cluster: &Cluster) -> (Micros, Micros) {
    let raft = &cluster.settings().raft;
    let is_fixed = raft.broken.contains(BreakableRule::RandomTimeouts);
    let max = if is_fixed { raft.election_timeout_min_us } else { raft.election_timeout_max_us };
    (raft.election_timeout_min_us, max)
}
