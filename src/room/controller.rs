//! Connects this browser tab to a room, and keeps the room and the app state synchronized. A *room*
//! is a session that a presenter shares with an audience.
//!
//! A presenter can have the room open in several tabs. Only one of them, the *conductor*, runs the
//! simulation, and every other tab in the room mirrors it. Participants can be split into *groups*,
//! each with its own cluster. The *stage* is the main cluster view, which shows one group at a
//! time.

// Cycle of 4 files: `presenting` and `following` both operate on `RoomController`, which holds
// their state, and `labels` uses its error type.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use app_state::sync::{Divergence, MirrorError};
use app_state::{AppState, RunAction};
use cluster::Cluster;
use gloo_events::EventListener;
use gloo_timers::callback::{Interval, Timeout};
use role_play::{Move, RolePlay, Round};
use room::{
    Client, HostTrouble, ParticipantId, Reception, RoomAct, RoomRefusal, RoomSeat, RoomToken,
};
use script::Sentence;
use text::{Key, key};
use yew::prelude::*;

use super::absence::Absences;
use super::connection::{Connection, ConnectionEvent};
use super::following::{Following, is_attempting_challenge};
use super::labels::{name_by_id, name_of};
use super::membership::{
    ROOM_PARAM, clear_offer, client_from_presenter_link, ended_room, offer_membership, resumable,
    save_ended_room, save_membership, saved_membership, take_offered_membership, withdraw_offer,
};
use super::presenting::Presenting;
use super::watch::Watch;
use crate::ui::browser::{query_param, set_query_param};
use crate::ui::latest::use_latest;
use crate::ui::shared::Shared;

/// How often to synchronize the app state with the room, in milliseconds. We have to poll because
/// simulation clocks advance and time limits for answers expire without triggering any event.
const SYNC_INTERVAL_MS: u32 = 200;

/// How long to show the warning that an action came too late, in milliseconds. The host rejects an
/// action as too late if another of the presenter's tabs has become the conductor. The warning is
/// brief because the audience may see it too.
const LATE_WARNING_MS: u32 = 8_000;

/// The Yew context that gives components access to the room that this tab is in.
#[derive(Clone, PartialEq, Default)]
pub struct RoomState {
    controller: ControllerHandle,
    /// A counter that increases with every change.
    version: u64,
}

#[derive(Clone, Default)]
struct ControllerHandle(Rc<RefCell<RoomController>>);

impl PartialEq for ControllerHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// A person's role in a room.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoomRole {
    /// The owner of the room.
    Presenter,
    /// A participant who plays a server.
    Seat(RoomSeat),
    /// A participant who only watches.
    Follower,
}

impl RoomRole {
    /// Returns the value of the `data-room-role` attribute.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Presenter => "presenter",
            Self::Seat(_) => "seat",
            Self::Follower => "follower",
        }
    }
}

/// The mutable state behind [`RoomState`].
#[derive(Default)]
pub(super) struct RoomController {
    /// The protocol client. It is set only while this tab is in a room or joining one.
    pub(super) client: Option<Client>,
    connection: Connection,
    pub(super) presenting: Presenting,
    pub(super) following: Following,
    /// The role-play games, computed from the client's journal.
    play: RolePlay,
    watch: Option<Watch>,
    absences: Absences,
    /// The code of a room that the user can resume, because they closed the tab that was presenting
    /// it.
    resumable: Option<String>,
    /// The reason why the last action was rejected.
    rejection: Option<RoomRefusal>,
    /// The timer that clears `rejection`, if the rejection is shown as a warning on the stage.
    rejection_timer: Option<Timeout>,
    error: Option<RoomError>,
    /// The code of the room to join. It comes from the URL, or the user typed it in.
    invited: Option<String>,
    version: u64,
    changed: Option<UseStateSetter<u64>>,
}

/// The reason why this tab is not in a room.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoomError {
    /// The web server that served the app does not host rooms.
    NoHost,
    /// The host reported an error.
    Host(HostTrouble),
}

