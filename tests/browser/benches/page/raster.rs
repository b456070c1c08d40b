//! Measures the CPU time that rasterizing takes during playback, at several speeds.
//!
//! It comes from Chromium's trace, because the threads that rasterize also compile WebAssembly and
//! collect garbage. Tracing slows the page down, so this uses browsers of its own.

use std::thread::sleep;

use serde_json::{Value, json};

use crate::driver::Browser;
use crate::playback::{MEASURED, SPEEDS, WARM_UP};
use crate::{open, page, print, print_at_most, use_projector};

/// The category of the trace that has the raster tasks.
const CATEGORY: &str = "disabled-by-default-devtools.timeline";

/// Measures each speed, also relative to the first.
pub fn measure() {
    let preferences =
        json!({ "enableNetwork": false, "enablePage": false, "traceCategories": CATEGORY });
    let mut slowest = None;
    for factor in SPEEDS {
        // ChromeDriver returns no more raster tasks after the first measurement in a browser.
        let browser = Browser::start_logging("", &[], &preferences);
        use_projector(&browser);
        open(&browser, &page(&format!("seed=7&speed={factor}")));
        sleep(WARM_UP);
        browser.log("performance");
        sleep(MEASURED);
        let percent = raster_percent(&browser.log("performance"));
        print(&format!("1:{factor} raster, % of a core"), percent);
        let ratio = percent / *slowest.get_or_insert(percent);
        print_at_most(&format!("1:{factor} raster, relative to 1:100"), ratio, 1.0);
    }
}

/// Returns the share of a core that the raster tasks in a performance log have used.
fn raster_percent(log: &[Value]) -> f64 {
    let messages = log
        .iter()
        .filter_map(|entry| serde_json::from_str::<Value>(entry["message"].as_str()?).ok());
    let events = messages.map(|mut message| message["message"]["params"].take());
    let tasks: Vec<Value> = events.filter(|event| event["name"] == "RasterTask").collect();
    assert!(!tasks.is_empty(), "the trace has no raster task");
    let cpu_us: f64 = tasks.iter().filter_map(|task| task["tdur"].as_f64()).sum();
    cpu_us / MEASURED.as_micros() as f64 * 100.0
}
