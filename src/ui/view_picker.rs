//! The menu that selects the main view: the cluster, the space-time diagram or the logs. It also
//! turns the role diagram and the side column on and off.

use app_state::UiAction;
use share::{SceneView, View};
use text::{Key, key};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// Properties of [`Views`].
#[derive(Clone, PartialEq, Properties)]
pub struct ViewsProps {
    /// The current view.
    pub view: SceneView,
    /// Whether the page has a role diagram and a side column to turn on and off.
    #[prop_or_default]
    pub has_options: bool,
}

/// The element ID of the menu that lists the views.
const VIEWS: &str = "views";

/// Renders a menu with one button per view.
#[component]
pub fn Views(props: &ViewsProps) -> Html {
    let shared = use_shared();
    let button = |(view, key, key_name): (View, Key, Option<AttrValue>)| {
        let chosen = props.view.main == view;
        // `ToggleView` on the current view would switch back to the cluster view, so do nothing
        // instead.
        let onclick =
            if chosen { Callback::noop() } else { shared.callback(UiAction::ToggleView(view)) };
        let action = match view {
            View::Cluster => None,
            View::Diagram => Some("diagram"),
            View::Logs => Some("logs"),
        };
        html! { <Button name={shared.text(key)} {key_name} {action} pressed={chosen} popover={VIEWS} {onclick} /> }
    };
    let views = [
        (View::Cluster, key!("view-cluster"), None),
        (View::Diagram, key!("view-diagram"), Some("D".into())),
        (View::Logs, key!("view-logs"), Some("L".into())),
    ];
    html! {
        <div class="views">
            <Button name={shared.text(key!("views-button"))} icon={Icon::Down} popover={VIEWS}
                onclick={Callback::noop()} />
            <div id={VIEWS} class="menu" popover="auto" role="group" aria-label={shared.text(key!("views-label"))}>
                { for views.into_iter().map(button) }
                if props.has_options {
                    <Button class="switch" name={shared.text(key!("view-roles"))} pressed={props.view.shows_roles} popover={VIEWS}
                        onclick={shared.callback(UiAction::ToggleRoles)} />
                    <Button class="switch" name={shared.text(key!("view-side"))} pressed={!props.view.is_wide} popover={VIEWS}
                        onclick={shared.callback(UiAction::ToggleSideColumn)} />
                }
            </div>
        </div>
    }
}
