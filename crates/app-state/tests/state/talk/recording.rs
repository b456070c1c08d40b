//! Examples of recording and correcting a scene.

use app_state::keys::{Control, Effect, KeyPress, Screen};
use app_state::{
    Action, ClockAction, ClusterAction, LessonAction, Notice, Panel, TalkAction, TravelAction,
};
use cluster::Command;
use share::{MAX_NOTE_CHARS, MAX_SCENES, ScenePace, View};

use super::{EXAMPLE, names, opened_script, press, reloaded, saved_file};
use crate::state::page::TestApp;

fn record(name: &str) -> TalkAction {
    TalkAction::Record(name.to_owned())
}

/// Returns the commands in a scene's take.
fn commands_of(app: &TestApp, index: usize) -> Vec<Command> {
    let take = app.0.talk().scenes[index].take().expect("the scene has a take");
    let commands = take.run.commands.iter().filter(|timed| timed.after >= take.start.position);
    commands.map(|timed| timed.command.clone()).collect()
}

#[test]
fn each_way_back_takes_a_slip_out_of_the_take() {
    for correction in [TravelAction::Undo, TravelAction::Back, TravelAction::Rewind] {
        let (mut app, leader) = TestApp::with_leader(5);
        app.apply(record("Write"));
        app.apply(ClusterAction::CrashLeader);
        app.apply(correction);
        app.apply(ClusterAction::Request(None));
        app.apply(TalkAction::Finish);
        press(&mut app, TravelAction::Scene(0));
        press(&mut app, ClockAction::PlayPause);
        assert_eq!(app.cluster().leader(), Some(leader));
        assert!(matches!(commands_of(&app, 0)[..], [Command::Request(..)]));
    }
}

#[test]
fn no_way_back_leads_beyond_the_start_of_the_recording() {
    let back = [TravelAction::Back, TravelAction::Rewind, TravelAction::Seek(0)].map(Action::from);
    for action in back.into_iter().chain([LessonAction::Backward.into()]) {
        let mut app = opened_script(EXAMPLE);
        app.apply(TalkAction::RecordAgain(2));
        let start = app.cluster().clone();
        app.try_apply(action);
        assert_eq!((app.cluster(), app.0.ui().notice()), (&start, Some(&Notice::RecordingStart)));
    }
}

#[test]
fn opening_another_talk_says_that_it_has_ended_the_recording() {
    let file = saved_file(&opened_script("bookmark \"a\"").0);
    let empty = TalkAction::Open(share::Talk::default());
    for action in [Action::play_script("bookmark \"a\""), Action::open(file), empty.into()] {
        let mut app = opened_script(EXAMPLE);
        app.apply(TalkAction::RecordAgain(1));
        app.try_apply(action);
        assert_eq!((app.0.ui().notice(), app.0.recording()), (Some(&Notice::RecordingLeft), None));
        app.apply(TravelAction::Undo);
        assert!(app.0.recording().is_some());
    }
}

#[test]
fn recording_again_plays_nothing_of_the_old_take_and_changes_no_other_scene() {
    let mut app = opened_script(EXAMPLE);
    app.apply(TalkAction::SetNote(2, "Kept.".to_owned()));
    let before = app.0.talk().scenes.clone();
    app.apply(TalkAction::RecordAgain(2));
    app.apply(ClockAction::PlayPause);
    app.advance_clock(500_000);
    app.apply(TalkAction::Finish);
    let after = app.0.talk().scenes.clone();
    assert_eq!((commands_of(&app, 2), &*after[2].note), (Vec::new(), "Kept."));
    assert_eq!((&after[..2], &after[3..]), (&before[..2], &before[3..]));
    app.apply(TravelAction::Undo);
    assert_eq!((&app.0.talk().scenes, app.0.recording().is_some()), (&before, true));
}

#[test]
fn a_recording_at_the_start_of_a_scene_adds_one_after_it() {
    let mut app = opened_script("bookmark \"a\"\nuntil leader\nbookmark \"b\"\ncrash leader");
    app.apply(record("new"));
    app.apply(TalkAction::Finish);
    assert_eq!(names(&app.0), ["a", "new", "b"]);
    app.apply(TravelAction::Scene(0));
    app.apply(TalkAction::RecordNext(String::new()));
    assert!(app.cluster().leader().is_some(), "it begins where the scene ends");
    app.apply(TalkAction::Finish);
    assert_eq!(names(&app.0), ["a", "4", "new", "b"]);
}

