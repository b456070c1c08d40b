//! Tests the state diagram of server roles (Figure 4 of the paper) and the search for a server's
//! most recent role change.

use cluster::{Cluster, Command, Event, Settings};
use layout::{Roles, Transition, last_transition};
use raft::{Config, RoleKind, Rule, ServerId};
use test_support::harness::TestCluster;
use test_support::s;

/// A cluster that records every step with the state before it.
struct Recording {
    sim: TestCluster,
    steps: Vec<(Cluster, Vec<Event>)>,
}

impl Recording {
    fn of(sim: TestCluster) -> Self {
        Self { sim, steps: Vec::new() }
    }

    fn apply(&mut self, command: Command) {
        let before = self.sim.cluster.clone();
        let events = self.sim.events.len();
        self.sim.apply(command);
        self.steps.push((before, self.sim.events[events..].to_vec()));
    }

    fn settle(&mut self) {
        while let Some(envelope) = self.sim.envelopes().first() {
            self.apply(Command::Deliver(envelope.id));
        }
    }

    fn last(&self, server: ServerId) -> Option<Transition> {
        let steps = self.steps.iter().rev();
        last_transition(steps.map(|(before, events)| (before, &events[..])), server)
    }

    fn last_transition_of(
        &self,
        server: usize,
    ) -> Option<(Option<&'static str>, &'static str, Rule)> {
        self.last(s(server)).map(|last| (last.from.map(RoleKind::name), last.to.name(), last.rule))
    }
}

#[test]
fn the_last_transition_tracks_each_role_change() {
    let mut recording = Recording::of(TestCluster::in_hold_mode(3));
    assert_eq!(recording.last_transition_of(1), None);
    recording.apply(Command::Timeout(s(1)));
    assert_eq!(
        recording.last_transition_of(1),
        Some((Some("follower"), "candidate", Rule::ElectionTimeout))
    );
    recording.apply(Command::Timeout(s(1)));
    assert_eq!(
        recording.last_transition_of(1),
        Some((Some("candidate"), "candidate", Rule::ElectionTimeout))
    );
    recording.settle();
    assert_eq!(
        recording.last_transition_of(1),
        Some((Some("candidate"), "leader", Rule::CountVotes))
    );
    recording.apply(Command::Timeout(s(2)));
    recording.settle();
    assert_eq!(
        recording.last_transition_of(1),
        Some((Some("leader"), "follower", Rule::NewerTerm))
    );
    assert_eq!(
        recording.last_transition_of(2),
        Some((Some("candidate"), "leader", Rule::CountVotes))
    );
    assert_eq!(recording.last_transition_of(3), None, "S3 was always a follower");
    recording.apply(Command::Crash(s(2)));
    recording.apply(Command::Restart(s(2)));
    assert_eq!(recording.last_transition_of(2), Some((None, "follower", Rule::Start)));
}

#[test]
fn pre_vote_adds_the_pre_candidate_role() {
    let raft = Config { pre_vote: true, ..Config::default() };
    let mut sim = TestCluster::with(Settings { servers: 3, raft, ..Settings::default() });
    sim.apply(Command::Hold);
    let mut recording = Recording::of(sim);
    recording.apply(Command::Timeout(s(1)));
    assert_eq!(
        recording.last_transition_of(1),
        Some((Some("follower"), "pre-candidate", Rule::PreVote))
    );
    recording.apply(Command::Timeout(s(1)));
    assert_eq!(
        recording.last_transition_of(1),
        Some((Some("pre-candidate"), "pre-candidate", Rule::PreVote))
    );
    recording.settle();
    assert_eq!(
        recording.last_transition_of(1),
        Some((Some("candidate"), "leader", Rule::CountVotes))
    );
}

/// Every possible transition is drawn exactly once.
#[test]
fn every_transition_has_an_arrow() {
    let names = |roles: &Roles| {
        let arrows = roles
            .arrows
            .iter()
            .map(|arrow| (arrow.from.map_or("nothing", RoleKind::name), arrow.to.name()));
        arrows.collect::<Vec<_>>()
    };
    assert_eq!(
        names(&Roles::new(false)),
        [
            ("nothing", "follower"),
            ("follower", "candidate"),
            ("candidate", "follower"),
            ("candidate", "candidate"),
            ("candidate", "leader"),
            ("leader", "follower"),
        ]
    );
    assert_eq!(
        names(&Roles::new(true)),
        [
            ("nothing", "follower"),
            ("follower", "pre-candidate"),
            ("pre-candidate", "follower"),
            ("pre-candidate", "pre-candidate"),
            ("pre-candidate", "candidate"),
            ("candidate", "follower"),
            ("candidate", "candidate"),
            ("candidate", "leader"),
            ("leader", "follower"),
        ]
    );
}

#[test]
fn labels_overlap_neither_roles_nor_each_other() {
    for roles in [Roles::new(false), Roles::new(true)] {
        for (nth, arrow) in roles.arrows.iter().enumerate() {
            let on_a_role = roles.nodes.iter().any(|(_, node)| node.overlaps(&arrow.label));
            assert!(!on_a_role, "{arrow:?}");
            for other in &roles.arrows[nth + 1..] {
                assert!(!arrow.label.overlaps(&other.label), "{arrow:?} {other:?}");
            }
            assert!(arrow.line.iter().all(|at| (0.0..=100.0).contains(&at.x)));
            assert!(arrow.line.iter().all(|at| (0.0..=roles.height).contains(&at.y)));
        }
    }
}
