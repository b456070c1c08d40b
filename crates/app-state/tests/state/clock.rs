//! Tests of the virtual clock, which runs due events in order, one frame at a time, until something
//! stops it.

use app_state::{Action, ClockAction, ClusterAction, Notice, Panel, TravelAction, UiAction};
use cluster::{Command, MAX_TIME_US, Property, Refusal, Settings};
use raft::{Config, Message, RequestVoteReply};
use test_support::s;

use super::page::Page;

#[test]
fn due_events_run_in_order() {
    let mut page = Page::new(5);
    let start = page.cluster().now();
    page.apply(ClockAction::Tick(start + 300_000));
    let moments = page.0.past();
    assert!(moments.len() > 10);
    let steps: Vec<u64> = moments.iter().map(|moment| moment.events[0].step).collect();
    assert_eq!(steps, (1..=moments.len() as u64).collect::<Vec<_>>(), "each moment has one event");
    let times = moments.iter().flat_map(|moment| moment.events.iter().map(|event| event.at));
    assert!(times.is_sorted());
    assert_eq!(page.cluster().now(), start + 300_000);
    assert!(page.0.is_playing());
}

/// The run does not depend on how time is divided into frames.
#[test]
fn the_frame_rate_does_not_affect_the_run() {
    let mut coarse = Page::new(5);
    let mut fine = Page::new(5);
    let start = coarse.cluster().now();
    coarse.apply(ClockAction::Tick(start + 200_000));
    for frame in 1..=2_000 {
        fine.apply(ClockAction::Tick(start + frame * 100));
    }
    assert_eq!(coarse.cluster(), fine.cluster());
    assert_eq!(coarse.moment_count(), fine.moment_count());
}

#[test]
fn the_clock_stops_while_paused_or_held_and_never_goes_back() {
    let mut page = Page::new(5);
    page.advance_clock(30_000);
    let before = page.0.clone();
    page.apply(ClockAction::Tick(before.cluster().now()));
    page.apply(ClockAction::Tick(0));
    assert_eq!(page.0, before);

    page.apply(ClockAction::PlayPause);
    let paused = page.0.clone();
    page.advance_clock(1_000_000);
    assert_eq!(page.0, paused);

    page.apply(ClockAction::PlayPause);
    page.apply(ClockAction::ToggleHold);
    let held = page.0.clone();
    page.advance_clock(1_000_000);
    assert_eq!(page.0, held);
}

#[test]
fn play_and_pause() {
    let mut page = Page::new(3);
    page.apply(ClockAction::PlayPause);
    assert!(!page.0.is_playing());
    page.apply(ClockAction::PlayPause);
    assert!(page.0.is_playing());
    assert_eq!(page.moment_count(), 0, "neither action is recorded as a step");
}

/// Sharing pauses the run only while the panel is open.
#[test]
fn the_clock_resumes_after_sharing() {
    let closings = [
        UiAction::TogglePanel(Panel::Share),
        UiAction::Close,
        UiAction::TogglePanel(Panel::Settings),
    ];
    for close in closings {
        let mut page = Page::new(5);
        page.advance_clock(30_000);
        page.apply(UiAction::TogglePanel(Panel::Share));
        let shared = page.cluster().clone();
        page.advance_clock(50_000);
        assert_eq!((page.cluster(), page.0.is_playing()), (&shared, false));
        page.apply(ClusterAction::Execute(Command::Crash(s(1))));
        page.apply(close);
        assert!(page.0.is_playing());
        page.advance_clock(50_000);
        assert_eq!(page.cluster().now(), shared.now() + 50_000);
    }
}

#[test]
fn sharing_does_not_resume_a_paused_clock() {
    let share = UiAction::TogglePanel(Panel::Share);
    let mut page = Page::new(5);
    page.apply(ClockAction::PlayPause);
    page.apply(share.clone());
    page.apply(share.clone());
    assert!(!page.0.is_playing(), "the clock was already paused");
    page.apply(ClockAction::PlayPause);
    page.apply(share.clone());
    page.apply(ClockAction::Step);
    page.apply(share.clone());
    assert!(!page.0.is_playing(), "a step stops the clock");
    page.apply(ClockAction::PlayPause);
    page.apply(share.clone());
    page.apply(ClockAction::PlayPause);
    assert!(page.0.is_playing(), "the clock can run while the panel is open");
    page.apply(ClockAction::PlayPause);
    page.apply(share);
    assert!(!page.0.is_playing());
    page.apply(ClockAction::PlayPause);
    page.apply(UiAction::TogglePanel(Panel::Share));
    page.apply(UiAction::TogglePanel(Panel::Props));
    page.apply(UiAction::Close);
    assert!(!page.0.is_playing(), "the print view pauses the clock");
}

/// A frame runs a limited number of events, and the next frame continues from there.
#[test]
fn the_events_per_frame_are_limited() {
    let raft = Config {
        election_timeout_min_us: 1_000,
        election_timeout_max_us: 2_000,
        ..Config::default()
    };
    let mut page = Page::with_settings(Settings { raft, ..Settings::default() });
    let until = page.cluster().now() + 200_000;
    let mut frames = 0;
    while page.cluster().now() < until {
        let before = page.moment_count();
        page.apply(ClockAction::Tick(until));
        assert!(
            page.moment_count() - before <= 500,
            "{} events in one frame",
            page.moment_count() - before
        );
        frames += 1;
        assert!(frames < 100, "the clock advances");
    }
    assert!(frames > 2, "the events needed several frames");
    assert_eq!(page.cluster().now(), until);
}

