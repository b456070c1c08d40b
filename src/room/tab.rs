//! Runs this browser tab's [`Session`]: reports the connection's events to it and performs its
//! effects on the socket, the storage and the app state.

use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

use app_state::AppState;
use app_state::sync::{Effect, Now, RoomError, Session, SessionEvent};
use gloo_timers::callback::Timeout;
use lesson::LessonErrorKind;
use room::{Client, HostError, RoomToken};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::connection::{Connection, ConnectionEvent, now_ms};
use super::membership::{
    ROOM_PARAM, client_from_presenter_link, forget_presenter, offer_membership, requested_code,
    save_membership, saved_membership, stored_presenter,
};
use super::watch::Watch;
use super::{ended, outbox};
use crate::lesson::custom;
use crate::lesson::library::RETRY_MS;
use crate::storage::{autosave, links};
use crate::ui::browser::{fresh_seed, query_param};
use crate::ui::shared::Shared;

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
    /// The codes of the ended rooms whose results the user can open as their presenter.
    pub(super) ended: Vec<String>,
    /// Whether the results that this tab shows could not be stored.
    pub(super) is_unsaved: bool,
    /// The code of a room that the user can resume, because another tab has presented it.
    pub(super) resumable: Option<String>,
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
            }
            Effect::StoreOutbox(waiting) => self
                .get()
                .session
                .iter()
                .for_each(|session| outbox::store(session.client(), &waiting)),
            Effect::Ended => {
                let TabState { session, connection, is_unsaved, .. } = &mut *self.get_mut();
                let client = session.as_ref().map(Session::client);
                save_membership(None);
                *is_unsaved = client.and_then(ended::save).is_none();
                client.into_iter().for_each(forget_member);
                // The presenter stays connected so that the host keeps the room. That way, phones
                // that wake up later can still fetch the results.
                if !client.is_some_and(Client::is_presenter) {
                    connection.close();
                }
            }
            Effect::ParseLesson(source) => self.clone().parse_lesson(source),
            Effect::Leave(RoomError::Host(HostError::NoSuchRoom))
                if let Some(results) = self.last_results() =>
            {
                save_membership(None);
                outbox::discard(&results);
                self.show_results(results);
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

    /// Returns a participant's results as this browser last saw them.
    fn last_results(&self) -> Option<Client> {
        let tab = self.get();
        let session = tab.session.as_ref()?;
        session.last_results().or_else(|| ended::interim(session.client()))
    }

    /// Saves what must outlast a page that is being hidden or, if `is_closed`, closed.
    pub(super) fn suspend(&self, is_closed: bool) {
        offer_membership(is_closed);
        let tab = self.get();
        let open = tab.session.as_ref().filter(|session| !session.client().room().has_ended);
        if let Some(results) = open.and_then(Session::last_results) {
            ended::save_interim(&results);
        }
    }

    /// Shows the results of a room that has ended.
    pub(super) fn show_results(&self, client: Client) {
        self.get_mut().leave(None);
        self.get_mut().is_unsaved = ended::save(&client).is_none();
        self.get_mut().session = Some(Session::new(client, None));
        self.render();
    }

    /// Connects to the host to join or open a room. `conducted` is as for [`Session::new`].
    pub(super) fn enter(&self, mut client: Client, conducted: Option<usize>) {
        outbox::restore(&mut client);
        let session = Session::new(client, conducted);
        ended::close();
        self.get_mut().connection.close();
        let TabState { changed, version, .. } = self.0.take();
        self.0.replace(TabState {
            session: Some(session),
            changed,
            version,
            ..TabState::default()
        });
        self.get_mut().connection.connect(&self.on_event());
        self.render();
    }

    /// Disconnects from the room and records the reason.
    pub(super) fn leave(&self, error: Option<RoomError>) {
        // The room can still be resumed if another tab has taken it over, or after a retry.
        let is_gone = matches!(
            error,
            None | Some(RoomError::Host(HostError::NoSuchRoom | HostError::Rejected(_)))
        );
        if let Some(session) = self.get().session.as_ref().filter(|_| is_gone) {
            forget_member(session.client());
        }
        self.get_mut().leave(error);
        self.get_mut().ended = ended::presented();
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
        ended::upgrade().await;
        if let Some(client) = client_from_presenter_link(random_token()) {
            self.enter(client, None);
        } else if let Some(client) =
            ended::shown().or_else(|| ended::stored(&requested_code()?, false))
        {
            self.show_results(client);
        } else if let Some((client, group)) = saved_membership() {
            self.enter(client, group.filter(|_| has_own_run()));
        } else {
            self.get_mut().ended = ended::presented();
            self.get_mut().resumable = stored_presenter().map(|it| it.code().to_owned());
        }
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
    fn leave(&mut self, error: Option<RoomError>) {
        self.connection.close();
        (self.watch, self.error) = (None, error);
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
        session.sync(state, now, self.connection.is_reconnecting())
    }
}

/// Deletes what the browser has stored for a member to return with.
fn forget_member(client: &Client) {
    forget_presenter(Some(client.token()));
    outbox::discard(client);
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
