//! Client requests: responses, redirects and requests that go unanswered.

use cluster::{
    ClientEvent, Command, EventKind, NetworkEvent, OperatorEvent, Rejection, RequestId, ServerEvent,
};
use raft::{Effect, ServerId};
use test_support::harness::TestCluster;
use test_support::{append_entries, at, request, s, value};

fn submit(sim: &mut TestCluster, server: ServerId, text: &str) -> Vec<EventKind> {
    let events = sim.apply(Command::Request(Some(server), value(text)));
    events
        .into_iter()
        .filter(|kind| {
            !matches!(
                kind,
                EventKind::Server(ServerEvent::Effect(..))
                    | EventKind::Network(NetworkEvent::Sent(_))
            )
        })
        .collect()
}

#[test]
fn the_leader_answers_when_the_entry_is_committed() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    assert_eq!(
        submit(&mut sim, s(1), "x"),
        [EventKind::Client(ClientEvent::Requested(RequestId(1), s(1), value("x")))]
    );
    assert_eq!(sim.cluster.clients().waiting(), 1);
    sim.deliver(1, 2);
    let events = sim.deliver(2, 1);
    assert_eq!(
        events.last(),
        Some(&EventKind::Client(ClientEvent::Answered(RequestId(1), s(1), value("x"))))
    );
    assert_eq!(sim.cluster.clients().waiting(), 0);
}

#[test]
fn a_request_without_a_server_goes_to_the_leader_of_the_newest_term() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.partition(&[1]);
    sim.apply(Command::Timeout(s(2)));
    sim.settle();
    assert_eq!(sim.cluster.leaders().map(|server| server.id()).collect::<Vec<_>>(), [s(2), s(1)]);
    assert_eq!(
        sim.apply(request("x"))[0],
        EventKind::Client(ClientEvent::Requested(RequestId(1), s(2), value("x")))
    );
}

#[test]
fn a_follower_redirects_the_client_to_the_leader() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    let events = submit(&mut sim, s(3), "x");
    let expected = [
        EventKind::Client(ClientEvent::Requested(RequestId(1), s(3), value("x"))),
        EventKind::Client(ClientEvent::Redirected(RequestId(1), s(3), s(1), value("x"))),
        EventKind::Client(ClientEvent::Requested(RequestId(1), s(1), value("x"))),
    ];
    assert_eq!(events, expected);
    sim.settle();
    assert!(sim.events.iter().any(|event| event.kind
        == EventKind::Client(ClientEvent::Answered(RequestId(1), s(1), value("x")))));
    assert_eq!(sim.log(1), [1]);
}

#[test]
fn a_server_reports_that_it_knows_no_leader() {
    let mut sim = TestCluster::in_hold_mode(3);
    assert_eq!(
        submit(&mut sim, s(3), "x"),
        [
            EventKind::Client(ClientEvent::Requested(RequestId(1), s(3), value("x"))),
            EventKind::Client(ClientEvent::NoLeaderKnown(RequestId(1), s(3), value("x")))
        ]
    );
    sim.apply(Command::Timeout(s(2)));
    assert_eq!(
        submit(&mut sim, s(2), "x"),
        [
            EventKind::Client(ClientEvent::Requested(RequestId(2), s(2), value("x"))),
            EventKind::Client(ClientEvent::NoLeaderKnown(RequestId(2), s(2), value("x")))
        ]
    );
    sim.assert_rejected(request("x"), Rejection::NoLeader);
}

#[test]
fn a_redirect_to_an_unavailable_leader_goes_unanswered() {
    for fault in [Command::Crash(s(1)), Command::Pause(s(1))] {
        let mut sim = TestCluster::in_hold_mode(3);
        sim.elect_manually(1);
        sim.apply(fault);
        let events = submit(&mut sim, s(2), "x");
        let expected = [
            EventKind::Client(ClientEvent::Requested(RequestId(1), s(2), value("x"))),
            EventKind::Client(ClientEvent::Redirected(RequestId(1), s(2), s(1), value("x"))),
            EventKind::Client(ClientEvent::Unanswered(RequestId(1), s(1), value("x"))),
        ];
        assert_eq!(events, expected);
        assert_eq!(sim.cluster.clients().waiting(), 0);
    }
}

#[test]
fn a_client_gives_up_on_a_redirect_loop() {
    let mut sim = TestCluster::in_hold_mode(3);
    // Only forged messages can make two servers each believe that the other is the leader.
    sim.forge(2, 1, append_entries(1, at(0, 0), &[], 0));
    sim.forge(1, 2, append_entries(1, at(0, 0), &[], 0));
    let events = submit(&mut sim, s(1), "x");
    let asked = events
        .iter()
        .filter(|kind| matches!(kind, EventKind::Client(ClientEvent::Requested(..))))
        .count();
    assert_eq!(asked, 2, "{events:?}");
}

