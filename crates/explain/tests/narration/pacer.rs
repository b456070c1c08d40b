//! Checks which step the narration line shows while the clock runs. The tests pass the real time as
//! an argument, so they never sleep.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::Moment;
use cluster::{Cluster, Command, Settings};
use explain::{Milestone, Pacer};
use test_support::request;

/// A run and the pacer that watches it.
struct PacedRun {
    cluster: Rc<Cluster>,
    past: VecDeque<Rc<Moment>>,
    pacer: Pacer,
}

impl PacedRun {
    fn new() -> Self {
        let cluster = Cluster::new(Settings { seed: 3, ..Settings::default() });
        let cluster = Rc::new(cluster.expect("the settings are valid"));
        Self { cluster, past: VecDeque::new(), pacer: Pacer::default() }
    }

    /// Returns a run in which a leader was elected long ago, so that the line shows the cluster
    /// summary at real time 0.
    fn quiet() -> Self {
        let mut run = Self::new();
        run.step_until(|cluster| cluster.now() > 1_000_000);
        assert_eq!(run.line(0), None);
        run
    }

    fn apply(&mut self, command: &Command) {
        let (before, mut events) = (self.cluster.clone(), Vec::new());
        Rc::make_mut(&mut self.cluster).apply(command, &mut events).expect("the command is valid");
        let position = self.past.len() as u64;
        self.past.push_back(Rc::new(Moment { place: position, before, events: events.into() }));
    }

    fn step_until(&mut self, holds: impl Fn(&Cluster) -> bool) {
        while !holds(&self.cluster) {
            self.apply(&Command::Step);
        }
    }

    /// Returns `None` for the summary, and otherwise the milestone of the step on the line.
    fn line(&mut self, now_ms: u64) -> Option<Option<Milestone>> {
        self.pacer.advance(&self.past, &self.cluster, now_ms).map(|step| step.milestone)
    }

    fn crash_leader(&mut self) {
        self.apply(&Command::Crash(self.cluster.leader().expect("a server leads")));
    }
}

fn has_candidate(cluster: &Cluster) -> bool {
    cluster.nodes().iter().any(|node| node.is_candidate())
}

#[test]
fn heartbeats_are_never_narrated() {
    let mut run = PacedRun::quiet();
    for now_ms in 0..100 {
        run.apply(&Command::Step);
        assert_eq!((run.line(now_ms * 100), run.pacer.next_change_ms()), (None, None));
    }
}

#[test]
fn a_milestone_is_shown_for_the_minimum_time_before_the_next_one() {
    let mut run = PacedRun::quiet();
    run.crash_leader();
    assert_eq!(run.line(0), Some(Some(Milestone::LeaderDown)));
    run.step_until(has_candidate);
    assert_eq!(run.line(100), Some(Some(Milestone::LeaderDown)));
    assert_eq!(run.pacer.next_change_ms(), Some(Pacer::MIN_MS));
    assert_eq!(run.line(Pacer::MIN_MS), Some(Some(Milestone::Timeout)));
}

#[test]
fn an_election_win_replaces_a_timeout_at_once_but_a_vote_does_not() {
    let mut run = PacedRun::new();
    run.step_until(has_candidate);
    assert_eq!(run.line(0), Some(Some(Milestone::Timeout)));
    run.apply(&Command::Step);
    assert_eq!(run.line(Pacer::MIN_MS), Some(Some(Milestone::Timeout)));
    run.step_until(|cluster| cluster.leader().is_some());
    assert_eq!(run.line(Pacer::MIN_MS + 1), Some(Some(Milestone::Elected)));
    assert_eq!(run.line(Pacer::MIN_MS + 1 + Pacer::MAX_MS), None);
}

#[test]
fn a_queued_milestone_that_is_no_longer_true_is_skipped() {
    let mut run = PacedRun::quiet();
    run.crash_leader();
    run.line(0);
    run.step_until(|cluster| cluster.leader().is_some());
    assert_eq!(run.line(50), Some(Some(Milestone::LeaderDown)));
    assert_eq!(run.line(Pacer::MIN_MS), Some(Some(Milestone::Elected)));
}

#[test]
fn a_command_is_reported_at_once() {
    let mut run = PacedRun::quiet();
    run.apply(&request("a"));
    assert_eq!(run.line(0), Some(None));
    run.crash_leader();
    assert_eq!(run.line(1), Some(Some(Milestone::LeaderDown)));
}

#[test]
fn stepping_back_discards_the_later_steps() {
    let mut run = PacedRun::quiet();
    run.crash_leader();
    run.line(0);
    run.cluster = run.past.pop_back().expect("the crash is a step").before.clone();
    assert_eq!(run.line(1), None);
}

#[test]
fn a_commit_replaces_a_follower_append_at_once() {
    let mut run = PacedRun::quiet();
    run.apply(&request("a"));
    run.line(0);
    let stores = |node: &&cluster::Node| node.persistent().log.last_index() > 0;
    run.step_until(|cluster| cluster.nodes().iter().filter(stores).count() > 1);
    assert_eq!(run.line(Pacer::MIN_MS), Some(None));
    run.step_until(|cluster| cluster.clients().waiting() == 0);
    assert_eq!(run.line(Pacer::MIN_MS + 1), Some(Some(Milestone::Committed)));
}
