//! The page header: the title, the safety indicator and the page-level buttons.

use app_state::{Panel, UiAction};
use share::View;
use text::{Key, Locale, key};
use yew::prelude::*;

use crate::status::safety::{Safety, SafetyProps};
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::language_picker::Languages;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::view_picker::Views;

/// Properties of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    /// The state of the safety properties.
    pub safety: SafetyProps,
    /// The open panel.
    #[prop_or_default]
    pub panel: Option<Panel>,
    /// The selected main view.
    #[prop_or_default]
    pub view: View,
    /// The callback that switches the language.
    #[prop_or_default]
    pub onlanguage: Callback<Locale>,
}

/// The id of the menu.
const MENU: &str = "menu";

/// Renders the header.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten().unwrap_or_default();
    html! {
        <header class="header">
            <h1>{ shared.text(key!("app-title")) }</h1>
            <Safety ..props.safety.clone() />
            <div class="header-buttons">
                <Button name={shared.text(key!("button-lessons"))} key_name="E" action="lessons"
                    pressed={props.panel == Some(Panel::Lessons)}
                    onclick={shared.callback(UiAction::TogglePanel(Panel::Lessons))} />
                <Views view={props.view} />
                <Button name={shared.text(key!("button-present"))} action="present" onclick={presenter.project} />
                <Button name={shared.text(key!("button-share"))} key_name="U" action="share"
                    pressed={props.panel == Some(Panel::Share)}
                    onclick={shared.callback(UiAction::TogglePanel(Panel::Share))} />
                <Button name={shared.text(key!("button-menu"))} icon={Icon::More} compact=true popover={MENU}
                    onclick={Callback::noop()} />
            </div>
            { menu(&shared, props) }
        </header>
    }
}

/// Renders the menu of less frequently used controls.
fn menu(shared: &Shared, props: &HeaderProps) -> Html {
    let panel = |panel: Panel, key: Key, key_name: &'static str, action: Option<&'static str>| {
        html! {
            <Button name={shared.text(key)} {key_name} {action} popover={MENU}
                pressed={props.panel == Some(panel)}
                onclick={shared.callback(UiAction::TogglePanel(panel))} />
        }
    };
    html! {
        <div id={MENU} class="menu" popover="auto">
            { panel(Panel::NewCluster, key!("button-new"), "W", Some("new")) }
            { panel(Panel::Members, key!("button-members"), "G", Some("members")) }
            { panel(Panel::Rules, key!("button-rules"), "X", Some("rules")) }
            { panel(Panel::Settings, key!("button-settings"), "S", Some("settings")) }
            { panel(Panel::Branches, key!("button-branches"), "F", Some("futures")) }
            <Button name={shared.text(key!("button-experiment"))} action="experiment" popover={MENU}
                pressed={props.panel == Some(Panel::Experiment)}
                onclick={shared.callback(UiAction::TogglePanel(Panel::Experiment))} />
            { panel(Panel::Room, key!("button-room"), "J", Some("room")) }
            { panel(Panel::Props, key!("props-button"), "P", None) }
            { panel(Panel::Keys, key!("button-keys"), "?", None) }
            <Button name={shared.text(key!("button-theme"))} key_name="T" onclick={|_| browser::toggle_theme()} />
            <Languages onchoose={props.onlanguage.clone()} />
        </div>
    }
}
