//! Handles [`BookmarkAction`]. Every change to the bookmarks can be undone.

use std::rc::Rc;

use share::{MAX_BOOKMARKS, SceneView};

use super::base::Outcome;
use super::step::finish_animation;
use crate::action::{Action, BookmarkAction, Deferred};
use crate::history::{Bookmark, Bookmarks, Cursor, clean_name};
use crate::notice::Notice;
use crate::state::AppState;
use crate::undo::Change;
use crate::undo_label::UndoLabel;

impl From<BookmarkAction> for Action {
    fn from(action: BookmarkAction) -> Self {
        Self::Bookmark(Deferred { action, handler: handle })
    }
}

impl AppState {
    /// Returns the index of the bookmark that shows exactly what is on the screen.
    #[must_use]
    pub fn bookmark_on_screen(&self) -> Option<usize> {
        self.find_bookmark(self.ui.scene_view())
    }

    fn find_bookmark(&self, view: SceneView) -> Option<usize> {
        self.timeline.bookmarks().list().iter().position(|bookmark| {
            (bookmark.point(), bookmark.view) == (self.timeline.point(), view)
                && bookmark.branch() == self.timeline.branch_id()
        })
    }

    /// Returns a bookmark for the cluster on the screen.
    pub(super) fn new_bookmark(&self, name: Rc<str>, view: SceneView) -> Bookmark {
        let cursor = Cursor { branch: self.timeline.branch_id(), ..self.timeline.cursor() };
        Bookmark { name, cursor, view }
    }
}

fn handle(state: &mut AppState, action: BookmarkAction) -> Outcome {
    match action {
        BookmarkAction::Add(name) => {
            if !state.is_playing() {
                finish_animation(state);
            }
            return add(state, clean_name(&name), state.ui.scene_view());
        }
        BookmarkAction::Rename(index, name) => rename(state, index, clean_name(&name)),
        BookmarkAction::Remove(index) => rename(state, index, Rc::default()),
        BookmarkAction::MoveDown(index) => {
            let mut bookmarks = state.timeline.bookmarks().clone();
            if bookmarks.swap_with_next(index) {
                replace(state, bookmarks, UndoLabel::ReorderedBookmarks);
            }
        }
    }
    Ok(())
}

/// Bookmarks the cluster on the screen, or renames the bookmark that it already has.
pub(super) fn add(state: &mut AppState, name: Rc<str>, view: SceneView) -> Outcome {
    if let Some(index) = state.find_bookmark(view) {
        rename(state, index, name);
        return Ok(());
    }
    let mut bookmarks = state.timeline.bookmarks().clone();
    if bookmarks.list().len() >= MAX_BOOKMARKS {
        return Err(Notice::TooManyBookmarks);
    }
    if !name.is_empty() {
        adopt_earlier_scenes(state, &mut bookmarks);
        bookmarks.push(state.new_bookmark(name.clone(), view));
        replace(state, bookmarks, UndoLabel::Bookmarked(name));
    }
    Ok(())
}

/// Moves to the current branch the bookmarks of the branches that it merely continues, so that
/// playing them leads to the new bookmark.
fn adopt_earlier_scenes(state: &AppState, bookmarks: &mut Bookmarks) {
    let current = state.history().branch();
    let parent = current.fork().and_then(|fork| state.history().get(fork.branch));
    let Some(parent) = parent.filter(|parent| parent.shared_steps(current) == Some(parent.len()))
    else {
        return;
    };
    for bookmark in bookmarks.list_mut().iter_mut().filter(|other| other.branch() == parent.id()) {
        bookmark.cursor.branch = current.id();
    }
}

/// Renames a bookmark, or removes it if the name is empty.
fn rename(state: &mut AppState, index: usize, name: Rc<str>) {
    let mut bookmarks = state.timeline.bookmarks().clone();
    let Some(bookmark) = bookmarks.list_mut().get_mut(index).filter(|old| old.name != name) else {
        return;
    };
    let old_name = std::mem::replace(&mut bookmark.name, name.clone());
    if name.is_empty() {
        bookmarks.remove(&|nth, _| nth == index);
        return replace(state, bookmarks, UndoLabel::RemovedBookmark(old_name));
    }
    replace(state, bookmarks, UndoLabel::Bookmarked(name));
}

fn replace(state: &mut AppState, bookmarks: Bookmarks, label: UndoLabel) {
    let old = state.timeline.replace_bookmarks(bookmarks);
    state.undo.record(label, Change::Bookmarks(old));
}
