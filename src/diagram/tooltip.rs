//! The space-time diagram's tooltip, which describes the row or message arrow under the pointer.

use explain::Explanation;
use layout::diagram::{Arrow, End, REACH, Row, arrows};
use text::key;
use yew::prelude::*;

use super::run::{DiagramRun, Target};
use super::strip::SharedRowCache;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Tooltip`].
#[derive(Clone, PartialEq, Debug, Properties)]
pub struct TooltipProps {
    /// The run.
    pub run: DiagramRun,
    /// The row or arrow to describe.
    pub target: Target,
    /// The top of the row, in pixels.
    pub top: f64,
    /// The row height.
    pub row: f64,
    /// The width of the area to the right of this run's diagram, in pixels. It is 0 unless a second
    /// run is drawn there.
    pub right: f64,
    /// Whether the tooltip is placed above the row.
    pub above: bool,
    /// The row cache.
    pub cache: SharedRowCache,
}

/// Renders a tooltip that explains a row's event or message.
#[component]
pub fn Tooltip(props: &TooltipProps) -> Html {
    let shared = use_shared();
    let position = props.target.row();
    let range = position.saturating_sub(REACH)..position + REACH + 1;
    let rows = props.cache.0.borrow_mut().rows(&props.run.0, range);
    let Some(row) = rows.iter().find(|row| row.position() == position) else {
        return html! {};
    };
    let arrow = match props.target {
        Target::Row(_) => None,
        Target::Arrow(_, envelope) => {
            let crossing = arrows(&rows, position..position + 1, props.run.0.len());
            crossing.into_iter().find(|arrow| arrow.envelope.id == envelope)
        }
    };
    let content = match &arrow {
        Some(arrow) => describe_message(&shared, arrow, &rows),
        None => describe_event(&shared, row),
    };
    let (top, shift) = match props.above {
        true => (props.top - props.row * 0.3, "-100%"),
        false => (props.top + props.row * 1.3, "0"),
    };
    let style = format!(
        "top: {top:.0}px; transform: translateY({shift}); --card--right: {:.0}px",
        props.right
    );
    html! { <div class="diagram-card" role="status" {style}>{ content }</div> }
}

fn describe_event(shared: &Shared, row: &Row) -> Html {
    let lines = explain::explain_step_with_state(&shared.texts, &row.step.before, &row.step.events);
    let line = |line: &Explanation| {
        html! {
            <p>
                <span>{ &line.text }</span>
                if !line.section.is_empty() { <small>{ " " }{ line.section }</small> }
            </p>
        }
    };
    html! { <><b>{ explain::time(&shared.texts, row.at()) }</b>{ for lines.iter().map(line) }</> }
}

fn describe_message(shared: &Shared, arrow: &Arrow, rows: &[Row]) -> Html {
    let text = explain::message_label(&shared.texts, &arrow.envelope);
    let at = |position: u64| rows.iter().find(|row| row.position() == position).map(Row::at);
    let (end, ended_at) = match arrow.end {
        End::Received(row) => ("received", at(row)),
        End::Lost(row, _) => ("lost", at(row)),
        End::InFlight => ("under-way", None),
        End::Far => ("far", None),
    };
    let args = [
        ("sent", explain::time(&shared.texts, arrow.envelope.sent_at).into()),
        ("end", end.into()),
        ("time", ended_at.map_or_default(|at| explain::time(&shared.texts, at)).into()),
    ];
    html! { <><b>{ shared.texts.with(key!("diagram-journey"), &args) }</b><p>{ text.label }</p></> }
}
