//! Has the browser ask before it closes a tab with work that is stored nowhere else.

use gloo_events::{EventListener, EventListenerOptions};
use yew::prelude::*;

/// While `has_unsaved` holds, asks before the tab closes if `would_lose` holds then. A listener keeps a page out of
/// some browsers' back/forward cache, so there is none otherwise.
#[hook]
pub(crate) fn use_close_warning(has_unsaved: bool, would_lose: fn() -> bool) {
    use_effect_with(has_unsaved, move |&has_unsaved| {
        let ask = move |event: &Event| {
            if would_lose() {
                event.prevent_default();
            }
        };
        let options = EventListenerOptions::enable_prevent_default();
        let window = web_sys::window().filter(|_| has_unsaved);
        let listener = window
            .map(|window| EventListener::new_with_options(&window, "beforeunload", options, ask));
        move || drop(listener)
    });
}
