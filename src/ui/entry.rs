//! The other programs of this site, each with a `.wasm` file of its own: what few need comes on its
//! own when it is wanted, and what runs where there is no page brings no page along.
//!
//! Trunk builds them from `src/bin/`, as `index.html` lists them; there, too, stands `program`, the
//! function that loads one.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// The reader of lessons from files.
pub(crate) const LESSON_READER: &str = "lesson-reader";

/// The view of a trace that another implementation wrote.
pub(crate) const TRACE_VIEWER: &str = "trace-viewer";

/// The script that starts the same program in a worker, where it reads a trace.
pub(crate) const TRACE_WORKER: &str = "trace-viewer_loader.js";

/// The script that starts the search, in a worker.
pub(crate) const SEARCH_WORKER: &str = "search-worker_loader.js";

/// Loads the program with this name into this document and starts it, once however often it is asked for.
///
/// # Errors
/// The browser's error if the program can't be loaded. The next call then tries again.
pub(crate) async fn load(program: &str) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let load: Function = Reflect::get(&window, &"program".into())?.dyn_into()?;
    let coming: Promise = load.call1(&JsValue::NULL, &program.into())?.dyn_into()?;
    JsFuture::from(coming).await.map(drop)
}
