//! The context through which components read and control this browser tab's room.

use std::cell::Ref;
use std::collections::BTreeSet;
use std::rc::Rc;

use app_state::sync::{Activity, Divergence, Effect, RoomError, Session};
use app_state::{AppState, RoomStep};
use cluster::Cluster;
use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use role_play::{RolePlay, Round};
use room::{Client, HostError, RoomAction, RoomRejection, RoomSeat};
use saved_work::rooms::{self, SavedRoom};
use text::{Key, key};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::connection::{ConnectionEvent, now_ms};
use super::labels::name_by_id;
use super::membership::{ROOM_PARAM, discard_form, take_offered_membership, withdraw_offer};
use super::tab::{Tab, final_results, forget_member, random_token};
use super::watch::Watch;
use crate::ui::browser::set_query_param;
use crate::ui::close_warning::use_close_warning;
use crate::ui::shared::Shared;
use crate::ui::storage::Area;

/// How often to synchronize the app state with the room, in milliseconds. We have to poll because
/// simulation clocks advance and time limits for answers expire without triggering any event.
const SYNC_INTERVAL_MS: u32 = 200;

/// The Yew context that gives components access to the room that this tab is in.
#[derive(Clone, PartialEq, Default)]
pub struct RoomState {
    tab: Tab,
    /// A counter that increases with every change.
    version: u64,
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

impl RoomState {
    /// Returns the protocol client if this tab is in a room or joining one.
    #[must_use]
    pub fn client(&self) -> Option<Ref<'_, Client>> {
        Some(Ref::map(self.session()?, Session::client))
    }

