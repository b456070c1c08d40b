//! Tests of the introductory *story*, a lesson that advances by itself.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Forward, LessonAction, Panel, ProgressAction,
    RunAction, TravelAction, UiAction,
};
use cluster::{Command, Settings};
use lesson::Lesson;
use raft::ServerId;

fn story(lang: &str) -> Rc<Lesson> {
    let file = format!("static/lessons/{lang}/first-minute.md");
    let text = std::fs::read_to_string(format!("{}/../../{file}", env!("CARGO_MANIFEST_DIR")));
    lesson::read("first-minute", &text.expect("there is a story"))
        .expect("the lesson is valid")
        .into()
}

fn fresh() -> AppState {
    AppState::new(Settings::default()).expect("the settings are valid")
}

fn story_opened(lang: &str) -> AppState {
    fresh().after(LessonAction::Open(story(lang), 0))
}

/// Advances the story once without user input. Also returns the real time that this takes in
/// milliseconds, or `None` if it is waiting for the user.
fn advance(state: AppState) -> (AppState, Option<u64>) {
    if let Some(pause) = state.story_delay_ms() {
        return (state.after(LessonAction::AdvanceStory), Some(pause.into()));
    }
    if let Some(step) = state.playback().animation() {
        let (number, ms) = (step.number, (step.until - state.cluster().now()) / 10);
        return (state.after(ClockAction::FinishStep(number)), Some(ms));
    }
    if !state.is_playing() {
        return (state, None);
    }
    let frame_us = 1_000;
    let now = state.cluster().now() + frame_us;
    let slowdown = u64::from(state.pace().slowdown);
    (state.after(ClockAction::Tick(now)), Some(frame_us * slowdown / 1_000))
}

/// Advances the story until it waits for the user or closes.
fn advance_unattended(mut state: AppState) -> (AppState, u64) {
    let mut total_ms = 0;
    while state.lessons().story_autoplays().is_some() {
        let (next, ms) = advance(state);
        state = next;
        assert_eq!(state.ui().notice(), None);
        match ms {
            Some(ms) => total_ms += ms,
            None => break,
        }
    }
    (state, total_ms)
}

#[test]
fn the_story_takes_three_minutes_and_then_offers_its_cluster() {
    for lang in ["en", "ru", "zh"] {
        let (mut state, mut total_ms) = advance_unattended(story_opened(lang));
        for task in [ClusterAction::Request(None), ClusterAction::CrashLeader] {
            let (next, ms) = advance_unattended(state.after(task));
            (state, total_ms) = (next, total_ms + ms);
        }
        assert!((150..210).contains(&(total_ms / 1_000)), "{lang}: {total_ms} ms");
        assert!(state.lessons().is_completed() && state.lessons().is_telling_story());
        let left = state.clone().after(LessonAction::Leave);
        assert!(left.is_playing() && left.cluster() == state.cluster());
    }
}

#[test]
fn the_story_forces_no_election_and_never_loses_a_commit_mark() {
    let mut state = story_opened("en");
    let mut committed = Vec::new();
    while !state.lessons().is_completed() || state.is_playing() {
        state = match advance(state) {
            (waiting, None) => waiting.after(LessonAction::Forward),
            (next, Some(_)) => next,
        };
        assert!(state.cluster().network().envelopes().len() <= 6);
        for server in state.cluster().nodes().iter().filter_map(|node| node.up()) {
            let commit = server.volatile().commit_index;
            assert!(commit == 1 || (commit == 0 && !committed.contains(&server.id())));
            committed.extend((commit == 1).then(|| server.id()));
        }
    }
    let mut commands = state.history().branch().commands().iter();
    assert!(commands.all(|it| !matches!(it.command, Command::Timeout(_) | Command::SetTimer(..))));
}

