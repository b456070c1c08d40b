//! Keeps the URL in sync with the current lesson and page number, so that the browser's Back and
//! Forward buttons move between the pages of a lesson.

use std::cell::RefCell;
use std::rc::Rc;

use app_state::{AppState, Panel, ProgressAction, UiAction};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsValue;
use web_sys::{Url, UrlSearchParams};
use yew::prelude::*;

use super::{Library, custom, planning};
use crate::ui::browser::query_param;
use crate::ui::shared::Shared;

/// How long the user must stay on a lesson page before the URL is updated, in milliseconds. Without
/// the delay, flipping through a lesson would flood the browser history and could hit the browser's
/// rate limit on new entries.
const DEBOUNCE_MS: u32 = 400;

/// The names of the query parameters that hold the lesson ID and the one-based page number.
const PARAMS: [&str; 2] = ["lesson", "page"];

/// A lesson's [ID in an address](custom::address_id) and a zero-based page index.
type LessonPage = (String, usize);

/// The state that keeps the URL in sync with the lesson.
#[derive(Default)]
struct UrlSync {
    /// The page that the URL shows, or will show after the delay.
    page: Option<LessonPage>,
    /// The timer that updates the URL.
    timer: Option<Timeout>,
    /// The query string as of the last render. After Back or Forward, we restore all of its
    /// parameters except the lesson and the page.
    query: String,
    latest: Option<NavigationContext>,
}

/// The context needed to handle the browser's Back and Forward buttons.
#[derive(Clone)]
struct NavigationContext {
    shared: Shared,
    open: Callback<(String, usize)>,
    /// The ID of the current lesson, even if that lesson is closed.
    lesson: Option<String>,
    has_open_plan: bool,
}

/// Synchronizes the URL with the lesson. This does nothing in an embedded page, because the browser
/// history belongs to the parent page.
#[hook]
pub(crate) fn use_lesson_url(shared: &Shared, state: &AppState, library: &Library, embedded: bool) {
    let sync = use_memo((), |()| RefCell::new(UrlSync::default()));
    let lesson = state.lessons().reading().map(|reading| reading.lesson().clone());
    let id = use_memo(lesson, |lesson| lesson.as_deref().map_or_default(custom::address_id));
    {
        let sync = sync.clone();
        let latest = NavigationContext {
            shared: shared.clone(),
            open: library.open.clone(),
            lesson: state.lessons().reading().map(|_| String::clone(&id)),
            has_open_plan: state.ui().panel() == Some(Panel::Plan),
        };
        use_effect(move || {
            let mut sync = sync.borrow_mut();
            sync.latest = Some(latest);
            sync.query = query();
        });
    }
    // After a reload, leave the URL alone until the saved lesson has been resumed.
    let is_settled = !embedded && state.lessons().lesson_to_resume().is_none();
    let page = state.lessons().open_reading().map(|reading| (String::clone(&id), reading.page()));
    {
        let sync = sync.clone();
        use_effect_with((page, is_settled), move |(page, is_settled)| {
            if *is_settled {
                sync.borrow_mut().schedule_update(page.clone());
            }
        });
    }
    use_effect_with(embedded, move |&embedded| {
        let window = web_sys::window().filter(|_| !embedded);
        let listener = window
            .map(|window| EventListener::new(&window, "popstate", move |_| on_popstate(&sync)));
        move || drop(listener)
    });
}

impl UrlSync {
    /// Schedules a URL update, after which the URL points to `page`. If `page` is `None`, the
    /// lesson is removed from the URL.
    fn schedule_update(&mut self, page: Option<LessonPage>) {
        if self.page == page {
            return;
        }
        // If the lesson was opened through the URL, replace the current history entry instead of
        // pushing a new one.
        let was_requested = self.page.is_none() && page_in_url().is_some();
        self.page.clone_from(&page);
        self.timer = Some(Timeout::new(DEBOUNCE_MS, move || {
            if page_in_url() != page {
                // If the URL cannot be changed, Back simply leaves the site.
                let _ = write_url(&query(), page.as_ref(), was_requested);
            }
        }));
    }
}

/// Handles `popstate` by showing the lesson page that the new URL points to.
fn on_popstate(sync: &Rc<RefCell<UrlSync>>) {
    let mut state = sync.borrow_mut();
    let page = page_in_url();
    // Back and Forward must change only the lesson page, so restore the other query parameters.
    let _ = write_url(&state.query, page.as_ref(), true);
    state.timer = None;
    if std::mem::replace(&mut state.page, page.clone()) == page {
        return;
    }
    let Some(NavigationContext { shared, open, lesson, has_open_plan }) = state.latest.clone()
    else {
        return;
    };
    // Release the borrow first. Dispatching an action re-renders the page, which borrows `sync`
    // again.
    drop(state);
    match page {
        Some((slug, page)) if lesson.as_ref() == Some(&slug) => {
            shared.dispatch(ProgressAction::Visit(Some(page)));
        }
        Some(requested) => {
            shared.dispatch(UiAction::Close);
            open.emit(requested);
        }
        None => {
            shared.dispatch(ProgressAction::Visit(None));
            if planning::is_in_url() && !has_open_plan {
                shared.dispatch(UiAction::TogglePanel(Panel::Plan));
            }
        }
    }
}

/// Returns the lesson page that the URL points to.
fn page_in_url() -> Option<LessonPage> {
    let [lesson, page] = PARAMS.map(query_param);
    let page = page.and_then(|page| page.parse::<usize>().ok()).unwrap_or(1);
    Some((lesson?, page.saturating_sub(1)))
}

fn query() -> String {
    web_sys::window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

/// Sets the URL's query string to `query`, with the lesson parameters taken from `page`. Overwrites
/// the current history entry if `replaces` is true, and pushes a new entry otherwise.
fn write_url(query: &str, page: Option<&LessonPage>, replaces: bool) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let params = UrlSearchParams::new_with_str(query)?;
    PARAMS.iter().for_each(|name| params.delete(name));
    if let Some((slug, page)) = page {
        params.set(PARAMS[0], slug);
        params.set(PARAMS[1], &(page + 1).to_string());
    }
    let address = Url::new(&window.location().href()?)?;
    // Commas need no escaping and are easier to read.
    address.set_search(&String::from(params.to_string()).replace("%2C", ","));
    let (history, href) = (window.history()?, address.href());
    if href == window.location().href()? {
        return Ok(());
    }
    if replaces {
        history.replace_state_with_url(&history.state()?, "", Some(&href))
    } else {
        history.push_state_with_url(&JsValue::NULL, "", Some(&href))
    }
}
