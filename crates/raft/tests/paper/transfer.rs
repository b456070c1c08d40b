//! Dissertation §3.10: leadership transfer.

use cluster::{ClientEvent, Command, EventKind, Rejection};
use raft::RoleKind::{Candidate, Follower};
use raft::{
    ChangeRejection, Effect, Input, Message, Reason, Rule, Term, TimeoutNow, Timer,
    TransferRejection,
};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{
    accepted, append_entries, at, forced_request_vote, granted, persistent_state, rejected,
    request, s, value,
};

fn timeout_now(term: Term) -> Message {
    Message::TimeoutNow(TimeoutNow { term })
}

fn transfer(leader: &mut TestServer, target: usize) -> Vec<(usize, Message)> {
    leader.step(Input::Transfer(s(target)))
}

/// The leader immediately sends `TimeoutNow` to a target that has its entire log. diss. §3.10
#[test]
fn an_up_to_date_target_gets_timeout_now_immediately() {
    let mut leader = TestServer::leader(3, 2, &[1]);
    leader.ack_all(2);
    assert_eq!(transfer(&mut leader, 2), [(2, timeout_now(2))]);
    assert!(leader.server.is_leader(), "it leads until it hears of the new term");
    leader.receive(2, forced_request_vote(3, at(1, 1)));
    assert_eq!((leader.role(), leader.voted_for()), (Follower, Some(s(2))));
}

/// The leader first brings the target's log up to date. diss. §3.10
#[test]
fn a_lagging_target_catches_up_first() {
    let mut leader = TestServer::leader(3, 2, &[1]);
    leader.request("a");
    assert_eq!(transfer(&mut leader, 2).len(), 1);
    assert_eq!(leader.receive(2, accepted(2, 1)).len(), 1, "still one entry to send");
    assert_eq!(leader.receive(2, accepted(2, 2)), [(2, timeout_now(2))]);
    assert_eq!(leader.receive(2, accepted(2, 2)), [], "a duplicate reply changes nothing");
    // The next heartbeat repeats `TimeoutNow` in case it was lost.
    assert!(leader.fire(Timer::Heartbeat).contains(&(2, timeout_now(2))));
    assert_eq!(leader.ack_all(3), [], "S3 gets no TimeoutNow");
}

/// The leader appends nothing until the transfer completes or is aborted. A new membership change
/// is rejected, and one that is in progress waits. diss. §3.10
#[test]
fn nothing_is_appended_during_a_transfer() {
    let mut leader = TestServer::leader(3, 2, &[]);
    leader.request("a");
    leader.ack_all(2);
    let mut change_requested = leader.clone();
    transfer(&mut change_requested, 2);
    let target = test_support::servers(&[1, 2]);
    let rejection = Some(ChangeRejection::TransferInProgress(s(2)));
    assert_eq!(change_requested.server.reason_to_reject_change(target), rejection);
    change_requested.change(&[1, 2]);
    assert_eq!(change_requested.log(), [2]);

    let mut catching_up = leader.clone();
    catching_up.change(&[1, 2, 3, 4]);
    transfer(&mut catching_up, 2);
    catching_up.receive(4, rejected(2));
    catching_up.receive(4, accepted(2, 1));
    assert_eq!(catching_up.log(), [2], "S4 has caught up, and C-old,new waits");
    catching_up.fire(Timer::Transfer);
    assert_eq!(catching_up.log(), [2, 2]);

    let mut in_joint = leader;
    in_joint.change(&[1, 2]);
    transfer(&mut in_joint, 2);
    in_joint.ack_all(2);
    assert_eq!((in_joint.commit(), in_joint.log()), (2, vec![2, 2]), "C-new waits");
    in_joint.fire(Timer::Transfer);
    assert_eq!(in_joint.log(), [2, 2, 2]);
}

/// The leader accepts no client commands during a transfer. diss. §3.10
#[test]
fn the_leader_rejects_commands_during_a_transfer() {
    let mut leader = TestServer::leader(3, 2, &[1]);
    transfer(&mut leader, 2);
    assert_eq!(leader.request("a"), []);
    assert!(
        leader
            .step_events
            .iter()
            .any(|event| matches!(event.effect, Effect::Redirected { leader: None, .. }))
    );
    assert_eq!(leader.log(), [1]);
}

