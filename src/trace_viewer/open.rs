//! Recognizes trace files and loads the trace viewer. Only this module and `files` are compiled
//! into the main WebAssembly bundle.

use app_state::{Action, Notice, UiAction};
use js_sys::{Function, Promise, Reflect, global};
use lesson::is_lesson;
use script::{Sentence, parse_line};
use share::file::reason_to_reject;
use text::key;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::File;

use super::files::{PREFIX_BYTES, files_in, open_progress, read_start};
use crate::ui::entry;
use crate::ui::shared::Shared;

/// The name of the global function that the viewer registers.
pub(super) const FUNCTION: &str = "openTrace";

/// The query parameter that names an exercise.
pub(crate) const PARAM: &str = "trace";

/// Returns whether a file looks like a trace or like a plain-text log.
///
/// # Errors
/// Fails if the file cannot be read or decoded.
pub(crate) async fn is_trace(file: &File) -> Result<bool, Sentence> {
    Ok(is_for_viewer(&read_start(file, PREFIX_BYTES).await.map_err(Sentence::of)?))
}

/// Returns whether the start of a file belongs in the trace viewer. A saved run or a lesson says
/// what it is, so we guess only for other files.
fn is_for_viewer(text: &str) -> bool {
    let is_gzip = text.starts_with("\u{1f}\u{fffd}");
    let is_ours = text.contains("\"raft-workshop-run\"") || is_lesson(text);
    !is_ours && (is_gzip || looks_like_trace(text) || looks_like_log(text))
}

/// Finds the first line that contains a JSON object, and returns whether it has a field from a
/// known trace format. The object may follow a prefix such as a timestamp, or be escaped inside a
/// log collector's JSON.
fn looks_like_trace(text: &str) -> bool {
    let line = text.lines().find(|line| line.contains("{\"") && !line.starts_with('#'));
    let line = line.unwrap_or_default();
    let names = ["\"server\"", "\"event\\", "\"event\"", "\"e\"", "\"raft_trace\"", "\"VCString\""];
    let is_pretty = text.contains("\"event\":") && !text.contains("\"format\"");
    is_pretty || !line.contains("\"format\"") && names.iter().any(|it| line.contains(it))
}

/// Returns whether the text looks like a log. A log has several lines, which are either JSON
/// objects or plain text, and none of them is a script command. A log with vector clocks is
/// accepted even if some of its lines look like commands.
fn looks_like_log(text: &str) -> bool {
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty());
    let is_object = |line: &str| line.starts_with('{') && line.len() > 1;
    let is_command = |line| matches!(parse_line(line), Ok(Some(_)));
    let has_clock = |line: &str| line.contains(" {\"") && parse_line(line).is_err();
    lines().nth(1).is_some()
        && reason_to_reject(text).is_none()
        && (!text.trim_start().starts_with('{') || lines().take(2).all(is_object))
        && (lines().any(has_clock) || !lines().any(is_command))
}

/// Loads the viewer and opens `source`, which is a list of files or the name of an exercise. If there is no
/// such exercise, the viewer lists them. It hands back a script to run, or progress files.
///
/// # Errors
/// Fails if the viewer cannot be loaded.
pub(crate) async fn show(shared: &Shared, source: &JsValue) -> Result<(), Sentence> {
    let shared = shared.clone();
    let play = Closure::<dyn Fn(JsValue)>::new(move |value: JsValue| match value.as_string() {
        Some(script) => shared.dispatch(Action::load_scenario(&script)),
        None => spawn_local(open_dropped(shared.clone(), files_in(&value))),
    });
    let play = play.into_js_value();
    let opening = async {
        entry::load(entry::TRACE_VIEWER).await?;
        let open: Function = Reflect::get(&global(), &FUNCTION.into())?.dyn_into()?;
        let promise: Promise = open.call2(&JsValue::NULL, source, &play)?.dyn_into()?;
        JsFuture::from(promise).await
    };
    opening.await.map(drop).map_err(|_| Sentence::of(key!("deferred-missing")))
}

/// Opens the progress files that were dropped on the viewer, and reports the last error.
async fn open_dropped(shared: Shared, files: Vec<File>) {
    let mut shown = Notice::ProgressOpened;
    for file in files {
        if let failure @ Notice::File(_) = open_progress(&file).await {
            shown = failure;
        }
    }
    shared.dispatch(UiAction::Notify(shown));
}

#[cfg(test)]
mod tests {
    use app_state::{AppState, ClockAction};
    use cluster::Settings;
    use share::file::to_json;

    use super::*;

    #[test]
    fn a_saved_run_is_never_taken_for_a_trace() {
        let fresh = AppState::new(Settings::default()).expect("the settings are valid");
        let scripts = ["", "crash S1", "until leader\nrequest \"event\"", "# {\"e\": 1}\nrun 1s"];
        for script in scripts {
            let mut state = fresh.clone().after(Action::play_script(script));
            for _ in 0..3 {
                let file = to_json(&state.shareable()).expect("the run fits");
                for layout in [file.clone(), file.replace('\n', ""), file.replace('\n', "\r\n")] {
                    assert!(!is_for_viewer(&layout), "{layout}");
                }
                state = state.after(ClockAction::Step);
            }
        }
    }

    #[test]
    fn every_sample_trace_and_log_goes_to_the_viewer() {
        for folder in ["crates/trace-check/tests/cases", "examples/lab/traces"] {
            for entry in std::fs::read_dir(folder).expect("the folder exists") {
                let path = entry.expect("the folder is readable").path();
                if path.extension().is_some_and(|it| it == "jsonl" || it == "log") {
                    let bytes = std::fs::read(&path).expect("the file is readable");
                    let text = decode::decode_text(&bytes).expect("the encoding is valid");
                    assert!(is_for_viewer(&text), "{}", path.display());
                }
            }
        }
    }
}
