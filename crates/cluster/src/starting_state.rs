//! The state that a run begins with that goes on from a moment of another one.
//!
//! All that a moment holds goes over, but for six things. What a server was told to answer otherwise
//! than Raft is forgotten, and the mark of who has done so is not. What servers were about to write is written,
//! and what waited for that is said again. Chance starts anew, from a seed of its own:
//! it is a new run. Clients that wait for an answer give up, and servers forget their reads. The clock
//! is set back, so far that all that is remembered is still in the past. And the checks know of the past
//! only what they can still need: who was elected in a term in which somebody may still stand, and what
//! was committed and applied, as far as logs hold it.
//!
//! In addition, a transfer of a snapshot that the leader has since replaced starts over with the newest
//! one, and per-server disk latencies are left out: repeat [`Cluster::disk_commands`] in the new run.

use std::fmt;
use std::rc::Rc;

use raft::{
    Index, Lease, MAX_SERVERS, MAX_TIMER_US, Message, Micros, Persistent, Role, Server, ServerId,
    ServerSet, Unsound, Volatile,
};
use rand_pcg::rand_core::Rng;

use super::client::{Clients, MAX_CLIENTS};
use super::command::{MAX_INDEX, MAX_TERM, Refusal};
use super::commands::check_forgery;
use super::corrections::Corrections;
use super::deviation::Deviations;
use super::network::{Envelope, EnvelopeId, MAX_ENVELOPES, Network, Origin};
use super::safety::{Property, Safety};
use super::safety_account::{AccountError, SafetyAccount};
use super::settings::{Settings, SettingsError};
use super::split_vote::SplitVote;
use super::{Cluster, Mode, Node, random};

/// The latest time at which such a run begins: a timer that started longer ago than any can take
/// counts as started then.
pub const MAX_START_US: Micros = MAX_TIMER_US + 1;

/// The latest time that anything in a starting state is set to.
const MAX_SET_US: Micros = MAX_START_US + MAX_TIMER_US;

/// The highest number of a message, a request or a client's command.
pub const MAX_COUNTED: u64 = 1 << 31;

/// The bound of the seeds that are given: six digits, as those of the page.
const SEEDS: u64 = 1_000_000;

/// From which stream a new seed is drawn: no server's, and not the network's.
const SEED_STREAM: usize = MAX_SERVERS + 1;

/// A node, without chance.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StartingNode {
    /// The members that its cluster began with.
    pub first_members: ServerSet,
    /// The state that the server has written down.
    pub persistent: Persistent,
    /// The state that it has in its head.
    pub head: Head,
}

/// How a server is doing.
#[derive(Clone, PartialEq, Eq, Debug)]
// A crashed server is rare.
#[allow(clippy::large_enum_variant)]
pub enum Head {
    /// It works.
    Up(Volatile),
    /// It sleeps, and forgets nothing.
    Paused(Volatile),
    /// It has forgotten.
    Crashed,
}

impl Head {
    /// Its content.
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

/// The state that a run begins with that goes on from another one. With settings it makes a cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StartingState {
    /// The virtual time, from 1 to [`MAX_START_US`].
    pub now: Micros,
    /// Whether the clock runs.
    pub mode: Mode,
    /// The nodes, as many as the settings have servers.
    pub nodes: Vec<StartingNode>,
    /// The messages in flight, in the order of their numbers.
    pub envelopes: Vec<Envelope>,
    /// The number of the next message.
    pub next_envelope: u64,
    /// The sides of a split; none if there is no split.
    pub sides: Vec<ServerSet>,
    /// By sender: to whom its messages are cut off, besides the split.
    pub cuts: [ServerSet; MAX_SERVERS],
    /// How many requests there have been.
    pub requests: u64,
    /// By client, from `C1` on: how many commands it has asked for.
    pub serials: Vec<u32>,
    /// The vote that is being split.
    pub split_vote: Option<SplitVote>,
    /// The servers that have answered otherwise than Raft, and bear the mark of it for ever.
    pub deviators: ServerSet,
    /// The record that the safety checks have kept so far.
    pub account: SafetyAccount,
}

