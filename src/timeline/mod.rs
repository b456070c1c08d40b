//! The timeline at the bottom of the page, which shows the terms and lets the user seek to any
//! point in the run.
//!
//! Visually it is a strip of bands and markers. For assistive technology it is a slider with a row
//! of event buttons. The cursor is moved in every frame by the [`Painter`], without re-rendering.

mod axis;
mod gestures;
mod jumps;
mod scale;

use std::cell::RefCell;
use std::rc::Rc;

use app_state::{Action, AppState, Panel, TravelAction, UiAction};
use cluster::Cluster;
use cluster::history::{Branch, History};
use gloo_events::EventListener;
use layout::timeline::{
    ForkPoint, MIN_SPAN_US, Strip, TimelineLayout, TimelineRun, TimelineUnit, TimelineView,
    TimelineWindow,
};
use raft::{Micros, ServerId, Term};
use text::{Texts, key};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use self::axis::{Marks, TimelineAxis};
use self::gestures::{VisibleSpan, use_gestures};
use self::jumps::Jumps;
use self::scale::{Scale, use_unit};
use crate::stage::paint::{Painter, TimelineScale, use_timeline_scale};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::latest::use_frozen_unless;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::space::use_space;

/// How far Page Up and Page Down seek, in virtual time.
const SECOND_US: Micros = 1_000_000;

/// The factor by which the Zoom in button narrows the visible span.
const ZOOM: f64 = 3.0;

/// The width of a marker, in rem. `timeline.css` uses the same value.
const MARKER_REM: f64 = 1.9;

/// The font size, in rem. `timeline.css` uses the same value.
const FONT_REM: f64 = 0.85;

/// The minimum font size in pixels.
const MIN_FONT_PX: f64 = 12.0;

/// The width of a marker on a touch screen, in pixels.
const TOUCH_TARGET_PX: f64 = 44.0;

/// Properties of [`Timeline`].
#[derive(Clone, Properties)]
pub struct TimelineProps {
    /// The current branch.
    pub branch: Rc<Branch>,
    /// All branches.
    pub history: Rc<History>,
    /// The current position in the run, as a number of simulation steps.
    pub position: u64,
    /// The cluster at this position.
    pub cluster: Rc<Cluster>,
    /// Whether the clock is running.
    pub playing: bool,
    /// Whether the user is dragging along the timeline. The buttons are not re-rendered during a
    /// drag.
    pub scrubbing: bool,
    /// The server whose events the user can jump to.
    pub server: ServerId,
    /// Whether the Talk panel is open.
    pub is_talk_open: bool,
    /// The painter that moves the cursor.
    pub painter: Painter,
}

impl PartialEq for TimelineProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.branch, &other.branch)
            && Rc::ptr_eq(&self.history, &other.history)
            && Rc::ptr_eq(&self.cluster, &other.cluster)
            && self.position == other.position
            && self.playing == other.playing
            && self.scrubbing == other.scrubbing
            && self.server == other.server
            && self.is_talk_open == other.is_talk_open
    }
}

impl TimelineProps {
    /// Returns whether the current position is the end of the branch.
    fn is_live(&self) -> bool {
        self.position == self.branch.len()
    }

    /// Returns the position on the axis where the run ends.
    fn end(&self, unit: &TimelineUnit) -> Micros {
        unit.position(self.branch.len(), self.branch.tip().now().max(self.cluster.now()))
    }

    /// Returns the position of the cursor on the axis.
    fn now(&self, unit: &TimelineUnit, shared: &Shared) -> Micros {
        let now = self.cluster.now();
        unit.position(self.position, if self.playing { shared.now().max(now) } else { now })
    }
}

/// Renders the timeline for this state.
pub fn timeline(state: &AppState, painter: &Painter) -> Html {
    let history = state.shown_history();
    html! {
        <Timeline branch={history.branch().clone()} position={state.position()} {history}
            cluster={state.cluster().clone()} playing={state.is_playing()}
            scrubbing={state.timeline().is_scrubbing()} server={state.ui().selected_server()}
            is_talk_open={state.ui().panel() == Some(Panel::Talk)}
            painter={painter.clone()} />
    }
}

