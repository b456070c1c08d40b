//! Keeps the room's poll on the question that the presenter's screen shows. The host keeps the votes
//! of a poll that is withdrawn, and returns them when its question is asked again.
//!
//! The presenter's screen alone decides whether the answer is revealed. The room follows it in both
//! directions.

use std::collections::BTreeSet;

use lesson::PageChoice;
use lesson::seat::Topic;
use room::{Client, Poll, Room, RoomAction, RoomQuestion};

use super::activity::Activity;
use super::question::ReplyVote;
use crate::{AppState, Reading};

/// The question on the presenter's screen.
pub(super) struct OpenQuestion {
    pub(super) poll: Poll,
    /// The correct choices.
    pub(super) correct: Option<BTreeSet<u8>>,
    /// Whether the answer is revealed.
    pub(super) is_shown: bool,
}

/// Returns the action, if any, that opens, reveals or withdraws the room's poll to match `state`.
pub(super) fn poll_action(
    state: &AppState,
    client: &Client,
    activity: Activity,
) -> Option<RoomAction> {
    let room = client.room();
    let withdraw = room.poll.is_some().then_some(RoomAction::DismissPoll);
    if activity.replaces_stage() {
        return withdraw;
    }
    // An exam takes precedence over a lesson. While a lesson is being restored after a reload, no
    // lesson is open, so we would withdraw its poll by mistake.
    if room.exam_number().is_some()
        || state.lessons().lesson_to_resume().is_some()
        || shows_reply(state, room)
    {
        return None;
    }
    let Some(OpenQuestion { poll, correct, is_shown }) = asked(state, room) else {
        return withdraw;
    };
    if room.poll.as_ref() != Some(&poll) || (room.revealed && !is_shown) {
        let has_votes_to_show =
            !is_shown || !client.journal().scored_votes(&poll.question).is_empty();
        return if has_votes_to_show && !is_over(state, &poll) {
            Some(RoomAction::StartPoll(poll))
        } else {
            withdraw
        };
    }
    if !room.revealed {
        return is_shown.then_some(RoomAction::Reveal { correct });
    }
    withdraw.filter(|_| is_over(state, &poll))
}

/// Returns whether a page has started to play its answer, which the phones should follow on the
/// stage.
fn is_over(state: &AppState, poll: &Poll) -> bool {
    let is_playing_answer = |it: &Reading| {
        question_id(it) == poll.question && !it.has_open_question() && it.steps().0 > 0
    };
    !poll.is_challenge() && state.lessons().open_reading().is_some_and(is_playing_answer)
}

/// Returns whether the room has revealed a server's reply, and the stage still shows that reply. This
/// does not depend on the verdict, which a tab loses when it reloads or takes over.
fn shows_reply(state: &AppState, room: &Room) -> bool {
    let vote = ReplyVote::asked_in(room);
    let is_shown = |(vote, reading): (ReplyVote, &Reading)| {
        (vote.lesson.as_str(), vote.page) == (reading.lesson().slug.as_str(), reading.page())
            && state.position().checked_sub(1) == Some(vote.position)
    };
    room.revealed
        && state.playback().prompt().is_none()
        && vote.zip(state.lessons().open_reading()).is_some_and(is_shown)
}

/// Returns the question on the presenter's screen if its answer is still hidden.
pub(super) fn open_question(state: &AppState, room: &Room) -> Option<RoomQuestion> {
    if let Some(number) = room.exam_number() {
        return (!room.revealed).then_some(RoomQuestion::Exam(number));
    }
    asked(state, room).filter(|it| !it.is_shown).map(|it| it.poll.question)
}

/// Returns the question of the open lesson's page, if it has one.
pub(super) fn asked(state: &AppState, room: &Room) -> Option<OpenQuestion> {
    let reading = state.lessons().open_reading()?;
    // Participants who have seats answer for their own servers instead.
    let has_seats = room.participants.values().any(|it| it.seat.is_some());
    reply_question(state, reading).filter(|_| !has_seats).or_else(|| page_question(reading))
}

/// Returns the question of how a server replies, if the open prompt or its verdict has it.
fn reply_question(state: &AppState, reading: &Reading) -> Option<OpenQuestion> {
    let (turn, is_shown) = match state.playback().prompt() {
        Some(prompt) => (&prompt.turn, false),
        None => (&state.seats().verdict().filter(|it| it.is_current(state.timeline()))?.turn, true),
    };
    let envelope = turn.message()?;
    let vote = ReplyVote {
        lesson: reading.lesson().slug.clone(),
        page: reading.page(),
        server: turn.server(),
        kind: envelope.message.kind(),
        message: envelope.id,
        position: state.position().checked_sub(is_shown.into())?,
    };
    let topic = if vote.is_about_role() { Topic::Role } else { Topic::Response };
    let question = turn.questions().iter().find(|it| it.topic == topic)?;
    let choices = vote.choices();
    let correct = choices.iter().position(|it| *it == question.correct)?;
    let poll = Poll { question: vote.into(), choices: choices.len() as u8, several: false };
    Some(OpenQuestion { poll, correct: Some([correct as u8].into()), is_shown })
}

/// Returns the page's multiple-choice question or its challenge.
fn page_question(reading: &Reading) -> Option<OpenQuestion> {
    let poll = |choices| Poll { question: question_id(reading), choices, several: false };
    if reading.lesson().pages[reading.page()].goal().is_some() {
        return Some(OpenQuestion {
            poll: poll(1),
            correct: Some([0].into()),
            is_shown: reading.steps().0 > 0,
        });
    }
    let choices = reading.choices();
    (!choices.is_empty()).then(|| OpenQuestion {
        poll: poll(choices.len().try_into().unwrap_or(u8::MAX)),
        correct: correct_choices(choices),
        is_shown: !reading.has_open_question(),
    })
}

/// Returns the choices with which a vote on a page's question scores.
pub(super) fn correct_choices(choices: &[PageChoice]) -> Option<BTreeSet<u8>> {
    Some((0..).zip(choices).filter(|(_, choice)| choice.is_correct).map(|(nth, _)| nth).collect())
}

/// Returns the identifier that the room uses for the question on the current lesson page.
pub(super) fn question_id(reading: &Reading) -> RoomQuestion {
    RoomQuestion::Page { lesson: reading.lesson().slug.clone(), page: reading.page() }
}
