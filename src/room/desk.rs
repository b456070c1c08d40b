//! The page's place in a room, and what ties it to the rest of the page.

// Cycle of 4 files: the page's place in a room is one struct; what a presenter's page does with it,
// and what others do, stands in files of their own, and so do its words.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use app_state::room::{Divergence, UnreadableRun};
use app_state::{AppState, RunAction};
use cluster::Cluster;
use gloo_events::EventListener;
use gloo_timers::callback::{Interval, Timeout};
use room::{
    Client, HostTrouble, ParticipantId, Reception, RoomAct, RoomRefusal, RoomSeat, RoomToken,
};
use script::Sentence;
use text::{Key, key};
use yew::prelude::*;

use super::following::{Following, is_trying};
use super::kept::{IN_ADDRESS, invited_to_lead, keep, kept, leave_behind, left, take_up};
use super::line::{HostLine, LineEvent};
use super::presenting::Presenting;
use super::words::name_of;
use crate::ui::browser::{query_param, set_query_param};
use crate::ui::latest::use_latest;
use crate::ui::shared::Shared;

/// How often page and room look at each other where nothing else happens, in milliseconds: clocks go on, and
/// so does the time for an answer.
const CLOCK_MS: u32 = 200;

/// How long a presenter is told that something came too late, in milliseconds: the room may see it, too.
const TOO_LATE_MS: u32 = 8_000;

/// How the page stands to a room.
#[derive(Clone, PartialEq, Default)]
pub struct RoomState {
    desk: RoomDeskHandle,
    /// Counts what has changed.
    version: u64,
}

#[derive(Clone, Default)]
struct RoomDeskHandle(Rc<RefCell<RoomDesk>>);

impl PartialEq for RoomDeskHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// A person's role in a room.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoomRole {
    /// It is their room.
    Presenter,
    /// They are a server.
    Seat(RoomSeat),
    /// They look on.
    Follower,
}

impl RoomRole {
    /// The value of the page's `data-room-role` attribute, for tests and extensions.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Presenter => "presenter",
            Self::Seat(_) => "seat",
            Self::Follower => "follower",
        }
    }
}

/// The page's state in its room.
#[derive(Default)]
pub(super) struct RoomDesk {
    /// `None` while the page is in no room, and wants into none.
    pub(super) client: Option<Client>,
    line: HostLine,
    pub(super) presenting: Presenting,
    pub(super) following: Following,
    /// Why the last thing that was asked for has not been done.
    refusal: Option<RoomRefusal>,
    /// Forgets that, where it is told beside the table.
    fading: Option<Timeout>,
    trouble: Option<RoomTrouble>,
    /// The room that the address asks for, until the page is in one.
    invited: Option<String>,
    version: u64,
    changed: Option<UseStateSetter<u64>>,
}

/// Why the page is in no room.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoomTrouble {
    /// Nobody answers: the page does not come from a host of rooms.
    NoHost,
    /// The host has said why.
    Host(HostTrouble),
}

