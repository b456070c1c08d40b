//! Finds elements by CSS selector in order to focus, click or close them.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

fn find(selector: &str) -> Option<HtmlElement> {
    web_sys::window()?.document()?.query_selector(selector).ok()??.dyn_into().ok()
}

/// Focuses the first element that matches `selector`, if it can take the focus.
pub(crate) fn first(selector: &str) {
    let _ = find(selector).map(|element| element.focus());
}

/// Clicks the first element that matches `selector`. Returns `false` if there is no match.
pub(crate) fn click(selector: &str) -> bool {
    find(selector).inspect(HtmlElement::click).is_some()
}

/// Closes the open popover. Returns `false` if no popover was open.
pub(crate) fn close_popover() -> bool {
    find(":popover-open").is_some_and(|popover| popover.hide_popover().is_ok())
}

/// Returns whether a popover is open.
pub(crate) fn has_open_popover() -> bool {
    find(":popover-open").is_some()
}
