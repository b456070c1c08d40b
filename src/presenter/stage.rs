//! The stage's part: it tells presenters what it is like and does what they ask for.

use std::cell::RefCell;
use std::rc::Rc;

use app_state::{AppState, Forward, LessonAction, Notice, Panel, Reading, UiAction};
use cluster::{Envelope, Node, NodeState};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use layout::Sheet;
use presenter_protocol::follow::{Audience, HEARTBEAT_MS, RoomScreen};
use presenter_protocol::message::{
    LessonPosition, Order, PresenterMessage, SheetReport, StageReport,
};
use presenter_protocol::timer::Timers;
use text::key;
use wasm_bindgen::JsCast;
use web_sys::{KeyboardEvent, Window};
use yew::prelude::*;

use super::channel::Channel;
use crate::lesson::forward_name;
use crate::lesson::library::{FROM_A_FILE, Library, packed_file};
use crate::shell::notice;
use crate::table::sheet::{sign, state};
use crate::ui::browser;
use crate::ui::shared::Shared;

/// Under which name a tab keeps what the stage is called.
const NAME: &str = "raft-workshop-stage";

/// Under which name it keeps the timers.
const TIMERS: &str = "raft-workshop-timers";

/// How long the stage waits for word from a presenter that said no good-bye, in milliseconds.
/// Browsers let a hidden window speak once a minute only.
const SILENCE_MS: u32 = 75_000;

/// How often it looks meanwhile whether that window is still open.
const LOOK_MS: u32 = 2 * HEARTBEAT_MS;

/// How many of the notes on the table presenters are told of, the oldest first.
const MAX_NOTES_REPORTED: usize = 12;

/// How the stage stands to its presenters.
#[derive(Clone, PartialEq, Default)]
pub struct PresenterState {
    /// Whether the page shows what a room needs, without controls.
    pub is_bare: bool,
    /// Whether it sees nothing.
    pub is_blank: bool,
    /// Whether it sees the notes of the page that is read.
    pub is_revealed: bool,
    /// Opens a presenter's window.
    pub open: Callback<MouseEvent>,
    /// Shows the controls again.
    pub show_controls: Callback<MouseEvent>,
}

/// The latest page state, which the stage needs to answer a presenter.
struct Latest {
    shared: Shared,
    open: Callback<(String, usize)>,
    report: StageReport,
    /// Whether Escape closes something else.
    is_something_open: bool,
    /// Whether the list of lessons lies over the table.
    is_list_open: bool,
    /// Whether a seat waits for an answer, or the question of the page.
    is_asked: bool,
}

/// The stage's end of the channel.
struct Desk {
    name: String,
    channel: Option<Channel>,
    timers: Timers,
    audience: Audience,
    audience_setter: UseStateSetter<Audience>,
    screen: RoomScreen,
    screen_setter: UseStateSetter<RoomScreen>,
    /// The text that was told last.
    last_sent: Option<String>,
    /// Runs out when nobody is heard any more.
    silence: Option<Timeout>,
    /// The presenter's window that was opened last.
    window: Option<Window>,
    latest: Option<Latest>,
}

/// Connects the page with presenters; what is embedded has none. Whoever has a room is one.
#[hook]
pub fn use_stage(
    shared: &Shared,
    session: &AppState,
    library: &Library,
    embedded: bool,
    has_room: bool,
) -> PresenterState {
    let audience = use_state_eq(Audience::default);
    let screen = use_state_eq(RoomScreen::default);
    let desk = {
        let (audience_setter, screen_setter) = (audience.setter(), screen.setter());
        use_memo((), |()| {
            RefCell::new(Desk {
                name: String::new(),
                channel: None,
                timers: Timers::default(),
                audience: Audience::default(),
                audience_setter,
                screen: RoomScreen::default(),
                screen_setter,
                last_sent: None,
                silence: None,
                window: None,
                latest: None,
            })
        })
    };
    let report = report(session, shared);
    let is_revealed = report.place.as_ref().is_some_and(|place| screen.reveals(place));
    {
        let desk = desk.clone();
        let latest = Latest {
            shared: shared.clone(),
            open: library.open.clone(),
            report: report.clone(),
            is_something_open: session.panel.is_some() || session.selected_note.is_some(),
            is_list_open: session.panel == Some(Panel::Lessons),
            is_asked: session.asked().is_some() || session.forward() == Some(Forward::Reveal),
        };
        use_effect(move || desk.borrow_mut().latest = Some(latest));
    }
    {
        let desk = desk.clone();
        use_effect_with((), move |()| {
            let listeners = (!embedded).then(|| set_up(&desk));
            move || drop(listeners)
        });
    }
    {
        let desk = desk.clone();
        use_effect_with((report, *audience, (*screen).clone()), move |(report, audience, _)| {
            let mut desk = desk.borrow_mut();
            let read = report.place.as_ref().filter(|place| !place.is_shut);
            desk.timers.turn_to(read.map(|place| place.slug.as_str()), now_ms());
            if *audience != Audience::Alone {
                desk.tell();
            }
        });
    }
    use_presented(shared, has_room || *audience != Audience::Alone);
    let open = {
        let desk = desk.clone();
        use_callback((), move |_: MouseEvent, ()| desk.borrow_mut().open_window())
    };
    let show_controls =
        { use_callback((), move |_: MouseEvent, ()| desk.borrow_mut().show_controls()) };
    let is_blank = screen.is_blank;
    PresenterState { is_bare: audience.is_bare(), is_blank, is_revealed, open, show_controls }
}

