//! Interprets keyboard events for the shortcut handlers.

use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// The keys that move a focused slider.
const SLIDER_KEYS: [&str; 8] =
    ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End"];

/// Returns the key that was pressed. On a non-Latin layout, such as Russian or Chinese, returns the
/// letter that is in the same position on a US keyboard.
pub(crate) fn latin_key(event: &KeyboardEvent) -> String {
    let (key, code) = (event.key(), event.code());
    if key.is_ascii() && key != "Process" {
        return key;
    }
    match code.as_str() {
        "BracketLeft" => "[".to_owned(),
        "BracketRight" => "]".to_owned(),
        code => code.strip_prefix("Key").map_or(key, str::to_ascii_lowercase),
    }
}

/// Returns whether the focused element handles the key itself. For example, a text field handles
/// typing, a slider handles the arrow keys, and a button handles Space.
pub(crate) fn belongs_to_target(event: &KeyboardEvent, key: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let element = target.as_ref();
    let kind = element.and_then(|element| element.get_attribute("type"));
    let is_arrow = SLIDER_KEYS.contains(&key);
    // Treat these keys as shortcuts only if the focus is on the document body or on a Raft message.
    // On any other element, they activate a control or scroll a panel.
    if matches!(key, "Enter" | "ArrowUp" | "ArrowDown") {
        let allows_shortcut = |it: &Element| it.matches("body, .message").unwrap_or(false);
        return !element.is_none_or(allows_shortcut);
    }
    match element.map(Element::tag_name).as_deref() {
        Some("INPUT") if kind.as_deref() == Some("range") => is_arrow,
        Some("INPUT" | "SELECT" | "TEXTAREA") => key != "Escape",
        Some("BUTTON" | "SUMMARY") => key == " " || (is_arrow && uses_arrow_keys(element)),
        _ => is_arrow && uses_arrow_keys(element),
    }
}

/// Returns whether the element is inside a widget that uses the arrow keys.
fn uses_arrow_keys(element: Option<&Element>) -> bool {
    let inside = |element: &Element| element.closest("[role=slider], [role=toolbar], [role=grid]");
    element.is_some_and(|element| inside(element).is_ok_and(|found| found.is_some()))
}
