//! Drag and drop of files onto the page.

use wasm_bindgen::JsValue;
use web_sys::{DragEvent, FileList};
use yew::prelude::*;

/// The event handlers and the state for dragging files onto the page.
pub struct DropHandlers {
    /// Whether a file is being dragged over the page.
    pub is_dragging_over: bool,
    /// The `dragover` handler.
    pub ondragover: Callback<DragEvent>,
    /// The `dragleave` handler.
    pub ondragleave: Callback<DragEvent>,
    /// The `drop` handler.
    pub ondrop: Callback<DragEvent>,
}

/// Returns handlers that pass the dropped files to `open`.
#[hook]
pub fn use_drop_handlers(open: &Callback<FileList>) -> DropHandlers {
    let is_over = use_state_eq(|| false);
    let (over, left, dropped) = (is_over.setter(), is_over.setter(), is_over.setter());
    let open = open.clone();
    DropHandlers {
        is_dragging_over: *is_over,
        ondragover: Callback::from(move |event: DragEvent| {
            if carries_files(&event) {
                event.prevent_default();
                over.set(true);
            }
        }),
        ondragleave: Callback::from(move |event: DragEvent| {
            // The event also fires when the pointer moves between elements of the page.
            if event.related_target().is_none() {
                left.set(false);
            }
        }),
        ondrop: Callback::from(move |event: DragEvent| {
            dropped.set(false);
            let files = event.data_transfer().and_then(|data| data.files());
            if let Some(files) = files.filter(|files| files.length() > 0) {
                event.prevent_default();
                open.emit(files);
            }
        }),
    }
}

fn carries_files(event: &DragEvent) -> bool {
    let types = event.data_transfer().map(|data| data.types());
    types.is_some_and(|types| types.includes(&JsValue::from_str("Files"), 0))
}
