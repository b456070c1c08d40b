//! Measures how quickly a large trace opens on the page, and how smoothly it scrolls. A trace is an
//! event log from another Raft implementation.
//!
//! `cargo xtask bench trace` generates the traces with `crates/trace-check/benches/reading.rs`, builds
//! and serves the page, and runs this benchmark in Chromium. Each result is printed as
//! `name: value`.

#[path = "../driver.rs"]
#[allow(dead_code, reason = "the browser tests use the rest")]
mod driver;

use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use driver::{Browser, ElementId, required_env};

/// The time limit per trace.
const DEADLINE: Duration = Duration::from_secs(300);

/// A script that starts measuring when a file is chosen and stores its results in `figures`.
const MEASURE: &str = "
    const the = (selector) => document.querySelector(selector);
    const all = [];
    // Calls `act` once per frame until it returns false.
    const frames = async (name, act) => {
        const gaps = [];
        for (let last = performance.now(); act(gaps.length); last += gaps.at(-1)) {
            await new Promise(requestAnimationFrame);
            gaps.push(performance.now() - last);
        }
        gaps.sort((one, other) => one - other);
        for (const share of name ? [50, 99] : [])
            all.push([`${name}: frame, ${share}th percentile ms`, gaps[Math.floor(gaps.length * share / 100)] ?? 0]);
    };
    addEventListener('change', async () => {
        const start = performance.now();
        await frames('', () => !the('[data-trace-server]'));
        all.push(['first paint, ms', performance.now() - start]);
        await frames('while reading', () => !the('.trace[data-verdict=ok]'));
        const slider = the('.trace-slider input');
        all.push(['read and checked, lines/s', slider.max * 1000 / (performance.now() - start)]);
        const jump = (nth) => {
            slider.value = nth * 7919 % slider.max;
            return slider.dispatchEvent(new InputEvent('input', { bubbles: true })) && nth < 120;
        };
        await frames('seeking', jump);
        the('.trace').dispatchEvent(new KeyboardEvent('keydown', { key: 'd', bubbles: true }));
        await frames('', () => !the('.trace .diagram-strip'));
        await frames('scrolling the diagram', (nth) => (the('.trace .diagram-scroll').scrollTop -= 120, nth < 300));
        await frames('jumping in the diagram', jump);
        window.figures = all;
    }, { capture: true, once: true });
    return null;
";

fn main() {
    let browser = Browser::start();
    let size = json!({ "width": 1920, "height": 1080, "deviceScaleFactor": 1, "mobile": false });
    browser.devtools("Emulation.setDeviceMetricsOverride", size);
    for name in ["10MB.jsonl", "500MB.jsonl"] {
        let url = format!("{}?trace=", required_env("RAFT_WORKSHOP_URL"));
        browser.post("url", &json!({ "url": url })).expect("the page opens");
        let field = wait_for(&browser, "return document.querySelector('.trace input[type=file]')");
        let field = ElementId::from_json(&field).expect("the script returns an element");
        browser.script::<Value>(MEASURE, &[]);
        let file = json!({ "text": Path::new(env!("CARGO_TARGET_TMPDIR")).join(name) });
        browser.post(&format!("element/{field}/value"), &file).expect("the trace file exists");
        let figures = serde_json::from_value(wait_for(&browser, "return window.figures"));
        let figures: Vec<(String, f64)> = figures.expect("the results are name and value pairs");
        for (label, value) in figures {
            println!("{name}: {label}: {value:.0}");
        }
    }
}

fn wait_for(browser: &Browser, script: &str) -> Value {
    let start = Instant::now();
    loop {
        if let Some(value) = browser.script(script, &[]) {
            return value;
        }
        assert!(start.elapsed() < DEADLINE, "timed out waiting for `{script}`");
        sleep(Duration::from_millis(500));
    }
}
