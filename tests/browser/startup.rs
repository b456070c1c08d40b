//! Tests startup: the loading screen, load errors and the initial cluster.

use crate::accessibility;
use crate::catalog::{loader_text, noscript_text};
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, Screen};
use crate::share::role_history;
use crate::site_copy::SiteCopy;

/// Opens the page with all WebAssembly blocked.
fn without_wasm(screen: Screen, suffix: &str) -> Page {
    Page::open_prepared(screen, |page| page.block_urls(&["*.wasm"]), suffix)
}

/// Waits for the loading screen to show an error, and returns the page's text.
fn load_error(page: &Page) -> String {
    page.until("an error is shown", |page| {
        page.script("return !!document.querySelector('#opening [role=alert]');", &[])
    });
    page.browser_errors();
    page.body()
}

#[test]
fn the_app_replaces_the_loading_screen() {
    let page = without_wasm(PHONE, "?seed=42&speed=1000");
    load_error(&page);
    page.block_urls(&[]);
    page.reload();
    assert_eq!(page.state().servers.len(), 5);
    assert!(!page.script::<bool>("return !!document.getElementById('opening')", &[]));
}

#[test]
fn blocked_webassembly_is_reported_in_every_language() {
    for language in ["en", "ru", "zh"] {
        let sentence = loader_text(language, "blocked");
        let page = without_wasm(LAPTOP, &format!("?lang={language}"));
        let error = load_error(&page);
        assert!(error.contains(sentence) && error.contains("_bg.wasm"), "{error}");
        accessibility::check_now(&page, "without WebAssembly");
    }
}

#[test]
fn blocked_texts_are_reported_in_the_selected_language() {
    let sentence = loader_text("ru", "blocked");
    let prepare = |page: &Page| page.block_urls(&["*/texts/*"]);
    let page = Page::open_prepared(LAPTOP, prepare, "?lang=ru");
    let error = load_error(&page);
    assert!(error.contains(sentence) && error.contains("texts/en.txt"), "{error}");
    page.block_urls(&[]);
    page.reload();
}

