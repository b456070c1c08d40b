//! Tests the page's header.

use app_state::{RunAction, UiAction};
use cluster::{Command, Settings};
use raft_workshop::app::header::{Header, HeaderProps};
use raft_workshop::app::projector::ProjectorHeader;
use raft_workshop::status::safety::SafetyProps;
use test_support::s;
use yew::prelude::*;

use super::render::{en, fragment, name, page};
use super::states::{apply, fresh, held, settled};

#[test]
fn the_header_has_the_title_and_all_buttons() {
    let state = fresh(3);
    let rendered = fragment(&state, html! { <Header safety={SafetyProps::of(state.cluster())} /> });
    assert_eq!(rendered.plain_text("header h1"), en!("app-title"));
    let buttons: Vec<String> = rendered.all("button").into_iter().map(name).collect();
    let all = [
        en!("safety-holds"),
        en!("button-lessons"),
        en!("views-button"),
        en!("view-cluster"),
        en!("view-diagram"),
        en!("view-logs"),
        en!("view-roles"),
        en!("view-side"),
        en!("button-present"),
        en!("button-share"),
        en!("button-menu"),
        en!("button-new"),
        en!("button-members"),
        en!("button-settings"),
        en!("button-rules"),
        en!("button-undo"),
        en!("button-redo"),
        en!("menu-rewind"),
        en!("button-branches"),
        en!("talk-title"),
        en!("button-room"),
        en!("button-experiment"),
        en!("props-button"),
        en!("button-help"),
        en!("button-keys"),
        en!("button-theme"),
    ];
    assert_eq!(buttons, all);
}

#[test]
fn the_projector_view_has_every_button_of_the_header() {
    let state = fresh(3);
    let props = HeaderProps::of(&state, Callback::noop(), None);
    let projected = fragment(&state, html! { <ProjectorHeader ..props.clone() /> });
    for button in
        fragment(&state, html! { <Header ..props /> }).all("button:not([data-action=present])")
    {
        projected.button(&name(button));
    }
}

#[test]
fn the_role_diagram_follows_the_cluster_until_it_is_turned_off() {
    assert!(!page(&fresh(3)).has(".role-strip"));
    let state = apply(held(3, [Command::Timeout(s(2))]), [UiAction::ToggleRoles]);
    let rendered = page(&state);
    assert_eq!(rendered.button(en!("view-roles")).attr("aria-pressed"), Some("true"));
    assert_eq!(rendered.all_texts(".role-place:last-child i"), [""; 0]);
    assert_eq!(page(&settled(state.clone())).all_texts(".role-place:last-child i"), ["S2"]);
    let state = apply(state, [RunAction::NewCluster(Settings::default())]);
    assert!(page(&state).has(".role-strip"));
    assert!(!page(&apply(state, [UiAction::ToggleRoles])).has(".role-strip"));
}
