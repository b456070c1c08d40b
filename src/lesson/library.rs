//! Loads the lessons on demand, in the current UI language.

use std::cell::Cell;
use std::rc::Rc;

use app_state::{
    AppState, LessonAction, Notice, Panel, ProgressAction, UiAction, parse_page_parameter,
};
use gloo_timers::callback::Timeout;
pub use lesson::FROM_A_FILE;
use lesson::{Catalog, CompletedLessons, Lesson, MAX_PAGES};
use script::Sentence;
use share::{BuiltIn, Scene, SceneContent};
use text::{Locale, key};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::custom;
use crate::ui::browser::query_param;
use crate::ui::language;
use crate::ui::shared::Shared;

/// The pause before a tab in a room retries a failed download, in milliseconds.
pub(crate) const RETRY_MS: u32 = 2_000;

/// The context that gives access to the lessons.
#[derive(Clone, PartialEq, Default)]
pub struct Library {
    /// The lessons, or `None` until they have loaded.
    pub catalog: Option<Rc<Catalog>>,
    /// The callback that opens a lesson, given its ID and a zero-based page index.
    pub open: Callback<(String, usize)>,
    /// The lessons that the user has completed.
    pub done: Rc<CompletedLessons>,
}

/// The ID of a lesson and the page to open once the lessons have loaded. The page is either `Ok`
/// with an index or `Err` with a URL parameter that has not been parsed yet.
type LessonRequest = (String, Result<usize, String>);

/// Returns the [`Library`]. The lessons are not fetched until the user needs them, that is, until
/// the user opens the lesson list or the plan overview, or opens or resumes a lesson. They are also
/// fetched when the tab's room or talk needs them.
#[hook]
pub fn use_library(shared: &Shared, state: &AppState, room_needs_them: bool) -> Library {
    let requested = use_state_eq(|| None::<LessonRequest>);
    let to_resume = state.lessons().lesson_to_resume().cloned();
    {
        // Read the URL in an effect, because effects run only in a browser. Saved progress takes
        // precedence over the URL.
        let (requested, is_fresh) = (requested.setter(), to_resume.is_none());
        use_effect_with((), move |()| requested.set(lesson_in_url().filter(|_| is_fresh)));
    }
    let is_reading = to_resume.is_some() || state.lessons().reading().is_some();
    let is_list_open =
        matches!(state.ui().panel(), Some(Panel::Lessons | Panel::Plan | Panel::Talk));
    let is_lesson =
        |scene: &Scene| matches!(scene.content, SceneContent::BuiltIn(BuiltIn::Lesson(_)));
    let is_in_talk = state.talk().scenes.iter().any(is_lesson);
    let is_wanted =
        is_list_open || requested.is_some() || is_reading || is_in_talk || room_needs_them;
    let catalog = use_catalog(shared, is_wanted, room_needs_them);
    let source = state.lessons().source_to_resume().cloned();
    let to_resume = to_resume.filter(|_| source.is_none());
    custom::use_resume(shared, source);
    custom::use_remembered(state.lessons().reading());
    {
        let (shared, state) = (shared.clone(), state.clone());
        use_effect_with((catalog.clone(), to_resume), move |(catalog, to_resume)| {
            let Some(catalog) = catalog else {
                return;
            };
            let open_lesson = state.lessons().reading().map(|reading| reading.lesson());
            if let Some(lesson) = open_lesson.and_then(|lesson| catalog.get(&lesson.slug)) {
                shared.dispatch(LessonAction::Translate(lesson.clone()));
            }
            if let Some(slug) = to_resume {
                shared.dispatch(match catalog.replacement(slug) {
                    Some((lesson, page)) => ProgressAction::ResumeAt(lesson.clone(), page),
                    None => ProgressAction::Resume(find(slug, catalog)),
                });
            }
        });
    }
    {
        let (shared, requested) = (shared.clone(), requested.clone());
        use_effect_with((catalog.clone(), (*requested).clone()), move |(catalog, request)| {
            if let (Some(catalog), Some((slug, page))) = (catalog, request) {
                match (find(slug, catalog), catalog.replacement(slug)) {
                    (Some(lesson), _) => open(&shared, lesson, page),
                    (None, Some((lesson, page))) => open(&shared, lesson.clone(), &Ok(page)),
                    (None, None) => open_custom(&shared, slug, page),
                }
                requested.set(None);
            }
        });
    }
    let requested = requested.setter();
    let open = use_callback((), move |(slug, page), ()| requested.set(Some((slug, Ok(page)))));
    let done =
        use_memo((state.lessons().records().clone(), catalog.clone()), |(records, catalog)| {
            let completed = records.completed();
            catalog.as_ref().map(|catalog| completed.redirected(catalog)).unwrap_or(completed)
        });
    Library { catalog, open, done }
}

