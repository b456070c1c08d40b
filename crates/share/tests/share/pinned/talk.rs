//! Generates a *talk* from a seed: a run made of the commands that a presenter issues on the page.
//!
//! **Never change what this file generates.** The pinned checksums came from a released simulator,
//! so they cannot be regenerated. For the same reason, it shares no generator with other tests.

use cluster::{Cluster, Command, Event, Settings, next_fault_at};
use raft::{Config, LearnerChange, Micros, ServerId, ServerSet};
use test_support::{s, value};

const MS: Micros = 1_000;

/// The number of things that the presenter demonstrates in one talk.
const SCENES: usize = 14;

/// The SplitMix64 generator.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % bound as u64) as usize
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    fn pick<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.below(options.len())]
    }

    fn settings(&mut self, base: Settings) -> Settings {
        let raft = Config {
            max_entries: self.pick(&[2, 100, 100]),
            back_up_by_terms: self.one_in(3),
            pipeline: self.pick(&[1, 1, 1, 4]),
            no_op: self.one_in(2),
            pre_vote: self.one_in(3),
            leader_stickiness: !self.one_in(5),
            check_quorum: self.one_in(3),
            lease: self.one_in(6),
            snapshot_at: self.pick(&[None, None, Some(3), Some(10)]),
            snapshot_chunk: self.pick(&[2, 8, 8]),
            single_server_changes: self.one_in(4),
            ..base.raft
        };
        Settings {
            raft,
            loss_percent: self.pick(&[0, 0, 0, 10]),
            duplication_percent: self.pick(&[0, 0, 0, 10]),
            client_retry_us: self.one_in(4).then_some(500 * MS),
            disk_us: self.one_in(3).then_some((2 * MS, 20 * MS)),
            ..base
        }
    }
}

/// A generated run.
pub struct Talk {
    pub cluster: Cluster,
    pub events: Vec<Event>,
    random: Random,
}

impl Talk {
    /// Plays the talk with this seed to its end.
    pub fn play(seed: u64) -> Self {
        let mut random = Random(seed);
        let servers = random.pick(&[1, 2, 3, 3, 3, 4, 5, 5, 5, 7]);
        let defaults = Settings { servers, seed, ..Settings::default() };
        let settings = if random.one_in(3) { defaults } else { random.settings(defaults) };
        let cluster = Cluster::new(settings).expect("the settings are valid");
        let mut talk = Self { cluster, events: Vec::new(), random };
        talk.run_for(400 * MS);
        for _ in 0..SCENES {
            talk.play_scene();
            let pause = talk.random.pick(&[0, 20, 100, 200, 500]);
            talk.run_for(pause * MS);
        }
        talk
    }

    /// Issues a command. A rejected one is like a click on a disabled button.
    fn issue(&mut self, command: Command) {
        let _ = self.cluster.apply(&command, &mut self.events);
    }

    fn run_for(&mut self, duration: Micros) {
        self.issue(Command::Run(self.cluster.now() + duration));
    }

    fn any_server(&mut self) -> ServerId {
        s(1 + self.random.below(self.cluster.nodes().len()))
    }

    fn play_scene(&mut self) {
        let server = self.any_server();
        match self.random.below(16) {
            0 | 1 => self.write(),
            2 => self.leave_behind(server),
            3 => self.step_by_hand(),
            4 => self.inject_random_faults(),
            5..=7 => self.repair(),
            8 | 9 => self.change_members(server),
            _ => self.click(server),
        }
    }

    fn write(&mut self) {
        let interval = self.random.pick(&[0, 10, 40]) * MS;
        for letter in ('a'..='z').take(1 + self.random.below(10)) {
            self.issue(Command::Request(None, value(&letter.to_string())));
            self.run_for(interval);
        }
    }

    /// Makes a server miss entries that the leader then compacts.
    fn leave_behind(&mut self, server: ServerId) {
        self.issue(Command::Crash(server));
        self.write();
        self.run_for(60 * MS);
        self.issue(Command::TakeSnapshot(self.cluster.leader().unwrap_or(server)));
        self.issue(Command::Restart(server));
    }

    fn step_by_hand(&mut self) {
        self.issue(Command::Hold);
        for _ in 0..self.random.below(20) {
            let in_flight = self.cluster.network().envelopes();
            let id = in_flight.get(self.random.below(in_flight.len() + 1)).map(|it| it.id);
            let command = match (id, self.random.below(8)) {
                (Some(id), 0) => Command::Drop(id),
                (Some(id), 1) => Command::Duplicate(id),
                (Some(id), 2..=4) => Command::Deliver(id),
                (None, 0) => Command::Timeout(self.any_server()),
                _ => Command::Step,
            };
            self.issue(command);
        }
        self.issue(Command::Flow);
    }

    fn inject_random_faults(&mut self) {
        for _ in 0..8 {
            self.issue(Command::Run(next_fault_at(self.cluster.now())));
            if let Some(fault) = self.cluster.next_fault(40, 0) {
                self.issue(fault);
            }
        }
    }

    fn repair(&mut self) {
        self.issue(Command::Heal);
        for server in self.cluster.servers().iter() {
            self.issue(Command::Restart(server));
            self.issue(Command::Resume(server));
        }
    }

    fn change_members(&mut self, server: ServerId) {
        let members = self.cluster.members();
        let new = ServerId::new(self.cluster.nodes().len() + 1).unwrap_or(server);
        let outsider = self.cluster.servers().difference(members).iter().next().unwrap_or(new);
        let command = match self.random.below(9) {
            0 => Command::ChangeMembers(members.with(new)),
            1 => Command::ChangeMembers(members.with(outsider)),
            2 | 3 => Command::ChangeMembers(members.without(server)),
            4 => Command::ChangeMembers(members.without(server).with(new)),
            5 => Command::ChangeLearner(LearnerChange::Add, outsider),
            6 => Command::ChangeLearner(LearnerChange::Promote, outsider),
            7 => Command::ChangeLearner(LearnerChange::Remove, outsider),
            _ => Command::ChangeLearner(LearnerChange::Demote, server),
        };
        self.issue(command);
    }

    fn click(&mut self, server: ServerId) {
        let leader = self.cluster.leader().unwrap_or(server);
        let command = match self.random.below(18) {
            0 => Command::Crash(leader),
            1 => Command::Crash(server),
            2 => Command::Pause(server),
            3 => Command::Split(vec![ServerSet::from_iter([leader, server])]),
            4 => Command::Split(vec![ServerSet::from_iter([server])]),
            5 => Command::Cut(server, self.any_server()),
            6 => Command::SplitVote,
            7 => Command::Timeout(server),
            8 => Command::Heartbeat(leader),
            9 => Command::Request(Some(server), value("x")),
            10 => Command::Read(None),
            11 => Command::FollowerRead(server),
            12 => Command::TakeSnapshot(server),
            13 => Command::Transfer(leader, server),
            14 => Command::Wipe(server),
            15 => Command::FailWrite(server),
            16 => Command::SetDisk(server, Some((30 * MS, self.random.pick(&[80, 400]) * MS))),
            _ => Command::set(self.random.settings(*self.cluster.settings())),
        };
        self.issue(command);
    }
}