impl RoomState {
    /// The room's client, while the page is in a room or joining one.
    #[must_use]
    pub fn client(&self) -> Option<Ref<'_, Client>> {
        Ref::filter_map(self.desk.0.borrow(), |desk| desk.client.as_ref()).ok()
    }

    /// The room's code; `None` while there is no room.
    #[must_use]
    pub fn code(&self) -> Option<String> {
        let client = self.client()?;
        client.is_member().then(|| client.code().to_owned())
    }

    /// This page's role in its room; `None` while there is no room.
    #[must_use]
    pub fn role(&self) -> Option<RoomRole> {
        let client = self.client()?;
        client.is_member().then(|| match client.you().and_then(|you| client.room().seat_of(you)) {
            _ if client.is_presenter() => RoomRole::Presenter,
            Some(seat) => RoomRole::Seat(seat),
            None => RoomRole::Follower,
        })
    }

    /// Whether this is the page of somebody who has come into another one's room, or is asked to.
    #[must_use]
    pub fn is_guest(&self) -> bool {
        match self.role() {
            Some(role) => role != RoomRole::Presenter,
            None => self.invited().is_some(),
        }
    }

    /// The other players of each server at the table that this page shows, S1 first; empty where
    /// there are none.
    #[must_use]
    pub fn players(&self, shared: &Shared) -> Vec<AttrValue> {
        let table = match self.role() {
            Some(RoomRole::Seat(seat)) => usize::from(seat.table),
            Some(RoomRole::Follower) => self.client().map_or(0, |it| it.room().stage.into()),
            _ => self.shown_table(),
        };
        self.players_at(table, shared)
    }

    /// The other players of each server at this table, S1 first.
    pub(super) fn players_at(&self, table: usize, shared: &Shared) -> Vec<AttrValue> {
        let Some(client) = self.client() else {
            return Vec::new();
        };
        let mut names: Vec<Vec<String>> = Vec::new();
        let others = client.room().participants.iter().filter(|(id, _)| Some(**id) != client.you());
        for (id, it) in others {
            let seat = it.seat.filter(|seat| usize::from(seat.table) == table);
            if let Some(slot) = seat.and_then(|seat| usize::from(seat.server).checked_sub(1)) {
                names.resize(names.len().max(slot + 1), Vec::new());
                names[slot].push(name_of(shared, *id, it));
            }
        }
        let listed = |names: Vec<String>| match &names[..] {
            [] => AttrValue::default(),
            [one] => one.clone().into(),
            [one, others @ ..] => format!("{one} +{}", others.len()).into(),
        };
        names.into_iter().map(listed).collect()
    }

    /// The table that the presenter's stage shows, from 0.
    #[must_use]
    pub fn shown_table(&self) -> usize {
        self.desk.0.borrow().presenting.shown()
    }

    /// The clusters of the presenter's tables; `None` for the one that the stage shows.
    pub(super) fn clusters(&self) -> Vec<Option<Rc<Cluster>>> {
        self.desk.0.borrow().presenting.clusters()
    }

    /// The presenter's stage shows this table, from 0.
    pub(super) fn show_table(&self, number: usize) {
        self.desk.0.borrow_mut().presenting.want(number);
        tell_change(&self.desk.0);
    }

    /// Whether this is a page of a room's presenter.
    #[must_use]
    pub fn is_presented(&self) -> bool {
        self.role() == Some(RoomRole::Presenter)
    }

    /// Whether a lesson is read in the room.
    #[must_use]
    pub fn is_read_to(&self) -> bool {
        let reads = |client: Ref<'_, Client>| {
            client.room().tables.iter().any(|table| table.shown.lesson.is_some())
        };
        self.client().is_some_and(reads)
    }

    /// The room that this page is asked into.
    #[must_use]
    pub fn invited(&self) -> Option<String> {
        self.desk.0.borrow().invited.clone()
    }

    /// A warning that the room can't follow, which the presenter must see in every view.
    #[must_use]
    pub fn alarm(&self) -> Option<Key> {
        let is_cut = self.is_cut() && self.is_presented();
        let cannot_be_followed = || self.desk.0.borrow().presenting.cannot_be_followed();
        let is_late = || self.refusal() == Some(RoomRefusal::NotConducting);
        match is_cut {
            true => Some(key!("room-lost")),
            false if is_late() => Some(key!("room-not-conducting")),
            false if self.desk.0.borrow().presenting.differs() => Some(key!("room-differs")),
            false => cannot_be_followed().then(|| key!("room-untold")),
        }
    }

    /// Whether the line to the host is gone, or has never been there.
    #[must_use]
    pub fn is_cut(&self) -> bool {
        let desk = self.desk.0.borrow();
        let is_out = desk.client.as_ref().is_some_and(|client| !client.is_in());
        is_out && desk.line.is_tried_again()
    }

    /// Whether somebody in another one's room tries for themselves what it is to reach.
    #[must_use]
    pub fn is_tried(&self, session: &AppState) -> bool {
        self.is_guest() && self.client().is_some_and(|it| is_trying(it.room(), session))
    }

    /// Why the run of the room can't be shown here.
    #[must_use]
    pub fn mistake(&self) -> Option<Sentence> {
        self.desk.0.borrow().following.mistake.as_ref().map(UnreadableRun::sentence)
    }

    /// Whether this page has differed from the presenter's.
    pub(super) fn divergence(&self) -> Option<Divergence> {
        self.desk.0.borrow().following.divergence()
    }

    /// Why the last thing that was asked for has not been done.
    #[must_use]
    pub fn refusal(&self) -> Option<RoomRefusal> {
        self.desk.0.borrow().refusal
    }

    /// Why the page is in no room.
    #[must_use]
    pub fn trouble(&self) -> Option<RoomTrouble> {
        self.desk.0.borrow().trouble
    }

    /// Opens a room, whose presenter this page is.
    pub fn open(&self) {
        enter(&self.desk.0, Client::presenter(fresh_token()));
        self.desk.0.borrow_mut().presenting = Presenting::conducting(0);
    }

    /// Comes into a room under this name.
    pub fn join(&self, code: &str, name: &str) {
        let code: String = code.chars().filter(|c| c.is_alphanumeric()).collect();
        let code = code.to_uppercase();
        let newcomer = || Client::newcomer(fresh_token(), &code, name.trim());
        enter(&self.desk.0, left(&code).unwrap_or_else(newcomer));
        self.desk.0.borrow_mut().invited = Some(code);
    }

    /// Wants something done in the room.
    pub fn ask(&self, act: RoomAct) {
        let desk = &self.desk.0;
        desk.borrow_mut().refusal = None;
        desk.borrow_mut().ask(act);
        tell_change(desk);
    }

    /// Wants something done that only the presenter's page does which conducts: that is this one from then on.
    pub fn lead(&self, act: RoomAct) {
        self.desk.0.borrow_mut().lead(act);
        tell_change(&self.desk.0);
    }

    /// Shows what the presenter shows, after the page went its own way.
    pub fn go_live(&self) {
        self.desk.0.borrow_mut().following.go_live();
        tell_change(&self.desk.0);
    }

    /// The page is in no room any more, and asked into none.
    pub fn leave(&self) {
        self.desk.0.borrow_mut().invited = None;
        set_query_param(IN_ADDRESS, None);
        leave(&self.desk.0, None);
    }
}

