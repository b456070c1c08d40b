//! Tests of the size limits on a simulation run. A run that has reached a limit still allows
//! everything that does not exceed it, and the user can start a new run from any point in it.

use app_state::{
    Action, AppState, BranchAction, ClockAction, ClusterAction, Notice, RunAction, RunLimit,
    TravelAction, UndoLabel,
};
use cluster::history::{MAX_COMMANDS, MAX_STEPS, Run, TimedCommand};
use cluster::{Command, Settings};
use share::{Opened, Saved, Shown, View};
use test_support::s;

use super::page::TestApp;

/// Returns an app whose run has this many commands, each of which sets a timer.
fn with_commands(count: usize) -> TestApp {
    let settings = Settings { servers: 3, ..Settings::default() };
    let timer_command =
        |after| TimedCommand { after, at: 0, command: Command::SetTimer(s(1), 150_000) };
    let steps = count as u64;
    opened(Run { settings, start: None, commands: (0..steps).map(timer_command).collect(), steps })
}

/// Returns an app at the end of this run.
fn opened(run: Run) -> TestApp {
    let steps = run.steps;
    let shown =
        Shown { position: steps, at: 0, mode: cluster::Mode::Flow, view: View::Cluster.into() };
    let saved = Saved::new(run, shown);
    let state =
        AppState::opened(&Opened { saved, warning: None }).expect("the run can be replayed");
    TestApp(state.after(ClockAction::Animate(false)))
}

fn command_count(app: &TestApp) -> usize {
    app.0.history().branch().commands().len()
}

#[test]
fn a_run_at_the_command_limit_can_still_step_and_play() {
    let mut app = with_commands(MAX_COMMANDS);
    for _ in 0..100 {
        app.apply(ClockAction::Step);
    }
    app.apply(ClockAction::PlayPause);
    app.advance_clock(500_000);
    assert!(app.0.is_playing() && app.0.ui().notice().is_none());
    assert!(app.0.position() > MAX_COMMANDS as u64 + 100);
    assert_eq!(command_count(&app), MAX_COMMANDS);
}

#[test]
fn a_run_at_the_command_limit_rejects_only_commands() {
    let mut app = with_commands(MAX_COMMANDS);
    let full = Notice::LimitReached(RunLimit::Commands);
    let crash = ClusterAction::Execute(Command::Crash(s(2)));
    app.assert_rejected(crash.clone(), full.clone());
    // A change of mode is rejected too, because it would be recorded as a command with the next
    // event.
    app.assert_rejected(ClockAction::ToggleHold, full.clone());
    app.apply(TravelAction::Seek(5_000));
    assert_eq!(app.0.position(), 5_000);
    // A command is still allowed in the past, because it starts a new, shorter branch.
    app.apply(crash);
    assert_eq!((app.0.position(), command_count(&app)), (5_001, 5_001));
    assert_eq!(app.0.history().branches().len(), 2);
}

#[test]
fn the_command_limit_can_be_reached_exactly() {
    let mut app = with_commands(MAX_COMMANDS - 2);
    app.apply(ClockAction::ToggleHold);
    app.apply(ClusterAction::Execute(Command::Crash(s(2))));
    assert_eq!(command_count(&app), MAX_COMMANDS);
    app.assert_rejected(
        ClusterAction::Execute(Command::Crash(s(3))),
        Notice::LimitReached(RunLimit::Commands),
    );
    app.apply(ClockAction::Step);
    // Changing the mode would be another command, but staying in it is not.
    app.assert_rejected(ClockAction::ToggleHold, Notice::LimitReached(RunLimit::Commands));
    app.assert_rejected(ClockAction::PlayPause, Notice::LimitReached(RunLimit::Commands));
    assert!(app.0.timeline().is_holding());
    app.apply(ClockAction::Step);
}

