//! Renders a log entry the same way in every view: as its value, with its term as a subscript.

use raft::{Payload, Term};
use yew::prelude::*;

use crate::ui::names::term_class;

/// The number of characters of a value that fit into a cell.
const MAX_CHARS: usize = 3;

/// Renders an entry. If its value is unknown, pass an empty `value` to show only the term.
pub fn entry(value: &str, term: Option<Term>, class: Classes) -> Html {
    let length = value.chars().count();
    let label: String = match length {
        ..=MAX_CHARS => value.to_owned(),
        _ => value.chars().take(MAX_CHARS - 1).chain(['…']).collect(),
    };
    let term_text = term.map_or_else(|| "?".to_owned(), |term| term.to_string());
    let size = match length {
        0 => Some("bare"),
        1 => None,
        _ => Some("long"),
    };
    html! {
        <span class={classes!("entry", term_class(term.unwrap_or(0)), size, class)} aria-hidden="true">
            <b>{ label }</b><sub>{ term_text }</sub>
        </span>
    }
}

/// Returns the text for an entry's cell. A configuration entry appears as `C`, or as `C±` if it is
/// a joint configuration. A no-op appears as `∅`.
#[must_use]
pub fn short_value(payload: &Payload) -> String {
    match (payload.members(), payload.value()) {
        (Some(members), _) => if members.is_joint() { "C±" } else { "C" }.to_owned(),
        (None, Some(value)) => value.to_string(),
        (None, None) => "∅".to_owned(),
    }
}
