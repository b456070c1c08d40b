//! The root component and the code that ties the features together: startup, layout, shortcuts and
//! deferred loading.

pub mod controls;
pub mod deferred;
pub mod header;
pub mod projector;
mod request;
pub mod root;
pub mod script_bar;
mod shortcuts;
mod slides;
mod start;

use std::rc::Rc;

use self::deferred::{Fetch, Scope, Source};
use self::root::{App, AppProps};
use crate::ui::field::watch_fields;
use crate::ui::loading_screen::{self, FetchError};
use crate::ui::{browser, keyboard, language};

/// The names of the files of the deferred code, any of which may have failed to load.
const DEFERRED_FILES: &str = "page*.wasm";

/// Starts the page. `fetch` loads the deferred code.
pub fn run(fetch: Fetch) {
    loading_screen::report_panics();
    keyboard::filter_key_events();
    watch_fields();
    wasm_bindgen_futures::spawn_local(async move {
        // Wait for the translations, so that the page never appears briefly in the wrong language.
        let Some(initial) = language::load_initial_texts().await else {
            return;
        };
        let texts = Rc::new(initial.texts);
        let mut code = None;
        if start::has_requested_run() || start::is_joining_room() {
            let scope =
                if start::is_joining_room() { Scope::Participant } else { Scope::Everything };
            code = deferred::fetch_with_texts(fetch, scope, &texts).await;
            if code.is_none() {
                return loading_screen::show_error(FetchError::Blocked, DEFERRED_FILES);
            }
        }
        let requested = code.and_then(|code| (code.requested_run)());
        let state = start::initial_state(requested, initial.failed_language);
        let embedded = browser::is_embedded();
        let props = AppProps {
            state,
            embedded,
            texts,
            pending_language: initial.pending_language,
            deferred: Source::Remote(fetch, code),
        };
        if let Some(root) = create_root() {
            yew::Renderer::<App>::with_root_and_props(root, props).render();
        }
    });
}

/// Replaces the loading screen with an element to render into. The app cannot use the body as its
/// root: the trace viewer is a second Yew app inside the body, and clicks in the viewer would reach
/// this app too. On the way to a room, the loading screen stays until the room
/// [takes over](loading_screen::hand_over).
fn create_root() -> Option<web_sys::Element> {
    let document = web_sys::window()?.document()?;
    let root = document.create_element("div").ok()?;
    if start::is_joining_room() {
        document.body()?.prepend_with_node_1(&root).ok()?;
    } else {
        document.body()?.replace_children_with_node_1(&root);
    }
    Some(root)
}
