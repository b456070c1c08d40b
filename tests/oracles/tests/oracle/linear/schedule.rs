//! Random schedules of client requests and faults for the linearizability tests.

use cluster::{Cluster, Command, Property, Settings, Violation};
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{BreakableRule, BrokenRules, Config, Micros, ServerId, ServerSet, Value};

use super::history::History;

/// The maximum number of requests per schedule, kept small because the checker searches their
/// orderings.
const MAX_REQUESTS: usize = 11;

#[derive(Clone, Debug)]
enum Action {
    Write,
    WriteTo(usize),
    Read,
    ReadTo(usize),
    FollowerRead(usize),
    Run(Micros),
    Crash(usize),
    CrashLeader,
    Restart(usize),
    Split(u16),
    Heal,
    Pause(usize),
    Resume(usize),
    Snapshot(usize),
    Transfer(usize),
    Members(u16),
}

/// A cluster's settings and the actions to run on it.
#[derive(Clone, Debug)]
pub struct Plan {
    servers: usize,
    seed: u64,
    loss_percent: u8,
    duplication_percent: u8,
    actions: Vec<Action>,
}

pub fn plans() -> impl Strategy<Value = Plan> {
    let action = prop_oneof![
        6 => Just(Action::Write),
        2 => (0..9_usize).prop_map(Action::WriteTo),
        4 => Just(Action::Read),
        2 => (0..9_usize).prop_map(Action::ReadTo),
        3 => (0..9_usize).prop_map(Action::FollowerRead),
        14 => (5_000..120_000_u64).prop_map(Action::Run),
        4 => (300_000..600_000_u64).prop_map(Action::Run),
        1 => (0..9_usize).prop_map(Action::Crash),
        3 => Just(Action::CrashLeader),
        4 => (0..9_usize).prop_map(Action::Restart),
        3 => any::<u16>().prop_map(Action::Split),
        3 => Just(Action::Heal),
        2 => (0..9_usize).prop_map(Action::Pause),
        2 => (0..9_usize).prop_map(Action::Resume),
        1 => (0..9_usize).prop_map(Action::Snapshot),
        1 => (0..9_usize).prop_map(Action::Transfer),
        1 => any::<u16>().prop_map(Action::Members),
    ];
    (2..=5_usize, any::<u64>(), 0..=15_u8, 0..=15_u8, vec(action, 20..60)).prop_map(
        |(servers, seed, loss_percent, duplication_percent, actions)| Plan {
            servers,
            seed,
            loss_percent,
            duplication_percent,
            actions,
        },
    )
}

impl Plan {
    /// Runs the plan, skipping rejected commands, and then lets the cluster recover.
    pub fn run(&self, client_retry_us: Option<Micros>, broken: BrokenRules) -> History {
        let raft = Config { no_op: true, broken, ..Config::default() };
        let settings = Settings {
            servers: self.servers,
            seed: self.seed,
            raft,
            loss_percent: self.loss_percent,
            duplication_percent: self.duplication_percent,
            client_retry_us,
            ..Settings::default()
        };
        let cluster = Cluster::new(settings).expect("the settings are valid");
        // Turn off the built-in checker, so that a violation does not cut the history short.
        self.play(cluster.without_checks()).history
    }

    /// Runs the plan with read confirmation disabled and our own checker on. Returns the history up
    /// to the end or the first violation, and the violated property.
    pub fn run_checked(&self) -> (History, Option<Property>) {
        let broken = BrokenRules::default().with(BreakableRule::ReadConfirmation);
        let raft = Config { no_op: true, broken, ..Config::default() };
        let settings =
            Settings { servers: self.servers, seed: self.seed, raft, ..Settings::default() };
        let run = self.play(Cluster::new(settings).expect("the settings are valid"));
        (run.history, run.cluster.violation().map(Violation::property))
    }

    fn play(&self, cluster: Cluster) -> Run {
        let mut run = Run { cluster, history: History::new(), requests: 0 };
        run.apply(&Command::Run(600_000));
        self.actions.iter().for_each(|action| run.action(action));
        run.recover();
        run
    }
}

struct Run {
    cluster: Cluster,
    history: History,
    requests: usize,
}

impl Run {
    fn apply(&mut self, command: &Command) {
        let mut events = Vec::new();
        // Skip commands that do not apply in this state.
        let _ = self.cluster.apply(command, &mut events);
        self.history.record(&events);
    }

    fn server(&self, number: usize) -> Option<ServerId> {
        ServerId::new(number % self.cluster.nodes().len() + 1)
    }

    fn set(&self, bits: u16) -> ServerSet {
        self.cluster.servers().iter().filter(|id| bits >> id.slot() & 1 == 1).collect()
    }

    fn action(&mut self, action: &Action) {
        let command = match *action {
            Action::Write => self.write(None),
            Action::WriteTo(number) => self.write(self.server(number)),
            Action::Read => self.read(None),
            Action::ReadTo(number) => self.read(self.server(number)),
            Action::FollowerRead(number) => {
                self.count_request().and(self.server(number)).map(Command::FollowerRead)
            }
            Action::Run(time) => Some(Command::Run(self.cluster.now() + time)),
            Action::Crash(number) => self.server(number).map(Command::Crash),
            Action::CrashLeader => self.cluster.leader().map(Command::Crash),
            Action::Restart(number) => self.server(number).map(Command::Restart),
            Action::Split(bits) => Some(Command::Split(vec![self.set(bits)])),
            Action::Heal => Some(Command::Heal),
            Action::Pause(number) => self.server(number).map(Command::Pause),
            Action::Resume(number) => self.server(number).map(Command::Resume),
            Action::Snapshot(number) => self.server(number).map(Command::TakeSnapshot),
            Action::Transfer(number) => {
                self.cluster.leader().zip(self.server(number)).map(|(a, b)| Command::Transfer(a, b))
            }
            Action::Members(bits) => Some(Command::ChangeMembers(self.set(bits))),
        };
        if let Some(command) = command {
            self.apply(&command);
        }
    }

    fn write(&mut self, server: Option<ServerId>) -> Option<Command> {
        let letter = char::from(b'a' + u8::try_from(self.requests).ok()?);
        self.count_request()?;
        let value = Value::new(&letter.to_string()).expect("a letter is a value");
        Some(Command::Request(server, value))
    }

    fn read(&mut self, server: Option<ServerId>) -> Option<Command> {
        self.count_request()?;
        Some(Command::Read(server))
    }

    fn count_request(&mut self) -> Option<()> {
        self.requests += 1;
        (self.requests <= MAX_REQUESTS).then_some(())
    }

    /// Ends all faults and performs a final read.
    fn recover(&mut self) {
        self.apply(&Command::Heal);
        for server in self.cluster.servers().iter() {
            self.apply(&Command::Restart(server));
            self.apply(&Command::Resume(server));
        }
        self.apply(&Command::Run(self.cluster.now() + 2_000_000));
        self.apply(&Command::Read(None));
        self.apply(&Command::Run(self.cluster.now() + 1_000_000));
    }
}