#[test]
fn undo_returns_to_a_recording_that_another_scene_has_interrupted() {
    let mut app = opened_script(EXAMPLE);
    app.apply(TalkAction::RecordAgain(1));
    app.apply(ClusterAction::CrashLeader);
    let (talk, crashed) = (app.0.talk().clone(), app.cluster().clone());
    app.try_apply(TravelAction::NextScene);
    assert_eq!((app.0.ui().notice(), app.0.recording()), (Some(&Notice::RecordingLeft), None));
    app.apply(TravelAction::Undo);
    assert_eq!((app.0.talk(), app.cluster()), (&talk, &crashed));
    app.apply(TravelAction::PreviousScene);
    assert!(app.cluster().leader().is_some() && app.0.recording().is_some(), "Home starts it over");
}

#[test]
fn cancelling_a_retake_returns_to_the_old_take_and_can_be_undone() {
    let mut app = opened_script(EXAMPLE);
    app.apply(TalkAction::RecordAgain(2));
    app.apply(TalkAction::Rename(2, "Renamed".to_owned()));
    app.apply(TalkAction::Rename(1, "Another".to_owned()));
    assert_eq!(app.0.recording().map(|recording| &*recording.name), Some("Renamed"));
    app.apply(ClusterAction::Request(None));
    let performed = app.cluster().clone();
    app.apply(TalkAction::Cancel);
    let undone = app.0.clone().after(TravelAction::Undo);
    assert_eq!((&**undone.cluster(), undone.recording().is_some()), (&performed, true));
    press(&mut app, LessonAction::Forward);
    assert!(app.cluster().nodes()[0].up().is_none(), "the take crashes S1");
}

#[test]
fn cancelling_a_recording_in_a_lessons_scene_opens_the_lesson_again() {
    let mut app = opened_script("bookmark \"a\" lesson first");
    app.apply(record("new"));
    let undone = app.0.clone().after(TravelAction::Scene(0)).after(TravelAction::Undo);
    for state in [undone, super::reloaded(&app.0)] {
        assert!(state.after(TalkAction::Cancel).lessons().is_open());
    }
    app.apply(TalkAction::Cancel);
    assert!(app.0.lessons().is_open());
    app.apply(LessonAction::Leave);
    app.apply(ClusterAction::Execute(Command::Timeout(test_support::s(2))));
    assert_eq!(app.0.shown_scene(), None);
    let own = app.cluster().clone();
    app.apply(record("new"));
    app.apply(TalkAction::Cancel);
    assert_eq!(app.cluster(), &own, "a lesson that was closed before stays closed");
}

#[test]
fn cancelling_a_recording_from_an_earlier_take_opens_the_lesson_again() {
    let mut app = opened_script("bookmark \"a\"\nrun 1s\nbookmark \"b\" lesson first");
    app.apply(TravelAction::Scene(1));
    app.apply(TalkAction::RecordNext("new".to_owned()));
    app.apply(TalkAction::Cancel);
    assert!(app.0.lessons().is_open());
}

#[test]
fn after_the_scene_on_the_stage_is_deleted_the_forward_key_continues_with_the_next() {
    for (index, presses) in [(0, 0), (2, 1)] {
        let mut app = opened_script(EXAMPLE);
        let next = app.0.talk().scenes[index + 1].clone();
        app.apply(TravelAction::Scene(index));
        press(&mut app, LessonAction::Forward);
        app.apply(TalkAction::Delete(index));
        (0..presses).for_each(|_| press(&mut app, LessonAction::Forward));
        assert_eq!(app.0.shown_scene(), Some(&next));
    }
}

#[test]
fn a_take_that_was_played_beyond_its_end_leaves_nothing_ahead_when_it_is_removed() {
    for removal in [TalkAction::Delete(0), TalkAction::Open(share::Talk::default())] {
        let mut app = opened_script("bookmark \"a\"\nuntil leader");
        press(&mut app, LessonAction::Forward);
        app.apply(ClockAction::Step);
        app.apply(TravelAction::Seek(0));
        app.apply(removal);
        assert_eq!(app.0.history().branch().len(), 0);
    }
}

