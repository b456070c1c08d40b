//! Tests stepping forward and back by one event.

use crate::catalog::t;
use crate::page::{PROJECTOR, Page, REDUCED_MOTION};

/// Captures everything that the page displays about the cluster.
fn snapshot(page: &Page) -> Vec<String> {
    page.script(include_str!("scripts/picture.js"), &[])
}

fn assert_same(before: &[String], after: &[String], when: &str) {
    let missing: Vec<&String> = before.iter().filter(|line| !after.contains(line)).collect();
    let added: Vec<&String> = after.iter().filter(|line| !before.contains(line)).collect();
    assert!(before == after, "{when}: missing {missing:#?}\nadded {added:#?}");
}

/// Takes six steps forward, back and forward again, comparing the page at each one.
fn check_step_and_back(page: &Page) {
    let start = page.state().events;
    let mut snapshots = vec![snapshot(page)];
    for step in 1..=6 {
        page.click("Step");
        page.wait_until("the step is taken", |state| state.events == start + step);
        snapshots.push(snapshot(page));
    }
    for step in (0..6).rev() {
        page.click("Back");
        assert_eq!(page.state().events, start + step as u64);
        assert_same(&snapshots[step], &snapshot(page), &format!("back at step {step}"));
    }
    for (step, before) in snapshots.iter().enumerate().skip(1) {
        page.click("Step");
        page.wait_until("the step is taken again", |state| state.events == start + step as u64);
        assert_same(before, &snapshot(page), &format!("again at step {step}"));
    }
}

#[test]
fn stepping_back_restores_the_page_in_hold_mode() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=42&speed=5");
    page.wait_for_leader();
    page.click(t!("button-hold"));
    page.click("Client request");
    check_step_and_back(&page);
    assert_eq!(page.state().mode, "hold");
}

#[test]
fn stepping_back_restores_the_page_with_animations() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.click("Client request");
    page.click("Pause");
    page.find("switch", t!("flight-skip")).click();
    check_step_and_back(&page);
}

#[test]
fn reduced_motion_steps_are_instant() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=42&speed=5");
    page.wait_for_leader();
    page.click(t!("button-hold"));
    page.click("Client request");
    let events = page.state().events;
    page.click("Step");
    assert_eq!(page.state().events, events + 1);
    let message = page.state().messages[0].id;
    page.message_action(message, "Deliver").click();
    assert_eq!(page.state().events, events + 2);
}

#[test]
fn reduced_motion_messages_only_move_at_events() {
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "seed=42&speed=20");
    page.wait_until("messages are in flight", |state| state.messages.len() >= 4);
    let moved: Vec<String> = page.script(include_str!("scripts/moved.js"), &[]);
    assert!(moved.is_empty(), "messages moved between two events: {moved:#?}");
}
