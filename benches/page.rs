//! How heavy the built page is: what a first visit fetches, how soon the first election is drawn,
//! how soon something is seen on a phone's network, how busy the browser is while the page runs, and
//! how soon the page answers a hand.
//!
//! `cargo xtask bench page` builds and serves the page and runs this in Chromium. Every figure is a
//! line of its own, `name: value`; where there is an aim, it stands behind the figure. What takes time
//! depends on the machine, so the same is measured of an empty page in the same browser, and the ratio
//! printed.

#[path = "../tests/browser/driver.rs"]
#[allow(dead_code, reason = "the tests need more of it")]
mod driver;
#[path = "page/hand.rs"]
mod hand;
#[path = "page/pace.rs"]
mod pace;
#[path = "page/phone.rs"]
mod phone;

use std::thread::sleep;
use std::time::{Duration, Instant};

use serde::de::DeserializeOwned;
use serde_json::json;

use driver::{Browser, setting};

/// How long anything may take at most.
const DEADLINE: Duration = Duration::from_secs(60);

/// Runs before anything of the page: notes when roles first show.
const WATCH: &str = "
    window.firstSeen = {};
    const see = () => {
        if (!('server' in firstSeen) && document.querySelector('[data-server]')) {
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
    let browser = Browser::start();
    let size = json!({ "width": 1920, "height": 1080, "deviceScaleFactor": 1, "mobile": false });
    browser.devtools("Emulation.setDeviceMetricsOverride", size);
    browser.devtools("Performance.enable", json!({}));
    browser.devtools("Page.enable", json!({}));
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH }));
    // The browser must not keep the page: it would be the disk that is measured, not the network.
    browser.devtools("Network.enable", json!({}));
    browser.devtools("Network.setBypassServiceWorker", json!({ "bypass": true }));
    browser.devtools("Network.setBlockedURLs", json!({ "urls": [format!("*/{KEEPER}")] }));

    open(&browser, &page("seed=7"));
    first_election(&browser);
    let files = first_visit(&browser);
    phone::measure(&browser, &files);
    pace::measure(&browser);
    hand::measure(&browser);
}

fn print(name: &str, value: f64) {
    println!("{name}: {value:.2}");
}

/// Prints a figure that should be no larger than that.
fn print_at_most(name: &str, value: f64, most: f64) {
    println!("{name}: {value:.2} (aim: at most {most}, {})", verdict(value <= most));
}

/// Prints a figure that should be no smaller than that, but for what a clock is off.
fn print_at_least(name: &str, value: f64, least: f64) {
    println!("{name}: {value:.2} (aim: at least {least}, {})", verdict(value.round() >= least));
}

fn verdict(is_met: bool) -> &'static str {
    if is_met { "met" } else { "NOT met" }
}

fn page(query: &str) -> String {
    format!("{}?{query}", setting("RAFT_WORKSHOP_URL"))
}

fn open(browser: &Browser, url: &str) {
    browser
        .post("url", &json!({ "url": url }))
        .unwrap_or_else(|failure| panic!("{url} does not open: {failure}"));
}

/// Asks the page until there is an answer.
fn wait_for<T: DeserializeOwned>(browser: &Browser, what: &str, script: &str) -> T {
    let start = Instant::now();
    loop {
        if let Some(found) = browser.script::<Option<T>>(script, &[]) {
            return found;
        }
        assert!(start.elapsed() < DEADLINE, "waited in vain for {what}");
        sleep(Duration::from_millis(100));
    }
}

/// The value below which this share of all lies.
fn quantile(values: &mut [f64], share: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    let nth = (values.len() as f64 * share) as usize;
    values.get(nth.min(values.len().saturating_sub(1))).copied().unwrap_or(f64::NAN)
}

/// Makes the processor so many times slower.
fn slow_down(browser: &Browser, slowness: u32) {
    browser.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": slowness }));
}

/// How soon a candidate and a leader are drawn, from the start of the navigation.
fn first_election(browser: &Browser) {
    let both = "return firstSeen.leader ? [firstSeen.candidate, firstSeen.leader] : null";
    let (candidate, leader): (f64, f64) = wait_for(browser, "an election", both);
    print("first candidate drawn, s", candidate / 1000.0);
    print("first leader drawn, s", leader / 1000.0);
}

/// The script that has the browser keep the page, some seconds after all is there.
const KEEPER: &str = "offline.js";

/// Prints the sizes of the files that a first visit fetches, before and after the first picture, as
/// a server would send them with brotli at its best. Returns their URLs.
fn first_visit(browser: &Browser) -> Vec<String> {
    let mut files: Vec<String> = browser.script(
        "return [location.href, ...performance.getEntriesByType('resource').map(it => it.name)]",
        &[],
    );
    files.retain(|file| !file.ends_with(KEEPER));
    let mut total = 0;
    for file in &files {
        let mut response = ureq::get(file).call().expect("the server that served it still does");
        let bytes = response.body_mut().read_to_vec().expect("a file ends");
        let mut packed = Vec::new();
        let params =
            brotli::enc::BrotliEncoderParams { quality: 11, lgwin: 24, ..Default::default() };
        brotli::BrotliCompress(&mut bytes.as_slice(), &mut packed, &params)
            .expect("memory takes what is written to it");
        let name = file.rsplit('/').next().unwrap_or(file);
        println!("{name}, brotli bytes: {} (of {})", packed.len(), bytes.len());
        total += packed.len();
    }
    println!("first visit, with what comes after the first picture, brotli bytes: {total}");
    files
}
