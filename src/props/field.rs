//! The fields that are filled in by hand: boxes, rings, and a row of cells.

use text::{Key, Texts, key};
use yew::prelude::*;

/// A box with what belongs into it above, and what Figure 2 calls it below.
pub(super) fn field(texts: &Texts, label: Key, name: &str) -> Html {
    html! {
        <div class="props-field">
            <span class="props-label">{ texts.get(label) }</span>
            <span class="props-box"></span>
            <code>{ name }</code>
        </div>
    }
}

/// A server, to be filled in.
pub(super) fn server(texts: &Texts, label: Key) -> Html {
    html! {
        <span class="props-server">
            <small>{ texts.get(label) }</small>
            <b class="props-ring">{ "S" }</b>
        </span>
    }
}

/// Yes or no, to be ticked.
pub(super) fn yes_no(texts: &Texts, label: Key, name: &str) -> Html {
    let tick = |key: Key| html! { <span class="props-tick"><i></i>{ texts.get(key) }</span> };
    html! {
        <div class="props-field props-yes-no">
            <span class="props-label">{ texts.get(label) }</span>
            <span class="props-ticks">{ tick(key!("props-note-yes")) }{ tick(key!("props-note-no")) }</span>
            <code>{ name }</code>
        </div>
    }
}

/// This many boxes beside each other.
pub(super) fn boxes(count: usize) -> Html {
    (0..count).map(|_| html! { <i class="props-box"></i> }).collect()
}
