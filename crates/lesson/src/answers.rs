//! A reader's answers to the questions of a lesson.

use super::markdown::PageChoice;

/// All that has been answered in a lesson, page by page.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Answers(Vec<PageAnswer>);

/// The reader's answer to the question of one page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct PageAnswer {
    /// The page, from 0.
    pub page: usize,
    /// Whether the question was asked once more, at the end of the lesson.
    pub is_repeated: bool,
    /// Which choices have been chosen and judged, a bit each.
    pub judged: u8,
    /// The choice that waits to be judged until the answer is shown.
    pub marked: Option<usize>,
    /// Whether the answer has been shown.
    pub is_shown: bool,
}

impl Answers {
    /// The answers that were kept.
    #[must_use]
    pub fn of_kept(answers: Vec<PageAnswer>) -> Self {
        Self(answers)
    }

    /// The answers, in the order in which the questions were asked.
    pub fn iter(&self) -> impl Iterator<Item = &PageAnswer> {
        self.0.iter()
    }

    /// The answer to this page's question; an empty one if there is none yet.
    #[must_use]
    pub fn to(&self, page: usize, is_repeated: bool) -> PageAnswer {
        let open = PageAnswer { page, is_repeated, ..PageAnswer::default() };
        let is_it = |it: &&PageAnswer| (it.page, it.is_repeated) == (page, is_repeated);
        self.0.iter().find(is_it).copied().unwrap_or(open)
    }

    /// The answers given up to the first reading of this page.
    #[must_use]
    pub fn up_to(&self, page: usize) -> Self {
        let before = self.0.iter().filter(|it| it.page <= page && !it.is_repeated);
        Self(before.copied().collect())
    }

    /// Keeps an answer in the place of an earlier one to the same question.
    pub fn keep(&mut self, answer: PageAnswer) {
        self.0.retain(|it| (it.page, it.is_repeated) != (answer.page, answer.is_repeated));
        self.0.push(answer);
    }
}

impl PageAnswer {
    /// Whether it has been told what is true of this choice.
    #[must_use]
    pub fn tells(&self, nth: usize) -> bool {
        self.judged & (1 << nth) != 0
    }

    /// Returns this answer with the `nth` choice judged.
    #[must_use]
    pub fn with(self, nth: usize) -> Self {
        Self { judged: self.judged | (1 << nth), ..self }
    }

    /// Returns this answer with the solution shown; a marked choice becomes judged.
    #[must_use]
    pub fn shown(self) -> Self {
        let judged = self.marked.map_or(self, |nth| self.with(nth));
        Self { is_shown: true, marked: None, ..judged }
    }

    /// Whether nothing is asked any more: a right answer was found, or shown.
    #[must_use]
    pub fn is_settled(&self, choices: &[PageChoice]) -> bool {
        self.is_shown || self.has_chosen(choices, true)
    }

    /// Whether a wrong answer was given.
    #[must_use]
    pub fn is_missed(&self, choices: &[PageChoice]) -> bool {
        self.has_chosen(choices, false)
    }

    fn has_chosen(&self, choices: &[PageChoice], is_right: bool) -> bool {
        let mut choices = choices.iter().enumerate();
        choices.any(|(nth, choice)| choice.is_right == is_right && self.tells(nth))
    }
}
