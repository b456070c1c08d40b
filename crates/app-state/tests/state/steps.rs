//! Tests of stepping forward and back by one event.

use app_state::{Action, ClockAction, ClusterAction, Notice, RECENT_STEPS, TravelAction};
use cluster::{Command, Next, Rejection};
use raft::ServerSet;
use test_support::s;

use super::page::TestApp;

#[test]
fn a_step_is_one_event_and_stops_the_clock() {
    let mut app = TestApp::new(5).without_skipping();
    for step in 1..=200 {
        let (at, next) = app.cluster().next().expect("an election timer is running");
        app.apply(ClockAction::Step);
        assert_eq!((app.cluster().steps(), app.step_count()), (step, step as usize));
        assert_eq!(app.cluster().now(), at);
        assert!(!app.0.is_playing());
        if let Next::Envelope(message) = next {
            assert_eq!(app.cluster().network().envelope(message), None);
        }
    }
}

/// A step while the clock is running executes the next event from the current time.
#[test]
fn a_step_continues_from_the_current_time() {
    let mut app = TestApp::new(5);
    app.advance_clock(60_000);
    let (at, _) = app.cluster().next().expect("an event is due");
    app.apply(ClockAction::Step);
    assert_eq!(app.cluster().now(), at);
}

#[test]
fn a_step_with_no_next_event_is_reported() {
    let mut app = TestApp::new(3);
    for server in 1..=3 {
        app.apply(ClusterAction::Execute(Command::Crash(s(server))));
    }
    app.assert_rejected(ClockAction::Step, Notice::Rejected(Rejection::NothingCanHappen));
}

#[test]
fn back_reverts_one_event_and_stops_the_clock() {
    let mut app = TestApp::new(5);
    app.advance_clock(200_000);
    let before = app.0.timeline().latest().expect("at least one step is recorded").before.clone();
    let step_count = app.step_count();
    assert!(app.0.is_playing());
    app.apply(TravelAction::Back);
    assert_eq!((app.cluster(), app.step_count()), (&*before, step_count - 1));
    assert!(!app.0.is_playing());
}

#[test]
fn ten_steps_forward_and_back_restore_the_state() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClusterAction::Execute(Command::Split(vec![ServerSet::first(2)])));
    let before = app.0.clone();
    for _ in 0..10 {
        app.apply(ClockAction::Step);
    }
    assert_ne!(app.cluster(), &**before.cluster());
    for _ in 0..10 {
        app.apply(TravelAction::Back);
    }
    assert_eq!((app.cluster(), app.0.position()), (&**before.cluster(), before.position()));
    assert_eq!(app.0.past(), before.past());
}

/// Going back also restores the random number generators, so the same events happen again.
#[test]
fn stepping_forward_after_back_repeats_the_same_events() {
    let mut app = TestApp::new(5);
    for _ in 0..30 {
        app.apply(ClockAction::Step);
    }
    let ahead = app.0.clone();
    for _ in 0..20 {
        app.apply(TravelAction::Back);
    }
    for _ in 0..20 {
        app.apply(ClockAction::Step);
    }
    assert_eq!(app.0, ahead);
}

#[test]
fn back_at_the_start_is_reported() {
    let mut app = TestApp::new(5);
    app.assert_rejected(TravelAction::Back, Notice::NothingBefore);
    app.apply(ClockAction::Step);
    app.apply(TravelAction::Back);
    app.assert_rejected(TravelAction::Back, Notice::NothingBefore);
}

#[test]
fn back_also_reverses_commands() {
    let (mut app, leader) = TestApp::with_leader(5);
    let message = |app: &TestApp| app.in_flight()[0];
    app.step_until(|app| !app.in_flight().is_empty());
    let interventions = [
        Action::Cluster(ClusterAction::CrashLeader),
        Action::Cluster(ClusterAction::Execute(Command::Restart(leader))),
        Action::Cluster(ClusterAction::Execute(Command::Pause(s(5)))),
        Action::Cluster(ClusterAction::Execute(Command::Split(vec![ServerSet::first(2)]))),
        Action::Cluster(ClusterAction::Execute(Command::Heal)),
        Action::Cluster(ClusterAction::Execute(Command::Drop(message(&app)))),
        Action::Cluster(ClusterAction::Execute(Command::SplitVote)),
        Action::Cluster(ClusterAction::Execute(Command::Timeout(s(4)))),
        Action::Cluster(ClusterAction::Request(Some(s(3)))),
    ];
    for action in interventions {
        let (before, step_count) = (app.cluster().clone(), app.step_count());
        app.apply(action.clone());
        assert_eq!(app.step_count(), step_count + 1, "{action:?} is one step");
        app.apply(TravelAction::Back);
        assert_eq!(app.cluster(), &before, "{action:?}");
        app.apply(action);
    }
}

#[test]
fn a_rejected_command_is_not_a_step() {
    let mut app = TestApp::new(5);
    app.assert_rejected(
        ClusterAction::Execute(Command::Heal),
        Notice::Rejected(Rejection::NothingToHeal),
    );
    app.assert_rejected(ClusterAction::CrashLeader, Notice::Rejected(Rejection::NoLeader));
    app.assert_rejected(ClusterAction::Request(None), Notice::Rejected(Rejection::NoLeader));
    assert!(app.0.is_playing(), "the clock keeps running");
}

#[test]
fn back_shows_the_recorded_mode_and_step_restores_the_current_one() {
    let mut app = TestApp::new(5).without_skipping();
    for _ in 0..8 {
        app.apply(ClockAction::Step);
    }
    app.apply(ClockAction::ToggleHold);
    let before = app.0.timeline().latest().expect("eight steps are recorded").before.clone();
    app.apply(TravelAction::Back);
    assert_eq!(app.cluster(), &*before);
    app.apply(ClockAction::Step);
    assert!(app.0.timeline().is_at_end() && app.0.timeline().is_holding());
}

/// Only recent steps are cached, so going further back has to replay the run.
#[test]
fn back_works_beyond_the_cached_steps() {
    let mut app = TestApp::new(3).without_skipping();
    let start = app.cluster().clone();
    let steps = 5 * RECENT_STEPS;
    for _ in 0..steps {
        app.apply(ClockAction::Step);
        assert!(app.0.past().len() <= RECENT_STEPS);
    }
    let end = app.cluster().clone();
    for _ in 0..steps {
        app.apply(TravelAction::Back);
    }
    assert_eq!(app.cluster().steps(), 0);
    assert_eq!(app.cluster().nodes(), start.nodes());
    app.assert_rejected(TravelAction::Back, Notice::NothingBefore);
    app.apply(TravelAction::Seek(steps as u64));
    assert_eq!(app.cluster(), &end);
}
