//! Tests how membership changes, snapshots and client requests are displayed.

use std::rc::Rc;

use cluster::Command;
use cluster::history::RecordedStep;
use layout::{
    ClientRpc, Membership, Quorum, QuorumKind, ServerView, latest_client_activity, quorums,
};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use raft::BreakableRule;
use test_support::cases::cases;
use test_support::harness::TestCluster;
use test_support::schedule::membership_changes;
use test_support::{s, servers, value};

fn membership(sim: &TestCluster, number: usize) -> Membership {
    ServerView::new(&sim.cluster, sim.node(number)).membership
}

/// Returns the kind, the size and the tally of each quorum that is being counted.
fn counts(sim: &TestCluster) -> Vec<(QuorumKind, usize, usize, usize)> {
    let count = |quorum: &Quorum| {
        quorum.tally.map(|tally| (quorum.kind, quorum.members.len(), tally.have, tally.needed))
    };
    quorums(&sim.cluster).iter().filter_map(count).collect()
}

#[test]
fn joint_consensus_has_one_quorum_per_configuration() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.elect_manually(1);
    assert_eq!(quorums(&sim.cluster), [], "every server votes");
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    assert_eq!(counts(&sim), [(QuorumKind::Old, 5, 1, 3), (QuorumKind::New, 3, 1, 2)]);
    sim.settle();
    assert_eq!(counts(&sim), [(QuorumKind::Members, 3, 3, 2)]);
}

#[test]
fn quorums_count_votes_during_an_election() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4])));
    sim.deliver(1, 4);
    sim.deliver(4, 1);
    sim.apply(Command::Crash(s(1)));
    sim.apply(Command::Timeout(s(2)));
    // S2 has not received the change, so only the old members vote.
    assert_eq!(counts(&sim)[0], (QuorumKind::Old, 3, 1, 2));
}

/// Figure 10: three servers become five in one step. S1 and S2 still have the old configuration
/// when S1 and S5 start elections.
#[test]
fn rival_candidates_count_votes_under_their_own_configurations() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(3);
    sim.settle();
    sim.apply(Command::Break(BreakableRule::JointConsensus));
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4, 5])));
    // S4 and S5 catch up, and then S3 replicates the new configuration to them.
    for new in [4, 5] {
        sim.deliver(3, new);
        sim.deliver(new, 3);
    }
    for new in [4, 5] {
        sim.deliver(3, new);
    }
    for (candidate, voter) in [(1, 2), (5, 4)] {
        sim.apply(Command::Timeout(s(candidate)));
        sim.deliver(candidate, voter);
        sim.deliver(voter, candidate);
    }
    assert_eq!([1, 2, 3, 4, 5].map(|it| membership(&sim, it)), [Membership::Member; 5]);
    // S3 votes for S5, but the vote does not count until it arrives.
    sim.deliver(5, 3);
    assert_eq!(counts(&sim), [(QuorumKind::Old, 3, 2, 2), (QuorumKind::New, 5, 2, 3)]);
    let users: Vec<_> = quorums(&sim.cluster).iter().map(|quorum| quorum.users).collect();
    assert_eq!(users, [servers(&[1, 2]), servers(&[3, 4, 5])]);
}

#[test]
fn a_label_is_always_the_configuration_that_its_server_uses() {
    let mut runner = TestRunner::new(cases(60));
    for _ in 0..runner.config().cases {
        let tree = membership_changes(60..120).new_tree(&mut runner);
        let schedule = tree.expect("a schedule is generated").current();
        let mut cluster = schedule.cluster();
        for action in &schedule.actions {
            for command in action.commands(&cluster) {
                // A random command may be rejected.
                let _ = cluster.apply(&command, &mut Vec::new());
            }
            let mut quorums = quorums(&cluster);
            quorums.retain(|quorum| quorum.kind != QuorumKind::Members);
            for node in cluster.nodes() {
                let used = quorums.iter().filter(|quorum| quorum.users.contains(node.id()));
                let label: Vec<_> = used.map(|quorum| quorum.members).collect();
                let own: Vec<_> = node.configuration().parts().collect();
                assert!(label.is_empty() || label == own, "{}: {quorums:?}", node.id());
            }
        }
    }
}

#[test]
fn a_learner_catches_up_until_it_is_a_member() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(Command::Request(None, value("a")));
    sim.settle();
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4])));
    assert_eq!(membership(&sim, 4), Membership::CatchingUp);
    sim.settle();
    assert_eq!(membership(&sim, 4), Membership::Member);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    sim.settle();
    assert_eq!(membership(&sim, 4), Membership::NonMember);
}

#[test]
fn a_snapshot_replaces_its_entries() {
    let mut sim = TestCluster::in_hold_mode(1);
    sim.elect_manually(1);
    for _ in 0..4 {
        sim.apply(Command::Request(None, value("a")));
    }
    sim.apply(Command::TakeSnapshot(s(1)));
    sim.apply(Command::Request(None, value("b")));
    let view = ServerView::new(&sim.cluster, sim.node(1));
    assert_eq!(view.snapshot.map(|last| last.index), Some(4));
    assert_eq!(view.log_text(), "b@1");
}

#[test]
fn the_latest_reply_stays_after_it_stops_being_new() {
    let mut sim = TestCluster::in_hold_mode(1);
    sim.elect_manually(1);
    let before = Rc::new(sim.cluster.clone());
    sim.apply(Command::Request(None, value("a")));
    let past =
        [Rc::new(RecordedStep { position: 0, before, events: sim.events.clone().into() })].into();
    let latest = |cluster| latest_client_activity(&past, cluster).map(|it| (it.message, it.is_new));
    let (now, reply) = (sim.cluster.clone(), ClientRpc::Committed("a".to_owned()));
    assert_eq!(latest(&now), Some((reply.clone(), true)));
    sim.apply(Command::Flow);
    sim.apply(Command::Run(now.now() + 1_000_000));
    assert_eq!(latest(&sim.cluster), Some((reply, false)));
}
