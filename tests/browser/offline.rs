//! The page that the browser keeps: it opens without a network, and a new version asks first.

use serde_json::{Value, json};

use crate::copy::Copy;
use crate::page::{LAPTOP, Page};

/// Whether the browser keeps the page.
const KEPT: &str = "const kept = await navigator.serviceWorker.getRegistration();
    return !!kept?.active;";

fn is_kept(page: &Page) -> bool {
    page.script(KEPT, &[])
}

/// Waits until the browser keeps the page, as it does some seconds after it was opened.
fn wait_until_kept(page: &Page) {
    page.until("the browser keeps the page", is_kept);
}

#[test]
fn it_opens_without_a_network_in_every_language_with_its_lessons() {
    let page = Page::open_to_keep("?seed=42&speed=1000");
    wait_until_kept(&page);
    page.cut_the_network();
    page.reload();
    page.wait_until("a cluster", |state| state.servers.len() == 5);
    for (language, lessons) in [("en", "Lessons"), ("ru", "Уроки"), ("zh", "课程")] {
        page.go_to(&format!("?lang={language}&seed=42"));
        page.button(lessons);
        page.go_to(&format!("?lang={language}&lesson=terms"));
        page.until("the lesson is open", |page| {
            page.script("return !!document.querySelector('[data-lesson=terms]');", &[])
        });
    }
    page.complaints();
}

fn look_for_a_new_version(page: &Page) {
    page.script::<()>(
        "await (await navigator.serviceWorker.getRegistration()).update(); return null;",
        &[],
    );
    page.until("the page tells", |page| page.body().contains("A new version of the page is here."));
}

#[test]
fn a_new_version_comes_when_the_reader_wants_it() {
    let copy = Copy::new("update");
    let page = Page::open_to_keep(&format!("{}/?seed=42&speed=1000", copy.name));
    wait_until_kept(&page);
    // Now the page is one that came from what is kept.
    page.reload();
    page.script::<()>("window.isTheSame = true; return null;", &[]);
    copy.renew(&[]);
    look_for_a_new_version(&page);
    let is_the_same = |page: &Page| page.script::<bool>("return window.isTheSame === true;", &[]);
    let before = page.state();
    assert!(is_the_same(&page), "nobody has asked for it yet");

    page.click("Load it");
    page.until("the page is loaded again", |page| !is_the_same(page));
    let after = page.state();
    assert!(after.events >= before.events, "the run goes on: {before:#?}, {after:#?}");
    let waiting: bool = page.script(
        "return !!(await navigator.serviceWorker.getRegistration()).waiting;",
        &[json!(null)],
    );
    assert!(!waiting, "the new version is at work");
}

/// What it asks for later, in a worker too, fits the version that it was opened with.
#[test]
fn a_tab_goes_on_with_its_version_when_another_one_takes_a_new_one() {
    let copy = Copy::new("tabs");
    let page = Page::open_to_keep(&format!("{}/?seed=42&speed=1000", copy.name));
    wait_until_kept(&page);
    page.reload();
    let here = page.window();
    page.script::<()>("window.open(location.href); return null;", &[]);
    page.until("there are two tabs", |page| page.windows().len() == 2);
    let other = page.windows().into_iter().find(|window| *window != here);
    page.turn_to(&other.expect("one of two is another one"));
    page.state();
    let later = ["texts/ru.txt", "search-worker_bg.wasm"];
    copy.renew(&later);
    look_for_a_new_version(&page);
    page.script::<()>("window.isTheSame = true; return null;", &[]);
    page.click("Load it");
    page.until("it is loaded again", |page| !page.script::<bool>("return !!window.isTheSame", &[]));
    page.state();
    let is_new = |page: &Page, file: &str| -> bool {
        let script = "return (await (await fetch(arguments[0])).text()) === arguments[1];";
        page.script(script, &[json!(file), json!(Copy::ANOTHER_VERSION)])
    };
    assert!(later.iter().all(|file| is_new(&page, file)), "the other tab has the new version");

    page.close_window();
    page.turn_to(&here);
    assert!(!later.iter().any(|file| is_new(&page, file)), "this one has its own");
    page.press(&["x"]);
    page.click("Search");
    page.until("the search has ended", |page| page.body().contains("No property falls."));
    let choose = "const languages = document.querySelector('header select');
        languages.value = 'ru';
        languages.dispatchEvent(new Event('change', { bubbles: true }));
        return null;";
    page.script::<Value>(choose, &[]);
    page.until("it speaks Russian", |page| page.body().contains("Почему"));

    // Its reader may want the new version, too.
    page.script::<()>("window.isTheSame = true; return null;", &[]);
    page.click("Load it");
    page.until("it is loaded again", |page| !page.script::<bool>("return !!window.isTheSame", &[]));
    assert!(is_new(&page, later[0]));
}

#[test]
fn a_part_of_another_page_is_not_kept() {
    let page = Page::open("");
    page.run_first(
        "const later = setTimeout;
         window.setTimeout = (act, ...rest) => {
             window.asksToBeKept ||= String(act).includes('offline.js');
             return later(act, ...rest);
         };",
    );
    let asks_to_be_kept = |query: &str| {
        page.go_to(&format!("?{query}&seed=42"));
        page.script::<bool>("return !!window.asksToBeKept;", &[])
    };
    assert!(!asks_to_be_kept("embed"));
    assert!(asks_to_be_kept("servers=3"));
}

#[test]
fn the_browser_finds_what_it_needs_to_install_the_page() {
    let page = Page::open_on(LAPTOP, "seed=42");
    let errors = page.install_errors();
    assert!(errors.is_empty(), "{errors:?}");
}
