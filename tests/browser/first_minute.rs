//! The first visit: a cluster to be played with at once, and the offer to be told of Raft in a minute.

use crate::access;
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page};

/// Steps are taken at once, and nothing goes on by itself.
const STILL: &[(&str, &str)] = &[("prefers-reduced-motion", "reduce")];

const OFFER: &str = "New here? Raft in one minute";

fn has(page: &Page, role: &str, name: &str) -> bool {
    !page.whole().find_all(role, name).is_empty()
}

/// The page of the lesson that is read, from 1; 0 if none is.
fn place(page: &Page) -> u32 {
    page.script("return Number(document.querySelector('[data-lesson]')?.dataset.page ?? 0);", &[])
}

/// Whether somebody who looks for a button finds it.
fn shows(page: &Page, button: &str) -> bool {
    let shown = "return [...document.querySelectorAll('button')].some((it) =>
        it.innerText.startsWith(arguments[0])
            && it.checkVisibility({ visibilityProperty: true }));";
    page.script(shown, &[button.into()])
}

#[test]
fn the_cluster_can_be_played_with_at_once_and_the_offer_goes_with_the_first_act() {
    let page = Page::open("");
    page.find("region", OFFER);
    access::check_now(&page, "with the offer");
    assert!(page.state().playing);
    let leader = page.wait_for_leader();
    page.click("Crash leader");
    page.wait_until("it is down", |state| state.server(&leader.name).alive == "crashed");
    assert!(!has(&page, "region", OFFER));
    page.go_to("");
    page.wait_for_leader();
    assert!(!has(&page, "region", OFFER), "it comes once");
}

#[test]
fn who_comes_for_something_is_offered_nothing() {
    for query in ["lang=en", "seed=7", "embed"] {
        let page = Page::open(query);
        page.wait_for_leader();
        assert!(!has(&page, "region", OFFER), "{query}");
    }
}

#[test]
fn the_story_goes_on_by_itself_and_shows_what_it_speaks_of() {
    let page = Page::open("");
    page.click("Show me");
    page.until("it has begun", |page| place(page) == 1);
    assert!(!shows(&page, "Crash leader") && !shows(&page, "Client request"));
    page.until("it goes on by itself", |page| place(page) == 2);
    page.click("Pause");
    page.find("button", "Play");
    page.until("it speaks of requests", |page| {
        page.press(&["PageDown"]);
        place(page) == 3
    });
    assert!(shows(&page, "Client request") && !shows(&page, "Crash leader"));
    access::check_now(&page, "in the story");
    page.click("Skip");
    page.wait_until("the cluster runs", |state| state.playing && state.servers.len() == 5);
    assert_eq!(place(&page), 0);
    assert!(shows(&page, "Crash leader"));
}

#[test]
fn at_its_end_the_reader_brings_the_leader_down_and_plays_on() {
    let page = Page::open_with(LAPTOP, STILL, "");
    page.click("Show me");
    page.until("it has begun", |page| place(page) == 1);
    page.until("it is the reader's turn", |page| {
        page.click("Next");
        page.body().contains("Your turn:")
    });
    page.click("Crash leader");
    page.wait_until("S4 is down", |state| state.server("S4").alive == "crashed");
    page.until("it is over", |page| {
        page.press(&["PageDown"]);
        has(page, "button", "Next lesson")
    });
    let table = page.state();
    assert!(table.agrees() && table.servers.iter().all(|server| server.log == "a@1"));
    page.click("Play freely");
    page.wait_until("the cluster goes on", |state| state.playing && state.events > table.events);

    page.click("Lessons");
    page.find("button", "Go on: Several servers, one answer");
    page.until("it is marked", |page| page.body().contains("✓ done"));
    page.go_to("");
    page.click("Lessons");
    page.find("button", "Go on: Several servers, one answer").click();
    page.until("the course begins", |page| place(page) == 1);
}

#[test]
fn the_list_says_where_to_begin() {
    let page = Page::open_with(PROJECTOR, STILL, "seed=7");
    page.click("Lessons");
    page.find("button", "Begin here: Raft in one minute").click();
    page.until("it begins", |page| place(page) == 1);
    page.click("Next");
    page.until("it goes on", |page| {
        page.click("Next");
        place(page) == 2
    });
    page.go_to("?lesson=terms&page=3");
    page.until("another lesson is read", |page| place(page) == 3);
    page.press(&["e"]);
    page.find("button", "Go on: Terms, page 3");
}

#[test]
fn what_the_field_calls_things_is_found_and_enter_opens_it() {
    for (lang, word, lesson) in [
        ("en", "linearizable", "reads"),
        ("ru", "пульс", "two-notes"),
        ("zh", "拜占庭", "byzantine"),
    ] {
        let page = Page::open_with(PHONE, STILL, &format!("lang={lang}"));
        page.press(&["e"]);
        page.find("searchbox", "").type_in(word);
        page.press(&["Enter"]);
        let opened = "return document.querySelector('[data-lesson]')?.dataset.lesson ?? '';";
        page.until("it is open", |page| page.script::<String>(opened, &[]) == lesson);
        assert!(!has(&page, "searchbox", ""));
    }
}
