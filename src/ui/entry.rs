//! The binaries that the site uses in addition to the main page. Each has its own `.wasm` file.
//! Keeping them separate lets rarely used features load on demand, and keeps the page's code out of
//! the web workers.
//!
//! Their sources are in `src/bin/`, and `index.html` lists them for Trunk to build. `index.html`
//! also defines `program`, the JavaScript function that loads them.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Event, Worker, WorkerOptions, WorkerType};

/// The binary that parses lesson files.
pub(crate) const LESSON_READER: &str = "lesson-reader";

/// The binary that displays traces from other Raft implementations.
pub(crate) const TRACE_VIEWER: &str = "trace-viewer";

/// The script that starts the trace viewer's binary in a web worker to parse a trace.
pub(crate) const TRACE_WORKER: &str = "trace-viewer_loader.js";

/// The script that starts the search worker.
pub(crate) const SEARCH_WORKER: &str = "search-worker_loader.js";

/// Loads a binary into this document and starts it. Repeated calls load it only once.
///
/// # Errors
/// Returns the browser's error if loading fails. The next call then tries again.
pub(crate) async fn load(program: &str) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let load: Function = Reflect::get(&window, &"program".into())?.dyn_into()?;
    let loading: Promise = load.call1(&JsValue::NULL, &program.into())?.dyn_into()?;
    JsFuture::from(loading).await.map(drop)
}

/// The time that a worker has to download and start, in milliseconds. `index.html` allows other
/// downloads the same.
const WORKER_START_MS: u32 = 20_000;

/// Starts a web worker with one of the scripts above. A worker posts a message once it is ready. If
/// it does not do so in time, it reports an `error` event, as it does after a failed download.
pub(crate) fn start_worker(script: &str) -> Option<Worker> {
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    let worker = Worker::new_with_options(&deployed(script), &options).ok()?;
    let is_ready = Rc::new(Cell::new(false));
    let listener = {
        let is_ready = is_ready.clone();
        EventListener::new(&worker, "message", move |_| is_ready.set(true))
    };
    let watched = worker.clone();
    let check = move || {
        drop(listener);
        if let Some(error) = Event::new("error").ok().filter(|_| !is_ready.get()) {
            watched.terminate();
            // Dispatching a new event cannot fail.
            let _ = watched.dispatch_event(&error);
        }
    };
    Timeout::new(WORKER_START_MS, check).forget();
    Some(worker)
}

#[wasm_bindgen]
extern "C" {
    /// Returns the name under which a file is deployed. It is defined in `index.html`.
    fn deployed(name: &str) -> String;
}
