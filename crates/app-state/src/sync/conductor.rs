//! Drives one group of a room. This code runs in the presenter's browser tab, where it applies the
//! participants' requests and publishes the results.

use std::collections::{BTreeMap, BTreeSet};

use cluster::{Command, EnvelopeId};
use lesson::seat::Answer;
use raft::{Micros, ServerSet};
use room::{
    GroupView, ParticipantId, Room, RoomAction, RoomGroup, RoomSeat, RoomToken, SeatRequest,
    SharedSeatRule, ShownLesson,
};

use super::follower::seats_at;
use super::writer::{PublishError, RunWriter};
use crate::{
    Action, AppState, ClockAction, ClusterAction, LessonAction, Prompt, Reading, RunAction,
    SeatAction,
};

/// The minimum interval between updates while the clock is running, in milliseconds.
const MIN_UPDATE_INTERVAL_MS: u64 = 100;

/// How long we wait for an answer after everyone at a seat has disconnected, in milliseconds. This
/// gives a participant enough time to reload the page.
const MAX_ABSENCE_MS: u64 = 30_000;

/// An upper bound on the number of `Forward` actions needed to get through one line of a lesson's
/// script.
const MAX_FORWARDS_PER_LINE: usize = 1_000;

/// The values that determine whether we can deliver a message that a participant has asked to send.
/// They are the ID of the newest request, the position in the history, and the progress through the
/// lesson (its page and step counts).
type DeliveryInputs = (u64, u64, Option<(usize, (usize, usize))>);

/// The state needed to drive one group.
#[derive(Clone, Debug, Default)]
pub struct Conductor {
    /// The zero-based group number.
    group: u8,
    writer: RunWriter,
    /// Whether this tab has caught up with the room since it started conducting.
    has_caught_up: bool,
    /// The seats that participants occupied the last time we checked.
    seats: ServerSet,
    /// The ID of the last request that was handled.
    last_handled: u64,
    /// The ID of the newest request at the time the last prompt was answered. Only later requests
    /// count as answers to the next prompt.
    last_answered: u64,
    /// The inputs of the last delivery attempt.
    last_attempt: Option<DeliveryInputs>,
    publish_error: Option<PublishError>,
    /// The time of the last update, in milliseconds.
    last_update_ms: u64,
    /// When the current prompt opened: the position in the history and the wall-clock time in
    /// milliseconds.
    prompt: Option<(u64, u64)>,
    /// The seats whose participants have all disconnected. Each seat maps to the time when we
    /// noticed this, in milliseconds.
    absent_since: BTreeMap<RoomSeat, u64>,
}

/// The actions that a [`Conductor`] asks its caller to perform next.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ConductorStep {
    /// The actions to apply to the group's state.
    pub actions: Vec<Action>,
    /// The action to send to the room.
    pub room_action: Option<RoomAction>,
}

impl Conductor {
    /// Creates a conductor for the given group. Groups are numbered from 0.
    #[must_use]
    pub fn new(group: u8) -> Self {
        Self { group, ..Self::default() }
    }

    /// Sets the secret with which the pages of a custom lesson get their IDs.
    pub(super) fn set_page_key(&mut self, key: Option<RoomToken>) {
        self.writer.page_key = key;
    }

    /// Returns the reason why the run cannot be published, if there is one. Until that is resolved,
    /// the participants keep seeing the last successful update.
    pub(crate) fn publish_error(&self) -> Option<PublishError> {
        self.publish_error
    }

    /// Returns whether the group's state has reached the position that the room last saw.
    pub(super) fn has_caught_up(&self) -> bool {
        self.has_caught_up
    }

