//! The Logs view: its labels, markers and scrolling.

use std::rc::Rc;

use app_state::UiAction;
use cluster::Command;
use expect_test::expect;
use raft_workshop::logs::Logs;
use share::View;
use test_support::harness::TestCluster;
use test_support::{compacted, persistent_state, s, servers, simple, value};
use yew::prelude::*;

use super::draw::{self, Drawn, en, name, page, plain_text};
use super::states::{apply, fresh, many, with_leader};

fn draw(table: &TestCluster) -> Drawn {
    let cluster = Rc::new(table.cluster.clone());
    draw::part(&fresh(3), html! { <Logs {cluster} /> })
}

/// S1 leads term 1 with one follower. The others elect S3, which commits a different entry.
fn split() -> TestCluster {
    let mut table = TestCluster::in_hold_mode(5);
    table.elect_manually(1);
    table.apply(Command::Split(vec![servers(&[1, 2]), servers(&[3, 4, 5])]));
    table.apply(Command::Request(Some(s(1)), value("a")));
    table.settle();
    table.apply(Command::Timeout(s(3)));
    table.settle();
    table.apply(Command::Request(Some(s(3)), value("longest-value-16")));
    table.settle();
    table
}

#[test]
fn logs_that_conflict() {
    let drawn = draw(&split());
    drawn.part_is_like(".logs > :not(.logs-scroll), caption, thead", "logs");
    drawn.part_is_like("[data-server=S1]", "logs-old-leader");
    drawn.part_is_like("[data-server=S3]", "logs-new-leader");
    drawn.part_is_like("[data-server=S4]", "logs-follower");
    expect!["1 conflict≠ conflict"].assert_eq(&plain_text(drawn.one("th.conflict")));
    assert_eq!(drawn.reason(en!("logs-to-conflict", index = 1_u64)), None);
}

#[test]
fn every_cell_describes_its_entry_and_its_fate() {
    let drawn = draw(&split());
    let cells = |server: &str| drawn.all_texts(&format!("[data-server={server}] td .only-heard"));
    expect![[r#"
        [
            "a, term 1, not known to be committed. Conflict: it gives way to the leader’s log.",
        ]
    "#]]
    .assert_debug_eq(&cells("S1"));
    expect![[r#"
        [
            "longest-value-16, term 2, committed and applied. Conflict: it stays.",
        ]
    "#]]
    .assert_debug_eq(&cells("S3"));
    assert_eq!(drawn.plain_text("[data-server=S3] td b"), "lon…");
    assert_eq!(drawn.plain_text("[data-server=S1] td small"), "@1 ✗");
    assert_eq!(drawn.plain_text("[data-server=S3] td small"), "@2 ✓");
    assert!(drawn.has("[data-server=S1] .loses.uncommitted"));
    assert!(!drawn.has("[data-server=S3] .loses, [data-server=S3] .uncommitted"));
}

#[test]
fn rows_have_attributes_names_and_markers() {
    let drawn = draw(&split());
    let rows = drawn.all("tr[data-server]");
    let hooks: Vec<_> = rows.iter().map(|row| row.attr("data-role").unwrap_or_default()).collect();
    assert_eq!(hooks, ["leader", "follower", "leader", "follower", "follower"]);
    let headers = drawn.all("th[scope=row]");
    let names: Vec<String> = headers.iter().map(|header| name(*header)).collect();
    expect![[r#"
        [
            "S1, leader, term 1",
            "S2, follower, term 1",
        ]
    "#]]
    .assert_debug_eq(&&names[..2]);
    assert!(plain_text(headers[0]).starts_with("★S1leader"), "{}", plain_text(headers[0]));
    expect!["commit 1 · applied 1"].assert_eq(&drawn.plain_text("[data-server=S3] .logs-known"));
    let marks: Vec<String> = drawn.all(".logs-marks").into_iter().map(name).collect();
    expect!["The leader’s nextIndex for this server is 1, its matchIndex 0"].assert_eq(&marks[0]);
    assert_eq!(drawn.all_texts("[data-server=S4] .logs-places").concat(), "▲△");
}

#[test]
fn a_crashed_server_has_no_commit_index() {
    let mut table = split();
    table.crash(&[4]);
    let drawn = draw(&table);
    expect!["S4, crashed, term 2"].assert_eq(&name(drawn.one("[data-server=S4] th")));
    assert_eq!(drawn.plain_text("[data-server=S4] .logs-known"), en!("sheet-forgotten"));
    assert!(drawn.has("[data-server=S4] td .uncommitted"), "the entry is still written");
}

#[test]
fn only_the_visible_part_of_a_long_log_is_rendered() {
    let table = TestCluster::booted(&[
        persistent_state(1, None, &[1; 1_000]),
        persistent_state(1, None, &[1; 900]),
    ]);
    let drawn = draw(&table);
    let columns = drawn.all("thead th").len() - 1;
    assert!((10..30).contains(&columns), "{columns}");
    assert_eq!(drawn.all("td").len(), 2 * columns);
    assert_eq!(drawn.reason(en!("logs-earlier", count = 1_001 - columns)), None);
    assert_eq!(drawn.reason(en!("logs-later", count = 0_u64)), Some(en!("logs-none-later")));
    assert_eq!(drawn.button(en!("logs-latest")).attr("aria-pressed"), Some("true"));
    let slider = drawn.one("input[type=range]");
    let part = en!("logs-part", first = 1_002 - columns, last = 1_000_u64, count = 1_000_u64);
    assert_eq!(slider.attr("aria-valuetext"), Some(part));
}

#[test]
fn a_snapshot_shows_its_last_index() {
    let table = TestCluster::booted(&[
        compacted(1, &[1, 1, 1], 2, simple(&[1, 2])),
        persistent_state(1, None, &[1, 1]),
    ]);
    let drawn = draw(&table);
    expect![[r#"
        [
            "In the snapshot",
            "Snapshot of all entries up to 2@1",
        ]
    "#]]
    .assert_debug_eq(&drawn.all_texts("[data-server=S1] .in-snapshot .only-heard"));
}

#[test]
fn the_page_shows_the_stage_or_the_logs() {
    let (state, leader) = with_leader(3);
    assert!(page(&state).has(".stage") && !page(&state).has(".logs"));
    let state = apply(state, [UiAction::ToggleView(View::Logs)]);
    let drawn = page(&state);
    assert!(drawn.has("main.logs") && !drawn.has(".stage"));
    assert_eq!(drawn.attr(&format!("[data-server={leader}]"), "data-role"), Some("leader"));
    assert_eq!(drawn.button(en!("view-logs")).attr("aria-pressed"), Some("true"));
    assert!(
        page(&apply(state, [UiAction::ToggleView(View::Logs)])).has(".stage"),
        "the key goes back"
    );
}

#[test]
fn the_logs_of_every_state_render() {
    for state in many() {
        let drawn = page(&apply(state.clone(), [UiAction::ToggleView(View::Logs)]));
        assert_eq!(drawn.all("tr[data-server]").len(), state.cluster().nodes().len());
    }
}
