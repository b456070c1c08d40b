//! Tests the layout: nothing should be clipped, be too small or be covered. The *stage* is
//! the drawing of the cluster, and a *card* is one server on it.

pub mod clients;
pub mod fit;
mod matrix;
mod messages;
mod states;

use serde::Deserialize;

use crate::catalog::t;
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, REDUCED_MOTION, Screen};

/// Runs a layout check script and returns the problems it finds.
pub fn problems(page: &Page, script: &str) -> Vec<String> {
    page.state();
    page.script(script, &[])
}

fn check(page: &Page, script: &str, when: &str) {
    let problems = problems(page, script);
    assert!(problems.is_empty(), "{when}: {problems:#?}");
}

pub const CUT_OFF: &str = include_str!("../scripts/cut_off.js");
pub const OVERLAPS: &str = concat!(include_str!("../scripts/overlaps.js"), "return problems;");
pub const TARGETS: &str =
    concat!(include_str!("../scripts/target.js"), include_str!("../scripts/targets.js"));
const COVERED: &str = include_str!("../scripts/covered.js");

#[test]
fn the_stage_fills_half_of_a_projector() {
    let page = Page::open("seed=42");
    page.state();
    let share: f64 = page.script(
        "const { width, height } = document.querySelector('main').getBoundingClientRect();
         return (width * height) / (innerWidth * innerHeight);",
        &[],
    );
    assert!(share >= 0.5, "the stage covers only {share} of the screen");
}

#[derive(Debug, Deserialize)]
#[expect(dead_code, reason = "the text is only printed")]
struct TextSize {
    text: String,
    size: f64,
}

#[test]
fn all_text_on_the_stage_is_legible() {
    for (screen, min, min_with_nine) in [(PROJECTOR, 20.0, 15.0), (LAPTOP, 12.0, 12.0)] {
        for (servers, min) in [(5, min), (9, min_with_nine)] {
            let page = Page::open_on(screen, &format!("seed=42&servers={servers}&speed=10"));
            let check = |when: &str| {
                page.state();
                let all: Vec<TextSize> = page.script(include_str!("../scripts/lettering.js"), &[]);
                assert!(all.len() >= 3 * servers, "{when}: {all:?}");
                let small: Vec<&TextSize> =
                    all.iter().filter(|item| item.size < min - 0.01).collect();
                assert!(small.is_empty(), "{when} at {screen:?}: {small:#?}");
            };
            page.wait_until("messages are in flight", |state| state.messages.len() >= 4);
            check("in an election");
            page.wait_for_leader();
            page.press(&["r"]);
            check("with an entry");
            page.press(&["h"]);
            check("in hold mode");
            page.press(&["c"]);
            page.force_split_vote();
            page.press(&["n"]);
            page.click(t!("split-halves"));
            check("with a crash, a partition and many messages");
        }
    }
}

/// Checks the minimum font size on the stage, a larger minimum for names and roles, and that
/// nothing is clipped.
fn check_font_sizes(page: &Page, min: f64, min_large: f64) {
    page.state();
    let all: Vec<TextSize> = page.script(include_str!("../scripts/lettering.js"), &[]);
    assert!(all.len() >= 12 && all.iter().all(|it| it.size >= min), "{min}: {all:?}");
    let large: Vec<f64> = page.script(
        "return [...document.querySelectorAll('.card-timer b, .card-role')].map((it) => parseFloat(getComputedStyle(it).fontSize));",
        &[],
    );
    assert!(large.len() >= 6 && large.iter().all(|&size| size >= min_large), "{large:?}");
    check(page, CUT_OFF, &format!("at {min} px"));
}

#[test]
fn lesson_text_scales_with_the_screen_and_for_an_audience() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "lesson=old-term&page=3");
    let presenter = page.button(t!("presenter-open"));
    page.resize(Screen { width: 3840, height: 2160, touch: false });
    check_font_sizes(&page, 40.0, 60.0);
    page.resize(PROJECTOR);
    check_font_sizes(&page, 20.0, 30.0);
    presenter.click();
    page.button(t!("present-exit"));
    check_font_sizes(&page, 22.0, 35.0);
}

#[test]
fn the_card_of_a_server_played_by_the_user_is_not_clipped() {
    for language in ["en", "ru", "zh"] {
        let seat = t!(language => "seat-take", server = "S3");
        let page = Page::open(&format!("seed=42&speed=1000&lang={language}"));
        page.server_action("S3", seat).click();
        assert_eq!(fit::problems_on(&page, &[PROJECTOR, LAPTOP, PHONE], ""), [""; 0], "{language}");
    }
}

/// Stops the clock while some message can be tapped, and returns that message's ID. This may take
/// several tries: on a phone, nine server cards leave so little space that they often hide the
/// messages.
fn hold_with_tappable_message(page: &Page) -> u64 {
    for _ in 0..50 {
        page.wait_until("messages are in flight", |state| state.messages.len() >= 4);
        page.press(&["h"]);
        let tappable: Option<String> = page.script(
            "const seen = (it) => { const box = it.getBoundingClientRect();
               return it.contains(document.elementFromPoint((box.left + box.right) / 2, (box.top + box.bottom) / 2)); };
             return [...document.querySelectorAll('[data-note]')].find(seen)?.dataset.note;",
            &[],
        );
        if let Some(message) = tappable {
            return message.parse().expect("the ID is a number");
        }
        page.press(&["h"]);
    }
    panic!("no message was ever tappable");
}

#[test]
fn every_button_is_large_enough_to_tap() {
    for servers in [5, 9] {
        let page = Page::open_on(PHONE, &format!("seed=42&servers={servers}&speed=20"));
        page.wait_until("messages are in flight", |state| state.messages.len() >= 4);
        check(&page, TARGETS, "playing");
        page.show_all_controls();
        let message = hold_with_tappable_message(&page);
        check(&page, TARGETS, "in hold mode");
        page.select_message(message);
        check(&page, TARGETS, "with a message selected");
        let (x, y) = page.script(
            "const stage = document.querySelector('.stage').getBoundingClientRect();
             return [stage.left + 2, stage.bottom - 2];",
            &[],
        );
        page.click_at(x, y);
        assert!(!page.has("button", "Deliver"), "a tap on the background should deselect");
        for key in ["n", "w", "g", "x", "s", "b", "?"] {
            page.press(&[key]);
            check(&page, TARGETS, &format!("with the panel for key {key}"));
            page.press(&["Escape"]);
        }
    }
}

#[test]
fn a_workshop_can_be_followed_on_a_phone() {
    let page = Page::open_on(PHONE, "seed=42&speed=50");
    let id = hold_with_tappable_message(&page);
    let before = page.state();
    let message =
        before.messages.iter().find(|message| message.id == id).expect("the message is held");
    page.message_action(message.id, "Deliver").click();
    page.wait_until("the message is delivered", |state| state.events == before.events + 1);

    page.server_action(&message.to, t!("server-crash")).click();
    assert_eq!(page.state().server(&message.to).alive, "crashed");
    page.show_all_controls();
    page.click(t!("button-hold"));
    (0..3).for_each(|_| page.click(t!("button-faster")));
    page.wait_for_leader();
    page.click("Split network");
    page.click(t!("split-leader-alone"));
    page.wait_until("two leaders", |state| state.leaders().len() == 2);
}
