//! The results of the election experiment: the distribution of downtime over many trials. Downtime
//! is the time from the leader's crash until every running server follows a new leader.

use raft::Micros;

use crate::duration::Millis;
use crate::setup::Setup;
use crate::trial::Trial;

/// The first line of a CSV file whose rows come from [`Results::csv_rows`].
pub const CSV_HEADER: &str = "trial,downtime_ms,finished,terms,split_votes,crash_ms,\
    timeout_min_ms,timeout_max_ms,latency_min_ms,latency_max_ms,disk_min_ms,disk_max_ms,\
    servers,logs,seed\n";

/// A set of trials, ordered by downtime. A trial is *unfinished* if it hit the time limit.
/// Unfinished trials sort after all finished ones, so they still count toward the percentiles.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Results {
    trials: Vec<Trial>,
}

impl Results {
    /// Returns the trials from the shortest downtime to the longest.
    #[must_use]
    pub fn trials(&self) -> &[Trial] {
        &self.trials
    }

    /// Returns the trials that elected a leader in time, from the shortest downtime to the longest.
    #[must_use]
    pub fn finished(&self) -> &[Trial] {
        &self.trials[..self.trials.partition_point(|trial| trial.downtime_us.is_some())]
    }

    /// Returns the number of trials that reached the time limit.
    #[must_use]
    pub fn unfinished(&self) -> usize {
        self.trials.len() - self.finished().len()
    }

    /// Returns the trial at this percentile, or `None` if there are no trials. This uses the
    /// nearest-rank method: the 50th percentile is the median, and the 100th is the worst trial.
    #[must_use]
    pub fn percentile(&self, percent: usize) -> Option<&Trial> {
        self.trials.get((self.trials.len() * percent).div_ceil(100).saturating_sub(1))
    }

    /// Returns the fraction of trials with at least one split vote.
    #[must_use]
    pub fn split_vote_rate(&self) -> f64 {
        let split = self.trials.iter().filter(|trial| trial.split_votes > 0).count();
        split as f64 / self.trials.len().max(1) as f64
    }

    /// Returns one CSV row per trial, ordered by trial number. The downtime column is empty for an
    /// unfinished trial.
    #[must_use]
    pub fn csv_rows(&self, setup: &Setup) -> String {
        let ranges = [setup.timeout, setup.latency, setup.disk];
        let ranges = ranges.map(|it| format!("{},{}", Millis(it.min_us), Millis(it.max_us)));
        let (servers, logs, seed) = (setup.servers, setup.logs.name(), setup.seed);
        let shared = format!("{},{servers},{logs},{seed}", ranges.join(","));
        let row = |Trial { number, crash_us, downtime_us, terms, split_votes }| {
            let downtime = downtime_us.map_or_default(|us| Millis(us).to_string());
            let (finished, crash) = (downtime_us.is_some(), Millis(crash_us));
            format!("{number},{downtime},{finished},{terms},{split_votes},{crash},{shared}\n")
        };
        let mut trials = self.trials.clone();
        sort(&mut trials, |_| 0);
        trials.into_iter().map(row).collect()
    }
}

/// Sorts trials by a key and then by number. The key is a function pointer rather than a generic,
/// so that the WebAssembly binary contains only one copy of the sorting code.
fn sort(trials: &mut [Trial], key: fn(&Trial) -> Micros) {
    trials.sort_unstable_by_key(|trial| (key(trial), trial.number));
}

impl Extend<Trial> for Results {
    fn extend<I: IntoIterator<Item = Trial>>(&mut self, trials: I) {
        self.trials.extend(trials);
        sort(&mut self.trials, |trial| trial.downtime_us.unwrap_or(Micros::MAX));
    }
}

impl FromIterator<Trial> for Results {
    fn from_iter<I: IntoIterator<Item = Trial>>(trials: I) -> Self {
        let mut results = Self::default();
        results.extend(trials);
        results
    }
}
