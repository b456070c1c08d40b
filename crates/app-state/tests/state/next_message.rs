//! Tests of which message is *marked* as the one that Step delivers next, and of overriding that
//! choice by selecting another message.

use app_state::{Action, ClockAction, ClusterAction, Preset, TravelAction, UiAction};
use cluster::{Command, EnvelopeId, Settings};
use test_support::cases::seeds;
use test_support::s;

use super::page::TestApp;

/// Takes a step and checks that only the marked message leaves the network. Returns that message.
#[track_caller]
fn step(app: &mut TestApp) -> Option<EnvelopeId> {
    let (marked, mut gone) = (app.0.next_message(), app.in_flight());
    app.apply(ClockAction::Step);
    let left = app.in_flight();
    gone.retain(|message| !left.contains(message));
    assert_eq!(gone, Vec::from_iter(marked));
    marked
}

/// Steps through an election, a request and a partition. Returns the marked message of each step.
fn eventful_run(app: &mut TestApp) -> Vec<Option<EnvelopeId>> {
    let mut marked = Vec::new();
    for action in [ClusterAction::Request(None), ClusterAction::SplitPreset(Preset::Halves)] {
        marked.extend((0..30).map(|_| step(app)));
        app.try_apply(action);
    }
    marked.extend((0..30).map(|_| step(app)));
    marked
}

fn paused(seed: u64, action: ClockAction) -> TestApp {
    let mut app = TestApp::with_settings(Settings { seed, loss_percent: 5, ..Settings::default() })
        .without_skipping();
    app.apply(action);
    app
}

#[test]
fn step_delivers_the_marked_message_while_paused_or_holding() {
    for seed in seeds(1..=6) {
        for action in [ClockAction::PlayPause, ClockAction::ToggleHold] {
            let marked = eventful_run(&mut paused(seed, action));
            assert!(marked.iter().flatten().count() > 40 && marked.contains(&None), "{marked:?}");
        }
    }
}

#[test]
fn in_the_past_the_marked_message_is_the_recorded_one() {
    for (seed, action) in
        (1..=6).zip([ClockAction::PlayPause, ClockAction::ToggleHold].iter().cycle())
    {
        let mut app = paused(seed, action.clone());
        step(&mut app);
        let out_of_order = app.in_flight()[2];
        app.apply(ClusterAction::Deliver(out_of_order));
        let mut recorded = vec![out_of_order];
        recorded.extend(eventful_run(&mut app).into_iter().flatten());
        let end = app.step_count();
        app.apply(TravelAction::Seek(0));
        let replayed: Vec<_> = (0..end).filter_map(|_| step(&mut app)).collect();
        assert_eq!(replayed, recorded);
    }
}

#[test]
fn in_a_script_the_marked_message_is_the_one_on_the_next_line() {
    let mut app = TestApp::new(5);
    let script = "cluster 3\nhold\ntimeout S1\ndeliver S1->S3\ndeliver S3->S1\n";
    app.apply(Action::play_script(script));
    let expected = [None, Some(EnvelopeId(2)), Some(EnvelopeId(3))];
    assert_eq!(expected.map(|_| step(&mut app)), expected);
}

#[test]
fn a_selected_message_is_delivered_first() {
    for action in [ClockAction::PlayPause, ClockAction::ToggleHold] {
        let mut app = TestApp::new(5);
        app.apply(action);
        step(&mut app);
        let other = app.in_flight().into_iter().find(|it| Some(*it) != app.0.next_message());
        app.apply(UiAction::SelectMessage(other));
        assert_eq!(step(&mut app), other);
        assert_eq!(app.0.ui().selected_message(), None);
        assert!(step(&mut app).is_some());
    }
}

#[test]
fn a_selection_in_the_past_starts_a_branch() {
    let mut app = TestApp::held_election();
    let (in_flight, branch) = (app.in_flight(), app.0.history().branch().id());
    step(&mut app);
    app.apply(TravelAction::Back);
    app.apply(UiAction::SelectMessage(Some(in_flight[3])));
    assert_eq!(step(&mut app), Some(in_flight[3]));
    assert_ne!(app.0.history().branch().id(), branch);
}

#[test]
fn a_selected_message_that_must_wait_is_not_next() {
    let mut app = TestApp::held_election();
    let first = app.cluster().network().envelopes()[0].clone();
    app.apply(ClusterAction::Execute(Command::Pause(first.to)));
    app.apply(UiAction::SelectMessage(Some(first.id)));
    let second = app.in_flight()[1];
    assert_eq!(step(&mut app), Some(second));
}

#[test]
fn an_animated_step_delivers_the_marked_message() {
    let mut app = TestApp::held_election();
    app.apply(ClockAction::Animate(true));
    let last = app.in_flight().pop();
    app.apply(UiAction::SelectMessage(last));
    app.apply(ClockAction::Step);
    let animation = app.0.playback().animation().expect("the step is animated").clone();
    assert_eq!((animation.message, app.0.next_message()), (last, last));
    app.apply(ClockAction::FinishStep(animation.number));
    assert!(app.in_flight().iter().all(|message| Some(*message) != last));
}

#[test]
fn nothing_is_marked_while_the_clock_runs() {
    let mut app = TestApp::new(3);
    app.apply(ClusterAction::Execute(Command::Timeout(s(1))));
    app.apply(UiAction::CycleMessage(true));
    assert_eq!(app.0.next_message(), None);
}

#[test]
fn cycling_starts_from_the_marked_message_and_wraps_around() {
    for (is_forward, order) in [(true, [1, 2, 3, 0]), (false, [3, 2, 1, 0])] {
        let mut app = TestApp::held_election();
        let in_flight = app.in_flight();
        for expected in order.map(|nth| Some(in_flight[nth])) {
            app.apply(UiAction::CycleMessage(is_forward));
            assert_eq!((app.0.ui().selected_message(), app.0.next_message()), (expected, expected));
        }
    }
}

#[test]
fn cycling_without_a_marked_message_starts_at_either_end() {
    for (is_forward, nth) in [(true, 0), (false, 3)] {
        let mut app = TestApp::new(5);
        app.apply(UiAction::CycleMessage(is_forward));
        assert_eq!(app.0.ui().selected_message(), None, "nothing is in flight");
        app.apply(ClusterAction::Execute(Command::Timeout(s(1))));
        app.apply(UiAction::CycleMessage(is_forward));
        assert_eq!(app.0.ui().selected_message(), Some(app.0.in_flight()[nth].id));
    }
}
