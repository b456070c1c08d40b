//! Tests submitting client requests from the page.

use test_support::cases::seeds;

use crate::catalog::t;
use crate::page::{LAPTOP, PHONE, Page, REDUCED_MOTION, State, TABLET};

/// Returns whether every server has exactly this log and has committed all of it.
fn all_committed(state: &State, log: &str) -> bool {
    let entries = log.split_whitespace().count() as u64;
    state.servers.iter().all(|server| server.log == log && server.commit == entries)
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
    assert_eq!(log(), "x=1 c_2 pizza");
    page.press(&["Backspace", "1", "Enter"]);
    assert_eq!(log(), "x=1 c_2 pizza .1", "the restored text can be corrected");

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
        assert_eq!(field.has_focus(), key != "PageDown", "after {key}");
    }
}

/// Presses a key, or a chord such as `Control+z`.
fn press(page: &Page, keys: &str) {
    page.press_chord(&keys.split('+').collect::<Vec<_>>());
}

#[test]
fn no_value_runs_as_shortcuts_after_any_steps_by_keyboard() {
    const KEYS: [&str; 8] = [
        "ArrowRight",
        "ArrowRight",
        "ArrowRight",
        "ArrowLeft",
        "Space",
        "Control+z",
        "Control+y",
        "Enter",
    ];
    for (seed, is_presented) in seeds(0..2_u64).zip([false, true]) {
        let page = Page::open_with(LAPTOP, REDUCED_MOTION, &format!("seed={seed}&speed=20"));
        page.wait_for_leader();
        page.click("Pause");
        if is_presented {
            page.click(t!("button-present"));
        }
        let field = page.find("textbox", t!("request-value"));
        field.click();
        let text = || field.property("value").as_str().unwrap_or_default().to_owned();
        let (mut random, mut pressed) = (seed, Vec::new());
        for _ in 0..3 {
            let typed = text() + "c2";
            page.press(&["c", "2"]);
            assert_eq!(text(), typed, "seed {seed} after {pressed:?}");
            page.press(&["Enter"]);
            for _ in 0..4 {
                // Knuth's linear congruential generator.
                random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
                let key = KEYS[(random >> 33) as usize % KEYS.len()];
                press(&page, key);
                pressed.push(key);
                assert!(field.has_focus(), "seed {seed} after {pressed:?}");
            }
        }
        assert!(page.state().servers.iter().all(|server| server.alive == "up"));
    }
}

#[test]
fn a_field_stays_idle_while_another_window_has_the_focus() {
    let page = Page::open("seed=42&speed=20");
    page.wait_for_leader();
    page.click("Pause");
    let before = page.state().servers;
    let field = page.find("textbox", t!("request-value"));
    field.click();
    page.press(&["x", "Enter"]);
    // A browser sends these events on a switch, and leaves the field as the document's active element.
    let switch = "for (const name of ['focusout', 'focusin'])
        document.activeElement.dispatchEvent(new FocusEvent(name, { bubbles: true }));";
    page.script::<()>(switch, &[]);
    press(&page, "Control+z");
    assert_eq!((page.state().servers, field.property("value")), (before, "x".into()));

    page.press(&["Tab"]);
    press(&page, "Shift+Tab");
    page.press(&["End", "ArrowLeft", "y"]);
    assert_eq!(field.property("value"), "yx", "a field that was left is entered for editing");
}

#[test]
fn a_new_lesson_page_takes_the_focus_out_of_the_field() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "lesson=uses");
    let field = page.find("textbox", t!("request-value"));
    field.click();
    page.press(&["Enter"]);
    assert!(field.has_focus());
    for number in [2, 3] {
        page.press_until("ArrowRight", "the arrow turns the page", |page| {
            page.lesson_position() == Some(("uses".to_owned(), number))
        });
        assert_eq!(page.count(".request-value:focus"), 0);
    }
}

#[test]
fn a_blank_screen_takes_the_focus_out_of_the_field() {
    let page = Page::open("seed=42&speed=1000");
    page.click(t!("button-present"));
    let field = page.find("textbox", t!("request-value"));
    field.type_text("x");
    // Like a key in the presenter window, this one does not pass through the field.
    let blank =
        "document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'b', bubbles: true }));";
    page.script::<()>(blank, &[]);
    page.until("the screen is blank", |page| page.count(".room-blank") == 1 && !field.has_focus());
    page.press(&["b"]);
    assert_eq!((page.count(".room-blank"), field.property("value")), (0, "x".into()));
}

#[test]
fn a_seats_prompt_takes_the_focus_out_of_the_field() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42&speed=20");
    let leader = page.wait_for_leader();
    page.click("Pause");
    let seat = if leader.name == "S3" { "S4" } else { "S3" };
    page.server_action(seat, t!("seat-take", server = seat)).click();
    let field = page.find("textbox", t!("request-value"));
    field.click();
    page.press(&["x", "Enter"]);
    let step = || {
        assert!(field.has_focus());
        page.press(&["ArrowRight"]);
    };
    page.repeat_until(step, "the seat is asked", |page| page.count(".seat-question") > 0);
    assert!(!field.has_focus());
}

#[test]
fn sending_closes_the_keyboard_of_a_touch_screen_unless_a_mouse_is_in_use() {
    for screen in [PHONE, TABLET] {
        let page = Page::open_on(screen, "seed=42&speed=5");
        page.wait_for_leader();
        if screen == PHONE {
            page.show_all_controls();
        }
        let field = page.find("textbox", t!("request-value"));
        for is_mouse in [false, true, false] {
            if is_mouse {
                field.click()
            } else {
                field.tap()
            }
            page.press(&["x", "=", "1", "Enter"]);
            assert_eq!((field.property("value"), field.has_focus()), ("".into(), is_mouse));
        }
    }
}

#[test]
fn an_invalid_value_is_rejected_with_a_message() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.click("Pause");
    let before = page.state();
    let cases: [(&str, &str); 2] =
        [("x@1", t!("value-forbidden", character = "@")), ("no-op", t!("value-reserved"))];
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
