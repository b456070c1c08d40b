//! What the address asks for, and what it says of what is read.

use crate::page::{LAPTOP, Page};
use crate::share::share;

#[test]
fn what_can_not_be_had_is_told_once() {
    let page = Page::open("servers=12&speed=5000&theme=blue&seed=42");
    assert_eq!(page.state().servers.len(), 5);
    let sentence = "The address asks for servers=12; possible is 1–9. \
                The address asks for speed=5000; possible is 1–1000. \
                The address asks for theme=blue; possible is light, dark.";
    assert_eq!(page.status(), sentence);
    page.reload();
    page.state();
    assert_eq!(page.status(), "");
}

#[test]
fn a_lesson_without_such_a_page_opens_at_its_first() {
    let page = Page::open("lesson=terms&page=999");
    page.until("the page is told to be missing", |page| {
        page.status().starts_with("The address asks for page=999; possible is 1–")
    });
    assert!(page.body().contains("1 / "), "{}", page.body());
}

/// Steps are taken at once.
const STILL: &[(&str, &str)] = &[("prefers-reduced-motion", "reduce")];

fn query(page: &Page) -> String {
    page.script("return location.search;", &[])
}

/// Which lesson is read, and which of its pages, from 1.
fn read(page: &Page) -> Option<(String, String)> {
    page.script(
        "const it = document.querySelector('[data-lesson]')?.dataset;
         return it ? [it.lesson, it.page] : null;",
        &[],
    )
}

/// Goes on to the next page of the lesson.
fn turn(page: &Page) {
    let before = read(page);
    page.until("the page is turned", |page| {
        page.press(&["PageDown"]);
        read(page) != before
    });
}

fn wait_for(page: &Page, lesson: &str, number: &str) {
    let asked = format!("lesson={lesson}&page={number}");
    let there = Some((lesson.to_owned(), number.to_owned()));
    page.until(&asked, |page| read(page) == there && query(page).ends_with(&asked));
}

#[test]
fn it_follows_lesson_and_page_and_back_returns_to_the_one_before() {
    let page = Page::open_with(LAPTOP, STILL, "seed=42&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "e"]);
    let played = page.state();
    let title = "Terms";
    page.until("the list is there", |page| {
        page.whole().find_all("button", "").iter().any(|it| it.label().starts_with(title))
    });
    let entries = page.whole().find_all("button", "");
    entries.iter().find(|it| it.label().starts_with(title)).expect("it is there").click();
    wait_for(&page, "terms", "1");
    turn(&page);
    wait_for(&page, "terms", "2");
    let second = page.state();
    turn(&page);
    wait_for(&page, "terms", "3");

    page.reload();
    wait_for(&page, "terms", "3");
    page.travel("back");
    wait_for(&page, "terms", "2");
    assert_eq!(page.state().servers.len(), second.servers.len());
    page.travel("back");
    wait_for(&page, "terms", "1");
    page.travel("forward");
    wait_for(&page, "terms", "2");
    page.travel("back");
    page.travel("back");
    page.until("the lesson is left", |page| read(page).is_none());
    assert_eq!(query(&page), "?seed=42&speed=5");
    assert!(page.state().events > 0 && played.events > 0);
}

#[test]
fn back_from_a_lesson_finds_the_run_that_was_on_the_table() {
    let page = Page::open_with(LAPTOP, STILL, "seed=42&speed=5");
    page.wait_for_leader();
    let (played, fragment) = share(&page);
    page.go_to(&fragment);
    assert_eq!(page.state(), played);
    page.press(&["e"]);
    page.until("the list is there", |page| !page.whole().find_all("searchbox", "").is_empty());
    let entries = page.whole().find_all("button", "");
    entries.iter().find(|it| it.label().starts_with("Terms")).expect("it is there").click();
    wait_for(&page, "terms", "1");
    page.travel("back");
    page.wait_until("the run is back", |now| *now == played);
    assert_eq!(page.script::<String>("return location.hash;", &[]), fragment);
}

#[test]
fn a_frame_keeps_its_address() {
    let page = Page::open_with(LAPTOP, STILL, "embed&lesson=terms");
    page.until("the lesson is open", |page| read(page).is_some());
    turn(&page);
    turn(&page);
    assert_eq!(query(&page), "?embed&lesson=terms");
}
