//! The site's other binaries, each with its own `.wasm` file. Keeping them separate lets rarely
//! used features load on demand, and keeps the page's code out of the web workers.
//!
//! Trunk builds them from `src/bin/` as listed in `index.html`, which also defines the loader
//! function `program`.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// The parser for lessons from files.
pub(crate) const LESSON_READER: &str = "lesson-reader";

/// The viewer for traces of other implementations.
pub(crate) const TRACE_VIEWER: &str = "trace-viewer";

/// The script that starts the trace viewer's binary in a worker, where it parses a trace.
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
