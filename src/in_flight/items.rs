//! Renders the rows of the message list, in the page and in the presenter's window.

use cluster::EnvelopeId;
use presenter_protocol::message::MessageRow;
use raft::Entry;
use text::{Texts, key};
use yew::prelude::*;

use super::pointing::reveal_row;
use crate::stage::entry::payload_entry;
use crate::stage::message::{card_content, outcome_class};

/// Renders a row. Its `entries`, if there are any, take the place of their description.
pub(crate) fn row_item(
    row: &MessageRow,
    entries: &[Entry],
    onselect: Callback<MouseEvent>,
    buttons: Html,
) -> Html {
    let ids: Vec<String> = row.ids.iter().map(u64::to_string).collect();
    let max_length = layout::card_cell_length(entries.len());
    let cell = |sent: &Entry| payload_entry(&sent.payload, sent.term, max_length, classes!());
    let class = classes!(
        row.is_next.then_some("next"),
        row.is_selected.then_some("chosen"),
        row.is_routine.then_some("routine")
    );
    html! {
        <li key={*row.ids.last().unwrap_or(&row.id)} {class} data-message-row={row.id.to_string()} data-message-ids={ids.join(" ")}>
            <button type="button" class="flight-select" title={row.label()}
                aria-pressed={row.is_selected.to_string()} onclick={onselect}>
                <b>{ &row.route }</b>
                <span class={classes!("flight-load", outcome_class(row.is_positive), row.tag.as_ref().map(|_| "tagged"))}>
                    { card_content(&row.title, &row.detail, entries.iter().map(cell)) }
                </span>
                if ids.len() > 1 { <b>{ format!("×{}", ids.len()) }</b> }
                if let Some(tag) = &row.tag { <em>{ tag }</em> }
            </button>
            { buttons }
        </li>
    }
}

/// Renders the number of messages that have no row, if there are any.
pub(crate) fn overflow_item(texts: &Texts, rows: &[MessageRow], message_count: usize) -> Html {
    let hidden = message_count.saturating_sub(rows.iter().map(|row| row.ids.len()).sum());
    html! {
        if hidden > 0 {
            <li>{ texts.with(key!("overflow-messages"), &[("count", hidden.into())]) }</li>
        }
    }
}

/// Scrolls to the selected row, or else to the next one, whenever that row or `layout` changes.
#[hook]
pub(crate) fn use_marked_row_in_view<T: PartialEq + 'static>(rows: &[MessageRow], layout: T) {
    let selected = rows.iter().position(|row| row.is_selected);
    let position = selected.or_else(|| rows.iter().position(|row| row.is_next));
    let marked = position.map(|nth| EnvelopeId(rows[nth].id));
    use_effect_with((marked, position, layout), |(marked, ..)| {
        marked.and_then(reveal_row);
    });
}
