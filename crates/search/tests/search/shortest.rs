//! Checks that the schedules that the model checker finds are as short as it claims.

use cluster::Violation;
use raft::BreakableRule;
use search::{Model, Outcome, Search, SearchGoal, play};

use super::{found, model_of};

/// Removing any single event from a counterexample makes the violation disappear.
#[test]
fn every_event_is_needed() {
    let rules = BreakableRule::ALL.into_iter().filter(|&it| it != BreakableRule::RandomTimeouts);
    for rule in rules {
        let model = model_of(rule);
        let found = found(model);
        let played = play(&model, &SearchGoal::default(), &found.events);
        assert_eq!(played.violation, found.violation);
        assert_eq!(played.events, found.events);
        for nth in 0..found.events.len() {
            let mut shorter = found.events.clone();
            shorter.remove(nth);
            let property_of = |violation: Option<Violation>| violation.map(|it| it.property());
            let played = play(&model, &SearchGoal::default(), &shorter);
            assert_ne!(
                property_of(played.violation),
                property_of(found.violation),
                "{rule:?}: event {nth} of\n{}",
                found.script
            );
        }
    }
}

#[test]
fn nothing_is_found_at_a_smaller_depth() {
    let model = model_of(BreakableRule::CurrentTermCommit);
    let found = found(model);
    let mut search = Search::new(model).expect("the model is valid");
    while search.progress().depth + 1 < found.actions.len() as u32 {
        assert_eq!(search.advance(1), None);
    }
}

#[test]
fn the_outcome_does_not_depend_on_the_slice_size() {
    for model in [model_of(BreakableRule::LogMatchingCheck), small_correct_model()] {
        let mut unsliced = Search::new(model).expect("the model is valid");
        let outcome = unsliced.advance(u64::MAX).cloned();
        let mut sliced = Search::new(model).expect("the model is valid");
        let mut slices = 0;
        let in_slices = loop {
            slices += 1;
            if let Some(outcome) = sliced.advance(100) {
                break outcome.clone();
            }
        };
        assert!(slices > 5);
        assert_eq!(outcome, Some(in_slices));
        assert_eq!(unsliced.progress(), sliced.progress());
        // A finished search keeps returning its outcome.
        assert_eq!(sliced.advance(100), outcome.as_ref());
    }
}

/// Dropping a search has no effect on the next one.
#[test]
fn a_search_can_be_canceled() {
    let model = model_of(BreakableRule::CurrentTermCommit);
    let mut search = Search::new(model).expect("the model is valid");
    assert_eq!(search.advance(100), None);
    drop(search);
    assert!(matches!(super::outcome_of(model), Outcome::Found(_)));
}

fn small_correct_model() -> Model {
    let mut model = super::correct_model();
    model.bounds.terms = 2;
    model
}
