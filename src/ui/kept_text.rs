//! Keeps what the user has typed in the tab's storage, so that it survives Esc and a reload.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::browser::session_storage;

/// The text of one field, identified by its storage key.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct KeptText(pub(crate) &'static str);

impl KeptText {
    /// Returns the text, unless it is empty.
    pub(crate) fn get(self) -> Option<String> {
        session_storage()?.get_item(self.0).ok()?.filter(|text| !text.is_empty())
    }

    pub(crate) fn set(self, text: &str) {
        // Without storage, the text lasts for as long as its field is shown.
        let _ = session_storage().map(|storage| storage.set_item(self.0, text));
    }
}

/// Fills an `<input>` with its kept text when it appears. Returns its `oninput` callback.
#[hook]
pub(crate) fn use_kept_input(field: &NodeRef, kept: KeptText) -> Callback<InputEvent> {
    use_effect_with(field.clone(), move |field| {
        if let Some((field, text)) = field.cast::<HtmlInputElement>().zip(kept.get()) {
            field.set_value(&text);
        }
    });
    Callback::from(move |event: InputEvent| {
        kept.set(&event.target_unchecked_into::<HtmlInputElement>().value());
    })
}
