//! One point of a schedule: the servers, the notes between them, and what the checker has seen.

use std::rc::Rc;
use std::sync::Arc;

use arrayvec::ArrayVec;
use cluster::{Envelope, Node, Safety};
use raft::{Input, MAX_SERVERS, Message, Micros, Server, ServerId, ServerSet};

use super::fingerprint::{self, Names};
use super::stage::ScheduleStage;

/// A server's place, with what the fingerprint needs of it.
#[derive(Debug)]
pub(super) struct ServerState {
    /// No other place has it.
    pub(super) id: u32,
    /// The goal's conditions that hold for this server, one bit per condition.
    pub(super) is_so: u32,
    pub(super) node: Node,
    /// A digest of all that bears no server's name.
    pub(super) local: u64,
    /// By server: what this one has written down and in its head about it.
    pub(super) about: Names,
}

/// A note under way.
#[derive(Debug)]
pub(super) struct DigestedEnvelope {
    pub(super) from: ServerId,
    pub(super) to: ServerId,
    pub(super) message: Message,
    /// A digest of all in the message that bears no server's name.
    pub(super) content: u64,
    /// By server: what the message says about it; none if it names nobody.
    pub(super) about: Option<Box<Names>>,
    /// A digest of what it is to its receiver, names included.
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

    /// Whether it stands for this note.
    pub(super) fn is(&self, note: &Envelope) -> bool {
        (self.from, self.to) == (note.from, note.to) && self.message == note.message
    }

    /// Whether nobody can tell the two apart.
    pub(super) fn equals(&self, other: &Self) -> bool {
        (self.from, self.to, self.content) == (other.from, other.to, other.content)
            && self.message == other.message
    }
}

/// The safety checker's history, with the digests that the fingerprint needs.
#[derive(Debug)]
pub(super) struct CheckerHistory {
    /// No other history has it.
    pub(super) id: u32,
    pub(super) safety: Safety,
    /// A digest of all that bears no server's name.
    pub(super) local: u64,
    /// By server: what has been seen of it.
    pub(super) about: Names,
}

/// How much of the bounds is used up, and how far the schedule has come.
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
    /// The index of the value that was requested last, if the request may be repeated.
    pub(super) value: u8,
    /// How much of the goal has held, one after the other.
    pub(super) reached: u16,
}

/// One point of a schedule.
#[derive(Clone, Debug)]
pub(super) struct SearchState {
    pub(super) servers: ArrayVec<Arc<ServerState>, MAX_SERVERS>,
    /// The oldest first. To the fingerprint they are a multiset.
    pub(super) envelopes: Vec<Arc<DigestedEnvelope>>,
    pub(super) history: Arc<CheckerHistory>,
    pub(super) used: Used,
    /// The time. It stands still unless something is waited for.
    pub(super) now: Micros,
    /// The whole cluster, where servers alone don't tell enough. The rest follows it after each act.
    pub(super) table: Option<Rc<ScheduleStage>>,
    /// A digest of what else on that table matters to the goal: notes, and what was read.
    pub(super) on_table: u64,
}

impl SearchState {
    pub(super) fn server_state(&self, server: ServerId) -> &Arc<ServerState> {
        &self.servers[server.slot()]
    }

    /// The server, if it is up.
    pub(super) fn up(&self, server: ServerId) -> Option<&Server> {
        match &self.table {
            Some(table) => table.cluster().node(server)?.up(),
            None => self.server_state(server).node.up(),
        }
    }

    pub(super) fn all_up(&self) -> impl Iterator<Item = &Server> {
        self.servers.iter().filter_map(|server_state| server_state.node.up())
    }

    /// Until when this server neither votes nor stands, as a leader may go by its word.
    pub(super) fn bound_until(&self, server: ServerId) -> Option<Micros> {
        self.up(server)?.owes_lease_until(self.now)
    }

    pub(super) fn servers(&self) -> ServerSet {
        ServerSet::first(self.servers.len())
    }

    pub(super) fn leaders(&self) -> impl Iterator<Item = &Server> {
        self.all_up().filter(|server| server.is_leader())
    }

    /// About how much memory a state takes, in bytes, besides what is shared with others.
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

/// About how much a whole table takes besides its servers, in bytes.
const TABLE_BYTES: usize = 4_096;

/// About how much of a state is its own and lies elsewhere, in bytes: now and then a place or a
/// history that is not remembered any more.
const STATE_HEAP_BYTES: usize = 320;
