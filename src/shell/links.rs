//! The run in the fragment of the page's address.

use app_state::{Notice, RunAction, UiAction};
use gloo_events::EventListener;
use share::Saved;
use share::link;
use yew::prelude::*;

use crate::ui::shared::Shared;

/// How a fragment begins that lets another page of a room's presenter in, and is no run.
pub(crate) const LEADS: &str = "#lead=";

/// Whether there may be a run in the address.
pub(super) fn has_run() -> bool {
    fragment().is_some()
}

fn fragment() -> Option<String> {
    let is_run = |hash: &String| hash.len() > 1 && !hash.starts_with(LEADS);
    web_sys::window()?.location().hash().ok().filter(is_run)
}

/// The run in the address, if there is one.
///
/// # Errors
/// A notice that says why the link can't be read.
pub fn linked() -> Option<Result<Saved, Notice>> {
    Some(link::from_fragment(&fragment()?).map_err(Notice::Link))
}

/// Opens a link that is put into the address while the page is there.
#[hook]
pub fn use_links(shared: &Shared) {
    let shared = shared.clone();
    use_effect_with((), move |()| {
        let listener = web_sys::window().map(|window| {
            EventListener::new(&window, "hashchange", move |_| match linked() {
                Some(Ok(saved)) => shared.act(RunAction::Open(saved.into())),
                Some(Err(notice)) => shared.act(UiAction::Tell(notice)),
                None => {}
            })
        });
        move || drop(listener)
    });
}
