//! One trial of the election experiment: elect S1, crash it, and run the cluster until every
//! remaining server follows a new leader.

use cluster::history::{Run, TimedCommand};
use cluster::{Cluster, Command, Event, EventKind, NetworkEvent, Node, ServerEvent};
use raft::{
    Effect, Entry, EntryId, Log, Message, Micros, Payload, Persistent, ServerId, ServerSet, Term,
    Value,
};
use script::{Instruction, copy};
use serde::{Deserialize, Serialize};

use crate::error::Error;
use crate::setup::{Logs, Setup};

/// The result of one trial.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Trial {
    /// The trial's number, starting at 1.
    pub number: u32,
    /// The time from the old leader's last heartbeat to its crash.
    pub crash_us: Micros,
    /// The time from the crash until every running server has heard from the new leader, or `None`
    /// if that did not happen within the [limit](Setup::limit_us).
    pub downtime_us: Option<Micros>,
    /// The number of terms that began after the crash.
    pub terms: u32,
    /// The number of terms after the crash that ended in a split vote. A vote counts as split if
    /// several candidates competed and none won, even though at least one had a log that was
    /// up-to-date enough to win.
    pub split_votes: u32,
}

/// A recording of a trial, for replay in the visualizer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Replay {
    /// The run, up to the end of the trial.
    pub run: Run,
    /// The number of simulation steps up to and including the crash.
    pub crash_position: u64,
    /// The trial's result.
    pub trial: Trial,
}

impl Setup {
    /// Runs the trial with this number.
    ///
    /// # Errors
    /// Fails if the setup is invalid or overloads the simulated network.
    pub fn trial(&self, number: u32) -> Result<Trial, Error> {
        Simulation::run(self, number).map(|(_, trial)| trial)
    }

    /// Runs the trial with this number and returns its recording.
    ///
    /// # Errors
    /// See [`Setup::trial`].
    pub fn replay(&self, number: u32) -> Result<Replay, Error> {
        let (Simulation { cluster, actions, steps, .. }, trial) = Simulation::run(self, number)?;
        let crash_position = actions.last().map_or(0, |crash| crash.after + 1);
        let run = Run { settings: *cluster.settings(), start: None, commands: actions, steps };
        Ok(Replay { run, crash_position, trial })
    }

    /// Runs the trial with this number and returns a script that reproduces it.
    ///
    /// # Errors
    /// See [`Setup::trial`].
    pub fn script(&self, number: u32) -> Result<String, Error> {
        let (Simulation { cluster, actions, .. }, trial) = Simulation::run(self, number)?;
        let settings = cluster.settings();
        let text = |lines: Vec<Instruction>| lines.iter().map(|it| format!("{it}\n")).collect();
        let mut script = format!("# Trial {number} of the election experiment with {self}\n");
        let preamble: String = text(copy::preamble(settings));
        script += &preamble;
        for TimedCommand { command, .. } in &actions {
            match command {
                Command::Timeout(_) => script += "\n# Elect S1 and deliver its first heartbeat.\n",
                Command::Crash(_) => {
                    script += "\n# Crash S1 before its next heartbeat.\n";
                    script += &text(vec![Instruction::Run(trial.crash_us)]);
                }
                _ => {}
            }
            script += &text(copy::lines(command, settings, 0));
        }
        let wait = Instruction::Run(trial.downtime_us.unwrap_or(self.limit_us()));
        Ok(match cluster.leader().filter(|_| trial.downtime_us.is_some()) {
            Some(leader) => format!("{script}\n# The downtime.\n{wait}\nexpect leader {leader}\n"),
            None => format!("{script}\n# The trial is unfinished at the time limit.\n{wait}\n"),
        })
    }
}

/// A trial's cluster and the commands applied to it.
struct Simulation {
    cluster: Cluster,
    actions: Vec<TimedCommand>,
    steps: u64,
    /// The events caused by the most recent command.
    events: Vec<Event>,
}

impl Simulation {
    fn run(setup: &Setup, number: u32) -> Result<(Self, Trial), Error> {
        setup.validate()?;
        let random = splitmix64(splitmix64(setup.seed) ^ u64::from(number));
        // Use only 48 bits, so that JSON parsers and spreadsheets do not round the seed.
        let settings = setup.settings(random >> 16);
        let cluster = Cluster::new(settings).expect("a valid setup has valid settings");
        let mut simulation = Self { cluster, actions: Vec::new(), steps: 0, events: Vec::new() };
        let leader = ServerId::new(1).expect("S1 exists");
        if setup.logs == Logs::Unequal {
            simulation.boot_unequal_logs(leader);
        }
        simulation.elect(leader);
        let crash_us = splitmix64(random) % settings.raft.heartbeat_us;
        simulation.apply(&Command::Run(crash_us));
        simulation.record(Command::Crash(leader));

        let mut elections = Elections::new(&simulation.cluster);
        let end = simulation.await_leader(crash_us + setup.limit_us(), &mut elections)?;
        let (terms, split_votes) = (elections.terms.len() as u32, elections.split_votes());
        let downtime_us = end.map(|end| end - crash_us);
        Ok((simulation, Trial { number, crash_us, downtime_us, terms, split_votes }))
    }

