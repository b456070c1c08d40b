//! Renders a log entry the same way in every view: as its value, with its term as a subscript.

use layout::CellText;
pub use layout::short_value;
use raft::{Payload, Term};
use yew::prelude::*;

use crate::ui::names::term_class;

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
