//! Tests of the `split-vote` instruction, for every cluster size and from many states.

use cluster::Cluster;
use script::{Runner, parse};

fn play(script: &str) -> Cluster {
    let mut runner = Runner::new();
    let mut events = Vec::new();
    let script = parse(script).unwrap_or_else(|error| panic!("{error}\n{script}"));
    for line in &script.lines {
        let done = runner.run_line(line, &mut events);
        done.unwrap_or_else(|error| panic!("{error}\n{script:#?}"));
    }
    runner.into_cluster()
}

/// Runs the script and forces a split vote. Checks that a new term ends without a leader, that no
/// message is still held back, and that the cluster then elects a leader.
fn check(before: &str) {
    let newest = |cluster: &Cluster| {
        cluster.nodes().iter().map(|node| node.persistent().current_term).max().unwrap_or(0)
    };
    let term = newest(&play(before)) + 1;
    let cluster = play(&format!(
        "{before}\nsplit-vote\nexpect leaderless {term}\nexpect leaderless >= {term}\nexpect safe"
    ));
    assert_eq!(cluster.split_vote(), None);
    play(&format!("{before}\nsplit-vote\nuntil leader\nexpect safe"));
}

/// Scripts that set up a state in a cluster of any size.
const STATES: [&str; 7] = [
    "",
    "until leader",
    "until agreed",
    "until leader\nrun 333ms",
    "hold\ntimeout S1\nsettle\nrequest \"x\"\nflow",
    "timer S2 20ms\nuntil S2 candidate",
    "boot S1 term 3 log a@1 b@3\nboot S2 term 5 log a@1",
];

#[test]
fn a_split_vote_works_from_every_state_and_cluster_size() {
    for servers in 2..=9 {
        for state in STATES {
            for mode in ["flow", "hold"] {
                check(&format!("cluster {servers}\n{state}\n{mode}"));
            }
        }
    }
}

#[test]
fn a_split_vote_works_with_the_largest_minority_crashed() {
    for servers in 3..=9_usize {
        let minority = (servers - 1) / 2;
        let crashed: String = (1..=minority).map(|server| format!(" S{server}")).collect();
        for state in ["", "until agreed", "hold\ntimeout S1\nsettle"] {
            for mode in ["flow", "hold"] {
                check(&format!("cluster {servers}\n{state}\ncrash{crashed}\n{mode}"));
            }
        }
    }
}

#[test]
fn a_split_vote_works_twice_in_a_row() {
    for servers in 2..=9 {
        check(&format!("cluster {servers}\nhold\nsplit-vote\nflow\nsplit-vote"));
    }
}

#[test]
fn a_split_vote_is_the_same_in_two_lines_and_as_a_task() {
    for state in STATES {
        let whole = play(&format!("{state}\nsplit-vote"));
        assert_eq!(play(&format!("{state}\nsplit-vote begin\nsplit-vote finish")), whole);
        assert_eq!(play(&format!("{state}\nyou split-vote\nsplit-vote finish")), whole);
    }
}
