//! Builds the app states that the component tests render.

use app_state::{Action, AppState, ClockAction, ClusterAction, Notice};
use cluster::{Command, Settings};
use raft::ServerId;
use test_support::{granted, s};

/// Returns a new cluster with the default settings. Its steps end at once, without frames.
pub fn fresh(servers: usize) -> AppState {
    let settings = Settings { servers, ..Settings::default() };
    let state = AppState::new(settings).expect("the settings are valid");
    state.after(ClockAction::Animate(false))
}

/// Applies the actions in order. Panics if one of them produces an error or warning.
pub fn apply(state: AppState, actions: impl IntoIterator<Item = impl Into<Action>>) -> AppState {
    actions.into_iter().map(Into::into).fold(state, |state, action: Action| {
        let state = state.after(action.clone());
        let notice = state.ui().notice();
        assert!(matches!(notice, None | Some(Notice::NewBranch { .. })), "{action:?}: {notice:?}");
        state
    })
}

/// Returns a cluster after these commands, in *hold mode*: the clock is stopped, and messages stay
/// in flight until they are delivered by hand.
pub fn held(servers: usize, commands: impl IntoIterator<Item = Command>) -> AppState {
    let state = apply(fresh(servers), [ClockAction::ToggleHold]);
    apply(state, commands.into_iter().map(ClusterAction::Execute))
}

/// Steps until no message is left to deliver.
pub fn settled(mut state: AppState) -> AppState {
    while state.next_message().is_some() {
        state = apply(state, [ClockAction::Step]);
    }
    state
}

/// Returns a paused cluster whose servers all follow one leader.
pub fn with_leader(servers: usize) -> (AppState, ServerId) {
    let mut state = fresh(servers);
    let is_stable = |state: &AppState| {
        let mut up = state.cluster().nodes().iter().filter_map(|node| node.up());
        let in_flight = state.cluster().network().envelopes();
        state.cluster().leader().is_some()
            && in_flight.is_empty()
            && up.all(|server| server.current_term() > 0)
    };
    while !is_stable(&state) {
        state = apply(state, [ClockAction::Step]);
    }
    let leader = state.cluster().leader().expect("there is a leader");
    (state, leader)
}

/// Returns a cluster of three that violates Election Safety: forged votes have elected both S1 and
/// S2 in term 1.
pub fn violated() -> AppState {
    let mut state = apply(fresh(3), [ClockAction::ToggleHold]);
    for server in [1, 2] {
        state = apply(state, [ClusterAction::Execute(Command::Timeout(s(server)))]);
    }
    for server in [1, 2] {
        let forge = Command::Forge(s(3), s(server), granted(1));
        state = apply(state, [ClusterAction::Execute(forge)]);
        let forged =
            state.cluster().network().envelopes().last().expect("the message is in flight").id;
        state = apply(state, [ClusterAction::Deliver(forged)]);
    }
    assert!(state.cluster().violation().is_some());
    state
}

/// Returns a variety of states, for tests of properties that should hold in every state.
pub fn sample_states() -> Vec<AppState> {
    let (elected, leader) = with_leader(5);
    let requested = apply(
        elected.clone(),
        [
            Action::Cluster(ClusterAction::Request(None)),
            Action::Clock(ClockAction::Step),
            Action::Clock(ClockAction::Step),
        ],
    );
    let crashed = apply(requested.clone(), [ClusterAction::CrashLeader]);
    let split = apply(
        elected.clone(),
        [ClusterAction::Execute(Command::Split(vec![[s(1), s(2)].into_iter().collect()]))],
    );
    let paused = apply(
        elected.clone(),
        [
            Action::Cluster(ClusterAction::Execute(Command::Pause(leader))),
            Action::Clock(ClockAction::ToggleHold),
        ],
    );
    let voting = apply(
        fresh(5),
        [ClockAction::ToggleHold, ClockAction::Step, ClockAction::Step, ClockAction::Step],
    );
    let running = apply(fresh(9), [ClockAction::Tick(400_000)]);
    let split_vote = apply(
        elected.clone(),
        [
            Action::Cluster(ClusterAction::Execute(Command::SplitVote)),
            Action::Clock(ClockAction::Step),
        ],
    );
    vec![
        fresh(1),
        fresh(3),
        elected,
        requested,
        crashed,
        split,
        paused,
        voting,
        running,
        split_vote,
        violated(),
    ]
}
