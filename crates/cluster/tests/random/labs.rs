//! The Raft tests of MIT 6.5840 (labs 3 and 4), ported to this simulator. Each runs on several
//! seeds and is audited after every step.

use std::collections::BTreeSet;

use cluster::{ClientEvent, Cluster, Command, Event, EventKind, Node, Settings};
use raft::{Config, Micros, ServerId, ServerSet, Value};
use test_support::cases::{has_fresh_seeds, seeds};
use test_support::{s, servers, value};

use super::audit::{Audit, has_agreed};

/// A cluster under audit.
struct Lab {
    cluster: Cluster,
    audit: Audit,
    /// The values that were acknowledged to clients.
    acknowledged: BTreeSet<Value>,
    submitted: usize,
    random: u64,
}

impl Lab {
    fn new(settings: Settings) -> Self {
        let cluster = Cluster::new(settings).expect("the settings are valid");
        let (random, submitted) = (settings.seed, 0);
        Self { cluster, audit: Audit::default(), acknowledged: BTreeSet::new(), submitted, random }
    }

    /// Creates a cluster whose network loses, duplicates and reorders messages.
    fn unreliable(servers: usize, seed: u64, raft: Config) -> Self {
        Self::new(Settings {
            servers,
            seed,
            raft,
            latency_min_us: 1_000,
            latency_max_us: 27_000,
            loss_percent: 10,
            duplication_percent: 10,
            ..Settings::default()
        })
    }

    fn reliable(servers: usize, seed: u64) -> Self {
        Self::new(Settings { servers, seed, ..Settings::default() })
    }

    /// Returns a deterministic pseudorandom number below `end`.
    fn random_below(&mut self, end: usize) -> usize {
        self.random = self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695);
        (self.random >> 33) as usize % end
    }

    /// Applies a command and audits the result; a rejection is ignored.
    fn try_apply(&mut self, command: &Command) {
        let mut events: Vec<Event> = Vec::new();
        let _ = self.cluster.apply(command, &mut events);
        self.audit.check(&self.cluster, &events);
        self.acknowledged.extend(events.iter().filter_map(|event| match event.kind {
            EventKind::Client(ClientEvent::Answered(_, _, value)) => Some(value),
            _ => None,
        }));
    }

    fn run(&mut self, span_us: Micros) {
        let until = self.cluster.now() + span_us;
        while self.cluster.next().is_some_and(|(at, _)| at <= until) {
            self.try_apply(&Command::Step);
        }
        self.try_apply(&Command::Run(until));
    }

    fn submit(&mut self, server: Option<ServerId>) -> Value {
        self.submitted += 1;
        let value = value(&format!("{}", self.submitted));
        self.try_apply(&Command::Request(server, value));
        value
    }

    fn submit_many(&mut self, times: usize, server: Option<ServerId>) {
        for _ in 0..times {
            self.submit(server);
        }
    }

    /// Partitions these servers from the rest. An empty list heals the network.
    fn isolate(&mut self, numbers: &[usize]) {
        self.try_apply(&Command::Heal);
        if !numbers.is_empty() {
            self.try_apply(&Command::Split(vec![servers(numbers)]));
        }
    }

    fn leader(&self) -> ServerId {
        self.cluster.leader().expect("there is a leader")
    }

    /// Returns the number of the server `offset` positions after this one, wrapping around.
    fn nth_after(&self, server: ServerId, offset: usize) -> usize {
        (server.number() - 1 + offset) % self.cluster.servers().len() + 1
    }

    /// Asserts that the cluster commits a new value within this time, retrying as needed.
    fn assert_commits_within(&mut self, span_us: Micros) {
        let until = self.cluster.now() + span_us;
        while self.cluster.now() < until {
            let value = self.submit(None);
            self.run(400_000);
            if self.acknowledged.contains(&value) {
                return;
            }
        }
        panic!("no agreement within {span_us} us");
    }

    /// Asserts that a run with one of the usual seeds exercised what its test is about.
    #[track_caller]
    fn assert_covers(&self, is_covered: bool) {
        assert!(is_covered || has_fresh_seeds(), "{:?}", self.audit.coverage);
    }

    /// Ends all faults and asserts that every member applies every acknowledged value.
    fn assert_recovers(&mut self) {
        self.try_apply(&Command::Heal);
        for server in self.cluster.servers().iter() {
            self.try_apply(&Command::Restart(server));
            self.try_apply(&Command::Resume(server));
        }
        let Settings { servers, seed, raft, .. } = *self.cluster.settings();
        let raft = Config { pre_vote: true, ..raft };
        self.try_apply(&Command::set(Settings { servers, seed, raft, ..Settings::default() }));
        self.run(2_000_000);
        self.assert_commits_within(10_000_000);
        self.run(4_000_000);
        assert!(has_agreed(&self.cluster));
        for server in self.cluster.members().iter() {
            let applied = self.cluster.node(server).and_then(Node::up).expect("all are up");
            let applied: BTreeSet<Value> = applied.applied().copied().collect();
            assert!(
                applied.is_superset(&self.acknowledged),
                "{server} lacks an acknowledged value"
            );
        }
    }
}

