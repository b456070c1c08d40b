//! Measures the load time on an emulated phone, up to the first paint and up to the moment when the
//! whole main view is drawn. The baseline is the time that an empty page takes to download the
//! same files.

use serde_json::json;

use crate::driver::{Browser, required_env};
use crate::{open, page, print, print_at_most, quantile, throttle_cpu, wait_for};

/// A mobile connection: 1.6 Mbit/s with a 150 ms round trip.
const BYTES_PER_S: u32 = 200_000;
const LATENCY_MS: u32 = 150;

/// The CPU throttling factor.
const CPU_THROTTLING: u32 = 4;

/// The number of times to load the page. The median is reported.
pub const LOADS: usize = 3;

/// The target for the first paint, in seconds.
const PAINT_S: f64 = 1.0;
/// The target for drawing the main view, in seconds.
const SERVER_S: f64 = 3.5;

/// A script that returns when the first paint happened and when the first server was drawn, in
/// milliseconds.
const FIRST_SEEN: &str = "
    const paint = performance.getEntriesByName('first-contentful-paint')[0]?.startTime;
    return paint && firstSeen.server ? [paint, firstSeen.server] : null;
";

/// A script that checks whether all of the page's code has loaded. We wait for that before the next
/// measurement, because an unfinished download would compete for bandwidth and could block the next
/// request for the same file.
const IS_LOADED: &str = "
    return document.querySelector('[data-deferred=here]') ? true : null;
";

/// A script that downloads the given files in parallel and returns the elapsed milliseconds.
const DOWNLOAD: &str = "
    const start = performance.now();
    const all = arguments[0].map(file => fetch(file).then(it => it.arrayBuffer()));
    return Promise.all(all).then(() => performance.now() - start);
";

/// Measures the first load, which fetches the given files.
pub fn measure(browser: &Browser, files: &[String]) {
    emulate_phone(browser);
    let (mut paints, mut servers, mut downloads) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..LOADS {
        open(browser, "about:blank");
        open(browser, &page("seed=7"));
        let (paint, server): (f64, f64) = wait_for(browser, "the first server", FIRST_SEEN);
        paints.push(paint / 1000.0);
        servers.push(server / 1000.0);
        let _: bool = wait_for(browser, "the deferred module", IS_LOADED);
        // The baseline needs an idle page on the same origin. Any file that the browser displays as
        // plain text will do.
        open(browser, &format!("{}service-worker.js", required_env("RAFT_WORKSHOP_URL")));
        downloads.push(browser.script::<f64>(DOWNLOAD, &[json!(files)]) / 1000.0);
    }
    stop_emulating(browser);
    let [paint, server, download] =
        [paints, servers, downloads].map(|mut seconds| quantile(&mut seconds, 0.5));
    print_at_most("phone, first contentful paint, s", paint, PAINT_S);
    print_at_most("phone, main view drawn, s", server, SERVER_S);
    print("phone, the same bytes on an empty page, s", download);
    print("phone, first contentful paint, relative to the empty page", paint / download);
    print("phone, main view drawn, relative to the empty page", server / download);
}

/// Disables the cache, and throttles the network and the CPU.
pub fn emulate_phone(browser: &Browser) {
    browser.devtools("Network.setCacheDisabled", json!({ "cacheDisabled": true }));
    throttle_network(browser, LATENCY_MS, BYTES_PER_S.into());
    throttle_cpu(browser, CPU_THROTTLING);
}

/// Undoes [`emulate_phone`].
pub fn stop_emulating(browser: &Browser) {
    throttle_cpu(browser, 1);
    throttle_network(browser, 0, -1);
    browser.devtools("Network.setCacheDisabled", json!({ "cacheDisabled": false }));
}

/// Throttles the network. A rate of -1 means unlimited.
fn throttle_network(browser: &Browser, latency_ms: u32, bytes_per_s: i64) {
    browser.devtools(
        "Network.emulateNetworkConditions",
        json!({
            "offline": false, "latency": latency_ms,
            "downloadThroughput": bytes_per_s, "uploadThroughput": bytes_per_s,
        }),
    );
}
