//! Tests the log table, the full-size Logs view and the server inspector.

use crate::catalog::{pattern, t};
use crate::layout::TARGETS;
use crate::page::{PHONE, PROJECTOR, Page, REDUCED_MOTION, Screen};
use crate::share::drop_file;

/// Returns the first visible log index.
fn first_visible_index(page: &Page) -> u64 {
    let script = "return Number(document.querySelector('.log-index').firstChild.textContent);";
    page.state();
    page.script(script, &[])
}

fn columns(page: &Page) -> u64 {
    page.count(".log-index") as u64
}

/// Commits `count` entries and pauses.
pub fn commit_entries(page: &Page, count: u64) {
    page.wait_for_leader();
    page.press(&["Space"]);
    page.repeat("r", count as usize);
    page.press(&["Space"]);
    page.wait_until("all entries are committed", |state| {
        state.servers.iter().all(|s| s.commit == count)
    });
    page.press(&["Space"]);
}

/// Commits `count` entries, pauses, and switches to the Logs view.
fn with_entries(page: &Page, count: u64) {
    commit_entries(page, count);
    page.press(&["l"]);
    page.state();
}

#[test]
fn an_overwritten_word_is_shown_only_where_it_leaves_its_replacement_readable() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=1");
    let script = "cluster 7\nboot! S1 term 3 log another@3\nboot! S2 term 2 log earlier@2\n\
                  timeout S1\n";
    drop_file(&page, script);
    let step = || page.press(&["ArrowRight"]);
    page.repeat_until(step, "S2 overwrites its entry", |page| {
        page.count("td .entry + .removed") == 1
    });
    // Whether the old value is on top at its own center, and at the center of the new term.
    let old_value_on_top = || -> [bool; 2] {
        page.state();
        let script = "const old = document.querySelector('td .entry + .removed');
            return [old, old.previousElementSibling.querySelector('sub')].map((element) => {
              const { x, y, width, height } = element.getBoundingClientRect();
              return old.contains(document.elementFromPoint(x + width / 2, y + height / 2));
            });";
        page.script(script, &[])
    };
    assert_eq!(old_value_on_top(), [true, false]);
    page.resize(Screen { width: 1366, height: 650, touch: false });
    page.until("the low row shows only the new value", |_| old_value_on_top() == [false, false]);
}

#[test]
fn a_long_log_scrolls() {
    let page = Page::open("seed=42&servers=3&speed=1");
    with_entries(&page, 60);
    let (events, columns) = (page.state().events, columns(&page));
    let end = 62 - columns;
    assert_eq!(first_visible_index(&page), end, "the view follows the end of the log");
    assert!(!page.button(t!("logs-later", count = 0)).is_enabled());

    page.click(t!("logs-earlier", count = end - 1));
    let back = end - (columns - 1);
    assert_eq!(first_visible_index(&page), back);
    page.find("region", t!("logs-scroll")).type_text("\u{e012}");
    assert_eq!(first_visible_index(&page), back - 1);
    page.press(&["ArrowRight", "ArrowRight"]);
    assert_eq!(first_visible_index(&page), back + 1);
    assert_eq!(page.state().events, events, "the arrow keys must not step the simulation");

    let wheel = "document.querySelector('.logs-scroll').dispatchEvent(
        new WheelEvent('wheel', { deltaX: -80, bubbles: true }));";
    page.script::<Option<u64>>(wheel, &[]);
    assert_eq!(first_visible_index(&page), back - 1);
    page.find("slider", t!("logs-window")).type_text("\u{e011}");
    assert_eq!(first_visible_index(&page), 1);
    page.click(t!("logs-latest"));
    assert_eq!(first_visible_index(&page), end);
    page.press(&["Escape", "r"]);
    page.wait_until("the view follows the new entry", |_| first_visible_index(&page) == end + 1);
    page.press(&["l"]);
    assert!(!page.has("slider", t!("logs-window")), "the Logs view should have closed");

    // The small log table also follows the end of the log, and has its own paging buttons.
    let end = first_visible_index(&page);
    assert_eq!(end + self::columns(&page), 63);
    page.click(t!("logs-earlier", count = end - 1));
    assert!(first_visible_index(&page) < end);
}

#[test]
fn the_inspector_shows_what_a_step_changed() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=42&servers=3&speed=1000");
    page.press(&["h"]);
    page.server_action("S1", t!("server-timeout")).click();
    page.server_action("S1", t!("server-more")).click();
    let changes = page.find("region", t!("inspector-changes")).text();
    let (follower, candidate, leader) =
        (t!("role-follower"), t!("role-candidate"), t!("role-leader"));
    for (from, to) in [(follower, candidate), (t!("fact-nobody"), "S1"), ("0", "1")] {
        let change = t!("inspector-change", from = from, to = to);
        assert!(changes.contains(change), "no {change} in {changes}");
    }
    let role = || -> String {
        page.state();
        page.script("return document.querySelector('[aria-current]').textContent;", &[])
    };
    assert_eq!(role(), format!("◆ {candidate}"));
    let mut steps = 0;
    let step = || {
        page.press(&["ArrowRight"]);
        steps += 1;
        assert!(steps < 10, "the election should take only a few messages");
    };
    page.repeat_until(step, "S1 is elected", |_| role() == format!("★ {leader}"));
    let changes = page.find("region", t!("inspector-changes")).text();
    let elected = t!("inspector-change", from = candidate, to = leader);
    assert!(changes.contains(elected), "{changes}");
    let roles = page.find("region", t!("inspector-roles")).text();
    assert!(pattern!("inspector-last-change", change = elected).is_in(&roles), "{roles}");
    let received = page.find("region", t!("inspector-received")).text();
    assert!(received.contains(t!("message-vote-granted")), "{received}");
}

#[test]
fn the_buttons_of_the_logs_and_the_inspector_are_large_enough_to_tap() {
    let page = Page::open_on(PHONE, "seed=42&servers=5&speed=1");
    with_entries(&page, 30);
    page.state();
    let missed: Vec<String> = page.script(TARGETS, &[]);
    assert!(missed.is_empty(), "{missed:#?}");
    page.press(&["l"]);
    page.server_action("S1", t!("server-more")).click();
    page.state();
    let missed: Vec<String> = page.script(TARGETS, &[]);
    assert!(missed.is_empty(), "with the inspector: {missed:#?}");
}
