//! The settings of the election experiment, which repeatedly crashes a leader and measures the
//! downtime.

use std::fmt;
use std::str::FromStr;

use cluster::Settings;
use raft::{Config, Micros};

use crate::duration::Interval;
use crate::error::{Error, Parameter};

/// The time limit of a trial, in multiples of the maximum election timeout.
const LIMIT_IN_TIMEOUTS: u64 = 100;

/// The logs of the followers when the leader crashes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Logs {
    /// All logs are the same, so any follower can win.
    Equal,
    /// Each follower's log has a different length, so the election restriction (§5.4.1) keeps the
    /// followers with the shortest logs from winning.
    Unequal,
}

impl Logs {
    /// Returns the name that identifies this option in URLs and on the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Equal => "equal",
            Self::Unequal => "unequal",
        }
    }
}

/// The settings of an experiment.
///
/// The text form is a query string, such as `timeout=150-155&servers=7`. It always includes the
/// timeout. The other parameters appear only if they differ from [`Setup::FIGURE_16`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Setup {
    /// The election timeout.
    pub timeout: Interval,
    /// The one-way network latency.
    pub latency: Interval,
    /// The cluster size, including the leader that crashes.
    pub servers: usize,
    /// The latency of a disk write. Zero makes writes instant.
    pub disk: Interval,
    /// The logs of the followers.
    pub logs: Logs,
    /// The number of trials.
    pub trials: u32,
    /// The seed from which each trial's seed is derived.
    pub seed: u64,
}

impl Default for Setup {
    /// Returns the simulator's default timing, with equal logs and instant disks.
    fn default() -> Self {
        let Settings { latency_min_us: min_us, latency_max_us: max_us, .. } = Settings::default();
        let (latency, disk) = (Interval { min_us, max_us }, Interval::ms(0, 0));
        Self { latency, disk, logs: Logs::Equal, ..Self::FIGURE_16 }
    }
}

impl Setup {
    /// The setup for Figure 16 in the paper. The paper does not give the network and disk latencies
    /// separately, only their combined time, so we fitted the two values to its median downtimes.
    /// See `docs/experiment.md`.
    pub const FIGURE_16: Self = Self {
        timeout: Interval::ms(150, 300),
        latency: Interval { min_us: 500, max_us: 500 },
        servers: 5,
        disk: Interval::ms(0, 7),
        logs: Logs::Unequal,
        trials: 1_000,
        seed: 1,
    };

    /// Returns a parameter's value in the form that [`Setup::with`] accepts.
    #[must_use]
    pub fn get(&self, parameter: Parameter) -> String {
        match parameter {
            Parameter::Timeout => self.timeout.in_ms("-"),
            Parameter::Latency => self.latency.in_ms("-"),
            Parameter::Servers => self.servers.to_string(),
            Parameter::Disk => self.disk.in_ms("-"),
            Parameter::Logs => self.logs.name().to_owned(),
            Parameter::Trials => self.trials.to_string(),
            Parameter::Seed => self.seed.to_string(),
        }
    }

    /// Returns this setup with one parameter changed.
    ///
    /// # Errors
    /// Fails if the value is malformed or the resulting setup is invalid.
    pub fn with(self, parameter: Parameter, value: &str) -> Result<Self, Error> {
        let value = value.trim();
        let parse = || {
            Some(match parameter {
                Parameter::Timeout => Self { timeout: Interval::parse(value)?, ..self },
                Parameter::Latency => Self { latency: Interval::parse(value)?, ..self },
                Parameter::Servers => Self { servers: value.parse().ok()?, ..self },
                Parameter::Disk => Self { disk: Interval::parse(value)?, ..self },
                Parameter::Logs => {
                    let mut all = [Logs::Equal, Logs::Unequal].into_iter();
                    Self { logs: all.find(|logs| logs.name() == value)?, ..self }
                }
                Parameter::Trials => Self { trials: value.parse().ok()?, ..self },
                Parameter::Seed => Self { seed: value.parse().ok()?, ..self },
            })
        };
        let setup = parse().ok_or(Error::Invalid(parameter))?;
        setup.validate().map(|()| setup)
    }

    /// Checks every parameter against its limits.
    ///
    /// # Errors
    /// Returns the first invalid parameter.
    pub(crate) fn validate(&self) -> Result<(), Error> {
        let (servers, trials) = (self.servers as u64, u64::from(self.trials));
        let ranges = [
            (Parameter::Timeout, self.timeout.min_us, self.timeout.max_us),
            (Parameter::Latency, self.latency.min_us, self.latency.max_us),
            (Parameter::Servers, servers, servers),
            (Parameter::Disk, self.disk.min_us, self.disk.max_us),
            (Parameter::Trials, trials, trials),
        ];
        ranges.into_iter().try_for_each(|(parameter, min, max)| {
            let limits = parameter.limits();
            let is_valid = min <= max && limits.contains(&min) && limits.contains(&max);
            is_valid.ok_or(Error::Invalid(parameter))
        })
    }

    /// Returns the parameters whose values differ between `self` and `other`, ignoring the timeout.
    pub fn differences(self, other: Self) -> impl Iterator<Item = Parameter> {
        let differs = move |it: &Parameter| self.get(*it) != other.get(*it);
        Parameter::ALL.into_iter().filter(|it| *it != Parameter::Timeout).filter(differs)
    }

    /// Returns the downtime after which a trial is abandoned and counted as unfinished.
    #[must_use]
    pub fn limit_us(&self) -> Micros {
        LIMIT_IN_TIMEOUTS * self.timeout.max_us
    }

    /// Returns the cluster settings for one trial.
    pub(crate) fn settings(&self, seed: u64) -> Settings {
        let raft = Config {
            election_timeout_min_us: self.timeout.min_us,
            election_timeout_max_us: self.timeout.max_us,
            heartbeat_us: self.timeout.min_us / 2,
            // The network loses no messages, so retrying sooner would only send more requests to
            // the crashed leader.
            retry_us: self.timeout.max_us,
            leader_stickiness: false,
            ..Config::default()
        };
        Settings {
            servers: self.servers,
            seed,
            raft,
            latency_min_us: self.latency.min_us,
            latency_max_us: self.latency.max_us,
            disk_us: (self.disk.max_us > 0).then_some((self.disk.min_us, self.disk.max_us)),
            ..Settings::default()
        }
    }
}

impl fmt::Display for Setup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", Parameter::Timeout.name(), self.get(Parameter::Timeout))?;
        self.differences(Self::FIGURE_16)
            .try_for_each(|parameter| write!(f, "&{}={}", parameter.name(), self.get(parameter)))
    }
}

impl FromStr for Setup {
    type Err = Error;

    fn from_str(query: &str) -> Result<Self, Error> {
        query.split('&').filter(|pair| !pair.is_empty()).try_fold(Self::FIGURE_16, |setup, pair| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            let parameter = Parameter::ALL.into_iter().find(|it| it.name() == name);
            setup.with(parameter.ok_or_else(|| Error::UnknownParameter(name.to_owned()))?, value)
        })
    }
}
