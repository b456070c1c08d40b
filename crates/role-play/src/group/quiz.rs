//! Decides which of an input's questions a player has to answer.
//!
//! Once a player has shown that they can handle a kind of input correctly, they have *mastered*
//! that situation. Their later tasks of the same kind are *routine* and have no questions, apart
//! from the decisions that the games are meant to practice.

use room::ParticipantId;

use crate::game::Game;
use crate::inputs::Input;
use crate::question::{Choice, Decision, Question, Situation, Topic};
use crate::rules::Rules;

/// The answers that a group's players have given.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Quiz {
    game: Game,
    rules: Rules,
    pub(super) decisions: Vec<Decision>,
    /// The situations that players have handled correctly. The same pair appears once for each time
    /// that the player got the situation right.
    mastered: Vec<(ParticipantId, Situation)>,
}

impl Quiz {
    pub(super) fn new(game: Game, rules: Rules) -> Self {
        Self { game, rules, decisions: Vec::new(), mastered: Vec::new() }
    }

    /// Records a player's answers to the questions of one task.
    pub(super) fn record(&mut self, situation: &Situation, decisions: &[Decision]) {
        if let Some(first) = decisions.first()
            && decisions.iter().all(Decision::is_correct)
        {
            self.mastered.push((first.player, situation.clone()));
        }
        self.decisions.extend_from_slice(decisions);
    }

    /// Returns whether a player has to answer a question about an input.
    pub(super) fn asks(
        &self,
        player: ParticipantId,
        input: &Input,
        situation: &Situation,
        question: &Question,
    ) -> bool {
        let is_new = !self.has_mastered(player, input, situation);
        if self.rules == Rules::V1 {
            return is_new;
        }
        match (&question.correct, question.topic) {
            // Most requests in Raft succeed. Asking about each of them would reward a player who
            // accepts without reading.
            (Choice::Reply(is_yes), _) => !(*is_yes && self.has_just_accepted(player)),
            // Under joint consensus, replies that look alike count toward different majorities.
            (_, Topic::CountVotes | Topic::AdvanceCommit) if situation.is_joint() => true,
            (_, Topic::AdvanceCommit) if self.game == Game::Replication => true,
            _ => is_new,
        }
    }

    /// Returns whether a player has handled a situation correctly: twice if the input is an RPC
    /// request, and once otherwise.
    fn has_mastered(&self, player: ParticipantId, input: &Input, situation: &Situation) -> bool {
        let is_request = matches!(input, Input::Message(it) if !it.message.kind().is_reply());
        let successes = self.mastered.iter().filter(|it| it.0 == player && it.1 == *situation);
        successes.count() > usize::from(is_request)
    }

    /// Returns whether a player's latest reply correctly granted a vote or accepted entries.
    fn has_just_accepted(&self, player: ParticipantId) -> bool {
        let is_reply = |it: &&Decision| it.player == player && matches!(it.given, Choice::Reply(_));
        let latest = self.decisions.iter().rfind(is_reply);
        latest.is_some_and(|it| it.is_correct() && it.given == Choice::Reply(true))
    }
}
