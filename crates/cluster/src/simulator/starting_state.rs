//! Starts a new run from the current state of an existing one.
//!
//! The cluster's state carries over, with these exceptions:
//!
//! - Pending deviations (responses that a server will be forced to give) are dropped. The record of
//!   which servers have deviated is kept.
//! - Pending disk writes count as complete, and the messages that were waiting for them are
//!   dropped. The protocol's retries make up for the loss.
//! - The new run has its own seed.
//! - Waiting clients give up, and servers drop their pending reads.
//! - The clock and all timestamps are shifted back by the same amount, so that the new run starts
//!   as close to time 0 as possible.
//! - The safety checker keeps only what it may still need. It remembers who won a term if some
//!   server could still be a candidate in that term. It remembers the committed and applied entries
//!   that are still in some server's log.
//! - If the leader is still sending an old snapshot but has since taken a newer one, the transfer
//!   restarts.
//! - A voter that was wiped and is still down counts as one that never stored anything.
//! - Per-server disk latencies are not included. To restore them, apply [`Cluster::disk_commands`]
//!   to the new run.

use std::fmt;
use std::rc::Rc;

use raft::{
    CatchUpRound, Index, InvariantViolation, Lease, MAX_SERVERS, MAX_TIMER_US, Message, Micros,
    Persistent, PinnedSnapshots, Role, Server, ServerId, ServerSet, Volatile,
};
use rand_pcg::rand_core::Rng;

use super::faults::SplitVote;
use super::validate::check_forgery;
use super::{Cluster, Deviations, Mode, random};
use crate::check::{Corrections, Property, RestoreError, Safety, SafetySummary};
use crate::client::{Clients, MAX_CLIENTS};
use crate::command::{MAX_INDEX, MAX_TERM};
use crate::network::{Envelope, EnvelopeId, MAX_ENVELOPES, Network, Origin};
use crate::node::Node;
use crate::rejection::Rejection;
use crate::settings::{Settings, SettingsError};

/// The latest time at which a run can start when it continues from another run. Such a run starts
/// after time 0 only so that past timestamps fit before its start. Any timestamp that is more than
/// [`MAX_TIMER_US`] in the past is clamped to 0, so a later start is never needed.
pub const MAX_START_US: Micros = MAX_TIMER_US + 1;

/// The latest timestamp allowed in a starting state.
const MAX_TIMESTAMP_US: Micros = MAX_START_US + MAX_TIMER_US;

/// The maximum message ID, request ID or serial number in a starting state.
pub const MAX_START_ID: u64 = 1 << 31;

/// The exclusive upper bound for a new seed. It limits seeds to six digits, like the seeds that the
/// web page generates.
const SEED_LIMIT: u64 = 1_000_000;

/// The random number stream for new seeds. It is separate from the streams that the servers and the
/// network use.
const SEED_STREAM: usize = MAX_SERVERS + 1;

/// The initial state of a node, without its random number generator.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StartingNode {
    /// The cluster's initial voters.
    pub initial_members: ServerSet,
    /// The persistent state.
    pub persistent: Persistent,
    /// The process state (running, paused or crashed), together with any volatile state.
    pub process: ProcessState,
}

/// A server's process state, with its volatile state.
#[derive(Clone, PartialEq, Eq, Debug)]
// Crashed servers are rare, so boxing the other variants would save little.
#[allow(clippy::large_enum_variant)]
pub enum ProcessState {
    /// The server is running.
    Up(Volatile),
    /// The server is paused.
    Paused(Volatile),
    /// The server is crashed and has no volatile state.
    Crashed,
}

impl ProcessState {
    /// Returns the volatile state unless the server is crashed.
    #[must_use]
    pub fn volatile(&self) -> Option<&Volatile> {
        match self {
            Self::Up(volatile) | Self::Paused(volatile) => Some(volatile),
            Self::Crashed => None,
        }
    }

    fn volatile_mut(&mut self) -> Option<&mut Volatile> {
        match self {
            Self::Up(volatile) | Self::Paused(volatile) => Some(volatile),
            Self::Crashed => None,
        }
    }
}

