//! Lesson plans. A plan lists the lessons of a workshop in teaching order. Each lesson is
//! identified by its slug, such as `split-vote`.

use std::rc::Rc;

use super::catalog::Catalog;
use crate::lesson::Lesson;

/// The maximum number of lessons in a plan.
pub const MAX_PLAN: usize = 60;

/// The slugs of a workshop's lessons in teaching order, without duplicates. As text, a plan is a
/// comma-separated list such as `terms,game-1,game-2`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Plan {
    slugs: Vec<String>,
}

/// The slugs that were dropped while parsing a plan.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct DroppedSlugs {
    /// The slugs that match no lesson.
    pub unknown: Vec<String>,
    /// The number of slugs beyond the first [`MAX_PLAN`].
    pub too_many: usize,
}

impl Plan {
    /// Parses a plan, and also returns the slugs that had to be dropped. If a lesson has been
    /// removed and the catalog has a redirect for it, the plan gets the replacement lesson instead.
    #[must_use]
    pub fn read(text: &str, catalog: &Catalog) -> (Self, DroppedSlugs) {
        let mut slugs = Vec::new();
        let mut omitted = DroppedSlugs::default();
        for slug in text.split(',').map(str::trim).filter(|slug| !slug.is_empty()) {
            let slug = catalog.current_slug(slug);
            if slugs.len() == MAX_PLAN {
                omitted.too_many += 1;
            } else if !slugs.contains(&slug) {
                slugs.push(slug);
            }
        }
        let (known, unknown): (Vec<_>, Vec<_>) =
            slugs.into_iter().map(str::to_owned).partition(|slug| catalog.get(slug).is_some());
        omitted.unknown = unknown;
        (Self { slugs: known }, omitted)
    }

    /// Serializes the plan for [`Plan::read`].
    #[must_use]
    pub fn to_text(&self) -> String {
        self.slugs.join(",")
    }

    /// Returns whether the plan has no lessons.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.slugs.is_empty()
    }

    /// Returns whether the plan has reached [`MAX_PLAN`] lessons.
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.slugs.len() >= MAX_PLAN
    }

    /// Returns whether the plan includes this lesson.
    #[must_use]
    pub fn contains(&self, slug: &str) -> bool {
        self.index(slug).is_some()
    }

    fn index(&self, slug: &str) -> Option<usize> {
        self.slugs.iter().position(|it| it == slug)
    }

    /// Removes this lesson if the plan includes it, and otherwise appends it if there is room.
    #[must_use]
    pub fn toggled(mut self, slug: &str) -> Self {
        match self.index(slug) {
            Some(index) => {
                self.slugs.remove(index);
            }
            None if self.is_full() => {}
            None => self.slugs.push(slug.to_owned()),
        }
        self
    }

    /// Moves this lesson one position earlier or later, if possible.
    #[must_use]
    pub fn moved(mut self, slug: &str, earlier: bool) -> Self {
        let from = self.index(slug);
        let to = from.and_then(|from| if earlier { from.checked_sub(1) } else { Some(from + 1) });
        if let (Some(from), Some(to)) = (from, to)
            && to < self.slugs.len()
        {
            self.slugs.swap(from, to);
        }
        self
    }

    /// Returns the plan's lessons in order.
    #[must_use]
    pub fn lessons(&self, catalog: &Catalog) -> Vec<Rc<Lesson>> {
        self.slugs.iter().filter_map(|slug| catalog.get(slug)).cloned().collect()
    }
}

/// The order in which lessons are read. Lessons in the active plan follow the plan's order, and all
/// others follow the course order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Curriculum {
    /// All lessons. The catalog is empty until it has been downloaded.
    pub catalog: Rc<Catalog>,
    /// The active plan, which is empty if there is none.
    pub plan: Plan,
}

impl Curriculum {
    /// Returns the next lesson, or `None` at the end of the plan or the course.
    #[must_use]
    pub fn after(&self, slug: &str) -> Option<&Rc<Lesson>> {
        match self.plan.index(slug) {
            Some(index) => self.planned(index + 1),
            None => self.catalog.after(slug),
        }
    }

    /// Returns the previous lesson, or `None` at the start of the plan or the course.
    #[must_use]
    pub fn before(&self, slug: &str) -> Option<&Rc<Lesson>> {
        match self.plan.index(slug) {
            Some(index) => self.planned(index.checked_sub(1)?),
            None => self.catalog.before(slug),
        }
    }

    /// Returns the first lesson of the plan.
    #[must_use]
    pub fn first_planned(&self) -> Option<&Rc<Lesson>> {
        self.planned(0)
    }

    fn planned(&self, index: usize) -> Option<&Rc<Lesson>> {
        self.catalog.get(self.plan.slugs.get(index)?)
    }

    /// Returns how far a reader has progressed through the plan. `slug` is the current lesson, and
    /// `page` is the index of the current page. Returns `None` if the lesson is not in the plan.
    #[must_use]
    pub fn progress(&self, slug: &str, page: usize) -> Option<PlanProgress> {
        let index = self.plan.index(slug)?;
        let lessons = self.plan.lessons(&self.catalog);
        let (current, later) = lessons.get(index..)?.split_first()?;
        let pages = current.pages.len() as u64;
        let remaining = pages.saturating_sub(page as u64) * u64::from(current.minutes);
        let minutes_left = remaining.div_ceil(pages) + minutes(later);
        Some(PlanProgress { lesson: index + 1, count: lessons.len(), minutes_left })
    }
}

/// The progress through a plan.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PlanProgress {
    /// The position of the current lesson in the plan, starting at 1.
    pub lesson: usize,
    /// The number of lessons in the plan.
    pub count: usize,
    /// The estimated number of minutes needed to finish this lesson and all later ones.
    pub minutes_left: u64,
}

/// Returns the total duration of these lessons in minutes.
#[must_use]
pub fn minutes(lessons: &[Rc<Lesson>]) -> u64 {
    lessons.iter().map(|lesson| u64::from(lesson.minutes)).sum()
}
