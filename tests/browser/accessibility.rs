//! Accessibility checks with axe-core, in both themes and in the wide and stacked layouts.

use std::{fs, slice};

use serde_json::{Value, json};

use crate::catalog::t;
use crate::driver::required_env;
use crate::page::{LAPTOP, PHONE, Page, Screen};
use crate::share::drop_file;

/// The only axe-core rule whose result depends on the theme.
const CONTRAST: &str = "color-contrast";

/// The background color of the dark theme.
const DARK: &str = "rgb(27, 26, 24)";

/// Waits for rendering and runs axe-core in both themes.
fn check(page: &Page, when: &str) {
    page.state();
    check_now(page, when);
    page.emulate_media(&[("prefers-color-scheme", "dark")]);
    page.state();
    let background: String =
        page.script("return getComputedStyle(document.body).backgroundColor;", &[]);
    assert_eq!(background, DARK, "{when}");
    run_axe(page, &json!([CONTRAST]), &format!("{when}, in the dark theme"));
    page.emulate_media(&[("prefers-color-scheme", "light")]);
}

/// For speed, the tests derive each element's role and name from the markup, with `plain.js`.
/// Returns whether the browser's accessibility tree has a matching node for each such element.
fn markup_names_match(page: &Page) -> bool {
    let script = concat!(
        include_str!("scripts/plain.js"),
        "return [...document.querySelectorAll('button, input, [role]')]
             .filter((it) => it.checkVisibility({ visibilityProperty: true }))
             .map((it) => [plainRole(it), plainName(it)])
             .filter(([role, name]) => role && name);"
    );
    let mut from_markup: Vec<(String, String)> = page.script(script, &[]);
    assert!(!from_markup.is_empty(), "found no buttons");
    for node in page.roles_and_names() {
        if let Some(nth) = from_markup.iter().position(|it| *it == node) {
            from_markup.swap_remove(nth);
        }
    }
    from_markup
        .iter()
        .for_each(|(role, name)| eprintln!("the accessibility tree has no {role} “{name}”"));
    from_markup.is_empty()
}

/// Runs axe-core on the current page, and checks that the tests see the same element names as a
/// screen reader does.
pub(crate) fn check_now(page: &Page, when: &str) {
    run_axe(page, &json!(null), when);
    // Retry, because the simulation may advance between the two reads.
    page.until(
        &format!("{when}: the markup's names match the accessibility tree"),
        markup_names_match,
    );
}

/// Fails on a violation of the given axe-core rules, or of any rule if `rules` is null.
fn run_axe(page: &Page, rules: &Value, when: &str) {
    let violations = violations(page, rules);
    assert!(violations.is_empty(), "{when}: {violations:#?}");
}

/// Returns the violations of the given axe-core rules, or of all rules if `rules` is null.
pub(crate) fn violations(page: &Page, rules: &Value) -> Vec<String> {
    if !page.script::<bool>("return !!window.axe;", &[]) {
        let axe =
            fs::read_to_string(required_env("RAFT_WORKSHOP_AXE")).expect("axe-core is readable");
        page.script::<()>(&axe, &[]);
    }
    page.script(include_str!("scripts/violations.js"), slice::from_ref(rules))
}

/// Checks the page in each of its main states.
fn check_all_states(screen: Screen) {
    let page = Page::open_on(screen, "seed=42&speed=1000");
    check(&page, "at the beginning");
    if screen == PHONE {
        page.show_all_controls();
    }
    page.click("Force split vote");
    check(&page, "with messages in flight");
    page.click(t!("button-hold"));
    check(&page, "in hold mode");
    for (key, panel) in [("n", "split"), ("w", "new cluster"), ("?", "keys")] {
        page.press(&[key]);
        check(&page, &format!("with the {panel} panel open"));
        page.press(&["Escape"]);
    }
    page.select_message(page.state().messages[0].id);
    check(&page, "with a message selected");
    page.server_menu("S1");
    check(&page, "with a server's menu");
    page.press(&["Escape", "c"]);
    check(&page, "with a rejected command");

    page.click(t!("button-hold"));
    (0..8).for_each(|_| page.click(t!("button-faster")));
    page.wait_for_leader();
    page.click("Client request");
    page.click("Crash leader");
    page.click("Split network");
    page.click(t!("split-halves"));
    page.click("Pause");
    check(&page, "after a crash and a partition");
    page.click_in_menu(t!("button-new"));
    page.find("textbox", t!("new-loss")).clear();
    page.click(t!("new-start"));
    check(&page, "with an error in the form");
}

#[test]
fn on_a_laptop() {
    check_all_states(LAPTOP);
}

#[test]
fn on_a_phone() {
    check_all_states(PHONE);
}

#[test]
fn every_term_color_has_enough_contrast() {
    let page = Page::open("seed=42&speed=1000");
    page.state();
    let boots = (1..=5).map(|server| format!("boot S{server} term {server}\n"));
    drop_file(&page, &format!("cluster 5\n{}hold\n", boots.collect::<String>()));
    page.wait_until("five terms", |state| state.servers.iter().map(|server| server.term).eq(1..=5));
    check(&page, "in five terms");
    page.server_action("S5", t!("server-timeout")).click();
    check(&page, "in the sixth term");
}

#[test]
fn the_legend_and_the_safety_properties_are_accessible() {
    let page = Page::open_on(PHONE, "seed=42&speed=1000");
    for button in [t!("legend-title"), t!("safety-holds")] {
        page.click(button);
        assert_eq!(page.count(":popover-open, .legend"), 1, "{button}");
        check(&page, button);
        page.press(&["Escape"]);
    }
}

#[test]
fn forced_colors_keep_the_leader_and_committed_entries_filled() {
    let page = Page::open_with(LAPTOP, &[("forced-colors", "active")], "seed=42&speed=5");
    page.wait_for_leader();
    page.click("Client request");
    page.wait_until("the entry is committed", |state| state.servers[0].commit == 1);
    let is_filled = |selector: &str| -> bool {
        let script = "const style = (it) => getComputedStyle(document.querySelector(it));
            return style(arguments[0]).backgroundColor === style('body').color;";
        page.script(script, &[selector.into()])
    };
    let selectors =
        [".card[data-role=leader]", ".log-table .committed", ".card[data-role=follower]"];
    assert_eq!(selectors.map(is_filled), [true, true, false]);
}

#[test]
fn at_high_zoom_the_panels_are_stacked_and_the_page_scrolls() {
    // These are 400% of 1280×1024 and 300% of a 1366×768 laptop.
    for (width, height) in [(320, 256), (455, 217)] {
        let page = Page::open_on(Screen { width, height, touch: false }, "lesson=terms&speed=1000");
        page.until("the lesson is open", |page| page.count(".lesson") == 1);
        let sizes: [u32; 3] = page.script(
            "const [app, stage] = ['.app', '.stage'].map((it) => document.querySelector(it));
             return [app.scrollWidth - app.clientWidth, app.clientWidth - stage.offsetWidth, stage.offsetHeight];",
            &[],
        );
        assert_eq!(sizes, [0, 0, 320], "{width} × {height}");
        run_axe(&page, &json!(["target-size"]), "at high zoom");
    }
}
