//! A pool of browsers from which each test borrows a tab. Browsers are reused because starting one
//! takes longer than most tests do.

use std::env;
use std::fs::{self, File};
use std::io::Write;
use std::ops::Deref;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::Instant;

use serde_json::{Value, json};

use crate::driver::{Browser, required_env};

/// The browsers that no test is using. Each comes with the handle of its *anchor*, the initial
/// window, which stays open so that the browser does not exit.
static IDLE: Mutex<Vec<(Browser, String)>> = Mutex::new(Vec::new());

/// The number of tabs opened so far.
static OPENED: AtomicU64 = AtomicU64::new(0);

/// The host in the URL that `cargo xtask test browser` provides.
const HOST: &str = "127.0.0.1";

/// A script that turns off layout for the whole page.
const SKIP_LAYOUT: &str = "document.body?.style.setProperty('content-visibility', 'hidden');";

/// A tab in a pooled browser, isolated as if it had its own browser. Each tab loads the page from a
/// new origin, so it shares no storage, caches, workers or broadcast channels with earlier tests.
/// Emulation settings end with the tab.
pub struct Tab {
    /// The browser and its anchor window, or `None` once the browser is back in the pool.
    borrowed: Option<(Browser, String)>,
    /// Whether the browser goes back to the pool afterwards.
    is_shared: bool,
    /// The page's URL.
    url: String,
    opened: Instant,
}

impl Tab {
    /// Opens an empty tab in an idle browser, or in a new one.
    ///
    /// # Panics
    /// Panics if no tab can be opened.
    pub fn open() -> Self {
        Self::open_at(&required_env("RAFT_WORKSHOP_URL"))
    }

    /// Opens an empty tab for the page at the given local URL.
    ///
    /// # Panics
    /// Panics if no tab can be opened.
    pub fn open_at(address: &str) -> Self {
        let idle = IDLE.lock().unwrap_or_else(PoisonError::into_inner).pop();
        Self::open_in(idle.unwrap_or_else(|| with_anchor(start_headless_shell())), true, address)
    }

    /// Opens an empty tab in a dedicated, full Chromium. Tests need this for `file:` URLs, which
    /// all share one origin, and for app installation, which the headless shell lacks.
    ///
    /// # Panics
    /// Panics if no tab can be opened.
    pub fn dedicated() -> Self {
        Self::dedicated_at(&required_env("RAFT_WORKSHOP_URL"))
    }

    /// Like [`dedicated`](Self::dedicated), for the page at the given local URL.
    pub fn dedicated_at(address: &str) -> Self {
        Self::open_in(with_anchor(Browser::start()), false, address)
    }

    fn open_in((browser, anchor): (Browser, String), is_shared: bool, address: &str) -> Self {
        let opened = browser.post("window/new", &json!({ "type": "tab" }));
        let opened = opened.unwrap_or_else(|error| panic!("cannot open a tab: {error}"));
        switch_to(&browser, &handle(&opened["handle"]));
        // Discard anything logged since the previous tab closed.
        browser.log("browser");
        browser.log("performance");
        let nth = OPENED.fetch_add(1, Ordering::Relaxed);
        let url = address.replacen(HOST, &format!("tab-{nth}.localhost"), 1);
        Self { borrowed: Some((browser, anchor)), is_shared, url, opened: Instant::now() }
    }

    /// Returns the page's URL for this tab.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Returns the handles of this tab and of the windows opened from it.
    ///
    /// # Panics
    /// Panics if the command fails.
    pub fn windows(&self) -> Vec<String> {
        let windows = self.get("window/handles").ok();
        let windows = windows.and_then(|it| serde_json::from_value::<Vec<String>>(it).ok());
        let mut windows = windows.expect("the browser lists its windows");
        let anchor = self.borrowed.as_ref().map(|(_, anchor)| anchor);
        windows.retain(|window| Some(window) != anchor);
        windows
    }

