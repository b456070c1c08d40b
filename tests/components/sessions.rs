//! Pages in all kinds of states.

use app_state::{Action, AppState, ClockAction, ClusterAction, Notice};
use cluster::{Command, Settings};
use raft::ServerId;
use test_support::{granted, s};

/// So many fresh servers, the clock running, and steps that are taken at once.
pub fn fresh(servers: usize) -> AppState {
    let settings = Settings { servers, ..Settings::default() };
    let session = AppState::new(settings).expect("a test's settings are right");
    session.after(ClockAction::Animate(false))
}

pub fn does(session: AppState, actions: impl IntoIterator<Item = impl Into<Action>>) -> AppState {
    actions.into_iter().map(Into::into).fold(session, |session, action: Action| {
        let session = session.after(action.clone());
        let notice = &session.notice;
        assert!(matches!(notice, None | Some(Notice::NewFuture { .. })), "{action:?}: {notice:?}");
        session
    })
}

/// A cluster with a leader whom all follow, paused.
pub fn with_leader(servers: usize) -> (AppState, ServerId) {
    let mut session = fresh(servers);
    let follows = |session: &AppState| {
        let mut up = session.cluster().nodes().iter().filter_map(|node| node.up());
        let notes = session.cluster().network().envelopes();
        session.cluster().leader().is_some()
            && notes.is_empty()
            && up.all(|server| server.current_term() > 0)
    };
    while !follows(&session) {
        session = does(session, [ClockAction::Step]);
    }
    let leader = session.cluster().leader().expect("somebody leads");
    (session, leader)
}

/// Three servers of which two were elected in one term, by votes that nobody wrote.
pub fn violated() -> AppState {
    let mut session = does(fresh(3), [ClockAction::ToggleHold]);
    for server in [1, 2] {
        session = does(session, [ClusterAction::Do(Command::Timeout(s(server)))]);
    }
    for server in [1, 2] {
        let forge = Command::Forge(s(3), s(server), granted(1));
        session = does(session, [ClusterAction::Do(forge)]);
        let forged = session.cluster().network().envelopes().last().expect("it lies there").id;
        session = does(session, [ClusterAction::Deliver(forged)]);
    }
    assert!(session.cluster().violation().is_some());
    session
}

/// Pages that show much of what there is.
pub fn many() -> Vec<AppState> {
    let (led, leader) = with_leader(5);
    let requested = does(
        led.clone(),
        [
            Action::Cluster(ClusterAction::Request(None)),
            Action::Clock(ClockAction::Step),
            Action::Clock(ClockAction::Step),
        ],
    );
    let crashed = does(requested.clone(), [ClusterAction::CrashLeader]);
    let split = does(
        led.clone(),
        [ClusterAction::Do(Command::Split(vec![[s(1), s(2)].into_iter().collect()]))],
    );
    let paused = does(
        led.clone(),
        [
            Action::Cluster(ClusterAction::Do(Command::Pause(leader))),
            Action::Clock(ClockAction::ToggleHold),
        ],
    );
    let voting = does(
        fresh(5),
        [ClockAction::ToggleHold, ClockAction::Step, ClockAction::Step, ClockAction::Step],
    );
    let running = does(fresh(9), [ClockAction::Tick(400_000)]);
    let split_vote = does(
        led.clone(),
        [Action::Cluster(ClusterAction::Do(Command::SplitVote)), Action::Clock(ClockAction::Step)],
    );
    vec![
        fresh(1),
        fresh(3),
        led,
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
