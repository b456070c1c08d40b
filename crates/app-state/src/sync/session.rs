//! A browser tab's side of a room, without any I/O.
//!
//! The tab reports what happens on its connection to [`Session::receive`], and calls
//! [`Session::sync`] after every change and on a timer. Both return the [`Effect`]s to perform.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use cluster::Cluster;
use lesson::{Catalog, Lesson};
use role_play::RolePlay;
use role_play::results::ranks;
use room::{
    Client, FromHost, HostError, LessonPage, Outbox, ParticipantId, Ranks, Reception, Room,
    RoomAction, RoomQuestion, RoomRejection, ToHost,
};

use super::absence::Absences;
use super::activity::Activity;
use super::custom_lesson::{CustomLesson, Pages, next_page_part, next_source_part};
use super::director::{Director, Scene, submit};
use super::follower::{Divergence, MirrorError};
use super::following::{Following, solved_vote};
use super::key_guard::{Decision, KeyGuard};
use super::polls::{answer_actions, conceal, open_question};
use super::presenting::{Now, Presenting};
use crate::room::LeftPage;
use crate::{
    Action, AppState, Forward, Panel, RoomKeys, RoomStep, RunAction, SeatAction, UiAction,
};

/// How long to show the warning that an action came too late, in milliseconds. The host rejects an
/// action as too late if another of the presenter's tabs has become the conductor. The warning is
/// brief because the audience may see it too.
const LATE_WARNING_MS: u64 = 8_000;

/// The expiry time of a rejection that is shown until the activity or the poll changes.
const UNTIL_NEXT_ACTIVITY: u64 = u64::MAX;

/// The number of participants to remove at a time, and the pause between two such batches in
/// milliseconds. Together they stay below the host's rate limit.
const REMOVALS: (usize, u64) = (15, 200);

/// How long after an outage a room stays open at least, in milliseconds. The phones reconnect sooner, and may
/// have votes to send.
const RECONNECT_MS: u64 = 5_000;

/// An event on the connection to the host.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SessionEvent<'a> {
    /// The connection has opened.
    Open,
    /// The host sent this message.
    Message(&'a str),
    /// The connection closed, timed out or could not be established.
    Closed {
        /// Whether the host reported that its store has failed.
        is_outage: bool,
    },
}

/// Something that a [`Session`] asks its tab to do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect {
    /// Sends a message. If that fails, the tab must call [`Session::mark_disconnected`].
    Send(ToHost),
    /// Applies an action to the app state.
    Dispatch(Action),
    /// Closes the connection and opens a new one after a delay.
    RetryLater,
    /// Records that the connection works, and saves the membership for a reload.
    Admitted,
    /// Stores the outbox, which the same member's next tab must [restore](Client::restore).
    StoreOutbox(Outbox),
    /// Saves the results of the room, which has ended.
    Ended,
    /// Saves the results of the room, which the host does not know. A participant's tab passes those that it
    /// has saved to [`Session::recall`].
    Missing,
    /// Parses the source of the room's custom lesson as untrusted input. The tab must pass the
    /// result to [`Session::set_parsed_lesson`].
    ParseLesson(Rc<str>),
    /// Discards the session.
    Leave(RoomError),
    /// Renders the room again.
    Render,
}

/// The reason why a tab is not in a room.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoomError {
    /// The web server that served the app does not host rooms.
    NoHost,
    /// The host reported an error.
    Host(HostError),
}

