//! The WebSocket connection to the room host. [`Watchdog`] decides when the connection is dead and
//! when to retry.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::{Interval, Timeout};
use room::{Outage, SteadyClock, ToHost, Watchdog};
use text::{Key, key};
use wasm_bindgen::JsCast;
use web_sys::{Event, MessageEvent, Url, WebSocket};
use yew::Callback;

use crate::ui::browser;

/// The path of the host's WebSocket, relative to the page.
const PATH: &str = "room";

/// An event on the connection to the host.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum ConnectionEvent {
    /// The socket has opened.
    Open,
    /// The host sent this message.
    Message(String),
    /// The connection closed, timed out or could not be established.
    Closed,
    /// It is time to reconnect.
    Reconnect,
}

/// A connection to the host, and the state needed to re-establish it.
#[derive(Default)]
pub(super) struct Connection {
    socket: Option<WebSocket>,
    listeners: Vec<EventListener>,
    ticks: Option<Interval>,
    retry: Option<Timeout>,
    watchdog: Rc<RefCell<Watchdog>>,
    /// The storage failure, if any, that the host reported when it last closed the connection.
    outage: Rc<Cell<Option<Outage>>>,
}

impl Connection {
    /// Opens a new connection, whose events go to `on_event`.
    pub(super) fn connect(&mut self, on_event: &Callback<ConnectionEvent>) {
        self.close();
        let Some(socket) = socket_url().and_then(|url| WebSocket::new(&url).ok()) else {
            // Report the failure asynchronously, because the caller may still hold a borrow that
            // the event handler needs.
            let on_event = on_event.clone();
            self.retry = Some(Timeout::new(0, move || on_event.emit(ConnectionEvent::Closed)));
            return;
        };
        self.watchdog.borrow_mut().connecting();
        let (watchdog, outage) = (Rc::clone(&self.watchdog), Rc::clone(&self.outage));
        self.listeners = vec![
            listen(&socket, "open", on_event, |_| Some(ConnectionEvent::Open)),
            listen(&socket, "close", on_event, move |event| {
                outage.set(close_code(event).and_then(Outage::from_close_code));
                Some(ConnectionEvent::Closed)
            }),
            listen(&socket, "message", on_event, move |event| {
                let text = event.dyn_ref::<MessageEvent>()?.data().as_string()?;
                let is_for_client = watchdog.borrow_mut().received(now_ms(), &text);
                is_for_client.then_some(ConnectionEvent::Message(text))
            }),
        ];
        let watchdog = Rc::clone(&self.watchdog);
        self.listeners.extend(when_visible(on_event, move || {
            watchdog.borrow().is_stale(now_ms()).then_some(ConnectionEvent::Closed)
        }));
        let (watchdog, on_event) = (Rc::clone(&self.watchdog), on_event.clone());
        self.ticks = Some(Interval::new(Watchdog::TICK_MS, move || {
            let has_expired = watchdog.borrow_mut().tick();
            if has_expired {
                on_event.emit(ConnectionEvent::Closed);
            }
        }));
        self.socket = Some(socket);
    }

    /// Returns whether the connection has failed and is being retried.
    pub(super) fn is_reconnecting(&self) -> bool {
        self.watchdog.borrow().is_reconnecting()
    }

    /// Returns the key of the message that explains why the host is rejecting connections, if the
    /// host gave a reason.
    pub(super) fn outage(&self) -> Option<Key> {
        self.outage.get().map(|outage| match outage {
            Outage::StorageFull => key!("room-storage-full"),
            _ => key!("room-storage-unavailable"),
        })
    }

    /// Sends a message. Returns `false` if there is no connection.
    pub(super) fn send(&self, message: &ToHost) -> bool {
        let Ok(text) = serde_json::to_string(message) else {
            return false;
        };
        self.watchdog.borrow_mut().sent(message);
        self.socket.as_ref().is_some_and(|socket| socket.send_with_str(&text).is_ok())
    }

    /// Records that the host has let this browser tab into the room, which means the connection
    /// works.
    pub(super) fn mark_recovered(&mut self) {
        self.watchdog.borrow_mut().recovered();
        self.outage.set(None);
    }

    /// Closes the connection and schedules [`ConnectionEvent::Reconnect`], with exponential
    /// backoff. If the browser tab becomes visible in the meantime, the event is emitted
    /// immediately.
    pub(super) fn retry_later(&mut self, on_event: &Callback<ConnectionEvent>) {
        self.close();
        let delay_ms = self.watchdog.borrow_mut().failed(js_sys::Math::random());
        self.listeners.extend(when_visible(on_event, || Some(ConnectionEvent::Reconnect)));
        let on_event = on_event.clone();
        self.retry =
            Some(Timeout::new(delay_ms, move || on_event.emit(ConnectionEvent::Reconnect)));
    }

    /// Closes the connection. No further events are emitted.
    pub(super) fn close(&mut self) {
        self.listeners.clear();
        (self.ticks, self.retry) = (None, None);
        if let Some(socket) = self.socket.take() {
            let _ = socket.close();
        }
    }
}

/// Listens for DOM events called `name`. Passes each one to `convert`, and emits the result unless
/// it is `None`.
fn listen(
    target: &web_sys::EventTarget,
    name: &'static str,
    on_event: &Callback<ConnectionEvent>,
    convert: impl Fn(&Event) -> Option<ConnectionEvent> + 'static,
) -> EventListener {
    let on_event = on_event.clone();
    EventListener::new(target, name, move |event| {
        if let Some(event) = convert(event) {
            on_event.emit(event);
        }
    })
}

/// Calls `event` each time the browser tab becomes visible, and emits the result unless it is
/// `None`.
fn when_visible(
    on_event: &Callback<ConnectionEvent>,
    event: impl Fn() -> Option<ConnectionEvent> + 'static,
) -> Option<EventListener> {
    let document = web_sys::window()?.document()?;
    let target = document.clone();
    Some(listen(&target, "visibilitychange", on_event, move |_| {
        if document.hidden() { None } else { event() }
    }))
}

/// Reads a `CloseEvent`'s code by reflection, because a typed binding would increase the size of
/// the initial download.
fn close_code(event: &Event) -> Option<u16> {
    Some(js_sys::Reflect::get(event, &"code".into()).ok()?.as_f64()? as u16)
}

/// Returns the time in milliseconds by the page's [`SteadyClock`].
pub(super) fn now_ms() -> u64 {
    thread_local!(static CLOCK: RefCell<SteadyClock> = RefCell::default());
    let performance = web_sys::window().and_then(|window| window.performance());
    let monotonic_ms = performance.map_or(0.0, |performance| performance.now());
    CLOCK.with_borrow_mut(|clock| clock.read(monotonic_ms as u64, js_sys::Date::now() as u64))
}

/// Returns the URL of the host's WebSocket, or `None` if the page was opened from a file.
fn socket_url() -> Option<String> {
    let url = Url::new_with_base(PATH, &browser::address()).ok()?;
    let scheme = match url.protocol().as_str() {
        "http:" => "ws:",
        "https:" => "wss:",
        _ => return None,
    };
    url.set_protocol(scheme);
    Some(url.href())
}
