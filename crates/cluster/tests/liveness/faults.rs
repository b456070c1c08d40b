//! Injects random faults, then chooses the core and makes the faults outside it permanent.

use cluster::{Cluster, Command, Node, Settings};
use raft::{Configuration, Index, LearnerChange, MAX_SERVERS, Message, ServerId, ServerSet};

use super::monitor::{Failure, Monitor};
use super::plan::{HEALTHY_DISK, MS};
use super::run::Run;

impl Run {
    /// Injects faults and operator requests at random, under load.
    pub fn inject_faults(&mut self) -> Result<(), Failure> {
        self.run_for(400 * MS)?;
        for _ in 0..self.random.below(12) {
            self.inject_fault();
            let pause = self.random.pick(&[0, 15, 40, 150, 400]);
            self.run_for(pause * MS)?;
        }
        Ok(())
    }

    fn inject_fault(&mut self) {
        let (servers, members) = (self.cluster.servers(), self.cluster.members());
        let with_next = ServerSet::first((servers.len() + 1).min(MAX_SERVERS));
        let (Some(one), Some(other)) = (self.random.server(servers), self.random.server(with_next))
        else {
            return;
        };
        let leader = self.cluster.leader().unwrap_or(one);
        let command = match self.random.below(20) {
            0 => Command::Crash(one),
            1 => Command::Crash(leader),
            2 => Command::Restart(one),
            3 => Command::Pause(one),
            4 => Command::Resume(one),
            5 => Command::Split(vec![self.random.subset(servers)]),
            6 | 7 => Command::Split(vec![ServerSet::from_iter([leader])]),
            8 => Command::Cut(one, other),
            9 => Command::Heal,
            10 => Command::Timeout(one),
            11 => Command::Transfer(leader, one),
            12 => Command::TakeSnapshot(one),
            13 => Command::SetDisk(one, Some((100 * MS, 600 * MS))),
            14 => Command::set(Settings { loss_percent: 30, ..self.plan.settings }),
            15 => Command::ChangeLearner(self.random.pick(&LearnerChange::ALL), other),
            16 => Command::ChangeMembers(members.with(other)),
            17 => Command::ChangeMembers(members.without(one)),
            _ => {
                let with_two = ServerSet::first((servers.len() + 2).min(MAX_SERVERS));
                let added = with_two.difference(servers);
                Command::ChangeMembers(self.random.subset(members).union(added))
            }
        };
        self.apply(command);
    }

    /// Chooses the core and repairs it, gives every other server a permanent fault, and starts
    /// checking the requirements.
    pub fn choose_core(&mut self) {
        let servers = self.cluster.servers();
        let configurations = possible_configurations(&self.cluster);
        let broken = self.plan.settings.raft.broken;
        self.core = servers;
        for _ in 0..2 * servers.len() {
            let rest = self.random.server(servers).map_or(self.core, |it| self.core.without(it));
            if configurations.iter().all(|it| it.has_quorum(rest, broken)) {
                self.core = rest;
            }
        }
        self.apply(Command::Heal);
        self.apply(Command::set(self.plan.settings));
        for id in servers.iter() {
            self.apply(Command::SetDisk(id, None));
            if self.core.contains(id) || self.random.one_in(2) {
                self.apply(Command::Restart(id));
                self.apply(Command::Resume(id));
                self.apply(Command::FinishWrite(id));
            }
            if !self.core.contains(id) {
                self.impair(id);
            }
        }
        self.monitor = Some(Monitor::new(&self.cluster));
    }

    /// Gives a server a permanent fault. Servers that join later are connected to it.
    fn impair(&mut self, id: ServerId) {
        let others = self.cluster.servers().without(id);
        let none = ServerSet::default();
        let latency = self.random.pick(&[HEALTHY_DISK, 300 * MS, 1_000 * MS]);
        let commands = match self.random.below(10) {
            0 | 1 => vec![Command::Crash(id)],
            2 | 3 => vec![Command::Pause(id)],
            4 | 5 => vec![Command::SetDisk(id, Some((latency, latency)))],
            6 => cuts(id, others, others),
            7 => cuts(id, others, none),
            8 => cuts(id, none, others),
            _ => cuts(id, self.random.subset(others), self.random.subset(others)),
        };
        for command in commands {
            self.apply(command);
        }
    }
}

/// Returns the commands that cut a server's links to some servers and from others.
fn cuts(id: ServerId, to: ServerSet, from: ServerSet) -> Vec<Command> {
    let outgoing = to.iter().map(|to| Command::Cut(id, to));
    outgoing.chain(from.iter().map(|from| Command::Cut(from, id))).collect()
}

/// Returns the configurations that are in effect or can still take effect: the last committed one,
/// every later one in any log or message, and those that a leader is about to append.
fn possible_configurations(cluster: &Cluster) -> Vec<Configuration> {
    let first = Configuration::simple(ServerSet::first(cluster.settings().servers));
    let committed = cluster.safety().expect("the checks are on").applications();
    let changes = (1..).zip(committed).filter_map(|(at, it)| Some((at, it.payload.members()?)));
    let (committed_at, current) = changes.last().unwrap_or((0, first));
    let in_memory = cluster.nodes().iter().map(Node::persistent);
    let on_disk = cluster.servers().iter().filter_map(|id| cluster.disk(id));
    let logged = in_memory.chain(on_disk).flat_map(|persistent| persistent.log.iter());
    let logged = logged.filter_map(|(id, entry)| Some((id.index, entry.payload.members()?)));
    // A leader sends an entry while it writes it (§10.2.1 of the dissertation), so after a crash
    // a message may hold the only copy.
    let messages = cluster.network().envelopes().iter().map(|envelope| &envelope.message);
    let in_flight = messages.flat_map(configurations_in);
    let later = logged.chain(in_flight).filter(|(index, _)| *index > committed_at);
    let servers = cluster.nodes().iter().filter_map(Node::server);
    let pending = servers.filter_map(|server| server.role().as_leader()?.catch_up);
    (later.map(|(_, configuration)| configuration))
        .chain(pending.map(|catch_up| Configuration::simple(catch_up.target)))
        .chain([current])
        .collect()
}

/// Returns the configuration entries that a message carries, each with its index.
fn configurations_in(message: &Message) -> Vec<(Index, Configuration)> {
    let Message::AppendEntries(request) = message else { return Vec::new() };
    let entries = (request.prev.index + 1..).zip(request.entries.iter());
    entries.filter_map(|(index, entry)| Some((index, entry.payload.members()?))).collect()
}
