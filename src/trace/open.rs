//! Opening a trace: the page loads the separate program that shows it.

use js_sys::{Function, Promise, Reflect, global};
use lesson::is_lesson;
use script::{Sentence, parse_line};
use share::file::reason_to_refuse;
use text::key;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use yew::Callback;

use crate::ui::entry;

/// Under which name the program offers its function.
pub(super) const FUNCTION: &str = "openTrace";

/// The query parameter that names a trace of the course.
pub(crate) const PARAM: &str = "trace";

/// How much of a file says what it is.
const BEGINNING_BYTES: i32 = 1 << 16;

/// Whether a file begins like a trace, or like a log in words that can become one.
pub(crate) async fn is_trace(file: &File) -> bool {
    let Ok(beginning) = file.slice_with_i32_and_i32(0, BEGINNING_BYTES) else {
        return false;
    };
    let text = JsFuture::from(beginning.text()).await.ok().and_then(|text| text.as_string());
    text.is_some_and(|text| begins_like_a_trace(&text) || begins_like_a_log(&text))
}

/// A line of a trace is a whole object, which says who did something; see the crate `observed`.
fn begins_like_a_trace(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim_start);
    let line = lines.find(|line| line.starts_with('{')).unwrap_or_default();
    let names = ["\"server\"", "\"nid\"", "\"e\"", "\"raft_trace\"", "\"VCString\""];
    !line.contains("\"format\"") && names.iter().any(|it| line.contains(it))
}

/// A log has several lines of text, of which none is a command of a script, unless there are vector clocks; or
/// objects, each in a line.
fn begins_like_a_log(text: &str) -> bool {
    // A letter may have been cut in two.
    let text = text.trim_end_matches(char::REPLACEMENT_CHARACTER);
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty());
    let is_object = |line: &str| line.starts_with('{') && line.len() > 1;
    let is_command = |line| matches!(parse_line(line), Ok(Some(_)));
    let has_clock = |line: &str| line.contains(" {\"") && parse_line(line).is_err();
    lines().nth(1).is_some()
        && reason_to_refuse(text).is_none()
        && !is_lesson(text)
        && (!text.trim_start().starts_with('{') || lines().take(2).all(is_object))
        && (lines().any(has_clock) || !lines().any(is_command))
}

/// Opens a trace.
///
/// # Errors
/// Why it can't be shown.
pub(crate) async fn open(file: &File, onplay: Callback<String>) -> Result<(), (String, Sentence)> {
    show(file, onplay).await.map_err(|sentence| (String::new(), sentence))
}

/// Opens the debugging course at the trace with this name, or at its list.
///
/// # Errors
/// Why it can't be shown.
pub(crate) async fn open_course(name: &str, onplay: Callback<String>) -> Result<(), Sentence> {
    show(&name.into(), onplay).await
}

/// `onplay` takes a script by which the page goes on from a moment of the trace.
async fn show(source: &JsValue, onplay: Callback<String>) -> Result<(), Sentence> {
    let play = Closure::<dyn Fn(String)>::new(move |script| onplay.emit(script)).into_js_value();
    let shown = async {
        entry::load(entry::TRACE_VIEWER).await?;
        let open: Function = Reflect::get(&global(), &FUNCTION.into())?.dyn_into()?;
        let shown: Promise = open.call2(&JsValue::NULL, source, &play)?.dyn_into()?;
        JsFuture::from(shown).await
    };
    shown.await.map(drop).map_err(|_| Sentence::of(key!("deferred-missing")))
}
