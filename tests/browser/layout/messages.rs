//! Checks on the rendered page that no resting message or tag covers anything, and that their
//! texts fit. Each cluster size uses a different language.

use super::{COVERED, CUT_OFF, problems};
use crate::catalog::t;
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, REDUCED_MOTION};

fn find_problems(page: &Page, when: &str) -> Vec<String> {
    let found = [COVERED, CUT_OFF].map(|script| problems(page, script)).concat();
    found.iter().map(|problem| format!("{when}: {problem}")).collect()
}

/// Steps through two requests, a split vote and a partition, with a duplicate selected. The first
/// request has the value `typed`.
fn check_at_rest(servers: usize, lang: &str, typed: &str) {
    let query = format!("seed=3&speed=20&servers={servers}&lang={lang}");
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, &query);
    page.wait_for_leader();
    let mut all = Vec::new();
    let mut check_screens = |when: &str| {
        for screen in [PHONE, PROJECTOR, LAPTOP] {
            page.resize(screen);
            all.extend(find_problems(&page, &format!("{when} at {screen:?}")));
        }
    };
    page.press(&["h"]);
    page.find("textbox", t!(lang => "request-value")).type_text(typed);
    page.press(&["Enter", "r", "ArrowRight", "ArrowRight"]);
    check_screens("after two requests");
    page.press(&["ArrowDown", "z"]);
    check_screens("with a duplicate");
    page.press(&["Escape", "c"]);
    page.force_split_vote();
    page.press(&["ArrowRight", "ArrowRight", "ArrowRight"]);
    check_screens("in an election");
    page.press(&["n"]);
    page.click(t!(lang => "split-halves"));
    page.press(&["Escape", "ArrowDown"]);
    check_screens("in a partition");
    page.press(&["Escape", "m"]);
    page.click(t!(lang => "button-present"));
    for step in 0..6 {
        page.press(&["ArrowRight"]);
        all.extend(find_problems(&page, &format!("at step {step} in the projector view")));
    }
    assert!(all.is_empty(), "{all:#?}");
}

#[test]
fn three_servers_in_chinese() {
    check_at_rest(3, "zh", "你好世界");
}

#[test]
fn five_servers_in_russian() {
    check_at_rest(5, "ru", "привет");
}

#[test]
fn nine_servers_in_english() {
    check_at_rest(9, "en", "SET X=10");
}

#[test]
fn the_texts_of_flying_messages_fit() {
    let page = Page::open_on(LAPTOP, "seed=3&speed=100");
    page.wait_for_leader();
    for key in ["r", "r", "v"] {
        page.until("the key is enabled", |page| {
            page.count(&format!("[aria-keyshortcuts={key} i]:enabled")) == 1
        });
        page.press(&[key]);
        for _ in 0..8 {
            page.script::<()>("skip(100);", &[]);
            assert_eq!(problems(&page, CUT_OFF), [""; 0], "{key}");
        }
    }
}

#[test]
fn five_presented_servers_have_no_text_under_sixteen_pixels() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=3&speed=20");
    page.wait_for_leader();
    page.click(t!("button-present"));
    page.press(&["h", "r", "n"]);
    page.click(t!("split-leader-minority"));
    page.state();
    let texts: Vec<(String, f64)> = page.script(
        "return [...document.querySelectorAll('.stage *, .logs *')]
           .filter((it) => it.checkVisibility() && !it.children.length && it.textContent)
           .map((it) => [it.textContent, parseFloat(getComputedStyle(it).fontSize)]);",
        &[],
    );
    assert!(texts.len() > 40, "{texts:?}");
    assert!(texts.iter().all(|(_, size)| *size > 15.99), "{texts:?}");
}
