//! The reasons a command can be rejected.

use std::fmt;

use raft::{BreakableRule, ChangeRejection, MAX_TIMER_US, ServerId, TransferRejection};

use crate::check::Property;
use crate::client::MAX_CLIENTS;
use crate::command::{MAX_EVENTS_PER_RUN, MAX_INDEX, MAX_LOG_ENTRIES, MAX_TERM, MAX_TIME_US};
use crate::network::{EnvelopeId, MAX_ENVELOPES};
use crate::settings::SettingsError;

/// The reason a [`Command`](crate::Command) was rejected. A rejected command leaves the cluster
/// unchanged, unless the reason is [`Rejection::TooManyEvents`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rejection {
    /// The settings are invalid.
    Settings(SettingsError),
    /// The server does not exist.
    NoSuchServer(ServerId),
    /// The message is not in flight.
    NoSuchEnvelope(EnvelopeId),
    /// The run has stopped because this property was violated.
    Stopped(Property),
    /// The run has already started, so it is too late to set a server's initial state.
    AlreadyRunning,
    /// The server is crashed.
    IsCrashed(ServerId),
    /// The server is not crashed.
    IsNotCrashed(ServerId),
    /// The server is paused.
    IsPaused(ServerId),
    /// The server is not paused.
    IsNotPaused(ServerId),
    /// The server is a leader, so it has no election timer.
    IsLeader(ServerId),
    /// The server is not a leader, so it cannot send heartbeats.
    IsNotLeader(ServerId),
    /// No running server is a leader.
    NoLeader,
    /// The message's receiver is paused.
    ReceiverPaused(EnvelopeId, ServerId),
    /// The message is being held back to force a split vote.
    HeldBack(EnvelopeId),
    /// [`MAX_ENVELOPES`] messages are already in flight.
    TooManyEnvelopes,
    /// The server's log already has [`MAX_LOG_ENTRIES`] entries.
    LogFull(ServerId),
    /// A term exceeds [`MAX_TERM`].
    TermTooHigh,
    /// An index exceeds [`MAX_INDEX`].
    IndexTooHigh,
    /// The given log or vote is invalid: no server could have persisted it.
    ImpossibleState,
    /// The timer's duration exceeds [`MAX_TIMER_US`].
    TimerTooLong,
    /// The time is in the past.
    TimeInPast,
    /// The time exceeds [`MAX_TIME_US`].
    TimeTooLong,
    /// A [`Command::Run`](crate::Command::Run) stopped early, after processing
    /// [`MAX_EVENTS_PER_RUN`] events.
    TooManyEvents,
    /// No message is in flight and no timer is running.
    NothingCanHappen,
    /// The network has no partition and no cut link.
    NothingToHeal,
    /// The partition has fewer than two non-empty groups.
    OneSideOnly,
    /// The server is listed in two groups of a partition.
    OnTwoSides(ServerId),
    /// The link is already cut, or leads from a server to itself.
    AlreadyCut,
    /// The link is not cut. A partition does not count as a cut, even if it blocks the link.
    IsNotCut,
    /// A split vote cannot be forced, because a single server always wins its own election.
    SplitVoteAlone,
    /// A split vote cannot be forced, because too few voters are running and connected to form a
    /// majority.
    SplitVoteNoMajority,
    /// A split vote cannot be forced, because every running server is a leader or is too many terms
    /// behind to become a candidate.
    SplitVoteNoCandidate,
    /// A split vote cannot be forced, because pre-vote is on and no election starts while there is
    /// a leader.
    SplitVotePreVote,
    /// A forced split vote is already in progress.
    SplitVoteInProgress,
    /// The server is not a voter and cannot start an election.
    NotAVoter(ServerId),
    /// The leader rejected the membership change.
    Change(ChangeRejection),
    /// A new server was not given the next unused ID. The field holds the ID that it must have.
    NextServer(ServerId),
    /// The server rejected the leadership transfer.
    Transfer(ServerId, TransferRejection),
    /// The server cannot take a snapshot, because it has applied no entries since its last one.
    NothingToCompact(ServerId),
    /// The server cannot take a snapshot, because it does not know the configuration that was in
    /// effect at its last applied entry. A snapshot must include it.
    NoConfiguration(ServerId),
    /// The rule is already disabled.
    IsBroken(BreakableRule),
    /// The rule is not disabled.
    IsNotBroken(BreakableRule),
    /// [`MAX_CLIENTS`] client requests are already pending.
    TooManyClients,
    /// The server has no disk write in progress.
    NotWriting(ServerId),
    /// The server's next write is already set to fail.
    WillFailToWrite(ServerId),
    /// The server's disk is configured to report every write as successful, so a write cannot fail.
    DiskLies(ServerId),
}

