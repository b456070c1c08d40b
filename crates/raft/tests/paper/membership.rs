//! §6: cluster membership changes.

use cluster::{ClientEvent, Command, EventKind, Rejection, Settings};
use raft::RoleKind::{Candidate, Follower};
use raft::{
    ChangeRejection, Config, Effect, Persistent, Reason, Role, Rule, Server, Tally, TimeoutNow,
    Timer,
};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{
    accepted, append, append_entries, at, entry, forced_request_vote, granted, joint,
    members_entry, persistent_state, rejected, request, request_vote, s, servers, simple,
};

/// Returns the leader of term 2 in a three-server cluster. Its whole log is committed, and it has
/// just been asked to change the voters to `members`.
fn leader_changing_to(members: &[usize]) -> TestServer {
    let mut leader = TestServer::leader(3, 2, &[]);
    leader.request("a");
    for follower in [2, 3] {
        leader.ack_all(follower);
    }
    assert_eq!(leader.commit(), 1);
    leader.change(members);
    leader
}

/// Returns a persistent state whose log ends with this configuration.
fn state_with(configuration: raft::Configuration) -> raft::Persistent {
    let mut state = persistent_state(1, None, &[1]);
    state.log.push(members_entry(1, configuration));
    state
}

/// When the leader receives a request to change the configuration, it stores C-old,new as a log
/// entry and replicates it. §6
#[test]
fn a_change_begins_with_a_joint_configuration_entry() {
    let leader = leader_changing_to(&[1, 2]);
    assert_eq!(leader.entries()[1..], ["members:S1,S2,S3/S1,S2@2"]);
    let entry = members_entry(2, joint(&[1, 2, 3], &[1, 2]));
    assert_eq!(leader.sent().first(), Some(&(2, append(2, at(1, 2), &[entry], 1))));
}

/// A server uses the latest configuration in its log as soon as it appends it, committed or not. §6
#[test]
fn c_old_new_takes_effect_when_it_is_appended() {
    let leader = leader_changing_to(&[1, 2]);
    assert_eq!((leader.server.configuration(), leader.commit()), (joint(&[1, 2, 3], &[1, 2]), 1));

    let mut follower = TestServer::new(3);
    let new = members_entry(1, joint(&[1, 2, 3], &[1, 2, 3, 4]));
    follower.receive(2, append(1, at(0, 0), &[new], 0));
    assert_eq!(follower.server.configuration(), joint(&[1, 2, 3], &[1, 2, 3, 4]));
    assert!(!follower.server.is_configuration_committed());
    let asked: Vec<usize> = follower.fire(Timer::Election).iter().map(|(to, _)| *to).collect();
    assert_eq!(asked, [2, 3, 4], "it requests votes from both configurations");
}

/// Agreement on entries needs separate majorities of the old and the new configuration. §6
#[test]
fn commits_need_both_majorities() {
    // The voters change from S1, S2, S3 to S1, S4, S5. The new servers catch up first.
    let mut leader = leader_changing_to(&[1, 4, 5]);
    leader.ack_all(4);
    leader.ack_all(5);
    assert_eq!(leader.server.configuration(), joint(&[1, 2, 3], &[1, 4, 5]));
    let mut new_only = leader.clone();
    new_only.ack_all(4);
    new_only.ack_all(5);
    assert_eq!(new_only.commit(), 1, "the new members are not enough");
    let mut old_only = leader.clone();
    old_only.ack_all(2);
    old_only.ack_all(3);
    assert_eq!(old_only.commit(), 1, "the old members are not enough");
    old_only.ack_all(4);
    assert_eq!(old_only.commit(), 2, "a majority of each is enough");
}

/// Elections need separate majorities of the old and the new configuration. §6
#[test]
fn elections_need_both_majorities() {
    let state = state_with(joint(&[1, 2, 3], &[1, 4, 5]));
    for (voters, wins) in
        [(&[2_usize, 3][..], false), (&[4, 5], false), (&[2, 4], true), (&[3, 5], true)]
    {
        let mut candidate = TestServer::with(3, state.clone());
        candidate.fire(Timer::Election);
        for &voter in voters {
            candidate.receive(voter, granted(2));
        }
        assert_eq!(candidate.server.is_leader(), wins, "with the votes of {voters:?}");
    }
}

