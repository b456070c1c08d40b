//! Tests that the linearizability check reports a violation exactly when a read misses a command
//! that a client had already seen.

use cluster::{ClientEvent, Command, EventKind, Property, ReadEvent, Settings, Violation};
use raft::{BreakableRule, Config};
use test_support::harness::TestCluster;
use test_support::{request, s, value};

/// Returns a cluster in which S1 is the leader and "a" is committed.
fn with_leader() -> TestCluster {
    let raft = Config { no_op: true, ..Config::default() };
    let mut sim = TestCluster::with(Settings { servers: 3, raft, ..Settings::default() });
    sim.apply(Command::Hold);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.settle();
    sim
}

/// Returns a cluster in which S1 does not know that S2 has replaced it, with read confirmation
/// disabled.
fn with_deposed_leader() -> TestCluster {
    let mut sim = with_leader();
    sim.apply(Command::Break(BreakableRule::ReadConfirmation));
    sim.partition(&[1]);
    sim.apply(Command::Timeout(s(2)));
    sim.settle();
    sim
}

fn read_from(sim: &mut TestCluster, number: usize) -> Vec<EventKind> {
    sim.apply(Command::Read(Some(s(number))))
}

fn answered(kind: &EventKind) -> Option<&str> {
    match kind {
        EventKind::Client(ClientEvent::Read(
            _,
            _,
            ReadEvent::Answered(text) | ReadEvent::Stale(text),
        )) => Some(text),
        _ => None,
    }
}

#[test]
fn a_stale_read_is_a_violation_that_names_both_operations() {
    let mut sim = with_deposed_leader();
    sim.apply(Command::Request(Some(s(2)), value("b")));
    sim.settle();
    let written_at = sim.cluster.now();
    sim.run(5_000);
    let new_events = read_from(&mut sim, 1);
    assert_eq!(new_events.iter().find_map(answered), Some("a"));
    let Some(&EventKind::Violated(violation)) = new_events.last() else {
        panic!("{new_events:?}");
    };
    assert_eq!(violation.property(), Property::Linearizability);
    let Violation::StaleRead { answer, known, lacking } = violation else {
        panic!("{violation}");
    };
    assert_eq!((answer.server, answer.at, answer.is_read), (s(1), written_at + 5_000, true));
    assert_eq!((known.server, known.at, known.is_read), (s(2), written_at, false));
    assert_eq!(lacking, value("b"));
    assert!(sim.cluster.check(&Command::Step).is_err(), "the run stops there");
}

/// Once one client has read a value, later reads must include it, even if the client that wrote it
/// never got a response.
#[test]
fn a_read_that_sees_less_than_an_earlier_read_is_a_violation() {
    let mut sim = with_deposed_leader();
    assert_eq!(read_from(&mut sim, 1).iter().find_map(answered), Some("a"));
    sim.apply(Command::Request(Some(s(2)), value("b")));
    sim.deliver(2, 3);
    sim.deliver(3, 2);
    let events = read_from(&mut sim, 2);
    assert_eq!(events.iter().find_map(answered), Some("ab"));
    assert_eq!(sim.cluster.violation(), None);
    read_from(&mut sim, 1);
    let Some(&Violation::StaleRead { lacking, .. }) = sim.cluster.violation() else {
        panic!("expected a stale read: {:?}", sim.cluster.violation());
    };
    assert_eq!(lacking, value("b"));
}

#[test]
fn a_read_may_miss_an_unacknowledged_write() {
    let mut sim = with_deposed_leader();
    sim.apply(Command::Request(Some(s(2)), value("b")));
    read_from(&mut sim, 1);
    assert_eq!(sim.cluster.violation(), None);
}

/// S2's no-op is committed, but changes nothing that a client can see.
#[test]
fn a_read_that_misses_only_a_no_op_is_not_stale() {
    let mut sim = with_deposed_leader();
    assert_eq!(read_from(&mut sim, 2).iter().find_map(answered), Some("a"));
    assert!(sim.commit(2) > sim.commit(1));
    assert_eq!(read_from(&mut sim, 1).iter().find_map(answered), Some("a"));
    assert_eq!(sim.cluster.violation(), None);
}

/// The read starts before the write finishes, so either may come first.
#[test]
fn overlapping_operations_may_take_effect_in_any_order() {
    let mut sim = with_leader();
    read_from(&mut sim, 1);
    sim.deliver(1, 2);
    sim.apply(Command::Timeout(s(3)));
    sim.settle_among(&[2, 3]);
    sim.apply(Command::Request(Some(s(3)), value("b")));
    sim.settle_among(&[2, 3]);
    assert!(sim.server(3).applied().any(|it| *it == value("b")));
    assert_eq!(sim.deliver(2, 1).iter().find_map(answered), Some("a"));
    assert_eq!(sim.cluster.violation(), None);
}

/// A retried command takes effect at the index where it was first applied.
#[test]
fn a_repeated_command_counts_once() {
    let raft = Config { no_op: true, ..Config::default() };
    let settings = Settings { client_retry_us: Some(40_000), raft, ..Settings::default() };
    let mut sim = TestCluster::with(settings);
    let leader = sim.elect();
    sim.run(50_000);
    sim.apply(Command::Request(Some(leader), value("a")));
    sim.run(1_000_000);
    sim.apply(Command::Read(Some(leader)));
    sim.run(1_000_000);
    assert_eq!(sim.cluster.clients().last_read(), Some("a"));
    assert_eq!(sim.cluster.violation(), None);
}

/// A run that continues from another one still knows the responses that clients received.
#[test]
fn a_continued_run_remembers_earlier_responses() {
    let mut sim = with_deposed_leader();
    sim.apply(Command::Request(Some(s(2)), value("b")));
    sim.settle();
    let (settings, state) = sim.cluster.starting_state().expect("there is no violation");
    sim.cluster = cluster::Cluster::starting_from(settings, &state).expect("the state is valid");
    read_from(&mut sim, 1);
    let violated = sim.cluster.violation().map(Violation::property);
    assert_eq!(violated, Some(Property::Linearizability));
}