impl RoomDesk {
    /// Wants something done, as soon as the line allows it.
    pub(super) fn ask(&mut self, act: RoomAct) {
        if let Some(client) = &mut self.client {
            // Somebody who is cut off for long goes on without the rest.
            let _ = client.ask(act);
        }
        self.send();
    }

    /// Wants something done that only the page does which conducts: that is this one from then on.
    pub(super) fn lead(&mut self, act: RoomAct) {
        if self.client.as_ref().is_some_and(|client| !client.conducts()) {
            self.ask(RoomAct::Conduct);
        }
        self.ask(act);
    }

    fn send(&mut self) {
        if let Some(client) = &mut self.client
            && let Some(message) = client.next_message()
            && !self.line.say(&message)
        {
            client.lose_line();
        }
    }

    /// This page's participant id.
    pub(super) fn you(&self) -> Option<ParticipantId> {
        self.client.as_ref()?.you()
    }
}

/// Comes into a room, or opens one.
fn enter(desk: &Rc<RefCell<RoomDesk>>, client: Client) {
    let on_event = on_event(desk);
    {
        let mut desk = desk.borrow_mut();
        let changed = desk.changed.take();
        let version = desk.version;
        *desk = RoomDesk { client: Some(client), changed, version, ..RoomDesk::default() };
        desk.line.call(&on_event);
    }
    tell_change(desk);
}

