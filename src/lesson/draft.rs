//! The lesson file that an author is editing. It is remembered so that the lesson reopens at the
//! same page, and so that the lesson panel can list its likely mistakes.

use std::cell::RefCell;
use std::rc::Rc;

use app_state::Reading;
use lesson::{FROM_A_FILE, Lesson};

use super::custom;

/// A lesson file that was opened in this tab.
struct Draft {
    file_name: String,
    lesson: Rc<Lesson>,
}

// These are not part of the app state, because all code that handles the app state is in the
// initial download.
thread_local! {
    static DRAFT: RefCell<Option<Draft>> = const { RefCell::new(None) };
    /// The custom lesson that was shown last, and the index of its current page.
    static SHOWN: RefCell<Option<(Rc<Lesson>, usize)>> = const { RefCell::new(None) };
}

/// Records the current page if `reading` is a custom lesson.
pub(super) fn record_page(reading: &Reading) {
    if reading.lesson().slug == FROM_A_FILE {
        SHOWN.set(Some((reading.lesson().clone(), reading.page())));
    }
}

/// Records that `lesson` was read from a file, and returns the page at which to open it. A lesson
/// with the same title or file name as the previous one is an edit, and keeps its page.
pub(crate) fn record_file(file_name: String, lesson: &Rc<Lesson>) -> usize {
    let draft = Draft { file_name: file_name.clone(), lesson: lesson.clone() };
    let is_same_file = DRAFT.replace(Some(draft)).is_some_and(|it| it.file_name == file_name);
    let edited = SHOWN.take().filter(|(shown, _)| is_same_file || shown.title == lesson.title);
    edited.map_or(0, |(_, page)| page.min(lesson.pages.len() - 1))
}

/// Returns the text of the file that `lesson` was read from, if that happened in this tab.
pub(super) fn source_of(lesson: &Rc<Lesson>) -> Option<Rc<str>> {
    let is_draft = |draft: &Draft| Rc::ptr_eq(&draft.lesson, lesson);
    custom::source_of(lesson).filter(|_| DRAFT.with_borrow(|it| it.as_ref().is_some_and(is_draft)))
}
