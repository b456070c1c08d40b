//! The code of the search worker. A search is never told to stop: to cancel it, the page terminates
//! the worker.

use gloo_events::EventListener;
use js_sys::global;
use search::Outcome;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use super::report::{SearchOrder, SearchReport};

/// How many states are made between two reports: some tenths of a second.
const STATES_PER_REPORT: u64 = 20_000;

/// Waits for an order and carries it out.
pub fn run() {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    let listener = EventListener::new(&scope, "message", |event| {
        let event: &MessageEvent = event.unchecked_ref();
        if let Some(order) = SearchOrder::from_js(&event.data()) {
            search(&order);
        }
    });
    // It listens for as long as there is a worker.
    listener.forget();
    // The page waits for this: before, nobody would have heard the order.
    tell(&JsValue::NULL);
}

fn search(order: &SearchOrder) {
    let mut outcomes: Vec<Outcome> = Vec::new();
    for mut search in order.searches().unwrap_or_default() {
        while search.advance(STATES_PER_REPORT).is_none() {
            tell(&SearchReport::Searching(search.progress().into()).to_js());
        }
        outcomes.extend(search.outcome().cloned());
        if matches!(outcomes.last(), Some(Outcome::Found(_))) {
            break;
        }
    }
    let outcome = outcomes.into_iter().reduce(Outcome::together_with);
    tell(&outcome.as_ref().map_or(SearchReport::Failed, SearchReport::from).to_js());
}

fn tell(message: &JsValue) {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    // Plain values can always be sent.
    let _ = scope.post_message(message);
}
