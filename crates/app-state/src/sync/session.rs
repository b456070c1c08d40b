//! A browser tab's side of a room, without any I/O.
//!
//! The tab reports what happens on its connection to [`Session::receive`], and calls
//! [`Session::sync`] after every change and on a timer. Both return the [`Effect`]s to perform.

use std::collections::BTreeSet;
use std::rc::Rc;

use cluster::Cluster;
use lesson::{FROM_A_FILE, Lesson};
use role_play::RolePlay;
use role_play::results::ranking;
use room::{
    Client, FromHost, HostError, ParticipantId, Ranks, Reception, RoomAction, RoomRejection, ToHost,
};

use super::absence::Absences;
use super::activity::Activity;
use super::cue::{Cue, Cues};
use super::custom_lessons::{CustomLesson, CustomLessons};
use super::director::{Director, Scene, submit};
use super::follower::{Divergence, MirrorError};
use super::following::Following;
use super::key_guard::{Decision, KeyGuard};
use super::polls::open_question;
use super::presenting::{Now, Presenting};
use super::reveals::Reveals;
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
    /// Saves the results of the room, which has ended.
    Ended,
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
    cues: Cues,
    guard: KeyGuard,
    director: Director,
    presenting: Presenting,
    following: Following,
    reveals: Reveals,
    custom_lessons: CustomLessons,
    /// Whether the presenter has asked to end the room.
    is_ending: bool,
    /// Whether this is a presenter's tab that has yet to show the results of the room that has just ended.
    opens_results: bool,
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
            client,
            play: RolePlay::default(),
            absences: Absences::default(),
            cues: Cues::default(),
            guard: KeyGuard::default(),
            director: Director::default(),
            presenting: conducted.map(Presenting::conducting).unwrap_or_default(),
            following: Following::default(),
            reveals: Reveals::default(),
            custom_lessons: CustomLessons::default(),
            is_ending: false,
            opens_results: false,
            is_joining: true,
            is_vote_rejected: false,
            is_lesson_unsent: false,
            rejection: None,
            removals: (Vec::new(), 0),
        };
        session.read_journal();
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
            SessionEvent::Message(text) => self.client.receive(text),
            SessionEvent::Closed { is_outage: false }
                if !self.client.is_member() && self.client.code().is_empty() =>
            {
                return vec![Effect::Leave(RoomError::NoHost)];
            }
            SessionEvent::Closed { .. } => Reception::Gap,
        };
        self.read_journal();
        if before != (self.activity(), self.client.room().poll.clone()) {
            self.rejection.take_if(|(_, until_ms)| *until_ms == UNTIL_NEXT_ACTIVITY);
        }
        let effect = match reception {
            Reception::Updated if self.client.room().has_ended => Some(Effect::Ended),
            Reception::Updated => self.client.is_connected().then_some(Effect::Admitted),
            Reception::Rejected(action, reason) => {
                self.reject(action, reason, now_ms);
                None
            }
            Reception::Gap => {
                self.client.mark_disconnected();
                Some(Effect::RetryLater)
            }
            Reception::Error(error) => return vec![Effect::Leave(RoomError::Host(error))],
        };
        // Another of the presenter's devices may have ended the room.
        self.opens_results = self.client.room().has_ended && self.client.is_presenter();
        effect
            .into_iter()
            .chain(self.parse_new_lessons())
            .chain(self.send())
            .chain([Effect::Render])
            .collect()
    }

    fn read_journal(&mut self) {
        self.play.catch_up(self.client.journal());
        self.cues.catch_up(self.client.journal());
    }

    /// Returns the effects that parse the custom lessons which this tab lacks.
    fn parse_new_lessons(&mut self) -> Vec<Effect> {
        let sources = self.custom_lessons.request_new(&self.cues.lesson, &self.client);
        self.adopt_custom_lesson();
        sources.into_iter().map(Effect::ParseLesson).collect()
    }

    /// Completes an [`Effect::ParseLesson`]. `lesson` is `None` if the source is invalid.
    pub fn set_parsed_lesson(&mut self, source: &Rc<str>, lesson: Option<Rc<Lesson>>) {
        self.custom_lessons.set_parsed(source, lesson);
        self.adopt_custom_lesson();
    }

    fn adopt_custom_lesson(&mut self) {
        let current = self.custom_lessons.get(self.cues.lesson.current());
        self.presenting.set_custom_lesson(current.cloned().unwrap_or_default());
    }

    /// Sends the next part of the custom lesson that the conductor has open, if the room lacks it.
    fn send_lesson(&mut self, state: &AppState) {
        self.is_lesson_unsent = false;
        let lesson = state.lessons.open_reading().map(|reading| reading.lesson());
        let Some(lesson) = lesson.filter(|lesson| lesson.slug == FROM_A_FILE && self.conducts())
        else {
            return;
        };
        let (stored, source) = (&self.cues.lesson, lesson.source.as_ref());
        // If the journal is full, retrying would only flood the host.
        let Some(part) =
            stored.next_part(source).filter(|_| self.rejection() != Some(RoomRejection::Full))
        else {
            self.is_lesson_unsent = source.is_none_or(|source| !stored.holds(source));
            return;
        };
        // The votes so far were for the previous lesson's question, which has the same ID.
        if matches!(self.activity(), Activity::Vote | Activity::Challenge) {
            self.client.submit(RoomAction::DismissPoll);
        }
        self.client.submit(Cue::Lesson(part).into());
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

    fn send(&mut self) -> Option<Effect> {
        self.client.next_message().map(Effect::Send)
    }

    /// Synchronizes the app state and the room in both directions. `is_reconnecting` is `true` if
    /// the connection has failed and is being retried.
    ///
    /// `state` must reflect every action that has been dispatched. The session may replace it with a
    /// changed copy, which would undo the others.
    pub fn sync(&mut self, state: &AppState, now: Now, is_reconnecting: bool) -> Vec<Effect> {
        if self.client.room().has_ended {
            if std::mem::take(&mut self.opens_results) {
                return vec![Effect::Dispatch(UiAction::Open(Panel::Room).into())];
            }
            // The results may come from the browser's storage, without any message from the host.
            return [self.parse_new_lessons(), Self::sync_without_room(state)].concat();
        }
        self.presenting.finish_takeover();
        match self.conducts() {
            true => self.reveals.observe(state, &self.client),
            false => self.reveals = Reveals::default(),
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
                let custom = self.presenting.custom_lesson().get();
                self.following.sync(&mut self.client, state, custom).into_iter().collect()
            }
        };
        self.replace_absent(now.ms);
        // The keys depend on the state, so update them once the other actions have been applied.
        let keys = self.director.keys(&self.client, state, &self.play);
        let is_presenter = self.client.is_presenter();
        let has_voters = is_presenter && !self.client.room().participants.is_empty();
        let left_page = self.cues.left_page(&state.lessons.curriculum().catalog);
        let keys = RoomKeys { is_presenter, has_voters, left_page, ..keys };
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
        leave.or_else(|| open_question(state, self.client.room()).map(Decision::Vote))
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
        } else if state.room.is_standby() {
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
        if self.client.is_idle() {
            // Anything else might withdraw the poll or replace its lesson.
            self.keep_votes();
            self.publish_reveals();
        }
        if self.client.is_idle() && std::mem::take(&mut self.is_ending) {
            self.publish_ranks();
            self.client.submit(RoomAction::End);
        }
        if self.client.is_idle() {
            let has_new_page = self.presenting.has_unpublished_page(&self.client, state);
            let (play, cues) = (&self.play, &self.cues);
            let scene = Scene { state, play, cues, has_new_page, seed: now.random };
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

    /// Scores the votes on a question whose answer the screen has revealed.
    fn publish_reveals(&mut self) {
        // Another activity must not be interrupted by a poll, unless it is about to end anyway.
        if self.activity().panel().is_none() || self.is_ending {
            for action in self.reveals.next(&self.client, &self.cues.lesson) {
                self.client.submit(action);
            }
        }
    }

    fn ranks(&self) -> Ranks {
        let standings = ranking(self.client.room(), &self.play);
        let ranks = standings.iter().map(|standing| (standing.player, standing.rank));
        Ranks { count: standings.len(), ranks: ranks.collect() }
    }

    /// Gives the phones their ranks, unless the presenter hides the scores.
    fn publish_ranks(&mut self) {
        let ranks = self.ranks();
        if ranks != self.cues.ranks && !self.client.room().answering.hides_scores {
            self.client.submit(Cue::Ranks(ranks).into());
        }
    }

    /// Asks the host to keep the votes, once the room has had a poll that the presenter can return to.
    fn keep_votes(&mut self) {
        let has_space = self.rejection() != Some(RoomRejection::Full);
        if !self.cues.keeps_votes && self.client.room().poll.is_some() && has_space {
            self.client.submit(Cue::KeepVotes.into());
        }
    }

    /// Stores the page at which the presenter has left the plan, so that a new tab can continue there.
    fn keep_left_page(&mut self, state: &AppState) {
        if self.client.is_conductor()
            && !matches!(self.rejection(), Some(RoomRejection::Full | RoomRejection::QuotaExceeded))
            && let Some(reading) = state.lessons.planned_reading()
            && let Some(cue) = self.cues.cue_for_leaving(reading)
        {
            self.client.submit(cue.into());
        }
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

    /// Submits an action. During a long disconnection, the queue can fill up. Further actions are
    /// then dropped.
    pub fn ask(&mut self, action: RoomAction) -> Vec<Effect> {
        (self.rejection, self.is_vote_rejected) = (None, false);
        self.client.submit(action);
        self.send().into_iter().chain([Effect::Render]).collect()
    }

    /// Submits an action that only the conductor may take. If this tab is not the conductor, it
    /// first asks to take over.
    pub fn conduct(&mut self, action: RoomAction) -> Vec<Effect> {
        submit(&mut self.client, [Some(action)]);
        self.send().into_iter().chain([Effect::Render]).collect()
    }

    /// Reveals the answer to the exam question, unless that question has only just appeared.
    pub fn reveal_exam(&mut self, correct: BTreeSet<u8>, now_ms: u64) -> Vec<Effect> {
        if !self.guard.admits(now_ms) {
            return Vec::new();
        }
        self.conduct(RoomAction::Reveal { correct: Some(correct) })
    }

    /// Stores the order of the lessons in the room, for the presenter's other tabs.
    pub fn store_lesson_order(&mut self, order: &str) -> Vec<Effect> {
        self.ask(Cue::Order(order.to_owned()).into())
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
        self.is_joining && !self.client.room().has_ended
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

    /// Returns whether the participant's latest vote will never count. This lasts until their next
    /// action.
    #[must_use]
    pub fn is_vote_lost(&self) -> bool {
        let (room, journal) = (self.client.room(), self.client.journal());
        let unanswered = self.client.queued_votes().next_back().filter(|_| room.has_ended);
        let is_missing = unanswered.is_some_and(|(question, chosen)| {
            journal.latest_votes(room, question).values().all(|recorded| recorded != chosen)
        });
        self.is_vote_rejected || is_missing
    }

    /// Returns the participant's rank and the number of ranked participants, if they may see them.
    #[must_use]
    pub fn own_rank(&self) -> Option<(usize, usize)> {
        let you =
            self.client.participant_id().filter(|_| !self.client.room().answering.hides_scores)?;
        // The results that an earlier release stored on a phone have everyone's scores instead.
        let Ranks { count, ranks } =
            if self.client.journal().is_partial() { self.cues.ranks.clone() } else { self.ranks() };
        ranks.into_iter().find(|(id, _)| *id == you).map(|(_, rank)| (rank, count))
    }

    /// Starts to remove all participants who are disconnected.
    pub fn remove_offline(&mut self) {
        let everyone = self.client.room().participants.keys().copied();
        self.removals.0 = everyone.filter(|id| !self.client.connected().contains(id)).collect();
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

    /// Returns the results to show to a participant if the room turns out to be gone: the room as
    /// this tab last saw it, marked as ended. Returns `None` if they have answered nothing.
    #[must_use]
    pub fn last_results(&self) -> Option<Client> {
        let you = self.client.participant_id().filter(|_| !self.client.is_presenter())?;
        ranking(self.client.room(), &self.play).iter().find(|standing| standing.player == you)?;
        let mut room = self.client.room().clone();
        room.has_ended = true;
        // Before the summary, the others' later answers may still have changed the ranks.
        room.answering.hides_scores |= self.activity() != Activity::Summary;
        let mut client = self.client.clone();
        client.handle(FromHost::Snapshot(Box::new(room)));
        Some(client)
    }

    /// Returns the room's role-play games.
    #[must_use]
    pub fn play(&self) -> &RolePlay {
        &self.play
    }

    /// Returns the room's current activity.
    #[must_use]
    pub fn activity(&self) -> Activity {
        Activity::of(self.client.room(), &self.play, &self.cues)
    }

    /// Returns the order of the lessons that is stored in the room.
    #[must_use]
    pub fn lesson_order(&self) -> Option<&Rc<str>> {
        self.cues.order.as_ref()
    }

    /// Returns whether this tab needs the lessons: to show one, to start or continue the plan, or to
    /// quote their questions in the results. A presenter can open the results at any time.
    #[must_use]
    pub fn needs_lessons(&self) -> bool {
        let (room, is_presenter) = (self.client.room(), self.client.is_presenter());
        let has_lesson = room.groups.iter().any(|group| group.shown.lesson.is_some());
        let has_scores = room.participants.values().any(|participant| participant.answered > 0);
        let has_votes = has_scores || !self.client.journal().unscored(room).is_empty();
        let has_results = has_votes && (is_presenter || self.activity() == Activity::Summary);
        has_lesson || has_results || (is_presenter && self.cues.has_plan())
    }

    /// Returns the room's custom lesson, once this tab has parsed it.
    #[must_use]
    pub fn custom_lesson(&self) -> Option<&Rc<Lesson>> {
        self.presenting.custom_lesson().get()
    }

    /// Returns the version of the custom lesson that a vote belongs to, once this tab has parsed it.
    /// A vote from an earlier release has no version, which is no loss if the room had only one.
    #[must_use]
    pub fn custom_lesson_at(&self, version: Option<usize>) -> Option<&Rc<Lesson>> {
        let only = self.cues.lesson.current().filter(|_| self.cues.lesson.versions().len() == 1);
        self.custom_lessons.get(version.or(only)).and_then(CustomLesson::get)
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
