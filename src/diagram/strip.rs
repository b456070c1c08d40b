//! A strip is a group of consecutive rows of the space-time diagram that are rendered together.
//! Each strip consists of one SVG element and, for screen readers, one label per row.

use std::cell::RefCell;
use std::rc::Rc;

use layout::diagram::{Drawing, REACH, Row, strip};
use layout::diagram::{Geometry, RowCache};
use text::key;
use yew::prelude::*;

use super::run::DiagramRun;
use super::scroll::STRIP_ROWS;
use crate::ui::shared::{Shared, use_shared};

/// The cache of computed rows, shared by all strips.
#[derive(Clone, Debug)]
pub struct SharedRowCache(pub Rc<RefCell<RowCache>>);

impl PartialEq for SharedRowCache {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Properties of [`Strip`].
#[derive(Clone, Debug, Properties)]
pub struct StripProps {
    /// The run.
    pub run: DiagramRun,
    /// The index of the strip.
    pub index: u64,
    /// The layout.
    pub geometry: Geometry,
    /// The left edge, in pixels.
    pub left: f64,
    /// The top edge, in pixels.
    pub top: f64,
    /// The focused row, if it is in this strip.
    pub focus: Option<u64>,
    /// Whether the rows can be reached with the keyboard.
    pub is_navigable: bool,
    /// The row cache.
    pub cache: SharedRowCache,
}

impl StripProps {
    /// Returns the strip's range of rows, and the index just past the last row that affects how the
    /// strip is drawn. Rows below the strip matter because an arrow that starts in the strip can
    /// end up to [`REACH`] rows below it.
    fn range(&self) -> (std::ops::Range<u64>, u64) {
        let (first, len) = (self.index * STRIP_ROWS, self.run.0.len());
        let end = (first + STRIP_ROWS).min(len);
        (first.min(end)..end, (first + STRIP_ROWS + REACH).min(len))
    }
}

impl PartialEq for StripProps {
    fn eq(&self, other: &Self) -> bool {
        let placement =
            |props: &Self| (props.left, props.top, props.focus, props.is_navigable, props.index);
        self.run.key() == other.run.key()
            && self.range() == other.range()
            && self.geometry == other.geometry
            && placement(self) == placement(other)
            && self.cache == other.cache
    }
}

/// Returns the DOM id of a row.
pub fn row_id(position: u64) -> String {
    format!("moment-{position}")
}

/// Renders a strip of the diagram.
#[component]
pub fn Strip(props: &StripProps) -> Html {
    let shared = use_shared();
    let (range, prefix_len) = props.range();
    let texts = shared.texts.clone();
    let rendered = use_memo(
        (props.run.key(), range, prefix_len, props.geometry, props.is_navigable, texts),
        {
            let (shared, props) = (shared.clone(), props.clone());
            move |(_, range, _, geometry, is_navigable, texts)| {
                let context_rows = range.start.saturating_sub(REACH)..range.end + REACH;
                let rows = props.cache.0.borrow_mut().rows(&props.run.0, context_rows);
                let drawing = Drawing {
                    rows: &rows,
                    range: range.clone(),
                    len: props.run.0.len(),
                    geometry,
                    texts,
                };
                let labeled_rows =
                    rows.iter().filter(|row| *is_navigable && range.contains(&row.position()));
                let labels: Vec<(u64, AttrValue)> =
                    labeled_rows.map(|row| (row.position(), label(&shared, row).into())).collect();
                (AttrValue::from(strip(&drawing)), labels)
            }
        },
    );
    let (svg, labels) = &*rendered;
    let row = |(position, label): &(u64, AttrValue)| {
        let nth = (position - props.index * STRIP_ROWS) as f64;
        let height = props.geometry.row;
        let focused = props.focus == Some(*position);
        html! {
            <div key={*position} id={row_id(*position)} role="option" aria-label={label.clone()}
                aria-selected={focused.to_string()}
                class={classes!("diagram-row", focused.then_some("focused"))}
                style={format!("top: {:.0}px; height: {height:.0}px", nth * height)}></div>
        }
    };
    let style = format!(
        "left: {:.0}px; top: {:.0}px; width: {:.0}px",
        props.left, props.top, props.geometry.width
    );
    html! {
        <div class="diagram-strip" role="presentation" {style}>
            <div role="presentation">{ for labels.iter().map(row) }</div>
            { Html::from_html_unchecked(svg.clone()) }
        </div>
    }
}

/// Describes a row for screen readers.
fn label(shared: &Shared, row: &Row) -> String {
    let lines = explain::explain_step_with_state(&shared.texts, &row.step.before, &row.step.events);
    let sentences: Vec<String> = lines.into_iter().map(|line| line.text).collect();
    let args = [
        ("time", explain::time(&shared.texts, row.at()).into()),
        ("what", sentences.join(" ").into()),
    ];
    shared.texts.with(key!("diagram-row"), &args)
}
