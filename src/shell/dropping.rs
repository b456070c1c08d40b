//! Files that are dropped on the page.

use wasm_bindgen::JsValue;
use web_sys::{DragEvent, File};
use yew::prelude::*;

/// The handlers for dropping a file, and whether one is being dragged over the page.
pub struct Dropping {
    /// Whether a file is held over the page.
    pub is_near: bool,
    /// A file is held over the page.
    pub ondragover: Callback<DragEvent>,
    /// It has been taken away.
    pub ondragleave: Callback<DragEvent>,
    /// It has been dropped.
    pub ondrop: Callback<DragEvent>,
}

/// Takes files that are dropped on the page, and has them opened.
#[hook]
pub fn use_dropping(open: &Callback<File>) -> Dropping {
    let near = use_state_eq(|| false);
    let (over, left, dropped) = (near.setter(), near.setter(), near.setter());
    let open = open.clone();
    Dropping {
        is_near: *near,
        ondragover: Callback::from(move |event: DragEvent| {
            if carries_files(&event) {
                event.prevent_default();
                over.set(true);
            }
        }),
        ondragleave: Callback::from(move |event: DragEvent| {
            // Within the page it only goes from one element to the next.
            if event.related_target().is_none() {
                left.set(false);
            }
        }),
        ondrop: Callback::from(move |event: DragEvent| {
            dropped.set(false);
            let files = event.data_transfer().and_then(|data| data.files());
            if let Some(file) = files.and_then(|files| files.get(0)) {
                event.prevent_default();
                open.emit(file);
            }
        }),
    }
}

fn carries_files(event: &DragEvent) -> bool {
    let types = event.data_transfer().map(|data| data.types());
    types.is_some_and(|types| types.includes(&JsValue::from_str("Files"), 0))
}
