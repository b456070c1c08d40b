//! The address follows the lesson and its page, and the browser's Back and Forward lead through them.

use std::cell::RefCell;
use std::rc::Rc;

use app_state::{AppState, LessonAction, Panel, Reading, UiAction};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsValue;
use web_sys::{Url, UrlSearchParams};
use yew::prelude::*;

use super::Library;
use crate::ui::browser::query_param;
use crate::ui::shared::Shared;

/// How long a page has to be read until the address follows, in milliseconds: who hurries through a lesson
/// leaves no trail of all its pages, and no browser takes hundreds of them in a few seconds.
const REST_MS: u32 = 400;

/// The query parameters for the lesson and for its page, counted from 1.
const WORDS: [&str; 2] = ["lesson", "page"];

/// A lesson, by its name, and its page, counted from 0.
type ReadPage = (String, usize);

/// The state that keeps the URL in step with the lesson.
#[derive(Default)]
struct Visits {
    /// The page to which the address belongs, or will as soon as it has been read a while.
    read: Option<ReadPage>,
    /// Puts that into the address.
    due: Option<Timeout>,
    /// The rest of the query string: it stays as last chosen, wherever Back leads.
    query: String,
    latest: Option<VisitContext>,
}

/// The context needed to follow the browser's Back and Forward.
#[derive(Clone)]
struct VisitContext {
    shared: Shared,
    open: Callback<(String, usize)>,
    /// The lesson that is read or laid aside.
    lesson: Option<String>,
    has_open_plan: bool,
}

/// Keeps the address to what is read; not that of a part of another page, whose Back is not ours.
#[hook]
pub(crate) fn use_visits(shared: &Shared, session: &AppState, library: &Library, embedded: bool) {
    let visits = use_memo((), |()| RefCell::new(Visits::default()));
    {
        let visits = visits.clone();
        let latest = VisitContext {
            shared: shared.clone(),
            open: library.open.clone(),
            lesson: session.reading().map(|reading| reading.lesson().slug.clone()),
            has_open_plan: session.panel == Some(Panel::Plan),
        };
        use_effect(move || {
            let mut visits = visits.borrow_mut();
            visits.latest = Some(latest);
            visits.query = query();
        });
    }
    // What was read before a reload is still there to come.
    let is_settled = !embedded && session.lesson_to_take_up().is_none();
    let read = session.open_reading().map(place);
    {
        let visits = visits.clone();
        use_effect_with((read, is_settled), move |(read, is_settled)| {
            if *is_settled {
                visits.borrow_mut().follow(read.clone());
            }
        });
    }
    use_effect_with(embedded, move |&embedded| {
        let window = web_sys::window().filter(|_| !embedded);
        let listener =
            window.map(|window| EventListener::new(&window, "popstate", move |_| arrive(&visits)));
        move || drop(listener)
    });
}

fn place(reading: &Reading) -> ReadPage {
    (reading.lesson().slug.clone(), reading.page())
}

impl Visits {
    /// This is read now, or nothing is: soon the address says so.
    fn follow(&mut self, read: Option<ReadPage>) {
        if self.read == read {
            return;
        }
        // An address that asked for a lesson gets the page at which that was opened.
        let is_asked_for = self.read.is_none() && read_in_address().is_some();
        self.read.clone_from(&read);
        self.due = Some(Timeout::new(REST_MS, move || {
            if read_in_address() != read {
                // Where the address can't be changed, Back leads to the page before ours.
                let _ = put_in_address(&query(), read.as_ref(), is_asked_for);
            }
        }));
    }
}

/// The browser has gone to another address of this page: what is read there comes back.
fn arrive(visits: &Rc<RefCell<Visits>>) {
    let mut it = visits.borrow_mut();
    let read = read_in_address();
    // What else was chosen since stays.
    let _ = put_in_address(&it.query, read.as_ref(), true);
    it.due = None;
    if std::mem::replace(&mut it.read, read.clone()) == read {
        return;
    }
    let Some(VisitContext { shared, open, lesson, has_open_plan }) = it.latest.clone() else {
        return;
    };
    // What is done draws the page, which looks in here.
    drop(it);
    match read {
        Some((slug, page)) if lesson.as_ref() == Some(&slug) => {
            shared.act(LessonAction::Visit(Some(page)));
        }
        Some(asked_for) => {
            shared.act(UiAction::Close);
            open.emit(asked_for);
        }
        None => {
            shared.act(LessonAction::Visit(None));
            if query_param("plan").is_some() && !has_open_plan {
                shared.act(UiAction::TogglePanel(Panel::Plan));
            }
        }
    }
}

/// The page that the address asks for.
fn read_in_address() -> Option<ReadPage> {
    let [lesson, page] = WORDS.map(query_param);
    let page = page.and_then(|page| page.parse::<usize>().ok()).unwrap_or(1);
    Some((lesson?, page.saturating_sub(1)))
}

fn query() -> String {
    web_sys::window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

/// Has the address ask for this page, and for what else stands in `query`: in the place of what it asks for now, or
/// as one more to which Back leads.
fn put_in_address(query: &str, read: Option<&ReadPage>, replaces: bool) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let words = UrlSearchParams::new_with_str(query)?;
    WORDS.iter().for_each(|word| words.delete(word));
    if let Some((slug, page)) = read {
        words.set(WORDS[0], slug);
        words.set(WORDS[1], &(page + 1).to_string());
    }
    let address = Url::new(&window.location().href()?)?;
    // A comma needs no other spelling, and is easier to read.
    address.set_search(&String::from(words.to_string()).replace("%2C", ","));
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
