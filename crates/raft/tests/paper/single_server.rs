//! Single-server membership changes (dissertation §4.1), including Ongaro's 2015 fix: a leader must
//! commit an entry of its own term before it changes the configuration.

use cluster::{Command, Settings};
use raft::RoleKind::Follower;
use raft::{BreakableRule, BrokenRules, ChangeRejection, Config, Input, LearnerChange};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{joint, s, servers, simple};

fn single_server() -> Config {
    Config { single_server_changes: true, ..Config::default() }
}

/// Returns the leader of term 2 in a four-server cluster, with nothing committed yet.
fn just_elected(config: Config) -> TestServer {
    let leader = TestServer::configured_leader(4, config, 2, &[]);
    assert_eq!((leader.entries(), leader.commit()), (vec!["no-op@2".to_owned()], 0));
    leader
}

/// Returns the leader from `just_elected` with its first entry committed.
fn after_first_commit() -> TestServer {
    let mut leader = just_elected(single_server());
    leader.ack_all(2);
    leader.ack_all(3);
    assert_eq!(leader.commit(), 1);
    leader
}

/// Adding or removing one server takes one entry, which applies as soon as it is appended. diss.
/// §4.1
#[test]
fn one_entry_is_enough_for_one_server() {
    let mut leader = after_first_commit();
    leader.change(&[1, 2, 3]);
    assert_eq!(leader.entries(), ["no-op@2", "members:S1,S2,S3@2"]);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]));
    leader.ack_all(2);
    assert_eq!(leader.commit(), 2, "two of three are a majority");
    assert!(leader.server.is_configuration_committed());
}

/// Several servers must be added or removed one at a time. diss. §4.1
#[test]
fn changing_several_servers_at_once_is_rejected() {
    let leader = after_first_commit();
    let rejection = |members: &[usize]| leader.server.reason_to_reject_change(servers(members));
    let several = |changed: &[usize]| Some(ChangeRejection::SeveralServers(servers(changed)));
    assert_eq!(rejection(&[1, 2]), several(&[3, 4]));
    assert_eq!(rejection(&[1, 2, 3, 5]), several(&[4, 5]), "one added and one removed");
    assert_eq!(rejection(&[1, 2, 3, 4, 5]), None);
}

/// A leader must commit an entry of its own term before it starts a change. Ongaro's 2015 post to
/// the raft-dev mailing list
#[test]
fn no_change_begins_before_a_commit_in_the_leaders_term() {
    let mut leader = just_elected(single_server());
    let rejection = leader.server.reason_to_reject_change(servers(&[1, 2, 3]));
    assert_eq!(rejection, Some(ChangeRejection::NothingCommitted(2)));
    leader.change(&[1, 2, 3]);
    leader.step(Input::ChangeLearner(LearnerChange::Add, s(5)));
    assert_eq!(leader.entries(), ["no-op@2"]);
    let unchanged = leader.server.reason_to_reject_change(servers(&[1, 2, 3, 4]));
    assert_eq!(unchanged, Some(ChangeRejection::NoChange));
}

#[test]
fn with_commit_before_change_disabled_a_change_begins_immediately() {
    let broken = BrokenRules::default().with(BreakableRule::CommitBeforeChange);
    let mut leader = just_elected(Config { broken, ..single_server() });
    leader.change(&[1, 2, 3]);
    assert_eq!(leader.entries(), ["no-op@2", "members:S1,S2,S3@2"]);
}

/// A new server catches up before it votes, and demoting it takes one entry. diss. §4.2.1
#[test]
fn a_new_server_catches_up_first() {
    let mut leader = after_first_commit();
    leader.change(&[1, 2, 3, 4, 5]);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3, 4]));
    leader.ack_all(5);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3, 4, 5]));
    leader.ack_all(2);
    leader.ack_all(3);
    leader.step(Input::ChangeLearner(LearnerChange::Demote, s(5)));
    let with_learner = simple(&[1, 2, 3, 4]).with_learners(servers(&[5]));
    assert_eq!(leader.server.configuration(), with_learner);
}

/// A removed leader leads until its removal is committed, without counting itself. diss. §4.2.2
#[test]
fn a_removed_leader_steps_down_once_its_removal_is_committed() {
    let mut leader = after_first_commit();
    leader.change(&[2, 3, 4]);
    leader.ack_all(2);
    assert!(leader.server.is_leader(), "one of three is not a majority");
    leader.ack_all(3);
    assert_eq!((leader.role(), leader.commit()), (Follower, 2));
}

/// A change of several servers still uses joint consensus if it was requested before single-server
/// changes were enabled.
#[test]
fn a_pending_larger_change_uses_joint_consensus() {
    let mut sim = TestCluster::with(Settings { servers: 3, ..Settings::default() });
    let leader = sim.elect();
    sim.apply(Command::Pause(if leader == s(3) { s(2) } else { s(3) }));
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4, 5])));
    sim.apply(Command::set(Settings { raft: single_server(), ..Settings::default() }));
    sim.until("the joint configuration", |sim| {
        sim.server(leader.number()).configuration() == joint(&[1, 2, 3], &[1, 2, 3, 4, 5])
    });
}

/// A cluster of four shrinks until only S1 remains.
#[test]
fn a_cluster_shrinks_one_by_one() {
    let mut sim = TestCluster::in_hold_mode(4);
    let raft = single_server();
    sim.apply(Command::set(Settings { servers: 4, raft, ..Settings::default() }));
    sim.elect_manually(1);
    for members in [&[1, 2, 3][..], &[1, 2], &[1]] {
        sim.settle();
        sim.apply(Command::ChangeMembers(servers(members)));
    }
    assert_eq!(sim.members(), servers(&[1]));
    assert!(sim.server(1).is_configuration_committed());
}
