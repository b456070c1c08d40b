//! Tests of the size limits on a simulation run. A run that has reached a limit still allows
//! everything that does not exceed it, and the user can start a new run from any point in it.

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Notice, RunAction, RunLimit, TravelAction,
    UndoLabel,
};
use cluster::history::{Act, MAX_ACTS, MAX_MOMENTS, Run};
use cluster::{Command, Settings};
use share::{Saved, Shown, View};
use test_support::s;

use super::page::Page;

/// Returns a page whose run has this many commands, each of which sets a timer.
fn with_commands(count: usize) -> Page {
    let settings = Settings { servers: 3, ..Settings::default() };
    let timer_command = |after| Act { after, at: 0, command: Command::SetTimer(s(1), 150_000) };
    let moments = count as u64;
    opened(Run { settings, start: None, acts: (0..moments).map(timer_command).collect(), moments })
}

/// Returns a page at the end of this run.
fn opened(run: Run) -> Page {
    let moments = run.moments;
    let viewpoint = Shown { place: moments, at: 0, mode: cluster::Mode::Flow, view: View::Table };
    let saved = Saved { run, shown: viewpoint, bookmarks: Vec::new(), name: None };
    let state = AppState::opened(&saved).expect("the run can be replayed");
    Page(state.after(ClockAction::Animate(false)))
}

fn command_count(page: &Page) -> usize {
    page.0.history().branch().acts().len()
}

#[test]
fn a_run_at_the_command_limit_can_still_step_and_play() {
    let mut page = with_commands(MAX_ACTS);
    for _ in 0..100 {
        page.apply(ClockAction::Step);
    }
    page.apply(ClockAction::PlayPause);
    page.advance_clock(500_000);
    assert!(page.0.is_playing() && page.0.ui().notice().is_none());
    assert!(page.0.position() > MAX_ACTS as u64 + 100);
    assert_eq!(command_count(&page), MAX_ACTS);
}

#[test]
fn a_run_at_the_command_limit_rejects_only_commands() {
    let mut page = with_commands(MAX_ACTS);
    let full = Notice::LimitReached(RunLimit::Commands);
    let crash = ClusterAction::Execute(Command::Crash(s(2)));
    page.assert_rejected(crash.clone(), full.clone());
    // A change of mode is rejected too, because it would be recorded as a command with the next
    // event.
    page.assert_rejected(ClockAction::ToggleHold, full.clone());
    page.apply(TravelAction::Seek(5_000));
    assert_eq!(page.0.position(), 5_000);
    // A command is still allowed in the past, because it starts a new, shorter branch.
    page.apply(crash);
    assert_eq!((page.0.position(), command_count(&page)), (5_001, 5_001));
    assert_eq!(page.0.history().branches().len(), 2);
}

#[test]
fn the_command_limit_can_be_reached_exactly() {
    let mut page = with_commands(MAX_ACTS - 2);
    page.apply(ClockAction::ToggleHold);
    page.apply(ClusterAction::Execute(Command::Crash(s(2))));
    assert_eq!(command_count(&page), MAX_ACTS);
    page.assert_rejected(
        ClusterAction::Execute(Command::Crash(s(3))),
        Notice::LimitReached(RunLimit::Commands),
    );
    page.apply(ClockAction::Step);
    // Changing the mode would be another command, but staying in it is not.
    page.assert_rejected(ClockAction::ToggleHold, Notice::LimitReached(RunLimit::Commands));
    page.assert_rejected(ClockAction::PlayPause, Notice::LimitReached(RunLimit::Commands));
    assert!(page.0.timeline().is_holding());
    page.apply(ClockAction::Step);
}

/// A single-server cluster produces exactly one event per heartbeat.
#[test]
fn the_event_limit_stops_the_clock_but_keeps_the_past() {
    let mut settings = Settings { servers: 1, ..Settings::default() };
    settings.raft.heartbeat_us = 10_000;
    let mut page =
        opened(Run { settings, start: None, acts: Vec::new(), moments: MAX_MOMENTS - 2 });
    let full = Notice::LimitReached(RunLimit::Steps);
    page.apply(ClockAction::PlayPause);
    page.advance_clock(1_000_000);
    assert_eq!((page.0.position(), page.0.ui().notice()), (MAX_MOMENTS, Some(&full)));
    assert!(!page.0.is_playing());
    page.assert_rejected(ClockAction::PlayPause, full.clone());
    page.assert_rejected(ClockAction::Step, full.clone());
    page.assert_rejected(ClusterAction::Execute(Command::Crash(s(1))), full);
    page.apply(TravelAction::Back);
    page.apply(ClockAction::Step);
    page.apply(TravelAction::Seek(1_000_000));
    page.apply(ClockAction::PlayPause);
    page.advance_clock(1_000_000);
    assert!(page.0.position() > 1_000_000 && page.0.is_playing());
    assert_eq!(page.0.saved().run.moments, MAX_MOMENTS);
}

/// Returns the state of the servers and of the messages in flight, without times.
fn cluster_state(page: &Page) -> impl PartialEq + std::fmt::Debug + use<> {
    let servers = page.cluster().nodes().iter().map(|node| {
        let role = node.server().map(|server| (server.role().kind().name(), server.known_leader()));
        let commit = node.server().map(|server| server.volatile().commit_index);
        (node.state().name(), node.persistent().clone(), role, commit)
    });
    let in_flight = page.cluster().network().envelopes().iter();
    let in_flight = in_flight
        .map(|envelope| (envelope.id, envelope.from, envelope.to, envelope.message.clone()));
    let network = page.cluster().network().sides().to_vec();
    (servers.collect::<Vec<_>>(), in_flight.collect::<Vec<_>>(), network, page.cluster().mode())
}

