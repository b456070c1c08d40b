//! Violates each of the five properties of Figure 3 with forged messages or inconsistent initial
//! states, and checks that the violation names the right servers, indexes and terms.

use cluster::{Command, EventKind, Property, Rejection, Violation};
use raft::RoleKind::Leader;
use raft::{AppendEntries, Entry, Message, Payload, Persistent};
use test_support::harness::TestCluster;
use test_support::{
    accepted, append_entries, at, entry, granted, persistent_state, request, s, value,
};

/// Asserts that this violation stopped the run and that its message mentions all of `names`.
#[track_caller]
fn assert_violated(sim: &mut TestCluster, violation: Violation, names: &[&str]) {
    assert_eq!(sim.cluster.violation(), Some(&violation));
    assert_eq!(sim.events.last().map(|event| &event.kind), Some(&EventKind::Violated(violation)));
    let text = violation.to_string();
    let property = violation.property();
    assert!(text.starts_with(property.name()), "{text}");
    for name in names {
        assert!(text.contains(name), "{name} in {text}");
    }
    let stopped = Rejection::Stopped(property);
    for command in [
        Command::Step,
        Command::Run(1_000_000),
        Command::Timeout(s(2)),
        Command::SplitVote,
        Command::Boot(s(1), Persistent::default()),
        request("x"),
    ] {
        sim.assert_rejected(command, stopped);
    }
    if let Some(envelope) = sim.envelopes().first().map(|envelope| envelope.id) {
        sim.assert_rejected(Command::Deliver(envelope), stopped);
    }
}

#[test]
fn a_forged_vote_violates_election_safety() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Timeout(s(2)));
    for voter in [3, 4] {
        sim.deliver(1, voter);
        sim.deliver(voter, 1);
    }
    assert_eq!(sim.role(1), Leader);
    sim.forge(3, 2, granted(1));
    assert_eq!(sim.cluster.violation(), None, "one vote is not enough");
    sim.forge(4, 2, granted(1));
    let violation = Violation::TwoLeaders { term: 1, first: s(1), second: s(2) };
    assert_violated(&mut sim, violation, &["S1", "S2", "term 1"]);
}

#[test]
fn electing_one_server_in_two_terms_is_not_a_violation() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.elect_manually(2);
    sim.elect_manually(1);
    let safety = sim.cluster.safety().expect("the checks are on");
    assert_eq!(
        (1..=4).map(|term| safety.leader_of(term)).collect::<Vec<_>>(),
        [Some(s(1)), Some(s(2)), Some(s(1)), None]
    );
}

#[test]
fn overwriting_a_leaders_log_violates_leader_append_only() {
    let mut sim = TestCluster::booted(&[
        persistent_state(1, None, &[1, 1]),
        persistent_state(1, None, &[1]),
        persistent_state(1, None, &[]),
    ]);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.crash(&[1]);
    sim.apply(Command::Restart(s(1)));
    sim.forge(2, 1, append_entries(2, at(1, 1), &[2], 0));
    let violation = Violation::LeaderRewrote { leader: s(1), term: 2, index: 2 };
    assert_violated(&mut sim, violation, &["S1", "term 2", "index 2"]);
}

#[test]
fn different_entries_with_one_id_violate_log_matching() {
    let mut sim = TestCluster::in_hold_mode(3);
    let mut other = persistent_state(2, None, &[1, 1, 2]);
    other.log = [other_entry(1), entry(2, 1), entry(3, 2)].into_iter().collect();
    sim.apply(Command::Boot(s(1), persistent_state(2, None, &[1, 1, 2])));
    sim.apply(Command::Boot(s(3), other));
    let violation = Violation::LogsDiffer { first: s(1), second: s(3), id: at(1, 1) };
    assert_violated(&mut sim, violation, &["S1", "S3", "1@1"]);
}

fn other_entry(term: u64) -> Entry {
    Entry { term, payload: Payload::Value(value("other")) }
}

#[test]
fn equal_entries_with_different_prefixes_violate_log_matching() {
    let mut sim = TestCluster::in_hold_mode(2);
    sim.apply(Command::Boot(s(1), persistent_state(3, None, &[1, 3])));
    sim.apply(Command::Boot(s(2), persistent_state(3, None, &[2, 3])));
    let violation = Violation::LogsDiffer { first: s(1), second: s(2), id: at(2, 3) };
    assert_violated(&mut sim, violation, &["S1", "S2", "2@3"]);
}

