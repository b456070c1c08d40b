//! Tests of which message is *marked* as the one that Step delivers next, and of overriding that
//! choice by selecting another message.

use app_state::{Action, ClockAction, ClusterAction, Preset, TravelAction, UiAction};
use cluster::{Command, EnvelopeId, Settings};
use test_support::s;

use super::page::Page;

/// Takes a step and checks that only the marked message leaves the network. Returns that message.
#[track_caller]
fn step(page: &mut Page) -> Option<EnvelopeId> {
    let (marked, mut gone) = (page.0.next_message(), page.in_flight());
    page.apply(ClockAction::Step);
    let left = page.in_flight();
    gone.retain(|message| !left.contains(message));
    assert_eq!(gone, Vec::from_iter(marked));
    marked
}

/// Steps through an election, a request and a partition. Returns the marked message of each step.
fn eventful_run(page: &mut Page) -> Vec<Option<EnvelopeId>> {
    let mut marked = Vec::new();
    for action in [ClusterAction::Request(None), ClusterAction::SplitPreset(Preset::Halves)] {
        marked.extend((0..30).map(|_| step(page)));
        page.try_apply(action);
    }
    marked.extend((0..30).map(|_| step(page)));
    marked
}

fn paused(seed: u64, action: ClockAction) -> Page {
    let mut page = Page::with_settings(Settings { seed, loss_percent: 5, ..Settings::default() });
    page.apply(action);
    page
}

#[test]
fn step_delivers_the_marked_message_while_paused_or_holding() {
    for seed in 1..=6 {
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
        let mut page = paused(seed, action.clone());
        step(&mut page);
        let out_of_order = page.in_flight()[2];
        page.apply(ClusterAction::Deliver(out_of_order));
        let mut recorded = vec![out_of_order];
        recorded.extend(eventful_run(&mut page).into_iter().flatten());
        let end = page.moment_count();
        page.apply(TravelAction::Seek(0));
        let replayed: Vec<_> = (0..end).filter_map(|_| step(&mut page)).collect();
        assert_eq!(replayed, recorded);
    }
}

#[test]
fn in_a_script_the_marked_message_is_the_one_on_the_next_line() {
    let mut page = Page::new(5);
    let script = "cluster 3\nhold\ntimeout S1\ndeliver S1->S3\ndeliver S3->S1\n";
    page.apply(Action::play_script(script));
    let expected = [None, Some(EnvelopeId(2)), Some(EnvelopeId(3))];
    assert_eq!(expected.map(|_| step(&mut page)), expected);
}

#[test]
fn a_selected_message_is_delivered_first() {
    for action in [ClockAction::PlayPause, ClockAction::ToggleHold] {
        let mut page = Page::new(5);
        page.apply(action);
        step(&mut page);
        let other = page.in_flight().into_iter().find(|it| Some(*it) != page.0.next_message());
        page.apply(UiAction::SelectMessage(other));
        assert_eq!(step(&mut page), other);
        assert_eq!(page.0.ui().selected_message(), None);
        assert!(step(&mut page).is_some());
    }
}

#[test]
fn a_selection_in_the_past_starts_a_branch() {
    let mut page = Page::held_election();
    let (in_flight, branch) = (page.in_flight(), page.0.history().branch().id());
    step(&mut page);
    page.apply(TravelAction::Back);
    page.apply(UiAction::SelectMessage(Some(in_flight[3])));
    assert_eq!(step(&mut page), Some(in_flight[3]));
    assert_ne!(page.0.history().branch().id(), branch);
}

#[test]
fn a_selected_message_that_must_wait_is_not_next() {
    let mut page = Page::held_election();
    let first = page.cluster().network().envelopes()[0].clone();
    page.apply(ClusterAction::Execute(Command::Pause(first.to)));
    page.apply(UiAction::SelectMessage(Some(first.id)));
    let second = page.in_flight()[1];
    assert_eq!(step(&mut page), Some(second));
}

#[test]
fn an_animated_step_delivers_the_marked_message() {
    let mut page = Page::held_election();
    page.apply(ClockAction::Animate(true));
    let last = page.in_flight().pop();
    page.apply(UiAction::SelectMessage(last));
    page.apply(ClockAction::Step);
    let animation = page.0.playback().animation().expect("the step is animated").clone();
    assert_eq!((animation.message, page.0.next_message()), (last, last));
    page.apply(ClockAction::FinishStep(animation.number));
    assert!(page.in_flight().iter().all(|message| Some(*message) != last));
}

#[test]
fn nothing_is_marked_while_the_clock_runs() {
    let mut page = Page::new(3);
    page.apply(ClusterAction::Execute(Command::Timeout(s(1))));
    page.apply(UiAction::CycleMessage(true));
    assert_eq!(page.0.next_message(), None);
}

#[test]
fn cycling_starts_from_the_marked_message_and_wraps_around() {
    for (is_forward, order) in [(true, [1, 2, 3, 0]), (false, [3, 2, 1, 0])] {
        let mut page = Page::held_election();
        let in_flight = page.in_flight();
        for expected in order.map(|nth| Some(in_flight[nth])) {
            page.apply(UiAction::CycleMessage(is_forward));
            assert_eq!(
                (page.0.ui().selected_message(), page.0.next_message()),
                (expected, expected)
            );
        }
    }
}

#[test]
fn cycling_without_a_marked_message_starts_at_either_end() {
    for (is_forward, nth) in [(true, 0), (false, 3)] {
        let mut page = Page::new(5);
        page.apply(UiAction::CycleMessage(is_forward));
        assert_eq!(page.0.ui().selected_message(), None, "nothing is in flight");
        page.apply(ClusterAction::Execute(Command::Timeout(s(1))));
        page.apply(UiAction::CycleMessage(is_forward));
        assert_eq!(page.0.ui().selected_message(), Some(page.in_flight()[nth]));
    }
}
