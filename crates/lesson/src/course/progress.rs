//! A reader's progress through the course, and the next lesson to read.

use std::rc::Rc;

use super::catalog::Catalog;
use crate::lesson::Lesson;

/// The maximum number of finished lessons that are remembered. The course has fewer lessons than
/// this.
pub const MAX_COMPLETED: usize = 200;

/// The lessons that the reader has finished, in the order in which they were finished. They are
/// stored as a comma-separated list of slugs (lesson IDs), such as `problem,terms`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CompletedLessons {
    slugs: Vec<String>,
}

impl CompletedLessons {
    /// Parses the stored text. Slugs of lessons that no longer exist are harmless.
    #[must_use]
    pub fn from_text(text: &str) -> Self {
        let slugs = text.split(',').filter(|slug| !slug.is_empty()).take(MAX_COMPLETED);
        slugs.fold(Self::default(), |finished, slug| finished.with(slug))
    }

    /// Serializes the list for [`CompletedLessons::from_text`].
    #[must_use]
    pub fn to_text(&self) -> String {
        self.slugs.join(",")
    }

    /// Returns a copy with the catalog's redirects applied, so that removed lessons are swapped for
    /// their replacements.
    #[must_use]
    pub fn redirected(&self, catalog: &Catalog) -> Self {
        self.slugs
            .iter()
            .fold(Self::default(), |finished, slug| finished.with(catalog.current_slug(slug)))
    }

    /// Returns whether this lesson has been finished.
    #[must_use]
    pub fn contains(&self, slug: &str) -> bool {
        self.slugs.iter().any(|it| it == slug)
    }

    /// Records that the reader has just finished this lesson. If the list is full, its oldest entry
    /// is dropped.
    #[must_use]
    pub fn with(mut self, slug: &str) -> Self {
        self.slugs.retain(|it| it != slug);
        if self.slugs.len() >= MAX_COMPLETED {
            self.slugs.remove(0);
        }
        self.slugs.push(slug.to_owned());
        self
    }

    /// Adds the lessons of `other` that this list lacks.
    #[must_use]
    pub fn merged(self, other: &Self) -> Self {
        let add = |all: Self, slug: &String| if all.contains(slug) { all } else { all.with(slug) };
        other.slugs.iter().fold(self, add)
    }

    /// Returns the next unread lesson. The search starts from the lesson that was finished most
    /// recently, and wraps around at the end of the course. Returns `None` if every lesson has been
    /// read.
    #[must_use]
    pub fn next<'a>(&self, catalog: &'a Catalog) -> Option<&'a Rc<Lesson>> {
        let lessons = catalog.lessons();
        let latest = self.slugs.iter().rev();
        let mut positions =
            latest.filter_map(|slug| lessons.iter().position(|it| it.slug == *slug));
        let (before, after) = lessons.split_at(positions.next().unwrap_or(0));
        after.iter().chain(before).find(|lesson| !self.contains(&lesson.slug))
    }
}