/// A single-server cluster produces exactly one event per heartbeat.
#[test]
fn the_event_limit_stops_the_clock_but_keeps_the_past() {
    let mut settings = Settings { servers: 1, ..Settings::default() };
    settings.raft.heartbeat_us = 10_000;
    let mut app = opened(Run { settings, start: None, commands: Vec::new(), steps: MAX_STEPS - 2 });
    let full = Notice::LimitReached(RunLimit::Steps);
    app.apply(ClockAction::PlayPause);
    app.advance_clock(1_000_000);
    assert_eq!((app.0.position(), app.0.ui().notice()), (MAX_STEPS, Some(&full)));
    assert!(!app.0.is_playing());
    app.assert_rejected(ClockAction::PlayPause, full.clone());
    app.assert_rejected(ClockAction::Step, full.clone());
    app.assert_rejected(ClusterAction::Execute(Command::Crash(s(1))), full);
    app.apply(TravelAction::Back);
    app.apply(ClockAction::Step);
    app.apply(TravelAction::Seek(1_000_000));
    app.apply(ClockAction::PlayPause);
    app.advance_clock(1_000_000);
    assert!(app.0.position() > 1_000_000 && app.0.is_playing());
    assert_eq!(app.0.saved().run.steps, MAX_STEPS);
}

/// Returns the state of the servers and of the messages in flight, without times.
fn cluster_state(app: &TestApp) -> impl PartialEq + std::fmt::Debug + use<> {
    let servers = app.cluster().nodes().iter().map(|node| {
        let role = node.server().map(|server| (server.role().kind().name(), server.known_leader()));
        let commit = node.server().map(|server| server.volatile().commit_index);
        (node.state().name(), node.persistent().clone(), role, commit)
    });
    let in_flight = app.cluster().network().envelopes().iter();
    let in_flight = in_flight
        .map(|envelope| (envelope.id, envelope.from, envelope.to, envelope.message.clone()));
    let network = app.cluster().network().sides().to_vec();
    (servers.collect::<Vec<_>>(), in_flight.collect::<Vec<_>>(), network, app.cluster().mode())
}

/// Returns a cluster with a partition, a crash, a pause and held messages.
fn with_faults() -> TestApp {
    let (mut app, leader) = TestApp::with_leader(5);
    app.apply(ClusterAction::Request(None));
    let halves = vec![test_support::servers(&[1, 2]), test_support::servers(&[3, 4, 5])];
    app.apply(ClusterAction::Execute(Command::Split(halves)));
    let other = s(leader.number() % 5 + 1);
    app.apply(ClusterAction::Execute(Command::Crash(other)));
    app.apply(ClusterAction::Execute(Command::Pause(s(other.number() % 5 + 1))));
    app.apply(ClockAction::ToggleHold);
    app.apply(ClusterAction::Request(None));
    app
}

#[test]
fn a_new_run_from_here_keeps_the_whole_cluster_state() {
    let mut app = with_faults();
    let before = cluster_state(&app);
    let run = app.0.history().branch().id();
    app.apply(RunAction::FromHere);
    assert_eq!(cluster_state(&app), before);
    assert_eq!((app.0.position(), app.cluster().steps(), command_count(&app)), (0, 0, 0));
    assert!(app.0.history().branch().id() != run && app.0.history().branch().is_continuation());
    for _ in 0..10 {
        app.apply(ClockAction::Step);
    }
    app.apply(TravelAction::Seek(0));
    assert_eq!(cluster_state(&app), before);
    app.apply(ClockAction::ToggleHold);
    app.apply(ClockAction::PlayPause);
    app.advance_clock(2_000_000);
    assert!(app.0.is_playing() && app.0.position() > 50);
}

#[test]
fn a_new_run_from_a_full_one_has_capacity_again() {
    let mut app = with_commands(MAX_COMMANDS);
    app.try_apply(ClusterAction::Execute(Command::Crash(s(2))));
    assert!(app.0.ui().notice().is_some_and(Notice::requires_new_run));
    app.apply(RunAction::FromHere);
    app.apply(ClusterAction::Execute(Command::Crash(s(2))));
    assert_eq!(command_count(&app), 1);
}

