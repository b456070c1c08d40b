//! The mistakes that a room's results list, from both the games and the votes.
//!
//! A vote on a server's reply means nothing without the state that the projector showed, so it counts
//! under its rule, as a question in a game does.

use std::collections::BTreeSet;

use role_play::results::{Subject, Tally, decisions, most_missed};
use role_play::{Decision, RolePlay};
use room::{Journal, ParticipantId, RoomQuestion};

use super::question::Question;

/// A question that a participant got wrong, and its correct choices.
pub type MissedVote = (RoomQuestion, BTreeSet<u8>);

fn subject(question: &RoomQuestion, correct: &BTreeSet<u8>) -> Option<Subject> {
    match Question::from(question) {
        Question::Reply(vote) => vote.topic().map(Subject::Rule),
        _ => Some(Subject::Poll(question.clone(), correct.clone())),
    }
}

/// Returns the mistakes of the whole class, starting with the most frequent.
#[must_use]
pub fn of_class(journal: &Journal, play: &RolePlay) -> Vec<(Subject, Tally)> {
    let votes = journal.scored().iter().filter_map(|scored| {
        let correct = scored.answers.iter().filter(|(.., is_correct)| *is_correct).count();
        let tally = Tally { correct, answered: scored.answers.len() };
        Some((subject(scored.question.as_ref()?, &scored.correct)?, tally))
    });
    most_missed(decisions(play).map(Decision::graded).chain(votes))
}

/// Returns the mistakes of one participant, starting with the most frequent, and the number of each.
#[must_use]
pub fn of_participant(
    participant: ParticipantId,
    play: &RolePlay,
    missed_votes: &[MissedVote],
) -> Vec<(Subject, usize)> {
    let in_games = decisions(play).filter(|decision| decision.player == participant);
    let subjects = missed_votes.iter().filter_map(|(question, correct)| subject(question, correct));
    let in_votes = subjects.map(|subject| (subject, Tally { correct: 0, answered: 1 }));
    let missed = most_missed(in_games.map(Decision::graded).chain(in_votes));
    missed.into_iter().map(|(subject, tally)| (subject, tally.wrong())).collect()
}