    /// Switches to another window.
    ///
    /// # Panics
    /// Panics if there is no such window.
    pub fn switch_to(&self, window: &str) {
        switch_to(self, window);
    }
}

impl Tab {
    /// Appends this tab's lifetime to a file. `cargo xtask test browser` reads that file to list
    /// the slowest tests.
    fn record_time(&self) {
        let times = env::var("RAFT_WORKSHOP_TIMES").ok();
        let times =
            times.and_then(|path| File::options().create(true).append(true).open(path).ok());
        let (thread, seconds) = (thread::current(), self.opened.elapsed().as_secs_f64());
        if let Some((mut times, test)) = times.zip(thread.name()) {
            // The timings are only informational, so ignore errors.
            let _ = times.write_all(format!("{seconds:.1} {test}\n").as_bytes());
        }
    }
}

impl Deref for Tab {
    type Target = Browser;

    fn deref(&self) -> &Browser {
        let (browser, _) = self.borrowed.as_ref().expect("the browser is only returned on drop");
        browser
    }
}

impl Drop for Tab {
    fn drop(&mut self) {
        self.record_time();
        // A failed test leaves its browser in an unknown state, so close it instead of reusing it.
        if thread::panicking() || !self.is_shared {
            return;
        }
        for window in self.windows() {
            self.switch_to(&window);
            // Turn layout off first. Closing a window restores its real size, which would trigger a
            // needless layout.
            self.evaluate::<()>(SKIP_LAYOUT, &[]);
            self.close_window();
        }
        let Some((browser, anchor)) = self.borrowed.take() else { return };
        switch_to(&browser, &anchor);
        IDLE.lock().unwrap_or_else(PoisonError::into_inner).push((browser, anchor));
    }
}

/// Starts Chromium's headless shell, or the full browser if the shell is not installed.
///
/// The shell has the same engine but no browser UI, which saves a third of the time. It runs in
/// single-process mode, so a new tab starts no process and reuses the fonts and the WebAssembly
/// that earlier tabs have loaded.
fn start_headless_shell() -> Browser {
    let Ok(shell) = env::var("RAFT_WORKSHOP_HEADLESS_SHELL") else { return Browser::start() };
    let browser = Browser::start_binary(&shell, &["--single-process", "--remote-debugging-pipe"]);
    keep_modules_compiled(&browser);
    browser
}

/// Compiles the WebAssembly modules in the anchor window and keeps them there. Tabs share a
/// module's machine code as long as any tab refers to it, so later tabs need not compile it.
fn keep_modules_compiled(browser: &Browser) {
    let files = fs::read_dir(required_env("RAFT_WORKSHOP_DIST")).expect("the page is built");
    let names = files.filter_map(|file| file.ok()?.file_name().into_string().ok());
    let modules: Vec<String> = names.filter(|name| name.ends_with(".wasm")).collect();
    // Any same-origin file that the browser displays as text will do.
    let address = format!("{}service-worker.js", required_env("RAFT_WORKSHOP_URL"));
    let opened = browser.post("url", &json!({ "url": address }));
    opened.unwrap_or_else(|error| panic!("cannot open {address}: {error}"));
    browser.script::<()>(
        "const compile = (name) => WebAssembly.compileStreaming(fetch(name));
         window.programs = await Promise.all(arguments[0].map(compile));",
        &[json!(modules)],
    );
}

/// Pairs a browser with its initial window, which keeps it open.
fn with_anchor(browser: Browser) -> (Browser, String) {
    let anchor = browser.get("window").unwrap_or_else(|error| panic!("no window: {error}"));
    (browser, handle(&anchor))
}

fn switch_to(browser: &Browser, window: &str) {
    let switched = browser.post("window", &json!({ "handle": window }));
    switched.unwrap_or_else(|error| panic!("cannot switch windows: {error}"));
}

fn handle(window: &Value) -> String {
    window.as_str().expect("a window has a handle").to_owned()
}
