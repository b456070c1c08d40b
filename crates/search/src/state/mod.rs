//! A state of the model checker: the servers, the in-flight messages, and the safety checker's
//! history (what it remembers about past elections and commits).
//!
//! Each part carries precomputed digests. These digests are combined into a 64-bit hash, the
//! *fingerprint*. The search uses it to recognize states that it has already seen.

pub(crate) mod fingerprint;
mod symmetry;

use std::rc::Rc;
use std::sync::Arc;

use arrayvec::ArrayVec;
use cluster::{Envelope, Node, Safety};
use raft::{Input, MAX_SERVERS, Message, Micros, Server, ServerId, ServerSet};

use crate::replay::Simulation;
use crate::state::fingerprint::ServerDigests;

/// A server's state, with the digests that the fingerprint needs.
#[derive(Debug)]
pub(crate) struct ServerState {
    /// A unique ID, used as a cache key.
    pub(crate) id: u32,
    /// The goal's conditions that hold for this server, one bit per condition.
    pub(crate) satisfied: u32,
    pub(crate) node: Node,
    /// A digest of the data that contains no server IDs.
    pub(crate) local: u64,
    /// One digest per server. The digest for S2, for example, covers what `node` records about S2.
    pub(crate) about: ServerDigests,
}

/// An in-flight message, with the digests that the fingerprint needs.
#[derive(Debug)]
pub(crate) struct DigestedEnvelope {
    pub(crate) from: ServerId,
    pub(crate) to: ServerId,
    pub(crate) message: Message,
    /// A digest of the fields that contain no server IDs.
    pub(crate) content: u64,
    /// For each server, a digest of what the message says about it. `None` if it names no server.
    pub(crate) about: Option<Box<ServerDigests>>,
    /// A digest of the sender and the message, including any server names. It is used to look up
    /// the cached result of delivering the message.
    pub(crate) input: u64,
}

impl DigestedEnvelope {
    pub(crate) fn new(from: ServerId, to: ServerId, message: Message) -> Self {
        let (content, about) = fingerprint::of_message(&message);
        let input = fingerprint::of_input(Input::Receive { from, message: &message });
        Self { from, to, message, content, about: about.map(Box::new), input }
    }

    pub(crate) fn of(envelope: &Envelope) -> Arc<Self> {
        Arc::new(Self::new(envelope.from, envelope.to, envelope.message.clone()))
    }

    /// Returns whether this is the same message as the simulator's `envelope`.
    pub(crate) fn matches(&self, envelope: &Envelope) -> bool {
        (self.from, self.to) == (envelope.from, envelope.to) && self.message == envelope.message
    }

    /// Returns whether the two messages have the same sender, receiver and content.
    pub(crate) fn equals(&self, other: &Self) -> bool {
        (self.from, self.to, self.content) == (other.from, other.to, other.content)
            && self.message == other.message
    }
}

/// The safety checker's history, with the digests that the fingerprint needs.
#[derive(Debug)]
pub(crate) struct CheckerHistory {
    /// A unique ID, used as a cache key.
    pub(crate) id: u32,
    pub(crate) safety: Safety,
    /// A digest of the data that contains no server IDs.
    pub(crate) local: u64,
    /// For each server, a digest of what the checker has recorded about it.
    pub(crate) about: ServerDigests,
}

/// Counters for how much of each [bound](crate::Bounds) a schedule has used, and how far the
/// schedule has progressed toward the goal.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Usage {
    pub(crate) requests: u8,
    pub(crate) crashes: u8,
    pub(crate) late: u8,
    pub(crate) repeats: u8,
    pub(crate) changes: u8,
    pub(crate) heartbeats: u8,
    pub(crate) duplicates: u8,
    pub(crate) lost_elections: u8,
    pub(crate) unanswered: u8,
    pub(crate) wipes: u8,
    pub(crate) waits: u8,
    pub(crate) reads: u8,
    pub(crate) stalls: u8,
    /// The index of the value in the most recent client request. It is only tracked if the model
    /// allows clients to retry.
    pub(crate) last_value_index: u8,
    /// The number of goal stages reached.
    pub(crate) stages_reached: u16,
}

/// One state in a schedule.
#[derive(Clone, Debug)]
pub(crate) struct SearchState {
    pub(crate) servers: ArrayVec<Arc<ServerState>, MAX_SERVERS>,
    /// The in-flight messages, oldest first. The fingerprint treats them as a multiset.
    pub(crate) envelopes: Vec<Arc<DigestedEnvelope>>,
    pub(crate) history: Arc<CheckerHistory>,
    pub(crate) used: Usage,
    /// The virtual time. It advances only during search actions that wait for time to pass.
    pub(crate) now: Micros,
    /// A complete simulated cluster, if the goal or the model depends on something that the other
    /// fields do not store. Those fields are then updated from the simulation after each action.
    pub(crate) simulation: Option<Rc<Simulation>>,
    /// A digest of the other parts of the simulation that matter to the goal: the in-flight
    /// messages and the result of the last read.
    pub(crate) simulation_digest: u64,
}

impl SearchState {
    pub(crate) fn server_state(&self, server: ServerId) -> &Arc<ServerState> {
        &self.servers[server.slot()]
    }

    /// Returns the server if it is up.
    pub(crate) fn up(&self, server: ServerId) -> Option<&Server> {
        match &self.simulation {
            Some(simulation) => simulation.cluster().node(server)?.up(),
            None => self.server_state(server).node.up(),
        }
    }

    pub(crate) fn all_up(&self) -> impl Iterator<Item = &Server> {
        self.servers.iter().filter_map(|server_state| server_state.node.up())
    }

    /// Returns the time until which this server must honor a leader's lease, or `None` if there is
    /// no lease to honor. Until then, the server must not vote or start an election.
    pub(crate) fn honors_lease_until(&self, server: ServerId) -> Option<Micros> {
        self.up(server)?.owes_lease_until(self.now)
    }

    pub(crate) fn servers(&self) -> ServerSet {
        ServerSet::first(self.servers.len())
    }

    pub(crate) fn leaders(&self) -> impl Iterator<Item = &Server> {
        self.all_up().filter(|server| server.is_leader())
    }

    /// Returns the approximate size of this state in bytes, excluding shared data.
    pub(crate) fn bytes(&self) -> usize {
        size_of::<Self>()
            + self.envelopes.len() * size_of::<Arc<DigestedEnvelope>>()
            + STATE_HEAP_BYTES
            + self
                .simulation
                .as_ref()
                .map_or(0, |_| SIMULATION_BYTES + self.servers.len() * size_of::<Node>())
    }
}

/// The approximate size of a full simulation in bytes, excluding its servers.
const SIMULATION_BYTES: usize = 4_096;

/// The average amount of heap memory that belongs to just one search state, in bytes. Most server
/// states and histories are shared through the cache, so this only counts the few that the cache
/// has evicted.
const STATE_HEAP_BYTES: usize = 320;