#[test]
fn a_forged_entry_violates_log_matching() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.settle();
    let entries = [other_entry(1)].into_iter().collect();
    let forged =
        Message::AppendEntries(AppendEntries { term: 1, prev: at(1, 1), entries, commit: 0 });
    sim.forge(1, 3, forged);
    assert_eq!(sim.cluster.violation(), None, "no other log has that index");
    sim.apply(request("y"));
    let violation = Violation::LogsDiffer { first: s(1), second: s(3), id: at(2, 1) };
    assert_violated(&mut sim, violation, &["S1", "S3", "2@1"]);
}

#[test]
fn a_second_boot_replaces_the_first_state() {
    let mut sim = TestCluster::in_hold_mode(2);
    let mut diverged = persistent_state(1, None, &[1, 1]);
    diverged.log = [entry(1, 1), other_entry(1)].into_iter().collect();
    sim.apply(Command::Boot(s(1), diverged.clone()));
    sim.apply(Command::Boot(s(1), persistent_state(1, None, &[1, 1])));
    sim.apply(Command::Boot(s(2), persistent_state(1, None, &[1, 1])));
    assert_eq!(sim.cluster.violation(), None, "the first state was replaced");
    sim.apply(Command::Boot(s(2), diverged));
    let violation = Violation::LogsDiffer { first: s(1), second: s(2), id: at(2, 1) };
    assert_violated(&mut sim, violation, &["2@1"]);
}

#[test]
fn a_forged_acknowledgment_violates_leader_completeness() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.clear();
    sim.forge(2, 1, accepted(1, 1));
    sim.forge(3, 1, accepted(1, 1));
    assert_eq!(sim.commit(1), 1);
    sim.crash(&[1]);
    sim.apply(Command::Timeout(s(4)));
    sim.settle();
    let violation = Violation::LeaderLacks { leader: s(4), term: 2, id: at(1, 1), committed_in: 1 };
    assert_violated(&mut sim, violation, &["S4", "term 2", "1@1", "term 1"]);
}

#[test]
fn a_late_commit_by_an_old_leader_violates_leader_completeness() {
    let mut sim = TestCluster::in_hold_mode(5);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.clear();
    sim.apply(Command::Timeout(s(5)));
    sim.settle_among(&[2, 3, 4, 5]);
    assert_eq!((sim.role(1), sim.role(5)), (Leader, Leader));
    sim.forge(2, 1, accepted(1, 1));
    sim.forge(3, 1, accepted(1, 1));
    let violation = Violation::LeaderLacks { leader: s(5), term: 2, id: at(1, 1), committed_in: 1 };
    assert_violated(&mut sim, violation, &["S5", "term 2", "1@1", "term 1"]);
}

#[test]
fn a_forged_commit_violates_state_machine_safety() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(request("x"));
    sim.deliver(1, 2);
    sim.deliver(2, 1);
    assert_eq!(sim.commit(1), 1);
    sim.forge(2, 3, append_entries(2, at(0, 0), &[2], 1));
    let violation = Violation::AppliedDifferently {
        first: s(1),
        second: s(3),
        index: 1,
        first_term: 1,
        second_term: 2,
    };
    assert_violated(&mut sim, violation, &["S1", "S3", "index 1", "term 1", "term 2"]);
}

#[test]
fn the_properties_are_named_as_in_figure_3() {
    let names = Property::FIGURE_3.map(Property::name);
    let figure_3 = [
        "election-safety",
        "leader-append-only",
        "log-matching",
        "leader-completeness",
        "state-machine-safety",
    ];
    assert_eq!(names, figure_3);
}

#[test]
fn fault_commands_still_work_after_a_violation() {
    let mut sim = TestCluster::in_hold_mode(2);
    sim.apply(Command::Boot(s(1), persistent_state(3, None, &[1, 3])));
    sim.apply(Command::Boot(s(2), persistent_state(3, None, &[2, 3])));
    let violation = sim.cluster.violation().copied();
    assert!(violation.is_some());
    for command in [
        Command::Crash(s(1)),
        Command::Restart(s(1)),
        Command::Pause(s(2)),
        Command::Resume(s(2)),
        Command::Cut(s(1), s(2)),
        Command::Heal,
        Command::Forge(s(1), s(2), granted(3)),
        Command::Flow,
    ] {
        sim.apply(command);
        assert_eq!(sim.cluster.violation().copied(), violation);
    }
}

#[test]
fn turning_off_the_checks_does_not_change_a_run() {
    let checked = TestCluster::new(5);
    let mut unchecked = checked.clone();
    unchecked.cluster = unchecked.cluster.without_checks();
    let [checked, unchecked] = [checked, unchecked].map(|mut sim| {
        sim.elect();
        sim.apply(request("x"));
        sim.run(1_000_000);
        sim
    });
    assert_eq!(checked.events, unchecked.events);
    assert!(checked.cluster.safety().is_some_and(|safety| safety.committed_len() == 1));
    assert!(unchecked.cluster.safety().is_none());
}
