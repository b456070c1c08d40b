//! A reader's progress through the course, and the next lesson to read.

use std::rc::Rc;

use super::catalog::Catalog;
use crate::lesson::Lesson;

/// The maximum number of finished lessons that are remembered. The course has fewer lessons than
/// this.
pub const MAX_READ: usize = 200;

/// The lessons that the reader has finished, oldest first. The text form is `problem,terms`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ReadLessons {
    slugs: Vec<String>,
}

impl ReadLessons {
    /// Parses the stored text. Slugs of lessons that no longer exist are harmless.
    #[must_use]
    pub fn from_text(text: &str) -> Self {
        let names = text.split(',').filter(|name| !name.is_empty()).take(MAX_READ);
        names.fold(Self::default(), |finished, name| finished.with(name))
    }

    /// Serializes the list for [`ReadLessons::from_text`].
    #[must_use]
    pub fn to_text(&self) -> String {
        self.slugs.join(",")
    }

    /// Returns a copy in which each lesson that has been removed from the course is replaced by the
    /// lesson that it redirects to.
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

    /// Records this lesson as the most recently finished, dropping the oldest if the list is full.
    #[must_use]
    pub fn with(mut self, slug: &str) -> Self {
        self.slugs.retain(|it| it != slug);
        if self.slugs.len() >= MAX_READ {
            self.slugs.remove(0);
        }
        self.slugs.push(slug.to_owned());
        self
    }

    /// Returns the first unread lesson after the most recently finished one, wrapping around at the
    /// end. Returns `None` if all have been read.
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