/// Renders the timeline and its controls.
#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let strip = use_strip(&node);
    let opened = use_tools_open();
    let scale = use_state_eq(|| Scale::Fitted);
    let unit = use_unit(*scale, &props.branch);
    let now = props.now(&unit, &shared);
    let end = props.end(&unit).max(now);
    let zoom = use_zoom(now, end, props.playing);
    let (window, width) = (zoom.window, strip.width);
    let layout = use_layout(&shared.texts, props, &unit, (*scale, window), strip);
    let (position, onleave) = (props.position, zoom.redraw.clone());
    use_timeline_scale(
        &props.painter,
        TimelineScale { window, width, unit: unit.clone(), position, onleave },
    );
    let visible = VisibleSpan { unit: unit.clone(), window, width, now, end };
    let gestures = use_gestures(&node, &zoom.view, &zoom.redraw, visible);
    let onkeydown = use_slider_keys(props, &shared);
    let toggle = {
        let opened = opened.clone();
        Callback::from(move |_: MouseEvent| opened.set(!*opened))
    };
    let is_live = props.is_live();
    let recorded_until = if is_live { width } else { window.x(props.end(&unit), width) };
    let buttons = use_frozen_unless(!props.scrubbing, || {
        html! { <>
            <span class="timeline-more">
                <Button class={classes!("main", is_live.then_some("timeline-at-end"))}
                    name={shared.text(key!("timeline-live"))}
                    onclick={shared.callback(TravelAction::Seek(props.branch.len()))} />
                <Button name={shared.text(key!("timeline-more"))} icon={Icon::More} compact=true
                    pressed={*opened} onclick={toggle} />
            </span>
            <div class="timeline-actions">
                if *opened { { zoom.controls(&shared, &scale) } }
                <Jumps branch={props.branch.clone()} position={props.position}
                    server={props.server} />
                <Button class="open-talk" name={shared.text(key!("talk-title"))}
                    icon={Icon::Flag} key_name="B" pressed={props.is_talk_open}
                    onclick={shared.callback(UiAction::TogglePanel(Panel::Talk))} />
            </div>
        </> }
    });
    html! {
        <section class={classes!("timeline", opened.then_some("opened"))}
            aria-label={shared.text(key!("timeline-title"))}>
            <div class="timeline-strip" ref={node} onpointerdown={gestures.down} onpointermove={gestures.moved}
                onpointerup={gestures.up.clone()} onpointercancel={gestures.up} onwheel={gestures.wheel}>
                <div class="timeline-axis" role="slider" tabindex="0"
                    aria-label={shared.text(key!("timeline-time"))} aria-orientation="horizontal"
                    aria-valuemin="0" aria-valuemax={(props.end(&TimelineUnit::Time) / 1_000).to_string()}
                    aria-valuenow={(props.cluster.now() / 1_000).to_string()}
                    aria-valuetext={value_text(props, &shared)} {onkeydown}>
                    <TimelineAxis layout={layout.clone()} {strip}
                        end={window.x(end, strip.width) as i32} />
                    <div class={classes!("timeline-cursor", is_live.then_some("live"))}>
                        <span class="timeline-ahead"></span>
                    </div>
                    if !is_live {
                        <span class="timeline-unwritten" style={format!("left: {recorded_until:.0}px")}></span>
                    }
                </div>
                <Marks {layout} {strip} past={(!is_live).then_some(props.position)} />
            </div>
            { buttons }
        </section>
    }
}

/// Returns whether the timeline's extra controls (jumps, the talk and zoom) are expanded. Escape
/// closes them, wherever the focus is.
#[hook]
fn use_tools_open() -> UseStateHandle<bool> {
    let opened = use_state_eq(|| false);
    let setter = opened.setter();
    use_effect_with((), move |()| {
        let listener = web_sys::window().map(|window| {
            EventListener::new(&window, "keydown", move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(|it| it.key() == "Escape") {
                    setter.set(false);
                }
            })
        });
        move || drop(listener)
    });
    opened
}

/// The visible part of the run, and the state needed to change it.
struct Zoom {
    view: Rc<RefCell<TimelineView>>,
    window: TimelineWindow,
    now: Micros,
    end: Micros,
    /// The callback that re-renders the timeline after `view` has changed.
    redraw: Callback<()>,
}

/// Returns the zoom state for a run that ends at `end`, with the cursor at `now`.
#[hook]
fn use_zoom(now: Micros, end: Micros, playing: bool) -> Zoom {
    let view = use_memo((), |()| RefCell::new(TimelineView::default()));
    let force_update = use_force_update();
    let redraw = use_callback((), move |(), ()| force_update.force_update());
    let visible = view.borrow().following(now, playing);
    {
        let view = view.clone();
        use_effect(move || *view.borrow_mut() = visible);
    }
    Zoom { view, window: visible.window(end), now, end, redraw }
}

