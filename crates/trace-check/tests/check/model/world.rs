//! Runs the servers at random, with disks, crashes and a network that loses, delays and duplicates.

use std::collections::VecDeque;

use proptest::prelude::RngExt;
use proptest::test_runner::{RngAlgorithm, TestRng};

use super::server::{Entry, Log, Message, Role, Rpc, SERVERS, Server};

/// A seeded source of choices.
pub struct Dice(TestRng);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self(TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4)))
    }

    pub fn below(&mut self, limit: usize) -> usize {
        self.0.random_range(0..limit)
    }

    pub fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    pub fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }
}

/// The way in which the servers persist their logs.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Storage {
    Synchronous,
    /// A server may die after a write and before its line.
    DiesBeforeLine,
    /// The writes are queued. Replies and vote requests wait for them.
    Background,
    /// The 6.5840 tester: it isolates a server and copies its disk some steps before it kills it.
    CopiedBeforeKill,
    /// A bug: the writes are queued, and nothing waits for them.
    RepliesEarly,
    /// A bug: a follower does not persist its log.
    FollowerForgets,
    /// A bug: a leader counts itself for entries that it does not persist.
    LeaderForgets,
    /// A bug: a restart drops the last entry.
    DropsLastEntry,
}

#[derive(Clone, Debug)]
pub enum Event {
    Named(&'static str),
    Send(Message),
    Receive(Message),
    /// `apply` or `restore`, with the index.
    StateMachine(&'static str, usize),
}

/// An event, and its server afterwards.
pub struct Step {
    pub event: Event,
    pub server: Server,
    /// The number of times that the server has started.
    pub instance: usize,
}

#[derive(Default)]
struct Machine {
    server: Server,
    is_up: bool,
    instance: usize,
    disk: Log,
    /// The pending writes, each with the messages that wait for it.
    writes: VecDeque<(Log, Vec<Message>)>,
    /// The state with which an isolated server will restart.
    copy: Option<Server>,
}

pub struct World {
    pub storage: Storage,
    pub changes_members: bool,
    pub steps: Vec<Step>,
    takes_snapshots: bool,
    machines: Vec<Machine>,
    network: Vec<Message>,
    sent: usize,
    dice: Dice,
}

impl World {
    pub fn run(seed: u64, storage: Storage) -> Self {
        let mut dice = Dice::new(seed);
        let (size, changes_members) = (dice.pick(&[1, 2, 3, 3, 3, 4, 4, 5]), dice.one_in(3));
        let machine = |id| Machine {
            server: Server { id, first_members: (1 << size) - 1, ..Server::default() },
            ..Machine::default()
        };
        let machines = (0..if changes_members { SERVERS } else { size }).map(machine).collect();
        let (takes_snapshots, crash_odds) = (dice.one_in(2), dice.pick(&[2, 5, 12]));
        let (steps, network) = (Vec::new(), Vec::new());
        let mut world = Self {
            storage,
            changes_members,
            steps,
            takes_snapshots,
            machines,
            network,
            sent: 0,
            dice,
        };
        (0..world.machines.len()).for_each(|id| world.restart(id));
        (0..900).for_each(|_| world.act(crash_odds));
        world
    }

    fn act(&mut self, crash_odds: usize) {
        let id = self.dice.below(self.machines.len());
        let has_leader = self.machines.iter().any(|it| it.is_up && it.server.role == Role::Leader);
        let is_leader = self.machines[id].server.role == Role::Leader;
        match self.dice.below(20) {
            _ if !self.machines[id].is_up && self.dice.one_in(3) => self.restart(id),
            0..=7 => self.deliver(),
            _ if !self.machines[id].is_up => {}
            8..=11 if is_leader => self.replicate(id),
            12 | 13 if is_leader => self.append(id),
            12 if self.dice.one_in(if has_leader { 12 } else { 2 }) => self.campaign(id),
            14..=16 => self.write(id),
            17 => self.apply(id),
            18 if self.dice.one_in(crash_odds) || self.machines[id].copy.is_some() => {
                self.crash(id)
            }
            _ => {}
        }
    }

    fn log(&mut self, id: usize, event: Event) {
        let Machine { server, instance, .. } = &self.machines[id];
        self.steps.push(Step { event, server: server.clone(), instance: *instance });
    }

    fn message(&mut self, from: usize, to: usize, rpc: Rpc) -> Message {
        self.sent += 1;
        Message { id: self.sent, from, to, term: self.machines[from].server.term, rpc }
    }

    fn send(&mut self, message: Message) {
        if self.machines[message.from].copy.is_none() {
            self.log(message.from, Event::Send(message.clone()));
            self.network.push(message);
        }
    }

    /// Persists a step, logs it, and sends the messages that depend on it.
    fn finish(&mut self, id: usize, event: Event, mut messages: Vec<Message>) {
        let machine = &mut self.machines[id];
        let (log, is_leader) = (machine.server.log.clone(), machine.server.role == Role::Leader);
        match self.storage {
            Storage::Background if log != machine.disk || !machine.writes.is_empty() => {
                match machine.writes.back_mut().filter(|(pending, _)| *pending == log) {
                    Some((_, waiting)) => waiting.append(&mut messages),
                    None => machine.writes.push_back((log, std::mem::take(&mut messages))),
                }
            }
            Storage::RepliesEarly => machine.writes.push_back((log, Vec::new())),
            Storage::FollowerForgets if !is_leader => {}
            Storage::LeaderForgets if is_leader => {}
            _ => machine.disk = log,
        }
        // Without peers, isolation would not keep a server from committing what the copy lacks.
        let is_alone = machine.copy.is_some() && machine.server.members() == 1 << id;
        if is_alone || self.storage == Storage::DiesBeforeLine && self.dice.one_in(25) {
            self.machines[id].is_up = false;
            return;
        }
        self.advance_commit(id);
        self.log(id, event);
        messages.into_iter().for_each(|message| self.send(message));
    }

    fn advance_commit(&mut self, id: usize) {
        let Machine { server, disk, .. } = &mut self.machines[id];
        let shared =
            disk.entries.iter().zip(&server.log.entries).take_while(|(one, other)| one == other);
        let written =
            if self.storage == Storage::Background { shared.count() } else { server.log.len() };
        server.advance_commit(written);
    }

    fn write(&mut self, id: usize) {
        let Some((log, messages)) = self.machines[id].writes.pop_front() else { return };
        let commit = self.machines[id].server.commit;
        self.machines[id].disk = log;
        self.advance_commit(id);
        if self.machines[id].server.commit > commit {
            self.log(id, Event::Named("commit"));
        }
        messages.into_iter().for_each(|message| self.send(message));
    }

    fn deliver(&mut self) {
        if self.network.is_empty() {
            return;
        }
        let recent =
            if self.dice.one_in(6) { self.network.len() } else { self.network.len().min(3) };
        let nth = self.network.len() - 1 - self.dice.below(recent);
        let message =
            if self.dice.one_in(5) { self.network[nth].clone() } else { self.network.remove(nth) };
        let (id, from) = (message.to, message.from);
        if self.machines[id].is_up && !self.dice.one_in(12) {
            let reply = self.machines[id].server.receive(&message);
            let reply = reply.map(|rpc| self.message(id, from, rpc));
            self.finish(id, Event::Receive(message), reply.into_iter().collect());
        }
    }

    fn campaign(&mut self, id: usize) {
        let machine = &mut self.machines[id];
        let server = &mut machine.server;
        // A server without peers would lead at once, with a log that it may not have written.
        if server.members() >> id & 1 == 0
            || server.members() == 1 << id && !machine.writes.is_empty()
        {
            return;
        }
        server.campaign();
        let (last, peers) = (server.log.last(), server.peers());
        let requests: Vec<_> =
            peers.map(|peer| self.message(id, peer, Rpc::RequestVote { last })).collect();
        let is_alone = requests.is_empty();
        self.finish(id, Event::Named("candidate"), requests);
        if is_alone && self.machines[id].is_up {
            self.machines[id].server.count_votes();
            self.finish(id, Event::Named("leader"), Vec::new());
        }
    }

    fn replicate(&mut self, id: usize) {
        for peer in self.machines[id].server.peers() {
            let request = self.machines[id].server.request(peer, self.dice.pick(&[0, 1, 2, 9]));
            let message = self.message(id, peer, request);
            self.send(message);
        }
    }

    fn append(&mut self, id: usize) {
        let (server, other) = (&mut self.machines[id].server, self.dice.below(SERVERS));
        let is_change = self.changes_members && other != id && server.may_change_members();
        let members = server.members() ^ u8::from(is_change) << other;
        server.log.entries.push(Entry { term: server.term, members });
        self.finish(id, Event::Named("append"), Vec::new());
    }

    fn apply(&mut self, id: usize) {
        let server = &mut self.machines[id].server;
        if server.applied < server.log.snapshot {
            server.applied = server.log.snapshot;
            let index = server.applied;
            self.log(id, Event::StateMachine("restore", index));
        } else if server.applied < server.commit.min(server.log.len()) {
            server.applied += 1;
            let index = server.applied;
            self.log(id, Event::StateMachine("apply", index));
        } else if self.takes_snapshots && server.applied.min(server.log.len()) > server.log.snapshot
        {
            server.log.snapshot = server.applied.min(server.log.len());
            self.finish(id, Event::Named("snapshot"), Vec::new());
        }
    }

    fn crash(&mut self, id: usize) {
        let machine = &mut self.machines[id];
        if self.storage == Storage::CopiedBeforeKill && machine.copy.is_none() {
            machine.copy = Some(machine.server.clone());
            return;
        }
        machine.is_up = false;
        self.log(id, Event::Named("crash"));
    }

    fn restart(&mut self, id: usize) {
        let machine = &mut self.machines[id];
        let saved = machine.copy.take();
        let mut log = saved.as_ref().map_or(&machine.disk, |saved| &saved.log).clone();
        if self.storage == Storage::DropsLastEntry && log.len() > log.snapshot {
            log.entries.pop();
        }
        let &Server { first_members, term, vote, .. } = saved.as_ref().unwrap_or(&machine.server);
        let (commit, applied, disk) = (log.snapshot, log.snapshot, log.clone());
        let server =
            Server { id, first_members, term, vote, log, commit, applied, ..Server::default() };
        *machine = Machine {
            server,
            is_up: true,
            instance: machine.instance + 1,
            disk,
            ..Machine::default()
        };
        self.log(id, Event::Named("restart"));
    }
}
