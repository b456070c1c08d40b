//! Parses a lesson file that the user has opened. The Markdown parser is a separate WebAssembly
//! binary that is loaded on demand. It exports one global function, which parses the Markdown for
//! one lesson page. The function returns its result as a string, serialized by [`pack_text`].

use js_sys::{Function, Reflect, global};
use lesson::{Lesson, LessonError, LessonErrorKind, pack_text, read_with, unpack_text};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};

use crate::ui::entry;

/// The name of the exported global function.
const FUNCTION: &str = "packLessonText";

/// Exports the parser as a global JavaScript function. This is the entry point of the parser's
/// binary.
pub fn run() {
    let pack = Closure::<dyn Fn(String) -> String>::new(|text: String| pack_text(&text));
    // If this fails, `read` cannot find the function and reports the error.
    let _ = Reflect::set(&global(), &FUNCTION.into(), pack.as_ref());
    // The function must stay alive until the browser tab is closed.
    pack.forget();
}

/// Parses a lesson and gives it the ID `slug`.
///
/// # Errors
/// Returns the first error and its line, or [`LessonErrorKind::NoReader`] if the parser fails to load.
pub async fn read(slug: &str, text: &str) -> Result<Lesson, LessonError> {
    let function = load_parser().await;
    let function =
        function.map_err(|_| LessonError { line: 1, kind: LessonErrorKind::NoReader })?;
    read_with(slug, text, &|text| {
        let packed = function.call1(&JsValue::NULL, &text.into()).ok();
        unpack_text(&packed.and_then(|packed| packed.as_string()).unwrap_or_default())
    })
}

async fn load_parser() -> Result<Function, JsValue> {
    entry::load(entry::LESSON_READER).await?;
    Reflect::get(&global(), &FUNCTION.into())?.dyn_into()
}
