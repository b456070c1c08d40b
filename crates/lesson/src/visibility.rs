//! What a reader may see of a page. Speaker notes are never part of it.
//!
//! [`without_speaker_notes`](crate::without_speaker_notes) applies the same rule to a lesson's Markdown,
//! for a reader who gets the whole lesson.

use crate::lesson::Page;
use crate::markdown::{Block, PageChoice};

/// The text of a page as a reader sees it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VisibleText {
    /// The body. Before the answer, no choice is correct and none has feedback.
    pub body: Vec<Block>,
    /// The explanation, which is empty before the answer.
    pub explanation: Vec<Block>,
}

impl Page {
    /// Returns what a reader may see before the page is answered or, if `is_answered`, afterwards.
    #[must_use]
    pub fn visible_text(&self, is_answered: bool) -> VisibleText {
        let mut body = self.body.clone();
        if is_answered {
            return VisibleText { body, explanation: self.explanation().to_vec() };
        }
        for block in &mut body {
            if let Block::Choices(choices) = block {
                for PageChoice { is_correct, feedback, .. } in choices {
                    (*is_correct, *feedback) = (false, Vec::new());
                }
            }
        }
        VisibleText { body, explanation: Vec::new() }
    }
}
