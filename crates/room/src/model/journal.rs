//! The journal: the part of a room's history that survives log compaction.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::action::{ParticipantId, RoomAction, RoomEntry, RoomQuestion};
use super::cue::Cue;
use super::post::{OpenRound, Post, count_rounds};
use super::rejection::RoomRejection;
use super::state::Room;
use crate::limits::{
    MAX_JOURNAL_BYTES, MAX_PRESENTER_JOURNAL_BYTES, MAX_RESERVED_ROUNDS, MAX_ROUND_BYTES,
    MAX_STORED_ANSWERS,
};

/// Each participant's choices in a poll.
pub type Votes = BTreeMap<ParticipantId, BTreeSet<u8>>;

/// A room's posts and answers, which are kept separately from [`Room`]. The host and every page
/// compute the journal from the log. The journal is cheap to clone.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Journal {
    pub(crate) posts: Arc<Vec<Post>>,
    #[serde(default)]
    pub(crate) scored: Arc<Vec<ScoredQuestion>>,
    /// The unscored votes as of the last poll that was closed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unscored: Arc<Vec<UnscoredQuestion>>,
    /// The approximate size of the posts.
    pub(crate) bytes: usize,
    /// The current [version](crate::LessonPart::begun_version) of the custom lesson.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) lesson_version: Option<usize>,
    /// Whether this is a participant's copy, which has only their own answers.
    #[serde(rename = "partial", default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_partial: bool,
}

/// A question and its scored answers. The question is either a poll or a *seat question*, which
/// asks the participants who control a server what that server should do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ScoredQuestion {
    /// The poll's question, or `None` for a seat question.
    pub question: Option<RoomQuestion>,
    /// The version of the custom lesson that has the question. An earlier release did not store it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lesson_version: Option<usize>,
    /// The poll's correct choices.
    #[serde(rename = "right")]
    pub correct: BTreeSet<u8>,
    /// Each participant's choices, and whether the answer was correct. The choices are empty for a
    /// seat question.
    pub answers: Vec<(ParticipantId, BTreeSet<u8>, bool)>,
}

