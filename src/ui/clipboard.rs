//! Copies text to the clipboard and reports the result.

use js_sys::Function;
use text::{Key, key};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::browser;

/// Holds the status of the latest copy. It is cleared when `subject` changes, because the clipboard
/// then no longer has what the page shows.
#[hook]
pub(crate) fn use_copy_status<T>(subject: T) -> UseStateHandle<Option<Key>>
where
    T: PartialEq + 'static,
{
    let status = use_state_eq(|| None);
    let setter = status.setter();
    use_effect_with(subject, move |_| setter.set(None));
    status
}

/// Copies text to the clipboard. Sets `status` to a confirmation message, or to `failure` if the
/// browser does not allow the copy. Call this from a click handler, because browsers allow copying
/// only after a user gesture.
pub(crate) fn copy(status: UseStateSetter<Option<Key>>, text: String, failure: Key) {
    let report = move |is_copied| {
        status.set(Some(if is_copied { key!("share-copied") } else { failure }));
    };
    match browser::copy(&text) {
        Some(promise) => spawn_local(async move {
            report(JsFuture::from(promise).await.is_ok() || copy_selection(&text).is_some());
        }),
        None => report(copy_selection(&text).is_some()),
    }
}

/// Copies text by selecting it in an invisible field. Unlike the Clipboard API, this also works
/// over plain HTTP.
fn copy_selection(text: &str) -> Option<()> {
    let document = web_sys::window()?.document()?;
    let command: Function = browser::property(&document, "execCommand")?.dyn_into().ok()?;
    let field: HtmlTextAreaElement = document.create_element("textarea").ok()?.unchecked_into();
    // On iOS, a writable field opens the keyboard, and a small font zooms the page.
    field.set_attribute("readonly", "").ok()?;
    field.set_attribute("style", "position:fixed;top:0;opacity:0;font-size:16px").ok()?;
    field.set_value(text);
    let focused = browser::focused();
    document.body()?.append_child(&field).ok()?;
    let _ = field.focus();
    field.select();
    let is_copied = command.call1(&document, &"copy".into()).is_ok_and(|it| it.is_truthy());
    field.remove();
    if let Some(focused) = focused {
        let _ = focused.focus();
    }
    is_copied.then_some(())
}

/// Selects a field's text when it gets the focus, so that it can be copied manually.
pub(crate) fn select_all(event: FocusEvent) {
    let field: HtmlInputElement = event.target_unchecked_into();
    field.select();
}
