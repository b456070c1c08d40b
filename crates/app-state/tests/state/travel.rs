//! Tests of moving through the history: undo and redo, seeking, jumps, branches and bookmarks. A
//! *moment* is one recorded simulation step, and *scrubbing* is dragging along the timeline.

use std::rc::Rc;

use app_state::{
    Action, BranchAction, ClockAction, ClusterAction, Goal, MAX_NAME_CHARS, Notice, RECENT_MOMENTS,
    RunAction, TravelAction, UiAction,
};
use cluster::history::{MarkKind, Moment};
use cluster::{Command, Mode};
use raft::BreakableRule;
use test_support::s;

use super::page::Page;

fn branches(page: &Page) -> usize {
    page.0.history().branches().len()
}

#[test]
fn one_undo_reverts_a_command() {
    let (mut page, leader) = Page::with_leader(5);
    page.apply(ClockAction::PlayPause);
    page.advance_clock(3_000);
    let (before, position) = (page.cluster().clone(), page.0.position());
    page.apply(ClusterAction::CrashLeader);
    page.advance_clock(400_000);
    assert!(page.0.position() > position + 10);
    page.apply(TravelAction::Undo);
    assert_eq!((page.cluster(), page.0.position()), (&before, position));
    assert!(!page.0.is_playing());
    // The undone crash is not replayed.
    page.apply(ClockAction::PlayPause);
    page.advance_clock(400_000);
    assert!(page.cluster().node(leader).is_some_and(|node| node.is_up()));
    assert_eq!(branches(&page), 2, "the undone moments remain as a branch");
}

#[test]
fn undone_commands_can_be_redone() {
    let (mut page, _) = Page::with_leader(5);
    let actions = [
        Action::Cluster(ClusterAction::Request(None)),
        Action::Cluster(ClusterAction::SplitPreset(app_state::Preset::Halves)),
        Action::Cluster(ClusterAction::Execute(Command::Heal)),
        Action::Clock(ClockAction::ToggleHold),
        Action::Cluster(ClusterAction::CrashLeader),
    ];
    let mut states = vec![page.cluster().clone()];
    for action in actions {
        page.apply(action);
        states.push(page.cluster().clone());
    }
    for state in states.iter().rev().skip(1) {
        page.apply(TravelAction::Undo);
        assert_eq!(page.cluster(), state);
    }
    page.assert_rejected(TravelAction::Undo, Notice::NothingToUndo);
    for state in &states[1..] {
        page.apply(TravelAction::Redo);
        assert_eq!(page.cluster(), state);
    }
    page.assert_rejected(TravelAction::Redo, Notice::NothingToRedo);
    assert_eq!(branches(&page), 1, "nothing else was done");
}

#[test]
fn a_new_cluster_can_be_undone() {
    let (mut page, _) = Page::with_leader(5);
    let before = page.cluster().clone();
    page.apply(RunAction::NewCluster(cluster::Settings::default()));
    assert_eq!((page.cluster().steps(), branches(&page)), (0, 2));
    page.apply(TravelAction::Undo);
    assert_eq!(page.cluster(), &before);
}

/// Step and the clock replay the recorded run, including its commands.
#[test]
fn the_past_replays_as_recorded() {
    let (mut page, leader) = Page::with_leader(5);
    page.apply(ClusterAction::CrashLeader);
    let crashed = page.0.position();
    page.apply(ClockAction::PlayPause);
    page.advance_clock(300_000);
    let (end, len) = (page.cluster().clone(), page.0.position());
    page.apply(TravelAction::Seek(crashed - 5));
    assert!(page.cluster().node(leader).is_some_and(|node| node.is_up()));
    assert!(!page.0.is_playing());
    for _ in crashed - 5..len {
        page.apply(ClockAction::Step);
    }
    assert_eq!((page.0.position(), branches(&page)), (len, 1));
    assert_eq!(page.cluster().nodes(), end.nodes());
    page.apply(TravelAction::Seek(0));
    page.apply(ClockAction::PlayPause);
    page.advance_clock(end.now());
    assert!(
        page.cluster().node(leader).is_some_and(|node| node.is_crashed()),
        "the crash is replayed"
    );
    assert!(page.0.position() >= len);
    assert_eq!(branches(&page), 1, "the run continues on the same branch");
}

#[test]
fn a_replay_holds_messages_where_the_run_did() {
    let mut page = Page::held_election();
    let held = page.cluster().clone();
    page.apply(ClockAction::Step);
    page.apply(ClockAction::Step);
    page.apply(TravelAction::Seek(0));
    assert_eq!(page.cluster().mode(), Mode::Flow);
    page.apply(ClockAction::PlayPause);
    page.advance_clock(10_000_000);
    assert!(page.0.timeline().is_holding() && !page.0.is_playing());
    page.apply(ClockAction::Step);
    assert_eq!((page.cluster(), branches(&page)), (&held, 1));
}