/// The state of a tab that is in a room or joining one.
pub struct Session {
    client: Client,
    /// The role-play games, computed from the client's journal.
    play: RolePlay,
    absences: Absences,
    guard: KeyGuard,
    director: Director,
    presenting: Presenting,
    following: Following,
    /// The source of the custom lesson that this tab was last asked to parse.
    source: Option<Arc<str>>,
    pages: Pages,
    /// The outbox as this tab last stored it.
    stored_outbox: Outbox,
    /// The time at which this tab was last without a connection, in milliseconds.
    last_outage_ms: Option<u64>,
    /// Whether the presenter has asked to end the room.
    is_ending: bool,
    /// Whether this is a presenter's tab that has yet to show what is left of a room that is gone.
    opens_results: bool,
    /// Whether the host did not know the room at the last attempt to connect. It may have been started with
    /// another store, so the tab keeps trying.
    is_missing: bool,
    /// Whether this tab has yet to catch up with the room for the first time.
    is_joining: bool,
    /// Whether the host has rejected this participant's latest vote.
    is_vote_rejected: bool,
    /// Whether the room cannot carry the custom lesson that is open in this tab.
    is_lesson_unsent: bool,
    /// The reason why the last action was rejected, and the time at which to forget it.
    rejection: Option<(RoomRejection, u64)>,
    /// The participants who are still to be removed, and the earliest time for the next batch.
    removals: (Vec<ParticipantId>, u64),
}

impl Session {
    /// Creates a session. `conducted` is set if this tab is the conductor and has the authoritative
    /// runs. It is the index of the group on the stage.
    #[must_use]
    pub fn new(client: Client, conducted: Option<usize>) -> Self {
        let mut session = Self {
            stored_outbox: client.outbox(),
            client,
            play: RolePlay::default(),
            absences: Absences::default(),
            guard: KeyGuard::default(),
            director: Director::default(),
            presenting: conducted.map_or_default(Presenting::conducting),
            following: Following::default(),
            source: None,
            pages: Pages::default(),
            last_outage_ms: None,
            is_ending: false,
            opens_results: false,
            is_missing: false,
            is_joining: true,
            is_vote_rejected: false,
            is_lesson_unsent: false,
            rejection: None,
            removals: (Vec::new(), 0),
        };
        session.play.catch_up(&session.client.room().journal);
        session
    }

    /// Handles an event on the connection.
    pub fn receive(&mut self, event: SessionEvent<'_>, now_ms: u64) -> Vec<Effect> {
        if self.client.room().has_ended {
            return Vec::new();
        }
        let before = (self.activity(), self.client.room().poll.clone());
        let reception = match event {
            SessionEvent::Open => return vec![Effect::Send(self.client.greeting())],
            SessionEvent::Message(text) => self.client.receive(text, now_ms),
            SessionEvent::Closed { is_outage: false }
                if !self.client.is_member() && self.client.code().is_empty() =>
            {
                return vec![Effect::Leave(RoomError::NoHost)];
            }
            SessionEvent::Closed { .. } => Reception::Gap,
        };
        let room = self.client.room();
        self.play.catch_up(&room.journal);
        if let Some(page) = room.poll.as_ref().and_then(|poll| room.page(poll.question.page()?)) {
            self.pages.get(page);
        }
        if before != (self.activity(), self.client.room().poll.clone()) {
            self.rejection.take_if(|(_, until_ms)| *until_ms == UNTIL_NEXT_ACTIVITY);
        }
        self.is_missing &= !self.client.is_connected();
        let effects = match reception {
            Reception::Updated if self.client.room().has_ended => {
                // Another of the presenter's devices may have ended the room.
                self.opens_results = self.client.is_presenter();
                vec![Effect::Ended]
            }
            Reception::Updated if self.client.is_connected() => vec![Effect::Admitted],
            Reception::Updated => Vec::new(),
            Reception::Rejected(action, reason) => {
                self.reject(action, reason, now_ms);
                Vec::new()
            }
            Reception::Gap => vec![self.retry_later(now_ms)],
            Reception::Error(HostError::NoSuchRoom) if self.client.is_member() => {
                self.opens_results = self.client.is_presenter() && self.is_joining();
                self.is_missing = true;
                vec![self.retry_later(now_ms), Effect::Missing]
            }
            Reception::Error(error) => return vec![Effect::Leave(RoomError::Host(error))],
        };
        effects
            .into_iter()
            .chain(self.parse_new_lesson())
            .chain(self.send())
            .chain([Effect::Render])
            .collect()
    }

