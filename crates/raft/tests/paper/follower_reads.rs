//! Dissertation §6.4: follower reads.

use cluster::{ClientEvent, Command, EventKind, ReadEvent};
use raft::{Effect, Input, Message, ReadIndex, ReadIndexReply, Timer};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{append_entries, at, persistent_state, request, s};

fn index_request(term: u64, id: u64) -> Message {
    Message::ReadIndex(ReadIndex { term, round: id, follower: true })
}

fn index_reply(term: u64, id: u64, commit: u64) -> Message {
    Message::ReadIndexReply(ReadIndexReply { term, round: id, commit: Some(commit) })
}

fn answered(server: &TestServer) -> Vec<u64> {
    let answers = server.step_events.iter().filter_map(|event| match event.effect {
        Effect::ReadFromApplied { id, .. } => Some(id),
        _ => None,
    });
    answers.collect()
}

/// Returns a server in a three-server cluster that follows `S2` in term 2 and has applied one of
/// its two entries.
fn follower() -> TestServer {
    let mut follower = TestServer::with(3, persistent_state(2, None, &[1, 2]));
    follower.receive(2, append_entries(2, at(2, 2), &[], 1));
    follower
}

/// The follower asks its leader for the read index and waits until it has applied that index. §6.4
#[test]
fn a_follower_answers_once_it_has_applied_the_read_index() {
    let mut follower = follower();
    assert_eq!(follower.step(Input::FollowerRead(7)), [(2, index_request(2, 7))]);
    follower.receive(2, index_reply(2, 7, 2));
    assert_eq!(answered(&follower), [], "it has applied one entry");
    follower.receive(2, append_entries(2, at(2, 2), &[], 2));
    assert_eq!(answered(&follower), [7]);
    follower.receive(2, index_reply(2, 7, 2));
    assert_eq!(answered(&follower), [], "it answers only once");
}

/// The leader confirms its leadership before it returns a read index. §6.4
#[test]
fn a_leader_confirms_its_leadership_before_returning_a_read_index() {
    let mut leader = TestServer::leader(5, 2, &[1]);
    leader.request("a");
    leader.ack_all(2);
    leader.ack_all(3);
    let round = Message::ReadIndex(ReadIndex { term: 2, round: 1, follower: false });
    let asked = leader.receive(4, index_request(2, 7));
    assert_eq!(asked, (2..=5).map(|to| (to, round.clone())).collect::<Vec<_>>());
    assert_eq!(leader.receive(4, index_request(2, 7)), [], "a duplicate starts no new round");
    let confirm = Message::ReadIndexReply(ReadIndexReply { term: 2, round: 1, commit: None });
    assert_eq!(leader.receive(2, confirm.clone()), []);
    assert_eq!(leader.receive(3, confirm), [(4, index_reply(2, 7, 2))]);
}

/// A restarted former leader ignores a follower's request and does not mistake the sender for a
/// leader. §6.4
#[test]
fn a_former_leader_returns_no_read_index() {
    let mut restarted = TestServer::with(3, persistent_state(2, Some(1), &[1]));
    assert_eq!(restarted.receive(3, index_request(2, 7)), []);
    assert_eq!(restarted.server.known_leader(), None);
}

#[test]
fn a_follower_without_a_leader_rejects_the_read() {
    let mut follower = TestServer::with(3, persistent_state(2, None, &[1]));
    assert_eq!(follower.step(Input::FollowerRead(7)), []);
    let is_redirect = |event: &raft::StepEvent| {
        matches!(event.effect, Effect::ReadRedirected { id: 7, leader: None })
    };
    assert!(follower.step_events.iter().any(is_redirect));
}

/// If the request or its reply is lost, the follower retries on a later heartbeat. §5.5
#[test]
fn a_lost_read_index_request_is_retried() {
    let mut follower = follower();
    follower.step(Input::FollowerRead(7));
    follower.now += 50_000;
    let heartbeat = append_entries(2, at(2, 2), &[], 1);
    assert!(
        !follower.receive(2, heartbeat.clone()).contains(&(2, index_request(2, 7))),
        "not overdue yet"
    );
    follower.now += 50_000;
    assert!(follower.receive(2, heartbeat.clone()).contains(&(2, index_request(2, 7))));
    follower.now += 1;
    assert!(!follower.receive(2, heartbeat).contains(&(2, index_request(2, 7))));
}

/// No time passes while the simulator's clock is paused, so a heartbeat alone must trigger the
/// retry.
#[test]
fn a_lost_read_index_request_is_retried_while_the_clock_is_paused() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.settle();
    sim.apply(Command::FollowerRead(s(3)));
    let request_id = sim.envelope(3, 1);
    sim.apply(Command::Drop(request_id));
    sim.apply(Command::Heartbeat(s(1)));
    sim.settle();
    assert_eq!(sim.cluster.clients().last_read(), Some("a"));
}

/// A server that starts an election has no leader to ask for a read index.
#[test]
fn a_new_candidate_abandons_its_reads() {
    let mut follower = follower();
    follower.step(Input::FollowerRead(7));
    follower.fire(Timer::Election);
    assert!(follower.step_events.iter().any(|event| event.effect == Effect::ReadAborted { id: 7 }));
    assert!(follower.server.volatile().reads.is_empty());

    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(Command::FollowerRead(s(3)));
    sim.clear();
    let events = sim.apply(Command::Timeout(s(3)));
    let unanswered = ClientEvent::Read(1, s(3), ReadEvent::Unanswered);
    assert!(events.contains(&EventKind::Client(unanswered)), "{events:?}");
    assert_eq!(sim.cluster.clients().waiting(), 0);
}

/// A lagging follower waits instead of returning stale data. §6.4
#[test]
fn a_lagging_follower_answers_after_catching_up() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.deliver(1, 2);
    sim.deliver(2, 1);
    sim.clear();
    assert_eq!((sim.commit(1), sim.commit(3)), (1, 0));
    sim.apply(Command::FollowerRead(s(3)));
    sim.settle();
    assert_eq!(sim.cluster.clients().last_read(), None);
    sim.apply(Command::Heartbeat(s(1)));
    sim.settle();
    sim.apply(Command::Heartbeat(s(1)));
    sim.settle();
    assert_eq!(sim.cluster.clients().last_read(), Some("a"));
    assert_eq!(sim.cluster.violation(), None);
}
