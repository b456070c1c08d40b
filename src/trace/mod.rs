//! The trace of another implementation: its servers as sheets, line by line, and the steps that Raft does not allow.
//!
//! It is read and drawn by a program of its own, which comes when such a file is opened and lies over the page until it
//! is closed.
//!
//! | file | holds |
//! | --- | --- |
//! | `open.rs` | what the page does with such a file |
//! | `window.rs` | what lies over the page: a trace, or the course |
//! | `course.rs` | the debugging course: traces with a mistake to find |
//! | `quiz.rs` | what its reader is asked |
//! | `patterns.rs` | which lines of a log in words tell something |
//! | `log.rs` | its first lines, with what is recognized |
//! | `reading.rs` | has it read, and takes in what comes |
//! | `worker.rs` | reads and judges it: the same program, in a worker |
//! | `view.rs` | what is shown of it |
//! | `options.rs` | what it may do beyond the plainest Raft |
//! | `walk.rs` | how one goes through it |
//! | `table.rs` | the servers after a line, round the table |
//! | `diagram.rs` | the lines as rows, the servers as lanes |
//! | `aligned.rs` | all logs, aligned by index |
//! | `sheet.rs` | a server |
//! | `note.rs` | the message of a line |
//! | `step.rs` | a line in words, and why Raft does not allow it |
//! | `comparison.rs` | where another trace differs |
//! | `found.rs` | the properties, all that Raft does not allow, and why it does the rest |
//! | `tape.rs` | the lines along the lower edge |

mod aligned;
mod comparison;
mod course;
mod diagram;
mod found;
mod log;
mod note;
pub(crate) mod open;
mod options;
mod patterns;
mod quiz;
mod reading;
mod sheet;
mod step;
mod table;
mod tape;
mod view;
mod walk;
mod window;
mod worker;

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use js_sys::{Function, Promise, Reflect, global};
use observed::BEGINNING_BYTES;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{future_to_promise, spawn_local};
use web_sys::{Element, File};
use yew::{AppHandle, Callback, Renderer};

use self::course::unpack;
use self::open::FUNCTION;
use self::reading::text_in;
use self::view::mark_page;
use self::window::{TraceSource, TraceWindow, TraceWindowProps};
use crate::shell::language;

/// Where the traces of the course lie beside the page; `cargo xtask lessons` puts them there.
const COURSE: &str = "traces.txt";

thread_local! {
    /// The trace that lies open, and where on the page.
    static OPEN: RefCell<Option<(AppHandle<TraceWindow>, Element)>> = const { RefCell::new(None) };
}

/// Offers the function that opens a trace; in a worker, reads one.
pub fn run() {
    if web_sys::window().is_none() {
        return worker::run(global().unchecked_ref());
    }
    let open = Closure::<dyn Fn(JsValue, Function) -> Promise>::new(|what, play| {
        future_to_promise(show(what, play))
    });
    // What can't be set is missed where it is looked for.
    let _ = Reflect::set(&global(), &FUNCTION.into(), open.as_ref());
    // It is there for as long as the page.
    open.forget();
}

/// Lays a trace over the page: that of a file, or the one of the course that is named; the course itself if there is
/// none of that name. `play` takes a script by which the page goes on.
async fn show(what: JsValue, play: Function) -> Result<JsValue, JsValue> {
    let first = language::whole_texts().await.ok_or(JsValue::NULL)?;
    let source = match what.dyn_into::<File>() {
        Ok(file) => {
            let beginning = text_in(&file, 0..BEGINNING_BYTES.into()).await.ok_or(JsValue::NULL)?;
            TraceSource::File { file, beginning: beginning.into() }
        }
        Err(name) => {
            let packed = language::fetch(COURSE).await.map_err(|_| JsValue::NULL)?;
            TraceSource::Course { traces: unpack(&packed).into(), first: name.as_string() }
        }
    };
    close();
    lay_over_the_page(TraceWindowProps {
        texts: first.texts.into(),
        source,
        // What is clicked on is there until the click is over.
        onclose: Callback::from(|()| {
            Timeout::new(0, close).forget();
        }),
        onplay: {
            let play = play.clone();
            Callback::from(move |script: String| {
                // The page is there as long as this is.
                let _ = play.call1(&JsValue::NULL, &script.into());
                Timeout::new(0, close).forget();
            })
        },
        // What can't be shown leaves what is.
        onopen: Callback::from(move |file: File| {
            let play = play.clone();
            spawn_local(async move { drop(show(file.into(), play).await) });
        }),
    })?;
    Ok(JsValue::UNDEFINED)
}

fn lay_over_the_page(props: TraceWindowProps) -> Result<(), JsValue> {
    let document = web_sys::window().and_then(|window| window.document()).ok_or(JsValue::NULL)?;
    let place = document.create_element("div")?;
    document.body().ok_or(JsValue::NULL)?.append_child(&place)?;
    // What lies under a trace can't be reached.
    mark_page("inert", Some(""));
    let handle = Renderer::<TraceWindow>::with_root_and_props(place.clone(), props).render();
    OPEN.set(Some((handle, place)));
    Ok(())
}

fn close() {
    if let Some((handle, place)) = OPEN.take() {
        handle.destroy();
        place.remove();
        mark_page("inert", None);
    }
}
