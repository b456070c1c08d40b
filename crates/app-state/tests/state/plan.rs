//! Tests of moving through a *plan* (a workshop's list of lessons) and through the whole course
//! with only the forward and back keys. The back key must exactly reverse the forward key.

use std::rc::Rc;

use app_state::keys::{Effect, KeyPress, Screen};
use app_state::{
    Action, AppState, ClockAction, Forward, LessonAction, MAX_UNDO, Panel, SeatAction,
    TravelAction, UiAction,
};
use cluster::{Cluster, Settings};
use lesson::{Catalog, Curriculum, Plan, Track};

/// The plan for the paper role-play.
const ROLE_PLAY: &str = "game-0,your-sheet,game-1,game-2,game-3,game-4,game-5";

/// The lessons on the five safety properties, each of which ends in a violation.
const PROPERTIES: &str =
    "election-safety,leader-append-only,log-matching,leader-completeness,state-machine-safety";

const PLANS: [&str; 4] = [ROLE_PLAY, PROPERTIES, "terms,game-1", "old-term"];

const LANGUAGES: [&str; 3] = ["en", "ru", "zh"];

/// Loads the lessons of a language.
pub(super) fn catalog(lang: &str) -> Rc<Catalog> {
    let dir = format!("{}/../../static/lessons/{lang}", env!("CARGO_MANIFEST_DIR"));
    let files = std::fs::read_dir(dir).expect("there are lessons");
    let paths = files.map(|file| file.expect("the entry is readable").path());
    let lesson = |path: std::path::PathBuf| {
        let slug = path.file_stem().and_then(|stem| stem.to_str()).expect("the file has a name");
        let text = std::fs::read_to_string(&path).expect("the lesson is readable");
        lesson::read(slug, &text).expect("the lesson is valid")
    };
    Rc::new(Catalog::new(paths.map(lesson)))
}

/// Returns a state that follows this plan or, if it is empty, the whole course.
pub(super) fn following(catalog: &Rc<Catalog>, plan: &str) -> AppState {
    let (plan, omitted) = Plan::read(plan, catalog);
    assert!(omitted.unknown.is_empty(), "{omitted:?}");
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let curriculum = Curriculum { catalog: catalog.clone(), plan };
    state
        .after(ClockAction::Animate(false))
        .after(LessonAction::InstallCurriculum(curriculum.into()))
}

/// The progress in a lesson, the position in the run, and the cluster.
type LessonState = ((String, usize, (usize, usize)), u64, Rc<Cluster>);

/// Returns what the presenter sees: the forward action and, unless the plan covers them, the lesson
/// and the cluster.
fn visible_state(state: &AppState) -> (Option<Forward>, Option<LessonState>) {
    let lesson = state.lessons().reading().filter(|_| state.ui().panel() != Some(Panel::Plan)).map(
        |reading| {
            let position = (reading.lesson().slug.clone(), reading.page(), reading.steps());
            (position, state.position(), state.cluster().clone())
        },
    );
    (state.forward(), lesson)
}

/// Describes the current position for an assertion message.
fn describe(state: &AppState) -> String {
    let (forward, lesson) = visible_state(state);
    format!("{:?} before {forward:?}", lesson.map(|(position, ..)| position))
}

/// Goes forward to the end and all the way back, and returns the number of lessons opened. Steps
/// beyond the undo limit are replayed without their prompts, so they are not compared.
fn forward_and_back(mut state: AppState) -> usize {
    let mut trail = vec![(visible_state(&state), describe(&state))];
    let mut lessons = 0;
    while state.forward() != Some(Forward::End) {
        let next = state.forward();
        let opens = matches!(next, Some(Forward::NextLesson(_) | Forward::StartPlan(_)));
        lessons += usize::from(opens);
        state = state.after(LessonAction::Forward);
        assert_eq!(state.ui().notice(), None);
        trail.push((visible_state(&state), describe(&state)));
    }
    trail.pop();
    for (before, description) in trail.iter().rev().take(MAX_UNDO) {
        state = state.after(LessonAction::Backward);
        assert_eq!(state.ui().notice(), None);
        assert!(visible_state(&state) == *before, "{} != {description}", describe(&state));
    }
    while trail.len() > MAX_UNDO && state.has_backward() {
        state = state.after(LessonAction::Backward);
        assert_eq!(state.ui().notice(), None);
    }
    assert!(!state.has_backward());
    lessons
}

