//! Moves through a timeline's bookmarks, and adds those of a saved talk.

use std::rc::Rc;

use cluster::history::BranchId;
use share::SavedBookmark;

use super::bookmarks::{Bookmark, Bookmarks};
use super::cursor::{Cursor, Point};
use super::timeline::Timeline;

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
