//! Tests the state that a server's card displays.

use cluster::{Command, NodeState, Settings};
use layout::{ServerView, Unwritten, Votes};
use raft::RoleKind;
use test_support::harness::TestCluster;
use test_support::{granted, request, s, servers};

fn view(sim: &TestCluster, number: usize) -> ServerView {
    ServerView::new(&sim.cluster, sim.node(number))
}

#[test]
fn a_new_server_is_a_follower_with_a_timer() {
    let view = view(&TestCluster::new(3), 2);
    assert_eq!((view.id, view.state, view.role), (s(2), NodeState::Up, RoleKind::Follower));
    assert_eq!((view.term, view.voted_for, view.commit, view.votes), (0, None, Some(0), None));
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
    assert_eq!(view(&sim, 1), ServerView { state, role, commit: None, votes: None, ..before });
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
fn a_candidate_counts_the_replies_that_have_arrived() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.apply(Command::Timeout(s(5)));
    sim.apply(Command::Timeout(s(1)));
    let votes = |granted, denied| Some(Votes { granted, denied, voters: 5, needed: Some(3) });
    sim.deliver(1, 2);
    assert_eq!(view(&sim, 1).votes, votes(1, 0), "S2's vote is still in flight");
    sim.deliver(2, 1);
    assert_eq!(view(&sim, 1).votes, votes(2, 0));
    // S5 is a candidate too. Its own request arrives before its denial.
    sim.deliver(1, 5);
    sim.deliver(5, 1);
    sim.deliver(5, 1);
    assert_eq!(view(&sim, 1).votes, votes(2, 1));
    sim.deliver(1, 3);
    sim.deliver(3, 1);
    assert_eq!((view(&sim, 1).role, view(&sim, 1).votes), (RoleKind::Leader, votes(3, 0)));
}

#[test]
fn joint_consensus_has_no_single_vote_threshold() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.elect_manually(1);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    sim.deliver(1, 2);
    sim.apply(Command::Timeout(s(2)));
    assert_eq!(view(&sim, 2).votes, Some(Votes { granted: 1, denied: 0, voters: 5, needed: None }));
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
