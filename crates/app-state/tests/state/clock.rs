//! Tests of the virtual clock, which runs due events in order, one frame at a time, until something
//! stops it.

use app_state::{Action, ClockAction, ClusterAction, Notice, Panel, TravelAction, UiAction};
use cluster::{Command, MAX_TIME_US, Property, Rejection, Settings};
use raft::{Config, Message, RequestVoteReply};
use test_support::s;

use super::page::TestApp;

#[test]
fn due_events_run_in_order() {
    let mut app = TestApp::new(5);
    let start = app.cluster().now();
    app.apply(ClockAction::Tick(start + 300_000));
    let steps = app.0.past();
    assert!(steps.len() > 10);
    let numbers: Vec<u64> = steps.iter().map(|step| step.events[0].step).collect();
    assert_eq!(numbers, (1..=steps.len() as u64).collect::<Vec<_>>(), "each step has one event");
    let times = steps.iter().flat_map(|step| step.events.iter().map(|event| event.at));
    assert!(times.is_sorted());
    assert_eq!(app.cluster().now(), start + 300_000);
    assert!(app.0.is_playing());
}

/// The run does not depend on how time is divided into frames.
#[test]
fn the_frame_rate_does_not_affect_the_run() {
    let mut coarse = TestApp::new(5);
    let mut fine = TestApp::new(5);
    let start = coarse.cluster().now();
    coarse.apply(ClockAction::Tick(start + 200_000));
    for frame in 1..=2_000 {
        fine.apply(ClockAction::Tick(start + frame * 100));
    }
    assert_eq!(coarse.cluster(), fine.cluster());
    assert_eq!(coarse.step_count(), fine.step_count());
}

#[test]
fn the_clock_stops_while_paused_or_held_and_never_goes_back() {
    let mut app = TestApp::new(5);
    app.advance_clock(30_000);
    let before = app.0.clone();
    app.apply(ClockAction::Tick(before.cluster().now()));
    app.apply(ClockAction::Tick(0));
    assert_eq!(app.0, before);

    app.apply(ClockAction::PlayPause);
    let paused = app.0.clone();
    app.advance_clock(1_000_000);
    assert_eq!(app.0, paused);

    app.apply(ClockAction::PlayPause);
    app.apply(ClockAction::ToggleHold);
    let held = app.0.clone();
    app.advance_clock(1_000_000);
    assert_eq!(app.0, held);
}

#[test]
fn play_and_pause() {
    let mut app = TestApp::new(3);
    app.apply(ClockAction::PlayPause);
    assert!(!app.0.is_playing());
    app.apply(ClockAction::PlayPause);
    assert!(app.0.is_playing());
    assert_eq!(app.step_count(), 0, "neither action is recorded as a step");
}

/// Sharing pauses the run only while the panel is open.
#[test]
fn the_clock_resumes_after_sharing() {
    let close_actions = [
        UiAction::TogglePanel(Panel::Share),
        UiAction::Close,
        UiAction::TogglePanel(Panel::Settings),
    ];
    for close in close_actions {
        let mut app = TestApp::new(5);
        app.advance_clock(30_000);
        app.apply(UiAction::TogglePanel(Panel::Share));
        let shared = app.cluster().clone();
        app.advance_clock(50_000);
        assert_eq!((app.cluster(), app.0.is_playing()), (&shared, false));
        app.apply(ClusterAction::Execute(Command::Crash(s(1))));
        app.apply(close);
        assert!(app.0.is_playing());
        app.advance_clock(50_000);
        assert_eq!(app.cluster().now(), shared.now() + 50_000);
    }
}

#[test]
fn sharing_does_not_resume_a_paused_clock() {
    let share = UiAction::TogglePanel(Panel::Share);
    let mut app = TestApp::new(5);
    app.apply(ClockAction::PlayPause);
    app.apply(share.clone());
    app.apply(share.clone());
    assert!(!app.0.is_playing(), "the clock was already paused");
    app.apply(ClockAction::PlayPause);
    app.apply(share.clone());
    app.apply(ClockAction::Step);
    app.apply(share.clone());
    assert!(!app.0.is_playing(), "a step stops the clock");
    app.apply(ClockAction::PlayPause);
    app.apply(share.clone());
    app.apply(ClockAction::PlayPause);
    assert!(app.0.is_playing(), "the clock can run while the panel is open");
    app.apply(ClockAction::PlayPause);
    app.apply(share);
    assert!(!app.0.is_playing());
    app.apply(ClockAction::PlayPause);
    app.apply(UiAction::TogglePanel(Panel::Share));
    app.apply(UiAction::TogglePanel(Panel::Props));
    app.apply(UiAction::Close);
    assert!(!app.0.is_playing(), "the print view pauses the clock");
}