    fn retry_later(&mut self, now_ms: u64) -> Effect {
        self.client.mark_disconnected();
        self.last_outage_ms = Some(now_ms);
        Effect::RetryLater
    }

    /// Returns the effect that parses the room's custom lesson, if it has changed.
    fn parse_new_lesson(&mut self) -> Option<Effect> {
        let source = self.client.room().lesson.get();
        if source == self.source.as_ref() {
            return None;
        }
        self.source = source.cloned();
        self.presenting
            .set_custom_lesson(source.map_or(CustomLesson::None, |_| CustomLesson::Pending));
        Some(Effect::ParseLesson(Rc::from(&**source?)))
    }

    /// Completes an [`Effect::ParseLesson`]. `lesson` is `None` if the source is invalid.
    pub fn set_parsed_lesson(&mut self, source: &str, lesson: Option<Rc<Lesson>>) {
        if self.source.as_deref() == Some(source) {
            self.presenting
                .set_custom_lesson(lesson.map_or(CustomLesson::None, CustomLesson::Parsed));
        }
    }

    /// Sends the next part that the room lacks of the custom lesson that the conductor has open.
    fn send_lesson(&mut self, state: &AppState) {
        self.is_lesson_unsent = false;
        let reading = state
            .lessons
            .open_reading()
            .filter(|reading| reading.lesson().is_custom() && self.conducts());
        let (Some(reading), Some(key), room) =
            (reading, self.client.page_key(), self.client.room())
        else {
            return;
        };
        if let Some(part) =
            next_source_part(reading, room).or_else(|| next_page_part(reading, room, key))
        {
            self.is_lesson_unsent = room.check(room.conductor, &part).is_err();
            if !self.is_lesson_unsent {
                self.client.submit(part);
            }
        }
    }

    /// Records what this tab's screen shows of an answer, or that its participant has solved a challenge.
    /// Except on a second device, this also happens without a connection.
    fn record_taps(&mut self, state: &AppState, now_ms: u64) {
        let client = &self.client;
        let actions = if !client.is_presenter() {
            let is_attempting = self.is_attempting_challenge(state) && !self.is_vote_rejected;
            solved_vote(client, state).filter(|_| is_attempting).into_iter().collect()
        } else if self.conducts() && (client.may_reveal_offline() || client.is_caught_up()) {
            answer_actions(state, client, self.activity())
        } else if client.room().number == 0 {
            // The answers in the outbox left the screen when their tab was closed.
            client.shown_answers().into_iter().map(conceal).collect()
        } else {
            Vec::new()
        };
        for action in actions {
            self.client.submit_at(action, now_ms);
        }
    }

    /// Asks the host to accept the answer that a second device would show in the state `next`. Returns the action
    /// that shows it once the host has, or that gives it up once the connection or the room's control is lost.
    fn confirm_reveal(&mut self, state: &AppState, next: &AppState) -> Option<Action> {
        if self.client.is_caught_up() && !self.client.is_idle() {
            return None;
        }
        let actions = answer_actions(next, &self.client, self.activity());
        let is_recorded = !actions.iter().any(|action| matches!(action, RoomAction::Reveal { .. }));
        if !is_recorded && self.conducts() && self.client.is_caught_up() {
            for action in actions {
                self.client.submit(action);
            }
            return None;
        }
        let mut shown = if is_recorded { next.clone() } else { state.clone() };
        (shown.room.keys, shown.room.pending_reveal) = (state.room.keys, None);
        Some(RunAction::Mirror(shown.into()).into())
    }

    /// Returns whether the room takes its runs and polls from this tab.
    fn conducts(&self) -> bool {
        self.client.is_conductor() && self.presenting.conducts()
    }

