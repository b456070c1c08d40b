//! Permanent learners (dissertation §4.2.1).

use cluster::{Command, Rejection};
use raft::{ChangeRejection, Input, LearnerChange, TransferRejection};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{append, at, joint, members_entry, request, s, servers, simple};

/// Returns the leader of term 2 in a three-server cluster, after it has committed the addition of
/// `S4` as a learner.
fn with_learner() -> TestServer {
    let mut leader = TestServer::leader(3, 2, &[]);
    change(&mut leader, LearnerChange::Add, 4);
    leader.ack_all(2);
    assert!(leader.server.is_configuration_committed());
    leader
}

fn change(leader: &mut TestServer, change: LearnerChange, server: usize) {
    leader.step(Input::ChangeLearner(change, s(server)));
}

/// The voters do not change, so no joint configuration is needed. diss. §4.2.1
#[test]
fn adding_a_learner_takes_one_entry() {
    let leader = with_learner();
    assert_eq!(leader.entries(), ["members:S1,S2,S3+S4@2"]);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]).with_learners(servers(&[4])));
    assert_eq!(leader.server.receivers(), servers(&[2, 3, 4]));
}

/// Non-voting members are not counted toward majorities. diss. §4.2.1
#[test]
fn a_learner_does_not_count_toward_commits() {
    let mut leader = with_learner();
    let sent: Vec<usize> = leader.request("a").iter().map(|(to, _)| *to).collect();
    assert_eq!(sent, [2, 3, 4], "the learner receives the entry");
    leader.ack_all(4);
    assert_eq!(leader.commit(), 1, "S1 and S4 store the entry, but only S1 is a voter");
    leader.ack_all(3);
    assert_eq!(leader.commit(), 2);
}

/// A leader confirms its leadership only with voters. diss. §4.2.1, §6.4
#[test]
fn a_learner_is_not_asked_to_confirm_reads() {
    let mut leader = with_learner();
    let asked: Vec<usize> = leader.step(Input::Read(1)).iter().map(|(to, _)| *to).collect();
    assert_eq!(asked, [2, 3]);
}

/// A learner never campaigns, no matter how long it goes without hearing from a leader. diss.
/// §4.2.1
#[test]
fn a_learner_starts_no_election() {
    let mut learner = TestServer::joining();
    let members = simple(&[2, 3, 4]).with_learners(servers(&[1]));
    learner.receive(2, append(1, at(0, 0), &[members_entry(1, members)], 1));
    assert!(!learner.server.may_campaign());
    assert_eq!(learner.server.next_timer(), None);
}

/// A learner is promoted like any new server: after catching up, and through joint consensus. diss.
/// §4.2.1
#[test]
fn promoting_a_learner_uses_joint_consensus() {
    let mut leader = with_learner();
    change(&mut leader, LearnerChange::Promote, 4);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]).with_learners(servers(&[4])));
    leader.ack_all(4);
    assert_eq!(leader.server.configuration(), joint(&[1, 2, 3], &[1, 2, 3, 4]));
    leader.ack_all(2);
    leader.ack_all(3);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3, 4]));
}

/// A demoted voter keeps its vote until both majorities have committed the change. diss. §4.2.1
#[test]
fn demoting_a_voter_uses_joint_consensus() {
    let mut leader = TestServer::leader(3, 2, &[]);
    change(&mut leader, LearnerChange::Demote, 3);
    let learners = servers(&[3]);
    assert_eq!(leader.server.configuration(), joint(&[1, 2, 3], &[1, 2]).with_learners(learners));
    leader.ack_all(2);
    assert_eq!(leader.server.configuration(), simple(&[1, 2]).with_learners(learners));
    assert_eq!(leader.server.receivers(), servers(&[2, 3]), "it still receives the log");
}

/// An impossible learner change is rejected with a reason. diss. §4.2.1
#[test]
fn invalid_learner_changes_are_rejected() {
    let mut sim = TestCluster::in_hold_mode(3);
    let rejected = |rejection| Rejection::Change(rejection);
    let learner = |change, server| Command::ChangeLearner(change, s(server));
    sim.assert_rejected(learner(LearnerChange::Add, 4), Rejection::NoLeader);
    sim.elect_manually(1);
    sim.assert_rejected(learner(LearnerChange::Add, 5), Rejection::NextServer(s(4)));
    sim.assert_rejected(
        learner(LearnerChange::Add, 2),
        rejected(ChangeRejection::AlreadyVoter(s(2))),
    );
    sim.assert_rejected(
        learner(LearnerChange::Promote, 2),
        rejected(ChangeRejection::NotLearner(s(2))),
    );
    sim.assert_rejected(
        learner(LearnerChange::Demote, 4),
        rejected(ChangeRejection::NotVoter(s(4))),
    );
    sim.apply(learner(LearnerChange::Add, 4));
    let pending = simple(&[1, 2, 3]).with_learners(servers(&[4]));
    let not_committed = rejected(ChangeRejection::NotCommitted(pending));
    sim.assert_rejected(learner(LearnerChange::Promote, 4), not_committed);
    sim.settle();
    sim.assert_rejected(learner(LearnerChange::Add, 4), rejected(ChangeRejection::NoChange));
    let not_a_voter = Rejection::Transfer(s(1), TransferRejection::NotAVoter(s(4)));
    sim.assert_rejected(Command::Transfer(s(1), s(4)), not_a_voter);
}

/// The last voter cannot be demoted. diss. §4.2.1
#[test]
fn the_last_voter_cannot_be_demoted() {
    let mut sim = TestCluster::in_hold_mode(1);
    sim.elect_manually(1);
    let demote = Command::ChangeLearner(LearnerChange::Demote, s(1));
    sim.assert_rejected(demote, Rejection::Change(ChangeRejection::NoMembers));
}

/// A demoted leader leads until the change is committed, then receives the log from its successor.
/// diss. §4.2.1, §4.2.2
#[test]
fn a_leader_can_become_a_learner() {
    let mut sim = TestCluster::new(3);
    let leader = sim.elect();
    sim.apply(Command::ChangeLearner(LearnerChange::Demote, leader));
    sim.run(2_000_000);
    assert_eq!(sim.members(), servers(&[1, 2, 3]).without(leader));
    assert_ne!(sim.leader(), leader);
    sim.apply(request("a"));
    sim.run(200_000);
    assert_eq!(sim.server(leader.number()).applied().count(), 1);
}
