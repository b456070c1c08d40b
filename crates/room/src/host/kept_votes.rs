//! The votes on questions that are no longer open, which return if the question is asked again.
//!
//! The host returns them as ordinary log entries, so pages need no rule of their own for this.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::limits::MAX_ACTIONS_PER_ROOM;
use crate::model::action::{ParticipantId, RoomAction, RoomEntry, RoomQuestion};
use crate::model::journal::Journal;
use crate::model::state::Room;

/// The presenter's post after which asking a question again returns its votes.
const KEEP_VOTES: &str = r#"{"cue":"keep-votes"}"#;

/// The beginning of a post that replaces the custom lesson.
const NEW_LESSON: &str = r#"{"cue":{"lesson":{"offset":0,"#;

/// The id that all custom lessons share.
const CUSTOM_LESSON: &str = "from-a-file";

/// The number of unscored questions whose votes are kept.
const MAX_QUESTIONS: usize = 200;

type Votes = BTreeMap<ParticipantId, BTreeSet<u8>>;

/// The votes that a room's journal lacks, because their questions have not been scored.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeptVotes {
    is_enabled: bool,
    /// The questions that were closed before their answer was revealed, oldest first.
    unscored: Vec<(RoomQuestion, Votes)>,
    /// The number of questions that had been scored when the custom lesson was last replaced.
    scored_before_lesson: usize,
}

fn is_custom(question: &RoomQuestion) -> bool {
    matches!(question, RoomQuestion::Page { lesson, .. } if lesson.starts_with(CUSTOM_LESSON))
}

impl KeptVotes {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Records the next entry of the log. `room` and `journal` are the state before that entry.
    pub fn record(&mut self, room: &Room, journal: &Journal, entry: &RoomEntry) {
        if let Some(text) = entry.act.as_post().filter(|_| room.is_presenter(entry.by)) {
            self.is_enabled |= text == KEEP_VOTES;
            if text.starts_with(NEW_LESSON) {
                self.unscored.retain(|(question, _)| !is_custom(question));
                self.scored_before_lesson = journal.scored().len();
            }
        }
        let (Some(poll), RoomAction::Ask(_) | RoomAction::PutAway) = (&room.poll, &entry.act)
        else {
            return;
        };
        self.unscored.retain(|(question, _)| *question != poll.question);
        if !room.revealed && !room.votes.is_empty() {
            self.unscored.push((poll.question.clone(), room.votes.clone()));
            self.unscored.drain(..self.unscored.len().saturating_sub(MAX_QUESTIONS));
        }
    }

    /// Returns the actions, with their authors, that restore the poll that has just been started.
    /// For a scored question the reveal comes first, so that the votes are not scored again.
    pub fn restore(
        &self,
        room: &Room,
        journal: &Journal,
    ) -> Vec<(Option<ParticipantId>, RoomAction)> {
        let has_space = room.acts < MAX_ACTIONS_PER_ROOM;
        let Some(poll) = room.poll.as_ref().filter(|_| self.is_enabled && has_space) else {
            return Vec::new();
        };
        let outdated = if is_custom(&poll.question) { self.scored_before_lesson } else { 0 };
        let scored = journal.scored().iter().skip(outdated).rfind(|scored| {
            scored.question.as_ref() == Some(&poll.question) && poll.accepts(&scored.right)
        });
        let votes: Votes = match scored {
            Some(it) => it.answers.iter().map(|(id, chosen, _)| (*id, chosen.clone())).collect(),
            None => {
                let kept = self.unscored.iter().find(|(question, _)| *question == poll.question);
                kept.map(|(_, votes)| votes.clone()).unwrap_or_default()
            }
        };
        let reveal =
            scored.map(|it| (room.conductor, RoomAction::Reveal { right: Some(it.right.clone()) }));
        let votes = votes
            .into_iter()
            .filter(|(id, chosen)| room.participants.contains_key(id) && poll.accepts(chosen))
            .map(|(id, chosen)| {
                (Some(id), RoomAction::Vote { question: poll.question.clone(), chosen })
            });
        reveal.into_iter().chain(votes).collect()
    }
}
