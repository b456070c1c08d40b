//! Lease reads are never stale if all clocks run at the same rate, but can be if a clock drifts
//! (dissertation §6.4.1).

use cluster::{ClockDrifts, Command, Property, Settings, Violation};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use raft::Config;
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use test_support::schedule::{Schedule, concurrent_reads, lease_hazards};
use test_support::{s, value};

use super::cases;

/// Runs a schedule with leases. Returns the violated property, if any, and the number of lease
/// reads.
fn run_with_leases(schedule: &Schedule, clocks: ClockDrifts) -> (Option<Property>, usize) {
    let raft = Config { lease: true, no_op: true, ..schedule.settings.raft };
    let settings = Settings { raft, clocks, ..schedule.settings };
    let mut cluster = Schedule { settings, actions: Vec::new() }.cluster();
    let (mut events, mut by_lease) = (Vec::new(), 0);
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut events, &mut |_, new_events| {
            by_lease += new_events.iter().filter(|event| is_by_lease(event)).count();
        });
        events.clear();
    }
    (cluster.violation().map(Violation::property), by_lease)
}

fn is_by_lease(event: &cluster::Event) -> bool {
    match &event.kind {
        cluster::EventKind::Server(cluster::ServerEvent::Effect(_, effect)) => {
            matches!(effect.effect, raft::Effect::ReadByLease { .. })
        }
        _ => false,
    }
}

proptest! {
    #![proptest_config(cases(600))]

    #[test]
    fn without_clock_drift_no_read_is_stale(schedule in concurrent_reads(60..200)) {
        prop_assert_eq!(run_with_leases(&schedule, ClockDrifts::default()).0, None);
    }

    #[test]
    fn manual_elections_and_new_settings_cause_no_stale_read(schedule in lease_hazards(150..300)) {
        prop_assert_eq!(run_with_leases(&schedule, ClockDrifts::default()).0, None);
    }
}

/// Gives the leader a lease, partitions it, and reads from it after the others have committed a
/// write.
fn read_from_deposed_leader(seed: u64, clocks: ClockDrifts) -> Option<Property> {
    let raft = Config { lease: true, no_op: true, ..Config::default() };
    let mut sim =
        TestCluster::with(Settings { servers: 3, seed, raft, clocks, ..Settings::default() });
    sim.apply(Command::SetTimer(s(1), 1_000));
    sim.until("S1 leads", |sim| sim.cluster.leader() == Some(s(1)));
    sim.run(100_000);
    sim.apply(Command::Read(Some(s(1))));
    sim.run(30_000);
    sim.partition(&[1]);
    sim.run(170_000);
    if let Some(new) = sim.cluster.leader().filter(|leader| *leader != s(1)) {
        sim.apply(Command::Request(Some(new), value("b")));
        sim.run(40_000);
    }
    sim.apply(Command::Read(Some(s(1))));
    sim.cluster.violation().map(Violation::property)
}

#[test]
fn with_clock_drift_some_reads_are_stale() {
    let drifts = ClockDrifts::default().with(s(1), -50).with(s(2), 100).with(s(3), 100);
    let violated: Vec<_> =
        seeds(0..50).filter_map(|seed| read_from_deposed_leader(seed, drifts)).collect();
    assert!(!violated.is_empty() && violated.iter().all(|it| *it == Property::Linearizability));
    assert!(
        seeds(0..50).all(|seed| read_from_deposed_leader(seed, ClockDrifts::default()).is_none())
    );
}

/// Checks that the schedules actually exercise lease reads.
#[test]
fn the_schedules_exercise_lease_reads() {
    let mut runner = TestRunner::new(cases(1));
    let reads = (0..100).map(|_| {
        let tree =
            concurrent_reads(60..200).new_tree(&mut runner).expect("a schedule is generated");
        run_with_leases(&tree.current(), ClockDrifts::default()).1
    });
    let by_lease: usize = reads.sum();
    assert!(by_lease > 20, "only {by_lease} reads used a lease");
}
