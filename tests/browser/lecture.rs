//! Tests a live lecture in the projector view, with a mouse and a clicker.

use crate::accessibility;
use crate::catalog::{pattern, t};
use crate::page::{LAPTOP, Page, REDUCED_MOTION};

fn narration(page: &Page) -> String {
    page.texts("[data-narration]").concat()
}

/// Clicks each message in turn. Its row must light up, and its buttons must stay in one place.
fn select_every_message(page: &Page) {
    let mut places: Vec<String> = Vec::new();
    for id in page.state().message_ids() {
        page.point_at(&format!("[data-note='{id}']"));
        page.until("the row is highlighted", |page| {
            page.count(&format!("[data-message-ids~='{id}'][data-pointed]")) == 1
        });
        page.click_slowly();
        page.state();
        assert_eq!(page.count(&format!(".selected[data-note='{id}']")), 1, "message {id}");
        let place = "return JSON.stringify(document.querySelector('[data-action=drop]').getBoundingClientRect());";
        places.push(page.script(place, &[]));
    }
    places.dedup();
    assert_eq!(places.len(), 1, "{places:?}");
}

#[test]
fn every_message_can_be_selected_and_a_rule_opens_its_walkthrough() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=3&speed=1000");
    page.press(&["h"]);
    page.until("the page has loaded", |page| page.count("[data-deferred=here]") == 1);
    page.click(t!("button-present"));
    page.click("Force split vote");
    page.click("Step");
    select_every_message(&page);
    accessibility::check_now(&page, "with the list of messages");

    let own = page.state();
    page.click(t!("safety-holds"));
    accessibility::check_now(&page, "with the list of rules");
    page.click(t!("rule-show-breaks", rule = t!("rule-vote-once")));
    page.wait_until("the counterexample is loaded", |state| state.servers.len() == 3);
    let press_until = |selector: &str| {
        let next = || page.click(t!("walkthrough-next"));
        page.repeat_until(next, selector, |page| page.count(selector) == 1);
    };
    press_until(".walkthrough.failed");
    assert_eq!(page.count("[data-property=election-safety][data-holds=false]"), 1);
    accessibility::check_now(&page, "at the end of a walkthrough");
    page.press(&["PageDown"]);
    page.until("the rule acts", |page| page.count(".walkthrough.difference") == 1);
    press_until(".walkthrough.saved");
    page.click(t!("walkthrough-leave"));
    page.wait_until("the run is back", |state| {
        (state.servers.len(), state.events) == (5, own.events)
    });
}

#[test]
fn the_clicker_skips_routine_messages_until_the_switch_is_turned_off() {
    let page = Page::open_on(LAPTOP, "seed=3&speed=20");
    page.wait_for_leader();
    page.click("Pause");
    let is_on = |page: &Page| page.count("[data-action=skip-heartbeats][aria-checked=true]") == 1;
    assert!(is_on(&page));
    page.click(t!("button-present"));
    page.press(&["k"]);
    (0..2).for_each(|_| page.click(t!("flight-deliver-all")));
    page.press(&["k"]);
    page.click("Crash leader");
    page.press(&["PageDown"]);
    page.until("the last heartbeat lands", |page| {
        pattern!("event-receives-last-heartbeat").matches(&narration(page))
    });
    page.press(&["PageDown"]);
    page.until("a server times out", |page| page.count("[data-narration=timeout]") == 1);
    page.find("switch", t!("step-details")).click();
    page.find("switch", t!("flight-skip")).click();
    page.click(t!("present-exit"));
    page.reload();
    page.until("the switch stays off", |page| {
        page.count("[data-action=skip-heartbeats][aria-checked=false]") == 1
    });
}

#[test]
fn a_log_entry_answers_a_click_and_the_enter_key() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=3&speed=100");
    page.wait_for_leader();
    page.click("Pause");
    page.click("Client request");
    page.point_at(".askable");
    page.click_slowly();
    page.until("the entry is in danger", |page| pattern!("entry-outvoted").is_in(&narration(page)));
    page.click(t!("flight-deliver-all"));
    assert_eq!((page.count(".entry.asked"), page.count(".logs .entry.new")), (0, 4));
    page.click(t!("flight-deliver-all"));
    page.script::<()>("document.querySelector('.logs-scroll').focus();", &[]);
    page.press(&["Enter"]);
    page.until("the entry is safe", |page| pattern!("entry-safe").matches(&narration(page)));
    assert_eq!(page.count(".entry.asked"), 5);
}

