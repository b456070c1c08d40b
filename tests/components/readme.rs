//! Follows the first three of the README's things to try, with the default settings, as someone who
//! takes a minute over each sentence.

use app_state::{Action, AppState, ClusterAction, FrameClock, Panel, Preset, UiAction};
use cluster::{Command, Settings};
use raft::{Index, ServerId};
use raft_workshop::stage::paint::Painter;
use raft_workshop::stage::view::{StageOptions, stage};

use super::render::fragment;
use super::states::apply;

/// The real time between two frames, in milliseconds.
const FRAME_MS: usize = 100;

/// Returns the state after the page has played for a minute of real time.
fn a_minute_later(mut state: AppState) -> AppState {
    let (mut frames, mut clock) = (FrameClock::default(), 0.0);
    for at_ms in (0..60_000).step_by(FRAME_MS) {
        let frame = frames.frame(&state, clock, f64::from(at_ms));
        clock = frame.clock;
        state = apply(state, frame.actions);
    }
    state
}

fn click(state: AppState, action: impl Into<Action>) -> AppState {
    a_minute_later(apply(state, [action]))
}

/// Returns the buttons below the cards that can be clicked.
fn offers(state: &AppState) -> Vec<String> {
    let rendered = fragment(state, stage(state, StageOptions::default(), &Painter::default()));
    let buttons = rendered.all(".card-shortcuts button:not([disabled])");
    buttons.iter().filter_map(|button| button.attr("data-action")).map(str::to_owned).collect()
}

/// Waits for a leader other than `old`. Several split votes in a row can take more than a minute.
fn await_leader(mut state: AppState, old: Option<ServerId>) -> (AppState, ServerId) {
    for _ in 0..5 {
        match state.cluster().leader() {
            Some(leader) if Some(leader) != old => return (state, leader),
            _ => state = a_minute_later(state),
        }
    }
    panic!("seed {} elects no leader", state.cluster().settings().seed);
}

/// Asserts that a running server has these values in its log, and this `commitIndex`.
#[track_caller]
fn assert_log(state: &AppState, id: ServerId, values: &str, commit_index: Index) {
    let server = state.cluster().nodes()[id.slot()].up().expect("the server is running");
    let stored = server.persistent().log.entries().filter_map(|entry| entry.payload.value());
    let stored: String = stored.map(ToString::to_string).collect();
    let seed = state.cluster().settings().seed;
    assert_eq!(
        (stored.as_str(), server.volatile().commit_index),
        (values, commit_index),
        "{id}, seed {seed}"
    );
}

#[test]
fn a_slow_reader_sees_an_entry_commit_one_survive_and_one_be_overwritten() {
    // Fixed seeds: the story is that of a typical run.
    for seed in 0..40 {
        let state = AppState::new(Settings { seed, ..Settings::default() })
            .expect("the settings are valid");
        let servers = state.cluster().servers();

        // 1. Replicate an entry.
        let (state, first) = await_leader(state, None);
        let state = click(state, ClusterAction::Request(None));
        servers.iter().for_each(|id| assert_log(&state, id, "a", 1));

        // 2. Crash the leader.
        let (state, old) = await_leader(click(state, ClusterAction::CrashLeader), Some(first));
        assert_eq!(offers(&state), [format!("{first}-restart")], "seed {seed}");
        let state = click(state, ClusterAction::Execute(Command::Restart(first)));
        servers.iter().for_each(|id| assert_log(&state, id, "a", 1));

        // 3. Create two leaders.
        let state = click(state, UiAction::TogglePanel(Panel::Split));
        let state = click(state, ClusterAction::SplitPreset(Preset::LeaderInMinority));
        let (state, new) = await_leader(state, Some(old));
        assert_eq!(offers(&state), [format!("{old}-request")], "seed {seed}");
        let state = click(state, ClusterAction::Request(Some(old)));
        let state = click(state, ClusterAction::Request(None));
        assert_log(&state, old, "ab", 1);
        assert_log(&state, new, "ac", 2);
        let state = click(state, ClusterAction::Execute(Command::Heal));
        servers.iter().for_each(|id| assert_log(&state, id, "ac", 2));
        assert_eq!(
            (state.cluster().leaders().count(), offers(&state).len()),
            (1, 0),
            "seed {seed}"
        );
    }
}
