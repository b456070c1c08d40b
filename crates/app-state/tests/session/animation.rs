//! A step that is shown as motion before it is taken.

use app_state::{
    Action, ClockAction, ClusterAction, PendingStep, RunAction, StepAnimation, TravelAction,
    UiAction,
};
use cluster::{Command, Next};

use super::page::Page;

fn animation(page: &Page) -> &StepAnimation {
    page.0.animation().expect("a step is shown")
}

#[test]
fn a_step_is_shown_first_and_taken_at_its_end() {
    let mut page = Page::animated(5);
    let (at, _) = page.cluster().next().expect("timers run");
    let before = page.cluster().clone();
    page.does(ClockAction::Step);
    assert_eq!((page.cluster(), page.depth()), (&before, 0));
    assert_eq!((animation(&page).until, animation(&page).note), (at, None));
    page.does(ClockAction::FinishStep(animation(&page).number));
    assert_eq!((page.0.animation(), page.depth(), page.cluster().now()), (None, 1, at));
}

#[test]
fn in_hold_the_note_that_is_handed_over_is_shown() {
    let mut page = Page::held_election();
    page.does(ClockAction::Animate(true));
    let (now, notes) = (page.cluster().now(), page.notes());
    page.does(ClockAction::Step);
    let StepAnimation { step, until, note, .. } = animation(&page);
    assert_eq!((step, *until, *note), (&PendingStep::Command(Command::Step), now, Some(notes[0])));
    page.does(ClusterAction::Deliver(notes[3]));
    assert_eq!(page.cluster().network().envelope(notes[0]), None, "the step before is taken");
    let StepAnimation { step, note, .. } = animation(&page);
    let deliver = PendingStep::Command(Command::Deliver(notes[3]));
    assert_eq!((step, *note), (&deliver, Some(notes[3])));
}

/// In flow too a note can be handed over before its time; the clock stands meanwhile.
#[test]
fn in_flow_the_clock_stands_while_a_note_is_handed_over() {
    let mut page = Page::animated(5);
    while page.notes().is_empty() {
        page.waits(1_000);
    }
    let last = *page.notes().last().expect("a candidate asks");
    page.does(ClusterAction::Deliver(last));
    let shown = page.0.clone();
    page.waits(500_000);
    assert_eq!(page.0, shown);
    page.does(ClockAction::FinishStep(animation(&page).number));
    assert_eq!(page.cluster().network().envelope(last), None);
    assert!(page.0.is_playing(), "and then it runs on");
}

#[test]
fn a_second_step_takes_the_one_that_is_shown_first() {
    let mut page = Page::animated(5);
    for steps in 0..20 {
        assert_eq!(page.depth(), steps);
        page.does(ClockAction::Step);
        page.does(ClockAction::Step);
        assert_eq!(page.depth(), steps + 1);
        page.does(ClockAction::FinishStep(animation(&page).number));
        page.does(TravelAction::Back);
    }
}

#[test]
fn back_only_takes_the_shown_step_away() {
    let mut page = Page::animated(5);
    page.does(ClockAction::Step);
    page.does(ClockAction::FinishStep(animation(&page).number));
    let before = page.cluster().clone();
    page.does(ClockAction::Step);
    page.does(TravelAction::Back);
    assert_eq!((page.0.animation(), page.cluster(), page.depth()), (None, &before, 1));
    page.does(TravelAction::Back);
    assert_eq!(page.depth(), 0);
}

#[test]
fn back_is_not_refused_while_the_very_first_step_is_shown() {
    let mut page = Page::animated(5);
    page.does(ClockAction::Step);
    page.does(TravelAction::Back);
    assert_eq!(page.0.animation(), None);
}

#[test]
fn the_end_of_another_animation_does_nothing() {
    let mut page = Page::animated(5);
    page.does(ClockAction::Step);
    let first = animation(&page).number;
    page.does(ClockAction::Step);
    let shown = page.0.clone();
    for number in [0, first, first + 2, u64::MAX] {
        page.does(ClockAction::FinishStep(number));
        assert_eq!(page.0, shown);
    }
    // Nor does it in another cluster.
    let number = animation(&page).number;
    page.does(RunAction::NewCluster(*page.cluster().settings()));
    page.does(ClockAction::Step);
    assert!(animation(&page).number > number);
    page.does(ClockAction::FinishStep(number));
    assert_eq!(page.depth(), 0);
}

#[test]
fn whatever_a_person_does_takes_the_shown_step_first() {
    let actions = [
        Action::Clock(ClockAction::PlayPause),
        Action::Clock(ClockAction::ToggleHold),
        Action::Cluster(ClusterAction::Do(Command::SplitVote)),
        Action::Cluster(ClusterAction::CrashLeader),
        Action::Cluster(ClusterAction::Request(None)),
    ];
    for action in actions {
        let (mut page, _) = Page::with_leader(5);
        page.does(ClockAction::Animate(true));
        page.does(ClockAction::Step);
        let (number, until) = (animation(&page).number, animation(&page).until);
        let depth = page.depth();
        page.does(action.clone());
        assert_eq!(page.0.animation(), None, "{action:?}");
        assert!(page.depth() > depth, "{action:?}");
        assert_eq!(page.cluster().now(), until, "{action:?}");
        page.does(ClockAction::FinishStep(number));
    }
}

#[test]
fn what_needs_no_motion_is_taken_at_once() {
    let mut page = Page::held_election();
    // The note is handed over, but nothing moves where nobody wants to see it.
    page.does(ClockAction::Step);
    assert_eq!(page.0.animation(), None);

    let mut page = Page::animated(5);
    let (at, next) = page.cluster().next().expect("timers run");
    assert!(matches!(next, Next::Timer(..)));
    page.does(ClockAction::Tick(at - 1));
    page.does(ClockAction::PlayPause);
    page.does(ClusterAction::Do(Command::Run(at - 1)));
    page.does(ClockAction::Step);
    assert_eq!(animation(&page).until, at);
}

#[test]
fn choices_leave_the_shown_step_alone() {
    let mut page = Page::animated(5);
    page.does(ClockAction::Step);
    let shown = animation(&page).clone();
    for action in [
        Action::Clock(ClockAction::Slower),
        Action::Clock(ClockAction::Faster),
        Action::Ui(UiAction::Close),
        Action::Ui(UiAction::Type("x".to_owned())),
    ] {
        page.does(action);
        assert_eq!(animation(&page), &shown);
    }
}
