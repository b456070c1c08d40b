//! Reads by the clock: with clocks that run equally fast no read is from the past, whatever happens; with
//! one that drifts some are (dissertation §6.4.1).

use cluster::{ClockDrifts, Command, Property, Settings, Violation};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use raft::Config;
use test_support::schedule::{Schedule, lease_hazards, readings};
use test_support::table::Table;
use test_support::{s, value};

use super::cases;

/// Plays a schedule with leases: the violated property, if any, and the number of reads by lease.
fn played(schedule: &Schedule, clocks: ClockDrifts) -> (Option<Property>, usize) {
    let raft = Config { lease: true, no_op: true, ..schedule.settings.raft };
    let settings = Settings { raft, clocks, ..schedule.settings };
    let mut cluster = Schedule { settings, acts: Vec::new() }.cluster();
    let (mut events, mut by_lease) = (Vec::new(), 0);
    for act in &schedule.acts {
        act.carry_out(&mut cluster, &mut events, &mut |_, news| {
            by_lease += news.iter().filter(|event| is_by_lease(event)).count();
        });
        events.clear();
    }
    (cluster.violation().map(Violation::property), by_lease)
}

fn is_by_lease(event: &cluster::Event) -> bool {
    match &event.kind {
        cluster::EventKind::Server(cluster::ServerEvent::Acted(_, acted)) => {
            matches!(acted.effect, raft::Effect::ReadByLease { .. })
        }
        _ => false,
    }
}

proptest! {
    #![proptest_config(cases(600))]

    #[test]
    fn with_equal_clocks_no_read_is_from_the_past(schedule in readings(60..200)) {
        prop_assert_eq!(played(&schedule, ClockDrifts::default()).0, None);
    }

    #[test]
    fn manual_elections_and_new_settings_cause_no_stale_read(schedule in lease_hazards(150..300)) {
        prop_assert_eq!(played(&schedule, ClockDrifts::default()).0, None);
    }
}

/// The leader is confirmed, cut off, and asked again once the others have written something.
fn old_leader_is_asked(seed: u64, clocks: ClockDrifts) -> Option<Property> {
    let raft = Config { lease: true, no_op: true, ..Config::default() };
    let mut table = Table::with(Settings { servers: 3, seed, raft, clocks, ..Settings::default() });
    table.does(Command::SetTimer(s(1), 1_000));
    table.until("S1 leads", |table| table.cluster.leader() == Some(s(1)));
    table.run(100_000);
    table.does(Command::Read(Some(s(1))));
    table.run(30_000);
    table.split_off(&[1]);
    table.run(170_000);
    if let Some(new) = table.cluster.leader().filter(|leader| *leader != s(1)) {
        table.does(Command::Request(Some(new), value("b")));
        table.run(40_000);
    }
    table.does(Command::Read(Some(s(1))));
    table.cluster.violation().map(Violation::property)
}

#[test]
fn with_a_clock_that_drifts_some_read_is_from_the_past() {
    let drifts = ClockDrifts::default().with(s(1), -50).with(s(2), 100).with(s(3), 100);
    let fallen: Vec<_> = (0..50).filter_map(|seed| old_leader_is_asked(seed, drifts)).collect();
    assert!(!fallen.is_empty() && fallen.iter().all(|it| *it == Property::Linearizability));
    assert!((0..50).all(|seed| old_leader_is_asked(seed, ClockDrifts::default()).is_none()));
}

/// The schedules are worth something: leaders do go by the clock.
#[test]
fn leaders_go_by_the_clock_again_and_again() {
    let mut runner = TestRunner::new(cases(1));
    let reads = (0..100).map(|_| {
        let tree = readings(60..200).new_tree(&mut runner).expect("schedules can be drawn");
        played(&tree.current(), ClockDrifts::default()).1
    });
    let by_lease: usize = reads.sum();
    assert!(by_lease > 20, "only {by_lease} reads were answered by the clock");
}
