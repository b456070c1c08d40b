//! The timing and network parameters that both the New cluster form and the Settings sliders edit.

use cluster::{MAX_LATENCY_US, Settings};
use raft::{MAX_TIMER_US, MIN_PERIOD_US};
use text::{Key, key};

use crate::ui::number::NumberUnit;

const US_PER_MS: u64 = 1_000;

/// A numeric setting. A duration is in milliseconds, and the loss is a percentage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Parameter {
    /// The minimum election timeout.
    TimeoutMin,
    /// The maximum election timeout.
    TimeoutMax,
    /// The heartbeat interval.
    Heartbeat,
    /// The minimum latency.
    LatencyMin,
    /// The maximum latency.
    LatencyMax,
    /// The share of messages that are lost.
    Loss,
}

impl Parameter {
    /// All parameters, in display order.
    pub const ALL: [Self; 6] = [
        Self::TimeoutMin,
        Self::TimeoutMax,
        Self::Heartbeat,
        Self::LatencyMin,
        Self::LatencyMax,
        Self::Loss,
    ];

    /// Returns the key of its label, which includes the unit.
    pub(super) fn key(self) -> Key {
        match self {
            Self::TimeoutMin => key!("new-timeout-min"),
            Self::TimeoutMax => key!("new-timeout-max"),
            Self::Heartbeat => key!("new-heartbeat"),
            Self::LatencyMin => key!("new-latency-min"),
            Self::LatencyMax => key!("new-latency-max"),
            Self::Loss => key!("new-loss"),
        }
    }

    pub(super) fn unit(self) -> NumberUnit {
        if self == Self::Loss { NumberUnit::Percent } else { NumberUnit::Milliseconds }
    }

    /// Returns the smallest and the largest value that the simulator accepts.
    pub(crate) fn range(self) -> (u64, u64) {
        match self {
            Self::TimeoutMin | Self::TimeoutMax | Self::Heartbeat => {
                (MIN_PERIOD_US / US_PER_MS, MAX_TIMER_US / US_PER_MS)
            }
            Self::LatencyMin | Self::LatencyMax => (0, MAX_LATENCY_US / US_PER_MS),
            Self::Loss => (0, 100),
        }
    }

    /// Returns its value in these settings.
    #[must_use]
    pub fn value(self, settings: &Settings) -> u64 {
        match self {
            Self::TimeoutMin => settings.raft.election_timeout_min_us / US_PER_MS,
            Self::TimeoutMax => settings.raft.election_timeout_max_us / US_PER_MS,
            Self::Heartbeat => settings.raft.heartbeat_us / US_PER_MS,
            Self::LatencyMin => settings.latency_min_us / US_PER_MS,
            Self::LatencyMax => settings.latency_max_us / US_PER_MS,
            Self::Loss => u64::from(settings.loss_percent),
        }
    }

    /// Returns the settings with a new value, which must be within [`Self::range`].
    pub(super) fn set(self, mut settings: Settings, value: u64) -> Settings {
        match self {
            Self::TimeoutMin => settings.raft.election_timeout_min_us = value * US_PER_MS,
            Self::TimeoutMax => settings.raft.election_timeout_max_us = value * US_PER_MS,
            Self::Heartbeat => settings.raft.heartbeat_us = value * US_PER_MS,
            Self::LatencyMin => settings.latency_min_us = value * US_PER_MS,
            Self::LatencyMax => settings.latency_max_us = value * US_PER_MS,
            Self::Loss => settings.loss_percent = value as u8,
        }
        settings
    }

    /// Returns the settings after a slider has moved to `value`. A minimum pushes its maximum up,
    /// and a maximum stops at its minimum, so the result is always valid and one drag can narrow a
    /// range to a single value.
    #[must_use]
    pub fn slide(self, settings: Settings, value: u64) -> Settings {
        let (min, max) = self.range();
        let mut settings = self.set(settings, value.clamp(min, max));
        let raft = &mut settings.raft;
        raft.election_timeout_max_us =
            raft.election_timeout_max_us.max(raft.election_timeout_min_us);
        settings.latency_max_us = settings.latency_max_us.max(settings.latency_min_us);
        settings
    }
}
