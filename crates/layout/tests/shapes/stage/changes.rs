//! Tests how membership changes, snapshots and client requests are displayed.

use std::rc::Rc;

use cluster::Command;
use cluster::history::RecordedStep;
use layout::{ClientRpc, Membership, ServerView, latest_client_activity, quorums, state_tags};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use raft::BreakableRule;
use test_support::cases::cases;
use test_support::harness::TestCluster;
use test_support::schedule::membership_changes;
use test_support::{s, servers, value};
use text::Texts;

use super::cards::counts;

fn membership(sim: &TestCluster, number: usize) -> Membership {
    ServerView::new(&sim.cluster, sim.node(number)).membership
}

fn tags(sim: &TestCluster) -> Vec<String> {
    let (texts, quorums) = (Texts::english(), quorums(&sim.cluster));
    let tags = |node| {
        state_tags(&texts, &sim.cluster, &quorums, &ServerView::new(&sim.cluster, node), false)
            .join("+")
    };
    sim.cluster.nodes().iter().map(tags).collect()
}

#[test]
fn under_joint_consensus_a_tag_names_the_sets_that_its_server_is_in() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.elect_manually(1);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    sim.settle();
    assert_eq!(tags(&sim), [""; 5]);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 4])));
    while !sim.cluster.configuration().is_joint() {
        sim.apply(Command::Step);
    }
    assert_eq!(tags(&sim), ["in C-old+in C-new", "in C-old+in C-new", "in C-old", "in C-new", ""]);
    assert_eq!(counts(&sim, 1), [(1, 0, 2, 3), (1, 0, 2, 3)]);
}

#[test]
fn a_candidate_counts_votes_under_its_own_configuration() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4])));
    sim.deliver(1, 4);
    sim.deliver(4, 1);
    sim.apply(Command::Crash(s(1)));
    sim.apply(Command::Timeout(s(2)));
    // S2 has not received the change, so only the old members vote.
    assert_eq!(counts(&sim, 2), [(1, 0, 2, 3)]);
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
    while sim.term(3) == 1 {
        sim.deliver(5, 3);
    }
    assert_eq!(counts(&sim, 5), [(2, 0, 3, 5)]);
    assert_eq!(tags(&sim), ["uses C-old", "uses C-old", "uses C-new", "uses C-new", "uses C-new"]);
    while !sim.server(5).is_leader() {
        sim.deliver(3, 5);
    }
    assert_eq!([1, 5].map(|leader| counts(&sim, leader)), [[(2, 0, 2, 3)], [(3, 0, 3, 5)]]);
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
            let quorums = quorums(&cluster);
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