/// The leader aborts a transfer after an election timeout and resumes normal operation. diss. §3.10
#[test]
fn a_transfer_that_times_out_is_aborted() {
    let mut leader = TestServer::leader(3, 2, &[1]);
    let started_at = leader.now;
    transfer(&mut leader, 2);
    leader.fire(Timer::Transfer);
    assert_eq!(leader.now, started_at + 300_000);
    assert!(
        leader.step_events.iter().any(|event| matches!(event.effect, Effect::TransferEnded { .. }))
    );
    assert_eq!(leader.ack_all(2), [], "TimeoutNow is no longer sent");
    leader.request("a");
    assert_eq!(leader.log(), [1, 2]);
}

/// The target starts an election immediately, without a pre-vote and despite having a live leader.
/// diss. §3.10, §9.6
#[test]
fn the_target_campaigns_immediately_and_skips_pre_vote() {
    let config = raft::Config { pre_vote: true, ..Default::default() };
    let mut target = TestServer::configured(3, config, persistent_state(2, None, &[1]));
    target.receive(2, append_entries(2, at(1, 1), &[], 0));
    let vote_request = forced_request_vote(3, at(1, 1));
    assert_eq!(target.receive(2, timeout_now(2)), [(2, vote_request.clone()), (3, vote_request)]);
    assert_eq!((target.role(), target.term()), (Candidate, 3));
    target.receive(3, granted(3));
    assert!(target.server.is_leader());
}

/// `TimeoutNow` is ignored if it is from an old term or reaches a leader. diss. §3.10, §5.1
#[test]
fn a_stale_timeout_now_is_ignored() {
    let mut server = TestServer::with(3, persistent_state(2, None, &[1]));
    assert_eq!(server.receive(2, timeout_now(1)), []);
    assert!(server.fired(Rule::StaleTerm));
    assert_eq!(server.role(), Follower);
    let mut leader = TestServer::leader(3, 2, &[1]);
    assert_eq!(leader.receive(2, timeout_now(2)), []);
    let ignored = |event: &raft::StepEvent| {
        matches!(event.effect, Effect::Ignored { reason: Reason::ReceiverIsLeader, .. })
    };
    assert!(leader.step_events.iter().any(ignored));
}

/// An impossible leadership transfer is rejected with a reason. diss. §3.10
#[test]
fn invalid_transfers_are_rejected() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    let rejected = |server, rejection| Rejection::Transfer(s(server), rejection);
    sim.assert_rejected(Command::Transfer(s(2), s(3)), rejected(2, TransferRejection::NotLeader));
    sim.assert_rejected(Command::Transfer(s(1), s(1)), rejected(1, TransferRejection::ToSelf));
    sim.assert_rejected(Command::Transfer(s(1), s(4)), Rejection::NoSuchServer(s(4)));
    sim.apply(Command::Transfer(s(1), s(2)));
    sim.assert_rejected(
        Command::Transfer(s(1), s(3)),
        rejected(1, TransferRejection::InProgress(s(2))),
    );
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.settle();
    sim.apply(Command::ChangeMembers(test_support::servers(&[1, 2])));
    sim.assert_rejected(
        Command::Transfer(s(1), s(3)),
        rejected(1, TransferRejection::NotAVoter(s(3))),
    );
}

/// A planned transfer takes about a round trip and loses nothing that was committed. diss. §3.10
#[test]
fn a_transfer_takes_less_time_than_an_election_timeout() {
    let mut sim = TestCluster::new(5);
    let leader = sim.elect();
    sim.apply(request("a"));
    sim.run(100_000);
    let target = sim.members().without(leader).iter().next().expect("there are followers");
    let started_at = sim.cluster.now();
    sim.apply(Command::Transfer(leader, target));
    sim.until("the target leads", |sim| sim.cluster.leader() == Some(target));
    assert!(sim.cluster.now() - started_at < 100_000);
    sim.apply(Command::Request(None, value("b")));
    let events = sim.run(200_000);
    assert!(events.iter().any(|kind| matches!(kind, EventKind::Client(ClientEvent::Answered(..)))));
    assert_eq!(sim.log(target.number()).len(), 2);
}
