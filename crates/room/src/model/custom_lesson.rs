//! The texts of a custom lesson, which only pages interpret. Presenter pages get its source, and everyone
//! gets the pages that have been shown.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::question::LessonPage;

/// The maximum size of a part. Even if JSON escapes every byte as six, the part fits in a message.
const MAX_PART_BYTES: usize = 8 << 10;

/// A part of a text that may be too large for one message. A part at offset 0 replaces the text.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TextPart {
    /// The position of `text` in the whole, in bytes.
    pub offset: usize,
    /// The size of the whole text.
    pub total: usize,
    /// The content.
    pub text: String,
}

/// The parts of a text that have arrived.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SharedText {
    pub(crate) total: usize,
    text: Arc<str>,
}

impl SharedText {
    /// Returns the text, unless it is empty or incomplete.
    #[must_use]
    pub fn get(&self) -> Option<&Arc<str>> {
        (self.total > 0 && self.text.len() == self.total).then_some(&self.text)
    }

    /// Returns the next part that this text needs in order to equal `wanted`.
    #[must_use]
    pub fn next_part(&self, wanted: &str) -> Option<TextPart> {
        let total = wanted.len();
        let rest = wanted.strip_prefix(&*self.text).filter(|_| self.total == total);
        let rest = if rest == Some("") { None } else { rest.or(Some(wanted)) }?;
        let text = rest[..rest.floor_char_boundary(MAX_PART_BYTES)].to_owned();
        Some(TextPart { offset: total - rest.len(), total, text })
    }

    /// Returns whether a part begins a text or continues this one.
    pub(crate) fn accepts(&self, part: &TextPart) -> bool {
        let continues = (part.offset, part.total) == (self.text.len(), self.total);
        (part.offset == 0 || continues) && part.offset + part.text.len() <= part.total
    }

    pub(crate) fn append(&mut self, part: &TextPart) {
        let earlier = if part.offset == 0 { "" } else { &self.text };
        (self.total, self.text) = (part.total, [earlier, &part.text].concat().into());
    }
}

impl From<&str> for SharedText {
    fn from(text: &str) -> Self {
        Self { total: text.len(), text: text.into() }
    }
}

/// A page of a custom lesson, as far as the presenter has shown it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SharedPage<Text = SharedText> {
    /// The page's ID.
    pub id: LessonPage,
    /// The page's index in its lesson.
    pub index: usize,
    /// Whether the text has the correct choices and their feedback.
    pub is_answered: bool,
    /// The room time at which the page left the screen. The host sets it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hidden_ms: Option<u64>,
    /// A packed lesson that has only this page.
    pub content: Text,
}

/// A part of a [`SharedPage`].
pub type PagePart = SharedPage<TextPart>;

impl SharedPage {
    /// Returns whether a part replaces this page. Reopening a vote keeps the answer for the review.
    pub(crate) fn is_replaced_by(&self, part: &PagePart) -> bool {
        let has_answer = self.is_answered && self.content.get().is_some();
        self.id == part.id && (part.is_answered || !has_answer)
    }
}
