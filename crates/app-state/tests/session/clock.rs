//! The clock: what is due happens in its order, a frame at a time, until something stops it.

use app_state::{Action, ClockAction, ClusterAction, Notice, Panel, TravelAction, UiAction};
use cluster::{Command, MAX_TIME_US, Property, Refusal, Settings};
use raft::{Config, Message, RequestVoteReply};
use test_support::s;

use super::page::Page;

#[test]
fn what_is_due_happens_in_its_order_and_the_clock_goes_on() {
    let mut page = Page::of(5);
    let start = page.cluster().now();
    page.does(ClockAction::Tick(start + 300_000));
    let moments = page.0.past();
    assert!(moments.len() > 10);
    let steps: Vec<u64> = moments.iter().map(|moment| moment.events[0].step).collect();
    assert_eq!(steps, (1..=moments.len() as u64).collect::<Vec<_>>(), "one event a moment");
    let times = moments.iter().flat_map(|moment| moment.events.iter().map(|event| event.at));
    assert!(times.is_sorted());
    assert_eq!(page.cluster().now(), start + 300_000);
    assert!(page.0.is_playing());
}

/// However the time is cut into frames, the run is the same.
#[test]
fn frames_do_not_matter() {
    let mut coarse = Page::of(5);
    let mut fine = Page::of(5);
    let start = coarse.cluster().now();
    coarse.does(ClockAction::Tick(start + 200_000));
    for frame in 1..=2_000 {
        fine.does(ClockAction::Tick(start + frame * 100));
    }
    assert_eq!(coarse.cluster(), fine.cluster());
    assert_eq!(coarse.depth(), fine.depth());
}

#[test]
fn the_clock_stands_while_paused_or_held_and_never_goes_back() {
    let mut page = Page::of(5);
    page.waits(30_000);
    let before = page.0.clone();
    page.does(ClockAction::Tick(before.cluster().now()));
    page.does(ClockAction::Tick(0));
    assert_eq!(page.0, before);

    page.does(ClockAction::PlayPause);
    let paused = page.0.clone();
    page.waits(1_000_000);
    assert_eq!(page.0, paused);

    page.does(ClockAction::PlayPause);
    page.does(ClockAction::ToggleHold);
    let held = page.0.clone();
    page.waits(1_000_000);
    assert_eq!(page.0, held);
}

#[test]
fn play_and_pause() {
    let mut page = Page::of(3);
    page.does(ClockAction::PlayPause);
    assert!(!page.0.is_playing());
    page.does(ClockAction::PlayPause);
    assert!(page.0.is_playing());
    assert_eq!(page.depth(), 0, "neither is a step");
}

/// The moment that is shared stands; the run is not over by that.
#[test]
fn a_run_goes_on_once_its_moment_has_been_shared() {
    let closings = [
        UiAction::TogglePanel(Panel::Share),
        UiAction::Close,
        UiAction::TogglePanel(Panel::Settings),
    ];
    for close in closings {
        let mut page = Page::of(5);
        page.waits(30_000);
        page.does(UiAction::TogglePanel(Panel::Share));
        let shared = page.cluster().clone();
        page.waits(50_000);
        assert_eq!((page.cluster(), page.0.is_playing()), (&shared, false));
        page.does(ClusterAction::Do(Command::Crash(s(1))));
        page.does(close);
        assert!(page.0.is_playing());
        page.waits(50_000);
        assert_eq!(page.cluster().now(), shared.now() + 50_000);
    }
}

#[test]
fn what_stood_before_it_was_shared_or_was_stopped_since_stands() {
    let share = UiAction::TogglePanel(Panel::Share);
    let mut page = Page::of(5);
    page.does(ClockAction::PlayPause);
    page.does(share.clone());
    page.does(share.clone());
    assert!(!page.0.is_playing(), "it stood before");
    page.does(ClockAction::PlayPause);
    page.does(share.clone());
    page.does(ClockAction::Step);
    page.does(share.clone());
    assert!(!page.0.is_playing(), "a step stops the clock");
    page.does(ClockAction::PlayPause);
    page.does(share.clone());
    page.does(ClockAction::PlayPause);
    assert!(page.0.is_playing(), "it can run beside the panel");
    page.does(ClockAction::PlayPause);
    page.does(share);
    assert!(!page.0.is_playing());
    page.does(ClockAction::PlayPause);
    page.does(UiAction::TogglePanel(Panel::Share));
    page.does(UiAction::TogglePanel(Panel::Props));
    page.does(UiAction::Close);
    assert!(!page.0.is_playing(), "who has printed comes back to what was left");
}

/// A frame carries out so many events; the next goes on from there.
#[test]
fn a_frame_has_a_limit() {
    let raft = Config {
        election_timeout_min_us: 1_000,
        election_timeout_max_us: 2_000,
        ..Config::default()
    };
    let mut page = Page::with(Settings { raft, ..Settings::default() });
    let until = page.cluster().now() + 200_000;
    let mut frames = 0;
    while page.cluster().now() < until {
        let before = page.depth();
        page.does(ClockAction::Tick(until));
        assert!(page.depth() - before <= 500, "{} events in one frame", page.depth() - before);
        frames += 1;
        assert!(frames < 100, "it gets on");
    }
    assert!(frames > 2, "that was too much for one frame");
    assert_eq!(page.cluster().now(), until);
}