fn on_each_seed(lab: impl Fn(u64)) {
    seeds(1..=4).for_each(lab);
}

/// Lab 3A: a leader is elected and remains leader while nothing fails.
#[test]
fn the_first_leader_remains_leader() {
    on_each_seed(|seed| {
        let mut lab = Lab::reliable(3, seed);
        lab.run(1_000_000);
        let (leader, elections) = (lab.leader(), lab.audit.coverage.elections);
        lab.run(2_000_000);
        assert_eq!((lab.leader(), lab.audit.coverage.elections), (leader, elections));
    });
}

/// Lab 3A: a lost leader is replaced, no leader is elected without a majority, and the cluster
/// recovers when the servers return.
#[test]
fn a_lost_leader_is_replaced_and_no_majority_means_no_new_leader() {
    on_each_seed(|seed| {
        let mut lab = Lab::reliable(3, seed);
        lab.run(1_000_000);
        let first = lab.leader();
        lab.isolate(&[first.number()]);
        lab.run(1_500_000);
        let second = lab.leader();
        assert_ne!(second, first);
        lab.try_apply(&Command::Crash(s(lab.nth_after(second, 1))));
        lab.try_apply(&Command::Crash(s(lab.nth_after(second, 2))));
        let elections = lab.audit.coverage.elections;
        lab.run(2_000_000);
        assert_eq!(lab.audit.coverage.elections, elections);
        lab.assert_recovers();
    });
}

/// Lab 3A: three of seven servers are repeatedly partitioned away, and the majority always has a
/// leader.
#[test]
fn seven_servers_survive_many_elections() {
    on_each_seed(|seed| {
        let mut lab = Lab::reliable(7, seed);
        lab.run(1_000_000);
        for _ in 0..10 {
            let first = lab.random_below(7);
            let isolated: Vec<usize> = (0..3).map(|nth| (first + nth * 2) % 7 + 1).collect();
            lab.isolate(&isolated);
            lab.run(2_000_000);
            assert!(
                !isolated.contains(&lab.leader().number()),
                "the newest leader is in the majority"
            );
            lab.isolate(&[]);
            lab.run(500_000);
        }
        lab.assert_covers(lab.audit.coverage.elections > 5);
        lab.assert_recovers();
    });
}

