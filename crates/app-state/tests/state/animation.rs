//! Tests of simulation steps that are animated before they are executed.

use app_state::{
    Action, ClockAction, ClusterAction, PendingStep, RunAction, StepAnimation, TravelAction,
    UiAction,
};
use cluster::{Command, Next};

use super::page::TestApp;

fn animation(app: &TestApp) -> &StepAnimation {
    app.0.playback().animation().expect("a step is being animated")
}

#[test]
fn a_step_is_executed_when_its_animation_ends() {
    let mut app = TestApp::animated(5);
    let (at, _) = app.cluster().next().expect("an election timer is running");
    let before = app.cluster().clone();
    app.apply(ClockAction::Step);
    assert_eq!((app.cluster(), app.step_count()), (&before, 0));
    assert_eq!((animation(&app).until, animation(&app).message), (at, None));
    app.apply(ClockAction::FinishStep(animation(&app).number));
    assert_eq!(
        (app.0.playback().animation(), app.step_count(), app.cluster().now()),
        (None, 1, at)
    );
}

#[test]
fn a_held_delivery_is_animated() {
    let mut app = TestApp::held_election();
    app.apply(ClockAction::Animate(true));
    let (now, in_flight) = (app.cluster().now(), app.in_flight());
    app.apply(ClockAction::Step);
    let StepAnimation { step, until, message, .. } = animation(&app);
    assert_eq!(
        (step, *until, *message),
        (&PendingStep::Command(Command::Step), now, Some(in_flight[0]))
    );
    app.apply(ClusterAction::Deliver(in_flight[3]));
    assert_eq!(
        app.cluster().network().envelope(in_flight[0]),
        None,
        "the earlier step was executed"
    );
    let StepAnimation { step, message, .. } = animation(&app);
    let deliver = PendingStep::Command(Command::Deliver(in_flight[3]));
    assert_eq!((step, *message), (&deliver, Some(in_flight[3])));
}

/// A message can be delivered early while the clock is running. The clock pauses for the animation.
#[test]
fn the_clock_pauses_during_a_manual_delivery() {
    let mut app = TestApp::animated(5);
    while app.in_flight().is_empty() {
        app.advance_clock(1_000);
    }
    let last = *app.in_flight().last().expect("a candidate sent requests");
    app.apply(ClusterAction::Deliver(last));
    let animating = app.0.clone();
    app.advance_clock(500_000);
    assert_eq!(app.0, animating);
    app.apply(ClockAction::FinishStep(animation(&app).number));
    assert_eq!(app.cluster().network().envelope(last), None);
    assert!(app.0.is_playing(), "the clock resumes");
}

#[test]
fn a_second_step_finishes_the_animation_first() {
    let mut app = TestApp::animated(5).without_skipping();
    for steps in 0..20 {
        assert_eq!(app.step_count(), steps);
        app.apply(ClockAction::Step);
        app.apply(ClockAction::Step);
        assert_eq!(app.step_count(), steps + 1);
        app.apply(ClockAction::FinishStep(animation(&app).number));
        app.apply(TravelAction::Back);
    }
}

#[test]
fn back_only_cancels_the_animation() {
    let mut app = TestApp::animated(5);
    app.apply(ClockAction::Step);
    app.apply(ClockAction::FinishStep(animation(&app).number));
    let before = app.cluster().clone();
    app.apply(ClockAction::Step);
    app.apply(TravelAction::Back);
    assert_eq!((app.0.playback().animation(), app.cluster(), app.step_count()), (None, &before, 1));
    app.apply(TravelAction::Back);
    assert_eq!(app.step_count(), 0);
}

#[test]
fn back_can_cancel_the_very_first_animation() {
    let mut app = TestApp::animated(5);
    app.apply(ClockAction::Step);
    app.apply(TravelAction::Back);
    assert_eq!(app.0.playback().animation(), None);
}

#[test]
fn the_end_of_a_stale_animation_is_ignored() {
    let mut app = TestApp::animated(5);
    app.apply(ClockAction::Step);
    let first = animation(&app).number;
    app.apply(ClockAction::Step);
    let animating = app.0.clone();
    for number in [0, first, first + 2, u64::MAX] {
        app.apply(ClockAction::FinishStep(number));
        assert_eq!(app.0, animating);
    }
    // A stale number is also ignored after a new cluster has started.
    let number = animation(&app).number;
    app.apply(RunAction::NewCluster(*app.cluster().settings()));
    app.apply(ClockAction::Step);
    assert!(animation(&app).number > number);
    app.apply(ClockAction::FinishStep(number));
    assert_eq!(app.step_count(), 0);
}

#[test]
fn a_user_action_finishes_the_animation_first() {
    let actions = [
        Action::Clock(ClockAction::PlayPause),
        Action::Clock(ClockAction::ToggleHold),
        Action::Cluster(ClusterAction::Execute(Command::SplitVote)),
        Action::Cluster(ClusterAction::CrashLeader),
        Action::Cluster(ClusterAction::Request(None)),
    ];
    for action in actions {
        let (mut app, _) = TestApp::with_leader(5);
        app.apply(ClockAction::Animate(true));
        app.apply(ClockAction::Step);
        let (number, until) = (animation(&app).number, animation(&app).until);
        let step_count = app.step_count();
        app.apply(action.clone());
        assert_eq!(app.0.playback().animation(), None, "{action:?}");
        assert!(app.step_count() > step_count, "{action:?}");
        assert_eq!(app.cluster().now(), until, "{action:?}");
        app.apply(ClockAction::FinishStep(number));
    }
}

#[test]
fn a_step_with_nothing_to_animate_is_executed_at_once() {
    let mut app = TestApp::held_election();
    // The message is delivered at once, because animations are off.
    app.apply(ClockAction::Step);
    assert_eq!(app.0.playback().animation(), None);

    let mut app = TestApp::animated(5);
    let (at, next) = app.cluster().next().expect("an election timer is running");
    assert!(matches!(next, Next::Timer(..)));
    app.apply(ClockAction::Tick(at - 1));
    app.apply(ClockAction::PlayPause);
    app.apply(ClusterAction::Execute(Command::Run(at - 1)));
    app.apply(ClockAction::Step);
    assert_eq!(animation(&app).until, at);
}

#[test]
fn interface_actions_leave_the_animation_running() {
    let mut app = TestApp::animated(5);
    app.apply(ClockAction::Step);
    let animating = animation(&app).clone();
    for action in [
        Action::Clock(ClockAction::Slower),
        Action::Clock(ClockAction::Faster),
        Action::Ui(UiAction::Close),
        Action::Ui(UiAction::SetRequestValue("x".to_owned())),
    ] {
        app.apply(action);
        assert_eq!(animation(&app), &animating);
    }
}
