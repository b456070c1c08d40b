//! The election timers as the stage shows them. All rings share one scale, so the shortest ring
//! belongs to the server that times out first (§5.2).

use cluster::{Cluster, Node};
use raft::{Countdown, Micros, Server, ServerId, ServerSet};
use text::{Texts, key};

/// How much the stage reveals about the election timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimerDetail {
    /// Each ring is a fraction of its own timeout, so the rings cannot be compared.
    Private,
    /// The rings share a scale.
    Rings,
    /// The rings share a scale, and a timer that no leader holds back shows its time left. The
    /// servers that time out next are marked, if one of them is in this set.
    Countdowns(ServerSet),
    /// Like `Countdowns`, but some timers show their time left even under a leader.
    Highlighted {
        /// The owners of those timers.
        servers: ServerSet,
        /// Whether one of them may be marked as the next to time out.
        marks_next: bool,
    },
}

/// The text and the emphasis that accompany a timer's ring.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum TimerLabel {
    /// The ring stands alone.
    #[default]
    Quiet,
    /// The time left is shown.
    TimeLeft,
    /// The time left is shown, and the server is marked as the next to time out.
    Next,
}

/// One server's election timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerView {
    countdown: Countdown,
    /// The time that a full ring represents.
    scale_us: Micros,
    /// What accompanies the ring.
    pub label: TimerLabel,
}

impl TimerView {
    /// Returns the timer of each server, S1 first, or `None` for a server without one.
    #[must_use]
    pub fn all(cluster: &Cluster, detail: TimerDetail) -> Vec<Option<Self>> {
        let next_among = |expected: ServerSet| {
            let next = diagnosis::next_to_time_out(cluster);
            if next.intersection(expected).is_empty() { ServerSet::default() } else { next }
        };
        let (counting, next) = match detail {
            TimerDetail::Private | TimerDetail::Rings => Default::default(),
            TimerDetail::Countdowns(expected) => {
                (diagnosis::counting_down(cluster), next_among(expected))
            }
            TimerDetail::Highlighted { servers, marks_next } => (
                diagnosis::counting_down(cluster).union(servers),
                if marks_next { next_among(servers) } else { ServerSet::default() },
            ),
        };
        let label = |id: ServerId| match (counting.contains(id), next.contains(id)) {
            (_, true) => TimerLabel::Next,
            (true, false) => TimerLabel::TimeLeft,
            (false, false) => TimerLabel::Quiet,
        };
        let shared_scale = longest_timeout(cluster);
        let view = |node: &Node| {
            let countdown = diagnosis::election_timer(node.server()?)?;
            let scale_us = match detail {
                TimerDetail::Private => duration(countdown),
                _ => shared_scale,
            };
            Some(Self { countdown, scale_us, label: label(node.id()) })
        };
        cluster.nodes().iter().map(view).collect()
    }

    /// Returns the part of the ring that is filled at `now`, from 0 to 1.
    #[must_use]
    pub fn fraction(&self, now: Micros) -> f64 {
        (self.left_us(now) as f64 / self.scale_us.max(1) as f64).min(1.0)
    }

    /// Returns the milliseconds left at `now`. They are rounded up, so only an expired timer has 0.
    #[must_use]
    pub fn left_ms(&self, now: Micros) -> u64 {
        self.left_us(now).div_ceil(1_000)
    }

    fn left_us(&self, now: Micros) -> Micros {
        self.countdown.ends_at.saturating_sub(now.max(self.countdown.started_at))
    }
}

/// Formats the time left on a timer with at most three digits, so that it fits inside the ring.
#[must_use]
pub fn time_left_text(texts: &Texts, ms: u64) -> String {
    if ms < 1_000 {
        return texts.with(key!("timer-ms"), &[("ms", ms.into())]);
    }
    let tenths = ms.div_ceil(100);
    explain::in_seconds(texts, explain::decimal(texts, tenths / 10, &(tenths % 10).to_string()))
}

fn duration(countdown: Countdown) -> Micros {
    countdown.ends_at.saturating_sub(countdown.started_at)
}

/// Returns the longest timeout that a server can draw. A running timer may be longer still, if a
/// script set it or the settings have changed since it started.
fn longest_timeout(cluster: &Cluster) -> Micros {
    let longest = |server: &Server| {
        let running = diagnosis::election_timer(server).map_or(0, duration);
        running.max(server.config().election_timeout_max_us)
    };
    let of_servers = cluster.nodes().iter().filter_map(Node::up).map(longest);
    of_servers.fold(cluster.settings().raft.election_timeout_max_us, Micros::max)
}