/// Lab 3B: the cluster keeps committing while a minority of the servers is unreachable, but not
/// while a majority is.
#[test]
fn agreement_needs_only_a_majority() {
    on_each_seed(|seed| {
        let mut lab = Lab::reliable(5, seed);
        lab.run(1_000_000);
        let leader = lab.leader();
        lab.isolate(&[lab.nth_after(leader, 1), lab.nth_after(leader, 2)]);
        lab.assert_commits_within(1_000_000);
        lab.isolate(&[1, 2, 3].map(|offset| lab.nth_after(leader, offset)));
        let lost = lab.submit(Some(leader));
        lab.run(2_000_000);
        assert!(!lab.acknowledged.contains(&lost), "three of five are gone");
        lab.assert_recovers();
    });
}

/// Lab 3B: a partitioned leader accepts entries that are later lost, then its successor is
/// partitioned too. Both rejoin.
#[test]
fn a_partitioned_leader_rejoins() {
    on_each_seed(|seed| {
        let mut lab = Lab::reliable(3, seed);
        lab.run(1_000_000);
        lab.assert_commits_within(1_000_000);
        let first = lab.leader();
        lab.isolate(&[first.number()]);
        lab.submit_many(3, Some(first));
        lab.run(1_000_000);
        lab.assert_commits_within(2_000_000);
        let second = lab.leader();
        lab.isolate(&[second.number()]);
        lab.run(1_000_000);
        lab.assert_commits_within(4_000_000);
        lab.assert_recovers();
    });
}

/// Lab 3B: logs diverge widely on both sides of a partition and then converge.
#[test]
fn widely_diverged_logs_converge() {
    on_each_seed(|seed| {
        let mut lab = Lab::reliable(5, seed);
        lab.run(1_000_000);
        lab.assert_commits_within(1_000_000);
        let first = lab.leader();
        // The leader and one follower append many entries that never commit.
        lab.isolate(&[first.number(), lab.nth_after(first, 1)]);
        lab.submit_many(40, Some(first));
        lab.run(1_500_000);
        // The others commit many entries, then lose their majority and append many more.
        lab.submit_many(40, None);
        lab.run(1_000_000);
        let second = lab.leader();
        assert_ne!(second, first);
        let majority = [2, 3, 4].map(|offset| lab.nth_after(first, offset));
        let lost =
            majority.into_iter().find(|&number| number != second.number()).expect("two others");
        lab.isolate(&[lost, first.number(), lab.nth_after(first, 1)]);
        lab.submit_many(40, Some(second));
        lab.run(1_500_000);
        lab.assert_recovers();
        assert!(lab.acknowledged.len() >= 41, "{}", lab.acknowledged.len());
    });
}

/// Lab 3C: acknowledged values survive staggered crashes of all servers.
#[test]
fn acknowledged_values_survive_crashes_of_all_servers() {
    on_each_seed(|seed| {
        let mut lab = Lab::reliable(5, seed);
        lab.run(1_000_000);
        for round in 0..8 {
            lab.assert_commits_within(3_000_000);
            let crashing = ServerSet::first(5);
            for server in crashing.iter() {
                lab.try_apply(&Command::Crash(server));
                if round % 2 == 0 {
                    lab.submit(None);
                    lab.run(30_000);
                }
            }
            for server in crashing.iter().filter(|server| server.number() % 3 != round % 3) {
                lab.try_apply(&Command::Restart(server));
            }
            lab.run(1_500_000);
            crashing.iter().for_each(|server| lab.try_apply(&Command::Restart(server)));
        }
        lab.assert_recovers();
    });
}

/// Lab 3C, Figure 8: leaders crash before or after their entries are replicated, on an unreliable
/// network.
#[test]
fn figure_8_on_an_unreliable_network() {
    on_each_seed(|seed| {
        let mut lab = Lab::unreliable(5, seed, Config { max_entries: 2, ..Config::default() });
        for _ in 0..150 {
            lab.submit(None);
            let span = if lab.random_below(10) == 0 {
                lab.random_below(500_000)
            } else {
                lab.random_below(13_000)
            };
            lab.run(span as Micros);
            if lab.random_below(3) == 0
                && let Some(leader) = lab.cluster.leader()
            {
                lab.try_apply(&Command::Crash(leader));
            }
            if lab.cluster.nodes().iter().filter(|node| node.is_up()).count() < 3 {
                let server = s(lab.random_below(5) + 1);
                lab.try_apply(&Command::Restart(server));
            }
        }
        lab.assert_recovers();
    });
}