/// Goes forward to the end. Checking for a notice prevents an endless loop on a stuck lesson.
fn forward_to_end(mut state: AppState) -> AppState {
    while state.forward() != Some(Forward::End) {
        state = state.after(LessonAction::Forward);
        assert_eq!(state.ui().notice(), None);
    }
    state
}

fn at_plan_overview(catalog: &Rc<Catalog>, plan: &str) -> AppState {
    following(catalog, plan).after(UiAction::TogglePanel(Panel::Plan))
}

#[test]
fn back_exactly_reverses_forward_through_a_plan() {
    for lang in LANGUAGES {
        let catalog = catalog(lang);
        for plan in PLANS {
            let lessons = forward_and_back(at_plan_overview(&catalog, plan));
            assert_eq!(lessons, plan.split(',').count(), "{lang} {plan}");
        }
    }
}

#[test]
fn forward_leads_through_the_whole_course_and_back() {
    for lang in LANGUAGES {
        let catalog = catalog(lang);
        let first = catalog.lessons()[0].clone();
        let state = following(&catalog, "").after(LessonAction::Open(first, 0));
        assert_eq!(forward_and_back(state) + 1, catalog.lessons().len());
    }
}

/// The lesson on Figure 8 of the Raft paper must be short enough to hold an audience's attention.
#[test]
fn figure_8_takes_at_most_45_presses() {
    let catalog = catalog("en");
    let lesson = catalog.get("old-term").expect("the lesson exists").clone();
    let mut state = following(&catalog, "").after(LessonAction::Open(lesson, 0));
    let mut presses = 0;
    while !matches!(state.forward(), Some(Forward::NextLesson(_))) {
        state = state.after(LessonAction::Forward);
        assert_eq!(state.ui().notice(), None);
        presses += 1;
    }
    assert!(presses <= 45, "{presses}");
}

/// Each key is pressed while the previous step may still be animating.
#[test]
fn navigation_works_the_same_with_animations() {
    let start = at_plan_overview(&catalog("en"), ROLE_PLAY).after(ClockAction::Animate(true));
    let mut state = forward_to_end(start.clone());
    let last = state.lessons().reading().map(|reading| reading.lesson().slug.clone());
    assert_eq!(last.as_deref(), Some("game-5"));
    while state.has_backward() {
        state = state.after(LessonAction::Backward);
    }
    assert!(visible_state(&state) == visible_state(&start));
}

fn after_key(state: AppState, key: &str, screen: Screen) -> AppState {
    let press = KeyPress { key: key.to_owned(), ..KeyPress::default() };
    match state.route_key(&press, screen) {
        Some(Effect::Dispatch(action)) => state.after(action),
        other => panic!("{key} has the effect {other:?}"),
    }
}

#[test]
fn both_kinds_of_clicker_get_through_every_track() {
    let catalog = catalog("en");
    for track in Track::ALL {
        for key in ["PageDown", "ArrowRight"] {
            let mut state = at_plan_overview(&catalog, &track.slugs().join(","));
            let mut visited = Vec::new();
            while state.forward() != Some(Forward::End) {
                state = after_key(state, key, Screen::Projected);
                assert!(!state.has_diverged(), "{key} at {}", describe(&state));
                visited
                    .extend(state.lessons().reading().map(|reading| reading.lesson().slug.clone()));
            }
            visited.dedup();
            assert_eq!(visited, track.slugs(), "{key}");
        }
    }
}

#[test]
fn step_steps_the_simulation_of_a_finished_lesson() {
    let catalog = catalog("en");
    for lesson in catalog.lessons() {
        let end = at_plan_overview(&catalog, ROLE_PLAY)
            .after(LessonAction::Open(lesson.clone(), usize::MAX));
        let stepped = end.clone().after(ClockAction::Step);
        let reading = stepped.lessons().open_reading().expect("the lesson stays open");
        assert_eq!((&reading.lesson().slug, stepped.ui().panel()), (&lesson.slug, None));
        if stepped.playback().prompt().is_none() {
            let can_step = end.timeline().check_step().is_ok();
            assert_eq!(stepped.position() > end.position(), can_step, "{}", lesson.slug);
            assert!(stepped.forward() == end.forward(), "{}", lesson.slug);
        }
    }
}

