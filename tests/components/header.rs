//! The header.

use raft_workshop::app::header::Header;
use yew::prelude::*;

use super::draw::{name, part};
use super::states::fresh;

#[test]
fn the_header_has_the_title_and_all_buttons() {
    let drawn = part(&fresh(3), html! { <Header /> });
    assert_eq!(drawn.words("header h1"), "Raft Workshop");
    let buttons: Vec<String> = drawn.all("button").into_iter().map(name).collect();
    let all = [
        "Lessons",
        "New cluster",
        "View",
        "Table",
        "Diagram",
        "Logs",
        "Room",
        "Share",
        "Menu",
        "Members",
        "Rules",
        "Settings",
        "Futures",
        "Print props",
        "Keys",
        "Light or dark",
    ];
    assert_eq!(buttons, all);
}
