//! Crashes, restarts, pauses and manually triggered timers.

use cluster::{Command, EventKind, Loss, NetworkEvent, Node, OperatorEvent, ServerEvent};
use raft::RoleKind::{Candidate, Follower};
use raft::{Effect, MessageKind, Timer};
use test_support::harness::TestCluster;
use test_support::{persistent_state, request, s};

#[test]
fn a_crash_preserves_only_the_persistent_state() {
    let mut sim = TestCluster::booted(&[
        persistent_state(3, None, &[1, 3]),
        persistent_state(3, Some(2), &[1, 3]),
        persistent_state(3, None, &[1, 3]),
    ]);
    for server in 1..=3 {
        let written = sim.node(server).persistent().clone();
        assert_eq!(
            sim.apply(Command::Crash(s(server))),
            [EventKind::Operator(OperatorEvent::Crashed(s(server)))]
        );
        let Node::Crashed { persistent, .. } = sim.node(server) else {
            panic!("expected a crashed node")
        };
        assert_eq!(*persistent, written);
        assert!(sim.node(server).server().is_none());
        assert_eq!(
            sim.apply(Command::Restart(s(server))),
            [EventKind::Operator(OperatorEvent::Restarted(s(server)))]
        );
        assert_eq!(*sim.server(server).persistent(), written);
        assert_eq!(sim.role(server), Follower);
    }
}

#[test]
fn a_restart_resets_the_commit_index() {
    let mut sim = TestCluster::new(3);
    sim.elect();
    sim.apply(request("x"));
    sim.run(300_000);
    for server in 1..=3 {
        assert_eq!(sim.commit(server), 1);
        sim.apply(Command::Crash(s(server)));
        sim.apply(Command::Restart(s(server)));
        assert_eq!((sim.commit(server), sim.log(server).len()), (0, 1));
    }
}

#[test]
fn messages_to_a_crashed_server_are_lost_but_messages_from_it_arrive() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Crash(s(2)));
    assert!(matches!(
        sim.deliver(1, 2)[..],
        [EventKind::Network(NetworkEvent::Lost(_, Loss::ReceiverCrashed))]
    ));
    sim.apply(Command::Crash(s(1)));
    assert!(matches!(sim.deliver(1, 3)[0], EventKind::Network(NetworkEvent::Delivered(_))));
    assert!(matches!(
        sim.deliver(3, 1)[..],
        [EventKind::Network(NetworkEvent::Lost(_, Loss::ReceiverCrashed))]
    ));
}

#[test]
fn a_message_in_flight_reaches_a_restarted_server() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    sim.crash(&[2]);
    sim.apply(Command::Restart(s(2)));
    assert!(matches!(sim.deliver(1, 2)[0], EventKind::Network(NetworkEvent::Delivered(_))));
}

#[test]
fn a_crashed_server_does_nothing() {
    let mut sim = TestCluster::new(1);
    sim.crash(&[1]);
    assert_eq!(sim.cluster.next(), None);
    assert_eq!(sim.run(10_000_000), []);
}

#[test]
fn a_crashed_leader_is_replaced_in_a_later_term() {
    let mut sim = TestCluster::new(5);
    let old = sim.elect();
    let term = sim.term(old.number());
    sim.apply(Command::Crash(old));
    let new = sim.elect();
    assert_ne!(new, old);
    assert!(sim.term(new.number()) > term);
    sim.apply(Command::Restart(old));
    sim.run(200_000);
    assert_eq!((sim.leader(), sim.role(old.number())), (new, Follower));
}

#[test]
fn a_paused_server_keeps_its_state_and_receives_nothing() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(Command::Pause(s(1)));
    let before = sim.server(1).clone();
    sim.apply(Command::Flow);
    sim.run(3_000_000);
    assert_eq!(*sim.server(1), before);
    assert!(sim.node(1).is_leader() && sim.node(1).is_paused());
    assert_ne!(sim.leader(), s(1), "the others have a leader of their own");
    assert!(
        !sim.messages_between(2, 1).is_empty() || !sim.messages_between(3, 1).is_empty(),
        "messages to S1 are waiting"
    );
}