/// A request can fail once and then succeed, for example when a phone switches networks.
#[test]
fn a_failed_request_is_retried() {
    let prepare = |page: &Page| {
        page.add_init_script(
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
fn texts_from_another_version_are_rejected() {
    let prepare = |page: &Page| {
        page.add_init_script(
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
    let error = load_error(&page);
    assert!(error.contains(loader_text("en", "stale")), "{error}");
    let help = loader_text("en", "stale_help").replace("{1}", "texts/en.txt");
    assert!(error.contains(&help), "{error}");
}

#[test]
fn a_blocked_script_is_reported() {
    let prepare = |page: &Page| page.block_urls(&["*/page-*.js"]);
    let page = Page::open_prepared(LAPTOP, prepare, "");
    assert!(load_error(&page).contains(loader_text("en", "blocked")));
}

#[test]
fn a_missing_file_is_reported() {
    let prepare = |page: &Page| {
        page.add_init_script(
            "const ask = fetch;
             window.fetch = (what) => ask(String(what).replace('_bg.wasm', '_gone.wasm'));",
        );
    };
    let page = Page::open_prepared(LAPTOP, prepare, "");
    let error = load_error(&page);
    assert!(error.contains(loader_text("en", "missing")) && error.contains("404"), "{error}");
    page.button(loader_text("en", "again"));
}

#[test]
fn a_browser_without_webassembly_is_reported() {
    let prepare = |page: &Page| {
        page.add_init_script("delete window.WebAssembly;
             window.fetched = [];
             window.fetch = new Proxy(fetch, { apply: (it, _, how) => (fetched.push(`${how[0]}`), it(...how)) });")
    };
    let page = Page::open_prepared(PHONE, prepare, "");
    assert!(load_error(&page).contains(loader_text("en", "old")));
    let fetched: Vec<String> = page.script("return fetched;", &[]);
    assert!(
        !fetched.iter().any(|it| it.ends_with(".wasm")),
        "the page fetched WebAssembly anyway: {fetched:?}"
    );
}

/// Without popovers, as in Safari 16, the menus would cover the stage permanently.
#[test]
fn a_browser_without_popovers_is_reported_with_the_minimum_versions() {
    let prepare = |page: &Page| page.add_init_script("delete HTMLElement.prototype.popover;");
    let page = Page::open_prepared(PHONE, prepare, "");
    assert!(load_error(&page).contains(loader_text("en", "old_help")));
}

/// A syntax error means that the browser is too old, so the user should not be asked to report a
/// bug.
#[test]
fn a_syntax_error_is_reported_as_an_outdated_browser() {
    let copy = SiteCopy::new("future");
    copy.rewrite(&copy.find("page-", ".js"), |script| format!("syntax from the future;\n{script}"));
    let page = Page::visit_without_waiting(&copy.serve("no-store").url, LAPTOP, "?lang=ru");
    let error = load_error(&page);
    assert!(error.contains(loader_text("ru", "old")), "{error}");
}

#[test]
fn a_startup_error_is_reported_with_its_message() {
    let prepare = |page: &Page| {
        page.add_init_script(
            "WebAssembly.instantiateStreaming = async () => { throw new Error('simulated failure'); };",
        );
    };
    let page = Page::open_prepared(LAPTOP, prepare, "");
    let error = load_error(&page);
    assert!(error.contains(loader_text("en", "broken")), "{error}");
    assert!(error.contains("simulated failure"), "{error}");
}

#[test]
fn without_javascript_the_page_says_that_it_is_required() {
    let page = Page::open_prepared(LAPTOP, Page::disable_javascript, "");
    let body = page.body();
    for tag in ["en", "ru", "zh-Hans"] {
        assert!(body.contains(noscript_text(tag)), "{body}");
    }
    // Discard the errors about aborted script preloads.
    page.browser_errors();
}

#[test]
fn the_loading_screen_has_a_header_only_if_the_app_has_one() {
    for (query, header) in [
        ("?embed", false),
        ("?presenter=nobody", false),
        ("?props", false),
        ("?servers=3", true),
        ("", true),
    ] {
        let page = without_wasm(PROJECTOR, query);
        let has_header: bool =
            page.script("return document.querySelector('#opening header').checkVisibility();", &[]);
        assert_eq!(has_header, header, "{query}");
        load_error(&page);
    }
}

#[test]
fn the_first_paint_uses_the_selected_theme() {
    for (theme, color) in [("light", "rgb(244, 240, 231)"), ("dark", "rgb(27, 26, 24)")] {
        let page = without_wasm(LAPTOP, &format!("?theme={theme}"));
        let background: String =
            page.script("return getComputedStyle(document.body).backgroundColor;", &[]);
        assert_eq!(background, color);
        load_error(&page);
        accessibility::check_now(&page, theme);
    }
}

/// This does not check how long the election takes. The tests of `app-state` check that in
/// simulated time, and `cargo xtask bench page` measures it in real time.
#[test]
fn a_first_visit_elects_a_leader_in_english_without_browser_errors() {
    let page = Page::open("");
    assert_eq!(page.wait_for_leader().term, 1);
    assert_eq!(page.script::<String>("return document.documentElement.lang", &[]), "en");
    // These include warnings and cross-origin requests.
    let browser_errors = page.browser_errors();
    assert!(browser_errors.is_empty(), "{browser_errors:#?}");
}

#[test]
fn the_url_configures_the_cluster() {
    let page = Page::open("seed=7&servers=3&speed=1000");
    assert_eq!(page.state().servers.len(), 3);
    let speed = page.part("[data-action=speed]", "the speed").element().text();
    assert!(speed.replace(|c: char| !c.is_ascii_digit(), "").starts_with("1000"), "{speed}");
}

#[test]
fn invalid_url_parameters_are_ignored() {
    let page = Page::open("seed=nobody&servers=77&speed=-1&seed=%F0%9F&x");
    assert_eq!(page.state().servers.len(), 5);
    page.wait_until("an election", |state| state.servers.iter().any(|s| s.term > 0));
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let first_elections = || {
        let page = Page::open("seed=7&speed=5");
        page.wait_for_leader();
        role_history(&page).into_iter().filter(|seen| seen.role != "follower").collect::<Vec<_>>()
    };
    assert_eq!(first_elections(), first_elections());
}
