//! Gestures on the timeline. One finger or the mouse scrubs, and two fingers or the wheel pan and
//! zoom.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use app_state::{TravelAction, UiAction};
use gloo_timers::callback::Timeout;
use layout::timeline::{EVENT_US, TimelineUnit, TimelineView, TimelineWindow};
use raft::Micros;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::shared::{Shared, use_shared};

/// A finger that moves less than this only touches.
const TOUCH_PX: f64 = 5.0;

/// How much a turn of the wheel zooms, per pixel.
const WHEEL_ZOOM: f64 = 0.002;

/// A hand that goes nowhere for so long rests, in milliseconds.
const REST_MS: u32 = 150;

/// The height of a line, for wheels that count lines.
const LINE_PX: f64 = 18.0;

/// The visible span of the run.
#[derive(Clone, Copy)]
pub(super) struct ShownSpan {
    pub(super) unit: TimelineUnit,
    pub(super) window: TimelineWindow,
    /// The width of the strip, in pixels.
    pub(super) width: f64,
    /// Where on the axis the page is, and where the run ends.
    pub(super) now: Micros,
    pub(super) end: Micros,
}

/// The strip's pointer and wheel handlers.
pub(super) struct Gestures {
    pub(super) down: Callback<PointerEvent>,
    pub(super) moved: Callback<PointerEvent>,
    pub(super) up: Callback<PointerEvent>,
    pub(super) wheel: Callback<WheelEvent>,
}

/// A finger, or the mouse with its button down.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Finger {
    id: i32,
    x: f64,
    began: f64,
    /// Whether it goes through time.
    scrubs: bool,
}

/// The strip that is touched, and by which fingers.
struct Grip {
    strip: NodeRef,
    view: Rc<RefCell<TimelineView>>,
    redraw: Callback<()>,
    shared: Shared,
    shown: Cell<ShownSpan>,
    fingers: RefCell<Vec<Finger>>,
    /// The strip's left end, as it was when the first finger came: to measure it at each move would
    /// lay the page out twice a frame.
    left: Cell<f64>,
    /// Where to go in the next frame.
    wanted: Cell<Option<TravelAction>>,
    /// When the hand rests, if it goes nowhere until then.
    rest: Cell<Option<Timeout>>,
}

/// Creates the gesture handlers for this strip.
#[hook]
pub(super) fn use_gestures(
    strip: &NodeRef,
    view: &Rc<RefCell<TimelineView>>,
    redraw: &Callback<()>,
    shown: ShownSpan,
) -> Gestures {
    let shared = use_shared();
    let grip = use_memo((), |()| Grip {
        strip: strip.clone(),
        view: view.clone(),
        redraw: redraw.clone(),
        shared,
        shown: Cell::new(shown),
        fingers: RefCell::default(),
        left: Cell::default(),
        wanted: Cell::default(),
        rest: Cell::default(),
    });
    {
        let grip = grip.clone();
        use_effect(move || grip.shown.set(shown));
    }
    let callbacks = use_memo((), |()| {
        let on = |act: fn(&Rc<Grip>, &PointerEvent)| {
            let grip = grip.clone();
            Callback::from(move |event: PointerEvent| act(&grip, &event))
        };
        let wheel = grip.clone();
        (
            on(Grip::take),
            on(Grip::drag),
            on(Grip::let_go),
            Callback::from(move |event: WheelEvent| wheel.turn(&event)),
        )
    });
    let (down, moved, up, wheel) = (*callbacks).clone();
    Gestures { down, moved, up, wheel }
}

impl Grip {
    /// Finds the strip's left end anew.
    fn measure(&self) {
        if let Some(strip) = self.strip.cast::<Element>() {
            self.left.set(strip.get_bounding_client_rect().left());
        }
    }

    /// How far right of the strip's left end.
    fn x(&self, client_x: i32) -> f64 {
        f64::from(client_x) - self.left.get()
    }

    fn take(self: &Rc<Self>, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        let mut fingers = self.fingers.borrow_mut();
        // One that was lifted beside the strip is told of only when it comes back.
        fingers.retain(|finger| finger.id != event.pointer_id());
        if fingers.is_empty() {
            self.measure();
        }
        let x = self.x(event.client_x());
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let on_mark =
            target.is_some_and(|target| target.closest("button").is_ok_and(|it| it.is_some()));
        let alone = fingers.is_empty();
        let scrubs = alone && !on_mark;
        fingers.push(Finger { id: event.pointer_id(), x, began: x, scrubs });
        if scrubs {
            self.capture(event.pointer_id());
            self.want(x);
        }
    }

