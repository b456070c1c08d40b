//! Renders a log entry the same way in every view: as its value, with its term as a subscript.

use layout::{CellStatus, CellText, LogEntry, ServerView};
use raft::{Index, Payload, Term};
use yew::prelude::*;

use crate::ui::names::term_class;

/// Renders what a server stores at an index, and what it has just removed from there.
pub(crate) fn stored_entry(
    server: &ServerView,
    index: Index,
    status: CellStatus,
    max_length: usize,
    class: Option<&'static str>,
) -> Html {
    let removed = |(term, payload)| payload_entry(&payload, term, max_length, classes!("removed"));
    match status {
        CellStatus::Empty | CellStatus::Snapshot(_) => html! {},
        CellStatus::Truncated(term, payload) => removed((term, payload)),
        CellStatus::Entry(entry) => {
            let class = classes!(
                entry_state(server, index, &entry).split('-').collect::<Vec<_>>(),
                class,
                entry.is_new.then_some("new"),
                (server.violated.flatten() == Some(index)).then_some("violated")
            );
            html! {
                <>
                    { payload_entry(&entry.payload, entry.term, max_length, class) }
                    { entry.replaced.map(removed) }
                </>
            }
        }
    }
}

/// Returns the state of a stored entry, which selects its style and its description.
pub(crate) fn entry_state(server: &ServerView, index: Index, entry: &LogEntry) -> &'static str {
    let is_unwritten = server.unwritten.log_from.is_some_and(|first| index >= first);
    match () {
        () if entry.is_doomed => "doomed",
        () if entry.is_skipped => "skipped",
        () if entry.is_committed && is_unwritten => "committed-unwritten",
        () if entry.is_committed => "committed",
        () if is_unwritten => "unwritten",
        () => "uncommitted",
    }
}

/// Renders an entry whose payload is known, cut to `max_length` as by [`CellText::new`]. A
/// configuration looks different from any command.
pub(crate) fn payload_entry(
    payload: &Payload,
    term: Term,
    max_length: usize,
    mut class: Classes,
) -> Html {
    let cell = CellText::new(payload, max_length);
    class.push(payload.members().map(|_| "configuration"));
    class.push(cell.has_term_badge.then_some("term-badge"));
    entry(&cell.text, Some(term), class)
}

/// Renders an entry. If its value is unknown, pass an empty `value` to show only the term.
pub fn entry(value: &str, term: Option<Term>, class: Classes) -> Html {
    let term_text = term.map_or_else(|| "?".to_owned(), |term| term.to_string());
    let size = match value.chars().count() {
        0 => Some("bare"),
        1 => (term_text.len() > 1).then_some("long-term"),
        _ => Some("long"),
    };
    html! {
        <span class={classes!("entry", term_class(term.unwrap_or(0)), size, class)} aria-hidden="true">
            <b>{ value.to_owned() }</b><sub>{ term_text }</sub>
        </span>
    }
}
