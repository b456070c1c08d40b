//! The controls that scroll the log table horizontally. In this module, the *window* is the range
//! of log indexes that are currently visible.

use std::rc::Rc;

use cluster::{Cluster, Node};
use layout::LogWindow;
use raft::{Index, Log};
use text::{Key, key};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::latest::use_latest;
use crate::ui::names::term_class;
use crate::ui::shared::{Shared, use_shared};

/// How far the user must drag or scroll to move the table by one column, in CSS pixels.
const PIXELS_PER_COLUMN: f64 = 40.0;

/// The maximum number of indexes that the overview samples from each log.
const OVERVIEW_SAMPLES: Index = 120;

/// A function from the first index of a page to that of the previous page, if there is one. Pages differ
/// in their number of columns.
type PageBefore = Callback<Index, Option<Index>>;

/// Returns the callbacks that scroll to the previous page and to the next one.
pub(super) fn paging(
    window: LogWindow,
    page_before: &PageBefore,
    scroll_to: &Callback<Option<Index>>,
) -> [Callback<MouseEvent>; 2] {
    let page_before = page_before.clone();
    [
        scroll_to.reform(move |_| page_before.emit(window.first)),
        scroll_to.reform(move |_| window.moved(window.page())),
    ]
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct BarProps {
    pub(super) window: LogWindow,
    pub(super) legend: Html,
    pub(super) cluster: Rc<Cluster>,
    pub(super) page_before: PageBefore,
    /// The function from an index to the start of the page that is centered on it.
    pub(super) page_around: Callback<Index, Option<Index>>,
    pub(super) scroll_to: Callback<Option<Index>>,
}

/// Renders the scroll position and the paging buttons, or the title if the logs are wholly visible.
#[component]
pub(super) fn Bar(props: &BarProps) -> Html {
    let shared = use_shared();
    let BarProps { window, legend, cluster, page_before, page_around, scroll_to } = props;
    let [to_earlier, to_later] = paging(*window, page_before, scroll_to);
    let conflicts = layout::Logs::conflicts(cluster);
    let page = |key: Key, count: Index, none_key: Key, onclick: Callback<MouseEvent>| {
        let reason = (count == 0).then(|| shared.text(none_key));
        html! {
            <Button name={shared.texts.with(key, &[("count", count.into())])} {reason} {onclick} />
        }
    };
    let conflict = conflicts.map(|(index, _)| {
        let page_around = page_around.clone();
        let name = shared.texts.with(key!("logs-to-conflict"), &[("index", index.into())]);
        let onclick = scroll_to.reform(move |_| page_around.emit(index));
        html! { <Button class="danger" {name} {onclick} /> }
    });
    html! {
        <div class="logs-bar">
            if window.earlier() + window.later() == 0 {
                <h2>{ shared.text(key!("logs-title")) }</h2>
                { legend.clone() }
            } else {
                { page(key!("logs-earlier"), window.earlier(), key!("logs-none-earlier"), to_earlier) }
                { overview(&shared, props, conflicts) }
                { page(key!("logs-later"), window.later(), key!("logs-none-later"), to_later) }
                <Button name={shared.text(key!("logs-latest"))} pressed={window.is_at_end()}
                    onclick={scroll_to.reform(|_| None)} />
            }
            { conflict }
        </div>
    }
}

/// Renders the first `length` indexes of a log as a thin strip in the colors of their terms.
fn miniature(log: &Log, length: Index) -> Html {
    let samples = length.min(OVERVIEW_SAMPLES);
    let term = |index| log.term_at(index).or((index < log.last_index()).then_some(0));
    let terms: Vec<_> = (0..samples).map(|nth| term(1 + nth * length / samples)).collect();
    let runs = terms.chunk_by(|a, b| a == b).map(|run| {
        html! { <i class={run[0].map(term_class)} style={format!("flex: {}", run.len())}></i> }
    });
    html! { <span class="logs-miniature">{ runs.collect::<Html>() }</span> }
}

/// Renders all logs in miniature, under a slider that frames their visible part.
fn overview(shared: &Shared, props: &BarProps, conflicts: Option<(Index, Index)>) -> Html {
    let BarProps { window, cluster, scroll_to, .. } = props;
    let window = *window;
    let oninput = scroll_to.reform(move |event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        let first = slider.value().parse().unwrap_or(window.first);
        window.moved(first as i64 - window.first as i64)
    });
    // Release the focus after a drag, so that the page's shortcuts keep working.
    let onpointerup = Callback::from(|event: PointerEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        // This fails only for an element that cannot be focused.
        let _ = slider.blur();
    });
    let total = window.end;
    let strip = |node: &Node| miniature(&node.persistent().log, total);
    let percent = |index: Index| 100.0 * index as f64 / total as f64;
    let part = conflicts.map(|(first, last)| {
        let style =
            format!("left: {:.2}%; width: {:.2}%", percent(first - 1), percent(last + 1 - first));
        html! { <span class="logs-conflicts" {style}></span> }
    });
    let last = window.longest.min(*window.indexes().end());
    let args = [
        ("first", window.first.min(last).into()),
        ("last", last.into()),
        ("count", window.longest.into()),
    ];
    html! {
        <span class="logs-overview"
            style={format!("--logs--part: {:.2}%", percent(window.columns))}>
            { cluster.nodes().iter().map(strip).collect::<Html>() }
            { part }
            <input type="range" min="1" max={window.latest.to_string()} {oninput} {onpointerup}
                value={window.first.to_string()}
                aria-label={shared.text(key!("logs-window"))}
                aria-valuetext={shared.texts.with(key!("logs-part"), &args)} />
        </span>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ScrollerProps {
    /// The entry that the Enter key selects.
    pub(super) next_entry: Option<raft::EntryId>,
    pub(super) window: LogWindow,
    pub(super) scroll_to: Callback<Option<Index>>,
    pub(super) page_before: PageBefore,
    pub(super) children: Html,
}

/// Lets the user scroll the table with the keyboard, with the mouse wheel or by dragging.
#[component]
pub(super) fn Scroller(props: &ScrollerProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    // Keep a mutable copy of the window, because several input events can arrive between renders.
    let window = use_latest(&props.window);
    let scroll_to = {
        let (window, scroll_to) = (window.clone(), props.scroll_to.clone());
        move |first: Option<Index>| {
            let latest = window.borrow().latest;
            window.borrow_mut().first = first.unwrap_or(latest);
            scroll_to.emit(first);
        }
    };
    // The distance that the user has scrolled but that does not yet add up to a whole column.
    let remainder = use_mut_ref(|| 0.0);
    // The pointer's last horizontal position during a drag.
    let last_x = use_mut_ref(|| None::<f64>);
    let scroll_by = {
        let (remainder, scroll_to, window) = (remainder.clone(), scroll_to.clone(), window.clone());
        move |pixels: f64| {
            let distance = *remainder.borrow() + pixels;
            let columns = (distance / PIXELS_PER_COLUMN).trunc();
            *remainder.borrow_mut() = distance - columns * PIXELS_PER_COLUMN;
            if columns != 0.0 {
                let first = window.borrow().moved(columns as i64);
                scroll_to(first);
            }
        }
    };
    let select_next = shared.callback(app_state::UiAction::SelectEntry(props.next_entry));
    let page_before = props.page_before.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            select_next.emit(());
        }
        let first = first_index_after_key(*window.borrow(), &page_before, &event.key());
        if let Some(first) = first {
            event.prevent_default();
            event.stop_propagation();
            scroll_to(first);
        }
    });
    let onwheel = {
        let (scroll_by, node) = (scroll_by.clone(), node.clone());
        Callback::from(move |event: WheelEvent| {
            let element = node.cast::<Element>();
            let is_tall = element.is_some_and(|it| it.scroll_height() > it.client_height());
            // If the table overflows vertically, leave vertical scrolling to the browser.
            let vertical = if is_tall { 0.0 } else { event.delta_y() };
            scroll_by(event.delta_x() + vertical);
        })
    };
    let onpointerdown = {
        let last_x = last_x.clone();
        Callback::from(move |event: PointerEvent| {
            *last_x.borrow_mut() = Some(f64::from(event.client_x()));
        })
    };
    let onpointermove = Callback::from(move |event: PointerEvent| {
        let at = f64::from(event.client_x());
        let before = last_x.borrow_mut().as_mut().map(|before| std::mem::replace(before, at));
        match before {
            Some(before) if event.buttons() != 0 => scroll_by(before - at),
            // The button was released outside the element.
            _ => *last_x.borrow_mut() = None,
        }
    });
    // A drag must not focus the table, or the arrow keys would stop stepping through the run.
    html! {
        <div class="logs-scroll" ref={node} role="region" tabindex="0" aria-label={shared.text(key!("logs-scroll"))}
            {onkeydown} {onwheel} {onpointerdown} {onpointermove}
            onmousedown={|event: MouseEvent| event.prevent_default()}>
            { props.children.clone() }
        </div>
    }
}

/// Returns the index at which the window should start after a key press. `Some(None)` means that
/// the window follows the end of the logs, and `None` means that the key does not scroll.
fn first_index_after_key(
    window: LogWindow,
    page_before: &PageBefore,
    key: &str,
) -> Option<Option<Index>> {
    match key {
        "ArrowLeft" => Some(window.moved(-1)),
        "ArrowRight" => Some(window.moved(1)),
        "PageUp" => Some(page_before.emit(window.first).or(window.moved(0))),
        "PageDown" => Some(window.moved(window.page())),
        "Home" => Some(window.moved(i64::MIN)),
        "End" => Some(None),
        _ => None,
    }
}
