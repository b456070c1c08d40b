//! Tests the page on every screen size. It must not scroll horizontally, every control must be
//! reachable, and the stage must be large enough.

use serde_json::json;

use crate::catalog::t;
use crate::layout::TARGETS;
use crate::page::{PHONE, PHONE_SIDEWAYS, PROJECTOR, Page, REDUCED_MOTION, Screen, TABLET};

const fn screen(width: u32, height: u32, touch: bool) -> Screen {
    Screen { width, height, touch }
}

/// Phones and tablets in both orientations, a zoomed page, an old projector, laptops and 4K
/// displays.
const SCREENS: [Screen; 15] = [
    screen(360, 640, true),
    screen(640, 360, true),
    PHONE,
    PHONE_SIDEWAYS,
    screen(667, 375, true),
    screen(768, 1024, true),
    TABLET,
    screen(1024, 768, false),
    screen(960, 540, false),
    screen(1100, 700, false),
    screen(1280, 720, false),
    screen(1366, 768, false),
    screen(1920, 1080, false),
    screen(2160, 3840, false),
    screen(3840, 2160, false),
];

/// The minimum fraction of the window that the stage and the log table must cover.
struct MinShare {
    portrait: f64,
    landscape: f64,
}

fn check(page: &Page, when: &str) {
    check_with(page, when, &MinShare { portrait: 0.4, landscape: 0.45 });
}

/// Resizes one page through all screens, as when a user rotates a phone or zooms.
fn check_with(page: &Page, when: &str, share: &MinShare) {
    let mut problems = Vec::new();
    for screen in SCREENS {
        page.resize(screen);
        page.state();
        let Screen { width, height, .. } = screen;
        let min_share = if height > width { share.portrait } else { share.landscape };
        let found = problems_on(page, screen, min_share);
        problems.extend(found.iter().map(|problem| format!("{width} × {height}: {problem}")));
    }
    assert!(problems.is_empty(), "{when}: {problems:#?}");
}

fn problems_on(page: &Page, screen: Screen, min_share: f64) -> Vec<String> {
    let arguments = [json!(screen.width), json!(min_share), json!(screen.touch)];
    let script = concat!(include_str!("scripts/target.js"), include_str!("scripts/screen.js"));
    page.script(script, &arguments)
}

/// Opens a lesson page that has a task, in the given language.
fn open_task(language: &str) -> Page {
    Page::open(&format!("lesson=game-1&page=3&lang={language}"))
}

#[test]
fn in_free_play() {
    for language in ["en", "ru", "zh"] {
        let page = Page::open(&format!("seed=7&speed=20&lang={language}"));
        page.wait_for_leader();
        page.press(&["Space"]);
        check(&page, language);
    }
}

/// The first screen shows only the main controls, and the others are one click away. The server
/// cards and the client are clickable too, but they are not counted as controls.
#[test]
fn a_newcomer_sees_few_controls() {
    let page = Page::open("");
    page.find("button", t!("story-show"));
    let controls: Vec<String> = page.script(
        "const shown = { visibilityProperty: true, opacityProperty: true };
         return [...document.querySelectorAll('button, input, select, summary, [role=slider]')]
             .filter(control => control.checkVisibility(shown) && !control.closest('.card, .client'))
             .map(control => control.ariaLabel || control.innerText);",
        &[],
    );
    assert!((10..=28).contains(&controls.len()), "{}: {controls:?}", controls.len());
}

#[test]
fn with_the_intro() {
    let page = Page::open("");
    page.find("button", t!("story-show"));
    check(&page, "with the intro offered");
    for language in ["en", "ru", "zh"] {
        let page = Page::open(&format!("lesson=first-minute&page=3&lang={language}"));
        check(&page, language);
    }
}

/// Opens a paused election, whose messages crowd a small stage.
fn open_with_two_candidates(screen: Screen) -> Page {
    let page = Page::open_with(screen, REDUCED_MOTION, "seed=7&speed=1000");
    page.press(&["Space", "ArrowRight", "ArrowRight"]);
    page.wait_until("two servers have timed out", |state| state.events == 2);
    page
}

/// The tag of the next message rests on the invisible margin of the Legend button.
#[test]
fn a_tag_takes_no_taps_from_a_control() {
    let screen = screen(640, 360, true);
    let page = open_with_two_candidates(screen);
    assert_eq!(problems_on(&page, screen, 0.45), [""; 0]);
}

#[test]
fn with_a_panel() {
    let page = open_with_two_candidates(PROJECTOR);
    page.press(&["w"]);
    // On a phone, the panel replaces the log table.
    check_with(&page, "with a panel", &MinShare { portrait: 0.3, landscape: 0.3 });
}

#[test]
fn in_a_lesson_with_a_task() {
    for language in ["en", "ru", "zh"] {
        check(&open_task(language), language);
    }
}

#[test]
fn while_playing_a_server() {
    let page = open_task("en");
    let message = page.state().messages[0].id;
    page.message_action(message, "Deliver").click();
    page.until("the question is shown", |page| page.body().contains(t!("seat-ask-response")));
    // Allow a smaller fraction here. In a short window, the question replaces the log table so that
    // the whole question is visible.
    check_with(&page, "at a seat", &MinShare { portrait: 0.3, landscape: 0.4 });
}

#[test]
fn when_embedded() {
    let page = Page::open("embed&seed=7&speed=20");
    page.wait_for_leader();
    page.click("Pause");
    check(&page, "embedded");
}

#[test]
fn with_a_presenter_window() {
    let page = open_task("en");
    page.click(t!("presenter-open"));
    page.find("button", t!("present-exit"));
    check(&page, "with a presenter window");
}

#[test]
fn a_phone_shows_the_other_controls_and_the_inspector_on_request() {
    let page = Page::open_on(PHONE, "seed=42&speed=1000");
    let main = ["Pause", "Step", "Crash leader", "Client request"];
    assert_eq!(page.texts(".actions .button-name"), main);
    assert_eq!(page.texts("[data-log-row]").len(), 5);
    assert!(!page.has("tab", t!("explanation-title")));
    page.click(t!("button-inspector"));
    page.find("tab", t!("explanation-title")).click();
    page.show_all_controls();
    page.click("Force split vote");
    assert_eq!(page.script::<Vec<String>>(TARGETS, &[]), [""; 0]);
}