impl RoomState {
    /// Returns the protocol client if this tab is in a room or joining one.
    #[must_use]
    pub fn client(&self) -> Option<Ref<'_, Client>> {
        Ref::filter_map(self.controller.0.borrow(), |controller| controller.client.as_ref()).ok()
    }

    /// Returns the room's code, or `None` if this tab has not joined a room.
    #[must_use]
    pub fn code(&self) -> Option<String> {
        let client = self.client()?;
        client.is_member().then(|| client.code().to_owned())
    }

    /// Returns this tab's role, or `None` if it has not joined a room.
    #[must_use]
    pub fn role(&self) -> Option<RoomRole> {
        let client = self.client()?;
        client.is_member().then(|| match client.you().and_then(|you| client.room().seat_of(you)) {
            _ if client.is_presenter() => RoomRole::Presenter,
            Some(seat) => RoomRole::Seat(seat),
            None => RoomRole::Follower,
        })
    }

    /// Returns whether this tab has joined someone else's room or is invited to one.
    #[must_use]
    pub fn is_guest(&self) -> bool {
        match self.role() {
            Some(role) => role != RoomRole::Presenter,
            None => self.invited().is_some(),
        }
    }

    /// Returns the player names to show on the servers on the stage, starting with S1. The user's
    /// own name is omitted.
    #[must_use]
    pub fn players(&self, shared: &Shared) -> Vec<AttrValue> {
        if let (Some(client), Some((round, nth))) = (self.client(), self.watched()) {
            let players = round.groups[nth].seats().iter().map(|seat| seat.player());
            let name = |id: Option<_>| id.map(|id| name_by_id(shared, client.room(), id));
            return players.map(|id| name(id).unwrap_or_default().into()).collect();
        }
        let group = match self.role() {
            Some(RoomRole::Seat(seat)) => usize::from(seat.table),
            Some(RoomRole::Follower) => self.client().map_or(0, |it| it.room().stage.into()),
            _ => self.shown_group(),
        };
        self.players_in_group(group, shared)
    }

    /// Returns the player names to show on a group's servers, starting with S1. A server with
    /// several players gets a label such as "Anna +2". The user's own name is omitted.
    pub(super) fn players_in_group(&self, group: usize, shared: &Shared) -> Vec<AttrValue> {
        let Some(client) = self.client() else {
            return Vec::new();
        };
        let mut names: Vec<Vec<String>> = Vec::new();
        let others = client.room().participants.iter().filter(|(id, _)| Some(**id) != client.you());
        for (id, it) in others {
            let seat = it.seat.filter(|seat| usize::from(seat.table) == group);
            if let Some(slot) = seat.and_then(|seat| usize::from(seat.server).checked_sub(1)) {
                names.resize(names.len().max(slot + 1), Vec::new());
                names[slot].push(name_of(shared, *id, it));
            }
        }
        let abbreviate = |names: Vec<String>| match &names[..] {
            [] => AttrValue::default(),
            [one] => one.clone().into(),
            [one, others @ ..] => format!("{one} +{}", others.len()).into(),
        };
        names.into_iter().map(abbreviate).collect()
    }

    /// Returns the index of the group on the presenter's stage.
    #[must_use]
    pub fn shown_group(&self) -> usize {
        self.controller.0.borrow().presenting.shown()
    }

    /// Returns the cluster of each group, with `None` for the one on the stage.
    pub(super) fn clusters(&self) -> Vec<Option<Rc<Cluster>>> {
        self.controller.0.borrow().presenting.clusters()
    }

    /// Puts the group with this index on the presenter's stage.
    pub(super) fn show_group(&self, number: usize) {
        self.controller.0.borrow_mut().presenting.request(number);
        notify_change(&self.controller.0);
    }

    /// Returns whether this is one of the presenter's tabs and the room has not ended.
    #[must_use]
    pub fn is_presented(&self) -> bool {
        self.role() == Some(RoomRole::Presenter) && !self.is_over()
    }

    /// Returns whether the room has ended, so that only its results remain.
    pub(super) fn is_over(&self) -> bool {
        self.controller.0.borrow().is_over()
    }

    /// Returns the room's role-play games.
    pub(super) fn play(&self) -> RolePlay {
        self.controller.0.borrow().play.clone()
    }

    /// Returns the role-play game that is on the stage, if any, as a round and a group index.
    pub(super) fn watched(&self) -> Option<(Rc<Round>, usize)> {
        let controller = self.controller.0.borrow();
        let watch = controller.watch.as_ref()?;
        Some((controller.play.rounds().get(watch.round)?.clone(), watch.group))
    }

    /// Puts a group's game on the stage. Also unassigns participants from the servers that they
    /// play in lessons, because the stage would otherwise pause to wait for their answers.
    pub(super) fn watch(&self, shared: &Shared, round: &Round, group: usize) {
        let seated = |client: Ref<'_, Client>| -> Vec<_> {
            let seated = client.room().participants.iter().filter(|(_, it)| it.seat.is_some());
            seated.map(|(id, _)| (*id, None)).collect()
        };
        if let Some(seats) =
            self.client().map(seated).filter(|it| !it.is_empty() && !self.is_over())
        {
            self.ask(RoomAct::Seat(seats));
        }
        let watch = Watch::open(shared, round, group);
        self.controller.0.borrow_mut().watch = watch;
        notify_change(&self.controller.0);
    }

    /// Returns a click handler that submits an action.
    pub(super) fn submit(&self, action: impl Into<RoomAct>) -> Callback<MouseEvent> {
        let (room, action) = (self.clone(), action.into());
        Callback::from(move |_| room.ask(action.clone()))
    }

    /// Returns the code of a room that the user can resume, because they closed the tab that was
    /// presenting it. Returns `None` if this tab is already in a room.
    pub(super) fn resumable(&self) -> Option<String> {
        self.controller.0.borrow().resumable.clone()
    }

    /// Rejoins the [resumable](Self::resumable) room as its presenter.
    pub(super) fn resume(&self) {
        match self.resumable().and_then(|code| take_offered_membership(&code)) {
            Some(client) => enter(&self.controller.0, client),
            None => self.forget_resumable(),
        }
    }

    /// Stops offering the [resumable](Self::resumable) room.
    pub(super) fn forget_resumable(&self) {
        clear_offer();
        self.controller.0.borrow_mut().resumable = None;
        notify_change(&self.controller.0);
    }

    /// Returns whether a lesson is open in any group.
    #[must_use]
    pub fn has_active_lesson(&self) -> bool {
        let has_lesson = |client: Ref<'_, Client>| {
            client.room().tables.iter().any(|group| group.shown.lesson.is_some())
        };
        self.client().is_some_and(has_lesson)
    }

    /// Returns the code of the room that this tab is invited to.
    #[must_use]
    pub fn invited(&self) -> Option<String> {
        self.controller.0.borrow().invited.clone()
    }

    /// Returns a warning if this tab is out of sync with the room. Every view must show the warning
    /// to the presenter.
    #[must_use]
    pub fn warning(&self) -> Option<Key> {
        let is_disconnected =
            self.is_disconnected() && self.client().is_some_and(|client| client.is_presenter());
        let has_sync_error = || self.controller.0.borrow().presenting.has_sync_error();
        let was_superseded = || self.rejection() == Some(RoomRefusal::NotConducting);
        match is_disconnected {
            true => self.controller.0.borrow().connection.outage().or(Some(key!("room-lost"))),
            false if was_superseded() => Some(key!("room-not-conducting")),
            false if self.controller.0.borrow().presenting.has_diverged() => {
                Some(key!("room-differs"))
            }
            false => has_sync_error().then(|| key!("room-untold")),
        }
    }

    /// Returns whether this tab is disconnected from the host and is trying to reconnect.
    #[must_use]
    pub fn is_disconnected(&self) -> bool {
        let controller = self.controller.0.borrow();
        let is_offline = controller.client.as_ref().is_some_and(|client| !client.is_in());
        is_offline && !controller.is_over() && controller.connection.is_reconnecting()
    }

    /// Returns whether a participant is attempting the room's challenge on their own.
    #[must_use]
    pub fn is_attempting_challenge(&self, state: &AppState) -> bool {
        self.is_guest() && self.client().is_some_and(|it| is_attempting_challenge(it.room(), state))
    }

    /// Returns the reason why this tab cannot replay the presenter's simulation.
    #[must_use]
    pub fn replay_error(&self) -> Option<Sentence> {
        self.controller.0.borrow().following.error.as_ref().map(MirrorError::sentence)
    }

    /// Returns the outcome of the last mismatch between this tab's checksum and the presenter's, if
    /// there was one.
    pub(super) fn divergence(&self) -> Option<Divergence> {
        self.controller.0.borrow().following.divergence()
    }

    /// Returns the reason why the last action was rejected.
    #[must_use]
    pub fn rejection(&self) -> Option<RoomRefusal> {
        self.controller.0.borrow().rejection
    }

    /// Returns the reason why this tab is not in a room.
    #[must_use]
    pub fn error(&self) -> Option<RoomError> {
        self.controller.0.borrow().error
    }

    /// Opens a room with this tab as its presenter.
    pub fn open(&self) {
        enter(&self.controller.0, Client::presenter(random_token()));
        self.controller.0.borrow_mut().presenting = Presenting::conducting(0);
    }

    /// Joins the room with this code. `name` is the participant's display name.
    pub fn join(&self, code: &str, name: &str) {
        let code: String = code.chars().filter(|c| c.is_alphanumeric()).collect();
        let code = code.to_uppercase();
        let newcomer = || Client::newcomer(random_token(), &code, name.trim());
        enter(&self.controller.0, take_offered_membership(&code).unwrap_or_else(newcomer));
        self.controller.0.borrow_mut().invited = Some(code);
    }

    /// Submits an action to the room.
    pub fn ask(&self, action: RoomAct) {
        let controller = &self.controller.0;
        controller.borrow_mut().rejection = None;
        controller.borrow_mut().ask(action);
        notify_change(controller);
    }

    /// Submits an action that only the conductor may take. If this tab is not the conductor, it
    /// first asks to take over.
    pub fn conduct(&self, action: RoomAct) {
        self.controller.0.borrow_mut().conduct(action);
        notify_change(&self.controller.0);
    }

    /// Resumes following the presenter.
    pub fn go_live(&self) {
        self.controller.0.borrow_mut().following.go_live();
        notify_change(&self.controller.0);
    }

    /// Leaves the room and discards any invitation.
    pub fn leave(&self) {
        self.controller.0.borrow_mut().invited = None;
        set_query_param(ROOM_PARAM, None);
        save_ended_room(None);
        leave(&self.controller.0, None);
    }
}

