//! The page in one file, opened by a double-click: no server, no network.

use crate::page::{LAPTOP, Page};

/// Where the lesson is: its name, and the page from 1.
fn place(page: &Page) -> Option<(String, String)> {
    page.script(
        "const it = document.querySelector('[data-lesson]')?.dataset;
         return it ? [it.lesson, it.page] : null;",
        &[],
    )
}

#[test]
fn it_starts_and_elects_a_leader() {
    let page = Page::open_file(LAPTOP, "?seed=42&speed=5");
    assert_eq!(page.wait_for_leader().term, 1);
    let complaints = page.complaints();
    assert!(complaints.is_empty(), "{complaints:#?}");
}

#[test]
fn a_lesson_runs_in_every_language() {
    for (language, next) in [("en", "Next page"), ("ru", "Следующая страница"), ("zh", "下一页")]
    {
        let page = Page::open_file(LAPTOP, &format!("?lang={language}&lesson=terms"));
        page.until("the lesson is open", |page| place(page).is_some());
        page.press(&["PageDown"]);
        let second = Some(("terms".to_owned(), "2".to_owned()));
        page.until(next, |page| {
            page.press(&["PageDown"]);
            place(page) == second || place(page).is_some_and(|(_, at)| at != "1")
        });
    }
}

#[test]
fn the_search_runs_in_its_worker() {
    let page = Page::open_file(LAPTOP, "?seed=42&servers=5&speed=100");
    page.press(&["x"]);
    page.find("switch", "Only the own term is counted").click();
    page.click("Search");
    page.until("something is found", |page| {
        page.script::<String>(
            "return document.querySelector('.search-report')?.textContent ?? '';",
            &[],
        )
        .starts_with("Found")
    });
}

#[test]
fn the_presenter_has_a_window() {
    let page = Page::open_file(LAPTOP, "?lesson=terms");
    page.until("the lesson is open", |page| place(page).is_some());
    let stage = page.window();
    page.until("the presenter's button is there", |page| {
        !page.whole().find_all("button", "Presenter").is_empty()
    });
    page.click("Presenter");
    page.until("there are two windows", |page| page.windows().len() == 2);
    let presenter = page.windows().into_iter().find(|window| *window != stage);
    page.turn_to(&presenter.expect("one of two is another one"));
    page.until("the presenter has heard of the stage", |page| {
        !page.whole().find_all("region", "Speaker notes").is_empty()
    });
    let before = place_of_stage(&page, &stage);
    page.click("Next step");
    page.until("the stage follows", |page| place_of_stage(page, &stage) != before);
}

/// What the stage shows, as its window tells.
fn place_of_stage(page: &Page, stage: &str) -> (Option<(String, String)>, String) {
    let presenter = page.window();
    page.turn_to(stage);
    let seen = (
        place(page),
        page.script("return document.querySelector('[data-events]').dataset.events;", &[]),
    );
    page.turn_to(&presenter);
    seen
}

#[test]
fn it_says_that_a_link_leads_nobody_to_a_file() {
    let page = Page::open_file(LAPTOP, "?seed=42");
    page.press(&["u"]);
    page.until("it offers to save", |page| page.body().contains("Save the run instead"));
}

#[test]
fn it_asks_nobody() {
    let page = Page::open_file(LAPTOP, "?seed=42");
    let refused: bool =
        page.script("return fetch('https://example.invalid/').then(() => false, () => true);", &[]);
    assert!(refused);
    let complaints = page.complaints();
    assert!(
        complaints.iter().any(|complaint| complaint.contains("Content Security Policy")),
        "{complaints:#?}"
    );
}

#[test]
fn a_trace_is_read_in_its_worker() {
    let page = Page::open_file(LAPTOP, "?seed=42&speed=1000");
    crate::share::drop_file(&page, crate::trace::TRACE);
    page.until("the wrong step is named", |page| page.body().contains("Server 2 forgets"));
}
