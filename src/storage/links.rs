//! Opens a shared link: a simulation run that is encoded in the URL's fragment.

use app_state::{Action, AppState, Notice, UiAction};
use cluster::history::BranchId;
use gloo_events::EventListener;
use share::{Opened, Talk, link};
use yew::prelude::*;

use crate::ui::browser::set_fragment;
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
pub(crate) fn linked_run() -> Option<Result<Opened, Notice>> {
    Some(link::open(&fragment()?).map_err(Notice::Link))
}

/// The parts of the state that a link no longer describes once they change.
#[derive(Clone, PartialEq)]
struct Linked {
    branch: BranchId,
    commands: usize,
    lesson_page: Option<(String, usize)>,
    talk: Talk,
}

impl Linked {
    /// Returns `None` while the lesson of a link is loading.
    fn of(state: &AppState) -> Option<Self> {
        let branch = state.history().branch();
        let reading = state.lessons().open_reading();
        state.lessons().lesson_to_resume().is_none().then(|| Self {
            branch: branch.id(),
            commands: branch.commands().len(),
            lesson_page: reading.map(|it| (it.lesson().slug.clone(), it.page())),
            talk: state.talk().clone(),
        })
    }
}

/// Opens links that are pasted into the address bar while the page is running, and removes a link
/// from the address bar once the page shows something else. An embedded page keeps its link,
/// because it has no other state to reload.
#[hook]
pub fn use_links(shared: &Shared, state: &AppState, embedded: bool) {
    let linked = use_mut_ref(|| None::<Linked>);
    {
        let linked = linked.clone();
        use_effect_with(Linked::of(state), move |shown| {
            if let Some(shown) = shown.as_ref().filter(|_| !embedded && has_run())
                && linked.borrow_mut().get_or_insert_with(|| shown.clone()) != shown
            {
                set_fragment("");
            }
        });
    }
    let shared = shared.clone();
    use_effect_with((), move |()| {
        let open = move |_: &Event| match linked_run() {
            Some(Ok(opened)) => {
                linked.take();
                shared.dispatch(Action::open(opened));
            }
            Some(Err(notice)) => shared.dispatch(UiAction::Notify(notice)),
            None => {}
        };
        let listener = web_sys::window().map(|it| EventListener::new(&it, "hashchange", open));
        move || drop(listener)
    });
}