/// The session knows whether a presenter leads.
#[hook]
fn use_presented(shared: &Shared, is_presented: bool) {
    let shared = shared.clone();
    use_effect_with(is_presented, move |&is_presented| {
        let present = move |is_led: bool| {
            if is_presented {
                shared.act(LessonAction::Present(is_led));
            }
        };
        present(true);
        move || present(false)
    });
}

/// The stage's report to its presenters, without the parts that only its `Desk` knows.
fn report(session: &AppState, shared: &Shared) -> StageReport {
    let texts = &shared.texts;
    let is_away = session.is_off_the_path();
    let sheet = |node: &Node| {
        let sheet = Sheet::new(session.cluster(), node, &[]);
        SheetReport {
            server: sheet.id.to_string(),
            sign: sign(&sheet).to_owned(),
            state: state(shared, &sheet).to_string(),
            term: sheet.term,
            log: sheet.log_text(),
            is_crashed: sheet.state == NodeState::Crashed,
            is_paused: sheet.state == NodeState::Paused,
        }
    };
    let asked = |reading: &Reading| {
        let act = reading.asked().filter(|_| !is_away && !reading.is_showing())?;
        Some(explain::task::sentence(texts, act))
    };
    let note = |note: &Rc<Envelope>| {
        (note.id.0, format!("{}→{} {}", note.from, note.to, note.message.kind().name()))
    };
    // While the clock runs they are gone before anybody has read them.
    let notes = session.cluster().network().envelopes().iter().filter(|_| !session.is_playing());
    StageReport {
        lang: texts.lang().to_owned(),
        place: session.reading().map(place),
        asked: session.reading().and_then(asked),
        forward: match session.forward() {
            Some(forward) => forward_name(&forward).map(|name| texts.get(name)),
            None => Some(texts.get(key!("button-step"))),
        },
        is_away,
        is_playing: session.is_playing(),
        is_holding: session.is_holding(),
        time: session.cluster().now(),
        slowness: session.slowness(),
        notice: session.notice.as_ref().map(|notice| notice::said(texts, notice)),
        plan: session.curriculum().plan.to_text(),
        view: session.choices().view,
        alarm: session.cluster().violation().map(|fell| explain::violation(texts, fell)),
        notes: notes.take(MAX_NOTES_REPORTED).map(note).collect(),
        sheets: session.cluster().nodes().iter().map(sheet).collect(),
        ..StageReport::default()
    }
}

fn place(reading: &Reading) -> LessonPosition {
    let (done, count) = reading.steps();
    LessonPosition {
        slug: reading.lesson().slug.clone(),
        page: reading.page(),
        done,
        count,
        is_shut: reading.is_shut(),
    }
}

/// Opens the channel, and closes it with the page.
fn set_up(desk: &Rc<RefCell<Desk>>) -> [Option<EventListener>; 2] {
    {
        let listening_desk = desk.clone();
        let mut desk = desk.borrow_mut();
        desk.name = taken(NAME).unwrap_or_else(browser::random_name);
        let timers = taken(TIMERS).and_then(|text| Timers::from_text(&text));
        desk.timers = timers.unwrap_or_default();
        desk.channel = Channel::open(move |message| {
            if let PresenterMessage::Ask(stage, order) = message {
                hear(&listening_desk, stage.as_deref(), &order);
            }
        });
        // Whoever was there before a reload goes on.
        desk.tell();
    }
    let window = web_sys::window();
    let leaving = {
        let desk = desk.clone();
        move |_: &Event| desk.borrow().leave()
    };
    let escape = {
        let desk = desk.clone();
        move |event: &Event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
                desk.borrow_mut().escape();
            }
        }
    };
    [
        window.as_ref().map(|window| EventListener::new(window, "pagehide", leaving)),
        window.as_ref().map(|window| EventListener::new(window, "keydown", escape)),
    ]
}

