//! Replays a saved run exactly as it was recorded, within a work limit, and checks the replay
//! against the recorded times.

use cluster::history::{Run, RunError};
use cluster::{Cluster, Command, Mode};
use raft::Micros;
use script::work_cost;

use crate::saved::{Moment, SavedBookmark, Shown};

/// The reason why a saved run cannot be opened.
#[derive(Clone, Copy)]
pub(crate) enum ReplayError {
    /// The run cannot be replayed.
    Run(RunError),
    /// Replaying the run takes more work than is allowed.
    TooMuchWork,
}

/// A saved position in a run, and the time at that position. It can be a bookmark, the point where
/// a branch forked, or the point that the user was viewing.
///
/// A waypoint records when the original run reached a position, so we can check a replay against
/// it. If the run's commands have to be moved to fit the current rules, its waypoints move too. A
/// time of 0 means that the time is unknown.
pub(crate) struct Waypoint<'a> {
    pub(crate) position: &'a mut u64,
    pub(crate) at: &'a mut Micros,
}

impl<'a> Waypoint<'a> {
    /// Returns the starts and ends of these bookmarks' scenes, sorted by position.
    pub(crate) fn all_of(bookmarks: &'a mut [SavedBookmark]) -> Vec<Self> {
        let mut waypoints = Vec::new();
        for SavedBookmark { position, at, end, .. } in bookmarks {
            Self { position, at }.insert_into(&mut waypoints);
            if let Some(Moment { position, at, .. }) = end {
                Self { position, at }.insert_into(&mut waypoints);
            }
        }
        waypoints
    }

    /// Adds the waypoint to a list that is sorted by position.
    pub(crate) fn insert_into(self, waypoints: &mut Vec<Self>) {
        let index = waypoints.iter().take_while(|other| *other.position <= *self.position).count();
        waypoints.insert(index, self);
    }

    /// Returns whether the clock can reach the waypoint's time before the cluster's next event.
    fn is_reachable(&self, cluster: &Cluster) -> bool {
        let at = *self.at;
        at == 0 || at == cluster.now() || (at > cluster.now() && is_idle_until(cluster, at))
    }
}

impl<'a> From<&'a mut Shown> for Waypoint<'a> {
    fn from(shown: &'a mut Shown) -> Self {
        Self { position: &mut shown.position, at: &mut shown.at }
    }
}

/// Returns whether the clock could run to `at` without any event happening.
pub(crate) fn is_idle_until(cluster: &Cluster, at: Micros) -> bool {
    let next = if cluster.mode() == Mode::Flow {
        cluster.next()
    } else {
        let mut running = cluster.clone();
        // A change of mode is never rejected.
        let _ = running.apply(&Command::Flow, &mut Vec::new());
        running.next()
    };
    next.is_none_or(|(due, _)| due > at)
}

/// The result of replaying a run exactly as it was recorded.
pub(super) struct Trial {
    /// The cluster's final state, or the reason why the replay stopped.
    pub(super) end: Result<Cluster, ReplayError>,
    /// The position of the first disagreement with the recording, or `u64::MAX` if there is none.
    pub(super) matches_until: u64,
    /// Whether any message was delivered. All versions of the rules behave the same until the first
    /// delivery.
    pub(super) has_deliveries: bool,
    /// Whether the replay reached a point where rules versions 2 and 3 behave differently.
    pub(super) hit_corrected_rule: bool,
}

impl Trial {
    /// Replays `run`, giving up if the work exceeds `max_work` (roughly, a number of events).
    /// `waypoints` must be sorted by position.
    pub(super) fn run(run: &Run, mut waypoints: &[Waypoint<'_>], max_work: usize) -> Self {
        let (mut position, mut matches_until, mut work_left) = (0, u64::MAX, Some(max_work));
        let (mut has_deliveries, mut hit_corrected_rule) = (false, false);
        let end = run.play_while(|cluster, events| {
            position += 1;
            has_deliveries |= cluster.deliveries() > 0;
            hit_corrected_rule |= cluster.met_corrected_rule();
            while let [next, rest @ ..] = waypoints
                && *next.position <= position
            {
                if has_deliveries && *next.position == position && !next.is_reachable(cluster) {
                    matches_until = matches_until.min(position);
                }
                waypoints = rest;
            }
            work_left = work_left.and_then(|left| left.checked_sub(work_cost(cluster, events)));
            work_left.is_some()
        });
        let end = match work_left {
            Some(_) => end.map_err(ReplayError::Run),
            None => Err(ReplayError::TooMuchWork),
        };
        if end.is_err() {
            matches_until = matches_until.min(position);
        }
        Self { end, matches_until, has_deliveries, hit_corrected_rule }
    }

    /// Returns whether the replay agrees with every recorded event count and time.
    pub(super) fn matches_recording(&self) -> bool {
        self.matches_until == u64::MAX
    }
}

/// Replays a run and returns the cluster's final state. Gives up if the work exceeds `max_work`
/// (roughly, a number of events).
pub(crate) fn play(run: &Run, max_work: usize) -> Result<Cluster, ReplayError> {
    Trial::run(run, &[], max_work).end
}
