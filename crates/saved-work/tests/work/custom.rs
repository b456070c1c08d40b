//! Tests the progress in custom lessons, and the copies of their sources.

use std::rc::Rc;

use app_state::{Action, AppState, LessonAction, ProgressAction, SeatAction};
use cluster::Settings;
use lesson::{FROM_A_FILE, Lesson, MAX_LESSON_BYTES};
use saved_work::custom_lessons::{find, name_of, remember};
use saved_work::{PLAN_KEY, StorageArea};
use share::{Saved, link};

use super::browser::{Area, Tab, next_visit};

/// Returns a custom lesson. A page that ends in `?` is a question whose first choice is correct. Every page
/// has a speaker note.
pub fn custom(title: &str, pages: &[&str]) -> Rc<Lesson> {
    let page = |text: &&str| {
        let choices =
            if text.ends_with('?') { "\n\n- [x] This\n  Yes.\n- [ ] That\n  No." } else { "" };
        format!("---\n\n{text}{choices}\n\n???\n\nSECRET\n\n")
    };
    let pages: String = pages.iter().map(page).collect();
    parsed(&format!("---\ntitle: {title}\nsummary: S\nminutes: 1\norder: 1\n{pages}"))
}

fn parsed(source: &str) -> Rc<Lesson> {
    let lesson = lesson::read(FROM_A_FILE, source).expect("the lesson is valid");
    Lesson { source: Some(source.into()), ..lesson }.into()
}

pub fn teacher_in(lesson: &Rc<Lesson>) -> AppState {
    AppState::new(Settings::default())
        .expect("the settings are valid")
        .after(LessonAction::Open(lesson.clone(), 0))
}

/// Opens a link as the page does. `built_in` is its lesson, unless that is a custom one.
pub fn open_link(tab: &mut Tab, saved: &Saved, built_in: Option<Rc<Lesson>>) {
    let opened = link::open(&link::to_fragment(saved).expect("it fits")).expect("the link opens");
    tab.act(Action::open(opened));
    let lesson = tab.state.lessons().source_to_resume().map(|source| parsed(source));
    tab.act(ProgressAction::Resume(lesson.or(built_in)));
}

fn student(shared: &Area, lesson: &Rc<Lesson>) -> Tab {
    let mut tab = Tab::open(shared);
    open_link(&mut tab, &teacher_in(lesson).lesson_for_class().expect("a lesson is open"), None);
    tab
}

/// Returns the page and the number of correct answers that the class link opens with.
fn place(shared: &Area, lesson: &Rc<Lesson>) -> (usize, usize) {
    let tab = student(&shared.detached(), lesson);
    (tab.state.lessons().reading().expect("it is open").page(), tab.state.lessons().first_tries().0)
}

#[test]
fn a_class_link_continues_after_its_author_has_edited_the_lesson() {
    let shared = Area::default();
    let pages = ["Strat.", "One?", "Two?", "Three?", "End."];
    student(&shared, &custom("T", &pages)).study(5, 0);
    assert_eq!(place(&shared, &custom("T", &pages)), (3, 2));
    assert_eq!(
        place(&shared, &custom("T", &["Start.", "New.", "One?", "Two?", "Three?", "End."])),
        (4, 2)
    );
    assert_eq!(
        place(&shared, &custom("T", &["Strat.", "One?", "Edited?", "Three?", "End."])),
        (1, 1)
    );
    assert_eq!(place(&shared, &custom("T", &["Strat.", "One?", "One?", "End."])), (1, 1));
    assert_eq!(place(&shared, &custom("Another title", &pages)), (0, 0));
}

#[test]
fn lessons_that_share_a_title_have_their_own_scores() {
    let shared = Area::default();
    let [first, second] =
        ["One?", "Two?"].map(|question| custom("T", &["Start.", question, "End."]));
    student(&shared, &first).study(9, 1);
    student(&shared, &first).study(9, 0);
    assert_eq!(
        (place(&shared, &second), next_visit(&shared).lessons().results(&second)),
        ((0, 0), Vec::new())
    );
    student(&shared, &second).study(9, 1);
    for (lesson, expected) in [(first, &[(1, true), (0, true)][..]), (second, &[(0, true)])] {
        let results = next_visit(&shared).lessons().results(&lesson);
        let scores: Vec<_> =
            results.iter().map(|result| (result.correct, result.is_finished)).collect();
        assert_eq!(scores, expected);
    }
}

#[test]
fn an_attempt_at_a_lesson_with_the_same_title_and_question_does_not_reopen_a_finished_one() {
    let shared = Area::default();
    let [first, second] =
        ["Two?", "Other?"].map(|question| custom("T", &["One?", question, "End."]));
    student(&shared, &first).study(9, 0);
    student(&shared, &second).study(9, 0);
    student(&shared, &second).study(1, 1);
    let tab = student(&shared, &first);
    assert!(!tab.state.lessons().has_score());
    assert_eq!(
        tab.state.lessons().other_results().iter().map(|result| result.correct).collect::<Vec<_>>(),
        [2, 0]
    );
}

#[test]
fn a_corrected_question_hides_no_earlier_attempt() {
    let shared = Area::default();
    let [first, corrected] =
        ["Tow?", "Two?"].map(|question| custom("T", &["One?", question, "End."]));
    student(&shared, &first).study(9, 0);
    student(&shared, &first).study(9, 1);
    student(&shared, &corrected).study(9, 1);
    let results = next_visit(&shared).lessons().results(&corrected);
    assert_eq!(
        results.iter().map(|result| (result.correct, result.is_finished)).collect::<Vec<_>>(),
        [(0, true), (1, false)]
    );
}

