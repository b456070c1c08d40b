//! The world around the servers: a clock, a network with its faults, clients, and the
//! properties that must hold.
//!
//! [`Cluster::apply`] is the only door through which anything changes. It takes a [`Command`] and
//! says in [`Event`]s what happened. Settings with their seed, and the commands with their times,
//! are the whole run: carried out again they give the same events, bit for bit. A clone of a
//! cluster is a complete snapshot.
//!
//! In *flow* a [`Command::Step`] is what comes next in time: a message that arrives or breaks, or a
//! timer that runs out. In *hold* the clock stands and it is the oldest message; only when no message
//! can be handed over, and no server writes, does the clock move on to the next timer.

mod changes;
mod client;
mod client_requests;
mod clock;
mod command;
mod commands;
mod corrections;
mod deviate;
mod deviation;
mod disk;
mod event;
pub mod history;
mod linearizability;
mod network;
mod node;
mod reachable;
mod safety;
mod safety_account;
mod settings;
mod split_vote;
mod starting_state;
mod trouble;
mod writes;

use std::hash::{BuildHasher, Hash, Hasher};
use std::rc::Rc;

use foldhash::quality::FixedState;
use raft::{
    self, BrokenRules, Configuration, Micros, Persistent, Server, ServerId, ServerSet, Term, Timer,
};
use rand_pcg::Pcg32;

use client::Ask;
pub use client::{Clients, MAX_CLIENTS, RequestId};
pub use command::{
    Command, MAX_EVENTS_PER_RUN, MAX_INDEX, MAX_LOG_ENTRIES, MAX_TERM, MAX_TIME_US, Refusal,
};
pub use deviation::Deviation;
pub use disk::Unwritten;
pub use event::{
    ClientEvent, DiskNews, Event, EventKind, Loss, NetworkEvent, OperatorEvent, ReadNews,
    ServerEvent,
};
pub use network::{Envelope, EnvelopeId, Fate, MAX_ENVELOPES, Network, Origin};
pub use node::{Node, NodeState};
pub use reachable::Unreachable;
pub use safety::{ClientAnswer, DigestedEntry, Property, Safety, Violation};
pub use safety_account::{Held, MAX_ELECTED, SafetyAccount};
pub use settings::{CLOCK_PERCENT, ClockDrifts, MAX_LATENCY_US, Settings, SettingsError};
pub use split_vote::SplitVote;
pub use starting_state::{
    Head, MAX_COUNTED, MAX_START_US, StartError, StartingNode, StartingState,
};
pub use trouble::{USUAL_TROUBLE, next_trouble_at};

/// Whether the clock runs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Mode {
    /// The clock runs; messages arrive by themselves.
    #[default]
    Flow,
    /// The clock stands; messages stay in flight until somebody hands them over.
    Hold,
}

/// The next thing that happens in the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Next {
    /// A message arrives or breaks.
    Envelope(EnvelopeId),
    /// A server's timer runs out.
    Timer(ServerId, Timer),
    /// A client has waited long enough and asks again.
    Client(RequestId),
    /// A server's disk has written what it was given.
    Write(ServerId),
}

/// Servers, with the messages between them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cluster {
    settings: Settings,
    mode: Mode,
    now: Micros,
    steps: u64,
    deliveries: u64,
    nodes: Vec<Node>,
    network: Network,
    clients: Clients,
    split_vote: Option<SplitVote>,
    /// None where no disk makes a difference.
    disks: Option<Box<disk::Disks>>,
    /// Per server, the range of write latencies that overrides [`Settings::disk_us`].
    disk_latencies: Vec<(ServerId, (Micros, Micros))>,
    deviations: deviation::Deviations,
    corrections: corrections::Corrections,
    safety: Option<Safety>,
    violation: Option<Violation>,
    /// The server's events of the step under way. Empty between steps; kept for its allocation.
    step_events: Vec<raft::StepEvent>,
}

