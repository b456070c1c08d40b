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

    /// Checks that every setting is within its range.
    ///
    /// # Errors
    /// Returns the first [`SettingsError`] found.
    pub fn validate(&self) -> Result<(), SettingsError> {
        self.raft.validate()?;
        let checks = [
            ((1..=MAX_SERVERS).contains(&self.servers), SettingsError::Servers),
            (self.latency_min_us <= self.latency_max_us, SettingsError::LatencyReversed),
            (self.latency_max_us <= MAX_LATENCY_US, SettingsError::LatencyRange),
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
