//! How a cluster is set up.

use std::fmt;

use raft::{
    Config, ConfigError, MAX_SERVERS, MAX_TIMER_US, MIN_PERIOD_US, Micros, ServerId, ServerSet,
};

/// The longest one-way latency: ten seconds.
pub const MAX_LATENCY_US: Micros = 10_000_000;

/// Everything that decides a run, besides the commands: equal settings and equal commands at
/// equal times make equal runs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Settings {
    /// How many servers there are, 1 to 9.
    pub servers: usize,
    /// Where all chance comes from.
    pub seed: u64,
    /// The timing of the servers.
    pub raft: Config,
    /// The shortest time that a message is under way.
    pub latency_min_us: Micros,
    /// The longest time that a message is under way; each one's is drawn between the two.
    pub latency_max_us: Micros,
    /// How many of a hundred messages are lost.
    pub loss_percent: u8,
    /// How many of a hundred messages arrive twice.
    pub duplication_percent: u8,
    /// How long a client waits for an answer before it asks another server (§8); `None` if
    /// clients give up. Clients that try again have sessions.
    pub client_retry_us: Option<Micros>,
    /// The shortest and the longest time that a write to a disk takes; `None` if it takes none.
    pub disk_us: Option<(Micros, Micros)>,
    /// Whose disks say that they have written what they have not.
    pub disk_lies: ServerSet,
    /// How fast the servers' clocks run.
    pub clocks: ClockDrifts,
}

/// By server: by how many percent its clock runs fast, or slow if that is below 0.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ClockDrifts([i8; MAX_SERVERS]);

impl ClockDrifts {
    /// By how many percent this server's clock runs fast.
    #[must_use]
    pub fn of(self, server: ServerId) -> i8 {
        self.0[server.slot()]
    }

    /// These drifts with this server's set to `percent`.
    #[must_use]
    pub fn with(mut self, server: ServerId, percent: i8) -> Self {
        self.0[server.slot()] = percent;
        self
    }
}

/// By how many percent a clock can run slow, and fast.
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

/// Why [`Settings`] can't be used.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SettingsError {
    /// Not 1 to 9 servers.
    Servers,
    /// The timing of the servers is off.
    Raft(ConfigError),
    /// The shortest latency is longer than the longest.
    LatencyReversed,
    /// The latency is over [`MAX_LATENCY_US`].
    LatencyRange,
    /// A share of more than 100 %.
    Percent,
    /// How long clients wait before they ask again is under [`MIN_PERIOD_US`] or over [`MAX_TIMER_US`].
    ClientRetryRange,
    /// A write takes longer than [`MAX_LATENCY_US`], or the shortest time is longer than the longest.
    DiskRange,
    /// A clock runs slower or faster than [`CLOCK_PERCENT`].
    ClockRange,
}

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Servers => write!(f, "a cluster has 1 to {MAX_SERVERS} servers"),
            Self::Raft(error) => error.fmt(f),
            Self::LatencyReversed => write!(f, "the shortest latency is longer than the longest"),
            Self::LatencyRange => {
                write!(f, "a latency is at most {} s", MAX_LATENCY_US / 1_000_000)
            }
            Self::Percent => write!(f, "a share is 0 % to 100 %"),
            Self::ClientRetryRange => write!(
                f,
                "client-retry is {} ms to {} s, or off",
                MIN_PERIOD_US / 1_000,
                MAX_TIMER_US / 1_000_000
            ),
            Self::DiskRange => write!(
                f,
                "a write takes at most {} s, and its shortest time comes first",
                MAX_LATENCY_US / 1_000_000
            ),
            Self::ClockRange => {
                write!(
                    f,
                    "a clock runs {}% to +{}% fast",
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
    /// How one server is set up. Where its clock runs fast, all that it waits for comes sooner.
    #[must_use]
    pub fn config_of(&self, server: ServerId) -> Config {
        let speed = (100 + i16::from(self.clocks.of(server))).unsigned_abs();
        if speed == 100 {
            return self.raft;
        }
        let own = |span: Micros| span * 100 / Micros::from(speed);
        Config {
            election_timeout_min_us: own(self.raft.election_timeout_min_us),
            election_timeout_max_us: own(self.raft.election_timeout_max_us),
            heartbeat_us: own(self.raft.heartbeat_us),
            retry_us: own(self.raft.retry_us),
            ..self.raft
        }
    }

    /// Says what can't be right.
    ///
    /// # Errors
    /// The first [`SettingsError`] there is.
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
