//! The events that make up a schedule, such as timeouts, message deliveries and crashes.

use raft::{Message, Micros, ServerId, ServerSet, Value};

/// One event in a schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ScheduleEvent {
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
    /// The client that sent the most recent request sends it again, to this leader.
    Retry(ServerId),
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
    /// The clock advances by the given duration. No message arrives and no election starts in the
    /// meantime.
    Wait(Micros),
    /// The oldest in-flight message with this sender, receiver and content is dropped.
    Drop(ServerId, ServerId, Message),
    /// A server's election timer is set to fire after the given duration.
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
    /// A server's stalled disk recovers and completes its pending writes.
    Write(ServerId),
}
