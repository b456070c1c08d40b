//! The journal: the part of a room's history that survives log compaction.
//!
//! It holds the scored answers and the *posts*, which are short texts that record the moves of the
//! role-play games.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::action::{ParticipantId, RoomAct, RoomEntry, RoomQuestion};
use super::rejection::RoomRefusal;
use super::state::Room;
use crate::limits::{MAX_JOURNAL_BYTES, MAX_KEPT_ANSWERS, MAX_PRESENTER_JOURNAL_BYTES};

/// The posts and scored answers of a room, which [`Room`] does not hold. The host and every page
/// compute the journal from the log. It only grows, and cloning it is cheap.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Journal {
    posts: Arc<Vec<Post>>,
    #[serde(default)]
    scored: Arc<Vec<ScoredQuestion>>,
    /// The approximate size of the posts.
    bytes: usize,
}

/// A text that a member appended to the journal with [`RoomAct::post`]. Only pages interpret it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Post {
    /// The participant who posted it, or `None` for any presenter page.
    pub by: Option<ParticipantId>,
    /// The content.
    pub text: String,
}

/// A question and its scored answers. It is either a poll or a question to the participants who
/// play a server (a seat).
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ScoredQuestion {
    /// The poll's question, or `None` for a question at a seat.
    pub question: Option<RoomQuestion>,
    /// The poll's correct choices.
    pub right: BTreeSet<u8>,
    /// Each participant's choices, and whether the answer was correct. The choices are empty for a
    /// question at a seat.
    pub answers: Vec<(ParticipantId, BTreeSet<u8>, bool)>,
}

/// The size of a serialized post without its text.
const POST_OVERHEAD: usize = 24;

impl Journal {
    /// Returns the posts in log order.
    #[must_use]
    pub fn posts(&self) -> &[Post] {
        &self.posts
    }

    /// Returns the scored questions in log order. The list is complete only on the host and on
    /// presenter pages.
    #[must_use]
    pub fn scored(&self) -> &[ScoredQuestion] {
        &self.scored
    }

    /// Returns whether the journal holds nothing.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.posts.is_empty() && self.scored.is_empty()
    }

    /// Records the next entry of the log. `room` is the state before that entry.
    pub fn record(&mut self, room: &Room, entry: &RoomEntry) {
        if let Some(text) = entry.act.as_post() {
            let by = entry.by.filter(|_| !room.is_led_by(entry.by));
            self.bytes += text.len() + POST_OVERHEAD;
            Arc::make_mut(&mut self.posts).push(Post { by, text: text.to_owned() });
        } else if let Some(scored) = scored_by(room, &entry.act) {
            let stored: usize = self.scored.iter().map(|it| it.answers.len()).sum();
            if !scored.answers.is_empty() && stored + scored.answers.len() <= MAX_KEPT_ANSWERS {
                Arc::make_mut(&mut self.scored).push(scored);
            }
        }
    }

    /// Checks that the journal can accept the action, if it is a post. Participants cannot post
    /// until the presenter has. The presenter's size limit is higher, so that they can still stop a
    /// game that has filled the journal.
    pub(crate) fn check(&self, is_presenter: bool, action: &RoomAct) -> Result<(), RoomRefusal> {
        let limit = if is_presenter { MAX_PRESENTER_JOURNAL_BYTES } else { MAX_JOURNAL_BYTES };
        match action.as_post() {
            Some(_) if !is_presenter && self.posts.is_empty() => Err(RoomRefusal::TooLate),
            Some(text) if self.bytes + text.len() > limit => Err(RoomRefusal::Full),
            _ => Ok(()),
        }
    }

    /// Returns the journal as participants receive it, which omits the scored answers.
    pub(crate) fn for_participants(&self) -> Self {
        Self { scored: Arc::default(), ..self.clone() }
    }
}

/// Returns the answers that an action scores, if any.
fn scored_by(room: &Room, action: &RoomAct) -> Option<ScoredQuestion> {
    match action {
        RoomAct::Reveal { right: Some(correct) } => {
            let answers = room.votes.iter().map(|(id, it)| (*id, it.clone(), it == correct));
            let question = Some(room.poll.as_ref()?.question.clone());
            Some(ScoredQuestion { question, right: correct.clone(), answers: answers.collect() })
        }
        RoomAct::Score(points) => {
            let answers =
                points.iter().map(|(id, correct)| (*id, BTreeSet::new(), *correct)).collect();
            Some(ScoredQuestion { question: None, right: BTreeSet::new(), answers })
        }
        _ => None,
    }
}
