//! Opens a shared link: a simulation run that is encoded in the URL's fragment.

use app_state::{Action, Notice, UiAction};
use gloo_events::EventListener;
use share::{Attachments, Opened, link};
use yew::prelude::*;

use crate::ui::shared::Shared;

/// The prefix of the URL fragment that lets a browser tab join a shared room as the presenter. Such
/// a fragment contains no run.
pub(crate) const PRESENTER_FRAGMENT: &str = "#lead=";

/// Returns whether the URL may contain a run.
pub(crate) fn has_run() -> bool {
    fragment().is_some()
}

fn fragment() -> Option<String> {
    let is_run = |hash: &String| hash.len() > 1 && !hash.starts_with(PRESENTER_FRAGMENT);
    web_sys::window()?.location().hash().ok().filter(is_run)
}

/// Returns the run in the URL with its script or lesson, if there is one.
///
/// # Errors
/// Returns a notice that explains why the link is invalid.
pub fn linked_run() -> Option<Result<(Opened, Attachments), Notice>> {
    Some(link::open_with_attachments(&fragment()?).map_err(Notice::Link))
}

/// Opens links that are pasted into the address bar while the page is running.
#[hook]
pub fn use_links(shared: &Shared) {
    let shared = shared.clone();
    use_effect_with((), move |()| {
        let listener = web_sys::window().map(|window| {
            EventListener::new(&window, "hashchange", move |_| match linked_run() {
                Some(Ok((opened, attached))) => shared.dispatch(Action::open(opened, attached)),
                Some(Err(notice)) => shared.dispatch(UiAction::Notify(notice)),
                None => {}
            })
        });
        move || drop(listener)
    });
}
