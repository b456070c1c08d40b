//! Tests offline use through the service worker, and updates to a new version.

use serde_json::{Value, json};

use crate::catalog::{pattern, t, update_text};
use crate::page::{LAPTOP, Page};
use crate::site_copy::SiteCopy;

/// A script that returns whether a service worker is active.
const HAS_SERVICE_WORKER: &str =
    "const registration = await navigator.serviceWorker.getRegistration();
    return !!registration?.active;";

fn is_cached(page: &Page) -> bool {
    page.script(HAS_SERVICE_WORKER, &[])
}

/// Waits for the service worker, which is installed a few seconds after the page loads.
fn wait_until_cached(page: &Page) {
    page.until("the service worker is active", is_cached);
}

#[test]
fn opens_offline_in_every_language_with_lessons() {
    let page = Page::open_with_service_worker("?seed=42&speed=1000");
    wait_until_cached(&page);
    page.go_offline();
    page.reload();
    page.wait_until("a cluster", |state| state.servers.len() == 5);
    for language in ["en", "ru", "zh"] {
        page.go_to(&format!("?lang={language}&seed=42"));
        page.button(t!(language => "button-lessons"));
        page.go_to(&format!("?lang={language}&lesson=terms"));
        page.until("the lesson is open", |page| {
            page.script("return !!document.querySelector('[data-lesson=terms]');", &[])
        });
    }
    page.browser_errors();
}

fn check_for_update(page: &Page) {
    page.script::<()>(
        "await (await navigator.serviceWorker.getRegistration()).update(); return null;",
        &[],
    );
    page.until("the update prompt appears", |page| page.body().contains(update_text("en", "here")));
}

#[test]
fn an_update_waits_for_the_user() {
    let copy = SiteCopy::new("update");
    let page = Page::open_with_service_worker(&format!("{}/?seed=42&speed=1000", copy.name));
    wait_until_cached(&page);
    // After this reload, the page comes from the service worker's cache.
    page.reload();
    page.script::<()>("window.isSameDocument = true; return null;", &[]);
    copy.deploy_update(&[]);
    check_for_update(&page);
    let is_same_document =
        |page: &Page| page.script::<bool>("return window.isSameDocument === true;", &[]);
    let before = page.state();
    assert!(is_same_document(&page), "the page must not reload by itself");

    page.click(update_text("en", "load"));
    page.until("the page has reloaded", |page| !is_same_document(page));
    let after = page.state();
    assert!(after.events >= before.events, "the run should continue: {before:#?}, {after:#?}");
    let waiting: bool = page.script(
        "return !!(await navigator.serviceWorker.getRegistration()).waiting;",
        &[json!(null)],
    );
    assert!(!waiting, "the new version should be active");
}

/// A tab loads some files on demand, from the page or from a worker. They must belong to the
/// version that the tab started with.
#[test]
fn a_tab_keeps_its_version_when_another_tab_updates() {
    let copy = SiteCopy::new("tabs");
    let page = Page::open_with_service_worker(&format!("{}/?seed=42&speed=1000", copy.name));
    wait_until_cached(&page);
    page.reload();
    let first_tab = page.window();
    page.script::<()>("window.open(location.href); return null;", &[]);
    page.until("there are two tabs", |page| page.windows().len() == 2);
    let other = page.windows().into_iter().find(|window| *window != first_tab);
    page.switch_to_window(&other.expect("there is a second window"));
    page.state();
    let lazy_files = ["texts/ru.txt", "search-worker_bg.wasm"];
    copy.deploy_update(&lazy_files);
    check_for_update(&page);
    page.script::<()>("window.isSameDocument = true; return null;", &[]);
    page.click(update_text("en", "load"));
    page.until("the page has reloaded", |page| {
        !page.script::<bool>("return !!window.isSameDocument", &[])
    });
    page.state();
    let is_new = |page: &Page, file: &str| -> bool {
        let script = "return (await (await fetch(arguments[0])).text()) === arguments[1];";
        page.script(script, &[json!(file), json!(SiteCopy::ANOTHER_VERSION)])
    };
    assert!(lazy_files.iter().all(|file| is_new(&page, file)), "the other tab has the new version");

    page.close_window();
    page.switch_to_window(&first_tab);
    assert!(!lazy_files.iter().any(|file| is_new(&page, file)), "this tab keeps its version");
    page.press(&["x"]);
    page.find("tab", t!("search-title")).click();
    page.click(t!("search-start"));
    page.until("the search has ended", |page| pattern!("search-nothing").is_in(&page.body()));
    let choose = "const languages = document.querySelector('header select');
        languages.value = 'ru';
        languages.dispatchEvent(new Event('change', { bubbles: true }));
        return null;";
    page.script::<Value>(choose, &[]);
    page.until("the page is in Russian", |page| page.body().contains(t!("ru" => "logs-title")));

    // This tab can update too. Its prompt is in English, because it appeared before the switch to
    // Russian.
    page.script::<()>("window.isSameDocument = true; return null;", &[]);
    page.click(update_text("en", "load"));
    page.until("the page has reloaded", |page| {
        !page.script::<bool>("return !!window.isSameDocument", &[])
    });
    assert!(is_new(&page, lazy_files[0]));
}

#[test]
fn an_embedded_page_installs_no_service_worker() {
    let page = Page::open("");
    page.add_init_script(
        "const later = setTimeout;
         window.setTimeout = (act, ...rest) => {
             window.registersWorker ||= String(act).includes('offline.js');
             return later(act, ...rest);
         };",
    );
    let registers_worker = |query: &str| {
        page.go_to(&format!("?{query}&seed=42"));
        page.script::<bool>("return !!window.registersWorker;", &[])
    };
    assert!(!registers_worker("embed"));
    assert!(registers_worker("servers=3"));
}

#[test]
fn the_page_is_installable() {
    let page = Page::open_on(LAPTOP, "seed=42");
    let errors = page.install_errors();
    assert!(errors.is_empty(), "{errors:?}");
}