/// Opens the custom lesson that an address names, or reports that there is no such lesson. The address does not
/// contain the lesson, so it works only in a browser that has opened it.
fn open_custom(shared: &Shared, id: &str, page: &Result<usize, String>) {
    let notice = match custom::source_at(id) {
        Some(source) => {
            let page = page
                .clone()
                .unwrap_or_else(|typed| parse_page_parameter(&typed, MAX_PAGES).unwrap_or(0));
            return custom::open(shared, source, page);
        }
        None if id.starts_with(FROM_A_FILE) => {
            let warning = Sentence::of(key!("lesson-custom-missing"));
            Notice::Replay { warning, skipped_branches: 0 }
        }
        None => Notice::NoSuchLesson(id.to_owned()),
    };
    shared.dispatch(UiAction::Notify(notice));
}

/// Opens a lesson at the given page. If the page came from the URL and is invalid, we open the
/// first page instead and notify the user.
fn open(shared: &Shared, lesson: Rc<Lesson>, page: &Result<usize, String>) {
    let page = match page {
        Ok(page) => Ok(*page),
        Err(value) => parse_page_parameter(value, lesson.pages.len()),
    };
    shared.dispatch(LessonAction::Open(lesson, *page.as_ref().unwrap_or(&0)));
    if let Err(error) = page {
        shared.dispatch(UiAction::Notify(Notice::UrlParameters(vec![error])));
    }
}

/// Fetches the lessons in the current UI language once `is_wanted` is true. While `retries` is
/// true, a failed download is repeated.
#[hook]
fn use_catalog(shared: &Shared, is_wanted: bool, retries: bool) -> Option<Rc<Catalog>> {
    let language = Locale::of(&shared.texts);
    let catalog = use_state_eq(|| None::<(Locale, Rc<Catalog>)>);
    let current = (*catalog)
        .as_ref()
        .filter(|(loaded_language, _)| *loaded_language == language)
        .map(|(_, it)| it.clone());
    let (catalog, shared, is_loaded) = (catalog.setter(), shared.clone(), current.is_some());
    let (attempt, failed_attempt) = (use_state(|| 0_u32), use_state_eq(|| None));
    let (set_attempt, set_failed) = (attempt.setter(), failed_attempt.setter());
    use_effect_with(failed_attempt.filter(|_| retries), move |failed: &Option<u32>| {
        let timer = failed.map(|nth| Timeout::new(RETRY_MS, move || set_attempt.set(nth + 1)));
        move || drop(timer)
    });
    use_effect_with((language, is_wanted, *attempt), move |&(language, is_wanted, attempt)| {
        let is_stale = Rc::new(Cell::new(false));
        if is_wanted && !is_loaded {
            let is_stale = is_stale.clone();
            spawn_local(async move {
                let loaded = load(language).await;
                match loaded {
                    // The user has switched to another language in the meantime.
                    _ if is_stale.get() => {}
                    Ok(lessons) => catalog.set(Some((language, lessons))),
                    Err(()) => {
                        set_failed.set(Some(attempt));
                        shared.dispatch(UiAction::Notify(Notice::NoLessons));
                    }
                }
            });
        }
        move || is_stale.set(true)
    });
    current
}

/// Returns the lesson with this ID, which is either a built-in lesson or the tab's latest custom
/// lesson.
fn find(slug: &str, lessons: &Catalog) -> Option<Rc<Lesson>> {
    lessons.get(slug).cloned().or_else(|| (slug == FROM_A_FILE).then(custom::latest)?)
}

/// Fetches and unpacks the lessons in the given language.
pub(crate) async fn load(language: Locale) -> Result<Rc<Catalog>, ()> {
    let packed =
        language::fetch(&format!("lessons/{}.txt", language.code())).await.map_err(|_| ())?;
    Catalog::unpack(&packed).map(Rc::new).map_err(|_| ())
}

/// Returns the lesson and page that the URL asks for, as in `?lesson=terms&page=3`.
fn lesson_in_url() -> Option<LessonRequest> {
    Some((query_param("lesson")?, query_param("page").map_or(Ok(0), Err)))
}