/// A frame runs a limited number of events, and the next frame continues from there.
#[test]
fn the_events_per_frame_are_limited() {
    let raft = Config {
        election_timeout_min_us: 1_000,
        election_timeout_max_us: 2_000,
        ..Config::default()
    };
    let mut app = TestApp::with_settings(Settings { raft, ..Settings::default() });
    let until = app.cluster().now() + 200_000;
    let mut frames = 0;
    while app.cluster().now() < until {
        let before = app.step_count();
        app.apply(ClockAction::Tick(until));
        assert!(
            app.step_count() - before <= 500,
            "{} events in one frame",
            app.step_count() - before
        );
        frames += 1;
        assert!(frames < 100, "the clock advances");
    }
    assert!(frames > 2, "the events needed several frames");
    assert_eq!(app.cluster().now(), until);
}

#[test]
fn the_clock_stops_at_a_safety_violation() {
    let mut app = TestApp::new(3);
    app.apply(ClockAction::PlayPause);
    // S1 and S2 start an election in the same term, and forged votes elect both.
    for server in [1, 2] {
        app.apply(ClusterAction::Execute(Command::Timeout(s(server))));
    }
    let granted = Message::RequestVoteReply(RequestVoteReply { term: 1, granted: true });
    for server in [1, 2] {
        app.apply(ClusterAction::Execute(Command::Forge(s(3), s(server), granted.clone())));
    }
    app.apply(ClockAction::PlayPause);
    let start = app.cluster().now();
    app.advance_clock(500_000);
    assert!(!app.0.is_playing());
    let violation = app.cluster().violation().expect("two leaders in one term");
    assert_eq!(violation.property(), Property::ElectionSafety);
    assert!(app.cluster().now() <= start + 15_000, "the clock stopped at the violation");
    let events = &app.0.timeline().latest().expect("at least one step is recorded").events;
    assert_eq!(app.cluster().steps(), events[0].step, "no event follows the violation");

    let stopped = app.cluster().clone();
    assert_eq!(app.0.timeline().stop_reason(), Some(Rejection::Stopped(Property::ElectionSafety)));
    for action in [
        Action::Clock(ClockAction::PlayPause),
        Action::Clock(ClockAction::Step),
        Action::Cluster(ClusterAction::Request(Some(s(1)))),
    ] {
        app.try_apply(action);
        assert_eq!((app.cluster(), app.0.ui().notice()), (&stopped, None));
    }
    // Releasing the messages does not start the clock.
    app.apply(ClockAction::ToggleHold);
    app.apply(ClockAction::ToggleHold);
    assert!(!app.0.is_playing());
    // The run can continue from before the violation.
    app.apply(TravelAction::Back);
    assert_eq!(app.cluster().violation(), None);
    app.apply(ClockAction::PlayPause);
    assert!(app.0.is_playing());
}

#[test]
fn a_violation_caused_by_the_user_stops_the_clock_at_once() {
    let mut app = TestApp::new(3);
    for server in [1, 2] {
        app.apply(ClusterAction::Execute(Command::Timeout(s(server))));
    }
    let granted = Message::RequestVoteReply(RequestVoteReply { term: 1, granted: true });
    for server in [1, 2] {
        app.apply(ClusterAction::Execute(Command::Forge(s(3), s(server), granted.clone())));
        let forged = *app.in_flight().last().expect("the message is in flight");
        app.apply(ClusterAction::Deliver(forged));
    }
    assert!(app.cluster().violation().is_some() && !app.0.is_playing());
}

#[test]
fn reaching_the_time_limit_is_reported() {
    let mut app = TestApp::new(3);
    for server in 1..=3 {
        app.apply(ClusterAction::Execute(Command::Crash(s(server))));
    }
    app.apply(ClockAction::Tick(MAX_TIME_US));
    assert!(app.0.is_playing());
    app.try_apply(ClockAction::Tick(MAX_TIME_US + 1));
    assert_eq!(app.0.ui().notice(), Some(&Notice::Rejected(Rejection::TimeTooLong)));
    assert!(!app.0.is_playing());
    assert_eq!(app.cluster().now(), MAX_TIME_US);
}

