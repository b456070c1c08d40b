//! Tests the small log table next to the cluster, and the full-size Logs view.

use std::rc::Rc;

use app_state::{AppState, ClockAction, ClusterAction, SeatAction, UiAction};
use cluster::Command;
use raft_workshop::logs::Logs;
use share::View;
use test_support::harness::TestCluster;
use test_support::{compacted, persistent_state, s, servers, simple, value};
use yew::prelude::*;

use super::render::{self, Rendered, en, page};
use super::states::{apply, fresh, held, sample_states, settled, with_leader};

fn render(sim: &TestCluster, is_large: bool) -> Rendered {
    let cluster = Rc::new(sim.cluster.clone());
    render::fragment(&fresh(3), html! { <Logs {cluster} {is_large} /> })
}

/// Returns a partitioned cluster. S1 leads term 1 with one follower, while S3 leads the others and
/// has committed a different entry.
fn partitioned() -> AppState {
    let split = ClusterAction::Execute(Command::Split(vec![servers(&[1, 2])]));
    let commands = [
        Command::Request(Some(s(1)), value("a")),
        Command::Request(Some(s(1)), value("b")),
        Command::Timeout(s(3)),
        Command::Request(Some(s(3)), value("longest-value-16")),
    ];
    let state = apply(settled(held(5, [Command::Timeout(s(1))])), [split]);
    commands
        .into_iter()
        .fold(state, |state, it| settled(apply(state, [ClusterAction::Execute(it)])))
}

fn large(state: AppState) -> Rendered {
    page(&apply(state, [UiAction::ToggleView(View::Logs)]))
}

fn title<'a>(rendered: &'a Rendered, server: &str, index: u64) -> Option<&'a str> {
    rendered.attr(&format!("[data-log-row={server}] [data-index='{index}']"), "title")
}

#[test]
fn conflicting_logs_are_marked_in_the_header_and_in_the_cells() {
    let rendered = page(&partitioned());
    rendered.assert_snapshot_of(".logs-top, .logs caption, .logs thead", "logs");
    rendered.assert_snapshot_of("[data-log-row=S1]", "logs-old-leader");
    rendered.assert_snapshot_of("[data-log-row=S3]", "logs-new-leader");
    let header = format!("1≠ {} {}", en!("logs-conflict"), en!("logs-committed"));
    assert_eq!(rendered.plain_text("th.conflict"), header);
    assert_eq!(rendered.all(".log-table .entry.doomed").len(), 2);
    assert_eq!(large(partitioned()).reason(en!("logs-to-conflict", index = 1_u64)), None);
}

#[test]
fn the_commit_mark_outlasts_every_server_but_is_hidden_from_a_player() {
    let marks = |state: &AppState| page(state).all("col.cluster-committed").len();
    let crashes = (1..=5).map(|number| ClusterAction::Execute(Command::Crash(s(number))));
    let crashed = apply(partitioned(), crashes);
    assert_eq!((marks(&partitioned()), marks(&crashed)), (1, 1));
    assert_eq!(page(&crashed).all(".log-table .entry.committed").len(), 0);
    assert_eq!(marks(&apply(partitioned(), [SeatAction::Take(s(4))])), 0);
}

#[test]
fn the_legend_has_a_sample_of_exactly_the_looks_in_the_table() {
    let looks = [
        (".sample-stored", ".log-table .entry:not(.gap, .removed, .compacted)"),
        (".sample-committed", "th.cluster-committed"),
        (".sample-conflict, .sample-doomed", "th.conflict"),
        (".sample-doomed", ".log-table .doomed"),
        (".sample-configuration", ".log-table .configuration:not(.removed)"),
        (".sample-known", ".log-table .committed, .log-table .skipped"),
    ];
    let crashes = (1..=5).map(|number| ClusterAction::Execute(Command::Crash(s(number))));
    let crashed = apply(partitioned(), crashes);
    let seated = apply(partitioned(), [SeatAction::Take(s(4))]);
    for state in [fresh(3), partitioned(), crashed, seated].into_iter().chain(sample_states()) {
        let rendered = large(state);
        for (sample, look) in looks {
            assert_eq!(rendered.has(sample), rendered.has(look), "{sample}");
        }
    }
}

#[test]
fn every_cell_describes_its_whole_entry() {
    let rendered = page(&partitioned());
    let long = "longest-value-16";
    for (server, value, term, known) in
        [("S1", "a", 1_u64, "doomed"), ("S3", long, 2, "committed"), ("S4", long, 2, "uncommitted")]
    {
        let expected = en!("logs-entry", value = value, term = term, known = known);
        assert_eq!(title(&rendered, server, 1), Some(expected));
    }
    assert_eq!(rendered.all_texts("[data-log-row=S3] .entry.committed > *"), [long, "2"]);
}

#[test]
fn a_value_cannot_be_taken_for_part_of_its_term_or_for_a_configuration() {
    let mut sim = TestCluster::in_hold_mode(1);
    sim.elect_manually(1);
    for text in ["x=1", "C", "7", "long1"] {
        sim.apply(test_support::request(text));
    }
    let rendered = render(&sim, true);
    assert_eq!(rendered.all_texts(".entry.term-badge b"), ["x=1", "7", "long1"]);
    assert!(!rendered.has(".entry.configuration"));
}

