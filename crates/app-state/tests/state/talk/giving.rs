//! Examples of giving a talk, with the page's own frames.

use app_state::keys::{Effect, KeyPress, Screen};
use app_state::{
    Action, ClockAction, ClusterAction, Forward, LessonAction, Notice, Panel, RunAction, SceneStep,
    TalkAction, TravelAction, UiAction,
};
use cluster::{Command, Settings};
use test_support::s;

use super::{EXAMPLE, names, opened_script, press, watch, with_course};
use crate::state::page::TestApp;

const WALKTHROUGH: &str = "# Walkthrough: each paragraph is one step.
cluster 3
break vote-once
hold

timeout S1

deliver S1->S2

cluster 3
timeout S2

deliver S2->S3
";

fn presented(script: &str) -> TestApp {
    let mut app = opened_script(script);
    app.apply(ClockAction::Animate(true));
    app.apply(LessonAction::SetPresented(true));
    app
}

fn current(app: &TestApp) -> Option<usize> {
    app.0.talk().current
}

fn is_at_last_frame(app: &TestApp) -> bool {
    matches!(app.0.forward(), Some(Forward::Scene(SceneStep::Next | SceneStep::End)))
}

#[test]
fn the_example_has_notes_and_takes_one_press_to_play_each_scene() {
    let mut app = presented(EXAMPLE);
    assert_eq!(names(&app.0).len(), 8);
    for index in 0..8 {
        let scene = app.0.talk().scenes[index].clone();
        assert!(!scene.note.is_empty());
        app.apply(LessonAction::Forward);
        watch(&mut app, |state| {
            assert_eq!((state.shown_scene(), state.ui().scene_view()), (Some(&scene), scene.view));
            assert_eq!(state.shown_history().branch().len(), state.position());
        });
        assert!(is_at_last_frame(&app), "{}", scene.name);
        app.try_apply(LessonAction::Forward);
    }
    assert_eq!((current(&app), app.0.ui().notice()), (Some(7), Some(&Notice::NoLaterScene)));
}

#[test]
fn a_press_runs_the_next_command_without_waiting_for_a_caption_to_be_read() {
    let mut app = presented(EXAMPLE);
    // The first scene has no command.
    for index in 1..8 {
        app.apply(TravelAction::Scene(index));
        let (start, mut frames_at_start) = (app.0.position(), 0);
        app.apply(LessonAction::Forward);
        watch(&mut app, |state| frames_at_start += u32::from(state.position() == start));
        assert!(frames_at_start <= 10, "scene {index} waits for {frames_at_start} frames");
    }
}

#[test]
fn the_forward_key_pauses_before_each_command_and_play_only_at_the_end() {
    let script = "cluster 3\nbookmark \"a\"\nuntil agreed\nrun 7ms\nrequest \"x\"\nrequest \"y\"\nrun 9ms\ncrash leader\nrun 5ms\nbookmark \"b\"\ncut S1->S2";
    let mut app = presented(script);
    let leader_log = |app: &TestApp| {
        let leader = app.cluster().node(app.cluster().leader()?)?;
        Some(leader.persistent().log.entries().len())
    };
    for expected in [Some(0), Some(2), None] {
        assert!(!is_at_last_frame(&app));
        press(&mut app, LessonAction::Forward);
        assert_eq!(leader_log(&app), expected);
    }
    let last_frame = app.cluster().clone();
    app.apply(TravelAction::PreviousScene);
    press(&mut app, ClockAction::PlayPause);
    assert_eq!((current(&app), app.cluster()), (Some(0), &last_frame));

    app.apply(ClockAction::PlayPause);
    app.advance_clock(900_000);
    let commands = app.0.history().branch().commands();
    assert!(app.0.is_playing() && app.cluster().leader().is_some(), "it plays on beyond the end");
    assert!(commands.iter().all(|timed| !matches!(timed.command, Command::Cut(..))));
    app.apply(LessonAction::Forward);
    assert_eq!((current(&app), app.cluster()), (Some(1), &last_frame));
}

#[test]
fn after_an_improvised_command_the_forward_key_steps_until_end_is_pressed() {
    for plays_first in [false, true] {
        let mut app = presented(EXAMPLE);
        let scenes = app.0.talk().scenes.clone();
        app.apply(TravelAction::Scene(1));
        if plays_first {
            press(&mut app, LessonAction::Forward);
        }
        app.apply(ClusterAction::Execute(Command::Cut(s(1), s(2))));
        for _ in 0..60 {
            let mut stepped = TestApp(app.0.clone());
            press(&mut stepped, ClockAction::Step);
            press(&mut app, LessonAction::Forward);
            assert_eq!((current(&app), app.cluster()), (Some(1), stepped.cluster()));
        }
        app.apply(TravelAction::NextScene);
        assert_eq!((current(&app), &app.0.talk().scenes), (Some(2), &scenes));
    }
}

