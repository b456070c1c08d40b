//! Tests that a page which has stopped working says so, and that the session survives.

use crate::accessibility;
use crate::catalog::{loader_text, t};
use crate::engines::{Engine, crash};
use crate::page::{LAPTOP, Page};

/// Makes Yew panic when it next inserts a node, for as long as the URL has a seed.
const BREAK: &str = "if (location.search.includes('seed'))
    Node.prototype.insertBefore = () => { throw new DOMException('not a child', 'NotFoundError'); };";

fn wait_for_message(page: &Page) {
    page.until("the message appears", |page| page.count("dialog:modal") == 1);
    let message = page.texts("dialog").concat();
    assert!(
        message.contains(loader_text("en", "stopped")) && message.contains("panicked at"),
        "{message}"
    );
    page.browser_errors();
}

#[test]
fn a_panic_offers_a_reload_and_then_a_fresh_start() {
    let page = Page::open("seed=3&speed=10");
    page.wait_for_leader();
    page.press(&["Space", "r"]);
    let saved = page.state();
    page.click(t!("button-present"));
    page.until("the page is projected", |page| page.count(".presented") == 1);
    page.script::<()>(BREAK, &[]);
    page.press(&["f"]);
    wait_for_message(&page);
    accessibility::check_now(&page, "after a panic");
    assert_eq!(page.texts("dialog button:not([hidden])"), [loader_text("en", "reload")]);
    let f5 = "return document.activeElement.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'F5', bubbles: true, cancelable: true }));";
    assert!(page.script::<bool>(f5, &[]), "the page swallows F5");

    let other_tab = "localStorage.setItem('raft-workshop-session', 'from another tab');";
    page.script::<()>(other_tab, &[]);
    page.add_init_script(BREAK);
    page.click(loader_text("en", "reload"));
    page.until("a fresh start is offered", |page| page.count("#opening-fresh:not([hidden])") == 1);
    wait_for_message(&page);
    page.click(loader_text("en", "fresh"));
    page.until("the page works", |page| page.count("[data-deferred=here]") == 1);
    page.browser_errors();
    page.press(&["f"]);
    page.click(t!("branches-last"));
    page.wait_until("the session is back", |state| state.servers == saved.servers);
}

#[test]
fn the_presenter_window_reports_a_panic_too() {
    let prepare = |page: &Page| page.add_init_script(BREAK);
    wait_for_message(&Page::open_prepared(LAPTOP, prepare, "?presenter&seed=3"));
}

#[test]
fn a_trap_in_the_projector_view_costs_one_click() {
    crash::a_crash_in_the_projector_view(Engine::Chromium);
}

#[test]
fn a_trap_in_a_rooms_lesson_costs_one_click() {
    crash::a_crash_in_a_rooms_lesson(Engine::Chromium);
}

#[test]
fn work_that_is_not_a_command_is_saved_at_once_while_the_clock_runs() {
    let page = Page::open("seed=3&speed=1000");
    page.press(&["b"]);
    page.wait_for_focus(t!("talk-name")).type_text("first");
    page.press(&["Enter"]);
    page.click(t!("talk-finish"));
    page.click("Play");
    for name in [" draft", " second"] {
        page.find("textbox", t!("talk-rename", number = 1)).type_text(name);
        page.press(&["Enter"]);
    }
    page.button(t!("talk-go", name = "first draft second"));
    assert!(page.state().playing);
    page.script::<()>("opening.stop('simulated failure');", &[]);
    page.reload();
    page.browser_errors();
    page.press(&["b"]);
    page.button(t!("talk-go", name = "first draft second"));
}

#[test]
fn an_error_in_another_script_does_not_stop_the_page() {
    let page = Page::open("seed=3&speed=10");
    page.wait_for_leader();
    let fail = "addEventListener('click', () => { throw new Error('from an extension'); });
        Promise.reject(new Error('from an extension'));";
    page.script::<()>(fail, &[]);
    page.click("Crash leader");
    page.wait_until("there is a new leader", |state| {
        state.servers.iter().any(|server| server.alive == "crashed") && state.leader().is_some()
    });
    assert_eq!(page.count("dialog:modal"), 0);
    assert!(page.browser_errors().iter().any(|error| error.contains("from an extension")));
}
