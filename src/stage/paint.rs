//! The frame loop, which advances the clock and positions the messages and timers.
//!
//! Yew renders only when an event is due. Between events only positions change, and they are
//! written directly to the DOM. No frame is requested while nothing moves.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;
use std::rc::Rc;

use app_state::{AppState, StepAnimation};
use cluster::{Cluster, EnvelopeId};
use layout::timeline::TimelineWindow;
use layout::{Layout, Placed, Showing, Size, Widths};
use raft::{Countdown, Micros};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::latest::use_latest;
use crate::ui::shared::{Shared, Store};

/// The longest gap between two frames that counts, so that a page in the background doesn't leap.
const MAX_GAP_MS: f64 = 100.0;

/// How long a step that is shown takes on the wall, at least and at most.
const ANIMATION_MS: (f64, f64) = (150.0, 1200.0);

/// How long it takes to hand a note over while the clock stands.
const HAND_OVER_MS: f64 = 600.0;

/// The data from which a frame is painted.
#[derive(Clone, PartialEq)]
pub struct FrameInput {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// Where everything lies.
    pub layout: Rc<Layout>,
    /// How wide the notes are, in their order.
    pub widths: Vec<Widths>,
    /// How they are shown while none is being handed over.
    pub showing: Showing,
    /// How far timers move at once: they all move in the same frame, and not in every one.
    pub timer_grid_us: Micros,
    /// Whether the clock runs. While it does, a timer that starts anew waits for the others.
    pub is_playing: bool,
    /// Whether a hand races over the tape. Timers wait until it slows down: they would only flicker, and have
    /// every sheet painted in every frame.
    pub hand_races: bool,
}

/// How time becomes a place on the tape.
#[derive(Clone, PartialEq)]
pub struct TimelineScale {
    /// The span of time that is shown.
    pub window: TimelineWindow,
    /// How wide it is, in pixels.
    pub width: f64,
    /// Where the cursor stands; `None` where it goes with the time.
    pub cursor: Option<f64>,
    /// The time has left the window.
    pub left: Callback<()>,
}

/// A shared handle that positions the moving elements: notes, timers and the tape's cursor.
#[derive(Clone, Default)]
pub struct Painter(Rc<RefCell<Canvas>>);

impl PartialEq for Painter {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The elements that move, and what was last written to them.
#[derive(Default)]
struct Canvas {
    input: Option<FrameInput>,
    root: Option<Element>,
    notes: HashMap<u64, NoteElement>,
    timers: Vec<TimerElement>,
    /// The time that timers were last moved to.
    timers_at: Option<Micros>,
    tape: Option<TimelineScale>,
    cursor: Option<HtmlElement>,
    /// The window that the time has left.
    tape_left: Option<TimelineWindow>,
    /// The time and the moving note that were painted last; `None` if a repaint is due.
    painted: Option<(Micros, Option<(EnvelopeId, f64)>)>,
    moment: Instant,
    /// None before the page is drawn, and once it is gone.
    frames: Option<Frames>,
}

/// The time that is shown, and the note that is being handed over.
#[derive(Clone, Copy, Default)]
struct Instant {
    time: f64,
    handed: Option<(EnvelopeId, f64)>,
}

struct NoteElement {
    element: HtmlElement,
    written: Option<(String, Size, String)>,
    /// Whether it has become smaller on its way.
    has_shrunk: bool,
}

struct TimerElement {
    slot: usize,
    arc: Element,
    left: Option<Element>,
    written: Option<(u64, u64)>,
}

impl Painter {
    /// Paints from this from now on.
    fn set_frame_input(&self, input: FrameInput) {
        let mut canvas = self.0.borrow_mut();
        canvas.input = Some(input);
        canvas.invalidate();
    }

    /// The stage is gone: only the time is told from now on.
    fn clear(&self) {
        let mut canvas = self.0.borrow_mut();
        canvas.input = None;
        canvas.invalidate();
    }

    /// The cursor stands on this tape from now on.
    fn set_tape(&self, tape: TimelineScale) {
        let mut canvas = self.0.borrow_mut();
        canvas.tape = Some(tape);
        canvas.invalidate();
    }