impl RoomController {
    /// Queues an action and sends it as soon as the connection allows.
    pub(super) fn ask(&mut self, action: RoomAct) {
        if let Some(client) = &mut self.client {
            // During a long disconnection, the queue can fill up. Further actions are then dropped.
            let _ = client.ask(action);
        }
        self.send();
    }

    /// Submits an action that only the conductor may take. If this tab is not the conductor, it
    /// first asks to take over.
    pub(super) fn conduct(&mut self, action: RoomAct) {
        if self.client.as_ref().is_some_and(|client| !client.conducts()) {
            self.ask(RoomAct::Conduct);
        }
        self.ask(action);
    }

    fn send(&mut self) {
        if let Some(client) = &mut self.client
            && let Some(message) = client.next_message()
            && !self.connection.send(&message)
        {
            client.mark_disconnected();
        }
    }

    fn is_over(&self) -> bool {
        self.client.as_ref().is_some_and(|client| client.room().over)
    }

    /// Copies the watched group's new moves to the stage, and stops watching once the stage shows
    /// something else.
    fn follow_watched(&mut self, shared: &Shared, state: &AppState) {
        self.watch.take_if(|watch| !watch.follow(&self.play, shared, state));
    }

    /// Lets the simulator stand in for a player who has left.
    fn replace_absent_player(&mut self) {
        let client = self.client.as_ref().filter(|client| client.conducts() && client.is_idle());
        if let (Some(client), Some(round)) = (client, self.play.current())
            && let Some(player) = self.absences.overdue(client, round, js_sys::Date::now() as u64)
            // If the journal is full, retrying would only flood the host.
            && self.rejection != Some(RoomRefusal::Full)
        {
            self.ask(Move::Away(player).into());
        }
    }

