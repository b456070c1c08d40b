//! Pointer gestures on the timeline's strip. Dragging with one finger or the mouse scrubs through
//! the run. Two fingers or the mouse wheel pan and zoom.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use app_state::{TravelAction, UiAction};
use gloo_timers::callback::Timeout;
use layout::timeline::{SeekTarget, TimelineUnit, TimelineView, TimelineWindow};
use raft::Micros;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::shared::{Shared, use_shared};

/// A pointer that moves more than this many pixels is dragging rather than tapping.
const DRAG_PX: f64 = 5.0;

/// The zoom rate per pixel of wheel movement.
const WHEEL_ZOOM: f64 = 0.002;

/// Scrubbing ends when the pointer has been still for this many milliseconds.
const IDLE_MS: u32 = 150;

/// The line height in pixels, for wheel events that are measured in lines.
const LINE_PX: f64 = 18.0;

/// The visible span of the run.
#[derive(Clone)]
pub(super) struct VisibleSpan {
    pub(super) unit: TimelineUnit,
    pub(super) window: TimelineWindow,
    /// The width of the strip, in pixels.
    pub(super) width: f64,
    /// The cursor's position on the axis.
    pub(super) now: Micros,
    /// The position on the axis where the run ends.
    pub(super) end: Micros,
}

/// The strip's pointer and wheel handlers.
pub(super) struct Gestures {
    pub(super) down: Callback<PointerEvent>,
    pub(super) moved: Callback<PointerEvent>,
    pub(super) up: Callback<PointerEvent>,
    pub(super) wheel: Callback<WheelEvent>,
}

/// An active pointer: a finger, or the mouse with its button down.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Pointer {
    id: i32,
    x: f64,
    start_x: f64,
    /// Whether the pointer is scrubbing.
    is_scrubbing: bool,
}

/// The state of the gesture in progress.
struct Gesture {
    strip: NodeRef,
    view: Rc<RefCell<TimelineView>>,
    redraw: Callback<()>,
    shared: Shared,
    visible: RefCell<VisibleSpan>,
    pointers: RefCell<Vec<Pointer>>,
    /// The strip's left edge at the start of the gesture. Measuring it on every move would force a
    /// second layout per frame.
    left: Cell<f64>,
    /// The seek to perform in the next frame.
    pending_seek: Cell<Option<TravelAction>>,
    /// The timer that ends scrubbing if the pointer stays still.
    idle_timer: Cell<Option<Timeout>>,
}

/// Creates the gesture handlers for this strip.
#[hook]
pub(super) fn use_gestures(
    strip: &NodeRef,
    view: &Rc<RefCell<TimelineView>>,
    redraw: &Callback<()>,
    visible: VisibleSpan,
) -> Gestures {
    let shared = use_shared();
    let gesture = use_memo((), |()| Gesture {
        strip: strip.clone(),
        view: view.clone(),
        redraw: redraw.clone(),
        shared,
        visible: RefCell::new(visible.clone()),
        pointers: RefCell::default(),
        left: Cell::default(),
        pending_seek: Cell::default(),
        idle_timer: Cell::default(),
    });
    {
        let gesture = gesture.clone();
        use_effect(move || *gesture.visible.borrow_mut() = visible);
    }
    let callbacks = use_memo((), |()| {
        let on = |handler: fn(&Rc<Gesture>, &PointerEvent)| {
            let gesture = gesture.clone();
            Callback::from(move |event: PointerEvent| handler(&gesture, &event))
        };
        let wheel = gesture.clone();
        (
            on(Gesture::on_pointer_down),
            on(Gesture::on_pointer_move),
            on(Gesture::on_pointer_up),
            Callback::from(move |event: WheelEvent| wheel.on_wheel(&event)),
        )
    });
    let (down, moved, up, wheel) = (*callbacks).clone();
    Gestures { down, moved, up, wheel }
}

impl Gesture {
    /// Measures the strip's left edge.
    fn measure(&self) {
        if let Some(strip) = self.strip.cast::<Element>() {
            self.left.set(strip.get_bounding_client_rect().left());
        }
    }

    /// Returns the x coordinate relative to the strip.
    fn x(&self, client_x: i32) -> f64 {
        f64::from(client_x) - self.left.get()
    }

    fn on_pointer_down(self: &Rc<Self>, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        let mut pointers = self.pointers.borrow_mut();
        // If this pointer was last released outside the strip, we missed that event and still have
        // a stale entry for it.
        pointers.retain(|pointer| pointer.id != event.pointer_id());
        if pointers.is_empty() {
            self.measure();
        }
        let x = self.x(event.client_x());
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let is_on_marker =
            target.is_some_and(|target| target.closest("button").is_ok_and(|it| it.is_some()));
        let is_only_pointer = pointers.is_empty();
        let is_scrubbing = is_only_pointer && !is_on_marker;
        pointers.push(Pointer { id: event.pointer_id(), x, start_x: x, is_scrubbing });
        if is_scrubbing {
            self.capture(event.pointer_id());
            self.queue_seek(x);
        }
    }

