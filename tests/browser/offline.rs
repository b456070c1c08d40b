//! Tests offline use through the service worker, and updates to a new version.

use static_site::build::fingerprint::{UNHASHED, with_hash};

use crate::catalog::{pattern, t, update_text};
use crate::host::RoomHost;
use crate::page::{LAPTOP, PROJECTOR, Page};
use crate::room::{enter_room, open_room};
use crate::site_copy::SiteCopy;
use crate::site_server::{Listener, SiteServer};

/// The name of the Crash leader button in the new version.
const NEW_LABEL: &str = "Crash LEADER";

/// Opens the page, and waits for the service worker, which is installed a few seconds later.
fn open_cached(server: &SiteServer) -> Page {
    let page = Page::open_with_service_worker(&server.url, "?lang=en&seed=42&speed=1000");
    page.until("the service worker controls the page", |page| {
        page.script("return !!navigator.serviceWorker.controller;", &[])
    });
    page
}

/// Returns a copy of the page whose service worker behaves as it does on a public host.
fn public_copy(test: &str) -> SiteCopy {
    let copy = SiteCopy::new(test);
    copy.rewrite("service-worker.js", |it| it.replace("isLoopback = ", "isLoopback = false && "));
    copy
}

fn rename_crash_button(copy: &SiteCopy) {
    copy.deploy_update("texts/en.txt", |it| it.replace(t!("button-crash-leader"), NEW_LABEL));
}

fn wait_for_text(page: &Page, text: &str) {
    page.until(text, |page| page.body().contains(text));
}

#[test]
fn every_file_is_named_after_its_bytes() {
    let copy = SiteCopy::new("names");
    let files = copy.files();
    assert!(files.len() > 20, "{files:?}");
    for name in files.iter().filter(|name| !UNHASHED.contains(&name.as_str())) {
        assert_eq!(*name, with_hash(name, &copy.read(name)));
    }
}

#[test]
fn works_offline_from_the_first_tab_on_and_hides_no_later_server() {
    let copy = SiteCopy::new("offline");
    let server = copy.serve("no-store");
    let page = open_cached(&server);
    server.switch_to(Listener::Nobody);
    page.click(t!("button-lessons"));
    page.find("searchbox", t!("lessons-search"));
    for language in ["en", "ru", "zh"] {
        page.go_to(&format!("?lang={language}&lesson=terms"));
        page.until("the lesson is open", |page| {
            page.script("return !!document.querySelector('[data-lesson=terms]');", &[])
        });
    }
    server.switch_to(Listener::Other("Another program"));
    page.navigate("");
    let shown: String = page.script("return document.body.textContent;", &[]);
    assert_eq!(shown, "Another program");
    page.browser_errors();
}

/// GitHub Pages lets browsers keep every file for ten minutes, and a reload fetches only
/// `index.html` again.
#[test]
fn a_reload_shows_a_new_version_on_a_host_that_caches_everything() {
    let copy = SiteCopy::new("pages");
    let server = copy.serve("max-age=600");
    let page = Page::visit(&server.url, PROJECTOR, "lang=en&seed=42");
    page.button(t!("button-crash-leader"));
    rename_crash_button(&copy);
    page.go_to("?lang=en&seed=42");
    page.button(t!("button-crash-leader"));
    page.reload();
    wait_for_text(&page, NEW_LABEL);
}

/// The browser checks for an update by itself soon after a page loads. `update()` joins a check that
/// is in progress, which may have fetched the previous version, so one call is not always enough.
fn check_for_update(page: &Page) {
    let script = "const registration = await navigator.serviceWorker.getRegistration();
        if (!registration.installing && !registration.waiting) await registration.update();
        return !!registration.waiting;";
    page.until("the new version is installed", |page| page.script(script, &[]));
    wait_for_text(page, update_text("en", "here"));
}

fn accept_update(page: &Page) {
    page.script::<()>("window.isSameDocument = true; return null;", &[]);
    page.click(update_text("en", "load"));
    page.until("the page has reloaded", |page| page.script("return !window.isSameDocument", &[]));
    page.state();
}

