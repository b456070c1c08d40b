//! Tests of simulation steps that are animated before they are executed.

use app_state::{
    Action, ClockAction, ClusterAction, PendingStep, RunAction, StepAnimation, TravelAction,
    UiAction,
};
use cluster::{Command, Next};

use super::page::Page;

fn animation(page: &Page) -> &StepAnimation {
    page.0.playback().animation().expect("a step is being animated")
}

#[test]
fn a_step_is_executed_when_its_animation_ends() {
    let mut page = Page::animated(5);
    let (at, _) = page.cluster().next().expect("an election timer is running");
    let before = page.cluster().clone();
    page.apply(ClockAction::Step);
    assert_eq!((page.cluster(), page.moment_count()), (&before, 0));
    assert_eq!((animation(&page).until, animation(&page).message), (at, None));
    page.apply(ClockAction::FinishStep(animation(&page).number));
    assert_eq!(
        (page.0.playback().animation(), page.moment_count(), page.cluster().now()),
        (None, 1, at)
    );
}

#[test]
fn a_held_delivery_is_animated() {
    let mut page = Page::held_election();
    page.apply(ClockAction::Animate(true));
    let (now, in_flight) = (page.cluster().now(), page.in_flight());
    page.apply(ClockAction::Step);
    let StepAnimation { step, until, message, .. } = animation(&page);
    assert_eq!(
        (step, *until, *message),
        (&PendingStep::Command(Command::Step), now, Some(in_flight[0]))
    );
    page.apply(ClusterAction::Deliver(in_flight[3]));
    assert_eq!(
        page.cluster().network().envelope(in_flight[0]),
        None,
        "the earlier step was executed"
    );
    let StepAnimation { step, message, .. } = animation(&page);
    let deliver = PendingStep::Command(Command::Deliver(in_flight[3]));
    assert_eq!((step, *message), (&deliver, Some(in_flight[3])));
}

/// A message can be delivered early while the clock is running. The clock pauses for the animation.
#[test]
fn the_clock_pauses_during_a_manual_delivery() {
    let mut page = Page::animated(5);
    while page.in_flight().is_empty() {
        page.advance_clock(1_000);
    }
    let last = *page.in_flight().last().expect("a candidate sent requests");
    page.apply(ClusterAction::Deliver(last));
    let animating = page.0.clone();
    page.advance_clock(500_000);
    assert_eq!(page.0, animating);
    page.apply(ClockAction::FinishStep(animation(&page).number));
    assert_eq!(page.cluster().network().envelope(last), None);
    assert!(page.0.is_playing(), "the clock resumes");
}

#[test]
fn a_second_step_finishes_the_animation_first() {
    let mut page = Page::animated(5);
    for steps in 0..20 {
        assert_eq!(page.moment_count(), steps);
        page.apply(ClockAction::Step);
        page.apply(ClockAction::Step);
        assert_eq!(page.moment_count(), steps + 1);
        page.apply(ClockAction::FinishStep(animation(&page).number));
        page.apply(TravelAction::Back);
    }
}

#[test]
fn back_only_cancels_the_animation() {
    let mut page = Page::animated(5);
    page.apply(ClockAction::Step);
    page.apply(ClockAction::FinishStep(animation(&page).number));
    let before = page.cluster().clone();
    page.apply(ClockAction::Step);
    page.apply(TravelAction::Back);
    assert_eq!(
        (page.0.playback().animation(), page.cluster(), page.moment_count()),
        (None, &before, 1)
    );
    page.apply(TravelAction::Back);
    assert_eq!(page.moment_count(), 0);
}

#[test]
fn back_can_cancel_the_very_first_animation() {
    let mut page = Page::animated(5);
    page.apply(ClockAction::Step);
    page.apply(TravelAction::Back);
    assert_eq!(page.0.playback().animation(), None);
}

#[test]
fn the_end_of_a_stale_animation_is_ignored() {
    let mut page = Page::animated(5);
    page.apply(ClockAction::Step);
    let first = animation(&page).number;
    page.apply(ClockAction::Step);
    let animating = page.0.clone();
    for number in [0, first, first + 2, u64::MAX] {
        page.apply(ClockAction::FinishStep(number));
        assert_eq!(page.0, animating);
    }
    // A stale number is also ignored after a new cluster has started.
    let number = animation(&page).number;
    page.apply(RunAction::NewCluster(*page.cluster().settings()));
    page.apply(ClockAction::Step);
    assert!(animation(&page).number > number);
    page.apply(ClockAction::FinishStep(number));
    assert_eq!(page.moment_count(), 0);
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
        let (mut page, _) = Page::with_leader(5);
        page.apply(ClockAction::Animate(true));
        page.apply(ClockAction::Step);
        let (number, until) = (animation(&page).number, animation(&page).until);
        let moment_count = page.moment_count();
        page.apply(action.clone());
        assert_eq!(page.0.playback().animation(), None, "{action:?}");
        assert!(page.moment_count() > moment_count, "{action:?}");
        assert_eq!(page.cluster().now(), until, "{action:?}");
        page.apply(ClockAction::FinishStep(number));
    }
}

#[test]
fn a_step_with_nothing_to_animate_is_executed_at_once() {
    let mut page = Page::held_election();
    // The message is delivered at once, because animations are off.
    page.apply(ClockAction::Step);
    assert_eq!(page.0.playback().animation(), None);

    let mut page = Page::animated(5);
    let (at, next) = page.cluster().next().expect("an election timer is running");
    assert!(matches!(next, Next::Timer(..)));
    page.apply(ClockAction::Tick(at - 1));
    page.apply(ClockAction::PlayPause);
    page.apply(ClusterAction::Execute(Command::Run(at - 1)));
    page.apply(ClockAction::Step);
    assert_eq!(animation(&page).until, at);
}

#[test]
fn interface_actions_leave_the_animation_running() {
    let mut page = Page::animated(5);
    page.apply(ClockAction::Step);
    let animating = animation(&page).clone();
    for action in [
        Action::Clock(ClockAction::Slower),
        Action::Clock(ClockAction::Faster),
        Action::Ui(UiAction::Close),
        Action::Ui(UiAction::SetRequestValue("x".to_owned())),
    ] {
        page.apply(action);
        assert_eq!(animation(&page), &animating);
    }
}
