//! The commands that drive a cluster, and their limits.

use raft::{
    BreakableRule, Index, LearnerChange, Message, Micros, Persistent, ServerId, ServerSet, Term,
    Value,
};

use crate::network::EnvelopeId;
use crate::settings::Settings;

/// The number of log entries at which a leader stops accepting commands.
pub const MAX_LOG_ENTRIES: usize = 10_000;

/// The maximum number of steps in one [`Command::Run`].
pub const MAX_EVENTS_PER_RUN: usize = 1_000_000;

/// The maximum virtual time: one day.
pub const MAX_TIME_US: Micros = 86_400_000_000;

/// The maximum term in a server's initial state or in a forged message.
pub const MAX_TERM: Term = 1_000_000;

/// The maximum `prevLogIndex` or snapshot index in a forged message. It is bounded because the
/// safety checker tracks every entry up to that index.
pub const MAX_INDEX: Index = 100_000;

/// An external input to the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Command {
    /// Changes the settings, except for the number of servers, the seed and the disabled rules.
    Set(Box<Settings>),
    /// Gives a server its initial persistent state. Allowed only before the first step.
    Boot(ServerId, Persistent),
    /// Pauses the clock. Each [`Command::Step`] then delivers the oldest message in flight.
    Hold,
    /// Resumes the clock. Each [`Command::Step`] then processes the next event in time order.
    Flow,
    /// Advances the clock to this time and processes all events that are due by then, even if the
    /// clock is paused.
    Run(Micros),
    /// Processes exactly one event, such as a delivery, a loss or a timeout.
    Step,
    /// Makes a server's election timer expire now.
    Timeout(ServerId),
    /// Sets a server's election timer to expire after this duration. The server can still reset the
    /// timer before then.
    SetTimer(ServerId, Micros),
    /// Makes a leader send heartbeats now.
    Heartbeat(ServerId),
    /// Submits a client command to this server, or to the leader if `None`.
    Request(Option<ServerId>, Value),
    /// Delivers a message now.
    Deliver(EnvelopeId),
    /// Drops a message.
    Drop(EnvelopeId),
    /// Duplicates a message.
    Duplicate(EnvelopeId),
    /// Injects a forged message from the first server to the second.
    Forge(ServerId, ServerId, Message),
    /// Crashes a server, which loses its volatile state.
    Crash(ServerId),
    /// Restarts a crashed server from its persistent state.
    Restart(ServerId),
    /// Pauses a server. It keeps its state but processes no messages or timers.
    Pause(ServerId),
    /// Resumes a paused server.
    Resume(ServerId),
    /// Partitions the network into these groups. Servers that are not listed form one more group.
    Split(Vec<ServerSet>),
    /// Cuts the one-way link from the first server to the second.
    Cut(ServerId, ServerId),
    /// Removes the partition and restores all cut links.
    Heal,
    /// Restores one cut link. A partition remains in place.
    HealLink(ServerId, ServerId),
    /// Forces an election that ends in a split vote.
    SplitVote,
    /// Submits a client read to this server, or to the leader if `None`.
    Read(Option<ServerId>),
    /// Submits a client read to this server, which serves it even if it is a follower (dissertation
    /// §6.4).
    FollowerRead(ServerId),
    /// Asks the leader to change the voters to this set (§6). Any of these servers that do not
    /// exist yet are started, provided that their IDs are the next unused ones.
    ChangeMembers(ServerSet),
    /// Asks the leader to add, remove, promote or demote a learner (dissertation §4.2.1). If the
    /// server does not exist yet, it is started first, provided that its ID is the next unused one.
    ChangeLearner(LearnerChange, ServerId),
    /// Makes a server compact its applied entries into a snapshot (§7).
    TakeSnapshot(ServerId),
    /// Asks the first server to transfer leadership to the second (dissertation §3.10).
    Transfer(ServerId, ServerId),
    /// Dictates how a server responds to the next request that it receives, even if that violates
    /// the protocol.
    Deviate(ServerId, Deviation),
    /// Disables a rule.
    Break(BreakableRule),
    /// Restores a disabled rule.
    Restore(BreakableRule),
    /// Erases a server's disk. A running or paused server is restarted, and a crashed one stays
    /// down. A server that is no longer a voter also forgets the initial configuration.
    Wipe(ServerId),
    /// Makes the server's current disk write fail. If no write is in progress, the next one fails.
    FailWrite(ServerId),
    /// Completes the server's current disk write now.
    FinishWrite(ServerId),
    /// Sets the minimum and maximum write latency of one server's disk. `None` reverts to
    /// [`Settings::disk_us`].
    SetDisk(ServerId, Option<(Micros, Micros)>),
}

impl Command {
    /// Returns [`Self::Set`]. Its settings are boxed because they are far larger than any other command.
    #[must_use]
    pub fn set(settings: Settings) -> Self {
        Self::Set(Box::new(settings))
    }

    /// Returns the target of a per-server action, such as a crash or a timeout.
    #[must_use]
    pub fn server(&self) -> Option<ServerId> {
        match self {
            Self::Timeout(server)
            | Self::Heartbeat(server)
            | Self::Crash(server)
            | Self::Restart(server)
            | Self::Pause(server)
            | Self::Resume(server)
            | Self::FollowerRead(server)
            | Self::TakeSnapshot(server)
            | Self::Wipe(server)
            | Self::FailWrite(server)
            | Self::FinishWrite(server) => Some(*server),
            _ => None,
        }
    }
}

/// A response that a server is forced to give to its next request, regardless of what the protocol
/// requires.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Deviation {
    /// The server grants its vote or accepts the entries.
    Yes,
    /// The server rejects the request.
    No,
    /// The server does not reply.
    Silence,
}
