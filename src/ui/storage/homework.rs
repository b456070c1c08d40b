//! This tab's [`Homework`], and the hook that follows its changes in all tabs.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::{Function, Promise, Reflect};
use saved_work::talks::is_talk;
use saved_work::{Homework, is_homework};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

use super::area::Area;

/// The event on the window that follows each change in this tab. The browser's own `storage` event
/// reaches only the other tabs, and the trace viewer shares no memory with the page.
const CHANGED: &str = "homeworkchange";

thread_local! {
    static HOMEWORK: RefCell<Homework<Area>> = const { RefCell::new(Homework::new(Area::Shared, Area::Tab)) };
    static HAS_ASKED_TO_PERSIST: Cell<bool> = const { Cell::new(false) };
}

/// Reads the homework.
pub(crate) fn read<T>(read: impl FnOnce(&Homework<Area>) -> T) -> T {
    HOMEWORK.with_borrow(read)
}

/// Changes the homework, and updates every component that shows it.
pub(crate) fn change<T>(change: impl FnOnce(&mut Homework<Area>) -> T) -> T {
    let result = HOMEWORK.with_borrow_mut(change);
    announce_change();
    result
}

/// Updates every component that shows the homework or the saved talks.
pub(crate) fn announce_change() {
    HOMEWORK.with_borrow_mut(Homework::retry);
    if let Some((window, event)) = web_sys::window().zip(Event::new(CHANGED).ok()) {
        // This fails only for an event that is already being dispatched.
        let _ = window.dispatch_event(&event);
    }
    if !HAS_ASKED_TO_PERSIST.replace(true) {
        // A refusal changes nothing.
        spawn_local(async { drop(ask_to_persist().await) });
    }
}

/// Asks the browser not to delete the site's storage by itself. Chromium and Safari decide silently.
/// Firefox, the only browser that names no vendor, would show a prompt, so it is not asked.
async fn ask_to_persist() -> Result<JsValue, JsValue> {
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
