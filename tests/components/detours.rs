//! Tests a presenter's detour from a workshop to the walkthrough of a rule.

use app_state::sync::{Conductor, RunMirror};
use app_state::{Action, AppState, ClockAction, LessonAction, RunAction, UiAction};
use cluster::Command;
use raft::{BreakableRule, BrokenRules};
use raft_workshop::stage::paint::Painter;
use raft_workshop::stage::view::{StageOptions, stage};
use room::{Room, RoomEntry};
use test_support::lessons::{QUESTIONS, lesson_file};

use super::render::{fragment, page};
use super::states::{apply, fresh};
use super::walkthrough::{frames, script_without};

/// Returns the state of a participant who follows this presenter.
fn mirrored(presenter: &AppState) -> AppState {
    let mut room = Room::default();
    let step = Conductor::new(0).next(presenter, &room, &[], presenter.cluster().now(), 1_000);
    let action = step.and_then(|step| step.room_action).expect("the run is published");
    room.apply(&RoomEntry { number: 1, at_ms: 0, by: None, action, names: Vec::new() });
    RunMirror::default().follow(&fresh(3), &room.groups[0], None).expect("the run replays")
}

fn show_what_breaks(state: AppState, rule: BreakableRule) -> AppState {
    let searching = apply(state, [UiAction::ShowWhatBreaks(BrokenRules::default().with(rule))]);
    apply(searching, [Action::play_script(&script_without(rule))])
}

#[test]
fn a_lesson_offers_the_walkthroughs_and_continues_after_one() {
    let lesson = lesson::read("t", &lesson_file(&QUESTIONS)).expect("the lesson is valid");
    let before = apply(fresh(3), [LessonAction::Open(lesson.into(), 1)]);
    assert_eq!(page(&before).all(".properties .show-breaks").len(), BreakableRule::ALL.len());
    for frame in frames(show_what_breaks(before.clone(), BreakableRule::VoteOnce)) {
        let returned = apply(frame, [RunAction::LeaveScript]);
        assert!(returned.lessons().open_reading() == before.lessons().open_reading());
        assert!(!returned.has_diverged());
    }
}

#[test]
fn no_screen_shows_a_countdown_that_a_walkthrough_ignores() {
    let has_countdown = |state: &AppState| {
        fragment(state, stage(state, StageOptions::default(), &Painter::default()))
            .has("[role=timer]")
    };
    assert!(has_countdown(&mirrored(&apply(fresh(3), [ClockAction::PlayPause]))));
    for rule in BreakableRule::ALL {
        for pair in frames(show_what_breaks(fresh(3), rule)).windows(2) {
            let [before, after] = pair else { unreachable!("a window has two frames") };
            let forces_timer = after.history().branch().commands().iter().any(|recorded| {
                recorded.after >= before.position()
                    && matches!(recorded.command, Command::Timeout(_) | Command::SetTimer(..))
            });
            if forces_timer {
                assert!(!has_countdown(before) && !has_countdown(&mirrored(before)), "{rule:?}");
            }
        }
    }
}

#[test]
fn a_participant_stays_at_the_violation_while_the_presenter_shows_its_aftermath() {
    let frames = frames(show_what_breaks(fresh(3), BreakableRule::UpToDateCheck));
    let aftermath = frames.iter().position(|frame| frame.timeline().overwritten_entry().is_some());
    let aftermath = aftermath.expect("the entry is overwritten");
    assert_eq!(mirrored(&frames[aftermath]).cluster(), frames[aftermath - 1].cluster());
}