/// Does what a presenter asks for. Whoever looks for any stage is told of this one, and no more.
fn hear(desk: &Rc<RefCell<Desk>>, stage: Option<&str>, order: &Order) {
    let mut it = desk.borrow_mut();
    if stage.is_some_and(|stage| stage != it.name) {
        return;
    }
    match (stage, order) {
        (None, _) => it.last_sent = None,
        (_, Order::Hello) => {
            it.last_sent = None;
            let audience = it.audience.greeted();
            it.turn(audience);
        }
        (_, Order::Here) => {
            let audience = it.audience.reassured();
            it.turn(audience);
        }
        (_, Order::Bye) => return it.turn(Audience::Alone),
        (_, Order::Blank) => {
            let screen = it.screen.clone().blanked();
            it.show(screen);
        }
        (_, Order::Reveal) if !it.latest.as_ref().is_some_and(|latest| latest.is_asked) => {
            let place = it.latest.as_ref().and_then(|latest| latest.report.place.clone());
            if let Some(place) = place {
                let screen = it.screen.clone().revealed(&place);
                it.show(screen);
            }
        }
        (_, Order::PauseTimer) => it.timers.pause_or_resume(now_ms()),
        (_, Order::ResetTimer) => it.timers.reset(now_ms()),
        (_, order) => {
            let latest = it.latest.as_ref();
            let latest = latest.map(|it| (it.shared.clone(), it.open.clone(), it.is_list_open));
            // What is done may be heard of at once.
            drop(it);
            if let Some((shared, open, is_list_open)) = latest {
                // Who leads from the other window wants the room to see what happens.
                if is_list_open {
                    shared.act(UiAction::Close);
                }
                obey(&shared, &open, order);
            }
            return;
        }
    }
    if stage.is_some() && it.audience != Audience::Alone {
        it.silence = Some(waiting_for_word(desk.clone(), SILENCE_MS));
    }
    it.tell();
}

/// Waits for so many milliseconds until the stage is alone, or until the presenter's window is seen to be closed: where
/// a browser has much to do, it says no good-bye.
fn waiting_for_word(desk: Rc<RefCell<Desk>>, left_ms: u32) -> Timeout {
    Timeout::new(LOOK_MS.min(left_ms), move || {
        let left_ms = left_ms.saturating_sub(LOOK_MS);
        let mut it = desk.borrow_mut();
        let is_closed = it.window.as_ref().is_some_and(|window| window.closed() != Ok(false));
        if is_closed || left_ms == 0 {
            return it.turn(Audience::Alone);
        }
        it.silence = Some(waiting_for_word(desk.clone(), left_ms));
    })
}

fn obey(shared: &Shared, open: &Callback<(String, usize)>, order: &Order) {
    match order {
        Order::Open(slug, page) => {
            shared.act(UiAction::Close);
            open.emit((slug.clone(), *page));
        }
        order => order.action().into_iter().for_each(|action| shared.act(action)),
    }
}

impl Desk {
    /// The audience is another one from now on.
    fn turn(&mut self, audience: Audience) {
        self.audience = audience;
        self.audience_setter.set(audience);
        if !audience.is_bare() {
            self.show(RoomScreen::default());
        }
    }

    /// The room's screen is like this from now on.
    fn show(&mut self, screen: RoomScreen) {
        self.screen = screen.clone();
        self.screen_setter.set(screen);
    }

    fn show_controls(&mut self) {
        self.turn(self.audience.opened());
    }

    fn escape(&mut self) {
        if self.latest.as_ref().is_some_and(|latest| !latest.is_something_open) {
            self.show_controls();
        }
    }

    /// Tells presenters what the stage is like.
    fn tell(&mut self) {
        let (Some(latest), Some(channel)) = (&self.latest, &self.channel) else {
            return;
        };
        let mut report = latest.report.clone();
        report.timer = self.timers.current();
        report.is_bare = self.audience.is_bare();
        report.is_blank = self.screen.is_blank;
        report.is_revealed = report.place.as_ref().is_some_and(|it| self.screen.reveals(it));
        if report.place.as_ref().is_some_and(|place| place.slug == FROM_A_FILE) {
            let text = packed_file();
            if self.last_sent != text {
                report.text.clone_from(&text);
                self.last_sent = text;
            }
        }
        channel.say(&PresenterMessage::Report(self.name.clone(), report.into()));
    }

    /// The page goes away; if it is loaded again, it is the same stage.
    fn leave(&self) {
        if let Some(channel) = &self.channel {
            channel.say(&PresenterMessage::Left(self.name.clone()));
        }
        if let Some(storage) = browser::session_storage() {
            // Where there is no room the timers start anew, and nothing else is lost.
            let _ = storage.set_item(NAME, &self.name);
            let _ = storage.set_item(TIMERS, &self.timers.to_text());
        }
    }

    fn open_window(&mut self) {
        let address = browser::presenter_address(&self.name);
        self.window = browser::open_window(&address, &format!("presenter-{}", self.name));
        if self.window.is_none()
            && let Some(latest) = &self.latest
        {
            latest.shared.act(UiAction::Tell(Notice::NoWindow(address)));
        }
    }
}

/// Removes and returns a value that this tab's previous page stored, so that no later page gets it.
fn taken(name: &str) -> Option<String> {
    let storage = browser::session_storage()?;
    let text = storage.get_item(name).ok()??;
    storage.remove_item(name).ok()?;
    Some(text)
}

fn now_ms() -> u64 {
    js_sys::Date::now() as u64
}
