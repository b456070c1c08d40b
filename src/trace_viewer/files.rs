//! Collects the files of a trace from drag and drop or from a file input, and reads text files.

use app_state::Notice;
use js_sys::{Array, Uint8Array};
use saved_work::is_progress_file;
use script::Sentence;
use share::file::{FileError, MAX_FILE_BYTES};
use text::{Key, key};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, File, FileList, HtmlInputElement};
use yew::prelude::*;

use crate::ui::file_drop::{DropHandlers, use_drop_handlers};
use crate::ui::storage::homework;

/// The number of bytes that are read from the start of a file to decide what it is.
pub(crate) const PREFIX_BYTES: usize = 1 << 16;

/// Converts a `File`, a `FileList` or an array of files to a list. Returns an empty list for any
/// other value.
pub(crate) fn files_in(source: &JsValue) -> Vec<File> {
    match source.dyn_ref::<File>() {
        Some(file) => vec![file.clone()],
        None if source.is_object() => {
            Array::from(source).iter().filter_map(|it| it.dyn_into().ok()).collect()
        }
        None => Vec::new(),
    }
}

/// Reads a whole file and decodes it with [`decode::decode_text`].
///
/// # Errors
/// Returns the key of an error message if the file cannot be read or decoded.
pub(crate) async fn read_file(file: &Blob) -> Result<String, Key> {
    decode::decode_text(&read_bytes(file).await?)
}

/// Reads a file other than a trace.
///
/// # Errors
/// Fails if the file has more than [`MAX_FILE_BYTES`], or cannot be read or decoded.
pub(crate) async fn read_limited(file: &Blob) -> Result<String, Sentence> {
    if file.size() > MAX_FILE_BYTES as f64 {
        let limit = (MAX_FILE_BYTES >> 20).into();
        return Err(Sentence::with(key!("file-too-many-megabytes"), [("most", limit)]));
    }
    read_file(file).await.map_err(Sentence::of)
}

/// Reads up to `max_bytes` of a file and decodes them with [`decode::decode_lossy`].
///
/// # Errors
/// Returns the key of an error message if the file cannot be read or decoded.
pub(crate) async fn read_start(file: &Blob, max_bytes: usize) -> Result<String, Key> {
    let start = file.slice_with_f64_and_f64(0.0, max_bytes as f64);
    decode::decode_lossy(&read_bytes(&start.map_err(|_| key!("file-unreadable"))?).await?)
}

async fn read_bytes(file: &Blob) -> Result<Vec<u8>, Key> {
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| key!("file-unreadable"))?;
    Ok(Uint8Array::new(&buffer).to_vec())
}

/// Returns whether a file starts like a progress file.
pub(crate) async fn holds_progress(file: &Blob) -> bool {
    read_start(file, PREFIX_BYTES).await.is_ok_and(|start| is_progress_file(&start))
}

/// Adds a progress file to this browser's progress, and returns the notice that reports the outcome.
pub(crate) async fn open_progress(file: &File) -> Notice {
    let text = read_limited(file).await;
    match text.and_then(|text| homework::change(|work| work.open_file(&text))) {
        Ok(()) => Notice::ProgressOpened,
        Err(message) => Notice::File(FileError { path: file.name(), message }),
    }
}

/// Returns the files chosen in the input that fired this event.
pub(crate) fn chosen_files(event: &Event) -> Vec<File> {
    let input: HtmlInputElement = event.target_unchecked_into();
    input.files().map_or_default(|files| files_in(&files))
}

/// Returns the drag and drop handlers, which pass all dropped files to `onopen`.
#[hook]
pub(crate) fn use_file_drop(onopen: &Callback<Vec<File>>) -> DropHandlers {
    use_drop_handlers(&onopen.reform(|files: FileList| files_in(&files)))
}