    fn reject(&mut self, action: RoomAction, reason: RoomRejection, now_ms: u64) {
        if matches!(action, RoomAction::Answer { .. }) {
            self.following.discard_answer();
        }
        match action {
            // The next update will resend the cluster's state anyway. So we report a rejected
            // update only if it contained new commands, which are now lost.
            RoomAction::Show(shown) => {
                let has_commands = shown.edit.is_some_and(|edit| !edit.commands.is_empty());
                if reason == RoomRejection::NotConducting && has_commands {
                    self.rejection = Some((reason, now_ms + LATE_WARNING_MS));
                }
            }
            RoomAction::Vote { question, .. } => {
                let is_replaced = self.client.queued_votes().any(|(next, _)| *next == question);
                self.is_vote_rejected |= !is_replaced;
                self.rejection = Some((reason, now_ms + LATE_WARNING_MS));
            }
            _ => self.rejection = Some((reason, UNTIL_NEXT_ACTIVITY)),
        }
    }

    /// Returns the effects that store the outbox and send the next message.
    fn send(&mut self) -> Vec<Effect> {
        let outbox = self.client.outbox();
        let has_changed = std::mem::replace(&mut self.stored_outbox, outbox.clone()) != outbox;
        let store = has_changed.then_some(Effect::StoreOutbox(outbox));
        store.into_iter().chain(self.client.next_message().map(Effect::Send)).collect()
    }

    /// Synchronizes the app state and the room in both directions. `is_reconnecting` is `true` if
    /// the connection has failed and is being retried.
    ///
    /// `state` must reflect every action that has been dispatched. The session may replace it with a
    /// changed copy, which would undo the others.
    pub fn sync(&mut self, state: &AppState, now: Now, is_reconnecting: bool) -> Vec<Effect> {
        if std::mem::take(&mut self.opens_results) {
            return vec![Effect::Dispatch(UiAction::Open(Panel::Room).into())];
        }
        if self.client.room().has_ended {
            return Self::sync_without_room(state);
        }
        self.presenting.finish_takeover();
        if let Some(next) = &state.room.pending_reveal {
            let action = self.confirm_reveal(state, next);
            return action.map(Effect::Dispatch).into_iter().chain(self.send()).collect();
        }
        self.record_taps(state, now.ms);
        if !self.client.is_connected() && self.last_outage_ms.is_some() {
            self.last_outage_ms = Some(now.ms);
            self.client.advance_to(now.ms);
        }
        self.guard.observe(self.decision(state), now.ms);
        let before = (self.is_confirming(), self.is_lesson_unsent);
        let has_expired = self.rejection.take_if(|(_, until_ms)| now.ms >= *until_ms).is_some();
        let mut actions = match (self.client.is_caught_up(), self.client.is_presenter()) {
            _ if state.room.keys.pressed.is_some() => {
                self.press(state, now.ms).into_iter().collect()
            }
            (false, _) => self.await_room(state, is_reconnecting).into_iter().collect(),
            (true, true) => self.present(state, now),
            (true, false) if self.activity().replaces_stage() => Vec::new(),
            (true, false) => {
                let is_attempting = self.is_attempting_challenge(state);
                self.following.sync(&mut self.client, state, is_attempting).into_iter().collect()
            }
        };
        self.replace_absent(now.ms);
        // The keys depend on the state, so update them once the other actions have been applied.
        let keys = self.director.keys(&self.client, state, &self.play);
        let is_presenter = self.client.is_presenter();
        let has_voters = is_presenter && !self.client.room().participants.is_empty();
        let left_page = self.left_page(&state.lessons.curriculum().catalog);
        let is_second_device = is_presenter && self.client.participant_id().is_some();
        let keys = RoomKeys { is_presenter, is_second_device, has_voters, left_page, ..keys };
        if (actions.is_empty() || state.room.keys.pressed.is_some()) && keys != state.room.keys {
            actions.push(UiAction::SetRoomKeys(keys).into());
        }
        let has_joined = self.client.is_caught_up() && std::mem::take(&mut self.is_joining);
        let has_changed =
            has_expired || has_joined || before != (self.is_confirming(), self.is_lesson_unsent);
        let effects = actions.into_iter().map(Effect::Dispatch).chain(self.send());
        effects.chain(has_changed.then_some(Effect::Render)).collect()
    }

