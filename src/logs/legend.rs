//! The log table's legend, which has a sample of each look that the table shows.

use layout::{CellStatus, Logs};
use raft::{Index, Payload};
use text::{Key, Texts, key};
use yew::prelude::*;

/// Renders the legend of a table in which the indexes up to `committed` are marked. Its first line
/// explains the entries, with the most important symbols first, and its second line what is committed.
pub(super) fn legend(texts: &Texts, logs: &Logs, committed: Index) -> Html {
    let (mut has_entry, mut has_filled_entry, mut has_doomed) = (false, false, false);
    let (mut has_configuration, mut has_joint, mut has_no_op) = (false, false, false);
    for (_, status) in logs.rows.iter().flat_map(|row| &row.cells) {
        if let CellStatus::Entry(entry) = status {
            has_entry = true;
            has_filled_entry |= entry.is_committed;
            has_doomed |= entry.is_doomed;
            match entry.payload {
                Payload::Members(members) if members.is_joint() => has_joint = true,
                Payload::Members(_) => has_configuration = true,
                other => has_no_op |= other.value().is_none(),
            }
        }
    }
    let has_unwritten = logs.rows.iter().any(|row| row.server.unwritten.log_from.is_some());
    let has_band = committed >= logs.window.first;
    // The line has room for only one of the two marks of a conflict.
    let has_conflict = !has_doomed && logs.columns.iter().any(|column| column.conflict);
    let item = |is_shown: bool, class: &'static str, sample: Html, label: Key| {
        html! { if is_shown { <span><b {class}>{ sample }</b>{ texts.get(label) }</span> } }
    };
    // A screen reader gets the state of each entry in words.
    html! {
        <>
            <small class="logs-legend of-entries" aria-hidden="true">
                { item(has_entry, "sample-stored", html! { <>{ "a" }<sub>{ "1" }</sub></> }, key!("logs-sample")) }
                { item(has_conflict, "sample-conflict", "≠".into(), key!("logs-terms-differ")) }
                { item(has_doomed, "sample-doomed", "!".into(), key!("logs-doomed")) }
                { item(has_unwritten, "sample-unwritten", "a".into(), key!("logs-unwritten")) }
                { item(has_joint, "sample-configuration", "C±".into(), key!("logs-joint")) }
                { item(has_configuration, "sample-configuration", "C".into(), key!("logs-configuration")) }
                { item(has_no_op, "sample-no-op", "∅".into(), key!("logs-no-op")) }
            </small>
            if has_band || has_filled_entry {
                <small class="logs-legend of-commits" aria-hidden="true">
                    { item(has_band, "sample-committed", "✓".into(), key!("logs-committed")) }
                    { item(has_filled_entry, "sample-known", "a".into(), key!("logs-known")) }
                </small>
            }
        </>
    }
}