#[test]
fn skipping_the_story_restores_the_previous_cluster() {
    let before = fresh();
    for steps in 0..8 {
        let mut state = before.clone().after(LessonAction::Open(story("en"), 0));
        for _ in 0..steps {
            state = state.after(LessonAction::Forward);
        }
        let skipped = state.after(LessonAction::Leave);
        assert!(skipped.is_playing() && !skipped.lessons().is_open(), "{steps}");
        assert!(skipped.cluster() == before.cluster(), "{steps}");
        let later = skipped.after(ClockAction::Tick(before.cluster().now() + 400_000));
        assert!(later.position() > 0, "{steps}");
        assert_eq!(later.ui().notice(), None);
    }
}

fn story_at(page: usize) -> AppState {
    let mut state = story_opened("en");
    while state.lessons().reading().is_some_and(|reading| reading.page() < page) {
        state = state.after(LessonAction::Forward);
    }
    state
}

#[test]
fn a_stray_action_leaves_a_way_back_to_the_story() {
    let s3 = ServerId::new(3).expect("the server id is valid");
    let state = story_at(15);
    for (action, offer) in [
        (Action::Cluster(ClusterAction::Execute(Command::Crash(s3))), Forward::Undo),
        (Action::Cluster(ClusterAction::Request(None)), Forward::Undo),
        (Action::Clock(ClockAction::ToggleHold), Forward::Undo),
        (Action::from(RunAction::NewCluster(Settings::default())), Forward::Return),
    ] {
        let effect = state.clone().after(action.clone());
        assert_eq!((effect.forward(), effect.story_delay_ms()), (Some(offer), None), "{action:?}");
        let back = effect.after(LessonAction::Forward);
        assert!(back.lessons().is_telling_story() && back.cluster() == state.cluster());
    }
}

#[test]
fn a_user_who_explores_controls_the_clock_and_keeps_the_cluster() {
    let exploring = story_at(15).after(ClusterAction::CrashLeader).after(LessonAction::PlayFreely);
    assert!(!exploring.lessons().is_guided());
    assert!(exploring.clone().after(ClockAction::PlayPause).is_playing());
    assert!(exploring.clone().after(LessonAction::Leave).cluster() == exploring.cluster());
}

#[test]
fn going_back_pauses_the_story() {
    for page in 1..story("en").pages.len() {
        let state = story_at(page);
        assert_eq!(state.lessons().story_autoplays(), Some(true));
        let visit = ProgressAction::Visit(Some(page - 1));
        for back in [Action::from(LessonAction::Backward), TravelAction::Back.into(), visit.into()]
        {
            assert_eq!(state.clone().after(back).lessons().story_autoplays(), Some(false));
        }
    }
}

#[test]
fn the_story_can_pause_and_is_manual_with_reduced_motion() {
    for pause in [Action::Lesson(LessonAction::PauseStory), Action::Clock(ClockAction::PlayPause)] {
        let paused = story_opened("en").after(pause.clone());
        assert_eq!(
            (paused.lessons().story_autoplays(), paused.story_delay_ms()),
            (Some(false), None)
        );
        assert!(paused.clone().after(LessonAction::AdvanceStory) == paused);
        assert!(paused.after(pause).story_delay_ms().is_some());
    }
    let mut running = story_opened("en");
    while !running.is_playing() {
        running = advance(running).0;
    }
    let paused = running.after(ClockAction::PlayPause);
    assert!(!paused.is_playing());
    assert!(paused.after(ClockAction::PlayPause).is_playing());

    let unanimated = fresh().after(ClockAction::Animate(false));
    let unanimated = unanimated.after(LessonAction::Open(story("en"), 0));
    assert_eq!(unanimated.lessons().story_autoplays(), Some(false));
}

#[test]
fn the_story_waits_while_the_lesson_list_is_open() {
    let covered = story_opened("en").after(UiAction::TogglePanel(Panel::Lessons));
    assert_eq!(covered.story_delay_ms(), None);
    assert!(covered.after(UiAction::Close).story_delay_ms().is_some());
}