/// Votes are tallied separately for the old and the new configuration. §6
#[test]
fn votes_are_counted_in_both_configurations() {
    let mut candidate = TestServer::with(3, state_with(joint(&[1, 2, 3], &[1, 4, 5, 6])));
    candidate.fire(Timer::Election);
    candidate.receive(4, granted(2));
    let tallies = candidate.step_events.iter().find_map(|event| match &event.effect {
        Effect::VoteCounted { tallies, .. } => Some(tallies.to_vec()),
        _ => None,
    });
    assert_eq!(tallies, Some(vec![Tally { have: 1, needed: 2 }, Tally { have: 2, needed: 3 }]));
}

/// Log entries are replicated to all servers in both configurations. §6
#[test]
fn entries_go_to_the_servers_of_both_configurations() {
    let mut leader = leader_changing_to(&[1, 4]);
    leader.ack_all(4);
    let to: Vec<usize> = leader.request("b").iter().map(|(to, _)| *to).collect();
    assert_eq!(to, [2, 3, 4]);
}

/// Any server of either configuration may lead. §6
#[test]
fn a_server_of_either_configuration_may_campaign() {
    for configuration in [joint(&[1, 2, 3], &[2, 3]), joint(&[2, 3], &[1, 2, 3])] {
        let server = TestServer::with(3, state_with(configuration));
        assert!(server.server.may_campaign());
        assert_eq!(server.server.next_timer().map(|(_, timer)| timer), Some(Timer::Election));
    }
}

/// Once C-old,new is committed, the leader creates an entry with C-new and replicates it. §6
#[test]
fn c_new_follows_when_c_old_new_is_committed() {
    let mut leader = leader_changing_to(&[1, 2]);
    leader.ack_all(2);
    assert_eq!(leader.entries()[1..], ["members:S1,S2,S3/S1,S2@2", "members:S1,S2@2"]);
    assert!(leader.fired(Rule::LeaveJoint));
    assert_eq!(leader.server.configuration(), simple(&[1, 2]));
}

/// Only the new members count toward committing C-new. §6
#[test]
fn c_new_is_committed_by_the_new_members_alone() {
    let mut leader = leader_changing_to(&[1, 4, 5]);
    for learner in [4, 5] {
        leader.ack_all(learner);
    }
    leader.ack_all(4);
    leader.ack_all(2);
    assert_eq!(leader.server.configuration(), simple(&[1, 4, 5]));
    leader.ack_all(2);
    leader.ack_all(3);
    assert!(!leader.server.is_configuration_committed(), "the old members no longer count");
    leader.ack_all(4);
    assert!(leader.server.is_configuration_committed());
}

/// The leader stops sending to a server that is not in C-new, and does not even retry
/// unacknowledged entries. §6, §5.5
#[test]
fn nothing_is_resent_to_a_removed_server() {
    let mut leader = leader_changing_to(&[1, 2]);
    leader.ack_all(2);
    assert_eq!(leader.server.configuration(), simple(&[1, 2]));
    leader.ack_all(2);
    let sent = leader.fire(Timer::Retry);
    assert!(sent.iter().all(|(to, _)| *to != 3), "{sent:?}");
    assert_eq!(leader.fire(Timer::Heartbeat).len(), 1);
    let (at, timer) = leader.server.next_timer().expect("a leader has a heartbeat");
    assert_eq!(timer, Timer::Heartbeat, "no retry is pending");
    assert!(at > leader.now);
}

/// New servers join as non-voting members: the leader replicates to them, but they are not
/// counted until they have caught up. §6
#[test]
fn new_servers_have_no_vote_until_they_have_caught_up() {
    let mut leader = leader_changing_to(&[1, 2, 3, 4]);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]), "nothing has changed");
    assert_eq!(leader.server.receivers(), servers(&[2, 3, 4]));
    leader.request("b");
    leader.receive(4, accepted(2, 0));
    leader.ack_all(2);
    assert_eq!(leader.commit(), 2, "two of the three are a majority");
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]), "S4 has no entry yet");
    // The round covers the one entry that the leader had when the change was requested.
    leader.receive(4, accepted(2, 1));
    assert_eq!(leader.server.configuration(), joint(&[1, 2, 3], &[1, 2, 3, 4]));
}

