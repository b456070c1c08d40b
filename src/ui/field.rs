//! Decides when a field that sends something keeps the focus, and when it returns the keys to the
//! page's shortcuts. Rejected text always keeps the focus.
//!
//! A field with `data-keeps-focus` takes one text after another, so Enter does not leave it. While it
//! is [idle](IdleField), the keys that control playback act as shortcuts. Enter leaves any other field.

use std::cell::Cell;

use app_state::keys::{IdleField, KeyPress};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use js_sys::{Function, JSON};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::browser::{focused, has_touch_screen, property};

/// The selector of the panels and dialogs.
const DIALOG: &str = ".panel, .lessons, [role=dialog]";

/// The attribute of a field that Enter does not leave.
const KEEPS_FOCUS: &str = "data-keeps-focus";

/// The class of such a field from Enter or a shortcut until the user edits, clicks or leaves it.
const SENT: &str = "sent";

/// The selector of the field for a client request's value.
const REQUEST_FIELD: &str = ".request-value";

thread_local! {
    /// Whether the latest pointer press came from a mouse. Some laptops report a coarse pointer even then.
    static USES_MOUSE: Cell<bool> = const { Cell::new(false) };
}

/// Installs the behavior that all fields with [`KEEPS_FOCUS`] share in this window.
pub(crate) fn watch_fields() {
    let Some(window) = web_sys::window() else { return };
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    for name in ["keydown", "input", "focusout", "mousedown"] {
        EventListener::new_with_options(&window, name, options, on_field_event).forget();
    }
    EventListener::new_with_options(&window, "pointerdown", options, record_pointer).forget();
}

fn record_pointer(event: &Event) {
    USES_MOUSE.set(property(event, "pointerType").is_some_and(|kind| kind == "mouse"));
}

fn on_field_event(event: &Event) {
    let target = event.target_dyn_into::<Element>();
    let Some(field) = target.filter(|field| field.has_attribute(KEEPS_FOCUS)) else { return };
    let Some(press) = event.dyn_ref::<KeyboardEvent>() else {
        // When the user switches to another window, the field stays the focused element of this one.
        let is_window_switch = event.type_() == "focusout" && focused().as_deref() == Some(&field);
        if !is_window_switch {
            // This fails only for an invalid class name.
            let _ = field.class_list().remove_1(SENT);
        }
        return;
    };
    match press.key().as_str() {
        "Escape" => hand_back_keys(),
        "Enter" if press.repeat() => {}
        _ => return,
    }
    // Escape would also close a panel or end the projector view, and a held Enter would send again.
    event.prevent_default();
    event.stop_propagation();
}

/// Returns why nothing is being typed in a field. An empty one is idle only if it has a placeholder,
/// because the others are emptied in order to replace their number.
pub(super) fn idle_state(field: &Element) -> Option<IdleField> {
    if field.class_list().contains(SENT) {
        return Some(IdleField::Sent);
    }
    let is_empty = field.matches(":placeholder-shown") == Ok(true);
    (is_empty && field.has_attribute(KEEPS_FOCUS)).then_some(IdleField::Empty)
}

/// Returns a field's text if the user is editing it.
pub(crate) fn unsent_text(field: &NodeRef) -> Option<String> {
    let field = field.cast::<HtmlInputElement>()?;
    (field.matches(":focus") == Ok(true) && !field.class_list().contains(SENT))
        .then(|| field.value())
}

/// Keeps or releases the focus after Enter has sent the focused field's text. On a touch screen, it
/// is released to close the keyboard, unless the user has a mouse.
pub(crate) fn finish_text() {
    let is_touch = has_touch_screen() && !USES_MOUSE.get();
    keep_idle_or_leave(focused().filter(|field| field.has_attribute(KEEPS_FOCUS) && !is_touch));
}

/// Keeps or releases the focus of an idle field after a key has acted as a shortcut.
pub(super) fn finish_shortcut(press: &KeyPress) {
    if let Some(field) = focused().filter(|field| idle_state(field).is_some()) {
        keep_idle_or_leave(press.keeps_focus(is_request_field(&field)).then_some(field));
    }
}

/// Marks the field that keeps the focus as idle, whatever text the page puts into it. Without one,
/// releases the focus.
fn keep_idle_or_leave(kept: Option<HtmlElement>) {
    if kept.and_then(|field| field.class_list().add_1(SENT).ok()).is_none() {
        hand_back_keys();
    }
}

fn is_request_field(field: &HtmlElement) -> bool {
    field.matches(REQUEST_FIELD) == Ok(true)
}

/// Takes the focus away from the request field, if it has it.
pub(crate) fn leave_request_field() {
    if focused().as_ref().is_some_and(is_request_field) {
        hand_back_keys();
    }
}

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

/// Gives the focus to a field whose text has been rejected. A click on its button has taken it away.
pub(crate) fn keep_keys(field: &NodeRef) {
    // It does no harm if the field cannot be focused.
    let _ = field.cast::<HtmlElement>().map(|field| field.focus());
}

/// Lets the user correct a text that was sent and has been rejected since.
pub(crate) fn resume_editing(field: &HtmlInputElement) {
    // Neither call can fail for a text field.
    let _ = field.class_list().remove_1(SENT);
    let _ = field.set_selection_range(u32::MAX, u32::MAX);
}

/// Returns the `onkeydown` callback of an `<input>` that Enter sends. `send` returns whether it has
/// accepted the field's text.
pub(crate) fn on_enter(
    send: impl Fn(&HtmlInputElement) -> bool + 'static,
) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && send(&event.target_unchecked_into()) {
            finish_text();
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

/// Returns the focus to the rejected text in a dialog after a click on a disabled button there. Such
/// a click takes the focus away, and has no mouse event that could prevent that.
pub(crate) fn return_to_rejected_text(event: PointerEvent) {
    let field = || {
        let button = event.target_dyn_into::<Element>()?.closest("button:disabled").ok()??;
        let field = button.closest(DIALOG).ok()??.query_selector("[aria-invalid=true]").ok()??;
        field.dyn_into::<HtmlElement>().ok()
    };
    // It does no harm if the field cannot be focused.
    let _ = field().map(|field| field.focus());
}
