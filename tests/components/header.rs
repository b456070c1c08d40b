//! The header.

use raft_workshop::app::header::Header;
use yew::prelude::*;

use super::draw::{en, name, part};
use super::states::fresh;

#[test]
fn the_header_has_the_title_and_all_buttons() {
    let drawn = part(&fresh(3), html! { <Header /> });
    assert_eq!(drawn.plain_text("header h1"), en!("app-title"));
    let buttons: Vec<String> = drawn.all("button").into_iter().map(name).collect();
    let all = [
        en!("button-lessons"),
        en!("button-new"),
        en!("views-button"),
        en!("view-table"),
        en!("view-diagram"),
        en!("view-logs"),
        en!("button-room"),
        en!("button-share"),
        en!("button-menu"),
        en!("button-members"),
        en!("button-rules"),
        en!("button-settings"),
        en!("button-futures"),
        en!("props-button"),
        en!("button-keys"),
        en!("button-theme"),
    ];
    assert_eq!(buttons, all);
}
