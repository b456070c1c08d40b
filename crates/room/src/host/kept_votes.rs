//! Returns the earlier votes on a question when it is asked again.
//!
//! The host returns them as ordinary log entries, so pages need no rule of their own for this. It
//! never reveals an answer: only the presenter decides whether a question is open.

use serde::{Deserialize, Serialize};

use crate::limits::MAX_ACTIONS_PER_ROOM;
use crate::model::action::{ParticipantId, Poll, RoomAction, RoomQuestion};
use crate::model::journal::{Journal, UnscoredQuestion, Votes};
use crate::model::state::Room;

/// Actions that the host adds to the log, each with its author.
pub type Actions = Vec<(Option<ParticipantId>, RoomAction)>;

/// A room's setting for the votes on a question that is asked again.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeptVotes {
    /// Whether the presenter has asked for those votes to return.
    pub is_enabled: bool,
    /// In a room of an earlier release, the unscored votes.
    #[serde(default, skip_serializing)]
    unscored: Vec<(RoomQuestion, Votes)>,
    /// In a room of an earlier release, the number of questions that had been scored when the
    /// custom lesson was last replaced.
    #[serde(default, skip_serializing)]
    scored_before_lesson: usize,
}

impl KeptVotes {
    pub(crate) fn is_empty(&self) -> bool {
        !self.is_enabled
    }

    /// Moves what an earlier release stored here to the journal.
    pub(crate) fn migrate(&mut self, journal: &mut Journal) {
        journal.recover_lesson_version(std::mem::take(&mut self.scored_before_lesson));
        for (question, votes) in std::mem::take(&mut self.unscored) {
            let lesson_version = journal.version_of(&question);
            journal.unscored_mut().push(UnscoredQuestion { question, lesson_version, votes });
        }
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
            (RoomAction::StartPoll(poll), _) if room.action_count < MAX_ACTIONS_PER_ROOM => {
                let mut votes = journal.latest_votes(room, &poll.question);
                votes.retain(|id, chosen| {
                    room.participants.contains_key(id) && poll.accepts(chosen)
                });
                (Vec::new(), cast(poll, votes))
            }
            (RoomAction::Reveal { correct: Some(_) }, Some(poll)) => {
                let scored = journal.scored_votes(&poll.question);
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
