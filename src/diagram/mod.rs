//! The space-time diagram and its toolbar. Each server has a lane, and time runs downward.
//!
//! Each row is one simulation step. Consecutive rows are grouped into strips, and a strip's SVG is
//! rendered once and reused while it stays in view. The DOM contains only the visible strips, plus
//! at most one more above and one more below.

mod export;
mod lane_headers;
pub(crate) mod legend;
pub(crate) mod run;
mod runs;
pub(crate) mod scroll;
pub(crate) mod selection;
mod strip;
mod toolbar;
mod tooltip;

use std::rc::Rc;

use app_state::TravelAction;
use cluster::Cluster;
use cluster::history::History;
use layout::diagram::{Difference, Geometry, RowCache};
use text::{Key, key};
use yew::prelude::*;

use crate::ui::shared::{Shared, use_shared};
use crate::ui::space::use_space;
use lane_headers::LaneHeaders;
pub use run::{DiagramRun, RunKey};
use runs::{Runs, use_runs};
use scroll::{STRIP_ROWS, ScrollPosition, ScrollWindow, StripRange};
use selection::{KeyCallbacks, PointerCallbacks, use_selection};
use strip::{SharedRowCache, Strip};
use toolbar::Toolbar;
use tooltip::Tooltip;

/// Properties of [`Diagram`].
#[derive(Clone, Debug, Properties)]
pub struct DiagramProps {
    /// All branches.
    pub history: Rc<History>,
    /// The current position in the run, as a number of simulation steps.
    pub position: u64,
    /// The cluster at this position.
    pub cluster: Rc<Cluster>,
}

impl PartialEq for DiagramProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.history, &other.history)
            && self.position == other.position
            && Rc::ptr_eq(&self.cluster, &other.cluster)
    }
}

/// Renders the space-time diagram.
#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let space = use_space(&node);
    let cache = SharedRowCache(use_mut_ref(RowCache::default));
    let follows = use_state_eq(|| true);
    let strips = use_state_eq(StripRange::default);
    let runs = use_runs(&props.history, space);
    let selection = use_selection();
    let geometry = runs.geometry(space, props.cluster.nodes().len());
    let scroll_position =
        ScrollPosition { len: runs.len(), position: props.position, follows: *follows };
    let window = scroll::use_window(&node, space, &geometry, scroll_position, &strips);
    let seek = seek_callback(&shared, &runs);
    let PointerCallbacks { onmousemove, onmouseleave, onclick } =
        selection.pointer_callbacks(&window, scroll_position.len, &seek);
    let KeyCallbacks { onfocus, onblur, onkeydown } =
        selection.key_callbacks(&window, scroll_position, &follows, &seek);
    let height =
        format!("height: {:.0}px", window.extent.rows as f64 * geometry.row + space.rem * 3.0);
    html! {
        <main class="diagram" aria-label={shared.text(key!("diagram-title"))}>
            { render_toolbar(props, &runs, &window, &follows, &cache) }
            <div class="diagram-heads">
                { for runs.shown.iter().enumerate().map(|(nth, run)| html! {
                    <LaneHeaders run={run.clone()} {geometry} left={geometry.width * nth as f64}
                        position={props.position} shows_name={runs.other.is_some()}
                        cluster={(run.0.id() == runs.current.0.id()).then(|| {
                            props.cluster.clone()
                        })} />
                }) }
            </div>
            <div class="diagram-scroll" ref={node} tabindex="0" role="listbox"
                aria-label={shared.text(key!("diagram-rows"))}
                aria-activedescendant={selection.focus().map(strip::row_id)}
                onscroll={scroll_callback(&window, &follows)}
                {onkeydown} {onclick} {onmousemove} {onmouseleave} {onfocus} {onblur}>
                <div class="diagram-content" style={height} role="presentation">
                    { render_strips(&runs, &window, selection.focus(), geometry, &cache) }
                    { marker_lines(&shared, &runs, &window, props.position) }
                    if let Some(target) = selection.tooltip_target(runs.primary().0.len()) {
                        <Tooltip run={runs.primary().clone()} {target} top={window.y(target.row())}
                            row={geometry.row}
                            right={geometry.width * (runs.shown.len() - 1) as f64}
                            above={window.is_in_lower_half(target.row())} {cache} />
                    }
                </div>
                if runs.current.0.is_empty() {
                    <p class="diagram-empty">{ shared.text(key!("diagram-empty")) }</p>
                }
            </div>
        </main>
    }
}

