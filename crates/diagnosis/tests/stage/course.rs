//! The English course by clicker, with the default settings. Compare every change to its snapshot
//! with the text of that page.

use std::fmt::Write;
use std::rc::Rc;
use std::{env, fs};

use app_state::{AppState, ClockAction, Forward, FrameClock, LessonAction, Reading, UiAction};
use cluster::{Command, Node, Settings};
use diagnosis::Summary;
use expect_test::expect_file;
use lesson::Lesson;
use script::Instruction;
use text::Texts;

thread_local!(static TEXTS: Texts = Texts::english());

/// Reads the lessons whose ids are wanted, in the order of the course.
pub fn lessons(language: &str, is_wanted: impl Fn(&str) -> bool) -> Vec<Rc<Lesson>> {
    let folder = format!("../../static/lessons/{language}");
    let mut lessons = Vec::new();
    for entry in fs::read_dir(folder).expect("the folder exists") {
        let path = entry.expect("the folder is readable").path();
        let id = path.file_stem().expect("the file has a name").to_string_lossy();
        if is_wanted(&id) {
            let source = fs::read_to_string(&path).expect("the file is readable");
            let lesson = lesson::read(&id, &source);
            lessons.push(Rc::new(lesson.unwrap_or_else(|error| panic!("{id}: {error:?}"))));
        }
    }
    lessons.sort_by_key(|lesson| lesson.order);
    lessons
}

pub fn reading(state: &AppState) -> &Reading {
    state.lessons().reading().expect("a lesson is open")
}

/// Returns the lesson's id and the page's number.
pub fn page_name(state: &AppState) -> String {
    format!("{} {}", reading(state).lesson().slug, reading(state).page() + 1)
}

/// Returns a presenter's page without animations.
pub fn presented() -> AppState {
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    state.after(ClockAction::Animate(false)).after(LessonAction::SetPresented(true))
}

/// Returns the state in which a lesson opens, and the state after each press of the forward key.
pub fn presses(lesson: &Rc<Lesson>) -> Vec<AppState> {
    let mut state = presented().after(LessonAction::Open(lesson.clone(), 0));
    let mut states = Vec::new();
    loop {
        assert_eq!(state.ui().notice(), None, "{}", page_name(&state));
        states.push(state.clone());
        if state.forward() == Some(Forward::End) {
            return states;
        }
        state = state.after(LessonAction::Forward);
    }
}

/// Divides a lesson's states by page.
pub fn pages(states: &[AppState]) -> impl Iterator<Item = &[AppState]> {
    states.chunk_by(|one, next| reading(one).page() == reading(next).page())
}

/// Returns the narration line, or a dash if the page shows none.
pub fn caption(state: &AppState) -> String {
    if state.is_at_lesson_setup() || state.lessons().is_telling_story() {
        return "-".to_owned();
    }
    let cluster = state.cluster();
    let line = TEXTS.with(|texts| match state.report() {
        Some(report) => explain::narrate_step(texts, &report),
        None => explain::narrate_summary(texts, cluster, &Summary::in_lesson(cluster)),
    });
    format!("{} {}", line.headline, line.reason).trim_end().to_owned()
}

/// Returns the initial of each server's role, followed by its term.
fn roles(state: &AppState) -> String {
    let role = |node: &Node| {
        let name = node.server().map_or("X".into(), |server| format!("{:?}", server.role().kind()));
        let paused = if node.is_paused() { "(paused)" } else { "" };
        format!("{}:{name:.1}{}{paused}", node.id(), node.persistent().current_term)
    };
    state.cluster().nodes().iter().map(role).collect::<Vec<_>>().join(" ")
}

/// Returns the contents of the client's box: the pending requests and the latest reply.
fn client(state: &AppState) -> String {
    let mut items = Vec::new();
    for (server, value) in state.cluster().clients().pending_with_holders() {
        let request = value.map_or("read".to_owned(), |value| format!("“{value}”"));
        let status = server.map_or("will retry".to_owned(), |id| format!("pending at {id}"));
        items.push(format!("{request} {status}"));
    }
    let latest = layout::latest_client_activity(state.past(), state.cluster());
    let reply = latest.filter(|activity| activity.message.is_reply());
    items.extend(reply.map(|reply| format!("{} {:?}", reply.server, reply.message)));
    if items.is_empty() { "-".to_owned() } else { items.join(", ") }
}