    fn on_pointer_move(self: &Rc<Self>, event: &PointerEvent) {
        let mut pointers = self.pointers.borrow_mut();
        let Some(nth) = pointers.iter().position(|pointer| pointer.id == event.pointer_id()) else {
            return;
        };
        let x = self.x(event.client_x());
        let before = pointers.clone();
        pointers[nth].x = x;
        if let [first, second, ..] = pointers[..] {
            return self.pinch([before[0].x, before[1].x], [first.x, second.x]);
        }
        let pointer = &mut pointers[nth];
        if !pointer.is_scrubbing && (x - pointer.start_x).abs() > DRAG_PX {
            pointer.is_scrubbing = true;
            self.capture(pointer.id);
        }
        if pointer.is_scrubbing {
            self.queue_seek(x);
        }
    }

    fn on_pointer_up(self: &Rc<Self>, event: &PointerEvent) {
        self.pointers.borrow_mut().retain(|pointer| pointer.id != event.pointer_id());
        if self.idle_timer.take().is_some() {
            self.shared.dispatch(UiAction::Scrub(false));
        }
    }

    /// Pans and zooms so that each finger stays over the same point in the run.
    fn pinch(&self, before: [f64; 2], after: [f64; 2]) {
        let VisibleSpan { window, width, now, end, .. } = *self.visible.borrow();
        let distance = |[a, b]: [f64; 2]| (a - b).abs().max(1.0);
        let middle = |[a, b]: [f64; 2]| (a + b) / 2.0;
        let around = window.time(middle(before), width);
        let mut view = self.view.borrow_mut();
        view.zoom(distance(before) / distance(after), around, now, end);
        view.pan((middle(before) - middle(after)) / width, now, end);
        drop(view);
        self.store_window(end);
    }

    fn on_wheel(&self, event: &WheelEvent) {
        event.prevent_default();
        let scale = if event.delta_mode() == 0 { 1.0 } else { LINE_PX };
        let (mut pan, mut zoom) = (event.delta_x() * scale, event.delta_y() * scale);
        if event.shift_key() && pan == 0.0 {
            (pan, zoom) = (zoom, 0.0);
        }
        let VisibleSpan { window, width, now, end, .. } = *self.visible.borrow();
        self.measure();
        let around = window.time(self.x(event.client_x()), width);
        let mut view = self.view.borrow_mut();
        if pan.abs() > zoom.abs() {
            view.pan(pan / width, now, end);
        } else {
            view.zoom((zoom * WHEEL_ZOOM).exp(), around, now, end);
        }
        drop(view);
        self.store_window(end);
    }

    /// Stores the new visible span and requests a redraw. The next pointer event may arrive before
    /// the redraw, and its handler must already see the new span.
    fn store_window(&self, end: Micros) {
        let window = self.view.borrow().window(end);
        self.visible.borrow_mut().window = window;
        self.redraw.emit(());
    }

    /// Queues a seek to this position for the next frame, so that there is at most one seek per
    /// frame.
    fn queue_seek(self: &Rc<Self>, x: f64) {
        let VisibleSpan { unit, window, width, .. } = self.visible.borrow().clone();
        let position = window.time(x, width).min(window.to - 1);
        let action = match unit.target(position) {
            SeekTarget::Time(at) => TravelAction::SeekTime(at),
            SeekTarget::Step(position) => TravelAction::Seek(position),
        };
        if self.pending_seek.replace(Some(action)).is_some() {
            return;
        }
        let gesture = self.clone();
        let seek = Closure::once_into_js(move || {
            if let Some(action) = gesture.pending_seek.take() {
                if gesture.has_dragged() {
                    gesture.keep_scrubbing();
                }
                gesture.shared.dispatch(action);
            }
        });
        if let Some(window) = web_sys::window() {
            // This fails only if the window has been closed.
            let _ = window.request_animation_frame(seek.unchecked_ref());
        }
    }

    /// Returns whether a pointer has dragged rather than tapped.
    fn has_dragged(&self) -> bool {
        let has_dragged = |pointer: &Pointer| {
            pointer.is_scrubbing && (pointer.x - pointer.start_x).abs() > DRAG_PX
        };
        self.pointers.borrow().iter().any(has_dragged)
    }

    /// Starts scrubbing and restarts the idle timer that ends it. The timer fires even if the
    /// timeline has been unmounted.
    fn keep_scrubbing(self: &Rc<Self>) {
        self.shared.dispatch(UiAction::Scrub(true));
        let gesture = self.clone();
        let stop_scrubbing = move || gesture.shared.dispatch(UiAction::Scrub(false));
        self.idle_timer.set(Some(Timeout::new(IDLE_MS, stop_scrubbing)));
    }

    /// Captures the pointer, so that scrubbing continues outside the strip.
    fn capture(&self, pointer: i32) {
        if let Some(strip) = self.strip.cast::<HtmlElement>() {
            // This fails only if the pointer has already been released.
            let _ = strip.set_pointer_capture(pointer);
        }
    }
}