/// The initial state of a run that continues from another. Together with [`Settings`], it defines a
/// cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StartingState {
    /// The virtual time, from 1 to [`MAX_START_US`].
    pub now: Micros,
    /// The clock mode.
    pub mode: Mode,
    /// The nodes. Their number must equal [`Settings::servers`].
    pub nodes: Vec<StartingNode>,
    /// The messages in flight, sorted by ID.
    pub envelopes: Vec<Envelope>,
    /// The ID that will be assigned to the next new message.
    pub next_envelope: u64,
    /// The groups into which the network is partitioned. Empty if there is no partition.
    pub partitions: Vec<ServerSet>,
    /// For each sender, the set of receivers that it cannot reach because of a cut link. Cut links
    /// are tracked separately from the partition.
    pub cuts: [ServerSet; MAX_SERVERS],
    /// The number of client requests so far.
    pub requests: u64,
    /// Each client's latest serial number. The first element belongs to client `C1`.
    pub serials: Vec<u32>,
    /// The forced split vote in progress.
    pub split_vote: Option<SplitVote>,
    /// The servers that have ever deviated from the protocol.
    pub deviators: ServerSet,
    /// A summary of the safety checker's state.
    pub safety: SafetySummary,
}

/// The reason a [`StartingState`] is invalid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StartError {
    /// The settings are invalid.
    Settings(SettingsError),
    /// The servers do not match the settings.
    Servers,
    /// A timestamp is out of range.
    Time,
    /// The partition, a cut link or the split vote is invalid.
    Partition,
    /// This message cannot be in flight in this cluster.
    Envelope(EnvelopeId),
    /// There are too many messages or clients, or a counter is out of range.
    TooMany,
    /// This server violates an invariant.
    Invariant(ServerId, InvariantViolation),
    /// A term exceeds [`MAX_TERM`], or an index exceeds [`MAX_INDEX`].
    TooHigh,
    /// The safety checker's summary is inconsistent with the logs.
    Summary,
    /// The state violates this property.
    Violates(Property),
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Settings(error) => error.fmt(f),
            Self::Servers => write!(f, "the servers do not match the settings"),
            Self::Time => write!(f, "a timestamp is out of range"),
            Self::Partition => write!(f, "the network partition or a cut link is invalid"),
            Self::Envelope(envelope) => {
                write!(f, "message {envelope} cannot be in flight in this cluster")
            }
            Self::TooMany => write!(f, "there are too many messages or clients"),
            Self::Invariant(server, error) => {
                write!(f, "the state of {server} is invalid: {error}")
            }
            Self::TooHigh => {
                write!(f, "a term exceeds {MAX_TERM} or an index exceeds {MAX_INDEX}")
            }
            Self::Summary => write!(f, "the committed or applied entries are not in any log"),
            Self::Violates(property) => write!(f, "the state violates {}", property.name()),
        }
    }
}

impl std::error::Error for StartError {}

impl Cluster {
    /// Returns the settings and state for a new run that continues from this point.
    ///
    /// # Errors
    /// Fails if a safety violation has stopped the run.
    pub fn starting_state(&self) -> Result<(Settings, StartingState), Rejection> {
        self.ensure_not_stopped()?;
        // Destructure exhaustively, so that adding a field forces a decision about whether it
        // carries over.
        let Self {
            settings,
            mode,
            now,
            nodes,
            network,
            clients:
                Clients { requests, serials, pending: _, finished: _, last_read: _, furthest_answer: _ },
            split_vote,
            deviations: Deviations { past: deviators, next: _ },
            safety,
            steps: _,
            deliveries: _,
            tied_term: _,
            leader_lost_at: _,
            missed_heartbeats: _,
            disks: _,
            disk_latencies: _,
            wiped: _,
            is_within_fault_model: _,
            corrections: _,
            violation: _,
            step_events: _,
        } = self;
        let mut state = StartingState {
            now: *now,
            mode: *mode,
            nodes: nodes.iter().map(|node| StartingNode::of(node, *now)).collect(),
            envelopes: network.envelopes().iter().map(|it| Envelope::clone(it)).collect(),
            next_envelope: network.next_id(),
            partitions: network.sides().to_vec(),
            cuts: network.cuts(),
            requests: *requests,
            serials: serials.clone(),
            split_vote: split_vote.clone(),
            deviators: *deviators,
            safety: safety.as_ref().map_or_default(|it| it.summarize(nodes)),
        };
        state.rebase_times();
        let seed = random(settings, SEED_STREAM).next_u64() % SEED_LIMIT;
        Ok((Settings { seed, servers: nodes.len(), ..*settings }, state))
    }

