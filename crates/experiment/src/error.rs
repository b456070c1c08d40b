//! The parameters of the election experiment, their limits, and the errors for invalid values.

use std::fmt;
use std::ops::RangeInclusive;

use cluster::{MAX_ENVELOPES, MAX_LATENCY_US};
use raft::{MAX_SERVERS, MIN_PERIOD_US};
use script::Span;

/// A parameter of an experiment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Parameter {
    /// The election timeout.
    Timeout,
    /// The one-way network latency.
    Latency,
    /// The cluster size.
    Servers,
    /// The latency of a disk write.
    Disk,
    /// Whether the followers' logs are equal when the leader crashes.
    Logs,
    /// The number of trials.
    Trials,
    /// The seed.
    Seed,
}

impl Parameter {
    /// All parameters, in declaration order.
    pub const ALL: [Self; 7] = [
        Self::Timeout,
        Self::Latency,
        Self::Servers,
        Self::Disk,
        Self::Logs,
        Self::Trials,
        Self::Seed,
    ];

    /// Returns the name that identifies the parameter in URLs.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Timeout => "timeout",
            Self::Latency => "latency",
            Self::Servers => "servers",
            Self::Disk => "disk",
            Self::Logs => "logs",
            Self::Trials => "trials",
            Self::Seed => "seed",
        }
    }

    /// Returns the allowed values of a numeric parameter. Durations are in microseconds.
    #[must_use]
    pub fn limits(self) -> RangeInclusive<u64> {
        match self {
            // The heartbeat interval is half the timeout, so the lower limit is twice the shortest
            // valid interval. The upper limit lets a whole trial fit in a single `run` command in a
            // script.
            Self::Timeout => 2 * MIN_PERIOD_US..=30_000_000,
            Self::Latency | Self::Disk => 0..=MAX_LATENCY_US,
            // A smaller cluster has no majority once its leader has crashed.
            Self::Servers => 3..=MAX_SERVERS as u64,
            Self::Trials => 1..=100_000,
            Self::Logs | Self::Seed => 0..=u64::MAX,
        }
    }
}

/// The reason why an experiment cannot run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Error {
    /// The value of this parameter is malformed or outside its [limits](Parameter::limits).
    Invalid(Parameter),
    /// No parameter has this name.
    UnknownParameter(String),
    /// A trial needs more than [`MAX_ENVELOPES`] messages in flight.
    NetworkFull,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Invalid(parameter) => describe_limits(*parameter, f),
            Self::UnknownParameter(name) => {
                let names = Parameter::ALL.map(Parameter::name).join(", ");
                write!(f, "unknown parameter `{name}`; expected one of: {names}")
            }
            Self::NetworkFull => write!(
                f,
                "a trial needs more than {MAX_ENVELOPES} messages in flight; lower the latency or \
                 raise the minimum election timeout"
            ),
        }
    }
}

impl std::error::Error for Error {}

fn describe_limits(parameter: Parameter, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let (min, max) = parameter.limits().into_inner();
    let mut range = |what: &str| {
        let (min, max) = (Span(min), Span(max));
        write!(f, "the {what} must be between {min} and {max}, with the minimum first")
    };
    match parameter {
        Parameter::Timeout => range("election timeout"),
        Parameter::Latency => range("latency"),
        Parameter::Disk => range("disk latency"),
        Parameter::Servers => write!(f, "the cluster must have {min} to {max} servers"),
        Parameter::Trials => write!(f, "the number of trials must be {min} to {max}"),
        Parameter::Logs => write!(f, "the logs must be `equal` or `unequal`"),
        Parameter::Seed => write!(f, "the seed must be a whole number from {min} to {max}"),
    }
}
