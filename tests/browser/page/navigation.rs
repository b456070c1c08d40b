//! Opens the page, navigates, and switches between windows.

use std::cell::Cell;
use std::env;
use std::path::Path;

use serde_json::json;

use super::emulation::REDUCED_MOTION;
use super::screen::{PROJECTOR, Screen};
use super::session::Page;
use crate::driver::required_env;
use crate::tab::Tab;

/// A script that disables service workers. Every test uses a new origin, so without this script,
/// every test that lasts more than a few seconds would install a worker that downloads and caches
/// all files.
const NO_SERVICE_WORKER: &str = "delete Navigator.prototype.serviceWorker;";

/// Returns how much extra time may pass on the page before each frame that a test waits for.
fn lag_ms() -> u32 {
    let Ok(lag) = env::var("RAFT_WORKSHOP_LAG_MS") else { return 0 };
    lag.parse().expect("RAFT_WORKSHOP_LAG_MS must be a whole number")
}

impl Page {
    /// Opens the page at projector size with a query string such as `seed=42&servers=5&speed=10`.
    pub fn open(query: &str) -> Self {
        Self::open_on(PROJECTOR, query)
    }

    /// Opens the page on the given screen.
    pub fn open_on(screen: Screen, query: &str) -> Self {
        Self::open_with(screen, &[], query)
    }

    /// Opens the page with emulated media features, such as
    /// [`REDUCED_MOTION`].
    pub fn open_with(screen: Screen, features: &[(&str, &str)], query: &str) -> Self {
        Self::open_in(Tab::open(), screen, features, query)
    }

    /// Opens the page from the `raft-workshop serve` process at `address`.
    pub fn visit(address: &str, screen: Screen, query: &str) -> Self {
        Self::open_in(Tab::open_at(address), screen, &[], query)
    }

    /// Like [`visit`](Self::visit), with reduced motion.
    pub fn visit_with_reduced_motion(address: &str, screen: Screen, query: &str) -> Self {
        Self::open_in(Tab::open_at(address), screen, REDUCED_MOTION, query)
    }

    /// Opens the page at `address` without waiting for the app, which may never start. `suffix` is
    /// appended to the URL.
    pub fn visit_without_waiting(address: &str, screen: Screen, suffix: &str) -> Self {
        let page = Self::empty(Tab::open_at(address), screen);
        page.navigate(suffix);
        page
    }

    pub(super) fn empty(browser: Tab, screen: Screen) -> Self {
        let page = Self {
            browser,
            screen: Cell::new(screen),
            has_pending_input: Cell::new(false),
            is_framed: Cell::new(false),
        };
        page.resize(screen);
        // A tab that WebDriver opens does not have the focus until it gets real input, and a page
        // without the focus receives no focus events. A user's tab always has it.
        page.browser.devtools("Emulation.setFocusEmulationEnabled", json!({ "enabled": true }));
        page
    }

    fn open_in(browser: Tab, screen: Screen, features: &[(&str, &str)], query: &str) -> Self {
        let page = Self::empty(browser, screen);
        page.emulate_media(features);
        let lag = format!("const LAG_MS = {};", lag_ms());
        let calm = include_str!("../scripts/calm.js");
        page.add_init_script(&[&lag, calm, NO_SERVICE_WORKER].concat());
        // Ask for uncompressed files. Over loopback, decompression costs more time than it saves.
        let uncompressed = json!({ "headers": { "Accept-Encoding": "identity" } });
        page.browser.devtools("Network.setExtraHTTPHeaders", uncompressed);
        page.navigate(&format!("?{query}"));
        page.state();
        // Lessons load separately, and the page shows a fresh cluster until they arrive.
        if query.contains("lesson=") && !query.contains("embed") {
            page.until("the lesson in the URL is open", |page| {
                page.script("return !!document.querySelector('[data-lesson]');", &[])
            });
        }
        page
    }

    /// Opens the page at `address` with its service worker enabled, in a browser of its own.
    /// `suffix` is appended to the URL.
    pub fn open_with_service_worker(address: &str, suffix: &str) -> Self {
        let page = Self::empty(Tab::dedicated_at(address), PROJECTOR);
        page.go_to(suffix);
        page
    }

    /// Calls `prepare` and then opens the page without waiting for the app, which may never start.
    /// The test must drain the expected errors with [`browser_errors`](Self::browser_errors).
    pub fn open_prepared(screen: Screen, prepare: impl FnOnce(&Self), suffix: &str) -> Self {
        let page = Self::empty(Tab::open(), screen);
        prepare(&page);
        page.navigate(suffix);
        page
    }

    /// Opens the single-file build from disk, with `suffix` appended to its URL.
    pub fn open_file(screen: Screen, suffix: &str) -> Self {
        let page = Self::empty(Tab::dedicated(), screen);
        let file = Path::new(&required_env("RAFT_WORKSHOP_DIST")).join("raft-workshop.html");
        let address = format!("file://{}{suffix}", file.display());
        let opened = page.browser.post("url", &json!({ "url": address }));
        opened.unwrap_or_else(|error| panic!("cannot open the file: {error}"));
        page.state();
        page
    }

    /// Loads the page again in the same tab, with a query or fragment appended to its URL.
    pub fn go_to(&self, suffix: &str) {
        // Go through about:blank, since changing only the fragment would not reload the page.
        for address in ["about:blank".to_owned(), format!("{}{suffix}", self.browser.url())] {
            let opened = self.browser.post("url", &json!({ "url": address }));
            opened.unwrap_or_else(|error| panic!("cannot open the page: {error}"));
        }
        self.state();
    }

    /// Navigates to the page's URL plus `suffix`, without waiting for a cluster to appear.
    pub fn navigate(&self, suffix: &str) {
        let address = format!("{}{suffix}", self.browser.url());
        let opened = self.browser.post("url", &json!({ "url": address }));
        opened.unwrap_or_else(|error| panic!("cannot open the page: {error}"));
    }

    /// Reloads the page and waits for it to render.
    pub fn reload(&self) {
        let done = self.browser.post("refresh", &json!({}));
        done.unwrap_or_else(|error| panic!("cannot reload the page: {error}"));
        self.state();
    }

    /// Goes `back` or `forward` in the browser's history.
    pub fn navigate_history(&self, direction: &str) {
        let done = self.send_input(direction, &json!({}));
        done.unwrap_or_else(|error| panic!("cannot go {direction}: {error}"));
    }

    /// Opens an HTML file and switches to its first iframe.
    pub fn open_frame_in(&self, file: &Path) {
        let address = format!("file://{}", file.display());
        let opened = self.browser.post("url", &json!({ "url": address }));
        opened.unwrap_or_else(|error| panic!("cannot open {address}: {error}"));
        let entered = self.browser.post("frame", &json!({ "id": 0 }));
        entered.unwrap_or_else(|error| panic!("{address} has no frame: {error}"));
        self.is_framed.set(true);
    }

    /// Returns the handle of the current window.
    pub fn window(&self) -> String {
        self.browser
            .get("window")
            .ok()
            .and_then(|it| Some(it.as_str()?.to_owned()))
            .expect("there is a current window")
    }

    /// Returns the handles of the page's window and of all windows opened from it.
    pub fn windows(&self) -> Vec<String> {
        self.browser.windows()
    }

    pub fn switch_to_window(&self, window: &str) {
        self.browser.switch_to(window);
    }

    /// Closes the current window.
    pub fn close_window(&self) {
        self.browser.close_window();
    }
}
