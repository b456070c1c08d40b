//! Tests submitting client requests from the page.

use crate::catalog::{pattern, t};
use crate::page::{Page, State};

/// Returns whether every server has exactly this log and has committed all of it.
fn all_committed(state: &State, log: &str) -> bool {
    let entries = log.split_whitespace().count() as u64;
    state.servers.iter().all(|server| server.log == log && server.commit == entries)
}

#[test]
fn a_request_is_replicated_and_committed() {
    let page = Page::open("seed=42&speed=5");
    let term = page.wait_for_leader().term;
    page.click("Client request");
    page.wait_until("“a” is committed", |state| all_committed(state, &format!("a@{term}")));
    page.click("Client request");
    let both = format!("a@{term} b@{term}");
    page.wait_until("“b” is committed", |state| all_committed(state, &both));
    let reply = pattern!("event-answers", count = 1);
    assert!(reply.is_in(&page.narration()), "{}", page.narration());
}

#[test]
fn a_typed_value_is_sent() {
    let page = Page::open("seed=42&speed=5");
    let term = page.wait_for_leader().term;
    let field = page.find("textbox", t!("request-value"));
    field.type_text("x = 1");
    page.click("Pause");
    page.click("Play");
    assert_eq!(field.property("value"), "x = 1", "other actions keep the typed text");
    page.click("Client request");
    assert_eq!(field.property("value"), "", "the field is cleared");
    assert!(!field.has_focus(), "a click leaves the field");
    field.click();
    page.press(&["ж", "Enter"]);
    assert!(!field.has_focus(), "Enter leaves the field");
    field.click();
    page.press(&["Escape"]);
    assert!(!field.has_focus(), "Escape leaves the field");
    let log = format!("x=1@{term} ж@{term}");
    page.wait_until("both are committed", |state| all_committed(state, &log));
    page.click("Client request");
    let log = format!("{log} a@{term}");
    page.wait_until("the default value is committed", |state| all_committed(state, &log));
}

#[test]
fn an_invalid_value_is_rejected_with_a_message() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.click("Pause");
    let before = page.state();
    let forbidden = |character: &str| t!("value-forbidden", character = character);
    let long = |text: &str| t!("value-fits", limit = t!("value-too-long", most = 16), text = text);
    let forty = "abcdefghij".repeat(4);
    let wide = "日本".repeat(4);
    let cases: [(&str, &str); 7] = [
        ("a b\"#@", forbidden("\"")),
        ("#", forbidden("#")),
        ("x@1", forbidden("@")),
        ("\"", forbidden("\"")),
        (&forty, long("abcdefghijabcdef")),
        (&wide, long("日本日本日")),
        ("no-op", t!("value-reserved")),
    ];
    let field = page.find("textbox", t!("request-value"));
    for (value, sentence) in cases {
        field.clear();
        field.type_text(value);
        page.click("Client request");
        assert_eq!(page.status(), sentence, "for {value:?}");
        assert_eq!(field.property("value"), value, "the field keeps the invalid value");
        assert!(field.has_focus(), "the field keeps the focus");
        page.press(&["Enter"]);
        assert!(field.has_focus(), "the field keeps the focus after Enter");
    }
    assert_eq!(page.state(), before);
    field.type_text("s");
    assert_eq!(page.status(), "", "typing dismisses the notice");
    assert_eq!(field.property("value"), "no-ops");

    field.clear();
    page.click("Client request");
    assert_eq!(page.status(), "");
    assert_eq!(page.state().events, before.events + 1);
}
