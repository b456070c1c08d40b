//! Tests the page's header.

use raft_workshop::app::header::{Header, HeaderProps};
use raft_workshop::app::projector::ProjectorHeader;
use raft_workshop::status::safety::SafetyProps;
use yew::prelude::*;

use super::render::{en, fragment, name};
use super::states::fresh;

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
        en!("bookmarks-title"),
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
