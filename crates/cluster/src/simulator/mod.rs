//! The [`Cluster`] type, which connects the servers, network, disks, clients and safety checker.
//!
//! This file defines the cluster's state, dispatches commands and implements the queries. The
//! submodules implement the event loop and the individual commands.

mod admin;
mod event_loop;
mod faults;
mod requests;
mod routine;
mod starting_state;
mod timers;
mod validate;
mod write_fate;
mod writes;

use std::hash::{BuildHasher, Hash, Hasher};
use std::rc::Rc;

pub use faults::{ClockMove, DEFAULT_FAULT_PERCENT, FaultInjector, SplitVote, next_fault_at};
use foldhash::quality::FixedState;
use raft::{
    BrokenRules, Configuration, Micros, Persistent, Server, ServerId, ServerSet, Term, Timer,
};
use rand_pcg::Pcg32;
pub use starting_state::{
    MAX_START_ID, MAX_START_US, ProcessState, StartError, StartingNode, StartingState,
};

use crate::check::{Corrections, Safety, Unreachable, Violation, reason_unreachable};
use crate::client::{Clients, Operation};
use crate::command::{Command, Deviation};
use crate::disk::Disks;
use crate::event::Event;
use crate::network::{Envelope, EnvelopeId, Fate, Network};
use crate::node::Node;
use crate::rejection::Rejection;
use crate::request::RequestId;
use crate::settings::{Settings, SettingsError};

/// The clock mode, which determines what a step does.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Mode {
    /// The clock runs, and messages arrive after their latency.
    #[default]
    Flow,
    /// The clock is paused, and messages stay in flight until a command delivers them.
    Hold,
}

/// The next event that the cluster will process.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Next {
    /// A message arrives or is lost.
    Envelope(EnvelopeId),
    /// A server's timer expires.
    Timer(ServerId, Timer),
    /// A client retries a request.
    Client(RequestId),
    /// A server's disk completes a write.
    Write(ServerId),
}

/// A simulated Raft cluster: its servers, network, disks, clients and safety checker.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cluster {
    settings: Settings,
    pub(crate) mode: Mode,
    pub(crate) now: Micros,
    steps: u64,
    deliveries: u64,
    nodes: Vec<Node>,
    network: Network,
    clients: Clients,
    split_vote: Option<SplitVote>,
    /// The term of the forced split vote, once it has been reported as leaderless.
    tied_term: Option<Term>,
    /// The latest time at which a running leader crashed, was paused or stepped down, unless a
    /// message has been delivered early since.
    leader_lost_at: Option<Micros>,
    /// For each receiver, the senders whose heartbeat it has missed since it last heard from them.
    missed_heartbeats: [ServerSet; raft::MAX_SERVERS],
    /// The simulated disks, or `None` as long as every disk writes instantly and reliably.
    disks: Option<Box<Disks>>,
    /// The per-server write latency ranges, which override [`Settings::disk_us`].
    disk_latencies: Vec<(ServerId, (Micros, Micros))>,
    /// The servers that have not been restarted since their disks were wiped.
    wiped: ServerSet,
    deviations: Deviations,
    /// Whether the run is known to have stayed within Raft's fault model since its empty start.
    is_within_fault_model: bool,
    corrections: Corrections,
    safety: Option<Safety>,
    violation: Option<Violation>,
    /// The events that a server has produced in the current step. The buffer is empty between
    /// steps. It is a field only so that its allocation is reused.
    step_events: Vec<raft::StepEvent>,
}

/// The pending and past deviations of a cluster's servers. A deviation is a forced response that
/// may violate the protocol.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Deviations {
    /// The deviation that each server will apply to the next request it receives.
    next: Vec<(ServerId, Deviation)>,
    /// The servers that have ever deviated.
    past: ServerSet,
}

impl Deviations {
    fn take(&mut self, server: ServerId) -> Option<Deviation> {
        let nth = self.next.iter().position(|(other, _)| *other == server)?;
        self.past.insert(server);
        Some(self.next.swap_remove(nth).1)
    }
}

