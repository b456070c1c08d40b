//! A run that is full: what still goes, and a new cluster that goes on from it.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use cluster::history::MAX_ACTS;

use crate::page::{Page, State};

/// What starts a run that goes on from what is on the table.
const FROM_HERE: &str = "New cluster from here";

/// A saved run with as many acts as there can be: each sets a timer.
fn full_of_acts() -> PathBuf {
    let mut text = format!(
        "{{\"format\": \"raft-workshop-run\", \"version\": 1, \"settings\": {{\"servers\": 3}}, \
         \"events\": {MAX_ACTS}, \"shown\": {{\"event\": {MAX_ACTS}, \"at_us\": 0}}, \"acts\": ["
    );
    for after in 0..MAX_ACTS {
        let comma = if after == 0 { "" } else { "," };
        let act = format!("{{\"after\":{after},\"at_us\":0,\"do\":\"timer S1 150ms\"}}");
        // Writing to memory does not fail.
        let _ = write!(text, "{comma}{act}");
    }
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("full-of-acts.json");
    fs::write(&path, text + "]}").expect("a file can be written");
    path
}

/// A page with such a run, its clock standing.
fn open_full(rest: &str) -> (Page, State) {
    let page = Page::open(rest);
    page.state();
    page.press(&["u"]);
    page.file_field().type_in(&full_of_acts().to_string_lossy());
    let state = page.wait_until("the run is open", |state| state.events >= MAX_ACTS as u64);
    (page, state)
}

#[test]
fn where_acts_are_full_the_page_says_so_and_another_run_goes_on() {
    let (page, full) = open_full("seed=42&speed=20");
    // What comes by itself is no act.
    page.press(&["ArrowRight"]);
    let stepped = page.wait_until("a step", |state| state.events == full.events + 1);
    page.press(&["h"]);
    page.until("the limit is told", |page| page.status().contains("This run has 10000 acts"));
    assert_eq!(page.state().mode, "flow");
    page.button(FROM_HERE).focus();
    page.press(&["Enter"]);
    let new = page.wait_until("another run", |state| state.events == 0);
    assert!(!page.status().contains(FROM_HERE));
    for (before, after) in stepped.servers.iter().zip(&new.servers) {
        assert_eq!((&before.role, before.term, &before.log), (&after.role, after.term, &after.log));
    }
    page.press(&["h"]);
    page.wait_until("there is room again", |state| state.mode == "hold");
    page.press_together(&["Control", "z"]);
    page.press_together(&["Control", "z"]);
    page.wait_until("the full run is back", |state| state.events == stepped.events);
}

#[test]
fn a_new_cluster_from_here_is_always_offered_and_comes_back_after_a_reload() {
    let page = Page::open("seed=42&speed=5");
    let leader = page.wait_for_leader();
    page.press(&["r"]);
    page.wait_until("an entry is everywhere", |state| {
        state.servers.iter().all(|server| server.log == "a@1")
    });
    // The first events of the new run would be over within a few frames.
    page.press(&["-"; 3]);
    page.click("New cluster");
    page.click(FROM_HERE);
    let gone_on =
        page.wait_until("another run", |state| state.events < 20 && state.leader().is_some());
    page.press(&["+"; 3]);
    assert_eq!(gone_on.leader().map(|server| &server.name), Some(&leader.name));
    assert!(page.whole().find_all("button", FROM_HERE).is_empty(), "the panel stays open");
    // The clock ran, and runs on.
    page.wait_until("notes arrive", |state| state.playing && state.events > 30);
    page.press(&["Space"]);
    let before = page.wait_until("the clock stands", |state| !state.playing);
    page.reload();
    let after = page.wait_until("it is back", |state| state.events == before.events);
    assert_eq!(after.servers, before.servers);
}