/// Returns a callback that seeks to the position just after the given row. The callback does
/// nothing while the diagram shows the comparison branch in place of the current branch.
fn seek_callback(shared: &Shared, runs: &Runs) -> Callback<u64> {
    let is_current = runs.primary().0.id() == runs.current.0.id();
    let (shared, len) = (shared.clone(), if is_current { runs.current.0.len() } else { 0 });
    Callback::from(move |row: u64| {
        if row < len {
            shared.dispatch(TravelAction::Seek(row + 1));
        }
    })
}

/// Returns a scroll handler that turns off auto-scrolling when the user scrolls.
fn scroll_callback(window: &ScrollWindow, follows: &UseStateHandle<bool>) -> Callback<Event> {
    let (window, follows) = (window.clone(), follows.clone());
    Callback::from(move |_| {
        if window.handle_scroll() {
            follows.set(false);
        }
    })
}

fn render_toolbar(
    props: &DiagramProps,
    runs: &Runs,
    window: &ScrollWindow,
    follows: &UseStateHandle<bool>,
    cache: &SharedRowCache,
) -> Html {
    let on_scroll_to = {
        let (window, follows) = (window.clone(), follows.clone());
        Callback::from(move |row: u64| {
            follows.set(false);
            window.scroll_into_view(row, true);
        })
    };
    let on_follow = {
        let follows = follows.setter();
        Callback::from(move |follow| follows.set(follow))
    };
    let view = {
        let (window, len) = (window.clone(), runs.len());
        Callback::from(move |()| window.visible_rows(len))
    };
    let all =
        props.history.branches().into_iter().filter(|it| it.is_replayed()).cloned().map(DiagramRun);
    html! {
        <Toolbar runs={all.collect::<Vec<_>>()} current={runs.current.clone()} other={runs.other.clone()}
            difference={runs.difference} follows={**follows} position={props.position}
            can_swap={runs.can_swap} on_compare={runs.compare.clone()} {on_follow}
            on_swap={runs.swap.clone()} {on_scroll_to} cache={cache.clone()} {view}
            shown={runs.shown[0].clone()} />
    }
}

/// Renders the visible strips of each run.
fn render_strips(
    runs: &Runs,
    window: &ScrollWindow,
    focus: Option<u64>,
    geometry: Geometry,
    cache: &SharedRowCache,
) -> Html {
    let visible = window.strips.range(window.extent, runs.len());
    let strip = |nth: usize, run: &DiagramRun, index: u64| {
        let is_navigable = nth == 0;
        let focus_in_strip = focus.filter(|row| is_navigable && row / STRIP_ROWS == index);
        html! {
            <Strip key={format!("{nth}-{index}")} run={run.clone()} {index} {geometry}
                left={geometry.width * nth as f64} top={window.y(index * STRIP_ROWS)}
                focus={focus_in_strip} {is_navigable} cache={cache.clone()} />
        }
    };
    let strips_of_run = |(nth, run)| visible.clone().map(move |index| strip(nth, run, index));
    runs.shown.iter().enumerate().flat_map(strips_of_run).collect()
}

/// Renders the lines that mark the current position and the first difference between the runs.
fn marker_lines(shared: &Shared, runs: &Runs, window: &ScrollWindow, position: u64) -> Html {
    let line = |class: &'static str, row: u64, text: Key| {
        html! {
            <div {class} aria-hidden="true" style={format!("top: {:.0}px", window.y(row))}>
                <b>{ shared.text(text) }</b>
            </div>
        }
    };
    html! {
        <>
            if let (Some(Difference::At(row)), true) = (runs.difference, runs.len() > 0) {
                { line("diagram-difference", row, key!("diagram-first-difference")) }
            }
            if !runs.current.0.is_empty() {
                { line("diagram-now", position, key!("diagram-now")) }
            }
        </>
    }
}
