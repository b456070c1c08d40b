//! Tests of moving through the history: undo and redo, seeking, jumps and branches.
//! *Scrubbing* is dragging along the timeline.

use std::rc::Rc;

use app_state::{
    Action, BranchAction, ClockAction, ClusterAction, Goal, MAX_NAME_CHARS, Notice, RECENT_STEPS,
    RunAction, TravelAction, UiAction,
};
use cluster::history::{MarkKind, RecordedStep};
use cluster::{Command, Mode};
use raft::BreakableRule;
use test_support::s;

use super::page::TestApp;

fn branches(app: &TestApp) -> usize {
    app.0.history().branches().len()
}

#[test]
fn one_undo_reverts_a_command() {
    let (mut app, leader) = TestApp::with_leader(5);
    app.apply(ClockAction::PlayPause);
    app.advance_clock(3_000);
    let (before, position) = (app.cluster().clone(), app.0.position());
    app.apply(ClusterAction::CrashLeader);
    app.advance_clock(400_000);
    assert!(app.0.position() > position + 10);
    app.apply(TravelAction::Undo);
    assert_eq!((app.cluster(), app.0.position()), (&before, position));
    assert!(!app.0.is_playing());
    // The undone crash is not replayed.
    app.apply(ClockAction::PlayPause);
    app.advance_clock(400_000);
    assert!(app.cluster().node(leader).is_some_and(|node| node.is_up()));
    assert_eq!(branches(&app), 2, "the undone moments remain as a branch");
}

#[test]
fn undone_commands_can_be_redone() {
    let (mut app, _) = TestApp::with_leader(5);
    let actions = [
        Action::Cluster(ClusterAction::Request(None)),
        Action::Cluster(ClusterAction::SplitPreset(app_state::Preset::Halves)),
        Action::Cluster(ClusterAction::Execute(Command::Heal)),
        Action::Clock(ClockAction::ToggleHold),
        Action::Cluster(ClusterAction::CrashLeader),
    ];
    let mut states = vec![app.cluster().clone()];
    for action in actions {
        app.apply(action);
        states.push(app.cluster().clone());
    }
    for state in states.iter().rev().skip(1) {
        app.apply(TravelAction::Undo);
        assert_eq!(app.cluster(), state);
    }
    app.assert_rejected(TravelAction::Undo, Notice::NothingToUndo);
    for state in &states[1..] {
        app.apply(TravelAction::Redo);
        assert_eq!(app.cluster(), state);
    }
    app.assert_rejected(TravelAction::Redo, Notice::NothingToRedo);
    assert_eq!(branches(&app), 1, "nothing else was done");
}

#[test]
fn a_new_cluster_can_be_undone() {
    let (mut app, _) = TestApp::with_leader(5);
    let before = app.cluster().clone();
    app.apply(RunAction::NewCluster(cluster::Settings::default()));
    assert_eq!((app.cluster().steps(), branches(&app)), (0, 2));
    app.apply(TravelAction::Undo);
    assert_eq!(app.cluster(), &before);
}

/// Step and the clock replay the recorded run, including its commands.
#[test]
fn the_past_replays_as_recorded() {
    let (mut app, leader) = TestApp::with_leader(5);
    app.apply(ClusterAction::CrashLeader);
    let crashed = app.0.position();
    app.apply(ClockAction::PlayPause);
    app.advance_clock(300_000);
    let (end, len) = (app.cluster().clone(), app.0.position());
    app.apply(TravelAction::Seek(crashed - 5));
    assert!(app.cluster().node(leader).is_some_and(|node| node.is_up()));
    assert!(!app.0.is_playing());
    let mut app = app.without_skipping();
    for _ in crashed - 5..len {
        app.apply(ClockAction::Step);
    }
    assert_eq!((app.0.position(), branches(&app)), (len, 1));
    assert_eq!(app.cluster().nodes(), end.nodes());
    app.apply(TravelAction::Seek(0));
    app.apply(ClockAction::PlayPause);
    app.advance_clock(end.now());
    // The crash was issued while the clock was stopped, so it gets a beat.
    app.apply(ClockAction::FinishStep(app.0.playback().animation().expect("a beat").number));
    app.advance_clock(end.now());
    assert!(
        app.cluster().node(leader).is_some_and(|node| node.is_crashed()),
        "the crash is replayed"
    );
    assert!(app.0.position() >= len);
    assert_eq!(branches(&app), 1, "the run continues on the same branch");
}