/// Why a run can't begin like this.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StartError {
    /// The settings are off.
    Settings(SettingsError),
    /// There are more or fewer servers than the settings say.
    Servers,
    /// A time is not within what a timer can take, or a message arrives before it is sent.
    Time,
    /// A side or a cut is none.
    Walls,
    /// A message is one that can't be in flight in this cluster.
    Envelope(EnvelopeId),
    /// There are too many messages or clients, or one of their numbers is too high.
    TooMany,
    /// No step leaves this server like that.
    Unsound(ServerId, Unsound),
    /// A term over [`MAX_TERM`], or an index over [`MAX_INDEX`].
    TooHigh,
    /// The checks are said to know something that fits no log.
    Account,
    /// A property does not hold.
    Violates(Property),
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Settings(error) => error.fmt(f),
            Self::Servers => write!(f, "the settings have another number of servers"),
            Self::Time => write!(f, "a time is out of range"),
            Self::Walls => write!(f, "the walls of the network make no sense"),
            Self::Envelope(envelope) => write!(f, "note {envelope} can't be on this table"),
            Self::TooMany => write!(f, "there are too many notes or clients"),
            Self::Unsound(server, why) => write!(f, "{server} can't be like this: {why}"),
            Self::TooHigh => {
                write!(f, "a term is at most {MAX_TERM}, an index at most {MAX_INDEX}")
            }
            Self::Account => write!(f, "what is committed or applied is in no log"),
            Self::Violates(property) => write!(f, "{} does not hold", property.name()),
        }
    }
}

impl std::error::Error for StartError {}

impl Cluster {
    /// The state from which another run can go on from here, and its settings.
    ///
    /// # Errors
    /// If a property has fallen.
    pub fn starting_state(&self) -> Result<(Settings, StartingState), Refusal> {
        self.refuse_if_stopped()?;
        // All fields are named, so that a new one can't be forgotten here.
        let Self {
            settings,
            mode,
            now,
            nodes,
            network,
            clients: Clients { requests, serials, open: _, last_read: _, furthest: _ },
            split_vote,
            deviations: Deviations { past: deviators, next: _ },
            safety,
            steps: _,
            deliveries: _,
            disks: _,
            disk_latencies: _,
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
            sides: network.sides().to_vec(),
            cuts: network.cuts(),
            requests: *requests,
            serials: serials.clone(),
            split_vote: split_vote.clone(),
            deviators: *deviators,
            account: safety.as_ref().map(|it| it.account(nodes)).unwrap_or_default(),
        };
        state.set_back();
        let seed = random(settings, SEED_STREAM).next_u64() % SEEDS;
        Ok((Settings { seed, servers: nodes.len(), ..*settings }, state))
    }

