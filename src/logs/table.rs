//! The markup of a log table. Both the main page and the trace viewer use it.

use layout::Column;
use raft::Index;
use text::{Key, Texts, key};
use yew::prelude::*;

/// Renders a table with one column per log index, followed by one column for each title and width
/// (in rem) in `extra`. The columns up to the index `committed` are marked. `widths` has the widths
/// of the index columns in rem, and may be empty if they are equal.
pub fn table(
    texts: &Texts,
    columns: &[Column],
    widths: &[f64],
    committed: Index,
    extra: &[(Key, f64)],
    rows: Html,
) -> Html {
    // The narrowest columns share the remaining width, which absorbs any rounding.
    let narrowest = widths.iter().copied().fold(f64::INFINITY, f64::min);
    let column = |(nth, column): (usize, &Column)| {
        let width = widths.get(nth).filter(|width| **width > narrowest);
        let style = width.map(|width| format!("width: {width:.2}rem"));
        let is_committed = column.index <= committed;
        html! {
            <th key={column.index} scope="col" {style} class={classes!("log-index", column.conflict.then_some("conflict"), is_committed.then_some("cluster-committed"))}>
                { column.index }
                if column.conflict {
                    <span aria-hidden="true">{ "≠" }</span>
                    <span class="visually-hidden">{ " " }{ texts.get(key!("logs-conflict")) }</span>
                } else if column.index == committed {
                    <span aria-hidden="true">{ "✓" }</span>
                }
                if is_committed {
                    <span class="visually-hidden">{ " " }{ texts.get(key!("logs-committed")) }</span>
                }
            </th>
        }
    };
    let extra = extra
        .iter()
        .map(|(key, width)| html! { <th scope="col" class="log-extra" style={format!("width: {width}rem")}>{ texts.get(*key) }</th> });
    let marked = columns.iter().filter(|column| column.index <= committed).count();
    html! {
        <table class="log-table">
            <caption class="visually-hidden">{ texts.get(key!("logs-title")) }</caption>
            if marked > 0 {
                <colgroup><col />{ for (0..marked).map(|_| html! { <col class="cluster-committed" /> }) }</colgroup>
            }
            <thead>
                <tr>
                    <th scope="col" class="log-name">{ texts.get(key!("logs-index")) }</th>
                    { columns.iter().enumerate().map(column).collect::<Html>() }
                    { extra.collect::<Html>() }
                </tr>
            </thead>
            <tbody>{ rows }</tbody>
        </table>
    }
}

/// Renders the cell for one log index. The description serves as both the tooltip and the text for
/// screen readers.
pub fn cell(index: u64, description: Option<String>, content: Html) -> Html {
    clickable_cell(index, description, content, None)
}

/// Renders a [`cell`] that may answer a click.
pub(super) fn clickable_cell(
    index: u64,
    description: Option<String>,
    content: Html,
    onclick: Option<Callback<MouseEvent>>,
) -> Html {
    let class = onclick.is_some().then_some("askable");
    html! {
        <td key={index} data-index={index.to_string()} title={description.clone()} {class} {onclick}>
            { content }
            if let Some(description) = description { <span class="visually-hidden">{ description }</span> }
        </td>
    }
}

/// Renders the placeholder for an index at which a log has no entry.
pub fn gap() -> Html {
    html! { <span class="entry gap"></span> }
}