#[test]
fn undo_returns_from_a_new_run_to_its_origin() {
    let mut app = with_faults();
    let (before, position) = (app.0.clone(), app.0.position());
    app.apply(RunAction::FromHere);
    app.apply(ClockAction::Step);
    app.apply(TravelAction::Undo);
    assert_eq!(app.0.ui().notice(), Some(&Notice::Undone(UndoLabel::FromHere)));
    assert_eq!((app.cluster(), app.0.position()), (&**before.cluster(), position));
    app.apply(TravelAction::Redo);
    assert!(app.0.history().branch().is_continuation() && app.0.position() == 1);
}

#[test]
fn a_run_from_here_survives_a_file_and_a_reload() {
    let mut app = with_faults();
    app.apply(RunAction::FromHere);
    app.apply(ClockAction::Step);
    let saved = app.0.saved();
    let file = share::file::to_json(&saved).expect("the run can be saved");
    let opened = share::file::open(file.as_bytes()).expect("the run can be opened");
    let opened = TestApp(AppState::opened(&opened).expect("the run can be replayed"));
    assert_eq!(opened.cluster(), app.cluster());
    let serialized = app.0.stored().to_text(None).expect("the state can be serialized");
    let stored = share::store::Stored::from_text(&serialized.text).expect("the input is valid");
    let (restored, skipped) = AppState::restored(&stored).expect("the run can be replayed");
    assert_eq!((restored.cluster(), skipped), (app.0.cluster(), 0));
    assert_eq!(restored.history().branches().len(), 2);
}

#[test]
fn no_new_run_starts_after_a_violation() {
    let mut app = TestApp::new(3);
    for server in [1, 2] {
        app.apply(ClusterAction::Execute(Command::Timeout(s(server))));
        app.apply(ClusterAction::Execute(Command::Forge(
            s(3),
            s(server),
            test_support::granted(1),
        )));
        let forged = *app.in_flight().last().expect("the message is in flight");
        app.apply(ClusterAction::Deliver(forged));
    }
    assert!(app.0.timeline().stop_reason().is_some(), "one term has two leaders");
    let history = app.0.history().clone();
    app.try_apply(Action::from(RunAction::FromHere));
    assert_eq!(app.0.history(), &history);
}

/// The current run is so long that it exceeds the budget for replaying stored branches by itself.
#[test]
fn a_reload_keeps_every_branch_of_a_long_run() {
    let mut settings = Settings { servers: 1, ..Settings::default() };
    settings.raft.heartbeat_us = 10_000;
    let mut app = opened(Run { settings, start: None, commands: Vec::new(), steps: 600_000 });
    app.apply(TravelAction::Seek(5));
    app.apply(ClusterAction::Execute(Command::Crash(s(1))));
    let short = app.0.history().branch().id();
    app.apply(TravelAction::Undo);
    let long = app.0.history().branch().id();
    assert!(short != long && app.0.history().branch().len() == 600_000);
    let (restored, skipped) = AppState::restored(&app.0.stored()).expect("the run can be replayed");
    assert_eq!((restored.history().branch().id(), skipped), (long, 0));
    assert!(restored.history().get(short).is_some());
    // If the short branch is current, the long one outlasts reloads without being replayed.
    let end = restored.history().branch().tip().clone();
    let mut state = restored.after(BranchAction::SwitchTo(short));
    let stored = state.stored();
    for _ in 0..2 {
        let text = state.stored().to_text(Some(state.history())).expect("it fits").text;
        let opened = share::store::open(&text).expect("the text is valid");
        assert_eq!((opened.notice(), &opened.stored), (None, &stored));
        state = AppState::restored(&opened.stored).expect("the run can be replayed").0;
        assert!(state.history().get(long).is_some_and(|it| !it.is_replayed()));
    }
    assert!(*state.after(BranchAction::SwitchTo(long)).cluster() == end);
}
