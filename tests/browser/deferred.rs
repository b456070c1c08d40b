//! Tests how the page copes when it cannot load its deferred WebAssembly module, which holds the
//! code that the first paint does not need.

use crate::accessibility;
use crate::catalog::{loader_text, pattern, t};
use crate::page::{LAPTOP, Page};

/// Opens the page, with `suffix` appended to its URL, while the deferred module is blocked.
fn open_without_deferred_module(suffix: &str) -> Page {
    Page::open_prepared(LAPTOP, |page| page.block_urls(&["*_deferred.wasm"]), suffix)
}

#[test]
fn the_main_view_works_without_the_module_and_an_error_is_shown() {
    for language in ["en", "ru", "zh"] {
        let error = pattern!(language => "deferred-missing");
        let page = open_without_deferred_module(&format!("?seed=42&speed=10&lang={language}"));
        page.until("an error is shown", |page| error.is_in(&page.body()));
        page.wait_until("the simulation continues", |state| state.events > 3);
        page.wait_for_leader();
        for part in ["[data-log-row=S5]", "[data-narration]", "[data-inspector]", ".timeline"] {
            assert!(!page.texts(part).concat().is_empty(), "{part} is not in the first load");
        }
        accessibility::check_now(&page, "without the deferred module");
        page.browser_errors();
    }
}

#[test]
fn retrying_loads_the_module() {
    let page = open_without_deferred_module("?seed=42&speed=1000");
    page.until("the retry button appears", |page| page.body().contains(t!("deferred-again")));
    page.click(t!("button-menu"));
    page.click(t!("button-rules"));
    page.browser_errors();
    page.block_urls(&[]);
    page.click(t!("deferred-again"));
    page.until("the deferred module is loaded", |page| {
        page.script(
            "return document.querySelector('[data-deferred]').dataset.deferred === 'here';",
            &[],
        )
    });
    page.find("region", t!("rules-title"));
    assert!(!page.body().contains(t!("deferred-again")));
}

#[test]
fn a_link_that_needs_the_module_is_not_replaced_by_a_fresh_cluster() {
    let page = open_without_deferred_module("#run");
    page.until("an error is shown", |page| {
        page.script("return !!document.querySelector('#opening [role=alert]');", &[])
    });
    let help = loader_text("en", "blocked_help").replace("{1}", "page*.wasm");
    assert!(page.body().contains(&help), "{}", page.body());
    page.browser_errors();
}

#[test]
fn a_hanging_download_can_be_retried_and_the_page_is_then_saved_for_offline_use() {
    let prepare = |page: &Page| {
        page.add_init_script(
            "const ask = fetch, later = setTimeout;
             let latest;
             window.setTimeout = (act, ...rest) => {
                 window.registersWorker ||= String(act).includes('offline.js');
                 return later(latest = act, ...rest);
             };
             window.fetch = (what, how) => {
                 if (window.timeOut || !String(what).includes('_deferred')) return ask(what, how);
                 window.timeOut = latest;
                 return new Promise((_, fail) => how.signal.onabort = () => fail(how.signal.reason));
             };",
        );
    };
    let page = Page::open_prepared(LAPTOP, prepare, "?seed=42&speed=1000");
    let registers_worker =
        |page: &Page| page.script::<bool>("return !!window.registersWorker;", &[]);
    page.until("the download hangs", |page| page.script("return !!window.timeOut;", &[]));
    assert_eq!(page.button(t!("button-present")).description(), t!("deferred-needed"));
    page.script::<()>("timeOut();", &[]);
    page.until("the error is above the stage", |page| page.count(".above .deferred") == 1);
    assert!(!registers_worker(&page));
    page.browser_errors();
    page.click(t!("deferred-again"));
    page.until("the service worker is due", registers_worker);
}