impl fmt::Display for Rejection {
    #[expect(clippy::too_many_lines, reason = "one match arm per variant")]
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Settings(error) => error.fmt(f),
            Self::NoSuchServer(server) => write!(f, "server {server} does not exist"),
            Self::NoSuchEnvelope(envelope) => write!(f, "message {envelope} is not in flight"),
            Self::Stopped(property) => {
                write!(f, "the run has stopped: {} is violated", property.name())
            }
            Self::AlreadyRunning => write!(f, "boot is only allowed before the first event"),
            Self::IsCrashed(server) => write!(f, "{server} is crashed"),
            Self::IsNotCrashed(server) => write!(f, "{server} is not crashed"),
            Self::IsPaused(server) => write!(f, "{server} is paused"),
            Self::IsNotPaused(server) => write!(f, "{server} is not paused"),
            Self::IsLeader(server) => {
                write!(f, "{server} is the leader and has no election timer")
            }
            Self::IsNotLeader(server) => write!(f, "{server} is not a leader"),
            Self::NoLeader => write!(f, "no running server is a leader"),
            Self::ReceiverPaused(envelope, server) => {
                write!(f, "cannot deliver message {envelope}: {server} is paused")
            }
            Self::HeldBack(envelope) => {
                write!(f, "message {envelope} is held back until the split vote is over")
            }
            Self::TooManyEnvelopes => {
                write!(f, "at most {MAX_ENVELOPES} messages can be in flight")
            }
            Self::LogFull(server) => {
                write!(f, "the log of {server} has reached the limit of {MAX_LOG_ENTRIES} entries")
            }
            Self::TermTooHigh => write!(f, "a term cannot exceed {MAX_TERM}"),
            Self::IndexTooHigh => write!(f, "an index cannot exceed {MAX_INDEX}"),
            Self::ImpossibleState => write!(
                f,
                "invalid persistent state: log terms must be at least 1, must not decrease and \
                 must not exceed the server's current term; the log can have at most \
                 {MAX_LOG_ENTRIES} entries; and the vote must be for an existing server"
            ),
            Self::TimerTooLong => {
                write!(f, "a timer cannot exceed {} s", MAX_TIMER_US / 1_000_000)
            }
            Self::TimeInPast => write!(f, "the clock cannot run backward"),
            Self::TimeTooLong => {
                write!(f, "the clock cannot advance past {} h", MAX_TIME_US / 3_600_000_000)
            }
            Self::TooManyEvents => {
                write!(f, "more than {MAX_EVENTS_PER_RUN} events in one `run` command")
            }
            Self::NothingCanHappen => {
                write!(f, "nothing can happen: no message is in flight and no timer is running")
            }
            Self::NothingToHeal => write!(f, "nothing to heal: the network is fully connected"),
            Self::OneSideOnly => write!(f, "a partition needs at least two groups of servers"),
            Self::OnTwoSides(server) => write!(f, "{server} cannot be on two sides of a partition"),
            Self::AlreadyCut => {
                write!(f, "the link is already cut or leads from a server to itself")
            }
            Self::IsNotCut => write!(f, "the link is not cut"),
            Self::SplitVoteAlone => {
                write!(f, "cannot split the vote: a single server is its own majority")
            }
            Self::SplitVoteNoMajority => {
                write!(f, "cannot split the vote: no majority is running and connected")
            }
            Self::SplitVoteNoCandidate => write!(
                f,
                "cannot split the vote: every running server is a leader or too many terms behind"
            ),
            Self::SplitVotePreVote => write!(
                f,
                "cannot split the vote while pre-vote is on and there is a leader: crash it first"
            ),
            Self::SplitVoteInProgress => write!(f, "a split vote is already in progress"),
            Self::NotAVoter(server) => {
                write!(f, "{server} is not a voter and cannot start an election")
            }
            Self::Change(rejection) => rejection.fmt(f),
            Self::NextServer(server) => write!(f, "the next new server must be {server}"),
            Self::Transfer(server, rejection) => {
                write!(f, "{server} cannot transfer leadership: {rejection}")
            }
            Self::NothingToCompact(server) => {
                write!(f, "{server} has no applied entries to compact")
            }
            Self::NoConfiguration(server) => write!(
                f,
                "{server} cannot take a snapshot: it knows no configuration for its applied entries yet"
            ),
            Self::IsBroken(rule) => write!(f, "the rule {} is already disabled", rule.name()),
            Self::IsNotBroken(rule) => write!(f, "the rule {} is not disabled", rule.name()),
            Self::TooManyClients => {
                write!(f, "at most {MAX_CLIENTS} client requests can be pending")
            }
            Self::NotWriting(server) => write!(f, "{server} has no disk write in progress"),
            Self::WillFailToWrite(server) => {
                write!(f, "the next write of {server} is already set to fail")
            }
            Self::DiskLies(server) => {
                write!(f, "the disk of {server} lies: it reports every write as successful")
            }
        }
    }
}

impl std::error::Error for Rejection {}

impl From<ChangeRejection> for Rejection {
    fn from(rejection: ChangeRejection) -> Self {
        Self::Change(rejection)
    }
}

impl From<SettingsError> for Rejection {
    fn from(error: SettingsError) -> Self {
        Self::Settings(error)
    }
}
