//! Tests the URL parameters, and that the URL tracks the current lesson.

use crate::catalog::{lesson, pattern, t};
use crate::page::{LAPTOP, Page, REDUCED_MOTION};
use crate::share::share;

#[test]
fn invalid_values_are_reported_once() {
    let page = Page::open("servers=12&speed=5000&theme=blue&seed=42");
    assert_eq!(page.state().servers.len(), 5);
    let errors = [("servers=12", "1–9"), ("speed=5000", "1–1000"), ("theme=blue", "light, dark")]
        .map(|(asked, possible)| t!("notice-address", asked = asked, possible = possible));
    assert_eq!(page.status(), errors.join(" "));
    page.reload();
    page.state();
    assert_eq!(page.status(), "");
}

#[test]
fn an_invalid_page_number_opens_the_first_page() {
    let page = Page::open("lesson=terms&page=999");
    page.until("the invalid page is reported", |page| {
        pattern!(
            "notice-address",
            asked = "page=999",
            possible = format!("1–{}", lesson("terms").pages.len())
        )
        .matches(&page.status())
    });
    assert!(page.body().contains("1 / "), "{}", page.body());
}

fn query(page: &Page) -> String {
    page.script("return location.search;", &[])
}

/// Advances to the next page of the lesson.
fn next_page(page: &Page) {
    let before = page.lesson_position();
    page.press_until("PageDown", "the next page is open", |page| page.lesson_position() != before);
}

/// Finds a lesson in the lesson list, which must be open, and opens the lesson.
fn open_from_list(page: &Page, slug: &str) {
    let title = &lesson(slug).title;
    page.find("searchbox", t!("lessons-search")).type_text(title);
    let entries = page.find("region", t!("lessons-title")).buttons();
    entries.iter().find(|it| it.label().starts_with(title)).expect("the lesson is listed").click();
}

fn wait_for(page: &Page, lesson: &str, number: usize) {
    let expected = format!("lesson={lesson}&page={number}");
    let position = Some((lesson.to_owned(), number));
    page.until(&expected, |page| {
        page.lesson_position() == position && query(page).ends_with(&expected)
    });
}

#[test]
fn the_url_tracks_the_lesson_and_supports_back_and_forward() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "e"]);
    let played = page.state();
    open_from_list(&page, "terms");
    wait_for(&page, "terms", 1);
    next_page(&page);
    wait_for(&page, "terms", 2);
    let second = page.state();
    next_page(&page);
    wait_for(&page, "terms", 3);

    page.reload();
    wait_for(&page, "terms", 3);
    page.navigate_history("back");
    wait_for(&page, "terms", 2);
    assert_eq!(page.state().servers.len(), second.servers.len());
    page.navigate_history("back");
    wait_for(&page, "terms", 1);
    page.navigate_history("forward");
    wait_for(&page, "terms", 2);
    page.navigate_history("back");
    page.navigate_history("back");
    page.until("the lesson is closed", |page| page.lesson_position().is_none());
    assert_eq!(query(&page), "?seed=42&speed=5");
    assert!(page.state().events > 0 && played.events > 0);
}

#[test]
fn going_back_from_a_lesson_restores_the_run() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42&speed=5");
    page.wait_for_leader();
    let (played, fragment) = share(&page);
    page.go_to(&fragment);
    assert_eq!(page.state(), played);
    page.press(&["e"]);
    open_from_list(&page, "terms");
    wait_for(&page, "terms", 1);
    assert_eq!(page.script::<String>("return location.hash;", &[]), "");
    page.navigate_history("back");
    page.wait_until("the run is restored", |now| *now == played);
}

#[test]
fn an_embedded_page_does_not_change_its_url() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "embed&lesson=terms");
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    next_page(&page);
    next_page(&page);
    assert_eq!(query(&page), "?embed&lesson=terms");
}
