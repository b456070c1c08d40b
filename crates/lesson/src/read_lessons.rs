//! A reader's progress through the course, and the next lesson to read.

use std::rc::Rc;

use super::catalog::Catalog;
use super::lesson::Lesson;

/// How many lessons are remembered: more than there are.
pub const MAX_READ: usize = 200;

/// The lessons that somebody has read to their end, the latest last. As text: `problem,terms`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ReadLessons {
    slugs: Vec<String>,
}

impl ReadLessons {
    /// Parses the stored text. Names of lessons that no longer exist do no harm.
    #[must_use]
    pub fn from_text(text: &str) -> Self {
        let names = text.split(',').filter(|name| !name.is_empty()).take(MAX_READ);
        names.fold(Self::default(), |done, name| done.with(name))
    }

    /// The names as a text that [`ReadLessons::from_text`] reads.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.slugs.join(",")
    }

    /// Whether this lesson was read to its end.
    #[must_use]
    pub fn contains(&self, slug: &str) -> bool {
        self.slugs.iter().any(|it| it == slug)
    }

    /// With this lesson as the latest; where there are too many the first one is forgotten.
    #[must_use]
    pub fn with(mut self, slug: &str) -> Self {
        self.slugs.retain(|it| it != slug);
        if self.slugs.len() >= MAX_READ {
            self.slugs.remove(0);
        }
        self.slugs.push(slug.to_owned());
        self
    }

    /// The next lesson to read: the first unread one after the latest read, or else the first
    /// unread one of all. `None` if all have been read.
    #[must_use]
    pub fn next<'a>(&self, catalog: &'a Catalog) -> Option<&'a Rc<Lesson>> {
        let lessons = catalog.lessons();
        let latest = self.slugs.iter().rev();
        let mut places = latest.filter_map(|slug| lessons.iter().position(|it| it.slug == *slug));
        let (before, behind) = lessons.split_at(places.next().unwrap_or(0));
        behind.iter().chain(before).find(|lesson| !self.contains(&lesson.slug))
    }
}