/// The page is in no room any more, for this reason.
fn leave(desk: &Rc<RefCell<RoomDesk>>, trouble: Option<RoomTrouble>) {
    {
        let mut desk = desk.borrow_mut();
        desk.line.hang_up();
        desk.client = None;
        desk.trouble = trouble;
    }
    // A page that only has to be loaded again comes back to its place.
    if trouble != Some(RoomTrouble::Host(HostTrouble::Version)) {
        keep(None);
    }
    tell_change(desk);
}

/// The page is drawn anew: something is different now.
fn tell_change(desk: &Rc<RefCell<RoomDesk>>) {
    let (changed, version) = {
        let mut desk = desk.borrow_mut();
        desk.version += 1;
        (desk.changed.clone(), desk.version)
    };
    if let Some(changed) = changed {
        changed.set(version);
    }
}

fn on_event(desk: &Rc<RefCell<RoomDesk>>) -> Callback<LineEvent> {
    let desk = Rc::downgrade(desk);
    Callback::from(move |event| {
        if let Some(desk) = desk.upgrade() {
            hear(&desk, event);
        }
    })
}

fn hear(desk: &Rc<RefCell<RoomDesk>>, event: LineEvent) {
    let on_event = on_event(desk);
    let mut it = desk.borrow_mut();
    let RoomDesk { client: Some(client), line, presenting, .. } = &mut *it else {
        return;
    };
    let reception = match event {
        LineEvent::Again => return line.call(&on_event),
        LineEvent::Open => {
            // What can't be said now is said on the next line.
            let _ = line.say(&client.greeting());
            return;
        }
        LineEvent::Message(text) => match serde_json::from_str(&text) {
            Ok(message) => client.hear(message),
            // A host that speaks like this has another version.
            Err(_) => Reception::Trouble(HostTrouble::Version),
        },
        LineEvent::Closed => {
            client.lose_line();
            if !client.is_member() && client.code().is_empty() {
                drop(it);
                return leave(desk, Some(RoomTrouble::NoHost));
            }
            line.try_later(&on_event);
            Reception::News
        }
    };
    match reception {
        Reception::News if client.room().over => {
            drop(it);
            let over = HostTrouble::Refused(RoomRefusal::Over);
            return leave(desk, Some(RoomTrouble::Host(over)));
        }
        Reception::News => {
            if client.is_in() {
                line.holds();
                keep(Some((client, presenting.conducted())));
            }
        }
        Reception::Refused(act, why) => {
            it.refusal = Some(why);
            if matches!(act, RoomAct::Answer { .. }) {
                it.following.take_answer_back();
            }
            // What is shown is told again by itself, though not at once.
            if let RoomAct::Show(shown) = act {
                let is_lost = why == RoomRefusal::NotConducting
                    && shown.edit.is_some_and(|edit| !edit.acts.is_empty());
                it.refusal = is_lost.then_some(why);
                it.fading = is_lost.then(|| forgetting_refusal(desk));
                return it.send();
            }
        }
        Reception::Gap => {
            client.lose_line();
            line.try_later(&on_event);
        }
        Reception::Trouble(trouble) => {
            // Whose link to lead is of no use can still look on.
            let is_stranger = client.is_presenter() && !client.is_member();
            let code = client.code().to_owned();
            it.invited =
                it.invited.take().or(Some(code).filter(|code| is_stranger && !code.is_empty()));
            drop(it);
            return leave(desk, Some(RoomTrouble::Host(trouble)));
        }
    }
    it.send();
    drop(it);
    tell_change(desk);
}

/// Forgets after a while why the last thing has not been done.
fn forgetting_refusal(desk: &Rc<RefCell<RoomDesk>>) -> Timeout {
    let desk = Rc::downgrade(desk);
    Timeout::new(TOO_LATE_MS, move || {
        if let Some(desk) = desk.upgrade() {
            desk.borrow_mut().refusal = None;
            tell_change(&desk);
        }
    })
}

