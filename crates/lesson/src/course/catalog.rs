//! The [`Catalog`], which holds all lessons in one language. A lesson is identified by its slug,
//! such as `split-vote`.

use std::rc::Rc;

use crate::format::glossary::Glossary;
use crate::format::packed::{self, PackError, Unpacked};
use crate::format::redirects::Redirects;
use crate::lesson::{LearnerQuestion, Lesson};

/// All lessons in one language, in course order, together with the glossary and the redirects.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Catalog {
    lessons: Vec<Rc<Lesson>>,
    glossary: Glossary,
    redirects: Redirects,
}

/// A learner's question and the lesson that answers it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnswerLocation {
    /// The learner's question.
    pub question: LearnerQuestion,
    /// The lesson that answers it.
    pub lesson: Rc<Lesson>,
}

impl Catalog {
    /// Creates a catalog and sorts its lessons into course order.
    #[must_use]
    pub fn new(lessons: impl IntoIterator<Item = Lesson>) -> Self {
        let mut lessons: Vec<_> = lessons.into_iter().map(Rc::new).collect();
        lessons.sort_unstable_by(|a, b| (a.order, &a.slug).cmp(&(b.order, &b.slug)));
        Self { lessons, ..Self::default() }
    }

    /// Returns this catalog with a glossary.
    #[must_use]
    pub fn with_glossary(self, glossary: Glossary) -> Self {
        Self { glossary, ..self }
    }

    /// Returns this catalog with redirects for retired lessons. A retired lesson has been removed
    /// from the course, but old links may still point to it.
    #[must_use]
    pub fn with_redirects(self, redirects: Redirects) -> Self {
        Self { redirects, ..self }
    }

    fn from_unpacked(Unpacked { lessons, glossary, redirects }: Unpacked) -> Self {
        Self { glossary, redirects, ..Self::new(lessons) }
    }

    /// Serializes the catalog in the packed format that the browser downloads.
    #[must_use]
    pub fn pack(&self) -> String {
        packed::pack_course(self.lessons.iter().map(Rc::as_ref), &self.glossary, &self.redirects)
    }

    /// Reads a catalog from the packed format.
    ///
    /// # Errors
    ///
    /// Returns an error if the text is truncated, malformed or from another version.
    pub fn unpack(packed: &str) -> Result<Self, PackError> {
        packed::unpack_course(packed).map(Self::from_unpacked)
    }

    /// Returns the lessons in course order.
    #[must_use]
    pub fn lessons(&self) -> &[Rc<Lesson>] {
        &self.lessons
    }

    /// Returns the lesson with this slug.
    #[must_use]
    pub fn get(&self, slug: &str) -> Option<&Rc<Lesson>> {
        self.lessons.iter().find(|lesson| lesson.slug == slug)
    }

    /// Looks up the retired lesson `slug`. Returns the lesson that replaced it, and the index of
    /// the page where the old content now starts. Returns `None` if `slug` is not a retired lesson.
    #[must_use]
    pub fn replacement(&self, slug: &str) -> Option<(&Rc<Lesson>, usize)> {
        let redirect = self.redirects.get(slug)?;
        Some((self.get(&redirect.to)?, redirect.page))
    }

    /// Returns `slug` unchanged, unless it names a retired lesson. For a retired lesson, returns
    /// the slug of the lesson that replaced it.
    #[must_use]
    pub fn current_slug<'a>(&'a self, slug: &'a str) -> &'a str {
        self.redirects.get(slug).map_or(slug, |redirect| &redirect.to)
    }

    /// Returns the glossary.
    #[must_use]
    pub fn glossary(&self) -> &Glossary {
        &self.glossary
    }

    /// Returns the lesson after this one.
    #[must_use]
    pub fn after(&self, slug: &str) -> Option<&Rc<Lesson>> {
        let index = self.lessons.iter().position(|lesson| lesson.slug == slug)?;
        self.lessons.get(index + 1)
    }

    /// Returns the lesson before this one.
    pub(crate) fn before(&self, slug: &str) -> Option<&Rc<Lesson>> {
        let index = self.lessons.iter().position(|lesson| lesson.slug == slug)?;
        self.lessons.get(index.checked_sub(1)?)
    }

    /// Iterates over all learner questions in course order, each with the lesson that answers it.
    pub fn answers(&self) -> impl Iterator<Item = AnswerLocation> {
        self.lessons.iter().flat_map(|lesson| {
            let answer = |question: &LearnerQuestion| AnswerLocation {
                question: question.clone(),
                lesson: lesson.clone(),
            };
            lesson.questions.iter().map(answer)
        })
    }
}