/// A server that is not a voter never starts an election. §6
#[test]
fn a_non_voter_never_starts_an_election() {
    let mut server = TestServer::joining();
    assert_eq!(server.server.next_timer(), None);
    server.receive(1, append_entries(1, at(0, 0), &[1, 1], 0));
    assert_eq!((server.log(), server.server.next_timer()), (vec![1, 1], None));
    assert_eq!(server.step(raft::Input::Timer(Timer::Election)), []);
    assert_eq!((server.role(), server.term()), (Follower, 1));
    server.receive(2, raft::Message::TimeoutNow(TimeoutNow { term: 1 }));
    assert!(
        server
            .step_events
            .iter()
            .any(|event| matches!(event.effect, Effect::Ignored { reason: Reason::NotAVoter, .. }))
    );
    assert_eq!(server.role(), Follower);
}

/// The leader finds a new server's missing entries in the usual way. §6, §5.3
#[test]
fn a_new_server_catches_up_from_the_first_entry() {
    let mut leader = leader_changing_to(&[1, 2, 3, 4]);
    assert_eq!(leader.progress(4), (1, 0), "unchanged since the election");
    assert_eq!(leader.receive(4, rejected(2)), [], "it cannot back up further");
    leader.ack_all(4);
    assert_eq!(leader.progress(4), (2, 1));
    assert_eq!(leader.server.configuration(), joint(&[1, 2, 3], &[1, 2, 3, 4]));
}

/// A change can be canceled while new servers are catching up. §6
#[test]
fn a_change_can_be_canceled_during_catch_up() {
    let mut leader = leader_changing_to(&[1, 2, 3, 4]);
    assert_eq!(leader.change(&[1, 2, 3]), []);
    let ended = Effect::CatchUpEnded { learners: servers(&[4]), cause: raft::CatchUpEnd::Canceled };
    assert!(leader.step_events.iter().any(|event| event.effect == ended));
    leader.ack_all(4);
    assert_eq!(leader.server.configuration(), simple(&[1, 2, 3]));
    assert_eq!(leader.server.receivers(), servers(&[2, 3]));
    let (at, timer) = leader.server.next_timer().expect("a leader has a heartbeat");
    assert!(timer == Timer::Heartbeat || at > leader.now, "no retry to S4 is overdue");
}

/// No change starts until the previous one is committed. §6
#[test]
fn one_change_at_a_time() {
    let mut leader = leader_changing_to(&[1, 2]);
    let rejection = |leader: &TestServer| leader.server.reason_to_reject_change(servers(&[1, 3]));
    let pending = joint(&[1, 2, 3], &[1, 2]);
    assert_eq!(rejection(&leader), Some(ChangeRejection::NotCommitted(pending)));
    assert_eq!(leader.change(&[1, 3]), []);
    leader.ack_all(2);
    assert_eq!(rejection(&leader), Some(ChangeRejection::NotCommitted(simple(&[1, 2]))));
    leader.ack_all(2);
    assert_eq!(rejection(&leader), None);

    let waiting = leader_changing_to(&[1, 2, 3, 4]);
    let catching_up = ChangeRejection::CatchingUp(servers(&[4]));
    assert_eq!(rejection(&waiting), Some(catching_up));
}

