//! Measures CPU use and frame rate during playback at several speeds. The baseline is an empty page
//! with eight moving boxes.

use std::thread::sleep;
use std::time::Duration;

use serde_json::{Value, json};

use crate::driver::Browser;
use crate::{open, page, print, print_at_least, quantile};

/// The time that the page runs before measuring starts, long enough for the first election.
pub const WARM_UP: Duration = Duration::from_secs(6);

/// The duration of each measurement.
pub const MEASURED: Duration = Duration::from_secs(10);

/// The playback speeds, in wall-clock seconds per simulated second.
pub const SPEEDS: [u32; 3] = [100, 10, 1];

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
    }
}

fn measure_load(browser: &Browser) -> Load {
    sleep(WARM_UP);
    browser.script::<Value>(COUNT, &[]);
    let before = metrics(browser);
    sleep(MEASURED);
    let after = metrics(browser);
    let mut frames: Vec<f64> = browser.script("return frameMs", &[]);
    let seconds = after.0 - before.0;
    Load {
        main_thread_percent: (after.1 - before.1) / seconds * 100.0,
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
