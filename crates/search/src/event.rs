//! The events that make up a schedule, such as timeouts, message deliveries and crashes.

use raft::{Message, Micros, ServerId, ServerSet, Value};

/// One event in a schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Happening {
    /// A server's election timer fires.
    Timeout(ServerId),
    /// A leader's heartbeat timer fires.
    Heartbeat(ServerId),
    /// The oldest in-flight message with this sender, receiver and content is delivered.
    Deliver(ServerId, ServerId, Message),
    /// The oldest in-flight message with this sender, receiver and content is duplicated.
    Duplicate(ServerId, ServerId, Message),
    /// A client sends a request to a leader.
    Request(ServerId, Value),
    /// The most recent client retries its request at this leader.
    Repeat(ServerId),
    /// A server crashes.
    Crash(ServerId),
    /// A crashed server restarts.
    Restart(ServerId),
    /// The leader is asked to change the membership to these servers.
    Members(ServerSet),
    /// A client reads from a server.
    Read(ServerId),
    /// A server restarts with an empty disk.
    Wipe(ServerId),
    /// This much time passes, during which no message arrives and no election starts.
    Wait(Micros),
    /// The oldest in-flight message with this sender, receiver and content is dropped.
    Drop(ServerId, ServerId, Message),
    /// A server's election timer is set to fire after this much time.
    SetTimer(ServerId, Micros),
    /// A server is paused.
    Pause(ServerId),
    /// A paused server resumes.
    Resume(ServerId),
    /// A server compacts its applied entries into a snapshot.
    Snapshot(ServerId),
    /// A leader is asked to transfer leadership to another server.
    Transfer(ServerId, ServerId),
    /// The leader is asked to demote this member to a learner.
    Demote(ServerId),
    /// A server's disk stalls and stops completing writes.
    Stall(ServerId),
    /// A stalled disk completes its writes.
    Write(ServerId),
}
