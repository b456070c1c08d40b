//! Tabs to test in. Starting a browser takes longer than most tests, so the tests share some.

use std::env;
use std::fs::{self, File};
use std::io::Write;
use std::ops::Deref;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::Instant;

use serde_json::{Value, json};

use crate::driver::{Browser, setting};

/// Browsers that no test uses at the moment, each with the window that keeps it open.
static IDLE: Mutex<Vec<(Browser, String)>> = Mutex::new(Vec::new());

/// How many tabs there have been.
static OPENED: AtomicU64 = AtomicU64::new(0);

/// The host that `cargo xtask test browser` names in the page's address.
const HOST: &str = "127.0.0.1";

/// Has the browser lay out nothing of a page.
pub const LOOK_AWAY: &str = "document.body?.style.setProperty('content-visibility', 'hidden');";

/// A tab in a browser that tests use one after the other, as good as a browser of its own: it
/// finds the page at an address where nobody has been before, and with the address go storage, caches,
/// workers, and who hears whom; with the tab goes what was set on it.
pub struct Tab {
    /// The browser, and the empty window that keeps it open; `None` once it is given back.
    borrowed: Option<(Browser, String)>,
    /// Whether others use the browser afterwards.
    is_shared: bool,
    /// The page's address.
    url: String,
    opened: Instant,
}

impl Tab {
    /// Opens an empty tab, in a browser that waits for one or in a new one.
    ///
    /// # Panics
    /// If there is none to be had.
    pub fn open() -> Self {
        Self::open_at(&setting("RAFT_WORKSHOP_URL"))
    }

    /// Opens an empty tab for the page at this address of the machine.
    ///
    /// # Panics
    /// If there is none to be had.
    pub fn open_at(address: &str) -> Self {
        let idle = IDLE.lock().unwrap_or_else(PoisonError::into_inner).pop();
        Self::open_in(idle.unwrap_or_else(|| with_keeper(start_lightest())), true, address)
    }

    /// Opens an empty tab in a whole Chromium that nobody else uses: all files have the same address, and the
    /// headless shell installs no apps.
    ///
    /// # Panics
    /// If there is none to be had.
    pub fn alone() -> Self {
        Self::open_in(with_keeper(Browser::start()), false, &setting("RAFT_WORKSHOP_URL"))
    }

    fn open_in((browser, keeper): (Browser, String), is_shared: bool, address: &str) -> Self {
        let opened = browser.post("window/new", &json!({ "type": "tab" }));
        let opened = opened.unwrap_or_else(|failure| panic!("no tab opens: {failure}"));
        look_at(&browser, &handle(&opened["handle"]));
        // Since the last tab closed.
        browser.log("browser");
        browser.log("performance");
        let nth = OPENED.fetch_add(1, Ordering::Relaxed);
        let url = address.replacen(HOST, &format!("tab-{nth}.localhost"), 1);
        Self { borrowed: Some((browser, keeper)), is_shared, url, opened: Instant::now() }
    }

    /// Where the page is for this tab.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The tab and the windows that were opened from it.
    ///
    /// # Panics
    /// If the browser does not tell.
    pub fn windows(&self) -> Vec<String> {
        let windows = self.get("window/handles").ok();
        let windows = windows.and_then(|it| serde_json::from_value::<Vec<String>>(it).ok());
        let mut windows = windows.expect("a browser tells its windows");
        let keeper = self.borrowed.as_ref().map(|(_, keeper)| keeper);
        windows.retain(|window| Some(window) != keeper);
        windows
    }

    /// Looks at another window.
    ///
    /// # Panics
    /// If there is no such window.
    pub fn look_at(&self, window: &str) {
        look_at(self, window);
    }
}

impl Tab {
    /// Tells `cargo xtask test browser` how long a test had the tab, where it asks.
    fn tell_time(&self) {
        let times = env::var("RAFT_WORKSHOP_TIMES").ok();
        let times =
            times.and_then(|path| File::options().create(true).append(true).open(path).ok());
        let (thread, seconds) = (thread::current(), self.opened.elapsed().as_secs_f64());
        if let Some((mut times, test)) = times.zip(thread.name()) {
            // A time that is not written is missing from a list, no more.
            let _ = times.write_all(format!("{seconds:.1} {test}\n").as_bytes());
        }
    }
}

impl Deref for Tab {
    type Target = Browser;

    fn deref(&self) -> &Browser {
        let (browser, _) = self.borrowed.as_ref().expect("it is given back when dropped only");
        browser
    }
}

impl Drop for Tab {
    fn drop(&mut self) {
        self.tell_time();
        // After a test that failed nobody knows what state its browser is in: it is closed.
        if thread::panicking() || !self.is_shared {
            return;
        }
        for window in self.windows() {
            self.look_at(&window);
            // As it closes it gets its own size back, and would be laid out for that.
            self.evaluate::<()>(LOOK_AWAY, &[]);
            self.close_window();
        }
        let Some((browser, keeper)) = self.borrowed.take() else { return };
        look_at(&browser, &keeper);
        IDLE.lock().unwrap_or_else(PoisonError::into_inner).push((browser, keeper));
    }
}

/// Chromium's headless shell where there is one: the same engine, but no windows and toolbars that take a third of the
/// time. In one process, a tab starts no other one and finds fonts loaded and programs compiled.
fn start_lightest() -> Browser {
    let Ok(shell) = env::var("RAFT_WORKSHOP_HEADLESS_SHELL") else { return Browser::start() };
    let browser = Browser::start_program(&shell, &["--single-process", "--remote-debugging-pipe"]);
    keep_programs_compiled(&browser);
    browser
}

/// Tabs share the machine code of equal WebAssembly for as long as one of them holds it.
fn keep_programs_compiled(browser: &Browser) {
    let files = fs::read_dir(setting("RAFT_WORKSHOP_DIST")).expect("the page is built");
    let names = files.filter_map(|file| file.ok()?.file_name().into_string().ok());
    let programs: Vec<String> = names.filter(|name| name.ends_with(".wasm")).collect();
    // Any file of the site that is only shown.
    let address = format!("{}offline.js", setting("RAFT_WORKSHOP_URL"));
    let opened = browser.post("url", &json!({ "url": address }));
    opened.unwrap_or_else(|failure| panic!("{address} does not open: {failure}"));
    browser.script::<()>(
        "const compile = (name) => WebAssembly.compileStreaming(fetch(name));
         window.programs = await Promise.all(arguments[0].map(compile));",
        &[json!(programs)],
    );
}

/// A browser, and the window that keeps it open.
fn with_keeper(browser: Browser) -> (Browser, String) {
    let keeper = browser.get("window").unwrap_or_else(|failure| panic!("no window: {failure}"));
    (browser, handle(&keeper))
}

fn look_at(browser: &Browser, window: &str) {
    let turned = browser.post("window", &json!({ "handle": window }));
    turned.unwrap_or_else(|failure| panic!("cannot turn to another window: {failure}"));
}

fn handle(window: &Value) -> String {
    window.as_str().expect("a window has a handle").to_owned()
}
