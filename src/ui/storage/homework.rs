//! This tab's [`Homework`], and the hook that follows its changes in all tabs.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use app_state::attempts::Device;
use gloo_events::EventListener;
use js_sys::{Date, Function, Math, Promise, Reflect};
use saved_work::talks::is_talk;
use saved_work::{Homework, is_homework};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{BroadcastChannel, MessageEvent};
use yew::prelude::*;

use super::area::Area;

/// The event on the window that follows each change in this tab. The browser's own `storage` event
/// reaches only the other tabs, and the trace viewer shares no memory with the page.
const CHANGED: &str = "homeworkchange";

thread_local! {
    static HOMEWORK: RefCell<Homework<Area>> = RefCell::new(Homework::new(Area::Shared, Area::Tab, random_id()));
    static CHANNEL: Option<BroadcastChannel> = BroadcastChannel::new("raft-workshop-unsaved").ok();
    static HAS_ASKED_TO_PERSIST: Cell<bool> = const { Cell::new(false) };
}

fn random_id() -> u64 {
    (Math::random() * 2_f64.powi(53)) as u64
}

/// Returns this browser and its time.
pub(crate) fn device() -> Device {
    Device { id: read(Homework::device_id), now_ms: Date::now() as u64 }
}

/// Reads the homework.
pub(crate) fn read<T>(read: impl FnOnce(&Homework<Area>) -> T) -> T {
    HOMEWORK.with_borrow(read)
}

/// Changes the homework, and updates every component that shows it.
pub(crate) fn change<T>(change: impl FnOnce(&mut Homework<Area>) -> T) -> T {
    let result = HOMEWORK.with_borrow_mut(change);
    announce_change();
    send_unsaved();
    result
}

/// Sends each item of the unsaved work to the other tabs, as a line with its key and then its text.
fn send_unsaved() {
    for (key, text) in read(Homework::unsaved) {
        send(&format!("{key}\n{text}"));
    }
}

fn send(message: &str) {
    // Posting a string cannot fail while the channel is open.
    let _ = CHANNEL.with(|channel| Some(channel.as_ref()?.post_message(&message.into())));
}

/// Exchanges the unsaved work with the other tabs. A new tab asks for it with an empty message.
#[hook]
pub(crate) fn use_unsaved_exchange(is_on: bool) {
    use_effect_with(is_on, |&is_on| {
        let onmessage = |event: &Event| {
            let message =
                event.dyn_ref::<MessageEvent>().and_then(|event| event.data().as_string());
            let Some((key, text)) = message.as_ref().and_then(|message| message.split_once('\n'))
            else {
                return send_unsaved();
            };
            HOMEWORK.with_borrow_mut(|work| work.receive(key, text));
            announce_change();
        };
        let channel = CHANNEL.with(Clone::clone).filter(|_| is_on);
        let listener = channel.map(|channel| EventListener::new(&channel, "message", onmessage));
        if is_on {
            send("");
        }
        move || drop(listener)
    });
}

/// Updates every component that shows the homework or the saved talks.
pub(crate) fn announce_change() {
    HOMEWORK.with_borrow_mut(Homework::retry);
    if let Some((window, event)) = web_sys::window().zip(Event::new(CHANGED).ok()) {
        // This fails only for an event that is already being dispatched.
        let _ = window.dispatch_event(&event);
    }
    ask_to_persist();
}

/// Asks the browser not to delete the site's storage by itself. Chromium and Safari decide silently.
/// Firefox, the only browser that names no vendor, would show a prompt, so it is not asked.
pub(crate) fn ask_to_persist() {
    if !HAS_ASKED_TO_PERSIST.replace(true) {
        // A refusal changes nothing.
        spawn_local(async { drop(request_persistence().await) });
    }
}

async fn request_persistence() -> Result<JsValue, JsValue> {
    let navigator = web_sys::window().ok_or(JsValue::NULL)?.navigator();
    let property = |object: &JsValue, name: &str| Reflect::get(object, &name.into());
    if property(&navigator, "vendor")?.is_falsy() {
        return Err(JsValue::NULL);
    }
    let manager = property(&navigator, "storage")?;
    let persist: Function = property(&manager, "persist")?.dyn_into()?;
    JsFuture::from(persist.call0(&manager)?.dyn_into::<Promise>()?).await
}

/// Returns a number that increases once the component is in a browser, and whenever any tab may
/// have changed the homework or a saved talk. It is 0 during the first render.
#[hook]
pub(crate) fn use_revision() -> u64 {
    let revision = use_reducer(Revision::default);
    let dispatcher = revision.dispatcher();
    use_effect_with((), move |()| {
        let listeners = listen(Callback::from(move |()| dispatcher.dispatch(())));
        move || drop(listeners)
    });
    revision.0
}

#[derive(Default)]
struct Revision(u64);

impl Reducible for Revision {
    type Action = ();

    fn reduce(self: Rc<Self>, (): ()) -> Rc<Self> {
        Self(self.0 + 1).into()
    }
}

/// Calls `onchange` now, and after each change for as long as the returned listeners exist.
fn listen(onchange: Callback<()>) -> Option<[EventListener; 3]> {
    onchange.emit(());
    let window = web_sys::window()?;
    // A page in the back/forward cache misses the `storage` events.
    Some([CHANGED, "storage", "pageshow"].map(|name| {
        let onchange = onchange.clone();
        EventListener::new(&window, name, move |event| {
            let key = Reflect::get(event, &"key".into()).ok().and_then(|key| key.as_string());
            if key.is_none_or(|key| is_homework(&key) || is_talk(&key)) {
                onchange.emit(());
            }
        })
    }))
}