/// Some presentation clickers send arrow keys instead of Page Up and Page Down.
#[test]
fn the_arrow_keys_navigate_like_a_clicker() {
    let mut state = at_plan_overview(&catalog("en"), ROLE_PLAY);
    while state.forward() != Some(Forward::End) {
        let arrow = after_key(state.clone(), "ArrowRight", Screen::Page);
        let back = arrow.clone().after(TravelAction::Back);
        assert!(
            visible_state(&back) == visible_state(&state),
            "{} != {}",
            describe(&back),
            describe(&state)
        );
        state = state.after(LessonAction::Forward);
        assert!(
            visible_state(&arrow) == visible_state(&state),
            "{} != {}",
            describe(&arrow),
            describe(&state)
        );
    }
}

#[test]
fn forward_continues_after_a_violation() {
    let catalog = catalog("en");
    let mut state = at_plan_overview(&catalog, PROPERTIES);
    let mut stopped = 0;
    while state.forward() != Some(Forward::End) {
        stopped += usize::from(state.cluster().violation().is_some());
        state = state.after(LessonAction::Forward);
        assert_eq!(state.ui().notice(), None);
    }
    assert!(stopped > 3, "{stopped}");
}

/// The plan overview hides the cluster, so the user would not see such a step.
#[test]
fn no_key_steps_the_run_while_the_plan_is_open() {
    let state = at_plan_overview(&catalog("en"), "terms,game-1").after(ClockAction::ToggleHold);
    for start in [
        Action::Lesson(LessonAction::Forward),
        Action::Clock(ClockAction::Step),
        Action::Clock(ClockAction::PlayPause),
    ] {
        let started = state.clone().after(start);
        assert_eq!(started.ui().panel(), None);
        assert_eq!(started.lessons().reading().map(|it| it.lesson().slug.as_str()), Some("terms"));
    }
    for back in [Action::Lesson(LessonAction::Backward), Action::Travel(TravelAction::Back)] {
        assert!(state.clone().after(back) == state);
    }
    let over = forward_to_end(at_plan_overview(&catalog("en"), "terms"));
    assert!(over.clone().after(ClockAction::Step) == over);
}

#[test]
fn back_from_a_directly_opened_lesson_leads_to_the_end_of_the_previous_one() {
    let catalog = catalog("en");
    let terms = catalog.get("terms").expect("the lesson exists");
    let game = catalog.get("game-1").expect("the lesson exists");
    let mut guided =
        following(&catalog, "terms,game-1").after(LessonAction::Open(terms.clone(), 0));
    while guided.forward() != Some(Forward::NextLesson(game.clone())) {
        guided = guided.after(LessonAction::Forward);
    }
    let opened = following(&catalog, "terms,game-1").after(LessonAction::Open(game.clone(), 0));
    let back = opened.clone().after(LessonAction::Backward);
    assert!(
        visible_state(&back) == visible_state(&guided),
        "{} != {}",
        describe(&back),
        describe(&guided)
    );
    assert!(visible_state(&back.after(TravelAction::Redo)) == visible_state(&opened));
}

/// The forward key also submits the answers to a prompt, once the user has chosen them.
#[test]
fn forward_submits_the_chosen_answers() {
    let mut state = at_plan_overview(&catalog("en"), "game-1");
    while state.playback().prompt().is_none() {
        state = state.after(LessonAction::Forward);
    }
    assert_eq!(state.forward(), Some(Forward::ShowAnswer));
    let turn = state.playback().prompt().expect("a prompt is open").turn.clone();
    for (nth, question) in turn.questions().iter().enumerate() {
        let answer = question.choices.last().cloned().or(question.previous.clone());
        state = state.after(SeatAction::Choose(nth, answer.expect("the prompt can be answered")));
    }
    assert_eq!(state.forward(), Some(Forward::Answer));
    let answered = state.after(LessonAction::Forward);
    assert!(answered.seats().verdict().is_some_and(|verdict| verdict.answers.is_some()));
}
