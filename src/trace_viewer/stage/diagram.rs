//! The trace viewer's sequence diagram, with a lane per server, a row per trace line and an arrow
//! per message. Rows are grouped into blocks called *strips*, and only the visible strips are
//! rendered.

use std::rc::Rc;

use layout::diagram::{Geometry, REACH, Sample, TraceDrawing, trace_strip};
use text::{Key, Texts, key};
use trace_check::{ObservedState, ObservedStep, TraceViolation, short_names};
use yew::prelude::*;

use super::server_card::{role_kind, role_label};
use crate::diagram::legend::legend_list;
use crate::diagram::run::Target;
use crate::diagram::scroll::{self, STRIP_ROWS, ScrollPosition, ScrollWindow, StripRange};
use crate::diagram::selection::{KeyCallbacks, PointerCallbacks, use_selection};
use crate::trace_viewer::playback::Playback;
use crate::trace_viewer::reader::SharedRun;
use crate::ui::names::{role_symbol, term_class};
use crate::ui::space::use_space;

/// The maximum number of lanes.
const MAX_LANES: usize = 50;

/// The minimum width of a lane, in rem. If the lanes do not all fit, the diagram scrolls
/// horizontally.
const LANE_REM: usize = 3;

/// The number of rows above a strip that are also needed to draw it. A message that is never
/// received gets a short arrow, which may reach down into the strip from those rows.
const LOOKBACK_ROWS: u64 = 2;

/// The legend's symbols and their labels.
const SYMBOLS: [(Sample, Key); 11] = [
    (Sample::Leader, key!("role-leader")),
    (Sample::Candidate, key!("role-candidate")),
    (Sample::Follower, key!("role-follower")),
    (Sample::Crashed, key!("state-crashed")),
    (Sample::Unknown, key!("trace-symbol-unknown")),
    (Sample::Voted, key!("diagram-symbol-voted")),
    (Sample::Appended, key!("diagram-symbol-wrote")),
    (Sample::Committed, key!("diagram-symbol-committed")),
    (Sample::Received, key!("trace-symbol-joined")),
    (Sample::Lost, key!("diagram-symbol-lost")),
    (Sample::InFlight, key!("trace-symbol-one-end")),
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
    pub step: Rc<ObservedStep>,
    pub playback: Playback,
}