#[test]
fn a_reload_keeps_the_recording_and_its_pace() {
    let mut app = opened_script(EXAMPLE);
    app.apply(TalkAction::RecordAgain(1));
    app.apply(ClockAction::PlayPause);
    app.advance_clock(90_000);
    let finished = reloaded(&app.0).after(TalkAction::Finish);
    app.apply(TalkAction::Finish);
    assert_eq!(finished.talk(), app.0.talk());
    assert_eq!(finished.talk().scenes[1].take().map(|take| take.pace), Some(ScenePace::Play));
}

#[test]
fn deleting_the_scene_that_is_recorded_again_overwrites_no_other() {
    let mut app = opened_script("bookmark \"a\"\nuntil leader\nbookmark \"b\"");
    let first = app.0.talk().scenes[0].clone();
    app.apply(TalkAction::RecordAgain(1));
    app.apply(TalkAction::Delete(1));
    app.apply(TalkAction::Finish);
    assert_eq!((names(&app.0), &app.0.talk().scenes[0]), (vec!["a", "b"], &first));
}

#[test]
fn typing_a_note_is_one_change_and_a_long_one_is_refused() {
    let mut app = opened_script("bookmark \"a\"");
    for note in ["A", "As", "Ask"] {
        app.apply(TalkAction::SetNote(0, note.to_owned()));
    }
    app.assert_rejected(TalkAction::SetNote(0, "长".repeat(MAX_NOTE_CHARS + 1)), Notice::LongNote);
    assert_eq!(&*app.0.talk().scenes[0].note, "Ask");
    app.apply(TravelAction::Undo);
    assert_eq!(&*app.0.talk().scenes[0].note, "");
}

#[test]
fn typing_a_name_is_one_change() {
    let mut app = opened_script("bookmark \"a\"");
    for name in ["", "N", "New "] {
        app.apply(TalkAction::Rename(0, name.to_owned()));
    }
    assert_eq!(names(&app.0), ["New"]);
    app.apply(TravelAction::Undo);
    assert_eq!(names(&app.0), ["a"]);
}

#[test]
fn a_full_talk_takes_no_new_scene() {
    let mut app = opened_script(&"bookmark \"x\"\n".repeat(MAX_SCENES));
    app.assert_rejected(record("one more"), Notice::TooManyScenes);
    app.try_apply(Action::play_lines("bookmark \"one more\""));
    app.apply(TalkAction::RecordAgain(5));
    app.apply(TalkAction::Finish);
    assert_eq!(app.0.talk().scenes.len(), MAX_SCENES);
}

#[test]
fn typed_lines_add_a_scene() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(Action::play_lines("pause S1\nbookmark \"paused\" logs\nresume S1"));
    app.apply(TravelAction::PreviousScene);
    assert!(app.cluster().nodes()[0].is_paused());
    assert_eq!(app.0.ui().view(), View::Logs);
    press(&mut app, LessonAction::Forward);
    assert!(!app.cluster().nodes()[0].is_paused());
}

#[test]
fn one_key_leads_to_the_name_field_and_finishes_the_recording() {
    let mut app = opened_script(EXAMPLE);
    assert_eq!((app.0.ui().panel(), app.0.ui().name_requests()), (Some(Panel::Talk), 0));
    let key = KeyPress { key: "b".to_owned(), ..KeyPress::default() };
    for requests in 1..3 {
        let Some(Effect::Dispatch(action)) = app.0.route_key(&key, Screen::Page) else {
            panic!("the key has no action");
        };
        app.apply(action);
        assert_eq!((app.0.ui().panel(), app.0.ui().name_requests()), (Some(Panel::Talk), requests));
    }
    app.apply(record("new"));
    for screen in [Screen::Page, Screen::Projected] {
        assert_eq!(app.0.route_key(&key, screen), Some(Effect::Press(Control::FinishRecording)));
    }
    app.apply(TalkAction::Finish);
    assert_eq!((app.0.ui().panel(), app.0.ui().name_requests()), (Some(Panel::Talk), 0));
}