/// An invalid membership change is rejected with a reason. §6
#[test]
fn invalid_membership_changes_are_rejected() {
    let mut sim = TestCluster::new(3);
    sim.assert_rejected(Command::ChangeMembers(servers(&[1, 2])), Rejection::NoLeader);
    sim.elect();
    let rejection = |rejection| Rejection::Change(rejection);
    sim.assert_rejected(
        Command::ChangeMembers(servers(&[])),
        rejection(ChangeRejection::NoMembers),
    );
    sim.assert_rejected(
        Command::ChangeMembers(servers(&[1, 2, 3])),
        rejection(ChangeRejection::NoChange),
    );
    sim.assert_rejected(Command::ChangeMembers(servers(&[1, 2, 5])), Rejection::NextServer(s(4)));
    let follower = sim.members().without(sim.leader()).iter().next().expect("there are followers");
    let server = sim.server(follower.number());
    assert_eq!(server.reason_to_reject_change(servers(&[1])), Some(ChangeRejection::NotLeader));
}

/// A leader that is not in C-new replicates the C-new entry, but does not count itself toward the
/// majority. §6
#[test]
fn a_leader_that_is_not_in_c_new_does_not_count_itself() {
    let mut leader = leader_changing_to(&[2, 3]);
    leader.ack_all(2);
    leader.ack_all(3);
    assert_eq!(leader.server.configuration(), simple(&[2, 3]));
    assert!(leader.server.is_leader(), "it remains leader until C-new is committed");
    leader.ack_all(2);
    assert!(!leader.server.is_configuration_committed(), "only one of S2 and S3 has the entry");
}

/// A leader that is not in C-new steps down once C-new is committed, and starts no further
/// elections. §6
#[test]
fn a_leader_that_is_not_in_c_new_steps_down_when_it_is_committed() {
    let mut leader = leader_changing_to(&[2, 3]);
    leader.ack_all(2);
    leader.ack_all(3);
    leader.ack_all(2);
    let sent = leader.ack_all(3);
    assert_eq!(leader.role(), Follower);
    assert!(leader.fired(Rule::LeaveCluster));
    assert_eq!(sent.len(), 2, "the new members learn that C-new is committed");
    assert!(!leader.server.may_campaign());
    assert_eq!(leader.server.next_timer(), None);
}

/// A server that is not in C-new may have to lead until C-new is committed, because it may be the
/// only one with an up-to-date log. diss. §4.2.2
#[test]
fn a_server_outside_c_new_may_campaign_until_c_new_is_committed() {
    let mut server = TestServer::joining();
    let entries = [
        members_entry(1, simple(&[1, 2])),
        members_entry(1, joint(&[1, 2], &[2])),
        members_entry(1, simple(&[2])),
    ];
    server.receive(2, append(1, at(0, 0), &entries, 2));
    assert!(server.server.may_campaign());
    server.restart();
    assert_eq!(server.commit(), 0);
    assert!(server.server.may_campaign(), "after a restart it does not know what is committed");
    server.fire(Timer::Election);
    server.receive(2, granted(2));
    assert!(server.server.is_leader(), "S2 is the only member of C-new, so its vote is enough");
    assert_eq!(server.entries()[3..], ["no-op@2"]);
    server.ack_all(2);
    assert_eq!(server.role(), Follower, "it has completed the change");
    assert!(!server.server.may_campaign());
}

/// A server reverts to the previous configuration if an uncommitted one is truncated. §6
#[test]
fn a_truncated_configuration_is_rolled_back() {
    let mut server = TestServer::with(3, state_with(joint(&[1, 2, 3], &[1, 2])));
    server.receive(2, append_entries(2, at(1, 1), &[2], 0));
    assert_eq!(server.server.configuration(), simple(&[1, 2, 3]));
    assert!(server.fired(Rule::RollBackMembers));
}

/// A server uses the latest of several configurations in its log, even after a restart. §6
#[test]
fn the_latest_configuration_in_the_log_applies() {
    let mut state = state_with(joint(&[1, 2, 3], &[1, 2]));
    state.log.push(members_entry(1, simple(&[1, 2])));
    let mut server = TestServer::with(3, state);
    assert_eq!(server.server.configuration(), simple(&[1, 2]));
    server.restart();
    assert_eq!(server.server.configuration(), simple(&[1, 2]));
    server.receive(2, append_entries(2, at(2, 1), &[2], 0));
    assert_eq!(server.server.configuration(), joint(&[1, 2, 3], &[1, 2]));
}

