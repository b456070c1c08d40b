//! Pages that ask: answers to choose from, a second try, and what was missed once more at the end.

use std::rc::Rc;

use app_state::{
    ACT_READER, AppState, ClockAction, ClusterAction, Forward, LessonAction, SeatAction,
    TravelAction,
};
use cluster::{Cluster, Settings};
use lesson::{Curriculum, Lesson};
use raft::ServerId;
use test_support::lessons::{QUESTIONS, lesson_file};

fn lesson() -> Rc<Lesson> {
    Rc::new(lesson::read("t", &lesson_file(&QUESTIONS)).expect("it is in order"))
}

fn reader() -> AppState {
    let session = AppState::new(Settings::default()).expect("the settings are in order");
    let follow = LessonAction::Follow(Rc::default(), &ACT_READER);
    session.after(ClockAction::Animate(false)).after(follow).after(LessonAction::Open(lesson(), 0))
}

fn chosen(session: &AppState, choices: &[usize]) -> AppState {
    choices.iter().fold(session.clone(), |session, nth| session.after(LessonAction::Choose(*nth)))
}

fn forward(session: &AppState) -> AppState {
    session.clone().after(LessonAction::Forward)
}

/// The page, whether it asks, and the table.
fn seen(session: &AppState) -> (usize, bool, Option<Forward>, Rc<Cluster>) {
    let reading = session.reading().expect("a lesson is open");
    let (page, asks) = (reading.page(), reading.has_open_question());
    (page, asks, session.forward(), session.cluster().clone())
}

fn first_tries(session: &AppState) -> (usize, usize) {
    session.reading().expect("a lesson is open").first_tries()
}

#[test]
fn a_wrong_answer_leaves_a_second_try_and_a_right_one_leads_on() {
    let start = reader();
    let wrong = chosen(&start, &[0]);
    let right = chosen(&wrong, &[1]);
    let asks = [&start, &wrong, &right].map(|session| seen(session).1);
    assert_eq!(asks, [true, true, false]);
    assert_eq!((first_tries(&right), first_tries(&chosen(&start, &[1]))), ((0, 1), (1, 1)));
    assert!(chosen(&right, &[0]) == right, "a question that is settled is not asked any more");
    assert!(chosen(&start, &[7]) == start, "there is no such answer");
    assert!(seen(&right.after(TravelAction::Undo)) == seen(&wrong), "a slip costs one key");
}

#[test]
fn who_reads_alone_may_pass_a_question() {
    let mut session = reader();
    while session.forward() != Some(Forward::End) {
        assert_ne!(session.forward(), Some(Forward::Reveal));
        session = forward(&session);
    }
    assert_eq!((seen(&session).0, first_tries(&session)), (2, (0, 0)));
}

/// A presenter is never stuck, and an answer that was only revealed scores for nobody.
#[test]
fn for_a_room_the_key_that_leads_on_shows_the_answer_first_and_back_hides_it_again() {
    let mut session = reader().after(LessonAction::Present(true));
    let mut trail = vec![seen(&session)];
    while session.forward() != Some(Forward::End) {
        session = forward(&session);
        trail.push(seen(&session));
    }
    let asked = trail.iter().filter(|place| place.2 == Some(Forward::Reveal)).count();
    assert_eq!((asked, first_tries(&session)), (3, (0, 0)));
    trail.pop();
    for before in trail.iter().rev() {
        session = session.after(LessonAction::Backward);
        assert!(seen(&session) == *before);
    }
}

#[test]
fn what_a_room_chooses_is_judged_when_the_answer_is_shown() {
    let marked = chosen(&reader().after(LessonAction::Present(true)), &[0, 1]);
    let answer = |session: &AppState| session.reading().expect("a lesson is open").answer();
    assert_eq!((answer(&marked).marked, answer(&marked).judged), (Some(1), 0));
    assert_eq!(marked.forward(), Some(Forward::Reveal));
    // The button of the presenter's window does what the key does.
    let shown = marked.after(SeatAction::ShowMe);
    assert_eq!((shown.forward(), first_tries(&shown)), (Some(Forward::Turn), (1, 1)));
}