impl Cluster {
    /// Fresh servers at time 0: all followers, term 0, with empty logs.
    ///
    /// # Errors
    /// If the settings are off.
    pub fn new(settings: Settings) -> Result<Self, SettingsError> {
        settings.validate()?;
        let members = ServerSet::first(settings.servers);
        let start = |id: ServerId| {
            let (persistent, random) = (Persistent::default(), random(&settings, id.number()));
            Node::Up(Server::start(id, members, settings.config_of(id), persistent, random, 0))
        };
        let mut cluster = Self {
            settings,
            mode: Mode::Flow,
            now: 0,
            steps: 0,
            deliveries: 0,
            nodes: members.iter().map(start).collect(),
            network: Network::new(random(&settings, 0)),
            clients: Clients::default(),
            split_vote: None,
            disks: None,
            disk_latencies: Vec::new(),
            deviations: deviation::Deviations::default(),
            corrections: corrections::Corrections::default(),
            safety: Some(Safety::default()),
            violation: None,
            step_events: Vec::new(),
        };
        cluster.set_up_disks();
        Ok(cluster)
    }

    /// This cluster without the safety checks, for measuring what they cost.
    #[must_use]
    pub fn without_checks(mut self) -> Self {
        self.safety = None;
        self
    }

    /// A cluster to look at, put together of what a search has in its hands: these servers, and what the
    /// checks have seen of them. No message is in flight, and its clock shows 0.
    #[must_use]
    pub fn picture(
        settings: Settings,
        nodes: Vec<Node>,
        safety: Safety,
        violation: Option<Violation>,
    ) -> Self {
        Self {
            settings,
            mode: Mode::Hold,
            now: 0,
            steps: 0,
            deliveries: 0,
            nodes,
            network: Network::new(random(&settings, 0)),
            clients: Clients::default(),
            split_vote: None,
            disks: None,
            disk_latencies: Vec::new(),
            deviations: deviation::Deviations::default(),
            corrections: corrections::Corrections::default(),
            safety: Some(safety),
            violation,
            step_events: Vec::new(),
        }
    }

    /// Carries out a command and adds what happened to `events`.
    ///
    /// # Errors
    /// Why it can't be carried out. Nothing has changed then, except that
    /// [`Refusal::TooManyEvents`] comes after the events that did happen.
    pub fn apply(&mut self, command: &Command, events: &mut Vec<Event>) -> Result<(), Refusal> {
        match command {
            Command::Hold => self.mode = Mode::Hold,
            Command::Flow => self.mode = Mode::Flow,
            Command::Set(settings) => self.set(*settings, events)?,
            Command::Run(until) => self.run(*until, events)?,
            Command::Step => self.step(events)?,
            Command::Boot(server, persistent) => self.boot(*server, persistent.clone(), events)?,
            Command::Timeout(server) => self.time_out(*server, events)?,
            Command::SetTimer(server, in_us) => self.set_timer(*server, *in_us, events)?,
            Command::Heartbeat(server) => self.beat(*server, events)?,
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
            Command::Read(server) => self.read(*server, Ask::Read, events)?,
            Command::ReadHere(server) => self.read(Some(*server), Ask::ReadHere, events)?,
            Command::ChangeMembers(target) => self.change_members(*target, events)?,
            Command::ChangeLearner(change, server) => {
                self.change_learner(*change, *server, events)?;
            }
            Command::TakeSnapshot(server) => self.take_snapshot(*server, events)?,
            Command::Transfer(from, to) => self.transfer(*from, *to, events)?,
            Command::Break(rule) => self.break_rule(*rule, events)?,
            Command::Mend(rule) => self.mend_rule(*rule, events)?,
            Command::Wipe(server) => self.wipe(*server, events)?,
            Command::Deviate(server, deviation) => self.deviate(*server, *deviation, events)?,
            Command::FailWrite(server) => self.fail_write(*server, events)?,
            Command::SetDisk(server, latency) => self.set_disk(*server, *latency, events)?,
            Command::FinishWrite(server) => self.finish_write_now(*server, events)?,
        }
        Ok(())
    }

    /// Whether the command would be carried out; if not, why.
    ///
    /// # Errors
    /// The refusal that [`Cluster::apply`] would give.
    pub fn check(&self, command: &Command) -> Result<(), Refusal> {
        self.clone().apply(command, &mut Vec::new())
    }
}

/// Every server and the network draw from a stream of their own: a server from that with its
/// number, the network from that with 0.
fn random(settings: &Settings, stream: usize) -> Pcg32 {
    Pcg32::new(settings.seed, stream as u64)
}

