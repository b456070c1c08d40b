//! Checks the countdowns of every lesson against the timeouts that follow them.

use std::rc::Rc;

use app_state::{AppState, Forward, LessonAction, ProgressAction};
use cluster::Command;
use lesson::Lesson;
use raft::{Micros, ServerId};
use raft_workshop::stage::paint::Painter;
use raft_workshop::stage::view::{StageOptions, stage};

use super::super::render;
use super::super::states::{apply, fresh};
use super::tasks::lessons;

/// Returns this state, and the state after each press of the forward key until the lesson ends.
fn frames(start: AppState) -> Vec<AppState> {
    let next = |state: &AppState| {
        (state.forward() != Some(Forward::End))
            .then(|| apply(state.clone(), [LessonAction::Forward]))
    };
    std::iter::successors(Some(start), next).collect()
}

fn opened(lesson: &Rc<Lesson>) -> AppState {
    apply(fresh(3), [LessonAction::Open(lesson.clone(), 0)])
}

fn page_number(state: &AppState) -> usize {
    state.lessons().open_reading().expect("a lesson is open").page() + 1
}

fn deadline(state: &AppState, id: ServerId) -> Option<Micros> {
    Some(diagnosis::election_timer(state.cluster().node(id)?.up()?)?.ends_at)
}

/// Returns whether a command overrides the countdowns on screen without the page saying so. A timer
/// that no command touches expires when its countdown says.
fn contradicts_countdowns(state: &AppState, command: &Command) -> bool {
    let (Command::Timeout(server) | Command::SetTimer(server, _)) = *command else { return false };
    let drawn = render::fragment(state, stage(state, StageOptions::default(), &Painter::default()));
    let is_shown = |id: &ServerId| drawn.has(&format!("[data-server={id}] [role=timer]"));
    let shown = state.cluster().servers().iter().filter(is_shown);
    let Some(earliest) = shown.filter_map(|id| deadline(state, id)).min() else { return false };
    let is_due = *command == Command::Timeout(server) && deadline(state, server) == Some(earliest);
    !is_due && !render::page(state).plain_text(".lesson-text").contains("we force")
}

/// Returns the numbers of the pages whose steps contradict their countdowns.
fn misleading_pages(lesson: &Rc<Lesson>) -> Vec<usize> {
    let mut pages = Vec::new();
    for pair in frames(opened(lesson)).windows(2) {
        let [before, after] = pair else { unreachable!("a window has two frames") };
        let press = before.position()..after.position();
        let commands = after.history().branch().commands().iter();
        let mut issued = commands.filter(|recorded| press.contains(&recorded.after));
        if page_number(before) == page_number(after)
            && issued.any(|recorded| contradicts_countdowns(before, &recorded.command))
        {
            pages.push(page_number(before));
        }
    }
    pages
}

/// Returns `candidate` and `game-3` with the scripts that they had in release 0.1.4.
fn earlier_lessons() -> [Rc<Lesson>; 2] {
    let candidate = include_str!("../../../static/lessons/en/candidate.md")
        .replace("seed 2", "seed 1")
        .replace("expect S2 timer >= 150ms", "timer S2 40ms")
        .replace("expect S3 timer >= 100ms", "timer S3 60ms");
    let game = include_str!("../../../static/lessons/en/game-3.md").replace("seed 15", "seed 1");
    [("candidate", candidate), ("game-3", game)]
        .map(|(slug, text)| Rc::new(lesson::read(slug, &text).expect("the lesson is valid")))
}

#[test]
fn a_countdown_agrees_with_the_timeout_that_follows_unless_the_page_says_that_it_is_forced() {
    for lesson in lessons() {
        assert_eq!(misleading_pages(&lesson), [0_usize; 0], "{}", lesson.slug);
    }
}

#[test]
fn a_timer_or_a_timeout_that_contradicts_the_countdowns_is_detected() {
    let is_misleading = |text: &str, line: &str| {
        let source = format!(
            "---\ntitle: T\nsummary: S\nminutes: 1\norder: 1\n---\n\n\
             {text} [one](#S1-timer) of [three](#S2-timer) [timers](#S3-timer).\n\n\
             ```raft\ncluster 3\nrun 10ms\n{line}\n```\n"
        );
        let lesson = lesson::read("countdowns", &source).expect("the lesson is valid");
        !misleading_pages(&Rc::new(lesson)).is_empty()
    };
    let lines = ["timer S1 1ms", "timeout S1", "timeout S2", "timeout S3"];
    let [timer, timeouts @ ..] = lines.map(|line| is_misleading("Watch", line));
    assert!(timer);
    // Only the server with the shortest countdown may time out.
    assert_eq!(timeouts.into_iter().filter(|is_detected| *is_detected).count(), 2);
    assert_eq!(lines.map(|line| is_misleading("Here we force", line)), [false; 4]);
}

#[test]
fn progress_that_was_saved_with_an_earlier_script_keeps_its_run_and_page_and_can_continue() {
    let lessons = lessons();
    for earlier in earlier_lessons() {
        let current = lessons.iter().find(|lesson| lesson.slug == earlier.slug);
        for saved in frames(opened(&earlier)) {
            let (restored, _) = AppState::restored(&saved.stored()).expect("the run replays");
            let resumed = apply(restored, [ProgressAction::Resume(current.cloned())]);
            assert!(saved.position() == 0 || resumed.cluster() == saved.cluster());
            assert_eq!(page_number(&resumed), page_number(&saved));
            assert_eq!(frames(resumed).last().map(page_number), Some(earlier.pages.len()));
        }
    }
}