/// All pages, with a first wrong answer on the second and the third.
fn at_the_end() -> AppState {
    let first = forward(&chosen(&reader(), &[1]));
    let second = forward(&forward(&forward(&chosen(&first, &[0, 1]))));
    chosen(&second, &[0, 2])
}

#[test]
fn what_was_missed_comes_once_more_at_its_table() {
    let end = at_the_end();
    assert_eq!((end.forward(), first_tries(&end)), (Some(Forward::Repeat), (1, 3)));
    let again = forward(&end);
    assert_eq!((seen(&again).0, again.forward()), (1, Some(Forward::Reveal)));
    assert_eq!(again.cluster().leader(), None, "as it was when the page asked");
    let last = forward(&chosen(&again, &[1]));
    assert_eq!((seen(&last).0, last.cluster().leader()), (2, ServerId::new(1)));
    let over = forward(&last);
    assert_eq!((over.forward(), first_tries(&over)), (Some(Forward::End), (1, 3)));
    let back = [LessonAction::Backward, LessonAction::Backward, LessonAction::Backward];
    let back = back.into_iter().fold(over, AppState::after);
    assert!(seen(&back) == seen(&end));
    let visited = last.after(LessonAction::Visit(Some(2)));
    assert!(seen(&visited) == seen(&end), "the browser's keys lead to the page itself");
}

#[test]
fn who_acts_at_a_table_that_is_there_once_more_can_take_it_back() {
    let again = forward(&at_the_end());
    let timeout = cluster::Command::Timeout(ServerId::new(1).expect("a number"));
    let acted = again.clone().after(ClusterAction::Do(timeout));
    assert_eq!(acted.forward(), Some(Forward::TakeBack));
    assert!(seen(&forward(&acted)) == seen(&again));
}

#[test]
fn answers_outlive_a_reload() {
    let end = at_the_end();
    let restored = |session: &AppState| {
        let (restored, _) = AppState::restored(&session.stored()).expect("it can be read");
        let restored = restored.after(ClockAction::Animate(false));
        restored.after(LessonAction::Resume(Some(lesson())))
    };
    let kept = restored(&end);
    assert!((seen(&kept), first_tries(&kept)) == (seen(&end), (1, 3)));
    // Who was asked once more is asked that again.
    let again = forward(&end);
    assert!(seen(&forward(&restored(&again))) == seen(&again));
}

#[test]
fn the_lesson_before_is_left_at_its_end_where_nothing_is_asked() {
    let next = Rc::new(Lesson { slug: "u".into(), order: 2, ..Lesson::clone(&lesson()) });
    let catalog = lesson::Catalog::new([Lesson::clone(&lesson()), Lesson::clone(&next)]);
    let curriculum = Curriculum { catalog: catalog.into(), plan: lesson::Plan::default() };
    let follow = LessonAction::Follow(curriculum.into(), &ACT_READER);
    let opened = reader().after(follow).after(LessonAction::Open(next.clone(), 0));
    let back = opened.after(LessonAction::Backward);
    assert_eq!((seen(&back).0, back.forward()), (2, Some(Forward::NextLesson(next))));
}

/// A repeated question belongs to an earlier state of the table; after a reload it is asked anew
/// from the end of the lesson.
#[test]
fn a_reload_while_a_question_is_asked_once_more_leaves_the_lesson_open() {
    let mut session = chosen(&reader(), &[0, 1]);
    while !session.reading().expect("it is open").is_repeated() {
        session = forward(&session);
    }
    let (restored, left_out) = AppState::restored(&session.stored()).expect("it comes back");
    let follow = LessonAction::Follow(Rc::default(), &ACT_READER);
    let restored = restored.after(follow).after(LessonAction::Resume(Some(lesson())));
    assert_eq!((left_out, restored.is_off_the_path()), (0, false));
    assert_eq!(restored.forward(), Some(Forward::Repeat));
    assert!(seen(&forward(&restored)) == seen(&session));
}
