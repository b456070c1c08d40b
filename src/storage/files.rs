//! Opens files that the user picks or drops.

use app_state::{Action, Notice, ProgressAction, UiAction};
use js_sys::Array;
use lesson::{LessonError, LessonErrorKind};
use saved_work::is_progress_file;
use script::Sentence;
use share::file::{FileError, MAX_FILE_BYTES, reason_to_reject};
use text::key;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

use crate::lesson::custom;
use crate::trace_viewer::files::{files_in, holds_progress, read_file};
use crate::trace_viewer::open as trace;
use crate::ui::shared::Shared;
use crate::ui::storage::homework;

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
            match read(&file).await {
                Ok(action) => shared.dispatch(action),
                Err(error) => failures.push(failure(&file, error)),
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
    if file.size() > MAX_FILE_BYTES as f64 {
        let limit = (MAX_FILE_BYTES >> 20).into();
        return Err((
            String::new(),
            Sentence::with(key!("file-too-many-megabytes"), [("most", limit)]),
        ));
    }
    let text = read_file(file).await.map_err(|key| (String::new(), Sentence::of(key)))?;
    if let Some(reason) = reason_to_reject(&text) {
        return Err((String::new(), reason));
    }
    if lesson::is_lesson(&text) {
        return Ok(open_lesson(file.name(), &text).await);
    }
    if is_progress_file(&text) {
        homework::change(|work| work.open_file(&text)).map_err(|error| (String::new(), error))?;
        return Ok(UiAction::Notify(Notice::ProgressOpened).into());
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