    /// Takes over the elements of a stage that has just been drawn, and puts them in place before
    /// the browser shows them.
    /// `resting_at` is the time if nothing moves: the last frame's is of no use after a leap back.
    fn collect(&self, resting_at: Option<Micros>) {
        let mut canvas = self.0.borrow_mut();
        if let Some(time) = resting_at {
            canvas.moment = Instant { time: time as f64, handed: None };
        }
        canvas.collect();
    }

    fn paint(&self, moment: Instant, moves_on: bool) {
        let mut canvas = self.0.borrow_mut();
        canvas.moment = moment;
        canvas.paint();
        canvas.frames.iter().filter(|_| moves_on).for_each(Frames::request);
    }

    fn set_frames(&self, frames: Option<Frames>) {
        let mut canvas = self.0.borrow_mut();
        canvas.frames = frames;
        canvas.invalidate();
    }
}

impl Canvas {
    /// Marks the painting as stale: the next frame repaints, unless something does so earlier.
    fn invalidate(&mut self) {
        self.painted = None;
        self.frames.iter().for_each(Frames::request);
    }

    fn collect(&mut self) {
        let document = web_sys::window().and_then(|window| window.document());
        let root = document.and_then(|document| document.query_selector(".app").ok().flatten());
        let Some(root) = root else {
            return;
        };
        let mut known = std::mem::take(&mut self.notes);
        for element in all::<HtmlElement>(&root, "[data-note]") {
            let id = element.get_attribute("data-note").and_then(|id| id.parse().ok());
            if let Some(id) = id {
                let kept = known.remove(&id).filter(|note| note.element == element);
                let note =
                    kept.unwrap_or(NoteElement { element, written: None, has_shrunk: false });
                self.notes.insert(id, note);
            }
        }
        let mut known = std::mem::take(&mut self.timers);
        self.timers = all::<Element>(&root, "[data-server]")
            .into_iter()
            .filter_map(|sheet| {
                let name = sheet.get_attribute("data-server")?;
                let number: usize = name.trim_start_matches('S').parse().ok()?;
                let slot = number.checked_sub(1)?;
                let arc = sheet.query_selector(".ring-left").ok()??;
                let left = sheet.query_selector(".sheet-left").ok()?;
                // What is written anew is painted anew, though it be the same.
                let is_it = |it: &TimerElement| (it.slot, &it.arc, &it.left) == (slot, &arc, &left);
                let kept = known.iter().position(is_it).map(|nth| known.swap_remove(nth));
                Some(kept.unwrap_or(TimerElement { slot, arc, left, written: None }))
            })
            .collect();
        self.cursor = all(&root, ".tape-cursor").pop();
        self.root = Some(root);
        self.invalidate();
        self.paint();
    }

    fn paint(&mut self) {
        let now = (self.moment.time.max(0.0)) as Micros;
        let at_least = self.input.as_ref().map_or(0, |input| input.cluster.now());
        let now = now.max(at_least);
        let painted = Some((now, self.moment.handed));
        if std::mem::replace(&mut self.painted, painted) == painted {
            return;
        }
        if let Some(root) = &self.root {
            set(root, "data-time-us", &now.to_string());
        }
        self.move_cursor(now);
        let Some(frame) = &self.input else {
            return;
        };
        let showing = Showing { handed: self.moment.handed, ..frame.showing };
        let placed = layout::place(&frame.cluster, now, &frame.layout, &frame.widths, showing);
        for placed in placed {
            if let Some(note) = self.notes.get_mut(&placed.id.0) {
                let size = note.size(placed.size, frame.is_playing);
                note.write(&Placed { size, ..placed });
            }
        }
        let timer_now = now - now % frame.timer_grid_us.max(1);
        let is_their_turn =
            if frame.is_playing { self.timers_at != Some(timer_now) } else { !frame.hand_races };
        self.timers_at = Some(timer_now);
        let moving = |timer: &&mut TimerElement| is_their_turn || timer.written.is_none();
        for timer in self.timers.iter_mut().filter(moving) {
            let node = frame.cluster.nodes().get(timer.slot);
            let server = node.and_then(|node| node.server());
            if let Some(countdown) = server.and_then(|server| server.role().election_timer()) {
                timer.write(countdown, timer_now.max(countdown.started_at));
            }
        }
    }

