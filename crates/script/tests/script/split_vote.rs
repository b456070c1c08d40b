//! Tests of the `split-vote` instruction, for every cluster size and from many states.

use cluster::{Cluster, Event, EventKind, OperatorEvent, ServerEvent};
use proptest::prelude::*;
use raft::{Effect, Term};
use script::{Runner, parse};
use test_support::cases::cases;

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

/// Runs the lines until one fails, and returns their events and whether all succeeded.
fn try_lines(runner: &mut Runner, script: &str) -> (Vec<Event>, bool) {
    let mut events = Vec::new();
    let lines = parse(script).expect("the script is valid").lines;
    let succeeded = lines.iter().all(|line| runner.run_line(line, &mut events).is_ok());
    (events, succeeded)
}

fn elected_terms(events: &[Event]) -> impl Iterator<Item = Term> {
    events.iter().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(_, step)) => match step.effect {
            Effect::BecameLeader { term, .. } => Some(term),
            _ => None,
        },
        _ => None,
    })
}

/// Checks that a split vote is reported once, before the next leader, and that the report stays true.
fn check_ending(before: &str, during: &str) {
    let mut runner = Runner::new();
    let is_forced = try_lines(&mut runner, &format!("{before}\nsplit-vote begin")).1;
    let Some(term) = runner.cluster().split_vote().filter(|_| is_forced).map(|split| split.term)
    else {
        return;
    };
    let context = format!("{before}\nsplit-vote begin\n{during}");
    let (interference, _) = try_lines(&mut runner, during);
    if runner.cluster().next().is_none() {
        return;
    }
    let (events, has_ended) =
        try_lines(&mut runner, &format!("split-vote finish\nexpect leaderless {term}"));
    assert!(has_ended && events.len() < 2_000, "{context}");
    assert_eq!(elected_terms(&events).find(|elected| *elected >= term), None, "{context}");
    let (later, _) = try_lines(&mut runner, "heal\nfaults 0%\nfaults off\nrun 3s");
    assert!(elected_terms(&later).all(|elected| elected != term), "{context}");
    let report = EventKind::Operator(OperatorEvent::VoteSplit(term));
    let count = |events: &[Event]| events.iter().filter(|event| event.kind == report).count();
    assert_eq!((count(&interference) + count(&events), count(&later)), (1, 0), "{context}");
}

#[test]
fn a_split_vote_does_not_wait_for_a_distant_or_failed_candidate() {
    for before in [
        "cluster 3\nset latency S3 80ms\nuntil agreed",
        "cluster 2\nfail-write S1",
        "cluster 2\ntimeout S1\nsettle\nfail-write S2",
    ] {
        play(&format!("{before}\nsplit-vote"));
        check_ending(before, "");
    }
}

proptest! {
    #![proptest_config(cases(600))]

    #[test]
    fn a_split_vote_ends_before_the_next_leader_is_elected(
        (seed, servers, far_ms) in (0..1_000_000_u64, 2..=7_usize, 10..140_u64),
        (far, faulty) in (0..7_usize, 0..7_usize),
        state in prop::sample::select(&STATES[..6]),
        mode in prop::sample::select(&["flow", "hold"]),
        fault in prop::sample::select(&["", "crash", "pause", "partition", "fail-write"]),
    ) {
        let (far, faulty) = (1 + far % servers, 1 + faulty % servers);
        let before = format!("cluster {servers}\nseed {seed}\nset latency S{far} {far_ms}ms\n{state}\n{mode}");
        let during = if fault.is_empty() { String::new() } else { format!("{fault} S{faulty}") };
        check_ending(&before, &during);
    }
}
