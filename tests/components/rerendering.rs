//! Checks that an action re-renders the stage only if it changes what the stage shows.
//!
//! Yew skips a component whose properties are equal to the previous ones, so the tests compare those.

use std::rc::Rc;

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Notice, Panel, SeatAction, UiAction,
};
use cluster::Command;
use lesson::seat::Answer;
use raft_workshop::stage::paint::Painter;
use raft_workshop::stage::view::{StageOptions, stage};
use raft_workshop::ui::shared::Store;
use test_support::s;
use yew::Reducible;

use super::states::{apply, fresh, held, with_leader};

fn rerenders_stage(before: &AppState, after: &AppState) -> bool {
    let painter = Painter::default();
    let node = |state: &AppState| stage(state, StageOptions::default(), &painter);
    node(before) != node(after)
}

#[test]
fn typing_notices_and_side_panels_leave_the_stage_alone() {
    let unrelated: [Action; 4] = [
        UiAction::SetRequestValue("two words".to_owned()).into(),
        UiAction::Notify(Notice::NoSuchLesson("missing".to_owned())).into(),
        UiAction::Open(Panel::Settings).into(),
        UiAction::Close.into(),
    ];
    let (mut state, _) = with_leader(5);
    state = apply(state, [ClusterAction::Request(None)]);
    state = apply(state, [ClusterAction::CrashLeader]);
    for step in 0..40 {
        for action in &unrelated {
            let after = state.clone().after(action.clone());
            assert!(!rerenders_stage(&state, &after), "{action:?} after {step} steps");
            state = after;
        }
        let stepped = state.clone().after(ClockAction::Step);
        assert!(rerenders_stage(&state, &stepped), "step {step} is not drawn");
        state = stepped;
    }
}

#[test]
fn a_racing_clock_renders_news_at_once_and_heartbeats_ten_times_a_second() {
    let state = apply(fresh(5), [ClockAction::Animate(true)]).with_slowdown(1);
    let mut store = Rc::new(Store::new(state));
    let (mut rendered, mut renders) = (store.clone(), 0);
    for frame in 1..=180 {
        store = store.reduce(ClockAction::Tick(frame * 16_667).into());
        if store != rendered {
            rendered = store.clone();
            renders += 1;
        }
        let (shown, actual) = (rendered.cluster(), store.cluster());
        assert!(actual.now() - shown.now() < 100_000);
        assert_eq!(shown.leaders().count(), actual.leaders().count());
        assert!(store.clone().reduce(ClockAction::PlayPause.into()) != store);
    }
    assert!((20..50).contains(&renders), "{renders} renders in three seconds");
}

/// Unlike the value of a request, an answer goes into the app state with every key press.
#[test]
fn typing_an_answer_leaves_the_stage_alone() {
    let seated = apply(held(5, []), [SeatAction::Take(s(3))]);
    let asked = apply(seated, [ClusterAction::Execute(Command::Timeout(s(3)))]);
    let typed = apply(asked.clone(), [SeatAction::Choose(0, Answer::Number(7))]);
    assert!(typed != asked, "the answer is kept");
    assert!(!rerenders_stage(&asked, &typed));
}
