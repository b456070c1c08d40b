//! Dissertation §6.4.1: reads by the clock of a leader.

use cluster::{Command, Property, Settings, Violation};
use raft::{Config, Effect, Input, Message, Micros, ReadIndex, ReadIndexReply, Reason, Timer};
use test_support::lone::Lone;
use test_support::table::Table;
use test_support::{at, request, request_vote, s, sheet, value};

fn with_lease() -> Config {
    Config { lease: true, no_op: true, ..Config::default() }
}

/// `S1` of three, leading term 2, its empty entry committed; a round that began at 400 ms is answered.
fn confirmed() -> Lone {
    let mut leader = Lone::configured_leader(3, with_lease(), 2, &[1]);
    leader.match_all(2);
    leader.now = 400_000;
    leader.step(Input::Read(1));
    leader.now = 420_000;
    leader.receive(2, Message::ReadIndexReply(ReadIndexReply { term: 2, round: 1, commit: None }));
    leader
}

fn asks(leader: &mut Lone, id: u64) -> bool {
    let is_round = |(_, message): &(usize, Message)| {
        matches!(message, Message::ReadIndex(ReadIndex { follower: false, .. }))
    };
    leader.step(Input::Read(id)).iter().any(is_round)
}

/// The lease lasts the shortest election timeout from when the round began, not from its answers.
#[test]
fn a_leader_that_was_confirmed_does_not_ask_until_its_lease_ends() {
    let mut leader = confirmed();
    leader.now = 549_999;
    assert!(!asks(&mut leader, 2));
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
    assert!(asks(&mut leader, 3));
}

/// A leader that tells another server to campaign can't know when it will: it has no lease for the
/// rest of the term.
#[test]
fn a_leader_that_hands_over_asks_again() {
    let mut leader = confirmed();
    leader.step(Input::Transfer(s(2)));
    assert!(asks(&mut leader, 2), "its lease is over");
    leader.receive(3, Message::ReadIndexReply(ReadIndexReply { term: 2, round: 2, commit: None }));
    leader.run_out(Timer::Transfer);
    assert!(asks(&mut leader, 3), "the other may stand yet");
}

/// A server that has crashed may have confirmed a leader just before.
#[test]
fn who_starts_again_votes_for_nobody_for_an_election_timeout() {
    let mut restarted = Lone::configured(3, with_lease(), sheet(1, None, &[1]));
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
    let mut table = Table::with(Settings { servers: 3, raft, ..Settings::default() });
    table.does(Command::Hold);
    table.elect_by_hand(1);
    table.does(request("a"));
    table.settle();
    table.does(Command::Read(Some(s(1))));
    table.settle();
    table.split_off(&[1]);
    table.does(Command::Timeout(s(2)));
    table.settle();
    table.does(Command::Request(Some(s(2)), value("b")));
    table.settle();
    table.does(Command::Read(Some(s(1))));
    table.cluster.violation().map(Violation::property)
}