#[test]
fn the_clock_stops_at_a_safety_violation() {
    let mut page = Page::new(3);
    page.apply(ClockAction::PlayPause);
    // S1 and S2 start an election in the same term, and forged votes elect both.
    for server in [1, 2] {
        page.apply(ClusterAction::Execute(Command::Timeout(s(server))));
    }
    let granted = Message::RequestVoteReply(RequestVoteReply { term: 1, granted: true });
    for server in [1, 2] {
        page.apply(ClusterAction::Execute(Command::Forge(s(3), s(server), granted.clone())));
    }
    page.apply(ClockAction::PlayPause);
    let start = page.cluster().now();
    page.advance_clock(500_000);
    assert!(!page.0.is_playing());
    let violation = page.cluster().violation().expect("two leaders in one term");
    assert_eq!(violation.property(), Property::ElectionSafety);
    assert!(page.cluster().now() <= start + 15_000, "the clock stopped at the violation");
    let events = &page.0.timeline().latest().expect("at least one step is recorded").events;
    assert_eq!(page.cluster().steps(), events[0].step, "no event follows the violation");

    let stopped = Notice::Rejected(Refusal::Stopped(Property::ElectionSafety));
    for action in [
        Action::Clock(ClockAction::PlayPause),
        Action::Clock(ClockAction::Step),
        Action::Cluster(ClusterAction::Request(Some(s(1)))),
    ] {
        page.assert_rejected(action, stopped.clone());
    }
    // Releasing the messages does not start the clock.
    page.apply(ClockAction::ToggleHold);
    page.apply(ClockAction::ToggleHold);
    assert!(!page.0.is_playing());
    // The run can continue from before the violation.
    page.apply(TravelAction::Back);
    assert_eq!(page.cluster().violation(), None);
    page.apply(ClockAction::PlayPause);
    assert!(page.0.is_playing());
}

#[test]
fn a_violation_caused_by_the_user_stops_the_clock_at_once() {
    let mut page = Page::new(3);
    for server in [1, 2] {
        page.apply(ClusterAction::Execute(Command::Timeout(s(server))));
    }
    let granted = Message::RequestVoteReply(RequestVoteReply { term: 1, granted: true });
    for server in [1, 2] {
        page.apply(ClusterAction::Execute(Command::Forge(s(3), s(server), granted.clone())));
        let forged = *page.in_flight().last().expect("the message is in flight");
        page.apply(ClusterAction::Deliver(forged));
    }
    assert!(page.cluster().violation().is_some() && !page.0.is_playing());
}

#[test]
fn reaching_the_time_limit_is_reported() {
    let mut page = Page::new(3);
    for server in 1..=3 {
        page.apply(ClusterAction::Execute(Command::Crash(s(server))));
    }
    page.apply(ClockAction::Tick(MAX_TIME_US));
    assert!(page.0.is_playing());
    page.try_apply(ClockAction::Tick(MAX_TIME_US + 1));
    assert_eq!(page.0.ui().notice(), Some(&Notice::Rejected(Refusal::TimeTooLong)));
    assert!(!page.0.is_playing());
    assert_eq!(page.cluster().now(), MAX_TIME_US);
}

#[test]
fn the_clock_runs_even_if_no_event_is_pending() {
    let mut page = Page::new(3);
    for server in 1..=3 {
        page.apply(ClusterAction::Execute(Command::Crash(s(server))));
    }
    let now = page.cluster().now();
    page.advance_clock(500_000);
    assert_eq!((page.cluster().now(), page.moment_count()), (now + 500_000, 3));
}

#[test]
fn a_notice_stays_while_the_clock_runs() {
    let mut page = Page::new(3);
    page.try_apply(ClusterAction::Execute(Command::Heal));
    let notice = page.0.ui().notice().cloned();
    assert!(notice.is_some());
    page.advance_clock(50_000);
    assert_eq!(page.0.ui().notice(), notice.as_ref());
    page.apply(ClockAction::Slower);
}

/// A slowdown of 30 is applied exactly, not rounded to a preset.
#[test]
fn any_slowdown_can_be_set_and_the_buttons_move_to_the_next_preset() {
    let page = Page::new(3);
    let at = |slowdown| page.0.clone().with_slowdown(slowdown);
    assert_eq!(at(30).playback().slowdown(), 30);
    assert_eq!(at(30).after(ClockAction::Slower).playback().slowdown(), 50);
    assert_eq!(at(30).after(ClockAction::Faster).playback().slowdown(), 20);
    assert_eq!((at(0).playback().slowdown(), at(5_000).playback().slowdown()), (1, 1_000));
    assert_eq!(at(5_000).after(ClockAction::Slower).playback().slowdown(), 1_000);
    assert_eq!(at(1).after(ClockAction::Faster).playback().slowdown(), 1);
    assert_eq!(
        (at(1).playback().at_speed_limits(), at(1_000).playback().at_speed_limits()),
        ((false, true), (true, false))
    );
}

/// Injected faults are recorded like any other command, so a replay needs no randomness.
#[test]
fn fault_injection_runs_with_the_clock_and_repairs_when_turned_off() {
    let mut page = Page::new(5);
    page.apply(ClockAction::InjectFaults(Some(100)));
    for _ in 0..50 {
        page.advance_clock(50_000);
    }
    let run = page.0.history().branch().run();
    assert!(run.acts.len() > 10, "{:?}", run.acts);
    assert!(run.acts.iter().all(|recorded| !matches!(recorded.command, Command::Set(_))));
    page.apply(ClockAction::InjectFaults(None));
    assert!(page.cluster().network().is_whole());
    assert!(page.cluster().nodes().iter().all(cluster::Node::is_up));
    let command_count = page.0.history().branch().acts().len();
    page.advance_clock(500_000);
    assert_eq!(
        page.0.history().branch().acts().len(),
        command_count,
        "no more faults are injected"
    );
}