impl Cluster {
    /// Creates a cluster at time 0. Every server is a follower in term 0 with an empty log.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn new(settings: Settings) -> Result<Self, SettingsError> {
        settings.validate()?;
        let members = ServerSet::first(settings.servers);
        let start = |id: ServerId| {
            let (persistent, random) = (Persistent::default(), random(&settings, id.number()));
            Node::Up(Server::start(id, members, settings.config_of(id), persistent, random, 0))
        };
        let nodes = members.iter().map(start).collect();
        let mut cluster = Self::from_nodes(settings, nodes, Safety::default());
        cluster.is_within_fault_model = !has_faulty_servers(&settings);
        cluster.set_up_disks();
        Ok(cluster)
    }

    /// Turns off the safety checks, so that benchmarks can measure their cost.
    #[must_use]
    pub fn without_checks(mut self) -> Self {
        self.safety = None;
        self
    }

    /// Builds a cluster from a state that the model checker found, so that the state can be
    /// displayed and queried. The cluster has no messages in flight, and its clock is paused at 0.
    #[must_use]
    pub fn for_inspection(
        settings: Settings,
        nodes: Vec<Node>,
        safety: Safety,
        violation: Option<Violation>,
    ) -> Self {
        Self { mode: Mode::Hold, violation, ..Self::from_nodes(settings, nodes, safety) }
    }

    /// Creates a cluster at time 0, with no messages, client requests or simulated disks.
    fn from_nodes(settings: Settings, nodes: Vec<Node>, safety: Safety) -> Self {
        Self {
            settings,
            mode: Mode::Flow,
            now: 0,
            steps: 0,
            deliveries: 0,
            nodes,
            network: Network::new(random(&settings, 0)),
            clients: Clients::default(),
            split_vote: None,
            tied_term: None,
            leader_lost_at: None,
            missed_heartbeats: Default::default(),
            disks: None,
            disk_latencies: Vec::new(),
            wiped: ServerSet::default(),
            deviations: Deviations::default(),
            is_within_fault_model: false,
            corrections: Corrections::default(),
            safety: Some(safety),
            violation: None,
            step_events: Vec::new(),
        }
    }

    /// Executes a command and appends the resulting events to `events`.
    ///
    /// # Errors
    /// Returns the reason the command was rejected. A rejected command leaves the cluster
    /// unchanged. The exception is [`Rejection::TooManyEvents`]: the steps that ran before the limit
    /// was reached are not undone.
    pub fn apply(&mut self, command: &Command, events: &mut Vec<Event>) -> Result<(), Rejection> {
        match command {
            Command::Hold => self.mode = Mode::Hold,
            Command::Flow => self.mode = Mode::Flow,
            Command::Set(settings) => self.set(**settings, events)?,
            Command::Run(until) => self.run(*until, events)?,
            Command::Step => self.step(events)?,
            Command::Boot(server, persistent) => self.boot(*server, persistent.clone(), events)?,
            Command::Timeout(server) => self.time_out(*server, events)?,
            Command::SetTimer(server, in_us) => self.set_timer(*server, *in_us, events)?,
            Command::Heartbeat(server) => self.heartbeat(*server, events)?,
            Command::Request(server, value) => self.request(*server, *value, events)?,
            Command::Deliver(envelope) => self.deliver(*envelope, events)?,
            Command::Drop(envelope) => self.drop_envelope(*envelope, events)?,
            Command::Duplicate(envelope) => self.duplicate(*envelope, events)?,
            Command::Forge(from, to, message) => self.forge(*from, *to, message, events)?,
            Command::Crash(server) => self.crash(*server, events)?,
            Command::Restart(server) => self.restart(*server, events)?,
            Command::Pause(server) => self.pause(*server, events)?,
            Command::Resume(server) => self.resume(*server, events)?,
            Command::Split(sides) => self.split(sides, events)?,
            Command::Cut(from, to) => self.cut(*from, *to, events)?,
            Command::Heal => self.heal(events)?,
            Command::HealLink(from, to) => self.heal_link(*from, *to, events)?,
            Command::SplitVote => self.force_split_vote(events)?,
            Command::Read(server) => self.read(*server, Operation::Read, events)?,
            Command::FollowerRead(server) => {
                self.read(Some(*server), Operation::FollowerRead, events)?
            }
            Command::ChangeMembers(target) => self.change_members(*target, events)?,
            Command::ChangeLearner(change, server) => {
                self.change_learner(*change, *server, events)?;
            }
            Command::TakeSnapshot(server) => self.take_snapshot(*server, events)?,
            Command::Transfer(from, to) => self.transfer(*from, *to, events)?,
            Command::Break(rule) => self.disable_rule(*rule, events)?,
            Command::Restore(rule) => self.restore_rule(*rule, events)?,
            Command::Wipe(server) => self.wipe(*server, events)?,
            Command::Deviate(server, deviation) => self.deviate(*server, *deviation, events)?,
            Command::FailWrite(server) => self.fail_write(*server, events)?,
            Command::SetDisk(server, latency) => self.set_disk(*server, *latency, events)?,
            Command::FinishWrite(server) => self.finish_write_now(*server, events)?,
        }
        self.is_within_fault_model &= !leaves_fault_model(command, &self.settings);
        Ok(())
    }

    /// Executes a command without the safety checks, even after a violation. This shows what would
    /// have happened next: the result is not part of a run, and keeps the checker's verdict.
    ///
    /// # Errors
    /// Returns the reason the command was rejected, like [`Cluster::apply`].
    pub fn apply_unchecked(
        &mut self,
        command: &Command,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        let checker = (self.safety.take(), self.violation.take());
        let result = self.apply(command, events);
        (self.safety, self.violation) = checker;
        result
    }

    /// Checks whether a command would be accepted, by applying it to a clone.
    ///
    /// # Errors
    /// Returns the error that [`Cluster::apply`] would return.
    pub fn check(&self, command: &Command) -> Result<(), Rejection> {
        self.clone().apply(command, &mut Vec::new())
    }
}

