//! Tests the step inspector, which shows the checks that a server made in the last step, and the
//! narration line, which describes that step in a sentence.

use crate::accessibility;
use crate::catalog::t;
use crate::page::{PROJECTOR, Page, REDUCED_MOTION};

/// Returns the kind of event that the narration line describes, such as `timeout`.
fn narration_kind(page: &Page) -> String {
    page.script("return document.querySelector('[data-narration]')?.dataset.narration ?? '';", &[])
}

#[test]
fn a_step_shows_its_checks_and_going_back_shows_the_step_before() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=42&speed=1000&servers=3");
    page.press(&["Space"]);
    for step in 1..=2 {
        page.press(&["ArrowRight"]);
        page.wait_until("the step is taken", |state| state.events == step);
    }
    page.until("the vote is inspected", |page| page.body().contains(t!("step-check-up-to-date")));
    assert_eq!(narration_kind(&page), "step");
    accessibility::check_now(&page, "with a vote in the inspector");

    page.press(&["ArrowLeft"]);
    page.until("the timeout is narrated", |page| narration_kind(page) == "timeout");
    assert!(page.body().contains(t!("step-check-timer")));
}

#[test]
fn a_request_is_pending_in_the_clients_tab_until_it_is_committed() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=42&speed=1&servers=3");
    page.wait_for_leader();
    page.press(&["h"]);
    page.click(t!("button-request"));
    page.find("tab", t!("step-tab-clients")).click();
    let pending = t!("step-client-pending", index = 1);
    page.until("the request is pending", |page| page.body().contains(pending));
    accessibility::check_now(&page, "with a pending request");

    page.click(t!("button-play"));
    page.until("the request is committed", |page| !page.body().contains(pending));
    assert!(
        page.find("tabpanel", t!("step-tab-clients")).text().contains(t!("step-client-committed"))
    );
}

#[test]
fn the_projector_shows_the_deciding_check_and_one_message_until_details_are_chosen() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=3&speed=1000");
    page.press(&["Space", "ArrowRight", "ArrowRight"]);
    page.click(t!("button-present"));
    let shown = || -> [usize; 3] {
        let count = "return arguments[0].map((part) =>
            [...document.querySelectorAll(part)].filter((found) => found.checkVisibility()).length);";
        page.script(
            count,
            &[vec![".step-check", ".flight-rows li", "[data-action=deliver-all]"].into()],
        )
    };
    page.until("the column is brief", |_| shown() == [1, 1, 1]);
    assert!(page.body().contains(t!("step-timer-reset")));
    accessibility::check_now(&page, "with the brief inspector");
    page.find("switch", t!("step-details")).click();
    let is_whole = || matches!(shown(), [(2..), 4, 1]);
    page.until("the column is whole", |_| is_whole());
    page.reload();
    page.until("the choice is remembered", |page| {
        page.count(".presented [data-action=details][aria-checked=true]") == 1 && is_whole()
    });
}
