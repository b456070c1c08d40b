//! Schedules that hold a few messages back for several terms and then deliver them.
//!
//! The other schedule generators delay a message only by a bounded latency. In their runs, a
//! request almost never stays in flight until its sender becomes leader again, and the reply almost
//! never outlasts yet another election.

use std::collections::BTreeMap;
use std::ops::Range;

use cluster::{Cluster, Command, EnvelopeId, Event, EventKind, NetworkEvent, Node, Settings};
use raft::{Config, Server, ServerId, Term};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::seeds;
use test_support::{s, value};

/// The seeds that each test runs.
const SEEDS: Range<u64> = 0..3_000;

/// The number of operations (elections, requests, reads…) in one schedule.
const OPERATIONS: usize = 80;

/// The maximum number of messages that are held back at one time.
const MAX_HELD: usize = 6;

const SERVERS: usize = 3;

/// A cluster with a paused clock, whose messages are delivered, dropped or held back at random.
struct Driver {
    cluster: Cluster,
    random: Pcg32,
    /// The messages that are held back, each with the cluster's highest term at the time it was
    /// held.
    held: BTreeMap<EnvelopeId, Term>,
    /// For each reply in flight, the term of the request that it answers.
    request_terms: BTreeMap<EnvelopeId, Term>,
    /// The server whose messages are dropped, unless they were held.
    isolated: Option<ServerId>,
    /// The number of replies that reached a leader but answered a request from one of its earlier
    /// terms.
    stale_replies: usize,
    /// A description of the first stale reply that changed the leader's state.
    first_effect: Option<String>,
}

impl Driver {
    fn play(seed: u64) -> Self {
        let is_bit_set = |bit: u32| seed >> bit & 1 == 1;
        let raft = Config {
            no_op: true,
            check_quorum: is_bit_set(0),
            pipeline: if is_bit_set(1) { 3 } else { 1 },
            back_up_by_terms: is_bit_set(2),
            snapshot_at: is_bit_set(3).then_some(2),
            snapshot_chunk: 1,
            ..Config::default()
        };
        let settings = Settings { servers: SERVERS, seed, raft, ..Settings::default() };
        let mut driver = Self {
            cluster: Cluster::new(settings).expect("the settings are valid"),
            random: Pcg32::new(seed, 0),
            held: BTreeMap::new(),
            request_terms: BTreeMap::new(),
            isolated: None,
            stale_replies: 0,
            first_effect: None,
        };
        driver.apply(&Command::Hold);
        for _ in 0..OPERATIONS {
            driver.run_operation();
            driver.settle();
        }
        driver
    }

    fn below(&mut self, bound: usize) -> usize {
        self.random.next_u32() as usize % bound
    }

    /// Applies a command and returns its events. A rejected command has none.
    fn apply(&mut self, command: &Command) -> Vec<Event> {
        let mut events = Vec::new();
        let _ = self.cluster.apply(command, &mut events);
        events
    }

    fn highest_term(&self) -> Term {
        self.cluster.nodes().iter().map(|node| node.persistent().current_term).max().unwrap_or(0)
    }

    fn run_operation(&mut self) {
        let server = s(1 + self.below(SERVERS));
        let request = value(&format!("v{}", self.cluster.steps()));
        // The oldest leader is the one that may have been deposed without knowing it.
        let oldest_leader = self.cluster.leaders().last().map(Server::id);
        let command = match self.below(16) {
            0..=3 => Command::Timeout(server),
            4 | 5 => Command::Request(None, request),
            6..=8 => Command::Read(oldest_leader),
            9 => Command::FollowerRead(server),
            10 => Command::Run(self.cluster.now() + 1),
            11 | 12 => {
                self.isolated = self.isolated.xor(self.cluster.leader());
                return;
            }
            _ => return self.release_one(),
        };
        self.apply(&command);
    }

    /// Delivers one message that has been held since an earlier term, and holds its reply.
    fn release_one(&mut self) {
        let term = self.highest_term();
        let due = self.held.iter().filter(|(_, held_in)| **held_in < term);
        let due: Vec<EnvelopeId> = due.map(|(id, _)| *id).collect();
        if due.is_empty() {
            return;
        }
        let id = due[self.below(due.len())];
        self.held.remove(&id);
        for reply in self.deliver(id) {
            if self.below(4) > 0 {
                self.held.insert(reply, term);
            }
        }
    }

    /// Delivers, drops or holds messages until only held ones remain in flight.
    fn settle(&mut self) {
        while self.cluster.violation().is_none() {
            let envelopes = self.cluster.network().envelopes();
            let Some(next) = envelopes.iter().find(|it| !self.held.contains_key(&it.id)).cloned()
            else {
                return;
            };
            if self.held.len() < MAX_HELD && !next.message.kind().is_reply() && self.below(6) == 0 {
                self.held.insert(next.id, self.highest_term());
            } else if self.isolated.is_some_and(|it| it == next.from || it == next.to) {
                self.apply(&Command::Drop(next.id));
            } else {
                self.deliver(next.id);
            }
        }
    }

    /// Delivers a message and returns the replies to it.
    fn deliver(&mut self, id: EnvelopeId) -> Vec<EnvelopeId> {
        let envelope = self.cluster.network().envelope(id).expect("it is in flight").clone();
        let receiver = |cluster: &Cluster| cluster.node(envelope.to).and_then(Node::up).cloned();
        let before = receiver(&self.cluster);
        let events = self.apply(&Command::Deliver(id));
        let term = envelope.message.term();
        let answers_old_request = self.request_terms.remove(&id).is_some_and(|asked| asked < term);
        let leads_term =
            before.as_ref().is_some_and(|it| it.is_leader() && it.current_term() == term);
        if answers_old_request && leads_term {
            self.stale_replies += 1;
            if before != receiver(&self.cluster) {
                self.first_effect.get_or_insert_with(|| format!("{:?}", envelope.message));
            }
        }
        if envelope.message.kind().is_reply() {
            return Vec::new();
        }
        let replies = events.iter().filter_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Sent(sent)) if sent.message.kind().is_reply() => {
                Some(sent.id)
            }
            _ => None,
        });
        let replies: Vec<EnvelopeId> = replies.collect();
        self.request_terms.extend(replies.iter().map(|reply| (*reply, term)));
        replies
    }
}

#[test]
fn messages_held_across_terms_violate_no_safety_property() {
    let violation = |seed| Some((seed, Driver::play(seed).cluster.violation()?.property()));
    assert_eq!(seeds(SEEDS).filter_map(violation).collect::<Vec<_>>(), []);
}

#[test]
fn a_reply_to_a_request_from_an_earlier_term_does_not_change_the_leader() {
    let (mut stale_replies, mut effects) = (0, BTreeMap::new());
    for seed in seeds(SEEDS) {
        let driver = Driver::play(seed);
        stale_replies += driver.stale_replies;
        if let Some(effect) = driver.first_effect {
            let kind = effect.split('(').next().unwrap_or_default().to_owned();
            effects.entry(kind).or_insert((seed, effect));
        }
    }
    assert_eq!(effects, BTreeMap::new());
    assert!(stale_replies > 500, "only {stale_replies} stale replies reached a leader");
}