/// A new random token, by which the host recognizes this page when it returns, or an invited one.
pub(super) fn fresh_token() -> RoomToken {
    let mut random = [0; 16];
    // Browsers that lack it can't run the page.
    let _ = getrandom::fill(&mut random);
    RoomToken::new(random)
}

/// Ties the page to its room; what is embedded is in none.
#[hook]
pub fn use_room(shared: &Shared, session: &AppState, embedded: bool) -> RoomState {
    let version = use_state(|| 0);
    let desk = use_memo((), |()| RoomDeskHandle::default());
    let latest = use_latest(session);
    {
        let (desk, changed) = (desk.clone(), version.setter());
        use_effect_with((), move |()| {
            desk.0.borrow_mut().changed = Some(changed);
            if !embedded {
                if let Some(client) = invited_to_lead(fresh_token()) {
                    enter(&desk.0, client);
                } else if let Some((client, table)) = kept() {
                    enter(&desk.0, client);
                    let presenting = table.map(Presenting::conducting);
                    desk.0.borrow_mut().presenting = presenting.unwrap_or_default();
                }
                let invited = query_param(IN_ADDRESS).filter(|code| !code.is_empty());
                desk.0.borrow_mut().invited = invited;
                tell_change(&desk.0);
            }
            let on_event = on_event(&desk.0);
            take_up();
            let hides = web_sys::window().and_then(|window| {
                let leaves = EventListener::new(&window, "pagehide", |_| leave_behind(true));
                let document = window.document()?;
                let seen = document.clone();
                let turns = EventListener::new(&document, "visibilitychange", move |_| {
                    if seen.hidden() { leave_behind(false) } else { take_up() }
                });
                Some([leaves, turns])
            });
            let awake = web_sys::window().map(|window| {
                // Who has a network again need not wait for the next try.
                EventListener::new(&window, "online", move |_| on_event.emit(LineEvent::Again))
            });
            move || {
                drop((awake, hides));
                desk.0.borrow_mut().line.hang_up();
            }
        });
    }
    {
        let (desk, shared, session) = (desk.clone(), shared.clone(), session.clone());
        use_effect(move || keep_up(&desk.0, &shared, &session));
    }
    {
        let (desk, shared) = (desk.clone(), shared.clone());
        let runs = desk.0.borrow().client.is_some();
        use_effect_with(runs, move |&runs| {
            let tick = move || {
                let session = latest.borrow().clone();
                keep_up(&desk.0, &shared, &session);
            };
            let interval = runs.then(|| Interval::new(CLOCK_MS, tick));
            move || drop(interval)
        });
    }
    let state = RoomState { desk: RoomDeskHandle::clone(&desk), version: *version };
    let code = state.code().filter(|_| state.is_guest());
    use_effect_with(code, |code| {
        if code.is_some() {
            set_query_param(IN_ADDRESS, code.clone());
        }
    });
    state
}

/// Room and page learn of each other what has changed since.
fn keep_up(desk: &Rc<RefCell<RoomDesk>>, shared: &Shared, session: &AppState) {
    let mut desk = desk.borrow_mut();
    let Some(client) = &desk.client else {
        if session.stands_by() {
            shared.act(RunAction::Follow(session.clone().leading().into()));
        }
        return;
    };
    if !client.knows_room() {
        let leads = client.is_presenter();
        let is_new = match leads {
            true => !desk.presenting.conducts() && !session.stands_by(),
            false => desk.following.is_new() && session.asked().is_some(),
        };
        // Who is told that the line is cut has seen nothing come of it.
        if session.wants_to_conduct() && desk.line.is_tried_again() {
            shared.act(RunAction::Follow(session.clone().without_wants().into()));
        } else if is_new {
            shared.act(RunAction::Follow(session.clone().before_the_room(leads).into()));
        }
        return;
    }
    if client.is_presenter() {
        Presenting::keep_up(&mut desk, shared, session);
    } else {
        Following::keep_up(&mut desk, shared, session);
    }
}
