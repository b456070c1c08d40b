//! Tests of the Play button while a script is loaded.

use app_state::{Action, AppState, ClockAction, ClusterAction, Notice, SeatAction, TravelAction};
use cluster::Cluster;
use proptest::collection::vec;
use proptest::prelude::*;
use script::Runner;
use test_support::cases::cases;
use test_support::s;

use super::page::TestApp;

const ELECTION: &str = "cluster 5\ntimer S1 100ms\nuntil leader S1\nrequest \"a\"\n";

/// Scripts that between them use the clock, hold mode, idle time, faults and a second cluster.
pub const SCRIPTS: [&str; 5] = [
    ELECTION,
    "cluster 3\nhold\ntimeout S1\ndeliver S1->S2\ndeliver S2->S1\nexpect leader S1\n\
     request \"x\"\nsettle\ncrash S2 S3\nrestart S2\n",
    "cluster 3\nseed 4\nhold\ntimeout S2\nrun 1ms\ndeliver all\nrun 60ms\nrequest \"x\"\nflow\n\
     run 2ms\ncrash S1\nstep 3\nhold\nrequest \"y\"\ndrop all\nrun 123ms\n",
    "cluster 3\nseed 9\ntrouble 60%\nrun 300ms\nrun 400ms\ntrouble off\nuntil leader\nrun 1ms\n",
    "cluster 3\nuntil leader\ncluster 5\nseed 3\nboot S1 term 2 log a@2\nuntil leader\nsplit-vote\n",
];

fn loaded(script: &str) -> AppState {
    TestApp::new(5).0.after(Action::play_script(script))
}

/// Returns the action that the page's frame loop sends next, if any.
pub fn next_frame(state: &AppState) -> Option<Action> {
    let action = match state.playback().animation() {
        Some(animation) => ClockAction::FinishStep(animation.number),
        None => {
            let due = state.timeline().due().filter(|_| state.is_playing())?;
            ClockAction::Tick(due.max(state.cluster().now() + 1))
        }
    };
    Some(action.into())
}

/// Runs the frame loop until playback stops.
pub fn until_stopped(mut state: AppState) -> AppState {
    for _ in 0..5_000 {
        let Some(action) = next_frame(&state) else { return state };
        state = state.after(action);
    }
    panic!("playback does not stop");
}

fn played(state: AppState) -> AppState {
    until_stopped(state.after(ClockAction::PlayPause))
}

/// Returns the cluster that `raft-workshop play` ends with.
fn interpreted(script: &str) -> Cluster {
    let mut runner = Runner::new();
    for line in script::parse(script).expect("the script parses").lines {
        runner.run_line(&line, &mut Vec::new()).unwrap_or_else(|error| panic!("{error}"));
    }
    runner.into_cluster()
}

fn next_line(state: &AppState) -> Option<usize> {
    state.timeline().program()?.next_line().map(|line| line.number)
}

fn error_line(state: &AppState) -> Option<usize> {
    match state.ui().notice()? {
        Notice::Script(error) => Some(error.line),
        _ => None,
    }
}

#[test]
fn play_runs_the_script_and_stops_at_its_end() {
    for (script, animates) in SCRIPTS.into_iter().flat_map(|it| [(it, false), (it, true)]) {
        let state = played(loaded(script).after(ClockAction::Animate(animates)));
        assert_eq!((next_line(&state), state.ui().notice()), (None, None), "{script}");
        assert_eq!(**state.cluster(), interpreted(script), "{script}");
    }
}

#[test]
fn play_ends_in_the_mode_that_the_last_line_selects() {
    let endings = ["hold", "flow", "hold\nexpect safe", "hold\nflow"];
    for (start, ending) in SCRIPTS.into_iter().flat_map(|start| endings.map(|end| (start, end))) {
        let script = format!("{start}{ending}");
        for animates in [false, true] {
            let state = played(loaded(&script).after(ClockAction::Animate(animates)));
            assert_eq!(state.timeline().is_holding(), !ending.ends_with("flow"), "{script}");
            assert_eq!(**state.cluster(), interpreted(&script), "{script}");
        }
    }
}

#[test]
fn a_line_takes_as_long_as_its_virtual_time() {
    let mut state = loaded("cluster 3\nrun 400ms\ncrash S1").after(ClockAction::PlayPause);
    for now in [1_000, 200_000, 399_999] {
        state = state.after(ClockAction::Tick(now));
        assert_eq!((state.cluster().now(), state.is_playing()), (now, true));
    }
    state = state.after(ClockAction::Tick(900_000));
    assert_eq!(state.cluster().now(), 400_000);
    assert!(state.cluster().nodes()[0].is_up(), "the next command waits for its beat");
    assert!(!until_stopped(state).cluster().nodes()[0].is_up());
}

