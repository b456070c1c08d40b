//! §8: client retries and exactly-once semantics.

use cluster::{ClientEvent, Command, EventKind, Property, Settings, Violation};
use raft::{BreakableRule, Effect, Input, Rule};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{append_entries, at, request, s, session, value};

/// Returns three servers whose clients retry after `retry_ms` milliseconds.
fn with_retries(retry_ms: u64) -> TestCluster {
    TestCluster::with(Settings {
        servers: 3,
        client_retry_us: Some(retry_ms * 1_000),
        ..Settings::default()
    })
}

fn answers(sim: &TestCluster) -> usize {
    let answered = |kind: &EventKind| matches!(kind, EventKind::Client(ClientEvent::Answered(..)));
    sim.events.iter().filter(|event| answered(&event.kind)).count()
}

fn applied(sim: &TestCluster, number: usize) -> Vec<&str> {
    sim.server(number).applied().map(raft::Value::as_str).collect()
}

/// The state machine tracks each client's latest serial number and applies a command once, however
/// often it appears in the log. §8
#[test]
fn a_duplicated_command_is_applied_once() {
    let mut leader = TestServer::leader(1, 1, &[]);
    let leader_of_three = TestServer::leader(3, 1, &[]);
    leader.step(Input::Command(session(1, 1), value("a")));
    assert_eq!(leader.just_applied(), [1]);

    let mut leader = leader_of_three;
    for _ in 0..2 {
        leader.step(Input::Command(session(1, 1), value("a")));
    }
    leader.step(Input::Command(session(2, 1), value("a")));
    leader.ack_all(2);
    assert_eq!(leader.just_applied(), [1, 3], "another client's command is distinct");
    assert!(leader.step_events.iter().any(|event| matches!(
        event.effect,
        Effect::SkippedDuplicate { id, .. } if id.index == 2
    )));
}

/// A command that was already applied is answered immediately, without being executed again. §8
#[test]
fn an_applied_command_is_answered_immediately() {
    let mut leader = TestServer::leader(1, 1, &[]);
    leader.step(Input::Command(session(1, 1), value("a")));
    assert_eq!(leader.step(Input::Command(session(1, 1), value("a"))), []);
    assert!(leader.fired(Rule::Deduplicate));
    assert_eq!(leader.log().len(), 1);
    leader.step(Input::Command(session(1, 2), value("a")));
    assert_eq!(leader.just_applied(), [2], "a new serial number is a new command");
}

/// If the leader crashes before it answers, the client retries on another server, and the command
/// is still applied once. §8
#[test]
fn a_retry_after_a_leader_crash_is_applied_once() {
    let mut sim = with_retries(400);
    let leader = sim.elect();
    sim.apply(Command::Request(Some(leader), value("a")));
    // Crash the leader once a follower has the entry, before the acknowledgment arrives.
    sim.until("the entry is on a follower", |sim| {
        (1..=3).filter(|&number| sim.log(number).len() == 1).count() >= 2
    });
    sim.crash(&[leader.number()]);
    sim.run(5_000_000);
    assert_eq!((answers(&sim), sim.cluster.clients().waiting()), (1, 0));
    let next = sim.leader().number();
    assert_eq!(applied(&sim, next), ["a"]);
    assert!(
        sim.events
            .iter()
            .any(|event| matches!(event.kind, EventKind::Client(ClientEvent::Retried(..))))
    );
}

/// A follower redirects the client to the leader. If a server is crashed, the client tries the next
/// one. §8
#[test]
fn a_client_finds_the_leader() {
    let mut sim = with_retries(100);
    let leader = sim.elect();
    let follower = sim.members().without(leader).iter().next().expect("there are followers");
    sim.apply(Command::Request(Some(follower), value("a")));
    sim.crash(&[follower.number()]);
    sim.apply(Command::Request(Some(follower), value("b")));
    sim.run(1_000_000);
    assert_eq!((answers(&sim), sim.cluster.clients().waiting()), (2, 0));
    assert_eq!(applied(&sim, leader.number()), ["a", "b"]);
}

/// A client that retries is eventually answered, even if there was no leader at first. §8
#[test]
fn a_client_retries_until_there_is_a_leader() {
    let mut sim = with_retries(100);
    sim.apply(request("a"));
    sim.apply(Command::Read(None));
    sim.run(3_000_000);
    assert_eq!((answers(&sim), sim.cluster.clients().waiting()), (1, 0));
    assert_eq!(sim.cluster.clients().last_read(), Some("a"));
}

/// A client tries each server in turn, so stale redirects cannot prevent it from finding the
/// leader. §8
#[test]
fn a_client_tries_each_server_despite_stale_redirects() {
    let mut sim = TestCluster::with(Settings {
        servers: 5,
        client_retry_us: Some(100_000),
        ..Settings::default()
    });
    sim.apply(Command::Hold);
    sim.elect_manually(1);
    // S2 and S5 each believe that the other is the leader.
    sim.partition(&[1, 3, 4]);
    sim.forge(2, 5, append_entries(1, at(0, 0), &[], 0));
    sim.forge(5, 2, append_entries(1, at(0, 0), &[], 0));
    sim.apply(Command::Pause(s(3)));
    sim.apply(Command::Pause(s(4)));
    sim.apply(Command::Request(Some(s(2)), value("a")));
    let asked = |sim: &TestCluster| {
        let retries = sim.events.iter().filter_map(|event| match event.kind {
            EventKind::Client(ClientEvent::Retried(_, server, ..)) => Some(server.number()),
            _ => None,
        });
        retries.collect::<Vec<_>>()
    };
    sim.run(450_000);
    assert_eq!(asked(&sim), [3, 4, 5, 1]);
}

/// Without sessions, a retried command is executed twice. §8
#[test]
fn without_sessions_a_repeated_command_is_applied_twice() {
    let mut sim = with_retries(60);
    sim.apply(Command::Break(BreakableRule::SessionDedup));
    let leader = sim.elect();
    let others: Vec<_> = sim.members().without(leader).iter().collect();
    others.iter().for_each(|&other| drop(sim.apply(Command::Pause(other))));
    sim.apply(Command::Request(Some(leader), value("a")));
    sim.run(250_000);
    assert!(sim.log(leader.number()).len() > 1, "the command was appended more than once");
    others.iter().for_each(|&other| drop(sim.apply(Command::Resume(other))));
    sim.run(1_000_000);
    let violated = sim.cluster.violation().map(Violation::property);
    assert_eq!(violated, Some(Property::ExactlyOnce));
}
