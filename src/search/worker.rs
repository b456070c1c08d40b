//! The web worker that runs the model checker and the election experiment. There is no message for
//! canceling a job: the page terminates the worker instead.

use experiment::{Error, Setup};
use gloo_events::EventListener;
use js_sys::{Date, global};
use search::Outcome;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use super::protocol::{Job, SearchReport, SearchRequest, TrialReport, decode, encode};

/// The number of states to generate between two progress reports. Generating them takes a few
/// tenths of a second.
const STATES_PER_REPORT: u64 = 20_000;

/// The interval between an experiment's progress reports, in milliseconds.
const TRIAL_REPORT_MS: f64 = 50.0;

/// Waits for a job and runs it.
pub fn run() {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    let listener = EventListener::new(&scope, "message", |event| {
        let event: &MessageEvent = event.unchecked_ref();
        match decode(&event.data()) {
            Some(Job::Search(request)) => search(&request),
            Some(Job::Experiment(setup)) => match setup.parse().and_then(run_trials) {
                Ok(()) => {}
                Err(Error::NetworkFull) => post(&encode(&TrialReport::NetworkFull)),
                Err(_) => post(&encode(&TrialReport::Failed)),
            },
            None => {}
        }
    });
    // The listener must live as long as the worker.
    listener.forget();
    // Notify the page that the worker is ready. A job sent before the listener existed would have
    // been lost.
    post(&JsValue::NULL);
}

fn search(request: &SearchRequest) {
    let mut outcomes: Vec<Outcome> = Vec::new();
    for mut search in request.searches().unwrap_or_default() {
        while search.advance(STATES_PER_REPORT).is_none() {
            post(&encode(&SearchReport::Searching(search.progress().into())));
        }
        outcomes.extend(search.outcome().cloned());
        if matches!(outcomes.last(), Some(Outcome::Found(_))) {
            break;
        }
    }
    let outcome = outcomes.into_iter().reduce(Outcome::combine);
    post(&encode(&outcome.as_ref().map_or(SearchReport::Failed, SearchReport::from)));
}

fn run_trials(setup: Setup) -> Result<(), Error> {
    let (mut trials, mut reported_at) = (Vec::new(), Date::now());
    for number in 1..=setup.trials {
        trials.push(setup.trial(number)?);
        if number == setup.trials || Date::now() - reported_at >= TRIAL_REPORT_MS {
            post(&encode(&TrialReport::Trials(std::mem::take(&mut trials))));
            reported_at = Date::now();
        }
    }
    Ok(())
}

fn post(message: &JsValue) {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    // Posting bytes or `null` cannot fail.
    let _ = scope.post_message(message);
}
