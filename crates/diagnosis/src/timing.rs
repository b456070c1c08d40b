//! Detects an election timeout that is too short for the network (§5.6).

use cluster::{Cluster, Mode};
use raft::Micros;

/// The timing of a cluster in which most candidates time out before their votes return.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ShortTimeout {
    /// The shortest and the longest time from a request to its reply.
    pub round_trip: (Micros, Micros),
    /// The shortest and the longest election timeout.
    pub timeout: (Micros, Micros),
}

impl ShortTimeout {
    /// Returns the timing if an average round trip takes at least an average election timeout. While
    /// messages are held, no time passes, so the timing does not matter.
    pub(crate) fn of(cluster: &Cluster) -> Option<Self> {
        let settings = cluster.settings();
        let round_trip = (2 * settings.latency_min_us, 2 * settings.latency_max_us);
        let timeout =
            (settings.raft.election_timeout_min_us, settings.raft.election_timeout_max_us);
        let is_too_short = round_trip.0 + round_trip.1 >= timeout.0 + timeout.1;
        (is_too_short && cluster.mode() == Mode::Flow && cluster.members().len() > 1)
            .then_some(Self { round_trip, timeout })
    }
}
