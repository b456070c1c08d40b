//! Tests the page's header.

use raft_workshop::app::header::Header;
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
        en!("button-present"),
        en!("button-share"),
        en!("button-menu"),
        en!("button-new"),
        en!("button-members"),
        en!("button-rules"),
        en!("button-settings"),
        en!("button-branches"),
        en!("button-experiment"),
        en!("button-room"),
        en!("props-button"),
        en!("button-keys"),
        en!("button-theme"),
    ];
    assert_eq!(buttons, all);
}