#[test]
fn a_resumed_leader_receives_its_messages_and_steps_down() {
    let mut sim = TestCluster::new(3);
    let old = sim.elect();
    sim.apply(Command::Pause(old));
    sim.run(2_000_000);
    let now = sim.cluster.now();
    let waiting = sim.envelopes().iter().filter(|envelope| envelope.arrives_at < now).count();
    assert!(waiting > 0);
    assert!(
        sim.envelopes()
            .iter()
            .all(|envelope| sim.cluster.is_blocked(envelope) == (envelope.to == old))
    );
    sim.apply(Command::Resume(old));
    assert_eq!(sim.cluster.leaders().count(), 2, "it still believes that it leads");
    let resumed_at = sim.cluster.now();
    let mut arrived = 0;
    while arrived < waiting {
        let events = sim.apply(Command::Step);
        arrived +=
            usize::from(matches!(&events[0], EventKind::Network(NetworkEvent::Delivered(envelope))
                if envelope.to == old));
        assert_eq!(sim.cluster.now(), resumed_at, "the waiting messages arrive immediately");
    }
    assert_eq!(sim.role(old.number()), Follower);
    sim.elect();
}

#[test]
fn a_follower_resumed_after_its_timeout_starts_an_election() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Pause(s(3)));
    sim.apply(Command::Run(1_000_000));
    sim.clear();
    sim.apply(Command::Resume(s(3)));
    let events = sim.apply(Command::Step);
    assert_eq!(events[0], EventKind::Server(ServerEvent::TimedOut(s(3), Timer::Election)));
    assert_eq!(sim.cluster.now(), 1_000_000);
}

#[test]
fn a_manual_timeout_starts_an_election() {
    let mut sim = TestCluster::in_hold_mode(3);
    let events = sim.apply(Command::Timeout(s(2)));
    assert_eq!(events[0], EventKind::Server(ServerEvent::TimedOut(s(2), Timer::Election)));
    assert_eq!((sim.role(2), sim.term(2)), (Candidate, 1));
    assert_eq!(sim.cluster.now(), 0, "the clock is paused");
    sim.apply(Command::Timeout(s(2)));
    assert_eq!(sim.term(2), 2);
}

#[test]
fn a_manually_set_timer_fires_unless_it_is_reset() {
    let mut sim = TestCluster::new(3);
    for (server, in_us) in [(1, 40_000), (2, 500_000), (3, 500_000)] {
        assert_eq!(
            sim.apply(Command::SetTimer(s(server), in_us)),
            [EventKind::Operator(OperatorEvent::TimerSet(s(server), in_us))]
        );
    }
    sim.run(1_000_000);
    assert_eq!(sim.timeouts(), [(40_000, s(1))], "the others heard from S1 in time");
    assert_eq!(sim.leader(), s(1));
}

#[test]
fn a_manual_heartbeat_goes_to_all_followers() {
    let mut sim = TestCluster::in_hold_mode(4);
    sim.elect_manually(1);
    let before = sim.sent(MessageKind::AppendEntries);
    let events = sim.apply(Command::Heartbeat(s(1)));
    assert_eq!(events[0], EventKind::Server(ServerEvent::TimedOut(s(1), Timer::Heartbeat)));
    assert_eq!(sim.sent(MessageKind::AppendEntries) - before, 3);
}

#[test]
fn new_settings_apply_to_all_servers() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    let mut settings = *sim.cluster.settings();
    settings.raft.no_op = true;
    settings.servers = 9;
    settings.seed = 77;
    sim.apply(Command::set(settings));
    let applied = *sim.cluster.settings();
    assert_eq!(
        (applied.servers, applied.seed, applied.raft.no_op),
        (3, 1, true),
        "size and seed are fixed"
    );
    sim.crash(&[1]);
    sim.elect_manually(2);
    assert_eq!(sim.log(2), [2], "the leader appends a no-op");
    sim.apply(Command::Restart(s(1)));
    sim.apply(Command::Heartbeat(s(2)));
    sim.settle();
    sim.elect_manually(1);
    assert_eq!(sim.log(1), [2, 3], "the restarted server has the new settings too");
}

#[test]
fn every_step_begins_with_its_cause() {
    let mut sim = TestCluster::new(3);
    sim.run(1_000_000);
    let mut before: Option<&cluster::Event> = None;
    for event in &sim.events {
        assert!(before.is_none_or(|before| (before.at, before.step) <= (event.at, event.step)));
        if before.is_none_or(|before| before.step != event.step) {
            let cause = matches!(
                event.kind,
                EventKind::Network(NetworkEvent::Delivered(_))
                    | EventKind::Network(NetworkEvent::Lost(..))
                    | EventKind::Server(ServerEvent::TimedOut(..))
            );
            assert!(cause, "a step begins with its cause: {event:?}");
        }
        before = Some(event);
    }
    let has_sent_effect = sim.events.iter().any(|event| {
        matches!(&event.kind, EventKind::Server(ServerEvent::Effect(_, effect))
            if matches!(effect.effect, Effect::Sent { .. }))
    });
    assert!(!has_sent_effect, "sends are reported as network events");
}
