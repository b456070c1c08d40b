//! A lesson plan: the lessons of a workshop, in the order in which they are taught.

use std::rc::Rc;

use super::catalog::Catalog;
use super::lesson::Lesson;

/// How many lessons a plan can have.
pub const MAX_PLAN: usize = 60;

/// The names of lessons, in the order in which they are taught, each once. As text:
/// `terms,game-1,game-2`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Plan {
    slugs: Vec<String>,
}

/// The lesson names in a text that were left out of the plan.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LeftOut {
    /// Names that no lesson has.
    pub unknown: Vec<String>,
    /// How many names come after the first [`MAX_PLAN`].
    pub too_many: usize,
}

impl Plan {
    /// The plan in a text, as far as there are such lessons; and what is left out of it.
    #[must_use]
    pub fn read(text: &str, catalog: &Catalog) -> (Self, LeftOut) {
        let mut names = Vec::new();
        let mut left_out = LeftOut::default();
        for name in text.split(',').map(str::trim).filter(|name| !name.is_empty()) {
            if names.len() == MAX_PLAN {
                left_out.too_many += 1;
            } else if !names.contains(&name) {
                names.push(name);
            }
        }
        let (known, unknown): (Vec<_>, Vec<_>) =
            names.into_iter().map(str::to_owned).partition(|name| catalog.get(name).is_some());
        left_out.unknown = unknown;
        (Self { slugs: known }, left_out)
    }

    /// The plan as a text that [`Plan::read`] reads.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.slugs.join(",")
    }

    /// Whether no lesson is in it.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.slugs.is_empty()
    }

    /// Whether there is no room for another lesson.
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.slugs.len() >= MAX_PLAN
    }

    /// Whether this lesson is in it.
    #[must_use]
    pub fn contains(&self, slug: &str) -> bool {
        self.place(slug).is_some()
    }

    fn place(&self, slug: &str) -> Option<usize> {
        self.slugs.iter().position(|it| it == slug)
    }

    /// The plan with this lesson at its end, if there is room; without it, if it was in there.
    #[must_use]
    pub fn toggled(mut self, slug: &str) -> Self {
        match self.place(slug) {
            Some(place) => {
                self.slugs.remove(place);
            }
            None if self.is_full() => {}
            None => self.slugs.push(slug.to_owned()),
        }
        self
    }

    /// The plan with this lesson one place earlier, or later; the same where it can't go there.
    #[must_use]
    pub fn moved(mut self, slug: &str, earlier: bool) -> Self {
        let from = self.place(slug);
        let to = from.and_then(|from| if earlier { from.checked_sub(1) } else { Some(from + 1) });
        if let (Some(from), Some(to)) = (from, to)
            && to < self.slugs.len()
        {
            self.slugs.swap(from, to);
        }
        self
    }

    /// The lessons of the plan, in its order.
    #[must_use]
    pub fn lessons(&self, catalog: &Catalog) -> Vec<Rc<Lesson>> {
        self.slugs.iter().filter_map(|slug| catalog.get(slug)).cloned().collect()
    }
}

/// In which order lessons are read: those of a plan as it has them, all others as the catalog has them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Curriculum {
    /// All lessons; none as long as they are on their way.
    pub catalog: Rc<Catalog>,
    /// The plan that is followed; an empty one where none is.
    pub plan: Plan,
}

impl Curriculum {
    /// The lesson after this one; `None` after the last of the plan, or of all.
    #[must_use]
    pub fn after(&self, slug: &str) -> Option<&Rc<Lesson>> {
        match self.plan.place(slug) {
            Some(place) => self.planned(place + 1),
            None => self.catalog.after(slug),
        }
    }

    /// The lesson before this one; `None` before the first of the plan, or of all.
    #[must_use]
    pub fn before(&self, slug: &str) -> Option<&Rc<Lesson>> {
        match self.plan.place(slug) {
            Some(place) => self.planned(place.checked_sub(1)?),
            None => self.catalog.before(slug),
        }
    }

    /// The first lesson of the plan.
    #[must_use]
    pub fn first_planned(&self) -> Option<&Rc<Lesson>> {
        self.planned(0)
    }

    fn planned(&self, place: usize) -> Option<&Rc<Lesson>> {
        self.catalog.get(self.plan.slugs.get(place)?)
    }

    /// How far the plan has come at this page of a lesson, counted from 0; `None` where the lesson is not
    /// in the plan.
    #[must_use]
    pub fn progress(&self, slug: &str, page: usize) -> Option<PlanProgress> {
        let place = self.plan.place(slug)?;
        let lessons = self.plan.lessons(&self.catalog);
        let (now, later) = lessons.get(place..)?.split_first()?;
        let pages = now.pages.len() as u64;
        let left = pages.saturating_sub(page as u64) * u64::from(now.minutes);
        let minutes_left = left.div_ceil(pages) + minutes(later);
        Some(PlanProgress { lesson: place + 1, count: lessons.len(), minutes_left })
    }
}

/// How far a plan has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PlanProgress {
    /// Which lesson of the plan is read, from 1.
    pub lesson: usize,
    /// How many it has.
    pub count: usize,
    /// How many minutes the rest takes: the lessons to come, and the pages that are left of this one.
    pub minutes_left: u64,
}

/// How long these lessons take together, in minutes.
#[must_use]
pub fn minutes(lessons: &[Rc<Lesson>]) -> u64 {
    lessons.iter().map(|lesson| u64::from(lesson.minutes)).sum()
}
