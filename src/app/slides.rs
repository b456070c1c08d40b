//! The behavior of a page that is embedded in a slide: the simulation runs only while the slide is
//! visible, and the presenter's clicker keeps controlling the slide deck.

use app_state::{Action, AppState, ClockAction, LessonAction, TravelAction};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use js_sys::Array;
use wasm_bindgen::prelude::*;
use web_sys::{Element, KeyboardEvent, MessageEvent, Window};
use yew::prelude::*;

use crate::ui::browser;
use crate::ui::shared::Shared;

/// A CSS selector for the controls that need the keyboard focus in order to work.
const FIELDS: &str = "input, select, textarea, label";

/// The URL parameter that starts a linked run when its slide first appears.
const PLAY_PARAM: &str = "play";

/// The keys that a clicker sends, and the reveal.js commands that they map to.
const CLICKER_KEYS: [(&str, &str); 2] =
    [("PageDown", r#"{"method":"next"}"#), ("PageUp", r#"{"method":"prev"}"#)];

#[wasm_bindgen]
extern "C" {
    type IntersectionObserver;

    #[wasm_bindgen(constructor)]
    fn new(callback: &JsValue) -> IntersectionObserver;

    #[wasm_bindgen(method)]
    fn observe(this: &IntersectionObserver, target: &Element);

    #[wasm_bindgen(method)]
    fn disconnect(this: &IntersectionObserver);
}

/// Pauses the clock while the page's frame is hidden, and returns the keyboard focus to the deck.
/// Does nothing unless the page is embedded in a frame.
#[hook]
pub(super) fn use_slide(shared: &Shared, state: &AppState, embedded: bool) {
    let is_in_view = use_state_eq(|| None::<bool>);
    let is_current = use_state_eq(|| true);
    let setters = (is_in_view.setter(), is_current.setter());
    use_effect_with(embedded, move |&embedded| {
        let slide = embedded.then(|| Slide::connect(setters.0, setters.1));
        move || drop(slide)
    });
    let playback = use_mut_ref(Playback::default);
    let is_visible = is_in_view.map(|is_in_view| is_in_view && *is_current);
    use_start(shared, state, is_visible == Some(true));
    let (shared, has_lesson) = (shared.clone(), state.lessons().is_open());
    use_effect_with((is_visible, state.is_playing()), move |&(is_visible, is_playing)| {
        let change = is_visible.and_then(|it| playback.borrow_mut().update(it, is_playing));
        if change.is_some() {
            shared.dispatch(ClockAction::PlayPause);
        }
        if change == Some(Change::Rewind) && !has_lesson {
            shared.dispatch(TravelAction::Seek(0));
        }
    });
}

/// Starts the simulation the first time that `is_visible` is true, if the URL asks for it.
#[hook]
fn use_start(shared: &Shared, state: &AppState, is_visible: bool) {
    let has_started = use_mut_ref(|| false);
    let is_ready = is_visible && state.lessons().lesson_to_resume().is_none();
    let (shared, start) = (shared.clone(), start_action(state));
    use_effect_with(is_ready, move |&is_ready| {
        let is_requested = || browser::query_param(PLAY_PARAM).is_some();
        if is_ready && !has_started.replace(true) && is_requested() {
            start.into_iter().for_each(|action| shared.dispatch(action));
        }
    });
}

/// Returns the action that starts a paused state. A lesson waits for its reader instead, unless it
/// is a story, which advances by itself.
fn start_action(state: &AppState) -> Option<Action> {
    match state.lessons().story_autoplays() {
        Some(autoplays) => (!autoplays).then(|| LessonAction::PauseStory.into()),
        None if state.lessons().is_open() || state.is_playing() => None,
        None => Some(ClockAction::PlayPause.into()),
    }
}

/// A change to the simulation's playback.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Change {
    Pause,
    /// Pauses and seeks to the start. This is for a slide that has not been shown yet: the
    /// simulation starts before this code is downloaded, so it may already have advanced.
    Rewind,
    Resume,
}

/// The state that decides when to pause and resume.
#[derive(Default)]
struct Playback {
    was_visible: bool,
    /// Whether the clock is paused only because the slide is hidden.
    is_suspended: bool,
}

impl Playback {
    fn update(&mut self, is_visible: bool, is_playing: bool) -> Option<Change> {
        if is_visible {
            self.was_visible = true;
            let was_suspended = std::mem::take(&mut self.is_suspended);
            return (was_suspended && !is_playing).then_some(Change::Resume);
        }
        self.is_suspended |= is_playing;
        is_playing.then_some(if self.was_visible { Change::Pause } else { Change::Rewind })
    }
}

/// The listeners that connect the page to its slide. Dropping this struct removes them.
struct Slide {
    observer: IntersectionObserver,
    _on_intersection: Closure<dyn FnMut(JsValue)>,
    _listeners: [EventListener; 4],
}

impl Slide {
    /// Returns `None` if the page is not in a frame.
    fn connect(
        is_in_view: UseStateSetter<Option<bool>>,
        is_current: UseStateSetter<bool>,
    ) -> Option<Self> {
        let window = web_sys::window()?;
        let deck = window.parent().ok()?.filter(|parent| *parent != window)?;
        let root = window.document()?.document_element()?;
        let on_intersection = Closure::<dyn FnMut(JsValue)>::new(move |entries: JsValue| {
            let latest = entries.unchecked_into::<Array>().pop();
            is_in_view.set(browser::property(&latest, "isIntersecting").map(|it| it.is_truthy()));
        });
        let observer = IntersectionObserver::new(on_intersection.as_ref());
        observer.observe(&root);
        // reveal.js announces slide changes. We need these messages because, with some transitions,
        // a hidden slide stays inside the viewport and the observer still reports it as visible.
        let on_message = EventListener::new(&window, "message", move |event| {
            match event.unchecked_ref::<MessageEvent>().data().as_string().as_deref() {
                Some("slide:start") => is_current.set(true),
                Some("slide:stop") => is_current.set(false),
                _ => {}
            }
        });
        let capture = |name: &'static str, handle: fn(&Event, &Window)| {
            let options =
                EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
            let deck = deck.clone();
            EventListener::new_with_options(&window, name, options, move |it| handle(it, &deck))
        };
        let listeners = [
            on_message,
            capture("mousedown", prevent_focus),
            capture("pointerup", return_focus),
            capture("keydown", forward_clicker),
        ];
        Some(Self { observer, _on_intersection: on_intersection, _listeners: listeners })
    }
}

