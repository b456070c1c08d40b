//! A cluster under a steady load.

use cluster::{ClientEvent, Cluster, Command, Event, EventKind};
use raft::{Micros, ServerId, ServerSet};
use test_support::value;

use super::monitor::{Failure, Monitor, change_deadline};
use super::plan::{MS, Plan, Random};

/// The longest interval between two checks of the requirements.
const CHECK_INTERVAL: Micros = 100 * MS;

/// The number of clients, if they retry. Without such a limit, retries during an outage would
/// produce more load than the cluster can ever serve.
const RETRYING_CLIENTS: usize = 40;

/// One run of the test.
pub struct Run {
    pub plan: Plan,
    pub random: Random,
    pub cluster: Cluster,
    /// The servers that are running and connected to each other. Empty until they are chosen.
    pub core: ServerSet,
    /// The monitor, from the moment at which the core is chosen.
    pub monitor: Option<Monitor>,
    /// The ID of the latest read.
    pub last_read: u64,
    next_write_at: Micros,
    next_read_at: Micros,
    events: Vec<Event>,
    is_verbose: bool,
}

impl Run {
    pub fn new(seed: u64, is_verbose: bool) -> Self {
        let mut random = Random::new(seed);
        let plan = Plan::new(seed, &mut random);
        Self {
            plan,
            random,
            cluster: Cluster::new(plan.settings).expect("the settings are valid"),
            core: ServerSet::default(),
            monitor: None,
            last_read: 0,
            next_write_at: 0,
            next_read_at: plan.read_interval.unwrap_or(Micros::MAX),
            events: Vec::new(),
            is_verbose,
        }
    }

    /// Executes a command and returns whether the cluster accepted it.
    pub fn apply(&mut self, command: Command) -> bool {
        let result = self.cluster.apply(&command, &mut self.events);
        if self.is_verbose {
            println!("{} {command:?}: {result:?}", self.cluster.now());
            self.events.iter().for_each(|event| println!("  {} {:?}", event.at, event.kind));
        }
        if let (Command::Read(_) | Command::FollowerRead(_), Some(event)) =
            (command, self.events.first())
            && let EventKind::Client(ClientEvent::Read(id, ..)) = event.kind
        {
            self.last_read = id;
        }
        if let Some(monitor) = &mut self.monitor {
            monitor.observe(&self.cluster, &self.events);
        }
        self.events.clear();
        result.is_ok()
    }

    /// Runs the cluster under load for the given duration.
    pub fn run_for(&mut self, duration: Micros) -> Result<(), Failure> {
        let end = self.cluster.now() + duration;
        while self.cluster.now() < end {
            self.advance(end)?;
        }
        Ok(())
    }

    /// Runs the cluster under load until the condition holds. Fails with `failure` at the deadline.
    pub fn run_until(
        &mut self,
        failure: Failure,
        condition: impl Fn(&Cluster, &Monitor) -> bool,
    ) -> Result<(), Failure> {
        let end = change_deadline(&self.cluster);
        while self.cluster.now() < end {
            self.advance(end)?;
            if self.monitor.as_ref().is_some_and(|monitor| condition(&self.cluster, monitor)) {
                return Ok(());
            }
        }
        Err(failure)
    }

    /// Runs until the next request is due, sends it and checks the requirements.
    fn advance(&mut self, end: Micros) -> Result<(), Failure> {
        let next_check_at = self.cluster.now() + CHECK_INTERVAL;
        let now = end.min(self.next_write_at).min(self.next_read_at).min(next_check_at);
        if !self.apply(Command::Run(now)) || self.cluster.violation().is_some() {
            return Err(Failure::Unsafe);
        }
        if now == self.next_write_at {
            self.next_write_at += self.plan.write_interval;
            self.send(Command::Request(None, value("x")));
            if let Some(server) = self.stray_target() {
                self.send(Command::Request(Some(server), value("y")));
            }
        }
        if now == self.next_read_at {
            self.next_read_at += self.plan.read_interval.unwrap_or_default();
            self.send(Command::Read(None));
            if let Some(server) = self.random.server(self.cluster.servers()) {
                self.send(Command::FollowerRead(server));
            }
        }
        let keeps_reading = self.plan.read_interval.is_some();
        self.monitor.as_mut().map_or(Ok(()), |monitor| monitor.check(&self.cluster, keeps_reading))
    }

    /// Returns a deposed leader that some clients still send their writes to.
    fn stray_target(&self) -> Option<ServerId> {
        self.plan.has_stray_clients.then(|| self.cluster.leaders().nth(1).map(|it| it.id()))?
    }

    fn send(&mut self, request: Command) {
        let retries = self.plan.settings.client_retry_us.is_some();
        let clients = self.cluster.clients();
        // Without a no-op, a new leader's reads wait for a write, so they must not occupy every client.
        let is_only_write = matches!(request, Command::Request(..))
            && clients.pending().all(|(_, value)| value.is_none());
        if !retries || is_only_write || clients.waiting() < RETRYING_CLIENTS {
            self.apply(request);
        }
    }

    /// Describes the plan and the state of every server, for a failure message.
    pub fn describe(&self) -> String {
        let cluster = &self.cluster;
        let servers = cluster.nodes().iter().map(|node| {
            let (id, persistent) = (node.id(), node.persistent());
            let is_cut = |to: &ServerId| cluster.network().is_cut(id, *to);
            format!(
                "\n{id} {:?} {:?}, term {}, log {} to {}, members {}, disk {:?}, cut from [{}]",
                node.state(),
                node.server().map(|server| server.role().kind()),
                persistent.current_term,
                persistent.log.start(),
                persistent.log.last(),
                node.configuration(),
                cluster.disk_latency(id),
                cluster.servers().iter().filter(is_cut).collect::<ServerSet>(),
            )
        });
        let (now, in_flight) = (cluster.now(), cluster.network().envelopes().len());
        let servers: String = servers.collect();
        format!("{:?}\nat {now} µs, {in_flight} in flight, core {}{servers}", self.plan, self.core)
    }
}