    /// Lets a group continue without a player who holds it up.
    fn replace_absent(&mut self, now_ms: u64) {
        let next =
            self.absences.next_move(&self.client, self.play.current().map(Rc::as_ref), now_ms);
        // Once a limit has been reached, retrying would only flood the host.
        let is_limited =
            matches!(self.rejection(), Some(RoomRejection::Full | RoomRejection::QuotaExceeded));
        if let Some(next) = next.filter(|_| self.client.is_idle() && !is_limited) {
            self.client.submit(next.into());
        }
    }

    /// Returns what the forward key would settle.
    fn decision(&self, state: &AppState) -> Option<Decision> {
        if self.is_confirming() {
            return Some(Decision::Confirmation);
        }
        let leave = Some(self.activity()).filter(|it| it.replaces_stage()).map(Decision::Leave);
        leave.or_else(|| open_question(state, &self.client).map(Decision::Vote))
    }

    /// Handles the key that the presenter has pressed, unless the press is a slip.
    fn press(&mut self, state: &AppState, now_ms: u64) -> Option<Action> {
        let step = state.room.keys.pressed?;
        let is_forward = step == RoomStep::Reveal || state.forward() == Some(Forward::Room(step));
        if is_forward && !self.guard.admits(now_ms) {
            return None;
        }
        if step != RoomStep::Reveal {
            self.director.request(step);
            return None;
        }
        match state.forward()? {
            Forward::Answer => Some(SeatAction::Answer.into()),
            Forward::ShowAnswer | Forward::Reveal => Some(SeatAction::Reveal.into()),
            _ => None,
        }
    }

    /// Returns the effects that release the state of a tab that is no longer in a room.
    #[must_use]
    pub fn sync_without_room(state: &AppState) -> Vec<Effect> {
        let action: Action = if state.room.keys != RoomKeys::default() {
            UiAction::SetRoomKeys(RoomKeys::default()).into()
        } else if state.room.is_standby() || state.room.pending_reveal.is_some() {
            RunAction::Mirror(state.clone().into_conductor().into()).into()
        } else {
            return Vec::new();
        };
        vec![Effect::Dispatch(action)]
    }

    /// Returns the action for a tab that has not caught up with the room.
    fn await_room(&self, state: &AppState, is_reconnecting: bool) -> Option<Action> {
        let is_presenter = self.client.is_presenter();
        let is_new = match is_presenter {
            true => !self.presenting.conducts() && !state.room.is_standby(),
            false => self.following.is_new() && state.playback.prompt().is_some(),
        };
        // While another tab is the conductor, the user's actions in this tab are queued until this
        // tab takes over. Drop the queued actions once the user has been told that the connection
        // is lost.
        let next = match state.room.wants_to_conduct() && is_reconnecting {
            true => state.clone().without_queued_actions(),
            false => is_new.then(|| state.clone().joining_room(is_presenter))?,
        };
        Some(RunAction::Mirror(next.into()).into())
    }

    fn present(&mut self, state: &AppState, now: Now) -> Vec<Action> {
        if self.client.is_conductor()
            && let Some(actions) = self.presenting.catch_up(self.client.room(), state, now.ms)
        {
            return actions;
        }
        let awaits_phones = self.last_outage_ms.is_some_and(|ms| now.ms < ms + RECONNECT_MS);
        if self.client.is_idle() && !awaits_phones && std::mem::take(&mut self.is_ending) {
            self.publish_ranks();
            self.client.submit(RoomAction::End);
        }
        if self.client.is_idle() {
            let has_new_page = self.presenting.has_unpublished_page(&self.client, state);
            let scene = Scene { state, play: &self.play, has_new_page, seed: now.random };
            let actions = self.director.sync(&mut self.client, scene);
            if !actions.is_empty() {
                return actions;
            }
            self.remove_next(now.ms);
            self.send_lesson(state);
            self.keep_left_page(state);
            if self.activity() == Activity::Summary && self.conducts() && self.rejection.is_none() {
                self.publish_ranks();
            }
        }
        let activity = self.activity();
        self.presenting.sync(&mut self.client, activity, state, now)
    }

