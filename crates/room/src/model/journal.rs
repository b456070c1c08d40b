//! The journal: the part of a room's history that survives log compaction.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::member::ParticipantId;
use super::moves::Move;
use super::question::{Poll, RoomQuestion};
use super::rejection::RoomRejection;
use super::votes::AskedQuestion;
use crate::limits::{
    MAX_ANSWER_BYTES, MAX_CHOICES, MAX_MOVES, MAX_PARTICIPANTS, MAX_ROUND_MOVES, MAX_ROUNDS,
    RESERVED_PRESENTER_MOVES,
};

/// A room's moves and answers. A participant's copy has only their own answers. It is cheap to clone.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Journal {
    /// The moves in the games, each with the participant who made it, or `None` for the presenter.
    pub moves: Arc<Vec<(Option<ParticipantId>, Move)>>,
    /// The questions, in the order in which they were first asked.
    pub questions: Vec<Arc<AskedQuestion>>,
    /// For each prompt of a seat, who answered it and whether they were correct.
    pub seat_answers: Arc<Vec<Vec<(ParticipantId, bool)>>>,
    /// The number of votes and answers, for their limit.
    pub(crate) answer_count: usize,
}

impl Journal {
    /// Returns what the room knows about a question.
    #[must_use]
    pub fn asked(&self, question: &RoomQuestion) -> Option<&AskedQuestion> {
        Some(&self.questions[self.position(question)?])
    }

    fn position(&self, question: &RoomQuestion) -> Option<usize> {
        self.questions.iter().rposition(|asked| asked.poll.question == *question)
    }

    /// Returns the record of a question, which is added if it is new.
    pub(crate) fn asked_mut(&mut self, question: &RoomQuestion) -> &mut AskedQuestion {
        let nth = self.position(question).unwrap_or_else(|| {
            let poll = Poll { question: question.clone(), choices: 0, several: false };
            self.questions.push(AskedQuestion::new(poll).into());
            self.questions.len() - 1
        });
        Arc::make_mut(&mut self.questions[nth])
    }

    /// Deletes a participant's votes and answers. Their moves stay, because the games depend on them.
    pub(crate) fn forget(&mut self, id: ParticipantId) {
        for asked in self.questions.iter_mut().filter(|asked| asked.votes.contains_key(&id)) {
            let votes = Arc::make_mut(asked).votes.remove(&id).unwrap_or_default();
            self.answer_count = self.answer_count.saturating_sub(votes.len());
        }
        for answers in Arc::make_mut(&mut self.seat_answers) {
            answers.retain(|(by, _)| *by != id);
        }
    }

    /// Returns the number of the participants' moves in the round in progress, if there is one.
    fn moves_in_round(&self) -> Option<usize> {
        let by_presenter = || self.moves.iter().filter(|(by, _)| by.is_none());
        let is_boundary =
            |next: &Move| matches!(next, Move::Start { .. } | Move::Stop | Move::Resume);
        by_presenter()
            .rfind(|(_, next)| is_boundary(next))
            .filter(|(_, last)| *last != Move::Stop)?;
        let start =
            self.moves.iter().rposition(|entry| matches!(entry, (None, Move::Start { .. })))?;
        Some(self.moves[start..].iter().filter(|(by, _)| by.is_some()).count())
    }

    /// Checks that the journal can accept a move.
    ///
    /// Participants can move only while a round is open, and only as often as one round allows, so a flood
    /// leaves space for the next round. The presenter can always stop a game.
    pub(crate) fn check_move(&self, is_presenter: bool, next: &Move) -> Result<(), RoomRejection> {
        let has_space = match next {
            Move::Play { answers, .. } if answers.len() > MAX_CHOICES.into() => {
                return Err(RoomRejection::TooLong);
            }
            Move::Start { .. } if !is_presenter => return Err(RoomRejection::OnlyPresenter),
            Move::Start { game, rules, players, .. } => {
                let rounds = self.moves.iter().filter(|(_, old)| matches!(old, Move::Start { .. }));
                game.len() + rules.as_ref().map_or(0, String::len) <= MAX_ANSWER_BYTES
                    && players.len() <= MAX_PARTICIPANTS
                    && rounds.count() < MAX_ROUNDS
            }
            _ if is_presenter => self.moves.len() < MAX_MOVES + RESERVED_PRESENTER_MOVES,
            _ => {
                self.moves_in_round().ok_or(RoomRejection::TooLate)? < MAX_ROUND_MOVES
                    && self.moves.len() < MAX_MOVES
            }
        };
        has_space.ok_or(RoomRejection::Full)
    }

    /// Returns whether the participants have made far more moves in the open round than a game needs.
    #[must_use]
    pub fn is_round_flooded(&self) -> bool {
        self.moves_in_round().is_some_and(|moves| moves > MAX_ROUND_MOVES * 2 / 5)
    }
}
