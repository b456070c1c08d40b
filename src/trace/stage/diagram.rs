//! A sequence diagram with a lane per server, a row per line and an arrow per message. Only the
//! visible rows are rendered.

use std::rc::Rc;

use layout::diagram::{Geometry, REACH, Sample, TraceDrawing, trace_strip};
use observed::{ObservedMoment, ObservedState, TraceBreach, short_names};
use text::{Key, Texts, key};
use yew::prelude::*;

use super::server_card::{role_kind, role_label};
use crate::diagram::run::Pointed;
use crate::diagram::scroll::{self, Course, PAGE_ROWS, Pages, ScrollWindow};
use crate::diagram::selection::{KeyCallbacks, PointerCallbacks, use_selection};
use crate::diagram::signs::sign_list;
use crate::trace::playback::Playback;
use crate::trace::reader::SharedRun;
use crate::ui::names::{role_sign, term_class};
use crate::ui::space::use_space;

/// The maximum number of lanes.
const MAX_LANES: usize = 50;

/// The minimum width of a lane in rem. A wider diagram scrolls horizontally.
const LANE_REM: usize = 3;

/// The number of earlier lines that can reach into a strip, with the arrow of a message that is
/// never received.
const BEFORE: u64 = 2;

/// The legend's symbols and their labels.
const SIGNS: [(Sample, Key); 11] = [
    (Sample::Leader, key!("role-leader")),
    (Sample::Candidate, key!("role-candidate")),
    (Sample::Follower, key!("role-follower")),
    (Sample::Crashed, key!("state-crashed")),
    (Sample::Unknown, key!("trace-sign-unknown")),
    (Sample::Voted, key!("diagram-sign-voted")),
    (Sample::Wrote, key!("diagram-sign-wrote")),
    (Sample::Committed, key!("diagram-sign-committed")),
    (Sample::Received, key!("trace-sign-joined")),
    (Sample::Lost, key!("diagram-sign-lost")),
    (Sample::InFlight, key!("trace-sign-one-end")),
];

/// Properties of [`TraceDiagram`].
#[derive(Clone, PartialEq, Properties)]
pub struct TraceDiagramProps {
    pub texts: Rc<Texts>,
    pub run: SharedRun,
    /// The number of events read so far.
    pub len: usize,
    /// The names of all servers.
    pub names: Rc<Vec<String>>,
    /// The current line.
    pub moment: Rc<ObservedMoment>,
    pub playback: Playback,
}

/// Renders the diagram. It follows the current line until the user scrolls.
#[component]
pub fn TraceDiagram(props: &TraceDiagramProps) -> Html {
    let TraceDiagramProps { texts, names, moment, playback, .. } = props;
    let node = use_node_ref();
    let space = use_space(&node);
    let follows = use_state_eq(|| true);
    let pages = use_state_eq(Pages::default);
    let selection = use_selection();
    let lanes = names.len().min(MAX_LANES);
    let last_line = props.run.borrow().progress().last_line;
    let geometry = Geometry::of_trace(space.width, space.rem, lanes, last_line);
    let course = Course { len: props.len as u64, place: playback.at as u64 + 1, follows: *follows };
    let window = scroll::use_window(&node, space, &geometry, course, &pages);
    {
        let follows = follows.setter();
        use_effect_with(playback.at, move |_| follows.set(true));
    }
    let seek = playback.go.reform(|row: u64| row as usize);
    let PointerCallbacks { onmousemove, onmouseleave, onclick } =
        selection.by_pointer(&window, course.len, &seek);
    let KeyCallbacks { onfocus, onblur, onkeydown } =
        selection.by_keys(&window, course, &follows, &seek);
    let onscroll = {
        let (window, follows) = (window.clone(), follows.setter());
        Callback::from(move |_: Event| {
            if window.scrolled() {
                follows.set(false);
            }
        })
    };
    let height = window.extent.rows as f64 * geometry.row + space.rem * 3.0;
    let width = format!("min-width: {}rem", lanes * LANE_REM + LANE_REM);
    let more = names.len() - lanes;
    html! {
        <div class="trace-diagram" role="group" aria-label={texts.get(key!("diagram-title"))}>
            <div class="trace-lanes" style={width}>
                <div class="diagram-heads">{ heads(props, &geometry, lanes) }</div>
                <div class="diagram-scroll" ref={node} tabindex="0" role="listbox"
                    aria-label={texts.get(key!("trace-tape"))}
                    aria-activedescendant={selection.focus().map(row_id)}
                    {onscroll} {onkeydown} {onclick} {onmousemove} {onmouseleave} {onfocus} {onblur}>
                    <div class="diagram-content" style={format!("height: {height:.0}px")} role="presentation">
                        { strips(props, &window, selection.focus(), geometry) }
                        <div class="trace-now" aria-hidden="true" style={format!("top: {:.0}px; height: {:.0}px",
                            window.y(moment.place as u64), geometry.row)}></div>
                        { for selection.explained(course.len).and_then(|pointed| card(props, &window, pointed, &geometry)) }
                    </div>
                </div>
            </div>
            if more > 0 { <p>{ texts.with(key!("trace-lanes-more"), &[("count", more.into())]) }</p> }
        </div>
    }
}