    /// The cluster with which a run begins that goes on from another one.
    ///
    /// # Errors
    /// The contradiction in the state.
    pub fn starting_from(settings: Settings, state: &StartingState) -> Result<Self, StartError> {
        settings.validate().map_err(StartError::Settings)?;
        state.check(&settings)?;
        let servers = ServerSet::first(settings.servers);
        let nodes = servers.iter().zip(&state.nodes);
        let nodes = nodes.map(|(id, node)| node.resumed(id, &settings));
        let nodes = nodes.collect::<Result<Vec<Node>, StartError>>()?;
        let safety = Safety::resumed(&nodes, &state.envelopes, &state.account).map_err(
            |unfit| match unfit {
                AccountError::Account => StartError::Account,
                AccountError::Violation(violation) => StartError::Violates(violation.property()),
            },
        )?;
        let StartingState { requests, ref serials, .. } = *state;
        let envelopes = state.envelopes.iter().cloned().map(Rc::new).collect();
        let in_flight = (envelopes, state.next_envelope);
        let walls = (state.sides.clone(), state.cuts);
        let furthest = safety.furthest_answer(state.now);
        let mut cluster = Self {
            settings,
            mode: state.mode,
            now: state.now,
            steps: 0,
            deliveries: 0,
            nodes,
            network: Network::resumed(random(&settings, 0), in_flight, walls),
            clients: Clients { requests, serials: serials.clone(), furthest, ..Clients::default() },
            split_vote: state.split_vote.clone(),
            disks: None,
            disk_latencies: Vec::new(),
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
        let is_leased = node.server().is_some_and(|server| server.lease_ends_at(now).is_some());
        let mut head = match node {
            Node::Up(server) => Head::Up(server.volatile().clone()),
            Node::Paused(server) => Head::Paused(server.volatile().clone()),
            Node::Crashed { .. } => Head::Crashed,
        };
        // The clients that wait for them give up.
        if let Some(volatile) = head.volatile_mut() {
            volatile.reads = Vec::new();
            if let Role::Leader(leader) = &mut volatile.role {
                leader.reads = Vec::new();
                if leader.lease != Lease::GivenUp && !is_leased {
                    leader.lease = Lease::None;
                }
            }
        }
        let persistent = node.persistent().clone();
        Self { first_members: node.first_members(), persistent, head }
    }

    fn resumed(&self, id: ServerId, settings: &Settings) -> Result<Node, StartError> {
        let (servers, random) = (ServerSet::first(settings.servers), random(settings, id.number()));
        let unsound = |why| StartError::Unsound(id, why);
        let (first_members, persistent) = (self.first_members, self.persistent.clone());
        let Some(volatile) = self.head.volatile() else {
            persistent.check(first_members, servers).map_err(unsound)?;
            return Ok(Node::Crashed { id, first_members, persistent, random });
        };
        let state = (persistent, volatile.clone());
        let server =
            Server::resume((id, servers), first_members, settings.config_of(id), state, random);
        let server = server.map_err(unsound)?;
        let is_paused = matches!(self.head, Head::Paused(_));
        Ok(if is_paused { Node::Paused(server) } else { Node::Up(server) })
    }
}

/// The times.
impl StartingState {
    /// Sets the clock back to just after the earliest time that somebody remembers, but no further
    /// back than any timer can take.
    fn set_back(&mut self) {
        let mut earliest = self.now;
        self.each_time(|at| earliest = earliest.min(*at));
        let zero = earliest.max(self.now.saturating_sub(MAX_TIMER_US));
        let moved = |at: Micros| (at + 1).saturating_sub(zero);
        self.each_time(|at| *at = moved(*at));
        self.now = moved(self.now);
    }

    /// All times but that of the clock.
    fn each_time(&mut self, mut see: impl FnMut(&mut Micros)) {
        for envelope in &mut self.envelopes {
            see(&mut envelope.sent_at);
            see(&mut envelope.arrives_at);
        }
        for volatile in self.nodes.iter_mut().filter_map(|node| node.head.volatile_mut()) {
            volatile.leader_contact_at.iter_mut().for_each(&mut see);
            each_time_of_role(&mut volatile.role, &mut see);
        }
    }
}

fn each_time_of_role(role: &mut Role, see: &mut impl FnMut(&mut Micros)) {
    match role {
        Role::Follower { election_timer, .. } => {
            see(&mut election_timer.started_at);
            see(&mut election_timer.ends_at);
        }
        Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
            see(&mut candidate.election_timer.started_at);
            see(&mut candidate.election_timer.ends_at);
            candidate.retry_at.iter_mut().for_each(&mut *see);
        }
        Role::Leader(leader) => {
            leader.progress.iter_mut().flat_map(|it| &mut it.retry_at).for_each(&mut *see);
            see(&mut leader.heartbeat_at);
            if let Lease::Since(began_at) = &mut leader.lease {
                see(began_at);
            }
            leader.transfer.iter_mut().for_each(|transfer| see(&mut transfer.ends_at));
            if let Some(watch) = &mut leader.quorum_watch {
                watch.answered_at.iter_mut().for_each(&mut *see);
                see(&mut watch.looks_at);
            }
        }
    }
}