/// Returns a cluster with a partition, a crash, a pause and held messages.
fn with_faults() -> Page {
    let (mut page, leader) = Page::with_leader(5);
    page.apply(ClusterAction::Request(None));
    let halves = vec![test_support::servers(&[1, 2]), test_support::servers(&[3, 4, 5])];
    page.apply(ClusterAction::Execute(Command::Split(halves)));
    let other = s(leader.number() % 5 + 1);
    page.apply(ClusterAction::Execute(Command::Crash(other)));
    page.apply(ClusterAction::Execute(Command::Pause(s(other.number() % 5 + 1))));
    page.apply(ClockAction::ToggleHold);
    page.apply(ClusterAction::Request(None));
    page
}

#[test]
fn a_new_run_from_here_keeps_the_whole_cluster_state() {
    let mut page = with_faults();
    let before = cluster_state(&page);
    let run = page.0.history().branch().id();
    page.apply(RunAction::FromHere);
    assert_eq!(cluster_state(&page), before);
    assert_eq!((page.0.position(), page.cluster().steps(), command_count(&page)), (0, 0, 0));
    assert!(page.0.history().branch().id() != run && page.0.history().branch().is_continuation());
    for _ in 0..10 {
        page.apply(ClockAction::Step);
    }
    page.apply(TravelAction::Seek(0));
    assert_eq!(cluster_state(&page), before);
    page.apply(ClockAction::ToggleHold);
    page.apply(ClockAction::PlayPause);
    page.advance_clock(2_000_000);
    assert!(page.0.is_playing() && page.0.position() > 50);
}

#[test]
fn a_new_run_from_a_full_one_has_capacity_again() {
    let mut page = with_commands(MAX_ACTS);
    page.try_apply(ClusterAction::Execute(Command::Crash(s(2))));
    assert!(page.0.ui().notice().is_some_and(Notice::requires_new_run));
    page.apply(RunAction::FromHere);
    page.apply(ClusterAction::Execute(Command::Crash(s(2))));
    assert_eq!(command_count(&page), 1);
}

#[test]
fn undo_returns_from_a_new_run_to_its_origin() {
    let mut page = with_faults();
    let (before, position) = (page.0.clone(), page.0.position());
    page.apply(RunAction::FromHere);
    page.apply(ClockAction::Step);
    page.apply(TravelAction::Undo);
    assert_eq!(page.0.ui().notice(), Some(&Notice::Undone(UndoLabel::FromHere)));
    assert_eq!((page.cluster(), page.0.position()), (&**before.cluster(), position));
    page.apply(TravelAction::Redo);
    assert!(page.0.history().branch().is_continuation() && page.0.position() == 1);
}

#[test]
fn a_run_from_here_survives_a_file_and_a_reload() {
    let mut page = with_faults();
    page.apply(RunAction::FromHere);
    page.apply(ClockAction::Step);
    let saved = page.0.saved();
    let file = share::file::to_json(&saved).expect("the run can be saved");
    let opened = share::file::from_json(file.as_bytes()).expect("the run can be opened");
    let opened = Page(AppState::opened(&opened).expect("the run can be replayed"));
    assert_eq!(opened.cluster(), page.cluster());
    let serialized = page.0.stored().to_text().expect("the state can be serialized");
    let stored = share::store::Stored::from_text(&serialized.text).expect("the input is valid");
    let (restored, left_out) = AppState::restored(&stored).expect("the run can be replayed");
    assert_eq!((restored.cluster(), left_out), (page.0.cluster(), 0));
    assert_eq!(restored.history().branches().len(), 2);
}

#[test]
fn no_new_run_starts_after_a_violation() {
    let mut page = Page::new(3);
    for server in [1, 2] {
        page.apply(ClusterAction::Execute(Command::Timeout(s(server))));
        page.apply(ClusterAction::Execute(Command::Forge(
            s(3),
            s(server),
            test_support::granted(1),
        )));
        let forged = *page.in_flight().last().expect("the message is in flight");
        page.apply(ClusterAction::Deliver(forged));
    }
    let reason = page.0.timeline().stop_reason().expect("one term has two leaders");
    page.assert_rejected(Action::from(RunAction::FromHere), Notice::Rejected(reason));
}

/// The current run is so long that it exceeds the budget for replaying stored branches by itself.
#[test]
fn short_branches_are_restored_along_with_a_long_run() {
    let mut settings = Settings { servers: 1, ..Settings::default() };
    settings.raft.heartbeat_us = 10_000;
    let mut page = opened(Run { settings, start: None, acts: Vec::new(), moments: 600_000 });
    page.apply(TravelAction::Seek(5));
    page.apply(ClusterAction::Execute(Command::Crash(s(1))));
    let short = page.0.history().branch().id();
    page.apply(TravelAction::Undo);
    let long = page.0.history().branch().id();
    assert!(short != long && page.0.history().branch().len() == 600_000);
    let (restored, left_out) =
        AppState::restored(&page.0.stored()).expect("the run can be replayed");
    assert_eq!((restored.history().branch().id(), left_out), (long, 0));
    assert!(restored.history().get(short).is_some());
    // If the short branch is current instead, the long run is left out and the omission is
    // reported.
    let mut page = Page(restored);
    page.apply(app_state::BranchAction::SwitchTo(short));
    let (restored, left_out) =
        AppState::restored(&page.0.stored()).expect("the run can be replayed");
    assert_eq!((restored.history().branch().id(), left_out), (short, 1));
}
