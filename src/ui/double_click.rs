//! Keeps the second click of a double click from acting on a screen that the user has not seen.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// Ignores a repeated click if `acts_once` holds for the element that received the first one.
#[hook]
pub(crate) fn use_double_click_guard(acts_once: fn(&Element) -> bool) {
    use_effect_with((), move |()| {
        let mut last_clicked: Option<Element> = None;
        let onclick = move |event: &Event| {
            let is_repeated = event.dyn_ref::<MouseEvent>().is_some_and(|click| click.detail() > 1);
            if is_repeated && last_clicked.as_ref().is_some_and(acts_once) {
                event.prevent_default();
                event.stop_propagation();
            } else {
                last_clicked = event.target_dyn_into();
            }
        };
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let listener = web_sys::window()
            .map(|window| EventListener::new_with_options(&window, "click", options, onclick));
        move || drop(listener)
    });
}