/// Returns whether these settings disable a rule or make a disk lie.
fn has_faulty_servers(settings: &Settings) -> bool {
    !settings.raft.broken.is_empty() || !settings.disk_lies.is_empty()
}

/// Returns whether a command can lead to a state that Raft's safety proof does not cover.
/// `settings` are those after the command.
fn leaves_fault_model(command: &Command, settings: &Settings) -> bool {
    use Command::{Boot, Break, Deviate, Forge, Set, Wipe};
    match command {
        Set(_) => has_faulty_servers(settings),
        _ => matches!(command, Boot(..) | Break(_) | Deviate(..) | Forge(..) | Wipe(_)),
    }
}

/// Returns the generator for one of the run's random number streams. The network uses stream 0,
/// server S1 uses stream 1, and so on.
fn random(settings: &Settings, stream: usize) -> Pcg32 {
    Pcg32::new(settings.seed, stream as u64)
}

/// Returns the configuration of the leader with the newest term. If there is no leader, returns the
/// configuration in the most up-to-date log (§6).
fn configuration_of<'a>(nodes: impl Iterator<Item = &'a Node> + Clone) -> Configuration {
    let leader = running_leaders(nodes.clone()).min_by_key(newest_first);
    let by_log = || {
        nodes.max_by_key(|node| {
            let last = node.persistent().log.last();
            (last.term, last.index, std::cmp::Reverse(node.id().number()))
        })
    };
    let by_leader = leader.map(Server::configuration);
    by_leader.or_else(|| by_log().map(Node::configuration)).unwrap_or_default()
}

/// Returns whether server `id` can override leader stickiness (§6) when an operator forces it to
/// start an election. It can, unless it has been removed from the cluster.
///
/// With joint consensus disabled, servers can disagree about the membership. In that case, we look
/// at the voters in the server's own configuration. If a majority of them consider the server a
/// voter, it counts as a member.
#[must_use]
pub fn overrides_stickiness<'a>(
    mut nodes: impl Iterator<Item = &'a Node> + Clone,
    id: ServerId,
    broken: BrokenRules,
) -> bool {
    if configuration_of(nodes.clone()).contains(id) {
        return true;
    }
    let includes_server = |node: &&Node| node.configuration().contains(id);
    let voters = nodes.clone().filter(includes_server).map(Node::id).collect();
    let candidate = nodes.find(|node| node.id() == id);
    candidate.is_some_and(|candidate| candidate.configuration().has_quorum(voters, broken))
}

fn running_leaders<'a>(nodes: impl Iterator<Item = &'a Node>) -> impl Iterator<Item = &'a Server> {
    nodes.filter_map(Node::up).filter(|server| server.is_leader())
}

fn newest_first(leader: &&Server) -> (std::cmp::Reverse<Term>, ServerId) {
    (std::cmp::Reverse(leader.current_term()), leader.id())
}

/// Queries.
impl Cluster {
    /// Returns the current settings.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the clock mode.
    #[must_use]
    pub fn mode(&self) -> Mode {
        self.mode
    }

    /// Returns the virtual time.
    #[must_use]
    pub fn now(&self) -> Micros {
        self.now
    }

    /// Returns the number of steps so far: deliveries, losses, timeouts and commands.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns the number of messages delivered so far.
    #[must_use]
    pub fn deliveries(&self) -> u64 {
        self.deliveries
    }

