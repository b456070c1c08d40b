//! The switch between the views in the middle of the page.

use app_state::UiAction;
use share::View;
use text::{Key, key};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// Properties of [`Views`]: the current view.
#[derive(Clone, PartialEq, Properties)]
pub struct ViewsProps {
    /// The view.
    pub view: View,
}

/// The id of the list of views.
const VIEWS: &str = "views";

/// A button that opens a button a view.
#[component]
pub fn Views(props: &ViewsProps) -> Html {
    let shared = use_shared();
    let button = |(view, key, key_name): (View, Key, Option<AttrValue>)| {
        let chosen = props.view == view;
        // Who chooses what is shown already goes on looking at it.
        let onclick = if chosen { Callback::noop() } else { shared.acting(UiAction::Look(view)) };
        html! { <Button name={shared.text(key)} {key_name} pressed={chosen} popover={VIEWS} {onclick} /> }
    };
    let views = [
        (View::Table, key!("view-table"), None),
        (View::Diagram, key!("view-diagram"), Some("D".into())),
        (View::Logs, key!("view-logs"), Some("L".into())),
    ];
    html! {
        <div class="views">
            <Button name={shared.text(key!("views-button"))} sign={Icon::Down} popover={VIEWS}
                onclick={Callback::noop()} />
            <div id={VIEWS} class="menu" popover="auto" role="group" aria-label={shared.text(key!("views-label"))}>
                { for views.into_iter().map(button) }
            </div>
        </div>
    }
}
