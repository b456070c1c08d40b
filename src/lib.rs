//! The page: a table seen from above, and everything that acts on it.
//!
//! A [`app_state::AppState`] is all that the page knows; it changes by [`app_state::Action`]s only. [`scene`]
//! turns it into shapes, without a browser; the components draw them. Between two events only notes
//! and timers move: [`table::paint`] moves them, once a frame, without drawing anything anew. No rule
//! of Raft is in here: the page draws what [`cluster`] says happened.
//!
//! A folder is what a person sees: the [`table`], the [`tape`], the [`panels`] beside it, a
//! [`lesson`], a [`seat`], an [`exam`], the [`diagram`], the [`logs`], the [`presenter`]'s window, the
//! [`room`], the [`props`] of the paper game; [`shell`] is what lies round them, [`ui`] what all are made of.
//!
//! The first picture needs the table and what lies round it. All else is [`deferred`]: it
//! comes in a file of its own as soon as that is drawn.
//!
//! The page is not the only program: the presenter's window, the search in its worker, the reader
//! of lessons from files, and the view of a [`trace`] are entries of their own in `src/bin/`, which carry none of the page along.
//! `index.html` loads the presenter's window instead of the page; [`ui::entry`] tells of the others.

pub mod deferred;
pub mod diagram;
pub mod exam;
pub mod lesson;
pub mod logs;
pub mod panels;
pub mod presenter;
pub mod props;
pub mod room;
pub mod search;
pub mod seat;
pub mod shell;
pub mod table;
pub mod tape;
pub mod trace;
pub mod ui;

use std::rc::Rc;

use deferred::{Fetch, Source};
use shell::app::{App, AppProps};
use shell::start;
use ui::opening::{self, FileTrouble};

/// The file name of the deferred part, without its hash.
const DEFERRED_FILE: &str = "page_deferred.wasm";

/// Draws the page, which has from `fetch` what the first picture does without.
pub fn run(fetch: fn() -> Fetch) {
    wasm_bindgen_futures::spawn_local(async move {
        // Nothing is drawn before its texts are there, so that no other language flashes up.
        let Some(first) = shell::language::first_texts().await else {
            return;
        };
        let texts = Rc::new(first.texts);
        let mut deferred = Source::Elsewhere(fetch);
        let mut requested = None;
        if start::requests_run() {
            let Some(part) = deferred::fetch_with_texts(fetch, &texts).await else {
                return opening::fail(FileTrouble::Blocked, DEFERRED_FILE);
            };
            deferred = Source::Here(part);
            requested = (part.requested_run)();
        }
        let session = start::first_session(requested, first.missing);
        let embedded = ui::browser::is_embedded();
        let props = AppProps { session, embedded, texts, late: first.late, deferred };
        if let Some(root) = own_root() {
            yew::Renderer::<App>::with_root_and_props(root, props).render();
        }
    });
}

/// Where the page is drawn, in the place of what was there before the program came. Not the body itself: a trace is
/// drawn there by another program, and Yew would take clicks on that one's elements for clicks on its own.
fn own_root() -> Option<web_sys::Element> {
    let document = web_sys::window()?.document()?;
    let root = document.create_element("div").ok()?;
    document.body()?.replace_children_with_node_1(&root);
    Some(root)
}
