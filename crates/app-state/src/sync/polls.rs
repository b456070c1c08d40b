//! Keeps the room's poll on the question that the presenter's screen shows, and records when that screen
//! shows an answer. The scores follow from that record.

use std::collections::BTreeSet;

use cluster::{Envelope, Event, EventKind, NetworkEvent};
use lesson::seat::Topic;
use raft::Message;
use room::{Client, LessonPage, Poll, RoomAction, RoomQuestion, RoomToken};

use super::activity::Activity;
use super::custom_lesson::page_id;
use super::question::ReplyVote;
use crate::{AppState, Reading};

/// The question on the presenter's screen.
struct OpenQuestion {
    poll: Poll,
    /// The correct choices.
    correct: BTreeSet<u8>,
    /// Whether the answer is revealed.
    is_shown: bool,
}

/// Returns the actions that record which answer has appeared on the screen, and which have left it.
pub(super) fn answer_actions(
    state: &AppState,
    client: &Client,
    activity: Activity,
) -> Vec<RoomAction> {
    // While a lesson is being restored after a reload, no lesson is open.
    if state.lessons().lesson_to_resume().is_some() {
        return Vec::new();
    }
    let (room, recorded) = (client.room(), client.shown_answers());
    // The screen takes an exam question from the room.
    let is_from_room = room.exam_number().is_some() || shows_reply(state, client);
    let kept = room.poll.as_ref().filter(|_| is_from_room).map(|poll| &poll.question);
    let shown = asked(state, client)
        .filter(|open| open.is_shown && !is_from_room && !activity.replaces_stage());
    let on_screen = shown.as_ref().map(|open| &open.poll.question).or(kept);
    let gone = recorded.iter().filter(|question| Some(**question) != on_screen);
    let mut actions: Vec<_> = gone.copied().map(conceal).collect();
    if let Some(OpenQuestion { poll, correct, .. }) =
        shown.filter(|open| !recorded.contains(&&open.poll.question))
    {
        actions.push(RoomAction::Reveal {
            question: poll.question,
            correct: Some(correct),
            tapped_ms: None,
            concealed_ms: None,
        });
    }
    // Whatever the host would reject would otherwise be sent without end.
    actions.retain(|action| room.check(None, action).is_ok());
    actions
}

pub(super) fn conceal(question: &RoomQuestion) -> RoomAction {
    RoomAction::Conceal { question: question.clone(), tapped_ms: None }
}

/// Returns the action, if any, that opens or withdraws the room's poll to match `state`.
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
    // An exam takes precedence over a lesson, and a lesson that is being restored keeps its poll.
    if room.exam_number().is_some()
        || state.lessons().lesson_to_resume().is_some()
        || shows_reply(state, client)
    {
        return None;
    }
    let Some(OpenQuestion { poll, is_shown, .. }) =
        asked(state, client).filter(|open| !is_over(state, open))
    else {
        return withdraw;
    };
    // The same reply may now be at another position in the run.
    if room.poll.as_ref() == Some(&poll)
        && ReplyVote::asked_in(room) == ReplyVote::of(&poll.question)
    {
        return None;
    }
    let has_votes =
        room.journal.asked(&poll.question).is_some_and(|asked| asked.voters().next().is_some());
    if has_votes || !is_shown { Some(RoomAction::StartPoll(poll)) } else { withdraw }
}

/// Returns whether a page has started to play its answer, which the phones should follow on the
/// stage.
fn is_over(state: &AppState, open: &OpenQuestion) -> bool {
    let is_own = matches!(open.poll.question, RoomQuestion::Page(_)) && !open.poll.is_challenge();
    is_own
        && open.is_shown
        && state.lessons().open_reading().is_some_and(|reading| reading.steps().0 > 0)
}

/// Returns whether the room has revealed a server's reply, and the stage still shows that reply. This
/// does not depend on the verdict, which a tab loses when it reloads or takes over.
fn shows_reply(state: &AppState, client: &Client) -> bool {
    let is_shown = |(vote, reading): (ReplyVote, &Reading)| {
        Some(vote.page) == page_id(reading, client.page_key())
            && state.position().checked_sub(1) == Some(vote.position)
    };
    client.room().is_revealed()
        && state.playback().prompt().is_none()
        && ReplyVote::asked_in(client.room())
            .zip(state.lessons().open_reading())
            .is_some_and(is_shown)
}

