//! Tests the state that a server's card displays.

use cluster::{Command, NodeState, Settings};
use layout::{ServerView, Unwritten};
use raft::RoleKind;
use test_support::harness::TestCluster;
use test_support::{granted, request, s};

fn view(sim: &TestCluster, number: usize) -> ServerView {
    ServerView::new(&sim.cluster, sim.node(number))
}

#[test]
fn a_new_server_is_a_follower_with_a_timer() {
    let view = view(&TestCluster::new(3), 2);
    assert_eq!((view.id, view.state, view.role), (s(2), NodeState::Up, RoleKind::Follower));
    assert_eq!((view.term, view.voted_for, view.commit), (0, None, Some(0)));
    assert!(view.has_timer && view.log_text().is_empty());
}

#[test]
fn a_crash_clears_only_the_volatile_state() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.settle();
    let before = view(&sim, 1);
    assert_eq!(
        (before.commit, before.has_timer, before.log_text().as_str()),
        (Some(1), false, "x@1")
    );
    sim.crash(&[1]);
    let (state, role) = (NodeState::Crashed, RoleKind::Follower);
    assert_eq!(view(&sim, 1), ServerView { state, role, commit: None, ..before });
    sim.apply(Command::Restart(s(1)));
    assert_eq!((view(&sim, 1).commit, view(&sim, 1).has_timer), (Some(0), true));
}

#[test]
fn a_paused_server_keeps_its_state() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    let before = view(&sim, 1);
    sim.apply(Command::Pause(s(1)));
    assert_eq!(view(&sim, 1), ServerView { state: NodeState::Paused, ..before });
}

#[test]
fn state_is_unwritten_until_the_disk_has_it() {
    let disk_us = Some((5_000, 5_000));
    let mut sim = TestCluster::with(Settings { servers: 3, disk_us, ..Settings::default() });
    sim.apply(Command::Timeout(s(1)));
    assert_eq!(view(&sim, 1).unwritten, Unwritten { term: true, vote: true, log_from: None });
    let leader = sim.elect().number();
    sim.apply(request("x"));
    assert_eq!(
        view(&sim, leader).unwritten,
        Unwritten { log_from: Some(1), ..Unwritten::default() }
    );
    sim.run(10_000);
    assert_eq!(view(&sim, leader).unwritten, Unwritten::default());
}

#[test]
fn a_violation_marks_only_the_servers_involved() {
    let mut sim = TestCluster::in_hold_mode(3);
    for number in [1, 2] {
        sim.apply(Command::Timeout(s(number)));
        sim.apply(Command::Forge(s(3), s(number), granted(1)));
        sim.deliver(3, number);
    }
    assert_eq!([1, 2, 3].map(|number| view(&sim, number).violated), [Some(None), Some(None), None]);
}