    /// Returns this tab's participant ID.
    pub(super) fn you(&self) -> Option<ParticipantId> {
        self.client.as_ref()?.you()
    }
}

/// Connects to the host to join or open a room.
fn enter(controller: &Rc<RefCell<RoomController>>, client: Client) {
    let on_event = on_event(controller);
    save_ended_room(None);
    {
        let mut controller = controller.borrow_mut();
        let changed = controller.changed.take();
        let version = controller.version;
        *controller =
            RoomController { client: Some(client), changed, version, ..RoomController::default() };
        controller.connection.connect(&on_event);
    }
    notify_change(controller);
}

/// Disconnects from the room and records the reason.
fn leave(controller: &Rc<RefCell<RoomController>>, error: Option<RoomError>) {
    {
        let mut controller = controller.borrow_mut();
        controller.connection.close();
        (controller.client, controller.watch) = (None, None);
        controller.play = RolePlay::default();
        controller.error = error;
    }
    // After a version mismatch, keep the membership so that a reload rejoins the room.
    if error != Some(RoomError::Host(HostTrouble::Version)) {
        save_membership(None);
    }
    notify_change(controller);
}

/// Triggers a re-render.
fn notify_change(controller: &Rc<RefCell<RoomController>>) {
    let (changed, version) = {
        let mut controller = controller.borrow_mut();
        controller.version += 1;
        (controller.changed.clone(), controller.version)
    };
    if let Some(changed) = changed {
        changed.set(version);
    }
}

