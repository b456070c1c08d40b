//! Measures how smoothly the space-time diagram scrolls for a run of 100,000 events.
//!
//! `cargo xtask bench diagram` builds and serves the page and runs this benchmark in Chromium. Each
//! result is printed as a `name: value` line. Frame times depend on the machine, so a plain list
//! with the same number of rows is measured as a baseline.

#[path = "../driver.rs"]
#[allow(dead_code, reason = "shared with the browser tests, which use the rest")]
mod driver;

use std::thread::sleep;
use std::time::{Duration, Instant};

use cluster::history::Run;
use cluster::{Mode, Settings};
use serde_json::{Value, json};
use share::{Saved, Shown, View, link};

use driver::{Browser, required_env};

/// The number of rows in the diagram.
const ROWS: u64 = 100_000;

/// The time limit for replaying the run, and for each scroll.
const DEADLINE: Duration = Duration::from_secs(60);

/// A script that builds the baseline: a list of plain text rows, as many as the diagram has.
const LIST: &str = "
    document.body.innerHTML = '<div class=\"diagram-scroll\" style=\"height:800px;overflow:auto\"></div>';
    const rows = Array.from({ length: arguments[0] }, (_, nth) =>
        `<div style=\"height:31px\">${nth}: something happened here, and there is a word about it</div>`);
    document.querySelector('.diagram-scroll').innerHTML = rows.join('');
    return null;
";

/// A script that scrolls by `pixels` per frame, or jumps to random positions if `pixels` is 0. It
/// stores the frame times in `window.frameMs`.
const SCROLL: &str = "
    const [frames, pixels] = arguments;
    const view = document.querySelector('.diagram-scroll');
    window.frameMs = null;
    const gaps = [];
    let last = null, seed = 1;
    const anywhere = () => (seed = seed * 16807 % 2147483647) / 2147483647 * view.scrollHeight;
    view.scrollTop = 0;
    const frame = at => {
        if (last !== null) gaps.push(at - last);
        last = at;
        if (gaps.length === frames) { window.frameMs = gaps; return; }
        view.scrollTop = pixels ? view.scrollTop + pixels : anywhere();
        requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
    return null;
";

fn main() {
    let browser = Browser::start();
    let size = json!({ "width": 1920, "height": 1080, "deviceScaleFactor": 1, "mobile": false });
    browser.devtools("Emulation.setDeviceMetricsOverride", size);
    browser.devtools("Performance.enable", json!({}));

    open(&browser, "about:blank");
    browser.script::<Value>(LIST, &[json!(ROWS)]);
    let list = PATTERNS.map(|(_, frames, pixels)| scroll(&browser, frames, pixels));

    let fragment = link::to_fragment(&long_run()).expect("a run without actions fits in a link");
    let start = Instant::now();
    open(&browser, &format!("{}{fragment}", required_env("RAFT_WORKSHOP_URL")));
    wait_for_run(&browser);
    print("open the run, s", start.elapsed().as_secs_f64());
    let height = "return document.querySelector('.diagram-scroll').scrollHeight";
    let height: u64 = browser.script(height, &[]);
    assert!(height > ROWS * 20, "the diagram is too short for all rows: {height} px");
    for ((name, frames, pixels), list) in PATTERNS.into_iter().zip(list) {
        let diagram = scroll(&browser, frames, pixels);
        print(&format!("{name}: frame, median ms"), diagram.median_ms);
        print(&format!("{name}: frame, 99th percentile ms"), diagram.p99_ms);
        print(&format!("{name}: main thread per frame, ms"), diagram.busy_ms);
        print(&format!("{name}: plain list, frame, median ms"), list.median_ms);
        print(&format!("{name}: plain list, frame, 99th percentile ms"), list.p99_ms);
        print(&format!("{name}: plain list, main thread per frame, ms"), list.busy_ms);
        print(
            &format!("{name}: main thread, relative to the plain list"),
            diagram.busy_ms / list.busy_ms,
        );
    }
    let nodes: f64 = browser.script("return document.querySelectorAll('.diagram *').length", &[]);
    print("elements in the document, of 100,000 rows", nodes);
}

/// Returns a saved simulation of [`ROWS`] events without user actions. It opens in the diagram
/// view, at the last event.
fn long_run() -> Saved {
    let run = Run { settings: Settings::default(), start: None, commands: Vec::new(), steps: ROWS };
    let end = run.play(|_, _| ()).expect("a run without actions is valid");
    let shown =
        Shown { position: ROWS, at: end.now(), mode: Mode::Flow, view: View::Diagram.into() };
    Saved::new(run, shown)
}

/// The scrolling patterns: name, number of frames, and pixels per frame (0 for random jumps).
const PATTERNS: [(&str, u32, u32); 3] =
    [("slow scrolling", 300, 12), ("fast scrolling", 300, 120), ("jumping anywhere", 100, 0)];

fn print(name: &str, value: f64) {
    println!("{name}: {value:.2}");
}

fn open(browser: &Browser, url: &str) {
    browser
        .post("url", &json!({ "url": url }))
        .unwrap_or_else(|error| panic!("cannot open {url}: {error}"));
}

fn wait_for_run(browser: &Browser) {
    let start = Instant::now();
    let script = "return Boolean(document.querySelector('.strip [data-arrow]'))";
    while !browser.script::<bool>(script, &[]) {
        assert!(start.elapsed() < DEADLINE, "the run was not shown");
        sleep(Duration::from_millis(100));
    }
}

/// Frame time statistics.
struct Frames {
    median_ms: f64,
    p99_ms: f64,
    /// The main thread's mean busy time per frame.
    busy_ms: f64,
}

fn scroll(browser: &Browser, frames: u32, pixels: u32) -> Frames {
    let before = busy_seconds(browser);
    browser.script::<Value>(SCROLL, &[json!(frames), json!(pixels)]);
    let start = Instant::now();
    let mut gaps: Vec<f64> = loop {
        if let Some(gaps) = browser.script("return window.frameMs", &[]) {
            break gaps;
        }
        assert!(start.elapsed() < DEADLINE, "scrolling did not finish");
        sleep(Duration::from_millis(200));
    };
    let busy_ms = (busy_seconds(browser) - before) * 1000.0 / f64::from(frames);
    gaps.sort_by(f64::total_cmp);
    let quantile = |fraction: f64| gaps[(gaps.len() as f64 * fraction) as usize];
    Frames { median_ms: quantile(0.5), p99_ms: quantile(0.99), busy_ms }
}

/// Returns the main thread's total busy time, in seconds.
fn busy_seconds(browser: &Browser) -> f64 {
    let response = browser.devtools("Performance.getMetrics", json!({}));
    let mut metrics = response["metrics"].as_array().into_iter().flatten();
    let metric = metrics.find(|metric| metric["name"] == "TaskDuration");
    metric.and_then(|metric| metric["value"].as_f64()).expect("Chromium reports this metric")
}
