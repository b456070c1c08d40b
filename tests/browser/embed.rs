//! Tests embedded mode (`?embed`), in which the app runs inside another page such as a slide deck.
//! It then shows only the stage, the logs and the playback buttons.

use std::fs;

use test_support::docs::{CodeBlock, blocks};
use test_support::programs::TempDir;

use crate::catalog::{pattern, t};
use crate::engines::{Engine, scenarios};
use crate::page::{Element, Page};
use crate::share::share;

/// Returns the labels of the buttons outside the stage, the log table and the list of messages.
fn buttons(page: &Page) -> Vec<String> {
    page.script(
        "return [...document.querySelectorAll('button')]
             .filter(button => !button.closest('main, .logs, .narration-strip, .flight'))
             .map(button => button.ariaLabel ?? button.innerText);",
        &[],
    )
}

fn theme(page: &Page) -> Option<String> {
    page.script("return document.documentElement.dataset.theme ?? null;", &[])
}

/// Asserts that the page shows only the stage, the logs and the playback buttons.
fn assert_stage_only(page: &Page) {
    let state = page.state();
    assert!(!state.servers.is_empty());
    assert!(state.properties.is_empty(), "the safety properties should be hidden");
    let play = if state.playing { "Pause" } else { "Play" };
    assert_eq!(buttons(page), ["Back", play, "Step"]);
    for (role, name) in [("log", t!("explanation-title")), ("slider", t!("timeline-time"))] {
        assert!(!page.has(role, name), "unexpected {role} {name}");
    }
}

#[test]
fn shows_only_the_stage() {
    let page = Page::open("embed&seed=42&speed=5");
    assert_stage_only(&page);
    page.wait_for_leader();
    assert_stage_only(&page);
    let filled: bool = page.script(
        "const stage = document.querySelector('main').getBoundingClientRect();
         return stage.width > 0.6 * innerWidth && stage.height > 0.7 * innerHeight;",
        &[],
    );
    assert!(filled, "the stage should fill most of the frame");
}

#[test]
fn the_buttons_control_playback() {
    let page = Page::open("embed&seed=42&speed=5");
    page.wait_for_leader();
    page.click("Pause");
    let paused = page.wait_until("playback is paused", |state| !state.playing);
    page.click("Step");
    page.wait_until("a step is taken", |state| state.events > paused.events);
    page.click("Back");
    page.wait_until("the step is reverted", |state| state.events <= paused.events);
    page.click("Step");
    page.wait_until("one press returns", |state| state.events > paused.events);
    page.click("Play");
    page.wait_until("playback is running", |state| state.playing && state.events > paused.events);
}

#[test]
fn keys_control_playback_but_open_no_panels() {
    let page = Page::open("embed&seed=42&speed=5");
    page.wait_for_leader();
    page.press(&["Space"]);
    let paused = page.wait_until("playback is paused", |state| !state.playing);
    page.press(&["ArrowRight"]);
    page.wait_until("a step is taken", |state| state.events > paused.events);
    page.press(&["ArrowLeft"]);
    page.wait_until("the step is reverted", |state| state.events <= paused.events);
    page.press(&["ArrowRight"]);
    page.wait_until("one press returns", |state| state.events > paused.events);
    page.press(&["Space"]);
    page.wait_until("playback is running", |state| state.playing);
    let regions = || page.whole().find_all("region", "").iter().map(Element::label).collect();
    let before: Vec<String> = regions();
    for key in ["n", "u", "?"] {
        page.press(&[key]);
        assert!(page.state().playing, "{key} paused playback");
        assert_eq!(regions(), before, "{key} opened a panel");
    }
}

#[test]
fn the_url_selects_the_theme() {
    let page = Page::open("embed&theme=dark&seed=42");
    assert_eq!(theme(&page).as_deref(), Some("dark"));
    page.go_to("?embed&theme=light&seed=42");
    assert_eq!(theme(&page).as_deref(), Some("light"));
    page.go_to("?embed&theme=pink&seed=42");
    assert_eq!(theme(&page), None);
}

#[test]
fn the_url_selects_the_speed() {
    let page = Page::open("embed&seed=42&speed=50");
    page.state();
    let pace: f64 = page.script(include_str!("scripts/pace.js"), &[]);
    assert!((0.9..=1.1).contains(&(pace * 50.0)), "{pace}");
}

#[test]
fn neither_restores_nor_overwrites_the_last_session() {
    let page = Page::open("seed=42&servers=4&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "r"]);
    let standalone = page.wait_until("playback is paused", |state| !state.playing);
    page.go_to("?embed&seed=42&servers=3&speed=5");
    page.wait_for_leader();
    page.press(&["c", "Space"]);
    page.reload();
    let state = page.state();
    assert_eq!(state.servers.len(), 3);
    assert!(state.playing && state.servers.iter().all(|server| server.alive == "up"));

    page.go_to("?seed=7&speed=5");
    page.press(&["f"]);
    page.click(t!("branches-last"));
    page.wait_until("the non-embedded session is restored", |state| *state == standalone);
}

#[test]
fn an_invalid_link_is_reported() {
    let page = Page::open("embed&seed=42&speed=5#r1.no");
    let status = page.find("status", "");
    assert!(pattern!("notice-link").matches(&status.text()), "{}", status.text());
    page.wait_for_leader();
    page.press(&["m"]);
    page.state();
    assert_eq!(status.text(), t!("rejection-nothing-to-heal"));
}

/// Uses the `<iframe>` example from the docs unchanged, except for its placeholders for the URL and
/// the shared run.
#[test]
fn the_documented_iframe_shows_a_run() {
    let frames: Vec<CodeBlock> = blocks().into_iter().filter(CodeBlock::is_iframe).collect();
    assert!(!frames.is_empty(), "the docs have no iframe");
    frames.iter().for_each(check_iframe);
}

fn check_iframe(frame: &CodeBlock) {
    let page = Page::open("seed=42&servers=4&speed=5");
    page.wait_for_leader();
    let (state, fragment) = share(&page);
    let address: String = page.script("return location.origin + location.pathname;", &[]);
    let html = frame.text.replace("https://…/", &address).replace("#r4.…", &fragment);
    let dir = TempDir::new("slides");
    let slides = dir.0.join("slides.html");
    fs::write(&slides, format!("<!doctype html>{html}")).expect("the directory is writable");
    page.open_frame_in(&slides);
    let shown = page.wait_until("the run continues", |now| now.events > state.events);
    assert_eq!((shown.servers.len(), shown.leader()), (4, state.leader()));
    assert_eq!(buttons(&page), ["Back", "Pause", "Step"]);
}

#[test]
fn opens_a_share_link() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.click("Crash leader");
    let (state, fragment) = share(&page);
    page.go_to(&format!("?embed&speed=5{fragment}"));
    let shown = page.state();
    assert_eq!((&shown.servers, &shown.messages), (&state.servers, &state.messages));
    assert_eq!((shown.events, shown.time_us), (state.events, state.time_us));
    assert_stage_only(&page);
    page.press(&["Space"]);
    page.wait_until("the simulation continues", |now| now.playing && now.events > state.events);
}

#[test]
fn the_example_deck_controls_its_frames() {
    scenarios::slides(Engine::Chromium);
}