    /// Creates the cluster for a run that continues from `state`, which may be untrusted.
    ///
    /// # Errors
    /// Returns the first inconsistency found in the settings or the state.
    pub fn starting_from(settings: Settings, state: &StartingState) -> Result<Self, StartError> {
        settings.validate().map_err(StartError::Settings)?;
        state.check(&settings)?;
        let servers = ServerSet::first(settings.servers);
        let nodes = servers.iter().zip(&state.nodes);
        let nodes = nodes.map(|(id, node)| node.restore(id, &settings));
        let nodes = nodes.collect::<Result<Vec<Node>, StartError>>()?;
        let safety =
            Safety::restore(&nodes, &state.envelopes, &state.safety).map_err(
                |error| match error {
                    RestoreError::InconsistentSummary => StartError::Summary,
                    RestoreError::Violation(violation) => {
                        StartError::Violates(violation.property())
                    }
                },
            )?;
        let StartingState { requests, ref serials, .. } = *state;
        let envelopes = state.envelopes.iter().cloned().map(Rc::new).collect();
        let in_flight = (envelopes, state.next_envelope);
        let connectivity = (state.partitions.clone(), state.cuts);
        let furthest_answer = safety.furthest_answer(state.now);
        let mut cluster = Self {
            settings,
            mode: state.mode,
            now: state.now,
            steps: 0,
            deliveries: 0,
            nodes,
            network: Network::restore(random(&settings, 0), in_flight, connectivity),
            clients: Clients {
                requests,
                serials: serials.clone(),
                furthest_answer,
                ..Clients::default()
            },
            split_vote: state.split_vote.clone(),
            tied_term: None,
            leader_lost_at: None,
            missed_heartbeats: Default::default(),
            disks: None,
            disk_latencies: Vec::new(),
            wiped: ServerSet::default(),
            is_within_fault_model: false,
            corrections: Corrections::default(),
            deviations: Deviations { past: state.deviators, ..Deviations::default() },
            safety: Some(safety),
            violation: None,
            step_events: Vec::new(),
        };
        cluster.set_up_disks();
        Ok(cluster)
    }
}

impl StartingNode {
    fn of(node: &Node, now: Micros) -> Self {
        let has_lease = node.server().is_some_and(|server| server.lease_ends_at(now).is_some());
        let mut process = match node {
            Node::Up(server) => ProcessState::Up(server.volatile().clone()),
            Node::Paused(server) => ProcessState::Paused(server.volatile().clone()),
            Node::Crashed { .. } => ProcessState::Crashed,
        };
        // Pending reads are dropped, because their clients give up. A leader also drops the state
        // that the stored format omits, so that a starting state equals its decoded copy.
        if let Some(volatile) = process.volatile_mut() {
            volatile.reads = Vec::new();
            if let Role::Leader(leader) = &mut volatile.role {
                leader.reads = Vec::new();
                leader.replied_at = [0; MAX_SERVERS];
                leader.pinned = PinnedSnapshots::default();
                leader.removals = Vec::new();
                leader.last_outdated_round = 0;
                if let Some(catch_up) = &mut leader.catch_up {
                    catch_up.round = CatchUpRound::default();
                }
                if leader.lease != Lease::Released && !has_lease {
                    leader.lease = Lease::None;
                }
            }
        }
        let persistent = node.persistent().clone();
        Self { initial_members: node.initial_members(), persistent, process }
    }

