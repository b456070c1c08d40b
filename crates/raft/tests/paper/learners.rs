//! Members without a vote that stay (dissertation §4.2.1).

use cluster::{Command, Refusal};
use raft::{ChangeRefusal, Input, LearnerChange, TransferRefusal};
use test_support::lone::Lone;
use test_support::table::Table;
use test_support::{append, at, joint, members_entry, request, s, servers, simple};

/// `S1` of three, leading term 2, with the learner `S4`; all of it is committed.
fn with_learner() -> Lone {
    let mut leader = Lone::leader(3, 2, &[]);
    change(&mut leader, LearnerChange::Add, 4);
    leader.match_all(2);
    assert!(leader.server.is_configuration_committed());
    leader
}

fn change(leader: &mut Lone, change: LearnerChange, server: usize) {
    leader.step(Input::ChangeLearner(change, s(server)));
}

/// The voters are unchanged: there is one majority, and no C-old,new. diss. §4.2.1
#[test]
fn a_learner_comes_with_one_entry() {
    let leader = with_learner();
    assert_eq!(leader.entries(), ["members:S1,S2,S3+S4@2"]);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]).with_learners(servers(&[4])));
    assert_eq!(leader.server.receivers(), servers(&[2, 3, 4]));
}

/// Non-voting members are not counted toward majorities. diss. §4.2.1
#[test]
fn a_learner_counts_for_no_commit() {
    let mut leader = with_learner();
    let sent: Vec<usize> = leader.request("a").iter().map(|(to, _)| *to).collect();
    assert_eq!(sent, [2, 3, 4], "it gets the log");
    leader.match_all(4);
    assert_eq!(leader.commit(), 1, "S1 and S4 hold the entry: that is one vote of three");
    leader.match_all(3);
    assert_eq!(leader.commit(), 2);
}

/// A leader asks who votes whether it still leads, and nobody else. diss. §4.2.1, §6.4
#[test]
fn a_learner_confirms_no_read() {
    let mut leader = with_learner();
    let asked: Vec<usize> = leader.step(Input::Read(1)).iter().map(|(to, _)| *to).collect();
    assert_eq!(asked, [2, 3]);
}

/// A learner never campaigns, however long it hears nothing. diss. §4.2.1
#[test]
fn a_learner_does_not_stand() {
    let mut learner = Lone::stranger();
    let members = simple(&[2, 3, 4]).with_learners(servers(&[1]));
    learner.receive(2, append(1, at(0, 0), &[members_entry(1, members)], 1));
    assert!(!learner.server.may_campaign());
    assert_eq!(learner.server.next_timer(), None);
}

/// A learner becomes a member as any new server does: once it has the log, and by way of both
/// majorities. diss. §4.2.1
#[test]
fn a_learner_gets_a_vote_by_a_change_of_members() {
    let mut leader = with_learner();
    change(&mut leader, LearnerChange::Promote, 4);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]).with_learners(servers(&[4])));
    leader.match_all(4);
    assert_eq!(leader.server.configuration(), joint(&[1, 2, 3], &[1, 2, 3, 4]));
    leader.match_all(2);
    leader.match_all(3);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3, 4]));
}

/// A member that becomes a learner votes until both majorities have let it go. diss. §4.2.1
#[test]
fn a_voter_becomes_a_learner_by_a_change_of_members() {
    let mut leader = Lone::leader(3, 2, &[]);
    change(&mut leader, LearnerChange::Demote, 3);
    let learners = servers(&[3]);
    assert_eq!(leader.server.configuration(), joint(&[1, 2, 3], &[1, 2]).with_learners(learners));
    leader.match_all(2);
    assert_eq!(leader.server.configuration(), simple(&[1, 2]).with_learners(learners));
    assert_eq!(leader.server.receivers(), servers(&[2, 3]), "it goes on getting the log");
}

/// An impossible learner change is refused, with the reason. diss. §4.2.1
#[test]
fn what_does_not_fit_a_learner_is_refused() {
    let mut table = Table::held(3);
    let refused = |refusal| Refusal::Change(refusal);
    let learner = |change, server| Command::ChangeLearner(change, s(server));
    table.refuses(learner(LearnerChange::Add, 4), Refusal::NoLeader);
    table.elect_by_hand(1);
    table.refuses(learner(LearnerChange::Add, 5), Refusal::NextServer(s(4)));
    table.refuses(learner(LearnerChange::Add, 2), refused(ChangeRefusal::Votes(s(2))));
    table.refuses(learner(LearnerChange::Promote, 2), refused(ChangeRefusal::IsNoLearner(s(2))));
    table.refuses(learner(LearnerChange::Demote, 4), refused(ChangeRefusal::HasNoVote(s(4))));
    table.does(learner(LearnerChange::Add, 4));
    let under_way = simple(&[1, 2, 3]).with_learners(servers(&[4]));
    let waits = refused(ChangeRefusal::NotCommitted(under_way));
    table.refuses(learner(LearnerChange::Promote, 4), waits);
    table.settle();
    table.refuses(learner(LearnerChange::Add, 4), refused(ChangeRefusal::NoChange));
    let no_voter = Refusal::Transfer(s(1), TransferRefusal::NotAVoter(s(4)));
    table.refuses(Command::Transfer(s(1), s(4)), no_voter);
}

/// The last vote can't be taken away. diss. §4.2.1
#[test]
fn somebody_has_to_vote() {
    let mut table = Table::held(1);
    table.elect_by_hand(1);
    let demote = Command::ChangeLearner(LearnerChange::Demote, s(1));
    table.refuses(demote, Refusal::Change(ChangeRefusal::NoMembers));
}

/// A leader that is to be a learner leads until that is committed, and gets the log from the next
/// one. diss. §4.2.1, §4.2.2
#[test]
fn a_leader_can_become_a_learner() {
    let mut table = Table::of(3);
    let leader = table.elect();
    table.does(Command::ChangeLearner(LearnerChange::Demote, leader));
    table.run(2_000_000);
    assert_eq!(table.members(), servers(&[1, 2, 3]).without(leader));
    assert_ne!(table.leader(), leader);
    table.does(request("a"));
    table.run(200_000);
    assert_eq!(table.server(leader.number()).applied().count(), 1);
}