/// Renders the legend.
pub(crate) fn signs(texts: &Texts) -> Html {
    html! {
        <details class="trace-signs">
            <summary>{ texts.get(key!("diagram-signs")) }</summary>{ sign_list(texts, &SIGNS) }
        </details>
    }
}

/// Renders the lane headers with each server's state after the current line.
fn heads(props: &TraceDiagramProps, geometry: &Geometry, lanes: usize) -> Html {
    let unknown = ObservedState::default();
    let has_roles = !props.run.borrow().progress().summary.has_clocks;
    let labels = short_names(&props.names[..lanes]);
    let head = |(slot, name): (usize, &String)| {
        let state = props.moment.state(name).unwrap_or(&unknown);
        let word = role_label(&props.texts, state, props.moment.is_crashed(name));
        // Fall back to the role's symbol if its name does not fit.
        let has_room = text::letters(&word) as f64 * geometry.font * 0.55 <= geometry.pitch;
        let sign = state.role.map_or("✗", |role| role_sign(role_kind(role)));
        let role = has_roles.then(|| if has_room { word } else { sign.to_owned() });
        let style =
            format!("left: {:.0}px; max-width: {:.0}px", geometry.slot(slot), geometry.pitch);
        html! {
            <span key={name.clone()} class="lane-head" title={name.clone()} {style}>
                <span class={classes!("lane-name", term_class(state.term.unwrap_or_default()))}>
                    <b>{ labels[slot].clone() }</b><small>{ role }</small>
                </span>
            </span>
        }
    };
    props.names.iter().take(lanes).enumerate().map(head).collect()
}

/// Renders the visible strips.
fn strips(
    props: &TraceDiagramProps,
    window: &ScrollWindow,
    focus: Option<u64>,
    geometry: Geometry,
) -> Html {
    let len = props.len as u64;
    let strip = |page: u64| {
        let first = page * PAGE_ROWS;
        let range = (first, (first + PAGE_ROWS).min(len));
        let is_within = |place: &usize| (range.0..range.1).contains(&(*place as u64));
        let wrong = props.playback.breaches.iter().copied().filter(is_within).collect();
        html! {
            <TraceStrip key={page} texts={props.texts.clone()} run={props.run.clone()} names={props.names.clone()}
                {range} read={(range.1 + REACH).min(len)} {geometry} top={window.y(first)} wrong={Vec::clone(&wrong)}
                focus={focus.filter(|row| is_within(&(*row as usize)))} />
        }
    };
    window.pages.range(window.extent, len).map(strip).collect()
}