/// Returns the question on the presenter's screen if its answer is still hidden.
pub(super) fn open_question(state: &AppState, client: &Client) -> Option<RoomQuestion> {
    if let Some(number) = client.room().exam_number() {
        return Some(RoomQuestion::Exam(number))
            .filter(|exam| !client.shown_answers().contains(&exam));
    }
    asked(state, client).filter(|open| !open.is_shown).map(|open| open.poll.question)
}

/// Returns the question of the open lesson's page, if it has one.
fn asked(state: &AppState, client: &Client) -> Option<OpenQuestion> {
    let reading = state.lessons().open_reading()?;
    let page = page_id(reading, client.page_key())?;
    // Participants who have seats answer for their own servers instead.
    let has_seats =
        client.room().participants.values().any(|participant| participant.seat.is_some());
    reply_question(state, page.clone(), client.page_key())
        .filter(|_| !has_seats)
        .or_else(|| page_question(reading, page))
}

/// Returns the question of how a server replies, if the open prompt or its verdict has it.
fn reply_question(
    state: &AppState,
    page: LessonPage,
    key: Option<RoomToken>,
) -> Option<OpenQuestion> {
    let (turn, is_shown) = match state.playback().prompt() {
        Some(prompt) => (&prompt.turn, false),
        None => (&state.seats().verdict().filter(|it| it.is_current(state.timeline()))?.turn, true),
    };
    let envelope = turn.message()?;
    let mut vote = ReplyVote {
        page,
        server: turn.server(),
        kind: envelope.message.kind(),
        message: envelope.id,
        position: state.position().checked_sub(is_shown.into())?,
        id: None,
    };
    let topic = if vote.is_about_role() { Topic::Role } else { Topic::Response };
    let question = turn.questions().iter().find(|it| it.topic == topic)?;
    let choices = vote.choices();
    let correct = choices.iter().position(|it| *it == question.correct)?;
    // The same message with the same answer is one question, whatever else has happened on the page.
    let opening = state.lessons().open_reading()?.opening_position()?;
    let steps = state.history().branch().steps(opening..vote.position);
    let describe = |envelope: &Envelope| {
        let is_heartbeat = matches!(&envelope.message, Message::AppendEntries(request) if request.entries.is_empty());
        format!(
            "{} {} {} {is_heartbeat}",
            envelope.from,
            envelope.to,
            envelope.message.kind().name()
        )
    };
    let message = describe(envelope);
    let is_alike = |event: &&Event| matches!(&event.kind, EventKind::Network(NetworkEvent::Delivered(earlier)) if describe(earlier) == message);
    let ordinal = steps.iter().flat_map(|step| step.events.iter()).filter(is_alike).count();
    let LessonPage { lesson, page } = &vote.page;
    let identity = format!("{lesson} {page} {message} {ordinal} {correct}");
    vote.id = Some(key?.disguise_text(&identity));
    let poll = Poll { question: vote.into(), choices: choices.len() as u8, several: false };
    Some(OpenQuestion { poll, correct: [correct as u8].into(), is_shown })
}

/// Returns the page's multiple-choice question or its challenge.
fn page_question(reading: &Reading, page: LessonPage) -> Option<OpenQuestion> {
    let poll = |choices| Poll { question: RoomQuestion::Page(page), choices, several: false };
    let is_shown = reading.shows_answer();
    if reading.lesson().pages[reading.page()].goal().is_some() {
        return Some(OpenQuestion { poll: poll(1), correct: [0].into(), is_shown });
    }
    let choices = reading.choices();
    (!choices.is_empty()).then(|| OpenQuestion {
        poll: poll(choices.len().try_into().unwrap_or(u8::MAX)),
        correct: (0..)
            .zip(choices)
            .filter(|(_, choice)| choice.is_correct)
            .map(|(nth, _)| nth)
            .collect(),
        is_shown,
    })
}
