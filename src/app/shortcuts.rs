//! Listens for the keyboard shortcuts, which [`app_state::keys`] defines.

use app_state::keys::{KeyPress, Screen, Window};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use yew::prelude::*;

use crate::ui::key_effect::perform;
use crate::ui::latest::use_latest;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::{Shared, Store};
use crate::ui::{focus, keyboard};

/// Installs the keyboard shortcuts.
#[hook]
pub fn use_keys(
    shared: &Shared,
    state: &UseReducerHandle<Store>,
    presenter: &PresenterState,
    embedded: bool,
) {
    let screen = if embedded { Screen::Embedded } else { presenter.screen() };
    let latest = use_latest(&(state.clone(), screen, presenter.onscreen.clone()));
    let shared = shared.clone();
    use_effect_with((), move |()| {
        // A clicker's keys are handled before the focused element sees them, and all others after.
        let phases = [(EventListenerPhase::Capture, true), (EventListenerPhase::Bubble, false)];
        let listeners = phases.map(|(phase, is_for_clicker)| {
            let (shared, latest) = (shared.clone(), latest.clone());
            let onkey = move |event: &Event| {
                let (state, screen, onscreen) = latest.borrow().clone();
                if let Some(press) = keyboard::key_press(event, Window::Main, screen)
                    && press.is_clicker(screen) == is_for_clicker
                    && (is_for_clicker || !is_handled(event, &press))
                    && let Some(effect) = state.route_key(&press, screen)
                {
                    keyboard::take_key(event, &press);
                    event.stop_propagation();
                    perform(effect, &shared, &onscreen);
                }
            };
            let options = EventListenerOptions { phase, passive: false };
            Some(EventListener::new_with_options(
                &web_sys::window()?.into(),
                "keydown",
                options,
                onkey,
            ))
        });
        move || drop(listeners)
    });
}

/// Lets Escape close a pop-up menu. Returns whether that, or an element's handler, has used the key.
fn is_handled(event: &Event, press: &KeyPress) -> bool {
    if press.key == "Escape" {
        if focus::close_popover() {
            event.stop_immediate_propagation();
            return true;
        }
        // If the focus is in a server's menu, that menu is about to close, so move the focus back
        // to the server's card.
        focus::first(".stage:has(.server-menu :focus) .card-open[aria-expanded=true]");
    }
    event.default_prevented()
}
