//! Browser features that tests control through DevTools: network, screen, permissions and printing.

use std::path::Path;

use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};

use super::screen::{SET_METRICS, Screen};
use super::session::{Page, origin};

/// The media features that emulate a preference for reduced motion. With this preference, steps are
/// instant and lessons do not advance by themselves.
pub const REDUCED_MOTION: &[(&str, &str)] = &[("prefers-reduced-motion", "reduce")];

impl Page {
    /// Emulates a poor mobile connection: 400 ms round trip and 400 kbit/s.
    pub fn throttle_network(&self) {
        self.browser.devtools("Network.enable", json!({}));
        self.browser.devtools(
            "Network.emulateNetworkConditions",
            json!({ "offline": false, "latency": 400, "downloadThroughput": 50_000, "uploadThroughput": 50_000 }),
        );
    }

    /// Blocks requests that match any of the patterns, such as `*.wasm`. Replaces earlier patterns.
    pub fn block_urls(&self, addresses: &[&str]) {
        self.browser.devtools("Network.enable", json!({}));
        self.browser.devtools("Network.setBlockedURLs", json!({ "urls": addresses }));
    }

    /// Disables the page's own scripts. Scripts injected by the test still run.
    pub fn disable_javascript(&self) {
        self.browser.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": true }));
    }

    /// Registers a script to run before the page's own on every later load.
    pub fn add_init_script(&self, script: &str) {
        let script = json!({ "source": script });
        self.browser.devtools("Page.addScriptToEvaluateOnNewDocument", script);
    }

    /// Saves downloads to `dir` without asking. The setting does not leak into the next test,
    /// because the driver resets it whenever it switches windows.
    pub fn set_download_dir(&self, dir: &Path) {
        self.browser.devtools(
            "Browser.setDownloadBehavior",
            json!({ "behavior": "allow", "downloadPath": dir }),
        );
    }

    /// Allows the page to read and write the clipboard.
    pub fn grant_clipboard(&self) {
        self.browser.devtools(
            "Browser.grantPermissions",
            json!({ "origin": origin(self.browser.url()), "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] }),
        );
    }

    /// Returns the emulated screen.
    pub fn screen(&self) -> Screen {
        self.screen.get()
    }

    /// Resizes the viewport. The whole page is laid out and clickable, but only one pixel is
    /// rasterized: no test reads pixels, and without a GPU, drawing them takes a third of the test
    /// time.
    pub fn resize(&self, screen @ Screen { touch, .. }: Screen) {
        self.screen.set(screen);
        let mut metrics = screen.metrics();
        metrics["viewport"] = json!({ "x": 0, "y": 0, "width": 1, "height": 1, "scale": 1 });
        // Touch comes first, because it widens the buttons, and texts are fitted only on a resize.
        self.browser.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": touch }));
        self.browser.devtools(SET_METRICS, metrics);
    }

    /// Emulates media features such as `prefers-color-scheme`.
    pub fn emulate_media(&self, features: &[(&str, &str)]) {
        let feature = |&(name, value): &(&str, &str)| json!({ "name": name, "value": value });
        let features: Vec<Value> = features.iter().map(feature).collect();
        self.browser.devtools("Emulation.setEmulatedMedia", json!({ "features": features }));
    }

    /// Returns the reasons why the browser would not install the page as an app.
    pub fn install_errors(&self) -> Vec<String> {
        let answer = self.browser.devtools("Page.getInstallabilityErrors", json!({}));
        let errors = answer["installabilityErrors"].as_array().cloned().unwrap_or_default();
        errors.iter().map(|error| error["errorId"].to_string()).collect()
    }

    /// Prints the page to a PDF at the paper size that its CSS requests. Returns the width and
    /// height of each sheet in points (1/72 inch).
    pub fn print(&self) -> Vec<(f64, f64)> {
        // WebDriver's print command times out after ten seconds, which is too short for fifty pages
        // on a busy machine.
        let printed =
            self.browser.devtools("Page.printToPDF", json!({ "preferCSSPageSize": true }));
        let file = printed["data"].as_str().and_then(|file| BASE64_STANDARD.decode(file).ok());
        let file = file.expect("the browser returns a PDF");
        // Chromium does not compress the page objects: `/MediaBox [0 0 594.96 841.92]`.
        let text = String::from_utf8_lossy(&file);
        let boxes = text.split("/MediaBox").skip(1);
        let size = |after: &str| {
            let numbers = after.trim_start().strip_prefix('[')?.split(']').next()?;
            let mut numbers = numbers.split_whitespace().skip(2).map(str::parse);
            Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
        };
        boxes.map(|after| size(after).expect("a page has a size")).collect()
    }
}