/// The votes on a question that have no score, because the answer was not revealed after they were
/// cast, or because another vote of the same participant had been scored.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct UnscoredQuestion {
    /// The poll's question.
    pub question: RoomQuestion,
    /// The version of the custom lesson that has the question.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lesson_version: Option<usize>,
    /// Each participant's latest vote.
    pub votes: Votes,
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

    /// Returns the unscored votes, including those in the room's open poll.
    #[must_use]
    pub fn unscored(&self, room: &Room) -> Arc<Vec<UnscoredQuestion>> {
        let mut journal = self.clone();
        journal.close_poll(room);
        journal.unscored
    }

    pub(crate) fn unscored_mut(&mut self) -> &mut Vec<UnscoredQuestion> {
        Arc::make_mut(&mut self.unscored)
    }

    /// Returns whether this is a participant's copy, which has only their own answers.
    #[must_use]
    pub fn is_partial(&self) -> bool {
        self.is_partial
    }

    /// Returns the current version of the custom lesson, if the question belongs to that lesson.
    #[must_use]
    pub fn version_of(&self, question: &RoomQuestion) -> Option<usize> {
        self.lesson_version.filter(|_| question.is_custom())
    }

    /// Returns the scored votes on a question.
    #[must_use]
    pub fn scored_votes(&self, question: &RoomQuestion) -> Votes {
        let wanted = (Some(question), self.version_of(question));
        let is_wanted =
            |scored: &&ScoredQuestion| (scored.question.as_ref(), scored.lesson_version) == wanted;
        let answers = self.scored.iter().filter(is_wanted).flat_map(|scored| &scored.answers);
        answers.map(|(id, chosen, _)| (*id, chosen.clone())).collect()
    }

    /// Returns each participant's latest vote on a question, whether or not it has been scored.
    #[must_use]
    pub fn latest_votes(&self, room: &Room, question: &RoomQuestion) -> Votes {
        let mut votes = self.scored_votes(question);
        if let Some(nth) = self.find_unscored(question) {
            votes.extend(self.unscored[nth].votes.clone());
        }
        if room.poll.as_ref().is_some_and(|poll| poll.question == *question) {
            votes.extend(room.votes.clone());
        }
        votes
    }

    fn find_unscored(&self, question: &RoomQuestion) -> Option<usize> {
        let wanted = (question, self.version_of(question));
        self.unscored.iter().position(|other| (&other.question, other.lesson_version) == wanted)
    }

    /// Returns whether the journal holds nothing.
    pub(crate) fn is_empty(&self) -> bool {
        self.posts.is_empty() && self.scored.is_empty() && self.unscored.is_empty()
    }

    /// Iterates over the cues that concern the host, each with the index of its post.
    pub(crate) fn cues(&self) -> impl Iterator<Item = (usize, Cue)> {
        (0..self.posts.len()).filter_map(|post| Some((post, self.cue(post)?)))
    }

    /// Returns the cue in the post with this index.
    pub(crate) fn cue(&self, post: usize) -> Option<Cue> {
        Cue::parse(&self.posts.get(post).filter(|post| post.by.is_none())?.text)
    }

    /// Adds the lesson's version to a journal of an earlier release. The first `outdated` scored
    /// questions are older than that version.
    pub(crate) fn recover_lesson_version(&mut self, outdated: usize) {
        if self.lesson_version.is_some() {
            return;
        }
        let version = (0..self.posts.len()).rev().find_map(|post| self.version_begun_by(post));
        self.lesson_version = version;
        for scored in Arc::make_mut(&mut self.scored).iter_mut().skip(outdated) {
            let is_custom = scored.question.as_ref().is_some_and(RoomQuestion::is_custom);
            scored.lesson_version = version.filter(|_| is_custom);
        }
    }

    fn version_begun_by(&self, post: usize) -> Option<usize> {
        match self.cue(post)? {
            Cue::Lesson(part) => part.begun_version(post),
            _ => None,
        }
    }

    /// Records the next entry of the log. `room` is the state before that entry.
    pub fn record(&mut self, room: &Room, entry: &RoomEntry) {
        match &entry.action {
            RoomAction::Post(text) => {
                let by = entry.by.filter(|_| !room.is_presenter(entry.by));
                let post = Post { by, text: text.clone() };
                self.bytes += post.bytes();
                Arc::make_mut(&mut self.posts).push(post);
                let begun = self.version_begun_by(self.posts.len() - 1);
                self.lesson_version = begun.or(self.lesson_version);
            }
            RoomAction::StartPoll(_) | RoomAction::DismissPoll => self.close_poll(room),
            RoomAction::Reveal { correct: Some(correct) } => {
                let is_correct = |chosen| {
                    room.poll.as_ref().is_some_and(|poll| poll.is_correct(chosen, correct))
                };
                let answers =
                    room.votes.iter().map(|(id, chosen)| (*id, chosen.clone(), is_correct(chosen)));
                let question = room.poll.as_ref().map(|poll| poll.question.clone());
                self.push_scored(question, correct.clone(), answers.collect());
            }
            RoomAction::Score(points) if self.has_space_for(room, points.len()) => {
                let answers = points.iter().map(|(id, correct)| (*id, BTreeSet::new(), *correct));
                self.push_scored(None, BTreeSet::new(), answers.collect());
            }
            _ => {}
        }
    }

    fn push_scored(
        &mut self,
        question: Option<RoomQuestion>,
        correct: BTreeSet<u8>,
        answers: Vec<(ParticipantId, BTreeSet<u8>, bool)>,
    ) {
        if !answers.is_empty() {
            let lesson_version = question.as_ref().and_then(|question| self.version_of(question));
            let scored = ScoredQuestion { question, lesson_version, correct, answers };
            Arc::make_mut(&mut self.scored).push(scored);
        }
    }

    /// Keeps the votes of the room's poll that have not been scored.
    fn close_poll(&mut self, room: &Room) {
        let Some(question) = room.poll.as_ref().map(|poll| poll.question.clone()) else { return };
        let (scored, mut votes) =
            (self.scored_votes(&question), self.latest_votes(room, &question));
        votes.retain(|id, chosen| scored.get(id) != Some(chosen));
        if let Some(nth) = self.find_unscored(&question) {
            self.unscored_mut().remove(nth);
        }
        if !votes.is_empty() {
            let lesson_version = self.version_of(&question);
            self.unscored_mut().push(UnscoredQuestion { question, lesson_version, votes });
        }
    }

    /// Returns whether this many answers fit besides the votes in the room's poll.
    fn has_space_for(&self, room: &Room, answers: usize) -> bool {
        let scored = self.scored.iter().map(|scored| scored.answers.len());
        let unscored = self.unscored.iter().map(|unscored| unscored.votes.len());
        scored.chain(unscored).sum::<usize>() + room.votes.len() + answers <= MAX_STORED_ANSWERS
    }

    /// Checks that the journal can accept a vote or a post. Any other action passes the check.
    ///
    /// Participants can post only while a round is open, and only as much as one round may use. So
    /// whatever happens in one round, the next one has space. The presenter has a higher size limit
    /// than participants do, and so can always stop a game or start another.
    pub(crate) fn check(
        &self,
        room: &Room,
        is_presenter: bool,
        action: &RoomAction,
    ) -> Result<(), RoomRejection> {
        let text = match action {
            RoomAction::Post(text) => text,
            RoomAction::Vote { .. } if !self.has_space_for(room, 1) => {
                return Err(RoomRejection::Full);
            }
            _ => return Ok(()),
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
}
