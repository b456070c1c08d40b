//! Keeps the second click of a double click from acting on a screen that the user has not seen.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// A button, and what it would do.
#[derive(PartialEq)]
struct Clicked {
    button: Element,
    name: Option<String>,
    /// The `data-subject` of the button or an ancestor. It names what a button acts on where the button's
    /// name does not, such as the page that Next page turns.
    subject: Option<String>,
}

impl Clicked {
    fn by(click: &Event) -> Option<Self> {
        let target: Element = click.target()?.dyn_into().ok()?;
        let button = target.closest("button, a, summary, [role=button]").ok()??;
        let name = button.get_attribute("aria-label").or_else(|| button.text_content());
        let area = button.closest("[data-subject]").ok()?;
        let subject = area.and_then(|area| area.get_attribute("data-subject"));
        Some(Self { button, name, subject })
    }
}

/// Ignores a repeated click if the button under the pointer has been replaced since the previous one. A
/// button that stays, such as Step, can be clicked quickly.
#[hook]
pub(crate) fn use_double_click_guard() {
    use_effect_with((), move |()| {
        let mut previous = None;
        let onclick = move |event: &Event| {
            let is_repeated = event.dyn_ref::<MouseEvent>().is_some_and(|click| click.detail() > 1);
            let clicked = Clicked::by(event);
            if is_repeated && clicked != previous {
                event.prevent_default();
                event.stop_propagation();
            } else {
                previous = clicked;
            }
        };
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let listener = web_sys::window()
            .map(|window| EventListener::new_with_options(&window, "click", options, onclick));
        move || drop(listener)
    });
}