    /// Gives the phones their ranks, unless the presenter hides the scores.
    fn publish_ranks(&mut self) {
        let ranks = ranks(self.client.room(), &self.play);
        if ranks != self.client.room().ranks && !self.client.room().answering.hides_scores {
            self.client.submit(RoomAction::Ranks(ranks));
        }
    }

    /// Stores the page at which the presenter has left the plan, so that a new tab can continue there.
    fn keep_left_page(&mut self, state: &AppState) {
        let Some(reading) = state.lessons.planned_reading().filter(|reading| reading.is_closed())
        else {
            return;
        };
        let left =
            LessonPage { lesson: reading.lesson().slug.clone(), page: reading.page() as u64 };
        if self.client.is_conductor() && self.client.room().left.as_ref() != Some(&left) {
            self.client.submit(RoomAction::Left(left));
        }
    }

    /// Returns the page at which the presenter last left the plan, if the catalog has its lesson.
    fn left_page(&self, catalog: &Catalog) -> Option<LeftPage> {
        let left = self.client.room().left.as_ref()?;
        let lesson = catalog.lessons().iter().position(|lesson| lesson.slug == left.lesson)?;
        Some(LeftPage { lesson, page: left.page as usize })
    }

    fn remove_next(&mut self, now_ms: u64) {
        let (remaining, not_before_ms) = &mut self.removals;
        if !remaining.is_empty() && now_ms >= *not_before_ms {
            *not_before_ms = now_ms + REMOVALS.1;
            for id in remaining.split_off(remaining.len().saturating_sub(REMOVALS.0)) {
                self.client.submit(RoomAction::Remove(id));
            }
        }
    }

    /// Submits an action that the user has taken at `now_ms`. During a long disconnection, the queue can
    /// fill up. Further actions are then dropped.
    pub fn ask(&mut self, action: RoomAction, now_ms: u64) -> Vec<Effect> {
        let is_vote = matches!(action, RoomAction::Vote { .. });
        self.is_vote_rejected = !self.client.submit_at(action, now_ms) && is_vote;
        self.rejection = None;
        self.send().into_iter().chain([Effect::Render]).collect()
    }

    /// Submits an action that only the conductor may take. If this tab is not the conductor, it
    /// first asks to take over.
    pub fn conduct(&mut self, action: RoomAction) -> Vec<Effect> {
        submit(&mut self.client, [Some(action)]);
        self.send().into_iter().chain([Effect::Render]).collect()
    }

    /// Returns whether this tab can reveal an answer now.
    pub fn can_reveal(&self) -> bool {
        self.client.is_caught_up() || self.client.may_reveal_offline()
    }

    /// Reveals the answer to the exam question, unless that question has only just appeared.
    pub fn reveal_exam(&mut self, correct: BTreeSet<u8>, now_ms: u64) -> Vec<Effect> {
        let number = self.client.room().exam_number().filter(|_| self.can_reveal());
        let Some(number) = number.filter(|_| self.guard.admits(now_ms)) else { return Vec::new() };
        let question = RoomQuestion::Exam(number);
        self.ask(
            RoomAction::Reveal {
                question,
                correct: Some(correct),
                tapped_ms: None,
                concealed_ms: None,
            },
            now_ms,
        )
    }

    /// Requests a step, which a later [`sync`](Self::sync) takes.
    pub fn request(&mut self, step: RoomStep) {
        self.rejection = None;
        self.director.request(step);
    }

    /// Ends the room, which a later [`sync`](Self::sync) does once the results are complete.
    pub fn end_room(&mut self) {
        self.is_ending = true;
    }

    /// Returns whether the presenter has asked to end the room, and the host has yet to confirm it.
    #[must_use]
    pub fn is_ending(&self) -> bool {
        !self.client.room().has_ended && (self.is_ending || self.client.is_queued(&RoomAction::End))
    }