    fn restore(&self, id: ServerId, settings: &Settings) -> Result<Node, StartError> {
        let (servers, random) = (ServerSet::first(settings.servers), random(settings, id.number()));
        let to_error = |error| StartError::Invariant(id, error);
        let (initial_members, persistent) = (self.initial_members, self.persistent.clone());
        let Some(volatile) = self.process.volatile() else {
            persistent.check(initial_members, servers).map_err(to_error)?;
            return Ok(Node::Crashed { id, initial_members, persistent, random });
        };
        let state = (persistent, volatile.clone());
        let server =
            Server::resume((id, servers), initial_members, settings.config_of(id), state, random);
        let server = server.map_err(to_error)?;
        let is_paused = matches!(self.process, ProcessState::Paused(_));
        Ok(if is_paused { Node::Paused(server) } else { Node::Up(server) })
    }
}

/// Timestamps.
impl StartingState {
    /// Shifts all times so that the earliest timestamp becomes 1. Any timestamp that is more than
    /// [`MAX_TIMER_US`] in the past is clamped to 0.
    fn rebase_times(&mut self) {
        let mut earliest = self.now;
        self.visit_times(|at| earliest = earliest.min(*at));
        let zero = earliest.max(self.now.saturating_sub(MAX_TIMER_US));
        let shifted = |at: Micros| (at + 1).saturating_sub(zero);
        self.visit_times(|at| *at = shifted(*at));
        self.now = shifted(self.now);
    }

    /// Visits every timestamp except `now`.
    fn visit_times(&mut self, mut visit: impl FnMut(&mut Micros)) {
        for envelope in &mut self.envelopes {
            visit(&mut envelope.sent_at);
            visit(&mut envelope.arrives_at);
        }
        for volatile in self.nodes.iter_mut().filter_map(|node| node.process.volatile_mut()) {
            volatile.leader_contact_at.iter_mut().for_each(&mut visit);
            visit_role_times(&mut volatile.role, &mut visit);
        }
    }
}

fn visit_role_times(role: &mut Role, visit: &mut impl FnMut(&mut Micros)) {
    match role {
        Role::Follower { election_timer, .. } => {
            visit(&mut election_timer.started_at);
            visit(&mut election_timer.ends_at);
        }
        Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
            visit(&mut candidate.election_timer.started_at);
            visit(&mut candidate.election_timer.ends_at);
            candidate.retry_at.iter_mut().for_each(&mut *visit);
        }
        Role::Leader(leader) => {
            leader.progress.iter_mut().flat_map(|it| &mut it.retry_at).for_each(&mut *visit);
            visit(&mut leader.heartbeat_at);
            if let Lease::Since(started_at) = &mut leader.lease {
                visit(started_at);
            }
            leader.transfer.iter_mut().for_each(|transfer| visit(&mut transfer.ends_at));
            if let Some(watch) = &mut leader.quorum_watch {
                watch.replied_at.iter_mut().for_each(&mut *visit);
                visit(&mut watch.check_at);
            }
        }
    }
}

/// Validation of untrusted input.
impl StartingState {
    fn check(&self, settings: &Settings) -> Result<(), StartError> {
        let servers = ServerSet::first(settings.servers);
        ensure(self.nodes.len() == settings.servers, StartError::Servers)?;
        self.check_times()?;
        self.check_partition(servers)?;
        ensure(self.deviators.difference(servers).is_empty(), StartError::Servers)?;
        ensure(self.serials.len() <= MAX_CLIENTS + 1, StartError::TooMany)?;
        let serials = self.serials.iter().map(|&serial| u64::from(serial));
        let mut counters = serials.chain([self.requests, self.next_envelope]);
        ensure(counters.all(|count| count <= MAX_START_ID), StartError::TooMany)?;
        self.check_envelopes(servers)?;
        self.nodes.iter().try_for_each(check_size)?;
        self.split_vote.as_ref().map_or(Ok(()), |split| {
            let assigned = split.first_candidate.iter().flatten().copied();
            let referenced = split.candidates.union(assigned.collect());
            ensure(
                referenced.difference(servers).is_empty() && split.term <= MAX_TERM,
                StartError::Partition,
            )
        })
    }

