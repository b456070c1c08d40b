//! Opens files that the user picks or drops.

use app_state::{Action, LessonAction, Notice, UiAction};
use js_sys::Array;
use lesson::{LessonError, LessonErrorKind};
use saved_work::is_progress_file;
use script::Sentence;
use share::file::{FileError, MAX_FILE_BYTES, reason_to_reject};
use text::key;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, FileList};

use crate::lesson::course::load_scenario;
use crate::lesson::custom;
use crate::trace_viewer::files::read_file;
use crate::trace_viewer::open as trace;
use crate::ui::shared::Shared;
use crate::ui::storage::homework;

/// Opens a saved run, a script, a lesson, a progress file or a trace. If there are several files,
/// they are opened together as one trace.
pub fn open(shared: &Shared, files: &FileList) {
    let Some(file) = files.get(0) else { return };
    // Copy the list, because resetting a file input empties it.
    let (shared, files) = (shared.clone(), Array::from(files));
    spawn_local(async move {
        let name = file.name();
        let is_trace = match files.length() {
            1 if is_markdown(&name) => Ok(false),
            1 => trace::is_trace(&file).await,
            _ => Ok(true),
        };
        let result = match is_trace {
            Ok(true) => {
                trace::open(&files, load_scenario(&shared)).await.map(|()| UiAction::Close.into())
            }
            Ok(false) => read(file).await,
            Err(sentence) => Err((String::new(), sentence)),
        };
        shared.dispatch(result.unwrap_or_else(|(location, sentence)| {
            let location = if location.is_empty() { name } else { format!("{name}: {location}") };
            Action::Ui(UiAction::Notify(Notice::File(FileError {
                path: location,
                message: sentence,
            })))
        }));
    });
}

fn is_markdown(file_name: &str) -> bool {
    let name = file_name.to_ascii_lowercase();
    name.ends_with(".md") || name.ends_with(".markdown")
}

/// Returns the action that opens a file, or an error that says what is wrong and where in the file.
async fn read(file: File) -> Result<Action, (String, Sentence)> {
    if file.size() > MAX_FILE_BYTES as f64 {
        let limit = (MAX_FILE_BYTES >> 20).into();
        return Err((
            String::new(),
            Sentence::with(key!("file-too-many-megabytes"), [("most", limit)]),
        ));
    }
    let text = read_file(&file).await.map_err(|key| (String::new(), Sentence::of(key)))?;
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
            LessonAction::OpenFile(lesson, file_name.into()).into()
        }
        Err(error) => Action::Ui(UiAction::Notify(Notice::Lesson(error))),
    }
}
