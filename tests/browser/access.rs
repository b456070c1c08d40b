//! What axe-core finds, in both themes and on every screen.

use std::{fs, slice};

use serde::Deserialize;
use serde_json::{Value, json};

use crate::driver::setting;
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, Screen};

#[derive(Debug, Deserialize)]
#[expect(dead_code, reason = "they are printed")]
struct Violation {
    id: String,
    help: String,
    nodes: Vec<String>,
}

/// Of all that axe-core looks for, a theme changes this only.
const CONTRAST: &str = "color-contrast";

/// The table of the dark theme.
const DARK: &str = "rgb(27, 26, 24)";

/// Lets axe-core look at the page as it is, once it is drawn, in both themes.
fn check(page: &Page, when: &str) {
    page.state();
    check_now(page, when);
    page.wish(&[("prefers-color-scheme", "dark")]);
    page.state();
    let table: String = page.script("return getComputedStyle(document.body).backgroundColor;", &[]);
    assert_eq!(table, DARK, "{when}");
    look_for(page, &json!([CONTRAST]), &format!("{when}, in the dark"));
    page.wish(&[("prefers-color-scheme", "light")]);
}

/// Whether each role and name that `plain.js` takes from the markup is told to a screen reader, and as often.
fn has_plain_names(page: &Page) -> bool {
    let script = concat!(
        include_str!("scripts/plain.js"),
        "return [...document.querySelectorAll('button, input, [role]')]
             .filter((it) => it.checkVisibility({ visibilityProperty: true }))
             .map((it) => [plainRole(it), plainName(it)])
             .filter(([role, name]) => role && name);"
    );
    let mut plain: Vec<(String, String)> = page.script(script, &[]);
    assert!(!plain.is_empty(), "there are buttons");
    for known in page.roles_and_names() {
        if let Some(nth) = plain.iter().position(|it| *it == known) {
            plain.swap_remove(nth);
        }
    }
    plain.iter().for_each(|(role, name)| eprintln!("the browser knows no {role} “{name}”"));
    plain.is_empty()
}

/// Lets axe-core look at whatever is shown, and holds its names against those that tests go by.
pub(crate) fn check_now(page: &Page, when: &str) {
    look_for(page, &json!(null), when);
    // Both are read while the clock may run.
    page.until(&format!("{when}: the markup's names are the browser's"), has_plain_names);
}

/// Lets axe-core look for these of its rules, or for all.
fn look_for(page: &Page, rules: &Value, when: &str) {
    if !page.script::<bool>("return !!window.axe;", &[]) {
        let axe = fs::read_to_string(setting("RAFT_WORKSHOP_AXE")).expect("axe-core can be read");
        page.script::<()>(&axe, &[]);
    }
    let violations: Vec<Violation> =
        page.script(include_str!("scripts/violations.js"), slice::from_ref(rules));
    assert!(violations.is_empty(), "{when}: {violations:#?}");
}

/// The page in all its states.
fn look_round(screen: Screen) {
    let page = Page::open_on(screen, "seed=42&speed=1000");
    check(&page, "at the beginning");
    page.click("Force split vote");
    check(&page, "with notes under way");
    page.click("Hold notes");
    check(&page, "in hold");
    for (key, panel) in [("n", "split"), ("w", "new cluster"), ("?", "keys")] {
        page.press(&[key]);
        check(&page, &format!("with the panel {panel}"));
        page.press(&["Escape"]);
    }
    page.choose(page.state().notes[0].id);
    check(&page, "with a note chosen");
    page.press(&["c"]);
    check(&page, "with something refused");

    page.click("Hold notes");
    (0..8).for_each(|_| page.click("Faster"));
    page.wait_for_leader();
    page.click("Client request");
    page.click("Crash leader");
    page.click("Split network");
    page.click("Halves");
    page.click("Pause");
    check(&page, "after a crash and a split");
    page.click("New cluster");
    page.find("spinbutton", "Loss, %").clear();
    page.click("Start");
    check(&page, "with a mistake in the form");
}

#[test]
fn on_a_projector() {
    look_round(PROJECTOR);
}

#[test]
fn on_a_laptop() {
    look_round(LAPTOP);
}

#[test]
fn on_a_phone() {
    look_round(PHONE);
}

#[test]
fn terms_in_every_color() {
    let page = Page::open("seed=42&speed=1000");
    page.state();
    page.press(&["h"]);
    for server in 1..=5 {
        let time_out = page.server(&format!("S{server}")).button("Time out");
        (0..server).for_each(|_| time_out.click());
    }
    check(&page, "in five terms");
    page.server("S5").button("Time out").click();
    check(&page, "in the sixth term");
}
