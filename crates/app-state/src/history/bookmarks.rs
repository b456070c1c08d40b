//! The bookmarks of a session, in the order of the talk, on whichever branch they lie.
//!
//! One bookmark is *current*: it is the last one that the user has gone to, or has passed on the way
//! from there. Improvising does not change it, so the talk continues with the one after it.

use std::rc::Rc;

use cluster::history::{BranchId, History};
use share::{SavedBookmark, SceneView};

use super::cursor::{Cursor, Point};

/// A named point in the history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bookmark {
    /// The name given by the user.
    pub name: Rc<str>,
    pub(crate) cursor: Cursor,
    pub(crate) view: SceneView,
}

impl Bookmark {
    /// Returns the branch that the bookmark returns to.
    #[must_use]
    pub fn branch(&self) -> BranchId {
        self.cursor.branch
    }

    /// Returns the number of steps before the bookmark, and its virtual time.
    #[must_use]
    pub fn point(&self) -> Point {
        (self.cursor.position, self.cursor.at)
    }

    /// Returns the number of steps that the bookmark's branch has in common with the current one.
    pub(super) fn shared_steps(&self, history: &History) -> Option<u64> {
        history.get(self.branch())?.shared_steps(history.branch())
    }

    /// Returns whether a replay of the current branch passes through the bookmark.
    #[must_use]
    pub fn is_on_the_way(&self, history: &History) -> bool {
        self.branch() == history.branch().id()
            || self.shared_steps(history).is_some_and(|shared| self.cursor.position < shared)
    }
}

/// The list of bookmarks, and the progress through it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Bookmarks {
    pub(super) list: Rc<Vec<Bookmark>>,
    /// The number of bookmarks up to and including the current one.
    pub(super) reached: usize,
    /// The same number for the bookmark that the user last went to, or 0 if they have set one since.
    /// Going back in the run makes no earlier bookmark current.
    pub(super) visited: usize,
}

impl Bookmarks {
    /// Returns the bookmarks in the order of the talk.
    #[must_use]
    pub fn list(&self) -> &Rc<Vec<Bookmark>> {
        &self.list
    }

    /// Returns the index of the current bookmark.
    #[must_use]
    pub fn current(&self) -> Option<usize> {
        self.reached.checked_sub(1)
    }

    /// Returns the index of the bookmark after the current one.
    #[must_use]
    pub fn next(&self) -> Option<usize> {
        (self.reached < self.list.len()).then_some(self.reached)
    }

    /// Returns whether the user is giving the talk, rather than preparing it.
    pub(super) fn is_being_given(&self) -> bool {
        self.visited > 0
    }

    /// Appends a bookmark, which becomes the current one.
    pub(crate) fn push(&mut self, bookmark: Bookmark) {
        Rc::make_mut(&mut self.list).push(bookmark);
        (self.reached, self.visited) = (self.list.len(), 0);
    }

    pub(crate) fn list_mut(&mut self) -> &mut [Bookmark] {
        Rc::make_mut(&mut self.list).as_mut_slice()
    }

    /// Removes the bookmarks that `is_removed` selects by their index and content.
    pub(crate) fn remove(&mut self, is_removed: &dyn Fn(usize, &Bookmark) -> bool) {
        for index in (0..self.list.len()).rev() {
            if is_removed(index, &self.list[index]) {
                Rc::make_mut(&mut self.list).remove(index);
                self.reached -= usize::from(index < self.reached);
                self.visited -= usize::from(index < self.visited);
            }
        }
    }

    /// Swaps a bookmark with the one after it. Returns `false` if there is none.
    pub(crate) fn swap_with_next(&mut self, index: usize) -> bool {
        if index.saturating_add(1) >= self.list.len() {
            return false;
        }
        Rc::make_mut(&mut self.list).swap(index, index + 1);
        match self.current() {
            Some(current) if current == index => self.reached += 1,
            Some(current) if current == index + 1 => self.reached -= 1,
            _ => {}
        }
        self.visited = self.visited.min(self.reached);
        true
    }

    /// Returns the saved form of the bookmarks on one branch, sorted by position.
    pub(crate) fn saved(&self, branch: BranchId) -> Vec<SavedBookmark> {
        let mut saved: Vec<SavedBookmark> = Vec::new();
        for (index, bookmark) in self.list.iter().enumerate() {
            let Bookmark { name, cursor: Cursor { position, at, mode, .. }, view } =
                bookmark.clone();
            let (mode, order, is_current) = (Some(mode), index as u32, self.reached == index + 1);
            if bookmark.branch() == branch {
                let slot = saved.partition_point(|other| other.position <= position);
                saved.insert(
                    slot,
                    SavedBookmark { name, position, at, mode, view, order, is_current },
                );
            }
        }
        saved
    }
}
