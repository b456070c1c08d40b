//! The common interface through which the differential test drives our server and a raft-rs server.

/// A server of either implementation: its inputs and its observable state.
pub trait Node: Sized {
    /// The message type of this implementation.
    type Message: Clone;

    /// Starts server `id` with an empty log, in a cluster of `count` servers numbered from 1. With
    /// `one_by_one`, it sends at most one entry per message.
    fn start(id: usize, count: usize, one_by_one: bool) -> Self;

    /// Crashes and restarts the server.
    fn restart(&mut self);

    /// Fires the election timer.
    fn time_out(&mut self) -> Vec<Envelope<Self::Message>>;

    /// Sends heartbeats if this is a leader.
    fn heartbeat(&mut self) -> Vec<Envelope<Self::Message>>;

    /// Submits a client command. Only called on a leader.
    fn submit(&mut self, value: &str) -> Vec<Envelope<Self::Message>>;

    /// Delivers a message.
    fn receive(&mut self, envelope: &Envelope<Self::Message>) -> Vec<Envelope<Self::Message>>;

    /// Returns the server's observable state.
    fn view(&self) -> View;

    /// Clears the record of election timer resets.
    fn clear_timer_flag(&mut self);

    /// Returns whether the server is in this term, knows its leader and has not voted.
    fn follows_without_vote(&self, term: u64) -> bool;

    fn term(&self) -> u64;

    /// Returns whether the server is a leader.
    fn leads(&self) -> bool;
}

/// A message with the numbers of its sender and receiver.
#[derive(Clone, Debug)]
pub struct Envelope<M> {
    pub from: usize,
    pub to: usize,
    pub kind: Kind,
    pub message: M,
}

/// The kind of a message. Only election messages correspond one to one between the implementations.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    RequestVote { term: u64 },
    Vote { term: u64, granted: bool },
    Replication { term: u64 },
}

/// The observable state of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct View {
    pub leads: bool,
    pub is_candidate: bool,
    pub term: u64,
    pub vote: Option<usize>,
    /// The leader of its term, if known.
    pub leader: Option<usize>,
    /// The term and value of each entry. An empty value is a no-op.
    pub log: Vec<(u64, String)>,
    pub commit: u64,
    /// The values applied since the server started.
    pub applied: Vec<String>,
    /// A leader's `matchIndex` for each server.
    pub matches: Vec<u64>,
    /// Whether the election timer was reset since the last `clear_timer_flag`.
    pub timer_started: bool,
}
