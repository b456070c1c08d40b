//! §8 and dissertation §6.4: linearizable reads that bypass the log.

use cluster::{ClientEvent, Command, EventKind, Rejection};
use raft::RoleKind::Follower;
use raft::{Config, Effect, Input, Message, ReadIndex, ReadIndexReply, Rule, Term, Timer};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{accepted, append_entries, at, persistent_state, request, s};

fn confirm_request(term: Term, round: u64) -> Message {
    Message::ReadIndex(ReadIndex { term, round, follower: false })
}

fn confirm_reply(term: Term, round: u64) -> Message {
    Message::ReadIndexReply(ReadIndexReply { term, round, commit: None })
}

/// Returns the ID and read index of each read answered in the last step.
fn answered(server: &TestServer) -> Vec<(u64, u64)> {
    let ready = server.step_events.iter().filter_map(|event| match event.effect {
        Effect::ReadReady { id, index } => Some((id, index)),
        _ => None,
    });
    ready.collect()
}

/// Returns the leader of term 2 in a five-server cluster, after it has committed one entry of its
/// own term.
fn leader() -> TestServer {
    let mut leader = TestServer::leader(5, 2, &[1]);
    leader.request("a");
    leader.ack_all(2);
    leader.ack_all(3);
    assert_eq!(leader.commit(), 2);
    leader
}

/// A leader checks with a majority before it answers a read, because it may have been deposed
/// without knowing. §8
#[test]
fn a_read_is_answered_once_a_majority_has_confirmed_the_leader() {
    let mut leader = leader();
    let asked = leader.step(Input::Read(7));
    assert_eq!(asked, (2..=5).map(|to| (to, confirm_request(2, 1))).collect::<Vec<_>>());
    leader.receive(2, confirm_reply(2, 1));
    leader.receive(2, confirm_reply(2, 1));
    assert_eq!(answered(&leader), [], "only one of the four followers has confirmed");
    leader.receive(5, confirm_reply(2, 1));
    assert_eq!(answered(&leader), [(7, 2)]);
}

/// A new leader does not know what is committed until it commits an entry of its own term. That is
/// the purpose of the no-op. §8
#[test]
fn a_read_waits_until_an_entry_of_the_term_is_committed() {
    let mut leader = TestServer::leader(3, 2, &[1]);
    leader.ack_all(2);
    assert_eq!(leader.step(Input::Read(1)), [], "entry 1 may or may not be committed");
    leader.request("a");
    let sent = leader.ack_all(2);
    assert_eq!(sent, [(2, confirm_request(2, 1)), (3, confirm_request(2, 1))]);
    leader.receive(3, confirm_reply(2, 1));
    assert_eq!(answered(&leader), [(1, 2)]);

    let config = Config { no_op: true, ..Config::default() };
    let mut leader = TestServer::configured_leader(3, config, 2, &[1]);
    leader.step(Input::Read(1));
    assert_eq!(
        leader.ack_all(2),
        [(2, confirm_request(2, 1)), (3, confirm_request(2, 1))],
        "the no-op suffices"
    );
}

/// Only replies to requests sent after the read arrived can confirm it. diss. §6.4
#[test]
fn an_earlier_round_does_not_confirm_a_later_read() {
    let mut leader = leader();
    leader.step(Input::Read(1));
    leader.step(Input::Read(2));
    for follower in [2, 3] {
        leader.receive(follower, confirm_reply(2, 1));
    }
    assert_eq!(answered(&leader), [(1, 2)]);
    leader.receive(2, confirm_reply(2, 2));
    assert_eq!(answered(&leader), []);
    leader.receive(4, confirm_reply(2, 2));
    assert_eq!(answered(&leader), [(2, 2)]);
    leader.receive(4, confirm_reply(2, 2));
    assert!(leader.fired(Rule::LateReply), "no read is pending");
}

/// A later round also confirms earlier reads. diss. §6.4
#[test]
fn a_later_round_confirms_earlier_reads() {
    let mut leader = leader();
    leader.step(Input::Read(1));
    leader.step(Input::Read(2));
    for follower in [2, 3] {
        leader.receive(follower, confirm_reply(2, 2));
    }
    assert_eq!(answered(&leader), [(1, 2), (2, 2)]);
}

/// A retry of a pending read keeps its confirmations and is not queued twice. §8
#[test]
fn a_retried_read_is_not_queued_twice() {
    let mut leader = leader();
    leader.step(Input::Read(1));
    leader.receive(2, confirm_reply(2, 1));
    assert_eq!(leader.step(Input::Read(1)), []);
    assert_eq!(leader.as_leader().reads.len(), 1);
    leader.receive(3, confirm_reply(2, 1));
    assert_eq!(answered(&leader), [(1, 2)]);
}

