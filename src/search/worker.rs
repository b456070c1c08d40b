//! The search worker. It has no cancel message: the page terminates the worker instead.

use gloo_events::EventListener;
use js_sys::global;
use search::Outcome;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use super::protocol::{SearchReport, SearchRequest, decode, encode};

/// The number of states between two reports, which takes a few tenths of a second.
const STATES_PER_REPORT: u64 = 20_000;

/// Waits for a request and runs the search.
pub fn run() {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    let listener = EventListener::new(&scope, "message", |event| {
        let event: &MessageEvent = event.unchecked_ref();
        if let Some(request) = decode(&event.data()) {
            search(&request);
        }
    });
    // The listener must live as long as the worker.
    listener.forget();
    // Signal readiness. A request sent any earlier would have been lost.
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
    let outcome = outcomes.into_iter().reduce(Outcome::together_with);
    post(&encode(&outcome.as_ref().map_or(SearchReport::Failed, SearchReport::from)));
}

fn post(message: &JsValue) {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    // Posting bytes or `null` cannot fail.
    let _ = scope.post_message(message);
}
