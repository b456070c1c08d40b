//! A test harness that drives a simulated cluster and records all of its events.
//!
//! Servers are referred to by number, so `1` means S1. In *hold mode* the clock is stopped, and a
//! message stays in flight until the test delivers or drops it.

use std::rc::Rc;

use cluster::{
    Cluster, Command, Envelope, EnvelopeId, Event, EventKind, NetworkEvent, Rejection, ServerEvent,
    Settings,
};
use raft::{
    Index, Message, MessageKind, Micros, Persistent, RoleKind, Server, ServerId, ServerSet, Term,
    Timer,
};

use super::{s, terms};

/// A cluster and its event log.
#[derive(Clone)]
pub struct TestCluster {
    pub cluster: Cluster,
    pub events: Vec<Event>,
}

impl TestCluster {
    /// Creates a cluster of this size with the default settings.
    pub fn new(servers: usize) -> Self {
        Self::with(Settings { servers, ..Settings::default() })
    }

    /// Creates a cluster of this size with the default settings, in hold mode.
    pub fn in_hold_mode(servers: usize) -> Self {
        let mut sim = Self::new(servers);
        sim.apply(Command::Hold);
        sim
    }

    /// Creates a cluster with these settings.
    pub fn with(settings: Settings) -> Self {
        let cluster = Cluster::new(settings).expect("the settings are valid");
        Self { cluster, events: Vec::new() }
    }

    /// Creates a cluster in hold mode whose servers start from these persistent states.
    pub fn booted(states: &[Persistent]) -> Self {
        let mut sim = Self::in_hold_mode(states.len());
        for (nth, state) in states.iter().enumerate() {
            sim.apply(Command::Boot(s(nth + 1), state.clone()));
        }
        sim
    }

    /// Applies a command and returns its events. Panics if the command is rejected.
    #[track_caller]
    pub fn apply(&mut self, command: Command) -> Vec<EventKind> {
        let before = self.events.len();
        if let Err(rejection) = self.cluster.apply(&command, &mut self.events) {
            panic!("{command:?} was rejected: {rejection}");
        }
        self.events[before..].iter().map(|event| event.kind.clone()).collect()
    }

    /// Asserts that a command is rejected for this reason and changes nothing.
    #[track_caller]
    pub fn assert_rejected(&mut self, command: Command, rejection: Rejection) {
        let before = self.cluster.clone();
        let events = self.events.len();
        assert_eq!(self.cluster.apply(&command, &mut self.events), Err(rejection), "{command:?}");
        assert_eq!(self.cluster.check(&command), Err(rejection));
        assert_eq!(
            (&self.cluster, self.events.len()),
            (&before, events),
            "a rejected command must change nothing"
        );
    }

    /// Advances the clock by this duration.
    #[track_caller]
    pub fn run(&mut self, span_us: Micros) -> Vec<EventKind> {
        self.apply(Command::Run(self.cluster.now() + span_us))
    }

    /// Steps the simulation until the condition holds. Panics after too many steps.
    #[track_caller]
    pub fn until(&mut self, what: &str, condition: impl Fn(&Self) -> bool) {
        for _ in 0..100_000 {
            if condition(self) {
                return;
            }
            self.apply(Command::Step);
        }
        panic!("timed out waiting for {what} at {} us: {:?}", self.cluster.now(), self.cluster);
    }

    /// Runs until there is a leader that all running servers follow, and returns that leader.
    #[track_caller]
    pub fn elect(&mut self) -> ServerId {
        self.until("an agreed leader", Self::has_agreed_leader);
        self.leader()
    }

    /// Makes this server the leader by firing its election timer and delivering all messages. The
    /// cluster must be in hold mode.
    #[track_caller]
    pub fn elect_manually(&mut self, server: usize) {
        self.apply(Command::Timeout(s(server)));
        self.settle();
        assert_eq!(self.cluster.leader(), Some(s(server)));
    }

    /// Delivers messages, oldest first, until no more can be delivered or a safety property is
    /// violated.
    #[track_caller]
    pub fn settle(&mut self) {
        for _ in 0..100_000 {
            if self.cluster.violation().is_some() {
                return;
            }
            let envelopes = self.cluster.network().envelopes();
            let Some(envelope) =
                envelopes.iter().find(|envelope| !self.cluster.is_blocked(envelope))
            else {
                return;
            };
            self.apply(Command::Deliver(envelope.id));
        }
        panic!("the cluster never stopped sending messages");
    }

