//! The log table's legend, which has a sample of each look that the table shows.

use layout::{CellStatus, Logs};
use raft::Index;
use text::{Key, Texts, key};
use yew::prelude::*;

/// Renders the legend of a table in which the indexes up to `committed` are marked. Only the
/// large table has room to explain both a conflict and the filled entries.
pub(super) fn legend(texts: &Texts, logs: &Logs, committed: Index, is_large: bool) -> Html {
    let (mut has_entry, mut has_filled_entry) = (false, false);
    for (_, status) in logs.rows.iter().flat_map(|row| &row.cells) {
        if let CellStatus::Entry(entry) = status {
            has_entry = true;
            has_filled_entry |= entry.is_committed;
        }
    }
    let has_band = committed >= logs.window.first;
    let has_conflict = logs.columns.iter().any(|column| column.conflict);
    // The shorter label refers to that of the band, so it must come right after it.
    let known =
        if has_band && !has_conflict { key!("logs-known") } else { key!("logs-known-committed") };
    let item = |class: &'static str, sample: Html, label: Key| {
        html! { <span><b {class}>{ sample }</b>{ texts.get(label) }</span> }
    };
    // A screen reader gets the state of each entry in words.
    html! {
        <small class="logs-legend" aria-hidden="true">
            if has_entry {
                { item("sample-stored", html! { <>{ "a" }<sub>{ texts.get(key!("card-term")) }</sub></> }, key!("logs-stored")) }
            }
            if has_band { { item("sample-committed", "✓".into(), key!("logs-committed")) } }
            if has_conflict { { item("sample-conflict", "≠".into(), key!("logs-terms-differ")) } }
            if has_filled_entry && (is_large || !has_conflict) { { item("sample-known", "a".into(), known) } }
        </small>
    }
}
