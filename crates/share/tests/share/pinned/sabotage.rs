//! Generates the runs that a talk leaves out: disabled rules, forged messages, unusual timing, lying
//! disks and starting states.
//!
//! **Never change what this file generates.** The pinned checksums came from a released simulator.
//! The generator of talks is frozen too, so the two share no code.

use cluster::{Cluster, Command, Deviation, Event, Settings};
use raft::{BreakableRule, Config, Micros, ServerId, ServerSet};
use test_support::{accepted, append_entries, granted, persistent_state, request, request_vote, s};

const MS: Micros = 1_000;

const SCENES: usize = 24;

/// A linear congruential generator with Knuth's MMIX constants.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(0x5851_f42d_4c95_7f2d).wrapping_add(0x1405_7b7e_f767_814f);
        (self.0 >> 33) as usize % bound
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    fn pick<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.below(options.len())]
    }

    fn settings(&mut self, base: Settings) -> Settings {
        let timeout = self.pick(&[(150, 300), (100, 120), (200, 500)]);
        let latency = self.pick(&[(10, 15), (1, 1), (2, 60)]);
        let raft = Config {
            election_timeout_min_us: timeout.0 * MS,
            election_timeout_max_us: timeout.1 * MS,
            heartbeat_us: self.pick(&[30, 50, 90]) * MS,
            retry_us: self.pick(&[25, 60]) * MS,
            max_entries: self.pick(&[1, 100]),
            no_op: self.one_in(2),
            lease: self.one_in(5),
            single_server_changes: self.one_in(2),
            ..base.raft
        };
        Settings {
            raft,
            latency_min_us: latency.0 * MS,
            latency_max_us: latency.1 * MS,
            duplication_percent: self.pick(&[0, 20]),
            client_retry_us: self.one_in(2).then_some(40 * MS),
            disk_us: self.one_in(2).then_some((2 * MS, 20 * MS)),
            disk_lies: (1..=base.servers).filter(|_| self.one_in(6)).map(s).collect(),
            clocks: base.clocks.with(s(1 + self.below(base.servers)), self.pick(&[-40, 0, 80])),
            ..base
        }
    }
}

/// A generated run.
pub struct Sabotage {
    pub cluster: Cluster,
    pub events: Vec<Event>,
    random: Random,
    /// The rule that this run disables.
    rule: BreakableRule,
}

impl Sabotage {
    /// Plays the run with this seed to its end, or to its first violation.
    pub fn play(seed: u64) -> Self {
        let mut random = Random(seed);
        let servers = random.pick(&[3, 3, 4, 5]);
        let settings = random.settings(Settings { servers, seed, ..Settings::default() });
        let cluster = Cluster::new(settings).expect("the settings are valid");
        let rule = BreakableRule::ALL[seed as usize % BreakableRule::ALL.len()];
        let mut run = Self { cluster, events: Vec::new(), random, rule };
        if run.random.one_in(2) {
            for number in 1..=servers {
                let terms = run.random.pick(&[&[1][..], &[1, 1], &[1, 2, 2], &[1, 3]]);
                run.issue(Command::Boot(s(number), persistent_state(3, None, terms)));
            }
        }
        run.issue(Command::Break(rule));
        run.run_for(500 * MS);
        for scene in 0..SCENES {
            if scene == SCENES / 3 && run.random.one_in(3) {
                run.start_from_here();
            }
            run.scene().into_iter().for_each(|command| run.issue(command));
            let pause = run.random.pick(&[0, 20, 100, 300]);
            run.run_for(pause * MS);
        }
        run
    }

    /// Issues a command. A rejected one is like a click on a disabled button.
    fn issue(&mut self, command: Command) {
        let _ = self.cluster.apply(&command, &mut self.events);
    }

    fn run_for(&mut self, duration: Micros) {
        self.issue(Command::Run(self.cluster.now() + duration));
    }

    fn start_from_here(&mut self) {
        if let Ok((settings, state)) = self.cluster.starting_state()
            && let Ok(cluster) = Cluster::starting_from(settings, &state)
        {
            self.cluster = cluster;
        }
    }

    fn scene(&mut self) -> Vec<Command> {
        let server = s(1 + self.random.below(self.cluster.nodes().len()));
        let leader = self.cluster.leader().unwrap_or(s(1));
        let members = self.cluster.members();
        let deviation = self.random.pick(&[Deviation::Yes, Deviation::No, Deviation::Silence]);
        let everyone = self.cluster.servers().iter();
        match self.random.below(20) {
            0..=2 => vec![request("a"), request("b"), Command::FinishWrite(leader)],
            3 => vec![Command::Read(None)],
            4 => vec![Command::Crash(server), Command::Restart(server)],
            5 => vec![Command::Split(vec![ServerSet::from_iter([leader])]), request("c")],
            6 | 7 => vec![Command::Heal],
            8 => vec![Command::Cut(leader, server)],
            9 => everyone.map(|to| Command::HealLink(leader, to)).collect(),
            10 => vec![Command::SplitVote],
            11 => vec![Command::Timeout(server)],
            12 => vec![Command::SetTimer(server, self.random.pick(&[1, 40, 900]) * MS)],
            13 => vec![Command::Deviate(server, deviation)],
            14 => vec![self.forgery(leader, server)],
            15 => vec![Command::ChangeMembers(members.without(server))],
            16 => vec![Command::ChangeMembers(members.with(server))],
            17 => vec![Command::set(self.random.settings(*self.cluster.settings()))],
            18 => vec![Command::Restore(self.rule)],
            _ => vec![Command::Break(self.rule)],
        }
    }

    fn forgery(&mut self, leader: ServerId, other: ServerId) -> Command {
        let state = self.cluster.nodes()[leader.slot()].persistent();
        let (term, last) = (state.current_term, state.log.last());
        match self.random.below(4) {
            0 => Command::Forge(other, leader, request_vote(term + 1, last)),
            1 => Command::Forge(leader, other, granted(term)),
            2 => Command::Forge(other, leader, accepted(term, last.index)),
            _ => Command::Forge(leader, other, append_entries(term, last, &[term], last.index)),
        }
    }
}
