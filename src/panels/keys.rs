//! The list of keyboard shortcuts.

use text::{Key, key};
use yew::prelude::*;

use super::setting::Setting;
use crate::ui::keyboard::{has_character_shortcuts, set_character_shortcuts};
use crate::ui::shared::use_shared;

/// The keyboard shortcuts, grouped under headings. Each holds the keys to press and its description.
pub const KEYS: [(Key, &[(&str, Key)]); 8] = [
    (
        key!("actions-clock"),
        &[
            ("Space", key!("keys-play")),
            ("→ .", key!("keys-step")),
            ("←", key!("keys-back")),
            ("H", key!("button-hold")),
            ("− +", key!("keys-speed")),
            ("0", key!("keys-auto")),
        ],
    ),
    (
        key!("actions-faults"),
        &[
            ("C", key!("button-crash-leader")),
            ("N", key!("button-split")),
            ("M", key!("button-heal")),
            ("V", key!("button-split-vote")),
            ("R", key!("button-request")),
            ("Q", key!("button-read")),
            ("K", key!("keys-heartbeat")),
        ],
    ),
    (
        key!("legend-messages"),
        &[
            ("↑ ↓", key!("keys-message")),
            ("Enter", key!("message-deliver")),
            ("Delete", key!("message-drop")),
            ("Z", key!("message-duplicate")),
        ],
    ),
    (
        key!("legend-servers"),
        &[
            ("1 … 9", key!("keys-server")),
            ("Enter", key!("keys-entry")),
            ("I", key!("keys-seat")),
            ("A", key!("keys-seat-answer")),
        ],
    ),
    (
        key!("menu-history"),
        &[
            (",", key!("keys-rewind")),
            ("[ ]", key!("keys-jump")),
            ("Ctrl+Z", key!("button-undo")),
            ("Ctrl+Shift+Z", key!("button-redo")),
            ("B", key!("keys-talk")),
            ("Home End", key!("keys-scene")),
            ("F", key!("button-branches")),
        ],
    ),
    (
        key!("menu-cluster"),
        &[
            ("W", key!("button-new")),
            ("G", key!("button-members")),
            ("S", key!("button-settings")),
            ("X", key!("button-rules")),
        ],
    ),
    (
        key!("menu-teaching"),
        &[
            ("PageDown PageUp", key!("keys-lesson")),
            ("B .", key!("keys-blank")),
            ("F5", key!("keys-full-screen")),
            ("E", key!("button-lessons")),
            ("O", key!("exam-button")),
            ("J", key!("button-room")),
            ("U", key!("button-share")),
            ("P", key!("props-button")),
        ],
    ),
    (
        key!("menu-page"),
        &[
            ("D", key!("keys-diagram")),
            ("L", key!("keys-logs")),
            ("T", key!("button-theme")),
            ("Y", key!("language-label")),
            ("?", key!("button-keys")),
            ("Tab", key!("keys-tab")),
            ("Esc", key!("keys-close")),
        ],
    ),
];

#[component]
pub(super) fn KeyList() -> Html {
    let shared = use_shared();
    // Tests render this component outside a browser, where the stored choice cannot be read.
    let is_on = use_state(|| !cfg!(target_arch = "wasm32") || has_character_shortcuts());
    let on = *is_on;
    let onclick = move |_| {
        set_character_shortcuts(!on);
        is_on.set(!on);
    };
    let row = |&(keys, text): &(&str, Key)| {
        html! {
            <tr>
                <th scope="row">{ for keys.split(' ').map(|key| html! { <><kbd>{ key }</kbd>{ " " }</> }) }</th>
                <td>{ shared.text(text) }</td>
            </tr>
        }
    };
    let group = |(title, keys): (Key, &[(&str, Key)])| {
        html! {
            <>
                <h3>{ shared.text(title) }</h3>
                <table class="key-list"><tbody>{ for keys.iter().map(row) }</tbody></table>
            </>
        }
    };
    html! {
        <section aria-label={shared.text(key!("keys-title"))}>
            <Setting name={key!("keys-switch")} description={key!("keys-switch-help")} id="keys-switch-help" {on} {onclick} />
            { for KEYS.map(group) }
        </section>
    }
}