/// Checks of what a stranger says.
impl StartingState {
    fn check(&self, settings: &Settings) -> Result<(), StartError> {
        let servers = ServerSet::first(settings.servers);
        ensure(self.nodes.len() == settings.servers, StartError::Servers)?;
        self.check_times()?;
        self.check_walls(servers)?;
        ensure(self.deviators.difference(servers).is_empty(), StartError::Servers)?;
        ensure(self.serials.len() <= MAX_CLIENTS + 1, StartError::TooMany)?;
        let serials = self.serials.iter().map(|&serial| u64::from(serial));
        let mut counted = serials.chain([self.requests, self.next_envelope]);
        ensure(counted.all(|count| count <= MAX_COUNTED), StartError::TooMany)?;
        self.check_envelopes(servers)?;
        self.nodes.iter().try_for_each(check_size)?;
        self.split_vote.as_ref().map_or(Ok(()), |split| {
            let callers = split.first_caller.iter().flatten().copied();
            let named = split.candidates.union(callers.collect());
            ensure(
                named.difference(servers).is_empty() && split.term <= MAX_TERM,
                StartError::Walls,
            )
        })
    }

    fn check_times(&self) -> Result<(), StartError> {
        ensure((1..=MAX_START_US).contains(&self.now), StartError::Time)?;
        let mut latest = 0;
        self.clone().each_time(|at| latest = latest.max(*at));
        ensure(latest <= MAX_SET_US, StartError::Time)
    }

    fn check_walls(&self, servers: ServerSet) -> Result<(), StartError> {
        let mut walled = ServerSet::default();
        for side in &self.sides {
            let is_side = !side.is_empty()
                && side.difference(servers).is_empty()
                && side.intersection(walled).is_empty();
            ensure(is_side && self.sides.len() > 1, StartError::Walls)?;
            walled = walled.union(*side);
        }
        for (slot, cut) in self.cuts.iter().enumerate() {
            let from = ServerId::new(slot + 1).filter(|from| servers.contains(*from));
            let others = from.map_or(ServerSet::default(), |from| servers.without(from));
            ensure(cut.difference(others).is_empty(), StartError::Walls)?;
        }
        Ok(())
    }

    fn check_envelopes(&self, servers: ServerSet) -> Result<(), StartError> {
        ensure(self.envelopes.len() <= MAX_ENVELOPES, StartError::TooMany)?;
        ensure(self.next_envelope > 0, StartError::TooMany)?;
        let mut before = EnvelopeId(0);
        for envelope in &self.envelopes {
            let is_in_order = before < envelope.id && envelope.id.0 < self.next_envelope;
            let is_between = servers.contains(envelope.from) && servers.contains(envelope.to);
            let copied = match envelope.origin {
                Origin::CopyOf(original) => original < envelope.id,
                Origin::Sent(_) | Origin::Forged => true,
            };
            let is_sound = is_in_order
                && is_between
                && copied
                && envelope.sent_at <= envelope.arrives_at
                && envelope.sent_at <= self.now
                && check_forgery(&envelope.message, servers).is_ok();
            ensure(is_sound, StartError::Envelope(envelope.id))?;
            before = envelope.id;
            let size = match &envelope.message {
                Message::AppendEntries(call) => call.entries.len(),
                Message::InstallSnapshot(call) => call.chunk.values().len(),
                _ => 0,
            };
            ensure(size as Index <= MAX_INDEX, StartError::TooHigh)?;
        }
        Ok(())
    }
}

/// Whether a server holds no more than is kept account of.
fn check_size(node: &StartingNode) -> Result<(), StartError> {
    let Persistent { current_term, log, snapshot, .. } = &node.persistent;
    let snapshot = snapshot.as_ref();
    let volatile = node.head.volatile();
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

fn ensure(holds: bool, otherwise: StartError) -> Result<(), StartError> {
    if holds { Ok(()) } else { Err(otherwise) }
}
