//! With every rule enabled, exhaustive searches of small models find nothing.

use search::{Bounds, Granularity, Model, Outcome, SearchGoal, SearchProgress};

use super::{correct_model, outcome_of};

fn exhaust(model: Model) -> SearchProgress {
    match outcome_of(model) {
        Outcome::Exhausted(progress) => progress,
        other => panic!("{}", other.describe(&model, &SearchGoal::default())),
    }
}

/// Three servers, two terms and one request. Messages are delivered in any order or lost.
#[test]
fn every_order_of_single_events_is_safe() {
    let bounds = Bounds { terms: 2, requests: 1, ..Bounds::default() };
    let model = Model { bounds, granularity: Granularity::SingleEvents, ..correct_model() };
    let progress = exhaust(model);
    assert!(progress.states > 100_000, "{progress}");
}

/// Three servers and one term, with one request, crash, heartbeat and duplicated message.
#[test]
fn every_order_of_single_events_with_faults_is_safe() {
    let bounds = Bounds {
        terms: 1,
        requests: 1,
        crashes: 1,
        heartbeats: 1,
        duplicates: 1,
        ..Bounds::default()
    };
    let model = Model { bounds, granularity: Granularity::SingleEvents, ..correct_model() };
    let progress = exhaust(model);
    assert!(progress.states > 10_000, "{progress}");
}

/// Three servers, three terms, two requests and one crash.
#[test]
fn a_larger_model_in_actions_is_safe() {
    let progress = exhaust(correct_model());
    assert!(progress.states > 20_000, "{progress}");
}

#[test]
fn membership_changes_retries_and_late_messages_are_safe() {
    let base = Bounds { terms: 2, requests: 1, ..Bounds::default() };
    for bounds in [
        Bounds { membership_changes: 1, ..base },
        Bounds { client_retries: 2, ..base },
        Bounds { late_messages: 2, requests: 2, ..base },
    ] {
        exhaust(Model { bounds, ..correct_model() });
    }
}
