//! The Keys panel, which lists the keyboard shortcuts.

use text::{Key, key};
use yew::prelude::*;

use crate::ui::keyboard::{has_character_shortcuts, set_character_shortcuts};
use crate::ui::shared::use_shared;
use crate::ui::toggle::Toggle;

/// The keyboard shortcuts. Each entry holds the keys to press and the translation key for the
/// description.
pub const KEYS: [(&str, Key); 45] = [
    ("Space", key!("keys-play")),
    ("→ .", key!("keys-step")),
    ("←", key!("keys-back")),
    (",", key!("keys-rewind")),
    ("↑ ↓", key!("keys-message")),
    ("Enter", key!("message-deliver")),
    ("Delete", key!("message-drop")),
    ("Z", key!("message-duplicate")),
    ("PageDown PageUp", key!("keys-lesson")),
    ("B .", key!("keys-blank")),
    ("F5", key!("keys-full-screen")),
    ("E", key!("button-lessons")),
    ("O", key!("exam-button")),
    ("Ctrl+Z", key!("button-undo")),
    ("Ctrl+Shift+Z", key!("button-redo")),
    ("[ ]", key!("keys-jump")),
    ("B", key!("bookmark-button")),
    ("H", key!("button-hold")),
    ("− +", key!("keys-speed")),
    ("0", key!("keys-auto")),
    ("C", key!("button-crash-leader")),
    ("N", key!("button-split")),
    ("M", key!("button-heal")),
    ("V", key!("button-split-vote")),
    ("K", key!("keys-heartbeat")),
    ("R", key!("button-request")),
    ("Q", key!("button-read")),
    ("G", key!("button-members")),
    ("X", key!("button-rules")),
    ("S", key!("button-settings")),
    ("F", key!("button-branches")),
    ("J", key!("button-room")),
    ("U", key!("button-share")),
    ("W", key!("button-new")),
    ("D", key!("keys-diagram")),
    ("L", key!("keys-logs")),
    ("1 … 9", key!("keys-server")),
    ("I", key!("keys-seat")),
    ("A", key!("keys-seat-answer")),
    ("Tab", key!("keys-tab")),
    ("P", key!("props-button")),
    ("T", key!("button-theme")),
    ("Y", key!("language-label")),
    ("?", key!("button-keys")),
    ("Esc", key!("keys-close")),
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
    let row = |(keys, text): (&str, Key)| {
        html! {
            <tr>
                <th scope="row">{ for keys.split(' ').map(|key| html! { <><kbd>{ key }</kbd>{ " " }</> }) }</th>
                <td>{ shared.text(text) }</td>
            </tr>
        }
    };
    html! {
        <>
            <Toggle name={shared.text(key!("keys-switch"))} {on} {onclick} described_by="keys-switch-help" />
            <p id="keys-switch-help" class="key-help">{ shared.text(key!("keys-switch-help")) }</p>
            <table class="key-list"><tbody>{ for KEYS.into_iter().map(row) }</tbody></table>
        </>
    }
}