#[test]
fn a_replay_holds_messages_where_the_run_did() {
    let mut app = TestApp::held_election();
    let held = app.cluster().clone();
    app.apply(ClockAction::Step);
    app.apply(ClockAction::Step);
    app.apply(TravelAction::Seek(0));
    assert_eq!(app.cluster().mode(), Mode::Flow);
    app.apply(ClockAction::PlayPause);
    app.advance_clock(10_000_000);
    let mut shown = Vec::new();
    while let Some(beat) = app.0.playback().animation() {
        app.apply(ClockAction::FinishStep(beat.number));
        shown.push(app.cluster().clone());
    }
    assert_eq!((shown.len(), &shown[0], branches(&app)), (3, &held, 1));
    assert_eq!((app.cluster().mode(), app.0.is_playing()), (Mode::Hold, false));
}

#[test]
fn a_command_in_the_past_starts_a_branch() {
    let (mut app, leader) = TestApp::with_leader(5);
    app.apply(ClusterAction::CrashLeader);
    let (old, position) = (app.0.history().branch().id(), app.0.position());
    app.apply(TravelAction::Seek(position - 3));
    app.apply(ClusterAction::Request(Some(s(1))));
    assert_ne!(app.0.history().branch().id(), old);
    let fork = app.0.history().branch().fork().expect("the branch is a fork");
    assert_eq!((fork.branch, fork.position, app.0.position()), (old, position - 3, position - 2));
    app.apply(BranchAction::SwitchTo(old));
    assert_eq!(app.0.position(), position);
    assert!(app.cluster().node(leader).is_some_and(|node| node.is_crashed()));
    app.apply(TravelAction::Undo);
    assert_eq!((app.0.position(), branches(&app)), (position - 2, 2));
}

#[test]
fn a_branch_can_be_renamed_deleted_and_restored() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClusterAction::CrashLeader);
    let old = app.0.history().branch().id();
    app.apply(TravelAction::Back);
    app.apply(ClusterAction::Request(None));
    app.apply(BranchAction::Rename(old, format!("  crash {} ", "x".repeat(99))));
    let name = |app: &TestApp| app.0.history().get(old)?.name().map(str::to_owned);
    assert_eq!(name(&app).map(|name| name.chars().count()), Some(MAX_NAME_CHARS));
    app.apply(BranchAction::Delete(old));
    assert_eq!((name(&app), branches(&app)), (None, 1));
    app.apply(TravelAction::Undo);
    assert!(name(&app).is_some());
    app.apply(TravelAction::Redo);
    assert_eq!(branches(&app), 1);
    app.apply(BranchAction::Delete(app.0.history().branch().id()));
    assert_eq!(branches(&app), 1, "the current branch cannot be deleted");
}

#[test]
fn seeking_can_land_between_two_steps() {
    let mut app = TestApp::new(5);
    app.advance_clock(400_000);
    let steps: Vec<u64> = app.0.past().iter().map(|step| step.events[0].at).collect();
    let (earlier, later) = (steps[10], steps[11]);
    let between = earlier.midpoint(later);
    app.apply(TravelAction::SeekTime(between));
    assert_eq!((app.0.position(), app.cluster().now()), (11, between));
    app.apply(TravelAction::SeekTime(u64::MAX));
    assert!(app.0.timeline().is_at_end());
}

#[test]
fn jumps_go_to_elections_commits_and_events_of_a_server() {
    let (mut app, _) = TestApp::with_leader(5);
    app.apply(ClusterAction::Request(None));
    app.step_until(|app| app.0.timeline().goal(Goal::Commit, false).is_some());
    app.apply(ClockAction::Step);
    app.apply(TravelAction::Jump(Goal::Commit, false));
    assert_eq!(app.cluster().safety().map(|safety| safety.committed_len()), Some(1));
    app.apply(TravelAction::Jump(Goal::Election, false));
    assert!(app.cluster().leader().is_some());
    app.apply(TravelAction::Jump(Goal::Election, false));
    assert_eq!(app.cluster().leader(), None);
    app.assert_rejected(TravelAction::Jump(Goal::Violation, true), Notice::NoSuchMoment);
    app.apply(TravelAction::Seek(0));
    app.apply(TravelAction::Jump(Goal::EventOf(s(3)), true));
    app.assert_rejected(TravelAction::Jump(Goal::EventOf(s(3)), false), Notice::NoSuchMoment);
}

/// After a seek, the cache must match a replay. Steps that stay in the cache must be the same
/// `Rc`s as before, so that the page can keep anything that it has computed from them.
#[test]
fn seeking_reuses_cached_steps() {
    let (mut app, _) = TestApp::with_leader(5);
    app.step_until(|app| app.0.position() >= 1_000);
    app.apply(TravelAction::Seek(600));
    for position in [600, 613, 590, 20, 45, 0, 900] {
        let before = app.0.past().clone();
        app.apply(TravelAction::Seek(position));
        let first = position.saturating_sub(RECENT_STEPS as u64);
        let branch = app.0.history().branch();
        assert!(app.0.past().iter().eq(branch.steps(first..position).iter()));
        assert_eq!(app.cluster(), &*branch.seek(position));
        let cached = |position: u64| before.iter().find(|step| step.position == position);
        let was_cached = |step: &&Rc<RecordedStep>| cached(step.position).is_some();
        for step in app.0.past().iter().filter(was_cached) {
            assert!(cached(step.position).is_some_and(|known| Rc::ptr_eq(known, step)));
        }
    }
}