#[test]
fn a_command_in_the_past_starts_a_branch() {
    let (mut page, leader) = Page::with_leader(5);
    page.apply(ClusterAction::CrashLeader);
    let (old, position) = (page.0.history().branch().id(), page.0.position());
    page.apply(TravelAction::Seek(position - 3));
    page.apply(ClusterAction::Request(Some(s(1))));
    assert_ne!(page.0.history().branch().id(), old);
    let fork = page.0.history().branch().fork().expect("the branch is a fork");
    assert_eq!((fork.branch, fork.place, page.0.position()), (old, position - 3, position - 2));
    page.apply(BranchAction::SwitchTo(old));
    assert_eq!(page.0.position(), position);
    assert!(page.cluster().node(leader).is_some_and(|node| node.is_crashed()));
    page.apply(TravelAction::Undo);
    assert_eq!((page.0.position(), branches(&page)), (position - 2, 2));
}

#[test]
fn a_branch_can_be_renamed_deleted_and_restored() {
    let (mut page, _) = Page::with_leader(5);
    page.apply(ClusterAction::CrashLeader);
    let old = page.0.history().branch().id();
    page.apply(TravelAction::Back);
    page.apply(ClusterAction::Request(None));
    page.apply(BranchAction::Rename(old, format!("  crash {} ", "x".repeat(99))));
    let name = |page: &Page| page.0.history().get(old)?.name().map(str::to_owned);
    assert_eq!(name(&page).map(|name| name.chars().count()), Some(MAX_NAME_CHARS));
    page.apply(BranchAction::Delete(old));
    assert_eq!((name(&page), branches(&page)), (None, 1));
    page.apply(TravelAction::Undo);
    assert!(name(&page).is_some());
    page.apply(TravelAction::Redo);
    assert_eq!(branches(&page), 1);
    page.apply(BranchAction::Delete(page.0.history().branch().id()));
    assert_eq!(branches(&page), 1, "the current branch cannot be deleted");
}

#[test]
fn seeking_can_land_between_two_moments() {
    let mut page = Page::new(5);
    page.advance_clock(400_000);
    let moments: Vec<u64> = page.0.past().iter().map(|moment| moment.events[0].at).collect();
    let (earlier, later) = (moments[10], moments[11]);
    let between = earlier.midpoint(later);
    page.apply(TravelAction::SeekTime(between));
    assert_eq!((page.0.position(), page.cluster().now()), (11, between));
    page.apply(TravelAction::SeekTime(u64::MAX));
    assert!(page.0.timeline().is_at_end());
}

#[test]
fn jumps_go_to_elections_commits_and_events_of_a_server() {
    let (mut page, _) = Page::with_leader(5);
    page.apply(ClusterAction::Request(None));
    page.step_until(|page| page.0.timeline().goal(Goal::Commit, false).is_some());
    page.apply(ClockAction::Step);
    page.apply(TravelAction::Jump(Goal::Commit, false));
    assert_eq!(page.cluster().safety().map(|safety| safety.committed_len()), Some(1));
    page.apply(TravelAction::Jump(Goal::Election, false));
    assert!(page.cluster().leader().is_some());
    page.apply(TravelAction::Jump(Goal::Election, false));
    assert_eq!(page.cluster().leader(), None);
    page.assert_rejected(TravelAction::Jump(Goal::Violation, true), Notice::NoSuchMoment);
    page.apply(TravelAction::Seek(0));
    page.apply(TravelAction::Jump(Goal::EventOf(s(3)), true));
    page.assert_rejected(TravelAction::Jump(Goal::EventOf(s(3)), false), Notice::NoSuchMoment);
}

#[test]
fn bookmarks_can_be_added_and_removed() {
    let (mut page, _) = Page::with_leader(5);
    let position = page.0.position();
    page.apply(BranchAction::Bookmark("a leader".to_owned()));
    page.apply(ClockAction::Step);
    let names = |page: &Page| {
        let bookmarks = page.0.history().branch().bookmarks().iter();
        bookmarks.map(|bookmark| (bookmark.place, bookmark.name.to_string())).collect::<Vec<_>>()
    };
    assert_eq!(names(&page), [(position, "a leader".to_owned())]);
    page.apply(BranchAction::RemoveBookmark(position));
    assert_eq!(names(&page), []);
}

/// After a seek, the cache must match a replay. Moments that stay in the cache must be the same
/// `Rc`s as before, so that the page can keep anything that it has computed from them.
#[test]
fn seeking_reuses_cached_moments() {
    let (mut page, _) = Page::with_leader(5);
    page.step_until(|page| page.0.position() >= 1_000);
    page.apply(TravelAction::Seek(600));
    for position in [600, 613, 590, 20, 45, 0, 900] {
        let before = page.0.past().clone();
        page.apply(TravelAction::Seek(position));
        let first = position.saturating_sub(RECENT_MOMENTS as u64);
        let branch = page.0.history().branch();
        assert!(page.0.past().iter().eq(branch.moments(first..position).iter()));
        assert_eq!(page.cluster(), &*branch.seek(position));
        let cached = |position: u64| before.iter().find(|moment| moment.place == position);
        let was_cached = |moment: &&Rc<Moment>| cached(moment.place).is_some();
        for moment in page.0.past().iter().filter(was_cached) {
            assert!(cached(moment.place).is_some_and(|known| Rc::ptr_eq(known, moment)));
        }
    }
}

