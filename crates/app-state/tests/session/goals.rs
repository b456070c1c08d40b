//! Pages with a goal: every way to it counts, and one is written for who wants to see it.

use std::rc::Rc;

use app_state::{
    ACT_READER, AppState, ClockAction, ClusterAction, Forward, LessonAction, RECENT_MOMENTS,
    TravelAction,
};
use cluster::{Command, Settings};
use raft::ServerId;
use script::ActKind;
use test_support::lessons::{TASK, lesson_file};
use test_support::s;

fn reader() -> AppState {
    reads(&lesson_file(&TASK))
}

fn reads(text: &str) -> AppState {
    let lesson = Rc::new(lesson::read("t", text).expect("it is in order"));
    let session = AppState::new(Settings::default()).expect("the settings are in order");
    let follow = LessonAction::Follow(Rc::default(), &ACT_READER);
    session.after(ClockAction::Animate(false)).after(follow).after(LessonAction::Open(lesson, 0))
}

fn hands_over(session: AppState, from: ServerId, to: ServerId) -> AppState {
    let notes = session.cluster().network().envelopes();
    let note = notes.iter().find(|note| (note.from, note.to) == (from, to)).expect("it lies there");
    let id = note.id;
    session.after(ClusterAction::Deliver(id))
}

/// Whether the goal is still ahead, the steps taken to it, and what leads on.
fn seen(session: &AppState) -> (bool, Option<u64>, Option<Forward>) {
    let reading = session.reading().expect("a lesson is open");
    (reading.goal().is_some(), reading.steps_taken_to_goal(), session.forward())
}

#[test]
fn another_way_than_the_written_one_counts_and_so_does_a_detour() {
    let start = reader();
    assert_eq!(seen(&start), (true, None, Some(Forward::Step)));
    let stands =
        |session: AppState, server| session.after(ClusterAction::Do(Command::Timeout(s(server))));
    let by_the_other = hands_over(hands_over(stands(start.clone(), 3), s(3), s(2)), s(2), s(3));
    assert_eq!(seen(&by_the_other), (false, Some(3), Some(Forward::Turn)));
    let detour = stands(start, 1);
    assert_eq!(seen(&detour), (true, None, Some(Forward::Return)), "nobody calls it unfit");
    let detour = hands_over(hands_over(stands(detour, 3), s(3), s(2)), s(2), s(3));
    assert_eq!(seen(&detour), (false, Some(4), Some(Forward::Turn)));
    assert_eq!(detour.reading().map(|it| it.lesson().pages[0].steps_to_goal()), Some(Some(3)));
}

#[test]
fn whoever_is_shown_a_step_has_not_found_the_way() {
    let found =
        |session: &AppState| session.reading().expect("a lesson is open").has_found_the_way();
    let stands = |session: AppState| session.after(ClusterAction::Do(Command::Timeout(s(3))));
    // By hand, and as it is written.
    let mut alone = stands(reader());
    let mut helped = reader().after(LessonAction::Forward);
    for (from, to) in [(3, 1), (1, 3)] {
        assert!(!found(&alone));
        alone = hands_over(alone, s(from), s(to));
        helped = hands_over(helped, s(from), s(to));
    }
    assert!(!seen(&alone).0 && found(&alone));
    assert!(!seen(&helped).0 && !found(&helped));
}

#[test]
fn who_wants_to_see_a_way_is_led_along_it() {
    let mut session = reader();
    for _ in 0..3 {
        assert!(seen(&session).0, "the goal is still ahead");
        session = session.after(LessonAction::Forward);
    }
    assert_eq!(seen(&session), (false, Some(3), Some(Forward::Turn)));
    assert_eq!(session.notice, None);
}

#[test]
fn with_more_than_a_task_allows_the_goal_does_not_count_until_it_is_taken_back() {
    let text =
        lesson_file(&TASK).replace("goal leader S3", "limit crash 0 deliver 2\ngoal leader S3");
    let start = reads(&text);
    let limits = start.reading().and_then(|it| it.limits()).expect("it has limits").clone();
    let left = |session: &AppState| limits.exceeded_by(&session.done_for_task());
    let leads = |session: AppState| {
        let stands = session.after(ClusterAction::Do(Command::Timeout(s(3))));
        hands_over(hands_over(stands, s(3), s(2)), s(2), s(3))
    };
    let crashed = start.clone().after(ClusterAction::Do(Command::Crash(s(1))));
    assert_eq!(left(&crashed), Some(ActKind::Crash));
    assert!(seen(&leads(crashed.clone())).0, "that is no way");
    let taken_back = crashed.after(TravelAction::Undo);
    assert_eq!(left(&taken_back), None);
    assert!(!seen(&leads(taken_back)).0, "and now it is reached");
    assert!(!seen(&leads(start)).0);
}

#[test]
fn deliveries_since_the_task_was_set_count_however_long_ago_they_were() {
    let task =
        "forge S1->S2 RequestVoteReply term 0 refused\nsettle\nlimit deliver 2\ngoal leader S3";
    let text = lesson_file(&TASK).replace("goal leader S3", task);
    let stands = reads(&text).after(ClusterAction::Do(Command::Timeout(s(1))));
    let mut session = hands_over(stands, s(1), s(2));
    for _ in 0..RECENT_MOMENTS {
        session = session.after(ClusterAction::Do(Command::SetTimer(s(2), 150_000)));
    }
    assert_eq!(session.done_for_task().of(ActKind::Deliver), 1);
}