    /// Returns what to do next in this group, or `None` if there is nothing to do. `now` is the
    /// group's virtual time. `connected` lists the participants who are online, and `now_ms` is the
    /// wall-clock time.
    pub fn next(
        &mut self,
        state: &AppState,
        room: &Room,
        connected: &[ParticipantId],
        now: Micros,
        now_ms: u64,
    ) -> Option<ConductorStep> {
        let empty = RoomGroup::default();
        let group = room.groups.get(usize::from(self.group)).unwrap_or(&empty);
        self.last_handled = self.last_handled.max(group.shown.processed_through);
        if !self.has_caught_up {
            // After a reload, the lesson loads slightly later than the room.
            if state.lessons.lesson_to_resume().is_some() && is_behind(state, &group.shown) {
                return None;
            }
            self.has_caught_up = true;
            if let Some(caught_up) = caught_up_with(state, &group.shown) {
                return Some(ConductorStep {
                    actions: vec![RunAction::Mirror(caught_up.into()).into()],
                    room_action: None,
                });
            }
        }
        let seats = seats_at(room, self.group).intersection(state.cluster().servers());
        let have_seats_changed = std::mem::replace(&mut self.seats, seats) != seats;
        // While the clock runs in a lesson, the lesson decides which seats are taken. Give the
        // participants their seats back once the cluster is holding messages for manual delivery,
        // or once the lesson closes.
        let has_lost_seats =
            !seats.is_empty() && (state.timeline.is_holding() || !state.lessons.is_open());
        if state.seats.taken() != seats && (have_seats_changed || has_lost_seats) {
            return Some(ConductorStep {
                actions: vec![SeatAction::TakeOnly(seats).into()],
                room_action: None,
            });
        }
        self.track_absent_seats(room, connected, now_ms);
        let Some(prompt) = state.playback.prompt() else {
            self.prompt = None;
            return self
                .deliver_requested(state, group)
                .or_else(|| self.publish(state, group, now, now_ms));
        };
        let since = match self.prompt {
            Some((position, since)) if position == state.position() => since,
            _ => now_ms,
        };
        self.prompt = Some((state.position(), since));
        let limit_ms = u64::from(room.answering.limit_s) * 1_000;
        let has_timed_out = limit_ms > 0 && now_ms.saturating_sub(since) >= limit_ms;
        let is_seat_abandoned = self.absent_since.iter().any(|(seat, since)| {
            usize::from(seat.server) == prompt.turn.server().number()
                && now_ms >= since + MAX_ABSENCE_MS
        });
        self.answer(state, prompt, room, group, connected, has_timed_out || is_seat_abandoned)
            .or_else(|| self.publish(state, group, now, now_ms))
    }

    fn track_absent_seats(&mut self, room: &Room, connected: &[ParticipantId], now_ms: u64) {
        let present: BTreeSet<RoomSeat> =
            connected.iter().filter_map(|id| room.seat_of(*id)).collect();
        let absent = room.seats_at(self.group).filter(|seat| !present.contains(seat));
        self.absent_since =
            absent.map(|seat| (seat, *self.absent_since.get(&seat).unwrap_or(&now_ms))).collect();
    }

    /// Returns the step that delivers the next message that a participant has requested.
    /// Participants can only request the delivery of messages from their own server. A message is
    /// postponed if delivering it would make the run diverge from the lesson.
    fn deliver_requested(&mut self, state: &AppState, group: &RoomGroup) -> Option<ConductorStep> {
        if state.playback.animation().is_some() {
            return None;
        }
        let deliverable = |request: &SeatRequest| {
            let RoomAction::Deliver { message: id } = request.action else { return None };
            let message = state.cluster().network().envelope(EnvelopeId(id))?;
            let is_own = message.from.number() == usize::from(request.seat.server);
            let can_deliver = || state.cluster().check(&Command::Deliver(message.id)).is_ok();
            (is_own && can_deliver()).then_some((request.number, message.id))
        };
        let last = group.requests.last().map_or(0, |request| request.number);
        let lesson = state.lessons.open_reading().map(|reading| (reading.page(), reading.steps()));
        // Retrying is pointless if nothing has changed.
        let inputs = Some((last, state.position(), lesson));
        if std::mem::replace(&mut self.last_attempt, inputs) == inputs {
            return None;
        }
        let pending: Vec<_> = group.requests.iter().filter_map(deliverable).collect();
        let settled = pending.first().map_or(last, |(number, _)| number - 1);
        self.last_handled = self.last_handled.max(settled);
        let (_, message) =
            pending.into_iter().find(|(_, message)| !derails_lesson(state, *message))?;
        Some(ConductorStep {
            actions: vec![ClusterAction::Deliver(message).into()],
            room_action: None,
        })
    }

    /// Returns the step that answers the prompt, once enough participants have answered or
    /// `has_timed_out` is set. The most common answer wins. If no one has answered, the correct
    /// answer is revealed.
    fn answer(
        &mut self,
        state: &AppState,
        prompt: &Prompt,
        room: &Room,
        group: &RoomGroup,
        connected: &[ParticipantId],
        has_timed_out: bool,
    ) -> Option<ConductorStep> {
        let server = prompt.turn.server().number();
        let is_at_seat =
            |seat: RoomSeat| (seat.group, usize::from(seat.server)) == (self.group, server);
        let submitted: Vec<(&SeatRequest, &str)> = group
            .requests
            .iter()
            .filter(|request| request.number > self.last_answered && is_at_seat(request.seat))
            .filter_map(|request| match &request.action {
                RoomAction::Answer { position, answers } if *position == state.position() => {
                    Some((request, answers.as_str()))
                }
                _ => None,
            })
            .collect();
        let participants =
            || connected.iter().filter(|id| room.seat_of(**id).is_some_and(is_at_seat)).count();
        let required = match room.answering.shared_seat_rule {
            SharedSeatRule::First => 1,
            SharedSeatRule::Majority => participants().max(1),
        };
        if submitted.len() < required && !has_timed_out {
            return None;
        }
        self.last_answered =
            group.requests.last().map_or(self.last_answered, |request| request.number);
        let parse = |answers: &str| parse_answers(prompt, answers);
        let points: Vec<_> = submitted
            .iter()
            .filter_map(|(request, text)| Some((request.by, is_correct(prompt, &parse(text)?))))
            .collect();
        let chosen = most_common(submitted.iter().map(|(_, text)| *text)).and_then(parse);
        let Some(answers) = chosen else {
            return Some(ConductorStep {
                actions: vec![SeatAction::Reveal.into()],
                room_action: None,
            });
        };
        let answer = if room.answering.applies_wrong_answers {
            SeatAction::AnswerUncorrected
        } else {
            SeatAction::Answer
        };
        let choose = |(nth, answer)| SeatAction::Choose(nth, answer).into();
        let mut actions: Vec<Action> = answers.into_iter().enumerate().map(choose).collect();
        actions.push(answer.into());
        Some(ConductorStep { actions, room_action: Some(RoomAction::Score(points)) })
    }

