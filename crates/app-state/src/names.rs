//! Names of branches and places: each can be taken back.

use std::rc::Rc;

use cluster::history::{Bookmark, BranchId};
use raft::Micros;

use super::undo::{Change, UndoLabel};
use super::{AppState, BranchAction, Notice};

/// The longest name of a branch or a bookmark, in characters.
pub const MAX_NAME_CHARS: usize = 40;

impl AppState {
    pub(super) fn branch_action(&mut self, action: BranchAction) -> Result<(), Notice> {
        match action {
            BranchAction::LookAt(branch) => return self.look_at(branch),
            BranchAction::Rename(branch, name) => self.rename_branch(branch, &name),
            BranchAction::Delete(branch) => self.delete_branch(branch),
            BranchAction::Bookmark(name) => return self.bookmark(&name),
            BranchAction::RenameBookmark(place, name) => return self.rename_bookmark(place, &name),
            BranchAction::RemoveBookmark(place) => return self.rename_bookmark(place, ""),
        }
        Ok(())
    }

    /// Gives a branch a name; an empty one takes it away.
    fn rename_branch(&mut self, branch: BranchId, name: &str) {
        let name = named(name);
        let wanted = Some(name.clone()).filter(|name| !name.is_empty());
        if self.history.get(branch).is_none_or(|branch| branch.name() == wanted.as_deref()) {
            return;
        }
        if let Some(before) = Rc::make_mut(&mut self.history).rename(branch, wanted) {
            self.can_be_taken_back(UndoLabel::Named(name), Change::Rename(branch, before));
        }
    }

    /// Forgets a branch.
    fn delete_branch(&mut self, branch: BranchId) {
        if let Some(deleted) = Rc::make_mut(&mut self.history).delete(branch) {
            self.can_be_taken_back(UndoLabel::Deleted(deleted.clone()), Change::Delete(deleted));
        }
    }

    /// Gives the present place a name; an empty one takes it away.
    fn bookmark(&mut self, name: &str) -> Result<(), Notice> {
        self.bookmark_at(self.place, self.cluster.now(), name)
    }

    /// Gives a place that has a name another one; an empty one takes it away.
    fn rename_bookmark(&mut self, place: u64, name: &str) -> Result<(), Notice> {
        match self.bookmark_of(place).map(|known| known.at) {
            Some(at) => self.bookmark_at(place, at, name),
            None => Ok(()),
        }
    }

    fn bookmark_at(&mut self, place: u64, at: Micros, name: &str) -> Result<(), Notice> {
        let name = named(name);
        let known = self.bookmark_of(place).map(|known| known.name.clone()).unwrap_or_default();
        if name == known {
            return Ok(());
        }
        let bookmark = (!name.is_empty()).then(|| Bookmark { place, at, name: name.clone() });
        let branch = self.history.branch().id();
        let history = Rc::make_mut(&mut self.history);
        let before = history.bookmark(branch, place, bookmark).ok_or(Notice::TooManyBookmarks)?;
        let label =
            if name.is_empty() { UndoLabel::Unmarked(known) } else { UndoLabel::Bookmarked(name) };
        self.can_be_taken_back(label, Change::Bookmark(branch, place, before));
        Ok(())
    }

    fn bookmark_of(&self, place: u64) -> Option<&Bookmark> {
        self.history.branch().bookmarks().iter().find(|bookmark| bookmark.place == place)
    }
}

/// A name as it is kept.
fn named(name: &str) -> Rc<str> {
    name.trim().chars().take(MAX_NAME_CHARS).collect::<String>().into()
}
