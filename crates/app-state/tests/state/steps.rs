//! Tests of stepping forward and back by one event.

use app_state::{Action, ClockAction, ClusterAction, Notice, RECENT_MOMENTS, TravelAction};
use cluster::{Command, Next, Refusal};
use raft::ServerSet;
use test_support::s;

use super::page::{Page, in_mode};

#[test]
fn a_step_is_one_event_and_stops_the_clock() {
    let mut page = Page::new(5);
    for step in 1..=200 {
        let (at, next) = page.cluster().next().expect("an election timer is running");
        page.apply(ClockAction::Step);
        assert_eq!((page.cluster().steps(), page.moment_count()), (step, step as usize));
        assert_eq!(page.cluster().now(), at);
        assert!(!page.0.is_playing());
        if let Next::Envelope(message) = next {
            assert_eq!(page.cluster().network().envelope(message), None);
        }
    }
}

/// A step while the clock is running executes the next event from the current time.
#[test]
fn a_step_continues_from_the_current_time() {
    let mut page = Page::new(5);
    page.advance_clock(60_000);
    let (at, _) = page.cluster().next().expect("an event is due");
    page.apply(ClockAction::Step);
    assert_eq!(page.cluster().now(), at);
}

#[test]
fn a_step_with_no_next_event_is_reported() {
    let mut page = Page::new(3);
    for server in 1..=3 {
        page.apply(ClusterAction::Execute(Command::Crash(s(server))));
    }
    page.assert_rejected(ClockAction::Step, Notice::Rejected(Refusal::NothingCanHappen));
}

#[test]
fn back_reverts_one_event_and_stops_the_clock() {
    let mut page = Page::new(5);
    page.advance_clock(200_000);
    let before = page.0.timeline().latest().expect("at least one step is recorded").before.clone();
    let moment_count = page.moment_count();
    assert!(page.0.is_playing());
    page.apply(TravelAction::Back);
    assert_eq!((page.cluster(), page.moment_count()), (&*before, moment_count - 1));
    assert!(!page.0.is_playing());
}

#[test]
fn ten_steps_forward_and_back_restore_the_state() {
    let (mut page, _) = Page::with_leader(5);
    page.apply(ClusterAction::Execute(Command::Split(vec![ServerSet::first(2)])));
    let before = page.0.clone();
    for _ in 0..10 {
        page.apply(ClockAction::Step);
    }
    assert_ne!(page.cluster(), &**before.cluster());
    for _ in 0..10 {
        page.apply(TravelAction::Back);
    }
    assert_eq!((page.cluster(), page.0.position()), (&**before.cluster(), before.position()));
    assert_eq!(page.0.past(), before.past());
}

/// Going back also restores the random number generators, so the same events happen again.
#[test]
fn stepping_forward_after_back_repeats_the_same_events() {
    let mut page = Page::new(5);
    for _ in 0..30 {
        page.apply(ClockAction::Step);
    }
    let ahead = page.0.clone();
    for _ in 0..20 {
        page.apply(TravelAction::Back);
    }
    for _ in 0..20 {
        page.apply(ClockAction::Step);
    }
    assert_eq!(page.0, ahead);
}

#[test]
fn back_at_the_start_is_reported() {
    let mut page = Page::new(5);
    page.assert_rejected(TravelAction::Back, Notice::NothingBefore);
    page.apply(ClockAction::Step);
    page.apply(TravelAction::Back);
    page.assert_rejected(TravelAction::Back, Notice::NothingBefore);
}

#[test]
fn back_also_reverses_commands() {
    let (mut page, leader) = Page::with_leader(5);
    let message = |page: &Page| page.in_flight()[0];
    page.step_until(|page| !page.in_flight().is_empty());
    let interventions = [
        Action::Cluster(ClusterAction::CrashLeader),
        Action::Cluster(ClusterAction::Execute(Command::Restart(leader))),
        Action::Cluster(ClusterAction::Execute(Command::Pause(s(5)))),
        Action::Cluster(ClusterAction::Execute(Command::Split(vec![ServerSet::first(2)]))),
        Action::Cluster(ClusterAction::Execute(Command::Heal)),
        Action::Cluster(ClusterAction::Execute(Command::Drop(message(&page)))),
        Action::Cluster(ClusterAction::Execute(Command::SplitVote)),
        Action::Cluster(ClusterAction::Execute(Command::Timeout(s(4)))),
        Action::Cluster(ClusterAction::Request(Some(s(3)))),
    ];
    for action in interventions {
        let (before, moment_count) = (page.cluster().clone(), page.moment_count());
        page.apply(action.clone());
        assert_eq!(page.moment_count(), moment_count + 1, "{action:?} is one step");
        page.apply(TravelAction::Back);
        assert_eq!(page.cluster(), &before, "{action:?}");
        page.apply(action);
    }
}

#[test]
fn a_rejected_command_is_not_a_step() {
    let mut page = Page::new(5);
    page.assert_rejected(
        ClusterAction::Execute(Command::Heal),
        Notice::Rejected(Refusal::NothingToHeal),
    );
    page.assert_rejected(ClusterAction::CrashLeader, Notice::Rejected(Refusal::NoLeader));
    page.assert_rejected(ClusterAction::Request(None), Notice::Rejected(Refusal::NoLeader));
    assert!(page.0.is_playing(), "the clock keeps running");
}

#[test]
fn back_keeps_the_current_mode() {
    let mut page = Page::new(5);
    for _ in 0..8 {
        page.apply(ClockAction::Step);
    }
    page.apply(ClockAction::ToggleHold);
    let before = page.0.timeline().latest().expect("eight steps are recorded").before.clone();
    page.apply(TravelAction::Back);
    assert!(page.0.timeline().is_holding());
    assert_eq!(page.cluster(), &in_mode(&before, page.cluster().mode()));
    page.apply(ClockAction::ToggleHold);
    page.apply(TravelAction::Back);
    assert!(!page.0.timeline().is_holding());
}

/// Only recent steps are cached, so going further back has to replay the run.
#[test]
fn back_works_beyond_the_cached_moments() {
    let mut page = Page::new(3);
    let start = page.cluster().clone();
    let steps = 5 * RECENT_MOMENTS;
    for _ in 0..steps {
        page.apply(ClockAction::Step);
        assert!(page.0.past().len() <= RECENT_MOMENTS);
    }
    let end = page.cluster().clone();
    for _ in 0..steps {
        page.apply(TravelAction::Back);
    }
    assert_eq!(page.cluster().steps(), 0);
    assert_eq!(page.cluster().nodes(), start.nodes());
    page.assert_rejected(TravelAction::Back, Notice::NothingBefore);
    page.apply(TravelAction::Seek(steps as u64));
    assert_eq!(page.cluster(), &end);
}