    pub(super) fn session(&self) -> Option<Ref<'_, Session>> {
        Ref::filter_map(self.tab.get(), |tab| tab.session.as_ref()).ok()
    }

    /// Changes the session and renders the result.
    pub(super) fn change(&self, change: impl FnOnce(&mut Session)) {
        self.tab.update(|session| {
            change(session);
            vec![Effect::Render]
        });
    }

    /// Returns whether this tab has yet to look for its room in the URL and in storage.
    #[must_use]
    pub fn is_starting(&self) -> bool {
        self.version == 0
    }

    /// Returns whether this tab is in a room and has received its state.
    #[must_use]
    pub fn is_caught_up(&self) -> bool {
        self.client().is_some_and(|client| client.is_member() && client.is_caught_up())
    }

    /// Returns the room's current activity, or `None` if this tab has not joined a room.
    #[must_use]
    pub fn activity(&self) -> Option<Activity> {
        self.session().filter(|it| it.client().is_member()).map(|it| it.activity())
    }

    /// Returns a callback that takes a step through the room's activities.
    pub(super) fn step<E>(&self, step: RoomStep) -> Callback<E> {
        let room = self.clone();
        Callback::from(move |_| room.change(|session| session.request(step)))
    }

    /// Returns the order of the lessons that is stored in the room, or `None` unless this is a
    /// presenter's tab that has caught up with the room.
    pub(super) fn lesson_order(&self) -> Option<Rc<str>> {
        let session =
            self.session().filter(|it| self.is_presented() && it.client().is_caught_up())?;
        Some(session.client().room().order.as_deref().map_or_default(Rc::from))
    }

    /// Stores the order of the lessons in the room.
    pub(super) fn store_lesson_order(&self, order: &str) {
        self.ask(RoomAction::Order(order.to_owned()));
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
        client.is_member().then(|| {
            match client.participant_id().and_then(|you| client.room().seat_of(you)) {
                _ if client.is_presenter() => RoomRole::Presenter,
                Some(seat) => RoomRole::Seat(seat),
                None => RoomRole::Follower,
            }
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
            let players = round.groups[nth]
                .seats()
                .iter()
                .map(|seat| seat.task.as_ref().map(|task| task.player).or(seat.player()));
            let name = |id: Option<_>| id.map(|id| name_by_id(shared, client.room(), id));
            return players.map(|id| name(id).unwrap_or_default().into()).collect();
        }
        let group = match self.role() {
            Some(RoomRole::Seat(seat)) => usize::from(seat.group),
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
        let others = client
            .room()
            .participants
            .iter()
            .filter(|(id, _)| Some(**id) != client.participant_id());
        for (id, it) in others {
            let seat = it.seat.filter(|seat| usize::from(seat.group) == group);
            if let Some(slot) = seat.and_then(|seat| usize::from(seat.server).checked_sub(1)) {
                names.resize(names.len().max(slot + 1), Vec::new());
                names[slot].push(name_by_id(shared, client.room(), *id));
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
        self.session().map_or(0, |session| session.shown_group())
    }

    /// Returns the cluster of each group, with `None` for the one on the stage.
    pub(super) fn clusters(&self) -> Vec<Option<Rc<Cluster>>> {
        self.session().map_or_default(|session| session.clusters())
    }

    /// Puts the group with this index on the presenter's stage.
    pub(super) fn show_group(&self, number: usize) {
        self.change(|session| session.show_group(number));
    }

    /// Returns whether this is one of the presenter's tabs and the room has not ended.
    #[must_use]
    pub fn is_presented(&self) -> bool {
        self.role() == Some(RoomRole::Presenter) && !self.is_over()
    }

    /// Returns whether only the room's results remain.
    pub(super) fn is_over(&self) -> bool {
        self.session().is_some_and(|session| session.is_over())
    }

    /// Returns whether the host does not know the room.
    pub(super) fn is_missing(&self) -> bool {
        self.session().is_some_and(|session| session.is_missing())
    }

    /// Returns the room's role-play games.
    pub(super) fn play(&self) -> RolePlay {
        self.session().map_or_default(|session| session.play().clone())
    }

    /// Returns the role-play game that is on the stage, if any, as a round and a group index.
    pub(super) fn watched(&self) -> Option<(Rc<Round>, usize)> {
        let tab = self.tab.get();
        let watch = tab.watch.as_ref()?;
        Some((tab.session.as_ref()?.play().rounds().get(watch.round)?.clone(), watch.group))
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
            self.ask(RoomAction::Seat(seats));
        }
        let watch = Watch::open(shared, round, group);
        self.tab.get_mut().watch = watch;
        self.tab.render();
    }

    /// Returns a click handler that submits an action.
    pub(super) fn submit(&self, action: impl Into<RoomAction>) -> Callback<MouseEvent> {
        let (room, action) = (self.clone(), action.into());
        Callback::from(move |_| room.ask(action.clone()))
    }

    /// Returns the rooms that this browser has presented, the latest first.
    pub(super) fn presented(&self) -> Ref<'_, [SavedRoom]> {
        Ref::map(self.tab.get(), |tab| &tab.presented[..])
    }

    /// Lists the [presented](Self::presented) rooms again, because any tab may have changed them.
    pub(super) fn list_presented(&self) {
        self.tab.get_mut().list_presented();
        self.tab.render();
    }

    /// Rejoins a saved room as its presenter.
    pub(super) fn resume(&self, code: &str) {
        match rooms::find(&Area::Shared, code, true).and_then(|saved| saved.presenter()) {
            Some(client) => self.tab.enter(client, None),
            None => self.list_presented(),
        }
    }

    /// Opens the presenter's results of a saved room.
    pub(super) fn open_results(&self, code: &str) {
        match rooms::find(&Area::Shared, code, true) {
            Some(saved) => self.tab.show_results(&saved),
            None => self.list_presented(),
        }
    }

    /// Deletes the presenter's results of a saved room, and the key to it.
    pub(super) fn discard(&self, code: &str) {
        if self.code().is_some_and(|own| own == code) {
            self.close();
        }
        let saved = rooms::find(&Area::Shared, code, true);
        saved.and_then(|saved| saved.presenter()).iter().for_each(forget_member);
        rooms::discard(&Area::Shared, code, true);
        self.list_presented();
    }

    /// Leaves the room or its results, which stay saved.
    pub(super) fn close(&self) {
        self.tab.leave(None);
    }

    /// Returns whether some answers will be lost when this tab closes.
    pub(super) fn has_unsaved_results(&self) -> bool {
        self.tab.get().writer.is_unsaved()
    }

    /// Returns a lasting problem, which the badge reports because a [warning](Self::warning) covers the stage.
    pub(super) fn alert(&self) -> Option<Key> {
        let unsaved = self.has_unsaved_results().then(|| key!("room-badge-unsaved"));
        unsaved.or(self.is_missing().then(|| key!("room-badge-missing")))
    }

    /// Returns whether the room needs the lessons in this tab.
    #[must_use]
    pub fn needs_lessons(&self) -> bool {
        self.session().is_some_and(|session| session.needs_lessons())
    }

    /// Returns whether a lesson is open in any group.
    #[must_use]
    pub fn has_active_lesson(&self) -> bool {
        let has_lesson = |client: Ref<'_, Client>| {
            client.room().groups.iter().any(|group| group.shown.lesson.is_some())
        };
        self.client().is_some_and(has_lesson)
    }

    /// Returns the code of the room that this tab is invited to.
    #[must_use]
    pub fn invited(&self) -> Option<String> {
        self.tab.get().invited.clone()
    }

    /// Returns a warning if this tab is out of sync with the room. Every view must show the warning
    /// to the presenter.
    #[must_use]
    pub fn warning(&self) -> Option<Key> {
        let is_disconnected =
            self.is_disconnected() && self.client().is_some_and(|client| client.is_presenter());
        let has_sync_error = || self.session().is_some_and(|it| it.has_sync_error());
        let was_superseded = || self.rejection() == Some(RoomRejection::NotConducting);
        match is_disconnected {
            true if self.is_missing() => None,
            true => self.tab.get().connection.outage().or(Some(key!("room-lost"))),
            false if was_superseded() => Some(key!("room-not-conducting")),
            false if self.session().is_some_and(|session| session.has_failed_replay()) => {
                Some(key!("room-replay-failed"))
            }
            false if self.session().is_some_and(|it| it.has_diverged()) => {
                Some(key!("room-differs"))
            }
            false if self.session().is_some_and(|it| it.is_lesson_unsent()) => {
                Some(key!("room-lesson-not-sent"))
            }
            false => has_sync_error().then(|| key!("room-unsent")),
        }
    }

    /// Returns whether this tab is disconnected from the host and is trying to reconnect.
    #[must_use]
    pub fn is_disconnected(&self) -> bool {
        let is_offline = self.client().is_some_and(|client| !client.is_connected());
        is_offline && !self.is_over() && self.tab.get().connection.is_reconnecting()
    }

    /// Returns whether a participant is attempting the room's challenge on their own.
    #[must_use]
    pub fn is_attempting_challenge(&self, state: &AppState) -> bool {
        self.session().is_some_and(|session| session.is_attempting_challenge(state))
    }

    /// Returns whether this participant's tab cannot replay the presenter's simulation.
    #[must_use]
    pub fn has_replay_error(&self) -> bool {
        self.session().is_some_and(|session| session.replay_error().is_some())
    }

    /// Returns the outcome of the last mismatch between this tab's checksum and the presenter's, if
    /// there was one.
    pub(super) fn divergence(&self) -> Option<Divergence> {
        self.session()?.divergence()
    }

    /// Returns the reason why the last action was rejected.
    #[must_use]
    pub fn rejection(&self) -> Option<RoomRejection> {
        self.session()?.rejection()
    }

    /// Returns the reason why this tab is not in a room.
    #[must_use]
    pub fn error(&self) -> Option<RoomError> {
        self.tab.get().error
    }

    /// Opens a room with this tab as its presenter.
    pub fn open(&self) {
        self.tab.enter(Client::presenter(random_token()), Some(0));
    }

    /// Shows the form for joining a room.
    pub(super) fn ask_for_code(&self) {
        self.tab.get_mut().invited = Some(String::new());
        self.tab.leave(None);
    }

    /// Joins the room with this code. `name` is the participant's display name.
    pub fn join(&self, code: &str, name: &str) {
        self.enter_as(code, name.trim());
        name.clone_into(&mut self.tab.get_mut().typed_name);
    }

    fn enter_as(&self, code: &str, name: &str) {
        let code: String =
            text::to_half_width(code).chars().filter(|c| c.is_alphanumeric()).collect();
        let code = code.to_uppercase();
        if let Some(saved) = final_results(&code) {
            return self.tab.show_results(&saved);
        }
        if code.is_empty() {
            return self.tab.leave(Some(RoomError::Host(HostError::NoSuchRoom)));
        }
        // The tab may have returned to this room by itself while the form was being filled in.
        let is_presenter = self
            .client()
            .filter(|client| client.code() == code)
            .map(|client| client.is_presenter());
        if let Some(is_presenter) = is_presenter.filter(|_| self.role().is_some()) {
            if !is_presenter && !name.is_empty() {
                self.ask(RoomAction::Rename { name: name.to_owned() });
            }
            return;
        }
        let newcomer = || Client::newcomer(random_token(), &code, name);
        let mut client = take_offered_membership(&code).unwrap_or_else(newcomer);
        // The host ignores the name of a member who returns.
        if client.is_member() && !client.is_presenter() && !name.is_empty() {
            client.submit(RoomAction::Rename { name: name.to_owned() });
        }
        self.tab.enter(client, None);
        self.tab.get_mut().invited = Some(code);
    }

    /// Returns the name with which this tab last tried to join.
    pub(super) fn typed_name(&self) -> String {
        self.tab.get().typed_name.clone()
    }

    /// Submits an action to the room.
    pub fn ask(&self, action: RoomAction) {
        self.tab.update(|session| session.ask(action, now_ms()));
    }

    /// Submits an action that only the conductor may take. If this tab is not the conductor, it
    /// first asks to take over.
    pub fn conduct(&self, action: RoomAction) {
        self.tab.update(|session| session.conduct(action));
    }

    /// Reveals the answer to the exam question.
    pub(super) fn reveal_exam(&self, correct: BTreeSet<u8>) {
        self.tab.update(|session| session.reveal_exam(correct, now_ms()));
    }

    /// Resumes following the presenter.
    pub fn go_live(&self) {
        self.change(Session::go_live);
    }

    /// Leaves the room as a participant, and discards their results and any invitation.
    pub fn leave(&self) {
        discard_form();
        self.tab.get_mut().invited = None;
        set_query_param(ROOM_PARAM, None);
        let member = self.client().filter(|client| client.is_member()).as_deref().cloned();
        self.close();
        if let Some(member) = member {
            forget_member(&member);
            rooms::discard(&Area::Shared, member.code(), false);
        }
    }
}

