//! What a room's results list: every answer outside the games, and the mistakes in both the games and
//! the votes.
//!
//! A vote on a server's reply means nothing without the state that the projector showed, so it counts
//! under its rule, as a question in a game does.

use std::collections::BTreeSet;

use role_play::results::{Subject, Tally, decisions, most_missed};
use role_play::{Decision, RolePlay};
use room::{Client, Journal, ParticipantId, RoomQuestion};

use super::question::Question;

/// A question that a participant got wrong, and its correct choices.
pub type MissedVote = (RoomQuestion, BTreeSet<u8>);

/// One participant's answer to a question outside the games.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecordedAnswer {
    /// The participant.
    pub participant: ParticipantId,
    /// The selected choices. They are empty for an answer on behalf of a server.
    pub chosen: BTreeSet<u8>,
    /// Whether the answer is correct, or `None` if it has not been scored.
    pub is_correct: Option<bool>,
}

/// A question outside the games, and its answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnsweredQuestion {
    /// The poll's question, or `None` if participants answered on behalf of a server.
    pub question: Option<RoomQuestion>,
    /// The version of the custom lesson that has the question.
    pub lesson_version: Option<usize>,
    /// The correct choices, or none if the answers have not been scored.
    pub correct: BTreeSet<u8>,
    /// The answers of the participants who are still in the room.
    pub answers: Vec<RecordedAnswer>,
}

/// Returns every answer outside the games. The scored questions come first, in log order.
#[must_use]
pub fn answered_questions(client: &Client) -> Vec<AnsweredQuestion> {
    let answer = |participant: &ParticipantId, chosen: &BTreeSet<u8>, is_correct| {
        let answer =
            RecordedAnswer { participant: *participant, chosen: chosen.clone(), is_correct };
        client.room().participants.contains_key(participant).then_some(answer)
    };
    let mut questions = Vec::new();
    for scored in client.journal().scored() {
        let answers = scored.answers.iter();
        let answers = answers.filter_map(|(id, chosen, point)| answer(id, chosen, Some(*point)));
        questions.push(AnsweredQuestion {
            question: scored.question.clone(),
            lesson_version: scored.lesson_version,
            correct: scored.correct.clone(),
            answers: answers.collect(),
        });
    }
    for unscored in client.journal().unscored(client.room()).iter() {
        let answers = unscored.votes.iter().filter_map(|(id, chosen)| answer(id, chosen, None));
        questions.push(AnsweredQuestion {
            question: Some(unscored.question.clone()),
            lesson_version: unscored.lesson_version,
            correct: BTreeSet::new(),
            answers: answers.collect(),
        });
    }
    questions
}

fn subject(
    question: &RoomQuestion,
    lesson_version: Option<usize>,
    correct: &BTreeSet<u8>,
) -> Option<Subject> {
    match Question::from(question) {
        Question::Reply(vote) => vote.topic().map(Subject::Rule),
        _ => Some(Subject::Poll {
            question: question.clone(),
            lesson_version,
            correct: correct.clone(),
        }),
    }
}

/// Returns the scored votes of the participants that `includes` selects, by question.
fn graded_votes(
    journal: &Journal,
    includes: impl Fn(ParticipantId) -> bool,
) -> impl Iterator<Item = (Subject, Tally)> {
    journal.scored().iter().filter_map(move |scored| {
        let answers = || scored.answers.iter().filter(|(id, ..)| includes(*id));
        let correct = answers().filter(|(.., is_correct)| *is_correct).count();
        let tally = Tally { correct, answered: answers().count() };
        Some((subject(scored.question.as_ref()?, scored.lesson_version, &scored.correct)?, tally))
    })
}

/// Returns the mistakes of the whole class, starting with the most frequent.
#[must_use]
pub fn of_class(journal: &Journal, play: &RolePlay) -> Vec<(Subject, Tally)> {
    most_missed(decisions(play).map(Decision::graded).chain(graded_votes(journal, |_| true)))
}

/// Returns the mistakes of one participant, starting with the most frequent, and the number of each.
/// `stored_votes` are those that an earlier release kept in the browser, because its journal lacked
/// them.
#[must_use]
pub fn of_participant(
    participant: ParticipantId,
    journal: &Journal,
    play: &RolePlay,
    stored_votes: &[MissedVote],
) -> Vec<(Subject, usize)> {
    let in_games = decisions(play).filter(|decision| decision.player == participant);
    let is_known = |question: &RoomQuestion| {
        journal.scored().iter().any(|scored| scored.question.as_ref() == Some(question))
    };
    let stored = stored_votes.iter().filter(|(question, _)| !is_known(question));
    let stored = stored.filter_map(|(question, correct)| subject(question, None, correct));
    let stored = stored.map(|subject| (subject, Tally { correct: 0, answered: 1 }));
    let in_votes = stored.chain(graded_votes(journal, |id| id == participant));
    let missed = most_missed(in_games.map(Decision::graded).chain(in_votes));
    missed.into_iter().map(|(subject, tally)| (subject, tally.wrong())).collect()
}