#[test]
fn the_cache_refills_when_scrubbing_slows_or_stops() {
    let (mut app, _) = TestApp::with_leader(5);
    app.step_until(|app| app.0.position() >= 1_000);
    app.apply(TravelAction::Seek(600));
    let all = app.0.past().clone();
    let scrub_to = |app: &mut TestApp, position: u64| {
        app.apply(UiAction::Scrub(true));
        for position in [position + 100, position + 1, position] {
            app.apply(TravelAction::Seek(position));
            assert!(!app.0.is_readable(), "one short move does not count as slowing down");
            assert_eq!(app.0.past().len(), 1);
        }
    };
    scrub_to(&mut app, 600);
    app.apply(UiAction::Scrub(false));
    assert!(app.0.is_readable() && *app.0.past() == all);
    scrub_to(&mut app, 620);
    for position in (600..620).rev() {
        app.apply(TravelAction::Seek(position));
    }
    assert!(app.0.is_readable() && *app.0.past() == all);
}

#[test]
fn copying_the_ui_state_also_copies_the_scrubbing_flag() {
    let mut hidden = TestApp::new(3);
    hidden.apply(UiAction::Scrub(true));
    assert!(!hidden.0.with_ui_of(&TestApp::new(3).0).timeline().is_scrubbing());
}

/// Returns a run in which S3 has voted for S1 and denies S2 its vote.
fn with_denied_vote() -> (TestApp, u64) {
    let mut app = TestApp::new(3);
    app.apply(ClockAction::ToggleHold);
    for server in [1, 2] {
        app.apply(ClusterAction::Execute(Command::Timeout(s(server))));
    }
    for _ in 0..4 {
        app.apply(ClockAction::Step);
    }
    let is_denial_by_s3 = |mark: &&cluster::history::Mark| mark.kind == MarkKind::Rejected(s(3));
    let rejection =
        app.0.history().branch().marks().find(is_denial_by_s3).expect("S3 votes once").position;
    (app, rejection - 1)
}

#[test]
fn what_if_replays_a_step_with_a_rule_toggled() {
    let (mut app, position) = with_denied_vote();
    let (before, run) = (app.cluster().clone(), app.0.history().branch().clone());
    let steps = run.steps(position..position + 1);
    assert_eq!(app_state::decisive_rules(&run, &steps[0]), [BreakableRule::VoteOnce]);
    let voted = |app: &TestApp| app.cluster().node(s(3)).and_then(|it| it.persistent().voted_for);
    assert_eq!(voted(&app), Some(s(1)));

    app.apply(TravelAction::WhatIf(position, BreakableRule::VoteOnce));
    assert_eq!(voted(&app), Some(s(2)));
    assert!(!app.0.is_playing() && app.0.timeline().is_holding());
    assert_eq!(branches(&app), 2, "the run is kept");
    assert_eq!(
        app.0.history().branch().len(),
        position + 2,
        "the branch adds the toggle and the vote"
    );

    // Toggling the rule again restores it.
    app.apply(TravelAction::WhatIf(position + 1, BreakableRule::VoteOnce));
    assert_eq!(voted(&app), Some(s(1)));

    app.apply(TravelAction::Undo);
    app.apply(TravelAction::Undo);
    assert_eq!((app.cluster(), app.0.history().branch().id()), (&before, run.id()));
}

/// A user who acts in the past is notified that the old branch is kept.
#[test]
fn a_new_branch_is_announced_once() {
    let (mut app, leader) = TestApp::with_leader(3);
    let run = app.0.history().branch().id();
    app.apply(TravelAction::Seek(3));
    assert_eq!(app.0.ui().notice(), None, "seeking does not fork");
    app.apply(ClusterAction::Execute(Command::Crash(leader)));
    let Some(Notice::NewBranch { created, previous }) = app.0.ui().notice() else {
        panic!("{:?}", app.0.ui().notice());
    };
    assert_eq!((created.id(), previous.id()), (app.0.history().branch().id(), run));
    app.apply(ClockAction::Step);
    assert_eq!(app.0.ui().notice(), None);
    app.apply(BranchAction::SwitchTo(run));
    assert_eq!(app.0.ui().notice(), None, "switching branches needs no notice");

    // An undone command is not replayed, so running the clock starts a new branch.
    app.apply(ClusterAction::CrashLeader);
    app.apply(TravelAction::Undo);
    app.apply(ClockAction::PlayPause);
    app.advance_clock(400_000);
    let notice = app.0.ui().notice();
    assert!(matches!(notice, Some(Notice::NewBranch { previous, .. }) if previous.id() == run));
}