    fn check_times(&self) -> Result<(), StartError> {
        ensure((1..=MAX_START_US).contains(&self.now), StartError::Time)?;
        let mut latest = 0;
        self.clone().visit_times(|at| latest = latest.max(*at));
        ensure(latest <= MAX_TIMESTAMP_US, StartError::Time)
    }

    fn check_partition(&self, servers: ServerSet) -> Result<(), StartError> {
        let mut assigned = ServerSet::default();
        for side in &self.partitions {
            let is_valid_group = !side.is_empty()
                && side.difference(servers).is_empty()
                && side.intersection(assigned).is_empty();
            ensure(is_valid_group && self.partitions.len() > 1, StartError::Partition)?;
            assigned = assigned.union(*side);
        }
        for (slot, cut) in self.cuts.iter().enumerate() {
            let from = ServerId::new(slot + 1).filter(|from| servers.contains(*from));
            let others = from.map_or(ServerSet::default(), |from| servers.without(from));
            ensure(cut.difference(others).is_empty(), StartError::Partition)?;
        }
        Ok(())
    }

    fn check_envelopes(&self, servers: ServerSet) -> Result<(), StartError> {
        ensure(self.envelopes.len() <= MAX_ENVELOPES, StartError::TooMany)?;
        ensure(self.next_envelope > 0, StartError::TooMany)?;
        let mut previous_id = EnvelopeId(0);
        for envelope in &self.envelopes {
            let is_in_order = previous_id < envelope.id && envelope.id.0 < self.next_envelope;
            let has_known_endpoints =
                servers.contains(envelope.from) && servers.contains(envelope.to);
            let has_valid_origin = match envelope.origin {
                Origin::CopyOf(original) => original < envelope.id,
                Origin::Sent(_) | Origin::Forged => true,
            };
            let is_valid = is_in_order
                && has_known_endpoints
                && has_valid_origin
                && envelope.sent_at <= envelope.arrives_at
                && envelope.sent_at <= self.now
                && check_forgery(&envelope.message, servers).is_ok();
            ensure(is_valid, StartError::Envelope(envelope.id))?;
            previous_id = envelope.id;
            let size = match &envelope.message {
                Message::AppendEntries(request) => request.entries.len(),
                Message::InstallSnapshot(request) => request.chunk.values().len(),
                _ => 0,
            };
            ensure(size as Index <= MAX_INDEX, StartError::TooHigh)?;
        }
        Ok(())
    }
}

/// Checks that a server's terms and indexes are within the safety checker's limits.
fn check_size(node: &StartingNode) -> Result<(), StartError> {
    let Persistent { current_term, log, snapshot, .. } = &node.persistent;
    let snapshot = snapshot.as_ref();
    let volatile = node.process.volatile();
    let machines =
        snapshot.map(|it| &it.state).into_iter().chain(volatile.map(|it| &it.state_machine));
    let values = machines.map(|machine| machine.values().len() as Index).max();
    let incoming = volatile.and_then(|it| it.incoming.as_ref());
    let indexes = [
        Some(log.last_index()),
        values,
        volatile.map(|it| it.commit_index),
        incoming.map(|it| it.values.len() as Index),
        incoming.map(|it| it.last.index),
    ];
    let in_log = log.entries().map(|entry| entry.term);
    let terms = in_log.chain([*current_term, log.start().term]);
    let terms = terms.chain(incoming.map(|it| it.last.term)).max().unwrap_or(0);
    let index = indexes.into_iter().flatten().max().unwrap_or(0);
    ensure(terms <= MAX_TERM && index <= MAX_INDEX, StartError::TooHigh)
}

fn ensure(holds: bool, error: StartError) -> Result<(), StartError> {
    holds.ok_or(error)
}
