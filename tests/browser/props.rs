//! Tests the preview and the printout of the *props*: the cards and forms with which a group acts
//! out Raft on paper.

use crate::catalog::t;
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, Screen};

/// Returns each paper size's label, and its width and height in tenths of a millimeter.
fn papers() -> [(&'static str, f64, f64); 2] {
    [(t!("props-paper-a4"), 2100.0, 2970.0), (t!("props-paper-letter"), 2159.0, 2794.0)]
}

/// One PDF point in tenths of a millimeter.
const POINT: f64 = 254.0 / 72.0;

/// Selects an option in a drop-down list.
fn choose(page: &Page, field: &str, option: &str) {
    page.find("combobox", field).choose(option);
}

/// Opens the page and waits for the props, whose code is loaded on demand.
fn open(screen: Screen, query: &str) -> Page {
    let page = Page::open_on(screen, query);
    wait_for_props(&page);
    page
}

fn wait_for_props(page: &Page) {
    page.until("the props are drawn", |page| {
        page.script("return !!document.querySelector('.props-controls');", &[])
    });
}

/// Counts the pages in the preview once none of them is blank.
fn pages(page: &Page) -> usize {
    page.state();
    let blank = "return document.querySelectorAll('article:not(:has(.props-piece))').length";
    page.until("no page is blank", |page| page.script::<u32>(blank, &[]) == 0);
    page.whole().find_all("article", "").len()
}

/// Lists the elements whose content overflows.
fn cut_off(page: &Page) -> Vec<String> {
    page.script(
        "const places = '.props-piece, .props-card, .props-rules, .props-lot, .props-sign, .props-face';
         return [...document.querySelectorAll(places)]
             .filter((it) => it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1)
             .map((it) => `${it.closest('article').ariaLabel}: ${it.className}`);",
        &[],
    )
}

#[test]
fn the_printout_matches_the_preview_and_the_paper_size() {
    let page = open(PROJECTOR, "props&seed=42&servers=3");
    for (paper, width, height) in papers() {
        choose(&page, t!("props-paper"), paper);
        for (players, expected) in [("9", 57), ("3", 22)] {
            choose(&page, t!("props-players"), players);
            assert_eq!(pages(&page), expected, "{players} players, {paper}");
            assert_eq!(cut_off(&page), Vec::<String>::new(), "{players} players, {paper}");
        }
        let printed = page.print();
        assert_eq!(printed.len(), 22, "{paper}");
        for (actual_width, actual_height) in printed {
            let near = |actual: f64, expected: f64| (actual * POINT - expected).abs() < 5.0;
            assert!(
                near(actual_width, width) && near(actual_height, height),
                "{paper}: {actual_width}"
            );
        }
    }
}

#[test]
fn only_selected_props_are_in_the_preview() {
    let page = open(PROJECTOR, "props&seed=42&servers=3");
    assert_eq!(pages(&page), 22);
    page.find("checkbox", t!("props-rules")).click();
    assert_eq!(pages(&page), 16);
    page.click(t!("props-more", what = t!("props-request-vote-reply")));
    assert_eq!(pages(&page), 17);
}

#[test]
fn the_preview_fits_on_every_screen() {
    let page = open(PROJECTOR, "props&seed=42&servers=3");
    for screen in [PROJECTOR, LAPTOP, PHONE] {
        page.resize(screen);
        page.state();
        let wide: bool = page.script(
            "return [...document.querySelectorAll('.props, .props-controls, .props-preview')]
                 .every((it) => it.scrollWidth <= it.clientWidth);",
            &[],
        );
        assert!(wide, "the preview scrolls horizontally on {screen:?}");
        assert!(page.button(t!("props-print")).is_enabled());
    }
}

#[test]
fn the_run_is_paused_and_unchanged_while_props_are_open() {
    let page = Page::open("seed=42&speed=5&servers=3");
    page.wait_for_leader();
    page.press(&["p"]);
    wait_for_props(&page);
    page.find("heading", t!("props-title"));
    let before = page.wait_until("playback is paused", |state| !state.playing);
    page.press(&["c", "ArrowRight", "Space", "n"]);
    assert_eq!(page.state(), before, "a key affected the hidden cluster");
    page.print();
    page.press(&["Escape"]);
    assert!(!page.has("heading", t!("props-title")));
    assert_eq!(page.state(), before);
    page.press(&["Space"]);
    page.wait_until("the simulation continues", |state| {
        state.playing && state.events > before.events
    });
}

#[test]
fn an_embedded_page_shows_no_props() {
    let page = Page::open("embed&props&seed=42");
    assert!(!page.has("heading", t!("props-title")));
}