/// Lab 3D: servers crash or are partitioned while logs are compacted, on an unreliable network.
#[test]
fn snapshots_with_crashes_on_an_unreliable_network() {
    on_each_seed(|seed| {
        let raft = Config { snapshot_at: Some(5), snapshot_chunk: 3, ..Config::default() };
        let mut lab = Lab::unreliable(3, seed, raft);
        lab.run(1_000_000);
        for round in 0..12 {
            let victim = s(lab.random_below(3) + 1);
            if round % 2 == 0 {
                lab.try_apply(&Command::Crash(victim));
            } else {
                lab.isolate(&[victim.number()]);
            }
            for _ in 0..12 {
                lab.submit(None);
                lab.run(60_000);
            }
            lab.try_apply(&Command::Restart(victim));
            lab.isolate(&[]);
            lab.run(600_000);
        }
        lab.assert_covers(lab.audit.coverage.installs > 3);
        lab.assert_recovers();
    });
}

/// Lab 4: retried commands are applied once despite message loss, crashes and partitions.
#[test]
fn retried_commands_are_applied_once_on_an_unreliable_network() {
    on_each_seed(|seed| {
        let raft = Config { snapshot_at: Some(8), ..Config::default() };
        let mut lab = Lab::unreliable(5, seed, raft);
        let settings = *lab.cluster.settings();
        lab.try_apply(&Command::set(Settings { client_retry_us: Some(350_000), ..settings }));
        for round in 0..40 {
            let server = s(lab.random_below(5) + 1);
            lab.submit(Some(server));
            lab.try_apply(&Command::Read(Some(server)));
            let victim = lab.random_below(5) + 1;
            match round % 8 {
                1 => lab.try_apply(&Command::Crash(s(victim))),
                3 => lab.isolate(&[victim, victim % 5 + 1]),
                5 => lab.isolate(&[]),
                7 => ServerSet::first(5).iter().for_each(|it| lab.try_apply(&Command::Restart(it))),
                _ => {}
            }
            lab.run(150_000);
        }
        lab.isolate(&[]);
        ServerSet::first(5).iter().for_each(|it| lab.try_apply(&Command::Restart(it)));
        lab.run(15_000_000);
        assert_eq!(lab.cluster.clients().waiting(), 0, "every client was answered");
        assert_eq!(lab.acknowledged.len(), lab.submitted, "every command was acknowledged");
        lab.assert_covers(lab.audit.coverage.reads > 20);
    });
}

/// Changes the membership on an unreliable network while leaders crash. The MIT labs have no such
/// test.
#[test]
fn membership_changes_on_an_unreliable_network() {
    on_each_seed(|seed| {
        let raft = Config { snapshot_at: Some(6), pre_vote: true, ..Config::default() };
        let mut lab = Lab::unreliable(3, seed, raft);
        lab.run(1_000_000);
        for round in 0..30 {
            let known = lab.cluster.servers().len();
            let size = lab.random_below(4) + 1;
            let target =
                (0..size).map(|_| lab.random_below((known + 1).min(9)) + 1).collect::<Vec<_>>();
            lab.try_apply(&Command::ChangeMembers(servers(&target)));
            lab.submit(None);
            lab.run(300_000);
            if round % 5 == 2
                && let Some(leader) = lab.cluster.leader()
            {
                lab.try_apply(&Command::Crash(leader));
                lab.run(700_000);
                lab.try_apply(&Command::Restart(leader));
            }
        }
        lab.assert_covers(lab.audit.coverage.changes > 10);
        lab.assert_recovers();
    });
}
