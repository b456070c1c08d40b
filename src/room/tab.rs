//! Runs this browser tab's [`Session`]: reports the connection's events to it and performs its
//! effects on the socket, the storage and the app state.

use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

use app_state::AppState;
use app_state::sync::{Effect, Now, RoomError, Session, SessionEvent};
use gloo_timers::callback::Timeout;
use lesson::LessonErrorKind;
use room::{Client, HostError, RoomRejection, RoomToken};
use saved_work::rooms::{self, RoomWriter, SavedRoom};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::connection::{Connection, ConnectionEvent, now_ms};
use super::membership::{
    ROOM_PARAM, client_from_presenter_link, forget_offer, offer_membership, requested_code,
    save_membership, saved_membership,
};
use super::watch::Watch;
use super::{migration, outbox};
use crate::lesson::custom;
use crate::lesson::library::RETRY_MS;
use crate::storage::{autosave, links};
use crate::ui::browser::{fresh_seed, query_param};
use crate::ui::shared::Shared;
use crate::ui::storage::{Area, homework};

/// A shared handle to this tab's [`TabState`].
#[derive(Clone, Default)]
pub(super) struct Tab(Rc<RefCell<TabState>>);

impl PartialEq for Tab {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// What this tab knows about rooms.
#[derive(Default)]
pub(super) struct TabState {
    /// The session. It is set only while this tab is in a room or joining one.
    pub(super) session: Option<Session>,
    pub(super) connection: Connection,
    pub(super) watch: Option<Watch>,
    /// The rooms that this browser has presented, as of the last time that this tab looked.
    pub(super) presented: Vec<SavedRoom>,
    pub(super) writer: RoomWriter,
    pub(super) error: Option<RoomError>,
    /// The code of the room to join. It comes from the URL, or the user typed it in. It is empty
    /// until they have done so.
    pub(super) invited: Option<String>,
    /// The name with which this tab last tried to join.
    pub(super) typed_name: String,
    version: u64,
    changed: Option<UseStateSetter<u64>>,
}

impl Tab {
    pub(super) fn get(&self) -> Ref<'_, TabState> {
        self.0.borrow()
    }

