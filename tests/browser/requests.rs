//! Tests submitting client requests from the page.

use crate::catalog::{pattern, t};
use crate::page::{PHONE, Page, State};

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
    assert!(field.has_focus(), "Enter keeps the focus");
    page.press(&["Escape"]);
    assert!(!field.has_focus(), "Escape leaves the field");
    let log = format!("x=1@{term} ж@{term}");
    page.wait_until("both are committed", |state| all_committed(state, &log));
    page.click("Client request");
    let log = format!("{log} a@{term}");
    page.wait_until("the default value is committed", |state| all_committed(state, &log));
}

/// Types values with Enter after each, all before the page can render, as on an overloaded machine.
/// Enter is held a little too long.
const TYPE_AT_ONCE: &str = "
    for (const value of arguments) {
        for (const letter of value) document.execCommand('insertText', false, letter);
        for (const repeat of [false, true]) {
            const press = new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, repeat });
            document.activeElement.dispatchEvent(press);
        }
    }";

#[test]
fn values_can_be_typed_in_a_row_and_the_clicker_still_works() {
    let page = Page::open("seed=42&speed=5");
    let leader = page.wait_for_leader();
    page.click("Pause");
    let log = || page.state().server(&leader.name).log.replace(&format!("@{}", leader.term), "");
    let field = page.find("textbox", t!("request-value"));
    field.click();
    page.press(&["x", "=", "1", "Enter", "ArrowUp", "c", "2", "ArrowLeft", "Space", "Enter"]);
    assert_eq!(log(), "x=1 c_2");
    page.press(&["#", "Enter", "ArrowRight", "Backspace"]);
    page.script::<()>(TYPE_AT_ONCE, &["pizza".into(), ".5".into()]);
    assert_eq!(log(), "x=1 c_2 pizza .5");
    page.press_chord(&["Control", "z"]);
    assert_eq!((log().as_str(), field.has_focus()), ("x=1 c_2 pizza", false));

    // Without a leader, the text stays in the field.
    page.click("Crash leader");
    for (key, has_text) in [("ArrowRight", true), ("PageDown", false), ("Space", true)] {
        field.clear();
        field.click();
        if has_text {
            page.press(&["y", "Enter"]);
        }
        let events = page.state().events;
        page.press(&[key]);
        page.wait_until(key, |state| state.events > events);
        assert!(!field.has_focus(), "{key} leaves the field");
    }
}

#[test]
fn sending_closes_the_keyboard_of_a_touch_screen() {
    let page = Page::open_on(PHONE, "seed=42&speed=5");
    page.wait_for_leader();
    page.show_all_controls();
    let field = page.find("textbox", t!("request-value"));
    field.type_text("x=1");
    page.press(&["Enter"]);
    assert!(field.property("value") == "" && !field.has_focus());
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
