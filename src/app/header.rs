//! The page header: the title, the safety indicator and the page-level buttons.

use std::rc::Rc;

use app_state::{AppState, Panel, TravelAction, UiAction};
use share::SceneView;
use text::{Key, Locale, key};
use yew::prelude::*;

use crate::status::safety::{RuleRenderer, Safety, SafetyProps};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::language_picker::Languages;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::view_picker::Views;
use crate::ui::{browser, focus};

/// Properties of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    /// The state of the safety properties.
    pub safety: SafetyProps,
    /// The open panel.
    #[prop_or_default]
    pub panel: Option<Panel>,
    /// The selected view.
    #[prop_or_default]
    pub view: SceneView,
    /// Two flags: whether there is a change to undo, and whether there is one to redo.
    #[prop_or_default]
    pub undo_redo: (bool, bool),
    /// Whether there is a command to rewind to.
    #[prop_or_default]
    pub can_rewind: bool,
    /// The name of the scene on the stage.
    #[prop_or_default]
    pub scene: Option<Rc<str>>,
    /// The callback that switches the language.
    #[prop_or_default]
    pub onlanguage: Callback<Locale>,
}

impl HeaderProps {
    /// Collects the properties from the app state.
    #[must_use]
    pub fn of(state: &AppState, onlanguage: Callback<Locale>, rules: Option<RuleRenderer>) -> Self {
        Self {
            safety: SafetyProps::of(state.cluster()).with_rules(rules),
            panel: state.ui().panel(),
            view: state.ui().scene_view(),
            undo_redo: state.can_undo_redo(),
            can_rewind: state.timeline().last_command().is_some(),
            scene: state.shown_scene().map(|scene| scene.name.clone()),
            onlanguage,
        }
    }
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
                <Views view={props.view} has_options=true />
                <Button name={shared.text(key!("button-present"))} action="present"
                    reason={presenter.project.is_none().then(|| shared.text(key!("deferred-needed")))}
                    onclick={presenter.project.clone().unwrap_or_default()} />
                <Button name={shared.text(key!("button-share"))} key_name="U" action="share"
                    pressed={props.panel == Some(Panel::Share)}
                    onclick={shared.callback(UiAction::TogglePanel(Panel::Share))} />
                { menu_button(&shared) }
            </div>
            { menu(&shared, props, false) }
        </header>
    }
}

/// Renders the button that opens the menu.
pub(super) fn menu_button(shared: &Shared) -> Html {
    html! {
        <Button name={shared.text(key!("button-menu"))} icon={Icon::More} compact=true popover={MENU}
            onclick={Callback::noop()} />
    }
}

/// Renders the menu of less frequently used controls. In the projector view, it also has the
/// buttons that the header there lacks.
pub(super) fn menu(shared: &Shared, props: &HeaderProps, is_projected: bool) -> Html {
    let panel =
        |panel: Panel, key: Key, key_name: Option<&'static str>, action: Option<&'static str>| {
            html! {
                <Button name={shared.text(key)} {key_name} {action} popover={MENU}
                    pressed={props.panel == Some(panel)}
                    onclick={shared.callback(UiAction::TogglePanel(panel))} />
            }
        };
    let travel = |action: TravelAction, key: Key, key_name: &'static str, reason: Option<Key>| {
        let target = (action == TravelAction::Rewind).then_some("rewind");
        html! {
            <Button name={shared.text(key)} {key_name} action={target} popover={MENU} reason={reason.map(|it| shared.text(it))}
                onclick={shared.callback(action)} />
        }
    };
    let group = |title: Key, items: Html| {
        html! { <div role="group" aria-label={shared.text(title)}><h2>{ shared.text(title) }</h2>{ items }</div> }
    };
    let (can_undo, can_redo) = props.undo_redo;
    let onchoose = props.onlanguage.reform(move |language| {
        // Otherwise the clicker's keys would go on choosing languages.
        if is_projected {
            focus::close_popover();
        }
        language
    });
    html! {
        <div id={MENU} class="menu main-menu" popover="auto">
            { group(key!("menu-cluster"), html! { <>
                { panel(Panel::NewCluster, key!("button-new"), Some("W"), Some("new")) }
                { panel(Panel::Members, key!("button-members"), Some("G"), Some("members")) }
                { panel(Panel::Settings, key!("button-settings"), Some("S"), Some("settings")) }
                { panel(Panel::Rules, key!("button-rules"), Some("X"), Some("rules")) }
            </> }) }
            { group(key!("menu-history"), html! { <>
                { travel(TravelAction::Undo, key!("button-undo"), "Ctrl+Z", (!can_undo).then_some(key!("notice-nothing-to-undo"))) }
                { travel(TravelAction::Redo, key!("button-redo"), "Ctrl+Shift+Z", (!can_redo).then_some(key!("notice-nothing-to-redo"))) }
                { travel(TravelAction::Rewind, key!("menu-rewind"), ",", (!props.can_rewind).then_some(key!("notice-no-earlier-command"))) }
                { panel(Panel::Branches, key!("button-branches"), Some("F"), Some("branches")) }
            </> }) }
            { group(key!("menu-teaching"), html! { <>
                if is_projected {
                    { panel(Panel::Lessons, key!("button-lessons"), Some("E"), Some("lessons")) }
                    { panel(Panel::Share, key!("button-share"), Some("U"), Some("share")) }
                }
                // In the projector view, B blanks the screen.
                { panel(Panel::Talk, key!("talk-title"), (!is_projected).then_some("B"), None) }
                { panel(Panel::Room, key!("button-room"), Some("J"), Some("room")) }
                { panel(Panel::Experiment, key!("button-experiment"), None, Some("experiment")) }
                { panel(Panel::Props, key!("props-button"), Some("P"), None) }
            </> }) }
            { group(key!("menu-page"), html! { <>
                { panel(Panel::Legend, key!("button-help"), None, Some("help")) }
                { panel(Panel::Keys, key!("button-keys"), Some("?"), None) }
                <Button name={shared.text(key!("button-theme"))} key_name="T" onclick={|_| browser::toggle_theme()} />
                <Languages {onchoose} />
            </> }) }
        </div>
    }
}