/// Connects this tab to its room. If the app is embedded in another page, it never joins a room.
/// `current` returns the state after every dispatched action, which the screen may not show yet.
#[hook]
pub fn use_room(shared: &Shared, current: &Callback<(), AppState>, embedded: bool) -> RoomState {
    let version = use_state(|| 0);
    let tab = use_memo((), |()| Tab::default());
    {
        let (tab, changed) = (tab.clone(), version.setter());
        use_effect_with((), move |()| {
            tab.subscribe(changed);
            if !embedded {
                spawn_local(Tab::clone(&tab).restore());
            }
            let on_event = tab.on_event();
            withdraw_offer();
            let visibility_listeners = web_sys::window().and_then(|window| {
                let (closing, hiding) = (tab.clone(), tab.clone());
                let on_close =
                    EventListener::new(&window, "pagehide", move |_| closing.suspend(true));
                let document = window.document()?;
                let observed = document.clone();
                let on_change = EventListener::new(&document, "visibilitychange", move |_| {
                    if observed.hidden() { hiding.suspend(false) } else { withdraw_offer() }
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
                tab.get_mut().connection.close();
            }
        });
    }
    let sync = {
        let (tab, shared, current) = (tab.clone(), shared.clone(), current.clone());
        move || tab.sync(&shared, &current.emit(()))
    };
    use_effect(sync.clone());
    let is_in_room = tab.get().session.is_some();
    use_effect_with(is_in_room, move |&is_in_room| {
        let interval = is_in_room.then(|| Interval::new(SYNC_INTERVAL_MS, sync));
        move || drop(interval)
    });
    let room = RoomState { tab: Tab::clone(&tab), version: *version };
    use_close_warning(room.has_unsaved_results() && !room.is_guest(), || true);
    let code = room.code().filter(|_| room.is_guest());
    use_effect_with(code, |code| {
        if code.is_some() {
            discard_form();
            set_query_param(ROOM_PARAM, code.clone());
        }
    });
    room
}
