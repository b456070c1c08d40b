//! The blank boxes, circles and rows of cells on the printed role-play materials. Players fill them
//! in by hand.

use text::{Key, Texts, key};
use yew::prelude::*;

/// Renders a box with a label above it and `name` below it. `name` is the variable's name in Figure
/// 2 of the Raft paper.
pub(super) fn field(texts: &Texts, label: Key, name: &str) -> Html {
    html! {
        <div class="props-field">
            <span class="props-label">{ texts.get(label) }</span>
            <span class="props-box"></span>
            <code>{ name }</code>
        </div>
    }
}

/// Renders a blank in which the player writes a server's number. `name` is the field's name in
/// Figure 2, if the field appears there.
pub(super) fn server(texts: &Texts, label: Key, name: Option<&str>) -> Html {
    html! {
        <span class="props-server">
            <small>
                { texts.get(label) }
                if let Some(name) = name { <code>{ name }</code> }
            </small>
            <b class="props-ring">{ "S" }</b>
        </span>
    }
}

/// Renders a "yes" checkbox and a "no" checkbox.
pub(super) fn yes_no(texts: &Texts, label: Key, name: &str) -> Html {
    let checkbox = |key: Key| html! { <span class="props-tick"><i></i>{ texts.get(key) }</span> };
    html! {
        <div class="props-field props-yes-no">
            <span class="props-label">{ texts.get(label) }</span>
            <span class="props-ticks">{ checkbox(key!("props-note-yes")) }{ checkbox(key!("props-note-no")) }</span>
            <code>{ name }</code>
        </div>
    }
}

/// Renders a row of boxes.
pub(super) fn boxes(count: usize) -> Html {
    (0..count).map(|_| html! { <i class="props-box"></i> }).collect()
}
