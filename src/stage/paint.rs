//! Positions the messages, the election timers and the timeline's cursor in every frame.
//!
//! Yew re-renders only when a simulation event occurs. Between events only positions change, so
//! this module writes them directly to the DOM.

use std::cell::RefCell;
use std::rc::Rc;

use app_state::{Frame, StepDelivery};
use cluster::{Cluster, EnvelopeId};
use layout::timeline::{TimelineUnit, TimelineWindow};
use layout::{Delivery, Flight, Layout, Scene, TimerDetail, TimerView, Traffic};
use raft::{Micros, ServerSet};
use text::Texts;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::frames::Frames;
use super::specks::{self, Specks};
use super::sprite::Sprite;
use super::timer::TimerElements;

/// The data from which a frame is painted.
#[derive(Clone, PartialEq)]
pub struct FrameInput {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// The messages, in the same order as their DOM elements.
    pub traffic: Rc<Traffic>,
    /// The arrangement of the servers.
    pub layout: Rc<Layout>,
    /// Whether there is time to read the messages. If not, they are drawn as specks.
    pub is_readable: bool,
    /// How much the timers reveal.
    pub timer_detail: TimerDetail,
    /// The election timer of each server, S1 first.
    pub timers: Rc<Vec<Option<TimerView>>>,
    /// The texts, which give the time left on a timer its unit.
    pub texts: Rc<Texts>,
    /// The virtual time between two updates of the election timers. All timers are updated in the
    /// same frame.
    pub timer_grid_us: Micros,
    /// Whether the clock is running.
    pub is_playing: bool,
    /// Whether the user is dragging quickly along the timeline, which freezes the timers.
    pub is_scrubbing_fast: bool,
}

/// The mapping from virtual time to a position on the timeline.
#[derive(Clone, PartialEq)]
pub struct TimelineScale {
    /// The visible span of time.
    pub window: TimelineWindow,
    /// The width of the timeline, in CSS pixels.
    pub width: f64,
    /// The unit of the axis.
    pub unit: TimelineUnit,
    /// The current position in the run.
    pub position: u64,
    /// The callback that runs when the clock passes the end of the visible span.
    pub onleave: Callback<()>,
}

/// A shared handle that positions the moving elements.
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
    /// Each message's element, unless the messages are specks.
    messages: Vec<Sprite>,
    /// The tags and connectors that are hidden while a step delivers their messages.
    hidden_tags: Vec<Element>,
    specks: Specks,
    /// The parts of each server's card that show its election timer.
    timers: Vec<TimerElements>,
    /// The virtual time for which the timers were last drawn.
    timers_at: Option<Micros>,
    scale: Option<TimelineScale>,
    cursor: Option<HtmlElement>,
    /// The position that was last written to the cursor, in quarters of a pixel.
    cursor_at: Option<i64>,
    /// The last window for which `onleave` was called.
    last_exited_window: Option<TimelineWindow>,
    frame: Frame,
    /// The frame that was painted last, or `None` if a repaint is due.
    painted: Option<Frame>,
    frames: Option<Frames>,
}

impl Painter {
    /// Changes the canvas and schedules a repaint.
    fn update(&self, change: impl FnOnce(&mut Canvas)) {
        let mut canvas = self.0.borrow_mut();
        change(&mut canvas);
        canvas.painted = None;
        canvas.frames.iter().for_each(Frames::request);
    }

    /// Looks up the timeline's cursor after a render, and repaints before the browser displays the
    /// result. `stopped_at` is the virtual time at which the clock is stopped, or `None` if the
    /// clock is advancing.
    pub(super) fn collect(&self, stopped_at: Option<Micros>) {
        self.update(|canvas| {
            if let Some(time) = stopped_at {
                canvas.frame = Frame { time: time as f64, ..Frame::default() };
            }
            canvas.cursor_at = None;
            canvas.cursor =
                canvas.find_root().and_then(|root| query_all(&root, ".timeline-cursor").pop());
        });
        self.0.borrow_mut().paint();
    }

    /// Shows the specks and timers of a cluster that the stage has not rendered.
    pub(super) fn catch_up(&self, cluster: &Rc<Cluster>) {
        let mut canvas = self.0.borrow_mut();
        let Some(input) = &mut canvas.input else { return };
        if input.is_readable || Rc::ptr_eq(&input.cluster, cluster) {
            return;
        }
        input.traffic = Rc::new(input.traffic.updated(&Scene {
            cluster,
            undisclosed: ServerSet::default(),
            layout: &input.layout,
            is_readable: false,
            highlighted: [None; 2],
            subjects: &[],
            measure: &|_| Default::default(),
        }));
        input.timers = Rc::new(TimerView::all(cluster, input.timer_detail));
        input.cluster = cluster.clone();
    }

    /// Paints one frame, and requests another if `keeps_moving` is true.
    pub(super) fn paint(&self, frame: Frame, keeps_moving: bool) {
        let mut canvas = self.0.borrow_mut();
        canvas.frame = Frame { clock: 0.0, actions: Vec::new(), ..frame };
        canvas.paint();
        canvas.frames.iter().filter(|_| keeps_moving).for_each(Frames::request);
    }

    pub(super) fn set_frames(&self, frames: Option<Frames>) {
        self.update(|canvas| canvas.frames = frames);
    }
}

impl Canvas {
    fn find_root(&mut self) -> Option<Element> {
        if self.root.as_ref().is_none_or(|root| !root.is_connected()) {
            self.root = web_sys::window()?.document()?.query_selector(".app").ok()?;
        }
        self.root.clone()
    }

