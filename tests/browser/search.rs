//! Tests the model checker in the page. It searches for a counterexample in a web worker, and the
//! page replays the result as a script.

use crate::catalog::{Pattern, pattern, t};
use crate::page::Page;

/// Opens the search with all rules enabled.
fn open_search(query: &str) -> Page {
    let page = Page::open(query);
    page.press(&["x"]);
    page.find("tab", t!("search-title")).click();
    page
}

/// Counts the elements that are entirely inside the visible part of the panel.
fn count_in_view(page: &Page, selector: &str) -> usize {
    page.script(
        "const panel = document.querySelector('.panel').getBoundingClientRect();
         return [...document.querySelectorAll(arguments[0])]
           .map((it) => it.getBoundingClientRect())
           .filter((it) => it.height && it.top >= panel.top && it.bottom <= panel.bottom).length;",
        &[selector.into()],
    )
}

#[test]
fn a_small_panel_shows_several_switches_and_scrolls_to_the_result() {
    let page = Page::open("seed=42&servers=5&speed=100");
    page.press(&["x"]);
    page.find("switch", t!("rule-vote-once"));
    let _: String =
        page.script("return document.querySelector('.panel').style.maxHeight = '16rem';", &[]);
    assert!(count_in_view(&page, "[role=switch]") >= 3);
    page.find("tab", t!("rules-title")).focus();
    page.press(&["ArrowRight"]);
    page.wait_for_focus(t!("search-title"));
    page.click(t!("search-overwritten-entry"));
    page.click(t!("search-start"));
    wait_for_report(&page, &pattern!("search-reached"));
    page.until("the result is in view", |page| {
        count_in_view(page, ".search-report, .search-report + .panel-row") == 2
    });
}

/// Returns the search's status text.
fn report(page: &Page) -> String {
    page.script("return document.querySelector('.search-report')?.textContent ?? '';", &[])
}

fn wait_for_report(page: &Page, expected: &Pattern) {
    page.wait_until(&format!("the report `{expected}`"), |_| expected.is_in(&report(page)));
}

/// Steps to the end of the first part of a walkthrough.
fn step_to_the_end(page: &Page) {
    page.press_until("ArrowRight", "the first part is over", |page| {
        !page.has("button", t!("walkthrough-next"))
    });
}

#[test]
fn a_link_opens_a_walkthrough_at_its_start() {
    let page = Page::open("seed=42&speed=100&without=up-to-date-check");
    let start = page.wait_until("the walkthrough is open", |state| state.servers.len() == 3);
    assert_eq!((start.mode.as_str(), start.playing, start.events), ("hold", false, 0));
    step_to_the_end(&page);
    page.wait_until("the property is violated", |state| {
        state.properties.iter().any(|(name, holds)| name == "leader-completeness" && !holds)
    });
    page.click(t!("walkthrough-leave"));
    page.wait_until("the first cluster is back", |state| state.servers.len() == 5);
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}

#[test]
fn an_unsuccessful_search_reports_its_bounds() {
    let page = open_search("seed=42&servers=5&speed=100");
    page.click(t!("search-start"));
    wait_for_report(&page, &pattern!("search-nothing"));
    page.find("tab", t!("rules-title")).click();
    page.find("switch", t!("rule-random-timeouts")).click();
    page.find("tab", t!("search-title")).click();
    page.click(t!("search-start"));
    wait_for_report(&page, &pattern!("search-liveness"));
}

#[test]
fn a_custom_goal_is_found_and_replayed() {
    let page = open_search("seed=42&servers=5&speed=100");
    page.click(t!("search-overwritten-entry"));
    page.click(t!("search-start"));
    wait_for_report(&page, &pattern!("search-reached", depth = 5));
    page.click(t!("search-play"));
    page.wait_until("the script is loaded", |state| state.servers.len() == 3);
    step_to_the_end(&page);
    page.wait_until("the entry is overwritten", |state| state.servers[0].log == "b@2");
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}

#[test]
fn a_search_runs_in_the_background_and_can_be_canceled() {
    let page = open_search("seed=42&servers=5&speed=20");
    page.click(t!("search-servers", count = 5));
    page.click(t!("search-start"));
    wait_for_report(&page, &pattern!("search-goes-on"));
    let before = page.state().events;
    page.wait_until("the simulation continues", |state| state.events > before + 3);
    page.click(t!("search-cancel"));
    page.wait_until("the report is cleared", |_| report(&page).is_empty());
    assert!(page.button(t!("search-start")).is_enabled());
    assert_eq!(page.browser_errors(), Vec::<String>::new());
}