    fn move_cursor(&mut self, now: Micros) {
        let (Some(tape), Some(cursor)) = (&self.tape, &self.cursor) else {
            return;
        };
        let x = tape.cursor.unwrap_or_else(|| tape.window.x(now, tape.width));
        write_style(cursor, "transform", &format!("translateX({x:.1}px)"));
        if tape.cursor.is_none() && now >= tape.window.to && self.tape_left != Some(tape.window) {
            self.tape_left = Some(tape.window);
            tape.left.emit(());
        }
    }
}

impl NoteElement {
    /// On its way a note grows and shrinks once: else it would flicker where there is only just room.
    fn size(&mut self, fitting: Size, is_flying: bool) -> Size {
        let before = self.written.as_ref().map_or(fitting, |(_, size, _)| *size);
        self.has_shrunk = is_flying && (self.has_shrunk || fitting < before);
        if self.has_shrunk { fitting.min(before) } else { fitting }
    }

    fn write(&mut self, placed: &Placed) {
        let transform =
            format!("translate({:.1}px, {:.1}px) translate(-50%, -50%)", placed.at.x, placed.at.y);
        let opacity = format!("{:.2}", placed.opacity);
        let next = (transform, placed.size, opacity);
        let Some(before) = self.written.replace(next.clone()) else {
            set(&self.element, "data-size", next.1.name());
            write_style(&self.element, "transform", &next.0);
            write_style(&self.element, "opacity", &next.2);
            return;
        };
        if before.0 != next.0 {
            write_style(&self.element, "transform", &next.0);
        }
        if before.1 != next.1 {
            set(&self.element, "data-size", next.1.name());
        }
        if before.2 != next.2 {
            write_style(&self.element, "opacity", &next.2);
        }
    }
}

impl TimerElement {
    /// In steps of half a hundredth of the ring and of ten milliseconds: nobody sees less.
    fn write(&mut self, countdown: Countdown, now: Micros) {
        let span = countdown.ends_at.saturating_sub(countdown.started_at).max(1);
        let left = countdown.ends_at.saturating_sub(now);
        let next = (left * 200 / span, left.div_ceil(10_000) * 10);
        if self.written.replace(next) == Some(next) {
            return;
        }
        set(&self.arc, "stroke-dashoffset", &format!("{:.1}", 100.0 - next.0 as f64 / 2.0));
        if let Some(text) = &self.left {
            write_text(text, &next.1.to_string());
        }
    }
}

fn set(element: &Element, name: &str, value: &str) {
    // It fails only for names that no attribute can have.
    let _ = element.set_attribute(name, value);
}

/// Another text in the place of the one that is there: a new one would be laid out from nothing.
fn write_text(element: &Element, text: &str) {
    match element.first_child() {
        Some(written) => written.set_node_value(Some(text)),
        None => element.set_text_content(Some(text)),
    }
}

fn write_style(element: &HtmlElement, name: &str, value: &str) {
    // What the stylesheet doesn't understand it leaves out.
    let _ = element.style().set_property(name, value);
}

fn all<T: JsCast>(root: &Element, selector: &str) -> Vec<T> {
    let Ok(list) = root.query_selector_all(selector) else {
        return Vec::new();
    };
    let nodes = (0..list.length()).filter_map(|nth| list.item(nth));
    nodes.filter_map(|node| node.dyn_into().ok()).collect()
}

/// The frame loop of the page, and who paints in it.
#[hook]
pub fn use_painter(
    state: &UseReducerHandle<Store>,
    shared: &Shared,
    clock: &Rc<Cell<f64>>,
) -> Painter {
    let painter = use_memo((), |()| Painter(Rc::default()));
    let latest = use_latest(state);
    {
        let painter = painter.clone();
        let resting_at = (!moves(state)).then(|| state.cluster().now());
        use_effect(move || painter.collect(resting_at));
    }
    {
        let (painter, clock, shared) = (painter.clone(), clock.clone(), shared.clone());
        use_effect_with((), move |()| {
            let mut frame_clock = FrameClock {
                clock,
                shared,
                painter: (*painter).clone(),
                animation: None,
                last: None,
            };
            let frames = Frames::new(move |at| {
                let state = latest.borrow().clone();
                frame_clock.frame(&state, at);
            });
            painter.set_frames(Some(frames));
            move || painter.set_frames(None)
        });
    }
    (*painter).clone()
}

/// Paints from this once the stage has been drawn, until it is gone. The page's own effect,
/// which comes after those of its parts, then puts what moves in place.
#[hook]
pub fn use_frame_input(painter: &Painter, input: FrameInput) {
    {
        let painter = painter.clone();
        use_effect_with(input, move |input| painter.set_frame_input(input.clone()));
    }
    let painter = painter.clone();
    use_effect_with((), move |()| move || painter.clear());
}

/// The cursor stands on this tape once it has been drawn.
#[hook]
pub fn use_tape_scale(painter: &Painter, tape: TimelineScale) {
    let painter = painter.clone();
    use_effect_with(tape, move |tape| painter.set_tape(tape.clone()));
}

/// Whether the next frame differs from this one, though nobody does anything.
fn moves(state: &AppState) -> bool {
    state.is_playing() || state.playback().animation().is_some()
}

/// The per-frame driver that turns wall time into virtual time.
struct FrameClock {
    clock: Rc<Cell<f64>>,
    shared: Shared,
    painter: Painter,
    /// The animation that is under way, and when it began.
    animation: Option<(u64, f64)>,
    /// When the last frame was, if something moved in it.
    last: Option<f64>,
}

impl FrameClock {
    fn frame(&mut self, state: &AppState, at: f64) {
        let gap = self.last.map_or(0.0, |last| (at - last).clamp(0.0, MAX_GAP_MS));
        self.last = moves(state).then_some(at);
        let now = state.cluster().now() as f64;
        let moment = match state.playback().animation() {
            Some(animation) => self.animation(state, animation, at),
            None if state.is_playing() => {
                let time = self.play(state, gap);
                // Who wants no motion sees things as they were at the latest event.
                Instant { time: if state.playback().animates() { time } else { now }, handed: None }
            }
            None => {
                self.clock.set(now);
                Instant { time: now, handed: None }
            }
        };
        self.painter.paint(moment, moves(state));
    }