/// Renders the diagram. It keeps the current line in view until the user scrolls.
#[component]
pub fn TraceDiagram(props: &TraceDiagramProps) -> Html {
    let TraceDiagramProps { texts, names, step, playback, .. } = props;
    let node = use_node_ref();
    let space = use_space(&node);
    let follows = use_state_eq(|| true);
    let strips = use_state_eq(StripRange::default);
    let selection = use_selection();
    let lanes = names.len().min(MAX_LANES);
    let last_line = props.run.borrow().progress().last_line;
    let geometry = Geometry::for_trace(space.width, space.rem, lanes, last_line);
    let scroll_position = ScrollPosition {
        len: props.len as u64,
        position: playback.at as u64 + 1,
        follows: *follows,
    };
    let window = scroll::use_window(&node, space, &geometry, scroll_position, &strips);
    {
        let follows = follows.setter();
        use_effect_with(playback.at, move |_| follows.set(true));
    }
    let seek = playback.seek.reform(|row: u64| row as usize);
    let PointerCallbacks { onmousemove, onmouseleave, onclick } =
        selection.pointer_callbacks(&window, scroll_position.len, &seek);
    let KeyCallbacks { onfocus, onblur, onkeydown } =
        selection.key_callbacks(&window, scroll_position, &follows, &seek);
    let onscroll = {
        let (window, follows) = (window.clone(), follows.setter());
        Callback::from(move |_: Event| {
            if window.handle_scroll() {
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
                <div class="diagram-heads">{ lane_headers(props, &geometry, lanes) }</div>
                <div class="diagram-scroll" ref={node} tabindex="0" role="listbox"
                    aria-label={texts.get(key!("trace-timeline"))}
                    aria-activedescendant={selection.focus().map(row_id)}
                    {onscroll} {onkeydown} {onclick} {onmousemove} {onmouseleave} {onfocus} {onblur}>
                    <div class="diagram-content" style={format!("height: {height:.0}px")} role="presentation">
                        { render_strips(props, &window, selection.focus(), geometry) }
                        <div class="trace-now" aria-hidden="true" style={format!("top: {:.0}px; height: {:.0}px",
                            window.y(step.position as u64), geometry.row)}></div>
                        { for selection.tooltip_target(scroll_position.len).and_then(|target| tooltip(props, &window, target, &geometry)) }
                    </div>
                </div>
            </div>
            if more > 0 { <p>{ texts.with(key!("trace-lanes-more"), &[("count", more.into())]) }</p> }
        </div>
    }
}

/// Renders the legend.
pub(crate) fn legend(texts: &Texts) -> Html {
    html! {
        <details class="trace-signs">
            <summary>{ texts.get(key!("diagram-symbols")) }</summary>{ legend_list(texts, &SYMBOLS) }
        </details>
    }
}

/// Renders the lane headers with each server's state after the current line.
fn lane_headers(props: &TraceDiagramProps, geometry: &Geometry, lanes: usize) -> Html {
    let unknown = ObservedState::default();
    let has_roles = !props.run.borrow().progress().summary.has_clocks;
    let labels = short_names(&props.names[..lanes]);
    let header = |(slot, name): (usize, &String)| {
        let state = props.step.state(name).unwrap_or(&unknown);
        let role_name = role_label(&props.texts, state, props.step.is_crashed(name));
        // Fall back to the role's symbol if its name does not fit.
        let has_room =
            text::display_width(&role_name) as f64 * geometry.font * 0.55 <= geometry.pitch;
        let symbol = state.role.map_or("✗", |role| role_symbol(role_kind(role)));
        let role = has_roles.then(|| if has_room { role_name } else { symbol.to_owned() });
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
    props.names.iter().take(lanes).enumerate().map(header).collect()
}

/// Renders the visible strips.
fn render_strips(
    props: &TraceDiagramProps,
    window: &ScrollWindow,
    focus: Option<u64>,
    geometry: Geometry,
) -> Html {
    let len = props.len as u64;
    let strip = |index: u64| {
        let first = index * STRIP_ROWS;
        let range = (first, (first + STRIP_ROWS).min(len));
        let is_within = |position: &usize| (range.0..range.1).contains(&(*position as u64));
        let violating_lines = props.playback.violations.iter().copied().filter(is_within).collect();
        html! {
            <TraceStrip key={index} texts={props.texts.clone()} run={props.run.clone()} names={props.names.clone()}
                {range} lookahead_end={(range.1 + REACH).min(len)} {geometry} top={window.y(first)} violating_lines={Vec::clone(&violating_lines)}
                focus={focus.filter(|row| is_within(&(*row as usize)))} />
        }
    };
    window.strips.range(window.extent, len).map(strip).collect()
}

/// Properties of a strip, which is a block of consecutive rows.
#[derive(Clone, PartialEq, Properties)]
struct TraceStripProps {
    texts: Rc<Texts>,
    run: SharedRun,
    names: Rc<Vec<String>>,
    /// The positions of the strip's trace lines, as a half-open range.
    range: (u64, u64),
    /// The position just past the last trace line needed to draw the strip. We need some lines
    /// below the strip, because a message received there may have an arrow that starts inside the
    /// strip. The value never exceeds the number of lines read so far.
    lookahead_end: u64,
    geometry: Geometry,
    top: f64,
    violating_lines: Vec<usize>,
    focus: Option<u64>,
}

#[component]
fn TraceStrip(props: &TraceStripProps) -> Html {
    let TraceStripProps {
        texts, run, names, range, lookahead_end, geometry, violating_lines, ..
    } = props.clone();
    let rendered = use_memo(
        (run, names, range, lookahead_end, geometry, violating_lines, texts),
        |rendered| {
            let (run, names, range, lookahead_end, geometry, violating_lines, texts) = rendered;
            let around = range.0.saturating_sub(LOOKBACK_ROWS) as usize..*lookahead_end as usize;
            let steps = run.borrow().between(around);
            let names = &names[..names.len().min(MAX_LANES)];
            let range = range.0..range.1;
            let drawing = TraceDrawing {
                steps: &steps,
                range: range.clone(),
                names,
                violating_lines,
                geometry,
                texts,
            };
            let within = steps.iter().filter(|it| range.contains(&(it.position as u64)));
            let sentences: Vec<AttrValue> = within.map(|it| row_label(texts, it).into()).collect();
            (AttrValue::from(trace_strip(&drawing)), sentences)
        },
    );
    let height = props.geometry.row;
    let row = |(nth, label): (usize, &AttrValue)| {
        let position = props.range.0 + nth as u64;
        let focused = props.focus == Some(position);
        html! {
            <div key={position} id={row_id(position)} role="option" aria-label={label.clone()}
                aria-selected={focused.to_string()} class={classes!("diagram-row", focused.then_some("focused"))}
                style={format!("top: {:.0}px; height: {height:.0}px", nth as f64 * height)}></div>
        }
    };
    html! {
        <div class="diagram-strip" role="presentation"
            style={format!("top: {:.0}px; width: {:.0}px", props.top, props.geometry.width)}>
            <div role="presentation">{ for rendered.1.iter().enumerate().map(row) }</div>
            { Html::from_html_unchecked(rendered.0.clone()) }
        </div>
    }
}

/// Returns a row's element ID. It must differ from the row IDs in the main page's diagram, which
/// stays in the document underneath the viewer.
fn row_id(position: u64) -> String {
    format!("line-{position}")
}

/// Describes a trace line for screen readers.
fn row_label(texts: &Texts, step: &ObservedStep) -> String {
    let line = texts.with(key!("trace-line"), &[("line", step.number.into())]);
    format!("{line}: {}", step.sentence(texts))
}

/// Renders the tooltip for the row or arrow under the pointer.
fn tooltip(
    props: &TraceDiagramProps,
    window: &ScrollWindow,
    target: Target,
    geometry: &Geometry,
) -> Option<Html> {
    let position = match target {
        Target::Row(row) => row,
        Target::Arrow(_, id) => id.0,
    };
    let (texts, run, row) = (&props.texts, props.run.borrow(), target.row());
    let step = run.at(position as usize)?;
    let shows_violations = props.playback.violations.contains(&step.position);
    let current = run
        .violations()
        .iter()
        .filter(|(position, _)| shows_violations && *position == step.position);
    let paragraph = |(_, violation): &(usize, TraceViolation)| {
        html! { <p class="trace-no">{ "✗ " }{ violation.sentence(texts) }</p> }
    };
    let (top, shift) = match window.is_in_lower_half(row) {
        true => (window.y(row) - geometry.row * 0.3, "-100%"),
        false => (window.y(row) + geometry.row * 1.3, "0"),
    };
    let style = format!("top: {top:.0}px; transform: translateY({shift}); --card--right: 0px");
    Some(html! {
        <div class="diagram-card" role="status" {style}>
            <b>{ texts.with(key!("trace-line"), &[("line", step.number.into())]) }</b>
            <p>{ step.sentence(texts) }</p>
            <p>{ step.changes(texts).join(" · ") }</p>
            { for current.map(paragraph) }
        </div>
    })
}
