//! The journal: the part of a room's history that survives log compaction.
//!
//! It holds the participants' scored answers. It also holds *posts*, which are short strings that
//! record the moves in the role-play games.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::action::{ParticipantId, RoomAct, RoomEntry, RoomQuestion};
use super::rejection::RoomRefusal;
use super::state::Room;
use crate::limits::{MAX_JOURNAL_BYTES, MAX_KEPT_ANSWERS, MAX_PRESENTER_JOURNAL_BYTES};

/// A room's posts and scored answers, which are kept separately from [`Room`]. The host and every
/// page (browser tab) compute the journal from the log. The journal is append-only and cheap to
/// clone.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Journal {
    posts: Arc<Vec<Post>>,
    #[serde(default)]
    scored: Arc<Vec<ScoredQuestion>>,
    /// The approximate size of the posts.
    bytes: usize,
}

/// A string that a member appended to the journal with [`RoomAct::post`]. The host treats it as
/// opaque; only pages interpret it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Post {
    /// The participant who posted it, or `None` if it came from a presenter page.
    pub by: Option<ParticipantId>,
    /// The content.
    pub text: String,
}

/// A question and its scored answers. The question is either a poll or a *seat question*, which
/// asks the participants who control a server what that server should do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ScoredQuestion {
    /// The poll's question, or `None` for a seat question.
    pub question: Option<RoomQuestion>,
    /// The poll's correct choices.
    pub right: BTreeSet<u8>,
    /// Each participant's choices, and whether the answer was correct. The choices are empty for a
    /// seat question.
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

    /// Checks that the journal can accept a post. Any other action passes the check. The first post
    /// must come from the presenter. The presenter also has a higher size limit than participants
    /// do, and so can still stop a game that has filled the journal.
    pub(crate) fn check(&self, is_presenter: bool, action: &RoomAct) -> Result<(), RoomRefusal> {
        let limit = if is_presenter { MAX_PRESENTER_JOURNAL_BYTES } else { MAX_JOURNAL_BYTES };
        match action.as_post() {
            Some(_) if !is_presenter && self.posts.is_empty() => Err(RoomRefusal::TooLate),
            Some(text) if self.bytes + text.len() > limit => Err(RoomRefusal::Full),
            _ => Ok(()),
        }
    }

    /// Returns a copy of the journal without the scored answers, for sending to participants.
    pub(crate) fn for_participants(&self) -> Self {
        Self { scored: Arc::default(), ..self.clone() }
    }
}

/// Returns the question and its scored answers if the action scores a question.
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