#[test]
fn the_clock_runs_even_if_no_event_is_pending() {
    let mut app = TestApp::new(3);
    for server in 1..=3 {
        app.apply(ClusterAction::Execute(Command::Crash(s(server))));
    }
    let now = app.cluster().now();
    app.advance_clock(500_000);
    assert_eq!((app.cluster().now(), app.step_count()), (now + 500_000, 3));
}

#[test]
fn a_notice_stays_while_the_clock_runs() {
    let mut app = TestApp::new(3);
    app.try_apply(ClusterAction::Execute(Command::Heal));
    let notice = app.0.ui().notice().cloned();
    assert!(notice.is_some());
    app.advance_clock(50_000);
    assert_eq!(app.0.ui().notice(), notice.as_ref());
    app.apply(ClockAction::Slower);
}

/// A slowdown of 30 is applied exactly, not rounded to a preset.
#[test]
fn any_slowdown_can_be_set_and_the_buttons_move_to_the_next_preset() {
    let app = TestApp::new(3);
    let at = |slowdown| app.0.clone().with_slowdown(slowdown);
    assert_eq!(at(30).playback().slowdown(), 30);
    assert_eq!(at(30).after(ClockAction::Slower).playback().slowdown(), 50);
    assert_eq!(at(30).after(ClockAction::Faster).playback().slowdown(), 20);
    assert_eq!((at(0).playback().slowdown(), at(5_000).playback().slowdown()), (1, 1_000));
    assert_eq!(at(5_000).after(ClockAction::Slower).playback().slowdown(), 1_000);
    assert_eq!(at(1).after(ClockAction::Faster).playback().slowdown(), 1);
}

/// Injected faults are recorded like any other command, so a replay needs no randomness.
#[test]
fn fault_injection_runs_with_the_clock_and_repairs_when_turned_off() {
    let mut app = TestApp::new(5);
    app.apply(ClockAction::InjectFaults(Some(100)));
    for _ in 0..50 {
        app.advance_clock(50_000);
    }
    let run = app.0.history().branch().run();
    assert!(run.commands.len() > 10, "{:?}", run.commands);
    assert!(run.commands.iter().all(|recorded| !matches!(recorded.command, Command::Set(_))));
    app.apply(ClockAction::InjectFaults(None));
    assert!(app.cluster().network().is_whole());
    assert!(app.cluster().nodes().iter().all(cluster::Node::is_up));
    let command_count = app.0.history().branch().commands().len();
    app.advance_clock(500_000);
    assert_eq!(
        app.0.history().branch().commands().len(),
        command_count,
        "no more faults are injected"
    );
}

/// The frames drive the clock as they do in the page, which acts only when something is due.
#[test]
fn the_playing_page_offers_every_tick_to_the_fault_injector() {
    for seed in test_support::cases::seeds(0..12_u64) {
        // A small cluster soon has no running server, and therefore no events.
        let servers = 1 + seed as usize % 4;
        let settings = cluster::Settings { seed, servers, ..cluster::Settings::default() };
        let mut app = TestApp::with_settings(settings);
        // A leader that is elected on a tick sends every second heartbeat on a tick too.
        let election_at = cluster::next_fault_at(app.cluster().now());
        app.apply(ClockAction::Tick(election_at));
        if app.cluster().leader().is_none() {
            app.apply(ClusterAction::Execute(Command::Timeout(test_support::s(1))));
        }
        while let Some(&message) = app.in_flight().first() {
            app.apply(ClusterAction::Execute(Command::Deliver(message)));
        }
        app.apply(ClockAction::InjectFaults(Some(100)));
        app.apply(ClockAction::SetPlaying(true));
        app.0 = app.0.with_slowdown(1);
        let start = app.cluster().clone();
        let (mut frames, mut clock) = (app_state::FrameClock::default(), 0.0);
        for nth in 0..400 {
            let frame = frames.frame(&app.0, clock, f64::from(nth) * 16.0);
            clock = frame.clock;
            frame.actions.into_iter().for_each(|action| app.apply(action));
        }
        let end = app.cluster().now();
        assert!(end > start.now() + 6_000_000, "seed {seed}: the run stopped at {end}");
        let expected = test_support::faults::run_tick_by_tick(start, 100, end);
        assert!(*app.cluster() == expected, "seed {seed}");
    }
}
