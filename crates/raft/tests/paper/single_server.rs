//! Members that change one server at a time (dissertation §4.1), with the repair of 2015.

use cluster::{Command, Settings};
use raft::RoleKind::Follower;
use raft::{BreakableRule, BrokenRules, ChangeRefusal, Config, Input, LearnerChange};
use test_support::lone::Lone;
use test_support::table::Table;
use test_support::{joint, s, servers, simple};

fn by_one() -> Config {
    Config { single_server_changes: true, ..Config::default() }
}

/// `S1` of four, leading term 2, in which nothing is committed.
fn just_elected(config: Config) -> Lone {
    let leader = Lone::configured_leader(4, config, 2, &[]);
    assert_eq!((leader.entries(), leader.commit()), (vec!["no-op@2".to_owned()], 0));
    leader
}

/// The leader of `just_elected`, once its first entry is committed.
fn settled() -> Lone {
    let mut leader = just_elected(by_one());
    leader.match_all(2);
    leader.match_all(3);
    assert_eq!(leader.commit(), 1);
    leader
}

/// One server comes or goes with one entry, which holds from when it is appended. diss. §4.1
#[test]
fn one_entry_is_enough_for_one_server() {
    let mut leader = settled();
    leader.change(&[1, 2, 3]);
    assert_eq!(leader.entries(), ["no-op@2", "members:S1,S2,S3@2"]);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]));
    leader.match_all(2);
    assert_eq!(leader.commit(), 2, "two of three are a majority");
    assert!(leader.server.is_configuration_committed());
}

/// Changes that add or remove several servers are made one by one. diss. §4.1
#[test]
fn several_servers_at_once_are_refused() {
    let leader = settled();
    let refusal = |members: &[usize]| leader.server.reason_to_refuse_change(servers(members));
    let several = |changed: &[usize]| Some(ChangeRefusal::SeveralServers(servers(changed)));
    assert_eq!(refusal(&[1, 2]), several(&[3, 4]));
    assert_eq!(refusal(&[1, 2, 3, 5]), several(&[4, 5]), "one comes, another goes");
    assert_eq!(refusal(&[1, 2, 3, 4, 5]), None);
}

/// A leader first commits an entry of its own term. Ongaro to raft-dev, 2015
#[test]
fn no_change_begins_before_a_commit_in_the_own_term() {
    let mut leader = just_elected(by_one());
    let refusal = leader.server.reason_to_refuse_change(servers(&[1, 2, 3]));
    assert_eq!(refusal, Some(ChangeRefusal::NothingCommitted(2)));
    leader.change(&[1, 2, 3]);
    leader.step(Input::ChangeLearner(LearnerChange::Add, s(5)));
    assert_eq!(leader.entries(), ["no-op@2"]);
    let present = leader.server.reason_to_refuse_change(servers(&[1, 2, 3, 4]));
    assert_eq!(present, Some(ChangeRefusal::NoChange));
}

#[test]
fn without_that_rule_it_begins_at_once() {
    let broken = BrokenRules::default().with(BreakableRule::CommitBeforeChange);
    let mut leader = just_elected(Config { broken, ..by_one() });
    leader.change(&[1, 2, 3]);
    assert_eq!(leader.entries(), ["no-op@2", "members:S1,S2,S3@2"]);
}

/// A new server catches up before it votes, and a learner gets its vote by one entry. diss. §4.2.1
#[test]
fn who_is_new_catches_up_first() {
    let mut leader = settled();
    leader.change(&[1, 2, 3, 4, 5]);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3, 4]));
    leader.match_all(5);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3, 4, 5]));
    leader.match_all(2);
    leader.match_all(3);
    leader.step(Input::ChangeLearner(LearnerChange::Demote, s(5)));
    let with_learner = simple(&[1, 2, 3, 4]).with_learners(servers(&[5]));
    assert_eq!(leader.server.configuration(), with_learner);
}

/// A leader that is removed leads until that is committed, and doesn't count itself. diss. §4.2.2
#[test]
fn a_leader_that_is_removed_steps_down_when_that_is_committed() {
    let mut leader = settled();
    leader.change(&[2, 3, 4]);
    leader.match_all(2);
    assert!(leader.server.is_leader(), "one of three is no majority");
    leader.match_all(3);
    assert_eq!((leader.role(), leader.commit()), (Follower, 2));
}

/// A larger change requested before the switch to single-server changes uses joint consensus.
#[test]
fn a_larger_change_that_waits_is_made_by_joint_consensus() {
    let mut table = Table::with(Settings { servers: 3, ..Settings::default() });
    let leader = table.elect();
    table.does(Command::Pause(if leader == s(3) { s(2) } else { s(3) }));
    table.does(Command::ChangeMembers(servers(&[1, 2, 3, 4, 5])));
    table.does(Command::Set(Settings { raft: by_one(), ..Settings::default() }));
    table.until("both majorities decide", |table| {
        table.server(leader.number()).configuration() == joint(&[1, 2, 3], &[1, 2, 3, 4, 5])
    });
}

/// The whole way: out of four, one after the other, until S1 is alone.
#[test]
fn a_cluster_shrinks_one_by_one() {
    let mut table = Table::held(4);
    let raft = by_one();
    table.does(Command::Set(Settings { servers: 4, raft, ..Settings::default() }));
    table.elect_by_hand(1);
    for members in [&[1, 2, 3][..], &[1, 2], &[1]] {
        table.settle();
        table.does(Command::ChangeMembers(servers(members)));
    }
    assert_eq!(table.members(), servers(&[1]));
    assert!(table.server(1).is_configuration_committed());
}
