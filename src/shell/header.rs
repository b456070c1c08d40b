//! The upper edge: the name, the views, and what concerns the page as a whole.

use app_state::{Panel, UiAction};
use share::View;
use text::{Key, Language, key};
use yew::prelude::*;

use crate::shell::languages::Languages;
use crate::shell::views::Views;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    /// The panel that is open beside the table.
    #[prop_or_default]
    pub panel: Option<Panel>,
    /// The view in the middle of the page.
    #[prop_or_default]
    pub view: View,
    /// Takes a language that was chosen.
    #[prop_or_default]
    pub onlanguage: Callback<Language>,
}

/// The id of the menu.
const MENU: &str = "menu";

/// The upper edge of the page.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let shared = use_shared();
    html! {
        <header class="header">
            <h1>{ shared.text(key!("app-title")) }</h1>
            <div class="header-buttons">
                <Button name={shared.text(key!("button-lessons"))} key_name="E"
                    pressed={props.panel == Some(Panel::Lessons)}
                    onclick={shared.acting(UiAction::TogglePanel(Panel::Lessons))} />
                <Button name={shared.text(key!("button-new"))} key_name="W"
                    onclick={shared.acting(UiAction::TogglePanel(Panel::NewCluster))} />
                <Views view={props.view} />
                <Button name={shared.text(key!("button-room"))} key_name="J"
                    pressed={props.panel == Some(Panel::Room)}
                    onclick={shared.acting(UiAction::TogglePanel(Panel::Room))} />
                <Button name={shared.text(key!("button-share"))} key_name="U"
                    pressed={props.panel == Some(Panel::Share)}
                    onclick={shared.acting(UiAction::TogglePanel(Panel::Share))} />
                <Button name={shared.text(key!("button-menu"))} sign={Icon::More} compact=true popover={MENU}
                    onclick={Callback::noop()} />
            </div>
            { menu(&shared, props) }
        </header>
    }
}

/// The menu of less frequent controls: the cluster's settings and those of the page.
fn menu(shared: &Shared, props: &HeaderProps) -> Html {
    let panel = |panel: Panel, key: Key, key_name: &'static str| {
        html! {
            <Button name={shared.text(key)} {key_name} popover={MENU}
                pressed={props.panel == Some(panel)}
                onclick={shared.acting(UiAction::TogglePanel(panel))} />
        }
    };
    html! {
        <div id={MENU} class="menu" popover="auto">
            { panel(Panel::Members, key!("button-members"), "G") }
            { panel(Panel::Rules, key!("button-rules"), "X") }
            { panel(Panel::Settings, key!("button-settings"), "S") }
            { panel(Panel::Futures, key!("button-futures"), "F") }
            { panel(Panel::Props, key!("props-button"), "P") }
            { panel(Panel::Keys, key!("button-keys"), "?") }
            <Button name={shared.text(key!("button-theme"))} key_name="T" onclick={|_| browser::toggle_theme()} />
            <Languages onchoose={props.onlanguage.clone()} />
        </div>
    }
}
