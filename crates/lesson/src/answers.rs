//! A reader's answers to the multiple-choice questions of a lesson, and the results of its
//! exercises. In an *exercise*, the reader plays a server and decides how it handles an input.

use super::markdown::PageChoice;

/// The bit of [`PageAnswer::graded`] that records a correct answer in an exercise. No choice uses
/// it, because a question has at most [`MAX_CHOICES`](crate::MAX_CHOICES) choices.
const EXERCISE_PASSED: u8 = 1 << 6;

/// The bit of [`PageAnswer::graded`] that records a wrong answer in an exercise.
const EXERCISE_FAILED: u8 = 1 << 7;

/// All answers given in a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Answers(Vec<PageAnswer>);

/// The reader's answer to the question on one page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct PageAnswer {
    /// The page index, starting at 0.
    pub page: usize,
    /// Whether this is the second attempt. A question that the reader got wrong is asked again at
    /// the end of the lesson.
    pub is_repeated: bool,
    /// A bit mask of the graded choices. Bit `n` is set once choice `n` has been selected and
    /// graded. The two highest bits record the results of the page's exercises.
    pub graded: u8,
    /// A choice that is selected but will not be graded until the solution is shown.
    pub marked: Option<usize>,
    /// Whether the solution has been shown.
    pub is_shown: bool,
    /// Whether the answer is a class's, or came with a link or a file. It is then no part of the reader's
    /// progress.
    pub is_by_others: bool,
}

impl Answers {
    /// Restores stored answers.
    #[must_use]
    pub fn from_stored(answers: Vec<PageAnswer>) -> Self {
        Self(answers)
    }

    /// Returns whether there is no answer.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Iterates over the answers in the order in which the questions were asked.
    pub fn iter(&self) -> impl Iterator<Item = &PageAnswer> {
        self.0.iter()
    }

    /// Returns the answer to a page's question, or an empty answer if there is none yet.
    #[must_use]
    pub fn get(&self, page: usize, is_repeated: bool) -> PageAnswer {
        let empty = PageAnswer { page, is_repeated, ..PageAnswer::default() };
        let matches = |it: &&PageAnswer| (it.page, it.is_repeated) == (page, is_repeated);
        self.0.iter().find(matches).copied().unwrap_or(empty)
    }

    /// Returns the first-attempt answers up to and including this page.
    #[must_use]
    pub fn up_to(&self, page: usize) -> Self {
        let answers = self.0.iter().filter(|it| it.page <= page && !it.is_repeated);
        Self(answers.copied().collect())
    }

    /// Stores an answer, replacing any earlier answer to the same question.
    pub fn insert(&mut self, answer: PageAnswer) {
        self.0.retain(|it| (it.page, it.is_repeated) != (answer.page, answer.is_repeated));
        self.0.push(answer);
    }
}

impl PageAnswer {
    /// Returns whether the `nth` choice has been graded. The reader sees the feedback for every
    /// graded choice.
    #[must_use]
    pub fn is_graded(&self, nth: usize) -> bool {
        self.graded & (1 << nth) != 0
    }

    /// Returns this answer with the `nth` choice graded.
    #[must_use]
    pub fn with(self, nth: usize) -> Self {
        Self { graded: self.graded | (1 << nth), ..self }
    }

    /// Returns this answer with the result of one of the page's exercises added.
    #[must_use]
    pub fn with_exercise(self, is_correct: bool) -> Self {
        let result = if is_correct { EXERCISE_PASSED } else { EXERCISE_FAILED };
        Self { graded: self.graded | result, ..self }
    }

    /// Returns whether the page's question and exercises were answered without a mistake, or `None`
    /// if nothing on the page has been graded.
    #[must_use]
    pub fn is_flawless(&self, choices: &[PageChoice]) -> Option<bool> {
        (self.graded != 0).then(|| self.graded & EXERCISE_FAILED == 0 && !self.is_missed(choices))
    }

    /// Returns this answer with the solution shown and any pending choice graded.
    #[must_use]
    pub fn shown(self) -> Self {
        let graded = self.marked.map_or(self, |nth| self.with(nth));
        Self { is_shown: true, marked: None, ..graded }
    }

    /// Returns whether the question is closed, because the reader selected a correct choice or the
    /// solution was shown.
    #[must_use]
    pub fn is_settled(&self, choices: &[PageChoice]) -> bool {
        self.is_shown || self.has_graded_choice(choices, true)
    }

    /// Returns whether a wrong choice was selected.
    #[must_use]
    pub fn is_missed(&self, choices: &[PageChoice]) -> bool {
        self.has_graded_choice(choices, false)
    }

    fn has_graded_choice(&self, choices: &[PageChoice], is_correct: bool) -> bool {
        let mut choices = choices.iter().enumerate();
        choices.any(|(nth, choice)| choice.is_correct == is_correct && self.is_graded(nth))
    }
}