/// If the leader crashes during a change, the next leader completes it. To do so, it must commit an
/// entry of its own term, because older entries are not committed by counting replicas. §6, §5.4.2
#[test]
fn the_next_leader_completes_a_change() {
    let mut leader = TestServer::with(3, state_with(joint(&[1, 2, 3], &[1, 2])));
    leader.fire(Timer::Election);
    leader.receive(2, granted(2));
    assert!(leader.server.is_leader());
    assert_eq!(leader.entries()[2..], ["no-op@2"]);
    leader.ack_all(2);
    assert_eq!(leader.entries()[3..], ["members:S1,S2@2"]);
}

/// The next leader also completes a change if it already knows that C-old,new is committed. §6
#[test]
fn the_next_leader_leaves_a_joint_configuration_that_is_committed() {
    let mut follower = TestServer::new(3);
    let entries = [entry(1, 1), members_entry(1, joint(&[1, 2, 3], &[1, 2]))];
    follower.receive(2, append(1, at(0, 0), &entries, 2));
    assert!(follower.server.is_configuration_committed());
    follower.fire(Timer::Election);
    follower.receive(2, granted(2));
    assert!(follower.server.is_leader());
    follower.ack_all(2);
    assert_eq!(follower.server.configuration(), simple(&[1, 2]), "C-new follows automatically");
}

/// A server that has heard from a leader within the minimum election timeout ignores a
/// `RequestVote` and does not adopt its term. §6
#[test]
fn a_removed_server_cannot_disrupt_a_live_leader() {
    let outsider = request_vote(9, at(9, 9));
    let mut follower = TestServer::new(3);
    follower.receive(2, append_entries(1, at(0, 0), &[], 0));
    follower.now += 149_999;
    assert_eq!(follower.receive(4, outsider.clone()), []);
    assert_eq!(follower.term(), 1);
    assert!(follower.fired(Rule::StickToLeader));
    follower.now += 1;
    assert_eq!(follower.receive(4, outsider.clone()), [(4, granted(9))], "the leader is silent");

    let mut leader = TestServer::leader(3, 2, &[]);
    assert_eq!(leader.receive(4, outsider), []);
    assert!(leader.server.is_leader());
}

/// Leader stickiness also applies to requests from members. With stickiness off, the server handles
/// them as in Figure 2. §6
#[test]
fn leader_stickiness_also_applies_to_members() {
    for leader_stickiness in [true, false] {
        let config = Config { leader_stickiness, ..Config::default() };
        let mut follower = TestServer::configured(3, config, Persistent::default());
        follower.receive(2, append_entries(1, at(0, 0), &[], 0));
        let in_the_same_term = follower.clone().receive(3, request_vote(1, at(0, 0)));
        let in_a_newer_term = follower.receive(3, request_vote(2, at(0, 0)));
        if leader_stickiness {
            assert_eq!((in_the_same_term, in_a_newer_term), (vec![], vec![]));
            assert_eq!((follower.term(), follower.voted_for()), (1, None));
        } else {
            assert_eq!(in_the_same_term, [(3, granted(1))]);
            assert_eq!(in_a_newer_term, [(3, granted(2))]);
        }
    }
}

/// A forced election overrides leader stickiness, because a leader that transfers leadership wants
/// to be deposed. Retried requests carry the flag too. diss. §4.2.3
#[test]
fn a_forced_election_overrides_leader_stickiness() {
    let vote_request = forced_request_vote(2, at(0, 0));
    let mut follower = TestServer::new(3);
    follower.receive(2, append_entries(1, at(0, 0), &[], 0));
    assert_eq!(follower.receive(3, vote_request.clone()), [(3, granted(2))]);

    let requests = [(2, vote_request.clone()), (3, vote_request)];
    let mut manual = TestServer::with(3, persistent_state(1, None, &[]));
    assert_eq!(manual.step(raft::Input::ForceElection), requests);
    assert_eq!(manual.fire(Timer::Retry), requests);
    assert_eq!(manual.fire(Timer::Election)[0], (2, request_vote(3, at(0, 0))), "not forced");
    let mut successor = TestServer::with(3, persistent_state(1, None, &[]));
    assert_eq!(successor.receive(2, TimeoutNow { term: 1 }.into()), requests);
}