/// With `--nocapture`, this prints the caption after every press for proofreading. `LESSONS="a b"`
/// prints only those lessons, and skips the comparison.
#[test]
fn the_course_matches_its_snapshot() {
    let only = env::var("LESSONS").ok();
    let is_wanted = |id: &str| only.as_ref().is_none_or(|ids| ids.split(' ').any(|one| one == id));
    let mut snapshot =
        "# The end of each page: roles and terms | client, and below them the caption.\n\
        # L is a leader, F a follower, C a candidate, P a pre-candidate, and X has crashed.\n"
            .to_owned();
    for lesson in lessons("en", is_wanted) {
        snapshot.push('\n');
        for page in pages(&presses(&lesson)) {
            let end = page.last().expect("a page has a state");
            println!("\n## {}", page_name(end));
            for state in page {
                let (done, count) = reading(state).steps();
                let asks =
                    reading(state).has_open_question() || state.playback().prompt().is_some();
                println!("{done}/{count}{} {}", if asks { '?' } else { ' ' }, caption(state));
            }
            let picture = format!("{} | {}", roles(end), client(end));
            println!("end: {picture}");
            let _ = writeln!(snapshot, "{} | {picture}\n    {}", page_name(end), caption(end));
        }
    }
    if only.is_none() {
        expect_file!["course.txt"].assert_eq(&snapshot);
    }
}

#[test]
fn no_caption_returns_while_a_step_plays() {
    for lesson in lessons("en", |_| true) {
        let animated = presented().after(ClockAction::Animate(true));
        let mut state = animated.after(LessonAction::Open(lesson, 0));
        let (mut frames, mut clock, mut at_ms) = (FrameClock::default(), 0.0, 0.0);
        let narrated = |state: &AppState| state.report().map(|report| report.step.position);
        while state.forward() != Some(Forward::End) {
            let (page, before) = (reading(&state).page(), narrated(&state));
            if state.is_moving() && state.forward() == Some(Forward::Skip) {
                at_ms += 100.0;
                let frame = frames.frame(&state, clock, at_ms);
                clock = frame.clock;
                state = frame.actions.into_iter().fold(state, AppState::after);
            } else {
                state = state.after(LessonAction::Forward);
            }
            let is_older = narrated(&state).is_some_and(|position| Some(position) < before);
            let is_on_page = reading(&state).page() == page;
            assert!(!(is_older && is_on_page), "{}: {}", page_name(&state), caption(&state));
        }
    }
}

#[test]
fn the_request_field_has_a_lessons_value_only_while_its_task_asks_for_it() {
    let mut tasks = 0;
    let typed = |state: &AppState| state.ui().typed_value().to_owned();
    for lesson in lessons("en", |_| true) {
        let states = presses(&lesson);
        for (state, next) in states.iter().zip(&states[1..]) {
            let value = typed(state);
            if value.is_empty() {
                continue;
            }
            tasks += 1;
            // A task stays hidden while its page's question is open.
            let task = reading(state).requested_action().or(reading(next).requested_action());
            let request = |command: &Command| matches!(command, Command::Request(_, sent) if sent.as_str() == value);
            let is_requested = matches!(task, Some(Instruction::Apply { commands, .. }) if commands.iter().any(request));
            assert!(is_requested, "{}: {value}", page_name(state));
            assert_eq!(
                typed(&next.clone().after(LessonAction::Backward)),
                value,
                "{}",
                page_name(state)
            );
            let left = state.clone().after(LessonAction::Leave);
            assert_eq!(typed(&left), "", "{}", page_name(state));
            assert_eq!(typed(&left.after(LessonAction::Return)), value, "{}", page_name(state));
            let edited = state.clone().after(UiAction::SetRequestValue("mine".to_owned()));
            assert_eq!(typed(&edited.after(LessonAction::Leave)), "mine", "{}", page_name(state));
        }
        let at_end = presented().after(LessonAction::Open(lesson.clone(), usize::MAX));
        assert_eq!(typed(&at_end), "", "{}", lesson.slug);
    }
    assert!(tasks >= 27, "{tasks}");
}
