//! The settings of a simulation.

use std::fmt;

use raft::{
    Config, ConfigError, MAX_SERVERS, MAX_TIMER_US, MIN_PERIOD_US, Micros, ServerId, ServerSet,
};

/// The maximum one-way latency: ten seconds.
pub const MAX_LATENCY_US: Micros = 10_000_000;

/// The parameters of a run. With the same settings, applying the same commands at the same times
/// always produces the same run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Settings {
    /// The initial number of servers, 1 to 9.
    pub servers: usize,
    /// The seed for all randomness.
    pub seed: u64,
    /// The servers' timeouts and optional features.
    pub raft: Config,
    /// The minimum message latency.
    pub latency_min_us: Micros,
    /// The maximum message latency. Each latency is chosen at random between the two bounds.
    pub latency_max_us: Micros,
    /// The servers whose messages have a latency of their own.
    pub server_latencies: ServerLatencies,
    /// The percentage of messages that are lost.
    pub loss_percent: u8,
    /// The percentage of messages that are duplicated.
    pub duplication_percent: u8,
    /// How long a client waits before it retries on another server (§8), or `None` if clients never
    /// retry. Clients that retry use sessions.
    pub client_retry_us: Option<Micros>,
    /// The minimum and maximum latency of a disk write, or `None` for instant writes.
    pub disk_us: Option<(Micros, Micros)>,
    /// The servers whose disks acknowledge writes without making them durable.
    pub disk_lies: ServerSet,
    /// The drift of each server's clock.
    pub clocks: ClockDrifts,
}

/// The minimum and maximum latency of the servers that have their own. It replaces the cluster's
/// latency for the messages that such a server sends or receives.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ServerLatencies {
    servers: ServerSet,
    /// The bounds in microseconds, or zeros. They are narrow because every snapshot of a cluster
    /// copies the settings.
    ranges: [(u32, u32); MAX_SERVERS],
}

impl ServerLatencies {
    /// Returns whether every server has the cluster's latency.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.servers.is_empty()
    }

    /// Returns this server's own latency, if it has one.
    #[must_use]
    pub fn of(&self, server: ServerId) -> Option<(Micros, Micros)> {
        let (min, max) = self.ranges[server.slot()];
        self.servers.contains(server).then_some((min.into(), max.into()))
    }

    /// Returns a copy in which `server` has this latency, or the cluster's if it is `None`.
    #[must_use]
    pub fn with(mut self, server: ServerId, latency: Option<(Micros, Micros)>) -> Self {
        // A bound that does not fit stays above `MAX_LATENCY_US`, so validation still rejects it.
        let narrow = |bound: Micros| u32::try_from(bound).unwrap_or(u32::MAX);
        let (min, max) = latency.unwrap_or_default();
        self.ranges[server.slot()] = (narrow(min), narrow(max));
        self.servers = match latency {
            Some(_) => self.servers.with(server),
            None => self.servers.without(server),
        };
        self
    }
}

/// The drift of each server's clock, in percent. A positive drift means that the clock runs fast.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ClockDrifts([i8; MAX_SERVERS]);

impl ClockDrifts {
    /// Returns the drift of this server's clock, in percent.
    #[must_use]
    pub fn of(self, server: ServerId) -> i8 {
        self.0[server.slot()]
    }

    /// Returns a copy in which the drift of `server` is `percent`.
    #[must_use]
    pub fn with(mut self, server: ServerId, percent: i8) -> Self {
        self.0[server.slot()] = percent;
        self
    }
}

/// The allowed range of clock drift, in percent.
pub const CLOCK_PERCENT: std::ops::RangeInclusive<i8> = -50..=100;

impl Default for Settings {
    fn default() -> Self {
        Self {
            servers: 5,
            seed: 1,
            raft: Config::default(),
            latency_min_us: 10_000,
            latency_max_us: 15_000,
            server_latencies: ServerLatencies::default(),
            loss_percent: 0,
            duplication_percent: 0,
            client_retry_us: None,
            disk_us: None,
            disk_lies: ServerSet::default(),
            clocks: ClockDrifts::default(),
        }
    }
}

