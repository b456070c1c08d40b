//! Measures memory use and dropped frames while the page runs unattended at full speed.
//!
//! `cargo xtask bench soak` builds and serves the page and runs this benchmark in Chromium for one
//! minute. Set `RAFT_WORKSHOP_SOAK_MINUTES=60` for an hour. Each result is printed as a
//! `name: value` line. The number of dropped frames is the shortfall from 60 frames per second. The
//! JavaScript heap is measured after garbage collection, at the start and at the end. WebAssembly
//! memory is separate from that heap and never shrinks.

#[path = "../driver.rs"]
#[allow(dead_code, reason = "shared with the browser tests, which use the rest")]
mod driver;

use std::env;
use std::thread::sleep;
use std::time::Duration;

use serde_json::json;

use driver::{Browser, required_env};

/// The time that the page runs before measuring starts.
const WARM_UP: Duration = Duration::from_secs(20);

/// A script that runs before the page's own scripts and saves a reference to the WebAssembly
/// memory.
const WATCH: &str = "
    const instantiate = WebAssembly.instantiateStreaming;
    WebAssembly.instantiateStreaming = async (...all) => {
        const program = await instantiate.apply(WebAssembly, all);
        window.wasmMemory = program.instance.exports.memory;
        return program;
    };
";

const MINUTE: Duration = Duration::from_secs(60);

/// A script that counts frames and records the longest gap between two of them.
const COUNT: &str = "
    window.frames = 0; window.longest = 0;
    let last = performance.now();
    const count = at => {
        frames += 1; longest = Math.max(longest, at - last); last = at;
        requestAnimationFrame(count);
    };
    requestAnimationFrame(count);
    return performance.now();
";

fn main() {
    let minutes = env::var("RAFT_WORKSHOP_SOAK_MINUTES").ok().and_then(|text| text.parse().ok());
    let minutes: u32 = minutes.unwrap_or(1);
    let browser = Browser::start();
    browser.devtools("Page.enable", json!({}));
    browser.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH }));
    let url = format!("{}?seed=7&speed=1", required_env("RAFT_WORKSHOP_URL"));
    browser.post("url", &json!({ "url": url })).expect("the page opens");
    sleep(WARM_UP);
    let start = measure(&browser);
    print_memory("start", &start);
    let from: f64 = browser.script(COUNT, &[]);
    for minute in 1..=minutes {
        sleep(MINUTE);
        if minute % 10 == 0 && minute < minutes {
            print_memory(&format!("after {minute} min"), &measure(&browser));
        }
    }
    let (to, frames, longest): (f64, f64, f64) =
        browser.script("return [performance.now(), frames, longest]", &[]);
    let end = measure(&browser);
    print_memory("end", &end);
    let expected = (to - from) / 1e3 * 60.0;
    println!("minutes: {:.1}", (to - from) / 60e3);
    println!("heap at the end / at the start: {:.2}", end.heap_mb / start.heap_mb);
    println!("frames: {frames:.0}");
    println!("frames dropped, %: {:.2}", (expected - frames).max(0.0) / expected * 100.0);
    println!("longest time without a frame, ms: {longest:.0}");
}

struct Memory {
    events: f64,
    heap_mb: f64,
    wasm_mb: f64,
}

fn print_memory(when: &str, memory: &Memory) {
    println!("{when}, events: {:.0}", memory.events);
    println!("{when}, heap after collection, MB: {:.1}", memory.heap_mb);
    println!("{when}, WebAssembly memory, MB: {:.1}", memory.wasm_mb);
}

fn measure(browser: &Browser) -> Memory {
    browser.devtools("HeapProfiler.collectGarbage", json!({}));
    let usage = browser.devtools("Runtime.getHeapUsage", json!({}));
    let events: String =
        browser.script("return document.querySelector('.app').dataset.events", &[]);
    Memory {
        events: events.parse().unwrap_or(f64::NAN),
        heap_mb: usage["usedSize"].as_f64().unwrap_or(f64::NAN) / 1e6,
        wasm_mb: browser.script::<f64>("return wasmMemory.buffer.byteLength", &[]) / 1e6,
    }
}
