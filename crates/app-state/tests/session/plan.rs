//! Two keys lead through plans and through the whole curriculum: one on, one exactly back.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, Forward, LessonAction, MAX_UNDO, Panel, SeatAction,
    TravelAction, UiAction,
};
use cluster::{Cluster, Settings};
use lesson::{Catalog, Curriculum, Plan};

/// The role-play on paper, as README.md has it.
const ROLE_PLAY: &str = "game-0,your-sheet,game-1,game-2,game-3,game-4,game-5";

/// The five properties: in each a run stops where one falls.
const PROPERTIES: &str =
    "election-safety,leader-append-only,log-matching,leader-completeness,state-machine-safety";

const PLANS: [&str; 4] = [ROLE_PLAY, PROPERTIES, "terms,game-1", "old-term"];

const LANGUAGES: [&str; 3] = ["en", "ru", "zh"];

/// The lessons of this language.
pub(super) fn catalog(lang: &str) -> Rc<Catalog> {
    let folder = format!("{}/../../static/lessons/{lang}", env!("CARGO_MANIFEST_DIR"));
    let files = std::fs::read_dir(folder).expect("there are lessons");
    let paths = files.map(|file| file.expect("it is there").path());
    let lesson = |path: std::path::PathBuf| {
        let slug = path.file_stem().and_then(|stem| stem.to_str()).expect("it has a name");
        let text = std::fs::read_to_string(&path).expect("it can be read");
        lesson::read(slug, &text).expect("it is in order")
    };
    Rc::new(Catalog::new(paths.map(lesson)))
}

/// A page that follows this plan; without one, the course.
pub(super) fn following(catalog: &Rc<Catalog>, plan: &str) -> AppState {
    let (plan, left_out) = Plan::read(plan, catalog);
    assert!(left_out.unknown.is_empty(), "{left_out:?}");
    let session = AppState::new(Settings::default()).expect("the settings are in order");
    let curriculum = Curriculum { catalog: catalog.clone(), plan };
    session
        .after(ClockAction::Animate(false))
        .after(LessonAction::Follow(curriculum.into(), &app_state::ACT_READER))
}

/// Where a lesson is, and the table.
type Read = ((String, usize, (usize, usize)), u64, Rc<Cluster>);

/// The presenter's view: the next move forward and, unless the plan covers them, the lesson and the
/// table.
fn seen(session: &AppState) -> (Option<Forward>, Option<Read>) {
    let read = session.reading().filter(|_| session.panel != Some(Panel::Plan)).map(|reading| {
        let place = (reading.lesson().slug.clone(), reading.page(), reading.steps());
        (place, session.place(), session.cluster().clone())
    });
    (session.forward(), read)
}

/// Where somebody is who leads, in a few words.
fn place(session: &AppState) -> String {
    let (forward, read) = seen(session);
    format!("{:?} before {forward:?}", read.map(|(place, ..)| place))
}

/// Goes on to the end, and all the way back; how many lessons were opened. What was done before the last
/// acts that can be taken back is shown once more, without what was asked at a seat.
fn leads_on_and_back(mut session: AppState) -> usize {
    let mut trail = vec![(seen(&session), place(&session))];
    let mut lessons = 0;
    while session.forward() != Some(Forward::End) {
        let next = session.forward();
        let opens = matches!(next, Some(Forward::NextLesson(_) | Forward::StartPlan(_)));
        lessons += usize::from(opens);
        session = session.after(LessonAction::Forward);
        assert_eq!(session.notice, None);
        trail.push((seen(&session), place(&session)));
    }
    trail.pop();
    for (before, words) in trail.iter().rev().take(MAX_UNDO) {
        session = session.after(LessonAction::Backward);
        assert_eq!(session.notice, None);
        assert!(seen(&session) == *before, "{} is not {words}", place(&session));
    }
    while trail.len() > MAX_UNDO && session.has_backward() {
        session = session.after(LessonAction::Backward);
        assert_eq!(session.notice, None);
    }
    assert!(!session.has_backward());
    lessons
}

/// A lesson that can't go on says so, and would never end.
fn led_to_end(mut session: AppState) -> AppState {
    while session.forward() != Some(Forward::End) {
        session = session.after(LessonAction::Forward);
        assert_eq!(session.notice, None);
    }
    session
}

fn on_the_plan(catalog: &Rc<Catalog>, plan: &str) -> AppState {
    following(catalog, plan).after(UiAction::TogglePanel(Panel::Plan))
}

#[test]
fn forward_leads_from_the_start_of_a_plan_to_its_end_and_back_undoes_exactly_that() {
    for lang in LANGUAGES {
        let catalog = catalog(lang);
        for plan in PLANS {
            let lessons = leads_on_and_back(on_the_plan(&catalog, plan));
            assert_eq!(lessons, plan.split(',').count(), "{lang} {plan}");
        }
    }
}