fn on_event(controller: &Rc<RefCell<RoomController>>) -> Callback<ConnectionEvent> {
    let controller = Rc::downgrade(controller);
    Callback::from(move |event| {
        if let Some(controller) = controller.upgrade() {
            receive(&controller, event);
        }
    })
}

fn receive(controller: &Rc<RefCell<RoomController>>, event: ConnectionEvent) {
    let on_event = on_event(controller);
    let mut inner = controller.borrow_mut();
    let RoomController { client: Some(client), connection, presenting, play, .. } = &mut *inner
    else {
        return;
    };
    if client.room().over {
        return;
    }
    let reception = match event {
        ConnectionEvent::Reconnect => return connection.connect(&on_event),
        ConnectionEvent::Open => {
            // If sending fails, the greeting is repeated on the next connection.
            let _ = connection.send(&client.greeting());
            return;
        }
        ConnectionEvent::Message(text) => client.receive(&text),
        ConnectionEvent::Closed => {
            client.mark_disconnected();
            if !client.is_member() && client.code().is_empty() && connection.outage().is_none() {
                drop(inner);
                return leave(controller, Some(RoomError::NoHost));
            }
            connection.retry_later(&on_event);
            Reception::News
        }
    };
    play.catch_up(client.journal());
    match reception {
        Reception::News if client.room().over => finish(client, connection),
        Reception::News => {
            if client.is_in() {
                connection.mark_recovered();
                save_membership(Some((client, presenting.conducted())));
            }
        }
        Reception::Refused(action, reason) => {
            if matches!(action, RoomAct::Answer { .. }) && action.as_post().is_none() {
                inner.following.discard_answer();
            }
            // The next update will resend the cluster's state anyway. So we report a rejected
            // update only if it contained new commands, which are now lost.
            if let RoomAct::Show(shown) = action {
                let is_lost = reason == RoomRefusal::NotConducting
                    && shown.edit.is_some_and(|edit| !edit.acts.is_empty());
                if !is_lost {
                    return inner.send();
                }
                inner.rejection_timer = Some(clear_rejection_later(controller));
            }
            inner.rejection = Some(reason);
        }
        Reception::Gap => {
            client.mark_disconnected();
            connection.retry_later(&on_event);
        }
        Reception::Trouble(error) => {
            // If the user followed a link for joining as a presenter and the link is invalid, they
            // can still join as a participant.
            let is_rejected_presenter = client.is_presenter() && !client.is_member();
            let code = client.code().to_owned();
            inner.invited = inner
                .invited
                .take()
                .or(Some(code).filter(|code| is_rejected_presenter && !code.is_empty()));
            drop(inner);
            return leave(controller, Some(RoomError::Host(error)));
        }
    }
    inner.send();
    drop(inner);
    notify_change(controller);
}

/// Saves the results of a room that has ended. The presenter stays connected so that the host keeps
/// the room. That way, phones that wake up later can still fetch the results.
fn finish(client: &Client, connection: &mut Connection) {
    save_membership(None);
    save_ended_room(Some(client));
    if !client.is_presenter() {
        connection.close();
    }
}

/// Rejoins the room that is named in the URL or saved in the tab's storage, if any.
fn restore(controller: &Rc<RefCell<RoomController>>) {
    if let Some(client) = client_from_presenter_link(random_token()) {
        enter(controller, client);
    } else if let Some(client) = ended_room() {
        let mut controller = controller.borrow_mut();
        controller.play.catch_up(client.journal());
        controller.client = Some(client);
    } else if let Some((client, group)) = saved_membership() {
        enter(controller, client);
        controller.borrow_mut().presenting = group.map(Presenting::conducting).unwrap_or_default();
    } else {
        controller.borrow_mut().resumable = resumable();
    }
    controller.borrow_mut().invited = query_param(ROOM_PARAM).filter(|code| !code.is_empty());
    notify_change(controller);
}