#[test]
fn the_clock_stops_where_a_property_falls() {
    let mut page = Page::of(3);
    page.does(ClockAction::PlayPause);
    // S1 and S2 stand in the same term, and notes that nobody wrote elect both.
    for server in [1, 2] {
        page.does(ClusterAction::Do(Command::Timeout(s(server))));
    }
    let granted = Message::RequestVoteReply(RequestVoteReply { term: 1, granted: true });
    for server in [1, 2] {
        page.does(ClusterAction::Do(Command::Forge(s(3), s(server), granted.clone())));
    }
    page.does(ClockAction::PlayPause);
    let start = page.cluster().now();
    page.waits(500_000);
    assert!(!page.0.is_playing());
    let violation = page.cluster().violation().expect("two leaders in one term");
    assert_eq!(violation.property(), Property::ElectionSafety);
    assert!(page.cluster().now() <= start + 15_000, "it stopped there");
    let events = &page.0.latest().expect("something happened").events;
    assert_eq!(page.cluster().steps(), events[0].step, "nothing happened after it");

    let stopped = Notice::Refused(Refusal::Stopped(Property::ElectionSafety));
    for action in [
        Action::Clock(ClockAction::PlayPause),
        Action::Clock(ClockAction::Step),
        Action::Cluster(ClusterAction::Request(Some(s(1)))),
    ] {
        page.refuses(action, stopped.clone());
    }
    // Whoever lets go of the notes doesn't start the clock.
    page.does(ClockAction::ToggleHold);
    page.does(ClockAction::ToggleHold);
    assert!(!page.0.is_playing());
    // From before it, the run goes on.
    page.does(TravelAction::Back);
    assert_eq!(page.cluster().violation(), None);
    page.does(ClockAction::PlayPause);
    assert!(page.0.is_playing());
}

#[test]
fn a_property_that_falls_by_hand_stops_the_clock_at_once() {
    let mut page = Page::of(3);
    for server in [1, 2] {
        page.does(ClusterAction::Do(Command::Timeout(s(server))));
    }
    let granted = Message::RequestVoteReply(RequestVoteReply { term: 1, granted: true });
    for server in [1, 2] {
        page.does(ClusterAction::Do(Command::Forge(s(3), s(server), granted.clone())));
        let forged = *page.notes().last().expect("it lies on the table");
        page.does(ClusterAction::Deliver(forged));
    }
    assert!(page.cluster().violation().is_some() && !page.0.is_playing());
}

#[test]
fn the_end_of_time_is_told() {
    let mut page = Page::of(3);
    for server in 1..=3 {
        page.does(ClusterAction::Do(Command::Crash(s(server))));
    }
    page.does(ClockAction::Tick(MAX_TIME_US));
    assert!(page.0.is_playing());
    page.tries(ClockAction::Tick(MAX_TIME_US + 1));
    assert_eq!(page.0.notice, Some(Notice::Refused(Refusal::TimeTooLong)));
    assert!(!page.0.is_playing());
    assert_eq!(page.cluster().now(), MAX_TIME_US);
}

#[test]
fn the_clock_runs_where_nothing_can_happen() {
    let mut page = Page::of(3);
    for server in 1..=3 {
        page.does(ClusterAction::Do(Command::Crash(s(server))));
    }
    let now = page.cluster().now();
    page.waits(500_000);
    assert_eq!((page.cluster().now(), page.depth()), (now + 500_000, 3));
}

#[test]
fn a_notice_stays_while_the_clock_runs() {
    let mut page = Page::of(3);
    page.tries(ClusterAction::Do(Command::Heal));
    let notice = page.0.notice.clone();
    assert!(notice.is_some());
    page.waits(50_000);
    assert_eq!(page.0.notice, notice);
    page.does(ClockAction::Slower);
}

/// Asking for 1 : 30 gives exactly that speed, not the nearest preset one.
#[test]
fn time_is_as_slow_as_was_asked_for_and_goes_on_in_steps() {
    let page = Page::of(3);
    let at = |slowness| page.0.clone().at_slowness(slowness);
    assert_eq!(at(30).slowness(), 30);
    assert_eq!(at(30).after(ClockAction::Slower).slowness(), 50);
    assert_eq!(at(30).after(ClockAction::Faster).slowness(), 20);
    assert_eq!((at(0).slowness(), at(5_000).slowness()), (1, 1_000));
    assert_eq!(at(5_000).after(ClockAction::Slower).slowness(), 1_000);
    assert_eq!(at(1).after(ClockAction::Faster).slowness(), 1);
    assert_eq!((at(1).at_speed_end(), at(1_000).at_speed_end()), ((false, true), (true, false)));
}

/// A troublemaker's acts are recorded like any other: replaying the run needs no troublemaker.
#[test]
fn a_troublemaker_acts_while_the_clock_runs_and_mends_when_it_leaves() {
    let mut page = Page::of(5);
    page.does(ClockAction::Trouble(Some(100)));
    for _ in 0..50 {
        page.waits(50_000);
    }
    let run = page.0.history().branch().run();
    assert!(run.acts.len() > 10, "{:?}", run.acts);
    assert!(run.acts.iter().all(|act| !matches!(act.command, Command::Set(_))));
    page.does(ClockAction::Trouble(None));
    assert!(page.cluster().network().is_whole());
    assert!(page.cluster().nodes().iter().all(cluster::Node::is_up));
    let acts = page.0.history().branch().acts().len();
    page.waits(500_000);
    assert_eq!(page.0.history().branch().acts().len(), acts, "it has left");
}
