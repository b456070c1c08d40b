//! The Auto playback speed, which is slow while an interesting message is in flight and fast while
//! the cluster is idle.
//!
//! The pace only controls how fast virtual time passes on screen. It cannot affect the outcome of
//! the simulation.

use cluster::{Cluster, Envelope, Next, Settings};
use raft::{Message, Micros, ServerId};

/// How long a message with average latency takes to arrive, in microseconds of real time.
const FLIGHT_US: Micros = 1_100_000;

/// How long the longest election timeout lasts on screen, in microseconds of real time.
const ELECTION_TIMEOUT_US: Micros = 2_600_000;

/// The longest idle period that is not fast-forwarded, in microseconds of real time.
const MAX_IDLE_US: Micros = 1_500_000;

/// The speed at which the clock runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pace {
    /// The number of real seconds that one virtual second takes.
    pub slowdown: u32,
    /// Whether uneventful time is being skipped.
    pub is_fast_forward: bool,
}

impl Pace {
    /// Returns the pace that the Auto setting uses from now until the cluster's next event. It
    /// fast-forwards only if `may_skip` is set.
    #[must_use]
    pub(crate) fn auto(cluster: &Cluster, may_skip: bool) -> Self {
        let settings = cluster.settings();
        let normal = flight_slowdown(settings);
        let during_election =
            ratio(ELECTION_TIMEOUT_US, settings.raft.election_timeout_max_us).min(normal);
        let double_speed = normal.div_ceil(2);
        let pace = |slowdown: u32| {
            let slowdown = if may_skip { slowdown } else { slowdown.max(double_speed) };
            Self { slowdown, is_fast_forward: slowdown * 3 <= normal }
        };

        let envelopes = cluster.network().envelopes().iter();
        let mut in_transit = envelopes.filter(|envelope| !cluster.is_blocked(envelope)).peekable();
        let is_quiet = in_transit.peek().is_none();
        let next = cluster.next();
        let mut notable = in_transit.filter(|it| is_notable(cluster, it)).peekable();
        if notable.peek().is_some() {
            // If the only traffic involves a leader that has lost its majority, speed up so that
            // the user does not wait long for the next election.
            let is_only_stale_traffic = isolated_leader(cluster)
                .is_some_and(|leader| notable.all(|it| it.from == leader || it.to == leader));
            return pace(if is_only_stale_traffic { double_speed } else { normal });
        }
        if matches!(next, Some((_, Next::Write(_)))) {
            return pace(normal);
        }
        let wait = next.map_or(0, |(at, _)| at - cluster.now());
        if diagnosis::expects_timeout(cluster) {
            return pace(during_election.min(ratio(ELECTION_TIMEOUT_US, wait)));
        }
        if !is_quiet {
            return pace(normal);
        }
        // Play the usual gap between two heartbeats at double speed. That is not fast enough to
        // trigger the fast-forward indicator.
        let is_short_gap = wait * Micros::from(double_speed) <= 2 * MAX_IDLE_US;
        pace(if is_short_gap {
            double_speed
        } else {
            ratio(MAX_IDLE_US, wait).min(during_election)
        })
    }
}

/// Returns the slowdown at which the Auto setting shows a message in flight.
pub(crate) fn flight_slowdown(settings: &Settings) -> u32 {
    ratio(FLIGHT_US, settings.latency_min_us.midpoint(settings.latency_max_us))
}

/// Returns the slowdown at which a span of virtual time lasts for a `real` time.
fn ratio(real: Micros, span: Micros) -> u32 {
    (real / span.max(1)).clamp(1, 1_000) as u32
}

/// Returns whether a message is worth slowing down for. Routine ones are not, except for the first
/// round of vote requests in an election.
fn is_notable(cluster: &Cluster, envelope: &Envelope) -> bool {
    let sender = cluster.node(envelope.from).and_then(|node| node.server());
    let timer = sender.and_then(|server| server.role().election_timer());
    let starts_election = matches!(envelope.message, Message::RequestVote(_) | Message::PreVote(_))
        && timer.is_some_and(|timer| timer.started_at == envelope.sent_at);
    starts_election || !diagnosis::is_routine(cluster, envelope)
}

/// Returns the leader with the highest term, but only if it cannot reach a majority.
fn isolated_leader(cluster: &Cluster) -> Option<ServerId> {
    let leader = cluster.leaders().next()?;
    (!diagnosis::reaches_majority(cluster, leader)).then(|| leader.id())
}