    fn drag(self: &Rc<Self>, event: &PointerEvent) {
        let mut fingers = self.fingers.borrow_mut();
        let Some(nth) = fingers.iter().position(|finger| finger.id == event.pointer_id()) else {
            return;
        };
        let x = self.x(event.client_x());
        let before = fingers.clone();
        fingers[nth].x = x;
        if let [first, second, ..] = fingers[..] {
            return self.pinch([before[0].x, before[1].x], [first.x, second.x]);
        }
        let finger = &mut fingers[nth];
        if !finger.scrubs && (x - finger.began).abs() > TOUCH_PX {
            finger.scrubs = true;
            self.capture(finger.id);
        }
        if finger.scrubs {
            self.want(x);
        }
    }

    fn let_go(self: &Rc<Self>, event: &PointerEvent) {
        self.fingers.borrow_mut().retain(|finger| finger.id != event.pointer_id());
        if self.rest.take().is_some() {
            self.shared.act(UiAction::Scrub(false));
        }
    }

    /// Two fingers keep what is under them.
    fn pinch(&self, before: [f64; 2], after: [f64; 2]) {
        let ShownSpan { window, width, now, end, .. } = self.shown.get();
        let apart = |[a, b]: [f64; 2]| (a - b).abs().max(1.0);
        let middle = |[a, b]: [f64; 2]| (a + b) / 2.0;
        let around = window.time(middle(before), width);
        let mut view = self.view.borrow_mut();
        view.zoom(apart(before) / apart(after), around, now, end);
        view.pan((middle(before) - middle(after)) / width, now, end);
        drop(view);
        self.look(end);
    }

    fn turn(&self, event: &WheelEvent) {
        event.prevent_default();
        let scale = if event.delta_mode() == 0 { 1.0 } else { LINE_PX };
        let (mut across, mut along) = (event.delta_x() * scale, event.delta_y() * scale);
        if event.shift_key() && across == 0.0 {
            (across, along) = (along, 0.0);
        }
        let ShownSpan { window, width, now, end, .. } = self.shown.get();
        self.measure();
        let around = window.time(self.x(event.client_x()), width);
        let mut view = self.view.borrow_mut();
        if across.abs() > along.abs() {
            view.pan(across / width, now, end);
        } else {
            view.zoom((along * WHEEL_ZOOM).exp(), around, now, end);
        }
        drop(view);
        self.look(end);
    }

    /// The next move goes by what is seen then.
    fn look(&self, end: Micros) {
        let window = self.view.borrow().window(end);
        self.shown.set(ShownSpan { window, end, ..self.shown.get() });
        self.redraw.emit(());
    }

    /// Goes to what lies there, in the next frame: no more often than is seen.
    fn want(self: &Rc<Self>, x: f64) {
        let ShownSpan { unit, window, width, .. } = self.shown.get();
        let position = window.time(x, width).min(window.to - 1);
        let goal = match unit {
            TimelineUnit::Time => TravelAction::SeekTime(position),
            TimelineUnit::Events => TravelAction::Seek((position + EVENT_US / 2) / EVENT_US),
        };
        if self.wanted.replace(Some(goal)).is_some() {
            return;
        }
        let grip = self.clone();
        let go = Closure::once_into_js(move || {
            if let Some(goal) = grip.wanted.take() {
                if grip.scrubs() {
                    grip.rest_soon();
                }
                grip.shared.act(goal);
            }
        });
        if let Some(window) = web_sys::window() {
            // It fails only in a window that is gone.
            let _ = window.request_animation_frame(go.unchecked_ref());
        }
    }

    /// Whether a finger has gone through time, and not just touched it.
    fn scrubs(&self) -> bool {
        let goes = |finger: &Finger| finger.scrubs && (finger.x - finger.began).abs() > TOUCH_PX;
        self.fingers.borrow().iter().any(goes)
    }

    /// Starts scrubbing, and ends it as soon as the hand rests, even if the tape is gone by then.
    fn rest_soon(self: &Rc<Self>) {
        self.shared.act(UiAction::Scrub(true));
        let grip = self.clone();
        let rest = move || grip.shared.act(UiAction::Scrub(false));
        self.rest.set(Some(Timeout::new(REST_MS, rest)));
    }

    /// The finger may leave the strip while it goes through time.
    fn capture(&self, finger: i32) {
        if let Some(strip) = self.strip.cast::<HtmlElement>() {
            // A finger that is gone is none to follow.
            let _ = strip.set_pointer_capture(finger);
        }
    }
}
