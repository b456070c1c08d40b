//! Tests of a talk: `model` explores its rules, and the other modules have examples.

mod giving;
mod keeping;
mod model;
mod recording;

use std::rc::Rc;

use app_state::{Action, AppState, ClockAction, FrameClock, LessonAction, ProgressAction};
use lesson::{Catalog, Curriculum, Plan};
use share::{file, link, store};
use test_support::lessons::lesson_file;

use super::page::TestApp;

const EXAMPLE: &str = include_str!("../../../../../examples/talk.raft");

/// The IDs of the course's lessons, in order.
const LESSONS: [&str; 3] = ["first", "second", "third"];

/// The pages of each lesson.
const PAGES: [&str; 2] =
    ["One.\n\n```raft\ncluster 3\nhold\n```\n", "Two.\n\n```raft\ntimeout S1\nsettle\n```\n"];

fn names(state: &AppState) -> Vec<&str> {
    state.talk().scenes.iter().map(|scene| &*scene.name).collect()
}

fn catalog() -> Rc<Catalog> {
    let read = |id| lesson::read(id, &lesson_file(&PAGES)).expect("the lesson is valid");
    Rc::new(Catalog::new(LESSONS.map(read)))
}

/// Does what the page does once the lessons have loaded.
fn with_course(state: AppState) -> AppState {
    let catalog = catalog();
    let awaited = state.lessons().lesson_to_resume().map(|id| catalog.get(id).cloned());
    let curriculum = Curriculum { catalog, plan: Plan::default() };
    let state = state.after(LessonAction::InstallCurriculum(curriculum.into()));
    awaited.into_iter().map(ProgressAction::Resume).fold(state, AppState::after)
}

fn opened_script(script: &str) -> TestApp {
    let mut app = TestApp(with_course(TestApp::new(3).0));
    app.apply(Action::play_script(script));
    app
}

/// Runs the page's frames until nothing moves, and calls `onframe` after each.
fn watch(app: &mut TestApp, mut onframe: impl FnMut(&AppState)) {
    let (mut frames, mut clock) = (FrameClock::default(), 0.0);
    for number in 0..100_000 {
        if !app.0.is_moving() {
            return;
        }
        let frame = frames.frame(&app.0, clock, f64::from(number) * 100.0);
        clock = frame.clock;
        frame.actions.into_iter().for_each(|action| app.try_apply(action));
        onframe(&app.0);
    }
    panic!("the clock does not stop");
}

/// Presses a key, and waits until nothing moves.
fn press(app: &mut TestApp, action: impl Into<Action>) {
    app.apply(action);
    watch(app, |_| {});
}

fn reloaded(state: &AppState) -> AppState {
    let text = state.stored().to_text(Some(state.history())).expect("the session fits").text;
    let opened = store::open(&text).expect("the session is intact");
    assert_eq!(opened.warnings, []);
    let (restored, _) = AppState::restored(&opened.stored).expect("the session replays");
    with_course(restored.after(ClockAction::Animate(false)))
}

fn saved_file(state: &AppState) -> share::Opened {
    let json = file::to_json(&state.shareable()).expect("the talk fits in a file");
    file::open(json.as_bytes()).expect("the file opens")
}

fn linked(state: &AppState) -> AppState {
    let fragment = link::to_fragment(&state.linkable()).expect("the talk fits in a link");
    let opened = link::open(&fragment).expect("the link opens");
    assert_eq!(opened.warning, None);
    let state = AppState::opened(&opened).expect("the link replays");
    with_course(state.after(ClockAction::Animate(false)))
}