#[test]
fn undoing_an_improvised_command_returns_to_the_take() {
    let mut app = presented(EXAMPLE);
    app.apply(TravelAction::Scene(1));
    app.apply(ClusterAction::CrashLeader);
    assert_eq!(app.0.forward(), None);
    app.apply(TravelAction::Undo);
    assert_eq!(app.0.forward(), Some(Forward::Scene(SceneStep::Play)));
}

#[test]
fn home_returns_to_the_start_of_the_scene_and_then_to_the_previous_one() {
    let mut app = presented(EXAMPLE);
    let first_frame = app.cluster().clone();
    app.apply(TravelAction::NextScene);
    let second_frame = app.cluster().clone();
    app.apply(RunAction::NewCluster(Settings::default()));
    assert_eq!(app.0.shown_scene(), None, "the projector names no scene");
    for frame in [second_frame, first_frame] {
        app.apply(TravelAction::PreviousScene);
        assert_eq!(app.cluster(), &frame);
    }
    app.assert_rejected(TravelAction::PreviousScene, Notice::NoEarlierScene);
}

#[test]
fn a_scene_continues_with_the_rehearsed_letter_and_without_random_faults() {
    let mut app = presented(EXAMPLE);
    app.apply(TravelAction::Scene(1));
    press(&mut app, LessonAction::Forward);
    assert_eq!(app.0.ui().next_letter(), "b");
    app.apply(ClockAction::InjectFaults(Some(100)));
    app.apply(TravelAction::PreviousScene);
    assert_eq!((app.0.ui().next_letter().as_str(), app.0.playback().fault_percent()), ("a", None));
}

#[test]
fn a_lesson_opens_once_it_has_loaded_and_a_missing_one_holds_nothing_up() {
    let script = "bookmark \"a\" lesson second\nbookmark \"b\" lesson gone\nbookmark \"c\"";
    let mut app = TestApp(with_course(TestApp::new(3).0.after(Action::play_script(script))));
    assert_eq!(
        app.0.lessons().open_reading().map(|reading| &*reading.lesson().slug),
        Some("second")
    );
    app.apply(TravelAction::NextScene);
    app.0 = with_course(app.0);
    assert_eq!(app.0.ui().notice(), Some(&Notice::NoSuchLesson("gone".to_owned())));
    app.apply(LessonAction::Forward);
    assert_eq!(current(&app), Some(2));
}

#[test]
fn one_press_does_not_skip_a_scene_that_is_still_loading() {
    for content in ["lesson second", "without vote-once"] {
        let mut app = TestApp::new(3);
        app.apply(Action::play_script(&format!("bookmark \"a\" {content}\nbookmark \"b\"")));
        app.try_apply(LessonAction::Forward);
        assert_eq!((current(&app), app.0.ui().notice()), (Some(0), Some(&Notice::SceneNotReady)));
        app.apply(LessonAction::Forward);
        assert_eq!(current(&app), Some(1));
    }
}

#[test]
fn a_walkthroughs_last_press_opens_the_next_scene_and_the_back_key_returns() {
    let mut app = presented("bookmark \"a\"\nbookmark \"b\" without vote-once\nbookmark \"c\"");
    // The page answers each search with the walkthrough's script.
    let click = |app: &mut TestApp, key: LessonAction| {
        press(app, key);
        if app.0.ui().searched_rules().is_some() {
            app.apply(Action::play_script(WALKTHROUGH));
        }
        (current(app), app.0.timeline().program().map(|program| program.progress().0))
    };
    let frames: Vec<_> = (0..6).map(|_| click(&mut app, LessonAction::Forward)).collect();
    let steps = [3, 4, 5, 7, 8].map(|lines| (Some(1), Some(lines)));
    assert_eq!(frames, [&steps[..], &[(Some(2), None)]].concat());
    for frame in steps.into_iter().rev().chain([(Some(0), None)]) {
        assert_eq!(click(&mut app, LessonAction::Backward), frame);
    }
}

