//! Everything that happens in the cluster.

use std::rc::Rc;

use raft::{
    BreakableRule, ClientSession, LearnerChange, Micros, ServerId, ServerSet, Term, Timer, Value,
};

use super::deviation::Deviation;
use super::disk::Unwritten;
use super::network::{Envelope, EnvelopeId};
use super::safety::Violation;
use super::settings::Settings;

/// One thing that happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// The virtual time.
    pub at: Micros,
    /// The step it belongs to: a delivery, a timeout or a command, with all that came of it,
    /// counted from 1.
    pub step: u64,
    /// The event itself, by who acts.
    pub kind: EventKind,
}

/// Events by who acts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// A server.
    Server(ServerEvent),
    /// The network.
    Network(NetworkEvent),
    /// A client, or a server toward it.
    Client(ClientEvent),
    /// Somebody outside.
    Operator(OperatorEvent),
    /// A safety property fell. The run stops here.
    Violated(Violation),
}

/// An act of a server, by itself or because of a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ServerEvent {
    /// A server's timer ran out.
    TimedOut(ServerId, Timer),
    /// A server did something. Messages it sent are [`NetworkEvent::Sent`].
    Acted(ServerId, raft::StepEvent),
    /// News of a server's disk.
    Disk(ServerId, DiskNews),
}

/// News of a disk.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DiskNews {
    /// The server begins to write.
    Writes {
        /// The part of the persistent state that it is about.
        what: Unwritten,
        /// Whether an answer, or a call for votes, waits for it.
        answers: bool,
    },
    /// The server has written this.
    Wrote(Unwritten),
    /// A write has failed, and the server stops.
    Failed,
    /// A crash has taken this, which was not written.
    Lost(Unwritten),
}

/// News of a message under way.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NetworkEvent {
    /// A message reached its receiver.
    Delivered(Rc<Envelope>),
    /// A message was lost.
    Lost(Rc<Envelope>, Loss),
    /// A message was sent.
    Sent(Rc<Envelope>),
    /// A server's message found no room in the network, see [`MAX_ENVELOPES`](super::MAX_ENVELOPES).
    NoRoom(ServerId),
    /// A message was copied.
    Duplicated(EnvelopeId, EnvelopeId),
}

/// An exchange between a client and a server (§8).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClientEvent {
    /// A client asked a server.
    Asked(ServerId, Value),
    /// The server sent the client on.
    SentOn(ServerId, ServerId, Value),
    /// The server knew nobody to send the client to.
    NoLeaderKnown(ServerId, Value),
    /// The server answered: the value is committed and applied.
    Answered(ServerId, Value),
    /// The server can't answer any more; the value may or may not be committed in the end.
    Unanswered(ServerId, Value),
    /// A client that got no answer in time asks this server for the same again (§8).
    AskedAgain(ServerId, ClientSession, Value),
    /// News of a client's question for the content of the state machine; its number, and the server
    /// concerned.
    Read(u64, ServerId, ReadNews),
}

/// A change to the cluster from outside.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OperatorEvent {
    /// A server will answer the next call otherwise than Raft.
    Deviates(ServerId, Deviation),
    /// A server crashed.
    Crashed(ServerId),
    /// A server started from what it had written down.
    Restarted(ServerId),
    /// A server fell asleep.
    Paused(ServerId),
    /// A server woke up.
    Resumed(ServerId),
    /// A server was given something to start from, as if it had written it down.
    Booted(ServerId),
    /// The settings changed.
    Set(Box<Settings>),
    /// An election timer was set by hand.
    TimerSet(ServerId, Micros),
    /// The network fell apart into sides.
    Split(Vec<ServerSet>),
    /// One direction was cut.
    Cut(ServerId, ServerId),
    /// All walls and cuts are gone.
    Healed,
    /// One direction is not cut any more.
    LinkHealed(ServerId, ServerId),
    /// A server that is no member yet was started.
    Joined(ServerId),
    /// Somebody asked a leader for other members (§6).
    MembersAsked(ServerId, ServerSet),
    /// Somebody asked a leader to add, remove, promote or demote a server.
    LearnerAsked(ServerId, LearnerChange, ServerId),
    /// Somebody asked a leader to hand over to another server.
    TransferAsked(ServerId, ServerId),
    /// Somebody asked a server for a snapshot.
    SnapshotAsked(ServerId),
    /// A rule was switched off.
    Broken(BreakableRule),
    /// A rule was switched on again.
    Mended(BreakableRule),
    /// A server got an empty disk.
    Wiped(ServerId),
    /// A server's next write was made to fail.
    WriteWillFail(ServerId),
    /// One server's write latency was set, or (`None`) returned to the cluster's setting.
    DiskSet(ServerId, Option<(Micros, Micros)>),
    /// The vote of this term is being split between these candidates.
    SplittingVote(Term, ServerSet),
    /// The term ended without a leader, as intended.
    VoteSplit(Term),
}

/// News of a read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadNews {
    /// A client asked the server.
    Asked,
    /// The server sent the client on to this one.
    SentOn(ServerId),
    /// The server knew nobody to send the client to.
    NoLeaderKnown,
    /// The server answered: the values, one after the other.
    Answered(String),
    /// The server answered with what had been true before the client asked.
    Stale(String),
    /// The server can't answer any more.
    Unanswered,
}

/// Why a message was lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Loss {
    /// The network lost it.
    ByChance,
    /// It broke at a wall or a cut.
    AtWall,
    /// Its receiver was crashed.
    ReceiverCrashed,
    /// Somebody dropped it.
    Dropped,
}