/// The reason why the [`Settings`] are invalid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SettingsError {
    /// The number of servers is not between 1 and 9.
    Servers,
    /// The servers' [`Config`] is invalid.
    Raft(ConfigError),
    /// The minimum latency exceeds the maximum.
    LatencyReversed,
    /// The latency exceeds [`MAX_LATENCY_US`].
    LatencyRange,
    /// A percentage exceeds 100.
    Percent,
    /// The client retry interval is below [`MIN_PERIOD_US`] or above [`MAX_TIMER_US`].
    ClientRetryRange,
    /// The write latency exceeds [`MAX_LATENCY_US`], or its minimum exceeds its maximum.
    DiskRange,
    /// A clock drift is outside [`CLOCK_PERCENT`].
    ClockRange,
}

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Servers => write!(f, "a cluster must have 1 to {MAX_SERVERS} servers"),
            Self::Raft(error) => error.fmt(f),
            Self::LatencyReversed => write!(f, "the minimum latency exceeds the maximum"),
            Self::LatencyRange => {
                write!(f, "the latency cannot exceed {} s", MAX_LATENCY_US / 1_000_000)
            }
            Self::Percent => write!(f, "a percentage must be 0 to 100"),
            Self::ClientRetryRange => write!(
                f,
                "client-retry must be {} ms to {} s, or off",
                MIN_PERIOD_US / 1_000,
                MAX_TIMER_US / 1_000_000
            ),
            Self::DiskRange => write!(
                f,
                "the write latency cannot exceed {} s, and its minimum cannot exceed its maximum",
                MAX_LATENCY_US / 1_000_000
            ),
            Self::ClockRange => {
                write!(
                    f,
                    "clock drift must be {}% to +{}%",
                    CLOCK_PERCENT.start(),
                    CLOCK_PERCENT.end()
                )
            }
        }
    }
}

impl std::error::Error for SettingsError {}

impl From<ConfigError> for SettingsError {
    fn from(error: ConfigError) -> Self {
        Self::Raft(error)
    }
}

impl Settings {
    /// Returns one server's config, with its timeouts scaled by its clock drift. A fast clock makes
    /// the timeouts shorter.
    #[must_use]
    pub fn config_of(&self, server: ServerId) -> Config {
        let speed = (100 + i16::from(self.clocks.of(server))).unsigned_abs();
        if speed == 100 {
            return self.raft;
        }
        let scaled = |duration: Micros| duration * 100 / Micros::from(speed);
        Config {
            election_timeout_min_us: scaled(self.raft.election_timeout_min_us),
            election_timeout_max_us: scaled(self.raft.election_timeout_max_us),
            heartbeat_us: scaled(self.raft.heartbeat_us),
            retry_us: scaled(self.raft.retry_us),
            ..self.raft
        }
    }

    /// Returns the minimum and maximum latency of a message between two servers. If both have their
    /// own latency, each draws one, and the larger counts.
    #[must_use]
    pub fn link_latency_us(&self, one: ServerId, other: ServerId) -> (Micros, Micros) {
        match (self.server_latencies.of(one), self.server_latencies.of(other)) {
            (Some(first), Some(second)) => (first.0.max(second.0), first.1.max(second.1)),
            (Some(own), None) | (None, Some(own)) => own,
            (None, None) => (self.latency_min_us, self.latency_max_us),
        }
    }

    /// Returns bounds on the latency of a message between any two servers.
    #[must_use]
    pub fn latency_bounds_us(&self) -> (Micros, Micros) {
        let (mut min, mut max) = (self.latency_min_us, self.latency_max_us);
        let latencies = &self.server_latencies;
        for own in latencies.servers.iter().filter_map(|server| latencies.of(server)) {
            (min, max) = (min.min(own.0), max.max(own.1));
        }
        (min, max)
    }

    /// Returns the latency that the page gives a server to move it far away. By default, that is 80
    /// to 100 ms.
    #[must_use]
    pub fn far_latency_us(&self) -> (Micros, Micros) {
        let add = |latency: Micros, extra: Micros| (latency + extra).min(MAX_LATENCY_US);
        (add(self.latency_min_us, 70_000), add(self.latency_max_us, 85_000))
    }

    /// Checks that every setting is within its range.
    ///
    /// # Errors
    /// Returns the first [`SettingsError`] found.
    pub fn validate(&self) -> Result<(), SettingsError> {
        self.raft.validate()?;
        let (_, max_latency_us) = self.latency_bounds_us();
        let is_ordered = self.latency_min_us <= self.latency_max_us
            && self.server_latencies.ranges.iter().all(|(min, max)| min <= max);
        let checks = [
            ((1..=MAX_SERVERS).contains(&self.servers), SettingsError::Servers),
            (is_ordered, SettingsError::LatencyReversed),
            (max_latency_us <= MAX_LATENCY_US, SettingsError::LatencyRange),
            (self.loss_percent <= 100, SettingsError::Percent),
            (self.duplication_percent <= 100, SettingsError::Percent),
            (
                self.client_retry_us
                    .is_none_or(|retry| (MIN_PERIOD_US..=MAX_TIMER_US).contains(&retry)),
                SettingsError::ClientRetryRange,
            ),
            (
                self.disk_us.is_none_or(|(min, max)| min <= max && max <= MAX_LATENCY_US),
                SettingsError::DiskRange,
            ),
            (
                self.clocks.0.iter().all(|percent| CLOCK_PERCENT.contains(percent)),
                SettingsError::ClockRange,
            ),
        ];
        checks.into_iter().find(|(holds, _)| !holds).map_or(Ok(()), |(_, error)| Err(error))
    }
}
