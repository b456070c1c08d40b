//! Files that come and go: what is saved and opened.

use app_state::{Action, Notice, RunAction, UiAction};
use js_sys::Array;
use lesson::{LessonError, Mistake};
use script::Sentence;
use share::file::{FileError, MAX_FILE_BYTES, from_json, reason_to_refuse};
use text::key;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, BlobPropertyBag, File, HtmlAnchorElement, Url};
use yew::Callback;

use crate::lesson::library::{FROM_A_FILE, opened_from_a_file};
use crate::lesson::reader;
use crate::trace::open as trace;
use crate::ui::shared::Shared;

/// How long a file stays in memory for the browser to take it, in milliseconds.
const KEPT_MS: u32 = 60_000;

/// Saves a text.
///
/// # Errors
/// If the browser doesn't take it.
pub fn save_text(text: &str, kind: &str, name: &str) -> Result<(), JsValue> {
    let bag = BlobPropertyBag::new();
    bag.set_type(kind);
    let parts = Array::of1(&JsValue::from_str(text));
    save(&Blob::new_with_str_sequence_and_options(&parts, &bag)?, name)
}

/// Hands a file to the browser, which puts it where the person wants it.
///
/// # Errors
/// If the browser doesn't take it.
pub fn save(blob: &Blob, name: &str) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let document = window.document().ok_or(JsValue::NULL)?;
    let url = Url::create_object_url_with_blob(blob)?;
    let link: HtmlAnchorElement = document.create_element("a")?.dyn_into()?;
    link.set_href(&url);
    link.set_download(name);
    link.click();
    gloo_timers::callback::Timeout::new(KEPT_MS, move || {
        // If it is gone already, it is gone.
        let _ = Url::revoke_object_url(&url);
    })
    .forget();
    Ok(())
}

/// Opens a file: a saved run, a script, a lesson, or a trace.
pub fn open(shared: &Shared, file: File) {
    let shared = shared.clone();
    spawn_local(async move {
        let name = file.name();
        let read = if trace::is_trace(&file).await {
            trace::open(&file, playing(&shared)).await.map(|()| UiAction::Close.into())
        } else {
            read(file).await
        };
        shared.act(read.unwrap_or_else(|(place, sentence)| {
            let place = if place.is_empty() { name } else { format!("{name}: {place}") };
            Action::Ui(UiAction::Tell(Notice::File(FileError { place, sentence })))
        }));
    });
}

/// Goes on from a moment of a trace: a script that only lays the table is carried out at once.
fn playing(shared: &Shared) -> Callback<String> {
    let shared = shared.clone();
    Callback::from(move |script: String| shared.act(Action::lay_table(&script)))
}

/// Opens the debugging course at the trace with this name, or at its list.
pub fn open_course(shared: &Shared, name: String) {
    let shared = shared.clone();
    spawn_local(async move {
        if let Err(sentence) = trace::open_course(&name, playing(&shared)).await {
            shared.act(UiAction::Tell(Notice::File(FileError { place: name, sentence })));
        }
    });
}

/// Reads a file into the action that opens it, or else an error with its location in the file.
async fn read(file: File) -> Result<Action, (String, Sentence)> {
    if file.size() > MAX_FILE_BYTES as f64 {
        let most = (MAX_FILE_BYTES >> 20).into();
        return Err((
            String::new(),
            Sentence::with(key!("file-too-many-megabytes"), [("most", most)]),
        ));
    }
    let text = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string());
    let text = text.ok_or_else(|| (String::new(), Sentence::of(key!("file-unreadable"))))?;
    if let Some(reason) = reason_to_refuse(&text) {
        return Err((String::new(), reason));
    }
    if lesson::is_lesson(&text) {
        return Ok(open_lesson(&text).await);
    }
    if !text.trim_start().starts_with('{') {
        return Ok(Action::play_script(&text));
    }
    let saved = from_json(text.as_bytes()).map_err(|error| (error.place, error.sentence))?;
    Ok(Action::Run(RunAction::Open(saved.into())))
}

/// A lesson that somebody wrote is opened if it runs from its first line to its last.
async fn open_lesson(text: &str) -> Action {
    let checked = reader::read(FROM_A_FILE, text).await.and_then(|lesson| {
        let failed = |error: script::Error| LessonError {
            line: error.line,
            mistake: Mistake::Script(error.sentence),
        };
        lesson.check().map_err(failed).map(|()| lesson)
    });
    match checked {
        Ok(lesson) => opened_from_a_file(lesson),
        Err(error) => Action::Ui(UiAction::Tell(Notice::Lesson(error))),
    }
}