impl Drop for Slide {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

fn is_on_field(event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(FIELDS).is_ok_and(|field| field.is_some()))
}

/// Prevents a click from moving the focus into the frame.
fn prevent_focus(event: &Event, _deck: &Window) {
    if !is_on_field(event) {
        event.prevent_default();
    }
}

/// Returns the focus to the deck after a click.
fn return_focus(event: &Event, deck: &Window) {
    if !is_on_field(event) {
        let _ = deck.focus();
    }
}

/// Forwards a key press from the clicker to the deck, and gives the focus back to the deck. This is
/// needed when the frame does have the focus, for example after the user has typed in a field.
/// Escape also gives the focus back, but is not forwarded.
fn forward_clicker(event: &Event, deck: &Window) {
    let Some(key) = event.dyn_ref().map(KeyboardEvent::key) else { return };
    let command = CLICKER_KEYS.iter().find(|(name, _)| *name == key);
    if let Some((_, command)) = command {
        event.prevent_default();
        event.stop_immediate_propagation();
        // Only reveal.js understands this command. Other slide decks ignore it, but they get the
        // focus below and so receive the next key press.
        let _ = deck.post_message(&(*command).into(), "*");
    }
    if command.is_some() || key == "Escape" {
        let _ = deck.focus();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slide_plays_from_the_start_and_only_while_it_is_visible() {
        let mut playback = Playback::default();
        assert_eq!(playback.update(false, true), Some(Change::Rewind));
        assert_eq!(playback.update(false, false), None);
        assert_eq!(playback.update(true, false), Some(Change::Resume));
        assert_eq!(playback.update(true, true), None);
        assert_eq!(playback.update(false, true), Some(Change::Pause));
        assert_eq!(playback.update(true, false), Some(Change::Resume));
    }

    #[test]
    fn a_clock_that_the_presenter_paused_stays_paused() {
        let mut playback = Playback::default();
        for is_visible in [true, false, true] {
            assert_eq!(playback.update(is_visible, false), None);
        }
    }
}
