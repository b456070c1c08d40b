//! Measures how long the election experiment takes in the page, and whether it drops frames. The
//! experiment crashes the leader in many trials and measures the downtime, as in §9.3 of the paper.
//!
//! `cargo xtask bench experiment` builds and serves the page and runs this benchmark in Chromium.
//! Each result is printed as a `name: value` line. The time is measured from the click on Run until
//! the last trial is shown, so it includes starting the worker.

#[path = "../driver.rs"]
#[allow(dead_code, reason = "shared with the browser tests, which use the rest")]
mod driver;

use std::thread::sleep;
use std::time::{Duration, Instant};

use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use driver::{Browser, required_env};

/// The number of runs per timeout range, each in a freshly loaded page.
const RUNS: usize = 5;

/// The time limit for loading the page, and for each run.
const DEADLINE: Duration = Duration::from_secs(120);

/// A script that enters a timeout range and clicks Run. When the experiment has finished, it stores
/// the duration of every frame in `window.frameMs`.
const RUN: &str = "
    const field = document.querySelector('.experiment [name=timeout]');
    field.value = arguments[0];
    field.dispatchEvent(new Event('input', { bubbles: true }));
    const gaps = [];
    let last;
    const frame = () => {
        const now = performance.now();
        gaps.push(now - last);
        last = now;
        if (document.querySelector('[data-series=finished]')) window.frameMs = gaps;
        else requestAnimationFrame(frame);
    };
    requestAnimationFrame(() => {
        last = performance.now();
        document.querySelector('.experiment .main').click();
        requestAnimationFrame(frame);
    });
    return null;
";

fn main() {
    let browser = Browser::start();
    let size = json!({ "width": 1920, "height": 1080, "deviceScaleFactor": 1, "mobile": false });
    browser.devtools("Emulation.setDeviceMetricsOverride", size);
    for timeout in ["150-300", "150-155", "150-150"] {
        let runs: Vec<Vec<f64>> = (0..RUNS).map(|_| frames(&browser, timeout)).collect();
        let mut totals: Vec<f64> = runs.iter().map(|frames| frames.iter().sum()).collect();
        totals.sort_by(f64::total_cmp);
        let frames = runs.concat();
        let longest = frames.iter().copied().fold(0.0, f64::max);
        // At 60 Hz, a frame is due every 16.7 ms. One that takes 1.5 times as long counts as
        // dropped.
        let dropped = frames.iter().filter(|ms| **ms > 25.0).count();
        let name = format!("page, 1,000 trials at {timeout} ms");
        println!("{name}, median ms: {:.0}", totals[RUNS / 2]);
        println!("{name}, longest frame ms: {longest:.1}");
        println!("{name}, dropped frames of {}: {dropped}", frames.len());
    }
}

/// Runs the experiment once and returns the duration of each frame, in milliseconds.
fn frames(browser: &Browser, timeout: &str) -> Vec<f64> {
    let url = format!("{}?experiment", required_env("RAFT_WORKSHOP_URL"));
    browser
        .post("url", &json!({ "url": url }))
        .unwrap_or_else(|error| panic!("cannot open {url}: {error}"));
    wait_for::<bool>(browser, "return document.querySelector('.experiment .main') && true");
    browser.script::<Value>(RUN, &[json!(timeout)]);
    wait_for(browser, "return window.frameMs ?? null")
}

fn wait_for<T: DeserializeOwned>(browser: &Browser, script: &str) -> T {
    let start = Instant::now();
    loop {
        sleep(Duration::from_millis(500));
        if let Some(value) = browser.script(script, &[]) {
            return value;
        }
        assert!(start.elapsed() < DEADLINE, "timed out: {script}");
    }
}
