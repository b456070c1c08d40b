//! Runs the same workloads on TiKV's raft-rs (the `raft` crate on crates.io) as a baseline.
//!
//! Like ours, its servers exchange messages in memory, without serialization and in time order.
//! Each is a `RawNode` with `MemStorage`, and every `Ready` is processed immediately. The tick is 1
//! ms, because that best reproduces the published figures for raft-rs. With a 10 ms tick, the idle
//! workload is about 20% faster. Logging in raft-rs is compiled out.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use slog::{Discard, Logger, o};
use tikv_raft::eraftpb::{Entry, Message};
use tikv_raft::storage::MemStorage;
use tikv_raft::{Config, NO_LIMIT, RawNode, StateRole};

use crate::{REQUESTS_PER_CLUSTER, WorkDone};

const SERVERS: u64 = 5;

const TICK_US: u64 = 1_000;

const LATENCY_MIN_US: u64 = 10_000;

const LATENCY_MAX_US: u64 = 15_000;

/// Runs a leader that only sends heartbeats.
pub fn idle() -> WorkDone {
    let mut peer = Peer::new();
    peer.run(500_000_000);
    peer.done
}

/// Submits 20 requests per second.
pub fn load() -> WorkDone {
    let mut peer = Peer::new();
    for _ in 0..REQUESTS_PER_CLUSTER {
        peer.request();
        peer.run(50_000);
    }
    peer.done
}

/// Submits requests one at a time, delivering all messages after each.
pub fn commits() -> WorkDone {
    let mut peer = Peer::new();
    peer.clear();
    for _ in 0..REQUESTS_PER_CLUSTER {
        peer.request();
        peer.settle();
    }
    peer.done
}

/// A message in flight, ordered by arrival time.
struct Envelope {
    arrives_at: u64,
    number: u64,
    message: Message,
}

impl Envelope {
    fn key(&self) -> (u64, u64) {
        (self.arrives_at, self.number)
    }
}

impl PartialEq for Envelope {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl Eq for Envelope {}

impl PartialOrd for Envelope {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Envelope {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.key().cmp(&other.key())
    }
}

/// A raft-rs cluster being measured.
struct Peer {
    servers: Vec<Server>,
    in_flight: BinaryHeap<Reverse<Envelope>>,
    /// The messages that the current server has just sent.
    sent: Vec<Message>,
    messages_sent: u64,
    now: u64,
    next_tick_at: u64,
    random: Pcg32,
    done: WorkDone,
}

impl Peer {
    /// Creates a cluster that has elected a leader.
    fn new() -> Self {
        let mut peer = Self {
            servers: (1..=SERVERS).map(Server::new).collect(),
            in_flight: BinaryHeap::new(),
            sent: Vec::new(),
            messages_sent: 0,
            now: 0,
            next_tick_at: TICK_US,
            random: Pcg32::new(1, 0),
            done: WorkDone::default(),
        };
        peer.run(2_000_000);
        assert!(peer.leader().is_some());
        peer.done = WorkDone::default();
        peer
    }

    fn leader(&self) -> Option<usize> {
        self.servers.iter().position(|server| server.node.raft.state == StateRole::Leader)
    }

    fn run(&mut self, span_us: u64) {
        let until = self.now + span_us;
        loop {
            let message_at =
                self.in_flight.peek().map_or(u64::MAX, |envelope| envelope.0.arrives_at);
            let at = message_at.min(self.next_tick_at);
            if at > until {
                break;
            }
            self.now = at;
            if message_at <= self.next_tick_at {
                self.arrive();
            } else {
                self.tick();
            }
        }
        self.now = until;
        self.done.simulated_s += span_us as f64 / 1e6;
    }

    fn arrive(&mut self) {
        if let Some(Reverse(envelope)) = self.in_flight.pop() {
            self.deliver(envelope.message);
            self.send();
        }
    }

    fn deliver(&mut self, message: Message) {
        let server = &mut self.servers[message.to as usize - 1];
        server.node.step(message).expect("messages between members are never rejected");
        self.done.messages += 1.0;
        self.done.commits += server.process_ready(&mut self.sent);
    }

    fn tick(&mut self) {
        self.next_tick_at += TICK_US;
        for slot in 0..self.servers.len() {
            let server = &mut self.servers[slot];
            if server.node.tick() {
                self.done.commits += server.process_ready(&mut self.sent);
                self.send();
            }
        }
    }

    fn request(&mut self) {
        let leader = self.leader().expect("the leader never changes without faults");
        let server = &mut self.servers[leader];
        server.node.propose(Vec::new(), b"x".to_vec()).expect("a leader accepts requests");
        self.done.commits += server.process_ready(&mut self.sent);
        self.send();
    }

    /// Puts the sent messages in flight.
    fn send(&mut self) {
        for message in self.sent.drain(..) {
            self.messages_sent += 1;
            let span = LATENCY_MAX_US - LATENCY_MIN_US + 1;
            let arrives_at = self.now + LATENCY_MIN_US + self.random.next_u64() % span;
            self.in_flight.push(Reverse(Envelope {
                arrives_at,
                number: self.messages_sent,
                message,
            }));
        }
    }

    /// Delivers messages, oldest first, until none is left. No time passes.
    fn settle(&mut self) {
        let in_flight = std::mem::take(&mut self.in_flight).into_sorted_vec().into_iter().rev();
        let mut queue: VecDeque<Message> = in_flight.map(|envelope| envelope.0.message).collect();
        while let Some(message) = queue.pop_front() {
            self.deliver(message);
            queue.extend(self.sent.drain(..));
        }
    }

    /// Delivers all messages and resets the counters.
    fn clear(&mut self) {
        self.settle();
        self.done = WorkDone::default();
    }
}

struct Server {
    node: RawNode<MemStorage>,
    storage: MemStorage,
}

impl Server {
    fn new(id: u64) -> Self {
        let config = Config {
            id,
            heartbeat_tick: (50_000 / TICK_US) as usize,
            election_tick: (100_000 / TICK_US) as usize,
            max_size_per_msg: NO_LIMIT,
            ..Config::default()
        };
        let members: Vec<u64> = (1..=SERVERS).collect();
        let storage = MemStorage::new_with_conf_state((members, Vec::new()));
        let logger = Logger::root(Discard, o!());
        let node = RawNode::new(&config, storage.clone(), &logger);
        Self { node: node.expect("the config is valid"), storage }
    }

    /// Persists, applies and sends whatever is ready. Returns the number of requests that the
    /// server can now answer.
    fn process_ready(&mut self, sent: &mut Vec<Message>) -> f64 {
        let mut applied = 0;
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            sent.append(&mut ready.take_messages());
            applied += requests(&ready.take_committed_entries());
            if !ready.entries().is_empty() {
                self.storage.wl().append(ready.entries()).expect("the entries are consecutive");
            }
            if let Some(hard_state) = ready.hs() {
                self.storage.wl().set_hardstate(hard_state.clone());
            }
            sent.append(&mut ready.take_persisted_messages());
            let mut light = self.node.advance(ready);
            if let Some(commit) = light.commit_index() {
                self.storage.wl().mut_hard_state().commit = commit;
            }
            sent.append(&mut light.take_messages());
            applied += requests(&light.take_committed_entries());
            self.node.advance_apply();
        }
        let leads = self.node.raft.state == StateRole::Leader;
        if leads { applied as f64 } else { 0.0 }
    }
}

fn requests(entries: &[Entry]) -> usize {
    entries.iter().filter(|entry| !entry.data.is_empty()).count()
}