    /// Returns whether this tab has never caught up with the room, so that its screen would be wrong.
    #[must_use]
    pub fn is_joining(&self) -> bool {
        self.is_joining && !self.client.room().has_ended && !self.is_missing
    }

    /// Returns whether the host does not know the room.
    pub fn is_missing(&self) -> bool {
        self.is_missing
    }

    /// Returns whether only the room's results remain: it has ended, or a participant's host does not know it.
    pub fn is_over(&self) -> bool {
        self.client.room().has_ended || (self.is_missing && !self.client.is_presenter())
    }

    /// Records that the player has left the opening screen of the current game.
    pub fn begin_game(&mut self) {
        self.absences.begun_round = self.play.current().map(|round| round.index);
    }

    /// Returns whether the player has left the opening screen of the current game.
    #[must_use]
    pub fn has_begun_game(&self) -> bool {
        let player = self.client.participant_id().zip(self.play.current());
        player.is_some_and(|(you, round)| self.absences.has_begun(you, round))
    }

    /// Returns whether the participant's latest vote was rejected, or still waits although the room
    /// [is over](Self::is_over). This lasts until their next action.
    #[must_use]
    pub fn is_vote_lost(&self) -> bool {
        let room = self.client.room();
        let unanswered = self.client.queued_votes().next_back().filter(|_| self.is_over());
        let is_missing = unanswered.zip(self.client.participant_id()).is_some_and(
            |((question, chosen), you)| {
                room.journal.asked(question).and_then(|asked| asked.latest_vote(you))
                    != Some(chosen)
            },
        );
        self.is_vote_rejected || is_missing
    }

    /// Returns the participant's rank and the number of ranked participants, if they may see them.
    #[must_use]
    pub fn own_rank(&self) -> Option<(usize, usize)> {
        let room = self.client.room();
        let is_current = Activity::of(room, &self.play) == Activity::Summary;
        let you =
            self.client.participant_id().filter(|_| is_current && !room.answering.hides_scores)?;
        let Ranks { count, ranks } = &room.ranks;
        ranks.iter().find(|(id, _)| *id == you).map(|(_, rank)| (*rank, *count))
    }

    /// Starts to remove all participants who are disconnected.
    pub fn remove_offline(&mut self) {
        self.removals.0 = self.client.offline().collect();
    }

    /// Requests that the stage show the group with this index.
    pub fn show_group(&mut self, number: usize) {
        self.presenting.request(number);
    }

    /// Resumes following the presenter.
    pub fn go_live(&mut self) {
        self.following.go_live();
    }

    /// Records that a message could not be sent.
    pub fn mark_disconnected(&mut self) {
        self.client.mark_disconnected();
    }

    /// Returns the protocol client.
    #[must_use]
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// Returns the [results](Room::results) that this tab has received.
    pub fn results(&self) -> Room {
        let mut results = self.client.room().results();
        // Outside the summary, later answers may have changed the ranks.
        if Activity::of(self.client.room(), &self.play) != Activity::Summary {
            results.ranks = Ranks::default();
        }
        results
    }

    /// Shows the [results](Self::results) that an earlier tab has saved, unless this tab has received the room.
    pub fn recall(&mut self, results: Room) {
        if self.client.room().number == 0 {
            self.client.handle(FromHost::Snapshot(results.into()));
            self.play.catch_up(&self.client.room().journal);
        }
    }

    /// Returns the room's role-play games.
    #[must_use]
    pub fn play(&self) -> &RolePlay {
        &self.play
    }

    /// Returns the room's current activity.
    #[must_use]
    pub fn activity(&self) -> Activity {
        if self.is_over() {
            Activity::Summary
        } else {
            Activity::of(self.client.room(), &self.play)
        }
    }