/// The cluster keeps serving clients while all of its members are replaced. §6
#[test]
fn all_members_can_be_replaced_under_load() {
    let settings = Settings { servers: 3, ..Settings::default() };
    let mut sim = TestCluster::with(Settings {
        client_retry_us: Some(200_000),
        raft: Config { no_op: true, ..settings.raft },
        ..settings
    });
    sim.elect();
    for nth in 0..10 {
        sim.apply(request(&format!("v{nth}")));
        sim.run(20_000);
    }
    sim.apply(Command::ChangeMembers(servers(&[4, 5, 6])));
    for nth in 10..100 {
        sim.apply(Command::Request(None, test_support::value(&format!("v{nth}"))));
        sim.run(20_000);
    }
    sim.run(2_000_000);
    assert_eq!(sim.cluster.configuration(), simple(&[4, 5, 6]));
    assert!(sim.leader().number() >= 4);
    let answered = sim
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::Client(ClientEvent::Answered(..))));
    assert_eq!((answered.count(), sim.cluster.clients().waiting()), (100, 0));
    for number in 4..=6 {
        assert_eq!(sim.server(number).applied().count(), 100);
    }
    let cannot_campaign = |number| !Server::may_campaign(sim.server(number));
    let removed_leaders = (1..=3).filter(|&number| {
        cannot_campaign(number) || matches!(sim.server(number).role(), Role::Follower { .. })
    });
    assert!(removed_leaders.count() >= 1);
}

/// During joint consensus, neither the old nor the new members can decide alone. §6
#[test]
fn neither_configuration_decides_alone_during_a_change() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.settle();
    sim.apply(Command::ChangeMembers(servers(&[1, 4, 5])));
    // The new members catch up, and the leader appends C-old,new.
    sim.settle_among(&[1, 4, 5]);
    assert_eq!(sim.cluster.configuration(), joint(&[1, 2, 3], &[1, 4, 5]));
    assert_eq!(sim.commit(1), 1, "the new members cannot commit it alone");
    sim.clear();
    sim.crash(&[1]);
    // The old members have not seen C-old,new and can elect a leader. The new members cannot.
    sim.apply(Command::Timeout(s(2)));
    sim.settle_among(&[2, 3]);
    assert_eq!(
        sim.cluster.leader(),
        Some(s(2)),
        "S2 and S3 have not seen the change, and they are a majority of C-old"
    );
    sim.clear();
    sim.apply(Command::Timeout(s(4)));
    sim.settle_among(&[4, 5]);
    assert_eq!(sim.role(4), Candidate, "S4 needs a majority of the old members too");
}

/// A removed server is notified once. From then on it does not start elections, so it does not
/// disrupt the cluster and can rejoin later. §6
#[test]
fn a_removed_server_is_notified_and_can_rejoin() {
    let mut sim = TestCluster::new(5);
    let leader = sim.elect();
    let removed = sim.members().without(leader).iter().last().expect("there are followers");
    let members = sim.members();
    sim.apply(request("a"));
    sim.run(200_000);
    sim.apply(Command::ChangeMembers(members.without(removed)));
    sim.run(200_000);
    assert!(!sim.server(removed.number()).may_campaign());
    sim.run(3_000_000);
    sim.apply(request("b"));
    sim.run(100_000);
    sim.apply(Command::ChangeMembers(members));
    sim.run(1_000_000);
    assert_eq!((sim.members(), sim.leader()), (members, leader));
    assert_eq!(sim.term(leader.number()), sim.term(removed.number()));
}

/// A newer term in a reply from a removed server does not depose the leader. §6
#[test]
fn a_reply_from_a_removed_server_does_not_depose_the_leader() {
    let mut leader = leader_changing_to(&[1, 2]);
    leader.ack_all(2);
    leader.ack_all(2);
    assert!(leader.sent().iter().any(|(to, _)| *to == 3), "S3 is notified");
    leader.receive(3, rejected(9));
    assert!(leader.server.is_leader() && leader.fired(Rule::StickToLeader));
}
