//! Keeps the second click of a double click from acting on a screen that the user has not seen.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The class of a button, or of an ancestor, whose meaning changes with each click although its name stays. Next
/// page, for example, then turns another page.
pub(crate) const ACTS_ONCE: &str = "acts-once";

/// A button, and what it shows.
#[derive(PartialEq)]
struct Clicked {
    button: Element,
    name: Option<String>,
    states: [Option<String>; 2],
}

impl Clicked {
    fn by(event: &Event) -> Option<Self> {
        let target: Element = event.target()?.dyn_into().ok()?;
        let button = target.closest("button, a, summary, [role=button]").ok()??;
        let name = button.get_attribute("aria-label").or_else(|| button.text_content());
        let states = ["aria-checked", "aria-pressed"].map(|state| button.get_attribute(state));
        Some(Self { button, name, states })
    }

    fn acts_once(&self) -> bool {
        matches!(self.button.closest(&format!(".{ACTS_ONCE}")), Ok(Some(_)))
    }
}

/// Ignores a repeated click if the button under the pointer has changed since the previous one. A button that
/// stays, such as Step, can be clicked quickly.
#[hook]
pub(crate) fn use_double_click_guard() {
    use_effect_with((), move |()| {
        let previous = Rc::new(RefCell::new(None::<Clicked>));
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        // The browser moves the focus and selects a word as soon as the mouse button is down.
        let listeners = ["mousedown", "click"].map(|name| {
            let previous = previous.clone();
            let guard = move |event: &Event| {
                let is_repeated =
                    event.dyn_ref::<MouseEvent>().is_some_and(|click| click.detail() > 1);
                let clicked = Clicked::by(event);
                let has_changed = clicked != *previous.borrow()
                    || clicked.as_ref().is_some_and(Clicked::acts_once);
                if is_repeated && has_changed {
                    event.prevent_default();
                    event.stop_propagation();
                } else if name == "click" {
                    previous.replace(clicked);
                }
            };
            Some(EventListener::new_with_options(web_sys::window()?.as_ref(), name, options, guard))
        });
        move || drop(listeners)
    });
}