#[test]
fn another_rules_walkthrough_is_not_shown_under_the_scenes_name() {
    for (rule, is_shown) in [("vote-once", true), ("majority", false)] {
        let mut app = presented(&format!("bookmark \"why\" without {rule}"));
        app.apply(Action::play_script(WALKTHROUGH));
        assert_eq!(app.0.shown_scene().is_some(), is_shown, "{rule}");
    }
}

#[test]
fn one_undo_reverses_a_deletion_that_led_to_a_walkthrough() {
    let mut app = presented("bookmark \"why\" without vote-once\nbookmark \"b\"");
    app.apply(TravelAction::Scene(1));
    app.apply(TalkAction::Delete(1));
    app.apply(Action::play_script(WALKTHROUGH));
    app.apply(TravelAction::Undo);
    assert_eq!(app.0.shown_scene().map(|scene| &*scene.name), Some("b"));
}

#[test]
fn a_deletion_that_leads_to_a_walkthroughs_end_keeps_the_list_open() {
    let mut app = opened_script("bookmark \"why\" without vote-once\nbookmark \"b\"");
    app.apply(TravelAction::Scene(1));
    app.apply(TalkAction::Delete(1));
    app.apply(Action::play_script(WALKTHROUGH));
    assert_eq!(app.0.ui().panel(), Some(Panel::Talk));
}

#[test]
fn a_walkthrough_keeps_the_list_open_and_a_recording_takes_over_its_cluster() {
    let mut app = opened_script("bookmark \"why\" without vote-once");
    app.apply(Action::play_script(WALKTHROUGH));
    assert_eq!(app.0.ui().panel(), Some(Panel::Talk));
    app.apply(TalkAction::Record("mine".to_owned()));
    assert!(app.0.timeline().walkthrough().is_none());
    app.apply(ClusterAction::Execute(Command::Crash(s(2))));
}

#[test]
fn after_a_lesson_is_closed_the_forward_key_opens_the_next_scene_unless_the_speaker_improvises() {
    let mut app = presented("bookmark \"a\" lesson first\nbookmark \"b\"");
    app.apply(LessonAction::Leave);
    app.apply(ClusterAction::Execute(Command::Timeout(s(2))));
    assert_eq!(app.0.forward(), None);
    app.apply(TravelAction::Undo);
    press(&mut app, LessonAction::Forward);
    assert_eq!(current(&app), Some(1));
}

#[test]
fn the_back_key_leads_from_an_improvisation_to_the_scenes_start_and_no_further() {
    let mut app = presented(EXAMPLE);
    app.apply(TravelAction::Scene(2));
    let start = app.0.position();
    app.apply(ClusterAction::Execute(Command::Crash(s(2))));
    press(&mut app, LessonAction::Backward);
    press(&mut app, LessonAction::Backward);
    assert_eq!((current(&app), app.0.position()), (Some(2), start));
    assert_eq!(app.0.forward(), Some(Forward::Scene(SceneStep::Play)));
}

#[test]
fn the_arrows_lead_through_a_scene_only_while_it_is_presented() {
    let state = opened_script(EXAMPLE).0;
    let route = |key: &str, has_shift, screen| {
        state.route_key(&KeyPress { key: key.to_owned(), has_shift, ..KeyPress::default() }, screen)
    };
    let keys: [(_, Action, Action); 2] = [
        ("ArrowRight", LessonAction::Forward.into(), ClockAction::Step.into()),
        ("ArrowLeft", LessonAction::Backward.into(), TravelAction::Back.into()),
    ];
    for (key, leading, stepping) in keys {
        assert_eq!(route(key, false, Screen::Projected), Some(Effect::Dispatch(leading)));
        assert_eq!(route(key, true, Screen::Projected), Some(Effect::Dispatch(stepping.clone())));
        assert_eq!(route(key, false, Screen::Page), Some(Effect::Dispatch(stepping)));
    }
}

#[test]
fn the_end_key_reaches_the_next_scene_from_every_screen() {
    let end = KeyPress { key: "End".to_owned(), ..KeyPress::default() };
    let next = Action::from(TravelAction::NextScene);
    let state = opened_script(EXAMPLE).0;
    assert_eq!(state.route_key(&end, Screen::Page), Some(Effect::Dispatch(next.clone())));
    assert_eq!(state.route_key(&end, Screen::Blank), Some(Effect::Unblank(next.clone())));
    let covered = state.after(UiAction::Open(Panel::Lessons));
    assert_eq!(covered.route_key(&end, Screen::Projected), Some(Effect::Uncover(next)));
    assert_eq!(TestApp::new(5).0.route_key(&end, Screen::Projected), None, "it scrolls instead");
}
