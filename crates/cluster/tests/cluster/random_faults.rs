//! Random fault injection uses ordinary commands and always lets the cluster recover.

use std::collections::BTreeSet;

use cluster::{ClockMove, Cluster, Command, FaultInjector, Node, Settings, next_fault_at};
use proptest::prelude::*;
use raft::Micros;
use test_support::cases::{cases, seeds};

/// Returns the injected commands up to this time, and whether the cluster was healthy at the end of
/// each second.
fn run_with_faults(seed: u64, percent: u8, until: Micros) -> (Vec<Command>, Vec<bool>) {
    let mut cluster =
        Cluster::new(Settings { seed, ..Settings::default() }).expect("the settings are valid");
    let (mut events, mut injected, mut is_healthy) = (Vec::new(), Vec::new(), Vec::new());
    while cluster.now() < until {
        let at = next_fault_at(cluster.now());
        cluster.apply(&Command::Run(at), &mut events).expect("the clock can advance");
        if let Some(command) = cluster.next_fault(percent, 0) {
            cluster.apply(&command, &mut events).expect("injected commands are valid");
            injected.push(command);
        }
        events.clear();
        if at.is_multiple_of(1_000_000) {
            let all_up = cluster.nodes().iter().all(Node::is_up);
            is_healthy.push(all_up && cluster.network().is_whole() && cluster.leader().is_some());
        }
    }
    assert!(cluster.violation().is_none());
    (injected, is_healthy)
}

#[test]
fn the_seed_and_the_rate_determine_the_faults() {
    let (injected, _) = run_with_faults(7, 30, 20_000_000);
    assert_eq!(run_with_faults(7, 30, 20_000_000).0, injected);
    assert_ne!(run_with_faults(8, 30, 20_000_000).0, injected);
    assert!(run_with_faults(7, 0, 20_000_000).0.is_empty());
    assert!(run_with_faults(7, 90, 20_000_000).0.len() > injected.len());
}

#[test]
fn every_kind_of_fault_is_injected() {
    let kind = |command: &Command| format!("{command:?}").split('(').next().map(str::to_owned);
    let injected = seeds(0..5).flat_map(|seed| run_with_faults(seed, 50, 20_000_000).0);
    let kinds: BTreeSet<String> = injected.filter_map(|command| kind(&command)).collect();
    let all = ["Crash", "Cut", "Heal", "Pause", "Restart", "Resume", "Split"];
    assert_eq!(kinds.into_iter().collect::<Vec<_>>(), all);
}

/// Servers come back, partitions heal, and the recovery phase is long enough for an election.
#[test]
fn the_cluster_recovers_at_any_fault_rate() {
    for (seed, percent) in seeds(0..15).flat_map(|seed| [(seed, 10), (seed, 100)]) {
        let (_, is_healthy) = run_with_faults(seed, percent, 60_000_000);
        let longest = is_healthy.split(|healthy| *healthy).map(<[bool]>::len).max();
        assert!(longest <= Some(8), "seed {seed}, {percent} %: {is_healthy:?}");
    }
}

/// Generates ascending times, half of which fall on a tick.
fn times() -> impl Strategy<Value = Vec<Micros>> {
    prop::collection::vec(1..40_u64, 1..40).prop_map(|mut times| {
        times.sort_unstable();
        times.into_iter().map(|time| time * 50_000).collect()
    })
}

proptest! {
    #![proptest_config(cases(500))]

    #[test]
    fn every_tick_is_offered_once_after_the_events_at_its_time(events in times(), ends in times()) {
        let mut injector = FaultInjector::default();
        injector.set_percent(Some(50));
        let (mut now, mut events, mut offered) = (0, events.into_iter().peekable(), Vec::new());
        for &end in &ends {
            while now < end || injector.next_tick(now) == Some(now) {
                match injector.next_move(now, events.peek().copied(), end) {
                    ClockMove::Step => now = events.next().expect("an event is due"),
                    ClockMove::Tick(at) => {
                        prop_assert!(now <= at && events.peek().is_none_or(|next| *next > at));
                        offered.push(at);
                        now = at;
                    }
                    ClockMove::Finish => now = end,
                }
            }
        }
        let ticks: Vec<Micros> = (1..=now / 100_000).map(|tick| tick * 100_000).collect();
        prop_assert_eq!(offered, ticks);
    }
}