#[test]
fn forward_leads_through_the_whole_course_and_back() {
    for lang in LANGUAGES {
        let catalog = catalog(lang);
        let first = catalog.lessons()[0].clone();
        let session = following(&catalog, "").after(LessonAction::Open(first, 0));
        assert_eq!(leads_on_and_back(session) + 1, catalog.lessons().len());
    }
}

/// A presenter shows Figure 8 with one key, and the room is still there at its end.
#[test]
fn figure_8_takes_at_most_25_presses() {
    let catalog = catalog("en");
    let lesson = catalog.get("old-term").expect("it is there").clone();
    let mut session = following(&catalog, "").after(LessonAction::Open(lesson, 0));
    let mut presses = 0;
    while !matches!(session.forward(), Some(Forward::NextLesson(_))) {
        session = session.after(LessonAction::Forward);
        assert_eq!(session.notice, None);
        presses += 1;
    }
    assert!(presses <= 25, "{presses}");
}

/// This holds even if an animation is still running when the key is pressed.
#[test]
fn where_steps_are_shown_as_motion_the_same_two_keys_lead_as_far() {
    let start = on_the_plan(&catalog("en"), ROLE_PLAY).after(ClockAction::Animate(true));
    let mut session = led_to_end(start.clone());
    let last = session.reading().map(|reading| reading.lesson().slug.clone());
    assert_eq!(last.as_deref(), Some("game-5"));
    while session.has_backward() {
        session = session.after(LessonAction::Backward);
    }
    assert!(seen(&session) == seen(&start));
}

/// Other clickers send the arrows.
#[test]
fn the_arrows_lead_like_the_keys_of_a_clicker() {
    let mut session = on_the_plan(&catalog("en"), ROLE_PLAY);
    while session.forward() != Some(Forward::End) {
        let arrow = session.clone().after(ClockAction::Step);
        let back = arrow.clone().after(TravelAction::Back);
        assert!(seen(&back) == seen(&session), "{} is not {}", place(&back), place(&session));
        session = session.after(LessonAction::Forward);
        assert!(seen(&arrow) == seen(&session), "{} is not {}", place(&arrow), place(&session));
    }
}

#[test]
fn after_a_run_that_has_stopped_forward_leads_on() {
    let catalog = catalog("en");
    let mut session = on_the_plan(&catalog, PROPERTIES);
    let mut stopped = 0;
    while session.forward() != Some(Forward::End) {
        stopped += usize::from(session.cluster().violation().is_some());
        session = session.after(LessonAction::Forward);
        assert_eq!(session.notice, None);
    }
    assert!(stopped > 5, "{stopped}");
}

/// The run is not seen.
#[test]
fn under_the_plan_no_key_steps_the_run() {
    let session = on_the_plan(&catalog("en"), "terms,game-1").after(ClockAction::ToggleHold);
    for start in [
        Action::Lesson(LessonAction::Forward),
        Action::Clock(ClockAction::Step),
        Action::Clock(ClockAction::PlayPause),
    ] {
        let started = session.clone().after(start);
        assert_eq!(started.panel, None);
        assert_eq!(started.reading().map(|it| it.lesson().slug.as_str()), Some("terms"));
    }
    for back in [Action::Lesson(LessonAction::Backward), Action::Travel(TravelAction::Back)] {
        assert!(session.clone().after(back) == session);
    }
    let over = led_to_end(on_the_plan(&catalog("en"), "terms"));
    assert!(over.clone().after(ClockAction::Step) == over);
}

#[test]
fn back_from_a_lesson_opened_by_itself_leads_to_the_end_of_the_one_before() {
    let catalog = catalog("en");
    let terms = catalog.get("terms").expect("there is such a lesson");
    let game = catalog.get("game-1").expect("there is such a lesson");
    let mut led = following(&catalog, "terms,game-1").after(LessonAction::Open(terms.clone(), 0));
    while led.forward() != Some(Forward::NextLesson(game.clone())) {
        led = led.after(LessonAction::Forward);
    }
    let opened = following(&catalog, "terms,game-1").after(LessonAction::Open(game.clone(), 0));
    let back = opened.clone().after(LessonAction::Backward);
    assert!(seen(&back) == seen(&led), "{} is not {}", place(&back), place(&led));
    assert!(seen(&back.after(TravelAction::Redo)) == seen(&opened));
}

/// The forward key also submits the answer at a seat, once the reader has chosen one.
#[test]
fn forward_gives_the_answer_that_the_reader_has_chosen() {
    let mut session = on_the_plan(&catalog("en"), "game-1");
    while session.asked().is_none() {
        session = session.after(LessonAction::Forward);
    }
    assert_eq!(session.forward(), Some(Forward::ShowAnswer));
    let turn = session.asked().expect("it is asked").turn.clone();
    for (nth, question) in turn.questions().iter().enumerate() {
        let answer = question.choices.last().cloned().or(question.present.clone());
        session = session.after(SeatAction::Choose(nth, answer.expect("it can be answered")));
    }
    assert_eq!(session.forward(), Some(Forward::Answer));
    let answered = session.after(LessonAction::Forward);
    assert!(answered.verdict().is_some_and(|verdict| verdict.answers.is_some()));
}
