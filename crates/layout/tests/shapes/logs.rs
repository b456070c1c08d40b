//! The log table: its window and its cells.

use cluster::Command;
use layout::{CellStatus, ConflictFate, LogEntry, LogRow, LogWindow, Logs};
use raft::Index;
use test_support::harness::TestCluster;
use test_support::{compacted, persistent_state, request, s, servers, simple, value};

fn logs(table: &TestCluster, columns: usize) -> Logs {
    Logs::new(&table.cluster, None, columns, &[])
}

fn row(logs: &Logs, number: usize) -> &LogRow {
    &logs.rows[number - 1]
}

fn entry(logs: &Logs, number: usize, index: Index) -> LogEntry {
    let mut places = row(logs, number).numbered();
    match places.find(|(at, _)| *at == index) {
        Some((_, CellStatus::Entry(entry))) => entry,
        other => panic!("S{number} has {other:?} at {index}"),
    }
}

fn conflicts(logs: &Logs) -> Vec<Index> {
    logs.columns.iter().filter(|column| column.conflict).map(|column| column.index).collect()
}

#[test]
fn a_window_shows_the_end_and_the_next_free_index() {
    for (longest, columns, first) in
        [(0, 20, 1), (1, 20, 1), (19, 20, 1), (20, 20, 2), (1_000, 20, 982), (10_000, 1, 10_001)]
    {
        let window = LogWindow::new(None, columns, longest);
        assert_eq!((window.first, window.is_at_end()), (first, true), "{longest}, {columns}");
        assert_eq!((window.earlier(), window.later()), (first - 1, 0));
        assert!(window.indexes().contains(&(longest + 1)), "where the next entry goes");
        assert_eq!(window.indexes().count(), columns);
    }
}

#[test]
fn a_window_counts_the_entries_before_and_after_it() {
    let window = LogWindow::new(Some(500), 20, 1_000);
    assert_eq!((window.earlier(), window.later(), window.is_at_end()), (499, 481, false));
    assert_eq!(window.indexes(), 500..=519);
}

/// The window never moves past the logs, whatever index is requested.
#[test]
fn a_window_stays_on_the_logs() {
    for requested in [0, 1, 17, 999, 1_001, Index::MAX] {
        for (columns, longest) in [(0, 0), (1, 1), (20, 5), (20, 1_000), (3, 10_000)] {
            let window = LogWindow::new(Some(requested), columns, longest);
            assert!((1..=window.latest()).contains(&window.first), "{requested}: {window:?}");
            for by in [i64::MIN, -1, 0, 1, window.page(), i64::MAX] {
                let moved = window.moved(by).map_or(window.latest(), |first| first);
                assert!((1..=window.latest()).contains(&moved), "{by}: {window:?}");
            }
        }
    }
}

#[test]
fn a_window_scrolled_to_the_end_follows_it() {
    let window = LogWindow::new(Some(900), 20, 1_000);
    assert_eq!(window.moved(1), Some(901));
    assert_eq!(window.moved(-window.page()), Some(881));
    assert_eq!(window.moved(82), None);
    assert_eq!((window.around(450), window.around(1_000)), (Some(440), None));
    assert_eq!(LogWindow::new(None, 20, 1_001).first, 983, "the window follows the end");
}

#[test]
fn rows_are_aligned_and_end_where_the_logs_end() {
    let table = TestCluster::booted(&[
        persistent_state(1, None, &[1; 30]),
        persistent_state(1, None, &[1; 4]),
        persistent_state(1, None, &[1; 29]),
    ]);
    let logs = logs(&table, 10);
    let indexes: Vec<Index> = logs.columns.iter().map(|column| column.index).collect();
    assert_eq!(indexes, (22..=31).collect::<Vec<_>>());
    for number in 1..=3 {
        assert_eq!(row(&logs, number).numbered().map(|(at, _)| at).collect::<Vec<_>>(), indexes);
    }
    assert!(row(&logs, 2).places.iter().all(|place| *place == CellStatus::Empty));
    let empty = |number: usize| {
        row(&logs, number).places.iter().filter(|place| **place == CellStatus::Empty).count()
    };
    assert_eq!([empty(1), empty(3)], [1, 2]);
    assert_eq!(logs.conflicts, None, "a shorter log is not a conflict");
}

#[test]
fn each_row_uses_its_own_server_s_commit_and_applied_index() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.apply(request("x"));
    table.deliver(1, 2);
    table.deliver(2, 1);
    let logs = logs(&table, 8);
    let known = |number| {
        let entry = entry(&logs, number, 1);
        (entry.cell.committed, entry.applied)
    };
    assert_eq!((known(1), known(2)), ((true, true), (false, false)));
    assert_eq!(row(&logs, 1).applied, Some(1));
    table.crash(&[1]);
    let logs = self::logs(&table, 8);
    assert!(!entry(&logs, 1, 1).cell.committed, "the commit index is volatile");
    assert_eq!(row(&logs, 1).applied, None);
}