#[test]
fn a_rollback_shows_the_overwritten_and_the_truncated_entry_for_one_step() {
    let mut state =
        apply(partitioned(), [Command::Heal, Command::Heartbeat(s(3))].map(ClusterAction::Execute));
    while state.cluster().nodes()[0].persistent().log.term_at(1) == Some(1) {
        state = apply(state, [ClockAction::Step]);
    }
    let rendered = page(&state);
    assert_eq!(rendered.all_texts("[data-log-row=S1] .entry.removed b"), ["a", "b"]);
    rendered.one("[data-log-row=S1] [data-index='1'] .entry.new");
    rendered.one("[data-log-row=S1] [data-index='1'] .entry.removed");
    assert_eq!(
        title(&rendered, "S1", 2),
        Some(en!("logs-entry", value = "b", term = 1_u64, known = "removed"))
    );
    assert!(
        !page(&apply(state, [ClockAction::Step]))
            .has("[data-log-row=S1] .removed, [data-log-row=S1] .new")
    );
}

#[test]
fn the_logs_view_shows_each_followers_progress_as_known_to_its_own_leader() {
    let rendered = large(apply(partitioned(), [ClusterAction::Execute(Command::Crash(s(5)))]));
    let extra = |server: &str| rendered.all_texts(&format!("[data-log-row={server}] .log-extra"));
    let titles = [
        en!("logs-commit"),
        en!("logs-machine"),
        en!("logs-applied"),
        en!("logs-match"),
        en!("logs-next"),
    ];
    assert_eq!(rendered.all_texts("th.log-extra"), titles);
    assert_eq!(extra("S2"), ["0", "", "0", "2", "3"]);
    assert_eq!(extra("S3"), ["1", "longest-value-16", "1", "–", "–"]);
    assert_eq!(extra("S5"), ["–", en!("state-crashed"), "–", "1", "2"]);
}

#[test]
fn only_the_end_of_a_long_log_is_rendered() {
    for length in [60, 1_000] {
        let sim =
            TestCluster::booted(&[length, 57].map(|it| persistent_state(1, None, &vec![1; it])));
        for is_large in [false, true] {
            let rendered = render(&sim, is_large);
            let columns = rendered.all("th.log-index").len();
            assert!((6..50).contains(&columns), "{columns}");
            let (rows, marks) = match length {
                60 => (2, vec![]),
                _ => (1, vec![en!("logs-ends", index = 57_u64)]),
            };
            assert_eq!(rendered.all("td[data-index]").len(), rows * columns);
            assert_eq!(rendered.all_texts(".log-ended"), marks);
            assert!(title(&rendered, "S1", length as u64).is_some());
            assert_eq!(rendered.reason(en!("logs-earlier", count = length + 1 - columns)), None);
        }
    }
}

#[test]
fn the_logs_view_follows_the_end_and_has_a_slider() {
    let rendered = render(&TestCluster::booted(&[persistent_state(1, None, &[1; 60])]), true);
    let columns = rendered.all("th.log-index").len();
    assert_eq!(rendered.reason(en!("logs-later", count = 0_u64)), Some(en!("logs-none-later")));
    assert_eq!(rendered.button(en!("logs-latest")).attr("aria-pressed"), Some("true"));
    let part = en!("logs-part", first = 62 - columns, last = 60_u64, count = 60_u64);
    assert_eq!(rendered.attr("input[type=range]", "aria-valuetext"), Some(part));
}

#[test]
fn a_snapshot_is_one_bar_with_its_name_and_its_last_term() {
    let sim = TestCluster::booted(&[
        compacted(1, &[1, 1, 1], 2, simple(&[1, 2])),
        persistent_state(1, None, &[1, 1]),
    ]);
    let rendered = render(&sim, false);
    let label = [en!("logs-snapshot"), en!("logs-last-term", term = 1_u64)];
    assert_eq!(rendered.all_texts("[data-log-row=S1] .compacted > *"), label);
    assert_eq!(rendered.attr("[data-index='1'] .compacted", "style"), Some("--logs--span: 2"));
    assert_eq!(title(&rendered, "S1", 2), Some(en!("logs-in-snapshot")));
}

#[test]
fn the_logs_view_replaces_the_stage_and_the_small_table() {
    let (state, leader) = with_leader(3);
    assert!(page(&state).has(".stage") && page(&state).has("section.logs"));
    let rendered = large(state);
    assert!(rendered.has("main.logs") && !rendered.has(".stage, section.logs"));
    assert_eq!(rendered.attr(&format!("[data-server={leader}]"), "data-role"), Some("leader"));
    assert_eq!(rendered.button(en!("view-logs")).attr("aria-pressed"), Some("true"));
}

#[test]
fn every_server_has_one_row_in_both_tables() {
    for state in sample_states() {
        let names: Vec<_> = state.cluster().servers().iter().map(|id| id.to_string()).collect();
        for rendered in [page(&state), large(state)] {
            let rows = rendered.all("[data-log-row]");
            assert_eq!(
                rows.iter().filter_map(|it| it.attr("data-log-row")).collect::<Vec<_>>(),
                names
            );
            assert_eq!(rendered.all("[data-server]").len(), names.len());
        }
    }
}