    /// Delivers the messages between these servers, oldest first, until none is left.
    #[track_caller]
    pub fn settle_among(&mut self, numbers: &[usize]) {
        let group = super::servers(numbers);
        let between =
            |envelope: &&Rc<Envelope>| group.contains(envelope.from) && group.contains(envelope.to);
        while let Some(envelope) = self.envelopes().iter().find(between) {
            self.apply(Command::Deliver(envelope.id));
        }
    }

    /// Returns whether all running servers follow the same leader and have the same term and log as
    /// that leader.
    pub fn has_agreed_leader(&self) -> bool {
        let Some(leader) = self.cluster.leaders().next() else {
            return false;
        };
        self.cluster.nodes().iter().filter_map(|node| node.up()).all(|server| {
            server.current_term() == leader.current_term()
                && (server.id() == leader.id() || server.role().kind() == RoleKind::Follower)
                && server.persistent().log == leader.persistent().log
        })
    }

    #[track_caller]
    pub fn leader(&self) -> ServerId {
        self.cluster.leader().expect("there is a leader")
    }

    /// Returns the server with this number. Panics if the server is down after a crash.
    #[track_caller]
    pub fn server(&self, number: usize) -> &Server {
        self.node(number).server().expect("the server is not crashed")
    }

    #[track_caller]
    pub fn node(&self, number: usize) -> &cluster::Node {
        self.cluster.node(s(number)).expect("the server exists")
    }

    pub fn role(&self, number: usize) -> RoleKind {
        self.server(number).role().kind()
    }

    pub fn term(&self, number: usize) -> Term {
        self.node(number).persistent().current_term
    }

    /// Returns the term of each entry in a server's log.
    pub fn log(&self, number: usize) -> Vec<Term> {
        terms(&self.node(number).persistent().log)
    }

    /// Returns a server's `commitIndex`.
    pub fn commit(&self, number: usize) -> Index {
        self.server(number).volatile().commit_index
    }

    /// Returns the messages in flight, oldest first.
    pub fn envelopes(&self) -> &[Rc<Envelope>] {
        self.cluster.network().envelopes()
    }

    /// Returns the messages in flight from one server to another.
    pub fn messages_between(&self, from: usize, to: usize) -> Vec<EnvelopeId> {
        let between = |envelope: &&Rc<Envelope>| (envelope.from, envelope.to) == (s(from), s(to));
        self.envelopes().iter().filter(between).map(|envelope| envelope.id).collect()
    }

    /// Returns the oldest message in flight from one server to another.
    #[track_caller]
    pub fn envelope(&self, from: usize, to: usize) -> EnvelopeId {
        *self.messages_between(from, to).first().expect("such a message is in flight")
    }

    /// Delivers the oldest message from one server to another.
    #[track_caller]
    pub fn deliver(&mut self, from: usize, to: usize) -> Vec<EventKind> {
        self.apply(Command::Deliver(self.envelope(from, to)))
    }

    /// Delivers a message that the test has made up, as if server `from` had sent it.
    #[track_caller]
    pub fn forge(&mut self, from: usize, to: usize, message: Message) -> Vec<EventKind> {
        self.apply(Command::Forge(s(from), s(to), message));
        let forged = self.envelopes().last().expect("the forged message is in flight").id;
        self.apply(Command::Deliver(forged))
    }

    /// Drops every message in flight.
    pub fn clear(&mut self) {
        while let Some(envelope) = self.envelopes().first() {
            self.apply(Command::Drop(envelope.id));
        }
    }

    /// Crashes these servers.
    pub fn crash(&mut self, numbers: &[usize]) {
        numbers.iter().for_each(|&number| drop(self.apply(Command::Crash(s(number)))));
    }

    /// Partitions these servers from the rest.
    pub fn partition(&mut self, numbers: &[usize]) {
        self.apply(Command::Split(vec![super::servers(numbers)]));
    }

    /// Returns the number of messages of this kind sent so far.
    pub fn sent(&self, kind: MessageKind) -> usize {
        let sent = |event: &&Event| match &event.kind {
            EventKind::Network(NetworkEvent::Sent(envelope)) => envelope.message.kind() == kind,
            _ => false,
        };
        self.events.iter().filter(sent).count()
    }

    /// Returns every election timeout so far, as the time when it fired and the server that timed
    /// out.
    pub fn timeouts(&self) -> Vec<(Micros, ServerId)> {
        let timeouts = self.events.iter().filter_map(|event| match event.kind {
            EventKind::Server(ServerEvent::TimedOut(server, Timer::Election)) => {
                Some((event.at, server))
            }
            _ => None,
        });
        timeouts.collect()
    }

    pub fn members(&self) -> ServerSet {
        self.cluster.members()
    }
}
