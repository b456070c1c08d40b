//! The trace viewer, which steps through a trace from another Raft implementation and highlights
//! the lines that violate the rules of Raft.
//!
//! The viewer is a separate WebAssembly bundle. The page loads it through `open.rs` when the user
//! opens a trace. The viewer then covers the page until the user closes it. The same bundle runs in
//! a worker to read and check the file.

mod course;
pub(crate) mod files;
pub(crate) mod open;
mod overview;
mod panels;
mod patterns;
mod playback;
mod reader;
mod stage;
mod timeline;
mod view;
mod window;

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, Promise, Reflect, global};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{future_to_promise, spawn_local};
use web_sys::{Element, File};
use yew::{AppHandle, Callback, Renderer};

use self::course::unpack;
use self::files::{files_in, holds_progress};
use self::open::FUNCTION;
use self::reader::{read_prefix, worker};
use self::view::set_page_attribute;
use self::window::{TraceSource, TraceWindow, TraceWindowProps};
use crate::ui::language;
use crate::ui::loading_screen::report_panics;

/// The URL of the exercise traces, relative to the page. `cargo xtask lessons` writes the file.
const COURSE: &str = "traces.txt";

thread_local! {
    /// The open viewer and its root element.
    static OPEN: RefCell<Option<(AppHandle<TraceWindow>, Element)>> = const { RefCell::new(None) };
}

/// Registers the global function that opens a trace. In a worker, starts the reader instead.
pub fn run() {
    if web_sys::window().is_none() {
        return worker::run(global().unchecked_ref());
    }
    report_panics();
    let open = Closure::<dyn Fn(JsValue, Function) -> Promise>::new(|request, play| {
        future_to_promise(show(request, play))
    });
    // If this fails, the caller reports the missing function.
    let _ = Reflect::set(&global(), &FUNCTION.into(), open.as_ref());
    // The function lives as long as the page.
    open.forget();
}

/// Opens the viewer. `request` is a `File`, a list of files or the name of an exercise. If no
/// exercise has that name, the viewer shows the list of exercises. `play` is a callback that runs a
/// script in the simulator, or opens a list of files that has a progress file.
async fn show(request: JsValue, play: Function) -> Result<JsValue, JsValue> {
    let initial = language::load_all_texts().await.ok_or(JsValue::NULL)?;
    let files = files_in(&request);
    for file in &files {
        if holds_progress(file).await {
            close();
            return play.call1(&JsValue::NULL, &request);
        }
    }
    let source = if files.is_empty() {
        let packed = language::fetch(COURSE).await.map_err(|_| JsValue::NULL)?;
        TraceSource::Course { traces: unpack(&packed).into(), first: request.as_string() }
    } else {
        let prefix = read_prefix(&files).await.ok_or(JsValue::NULL)?;
        TraceSource::Files { files, prefix: prefix.into() }
    };
    close();
    mount(TraceWindowProps {
        texts: initial.texts.into(),
        source,
        // Defer closing, so that the clicked element outlives the click event.
        onclose: Callback::from(|()| {
            Timeout::new(0, close).forget();
        }),
        onplay: {
            let play = play.clone();
            Callback::from(move |script: String| {
                // The page outlives the viewer, so the call cannot fail.
                let _ = play.call1(&JsValue::NULL, &script.into());
                Timeout::new(0, close).forget();
            })
        },
        // If the new file cannot be opened, the current trace stays open.
        onopen: Callback::from(move |files: Vec<File>| {
            let play = play.clone();
            spawn_local(async move { drop(show(Array::from_iter(files).into(), play).await) });
        }),
    })?;
    Ok(JsValue::UNDEFINED)
}

fn mount(props: TraceWindowProps) -> Result<(), JsValue> {
    let document = web_sys::window().and_then(|window| window.document()).ok_or(JsValue::NULL)?;
    let root = document.create_element("div")?;
    document.body().ok_or(JsValue::NULL)?.append_child(&root)?;
    // Keep focus and clicks away from the page underneath.
    set_page_attribute("inert", Some(""));
    let handle = Renderer::<TraceWindow>::with_root_and_props(root.clone(), props).render();
    OPEN.set(Some((handle, root)));
    Ok(())
}

fn close() {
    if let Some((handle, root)) = OPEN.take() {
        handle.destroy();
        root.remove();
        set_page_attribute("inert", None);
    }
}
