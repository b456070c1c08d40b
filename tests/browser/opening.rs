//! Opening the page.

use std::collections::BTreeSet;

use crate::access;
use crate::copy::Copy;
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, Screen};

/// What only the drawn, empty table has.
const EMPTY_TABLE: &str = "return [...document.querySelectorAll('#opening .sheet')]
    .filter(sheet => sheet.checkVisibility())
    .map(sheet => {
        const { x, y, width, height } = sheet.getBoundingClientRect();
        return [sheet.innerText.trim(), ...[x, y, width, height].map(Math.round)];
    });";

/// The sheets of the page itself, in the same form.
const SHEETS: &str = "return [...document.querySelectorAll('[data-server]')].map(sheet => {
        const { x, y, width, height } = sheet.getBoundingClientRect();
        return [sheet.dataset.server, ...[x, y, width, height].map(Math.round)];
    });";

/// The name of a sheet; its left upper corner, width and height in CSS pixels.
type Place = (String, i32, i32, i32, i32);

/// The page without its program.
fn without_program(screen: Screen, rest: &str) -> Page {
    Page::open_prepared(screen, |page| page.hold_back(&["*.wasm"]), rest)
}

/// The empty table, and what is said on it once the program did not come.
fn said(page: &Page) -> String {
    page.until("it says what is wrong", |page| {
        page.script("return !!document.querySelector('#opening [role=alert]');", &[])
    });
    page.complaints();
    page.body()
}

#[test]
fn the_table_is_set_before_the_program_is_there() {
    for screen in [PROJECTOR, LAPTOP, PHONE] {
        let page = without_program(screen, "?seed=42&speed=1000");
        let drawn: Vec<Place> = page.script(EMPTY_TABLE, &[]);
        said(&page);
        page.hold_back(&[]);
        page.reload();
        let sheets: Vec<Place> = page.script(SHEETS, &[]);
        assert_eq!(drawn.len(), 5, "{drawn:?}");
        for (drawn, sheet) in drawn.iter().zip(&sheets) {
            assert_eq!(drawn.0, sheet.0);
            let off = [drawn.1 - sheet.1, drawn.2 - sheet.2, drawn.3 - sheet.3, drawn.4 - sheet.4];
            // A phone's whole sheet grows with the words on the feed below it.
            let most = if screen.touch { 4 } else { 1 };
            assert!(off.iter().all(|off| off.abs() <= most), "{screen:?}: {drawn:?}, {sheet:?}");
        }
        assert!(!page.script::<bool>("return !!document.getElementById('opening')", &[]));
    }
}

#[test]
fn a_program_that_is_held_back_is_told_in_every_language() {
    for (language, sentence) in [
        ("en", "A part of the page can’t be loaded."),
        ("ru", "Часть страницы не загружается."),
        ("zh", "页面的一部分无法加载。"),
    ] {
        let page = without_program(LAPTOP, &format!("?lang={language}"));
        let said = said(&page);
        assert!(said.contains(sentence) && said.contains("_bg.wasm"), "{said}");
        access::check_now(&page, "without the program");
    }
}

#[test]
fn texts_that_are_held_back_are_told_in_every_language() {
    for (language, sentence) in [
        ("en", "A part of the page can’t be loaded."),
        ("ru", "Часть страницы не загружается."),
        ("zh", "页面的一部分无法加载。"),
    ] {
        let prepare = |page: &Page| page.hold_back(&["*/texts/*"]);
        let page = Page::open_prepared(LAPTOP, prepare, &format!("?lang={language}"));
        let said = said(&page);
        assert!(said.contains(sentence) && said.contains("texts/en.txt"), "{said}");
        page.hold_back(&[]);
        page.reload();
    }
}

/// As where a phone goes from one network to another.
#[test]
fn what_breaks_off_once_is_asked_for_again() {
    let prepare = |page: &Page| {
        page.run_first(
            "const ask = fetch, broken = new Set();
             window.fetch = async (what, how) => {
                 if (broken.has(String(what))) return ask(what, how);
                 broken.add(String(what));
                 throw new TypeError('Failed to fetch');
             };",
        );
    };
    let page = Page::open_prepared(LAPTOP, prepare, "?seed=42&speed=5");
    page.wait_for_leader();
}

#[test]
fn texts_of_another_version_are_not_taken() {
    let prepare = |page: &Page| {
        page.run_first(
            "const ask = fetch;
             window.fetch = async (what, how) => {
                 const answer = await ask(what, how);
                 if (!String(what).includes('texts/')) return answer;
                 const text = await answer.text();
                 return new Response(text.replace(/ [0-9a-f]{16} /, ' 0123456789abcdef '));
             };",
        );
    };
    let page = Page::open_prepared(LAPTOP, prepare, "?presenter");
    let said = said(&page);
    assert!(said.contains("A part of the page is of another version."), "{said}");
    assert!(said.contains("texts/en.txt doesn’t fit the program."), "{said}");
}

#[test]
fn a_script_that_is_held_back_is_told_as_well() {
    let prepare = |page: &Page| page.hold_back(&["*/page-*.js"]);
    let page = Page::open_prepared(LAPTOP, prepare, "");
    assert!(said(&page).contains("A part of the page can’t be loaded."));
}

#[test]
fn what_the_server_does_not_have_is_named() {
    let prepare = |page: &Page| {
        page.run_first(
            "const ask = fetch;
             window.fetch = (what) => ask(String(what).replace('_bg.wasm', '_gone.wasm'));",
        );
    };
    let page = Page::open_prepared(LAPTOP, prepare, "");
    let said = said(&page);
    assert!(said.contains("A part of the page is missing.") && said.contains("404"), "{said}");
    page.button("Try again");
}