#[test]
fn follower_rows_show_the_newest_leader_s_progress() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.apply(request("x"));
    table.deliver(1, 2);
    table.deliver(2, 1);
    let logs = logs(&table, 8);
    let marks = |number| row(&logs, number).sheet.marks;
    assert_eq!(marks(1), None);
    assert_eq!((marks(2), marks(3)), (Some((2, 1, 1)), Some((1, 0, 1))));
}

/// Returns a cluster in which S1, the leader of term 1, has two entries that it cannot commit,
/// while the other side of a partition has elected S3, which appended a conflicting entry.
fn split() -> TestCluster {
    let mut table = TestCluster::in_hold_mode(5);
    table.elect_manually(1);
    table.apply(Command::Split(vec![servers(&[1, 2]), servers(&[3, 4, 5])]));
    table.apply(Command::Request(Some(s(1)), value("a")));
    table.apply(Command::Request(Some(s(1)), value("b")));
    table.settle();
    table.apply(Command::Timeout(s(3)));
    table.settle();
    table.apply(Command::Request(Some(s(3)), value("c")));
    table
}

#[test]
fn a_conflict_is_open_until_one_entry_is_committed() {
    let table = split();
    let logs = logs(&table, 8);
    assert_eq!((conflicts(&logs), logs.conflicts), (vec![1], Some((1, 1))));
    let fates = [1, 2, 3].map(|number| entry(&logs, number, 1).fate);
    assert_eq!(fates, [Some(ConflictFate::Open); 3], "the newest leader can be deposed, too");
    assert_eq!(entry(&logs, 1, 2).fate, None, "no other server has this index");
}

#[test]
fn an_entry_that_any_server_has_committed_stays() {
    let mut table = split();
    table.settle();
    table.apply(Command::Heartbeat(s(3)));
    table.settle();
    table.crash(&[1, 3]);
    let logs = logs(&table, 8);
    let fates = [1, 2, 3, 4].map(|number| entry(&logs, number, 1).fate);
    let (stays, overwritten) = (Some(ConflictFate::Stays), Some(ConflictFate::Overwritten));
    assert_eq!(fates, [overwritten, overwritten, stays, stays]);
}

#[test]
fn compacted_entries_are_shown_as_a_snapshot() {
    let members = simple(&[1, 2, 3]);
    let table = TestCluster::booted(&[
        compacted(2, &[1, 1, 2, 2], 3, members),
        persistent_state(2, None, &[1, 1, 2]),
        persistent_state(2, None, &[1, 1]),
    ]);
    let logs = logs(&table, 6);
    assert_eq!(
        row(&logs, 1).places[..3],
        [CellStatus::Snapshot(None), CellStatus::Snapshot(None), CellStatus::Snapshot(Some(2))]
    );
    assert_eq!(entry(&logs, 1, 4).cell.term, 2);
    assert_eq!(row(&logs, 1).places[4], CellStatus::Empty);
    assert_eq!(logs.conflicts, None);
}

/// The term of a snapshot's last entry is known, so a conflict with it is detected.
#[test]
fn an_entry_can_conflict_with_the_end_of_a_snapshot() {
    let table = TestCluster::booted(&[
        compacted(3, &[1, 3], 2, simple(&[1, 2])),
        persistent_state(2, None, &[1, 2]),
    ]);
    let logs = logs(&table, 6);
    assert_eq!(logs.conflicts, Some((2, 2)));
    assert_eq!(
        entry(&logs, 2, 2).fate,
        Some(ConflictFate::Overwritten),
        "entries in a snapshot are committed"
    );
}

/// Only the visible cells are built, however long the logs are.
#[test]
fn a_thousand_entries_are_no_more_work_to_draw_than_ten() {
    let mut other = vec![1; 700];
    other.extend([2; 300]);
    let mut states = vec![persistent_state(3, None, &[1; 1_000]); 4];
    states.push(persistent_state(3, None, &other));
    let table = TestCluster::booted(&states);
    let logs = logs(&table, 20);
    assert_eq!((logs.window.earlier(), logs.window.later()), (981, 0));
    assert!(logs.rows.iter().all(|row| row.places.len() == 20));
    assert_eq!(logs.conflicts, Some((701, 1_000)), "hidden conflicts are found too");
    let logs = Logs::new(&table.cluster, Some(695), 20, &[]);
    assert_eq!(conflicts(&logs), (701..=714).collect::<Vec<_>>());
}

#[test]
fn entries_from_the_latest_step_are_marked() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.apply(request("x"));
    let before = table.events.len();
    table.apply(request("y"));
    let latest = &table.events[before..];
    let logs = Logs::new(&table.cluster, None, 8, latest);
    let changed = [1, 2].map(|index| entry(&logs, 1, index).changed);
    assert_eq!(changed, [false, true]);
}
