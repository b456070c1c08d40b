//! Happenings: the single events that schedules are made of.

use raft::{Message, Micros, ServerId, ServerSet, Value};

/// One event on the table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Happening {
    /// A server's election timer runs out.
    Timeout(ServerId),
    /// A leader's heartbeat is due.
    Heartbeat(ServerId),
    /// The oldest note that says this arrives.
    Deliver(ServerId, ServerId, Message),
    /// The oldest note that says this is copied.
    Duplicate(ServerId, ServerId, Message),
    /// A client asks a leader.
    Request(ServerId, Value),
    /// The client that asked last asks a leader for the same again.
    Repeat(ServerId),
    /// A server crashes.
    Crash(ServerId),
    /// A crashed server starts again.
    Restart(ServerId),
    /// Somebody asks the leader for other members.
    Members(ServerSet),
    /// A client asks a server what is there.
    Read(ServerId),
    /// A server starts anew with an empty disk.
    Wipe(ServerId),
    /// So much time passes, in which no note arrives and nobody stands.
    Wait(Micros),
    /// The oldest note that says this is lost.
    Drop(ServerId, ServerId, Message),
    /// A server's election timer has so much left.
    SetTimer(ServerId, Micros),
    /// A server falls asleep.
    Pause(ServerId),
    /// It wakes up.
    Resume(ServerId),
    /// A server compacts its applied entries into a snapshot.
    Snapshot(ServerId),
    /// A leader is asked to hand over to another server.
    Transfer(ServerId, ServerId),
    /// Somebody asks the leader to make a learner of this member.
    Demote(ServerId),
    /// A server's disk finishes no write from now on.
    Stall(ServerId),
    /// It catches up.
    Write(ServerId),
}
