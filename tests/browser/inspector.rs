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
