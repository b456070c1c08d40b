//! Finds elements by CSS selector in order to focus, click or close them, and keeps the keyboard
//! focus from getting lost.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::browser;
use super::keyboard::TEXT_FIELD;

/// Returns the first element that matches `selector`.
pub(crate) fn find(selector: &str) -> Option<HtmlElement> {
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

/// Opens the first popover that matches `selector`, if there is one.
pub(crate) fn open_popover(selector: &str) {
    let _ = find(selector).map(|popover| popover.show_popover());
}

/// Closes the open popover. Returns `false` if no popover was open.
pub(crate) fn close_popover() -> bool {
    find(":popover-open").is_some_and(|popover| popover.hide_popover().is_ok())
}

/// The elements to which a lost focus moves. The first one on the screen is what the user is working
/// with. On Play, Space still plays and pauses, and after a safety violation, Play is disabled.
const FALLBACKS: [&str; 9] = [
    ".handout",
    ".lessons",
    ".lobby",
    ".panel",
    ".lesson-text",
    ".phone",
    "[data-action=play]",
    "[data-action=back]",
    ".app",
];

thread_local! {
    /// Whether the latest input came from a mouse or a finger.
    static USES_POINTER: Cell<bool> = const { Cell::new(false) };
}

/// Returns whether the user is working with a pointer. No button should then get the focus, because
/// it would take Space and Enter away from the shortcuts.
pub(crate) fn uses_pointer() -> bool {
    USES_POINTER.get()
}

/// Sets `data-tabbing` on the root element once the user presses Tab.
fn mark_tabbing(event: &Event) {
    let is_tab = event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Tab");
    if is_tab && let Some(root) = find(":root") {
        // This fails only for an invalid attribute name.
        let _ = root.set_attribute("data-tabbing", "");
    }
}

/// Tracks the keyboard focus, in order to notice when it is lost.
#[derive(Default)]
struct FocusTracker {
    /// The element that had the focus last.
    last: Option<HtmlElement>,
    /// The element that had the focus last outside of a side panel.
    opener: Option<HtmlElement>,
    pending_check: Option<Timeout>,
}

impl FocusTracker {
    fn observe(&mut self, event: &Event) {
        let focused = browser::focused();
        match event.type_().as_str() {
            "keydown" => {
                USES_POINTER.set(false);
                mark_tabbing(event);
            }
            "mousedown" => {
                // A screen reader focuses a button, and then presses it as a mouse would.
                let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
                let button = target.and_then(|target| target.closest("button").ok().flatten());
                USES_POINTER.set(button.is_none() || button.as_ref() != focused.as_deref());
            }
            _ => {}
        }
        if let Some(outside) = focused.clone().filter(|focused| !is_in_panel(focused)) {
            // No panel opens from a text field, and returning to one would disable the shortcuts.
            self.opener = Some(outside).filter(|outside| outside.matches(TEXT_FIELD) != Ok(true));
        }
        self.last = focused.or(self.last.take()).filter(|_| !uses_pointer());
    }
}

/// Moves the focus whenever the focused element is removed, hidden or disabled: from a side panel
/// that has closed to the element that opened it, and otherwise to one of the [`FALLBACKS`].
/// The calling component must render whenever the app state changes.
#[hook]
pub(crate) fn use_focus_fallback() {
    let tracker = use_mut_ref(FocusTracker::default);
    use_effect_with((), {
        let tracker = tracker.clone();
        move |()| {
            let listen = |name| {
                let tracker = tracker.clone();
                let observe = move |event: &Event| {
                    tracker.borrow_mut().observe(event);
                    schedule_check(&tracker);
                };
                let options = EventListenerOptions::run_in_capture_phase();
                Some(EventListener::new_with_options(
                    &web_sys::window()?.into(),
                    name,
                    options,
                    observe,
                ))
            };
            let listeners = ["keydown", "mousedown", "click", "focusin", "resize"].map(listen);
            move || drop(listeners)
        }
    });
    use_effect(move || schedule_check(&tracker));
}

/// Checks the focus after the page has rendered, so that a component can place it first.
fn schedule_check(tracker: &Rc<RefCell<FocusTracker>>) {
    let Some(last) = tracker.borrow().last.clone() else { return };
    let weak = Rc::downgrade(tracker);
    let check = move || {
        let Some(tracker) = weak.upgrade() else { return };
        if !is_usable(&last) {
            let has_closed = is_in_panel(&last) && find(".tool").is_none();
            let opener = tracker.borrow().opener.clone().filter(|_| has_closed);
            let mut targets = opener.into_iter().chain(FALLBACKS.into_iter().filter_map(find));
            targets.any(|target| take_focus(&target));
        }
        tracker.borrow_mut().last = browser::focused();
    };
    tracker.borrow_mut().pending_check = Some(Timeout::new(0, check));
}

fn is_usable(element: &HtmlElement) -> bool {
    let is_shown = element.offset_width() > 0 || element.offset_height() > 0;
    is_shown && element.matches(":disabled, [inert] *") == Ok(false)
}

fn is_in_panel(element: &HtmlElement) -> bool {
    matches!(element.closest(".tool"), Ok(Some(_)))
}

/// Focuses an element. Returns whether that was possible.
fn take_focus(element: &HtmlElement) -> bool {
    if element.tab_index() < 0 {
        // This lets a region take the focus without becoming a tab stop.
        element.set_tab_index(-1);
    }
    is_usable(element) && element.focus().is_ok() && browser::focused().as_ref() == Some(element)
}
