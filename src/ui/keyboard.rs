//! Interprets keyboard events for the shortcut handlers.

use std::cell::Cell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

use super::browser;

/// The local storage key for the switch that disables single-character shortcuts.
const SWITCH_KEY: &str = "raft-workshop-character-keys";

thread_local! {
    /// The state of that switch in a browser that has no storage.
    static IS_SWITCHED_ON: Cell<bool> = const { Cell::new(true) };
}

/// Returns whether shortcuts that consist of a single character are enabled (WCAG 2.1.4).
pub(crate) fn has_character_shortcuts() -> bool {
    let stored = browser::local_storage().and_then(|it| it.get_item(SWITCH_KEY).ok()?);
    stored.map_or(IS_SWITCHED_ON.get(), |it| it != "off")
}

/// Enables or disables the shortcuts that consist of a single character, and saves the choice.
pub(crate) fn set_character_shortcuts(is_on: bool) {
    IS_SWITCHED_ON.set(is_on);
    if let Some(storage) = browser::local_storage() {
        // If the storage is full, the choice lasts for this visit only.
        let _ = storage.set_item(SWITCH_KEY, if is_on { "on" } else { "off" });
    }
}

/// Hides from every handler in this window the keys that belong to an input method, such as the
/// Enter that accepts a Chinese word. Call this before any other listener is installed.
pub(crate) fn ignore_compositions() {
    let Some(window) = web_sys::window() else { return };
    let options = EventListenerOptions::run_in_capture_phase();
    let listener = EventListener::new_with_options(&window, "keydown", options, |event| {
        // Safari ends the composition before it reports the last key, which then has the code 229.
        let is_composed =
            |it: &KeyboardEvent| it.is_composing() || (it.key_code() == 229 && is_typing(it));
        if event.dyn_ref().is_some_and(is_composed) {
            event.stop_immediate_propagation();
        }
    });
    listener.forget();
}

/// Returns whether the key was pressed in a text field.
pub(crate) fn is_typing(event: &KeyboardEvent) -> bool {
    let field = "textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file])";
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|it| it.matches(field) == Ok(true))
}

/// The keys that move a focused slider.
const SLIDER_KEYS: [&str; 8] =
    ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End"];

/// Returns the key of the shortcut that was pressed, or an empty string if the user has disabled
/// that shortcut.
pub(crate) fn shortcut_key(event: &KeyboardEvent) -> String {
    let key = latin_key(event);
    let is_character = key.len() == 1 && !event.ctrl_key() && !event.meta_key();
    if is_character && !has_character_shortcuts() { String::new() } else { key }
}

/// Returns the key that was pressed. On a non-Latin layout, such as Russian or Chinese, returns the
/// letter that is in the same position on a US keyboard.
fn latin_key(event: &KeyboardEvent) -> String {
    let (key, code) = (event.key(), event.code());
    if key.is_ascii() && key != "Process" {
        return key;
    }
    match code.as_str() {
        "Comma" => ",".to_owned(),
        "Period" => ".".to_owned(),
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
    // On any other element, they activate a control or scroll a panel. The buttons of the bottom
    // bar and of a message have no use for the arrow keys.
    if matches!(key, "Enter" | "ArrowUp" | "ArrowDown") {
        let selector = match key {
            "Enter" => "body, .message",
            _ => "body, .message, .actions .button, .message-actions .button, .flight button",
        };
        let allows_shortcut = |it: &Element| it.matches(selector).unwrap_or(false);
        return !element.is_none_or(allows_shortcut);
    }
    match element.map(Element::tag_name).as_deref() {
        Some("INPUT") if kind.as_deref() == Some("range") => is_arrow,
        // A clicker must keep working when a field or a checkbox has the focus.
        Some("INPUT") if matches!(key, "PageUp" | "PageDown") => false,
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
