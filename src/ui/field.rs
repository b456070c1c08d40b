//! The keyboard's rule for every field that sends something: accepted text hands the keys back to
//! the page's shortcuts, and refused text keeps the focus.

use js_sys::{Function, JSON};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::browser::{focused, property};

/// The selector of the panels and dialogs.
const DIALOG: &str = ".panel, .lessons, [role=dialog]";

/// Takes the focus away from the field that has it, if any. In a panel or a dialog, the field's row
/// gets it, so that Tab and a screen reader continue from there.
pub(crate) fn hand_back_keys() {
    let is_field = |element: &HtmlElement| element.matches("input, textarea, select") == Ok(true);
    let Some(field) = focused().filter(is_field) else { return };
    let is_in_dialog = matches!(field.closest(DIALOG), Ok(Some(_)));
    let row = field.closest(":not(input, textarea, select, label, details)").ok().flatten();
    if row.filter(|_| is_in_dialog).and_then(|row| rest_on(&row)).is_none() {
        // This cannot fail for a field that has the focus.
        let _ = field.blur();
    }
}

/// Focuses a row without making it a tab stop.
fn rest_on(row: &Element) -> Option<()> {
    if !row.has_attribute("tabindex") {
        row.set_attribute("tabindex", "-1").ok()?;
        row.set_attribute("data-field-row", "").ok()?;
    }
    // Scrolling could move a button away between the press and the release of a click.
    let options = JSON::parse(r#"{"preventScroll":true}"#).ok()?;
    property(row, "focus")?.dyn_into::<Function>().ok()?.call1(row, &options).ok().map(drop)
}

/// Gives the focus to a field whose text has been refused. A click on its button has taken it away.
pub(crate) fn keep_keys(field: &NodeRef) {
    // It does no harm if the field cannot be focused.
    let _ = field.cast::<HtmlElement>().map(|field| field.focus());
}

/// Returns the `onkeydown` callback of an `<input>` that Enter sends. `send` returns whether it has
/// accepted the field's text.
pub(crate) fn on_enter(
    send: impl Fn(&HtmlInputElement) -> bool + 'static,
) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && send(&event.target_unchecked_into()) {
            hand_back_keys();
        }
    })
}

/// Keeps a clicked button from taking the focus, and takes it away from any field, so that a
/// presenter can go on with Space and the arrows. Keyboard navigation is unaffected.
pub(crate) fn prevent_focus_on_click(event: MouseEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let button = target.and_then(|target| target.closest("button, [role=slider]").ok().flatten());
    if button.is_some() {
        event.prevent_default();
        hand_back_keys();
    }
}

/// Returns the focus to the refused text in a dialog after a click on a disabled button there. Such
/// a click takes the focus away, and has no mouse event that could prevent that.
pub(crate) fn return_to_refused_text(event: PointerEvent) {
    let field = || {
        let button = event.target_dyn_into::<Element>()?.closest("button:disabled").ok()??;
        let field = button.closest(DIALOG).ok()??.query_selector("[aria-invalid=true]").ok()??;
        field.dyn_into::<HtmlElement>().ok()
    };
    // It does no harm if the field cannot be focused.
    let _ = field().map(|field| field.focus());
}
