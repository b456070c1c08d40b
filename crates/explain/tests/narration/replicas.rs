//! The inspector counts the same copies of an entry as a crash of every server would leave.

use cluster::{Cluster, Command, Node, Settings};
use explain::{Condition, Verdict};
use raft::{Index, ServerId};
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use test_support::value;
use text::Texts;

fn survives_crash(cluster: &Cluster, id: ServerId, index: Index) -> bool {
    let mut crashed = cluster.clone();
    crashed.apply(&Command::Crash(id), &mut Vec::new()).expect("the server is running");
    crashed.node(id).is_some_and(|node| node.persistent().log.last_index() >= index)
}

#[test]
fn the_leader_counts_its_own_copy_only_if_it_would_survive_a_crash() {
    let texts = Texts::english();
    for seed in seeds(0..40_u64) {
        let servers = 1 + seed as usize % 5;
        let mut sim = TestCluster::with(Settings { seed, servers, ..Settings::default() });
        let leader = sim.elect();
        sim.apply(Command::SetDisk(leader, Some((1_000, 100_000))));
        let mut commits = 0;
        for nth in 0..200 {
            let (before, mut events) = (sim.cluster.clone(), Vec::new());
            let command = match nth % 17 {
                0 => Command::Request(None, value("x")),
                _ => Command::Step,
            };
            sim.cluster.apply(&command, &mut events).expect("the command is accepted");
            let checks = explain::inspect_step(&texts, &before, &events).checks;
            for check in checks.iter().filter(|check| check.condition == Condition::Replicated) {
                let numbers = check.values.split(|c: char| !c.is_ascii_digit());
                let numbers: Vec<u64> = numbers.filter_map(|digits| digits.parse().ok()).collect();
                let [index, shown, ..] = numbers[..] else { panic!("{check:?}") };
                let state = sim.cluster.node(leader).and_then(Node::up).expect("it is running");
                let progress = &state.role().as_leader().expect("it still leads").progress;
                let stores = |id: &ServerId| match *id == leader {
                    true => survives_crash(&sim.cluster, leader, index),
                    false => progress[id.slot()].match_index >= index,
                };
                let expected = sim.cluster.servers().iter().filter(stores).count();
                assert_eq!(shown, expected as u64, "seed {seed}: {check:?}");
                commits += usize::from(check.verdict == Verdict::Passed);
            }
        }
        assert!(commits > 0, "seed {seed}");
    }
}