#[test]
fn a_crash_leaves_the_clients_without_an_answer() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.apply(request("y"));
    let expected = [
        EventKind::Operator(OperatorEvent::Crashed(s(1))),
        EventKind::Client(ClientEvent::Unanswered(RequestId(1), s(1), value("x"))),
        EventKind::Client(ClientEvent::Unanswered(RequestId(2), s(1), value("y"))),
    ];
    assert_eq!(sim.apply(Command::Crash(s(1))), expected);
}

#[test]
fn a_leader_that_steps_down_leaves_its_clients_without_an_answer() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.clear();
    sim.apply(Command::Timeout(s(2)));
    let events = sim.deliver(2, 1);
    assert!(events.contains(&EventKind::Client(ClientEvent::Unanswered(
        RequestId(1),
        s(1),
        value("x")
    ))));
    sim.settle();
    assert!(
        !sim.events
            .iter()
            .any(|event| matches!(event.kind, EventKind::Client(ClientEvent::Answered(..))))
    );
}

#[test]
fn an_unanswered_command_may_still_be_committed() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.deliver(1, 2);
    sim.crash(&[1]);
    sim.clear();
    sim.elect_manually(2);
    sim.apply(request("y"));
    sim.settle();
    assert_eq!(sim.server(2).applied().map(ToString::to_string).collect::<Vec<_>>(), ["x", "y"]);
    let answered: Vec<_> = sim
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::Client(ClientEvent::Answered(..))))
        .map(|event| event.kind.clone())
        .collect();
    assert_eq!(
        answered,
        [EventKind::Client(ClientEvent::Answered(RequestId(2), s(2), value("y")))]
    );
}

#[test]
fn every_request_has_exactly_one_outcome() {
    let mut sim = TestCluster::new(5);
    for round in 0..20 {
        let leader = sim.elect();
        for nth in 0..3 {
            sim.apply(request(&format!("{round}.{nth}")));
        }
        sim.run(15_000 + round * 1_000);
        sim.apply(Command::Crash(leader));
        sim.apply(Command::Restart(leader));
    }
    sim.run(3_000_000);
    assert_eq!(sim.cluster.clients().waiting(), 0);
    let outcomes = |text: &str| {
        let outcomes = sim.events.iter().filter(|event| match event.kind {
            EventKind::Client(ClientEvent::Answered(_, _, command))
            | EventKind::Client(ClientEvent::Unanswered(_, _, command)) => command == value(text),
            _ => false,
        });
        outcomes.count()
    };
    for round in 0..20 {
        for nth in 0..3 {
            assert_eq!(outcomes(&format!("{round}.{nth}")), 1);
        }
    }
    let is_redirect = |kind: &EventKind| match kind {
        EventKind::Server(ServerEvent::Effect(_, event)) => {
            matches!(event.effect, Effect::Redirected { .. })
        }
        _ => false,
    };
    assert!(!sim.events.iter().any(|event| is_redirect(&event.kind)), "all went to the leader");
}

#[test]
fn a_request_in_a_minority_stays_pending_at_the_leader_that_accepted_it() {
    let pending = |sim: &TestCluster| sim.cluster.clients().pending().collect::<Vec<_>>();
    let mut sim = TestCluster::in_hold_mode(5);
    sim.elect_manually(1);
    sim.partition(&[1, 2]);
    submit(&mut sim, s(2), "a");
    sim.apply(Command::Read(Some(s(1))));
    sim.apply(Command::Timeout(s(3)));
    sim.settle();
    submit(&mut sim, s(3), "b");
    let stuck = [(s(1), Some(value("a"))), (s(1), None)];
    assert_eq!(pending(&sim), [stuck[0], stuck[1], (s(3), Some(value("b")))]);
    sim.settle();
    assert_eq!(pending(&sim), stuck);
    sim.apply(Command::Heal);
    sim.apply(Command::Heartbeat(s(3)));
    sim.settle();
    assert_eq!(pending(&sim), []);
}

#[test]
fn the_last_commit_of_a_removed_leader_is_known_to_the_safety_checks() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.settle();
    sim.apply(Command::ChangeMembers([s(2), s(3)].into_iter().collect()));
    sim.settle();
    assert_eq!(sim.cluster.leader(), None);
    let committed = sim.cluster.safety().expect("the checks are on").committed().count();
    let removed = sim.cluster.node(s(1)).expect("the server exists");
    assert_eq!(committed as u64, removed.persistent().log.last().index);
}