#[test]
fn finishing_a_lesson_with_the_same_title_does_not_make_a_retake_look_edited() {
    let shared = Area::default();
    let [first, second] =
        ["Two?", "Other?"].map(|question| custom("T", &["One?", question, "End."]));
    student(&shared, &first).study(9, 0);
    student(&shared, &first).study(1, 1);
    student(&shared, &second).study(9, 0);
    let tab = student(&shared, &first);
    assert!(!tab.state.lessons().is_reopened());
    assert_eq!(tab.work.lessons().results(&first)[0].correct, 2);
}

#[test]
fn paging_through_a_teachers_link_answers_nothing() {
    let lesson = custom("T", &["One?", "Two?", "End."]);
    let answer =
        |teacher: AppState, _| teacher.after(LessonAction::Choose(0)).after(LessonAction::Forward);
    let mut saved = (0..2).fold(teacher_in(&lesson), answer).linkable();
    // Progress that does not fit the run opens by its page alone.
    let progress = saved.attachments.lesson.as_mut().and_then(|lesson| lesson.progress.as_mut());
    progress.expect("it has progress").checkpoints[0].line = 9;
    let mut tab = Tab::open(&Area::default());
    open_link(&mut tab, &saved, None);
    for action in [LessonAction::Backward, LessonAction::Backward, LessonAction::Forward] {
        tab.act(action);
    }
    assert_eq!(tab.work.lessons().results(&lesson), []);
}

#[test]
fn correcting_the_key_asks_only_that_question_again() {
    let (shared, wrong) = (Area::default(), custom("T", &["One?", "Two?", "End."]));
    student(&shared, &wrong).study(9, 0);
    let source = wrong.source.as_deref().expect("it has a source");
    let mut tab = student(&shared, &parsed(&source.replacen("[ ]", "[x]", 1)));
    assert!(tab.state.lessons().is_reopened() && tab.state.lessons().is_first_try());
    tab.study(3, 1);
    assert_eq!(
        (tab.state.lessons().first_tries(), tab.state.lessons().is_completed()),
        ((2, 2), true)
    );
}

/// A page on which the learner plays S3, and must grant one vote and deny the next.
const TWO_VOTES: &str = "Vote.\n\n```raft\ncluster 3\nhold\ntimeout S1\ntimeout S2\nask S3\ndeliver S1->S3\ndeliver S2->S3\n```";

/// Goes on to the next prompt, and answers it correctly or has its answer revealed.
fn play_turn(tab: &mut Tab, is_correct: bool) {
    while tab.state.playback().prompt().is_none() {
        tab.act(LessonAction::Forward);
    }
    let prompt = tab.state.playback().prompt().cloned().expect("a prompt is open");
    for (nth, question) in prompt.turn.questions().iter().enumerate().filter(|_| is_correct) {
        tab.act(SeatAction::Choose(nth, question.correct.clone()));
    }
    tab.act(if is_correct { SeatAction::Answer } else { SeatAction::Reveal });
}

#[test]
fn a_second_exercise_on_a_page_counts_after_a_visit_and_in_a_finished_lesson() {
    let lesson = custom("T", &["One?", TWO_VOTES, "End."]);
    for was_finished in [false, true] {
        let shared = Area::default();
        let earlier = if was_finished { custom("T", &["One?", "End."]) } else { lesson.clone() };
        student(&shared, &earlier).study(2, 0);
        let mut tab = student(&shared, &lesson);
        play_turn(&mut tab, true);
        if !was_finished {
            tab = student(&shared, &lesson);
            play_turn(&mut tab, true);
        }
        assert_eq!(tab.state.lessons().first_tries(), (2, 2));
        play_turn(&mut tab, false);
        assert_eq!(next_visit(&shared).lessons().results(&lesson)[0].correct, 1);
    }
}

#[test]
fn a_link_to_a_teachers_end_gives_no_score_and_nothing_to_retry() {
    let teacher = teacher_in(&custom("T", &["One?", "End."])).after(LessonAction::Choose(1));
    let mut tab = Tab::open(&Area::default());
    open_link(&mut tab, &teacher.after(LessonAction::Forward).linkable(), None);
    let lessons = tab.state.lessons();
    assert!(lessons.reading().is_some_and(|reading| reading.is_over()));
    assert!(!lessons.has_score() && !lessons.can_repeat());
}

#[test]
fn the_id_of_a_question_is_stable() {
    let lesson = custom("A  quiz", &["Who\nwins?", "Who wins?"]);
    assert_eq!(
        (lesson.progress_id(), lesson.page_ids()),
        ("custom: A quiz".to_owned(), vec![10_346_058_020_641_423_409, 15_868_646_133_326_615_342])
    );
}

#[test]
fn the_latest_sources_are_kept_until_homework_needs_their_room() {
    let (shared, long) = (Area::default(), |letter: &str| letter.repeat(MAX_LESSON_BYTES - 9));
    for source in [long("a"), "short".to_owned(), long("b"), long("c"), "short".to_owned()] {
        remember(&shared, &source);
    }
    let is_kept = |source: &str| find(&shared, &name_of(source)).as_deref() == Some(source);
    assert_eq!(
        [&long("a"), &long("b"), &long("c"), "short"].map(is_kept),
        [false, true, true, true]
    );
    shared.leave_room(0);
    assert!(next_visit(&shared).set(PLAN_KEY, "terms"));
    assert_eq!(shared.keys(), [PLAN_KEY]);
}
