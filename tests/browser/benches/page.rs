//! Measures the built page: download size, time to the first election, the times to load and
//! to join a room on a mobile network, CPU use during playback, and input latency.
//!
//! `cargo xtask bench page` builds and serves the page and runs this benchmark in Chromium. Each
//! result is printed as a `name: value` line, followed by its target if it has one. Timings depend
//! on the machine, so an empty page is measured in the same browser as a baseline.

#[path = "../driver.rs"]
#[allow(dead_code, reason = "shared with the browser tests, which use the rest")]
mod driver;
#[path = "page/interaction.rs"]
mod interaction;
#[path = "page/joining.rs"]
mod joining;
#[path = "page/phone.rs"]
mod phone;
#[path = "page/playback.rs"]
mod playback;
#[path = "page/raster.rs"]
mod raster;
#[path = "page/talk.rs"]
mod talk;

use std::thread::sleep;
use std::time::{Duration, Instant};

use serde::de::DeserializeOwned;
use serde_json::json;

use driver::{Browser, required_env};

/// The time limit for any wait.
const DEADLINE: Duration = Duration::from_secs(60);

/// A script that runs before the page's own scripts and records when the first server, candidate
/// and leader appear.
const WATCH: &str = "
    window.firstSeen = {};
    const see = () => {
        if (!('server' in firstSeen) && document.querySelector('.app:has([data-server]) [data-log-row]')) {
            requestAnimationFrame(() => firstSeen.server ??= performance.now());
        }
        for (const role of ['candidate', 'leader']) {
            if (!(role in firstSeen) && document.querySelector(`[data-role=${role}]`)) {
                requestAnimationFrame(() => firstSeen[role] ??= performance.now());
            }
        }
    };
    new MutationObserver(see).observe(document, {
        subtree: true, childList: true, attributes: true, attributeFilter: ['data-role'],
    });
";

fn main() {
    raster::measure();
    let browser = Browser::start();
    use_projector(&browser);
    browser.devtools("Performance.enable", json!({}));
    browser.devtools("Page.enable", json!({}));
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH }));
    // Disable the service worker, or we would measure the disk rather than the network.
    browser.devtools("Network.enable", json!({}));
    browser.devtools("Network.setBypassServiceWorker", json!({ "bypass": true }));
    browser.devtools("Network.setBlockedURLs", json!({ "urls": [format!("*{OFFLINE_SCRIPT}*")] }));

    open(&browser, &page("seed=7"));
    first_election(&browser);
    let files = first_visit(&browser);
    phone::measure(&browser, &files);
    joining::measure(&browser);
    playback::measure(&browser);
    interaction::measure(&browser);
    talk::measure(&browser);
}

/// Gives the page the size of a projector.
fn use_projector(browser: &Browser) {
    let size = json!({ "width": 1920, "height": 1080, "deviceScaleFactor": 1, "mobile": false });
    browser.devtools("Emulation.setDeviceMetricsOverride", size);
}

fn print(name: &str, value: f64) {
    println!("{name}: {value:.2}");
}

/// Prints a result and whether it meets its target of at most `max`.
fn print_at_most(name: &str, value: f64, max: f64) {
    println!("{name}: {value:.2} (target: at most {max}, {})", verdict(value <= max));
}

/// Prints a result and whether it meets its target of at least `min`. The comparison uses the
/// rounded value, to allow for clock error.
fn print_at_least(name: &str, value: f64, min: f64) {
    println!("{name}: {value:.2} (target: at least {min}, {})", verdict(value.round() >= min));
}

fn verdict(is_met: bool) -> &'static str {
    if is_met { "met" } else { "NOT met" }
}

fn page(query: &str) -> String {
    format!("{}?{query}", required_env("RAFT_WORKSHOP_URL"))
}

fn open(browser: &Browser, url: &str) {
    browser
        .post("url", &json!({ "url": url }))
        .unwrap_or_else(|error| panic!("cannot open {url}: {error}"));
}

/// Polls a script until it returns a value other than null.
fn wait_for<T: DeserializeOwned>(browser: &Browser, what: &str, script: &str) -> T {
    let start = Instant::now();
    loop {
        if let Some(found) = browser.script::<Option<T>>(script, &[]) {
            return found;
        }
        assert!(start.elapsed() < DEADLINE, "timed out waiting for {what}");
        sleep(Duration::from_millis(100));
    }
}

/// Returns the given quantile of the values.
fn quantile(values: &mut [f64], fraction: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    let nth = (values.len() as f64 * fraction) as usize;
    values.get(nth.min(values.len().saturating_sub(1))).copied().unwrap_or(f64::NAN)
}

/// Slows the CPU down by the given factor.
fn throttle_cpu(browser: &Browser, factor: u32) {
    browser.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": factor }));
}

/// Prints the time from navigation until the first candidate and the first leader are drawn.
fn first_election(browser: &Browser) {
    let both = "return firstSeen.leader ? [firstSeen.candidate, firstSeen.leader] : null";
    let (candidate, leader): (f64, f64) = wait_for(browser, "an election", both);
    print("first candidate drawn, s", candidate / 1000.0);
    print("first leader drawn, s", leader / 1000.0);
}

/// The start of the name of the script that registers the service worker.
const OFFLINE_SCRIPT: &str = "/offline-";

/// Prints the Brotli size of every file that a first visit fetches, including those that load after
/// the first paint. Returns the files' URLs.
fn first_visit(browser: &Browser) -> Vec<String> {
    let mut files: Vec<String> = browser.script(
        "return [location.href, ...performance.getEntriesByType('resource').map(it => it.name)]",
        &[],
    );
    files.retain(|file| !file.contains(OFFLINE_SCRIPT));
    let mut total = 0;
    for file in &files {
        let request = ureq::get(file).header("Accept-Encoding", "br");
        let mut response = request.call().expect("the file is still served");
        let compressed = response.body_mut().read_to_vec().expect("the body is readable");
        let name = file.rsplit('/').next().unwrap_or(file);
        println!("{name}, brotli bytes: {}", compressed.len());
        total += compressed.len();
    }
    println!("first visit, including deferred files, brotli bytes: {total}");
    files
}
