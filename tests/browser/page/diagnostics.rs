//! Runs when a test drops its [`Page`]. A passing test is checked for console warnings and failed
//! requests, and a failing test gets a screenshot.

use std::collections::BTreeMap;
use std::thread;

use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};

use super::screen::SET_METRICS;
use super::session::{Page, origin};

impl Page {
    /// Drains the console warnings and the failed or cross-origin requests logged since the last
    /// call.
    pub fn browser_errors(&self) -> Vec<String> {
        let console = self.browser.log("browser");
        // Ignore the warning about unused preloads, which appears whenever a busy machine starts
        // the app late.
        let is_preload_warning = |line: &&Value| {
            line["message"].as_str().is_some_and(|it| it.contains("preloaded using link preload"))
        };
        let warnings = console
            .iter()
            .filter(|line| matches!(line["level"].as_str(), Some("SEVERE" | "WARNING")))
            .filter(|line| !is_preload_warning(line))
            .filter_map(|line| Some(format!("console: {}", line["message"].as_str()?)));
        warnings.chain(self.failed_requests()).collect()
    }

    fn failed_requests(&self) -> Vec<String> {
        let origin = origin(self.browser.url());
        let mut addresses = BTreeMap::new();
        let mut failed = Vec::new();
        for line in self.browser.log("performance") {
            let message = line["message"].as_str().unwrap_or_default();
            let event: Value = serde_json::from_str(message).expect("the performance log is JSON");
            let event = &event["message"];
            let params = &event["params"];
            let request = params["requestId"].as_str().unwrap_or_default().to_owned();
            match event["method"].as_str() {
                Some("Network.requestWillBeSent") => {
                    let url = params["request"]["url"].as_str().unwrap_or_default().to_owned();
                    // These schemes do not touch the network.
                    let local_schemes = ["data:", "blob:", "file:"];
                    let is_same_origin = url.starts_with(&origin)
                        || local_schemes.iter().any(|scheme| url.starts_with(scheme));
                    if !is_same_origin {
                        failed.push(format!("cross-origin request to {url}"));
                    }
                    addresses.insert(request, url);
                }
                Some("Network.responseReceived") => {
                    let status = params["response"]["status"].as_u64();
                    if status.is_some_and(|status| status >= 400) {
                        failed.push(format!("{} returned status {status:?}", addresses[&request]));
                    }
                }
                // Closing or reloading a window cancels its downloads, which is not a failure.
                Some("Network.loadingFailed") if params["canceled"] != true => {
                    let address = addresses.get(&request);
                    failed.push(format!("{address:?} failed: {}", params["errorText"]));
                }
                _ => {}
            }
        }
        failed
    }

    /// Returns the whole window as a PNG file.
    pub fn screenshot(&self) -> Option<Vec<u8>> {
        let show_all = json!({ "cmd": SET_METRICS, "params": self.screen.get().metrics() });
        self.browser.post("goog/cdp/execute", &show_all).ok()?;
        BASE64_STANDARD.decode(self.browser.get("screenshot").ok()?.as_str()?).ok()
    }

    /// Saves a screenshot to help debug a failed test.
    fn save_screenshot(&self) {
        let name = thread::current().name().unwrap_or("test").replace("::", "-");
        // A test may have several pages, so add the tab's host name to keep the file names
        // distinct.
        let (_, tab) = self.browser.url().split_once("//").unwrap_or_default();
        let tab = tab.split('.').next().unwrap_or_default();
        let path = format!("{}/{name}-{tab}.png", env!("CARGO_TARGET_TMPDIR"));
        match self.screenshot().map(|screenshot| std::fs::write(&path, screenshot)) {
            Some(Ok(())) => eprintln!("saved a screenshot to {path}"),
            _ => eprintln!("could not save a screenshot"),
        }
    }
}

impl Drop for Page {
    fn drop(&mut self) {
        if thread::panicking() {
            self.save_screenshot();
            return;
        }
        let browser_errors = self.browser_errors();
        assert!(browser_errors.is_empty(), "the browser logged problems: {browser_errors:#?}");
    }
}
