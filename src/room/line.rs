//! The line to the host: a WebSocket.

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use room::ToHost;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Url, WebSocket};
use yew::Callback;

use crate::ui::browser;

/// Where the host of this page listens, beside the page.
const PATH: &str = "room";

/// How long the page waits before it tries again, in milliseconds: at first, and at most.
const PAUSE_MS: (u32, u32) = (300, 5_000);

/// An event on the connection to the host.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum LineEvent {
    /// The host listens.
    Open,
    /// It has said this.
    Message(String),
    /// The line is gone, or could not be had.
    Closed,
    /// It is time to try again.
    Again,
}

/// A line to the host.
#[derive(Default)]
pub(super) struct HostLine {
    socket: Option<WebSocket>,
    listeners: Vec<EventListener>,
    pause: Option<Timeout>,
    /// How often in a row it could not be had.
    failures: u32,
}

impl HostLine {
    /// Calls the host. `on_event` is told what happens from then on.
    pub(super) fn call(&mut self, on_event: &Callback<LineEvent>) {
        self.hang_up();
        let Some(socket) = address().and_then(|url| WebSocket::new(&url).ok()) else {
            // Who calls is not done yet.
            let on_event = on_event.clone();
            self.pause = Some(Timeout::new(0, move || on_event.emit(LineEvent::Closed)));
            return;
        };
        let listen = |name: &'static str, read: fn(&web_sys::Event) -> Option<LineEvent>| {
            let on_event = on_event.clone();
            EventListener::new(&socket, name, move |event| {
                if let Some(event) = read(event) {
                    on_event.emit(event);
                }
            })
        };
        self.listeners = vec![
            listen("open", |_| Some(LineEvent::Open)),
            listen("close", |_| Some(LineEvent::Closed)),
            listen("message", |event| {
                let event: &MessageEvent = event.dyn_ref()?;
                event.data().as_string().map(LineEvent::Message)
            }),
        ];
        self.socket = Some(socket);
    }

    /// Whether it could not be had, or is gone, and is tried again.
    pub(super) fn is_tried_again(&self) -> bool {
        self.failures > 0
    }

    /// Says something; `false` where the line is gone.
    pub(super) fn say(&self, message: &ToHost) -> bool {
        let Ok(text) = serde_json::to_string(message) else {
            return false;
        };
        self.socket.as_ref().is_some_and(|socket| socket.send_with_str(&text).is_ok())
    }

    /// The host has let the page in.
    pub(super) fn holds(&mut self) {
        self.failures = 0;
    }

    /// Tries again after a while, each time a longer one.
    pub(super) fn try_later(&mut self, on_event: &Callback<LineEvent>) {
        self.hang_up();
        let (first, most) = PAUSE_MS;
        let pause = first.saturating_mul(1 << self.failures.min(8)).min(most);
        self.failures += 1;
        let on_event = on_event.clone();
        self.pause = Some(Timeout::new(pause, move || on_event.emit(LineEvent::Again)));
    }

    /// Ends the line; nothing more is heard of it.
    pub(super) fn hang_up(&mut self) {
        self.listeners.clear();
        self.pause = None;
        if let Some(socket) = self.socket.take() {
            // It may be closed already.
            let _ = socket.close();
        }
    }
}

/// Where the host listens; `None` for a page from a file.
fn address() -> Option<String> {
    let url = Url::new_with_base(PATH, &browser::address()).ok()?;
    let scheme = match url.protocol().as_str() {
        "http:" => "ws:",
        "https:" => "wss:",
        _ => return None,
    };
    url.set_protocol(scheme);
    Some(url.href())
}
