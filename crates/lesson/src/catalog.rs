//! All lessons of a language.

use std::rc::Rc;

use super::lesson::{LearnerQuestion, Lesson};
use super::packed::{self, PackError};

/// The lessons of one language, in their order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Catalog {
    lessons: Vec<Rc<Lesson>>,
}

/// Where a question of a learner is answered.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnswerPlace {
    /// The learner's question.
    pub question: LearnerQuestion,
    /// The lesson that answers it.
    pub lesson: Rc<Lesson>,
}

impl Catalog {
    /// A catalog of these lessons, which puts them in order.
    #[must_use]
    pub fn new(lessons: impl IntoIterator<Item = Lesson>) -> Self {
        let mut lessons: Vec<_> = lessons.into_iter().map(Rc::new).collect();
        lessons.sort_unstable_by(|a, b| (a.order, &a.slug).cmp(&(b.order, &b.slug)));
        Self { lessons }
    }

    /// The lessons in the form in which the page takes them.
    #[must_use]
    pub fn pack(&self) -> String {
        packed::pack(self.lessons.iter().map(Rc::as_ref))
    }

    /// The lessons in a packed text.
    ///
    /// # Errors
    /// If the text is not whole, or of another version.
    pub fn unpack(packed: &str) -> Result<Self, PackError> {
        packed::unpack(packed).map(Self::new)
    }

    /// Like [`Self::unpack`], for reading only: the lessons' scripts can't be run.
    ///
    /// # Errors
    /// If the text is not whole, or of another version.
    pub fn unpack_to_read(packed: &str) -> Result<Self, PackError> {
        packed::unpack_to_read(packed).map(Self::new)
    }

    /// The lessons, in order.
    #[must_use]
    pub fn lessons(&self) -> &[Rc<Lesson>] {
        &self.lessons
    }

    /// The lesson with this name in addresses.
    #[must_use]
    pub fn get(&self, slug: &str) -> Option<&Rc<Lesson>> {
        self.lessons.iter().find(|lesson| lesson.slug == slug)
    }

    /// The lesson after this one.
    #[must_use]
    pub fn after(&self, slug: &str) -> Option<&Rc<Lesson>> {
        let place = self.lessons.iter().position(|lesson| lesson.slug == slug)?;
        self.lessons.get(place + 1)
    }

    /// The lesson before this one.
    #[must_use]
    pub fn before(&self, slug: &str) -> Option<&Rc<Lesson>> {
        let place = self.lessons.iter().position(|lesson| lesson.slug == slug)?;
        self.lessons.get(place.checked_sub(1)?)
    }

    /// All that learners ask, in the order of the lessons.
    pub fn answers(&self) -> impl Iterator<Item = AnswerPlace> {
        self.lessons.iter().flat_map(|lesson| {
            let answer = |question: &LearnerQuestion| AnswerPlace {
                question: question.clone(),
                lesson: lesson.clone(),
            };
            lesson.questions.iter().map(answer)
        })
    }
}
