//! What a room's results list: every answer outside the games, and the mistakes in both the games and
//! the votes.
//!
//! A vote on a server's reply means nothing without the state that the projector showed, so it counts
//! under its rule, as a question in a game does.

use std::collections::BTreeSet;

use role_play::results::{Subject, Tally, decisions, most_missed};
use role_play::{Decision, RolePlay};
use room::{AskedQuestion, GradedVote, ParticipantId, Room, RoomQuestion};

use super::question::ReplyVote;

/// A question outside the games, and its answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnsweredQuestion<'a> {
    /// The poll's question, or `None` if participants answered on behalf of a server.
    pub question: Option<&'a RoomQuestion>,
    /// The correct choices, or none if they have not been revealed.
    pub correct: &'a BTreeSet<u8>,
    /// Every answer of each participant, in order. An answer on behalf of a server has no choices.
    pub answers: Vec<(ParticipantId, GradedVote<'a>)>,
}

static NO_CHOICES: BTreeSet<u8> = BTreeSet::new();

fn with_votes<'a>(room: &'a Room, asked: &'a AskedQuestion) -> AnsweredQuestion<'a> {
    let votes = |id| room.graded_votes(asked, id).into_iter().map(move |vote| (id, vote));
    AnsweredQuestion {
        question: Some(&asked.poll.question),
        correct: asked.correct.as_ref().unwrap_or(&NO_CHOICES),
        answers: asked.voters().flat_map(votes).collect(),
    }
}

fn at_seat(points: &[(ParticipantId, bool)]) -> AnsweredQuestion<'static> {
    let answer = |&(id, is_correct): &(_, bool)| {
        (id, GradedVote { chosen: &NO_CHOICES, is_correct: Some(is_correct), is_late: false })
    };
    AnsweredQuestion {
        question: None,
        correct: &NO_CHOICES,
        answers: points.iter().map(answer).collect(),
    }
}

/// Returns every answer outside the games, starting with those on behalf of a server.
#[must_use]
pub fn answered_questions(room: &Room) -> Vec<AnsweredQuestion<'_>> {
    let polls = room.journal.questions.iter().map(|asked| with_votes(room, asked));
    let all = room.journal.seat_answers.iter().map(|points| at_seat(points)).chain(polls);
    all.filter(|asked| !asked.answers.is_empty()).collect()
}

/// Returns the mistakes of one participant or else of the whole class, starting with the most frequent.
#[must_use]
pub fn mistakes(
    room: &Room,
    play: &RolePlay,
    participant: Option<ParticipantId>,
) -> Vec<(Subject, Tally)> {
    let includes = |id: ParticipantId| participant.is_none_or(|participant| participant == id);
    let in_games = play.rounds().iter().flat_map(|round| decisions(room, round));
    let in_games = in_games.filter(|decision| includes(decision.player)).map(Decision::graded);
    let graded = |asked: AnsweredQuestion<'_>| {
        let question = asked.question?;
        let subject = match ReplyVote::of(question) {
            Some(vote) => Subject::Rule(vote.topic()?),
            None => Subject::Poll { question: question.clone(), correct: asked.correct.clone() },
        };
        let points = asked
            .answers
            .iter()
            .filter(|(id, _)| includes(*id))
            .filter_map(|(_, vote)| vote.is_correct);
        Some((
            subject,
            Tally {
                correct: points.clone().filter(|point| *point).count(),
                answered: points.count(),
            },
        ))
    };
    most_missed(in_games.chain(answered_questions(room).into_iter().filter_map(graded)))
}
