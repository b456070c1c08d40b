//! Tests the single-file build of the page, which is opened from disk without a server or a
//! network.

use crate::catalog::{pattern, t};
use crate::page::{LAPTOP, Page};

#[test]
fn elects_a_leader_and_neither_offers_a_link_nor_uses_the_network() {
    let page = Page::open_file(LAPTOP, "?seed=42&speed=5");
    assert_eq!(page.wait_for_leader().term, 1);
    let browser_errors = page.browser_errors();
    assert!(browser_errors.is_empty(), "{browser_errors:#?}");

    page.press(&["u"]);
    page.until("saving a file is suggested", |page| page.body().contains(t!("share-from-file")));

    let is_blocked: bool =
        page.script("return fetch('https://example.invalid/').then(() => false, () => true);", &[]);
    assert!(is_blocked);
    let browser_errors = page.browser_errors();
    assert!(
        browser_errors.iter().any(|error| error.contains("Content Security Policy")),
        "{browser_errors:#?}"
    );
}

#[test]
fn a_translated_lesson_runs() {
    // The test of the presenter window has a lesson in English.
    for language in ["ru", "zh"] {
        let page = Page::open_file(LAPTOP, &format!("?lang={language}&lesson=terms"));
        page.until("the lesson is open", |page| page.lesson_position().is_some());
        page.press(&["PageDown"]);

        page.until("the lesson leaves its first page", |page| {
            page.press(&["PageDown"]);
            page.lesson_position().is_some_and(|(_, at)| at != 1)
        });
    }
}

#[test]
fn the_search_runs_in_its_worker() {
    let page = Page::open_file(LAPTOP, "?seed=42&servers=5&speed=100");
    page.press(&["x"]);
    page.find("switch", t!("rule-current-term")).click();
    page.find("tab", t!("search-title")).click();
    page.click(t!("search-start"));
    page.until("a counterexample is found", |page| {
        let report = "return document.querySelector('.search-report')?.textContent ?? '';";
        pattern!("search-found").is_in(&page.script::<String>(report, &[]))
    });
}

#[test]
fn a_worker_that_cannot_load_is_reported() {
    let page = Page::open_file(LAPTOP, "?seed=42&servers=5&speed=100");
    // The worker's script is built from a `Blob` and unpacks the embedded files. Patch `Blob` so
    // that the unpacking fails.
    page.script::<()>(
        "window.Blob = class extends Blob {
             constructor(parts, options) { super(['DecompressionStream = null;', ...parts], options); }
         };",
        &[],
    );
    page.press(&["x"]);
    page.find("switch", t!("rule-current-term")).click();
    page.find("tab", t!("search-title")).click();
    page.click(t!("search-start"));
    let first_sentence = t!("search-failed").split('.').next().unwrap_or_default();
    page.until("the failure is reported", |page| page.body().contains(first_sentence));
    page.browser_errors();
}

#[test]
fn the_presenter_window_works() {
    let page = Page::open_file(LAPTOP, "?lesson=terms");
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    let main_window = page.window();
    page.until("the presenter button appears", |page| page.has("button", t!("presenter-open")));
    page.click(t!("presenter-open"));
    page.until("there are two windows", |page| page.windows().len() == 2);
    let presenter = page.windows().into_iter().find(|window| *window != main_window);
    page.switch_to_window(&presenter.expect("there is a second window"));
    page.until("the presenter window is connected", |page| {
        page.has("region", t!("presenter-notes"))
    });
    let before = main_window_state(&page, &main_window);
    page.click(t!("lesson-step"));
    page.until("the main window follows", |page| main_window_state(page, &main_window) != before);
}

/// Returns the main window's lesson position and event count.
fn main_window_state(page: &Page, main_window: &str) -> (Option<(String, usize)>, String) {
    let presenter = page.window();
    page.switch_to_window(main_window);
    let seen = (
        page.lesson_position(),
        page.script("return document.querySelector('[data-events]').dataset.events;", &[]),
    );
    page.switch_to_window(&presenter);
    seen
}

#[test]
fn a_trace_is_read_in_its_worker() {
    let page = Page::open_file(LAPTOP, "?seed=42&speed=1000");
    crate::share::drop_file(&page, crate::trace::TRACE);
    // The page capitalizes the finding.
    let finding = t!("trace-forgets-vote", server = 2, term = 1, before = 1).to_lowercase();
    page.until("the violation is reported", |page| page.body().to_lowercase().contains(&finding));
}
