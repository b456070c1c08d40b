//! Tests of lesson pages that set a *goal*: a cluster state for the user to reach. Any sequence of
//! commands that reaches it counts, and the lesson can demonstrate one solution.

use std::rc::Rc;

use app_state::{
    AppState, ClockAction, ClusterAction, Forward, LessonAction, RECENT_STEPS, TravelAction,
};
use cluster::{Command, Settings};
use raft::ServerId;
use script::{ActionCounts, ActionKind};
use test_support::lessons::{TASK, lesson_file};
use test_support::s;

fn lesson_state() -> AppState {
    open(&lesson_file(&TASK))
}

fn open(text: &str) -> AppState {
    let lesson = Rc::new(lesson::read("t", text).expect("the lesson is valid"));
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let install = LessonAction::InstallCurriculum(Rc::default());
    state.after(ClockAction::Animate(false)).after(install).after(LessonAction::Open(lesson, 0))
}

fn commands_used(state: &AppState) -> ActionCounts {
    state.lessons().reading().expect("a lesson is open").commands_used(state.timeline())
}

fn deliver(state: AppState, from: ServerId, to: ServerId) -> AppState {
    let in_flight = state.cluster().network().envelopes();
    let envelope = in_flight
        .iter()
        .find(|envelope| (envelope.from, envelope.to) == (from, to))
        .expect("the message is in flight");
    let id = envelope.id;
    state.after(ClusterAction::Deliver(id))
}

/// Returns whether the goal is still open, the steps taken to reach it, and the forward action.
fn goal_status(state: &AppState) -> (bool, Option<u64>, Option<Forward>) {
    let reading = state.lessons().reading().expect("a lesson is open");
    (reading.goal().is_some(), reading.steps_taken_to_goal(), state.forward())
}

#[test]
fn any_route_to_the_goal_counts() {
    let start = lesson_state();
    assert_eq!(goal_status(&start), (true, None, Some(Forward::Step)));
    let time_out =
        |state: AppState, server| state.after(ClusterAction::Execute(Command::Timeout(s(server))));
    let via_s2 = deliver(deliver(time_out(start.clone(), 3), s(3), s(2)), s(2), s(3));
    assert_eq!(goal_status(&via_s2), (false, Some(3), Some(Forward::Turn)));
    let detour = time_out(start, 1);
    assert_eq!(goal_status(&detour), (true, None, Some(Forward::Return)), "undo is not offered");
    let detour = deliver(deliver(time_out(detour, 3), s(3), s(2)), s(2), s(3));
    assert_eq!(goal_status(&detour), (false, Some(4), Some(Forward::Turn)));
    assert_eq!(
        detour.lessons().reading().map(|it| it.lesson().pages[0].steps_to_goal()),
        Some(Some(3))
    );
}

#[test]
fn a_demonstrated_step_means_the_goal_was_not_solved_unaided() {
    let is_unaided =
        |state: &AppState| state.lessons().reading().expect("a lesson is open").is_solved_unaided();
    let time_out = |state: AppState| state.after(ClusterAction::Execute(Command::Timeout(s(3))));
    // One user does every step manually, and the other lets the lesson take the first step.
    let mut alone = time_out(lesson_state());
    let mut helped = lesson_state().after(LessonAction::Forward);
    for (from, to) in [(3, 1), (1, 3)] {
        assert!(!is_unaided(&alone));
        alone = deliver(alone, s(from), s(to));
        helped = deliver(helped, s(from), s(to));
    }
    assert!(!goal_status(&alone).0 && is_unaided(&alone));
    assert!(!goal_status(&helped).0 && !is_unaided(&helped));
}

#[test]
fn forward_demonstrates_the_scripted_solution() {
    let mut state = lesson_state();
    for _ in 0..3 {
        assert!(goal_status(&state).0, "the goal is not reached yet");
        state = state.after(LessonAction::Forward);
    }
    assert_eq!(goal_status(&state), (false, Some(3), Some(Forward::Turn)));
    assert_eq!(state.ui().notice(), None);
}

#[test]
fn exceeding_the_limits_blocks_the_goal_until_it_is_undone() {
    let text =
        lesson_file(&TASK).replace("goal leader S3", "limit crash 0 deliver 2\ngoal leader S3");
    let start = open(&text);
    let limits =
        start.lessons().reading().and_then(|it| it.limits()).expect("the page has limits").clone();
    let exceeded = |state: &AppState| limits.exceeded_by(&commands_used(state));
    let elect_s3 = |state: AppState| {
        let time_out = state.after(ClusterAction::Execute(Command::Timeout(s(3))));
        deliver(deliver(time_out, s(3), s(2)), s(2), s(3))
    };
    let crashed = start.clone().after(ClusterAction::Execute(Command::Crash(s(1))));
    assert_eq!(exceeded(&crashed), Some(ActionKind::Crash));
    assert!(goal_status(&elect_s3(crashed.clone())).0, "the limit was exceeded");
    let undone = crashed.after(TravelAction::Undo);
    assert_eq!(exceeded(&undone), None);
    assert!(!goal_status(&elect_s3(undone)).0, "the goal is reached after the undo");
    assert!(!goal_status(&elect_s3(start)).0);
}

#[test]
fn deliveries_older_than_the_cache_still_count_toward_the_limit() {
    let task =
        "forge S1->S2 RequestVoteReply term 0 refused\nsettle\nlimit deliver 2\ngoal leader S3";
    let text = lesson_file(&TASK).replace("goal leader S3", task);
    let time_out = open(&text).after(ClusterAction::Execute(Command::Timeout(s(1))));
    let mut state = deliver(time_out, s(1), s(2));
    for _ in 0..RECENT_STEPS {
        state = state.after(ClusterAction::Execute(Command::SetTimer(s(2), 150_000)));
    }
    assert_eq!(commands_used(&state).of(ActionKind::Deliver), 1);
}