/// Returns a timer that clears the rejection.
fn clear_rejection_later(controller: &Rc<RefCell<RoomController>>) -> Timeout {
    let controller = Rc::downgrade(controller);
    Timeout::new(LATE_WARNING_MS, move || {
        if let Some(controller) = controller.upgrade() {
            controller.borrow_mut().rejection = None;
            notify_change(&controller);
        }
    })
}

/// Returns a random token. The host uses tokens to recognize a tab that reconnects or that follows
/// an invitation link.
pub(super) fn random_token() -> RoomToken {
    let mut random = [0; 16];
    // We can ignore the error, because a browser without a source of randomness cannot run the app
    // at all.
    let _ = getrandom::fill(&mut random);
    RoomToken::new(random)
}

/// Connects this tab to its room. If the app is embedded in another page, it never joins a room.
#[hook]
pub fn use_room(shared: &Shared, state: &AppState, embedded: bool) -> RoomState {
    let version = use_state(|| 0);
    let controller = use_memo((), |()| ControllerHandle::default());
    let latest = use_latest(state);
    {
        let (controller, changed) = (controller.clone(), version.setter());
        use_effect_with((), move |()| {
            controller.0.borrow_mut().changed = Some(changed);
            if !embedded {
                restore(&controller.0);
            }
            let on_event = on_event(&controller.0);
            withdraw_offer();
            let visibility_listeners = web_sys::window().and_then(|window| {
                let on_close = EventListener::new(&window, "pagehide", |_| offer_membership(true));
                let document = window.document()?;
                let observed = document.clone();
                let on_change = EventListener::new(&document, "visibilitychange", move |_| {
                    if observed.hidden() { offer_membership(false) } else { withdraw_offer() }
                });
                Some([on_close, on_change])
            });
            let online_listener = web_sys::window().map(|window| {
                // Retry immediately when the network comes back.
                EventListener::new(&window, "online", move |_| {
                    on_event.emit(ConnectionEvent::Reconnect)
                })
            });
            move || {
                drop((online_listener, visibility_listeners));
                controller.0.borrow_mut().connection.close();
            }
        });
    }
    {
        let (controller, shared, state) = (controller.clone(), shared.clone(), state.clone());
        use_effect(move || sync(&controller.0, &shared, &state));
    }
    {
        let (controller, shared) = (controller.clone(), shared.clone());
        let is_in_room = controller.0.borrow().client.is_some();
        use_effect_with(is_in_room, move |&is_in_room| {
            let tick = move || {
                let state = latest.borrow().clone();
                sync(&controller.0, &shared, &state);
            };
            let interval = is_in_room.then(|| Interval::new(SYNC_INTERVAL_MS, tick));
            move || drop(interval)
        });
    }
    let room = RoomState { controller: ControllerHandle::clone(&controller), version: *version };
    let code = room.code().filter(|_| room.is_guest());
    use_effect_with(code, |code| {
        if code.is_some() {
            set_query_param(ROOM_PARAM, code.clone());
        }
    });
    room
}

/// Synchronizes the app state and the room in both directions.
fn sync(controller: &Rc<RefCell<RoomController>>, shared: &Shared, state: &AppState) {
    let mut controller = controller.borrow_mut();
    controller.follow_watched(shared, state);
    let Some(client) = controller.client.as_ref().filter(|client| !client.room().over) else {
        if state.room().is_standby() {
            shared.dispatch(RunAction::Mirror(state.clone().into_conductor().into()));
        }
        return;
    };
    if !client.knows_room() {
        let is_presenter = client.is_presenter();
        let is_new = match is_presenter {
            true => !controller.presenting.conducts() && !state.room().is_standby(),
            false => controller.following.is_new() && state.playback().prompt().is_some(),
        };
        // While another tab is the conductor, the user's actions in this tab are queued until this
        // tab takes over. Drop the queued actions once the user has been told that the connection
        // is lost.
        if state.room().wants_to_conduct() && controller.connection.is_reconnecting() {
            shared.dispatch(RunAction::Mirror(state.clone().without_queued_actions().into()));
        } else if is_new {
            shared.dispatch(RunAction::Mirror(state.clone().joining_room(is_presenter).into()));
        }
        return;
    }
    if client.is_presenter() {
        controller.replace_absent_player();
        Presenting::sync(&mut controller, shared, state);
    } else if controller.play.current().is_none() {
        Following::sync(&mut controller, shared, state);
    }
}