    /// Returns whether this tab needs the lessons: to show one, to start or continue the plan, or to
    /// quote their questions in the results. A presenter can open the results at any time.
    #[must_use]
    pub fn needs_lessons(&self) -> bool {
        let (room, is_presenter) = (self.client.room(), self.client.is_presenter());
        let has_lesson = room.groups.iter().any(|group| group.shown.lesson.is_some());
        let has_votes = room.journal.questions.iter().any(|asked| asked.voters().next().is_some());
        let has_results = has_votes && (is_presenter || self.activity() == Activity::Summary);
        let has_plan =
            room.left.is_some() || room.order.as_ref().is_some_and(|order| !order.is_empty());
        has_lesson || has_results || has_plan
    }

    /// Returns a lesson that has only this page of a custom lesson, as far as it has been shown.
    #[must_use]
    pub fn custom_page(&self, id: &LessonPage) -> Option<Rc<Lesson>> {
        self.pages.get(self.client.room().page(id)?)
    }

    /// Returns the same with the page's answer, if this tab has ever had it.
    #[must_use]
    pub fn custom_page_for_review(&self, id: &LessonPage) -> Option<Rc<Lesson>> {
        self.pages.get(self.client.room().page_for_review(id)?)
    }

    /// Returns whether the participant is attempting the room's challenge. That is the case if they
    /// have the challenge's lesson page open and the presenter has not revealed the solution.
    #[must_use]
    pub fn is_attempting_challenge(&self, state: &AppState) -> bool {
        let room = self.client.room();
        let poll = room.poll.as_ref().filter(|poll| {
            poll.is_challenge() && !room.is_revealed() && !self.client.is_presenter()
        });
        let (Some(id), Some(reading)) =
            (poll.and_then(|poll| poll.question.page()), state.lessons.open_reading())
        else {
            return false;
        };
        match self.pages.unpacked(id) {
            Some(page) => {
                reading.lesson().is_custom()
                    && page.pages[0].lines == reading.lesson().pages[reading.page()].lines
            }
            None => (&id.lesson, id.page) == (&reading.lesson().slug, reading.page() as u64),
        }
    }

    /// Returns whether the room cannot carry the custom lesson that the presenter has open.
    #[must_use]
    pub fn is_lesson_unsent(&self) -> bool {
        self.is_lesson_unsent
    }

    /// Returns whether the presenter has to confirm a step that interrupts a game.
    #[must_use]
    pub fn is_confirming(&self) -> bool {
        self.director.is_confirming()
    }

    /// Returns the reason why the last action was rejected.
    #[must_use]
    pub fn rejection(&self) -> Option<RoomRejection> {
        self.rejection.map(|(reason, _)| reason)
    }

    /// Returns the index of the group on the presenter's stage.
    #[must_use]
    pub fn shown_group(&self) -> usize {
        self.presenting.shown()
    }

    /// Returns the index of the group on the stage, or `None` if this tab is not the conductor.
    #[must_use]
    pub fn conducted(&self) -> Option<usize> {
        self.presenting.conducted()
    }

    /// Returns the cluster of each group, with `None` for the one on the stage.
    #[must_use]
    pub fn clusters(&self) -> Vec<Option<Rc<Cluster>>> {
        self.presenting.clusters()
    }

    /// Returns whether some group's run cannot be published in a presenter's tab.
    #[must_use]
    pub fn has_sync_error(&self) -> bool {
        self.presenting.has_sync_error()
    }

    /// Returns whether this is a presenter's tab that must take over before it can show some run.
    #[must_use]
    pub fn has_failed_replay(&self) -> bool {
        self.presenting.has_failed_replay()
    }

    /// Returns whether this is a presenter's tab whose replay keeps diverging from the conductor's.
    #[must_use]
    pub fn has_diverged(&self) -> bool {
        self.presenting.has_diverged()
    }

    /// Returns the reason why a participant's tab cannot replay the presenter's simulation.
    #[must_use]
    pub fn replay_error(&self) -> Option<&MirrorError> {
        self.following.error.as_ref()
    }

    /// Returns the outcome of the last mismatch between a participant's checksum and the
    /// presenter's, if there was one.
    #[must_use]
    pub fn divergence(&self) -> Option<Divergence> {
        self.following.divergence()
    }
}
