//! Timeouts and optional features of a server.

use std::fmt;

use crate::breakable::BrokenRules;
use crate::types::Micros;

/// The maximum duration of any timer: one minute.
pub const MAX_TIMER_US: Micros = 60_000_000;

/// The minimum election timeout, heartbeat interval and retry interval: one millisecond.
pub const MIN_PERIOD_US: Micros = 1_000;

/// The maximum pipeline depth, in non-empty `AppendEntries` requests per follower.
pub const MAX_PIPELINE: usize = 16;

/// A server's timeouts and optional features. Not to be confused with
/// [`Configuration`](crate::Configuration), which is the cluster's membership.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Config {
    /// The minimum election timeout.
    pub election_timeout_min_us: Micros,
    /// The maximum election timeout. Each timeout is chosen at random between the two bounds
    /// (§5.2).
    pub election_timeout_max_us: Micros,
    /// The interval between a leader's heartbeats.
    pub heartbeat_us: Micros,
    /// How long a server waits for a reply before it resends a request.
    pub retry_us: Micros,
    /// The maximum number of entries in one `AppendEntries`.
    pub max_entries: usize,
    /// Whether the leader backs up by a whole term after a rejection, instead of by one entry
    /// (§5.3).
    pub back_up_by_terms: bool,
    /// How many non-empty `AppendEntries` may be in flight to one follower (dissertation §10.2.2).
    /// With 1, `nextIndex` advances only on a reply, as in Figure 2.
    pub pipeline: usize,
    /// Whether a new leader appends a no-op entry (§8).
    pub no_op: bool,
    /// Whether a server runs a pre-vote before it increments its term (dissertation §9.6).
    pub pre_vote: bool,
    /// Whether a server that recently heard from a leader ignores candidates (§6). If false, it
    /// handles every `RequestVote` as in Figure 2.
    pub leader_stickiness: bool,
    /// Whether a leader steps down when a majority stops replying (dissertation §6.2).
    pub check_quorum: bool,
    /// Whether lease reads are on (dissertation §6.4.1). A leader that a majority has acknowledged
    /// then holds a lease and can serve reads locally. The lease lasts as long as the minimum
    /// election timeout.
    pub lease: bool,
    /// The number of applied entries that triggers a snapshot. `None` disables automatic snapshots.
    pub snapshot_at: Option<usize>,
    /// The maximum number of state machine values in one snapshot chunk.
    pub snapshot_chunk: usize,
    /// Whether to use single-server membership changes instead of joint consensus (dissertation
    /// §4.1). If true, a new leader appends a no-op regardless of `no_op`.
    pub single_server_changes: bool,
    /// The disabled rules.
    pub broken: BrokenRules,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            election_timeout_min_us: 150_000,
            election_timeout_max_us: 300_000,
            heartbeat_us: 50_000,
            retry_us: 50_000,
            max_entries: 100,
            back_up_by_terms: false,
            pipeline: 1,
            no_op: false,
            pre_vote: false,
            leader_stickiness: true,
            check_quorum: false,
            lease: false,
            snapshot_at: None,
            snapshot_chunk: 8,
            single_server_changes: false,
            broken: BrokenRules::default(),
        }
    }
}

/// The reason a [`Config`] is invalid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ConfigError {
    /// The minimum election timeout exceeds the maximum.
    ElectionTimeoutReversed,
    /// An election timeout is below [`MIN_PERIOD_US`] or above [`MAX_TIMER_US`].
    ElectionTimeoutRange,
    /// The heartbeat interval is below [`MIN_PERIOD_US`] or above [`MAX_TIMER_US`].
    HeartbeatRange,
    /// The retry interval is below [`MIN_PERIOD_US`] or above [`MAX_TIMER_US`].
    RetryRange,
    /// [`Config::max_entries`] is 0.
    NoEntries,
    /// The pipeline depth is 0 or above [`MAX_PIPELINE`].
    PipelineRange,
    /// [`Config::snapshot_at`] is `Some(0)`.
    NothingToSnapshot,
    /// [`Config::snapshot_chunk`] is 0.
    EmptyChunk,
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (min_ms, max_s) = (MIN_PERIOD_US / 1_000, MAX_TIMER_US / 1_000_000);
        match self {
            Self::ElectionTimeoutReversed => {
                write!(f, "the minimum election timeout exceeds the maximum")
            }
            Self::ElectionTimeoutRange => {
                write!(f, "the election timeout must be {min_ms} ms to {max_s} s")
            }
            Self::HeartbeatRange => {
                write!(f, "the heartbeat interval must be {min_ms} ms to {max_s} s")
            }
            Self::RetryRange => write!(f, "the retry interval must be {min_ms} ms to {max_s} s"),
            Self::NoEntries => write!(f, "max-entries must be at least 1"),
            Self::PipelineRange => write!(f, "the pipeline depth must be 1 to {MAX_PIPELINE}"),
            Self::NothingToSnapshot => write!(f, "snapshot-at must be at least 1, or off"),
            Self::EmptyChunk => write!(f, "snapshot-chunk must be at least 1"),
        }
    }
}

impl std::error::Error for ConfigError {}

impl Config {
    /// Returns whether lease reads are on and voters honor leases (dissertation §6.4.1). A voter
    /// honors a lease by ignoring candidates until the lease expires, which requires leader
    /// stickiness.
    #[must_use]
    pub fn protects_leases(&self) -> bool {
        self.lease && self.leader_stickiness
    }

    /// Returns how long a lease lasts, or `None` if lease reads are off or voters do not honor
    /// leases.
    #[must_use]
    pub fn lease_duration(&self) -> Option<Micros> {
        self.protects_leases().then_some(self.election_timeout_min_us)
    }

    /// Returns whether lease reads are on without leader stickiness. This is unsafe: voters can
    /// elect a new leader while the old one still answers reads under its lease.
    #[must_use]
    pub fn has_unsafe_leases(&self) -> bool {
        self.lease && !self.leader_stickiness
    }

    /// Checks that every setting is within its range.
    ///
    /// # Errors
    /// Returns the first [`ConfigError`] found.
    pub fn validate(&self) -> Result<(), ConfigError> {
        let period = MIN_PERIOD_US..=MAX_TIMER_US;
        let checks = [
            (
                self.election_timeout_min_us <= self.election_timeout_max_us,
                ConfigError::ElectionTimeoutReversed,
            ),
            (
                period.contains(&self.election_timeout_min_us)
                    && period.contains(&self.election_timeout_max_us),
                ConfigError::ElectionTimeoutRange,
            ),
            (period.contains(&self.heartbeat_us), ConfigError::HeartbeatRange),
            (period.contains(&self.retry_us), ConfigError::RetryRange),
            (self.max_entries > 0, ConfigError::NoEntries),
            ((1..=MAX_PIPELINE).contains(&self.pipeline), ConfigError::PipelineRange),
            (self.snapshot_at != Some(0), ConfigError::NothingToSnapshot),
            (self.snapshot_chunk > 0, ConfigError::EmptyChunk),
        ];
        checks.into_iter().find(|(holds, _)| !holds).map_or(Ok(()), |(_, error)| Err(error))
    }
}