/// A lost request to confirm the leadership is repeated with the next heartbeat. §8, §5.5
#[test]
fn a_lost_confirmation_request_is_resent_with_the_next_heartbeat() {
    let mut leader = leader();
    leader.step(Input::Read(1));
    let heartbeat = leader.fire(Timer::Heartbeat);
    assert!(heartbeat.contains(&(5, confirm_request(2, 1))));
    leader.receive(2, confirm_reply(2, 1));
    leader.receive(3, confirm_reply(2, 1));
    let heartbeat = leader.fire(Timer::Heartbeat);
    assert!(!heartbeat.contains(&(5, confirm_request(2, 1))), "no read is pending");
}

/// In a cluster of one, the leader alone is a majority. §8
#[test]
fn a_single_server_answers_immediately() {
    let mut leader = TestServer::leader(1, 2, &[]);
    leader.step(Input::Read(1));
    assert_eq!(answered(&leader), [], "no entry of its term is committed");
    leader.request("a");
    assert_eq!(answered(&leader), [(1, 1)]);
    leader.step(Input::Read(2));
    assert_eq!(answered(&leader), [(2, 1)]);
}

/// A deposed leader never answers, because servers in a later term do not confirm it. §8
#[test]
fn a_deposed_leader_does_not_answer() {
    let mut follower = TestServer::with(3, persistent_state(3, None, &[1]));
    assert_eq!(follower.receive(2, confirm_request(2, 1)), [(2, confirm_reply(3, 0))]);
    assert!(follower.fired(Rule::StaleTerm));

    let mut leader = leader();
    leader.step(Input::Read(1));
    leader.receive(2, confirm_reply(3, 1));
    leader.receive(3, confirm_reply(3, 1));
    assert_eq!((leader.role(), answered(&leader)), (Follower, vec![]));
}

/// A leader in a minority partition answers no reads. §8
#[test]
fn a_leader_in_the_minority_answers_no_read() {
    let mut sim = TestCluster::new(5);
    let old = sim.elect();
    sim.apply(request("a"));
    sim.run(200_000);
    let other = sim.members().without(old).iter().next().expect("there are followers");
    sim.partition(&[old.number(), other.number()]);
    sim.apply(Command::Read(Some(old)));
    let events = sim.run(3_000_000);
    assert!(sim.server(old.number()).is_leader(), "it has not heard of its successor");
    assert_eq!(sim.cluster.leaders().count(), 2);
    assert!(!events.iter().any(|kind| matches!(
        kind,
        EventKind::Client(ClientEvent::Read(_, _, cluster::ReadEvent::Answered(_)))
    )));
    assert_eq!(sim.cluster.clients().waiting(), 1);
}

/// A `ReadIndex` from the leader resets the follower's election timer. §8, §5.2
#[test]
fn a_read_index_request_resets_the_election_timer() {
    let mut follower = TestServer::with(3, persistent_state(2, None, &[1]));
    follower.now = 100_000;
    assert_eq!(follower.receive(2, confirm_request(2, 3)), [(2, confirm_reply(2, 3))]);
    assert_eq!(follower.server.known_leader(), Some(s(2)));
    assert!(follower.ends_at(Timer::Election).is_some_and(|at| at >= 250_000));
}

/// A server that is not the leader redirects a read to the leader. §8
#[test]
fn a_follower_redirects_reads() {
    let mut follower = TestServer::with(3, persistent_state(2, None, &[1]));
    follower.step(Input::Read(1));
    assert!(follower.fired(Rule::RedirectClient));
    follower.receive(2, append_entries(2, at(1, 1), &[], 0));
    follower.step(Input::Read(2));
    assert!(follower.step_events.iter().any(|event| matches!(
        event.effect,
        Effect::ReadRedirected { id: 2, leader: Some(leader) } if leader == s(2)
    )));
    let mut sim = TestCluster::new(3);
    sim.assert_rejected(Command::Read(None), Rejection::NoLeader);
}

/// A read that is waiting for a removed server is confirmed by the remaining voters, even if only
/// the leader remains. §8, §6
#[test]
fn a_read_does_not_wait_for_a_removed_server() {
    let mut leader = TestServer::leader(2, 2, &[]);
    leader.request("a");
    leader.ack_all(2);
    leader.step(Input::Read(1));
    leader.change(&[1]);
    assert_eq!(answered(&leader), []);
    leader.ack_all(2);
    assert_eq!(leader.server.configuration(), test_support::simple(&[1]));
    assert_eq!(answered(&leader), [(1, 1)]);
}

/// In a joint configuration, both majorities must confirm a read. §8, §6
#[test]
fn in_a_joint_configuration_both_majorities_confirm_a_read() {
    let mut leader = TestServer::leader(3, 2, &[]);
    leader.request("a");
    leader.ack_all(2);
    leader.change(&[1, 4, 5]);
    for learner in [4, 5] {
        leader.receive(learner, accepted(2, 1));
    }
    leader.step(Input::Read(1));
    leader.receive(2, confirm_reply(2, 1));
    leader.receive(3, confirm_reply(2, 1));
    assert_eq!(answered(&leader), []);
    leader.receive(4, confirm_reply(2, 1));
    assert_eq!(answered(&leader), [(1, 1)]);
}
