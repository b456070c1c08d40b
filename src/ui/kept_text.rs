//! Keeps a text, such as what the user has typed, in the tab's storage, so that it survives a reload.

use saved_work::StorageArea;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::storage::Area;

/// A text of this tab, identified by its storage key.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct KeptText(pub(crate) &'static str);

impl KeptText {
    /// Returns the text, unless it is empty.
    pub(crate) fn get(self) -> Option<String> {
        Area::Tab.get(self.0).filter(|text| !text.is_empty())
    }

    /// Replaces the text. If there is no room, the outdated text is deleted.
    pub(crate) fn set(self, text: &str) {
        if !Area::Tab.set(self.0, text) {
            Area::Tab.remove(self.0);
        }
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