/// The configuration among these nodes (§6): that of the leader of the newest term or, without a
/// leader, that of the most up-to-date log.
fn configuration_of<'a>(nodes: impl Iterator<Item = &'a Node> + Clone) -> Configuration {
    let leader = leaders_of(nodes.clone()).min_by_key(newest_first);
    let by_log = || {
        nodes.max_by_key(|node| {
            let last = node.persistent().log.last();
            (last.term, last.index, std::cmp::Reverse(node.id().number()))
        })
    };
    let by_leader = leader.map(Server::configuration);
    by_leader.or_else(|| by_log().map(Node::configuration)).unwrap_or_default()
}

/// Whether who hears a leader listens when this server's election is forced (§6): it does unless the
/// server was removed. Where members were changed without joint consensus more than one list is in use:
/// then it is enough if a majority of those whom the server takes for members take it for one.
#[must_use]
pub fn is_forced_election_heeded<'a>(
    mut nodes: impl Iterator<Item = &'a Node> + Clone,
    id: ServerId,
    broken: BrokenRules,
) -> bool {
    if configuration_of(nodes.clone()).contains(id) {
        return true;
    }
    let has_it = |node: &&Node| node.configuration().contains(id);
    let voters = nodes.clone().filter(has_it).map(Node::id).collect();
    let own = nodes.find(|node| node.id() == id);
    own.is_some_and(|own| own.configuration().has_quorum(voters, broken))
}

fn leaders_of<'a>(nodes: impl Iterator<Item = &'a Node>) -> impl Iterator<Item = &'a Server> {
    nodes.filter_map(Node::up).filter(|server| server.is_leader())
}

fn newest_first(leader: &&Server) -> (std::cmp::Reverse<Term>, ServerId) {
    (std::cmp::Reverse(leader.current_term()), leader.id())
}

/// Questions that change nothing.
impl Cluster {
    /// How it is set up.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Whether the clock runs.
    #[must_use]
    pub fn mode(&self) -> Mode {
        self.mode
    }

    /// The virtual time.
    #[must_use]
    pub fn now(&self) -> Micros {
        self.now
    }

    /// How many deliveries, losses, timeouts and commands there have been.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// How many messages have reached their receivers.
    #[must_use]
    pub fn deliveries(&self) -> u64 {
        self.deliveries
    }

    /// A number that tells this cluster from others, by the servers' states and by which messages are under
    /// way. Pages that show the same moment of the same run have the same one.
    #[must_use]
    pub fn checksum(&self) -> u64 {
        let mut hasher = FixedState::with_seed(0).build_hasher();
        self.steps.hash(&mut hasher);
        for node in self.nodes() {
            node.persistent().hash(&mut hasher);
            let volatile = node.up().map(|server| server.volatile());
            let head = volatile.map(|it| (it.role.kind(), it.commit_index, it.last_applied));
            head.hash(&mut hasher);
        }
        for envelope in self.network().envelopes() {
            (envelope.id, envelope.from, envelope.to).hash(&mut hasher);
        }
        hasher.finish()
    }

    /// All servers, members or not.
    #[must_use]
    pub fn servers(&self) -> ServerSet {
        ServerSet::first(self.nodes.len())
    }

    /// The cluster's configuration (§6): that of the leader of the newest term or, without a
    /// leader, that of the most up-to-date log.
    #[must_use]
    pub fn configuration(&self) -> Configuration {
        configuration_of(self.nodes.iter())
    }