    /// The clock goes on; what is due happens.
    fn play(&self, state: &AppState, gap: f64) -> f64 {
        let now = state.cluster().now() as f64;
        let due = |time: f64| state.timeline().due().is_some_and(|at| at as f64 <= time);
        let clock = self.clock.get().max(now);
        // If the last frame could not carry everything out, time waits for it.
        let start = if due(clock) { now } else { clock };
        let time = start + gap * 1000.0 / f64::from(state.playback().slowness());
        // What the presenter of a room has not shown yet does not happen here either.
        let time = state.room().shown_until().map_or(time, |until| time.min(until as f64).max(now));
        self.clock.set(time);
        if due(time) {
            self.shared.tick(time as Micros);
        }
        time
    }

    /// A step that is shown: the clock runs up to it, or a note is handed over.
    fn animation(&mut self, state: &AppState, animation: &StepAnimation, at: f64) -> Instant {
        let now = state.cluster().now() as f64;
        self.clock.set(now);
        let began = match self.animation {
            Some((number, began)) if number == animation.number => began,
            _ => at,
        };
        self.animation = Some((animation.number, began));
        let virtual_ms = (animation.until as f64 - now) / 1000.0;
        let length = match animation.message {
            Some(_) => HAND_OVER_MS,
            None => (virtual_ms * f64::from(state.playback().slowness()))
                .clamp(ANIMATION_MS.0, ANIMATION_MS.1),
        };
        let share = ((at - began) / length).min(1.0);
        if share >= 1.0 {
            self.shared.finish_step(animation.number);
        }
        Instant {
            time: now + (animation.until as f64 - now) * share,
            handed: animation.message.map(|note| (note, share)),
        }
    }
}

/// Calls a function in the next frame whenever that is asked for, until it is dropped.
struct Frames {
    paint: Closure<dyn FnMut(f64)>,
    /// The browser's number for the frame that is to come.
    requested: Rc<Cell<Option<i32>>>,
}

impl Frames {
    fn new(mut paint: impl FnMut(f64) + 'static) -> Self {
        let requested = Rc::new(Cell::new(None));
        let pending = requested.clone();
        let paint = Closure::new(move |at: f64| {
            pending.set(None);
            paint(at);
        });
        Self { paint, requested }
    }

    fn request(&self) {
        if let (None, Some(window)) = (self.requested.get(), web_sys::window()) {
            let paint = self.paint.as_ref().unchecked_ref();
            self.requested.set(window.request_animation_frame(paint).ok());
        }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        if let (Some(frame), Some(window)) = (self.requested.get(), web_sys::window()) {
            // It fails only in a window that is gone.
            let _ = window.cancel_animation_frame(frame);
        }
    }
}