    /// Returns a hash that covers each server's state, as well as the ID, sender and receiver of
    /// each message in flight. Two replays of the same run have the same checksum at the same step.
    #[must_use]
    pub fn checksum(&self) -> u64 {
        let mut hasher = FixedState::with_seed(0).build_hasher();
        self.steps.hash(&mut hasher);
        for node in self.nodes() {
            node.persistent().hash(&mut hasher);
            let volatile = node.up().map(|server| server.volatile());
            let summary = volatile.map(|it| (it.role.kind(), it.commit_index, it.last_applied));
            summary.hash(&mut hasher);
        }
        for envelope in self.network().envelopes() {
            (envelope.id, envelope.from, envelope.to).hash(&mut hasher);
        }
        hasher.finish()
    }

    /// Returns all servers, whether or not they are members.
    #[must_use]
    pub fn servers(&self) -> ServerSet {
        ServerSet::first(self.nodes.len())
    }

    /// Returns the configuration of the leader with the newest term. If there is no leader, returns
    /// the configuration in the most up-to-date log (§6).
    #[must_use]
    pub fn configuration(&self) -> Configuration {
        configuration_of(self.nodes.iter())
    }

    /// Returns the voters. During a membership change, these include both the old and the new ones.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        self.configuration().voters()
    }

    /// Returns the nodes in order, starting with `S1`.
    #[must_use]
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// Returns a server's node, or `None` if the server does not exist.
    #[must_use]
    pub fn node(&self, server: ServerId) -> Option<&Node> {
        self.nodes.get(server.slot())
    }

    /// Returns the network.
    #[must_use]
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// Returns the state of the clients.
    #[must_use]
    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    /// Returns the safety checker, or `None` if the checks are off.
    #[must_use]
    pub fn safety(&self) -> Option<&Safety> {
        self.safety.as_ref()
    }

    /// Returns the safety violation that stopped the run, if any.
    #[must_use]
    pub fn violation(&self) -> Option<&Violation> {
        self.violation.as_ref()
    }

    /// Checks whether the servers' persistent states could have arisen in a real run. Returns the
    /// reason why they could not, or `None` if no such reason is found.
    ///
    /// Mismatched logs are left to the Log Matching check. States with snapshots, membership
    /// changes or disabled rules are not analyzed.
    #[must_use]
    pub fn reason_unreachable(&self) -> Option<Unreachable> {
        reason_unreachable(&self.nodes, self.settings.raft.broken)
    }

    /// Returns whether this run might have behaved differently under version 2 of the simulation
    /// rules. See `CHANGELOG.md`.
    #[must_use]
    pub fn met_corrected_rule(&self) -> bool {
        self.corrections.was_triggered()
    }

    /// Returns whether Raft's safety proof covers the whole run: it began with empty servers, and
    /// has never had a wipe, a faulty server, a forged message or a disabled rule.
    #[must_use]
    pub fn is_within_fault_model(&self) -> bool {
        self.is_within_fault_model
    }

    /// Returns the forced split vote in progress, if any.
    #[must_use]
    pub fn split_vote(&self) -> Option<&SplitVote> {
        self.split_vote.as_ref()
    }

    /// Iterates over the running leaders, newest term first. A leader of an older term has been
    /// deposed but does not know it yet.
    pub fn leaders(&self) -> impl Iterator<Item = &Server> {
        let mut leaders: Vec<&Server> = running_leaders(self.nodes.iter()).collect();
        crate::sort_by_key(&mut leaders, newest_first);
        leaders.into_iter()
    }

    /// Returns the running leader with the newest term.
    #[must_use]
    pub fn leader(&self) -> Option<ServerId> {
        self.leaders().next().map(Server::id)
    }

    /// Returns the time since which no running server has been a leader. Returns `None` if one is,
    /// if this run has not had a leader yet, or if an early delivery has cut that time short.
    #[must_use]
    pub fn leaderless_since(&self) -> Option<Micros> {
        self.leader_lost_at.filter(|_| self.leader().is_none())
    }

    /// Returns whether the network has lost a leader's heartbeat or entries on their way to a
    /// follower, and has delivered nothing on that link since.
    #[must_use]
    pub fn has_missed_heartbeat(&self, follower: ServerId, leader: ServerId) -> bool {
        self.missed_heartbeats[follower.slot()].contains(leader)
    }

    /// Returns whether a term has ended without a leader: no server won it, and either the cluster has
    /// left it or a forced split vote has reported its end.
    #[must_use]
    pub fn is_leaderless(&self, term: Term) -> bool {
        !self.was_elected_in(term) && (self.tied_term == Some(term) || self.has_left(term))
    }

    /// Returns whether a majority has moved on from a term, and no candidate remains in it.
    fn has_left(&self, term: Term) -> bool {
        let is_in_later_term = |node: &&Node| node.persistent().current_term > term;
        let in_later_term = self.nodes.iter().filter(is_in_later_term).map(Node::id).collect();
        let is_campaigning =
            |node: &Node| node.is_candidate() && node.persistent().current_term == term;
        self.configuration().has_quorum(in_later_term, self.settings.raft.broken)
            && !self.nodes.iter().any(is_campaigning)
    }

    /// Returns whether a server is known to have won this term. If the safety checks are off, there
    /// is no record of past leaders, so only current leaders count.
    fn was_elected_in(&self, term: Term) -> bool {
        let is_leader_in_term =
            |node: &Node| node.is_leader() && node.persistent().current_term == term;
        self.safety.as_ref().is_some_and(|safety| safety.leader_of(term).is_some())
            || self.nodes.iter().any(is_leader_in_term)
    }

    /// Returns whether a message is blocked, either because its receiver is paused or because it is
    /// held back to force a split vote. A message that will be lost is never blocked.
    #[must_use]
    pub fn is_blocked(&self, envelope: &Envelope) -> bool {
        envelope.fate == Fate::Arrives && !self.is_deliverable(envelope)
    }

    /// Returns whether the message can be delivered now: its receiver is not paused, and the
    /// message is not held back.
    fn is_deliverable(&self, envelope: &Envelope) -> bool {
        !self.nodes[envelope.to.slot()].is_paused() && !self.is_held_back(envelope)
    }

    /// Returns whether a message is held back for a split vote.
    #[must_use]
    pub fn is_held_back(&self, envelope: &Envelope) -> bool {
        self.split_vote.as_ref().is_some_and(|split| split.holds_back(envelope, &self.nodes))
    }

    /// Returns the time and the event that the next step would process, or `None` if the cluster is
    /// idle.
    #[must_use]
    pub fn next(&self) -> Option<(Micros, Next)> {
        let in_hold_mode = match self.mode {
            Mode::Flow => None,
            Mode::Hold => {
                let envelope = self.oldest_envelope().map(|envelope| Next::Envelope(envelope.id));
                let next = envelope.or_else(|| self.next_write().map(|(_, id)| Next::Write(id)));
                next.map(|next| (self.now, next))
            }
        };
        in_hold_mode.or_else(|| self.earliest_event())
    }

    fn next_write(&self) -> Option<(Micros, ServerId)> {
        self.disks.as_ref().and_then(|disks| disks.next_write(&self.nodes))
    }

    fn oldest_envelope(&self) -> Option<&Rc<Envelope>> {
        self.network.envelopes().iter().find(|envelope| !self.is_blocked(envelope))
    }

    /// Returns the earliest pending event. Events at the same time are ordered by kind: messages,
    /// then disk writes, then timers, then client retries. Within a kind, the oldest message or the
    /// lowest server ID comes first.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn earliest_event(&self) -> Option<(Micros, Next)> {
        let (mut earliest, mut next) = (Micros::MAX, None);
        let mut consider = |at, candidate| {
            if at < earliest {
                (earliest, next) = (at, Some(candidate));
            }
        };
        if let Some((at, envelope)) = self.earliest_envelope() {
            consider(at, Next::Envelope(envelope.id));
        }
        if let Some((at, server)) = self.next_write() {
            consider(at, Next::Write(server));
        }
        for server in self.nodes.iter().filter_map(Node::up) {
            if let Some((at, timer)) = server.next_timer() {
                consider(at, Next::Timer(server.id(), timer));
            }
        }
        if let Some((at, request)) = self.clients.next_retry() {
            consider(at, Next::Client(request));
        }
        // Anything that came due while a server was paused happens as soon as it resumes.
        next.map(|next| (earliest.max(self.now), next))
    }

    /// Returns the next message to arrive or be lost, and the time at which it does.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn earliest_envelope(&self) -> Option<(Micros, &Envelope)> {
        let ends = self.network.envelopes().iter().map(|it| (it.ends_at(), &**it));
        let (at, earliest) = ends.clone().min_by_key(|&(at, _)| at)?;
        // Fast path: usually the receiver is not paused and no message is held back.
        if self.split_vote.is_none() && !self.nodes[earliest.to.slot()].is_paused() {
            return Some((at, earliest));
        }
        ends.filter(|(_, it)| !self.is_blocked(it)).min_by_key(|&(at, _)| at)
    }
}
