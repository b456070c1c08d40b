//! The votes on questions that are no longer open, which return if the question is asked again.
//!
//! The host returns them as ordinary log entries, so pages need no rule of their own for this. It
//! never reveals an answer: only the presenter decides whether a question is open.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::cue::Cue;
use crate::limits::MAX_ACTIONS_PER_ROOM;
use crate::model::action::{ParticipantId, Poll, RoomAction, RoomEntry, RoomQuestion};
use crate::model::journal::Journal;
use crate::model::state::Room;

/// The id that all custom lessons share.
const CUSTOM_LESSON: &str = "from-a-file";

/// The number of unscored questions whose votes are kept.
const MAX_QUESTIONS: usize = 200;

type Votes = BTreeMap<ParticipantId, BTreeSet<u8>>;

/// Actions that the host adds to the log, each with its author.
type Actions = Vec<(Option<ParticipantId>, RoomAction)>;

/// The votes that a room's journal lacks, because they have not been scored.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeptVotes {
    is_enabled: bool,
    /// The questions that were closed with such votes, oldest first.
    unscored: Vec<(RoomQuestion, Votes)>,
    /// The number of questions that had been scored when the custom lesson was last replaced.
    scored_before_lesson: usize,
}

fn is_custom(question: &RoomQuestion) -> bool {
    matches!(question, RoomQuestion::Page { lesson, .. } if lesson.starts_with(CUSTOM_LESSON))
}

impl KeptVotes {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Records the next entry of the log. `room` and `journal` are the state before that entry.
    pub(crate) fn record(&mut self, room: &Room, journal: &Journal, entry: &RoomEntry) {
        let cue = match &entry.action {
            RoomAction::Post(text) if room.is_presenter(entry.by) => Cue::parse(text),
            _ => None,
        };
        match cue {
            Some(Cue::KeepVotes) => self.is_enabled = true,
            Some(Cue::Lesson { offset: 0 }) => {
                self.unscored.retain(|(question, _)| !is_custom(question));
                self.scored_before_lesson = journal.scored().len();
            }
            Some(Cue::Lesson { .. }) | None => {}
        }
        let (Some(poll), RoomAction::StartPoll(_) | RoomAction::DismissPoll) =
            (&room.poll, &entry.action)
        else {
            return;
        };
        self.unscored.retain(|(question, _)| *question != poll.question);
        let (scored, mut votes) = (self.scored(poll, journal), room.votes.clone());
        votes.retain(|id, chosen| scored.get(id).map_or(!room.revealed, |first| first != chosen));
        if !votes.is_empty() {
            self.unscored.push((poll.question.clone(), votes));
            self.unscored.drain(..self.unscored.len().saturating_sub(MAX_QUESTIONS));
        }
    }

    /// Returns the votes on a poll's question that have been scored.
    fn scored(&self, poll: &Poll, journal: &Journal) -> Votes {
        let outdated = if is_custom(&poll.question) { self.scored_before_lesson } else { 0 };
        let scored = journal.scored().iter().skip(outdated).filter(|scored| {
            scored.question.as_ref() == Some(&poll.question) && poll.accepts(&scored.correct)
        });
        scored
            .flat_map(|scored| &scored.answers)
            .map(|(id, chosen, _)| (*id, chosen.clone()))
            .collect()
    }

    /// Returns the actions to log before and after an accepted action. `room` and `journal` are the
    /// state before that action.
    ///
    /// A poll starts with its question's earlier votes. A reveal scores every vote that the room
    /// holds, so the votes of those who already have a score are moved behind it.
    pub(crate) fn around(
        &self,
        room: &Room,
        journal: &Journal,
        action: &RoomAction,
    ) -> (Actions, Actions) {
        match (action, &room.poll) {
            _ if !self.is_enabled => Default::default(),
            (RoomAction::StartPoll(poll), open) if room.action_count < MAX_ACTIONS_PER_ROOM => {
                let mut votes = self.scored(poll, journal);
                if open.as_ref().is_some_and(|open| open.question == poll.question) {
                    votes.extend(room.votes.clone());
                } else if let Some((_, kept)) =
                    self.unscored.iter().find(|(question, _)| *question == poll.question)
                {
                    votes.extend(kept.clone());
                }
                votes.retain(|id, chosen| {
                    room.participants.contains_key(id) && poll.accepts(chosen)
                });
                (Vec::new(), cast(poll, votes))
            }
            (RoomAction::Reveal { correct: Some(_) }, Some(poll)) => {
                let scored = self.scored(poll, journal);
                let (repeated, new): (Votes, Votes) =
                    room.votes.clone().into_iter().partition(|(id, _)| scored.contains_key(id));
                if repeated.is_empty() {
                    return Default::default();
                }
                let clear = vec![(room.conductor, RoomAction::StartPoll(poll.clone()))];
                ([clear, cast(poll, new)].concat(), cast(poll, repeated))
            }
            _ => Default::default(),
        }
    }
}

fn cast(poll: &Poll, votes: Votes) -> Actions {
    let vote =
        |(id, chosen)| (Some(id), RoomAction::Vote { question: poll.question.clone(), chosen });
    votes.into_iter().map(vote).collect()
}
