//! How soon the page answers a hand, on a processor that is four times slower: going through a run on
//! the tape, and opening what is printed.

use cluster::history::Run;
use cluster::{Mode, Settings};
use serde_json::{Value, json};
use share::{Saved, Shown, View, link};

use crate::driver::{Browser, setting};
use crate::{open, page, print, print_at_most, quantile, slow_down, wait_for};

/// How many times slower than this machine.
const SLOWNESS: u32 = 4;

/// How many moments the run has, and in how many frames the hand goes through it.
const MOMENTS: u64 = 10_000;
const FRAMES: u32 = 300;

/// No frame should take longer, in milliseconds.
const MOST_FRAME_MS: f64 = 50.0;

/// Goes through the whole run and back to its start with a finger on the tape; leaves how long it took
/// from frame to frame.
const SCRUB: &str = "
    const [frames] = arguments;
    window.gaps = null;
    const strip = document.querySelector('.tape-strip');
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

/// Opens the props; leaves how soon the first page was drawn, and how soon all were, in milliseconds.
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

/// Measures both.
pub fn measure(browser: &Browser) {
    let fragment = link::to_fragment(&run()).expect("a run without acts makes a short link");
    open(browser, &format!("{}{fragment}", setting("RAFT_WORKSHOP_URL")));
    let is_there = "return document.querySelector('[data-role=leader]') && true";
    wait_for::<bool>(browser, "the run", is_there);
    // The tape comes with the second part of the program; drawing that is loading, not scrubbing.
    wait_for::<bool>(browser, "the tape", "return document.querySelector('.tape-strip') && true");
    browser.script::<()>("await new Promise((go) => requestIdleCallback(go));", &[]);
    slow_down(browser, SLOWNESS);
    browser.script::<Value>(SCRUB, &[json!(FRAMES)]);
    let mut gaps: Vec<f64> = wait_for(browser, "the hand", "return window.gaps");
    print("scrubbing, frame, median ms", quantile(&mut gaps, 0.5));
    print("scrubbing, frame, 95th percentile ms", quantile(&mut gaps, 0.95));
    // The browser's clock is off by a tenth of a millisecond on purpose.
    print_at_most("scrubbing, frame, worst ms", quantile(&mut gaps, 1.0).round(), MOST_FRAME_MS);

    slow_down(browser, 1);
    open(browser, &page("seed=7"));
    wait_for::<bool>(browser, "a leader", is_there);
    slow_down(browser, SLOWNESS);
    browser.script::<Value>(PRINT, &[]);
    let (first, all): (f64, f64) = wait_for(browser, "the props", "return window.drawn");
    print("props, first page drawn, ms", first);
    print("props, all pages drawn, ms", all);
    slow_down(browser, 1);
}

/// A run in which nobody does anything, looked at from its end.
fn run() -> Saved {
    let run =
        Run { settings: Settings::default(), start: None, acts: Vec::new(), moments: MOMENTS };
    let end = run.play(|_, _| ()).expect("nothing in it can be refused");
    let shown = Shown { place: MOMENTS, at: end.now(), mode: Mode::Flow, view: View::Table };
    Saved { run, shown, bookmarks: Vec::new(), name: None }
}
