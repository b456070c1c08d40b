//! The events that a cluster reports.

use std::rc::Rc;

use raft::{
    BreakableRule, ClientSession, LearnerChange, Micros, ServerId, ServerSet, Term, Timer, Value,
};

use crate::check::Violation;
use crate::command::Deviation;
use crate::disk::PendingWrite;
use crate::network::{Envelope, EnvelopeId};
use crate::request::RequestId;
use crate::settings::Settings;

/// One entry in the event log of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// The virtual time.
    pub at: Micros,
    /// The step that the event belongs to, counted from 1. A step is a delivery, timeout or
    /// command, together with its consequences.
    pub step: u64,
    /// The event's content.
    pub kind: EventKind,
}

/// The content of an event, grouped by its source.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// A server event.
    Server(ServerEvent),
    /// A network event.
    Network(NetworkEvent),
    /// A client request or response.
    Client(ClientEvent),
    /// An operator action.
    Operator(OperatorEvent),
    /// A safety property was violated. The run stops here.
    Violated(Violation),
}

/// An event on a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ServerEvent {
    /// A timer expired.
    TimedOut(ServerId, Timer),
    /// One of the server's steps had an effect. Outgoing messages are reported as
    /// [`NetworkEvent::Sent`] instead.
    Effect(ServerId, raft::StepEvent),
    /// The server's disk started, finished or lost a write.
    Disk(ServerId, DiskEvent),
}

/// A disk event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DiskEvent {
    /// A write started.
    WriteStarted {
        /// The change being written.
        what: PendingWrite,
        /// Whether a reply or a vote request is waiting for the write.
        blocks_reply: bool,
    },
    /// This change became durable.
    Wrote(PendingWrite),
    /// A write failed, which stops the server.
    Failed,
    /// This change was lost in a crash because it was not durable.
    Lost(PendingWrite),
}

/// Something that happened to a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NetworkEvent {
    /// A message reached its receiver.
    Delivered(Rc<Envelope>),
    /// A message was lost.
    Lost(Rc<Envelope>, Loss),
    /// A message was sent.
    Sent(Rc<Envelope>),
    /// A message from this server was discarded because a queue was full.
    Overflow(ServerId, Queue),
    /// A message was duplicated. The fields are the IDs of the original and the copy.
    Duplicated(EnvelopeId, EnvelopeId),
}

/// A bounded queue of messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Queue {
    /// All messages in flight, at most [`MAX_ENVELOPES`](crate::MAX_ENVELOPES).
    Network,
    /// The messages that wait for a paused receiver, at most 100.
    Receiver,
    /// The messages that wait for the sender's disk, at most 100.
    Disk,
}

/// An exchange between a client and a server (§8). The events of a write begin with the request's
/// ID and the server, and include the value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientEvent {
    /// A client submitted a command to a server.
    Requested(RequestId, ServerId, Value),
    /// The first server redirected the client to the second.
    Redirected(RequestId, ServerId, ServerId, Value),
    /// The server could not redirect the client because it does not know who the leader is.
    NoLeaderKnown(RequestId, ServerId, Value),
    /// The leader rejected the command because it is transferring leadership (dissertation §3.10).
    Transferring(RequestId, ServerId, Value),
    /// The server acknowledged that the command is committed and applied.
    Answered(RequestId, ServerId, Value),
    /// The server can no longer respond. The command may or may not be committed eventually.
    Unanswered(RequestId, ServerId, Value),
    /// A client retried its command on this server (§8).
    Retried(RequestId, ServerId, Value, Retry),
    /// A read made progress. The fields are the read's ID, the server involved and what happened.
    Read(u64, ServerId, ReadEvent),
}

impl ClientEvent {
    /// Returns the request that the event belongs to.
    #[must_use]
    pub fn request(&self) -> RequestId {
        match *self {
            Self::Requested(id, ..)
            | Self::Redirected(id, ..)
            | Self::NoLeaderKnown(id, ..)
            | Self::Transferring(id, ..)
            | Self::Answered(id, ..)
            | Self::Unanswered(id, ..)
            | Self::Retried(id, ..) => id,
            Self::Read(id, ..) => RequestId(id),
        }
    }
}

/// The circumstances of a client's retry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Retry {
    /// The command's client and serial number, which are the same in every attempt.
    pub session: ClientSession,
    /// What became of the previous attempt.
    pub cause: RetryCause,
}

/// The reason why a client retries a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RetryCause {
    /// The previous attempt was rejected.
    Rejection,
    /// The previous attempt got no reply in time.
    Timeout,
}

/// An external change to the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OperatorEvent {
    /// A server will deviate from the protocol in its reply to the next request.
    Deviates(ServerId, Deviation),
    /// A server crashed.
    Crashed(ServerId),
    /// A server restarted from its persistent state.
    Restarted(ServerId),
    /// A server was paused.
    Paused(ServerId),
    /// A server was resumed.
    Resumed(ServerId),
    /// A server was given its initial persistent state.
    Booted(ServerId),
    /// The settings changed.
    Set(Box<SettingsChange>),
    /// An election timer was set manually.
    TimerSet(ServerId, Micros),
    /// The network was partitioned into these groups.
    Split(Vec<ServerSet>),
    /// A one-way link was cut.
    Cut(ServerId, ServerId),
    /// The partition and all cut links were healed.
    Healed,
    /// A one-way link was restored.
    LinkHealed(ServerId, ServerId),
    /// A new server was started. It is not a member yet.
    Joined(ServerId),
    /// A leader was asked to change the voters (§6).
    MembersRequested(ServerId, ServerSet),
    /// A leader was asked to add, remove, promote or demote a learner.
    LearnerRequested(ServerId, LearnerChange, ServerId),
    /// A leader was asked to transfer leadership to another server.
    TransferRequested(ServerId, ServerId),
    /// A server was asked to take a snapshot.
    SnapshotRequested(ServerId),
    /// A rule was disabled.
    Broken(BreakableRule),
    /// A rule was restored.
    Restored(BreakableRule),
    /// A server's disk was erased.
    Wiped(ServerId),
    /// A server's next write was set to fail.
    WriteWillFail(ServerId),
    /// One server's write latency was set. `None` means that it reverted to the cluster-wide
    /// setting.
    DiskSet(ServerId, Option<(Micros, Micros)>),
    /// An operator is forcing a split vote between these candidates in this term.
    SplittingVote(Term, ServerSet),
    /// A forced split vote succeeded: this term ended without a leader.
    VoteSplit(Term),
}

/// The settings before and after a command, which may be equal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SettingsChange {
    /// The old settings.
    pub before: Settings,
    /// The new settings.
    pub after: Settings,
}

/// Something that happened to a client's read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadEvent {
    /// A client sent the read to the server. The field is set if this is a retry.
    Requested(Option<RetryCause>),
    /// The server redirected the client to the given leader.
    Redirected(ServerId),
    /// The server could not redirect the client because it does not know who the leader is.
    NoLeaderKnown,
    /// The server returned these values, concatenated into one string.
    Answered(String),
    /// The server returned these stale values, which violates linearizability.
    Stale(String),
    /// The server can no longer respond.
    Unanswered,
}

/// The reason a message was lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Loss {
    /// Random packet loss.
    Random,
    /// A partition or a cut link.
    Partition,
    /// The receiver had crashed.
    ReceiverCrashed,
    /// An operator dropped the message.
    Dropped,
}
