//! Tests the timeline: seeking, zooming and jumping.

use crate::catalog::{pattern, t};
use crate::page::{PHONE, PROJECTOR, Page, State};

/// Returns the slider's position as a screen reader announces it.
fn value_text(page: &Page) -> String {
    page.script("return document.querySelector('[role=slider]').ariaValueText;", &[])
}

/// Returns the coordinates of a point at the given fraction of the timeline's width.
fn timeline_point(page: &Page, fraction: f64) -> (f64, f64) {
    page.script(
        "const at = document.querySelector('[role=slider]').getBoundingClientRect();
         return [at.left + at.width * arguments[0], at.bottom - 24];",
        &[fraction.into()],
    )
}

fn click_timeline(page: &Page, fraction: f64) {
    let (x, y) = timeline_point(page, fraction);
    page.click_at(x, y);
}

/// Runs through an election, a commit, a crash and a second election, then pauses.
fn play_eventful_run(page: &Page) -> State {
    let leader = page.wait_for_leader().name;
    page.press(&["r"]);
    page.wait_until("the entry is committed", |state| state.servers.iter().all(|s| s.commit == 1));
    page.press(&["c"]);
    let won = page.wait_until("another server is leader", |state| {
        state.leader().is_some_and(|server| server.name != leader && server.term > 1)
    });
    page.wait_until("an event follows the election", |state| state.events > won.events);
    page.press(&["Space"]);
    page.state()
}

#[test]
fn the_slider_seeks_by_keyboard() {
    let page = Page::open("seed=42&speed=5");
    let end = play_eventful_run(&page).events;
    let slider = page.find("slider", t!("timeline-time"));
    slider.focus();
    let at = |keys: &[&str]| {
        page.press(keys);
        page.state().events
    };
    assert_eq!(at(&["ArrowLeft"]), end - 1);
    assert_eq!(at(&["ArrowLeft", "ArrowLeft"]), end - 3);
    assert_eq!(at(&["ArrowRight"]), end - 2);
    assert!(
        ["yes", "no"].iter().any(|leads| pattern!(
            "timeline-now",
            leads = leads,
            place = end - 2,
            all = end
        )
        .matches(&value_text(&page))),
        "{}",
        value_text(&page)
    );
    assert_eq!(at(&["Home"]), 0);
    assert!(page.state().servers.iter().all(|server| server.term == 0));
    assert_eq!(at(&["PageUp"]), 0);
    assert_eq!(at(&["End"]), end);
    assert!(at(&["PageUp"]) < end);
    assert_eq!(at(&["End"]), end);
    page.press(&["Space"]);
    page.wait_until("playback is running", |state| state.playing && state.events > end);
}

#[test]
fn clicking_the_timeline_seeks_on_a_phone() {
    let page = Page::open_on(PHONE, "seed=42&speed=5");
    let end = play_eventful_run(&page).events;
    click_timeline(&page, 0.01);
    page.wait_until("the run is at its start", |state| state.events == 0);
    click_timeline(&page, 0.4);
    page.wait_until("the run is in the middle", |state| (1..end).contains(&state.events));
    assert!(!page.state().playing);
}

#[test]
fn the_timeline_keeps_its_width_while_seeking() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    let right_end = timeline_point(&page, 1.0);
    click_timeline(&page, 0.01);
    page.find("button", t!("timeline-live"));
    assert_eq!(timeline_point(&page, 1.0), right_end);
}

#[test]
fn the_history_updates_when_dragging_stops() {
    let page = Page::open("seed=42&speed=5");
    play_eventful_run(&page);
    page.find("tab", t!("explanation-title")).click();
    assert!(!page.narration().contains(t!("explanation-empty")));
    page.drag(timeline_point(&page, 0.9), timeline_point(&page, 0.01));
    page.wait_until("the run is at its start", |state| state.events == 0);
    page.until("the history is empty", |page| page.narration().contains(t!("explanation-empty")));
}

#[test]
fn timers_update_when_dragging_stops() {
    let page = Page::open("seed=42&speed=5");
    let timers = |page: &Page| -> Vec<String> {
        page.script(
            "return [...document.querySelectorAll('.timer-left')]
               .map((it) => it.getAttribute('stroke-dashoffset') ?? '');",
            &[],
        )
    };
    play_eventful_run(&page);
    // The first seek adds the Latest button, which narrows the timeline and changes its scale.
    click_timeline(&page, 0.4);
    page.button(t!("timeline-live"));
    click_timeline(&page, 0.01);
    page.wait_until("the run is at its start", |state| state.events == 0);
    let at_the_start = timers(&page);
    click_timeline(&page, 0.4);
    page.until("the timers have moved", |page| timers(page) != at_the_start);
    page.drag(timeline_point(&page, 0.4), timeline_point(&page, 0.01));
    page.until("the timers show their initial values", |page| timers(page) == at_the_start);
}

