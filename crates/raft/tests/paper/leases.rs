//! Dissertation §6.4.1: lease reads.

use cluster::{Command, Property, Settings, Violation};
use raft::{Config, Effect, Input, Message, Micros, ReadIndex, ReadIndexReply, Reason, Timer};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{at, persistent_state, request, request_vote, s, value};

fn with_lease() -> Config {
    Config { lease: true, no_op: true, ..Config::default() }
}

/// Returns the leader of term 2 in a three-server cluster. Its no-op is committed, and it holds a
/// lease from a `ReadIndex` round that started at 400 ms.
fn leader_with_lease() -> TestServer {
    let mut leader = TestServer::configured_leader(3, with_lease(), 2, &[1]);
    leader.ack_all(2);
    leader.now = 400_000;
    leader.step(Input::Read(1));
    leader.now = 420_000;
    leader.receive(2, Message::ReadIndexReply(ReadIndexReply { term: 2, round: 1, commit: None }));
    leader
}

fn starts_round(leader: &mut TestServer, id: u64) -> bool {
    let is_round = |(_, message): &(usize, Message)| {
        matches!(message, Message::ReadIndex(ReadIndex { follower: false, .. }))
    };
    leader.step(Input::Read(id)).iter().any(is_round)
}

/// The lease lasts for the minimum election timeout, counted from when the `ReadIndex` round
/// started and not from when the replies arrived.
#[test]
fn a_leader_reads_locally_until_its_lease_expires() {
    let mut leader = leader_with_lease();
    leader.now = 549_999;
    assert!(!starts_round(&mut leader, 2));
    let until: Vec<Micros> = leader
        .step_events
        .iter()
        .filter_map(|event| match event.effect {
            Effect::ReadByLease { id: 2, until, .. } => Some(until),
            _ => None,
        })
        .collect();
    assert_eq!(until, [550_000]);
    leader.now = 550_000;
    assert!(starts_round(&mut leader, 3));
}

/// After sending `TimeoutNow`, a leader cannot know when the election will start, so it has no
/// lease for the rest of its term.
#[test]
fn a_leadership_transfer_ends_the_lease() {
    let mut leader = leader_with_lease();
    leader.step(Input::Transfer(s(2)));
    assert!(starts_round(&mut leader, 2), "its lease is over");
    leader.receive(3, Message::ReadIndexReply(ReadIndexReply { term: 2, round: 2, commit: None }));
    leader.fire(Timer::Transfer);
    assert!(starts_round(&mut leader, 3), "the target may still start an election");
}

/// A restarted server may have confirmed a lease just before it crashed.
#[test]
fn a_restarted_server_grants_no_vote_for_an_election_timeout() {
    let mut restarted = TestServer::configured(3, with_lease(), persistent_state(1, None, &[1]));
    restarted.now = 149_999;
    assert_eq!(restarted.receive(3, request_vote(2, at(1, 1))), []);
    let ignores = |event: &raft::StepEvent| {
        matches!(event.effect, Effect::Ignored { reason: Reason::LeaseMayHold, .. })
    };
    assert!(restarted.step_events.iter().any(ignores));
    restarted.now = 150_000;
    assert_eq!(restarted.receive(3, request_vote(2, at(1, 1))).len(), 1);
}

#[test]
fn a_manual_election_breaks_a_lease_only_without_leader_stickiness() {
    assert_eq!(violation_after_manual_election(with_lease()), None);
    let unsafe_config = Config { leader_stickiness: false, ..with_lease() };
    assert!(unsafe_config.has_unsafe_leases());
    assert_eq!(violation_after_manual_election(unsafe_config), Some(Property::Linearizability));
}

fn violation_after_manual_election(raft: Config) -> Option<Property> {
    let mut sim = TestCluster::with(Settings { servers: 3, raft, ..Settings::default() });
    sim.apply(Command::Hold);
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.settle();
    sim.apply(Command::Read(Some(s(1))));
    sim.settle();
    sim.partition(&[1]);
    sim.apply(Command::Timeout(s(2)));
    sim.settle();
    sim.apply(Command::Request(Some(s(2)), value("b")));
    sim.settle();
    sim.apply(Command::Read(Some(s(1))));
    sim.cluster.violation().map(Violation::property)
}
