//! Tests undo, redo and branches. Acting after an undo starts a new branch of the timeline, and the
//! old branch is kept.

use crate::catalog::{pattern, t};
use crate::page::{Element, Page, State};

/// Opens a paused cluster with a leader.
fn open_paused() -> (Page, State) {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    page.press(&["Space"]);
    let state = page.wait_until("playback is paused", |state| !state.playing);
    (page, state)
}

fn undo(page: &Page) -> State {
    page.press_chord(&["Control", "z"]);
    page.state()
}

fn redo(page: &Page) -> State {
    page.press_chord(&["Control", "Shift", "z"]);
    page.state()
}

fn labels(list: &Element) -> Vec<String> {
    list.buttons().iter().map(Element::label).collect()
}

/// Creates one branch with a crash and one with a request, and opens the branch panel. Returns the
/// page and the final state of each branch.
fn two_branches() -> (Page, State, State) {
    let (page, _) = open_paused();
    page.click("Crash leader");
    let crashed = page.state();
    undo(&page);
    page.click("Client request");
    let requested = page.state();
    page.press(&["f"]);
    (page, crashed, requested)
}

#[test]
fn a_crash_can_be_undone_and_redone() {
    let (page, before) = open_paused();
    let leader = before.leader().expect("there is a leader").name.clone();
    page.click("Crash leader");
    let crashed = page.state();
    assert_eq!(crashed.server(&leader).alive, "crashed");
    assert_eq!(crashed.events, before.events + 1);
    assert_eq!(undo(&page), before);
    assert_eq!(redo(&page), crashed);
    redo(&page);
    assert_eq!(page.status(), t!("notice-nothing-to-redo"));
    assert_eq!(undo(&page), before);
    undo(&page);
    assert_eq!(page.status(), t!("notice-nothing-to-undo"));
}

#[test]
fn acting_after_an_undo_creates_a_branch_that_can_be_visited_and_deleted() {
    let (page, crashed, requested) = two_branches();
    let tree = page.find("list", t!("branches-title"));
    let [one, two] = [t!("run-name", number = 1), t!("branch-name", number = 2)]
        .map(|name| [name, t!("branches-rename", name = name), t!("branches-delete", name = name)]);
    assert_eq!(labels(&tree), [one, two].concat());
    let branch = tree.inside().find("list", "");
    assert_eq!(labels(&branch), two);
    assert!(
        pattern!("branches-branch", from = t!("run-name", number = 1)).is_in(&branch.text()),
        "{}",
        branch.text()
    );
    assert!(pattern!("event-takes", values = "a").is_in(&branch.text()), "{}", branch.text());
    assert!(
        page.button(t!("branch-name", number = 2)).is_pressed()
            && !page.button(t!("run-name", number = 1)).is_pressed()
    );
    assert!(!page.button(t!("branches-delete", name = t!("branch-name", number = 2))).is_enabled());

    page.click(t!("run-name", number = 1));
    assert_eq!(page.state(), crashed);
    assert!(
        page.button(t!("run-name", number = 1)).is_pressed()
            && !page.button(t!("branch-name", number = 2)).is_pressed()
    );
    page.click(t!("branch-name", number = 2));
    assert_eq!(page.state(), requested);

    page.click(t!("branches-delete", name = t!("run-name", number = 1)));
    page.state();
    assert_eq!(labels(&page.find("list", t!("branches-title")))[0], t!("branch-name", number = 2));
    assert!(!page.has("button", t!("run-name", number = 1)));
    page.click(t!("button-undo"));
    page.button(t!("run-name", number = 1));
    assert_eq!(page.state(), requested);
    page.click(t!("button-redo"));
    page.state();
    assert!(!page.has("button", t!("run-name", number = 1)));
}

#[test]
fn a_branch_can_be_renamed_by_keyboard() {
    let (page, ..) = two_branches();
    let rename = |name: &str, text: &str, end: &str| {
        page.click(t!("branches-rename", name = name));
        let field = page.find("textbox", t!("branches-name", name = name));
        assert!(field.has_focus());
        field.clear();
        field.type_text(text);
        page.press(&[end]);
        page.state();
    };
    rename(t!("run-name", number = 1), "<b>the crash", "Enter");
    page.button("<b>the crash");
    rename("<b>the crash", "something else", "Escape");
    page.button("<b>the crash");
    page.find("region", t!("branches-title"));
    rename("<b>the crash", "", "Enter");
    page.button(t!("run-name", number = 1));
}

#[test]
fn starting_a_new_cluster_can_be_undone() {
    let (page, before) = open_paused();
    page.click_in_menu(t!("button-new"));
    page.click(t!("new-start"));
    page.wait_until("playback is running", |state| state.playing);
    assert_eq!(undo(&page), before);
    page.press(&["f"]);
    let runs = page.find("list", t!("branches-title"));
    assert!(
        runs.inside().find_all("list", "").is_empty(),
        "the two runs are not branches of each other"
    );
    let runs = labels(&runs);
    assert!(
        runs.contains(&t!("run-name", number = 1).to_owned())
            && runs.contains(&t!("run-name", number = 2).to_owned()),
        "{runs:?}"
    );
}
