//! A search state: the servers, the in-flight messages and the safety checker's history.

use std::rc::Rc;
use std::sync::Arc;

use arrayvec::ArrayVec;
use cluster::{Envelope, Node, Safety};
use raft::{Input, MAX_SERVERS, Message, Micros, Server, ServerId, ServerSet};

use super::fingerprint::{self, Names};
use super::stage::ScheduleStage;

/// A server's state, with the digests that the fingerprint needs.
#[derive(Debug)]
pub(super) struct ServerState {
    /// A unique ID, used as a cache key.
    pub(super) id: u32,
    /// The goal's conditions that hold for this server, one bit per condition.
    pub(super) is_so: u32,
    pub(super) node: Node,
    /// A digest of the data that names no server.
    pub(super) local: u64,
    /// For each server, a digest of what this server records about it.
    pub(super) about: Names,
}

/// An in-flight message, with the digests that the fingerprint needs.
#[derive(Debug)]
pub(super) struct DigestedEnvelope {
    pub(super) from: ServerId,
    pub(super) to: ServerId,
    pub(super) message: Message,
    /// A digest of the fields that name no server.
    pub(super) content: u64,
    /// For each server, a digest of what the message says about it. `None` if it names no server.
    pub(super) about: Option<Box<Names>>,
    /// A digest of the message as an input to its receiver, including names.
    pub(super) input: u64,
}

impl DigestedEnvelope {
    pub(super) fn new(from: ServerId, to: ServerId, message: Message) -> Self {
        let (content, about) = fingerprint::of_message(&message);
        let input = fingerprint::of_input(Input::Receive { from, message: &message });
        Self { from, to, message, content, about: about.map(Box::new), input }
    }

    pub(super) fn of(note: &Envelope) -> Arc<Self> {
        Arc::new(Self::new(note.from, note.to, note.message.clone()))
    }

    /// Returns whether this is the same message as the simulator's `envelope`.
    pub(super) fn is(&self, note: &Envelope) -> bool {
        (self.from, self.to) == (note.from, note.to) && self.message == note.message
    }

    /// Returns whether the two have the same sender, receiver and content.
    pub(super) fn equals(&self, other: &Self) -> bool {
        (self.from, self.to, self.content) == (other.from, other.to, other.content)
            && self.message == other.message
    }
}

/// The safety checker's history, with the digests that the fingerprint needs.
#[derive(Debug)]
pub(super) struct CheckerHistory {
    /// A unique ID, used as a cache key.
    pub(super) id: u32,
    pub(super) safety: Safety,
    /// A digest of the data that names no server.
    pub(super) local: u64,
    /// For each server, a digest of what the checker has recorded about it.
    pub(super) about: Names,
}

/// The amount of each bound that a schedule has used, and its progress toward the goal.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Used {
    pub(super) requests: u8,
    pub(super) crashes: u8,
    pub(super) late: u8,
    pub(super) repeats: u8,
    pub(super) changes: u8,
    pub(super) heartbeats: u8,
    pub(super) duplicates: u8,
    pub(super) lost_elections: u8,
    pub(super) unanswered: u8,
    pub(super) wipes: u8,
    pub(super) waits: u8,
    pub(super) reads: u8,
    pub(super) stalls: u8,
    /// The index of the most recently requested value, if the request may be retried.
    pub(super) value: u8,
    /// The number of goal stages reached.
    pub(super) reached: u16,
}

/// One state in a schedule.
#[derive(Clone, Debug)]
pub(super) struct SearchState {
    pub(super) servers: ArrayVec<Arc<ServerState>, MAX_SERVERS>,
    /// The in-flight messages, oldest first. The fingerprint treats them as a multiset.
    pub(super) envelopes: Vec<Arc<DigestedEnvelope>>,
    pub(super) history: Arc<CheckerHistory>,
    pub(super) used: Used,
    /// The virtual time. It advances only when an action waits.
    pub(super) now: Micros,
    /// The full simulation, if the goal or the model needs more than the servers. The other fields
    /// are updated from it after each action.
    pub(super) table: Option<Rc<ScheduleStage>>,
    /// A digest of the rest of the simulation that matters to the goal: messages and the last read
    /// result.
    pub(super) on_table: u64,
}

impl SearchState {
    pub(super) fn server_state(&self, server: ServerId) -> &Arc<ServerState> {
        &self.servers[server.slot()]
    }

    /// Returns the server if it is up.
    pub(super) fn up(&self, server: ServerId) -> Option<&Server> {
        match &self.table {
            Some(table) => table.cluster().node(server)?.up(),
            None => self.server_state(server).node.up(),
        }
    }

    pub(super) fn all_up(&self) -> impl Iterator<Item = &Server> {
        self.servers.iter().filter_map(|server_state| server_state.node.up())
    }

    /// Returns the time until which this server may neither vote nor start an election, because a
    /// leader's lease may depend on it.
    pub(super) fn bound_until(&self, server: ServerId) -> Option<Micros> {
        self.up(server)?.owes_lease_until(self.now)
    }

    pub(super) fn servers(&self) -> ServerSet {
        ServerSet::first(self.servers.len())
    }

    pub(super) fn leaders(&self) -> impl Iterator<Item = &Server> {
        self.all_up().filter(|server| server.is_leader())
    }

    /// Returns the approximate size of this state in bytes, excluding shared data.
    pub(super) fn bytes(&self) -> usize {
        size_of::<Self>()
            + self.envelopes.len() * size_of::<Arc<DigestedEnvelope>>()
            + STATE_HEAP_BYTES
            + self
                .table
                .as_ref()
                .map_or(0, |_| TABLE_BYTES + self.servers.len() * size_of::<Node>())
    }
}

/// The approximate size of a full simulation in bytes, excluding its servers.
const TABLE_BYTES: usize = 4_096;

/// The average heap memory that a state owns, in bytes: an occasional server state or history that
/// the cache has evicted.
const STATE_HEAP_BYTES: usize = 320;
