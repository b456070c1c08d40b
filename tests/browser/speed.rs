//! Tests the playback speed and its controls.

use crate::catalog::t;
use crate::page::Page;

/// Measures simulated seconds per second on the page.
fn pace(page: &Page) -> f64 {
    page.script(include_str!("scripts/pace.js"), &[])
}

fn speed_label(page: &Page) -> String {
    page.texts("[data-action=speed] .button-name").concat()
}

#[test]
fn the_buttons_change_the_speed() {
    let page = Page::open("seed=42");
    page.state();
    assert_eq!(speed_label(&page), t!("speed-auto"));
    page.click(t!("button-faster"));
    page.click(t!("speed-auto-scaled", percent = 200));
    page.click(t!("speed-auto"));
    for factor in [50, 20, 10] {
        page.click(t!("button-faster"));
        assert_eq!(speed_label(&page), t!("speed-fixed", factor = factor));
    }
    check_pace(&page, 10.0);
    for factor in [20, 50, 100, 200] {
        page.click(t!("button-slower"));
        assert_eq!(speed_label(&page), t!("speed-fixed", factor = factor));
    }
    check_pace(&page, 200.0);
    page.click(t!("speed-fixed", factor = 200));
    assert_eq!(speed_label(&page), t!("speed-auto"));
    page.click("Pause");
    page.state();
    assert_eq!(pace(&page), 0.0);
}

#[test]
fn auto_speed_fast_forwards_from_a_crash_to_the_first_timeout() {
    let page = Page::open("seed=1&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "0"]);
    page.click("Crash leader");
    let script = concat!(include_str!("scripts/until_timeout.js"), "return [elapsed, hadSign];");
    let (elapsed_ms, had_indicator): (u32, bool) = page.script(script, &[]);
    assert!(had_indicator, "the fast-forward indicator never appeared");
    assert!(elapsed_ms <= 4_000, "the first timeout took {elapsed_ms} ms");
    assert_eq!(page.count(".clock-sign"), 0, "the election is fast-forwarded");
}

fn check_pace(page: &Page, factor: f64) {
    let pace = pace(page) * factor;
    assert!((0.9..=1.1).contains(&pace), "the speed is {pace} times the expected 1 : {factor}");
}

#[test]
fn nine_servers_keep_working_at_real_time_speed() {
    let page = Page::open("seed=42&speed=1&servers=9");
    page.wait_for_leader();
    for _ in 0..3 {
        page.click("Client request");
        page.wait_until("the entry is committed", |state| {
            state.has_converged() && state.servers.iter().all(|server| server.commit > 0)
        });
    }
}

#[test]
fn no_frames_are_requested_while_paused() {
    let wants_frame = |page: &Page| page.script::<bool>("return wantsFrame();", &[]);
    let page = Page::open("seed=42");
    assert!(wants_frame(&page));
    page.click("Pause");
    page.until("no frame is requested", |page| !wants_frame(page));
    let paused = page.state();
    page.click("Play");
    page.wait_until("playback is running", |state| state.time_us > paused.time_us);
}

#[test]
fn seeking_back_never_paints_the_old_time() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.click("Pause");
    page.find("slider", "").focus();
    page.script::<()>(
        "const app = document.querySelector('.app');
         window.times = [];
         const record = () => app.dataset.events === '0' && times.push(+app.dataset.timeUs);
         new MutationObserver(record).observe(app, { attributeFilter: ['data-time-us'] });",
        &[],
    );
    page.press(&["Home"]);
    page.wait_until("the run is at its start", |state| state.time_us == 0);
    let times: Vec<u64> = page.script("return times;", &[]);
    assert_eq!(times.iter().max(), Some(&0));
}
