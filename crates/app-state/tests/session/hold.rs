//! Holding the notes, and letting them go.

use app_state::{Action, ClockAction, ClusterAction, Notice, TravelAction};
use cluster::{Command, Next, Refusal};
use test_support::s;

use super::page::Page;

#[test]
fn holding_stops_the_clock_and_letting_go_starts_it_again() {
    let mut page = Page::of(5);
    page.does(ClockAction::ToggleHold);
    assert!(page.0.is_holding() && !page.0.is_playing());
    page.does(ClockAction::ToggleHold);
    assert!(!page.0.is_holding() && page.0.is_playing());
    assert_eq!(page.depth(), 0, "neither is a step");
}

#[test]
fn letting_go_leaves_a_clock_that_stood_standing() {
    let mut page = Page::of(5);
    page.does(ClockAction::PlayPause);
    page.does(ClockAction::ToggleHold);
    page.does(ClockAction::ToggleHold);
    assert!(!page.0.is_holding() && !page.0.is_playing());
}

/// A reader who stepped during the hold goes on stepping after it.
#[test]
fn letting_go_after_steps_leaves_the_clock_standing() {
    for action in [Action::Clock(ClockAction::Step), Action::Travel(TravelAction::Back)] {
        let mut page = Page::of(5);
        page.waits(20_000);
        page.does(ClockAction::ToggleHold);
        page.does(action);
        page.does(ClockAction::ToggleHold);
        assert!(!page.0.is_holding() && !page.0.is_playing());
    }
}

#[test]
fn play_lets_the_notes_go_and_runs() {
    let mut page = Page::of(5);
    page.does(ClockAction::PlayPause);
    page.does(ClockAction::ToggleHold);
    page.does(ClockAction::PlayPause);
    assert!(!page.0.is_holding() && page.0.is_playing());
}

#[test]
fn a_step_in_hold_hands_over_the_oldest_note_and_the_clock_stands() {
    let mut page = Page::held_election();
    let now = page.cluster().now();
    let notes = page.notes();
    assert_eq!(notes.len(), 4, "the candidate asks all others");
    for note in notes {
        assert_eq!(page.cluster().next(), Some((now, Next::Envelope(note))));
        page.does(ClockAction::Step);
        assert_eq!(page.cluster().network().envelope(note), None);
    }
    assert_eq!(page.cluster().now(), now);
}

#[test]
fn any_note_can_be_handed_over_dropped_or_copied() {
    let mut page = Page::held_election();
    let notes = page.notes();
    page.does(ClusterAction::Deliver(notes[2]));
    page.does(ClusterAction::Do(Command::Drop(notes[0])));
    page.does(ClusterAction::Do(Command::Duplicate(notes[3])));
    let left = page.notes();
    assert_eq!(&left[..2], &[notes[1], notes[3]]);
    assert_eq!(left.len(), 4, "an answer and a copy");
    page.refuses(
        ClusterAction::Deliver(notes[0]),
        Notice::Refused(Refusal::NoSuchEnvelope(notes[0])),
    );
}

#[test]
fn a_note_to_a_paused_server_waits_and_says_so() {
    let mut page = Page::held_election();
    let note = page.cluster().network().envelopes()[0].clone();
    page.does(ClusterAction::Do(Command::Pause(note.to)));
    page.refuses(
        ClusterAction::Deliver(note.id),
        Notice::Refused(Refusal::ReceiverPaused(note.id, note.to)),
    );
}

#[test]
fn timers_run_out_by_hand() {
    let mut page = Page::of(5);
    page.does(ClockAction::ToggleHold);
    let now = page.cluster().now();
    page.does(ClusterAction::Do(Command::Timeout(s(3))));
    page.does(ClusterAction::Do(Command::Timeout(s(5))));
    assert_eq!((page.cluster().now(), page.notes().len()), (now, 8));
}
