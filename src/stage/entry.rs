//! Renders a log entry the same way in every view: as its value, with its term as a subscript.

pub use layout::short_value;
use raft::{Payload, Term};
use yew::prelude::*;

use crate::ui::names::term_class;

/// Renders an entry whose payload is known. A configuration looks different from any command.
pub fn payload_entry(payload: &Payload, term: Term, mut class: Classes) -> Html {
    class.push(payload.members().map(|_| "configuration"));
    entry(&short_value(payload), Some(term), class)
}

/// Returns whether the text of a cell ends in a digit, so that its term must be set apart.
pub(crate) fn ends_in_digit(label: &str) -> bool {
    label.as_bytes().last().is_some_and(u8::is_ascii_digit)
}

/// Renders an entry. If its value is unknown, pass an empty `value` to show only the term.
pub fn entry(value: &str, term: Option<Term>, class: Classes) -> Html {
    let label = layout::cell_text(value);
    let term_text = term.map_or_else(|| "?".to_owned(), |term| term.to_string());
    let size = match label.chars().count() {
        0 => Some("bare"),
        1 => (term_text.len() > 1).then_some("long-term"),
        _ => Some("long"),
    };
    let numeric = ends_in_digit(&label).then_some("numeric");
    html! {
        <span class={classes!("entry", term_class(term.unwrap_or(0)), size, numeric, class)} aria-hidden="true">
            <b>{ label }</b><sub>{ term_text }</sub>
        </span>
    }
}
