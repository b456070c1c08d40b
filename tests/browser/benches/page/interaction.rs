//! Measures input latency with the CPU throttled 4×, for two actions: scrubbing the timeline, and
//! opening the print preview of the props (the paper cards for the role-play).

use cluster::history::Run;
use cluster::{Mode, Settings};
use serde_json::{Value, json};
use share::{Saved, Shown, View, link};

use crate::driver::{Browser, required_env};
use crate::{open, page, print, print_at_most, quantile, throttle_cpu, wait_for};

/// The CPU throttling factor.
const CPU_THROTTLING: u32 = 4;

/// The number of events in the simulation that we scrub through.
const EVENTS: u64 = 10_000;
/// The number of frames that the scrubbing gesture lasts.
const FRAMES: u32 = 300;

/// The target for the slowest frame, in milliseconds.
const MAX_FRAME_MS: f64 = 50.0;

/// A script that drags the timeline from its end to its start and back. It stores the frame times
/// in `window.gaps`.
const SCRUB: &str = "
    const [frames] = arguments;
    window.gaps = null;
    const strip = document.querySelector('.timeline-strip');
    const { left, width, top } = strip.getBoundingClientRect();
    const touch = (kind, share) => strip.dispatchEvent(new PointerEvent(kind, {
        pointerId: 1, isPrimary: true, bubbles: true, clientX: left + share * (width - 1), clientY: top + 2,
    }));
    const gaps = [];
    let last = null;
    touch('pointerdown', 1);
    const frame = at => {
        if (last !== null) gaps.push(at - last);
        last = at;
        if (gaps.length === frames) { touch('pointerup', 0); window.gaps = gaps; return; }
        touch('pointermove', Math.abs(1 - 2 * gaps.length / frames));
        requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
    return null;
";

/// A script that opens the print preview. It stores two times in `window.drawn`: the milliseconds
/// until the first page is drawn, and until all pages are.
const PRINT: &str = "
    window.drawn = null;
    const pages = () => document.querySelectorAll('.props-page:has(.props-piece)').length;
    const painted = () => new Promise(go => requestAnimationFrame(() => setTimeout(go)));
    const start = performance.now();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'p', bubbles: true }));
    (async () => {
        while (!pages()) await painted();
        await painted();
        const first = performance.now() - start;
        while (pages() < 29) await painted();
        await painted();
        window.drawn = [first, performance.now() - start];
    })();
    return null;
";

/// Runs both measurements.
pub fn measure(browser: &Browser) {
    let fragment = link::to_fragment(&run()).expect("a run without actions fits in a link");
    open(browser, &format!("{}{fragment}", required_env("RAFT_WORKSHOP_URL")));
    let has_leader = "return document.querySelector('[data-role=leader]') && true";
    wait_for::<bool>(browser, "the run", has_leader);
    browser.script::<()>("await new Promise((go) => requestIdleCallback(go));", &[]);
    throttle_cpu(browser, CPU_THROTTLING);
    browser.script::<Value>(SCRUB, &[json!(FRAMES)]);
    let mut gaps: Vec<f64> = wait_for(browser, "the end of scrubbing", "return window.gaps");
    print("scrubbing, frame, median ms", quantile(&mut gaps, 0.5));
    print("scrubbing, frame, 95th percentile ms", quantile(&mut gaps, 0.95));
    // Round the result, because browsers deliberately add about 0.1 ms of jitter to their clocks.
    print_at_most("scrubbing, frame, worst ms", quantile(&mut gaps, 1.0).round(), MAX_FRAME_MS);

    throttle_cpu(browser, 1);
    open(browser, &page("seed=7"));
    wait_for::<bool>(browser, "a leader", has_leader);
    throttle_cpu(browser, CPU_THROTTLING);
    browser.script::<Value>(PRINT, &[]);
    let (first, all): (f64, f64) = wait_for(browser, "the props", "return window.drawn");
    print("props, first page drawn, ms", first);
    print("props, all pages drawn, ms", all);
    throttle_cpu(browser, 1);
}

/// Returns a saved simulation without user actions, which opens at its last event.
fn run() -> Saved {
    let run =
        Run { settings: Settings::default(), start: None, commands: Vec::new(), steps: EVENTS };
    let end = run.play(|_, _| ()).expect("a run without actions is valid");
    let shown =
        Shown { position: EVENTS, at: end.now(), mode: Mode::Flow, view: View::Cluster.into() };
    Saved::new(run, shown)
}