    fn publish(
        &mut self,
        state: &AppState,
        group: &RoomGroup,
        now: Micros,
        now_ms: u64,
    ) -> Option<ConductorStep> {
        if state.is_playing() && now_ms.saturating_sub(self.last_update_ms) < MIN_UPDATE_INTERVAL_MS
        {
            return None;
        }
        let update = self.writer.update(state, now, self.group, group, self.last_handled);
        self.publish_error = update.as_ref().err().copied();
        let published = update.ok()??;
        self.last_update_ms = now_ms;
        Some(ConductorStep { actions: Vec::new(), room_action: Some(RoomAction::Show(published)) })
    }
}

/// Returns whether this tab is behind the published state. It is behind if it is at an earlier
/// position. It is also behind if it is at the same position but has not yet opened the prompt that
/// the room is waiting on.
fn is_behind(state: &AppState, published: &GroupView) -> bool {
    (state.position(), state.playback.prompt().is_some())
        < (published.position, !published.pending_question.is_empty())
}

/// Replays the current line of the lesson's script up to the room's position. A reload rewinds to
/// the start of the line, so without this the participants would have to answer the same prompts
/// again. Returns `None` if the line does not reach that position.
fn caught_up_with(state: &AppState, published: &GroupView) -> Option<AppState> {
    let lesson =
        published.lesson.as_deref().filter(|it| !it.has_diverged && is_behind(state, published))?;
    let mut unanimated = state.off_screen().after(ClockAction::Animate(false));
    // The forward key would act on an open panel instead of the lesson.
    unanimated.ui.set_panel(None);
    let states = std::iter::successors(Some(unanimated), |candidate| {
        Some(candidate.clone().after(LessonAction::Forward))
    });
    let line_of = |shown: &ShownLesson| {
        (
            shown.name.clone(),
            shown.page,
            shown.line,
            shown.position,
            shown.is_answered,
            shown.has_diverged,
        )
    };
    let within_line = states.take_while(|candidate| {
        let shown = candidate
            .lessons
            .open_reading()
            .map(|reading| reading.to_remote(candidate.has_diverged()));
        shown.as_ref().map(line_of) == Some(line_of(lesson))
    });
    let candidate = within_line
        .take(MAX_FORWARDS_PER_LINE)
        .find(|candidate| !is_behind(candidate, published))?;
    Some(candidate.with_ui_of(state).after(ClockAction::Animate(state.playback.animates())))
}

/// Returns whether delivering `message` now would make the run diverge from the lesson's script.
fn derails_lesson(state: &AppState, message: EnvelopeId) -> bool {
    let is_scripted = |it: &Reading| it.goal().is_none() && !it.is_over();
    if !state.lessons.open_reading().is_some_and(is_scripted) || state.has_diverged() {
        return false;
    }
    let after =
        state.clone().after(ClockAction::Animate(false)).after(ClusterAction::Deliver(message));
    let is_prompting = after.playback.prompt().is_some();
    let after = if is_prompting { after.after(SeatAction::Reveal) } else { after };
    after.has_diverged()
}

/// Parses a participant's answers. Returns `None` unless they cover every question. An earlier
/// release also answers the question that this one leaves out as premature.
fn parse_answers(prompt: &Prompt, text: &str) -> Option<Vec<Answer>> {
    let questions = prompt.turn.questions();
    let texts: Vec<&str> = text.split(',').collect();
    let answers = texts.iter().zip(questions).map(|(text, question)| question.read_answer(text));
    answers
        .collect::<Option<Vec<_>>>()
        .filter(|_| (questions.len()..=questions.len() + 1).contains(&texts.len()))
}

fn is_correct(prompt: &Prompt, answers: &[Answer]) -> bool {
    prompt.turn.grade(answers).iter().all(|&is_correct| is_correct)
}

/// Returns the most frequent string. In a tie, the one that appears first wins.
fn most_common<'a>(texts: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let texts: Vec<&str> = texts.collect();
    let count = |text: &str| texts.iter().filter(|other| **other == text).count();
    // Reverse first, because `max_by_key` returns the last maximum.
    texts.iter().rev().copied().max_by_key(|text| count(text))
}
