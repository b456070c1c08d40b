//! The journal: the part of a room's history that survives log compaction.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::action::{ParticipantId, RoomAction, RoomEntry, RoomQuestion};
use super::post::{OpenRound, Post, count_rounds};
use super::rejection::RoomRejection;
use super::state::Room;
use crate::limits::{
    MAX_JOURNAL_BYTES, MAX_PRESENTER_JOURNAL_BYTES, MAX_RESERVED_ROUNDS, MAX_ROUND_BYTES,
    MAX_SCORED_ANSWERS,
};

/// A room's posts and scored answers, which are kept separately from [`Room`]. The host and every
/// page compute the journal from the log. The journal is append-only and cheap to
/// clone.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Journal {
    posts: Arc<Vec<Post>>,
    #[serde(default)]
    scored: Arc<Vec<ScoredQuestion>>,
    /// The approximate size of the posts.
    bytes: usize,
}

/// A question and its scored answers. The question is either a poll or a *seat question*, which
/// asks the participants who control a server what that server should do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ScoredQuestion {
    /// The poll's question, or `None` for a seat question.
    pub question: Option<RoomQuestion>,
    /// The poll's correct choices.
    #[serde(rename = "right")]
    pub correct: BTreeSet<u8>,
    /// Each participant's choices, and whether the answer was correct. The choices are empty for a
    /// seat question.
    pub answers: Vec<(ParticipantId, BTreeSet<u8>, bool)>,
}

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
    pub(crate) fn is_empty(&self) -> bool {
        self.posts.is_empty() && self.scored.is_empty()
    }

    /// Records the next entry of the log. `room` is the state before that entry.
    pub fn record(&mut self, room: &Room, entry: &RoomEntry) {
        if let RoomAction::Post(text) = &entry.action {
            let by = entry.by.filter(|_| !room.is_presenter(entry.by));
            let post = Post { by, text: text.clone() };
            self.bytes += post.bytes();
            Arc::make_mut(&mut self.posts).push(post);
        } else if let Some(scored) = scored_by(room, &entry.action) {
            let stored: usize = self.scored.iter().map(|question| question.answers.len()).sum();
            if !scored.answers.is_empty() && stored + scored.answers.len() <= MAX_SCORED_ANSWERS {
                Arc::make_mut(&mut self.scored).push(scored);
            }
        }
    }

    /// Checks that the journal can accept a post. Any other action passes the check.
    ///
    /// Participants can post only while a round is open, and only as much as one round may use. So
    /// whatever happens in one round, the next one has space. The presenter has a higher size limit
    /// than participants do, and so can always stop a game or start another.
    pub(crate) fn check(
        &self,
        is_presenter: bool,
        action: &RoomAction,
    ) -> Result<(), RoomRejection> {
        let RoomAction::Post(text) = action else {
            return Ok(());
        };
        if !is_presenter {
            let round = OpenRound::of(&self.posts).ok_or(RoomRejection::TooLate)?;
            if round.bytes() + text.len() > MAX_ROUND_BYTES {
                return Err(RoomRejection::Full);
            }
        }
        let limit = if is_presenter { MAX_PRESENTER_JOURNAL_BYTES } else { MAX_JOURNAL_BYTES };
        let reserved = || count_rounds(&self.posts).min(MAX_RESERVED_ROUNDS) * MAX_ROUND_BYTES;
        let bytes = self.bytes + text.len();
        if bytes <= limit || bytes <= limit + reserved() {
            Ok(())
        } else {
            Err(RoomRejection::Full)
        }
    }

    /// Returns whether the participants have posted far more in the open round than a game needs.
    #[must_use]
    pub fn is_round_flooded(&self) -> bool {
        OpenRound::of(&self.posts).is_some_and(|round| round.bytes() > MAX_ROUND_BYTES * 2 / 5)
    }

    /// Returns a copy of the journal without the scored answers, for sending to participants.
    pub(crate) fn for_participants(&self) -> Self {
        Self { scored: Arc::default(), ..self.clone() }
    }
}

/// Returns the question and its scored answers if the action scores a question.
fn scored_by(room: &Room, action: &RoomAction) -> Option<ScoredQuestion> {
    match action {
        RoomAction::Reveal { correct: Some(correct) } => {
            let answers =
                room.votes.iter().map(|(id, chosen)| (*id, chosen.clone(), chosen == correct));
            let question = Some(room.poll.as_ref()?.question.clone());
            Some(ScoredQuestion { question, correct: correct.clone(), answers: answers.collect() })
        }
        RoomAction::Score(points) => {
            let answers =
                points.iter().map(|(id, correct)| (*id, BTreeSet::new(), *correct)).collect();
            Some(ScoredQuestion { question: None, correct: BTreeSet::new(), answers })
        }
        _ => None,
    }
}
