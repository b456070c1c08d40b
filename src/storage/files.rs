//! Opens files that the user picks or drops.

use app_state::{Action, Notice, ProgressAction, UiAction};
use js_sys::Array;
use lesson::{LessonError, LessonErrorKind};
use script::Sentence;
use share::file::{FileError, reason_to_reject};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

use crate::lesson::custom;
use crate::trace_viewer::files::{files_in, holds_progress, open_progress, read_limited};
use crate::trace_viewer::open as trace;
use crate::ui::shared::Shared;

/// Opens a list of files, each a saved run, a script, a lesson, a progress file or a trace. Apart from the
/// progress files, several files are opened together as one trace.
pub fn open(shared: &Shared, list: &JsValue) {
    // Copy the list, because resetting a file input empties it.
    let (shared, files) = (shared.clone(), files_in(list));
    spawn_local(async move {
        let (mut others, mut failures) = (Vec::new(), Vec::new());
        for file in files {
            if !holds_progress(&file).await {
                others.push(file);
                continue;
            }
            match open_progress(&file).await {
                failure @ Notice::File(_) => failures.push(UiAction::Notify(failure)),
                opened => shared.dispatch(UiAction::Notify(opened)),
            }
        }
        if let Some(file) = others.first() {
            let opened = open_together(&shared, &others).await;
            shared.dispatch(opened.unwrap_or_else(|error| failure(file, error)));
        }
        // Only the last notice stays on the screen.
        failures.into_iter().for_each(|failure| shared.dispatch(failure));
    });
}

/// The place in a file, and what is wrong there.
type ReadError = (String, Sentence);

fn failure(file: &File, (location, message): ReadError) -> Action {
    let name = file.name();
    let path = if location.is_empty() { name } else { format!("{name}: {location}") };
    UiAction::Notify(Notice::File(FileError { path, message })).into()
}

async fn open_together(shared: &Shared, files: &[File]) -> Result<Action, ReadError> {
    let in_file = |sentence| (String::new(), sentence);
    if let [file] = files
        && (is_markdown(&file.name()) || !trace::is_trace(file).await.map_err(in_file)?)
    {
        return read(file).await;
    }
    trace::show(shared, &Array::from_iter(files)).await.map_err(in_file)?;
    Ok(UiAction::Close.into())
}

fn is_markdown(file_name: &str) -> bool {
    let name = file_name.to_ascii_lowercase();
    name.ends_with(".md") || name.ends_with(".markdown")
}

/// Returns the action that opens a file, or an error that says what is wrong and where in the file.
async fn read(file: &File) -> Result<Action, ReadError> {
    let text = read_limited(file).await.map_err(|error| (String::new(), error))?;
    if let Some(reason) = reason_to_reject(&text) {
        return Err((String::new(), reason));
    }
    if lesson::is_lesson(&text) {
        return Ok(open_lesson(file.name(), &text).await);
    }
    if !text.trim_start().starts_with('{') {
        return Ok(match Action::play_script(&text) {
            // Markdown that is not a script is a lesson, and its error says what it lacks.
            Action::Ui(UiAction::Notify(_)) if is_markdown(&file.name()) => {
                open_lesson(file.name(), &text).await
            }
            action => action,
        });
    }
    let opened = share::file::open(text.as_bytes()).map_err(|error| (error.path, error.message))?;
    if let Some(lesson) = &opened.saved.attachments.lesson {
        custom::remember_as_own(&lesson.source);
    }
    Ok(Action::open(opened))
}

/// Returns the action that opens a lesson, provided that its script runs from start to finish.
async fn open_lesson(file_name: String, text: &str) -> Action {
    let checked = custom::read(text.into()).await.and_then(|lesson| {
        let to_lesson_error = |error: script::Error| LessonError {
            line: error.line,
            kind: LessonErrorKind::Script(error.message),
        };
        lesson.check().map_err(to_lesson_error).map(|()| lesson)
    });
    match checked {
        Ok(lesson) => {
            custom::remember_as_own(text);
            ProgressAction::OpenFile(lesson, file_name.into()).into()
        }
        Err(error) => Action::Ui(UiAction::Notify(Notice::Lesson(error))),
    }
}