#[test]
fn an_update_waits_for_the_user() {
    let copy = public_copy("update");
    let page = open_cached(&copy.serve("max-age=600"));
    rename_crash_button(&copy);
    check_for_update(&page);
    // The old version still comes from the service worker's cache.
    page.reload();
    page.button(t!("button-crash-leader"));
    wait_for_text(&page, update_text("en", "here"));
    let before = page.state();
    accept_update(&page);
    wait_for_text(&page, NEW_LABEL);
    let after = page.state();
    assert!(after.events >= before.events, "the run should continue: {before:#?}, {after:#?}");
}

/// A tab loads some files on demand. They must belong to the version that the tab started with.
#[test]
fn a_tab_keeps_its_version_when_another_tab_updates() {
    let copy = public_copy("tabs");
    let page = open_cached(&copy.serve("no-store"));
    let first_tab = page.window();
    page.script::<()>("window.open(location.href); return null;", &[]);
    page.until("there are two tabs", |page| page.windows().len() == 2);
    let other = page.windows().into_iter().find(|window| *window != first_tab);
    page.switch_to_window(&other.expect("there is a second window"));
    page.state();
    copy.deploy_update("search-worker_bg.wasm", |_| "another version".to_owned());
    check_for_update(&page);
    accept_update(&page);
    let is_new = |page: &Page| -> bool {
        let script = "const response = await fetch(deployed('search-worker_bg.wasm'));
            return (await response.text()) === 'another version';";
        page.script(script, &[])
    };
    assert!(is_new(&page), "the other tab has the new version");

    page.close_window();
    page.switch_to_window(&first_tab);
    page.press(&["x"]);
    page.find("tab", t!("search-title")).click();
    page.click(t!("search-start"));
    page.until("the search has ended", |page| pattern!("search-nothing").is_in(&page.body()));
    assert!(!is_new(&page), "this tab keeps its version");
    accept_update(&page);
    assert!(is_new(&page));
}

/// Returns a release whose page has this attribute. With `worker`, it has an earlier release's service worker.
fn release(name: &str, worker: Option<&str>) -> SiteCopy {
    let copy = SiteCopy::new(name);
    copy.deploy_update("index.html", |page| {
        page.replace("<html ", &format!("<html data-release=\"{name}\" "))
    });
    copy.rewrite("service-worker.js", |current| {
        let files = current
            .lines()
            .find(|line| line.starts_with("const FILES"))
            .expect("it lists the files");
        let worker =
            worker.map_or(current.clone(), |worker| worker.replace("const FILES = {};", files));
        let worker = worker.replace("const VERSION = \"", &format!("const VERSION = \"{name}"));
        worker.replace("isLoopback = ", "isLoopback = false && ")
    });
    copy
}

#[test]
fn the_address_of_a_room_leads_to_the_current_page_and_other_tabs_go_on() {
    let earlier = release("first", Some(include_str!("scripts/service_worker_0_3_0.js")));
    let mut host = RoomHost::start();
    host.deploy(earlier.dir());
    let mut page = Page::open_with_service_worker(&host.url, "?lang=en&seed=42");
    page.until("the page is cached", |page| {
        page.script("return !!navigator.serviceWorker.controller;", &[])
    });
    let shown = |page: &Page| -> String {
        page.script("return document.documentElement.dataset.release ?? '';", &[])
    };
    let talk = page.window();
    for name in ["second", "third"] {
        let next = release(name, None);
        host.deploy(next.dir());
        let (_presenter, code) = open_room(&host, "seed=7");
        page.script::<()>(
            &format!("window.open('?lang=en&room={code}', '_blank', 'noopener'); return null;"),
            &[],
        );
        page.until("there are two tabs", |page| page.windows().len() == 2);
        let other = page.windows().into_iter().find(|window| *window != talk);
        page.switch_to_window(&other.expect("there is a second window"));
        page.until("the tab has the host's page", |page| shown(page) == name);
        page.until("the app has started", |page| page.count("#opening") == 0);
        page = enter_room(page, "Ann");
        page.close_window();
        page.switch_to_window(&talk);
    }
    page.click(t!("button-lessons"));
    page.find("searchbox", t!("lessons-search"));
    assert_eq!(shown(&page), "first");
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
