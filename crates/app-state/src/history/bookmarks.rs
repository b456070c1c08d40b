//! The bookmarks of a session, in the order of the talk, on whichever branch they lie.
//!
//! One bookmark is *current*: it is the last one that the user has gone to, or has passed on the way
//! from there. Improvising does not change it, so the talk continues with the one after it.

use std::rc::Rc;

use cluster::history::{BranchId, History};
use raft::Micros;
use share::{SavedBookmark, View};

use super::timeline::{Cursor, Timeline};

/// A point of a run: the number of steps before it, and its virtual time.
pub(crate) type Point = (u64, Micros);

/// A named point in the history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bookmark {
    /// The name given by the user.
    pub name: Rc<str>,
    pub(crate) cursor: Cursor,
    pub(crate) view: View,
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
    fn shared_steps(&self, history: &History) -> Option<u64> {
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
    list: Rc<Vec<Bookmark>>,
    /// The number of bookmarks up to and including the current one.
    reached: usize,
    /// The same number for the bookmark that the user last went to, or 0 if they have set one since.
    /// Going back in the run makes no earlier bookmark current.
    visited: usize,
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

impl Timeline {
    /// Returns the bookmarks.
    #[must_use]
    pub fn bookmarks(&self) -> &Bookmarks {
        &self.bookmarks
    }

    /// Returns the current bookmark, if the run on screen is the bookmark's or has forked from it later.
    #[must_use]
    pub fn shown_bookmark(&self) -> Option<&Bookmark> {
        let current = &self.bookmarks.list[self.bookmarks.current()?];
        (current.cursor.position <= current.shared_steps(&self.history)?).then_some(current)
    }

    pub(crate) fn point(&self) -> Point {
        (self.position, self.cluster.now())
    }

    /// Replaces the bookmarks and returns the old ones.
    pub(crate) fn replace_bookmarks(&mut self, bookmarks: Bookmarks) -> Bookmarks {
        let has_bookmarks = |id| bookmarks.list.iter().any(|bookmark| bookmark.branch() == id);
        Rc::make_mut(&mut self.history).set_bookmarked(&has_bookmarks);
        std::mem::replace(&mut self.bookmarks, bookmarks)
    }

    /// Records that the user has gone to a bookmark.
    pub(crate) fn visit_bookmark(&mut self, index: usize) {
        (self.bookmarks.reached, self.bookmarks.visited) = (index + 1, index + 1);
    }

    /// Returns the first bookmark on the way from `from` to `to`. One that lies at `from` does not count.
    pub(crate) fn bookmark_between(&self, from: Point, to: Point) -> Option<&Bookmark> {
        let between = self.bookmarks.list.iter().filter(|bookmark| {
            from < bookmark.point()
                && bookmark.point() <= to
                && bookmark.is_on_the_way(&self.history)
        });
        between.min_by_key(|bookmark| bookmark.point())
    }

    /// Updates the current bookmark after a move within the current branch that began at `from`.
    pub(crate) fn pass_bookmarks(&mut self, mut from: Point) {
        let (point, Self { bookmarks, history, .. }) = (self.point(), self);
        while let Some(next) = bookmarks.list.get(bookmarks.reached)
            && from < next.point()
            && next.point() <= point
            && next.is_on_the_way(history)
        {
            (from, bookmarks.reached) = (next.point(), bookmarks.reached + 1);
        }
        while bookmarks.reached > bookmarks.visited
            && let current = &bookmarks.list[bookmarks.reached - 1]
            && point < current.point()
            && current.point() <= from
            && current.is_on_the_way(history)
        {
            bookmarks.reached -= 1;
        }
    }

    /// Adds the saved bookmarks of these branches after the existing ones.
    ///
    /// They replace those with the same name and seed, so that a talk that is opened again, or edited
    /// and opened again, is listed once. If `starts_over`, a talk that was saved at its last bookmark
    /// continues with its first.
    pub(crate) fn add_saved_bookmarks(
        &mut self,
        branches: &[(BranchId, &[SavedBookmark])],
        starts_over: bool,
    ) {
        let mut added: Vec<(&SavedBookmark, Bookmark)> = Vec::new();
        for (id, saved) in branches {
            let Some(branch) = self.history.get(*id) else { continue };
            // Release 0.1 copied a branch's bookmarks into each of its forks.
            let is_copy = |saved: &SavedBookmark, known: &SavedBookmark| {
                saved == known && branch.fork().is_some_and(|fork| saved.position <= fork.position)
            };
            for saved in *saved {
                let SavedBookmark { position, at, view, order, .. } = *saved;
                let mode = saved.mode.unwrap_or_else(|| branch.mode_at(position));
                let cursor = Cursor { branch: *id, position, at, mode };
                if !added.iter().any(|(known, _)| is_copy(saved, known)) {
                    let slot = added.partition_point(|(known, _)| known.order <= order);
                    added
                        .insert(slot, (saved, Bookmark { name: saved.name.clone(), cursor, view }));
                }
            }
        }
        let current = added.iter().position(|(saved, _)| saved.is_current);
        let current = current.filter(|index| !starts_over || index + 1 < added.len());
        self.add_talk(added.into_iter().map(|(_, bookmark)| bookmark).collect(), current);
    }

    /// Adds bookmarks like [`Self::add_saved_bookmarks`]. `current` is an index into `talk`.
    pub(crate) fn add_talk(&mut self, talk: Vec<Bookmark>, current: Option<usize>) {
        if talk.is_empty() {
            return;
        }
        let seed = |bookmark: &Bookmark| {
            self.history.get(bookmark.branch()).map(|branch| branch.start().settings().seed)
        };
        let mut bookmarks = self.bookmarks.clone();
        bookmarks.remove(&|_, old| {
            talk.iter().any(|new| new.name == old.name && seed(new) == seed(old))
        });
        bookmarks.reached = bookmarks.list.len() + current.map_or(0, |index| index + 1);
        Rc::make_mut(&mut bookmarks.list).extend(talk);
        // Someone who has reached the last bookmark may be about to add another.
        bookmarks.visited = current.and(bookmarks.next()).unwrap_or(0);
        self.replace_bookmarks(bookmarks);
    }
}