#[test]
fn the_cache_refills_when_scrubbing_slows_or_stops() {
    let (mut page, _) = Page::with_leader(5);
    page.step_until(|page| page.0.position() >= 1_000);
    page.apply(TravelAction::Seek(600));
    let all = page.0.past().clone();
    let scrub_to = |page: &mut Page, position: u64| {
        page.apply(UiAction::Scrub(true));
        for position in [position + 100, position + 1, position] {
            page.apply(TravelAction::Seek(position));
            assert!(!page.0.is_readable(), "one short move does not count as slowing down");
            assert_eq!(page.0.past().len(), 1);
        }
    };
    scrub_to(&mut page, 600);
    page.apply(UiAction::Scrub(false));
    assert!(page.0.is_readable() && *page.0.past() == all);
    scrub_to(&mut page, 620);
    for position in (600..620).rev() {
        page.apply(TravelAction::Seek(position));
    }
    assert!(page.0.is_readable() && *page.0.past() == all);
}

#[test]
fn copying_the_ui_state_also_copies_the_scrubbing_flag() {
    let mut hidden = Page::new(3);
    hidden.apply(UiAction::Scrub(true));
    assert!(!hidden.0.with_ui_of(&Page::new(3).0).timeline().is_scrubbing());
}

/// Returns a run in which S3 has voted for S1 and denies S2 its vote.
fn with_denied_vote() -> (Page, u64) {
    let mut page = Page::new(3);
    page.apply(ClockAction::ToggleHold);
    for server in [1, 2] {
        page.apply(ClusterAction::Execute(Command::Timeout(s(server))));
    }
    for _ in 0..4 {
        page.apply(ClockAction::Step);
    }
    let is_denial_by_s3 = |mark: &&cluster::history::Mark| mark.kind == MarkKind::Refused(s(3));
    let rejection =
        page.0.history().branch().marks().find(is_denial_by_s3).expect("S3 votes once").place;
    (page, rejection - 1)
}

#[test]
fn what_if_replays_a_moment_with_a_rule_toggled() {
    let (mut page, position) = with_denied_vote();
    let (before, run) = (page.cluster().clone(), page.0.history().branch().clone());
    let moments = run.moments(position..position + 1);
    assert_eq!(app_state::decisive_rules(&run, &moments[0]), [BreakableRule::VoteOnce]);
    let voted = |page: &Page| page.cluster().node(s(3)).and_then(|it| it.persistent().voted_for);
    assert_eq!(voted(&page), Some(s(1)));

    page.apply(TravelAction::WhatIf(position, BreakableRule::VoteOnce));
    assert_eq!(voted(&page), Some(s(2)));
    assert!(!page.0.is_playing() && page.0.timeline().is_holding());
    assert_eq!(branches(&page), 2, "the run is kept");
    assert_eq!(
        page.0.history().branch().len(),
        position + 2,
        "the branch adds the toggle and the vote"
    );

    // Toggling the rule again restores it.
    page.apply(TravelAction::WhatIf(position + 1, BreakableRule::VoteOnce));
    assert_eq!(voted(&page), Some(s(1)));

    page.apply(TravelAction::Undo);
    page.apply(TravelAction::Undo);
    assert_eq!((page.cluster(), page.0.history().branch().id()), (&before, run.id()));
}

/// A user who acts in the past is notified that the old branch is kept.
#[test]
fn a_new_branch_is_announced_once() {
    let (mut page, leader) = Page::with_leader(3);
    let run = page.0.history().branch().id();
    page.apply(TravelAction::Seek(3));
    assert_eq!(page.0.ui().notice(), None, "seeking does not fork");
    page.apply(ClusterAction::Execute(Command::Crash(leader)));
    let Some(Notice::NewBranch { created, previous }) = page.0.ui().notice() else {
        panic!("{:?}", page.0.ui().notice());
    };
    assert_eq!((created.id(), previous.id()), (page.0.history().branch().id(), run));
    page.apply(ClockAction::Step);
    assert_eq!(page.0.ui().notice(), None);
    page.apply(BranchAction::SwitchTo(run));
    assert_eq!(page.0.ui().notice(), None, "switching branches needs no notice");

    // An undone command is not replayed, so running the clock starts a new branch.
    page.apply(ClusterAction::CrashLeader);
    page.apply(TravelAction::Undo);
    page.apply(ClockAction::PlayPause);
    page.advance_clock(400_000);
    let notice = page.0.ui().notice();
    assert!(matches!(notice, Some(Notice::NewBranch { previous, .. }) if previous.id() == run));
}