#[test]
fn a_marker_seeks_to_just_after_its_event() {
    let page = Page::open("seed=42&speed=5");
    let end = play_eventful_run(&page);
    let marks = page.whole().find("toolbar", t!("timeline-marks")).buttons();
    let crash_of = |name: &str| {
        marks.iter().find(|mark| mark.label().contains(t!("mark-crashed", server = name)))
    };
    let crashed = end.servers.iter().find(|server| server.alive == "crashed");
    let name = crashed.expect("a server has crashed").name.clone();
    let crash = crash_of(&name).unwrap_or_else(|| panic!("no crash among {} markers", marks.len()));
    crash.click();
    let state = page.state();
    assert!(state.events < end.events);
    assert_eq!(state.server(&name).alive, "crashed");
    page.press(&["ArrowLeft"]);
    assert_eq!(page.state().server(&name).alive, "up", "just before the crash");

    // The markers can also be reached by keyboard.
    let marks = page.whole().find("toolbar", t!("timeline-marks")).buttons();
    marks[0].focus();
    page.press(&["ArrowRight"]);
    page.wait_for_focus(&marks[1].label());
    page.press(&["Enter"]);
    assert!(page.state().events > 0);
}

#[test]
fn every_scale_ends_at_the_maximum_and_zoom_reaches_ten_milliseconds() {
    let page = Page::open("seed=42&speed=5");
    play_eventful_run(&page);
    page.click(t!("timeline-more"));
    for scale in [t!("timeline-by-events"), t!("timeline-by-time"), t!("timeline-fitted")] {
        page.find("combobox", t!("timeline-scale")).choose(scale);
        let (now, max): (String, String) = page.script(
            "const it = document.querySelector('[role=slider]');
             return [it.ariaValueNow, it.ariaValueMax];",
            &[],
        );
        assert_eq!(now, max);
    }

    page.find("combobox", t!("timeline-scale")).choose(t!("timeline-by-time"));
    assert!(!page.has("button", t!("timeline-whole-run")));
    while page.button(t!("timeline-zoom-in")).is_enabled() {
        page.click(t!("timeline-zoom-in"));
    }
    let times: String =
        page.script("return document.querySelector('.timeline-tick:last-of-type').innerText;", &[]);
    assert!(times.is_empty() || pattern!("number-seconds").matches(&times), "{times}");
    assert_eq!(page.button(t!("timeline-zoom-in")).description(), t!("timeline-closest"));
    page.click(t!("timeline-whole-run"));
    assert!(!page.has("button", t!("timeline-whole-run")));
}

#[test]
fn jumps_lead_to_elections_commits_and_events_of_a_server() {
    let page = Page::open("seed=42&speed=5");
    let end = play_eventful_run(&page).events;
    page.click(t!("timeline-more"));
    page.click(t!("jump-previous", what = t!("jump-election")));
    let elected = page.state();
    assert!(elected.events <= end);
    page.press(&["["]);
    let campaigned = page.state();
    assert!(campaigned.events < elected.events);
    page.press(&["]"]);
    assert_eq!(page.state().events, elected.events);

    let commit = t!("jump-commit");
    let previous_commit = t!("jump-previous", what = commit);
    page.find("combobox", t!("jump-what")).choose(commit);
    page.click(previous_commit);
    let state = page.state();
    assert!(state.events < campaigned.events);
    assert_eq!(state.servers.iter().filter(|server| server.commit == 1).count(), 1);
    assert!(!page.button(previous_commit).is_enabled());
    assert_eq!(
        page.button(previous_commit).description(),
        t!("jump-nothing-before", what = commit)
    );
    page.click(t!("timeline-live"));
    assert_eq!(page.state().events, end);
    assert!(!page.has("button", t!("timeline-live")));
}

#[test]
fn the_timeline_leaves_room_for_the_stage() {
    for (screen, max_height) in [(PROJECTOR, 64.0), (PHONE, 44.0)] {
        let page = Page::open_on(screen, "seed=42&speed=5");
        play_eventful_run(&page);
        page.click(t!("timeline-more"));
        let height: f64 = page.script(
            "return document.querySelector('.timeline').getBoundingClientRect().height;",
            &[],
        );
        assert!(height <= max_height, "{height} on {screen:?}");
        let cut: Vec<String> = page.script(include_str!("scripts/timeline.js"), &[]);
        assert!(cut.is_empty(), "on {screen:?}: {cut:#?}");
        page.press(&["Escape"]);
        page.until("the tools close", |page| !page.has("button", t!("timeline-zoom-in")));
    }
}
