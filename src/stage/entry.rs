//! Renders a log entry the same way in every view: as its value, with its term as a subscript.

pub use layout::short_value;
use raft::Term;
use yew::prelude::*;

use crate::ui::names::term_class;

/// Renders an entry. If its value is unknown, pass an empty `value` to show only the term.
pub fn entry(value: &str, term: Option<Term>, class: Classes) -> Html {
    let label = layout::cell_text(value);
    let term_text = term.map_or_else(|| "?".to_owned(), |term| term.to_string());
    let size = match label.chars().count() {
        0 => Some("bare"),
        1 => (term_text.len() > 1).then_some("long-term"),
        _ => Some("long"),
    };
    html! {
        <span class={classes!("entry", term_class(term.unwrap_or(0)), size, class)} aria-hidden="true">
            <b>{ label }</b><sub>{ term_text }</sub>
        </span>
    }
}
