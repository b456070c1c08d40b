//! Figure 2 and §5.5: crashes and restarts.

use cluster::{Command, Node};
use raft::RoleKind::Follower;
use raft::{Role, Timer, Volatile};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{
    append_entries, at, denied, granted, persistent_state, request, request_vote, s,
};

/// `currentTerm`, `votedFor` and the log are on stable storage and survive a restart. Figure 2
#[test]
fn a_restart_keeps_exactly_term_vote_and_log() {
    for mut server in [
        TestServer::with(3, persistent_state(4, Some(2), &[1, 1, 4])),
        TestServer::candidate(3, 4, &[1, 2]),
        TestServer::leader(3, 4, &[1, 2]),
    ] {
        let persisted = server.server.persistent().clone();
        server.restart();
        assert_eq!(*server.server.persistent(), persisted);
        assert_eq!(server.role(), Follower);
    }
}

/// `commitIndex`, `lastApplied`, the role and the known leader are volatile and reset on a restart.
/// Figure 2
#[test]
fn a_restart_resets_the_volatile_state() {
    let mut server = TestServer::with(3, persistent_state(2, None, &[1, 1]));
    server.receive(2, append_entries(2, at(2, 1), &[2], 3));
    assert_eq!((server.commit(), server.server.applied().count()), (3, 3));
    server.restart();
    let Volatile { commit_index, last_applied, role, .. } = server.server.volatile();
    assert_eq!((*commit_index, *last_applied), (0, 0));
    assert!(matches!(role, Role::Follower { leader: None, .. }), "it knows no leader: {role:?}");
    assert_eq!(server.server.applied().count(), 0);
}

/// Entries applied before the crash are applied again, in the same order, once the leader sends its
/// commit index. §5.3
#[test]
fn committed_entries_are_reapplied_after_a_restart() {
    let mut server = TestServer::with(3, persistent_state(2, None, &[1, 1, 2]));
    server.receive(2, append_entries(2, at(3, 2), &[], 3));
    let before = server.just_applied();
    server.restart();
    server.receive(2, append_entries(2, at(3, 2), &[], 3));
    assert_eq!(server.just_applied(), before);
    assert_eq!(before, [1, 2, 3]);
}

/// A voter that restarts remembers its vote. Figure 2, §5.2
#[test]
fn a_restart_does_not_allow_a_second_vote() {
    let mut server = TestServer::new(3);
    assert_eq!(server.receive(2, request_vote(1, at(0, 0))), [(2, granted(1))]);
    server.restart();
    assert_eq!(server.receive(3, request_vote(1, at(0, 0))), [(3, denied(1))]);
    assert_eq!(server.receive(2, request_vote(1, at(0, 0))), [(2, granted(1))]);
}

/// A candidate restarts as a follower that has already voted for itself. §5.2
#[test]
fn a_restarted_candidate_has_used_its_own_vote() {
    let mut server = TestServer::candidate(3, 2, &[1]);
    server.restart();
    assert_eq!(server.receive(2, request_vote(2, at(1, 1))), [(2, denied(2))]);
    server.receive(3, granted(2));
    assert_eq!(server.role(), Follower, "votes for the old candidacy are ignored");
    server.fire(Timer::Election);
    assert_eq!(server.term(), 3);
}

/// Requests to a crashed server are retried until it restarts and replies. §5.5
#[test]
fn a_crashed_follower_catches_up_after_restarting() {
    let mut sim = TestCluster::new(3);
    let leader = sim.elect();
    let follower = sim.members().without(leader).iter().next().expect("there are followers");
    sim.apply(Command::Crash(follower));
    for text in ["a", "b", "c"] {
        sim.apply(request(text));
        sim.run(30_000);
    }
    assert_eq!(sim.leader(), leader, "two of three are enough");
    assert_eq!(sim.commit(leader.number()), 3);
    sim.run(2_000_000);
    assert!(matches!(sim.node(follower.number()), Node::Crashed { .. }));
    sim.apply(Command::Restart(follower));
    sim.run(500_000);
    assert_eq!(sim.log(follower.number()), sim.log(leader.number()));
    assert_eq!(sim.commit(follower.number()), 3);
}

/// If a server crashes after handling a request but before replying, handling the retry is
/// harmless. §5.5
#[test]
fn a_request_handled_before_a_crash_can_be_repeated() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.deliver(1, 2);
    sim.crash(&[2]);
    sim.clear();
    sim.apply(Command::Restart(s(2)));
    sim.apply(Command::Heartbeat(s(1)));
    sim.settle();
    assert_eq!((sim.log(2), sim.commit(1)), (vec![1], 1));
}