    /// The servers that vote: during a change of members, those of either side.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        self.configuration().voters()
    }

    /// The nodes, `S1`'s first.
    #[must_use]
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// A server's place; `None` if there is no such server.
    #[must_use]
    pub fn node(&self, server: ServerId) -> Option<&Node> {
        self.nodes.get(server.slot())
    }

    /// The messages and the walls.
    #[must_use]
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The requests that wait for an answer.
    #[must_use]
    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    /// The record of the checker; `None` if the checks are off.
    #[must_use]
    pub fn safety(&self) -> Option<&Safety> {
        self.safety.as_ref()
    }

    /// The property that fell, if one did. The run has stopped there.
    #[must_use]
    pub fn violation(&self) -> Option<&Violation> {
        self.violation.as_ref()
    }

    /// Returns whether this run has passed a point where rules version 2 may have behaved
    /// differently; see `docs/compatibility.md`.
    #[must_use]
    pub fn met_corrected_rule(&self) -> bool {
        self.corrections.were_met()
    }

    /// The split vote that is under way.
    #[must_use]
    pub fn split_vote(&self) -> Option<&SplitVote> {
        self.split_vote.as_ref()
    }

    /// The leaders that are up, the newest term first: an older one doesn't know yet that it is deposed.
    pub fn leaders(&self) -> impl Iterator<Item = &Server> {
        let mut leaders: Vec<&Server> = leaders_of(self.nodes.iter()).collect();
        leaders.sort_unstable_by_key(newest_first);
        leaders.into_iter()
    }

    /// The leader of the newest term that has one, if it is up.
    #[must_use]
    pub fn leader(&self) -> Option<ServerId> {
        self.leaders().next().map(Server::id)
    }

    /// Whether a term has ended without a leader: nobody was elected in it, a majority has gone
    /// on to a later one, so that no votes are left to win it with, and nobody still stands in it.
    #[must_use]
    pub fn is_leaderless(&self, term: Term) -> bool {
        let beyond = |node: &&Node| node.persistent().current_term > term;
        let left = self.nodes.iter().filter(beyond).map(Node::id).collect();
        let stands = |node: &Node| node.is_candidate() && node.persistent().current_term == term;
        !self.was_elected_in(term)
            && self.configuration().has_quorum(left, self.settings.raft.broken)
            && !self.nodes.iter().any(stands)
    }

    /// Whether somebody is known to have been elected in this term. Without the checks only who
    /// leads it now is known.
    fn was_elected_in(&self, term: Term) -> bool {
        let leads = |node: &Node| node.is_leader() && node.persistent().current_term == term;
        self.safety.as_ref().is_some_and(|safety| safety.leader_of(term).is_some())
            || self.nodes.iter().any(leads)
    }

    /// Whether a message can't arrive yet: its receiver sleeps, or it is held back. One that will be
    /// lost waits for nobody.
    #[must_use]
    pub fn waits(&self, envelope: &Envelope) -> bool {
        envelope.fate == Fate::Arrives && !self.is_expected(envelope)
    }

    /// Whether there is somebody to take the message.
    fn is_expected(&self, envelope: &Envelope) -> bool {
        !self.nodes[envelope.to.slot()].is_paused() && !self.is_held_back(envelope)
    }

    /// Whether a message is held back for a split vote.
    #[must_use]
    pub fn is_held_back(&self, envelope: &Envelope) -> bool {
        self.split_vote.as_ref().is_some_and(|split| split.holds_back(envelope, &self.nodes))
    }

    /// The effect of a step, and its time; `None` if nothing can happen any more.
    #[must_use]
    pub fn next(&self) -> Option<(Micros, Next)> {
        let held_out = match self.mode {
            Mode::Flow => None,
            Mode::Hold => {
                let envelope = self.oldest_envelope().map(|envelope| Next::Envelope(envelope.id));
                let next = envelope.or_else(|| self.next_write().map(|(_, id)| Next::Write(id)));
                next.map(|next| (self.now, next))
            }
        };
        held_out.or_else(|| self.next_in_time())
    }

    fn next_write(&self) -> Option<(Micros, ServerId)> {
        self.disks.as_ref().and_then(|disks| disks.next_write(&self.nodes))
    }

    fn oldest_envelope(&self) -> Option<&Rc<Envelope>> {
        self.network.envelopes().iter().find(|envelope| !self.waits(envelope))
    }

    /// The next thing when the clock runs. Of what is due at the same time, messages go before
    /// writes and those before timers, the oldest message and the first server before the others.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn next_in_time(&self) -> Option<(Micros, Next)> {
        let (mut earliest, mut next) = (Micros::MAX, None);
        let mut consider = |at, candidate| {
            if at < earliest {
                (earliest, next) = (at, Some(candidate));
            }
        };
        if let Some((at, envelope)) = self.soonest_envelope() {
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
        // What a paused server missed is due as soon as it is back.
        next.map(|next| (earliest.max(self.now), next))
    }

    /// The message that arrives or breaks first, and when.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn soonest_envelope(&self) -> Option<(Micros, &Envelope)> {
        let ends = self.network.envelopes().iter().map(|it| (it.ends_at(), &**it));
        let (at, soonest) = ends.clone().min_by_key(|&(at, _)| at)?;
        // Mostly nobody sleeps and nothing is held back: then no message needs to be asked.
        if self.split_vote.is_none() && !self.nodes[soonest.to.slot()].is_paused() {
            return Some((at, soonest));
        }
        ends.filter(|(_, it)| !self.waits(it)).min_by_key(|&(at, _)| at)
    }
}
