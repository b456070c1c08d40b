//! A switch with a description that is shown on demand.

use text::{Key, key};
use yew::prelude::*;

use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;
use crate::ui::toggle::Toggle;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct SettingProps {
    pub(super) name: Key,
    pub(super) description: Key,
    /// The element id for the description.
    pub(super) id: AttrValue,
    /// The switch's `data-action`.
    #[prop_or_default]
    pub(super) action: Option<AttrValue>,
    pub(super) on: bool,
    pub(super) onclick: Callback<MouseEvent>,
    /// The fields that belong to the switch.
    #[prop_or_default]
    pub(super) children: Html,
}

/// Renders the switch. Using it also opens the description, which tells an audience what changed.
#[component]
pub(super) fn Setting(props: &SettingProps) -> Html {
    let shared = use_shared();
    let is_open = use_state_eq(|| false);
    let (was_open, opener) = (*is_open, is_open.setter());
    let onclick = props.onclick.reform(move |event| {
        opener.set(true);
        event
    });
    let about =
        shared.texts.with(key!("setting-about"), &[("name", shared.texts.get(props.name).into())]);
    html! {
        <div class="setting">
            <Toggle name={shared.text(props.name)} on={props.on} described_by={props.id.clone()}
                action={props.action.clone()} {onclick} />
            <button type="button" class="button icon-button" aria-label={about} aria-expanded={was_open.to_string()}
                title={shared.text(props.description)} onclick={move |_| is_open.set(!was_open)}>
                { Icon::Info.draw() }
            </button>
            <p id={props.id.clone()} class="panel-reason" hidden={!was_open}>{ shared.text(props.description) }</p>
            { props.children.clone() }
        </div>
    }
}
