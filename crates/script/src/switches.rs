//! The optional Raft features that can be toggled while the cluster runs.

use cluster::{MAX_LATENCY_US, Settings};
use raft::{MAX_PIPELINE, Micros};
use text::{Key, key};

/// A switch in the settings panel. Some switches also have a numeric value while they are on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Switch {
    /// A server runs a pre-vote before it starts an election.
    PreVote,
    /// A server that has recently heard from a leader ignores candidates.
    LeaderStickiness,
    /// A leader steps down when it does not hear from a majority.
    CheckQuorum,
    /// A new leader appends a no-op entry.
    NoOp,
    /// A server takes snapshots automatically. The value is the number of entries that it applies
    /// before taking one.
    SnapshotAt,
    /// Clients retry their requests. The value is how long they wait before retrying.
    ClientRetry,
    /// Disk writes take time. The value is the longest that a write can take.
    Disk,
    /// A leader that holds a lease serves reads without first confirming that it is still the
    /// leader.
    Lease,
    /// When a follower rejects entries, the leader moves `nextIndex` back by a whole term rather
    /// than by one entry.
    BackUpByTerms,
    /// A leader sends entries without waiting for replies.
    Pipeline,
    /// The membership changes one server at a time.
    SingleServerChanges,
}

/// The unit of a switch's value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// The switch has no value.
    None,
    /// Entries.
    Entries,
    /// Milliseconds.
    Milliseconds,
    /// Messages in flight.
    Messages,
}

const US_PER_MS: Micros = 1_000;

impl Switch {
    /// All switches, in the order of the panel.
    pub const ALL: [Self; 11] = [
        Self::PreVote,
        Self::LeaderStickiness,
        Self::CheckQuorum,
        Self::NoOp,
        Self::SnapshotAt,
        Self::ClientRetry,
        Self::Disk,
        Self::Lease,
        Self::BackUpByTerms,
        Self::Pipeline,
        Self::SingleServerChanges,
    ];

    /// Returns the catalog keys of the switch's label and its explanation.
    #[must_use]
    pub fn keys(self) -> (Key, Key) {
        match self {
            Self::PreVote => (key!("setting-pre-vote"), key!("explain-pre-vote")),
            Self::LeaderStickiness => {
                (key!("setting-leader-stickiness"), key!("explain-leader-stickiness"))
            }
            Self::CheckQuorum => (key!("setting-check-quorum"), key!("explain-check-quorum")),
            Self::NoOp => (key!("setting-no-op"), key!("explain-no-op")),
            Self::SnapshotAt => (key!("setting-snapshot-at"), key!("explain-snapshot-at")),
            Self::ClientRetry => (key!("setting-client-retry"), key!("explain-client-retry")),
            Self::Disk => (key!("setting-disk"), key!("explain-disk")),
            Self::Lease => (key!("setting-lease"), key!("explain-lease")),
            Self::BackUpByTerms => (key!("setting-backup"), key!("explain-backup")),
            Self::Pipeline => (key!("setting-pipeline"), key!("explain-pipeline")),
            Self::SingleServerChanges => (key!("setting-single"), key!("explain-single")),
        }
    }

    /// Returns the unit of the switch's value.
    #[must_use]
    pub fn unit(self) -> Unit {
        match self {
            Self::PreVote
            | Self::LeaderStickiness
            | Self::CheckQuorum
            | Self::NoOp
            | Self::Lease
            | Self::BackUpByTerms
            | Self::SingleServerChanges => Unit::None,
            Self::SnapshotAt => Unit::Entries,
            Self::ClientRetry | Self::Disk => Unit::Milliseconds,
            Self::Pipeline => Unit::Messages,
        }
    }

    /// Returns the switch's value, or `None` if it is off. For a plain on/off switch, the value is
    /// 1 while it is on.
    #[must_use]
    pub fn value(self, settings: &Settings) -> Option<u64> {
        let on = |on: bool| on.then_some(1);
        match self {
            Self::PreVote => on(settings.raft.pre_vote),
            Self::LeaderStickiness => on(settings.raft.leader_stickiness),
            Self::CheckQuorum => on(settings.raft.check_quorum),
            Self::NoOp => on(settings.raft.no_op),
            Self::Lease => on(settings.raft.lease),
            Self::SnapshotAt => settings.raft.snapshot_at.map(|entries| entries as u64),
            Self::ClientRetry => settings.client_retry_us.map(|retry| retry / US_PER_MS),
            Self::Disk => settings.disk_us.map(|(_, longest)| longest / US_PER_MS),
            Self::BackUpByTerms => on(settings.raft.back_up_by_terms),
            Self::SingleServerChanges => on(settings.raft.single_server_changes),
            Self::Pipeline => Some(settings.raft.pipeline as u64).filter(|&depth| depth > 1),
        }
    }

    /// Returns the switch's initial, minimum and maximum values, in that order.
    #[must_use]
    pub fn range(self) -> (u64, u64, u64) {
        match self.unit() {
            _ if self == Self::Disk => (10, 0, MAX_LATENCY_US / US_PER_MS),
            Unit::None => (1, 1, 1),
            Unit::Entries => (4, 1, 1_000),
            Unit::Milliseconds => (200, 1, 60_000),
            Unit::Messages => (4, 2, MAX_PIPELINE as u64),
        }
    }

    /// Returns a copy of `settings` with this switch set to `value`. `None` turns the switch off.
    #[must_use]
    pub fn set(self, settings: &Settings, value: Option<u64>) -> Settings {
        let mut settings = *settings;
        match self {
            Self::BackUpByTerms => settings.raft.back_up_by_terms = value.is_some(),
            Self::Pipeline => settings.raft.pipeline = value.unwrap_or(1) as usize,
            Self::SingleServerChanges => settings.raft.single_server_changes = value.is_some(),
            Self::PreVote => settings.raft.pre_vote = value.is_some(),
            Self::LeaderStickiness => settings.raft.leader_stickiness = value.is_some(),
            Self::CheckQuorum => settings.raft.check_quorum = value.is_some(),
            Self::NoOp => settings.raft.no_op = value.is_some(),
            Self::Lease => settings.raft.lease = value.is_some(),
            Self::SnapshotAt => settings.raft.snapshot_at = value.map(|entries| entries as usize),
            Self::ClientRetry => {
                settings.client_retry_us = value.map(|ms| ms.saturating_mul(US_PER_MS));
            }
            Self::Disk => {
                let longest = value.map(|ms| ms.saturating_mul(US_PER_MS));
                settings.disk_us = longest.map(|longest| (longest / 2, longest));
            }
        }
        settings
    }

    /// Returns a copy of `settings` in which this switch has the same value as in `others`.
    #[must_use]
    pub fn with_value_of(self, settings: &Settings, others: &Settings) -> Settings {
        match self {
            Self::Disk => Settings { disk_us: others.disk_us, ..*settings },
            _ => self.set(settings, self.value(others)),
        }
    }
}