/// Properties of a strip, which is a block of consecutive rows.
#[derive(Clone, PartialEq, Properties)]
struct TraceStripProps {
    texts: Rc<Texts>,
    run: SharedRun,
    names: Rc<Vec<String>>,
    /// The positions of its lines, as a half-open range.
    range: (u64, u64),
    /// The end of the lines read so far whose arrows can reach into the strip.
    read: u64,
    geometry: Geometry,
    top: f64,
    wrong: Vec<usize>,
    focus: Option<u64>,
}

#[component]
fn TraceStrip(props: &TraceStripProps) -> Html {
    let TraceStripProps { texts, run, names, range, read, geometry, wrong, .. } = props.clone();
    let made = use_memo((run, names, range, read, geometry, wrong, texts), |made| {
        let (run, names, range, read, geometry, wrong, texts) = made;
        let around = range.0.saturating_sub(BEFORE) as usize..*read as usize;
        let moments = run.borrow().between(around);
        let names = &names[..names.len().min(MAX_LANES)];
        let range = range.0..range.1;
        let drawing =
            TraceDrawing { moments: &moments, range: range.clone(), names, wrong, geometry, texts };
        let within = moments.iter().filter(|it| range.contains(&(it.place as u64)));
        let sentences: Vec<AttrValue> = within.map(|it| row_label(texts, it).into()).collect();
        (AttrValue::from(trace_strip(&drawing)), sentences)
    });
    let height = props.geometry.row;
    let row = |(nth, words): (usize, &AttrValue)| {
        let place = props.range.0 + nth as u64;
        let focused = props.focus == Some(place);
        html! {
            <div key={place} id={row_id(place)} role="option" aria-label={words.clone()}
                aria-selected={focused.to_string()} class={classes!("diagram-row", focused.then_some("focused"))}
                style={format!("top: {:.0}px; height: {height:.0}px", nth as f64 * height)}></div>
        }
    };
    html! {
        <div class="diagram-strip" role="presentation"
            style={format!("top: {:.0}px; width: {:.0}px", props.top, props.geometry.width)}>
            <div role="presentation">{ for made.1.iter().enumerate().map(row) }</div>
            { Html::from_html_unchecked(made.0.clone()) }
        </div>
    }
}

/// Returns a row's element ID, which must not collide with the rows of the page underneath.
fn row_id(place: u64) -> String {
    format!("line-{place}")
}

/// Describes a line for screen readers.
fn row_label(texts: &Texts, moment: &ObservedMoment) -> String {
    let line = texts.with(key!("trace-line"), &[("line", moment.number.into())]);
    format!("{line}: {}", moment.sentence(texts))
}

/// Renders the tooltip for the row or arrow under the pointer.
fn card(
    props: &TraceDiagramProps,
    window: &ScrollWindow,
    pointed: Pointed,
    geometry: &Geometry,
) -> Option<Html> {
    let place = match pointed {
        Pointed::Row(row) => row,
        Pointed::Arrow(_, note) => note.0,
    };
    let (texts, run, row) = (&props.texts, props.run.borrow(), pointed.row());
    let moment = run.at(place as usize)?;
    let shows_breaches = props.playback.breaches.contains(&moment.place);
    let here = run.breaches().iter().filter(|(place, _)| shows_breaches && *place == moment.place);
    let wrong = |(_, breach): &(usize, TraceBreach)| {
        html! { <p class="trace-no">{ "✗ " }{ breach.sentence(texts) }</p> }
    };
    let (top, shift) = match window.is_low(row) {
        true => (window.y(row) - geometry.row * 0.3, "-100%"),
        false => (window.y(row) + geometry.row * 1.3, "0"),
    };
    let style = format!("top: {top:.0}px; transform: translateY({shift}); --card--right: 0px");
    Some(html! {
        <div class="diagram-card" role="status" {style}>
            <b>{ texts.with(key!("trace-line"), &[("line", moment.number.into())]) }</b>
            <p>{ moment.sentence(texts) }</p>
            <p>{ moment.changes(texts).join(" · ") }</p>
            { for here.map(wrong) }
        </div>
    })
}