#[test]
fn play_continues_without_the_script_after_its_end() {
    let end = played(loaded(ELECTION));
    let later = end.cluster().now() + 500_000;
    let state = end.after(ClockAction::PlayPause).after(ClockAction::Tick(later));
    assert_eq!((state.cluster().now(), state.is_playing()), (later, true));
}

#[test]
fn play_stops_at_a_failure_once_it_is_on_screen() {
    let script = "cluster 3\nrun 400ms\nexpect not leader\ncrash S1";
    let state = loaded(script).after(ClockAction::PlayPause).after(ClockAction::Tick(399_000));
    assert_eq!(state.ui().notice(), None);
    let state = until_stopped(state);
    assert_eq!((error_line(&state), state.cluster().now()), (Some(3), 400_000));
    let again = played(state.clone());
    assert_eq!((error_line(&again), again.cluster()), (Some(3), state.cluster()));

    let state = played(loaded("cluster 3\ncrash S1 S2\nuntil leader\nrestart S1"));
    assert_eq!((error_line(&state), state.cluster().now()), (Some(3), 10_000_000));
}

#[test]
fn back_and_undo_revert_a_played_line() {
    let end = played(loaded(ELECTION));
    for action in [TravelAction::Back, TravelAction::Undo] {
        let before = end.clone().after(action);
        assert_eq!((next_line(&before), before.is_playing()), (Some(4), false));
        assert_eq!(played(before).cluster(), end.cluster());
    }
}

#[test]
fn redo_returns_to_the_middle_of_a_line_without_restarting_it() {
    let mut state = loaded(SCRIPTS[3]).after(ClockAction::Animate(false));
    state = (0..3).fold(state, |state, _| state.after(ClockAction::Step));
    state = state.after(TravelAction::Undo).after(TravelAction::Back).after(ClockAction::PlayPause);
    let frame = next_frame(&state).expect("the script is playing");
    state = state.after(frame).after(ClockAction::PlayPause);
    let end = played(state.after(TravelAction::Undo).after(TravelAction::Redo));
    assert_eq!(end.cluster().nodes(), interpreted(SCRIPTS[3]).nodes());
}

#[test]
fn a_command_in_the_middle_of_a_line_restarts_that_line() {
    let mut state =
        loaded("cluster 3\nuntil leader\nrun 300ms\nread").after(ClockAction::PlayPause);
    while state.cluster().leader().is_none() || state.timeline().is_at_end() {
        state = state.clone().after(next_frame(&state).expect("the script is playing"));
    }
    let crashed_at = state.cluster().now() + 100_000;
    state = state.after(ClockAction::Tick(crashed_at)).after(ClusterAction::CrashLeader);
    assert_eq!(until_stopped(state).cluster().now(), crashed_at + 300_000);
}

#[test]
fn play_pauses_at_each_prompt() {
    let mut state = played(loaded(SCRIPTS[1]).after(SeatAction::Take(s(2))));
    assert!(state.playback().prompt().is_some());
    for _ in 0..30 {
        if next_line(&state).is_some() {
            state = played(state);
        }
    }
    assert_eq!(**state.cluster(), interpreted(SCRIPTS[1]));
}

#[test]
fn the_copied_script_includes_the_lines_that_have_not_run() {
    for script in SCRIPTS {
        let mut state = loaded(script);
        while next_line(&state).is_some() {
            let so_far = share::to_script(&state.saved().run).expect("the run has a script");
            let copied = so_far + &state.timeline().remaining_script();
            assert_eq!(interpreted(&copied).nodes(), interpreted(script).nodes(), "{copied}");
            state = state.after(ClockAction::Step);
        }
    }
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn the_controls_do_not_change_where_a_script_ends(
        script in prop::sample::select(&SCRIPTS[..]),
        animates: bool,
        choices in vec(0..12_u8, 0..40),
    ) {
        let mut state = loaded(script).after(ClockAction::Animate(animates));
        let has_lines = |state: &AppState| next_line(state).is_some();
        for choice in choices {
            let action = match choice {
                // After the script's end, these two would continue without it.
                0 | 1 if has_lines(&state) => Some(ClockAction::PlayPause.into()),
                2 | 3 if state.playback().animation().is_none() && has_lines(&state) => {
                    Some(ClockAction::Step.into())
                }
                4 => Some(TravelAction::Back.into()),
                5 => Some(TravelAction::Undo.into()),
                6 => Some(TravelAction::Redo.into()),
                _ => next_frame(&state),
            };
            let next = action.into_iter().fold(state.clone(), AppState::after);
            // Undo can also unload the script.
            if next.timeline().program().is_some() {
                state = next;
            }
        }
        state = until_stopped(state);
        if has_lines(&state) {
            state = played(state);
        }
        prop_assert_eq!(error_line(&state), None);
        let end = interpreted(script);
        prop_assert_eq!((state.cluster().steps(), state.cluster().nodes()), (end.steps(), end.nodes()));
    }
}
