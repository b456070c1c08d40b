//! Tests of the model checker's limits and of how they are reported.

use expect_test::expect;
use raft::BrokenRules;
use search::{Bounds, Limit, Model, ModelError, Outcome, Search, SearchGoal};

use super::{correct_model, outcome_of, summary};

#[test]
fn a_search_reports_its_state_limit() {
    let model = Model { max_states: 500, ..correct_model() };
    let Outcome::GaveUp(limit, progress) = outcome_of(model) else {
        panic!("the search should exceed the state limit")
    };
    assert_eq!(limit, Limit::States(500));
    assert!((501..600).contains(&progress.states), "{progress}");
    expect!["Gave up at the limit of 500 states. No schedule of this model with up to 4 actions violates a safety property, but a longer one may. Searched [statistics]."].assert_eq(&summary(&outcome_of(model), &model, &SearchGoal::default()));
}

#[test]
fn a_count_of_one_is_singular_in_every_report() {
    let mut reports = String::new();
    for goal in ["leader", "S1 term 2"] {
        let goal = SearchGoal::parse(goal, 3).expect("the goal is valid");
        for max_states in 1..20 {
            let model = Model { max_states, ..Model::for_goal(&goal, BrokenRules::default(), 3) };
            let mut search = Search::until(goal.clone(), model).expect("the model is valid");
            reports += &search.advance(u64::MAX).expect("the search ends").describe(&model, &goal);
        }
    }
    assert!(reports.contains("Searched 1 state ") && reports.contains("limit of 1 state."));
    for rest in reports.split(" 1 ").skip(1) {
        let noun: String = rest.chars().take_while(char::is_ascii_alphabetic).collect();
        assert!(!noun.ends_with('s'), "1 {noun}");
    }
}

#[test]
fn a_search_reports_its_memory_limit() {
    let model = Model { max_bytes: 1 << 20, ..correct_model() };
    let outcome = outcome_of(model);
    let Outcome::GaveUp(limit, progress) = &outcome else {
        panic!("the search should exceed the memory limit")
    };
    assert_eq!(*limit, Limit::Bytes(1 << 20));
    assert!(progress.bytes > 1 << 20 && progress.bytes < 2 << 20, "{progress}");
    expect!["Gave up at the memory limit of 1 MB. No schedule of this model with up to 5 actions violates a safety property, but a longer one may. Searched [statistics]."].assert_eq(&summary(&outcome, &model, &SearchGoal::default()));
}

#[test]
fn an_invalid_model_is_rejected() {
    let model = correct_model();
    let mut no_terms = model;
    no_terms.bounds.terms = 0;
    let mut high_bound = model;
    high_bound.bounds.requests = 27;
    for (model, error) in [
        (Model { servers: 1, ..model }, ModelError::Servers),
        (Model { servers: 6, ..model }, ModelError::Servers),
        (no_terms, ModelError::NoTerms),
        (high_bound, ModelError::Bound),
        (Model { max_states: 0, ..model }, ModelError::ZeroLimit),
    ] {
        assert_eq!(Search::new(model).err(), Some(error));
        assert!(!error.to_string().is_empty());
    }
}

#[test]
fn omissions_depend_on_the_model() {
    let omits = |model: Model, name: &str| model.omissions().iter().any(|it| it.name() == name);
    let plain = correct_model();
    let with = |bounds| Model { bounds, ..plain };
    let reads = with(Bounds { reads: 2, late_messages: 2, ..plain.bounds });
    for (name, omitting, covering) in [
        ("reads", plain, reads),
        ("delayed-messages", plain, reads),
        ("some-delayed-messages", reads, reads.in_single_events()),
        ("reads-in-every-term", reads, with(Bounds { requests: 3, ..reads.bounds })),
        ("interleavings", plain, plain.in_single_events()),
        ("crashes", with(Bounds { crashes: 0, ..plain.bounds }), plain),
    ] {
        assert!(omits(omitting, name) && !omits(covering, name), "{name}");
    }
    expect!["Not searched: schedules beyond the bounds; other interleavings of the events within an action; delayed messages; duplicated messages; lost elections; lost replies; reads; disk loss; slow disks; client retries; membership changes; leases; pre-vote; no-op entries; snapshots; leadership transfer; backing up by terms; pipelining; RPC retries and check quorum; liveness."].assert_eq(&plain.omissions_sentence().to_string());
}

/// The preliminary passes, which delay only ReadIndex messages, find nothing here. The full search
/// must then run after them.
#[test]
fn a_search_with_delayed_reads_still_covers_the_whole_model() {
    let bounds = Bounds {
        terms: 1,
        requests: 1,
        crashes: 1,
        reads: 2,
        late_messages: 2,
        ..Bounds::default()
    };
    let model = Model { bounds, ..correct_model() };
    let mut sliced = Search::new(model).expect("the model is valid");
    while sliced.advance(100).is_none() {}
    assert_eq!(sliced.outcome(), Some(&outcome_of(model)));
    let goal = SearchGoal::parse("leaders 2", 3).expect("the goal parses");
    let mut single_pass = Search::until(goal, model).expect("the model is valid");
    assert!(matches!(single_pass.advance(u64::MAX), Some(Outcome::Exhausted(_))));
    assert_eq!(sliced.progress().states, single_pass.progress().states);
}
