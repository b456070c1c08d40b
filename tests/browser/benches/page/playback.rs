//! Measures CPU use and frame rate during playback at several speeds. The baseline is an empty page
//! with eight moving boxes.

use std::fs;
use std::path::Path;
use std::thread::sleep;
use std::time::Duration;

use serde_json::{Value, json};

use crate::driver::Browser;
use crate::{open, page, print, print_at_least, print_at_most, quantile};

/// The time that the page runs before measuring starts, long enough for the first election.
const WARM_UP: Duration = Duration::from_secs(6);

/// The duration of each measurement.
const MEASURED: Duration = Duration::from_secs(10);

/// The playback speeds, in wall-clock seconds per simulated second. The raster time at each speed
/// is also reported relative to that at the first speed.
const SPEEDS: [u32; 3] = [100, 10, 1];

/// The target frame rate.
const FRAMES_PER_S: f64 = 60.0;

/// A script that builds the baseline page.
const BOXES: &str = "
    document.body.replaceChildren(...Array.from({ length: 8 }, () => {
        const box = document.createElement('div');
        box.style = 'position:absolute;width:200px;height:60px;background:#888;will-change:transform';
        return box;
    }));
    const move = at => {
        [...document.body.children].forEach((box, nth) => {
            box.style.transform = `translate(${(at / 10 + nth * 90) % 1600}px, ${nth * 100}px)`;
        });
        requestAnimationFrame(move);
    };
    requestAnimationFrame(move);
";

/// A script that starts recording the time spent in each animation frame callback.
const COUNT: &str = "
    if (!window.frameMs) {
        const request = window.requestAnimationFrame.bind(window);
        window.requestAnimationFrame = paint => request(at => {
            const start = performance.now();
            paint(at);
            frameMs.push(performance.now() - start);
        });
    }
    window.frameMs = [];
    return null;
";

/// The load that a page puts on the browser.
struct Load {
    main_thread_percent: f64,
    /// The CPU use of the raster threads, if the OS reports it.
    raster_percent: Option<f64>,
    frame_ms_median: f64,
    frame_ms_p99: f64,
    frames_per_s: f64,
}

/// Measures the baseline and then the page.
pub fn measure(browser: &Browser) {
    open(browser, "about:blank");
    browser.script::<Value>(BOXES, &[]);
    let boxes = measure_load(browser);
    print("eight moving boxes, main thread %", boxes.main_thread_percent);
    print("eight moving boxes, frames/s", boxes.frames_per_s);
    let mut slow_raster = None;
    for factor in SPEEDS {
        open(browser, &page(&format!("seed=7&speed={factor}")));
        let page = measure_load(browser);
        let name = format!("1:{factor}");
        print(&format!("{name} main thread %"), page.main_thread_percent);
        let ratio = page.main_thread_percent / boxes.main_thread_percent;
        print(&format!("{name} main thread, relative to the boxes"), ratio);
        print(&format!("{name} script per frame, median ms"), page.frame_ms_median);
        print(&format!("{name} script per frame, 99th percentile ms"), page.frame_ms_p99);
        print_at_least(&format!("{name} frames/s"), page.frames_per_s, FRAMES_PER_S);
        print(
            &format!("{name} frames/s, relative to the boxes"),
            page.frames_per_s / boxes.frames_per_s,
        );
        if let Some(raster) = page.raster_percent {
            print(&format!("{name} raster, % of a core"), raster);
            let slow = *slow_raster.get_or_insert(raster);
            print_at_most(&format!("{name} raster, relative to 1:100"), raster / slow, 1.0);
        }
    }
}

fn measure_load(browser: &Browser) -> Load {
    sleep(WARM_UP);
    browser.script::<Value>(COUNT, &[]);
    let (before, raster_before) = (metrics(browser), raster_s(browser));
    sleep(MEASURED);
    let (after, raster_after) = (metrics(browser), raster_s(browser));
    let mut frames: Vec<f64> = browser.script("return frameMs", &[]);
    let seconds = after.0 - before.0;
    Load {
        main_thread_percent: (after.1 - before.1) / seconds * 100.0,
        raster_percent: raster_before
            .zip(raster_after)
            .map(|(before, after)| (after - before) / seconds * 100.0),
        frame_ms_median: quantile(&mut frames, 0.5),
        frame_ms_p99: quantile(&mut frames, 0.99),
        frames_per_s: frames.len() as f64 / seconds,
    }
}

/// Returns the browser's clock and the main thread's total busy time, in seconds.
fn metrics(browser: &Browser) -> (f64, f64) {
    let response = browser.devtools("Performance.getMetrics", json!({}));
    let metric = |name: &str| {
        let metrics = response["metrics"].as_array();
        let metric = metrics.and_then(|all| all.iter().find(|metric| metric["name"] == name));
        metric.and_then(|metric| metric["value"].as_f64()).expect("Chromium reports this metric")
    };
    (metric("Timestamp"), metric("TaskDuration"))
}

/// The name of the threads on which Chromium rasterizes when it has no GPU. Linux truncates thread
/// names to 15 characters. These threads also collect garbage and compile code, but that work is
/// negligible after the warm-up.
const RASTER_THREAD: &str = "ThreadPoolForeg";

/// The number of clock ticks per second. `/proc` reports CPU time in ticks.
const TICKS_PER_S: f64 = 100.0;

/// Returns the CPU seconds that this browser's renderers have spent rasterizing. Only works on
/// Linux.
fn raster_s(browser: &Browser) -> Option<f64> {
    let response = browser.devtools("Browser.getBrowserCommandLine", json!({}));
    let mut arguments = response["arguments"].as_array()?.iter().filter_map(Value::as_str);
    // The profile directory in the command line identifies this browser's processes.
    let profile_dir = arguments.find(|argument| argument.starts_with("--user-data-dir="))?;
    let is_renderer = |process: &Path| {
        let command = fs::read(process.join("cmdline")).unwrap_or_default();
        let command = String::from_utf8_lossy(&command);
        command.contains("--type=renderer") && command.contains(profile_dir)
    };
    let processes = fs::read_dir("/proc").ok()?.flatten().map(|entry| entry.path());
    let threads = processes
        .filter(|process| is_renderer(process))
        .filter_map(|process| fs::read_dir(process.join("task")).ok())
        .flat_map(|threads| threads.flatten());
    let ticks = threads.filter_map(|thread| raster_ticks(&thread.path()));
    Some(ticks.sum::<f64>() / TICKS_PER_S)
}

/// Returns a thread's CPU ticks if it is a raster thread.
fn raster_ticks(thread: &Path) -> Option<f64> {
    let line = fs::read_to_string(thread.join("stat")).ok()?;
    // The format is `123 (name) S 1 …`. User and system time are the 12th and 13th fields after the
    // name.
    let (name, rest) = line.split_once('(')?.1.rsplit_once(')')?;
    let mut times = rest.split_whitespace().skip(11).map(str::parse::<f64>);
    (name == RASTER_THREAD).then_some(times.next()?.ok()? + times.next()?.ok()?)
}
