//! Vibration and the screen wake lock. If the browser does not support or allow one of these
//! features, the corresponding hook does nothing.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

const VIBRATION_MS: u32 = 120;

fn get(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok()
}

/// Calls a method if the object has it.
fn call(object: &JsValue, method: &str, argument: &JsValue) -> Option<JsValue> {
    get(object, method)?.dyn_into::<Function>().ok()?.call1(object, argument).ok()
}

fn vibrate() -> Option<JsValue> {
    let navigator = web_sys::window()?.navigator();
    // Browsers log an error if a page requests vibration before the user has tapped the page.
    get(&get(&navigator, "userActivation")?, "hasBeenActive").filter(JsValue::is_truthy)?;
    call(&navigator, "vibrate", &VIBRATION_MS.into())
}

/// Vibrates whenever it becomes the user's turn. `turn` identifies the current turn, and is `None`
/// while the user is waiting.
#[hook]
pub fn use_vibration(turn: Option<u64>) {
    use_effect_with(turn, |turn| drop(turn.and_then(|_| vibrate())));
}

async fn request_lock() -> Option<JsValue> {
    let wake_lock = get(&web_sys::window()?.navigator(), "wakeLock")?;
    let request: Promise = call(&wake_lock, "request", &"screen".into())?.dyn_into().ok()?;
    JsFuture::from(request).await.ok()
}

/// The screen wake lock that the page holds, if any. Requests for the lock are asynchronous, so one
/// can succeed after we no longer want the lock. `is_cancelled` tells us to release it in that
/// case.
#[derive(Default)]
struct WakeLock {
    held: RefCell<Option<JsValue>>,
    is_cancelled: Cell<bool>,
}

impl WakeLock {
    fn acquire(self: Rc<Self>) {
        spawn_local(async move {
            self.replace(request_lock().await);
            if self.is_cancelled.get() {
                self.replace(None);
            }
        });
    }

    /// Returns whether the page has a lock that the browser has not released.
    fn is_held(&self) -> bool {
        let is_released = |lock| get(lock, "released").is_some_and(|it| it.is_truthy());
        self.held.borrow().as_ref().is_some_and(|lock| !is_released(lock))
    }

    fn replace(&self, lock: Option<JsValue>) {
        if let Some(previous) = self.held.replace(lock) {
            call(&previous, "release", &JsValue::UNDEFINED);
        }
    }
}

/// Keeps the screen on while `is_wanted` is set. Browsers allow this only over HTTPS.
#[hook]
pub fn use_wake_lock(is_wanted: bool) {
    use_effect_with(is_wanted, |&is_wanted| {
        let lock = Rc::new(WakeLock::default());
        let document = web_sys::window().and_then(|window| window.document()).filter(|_| is_wanted);
        // The browser releases the lock whenever the page is hidden, and Safari denies it until a
        // request follows a tap.
        let listeners = document.map(|document| {
            lock.clone().acquire();
            ["visibilitychange", "click"].map(|event| {
                let lock = lock.clone();
                EventListener::new(&document, event, move |_| {
                    if !lock.is_held() {
                        lock.clone().acquire();
                    }
                })
            })
        });
        move || {
            drop(listeners);
            lock.is_cancelled.set(true);
            lock.replace(None);
        }
    });
}
