//! The questions that a room votes on. The log has only their IDs.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::limits::MAX_ID_BYTES;

/// The ID of a lesson's page.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LessonPage {
    /// The lesson's ID. That of a custom lesson has its title.
    pub lesson: String,
    /// The page's index in a built-in lesson, or its [disguised](crate::RoomToken::disguise) ID in a custom one.
    pub page: u64,
}

/// The ID of a question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RoomQuestion {
    /// A page's multiple-choice question or challenge.
    Page(LessonPage),
    /// How a server handles a message.
    Reply(ReplyQuestion),
    /// The exam question with this number.
    Exam(u64),
}

/// The question of how a server handles a message, on a page where the class plays that server.
#[derive(Clone, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReplyQuestion {
    /// The page.
    pub page: LessonPage,
    /// The server's number.
    pub server: u8,
    /// The message's kind, such as `RequestVote`.
    pub kind: String,
    /// The message's ID.
    pub message: u64,
    /// The position in the run just before the message is delivered.
    pub position: u64,
    /// What identifies the question instead of the message and the position, which change with any earlier
    /// step. A question from a store of format 2 or earlier has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
}

impl PartialEq for ReplyQuestion {
    fn eq(&self, other: &Self) -> bool {
        let is_same_message = match self.id.zip(other.id) {
            Some((own, other)) => own == other,
            None => (self.message, self.position) == (other.message, other.position),
        };
        is_same_message
            && (&self.page, self.server, &self.kind) == (&other.page, other.server, &other.kind)
    }
}

impl RoomQuestion {
    /// Returns the page that asks the question.
    #[must_use]
    pub fn page(&self) -> Option<&LessonPage> {
        match self {
            Self::Page(page) | Self::Reply(ReplyQuestion { page, .. }) => Some(page),
            Self::Exam(_) => None,
        }
    }

    pub(crate) fn is_too_long(&self) -> bool {
        let kind = if let Self::Reply(reply) = self { reply.kind.len() } else { 0 };
        kind + self.page().map_or(0, |page| page.lesson.len()) > MAX_ID_BYTES
    }
}

/// A multiple-choice question that the whole room votes on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Poll {
    /// The question being asked.
    pub question: RoomQuestion,
    /// The number of choices.
    pub choices: u8,
    /// Whether a vote may select any number of choices, including none.
    #[serde(default)]
    pub several: bool,
}

impl Poll {
    /// Returns whether this poll represents a challenge in a lesson. Such a poll has only one
    /// choice, and participants vote for it to report that they have solved the challenge.
    #[must_use]
    pub fn is_challenge(&self) -> bool {
        self.choices == 1
    }

    /// Returns whether a vote scores. It needs one of the `correct` choices, or exactly those if it may
    /// select several.
    #[must_use]
    pub fn is_correct(&self, chosen: &BTreeSet<u8>, correct: &BTreeSet<u8>) -> bool {
        if self.several { chosen == correct } else { !chosen.is_disjoint(correct) }
    }

    /// Returns whether a reveal may name these correct choices.
    pub(crate) fn may_reveal(&self, correct: &BTreeSet<u8>) -> bool {
        correct.last().map_or(self.several, |last| *last < self.choices)
    }

    /// Returns whether `chosen` is a well-formed vote, whether or not it is correct.
    pub(crate) fn accepts(&self, chosen: &BTreeSet<u8>) -> bool {
        let exists = chosen.last().is_none_or(|last| *last < self.choices);
        exists && (self.several || chosen.len() == 1)
    }
}