    pub(super) fn get_mut(&self) -> RefMut<'_, TabState> {
        self.0.borrow_mut()
    }

    /// Calls `change` on the session, if there is one, and performs the effects that it returns.
    pub(super) fn update(&self, change: impl FnOnce(&mut Session) -> Vec<Effect>) {
        let effects = self.get_mut().session.as_mut().map(change);
        effects.into_iter().flatten().for_each(|effect| self.perform(effect, None));
    }

    /// Performs an effect. Only [`Session::sync`] dispatches actions, so only its effects need
    /// `shared`.
    fn perform(&self, effect: Effect, shared: Option<&Shared>) {
        match effect {
            Effect::Send(message) => {
                let TabState { session, connection, .. } = &mut *self.get_mut();
                if !connection.send(&message) {
                    session.iter_mut().for_each(Session::mark_disconnected);
                }
            }
            Effect::Dispatch(action) => {
                shared.into_iter().for_each(|it| it.dispatch(action.clone()))
            }
            Effect::RetryLater => self.get_mut().connection.retry_later(&self.on_event()),
            Effect::Admitted => {
                let TabState { session, connection, .. } = &mut *self.get_mut();
                connection.mark_recovered();
                save_membership(session.as_ref().map(|it| (it.client(), it.conducted())));
                if session.as_ref().is_some_and(|session| session.client().is_presenter()) {
                    homework::ask_to_persist();
                }
            }
            Effect::StoreOutbox(waiting) => {
                if let Some(session) = &self.get().session {
                    outbox::store(session.client(), waiting);
                }
            }
            Effect::Ended => self.get_mut().end(),
            Effect::Missing => self.get_mut().fall_back_on_results(),
            Effect::ParseLesson(source) => self.clone().parse_lesson(source),
            // A participant who joins again, after the host has deleted the room, gets their results.
            Effect::Leave(RoomError::Host(HostError::NoSuchRoom))
                if let Some(saved) = self.saved_as_participant() =>
            {
                self.show_results(&saved)
            }
            Effect::Leave(error) => self.leave(Some(error)),
            Effect::Render => self.render(),
        }
    }

    /// Parses the room's custom lesson, and retries if the parser cannot be downloaded.
    fn parse_lesson(self, source: Rc<str>) {
        spawn_local(async move {
            let lesson = custom::read(source.clone()).await;
            let lacks_parser =
                lesson.as_ref().is_err_and(|it| it.kind == LessonErrorKind::NoReader);
            self.update(|session| {
                session.set_parsed_lesson(&source, lesson.ok());
                vec![Effect::Render]
            });
            if lacks_parser && self.get().session.is_some() {
                Timeout::new(RETRY_MS, move || self.parse_lesson(source)).forget();
            }
        });
    }

    fn saved_as_participant(&self) -> Option<SavedRoom> {
        rooms::find(&Area::Shared, self.get().session.as_ref()?.client().code(), false)
    }

    /// Saves what must outlast a page that is being hidden or, if `is_closed`, closed.
    pub(super) fn suspend(&self, is_closed: bool) {
        offer_membership(is_closed);
        self.get_mut().save();
    }

    /// Leaves any room, and shows the results of a saved one.
    pub(super) fn show_results(&self, saved: &SavedRoom) {
        self.leave(None);
        // If this fails, the user has to open the results again after a reload.
        saved.store(&Area::Tab);
        let TabState { session, writer, .. } = &mut *self.get_mut();
        *session = saved.viewer().map(|client| Session::new(client, None));
        // The final results may be only in this tab, because there was no space for them.
        if saved.has_ended {
            writer.store(&Area::Shared, saved);
        }
    }

    /// Connects to the host to join or open a room. `conducted` is as for [`Session::new`].
    pub(super) fn enter(&self, mut client: Client, conducted: Option<usize>) {
        outbox::restore(&mut client);
        let session = Session::new(client, conducted);
        self.get_mut().leave(None);
        let TabState { presented, changed, version, .. } = self.0.take();
        self.0.replace(TabState {
            session: Some(session),
            presented,
            changed,
            version,
            ..TabState::default()
        });
        self.get_mut().connection.connect(&self.on_event());
        self.render();
    }

    /// Disconnects from the room or closes its results, and records the reason. The presenter can resume the
    /// room, unless the host has said that they cannot.
    pub(super) fn leave(&self, error: Option<RoomError>) {
        let member = self.get().session.as_ref().map(|session| session.client().clone());
        self.get_mut().leave(error);
        if let Some(RoomError::Host(HostError::Rejected(
            RoomRejection::Removed | RoomRejection::Ended,
        ))) = error
        {
            member.iter().for_each(forget_member);
        }
        self.get_mut().list_presented();
        // After a version mismatch, keep the membership so that a reload rejoins the room.
        if error != Some(RoomError::Host(HostError::Version)) {
            save_membership(None);
        }
        self.render();
    }

    /// Triggers a re-render.
    pub(super) fn render(&self) {
        self.get_mut().version += 1;
        let (changed, version) = (self.get().changed.clone(), self.get().version);
        changed.iter().for_each(|changed| changed.set(version));
    }

    /// Sets the setter through which [`Self::render`] reports each new version.
    pub(super) fn subscribe(&self, changed: UseStateSetter<u64>) {
        self.get_mut().changed = Some(changed);
    }

    /// Returns the callback for the connection's events.
    pub(super) fn on_event(&self) -> Callback<ConnectionEvent> {
        let state = Rc::downgrade(&self.0);
        Callback::from(move |event| {
            state.upgrade().into_iter().for_each(|it| Self(it).receive(&event))
        })
    }

    fn receive(&self, event: &ConnectionEvent) {
        let event = match event {
            ConnectionEvent::Open => SessionEvent::Open,
            ConnectionEvent::Message(text) => SessionEvent::Message(text),
            ConnectionEvent::Closed => {
                SessionEvent::Closed { is_outage: self.get().connection.outage().is_some() }
            }
            ConnectionEvent::Reconnect => {
                if self.get().session.as_ref().is_some_and(|it| !it.client().room().has_ended) {
                    self.get_mut().connection.connect(&self.on_event());
                }
                return;
            }
        };
        self.update(|session| session.receive(event, now_ms()));
    }

    /// Rejoins the room that is named in the URL or saved in the tab's storage, if any.
    pub(super) async fn restore(self) {
        migration::migrate().await;
        if let Some(client) = client_from_presenter_link(random_token()) {
            self.enter(client, None);
        } else if let Some(saved) = results_to_show() {
            self.show_results(&saved);
        } else if let Some((client, group)) = saved_membership() {
            self.enter(client, group.filter(|_| has_own_run()));
        }
        self.get_mut().list_presented();
        self.get_mut().invited = query_param(ROOM_PARAM);
        self.render();
    }

    /// Synchronizes the app state and the room in both directions.
    pub(super) fn sync(&self, shared: &Shared, state: &AppState) {
        let effects = self.get_mut().sync(shared, state);
        effects.into_iter().for_each(|effect| self.perform(effect, Some(shared)));
    }
}

