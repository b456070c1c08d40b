//! The first minute: offered until somebody acts, told by itself, and gone as soon as somebody plays.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, Panel, RunAction, TravelAction,
    UiAction,
};
use cluster::{Command, Settings};
use lesson::Lesson;
use raft::ServerId;

fn story(lang: &str) -> Rc<Lesson> {
    let file = format!("static/lessons/{lang}/first-minute.md");
    let text = std::fs::read_to_string(format!("{}/../../{file}", env!("CARGO_MANIFEST_DIR")));
    lesson::read("first-minute", &text.expect("there is a story")).expect("it is in order").into()
}

fn fresh() -> AppState {
    AppState::new(Settings::default()).expect("the settings are in order")
}

fn story_opened(lang: &str) -> AppState {
    fresh().after(LessonAction::Open(story(lang), 0))
}

/// Lets the story go on unattended: the page waits, or runs the clock. Also returns how long that
/// takes, in milliseconds; `None` if nothing comes by itself.
fn goes_on(session: AppState) -> (AppState, Option<u64>) {
    if let Some(pause) = session.story_goes_on_in() {
        return (session.after(LessonAction::TellOn), Some(pause.into()));
    }
    if let Some(step) = session.animation() {
        let (number, ms) = (step.number, (step.until - session.cluster().now()) / 10);
        return (session.after(ClockAction::FinishStep(number)), Some(ms));
    }
    if !session.is_playing() {
        return (session, None);
    }
    let frame_us = 1_000;
    let now = session.cluster().now() + frame_us;
    let slowness = u64::from(session.slowness());
    (session.after(ClockAction::Tick(now)), Some(frame_us * slowness / 1_000))
}

/// Tells the story up to where it waits for the reader, or has made way.
fn goes_on_alone(mut session: AppState) -> (AppState, u64) {
    let mut all = 0;
    while session.telling().is_some() {
        let (next, ms) = goes_on(session);
        session = next;
        assert_eq!(session.notice, None);
        match ms {
            Some(ms) => all += ms,
            None => break,
        }
    }
    (session, all)
}

#[test]
fn it_takes_about_a_minute_and_leaves_a_cluster_that_runs() {
    for lang in ["en", "ru", "zh"] {
        let (session, before) = goes_on_alone(story_opened(lang));
        let asked = session.reading().and_then(|reading| reading.asked()).expect("it asks");
        assert_eq!(asked.to_string(), "crash S4");
        let (session, behind) = goes_on_alone(session.after(ClusterAction::CrashLeader));
        let seconds = (before + behind) / 1_000;
        assert!((45..=75).contains(&seconds), "{lang}: {before} ms + {behind} ms");
        assert_eq!(session.telling(), None);
        assert!(session.is_playing() && !session.has_open_lesson());
        let cluster = session.cluster();
        assert_eq!(cluster.nodes().iter().filter(|node| node.is_up()).count(), 5);
        assert!(cluster.leader().is_some());
    }
}

#[test]
fn who_skips_it_has_the_cluster_that_was_there() {
    let before = fresh();
    for steps in 0..8 {
        let mut session = before.clone().after(LessonAction::Open(story("en"), 0));
        for _ in 0..steps {
            session = session.after(LessonAction::Forward);
        }
        let skipped = session.after(LessonAction::Leave);
        assert!(skipped.is_playing() && !skipped.has_open_lesson(), "{steps}");
        assert!(skipped.cluster() == before.cluster(), "{steps}");
        let later = skipped.after(ClockAction::Tick(before.cluster().now() + 400_000));
        assert!(later.place() > 0, "{steps}");
        assert_eq!(later.notice, None);
    }
}

#[test]
fn whoever_acts_plays_on_at_the_table_as_it_is() {
    let s3 = ServerId::new(3).expect("a server's number");
    for act in [
        Action::Cluster(ClusterAction::Do(Command::Crash(s3))),
        Action::Cluster(ClusterAction::Request(None)),
        Action::Clock(ClockAction::ToggleHold),
        Action::Run(RunAction::NewCluster(Settings::default())),
    ] {
        let mut session = story_opened("en");
        while session.reading().is_some_and(|reading| reading.page() < 3) {
            session = session.after(LessonAction::Forward);
        }
        let leader = session.cluster().leader();
        assert!(leader.is_some());
        let acted = session.after(act.clone());
        assert!(!acted.has_open_lesson(), "{act:?}");
        assert!(acted.is_playing() != acted.is_holding(), "{act:?}");
        let back = acted.after(TravelAction::Undo);
        assert_eq!(back.telling(), Some(true), "a slip costs one key: {act:?}");
    }
}

#[test]
fn it_pauses_and_who_wants_no_motion_turns_the_pages() {
    for pause in [Action::Lesson(LessonAction::PauseStory), Action::Clock(ClockAction::PlayPause)] {
        let paused = story_opened("en").after(pause.clone());
        assert_eq!((paused.telling(), paused.story_goes_on_in()), (Some(false), None));
        assert!(paused.clone().after(LessonAction::TellOn) == paused);
        assert!(paused.after(pause).story_goes_on_in().is_some());
    }
    let mut running = story_opened("en");
    while !running.is_playing() {
        running = goes_on(running).0;
    }
    let paused = running.after(ClockAction::PlayPause);
    assert!(!paused.is_playing());
    assert!(paused.after(ClockAction::PlayPause).is_playing());

    let still = fresh().after(ClockAction::Animate(false));
    let still = still.after(LessonAction::Open(story("en"), 0));
    assert_eq!(still.telling(), Some(false));
}

#[test]
fn under_the_list_of_lessons_it_waits() {
    let covered = story_opened("en").after(UiAction::TogglePanel(Panel::Lessons));
    assert_eq!(covered.story_goes_on_in(), None);
    assert!(covered.after(UiAction::Close).story_goes_on_in().is_some());
}

#[test]
fn it_is_offered_until_somebody_acts() {
    let offered = fresh().after(UiAction::OfferStory);
    let later = offered.clone().after(ClockAction::Tick(500_000));
    assert!(later.offers_story && later.place() > 0);
    for act in [
        Action::Cluster(ClusterAction::CrashLeader),
        Action::Clock(ClockAction::PlayPause),
        Action::Ui(UiAction::Close),
        Action::Ui(UiAction::TogglePanel(Panel::Lessons)),
        Action::Lesson(LessonAction::Open(story("en"), 0)),
    ] {
        assert!(!offered.clone().after(act.clone()).offers_story, "{act:?}");
    }
}
