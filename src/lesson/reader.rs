//! Parses lessons from files. The Markdown parser is a separate binary that loads on demand and
//! exports one function, from a page's Markdown to its packed form.

use js_sys::{Function, Reflect, global};
use lesson::{Lesson, LessonError, Mistake, pack_text, read_with, unpack_text};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};

use crate::ui::entry;

/// The name of the exported global function.
const FUNCTION: &str = "packLessonText";

/// Exports the function.
pub fn run() {
    let pack = Closure::<dyn Fn(String) -> String>::new(|text: String| pack_text(&text));
    // A failure is reported by the caller, which then cannot find the function.
    let _ = Reflect::set(&global(), &FUNCTION.into(), pack.as_ref());
    // The function must live as long as the page.
    pack.forget();
}

/// Parses a lesson and gives it the id `slug`.
///
/// # Errors
/// Returns the first error and its line, or [`Mistake::NoReader`] if the parser fails to load.
pub async fn read(slug: &str, text: &str) -> Result<Lesson, LessonError> {
    let function = function().await;
    let function = function.map_err(|_| LessonError { line: 1, mistake: Mistake::NoReader })?;
    read_with(slug, text, &|text| {
        let packed = function.call1(&JsValue::NULL, &text.into()).ok();
        unpack_text(&packed.and_then(|packed| packed.as_string()).unwrap_or_default())
    })
}

async fn function() -> Result<Function, JsValue> {
    entry::load(entry::LESSON_READER).await?;
    Reflect::get(&global(), &FUNCTION.into())?.dyn_into()
}
