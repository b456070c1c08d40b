//! An on/off switch that also shows its state as a word.

use text::{Key, key};
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// Properties of [`Toggle`].
#[derive(Clone, PartialEq, Properties)]
pub struct ToggleProps {
    /// The label, which is also the accessible name.
    pub name: AttrValue,
    /// Whether the switch is on.
    pub on: bool,
    /// The click handler.
    pub onclick: Callback<MouseEvent>,
    /// The translation keys of the words for "on" and "off".
    #[prop_or((key!("switch-on"), key!("switch-off")))]
    pub labels: (Key, Key),
    /// The id of the element that describes the switch.
    pub described_by: AttrValue,
}

/// Renders a switch.
#[component]
pub fn Toggle(props: &ToggleProps) -> Html {
    let shared = use_shared();
    let (on, off) = props.labels;
    html! {
        <button type="button" role="switch" class="toggle" aria-checked={props.on.to_string()}
            aria-label={props.name.clone()} aria-describedby={props.described_by.clone()}
            onclick={props.onclick.clone()}>
            <span class="toggle-track" aria-hidden="true"><span></span></span>
            <b>{ &props.name }</b>
            <span class="toggle-word">{ shared.text(if props.on { on } else { off }) }</span>
        </button>
    }
}
