//! Tests of hold mode, in which messages wait until the user delivers or releases them.

use app_state::{Action, ClockAction, ClusterAction, Notice, TravelAction};
use cluster::{Command, Next, Rejection};
use test_support::s;

use super::page::TestApp;

#[test]
fn holding_stops_the_clock_and_releasing_restarts_it() {
    let mut app = TestApp::new(5);
    app.apply(ClockAction::ToggleHold);
    assert!(app.0.timeline().is_holding() && !app.0.is_playing());
    app.apply(ClockAction::ToggleHold);
    assert!(!app.0.timeline().is_holding() && app.0.is_playing());
    assert_eq!(app.step_count(), 0, "neither action is recorded as a step");
}

#[test]
fn releasing_leaves_a_paused_clock_paused() {
    let mut app = TestApp::new(5);
    app.apply(ClockAction::PlayPause);
    app.apply(ClockAction::ToggleHold);
    app.apply(ClockAction::ToggleHold);
    assert!(!app.0.timeline().is_holding() && !app.0.is_playing());
}

/// A user who stepped manually while messages were held presumably wants to keep stepping.
#[test]
fn releasing_after_a_step_leaves_the_clock_paused() {
    for action in [Action::Clock(ClockAction::Step), Action::Travel(TravelAction::Back)] {
        let mut app = TestApp::new(5);
        app.advance_clock(20_000);
        app.apply(ClockAction::ToggleHold);
        app.apply(ClusterAction::Execute(Command::Crash(s(1))));
        app.apply(action);
        app.apply(ClockAction::ToggleHold);
        assert!(!app.0.timeline().is_holding() && !app.0.is_playing());
    }
}

#[test]
fn back_and_step_keep_the_mode_that_play_or_a_repeated_command_arrived_in() {
    let crash = Action::Cluster(ClusterAction::Execute(Command::Crash(s(1))));
    for last in [crash.clone(), Action::Clock(ClockAction::Step)] {
        let mut app = TestApp::new(5);
        app.apply(last.clone());
        let (position, now) = (app.0.position(), app.cluster().now());
        app.apply(ClockAction::ToggleHold);
        app.apply(TravelAction::Back);
        if last == crash {
            app.apply(last);
        } else {
            app.apply(ClockAction::PlayPause);
            app.apply(ClockAction::Tick(now + 1));
        }
        assert_eq!((app.0.position(), app.0.timeline().is_holding()), (position, false));
        app.apply(TravelAction::Back);
        app.apply(ClockAction::Step);
        assert_eq!((app.0.position(), app.0.timeline().is_holding()), (position, false));
    }
}

#[test]
fn play_releases_the_messages() {
    let mut app = TestApp::new(5);
    app.apply(ClockAction::PlayPause);
    app.apply(ClockAction::ToggleHold);
    app.apply(ClockAction::PlayPause);
    assert!(!app.0.timeline().is_holding() && app.0.is_playing());
}

#[test]
fn a_step_in_hold_delivers_the_oldest_message_without_advancing_time() {
    let mut app = TestApp::held_election();
    let now = app.cluster().now();
    let in_flight = app.in_flight();
    assert_eq!(in_flight.len(), 4, "the candidate sends a request to every peer");
    for message in in_flight {
        assert_eq!(app.cluster().next(), Some((now, Next::Envelope(message))));
        app.apply(ClockAction::Step);
        assert_eq!(app.cluster().network().envelope(message), None);
    }
    assert_eq!(app.cluster().now(), now);
}

#[test]
fn any_message_can_be_delivered_dropped_or_duplicated() {
    let mut app = TestApp::held_election();
    let in_flight = app.in_flight();
    app.apply(ClusterAction::Deliver(in_flight[2]));
    app.apply(ClusterAction::Execute(Command::Drop(in_flight[0])));
    app.apply(ClusterAction::Execute(Command::Duplicate(in_flight[3])));
    let left = app.in_flight();
    assert_eq!(&left[..2], &[in_flight[1], in_flight[3]]);
    assert_eq!(left.len(), 4, "a reply and a duplicate were added");
    app.assert_rejected(
        ClusterAction::Deliver(in_flight[0]),
        Notice::Rejected(Rejection::NoSuchEnvelope(in_flight[0])),
    );
}

#[test]
fn a_message_to_a_paused_server_cannot_be_delivered() {
    let mut app = TestApp::held_election();
    let message = app.cluster().network().envelopes()[0].clone();
    app.apply(ClusterAction::Execute(Command::Pause(message.to)));
    app.assert_rejected(
        ClusterAction::Deliver(message.id),
        Notice::Rejected(Rejection::ReceiverPaused(message.id, message.to)),
    );
}

#[test]
fn timeouts_can_be_triggered_manually() {
    let mut app = TestApp::new(5);
    app.apply(ClockAction::ToggleHold);
    let now = app.cluster().now();
    app.apply(ClusterAction::Execute(Command::Timeout(s(3))));
    app.apply(ClusterAction::Execute(Command::Timeout(s(5))));
    assert_eq!((app.cluster().now(), app.in_flight().len()), (now, 8));
}