impl Zoom {
    fn controls(&self, shared: &Shared, scale: &UseStateHandle<Scale>) -> Html {
        let is_fully_zoomed_in = self.window.span() <= MIN_SPAN_US;
        let (view, setter) = (self.view.clone(), scale.setter());
        let onchoose = Callback::from(move |scale| {
            view.borrow_mut().show_whole();
            setter.set(scale);
        });
        html! {
            <span class="timeline-zoom">
                if self.window != TimelineWindow::whole(self.end) {
                    <Button name={shared.text(key!("timeline-whole-run"))}
                        onclick={self.click_handler(|view, _, _| view.show_whole())} />
                }
                <Button name={shared.text(key!("timeline-zoom-in"))}
                    reason={is_fully_zoomed_in.then(|| shared.text(key!("timeline-closest")))}
                    onclick={self.click_handler(|view, now, end| view.zoom(1.0 / ZOOM, now, now, end))} />
                { scale::picker(shared, **scale, &onchoose) }
            </span>
        }
    }

    /// Returns a click handler that applies `change` to the view.
    fn click_handler(&self, change: fn(&mut TimelineView, Micros, Micros)) -> Callback<MouseEvent> {
        let Self { now, end, .. } = *self;
        let (view, redraw) = (self.view.clone(), self.redraw.clone());
        Callback::from(move |_| {
            change(&mut view.borrow_mut(), now, end);
            redraw.emit(());
        })
    }
}

/// Describes the cursor's position: time, term, leader and event number.
fn value_text(props: &TimelineProps, shared: &Shared) -> String {
    let cluster = &props.cluster;
    let leader = cluster.leader();
    let args = [
        ("time", explain::time(&shared.texts, cluster.now()).into()),
        ("term", highest_term(cluster).into()),
        ("leads", if leader.is_some() { "yes" } else { "no" }.to_owned().into()),
        ("leader", leader.map_or_default(|leader| leader.to_string()).into()),
        ("place", props.position.into()),
        ("all", props.branch.len().into()),
    ];
    shared.texts.with(key!("timeline-now"), &args)
}

fn highest_term(cluster: &Cluster) -> Term {
    cluster.nodes().iter().map(|node| node.persistent().current_term).max().unwrap_or(0)
}

/// Returns the slider's key handler. The arrow keys seek by one event, or by ten with Shift. Page
/// Up and Page Down seek by one second. Home and End jump to the start and the end of the run.
#[hook]
fn use_slider_keys(props: &TimelineProps, shared: &Shared) -> Callback<KeyboardEvent> {
    let (position, len, now) = (props.position, props.branch.len(), props.cluster.now());
    let shared = shared.clone();
    use_callback((position, len, now), move |event: KeyboardEvent, &(position, len, now)| {
        let events = if event.shift_key() { 10 } else { 1 };
        let action = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => {
                Action::Travel(TravelAction::Seek(position.saturating_sub(events)))
            }
            "ArrowRight" | "ArrowUp" => {
                Action::Travel(TravelAction::Seek((position + events).min(len)))
            }
            "PageUp" => Action::Travel(TravelAction::SeekTime(now.saturating_sub(SECOND_US))),
            "PageDown" => Action::Travel(TravelAction::SeekTime(now + SECOND_US)),
            "Home" => Action::Travel(TravelAction::Seek(0)),
            "End" => Action::Travel(TravelAction::Seek(len)),
            _ => return,
        };
        event.prevent_default();
        shared.dispatch(action);
    })
}

/// Returns the timeline's layout. It is recomputed only when an input changes, such as the markers
/// or the visible span.
#[hook]
fn use_layout(
    texts: &Rc<Texts>,
    props: &TimelineProps,
    unit: &TimelineUnit,
    visible: (Scale, TimelineWindow),
    strip: Strip,
) -> Rc<TimelineLayout> {
    let branch = props.branch.clone();
    let newest = branch.marks().next_back().copied();
    let forks = ForkPoint::all(texts, &props.history);
    // A leader can step down without leaving a mark.
    let leaders = branch.tip().nodes().iter().filter(|node| node.is_leader()).count();
    let inputs = (branch.id(), branch.fork(), newest, forks, leaders);
    // On a fitted axis, each step slightly moves whatever follows the last mark. That can wait until
    // the clock stops.
    let len = (!(props.playing && props.is_live())).then(|| branch.len());
    use_memo((texts.clone(), inputs, len, visible, strip), |(texts, inputs, ..)| {
        let run = TimelineRun { branch: &branch, forks: &inputs.3, unit: unit.clone() };
        TimelineLayout::new(texts, run, visible.1, strip)
    })
}

/// Returns the size of the strip, and re-renders when it changes.
#[hook]
fn use_strip(node: &NodeRef) -> Strip {
    let space = use_space(node);
    let marker = if space.is_touch { TOUCH_TARGET_PX } else { MARKER_REM * space.rem };
    Strip { width: space.width.max(1.0), marker, font: (FONT_REM * space.rem).max(MIN_FONT_PX) }
}
