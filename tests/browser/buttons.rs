//! Tests that a button that would have no effect is disabled and explains why.

use serde::Deserialize;

use crate::catalog::t;
use crate::page::Page;

#[derive(Debug, Deserialize)]
struct Disabled {
    name: String,
    description: String,
}

fn disabled(page: &Page) -> Vec<Disabled> {
    page.script(
        "return [...document.querySelectorAll('button:disabled')].map((button) => ({
           name: button.ariaLabel ?? button.innerText,
           description: button.ariaDescription ?? button.title,
         }));",
        &[],
    )
}

/// Checks that every disabled button has a full sentence as its description.
fn check_reasons(page: &Page, when: &str) {
    page.state();
    let buttons = disabled(page);
    assert!(!buttons.is_empty(), "{when} no button is disabled");
    for Disabled { name, description } in buttons {
        assert!(description.ends_with('.'), "{when} {name} is disabled: {description:?}");
    }
}

#[test]
fn every_disabled_button_gives_a_reason() {
    let page = Page::open("seed=42&speed=1000");
    check_reasons(&page, "before the first event");
    page.click("Force split vote");
    check_reasons(&page, "while the vote is split");
    check(&page, None, "Force split vote", t!("rejection-split-vote-in-progress"));
}

/// Asserts that a button is disabled for this reason. With `server`, looks in that server's menu.
fn check(page: &Page, server: Option<&str>, button: &str, reason: &str) {
    let part = server.map_or_else(|| page.whole(), |server| page.server_menu(server));
    let button = part.button(button);
    assert!(!button.is_enabled(), "{button} is enabled");
    assert_eq!(button.description(), reason, "{button}");
}

#[test]
fn disabled_buttons_give_the_right_reasons() {
    let page = Page::open("seed=42&speed=5");
    let leader = page.wait_for_leader().name;
    let has_action = |server: &str, action: &str| {
        !page.server_menu(server).find_all("button", action).is_empty()
    };
    assert!(!has_action(&leader, t!("server-timeout")), "a leader has no election timer");
    check_reasons(&page, "with a leader");
    page.click("Pause");
    page.click("Crash leader");
    let is_crashed = t!("rejection-is-crashed", server = leader);
    check(&page, Some(&leader), t!("server-request"), is_crashed);
    assert!(!has_action(&leader, t!("server-pause")) && !has_action(&leader, t!("server-timeout")));
    check_reasons(&page, "after a crash");
    let paused = if leader == "S1" { "S2" } else { "S1" };
    page.server_action(paused, t!("server-pause")).click();
    check(&page, Some(paused), t!("server-request"), t!("rejection-is-paused", server = paused));
    assert!(!has_action(paused, t!("server-timeout")));
    check_reasons(&page, "with one server crashed and one paused");
}
