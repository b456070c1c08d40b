//! The clock modes, stepping and cloning. The clock runs in flow mode and is paused in hold mode.

use cluster::{
    ClockDrifts, Command, Deviation, EventKind, Mode, NetworkEvent, Next, ServerEvent, Settings,
};
use raft::Timer;
use test_support::harness::TestCluster;
use test_support::{request, s};

#[test]
fn a_step_in_flow_mode_processes_the_earliest_event() {
    let mut sim = TestCluster::new(5);
    let mut last = 0;
    for steps in 1..=500 {
        let (at, next) = sim.cluster.next().expect("an event is always pending");
        let events = sim.apply(Command::Step);
        assert_eq!((sim.cluster.now(), sim.cluster.steps()), (at, steps));
        assert!(at >= last);
        last = at;
        match (next, &events[0]) {
            (Next::Envelope(id), EventKind::Network(NetworkEvent::Delivered(envelope))) => {
                assert_eq!((id, envelope.arrives_at), (envelope.id, at))
            }
            (Next::Timer(server, timer), kind) => {
                assert_eq!(*kind, EventKind::Server(ServerEvent::TimedOut(server, timer)))
            }
            (next, kind) => panic!("expected {next:?}, got {kind:?}"),
        }
    }
}

#[test]
fn running_is_equivalent_to_stepping() {
    let mut running = TestCluster::new(5);
    running.run(2_000_000);
    let mut stepping = TestCluster::new(5);
    while stepping.cluster.next().is_some_and(|(at, _)| at <= 2_000_000) {
        stepping.apply(Command::Step);
    }
    stepping.apply(Command::Run(2_000_000));
    assert_eq!(running.events, stepping.events);
    assert_eq!(running.cluster, stepping.cluster);
}

#[test]
fn hold_mode_pauses_the_clock_while_messages_are_in_flight() {
    let mut sim = TestCluster::in_hold_mode(5);
    assert_eq!(sim.cluster.mode(), Mode::Hold);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Timeout(s(4)));
    let mut steps = 0;
    while let Some(oldest) = sim.envelopes().first().map(|envelope| envelope.id) {
        assert_eq!(sim.cluster.next(), Some((0, Next::Envelope(oldest))));
        let events = sim.apply(Command::Step);
        assert!(matches!(&events[0], EventKind::Network(NetworkEvent::Delivered(envelope))
                if envelope.id == oldest));
        assert_eq!(sim.cluster.now(), 0);
        steps += 1;
    }
    assert!(steps > 16);
    let (at, next) = sim.cluster.next().expect("timers are running");
    assert!(at > 0 && matches!(next, Next::Timer(..)), "timers fire only once no message is left");
}

#[test]
fn hold_mode_can_deliver_messages_in_any_order() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Timeout(s(2)));
    sim.deliver(2, 3);
    sim.deliver(1, 3);
    sim.deliver(3, 2);
    assert_eq!(sim.cluster.leader(), Some(s(2)));
}

#[test]
fn run_advances_the_clock_even_in_hold_mode() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.run(1_000_000);
    assert_eq!((sim.cluster.now(), sim.cluster.mode()), (1_000_000, Mode::Hold));
    assert!(sim.cluster.leader().is_some());
}

#[test]
fn switching_to_flow_mode_delivers_messages_on_schedule() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    let times: Vec<u64> = sim.envelopes().iter().map(|envelope| envelope.arrives_at).collect();
    assert_eq!(sim.apply(Command::Flow), []);
    sim.apply(Command::Step);
    assert_eq!(Some(&sim.cluster.now()), times.iter().min());
}

#[test]
fn messages_precede_timers_that_are_due_at_the_same_time() {
    let mut sim = TestCluster::with(Settings {
        latency_min_us: 5_000,
        latency_max_us: 5_000,
        ..Settings::default()
    });
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::SetTimer(s(2), 5_000));
    sim.run(4_999);
    let first_events: Vec<EventKind> =
        (0..5).map(|_| sim.apply(Command::Step).swap_remove(0)).collect();
    assert!(
        first_events.iter().all(|kind| !matches!(
            kind,
            EventKind::Server(ServerEvent::TimedOut(_, Timer::Election))
        )),
        "{first_events:?}"
    );
}

#[test]
fn a_clone_is_a_complete_snapshot() {
    let mut sim = TestCluster::with(Settings {
        loss_percent: 5,
        duplication_percent: 5,
        ..Settings::default()
    });
    sim.run(700_000);
    let mut copy = sim.clone();
    for sim in [&mut sim, &mut copy] {
        if sim.cluster.leader().is_some() {
            sim.apply(request("x"));
        }
        sim.run(2_000_000);
    }
    assert_eq!(sim.events, copy.events);
    assert_eq!(sim.cluster, copy.cluster);
}

#[test]
fn the_seed_determines_the_run() {
    let run = |seed| {
        let mut sim = TestCluster::with(Settings { seed, ..Settings::default() });
        sim.run(2_000_000);
        sim.events
    };
    assert_eq!(run(7), run(7));
    assert_ne!(run(7), run(8));
}

#[test]
fn applying_a_command_counts_as_a_step_but_checking_it_does_not() {
    let mut sim = TestCluster::in_hold_mode(3);
    let commands = [
        Command::Timeout(s(1)),
        Command::Crash(s(3)),
        Command::Restart(s(3)),
        Command::Pause(s(2)),
        Command::Resume(s(2)),
        Command::Cut(s(1), s(2)),
        Command::Heal,
        Command::SetTimer(s(2), 1_000),
        Command::Step,
    ];
    for (steps, command) in (1..).zip(commands) {
        assert_eq!(sim.cluster.check(&command), Ok(()));
        assert_eq!(sim.cluster.steps(), steps - 1, "a check changes nothing");
        let before = sim.events.len();
        sim.apply(command);
        assert!(sim.events[before..].iter().all(|event| event.step == steps));
        assert_eq!(sim.cluster.steps(), steps);
    }
}

/// Forcing a server's response (a deviation) reconfigures the server temporarily. Its clock drift
/// must survive that.
#[test]
fn a_server_that_deviates_keeps_its_clock() {
    let clocks = ClockDrifts::default().with(s(2), 50);
    let mut sim = TestCluster::with(Settings { servers: 3, clocks, ..Settings::default() });
    sim.apply(Command::Hold);
    let before = *sim.server(2).config();
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Deviate(s(2), Deviation::Yes));
    sim.deliver(1, 2);
    assert_eq!(*sim.server(2).config(), before);
}
