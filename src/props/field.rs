//! The blank fields on the printed role-play materials, which players fill in by hand: boxes,
//! circles and rows of cells.

use text::{Key, Texts, key};
use yew::prelude::*;

/// Renders a box with its label above and its variable name from the paper's Figure 2 below.
pub(super) fn field(texts: &Texts, label: Key, name: &str) -> Html {
    html! {
        <div class="props-field">
            <span class="props-label">{ texts.get(label) }</span>
            <span class="props-box"></span>
            <code>{ name }</code>
        </div>
    }
}

/// Renders a blank for a server's number, with the field's name from Figure 2 if it has one.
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

/// Renders yes and no checkboxes.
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
