//! A troublemaker makes faults by ordinary commands, and never for ever.

use std::collections::BTreeSet;

use cluster::{Cluster, Command, Node, Settings, next_trouble_at};
use raft::Micros;

/// The troublemaker's commands up to this time, and whether all was well at the end of each second.
fn troubled(seed: u64, percent: u8, until: Micros) -> (Vec<Command>, Vec<bool>) {
    let mut cluster =
        Cluster::new(Settings { seed, ..Settings::default() }).expect("they are fine");
    let (mut events, mut done, mut is_well) = (Vec::new(), Vec::new(), Vec::new());
    while cluster.now() < until {
        let at = next_trouble_at(cluster.now());
        cluster.apply(&Command::Run(at), &mut events).expect("the clock goes on");
        if let Some(command) = cluster.trouble(percent) {
            cluster.apply(&command, &mut events).expect("what it does can be done");
            done.push(command);
        }
        events.clear();
        if at.is_multiple_of(1_000_000) {
            let all_up = cluster.nodes().iter().all(Node::is_up);
            is_well.push(all_up && cluster.network().is_whole() && cluster.leader().is_some());
        }
    }
    assert!(cluster.violation().is_none());
    (done, is_well)
}

#[test]
fn a_seed_and_a_rate_decide_what_it_does() {
    let (done, _) = troubled(7, 30, 20_000_000);
    assert_eq!(troubled(7, 30, 20_000_000).0, done);
    assert_ne!(troubled(8, 30, 20_000_000).0, done);
    assert!(troubled(7, 0, 20_000_000).0.is_empty());
    assert!(troubled(7, 90, 20_000_000).0.len() > done.len());
}

#[test]
fn it_does_everything_that_can_go_wrong() {
    let kind = |command: &Command| format!("{command:?}").split('(').next().map(str::to_owned);
    let done = (0..5).flat_map(|seed| troubled(seed, 50, 20_000_000).0);
    let kinds: BTreeSet<String> = done.filter_map(|command| kind(&command)).collect();
    let all = ["Crash", "Cut", "Heal", "Pause", "Restart", "Resume", "Split"];
    assert_eq!(kinds.into_iter().collect::<Vec<_>>(), all);
}

/// Servers that are down come back, partitions heal, and there is peace long enough for an election.
#[test]
fn however_much_trouble_there_is_it_passes() {
    for (seed, percent) in (0..15).flat_map(|seed| [(seed, 10), (seed, 100)]) {
        let (_, is_well) = troubled(seed, percent, 60_000_000);
        let longest = is_well.split(|well| *well).map(<[bool]>::len).max();
        assert!(longest <= Some(8), "seed {seed}, {percent} %: {is_well:?}");
    }
}
