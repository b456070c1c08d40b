//! Tests which messages count as routine. A routine message is a heartbeat or heartbeat reply that
//! tells its receiver nothing new.

use cluster::Command;
use test_support::harness::TestCluster;
use test_support::{request, s};

/// Returns whether each message in flight is routine, oldest first.
fn routine(sim: &TestCluster) -> Vec<bool> {
    sim.envelopes().iter().map(|envelope| sim.cluster.is_routine(envelope)).collect()
}

fn with_leader() -> TestCluster {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim
}

#[test]
fn heartbeats_and_their_acknowledgements_are_routine() {
    let mut sim = with_leader();
    sim.apply(Command::Heartbeat(s(1)));
    sim.deliver(1, 2);
    assert_eq!(routine(&sim), [true, true]);
}

#[test]
fn votes_entries_and_their_replies_are_not_routine() {
    for command in [Command::Timeout(s(1)), request("x")] {
        let mut sim =
            if command == request("x") { with_leader() } else { TestCluster::in_hold_mode(3) };
        sim.apply(command);
        sim.deliver(1, 2);
        assert_eq!(routine(&sim), [false, false]);
    }
}

#[test]
fn a_heartbeat_that_advances_the_commit_index_is_not_routine() {
    let mut sim = with_leader();
    sim.apply(request("x"));
    sim.settle();
    for expected in [false, true] {
        sim.apply(Command::Heartbeat(s(1)));
        assert_eq!(routine(&sim), [expected; 2]);
        sim.settle();
    }
}

#[test]
fn a_stale_heartbeat_and_its_rejection_are_not_routine() {
    let mut sim = with_leader();
    sim.apply(Command::Timeout(s(2)));
    sim.clear();
    sim.apply(Command::Heartbeat(s(1)));
    assert_eq!(routine(&sim), [false, true]);
    sim.deliver(1, 2);
    assert_eq!(routine(&sim), [true, false]);
}

#[test]
fn a_heartbeat_that_cannot_arrive_is_routine() {
    let mut sim = with_leader();
    sim.apply(request("x"));
    sim.settle();
    sim.crash(&[2]);
    sim.partition(&[3]);
    sim.apply(Command::Heartbeat(s(1)));
    assert_eq!(routine(&sim), [true, true]);
}
