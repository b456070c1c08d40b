//! The upper edge.

use raft_workshop::shell::header::Header;
use yew::prelude::*;

use super::draw::{name, part};
use super::sessions::fresh;

#[test]
fn it_names_the_page_and_has_its_buttons() {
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