    fn apply(&mut self, command: &Command) {
        self.events.clear();
        self.cluster.apply(command, &mut self.events).expect("a trial issues only valid commands");
    }

    fn record(&mut self, command: Command) {
        self.apply(&command);
        let action = TimedCommand { after: self.steps, at: self.cluster.now(), command };
        self.steps += u64::from(action.is_step());
        self.actions.push(action);
    }

    /// Boots the servers with logs of different lengths. S1 and S2 get the longest log, S3 gets one
    /// entry fewer, S4 two fewer, and so on.
    fn boot_unequal_logs(&mut self, leader: ServerId) {
        let values = ["a", "b", "c", "d", "e", "f", "g", "h"].map(Value::new);
        let entry = |value| Entry { term: 1, payload: Payload::Value(value) };
        let servers = self.cluster.servers();
        for server in servers.iter() {
            let length = servers.len() - server.slot().max(1);
            let entries = values.iter().flatten().copied().take(length).map(entry);
            let log = Log::after(EntryId::default(), entries);
            let state =
                Persistent { current_term: 1, voted_for: Some(leader), log, snapshot: None };
            self.record(Command::Boot(server, state));
        }
    }

    /// Elects `leader` and delivers its first heartbeat without letting time pass, so that all
    /// election timers start together. The replies are dropped, because the leader would otherwise
    /// repair the unequal logs.
    fn elect(&mut self, leader: ServerId) {
        self.record(Command::Timeout(leader));
        loop {
            let message = self.cluster.network().envelopes().first().map(|it| match it.message {
                Message::AppendEntriesReply(_) => Command::Drop(it.id),
                _ => Command::Deliver(it.id),
            });
            match message.or_else(|| self.cluster.writing().next().map(Command::FinishWrite)) {
                Some(command) => self.record(command),
                None => return,
            }
        }
    }

    /// Steps the cluster until every running server follows the same leader. Returns the time at
    /// which that happens, or `None` if it does not happen by `limit`.
    fn await_leader(
        &mut self,
        limit: Micros,
        elections: &mut Elections,
    ) -> Result<Option<Micros>, Error> {
        let mut found_leader = false;
        loop {
            let next = self.cluster.next().map_or(Micros::MAX, |(at, _)| at);
            // Stop only after all events at the current time have run. A script's `run` command
            // does the same, so the trial's script ends in the same state.
            let now = self.cluster.now();
            if next > now && std::mem::take(&mut found_leader) && follows_one_leader(&self.cluster)
            {
                return Ok(Some(now));
            }
            if next > limit {
                return Ok(None);
            }
            self.apply(&Command::Step);
            self.steps += 1;
            for event in &self.events {
                match &event.kind {
                    EventKind::Server(ServerEvent::Effect(server, step)) => {
                        elections.observe(*server, &step.effect);
                        found_leader |= matches!(step.effect, Effect::FoundLeader { .. });
                    }
                    EventKind::Network(NetworkEvent::Overflow(..)) => {
                        return Err(Error::NetworkFull);
                    }
                    _ => {}
                }
            }
        }
    }
}

fn follows_one_leader(cluster: &Cluster) -> bool {
    cluster.leaders().next().is_some_and(|leader| {
        cluster.nodes().iter().filter_map(Node::up).all(|server| {
            let follows = server.id() == leader.id() || server.known_leader() == Some(leader.id());
            follows && server.current_term() == leader.current_term()
        })
    })
}

/// The elections that took place after the crash.
struct Elections {
    /// The term of the crashed leader.
    old_term: Term,
    /// The running servers whose logs are at least as up-to-date as those of a majority.
    eligible: ServerSet,
    /// For each term after `old_term`, the candidates and whether one of them won.
    terms: Vec<(ServerSet, bool)>,
}

impl Elections {
    fn new(cluster: &Cluster) -> Self {
        let running = || cluster.nodes().iter().filter(|node| node.is_up());
        let last = |node: &Node| node.persistent().log.last();
        let can_win = |node: &&Node| {
            let voters = running().filter(|voter| raft::is_up_to_date(last(node), last(voter)));
            voters.count() > cluster.nodes().len() / 2
        };
        let old_term = running().map(|node| node.persistent().current_term).max().unwrap_or(0);
        let eligible = running().filter(can_win).map(Node::id).collect();
        Self { old_term, eligible, terms: Vec::new() }
    }

    fn observe(&mut self, server: ServerId, effect: &Effect) {
        match *effect {
            Effect::BecameCandidate { term } => self.term(term).0 = self.term(term).0.with(server),
            Effect::BecameLeader { term, .. } => self.term(term).1 = true,
            _ => {}
        }
    }

    fn term(&mut self, term: Term) -> &mut (ServerSet, bool) {
        let count = (term - self.old_term) as usize;
        self.terms.resize(self.terms.len().max(count), Default::default());
        &mut self.terms[count - 1]
    }

    fn split_votes(&self) -> u32 {
        let is_split = |(candidates, is_won): &&(ServerSet, bool)| {
            !is_won && candidates.len() > 1 && !candidates.intersection(self.eligible).is_empty()
        };
        self.terms.iter().filter(is_split).count() as u32
    }
}

/// Returns the SplitMix64 hash of a number, so that consecutive trials get unrelated seeds.
fn splitmix64(number: u64) -> u64 {
    let z = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
