//! The lessons of the page's language: they come when somebody wants them.

use std::cell::Cell;
use std::rc::Rc;

use app_state::{Action, AppState, LessonAction, Notice, Panel, UiAction, page_in_address};
use lesson::{Catalog, Lesson, PackError, ReadLessons};
use text::Language;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::read_lessons::use_read_lessons;
use crate::shell::language;
use crate::ui::browser::{query_param, session_storage};
use crate::ui::shared::Shared;

/// The name given to a lesson loaded from a file.
pub const FROM_A_FILE: &str = "from-a-file";

/// Under which name a lesson from a file is kept, packed.
const PACKED: &str = "raft-workshop-packed-lesson";

/// All lessons, once they are there, and the way to open one.
#[derive(Clone, PartialEq, Default)]
pub struct Library {
    /// The lessons; `None` while they are on their way or can't be had.
    pub catalog: Option<Rc<Catalog>>,
    /// Opens the lesson with this name at this page.
    pub open: Callback<(String, usize)>,
    /// The lessons that have been read to their end.
    pub done: Rc<ReadLessons>,
}

/// A lesson that is to be opened as soon as it is there, and at which page: by its place in the lesson,
/// or as the address has it.
type LessonRequest = (String, Result<usize, String>);

/// The lessons in the language of the page: fetched when the list is opened, a lesson is asked for
/// or is to be taken up again, one is read while the language changes, or a room's presenter reads one to
/// this page.
#[hook]
pub fn use_library(shared: &Shared, session: &AppState, is_read_to: bool) -> Library {
    let requested = use_state_eq(|| None::<LessonRequest>);
    let to_take_up = session.lesson_to_take_up().cloned();
    {
        // Where there is no browser there is no address. What was read goes before it.
        let (requested, is_fresh) = (requested.setter(), to_take_up.is_none());
        use_effect_with((), move |()| requested.set(lesson_in_address().filter(|_| is_fresh)));
    }
    let is_reading = to_take_up.is_some() || session.reading().is_some();
    let is_listed = matches!(session.panel, Some(Panel::Lessons | Panel::Plan));
    let is_wanted = is_listed || requested.is_some() || is_reading || is_read_to;
    let catalog = use_catalog(shared, is_wanted);
    {
        let (shared, session) = (shared.clone(), session.clone());
        use_effect_with((catalog.clone(), to_take_up), move |(catalog, to_take_up)| {
            let Some(catalog) = catalog else {
                return;
            };
            let read = session.reading().map(|reading| reading.lesson());
            if let Some(lesson) = read.and_then(|lesson| catalog.get(&lesson.slug)) {
                shared.act(LessonAction::Translate(lesson.clone()));
            }
            if let Some(slug) = to_take_up {
                shared.act(LessonAction::Resume(find(slug, catalog)));
            }
        });
    }
    {
        let (shared, requested) = (shared.clone(), requested.clone());
        use_effect_with((catalog.clone(), (*requested).clone()), move |(catalog, request)| {
            if let (Some(catalog), Some((slug, page))) = (catalog, request) {
                match find(slug, catalog) {
                    Some(lesson) => open(&shared, lesson, page),
                    None => shared.act(UiAction::Tell(Notice::NoSuchLesson(slug.clone()))),
                }
                requested.set(None);
            }
        });
    }
    let requested = requested.setter();
    let open = use_callback((), move |(slug, page), ()| requested.set(Some((slug, Ok(page)))));
    Library { catalog, open, done: use_read_lessons(session) }
}

/// Opens a lesson at this page, or at its first one if it has no such page.
fn open(shared: &Shared, lesson: Rc<Lesson>, page: &Result<usize, String>) {
    let page = match page {
        Ok(page) => Ok(*page),
        Err(value) => page_in_address(value, lesson.pages.len()),
    };
    shared.act(LessonAction::Open(lesson, *page.as_ref().unwrap_or(&0)));
    if let Err(mistake) = page {
        shared.act(UiAction::Tell(Notice::Address(vec![mistake])));
    }
}

/// The lessons in the language of the page, fetched once they are wanted.
#[hook]
fn use_catalog(shared: &Shared, is_wanted: bool) -> Option<Rc<Catalog>> {
    let language = Language::of(&shared.texts);
    let catalog = use_state_eq(|| None::<(Language, Rc<Catalog>)>);
    let here = (*catalog).as_ref().filter(|(of, _)| *of == language).map(|(_, it)| it.clone());
    let (catalog, shared, is_here) = (catalog.setter(), shared.clone(), here.is_some());
    use_effect_with((language, is_wanted), move |&(language, is_wanted)| {
        let is_late = Rc::new(Cell::new(false));
        if is_wanted && !is_here {
            let is_late = is_late.clone();
            spawn_local(async move {
                let loaded = load(language, Catalog::unpack).await;
                match loaded {
                    // Somebody has chosen another language meanwhile.
                    _ if is_late.get() => {}
                    Ok(lessons) => catalog.set(Some((language, lessons))),
                    Err(()) => shared.act(UiAction::Tell(Notice::NoLessons)),
                }
            });
        }
        move || is_late.set(true)
    });
    here
}

/// The lesson with this name, of the catalog or from a file.
fn find(slug: &str, lessons: &Catalog) -> Option<Rc<Lesson>> {
    lessons.get(slug).cloned().or_else(|| from_a_file(slug))
}

/// The lessons of a language.
pub(crate) async fn load(
    language: Language,
    unpack: fn(&str) -> Result<Catalog, PackError>,
) -> Result<Rc<Catalog>, ()> {
    let packed =
        language::fetch(&format!("lessons/{}.txt", language.code())).await.map_err(|_| ())?;
    unpack(&packed).map(Rc::new).map_err(|_| ())
}

/// The lesson and page requested by the URL: `?lesson=terms&page=3`.
fn lesson_in_address() -> Option<LessonRequest> {
    Some((query_param("lesson")?, query_param("page").map_or(Ok(0), Err)))
}

/// Opens a lesson from a file, which is kept through a reload.
pub fn opened_from_a_file(lesson: Lesson) -> Action {
    if let Some(storage) = session_storage() {
        // If there is no room, the lesson doesn't come back after a reload; nothing else is lost.
        let _ = storage.set_item(PACKED, &lesson::pack([&lesson]));
    }
    Action::Lesson(LessonAction::Open(lesson.into(), 0))
}

fn from_a_file(slug: &str) -> Option<Rc<Lesson>> {
    let packed = packed_file().filter(|_| slug == FROM_A_FILE)?;
    lesson::unpack(&packed).ok()?.into_iter().next().map(Rc::new)
}

/// The lesson from a file, packed.
pub(crate) fn packed_file() -> Option<String> {
    session_storage()?.get_item(PACKED).ok()?
}
