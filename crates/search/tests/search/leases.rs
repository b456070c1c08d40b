//! Tests of searches with lease reads, which are safe only if the clocks do not drift (dissertation
//! §6.4.1).

use cluster::{Cluster, Property, SettingsError};
use raft::{BreakableRule, BrokenRules};
use script::{Runner, lines};
use search::{Bounds, LeaseClocks, Model, ModelError, Outcome, SearchGoal};

use super::{correct_model, found, outcome_of};

/// Returns a model in which a second leader can commit without the first one noticing, and in which
/// a voter can crash. The arguments are the clock drifts of S1 and of the other servers.
fn model(first: i8, others: i8) -> Model {
    let bounds = Bounds { terms: 2, requests: 2, crashes: 1, ..Bounds::default() };
    Model { bounds, ..correct_model() }.with_leases(LeaseClocks { first, others })
}

fn run_script(script: &str) -> Result<Cluster, script::Error> {
    let mut runner = Runner::new();
    for line in lines(script) {
        runner.run_line(&line?, &mut Vec::new())?;
    }
    Ok(runner.into_cluster())
}

#[test]
fn clock_drift_causes_a_stale_read() {
    for (first, others) in [(0, 1), (-50, 0), (10, 0)] {
        let (goal, clocks) = (SearchGoal::default(), LeaseClocks { first, others });
        let script = found(Model::for_leases(&goal, BrokenRules::default(), 3, clocks)).script;
        let end = run_script(&script).unwrap_or_else(|error| panic!("{error}\n{script}"));
        assert_eq!(end.violation().map(|it| it.property()), Some(Property::Linearizability));
        assert!(script.contains("set lease on"), "{script}");
        assert!(!script.contains("\ntimeout"), "the script must not force an election:\n{script}");
        assert!(script.contains("\nrun 1"), "the script must wait out the lease:\n{script}");
    }
}

#[test]
fn equal_clocks_cause_no_stale_read() {
    found(model(0, 30));
    for percent in [0, 30] {
        let outcome = outcome_of(model(percent, percent));
        assert!(matches!(outcome, Outcome::Exhausted(it) if it.unplayable == 0), "{outcome:?}");
    }
}

#[test]
fn an_invalid_clock_is_rejected() {
    assert_eq!(model(-100, 0).validate(), Err(ModelError::Settings(SettingsError::ClockRange)));
}

#[test]
fn lease_clocks_are_the_slowest_and_fastest_of_a_cluster() {
    let clocks = |script: &str| LeaseClocks::of(&run_script(script).expect("the script runs"));
    let drifting = "cluster 7\nset clock S2 +5% S6 -10% S7 +20%\n";
    assert_eq!(clocks(drifting), None);
    let with_leases = clocks(&format!("{drifting}set lease on"));
    assert_eq!(with_leases, Some(LeaseClocks { first: -10, others: 20 }));
}

#[test]
fn only_goals_about_stale_reads_depend_on_leases() {
    let broken = BrokenRules::from_iter([BreakableRule::VoteOnce]);
    assert!(SearchGoal::default().depends_on_leases(BrokenRules::default()));
    assert!(!SearchGoal::default().depends_on_leases(broken));
    for (text, expected) in [
        ("violated linearizability", true),
        ("S1 leader then violated linearizability", true),
        ("not violated linearizability", false),
        ("violated election-safety", false),
    ] {
        let goal = SearchGoal::parse(text, 3).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(goal.depends_on_leases(broken), expected, "{text}");
    }
}