#[test]
fn a_browser_without_web_assembly_is_told_so() {
    let prepare = |page: &Page| {
        page.run_first("delete window.WebAssembly;
             window.fetched = [];
             window.fetch = new Proxy(fetch, { apply: (it, _, how) => (fetched.push(`${how[0]}`), it(...how)) });")
    };
    let page = Page::open_prepared(PHONE, prepare, "");
    assert!(said(&page).contains("This browser can’t run the page."));
    let fetched: Vec<String> = page.script("return fetched;", &[]);
    assert!(!fetched.iter().any(|it| it.ends_with(".wasm")), "the program is tried: {fetched:?}");
}

/// What doesn't parse there is newer than the browser: nobody has to report that.
#[test]
fn a_browser_that_does_not_know_the_words_of_the_program_is_told_that_it_is_too_old() {
    let copy = Copy::new("future");
    copy.rewrite(&copy.find("page-", ".js"), |script| format!("a word of the future;\n{script}"));
    let page = Page::open_prepared(LAPTOP, |_| (), &format!("{}/?lang=ru", copy.name));
    let said = said(&page);
    assert!(said.contains("Этот браузер не может запустить страницу."), "{said}");
}

#[test]
fn a_program_that_breaks_off_is_reported_with_what_it_said() {
    let prepare = |page: &Page| {
        page.run_first(
            "WebAssembly.instantiateStreaming = async () => { throw new Error('it fell'); };",
        );
    };
    let page = Page::open_prepared(LAPTOP, prepare, "");
    let said = said(&page);
    assert!(said.contains("The program stopped as it started."), "{said}");
    assert!(said.contains("it fell"), "{said}");
}

#[test]
fn without_scripts_the_page_says_what_it_needs() {
    let page = Page::open_prepared(LAPTOP, Page::switch_scripts_off, "");
    let body = page.body();
    for words in ["Switch JavaScript on", "Включите JavaScript", "启用 JavaScript"] {
        assert!(body.contains(words), "{body}");
    }
    assert_eq!(page.script::<Vec<Place>>(EMPTY_TABLE, &[]).len(), 5);
    // What was on its way for the scripts is broken off.
    page.complaints();
}

#[test]
fn what_has_no_table_shows_none() {
    for (query, sheets, header) in [
        ("?embed", 5, false),
        ("?presenter=nobody", 0, false),
        ("?props", 0, false),
        ("?servers=3", 0, true),
        ("", 5, true),
    ] {
        let page = without_program(PROJECTOR, query);
        let drawn: Vec<Place> = page.script(EMPTY_TABLE, &[]);
        assert_eq!(drawn.len(), sheets, "{query}: {drawn:?}");
        let has_header: bool =
            page.script("return document.querySelector('#opening header').checkVisibility();", &[]);
        assert_eq!(has_header, header, "{query}");
        said(&page);
    }
}

#[test]
fn the_first_paint_has_the_theme_that_was_chosen() {
    for (theme, color) in [("light", "rgb(239, 232, 218)"), ("dark", "rgb(27, 26, 24)")] {
        let page = without_program(LAPTOP, &format!("?theme={theme}"));
        let background: String =
            page.script("return getComputedStyle(document.body).backgroundColor;", &[]);
        assert_eq!(background, color);
        said(&page);
        access::check_now(&page, theme);
    }
}

#[test]
fn it_is_quiet_and_asks_nobody_else() {
    let page = Page::open("");
    page.wait_until("the first election", |state| state.servers.iter().any(|s| s.term > 0));
    let complaints = page.complaints();
    assert!(complaints.is_empty(), "{complaints:#?}");
}

/// How soon, `tests/session` holds in virtual time, and `cargo xtask bench page` measures.
#[test]
fn a_first_leader_is_elected_without_a_click() {
    let page = Page::open("");
    assert_eq!(page.wait_for_leader().term, 1);
}

#[test]
fn it_is_written_in_english() {
    let page = Page::open("");
    page.state();
    assert_eq!(page.script::<String>("return document.documentElement.lang", &[]), "en");
}

#[test]
fn the_address_chooses_the_cluster() {
    let page = Page::open("seed=7&servers=3&speed=1000");
    assert_eq!(page.state().servers.len(), 3);
    assert_eq!(page.find("status", "Speed: wall time to virtual time").text(), "1 : 1000");
}

#[test]
fn nonsense_in_the_address_is_left_out() {
    let page = Page::open("seed=nobody&servers=77&speed=-1&seed=%F0%9F&x");
    assert_eq!(page.state().servers.len(), 5);
    page.wait_until("an election", |state| state.servers.iter().any(|s| s.term > 0));
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let first_elections = || {
        let page = Page::open("seed=7&speed=5");
        page.wait_for_leader();
        let seen = page.seen().into_iter().filter(|seen| seen.role != "follower");
        seen.map(|seen| (seen.server, seen.role, seen.term)).collect::<BTreeSet<_>>()
    };
    assert_eq!(first_elections(), first_elections());
}

#[test]
fn every_property_has_its_lamp() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    let properties = page.state().properties;
    let names: Vec<&str> = properties.iter().map(|(name, _)| name.as_str()).collect();
    assert_eq!(
        names,
        [
            "election-safety",
            "leader-append-only",
            "log-matching",
            "leader-completeness",
            "state-machine-safety",
            "linearizability"
        ]
    );
    assert!(properties.iter().all(|(_, holds)| *holds), "{properties:?}");
}