impl TabState {
    pub(super) fn list_presented(&mut self) {
        self.presented = rooms::list(&Area::Shared);
        self.presented.retain(|saved| saved.is_presenter);
    }

    fn save(&mut self) {
        if let Some(session) = &self.session {
            self.writer.save(&Area::Shared, session, now_ms());
        }
    }

    /// Saves the results of the room, which has ended.
    fn end(&mut self) {
        self.save();
        save_membership(None);
        let Some(session) = &self.session else { return };
        SavedRoom::new(session.client(), &session.results(), now_ms()).store(&Area::Tab);
        forget_member(session.client());
        // The presenter stays connected so that the host keeps the room. That way, phones that wake
        // up later can still fetch the results.
        if !session.client().is_presenter() {
            self.connection.close();
        }
        self.list_presented();
    }

    /// Saves the results of a room that the host does not know, and shows a participant theirs.
    fn fall_back_on_results(&mut self) {
        self.save();
        if let Some(session) = self.session.as_mut().filter(|session| session.is_over())
            && let Some(saved) = rooms::find(&Area::Shared, session.client().code(), false)
            && let Some(results) = saved.results()
        {
            session.recall(results);
        }
    }

    fn leave(&mut self, error: Option<RoomError>) {
        self.save();
        for shown in rooms::list(&Area::Tab) {
            rooms::discard(&Area::Tab, &shown.code, shown.is_presenter);
        }
        self.connection.close();
        (self.watch, self.error, self.writer) = (None, error, RoomWriter::default());
        // If the user followed a link for joining as a presenter and the link is invalid, they can
        // still join as a participant.
        if let Some(client) = self.session.take().as_ref().map(Session::client)
            && matches!(error, Some(RoomError::Host(_)))
            && client.is_presenter()
            && !client.is_member()
            && !client.code().is_empty()
        {
            self.invited.get_or_insert_with(|| client.code().to_owned());
        }
    }

    fn sync(&mut self, shared: &Shared, state: &AppState) -> Vec<Effect> {
        let Some(session) = &mut self.session else {
            return Session::sync_without_room(state);
        };
        // Copy the watched group's new moves to the stage, until the stage shows something else.
        self.watch.take_if(|watch| !watch.follow(session.play(), shared, state));
        let now = Now { ms: now_ms(), virtual_time: shared.now(), random: fresh_seed() as u32 };
        let was_unsaved = self.writer.is_unsaved();
        self.writer.update(&Area::Shared, session, now.ms);
        let mut effects = session.sync(state, now, self.connection.is_reconnecting());
        effects.extend((self.writer.is_unsaved() != was_unsaved).then_some(Effect::Render));
        effects
    }
}

/// Deletes what the browser has stored for a member to return with.
pub(super) fn forget_member(member: &Client) {
    let saved = rooms::find(&Area::Shared, member.code(), true);
    if saved.and_then(|saved| saved.presenter()).is_some_and(|key| key.token() == member.token()) {
        rooms::forget_key(&Area::Shared, member.code());
    }
    forget_offer(member);
    outbox::discard(member);
}

/// Returns the results that this tab showed before a reload, unless the URL names another room. If that room has
/// ended, returns its participant's results.
fn results_to_show() -> Option<SavedRoom> {
    let requested = requested_code();
    let is_requested = |shown: &SavedRoom| {
        requested.as_ref().is_none_or(|code| code.eq_ignore_ascii_case(&shown.code))
    };
    let shown = rooms::list(&Area::Tab).into_iter().find(is_requested);
    shown.or_else(|| final_results(requested.as_ref()?))
}

/// Returns a participant's results in a room that they have seen end.
pub(super) fn final_results(code: &str) -> Option<SavedRoom> {
    rooms::find(&Area::Shared, code, false).filter(|saved| saved.has_ended)
}

/// Returns whether the tab was reloaded, or its URL names a run or a lesson. Otherwise it starts
/// with a fresh cluster, which must not replace the room's run and lesson.
fn has_own_run() -> bool {
    autosave::has_tab_session() || links::has_run() || query_param("lesson").is_some()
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