    fn collect_stage(&mut self) {
        let Some(root) = self.find_root() else { return };
        self.messages.clear();
        if self.input.as_ref().is_some_and(|input| input.is_readable) {
            let elements: Vec<HtmlElement> = query_all(&root, ".stage > .messages > *");
            self.messages.extend(elements.iter().map(Sprite::new));
        } else {
            self.specks.attach(&root);
        }
        let cards: Vec<Element> = query_all(&root, ".stage > .cards > *");
        self.timers.resize_with(cards.len(), TimerElements::default);
        self.timers.iter_mut().zip(&cards).for_each(|(timer, card)| timer.collect(card));
    }

    fn set_input(&mut self, input: FrameInput) {
        if self.input.as_ref().is_some_and(|old| old.texts != input.texts) {
            self.timers.iter_mut().for_each(TimerElements::forget_text);
        }
        // The clock may almost stop while an event is read, so a reset timer cannot wait for it.
        self.timers_at.take_if(|_| input.is_readable);
        self.input = Some(input);
    }

    fn paint(&mut self) {
        let earliest = self.input.as_ref().map_or(0, |input| input.cluster.now());
        let now = (self.frame.time as Micros).max(earliest);
        let frame = Frame { time: now as f64, ..self.frame.clone() };
        if self.painted.replace(frame.clone()).as_ref() == Some(&frame) {
            return;
        }
        if let Some(root) = &self.root {
            set_attribute(root, "data-time-us", &now.to_string());
        }
        self.move_cursor(now);
        self.hide_tags(&frame.deliveries);
        let Some(input) = &self.input else {
            return;
        };
        let delivery = |flight: &Flight| {
            let own = frame.deliveries.iter().find(|other| other.message == flight.envelope.id)?;
            Some(Delivery { progress: frame.progress, is_lost: own.is_lost })
        };
        let flights = input.traffic.flights().iter();
        if input.is_readable {
            for (flight, sprite) in flights.zip(&mut self.messages) {
                sprite.paint_flight(flight, now, delivery(flight));
            }
        } else {
            self.specks.paint(flights.filter_map(|flight| {
                let pose = flight.pose(now, delivery(flight))?;
                Some((specks::color(&input.texts, &flight.envelope), pose))
            }));
        }
        let timer_now = if input.is_playing { now - now % input.timer_grid_us.max(1) } else { now };
        let timers_are_due =
            self.timers_at.replace(timer_now) != Some(timer_now) || !input.is_playing;
        let is_due = timers_are_due && !input.is_scrubbing_fast;
        for (elements, timer) in self.timers.iter_mut().zip(input.timers.iter()) {
            if let Some(timer) = timer {
                elements.paint(timer, &input.texts, timer_now, is_due);
            }
        }
    }

    /// Hides the tags and connectors that these messages leave behind, and shows all others.
    fn hide_tags(&mut self, deliveries: &[StepDelivery]) {
        for tag in self.hidden_tags.drain(..) {
            // This fails only for an invalid attribute name.
            let _ = tag.remove_attribute("hidden");
        }
        let Some(root) = &self.root else { return };
        for StepDelivery { message: EnvelopeId(id), .. } in deliveries {
            let selector = format!("[data-tag-of='{id}'], [data-connector-of='{id}']");
            self.hidden_tags.append(&mut query_all(root, &selector));
        }
        self.hidden_tags.iter().for_each(|tag| set_attribute(tag, "hidden", ""));
    }

    fn move_cursor(&mut self, now: Micros) {
        let (Some(scale), Some(cursor)) = (&self.scale, &self.cursor) else {
            return;
        };
        let now = scale.unit.position(scale.position, now);
        let x = scale.window.x(now, scale.width);
        let quarters = (x * 4.0) as i64;
        if self.cursor_at.replace(quarters) != Some(quarters) {
            // This fails only for a read-only style.
            let _ = cursor.style().set_property("transform", &format!("translateX({x:.1}px)"));
        }
        let has_left = now >= scale.window.to;
        if has_left && self.last_exited_window.replace(scale.window) != Some(scale.window) {
            scale.onleave.emit(());
        }
    }
}

fn set_attribute(element: &Element, name: &str, value: &str) {
    // This fails only for an invalid attribute name.
    let _ = element.set_attribute(name, value);
}

fn query_all<T: JsCast>(root: &Element, selector: &str) -> Vec<T> {
    let Ok(list) = root.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..list.length()).filter_map(|nth| list.item(nth)).map(JsCast::unchecked_into).collect()
}

/// Makes the painter use this input while the stage is mounted. The first paint happens right after
/// rendering, before the browser displays the result.
#[hook]
pub fn use_frame_input(painter: &Painter, input: FrameInput) {
    {
        let painter = painter.clone();
        use_effect(move || {
            let stopped_at = (!input.is_playing).then(|| input.cluster.now());
            painter.update(|canvas| {
                canvas.set_input(input);
                // After a step back, the previous frame's time is ahead of the cluster's.
                canvas.frame.time = stopped_at.map_or(canvas.frame.time, |at| at as f64);
                canvas.collect_stage();
                canvas.painted = None;
                canvas.paint();
            });
        });
    }
    let painter = painter.clone();
    use_effect_with((), move |()| move || painter.update(|canvas| canvas.input = None));
}

/// Passes the timeline's scale to the painter after rendering, so that the painter can position the
/// cursor.
#[hook]
pub fn use_timeline_scale(painter: &Painter, scale: TimelineScale) {
    let painter = painter.clone();
    use_effect_with(scale, move |scale| painter.update(|it| it.scale = Some(scale.clone())));
}