#[test]
fn a_crash_can_be_shown_again() {
    let page = Page::open_on(LAPTOP, "seed=3&speed=20");
    let first = page.wait_for_leader();
    page.click(t!("button-present"));
    page.click("Crash leader");
    let second = page.wait_for_leader();
    page.click(t!("button-menu"));
    page.click(t!("menu-rewind"));
    assert_eq!(page.state().server(&first.name).alive, "up");
    assert_eq!(page.texts("[data-upcoming]"), [""; 0], "the projector must hide the next command");
    page.click("Play");
    page.wait_until("the same server is elected", |state| state.server(&second.name).is_leader());
}

#[test]
fn the_checks_and_the_next_three_messages_are_visible_together() {
    let hidden =
        "return [...document.querySelectorAll('.step-check, .flight-rows li:nth-child(-n+3)')]
        .filter((it) => ['.step-panel, .flight-rows', '.side'].some((box) =>
          it.getBoundingClientRect().bottom > it.closest(box).getBoundingClientRect().bottom + 1))
        .map((it) => it.textContent);";
    for (lang, is_projected) in [("en", false), ("en", true), ("ru", false), ("zh", true)] {
        let page =
            Page::open_with(LAPTOP, REDUCED_MOTION, &format!("seed=3&speed=1000&lang={lang}"));
        if is_projected {
            page.until("the page has loaded", |page| page.count("[data-deferred=here]") == 1);
            page.click(t!(lang => "button-present"));
        }
        page.press(&["h"]);
        for step in 0..22 {
            page.repeat(if step == 9 { "r" } else { "ArrowRight" }, 1);
            assert_eq!(page.script::<Vec<String>>(hidden, &[]), [""; 0], "{lang}, step {step}");
        }
        assert!(page.count(".step-check") > 0);
        assert!(page.count(".flight-rows li") > 0);
    }
}

#[test]
fn a_row_delivers_or_drops_its_message_in_one_click() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=42&speed=1000");
    page.press(&["h", "ArrowRight"]);
    let before = page.wait_until("four requests", |state| state.messages.len() == 4);
    for (message, button, term) in [(&before.messages[1], 1, 1), (&before.messages[2], 2, 0)] {
        let row = format!("[data-message-row='{}']", message.id);
        page.point_at(&row);
        page.until("the card and the arrow are highlighted", |page| {
            page.count(&format!(
                "[data-pointed]:is([data-note='{0}'], [data-arrow~='{0}'])",
                message.id
            )) == 2
        });
        page.part(&row, "the row").element().buttons()[button].click();
        let after = page.state();
        assert!(!after.message_ids().contains(&message.id));
        assert_eq!(after.server(&message.to).term, term);
    }
    page.click(t!("flight-drop-all"));
    assert!(
        pattern!("event-lost-dropped", subjects = "several").matches(&narration(&page)),
        "{}",
        narration(&page)
    );
}

#[test]
fn every_key_of_a_clicker_works_in_the_projector_view() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=3&speed=1000");
    page.press(&["h", ".", "b"]);
    page.find("textbox", t!("talk-name"));
    page.press(&["PageDown", "Escape"]);
    page.script::<()>(
        "navigator.wakeLock.request = async () => (window.lock = { release() {} });",
        &[],
    );
    page.click(t!("button-present"));
    page.until("the screen stays awake", |page| page.script("return !!window.lock;", &[]));
    for (key, blank) in [("b", 1), ("b", 0), (".", 1), ("PageDown", 0), (".", 1), ("Escape", 0)] {
        page.press(&[key]);
        assert_eq!((page.state().events, page.count(".room-blank")), (2, blank), "{key}");
    }
    page.press(&["PageDown"]);
    page.reload();
    page.button(t!("present-full-screen"));
    assert_eq!(page.state().events, 3);
    page.press(&["F5"]);
    page.until("the page is full screen", |page| page.count(":root:fullscreen") == 1);
    page.press(&["y"]);
    page.wait_for_focus(t!("language-label"));
}

#[test]
fn the_keys_of_an_input_method_trigger_nothing() {
    let page = Page::open_on(LAPTOP, "seed=3&speed=5");
    page.wait_for_leader();
    page.press(&["Space", "x"]);
    let before = page.state();
    page.find("textbox", t!("request-value")).type_text("ni");
    page.script::<()>(
        "for (const key of ['Enter', 'Escape']) for (const how of [{ isComposing: true }, { keyCode: 229 }]) {
           document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, ...how }));
         }",
        &[],
    );
    assert_eq!(page.state(), before);
    page.find("region", t!("rules-title"));
    page.press(&["Enter"]);
    assert_eq!(page.state().events, before.events + 1);
}
