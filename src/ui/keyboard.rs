//! Interprets keyboard events for the shortcut handlers.

use std::cell::Cell;

use app_state::keys::{Claim, KeyPress, Screen, Window};
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

use super::field;
use super::storage::Preference;

/// The switch that disables single-character shortcuts.
const SWITCH: Preference = Preference("raft-workshop-character-keys");

/// The selector of the elements that text is typed into.
pub(super) const TEXT_FIELD: &str =
    "textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file])";

thread_local! {
    /// The state of that switch in a browser that has no storage.
    static IS_SWITCHED_ON: Cell<bool> = const { Cell::new(true) };
}

/// Returns whether shortcuts that consist of a single character are enabled (WCAG 2.1.4).
pub(crate) fn has_character_shortcuts() -> bool {
    SWITCH.get().map_or(IS_SWITCHED_ON.get(), |it| it != "off")
}

/// Enables or disables the shortcuts that consist of a single character, and saves the choice.
pub(crate) fn set_character_shortcuts(is_on: bool) {
    IS_SWITCHED_ON.set(is_on);
    SWITCH.set(if is_on { "on" } else { "off" });
}

/// Hides from every handler in this window the keys that belong to an input method, such as the
/// Enter that accepts a Chinese word, and the `keydown` events without a key that autofill sends.
/// Call this before any other listener is installed.
pub(crate) fn filter_key_events() {
    let Some(window) = web_sys::window() else { return };
    let options = EventListenerOptions::run_in_capture_phase();
    let listener = EventListener::new_with_options(&window, "keydown", options, |event| {
        // Safari ends the composition before it reports the last key, which then has the code 229.
        let is_composed =
            |it: &KeyboardEvent| it.is_composing() || (it.key_code() == 229 && is_typing(it));
        let has_key = js_sys::Reflect::get(event, &"key".into()).is_ok_and(|key| key.is_string());
        if !has_key || event.dyn_ref().is_some_and(is_composed) {
            event.stop_immediate_propagation();
        }
    });
    listener.forget();
}

/// Returns whether the key was pressed in a text field.
fn is_typing(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|it| it.matches(TEXT_FIELD) == Ok(true))
}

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

/// Describes a `keydown` event. Returns `None` if Alt is down, because such keys are the browser's.
pub(crate) fn key_press(event: &Event, window: Window, screen: Screen) -> Option<KeyPress> {
    let event = event.dyn_ref::<KeyboardEvent>().filter(|it| !it.alt_key())?;
    let key = shortcut_key(event);
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let press = KeyPress {
        claim: target.as_ref().map_or(Claim::None, |target| claim(target, &key, is_typing(event))),
        key,
        has_control: event.ctrl_key() || event.meta_key(),
        has_shift: event.shift_key(),
        is_repeat: event.repeat(),
        window,
    };
    // On a Russian layout, the key of the period types a letter, which may begin a value.
    let types_letter = !event.key().is_ascii() && !press.has_control;
    let idle = target.as_ref().and_then(field::idle_state).filter(|_| !types_letter);
    let is_shortcut = idle.is_some_and(|field| press.passes_through(field, screen));
    Some(if is_shortcut { KeyPress { claim: Claim::None, ..press } } else { press })
}

/// Takes a key for its shortcut. If the focus is in an idle field, the key decides whether it stays.
pub(crate) fn take_key(event: &Event, press: &KeyPress) {
    event.prevent_default();
    field::finish_shortcut(press);
}

/// Returns the focused element's use for a key.
fn claim(target: &Element, key: &str, is_typing: bool) -> Claim {
    let is = |selector| target.matches(selector) == Ok(true);
    let around = |selector| target.closest(selector).ok().flatten();
    let is_in_widget = || around("[role=slider], [role=toolbar], [role=grid]").is_some();
    let scrolls = |selector| {
        around(selector).is_some_and(|area| area.scroll_height() > area.client_height() + 1)
    };
    let uses_key = match key {
        "Escape" | "F5" => false,
        "PageUp" | "PageDown" => {
            is("select, textarea, [type=range]")
                || is_in_widget()
                // A speaker rehearses with the list of scenes open.
                || (around(".panel:not(:has(.scenes))").is_some() && (scrolls(".panel") || scrolls(".side")))
        }
        _ if is_typing => return Claim::Required,
        "Home" | "End" => is("select, [type=range]") || is_in_widget(),
        "ArrowLeft" | "ArrowRight" if is_in_widget() => return Claim::Required,
        "ArrowLeft" | "ArrowRight" => is("input, select"),
        // On any other element, these keys activate a control or scroll a panel.
        "Enter" => !is("body, .app, .messages, .message, .lesson-text"),
        "ArrowUp" | "ArrowDown" if is(".lesson-text") => scrolls(".lesson-text"),
        "ArrowUp" | "ArrowDown" => !is(
            "body, .app, .messages, .message, .actions .button, .message-actions .button, .flight button",
        ),
        " " if is("button, summary") => true,
        _ => is("input:not([type=range]), select"),
    };
    if uses_key { Claim::Optional } else { Claim::None }
}
