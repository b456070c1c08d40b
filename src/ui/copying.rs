//! Copies text to the clipboard and reports the result.

use text::{Key, key};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::browser;

/// Copies text and sets `status` to a confirmation, or to `failure` if the browser refuses.
pub(crate) fn copy(status: UseStateSetter<Option<Key>>, text: String, failure: Key) {
    spawn_local(async move {
        let copied = match browser::copy(&text) {
            Some(promise) => JsFuture::from(promise).await.is_ok(),
            None => false,
        };
        status.set(Some(if copied { key!("share-copied") } else { failure }));
    });
}

/// Selects a field's text when it gets the focus, so that it can be copied manually.
pub(crate) fn select_all(event: FocusEvent) {
    let field: HtmlInputElement = event.target_unchecked_into();
    field.select();
}
