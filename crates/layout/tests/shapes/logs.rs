//! Tests the log table: its window (the range of visible indexes), its cells, and the highlighting
//! of recent changes.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::Command;
use cluster::history::RecordedStep;
use layout::{CellStatus, CellText, LogEntry, LogWindow, Logs, text_length};
use raft::{Index, Term};
use test_support::harness::TestCluster;
use test_support::{
    TYPED_VALUES, append_entries, at, compacted, persistent_state, request, s, servers, simple,
    typed_value, value,
};

type Past = VecDeque<Rc<RecordedStep>>;

/// Returns the table scrolled to the end of the logs, with no recent changes highlighted.
fn table(sim: &TestCluster, columns: usize) -> Logs {
    let window = LogWindow::new(None, columns, Logs::longest(&sim.cluster));
    Logs::new(&sim.cluster, window, &Past::new(), Some(1))
}

/// Returns the table scrolled to index 1, highlighting the changes made by the steps in `past`.
fn table_after(sim: &TestCluster, past: &Past, is_playing: bool) -> Logs {
    Logs::new(
        &sim.cluster,
        LogWindow::new(Some(1), 8, Logs::longest(&sim.cluster)),
        past,
        (!is_playing).then_some(1),
    )
}

/// Applies a command and appends the resulting step to `past`.
fn record(sim: &mut TestCluster, past: &mut Past, command: Command) {
    let (before, first) = (Rc::new(sim.cluster.clone()), sim.events.len());
    sim.apply(command);
    let events = sim.events[first..].into();
    past.push_back(Rc::new(RecordedStep { position: past.len() as u64, before, events }));
}

fn record_delivery(sim: &mut TestCluster, past: &mut Past, from: usize, to: usize) {
    let message = sim.envelope(from, to);
    record(sim, past, Command::Deliver(message));
}

fn cell(logs: &Logs, number: usize, index: Index) -> CellStatus {
    let cell = logs.rows[number - 1].cells.iter().find(|(at, _)| *at == index);
    cell.expect("the index is visible").1
}

fn entry(logs: &Logs, number: usize, index: Index) -> LogEntry {
    match cell(logs, number, index) {
        CellStatus::Entry(entry) => entry,
        other => panic!("S{number} has {other:?} at index {index}"),
    }
}

fn conflicts(logs: &Logs) -> Vec<Index> {
    logs.columns.iter().filter(|column| column.conflict).map(|column| column.index).collect()
}

/// Returns a cluster led by S1, in which messages are delivered only by hand.
fn with_leader(servers: usize) -> TestCluster {
    let mut sim = TestCluster::in_hold_mode(servers);
    sim.elect_manually(1);
    sim
}

#[test]
fn a_window_shows_the_end_and_the_next_free_index() {
    for (longest, columns, first) in
        [(0, 20, 1), (1, 20, 1), (19, 20, 1), (20, 20, 2), (1_000, 20, 982), (10_000, 6, 9_996)]
    {
        let window = LogWindow::new(None, columns, longest);
        assert_eq!((window.first, window.is_at_end()), (first, true), "{longest}, {columns}");
        assert_eq!((window.earlier(), window.later()), (first - 1, 0));
        assert!(window.indexes().contains(&(longest + 1)), "the next free index is visible");
        assert_eq!(window.indexes().count(), columns);
    }
}

#[test]
fn a_narrow_window_has_no_empty_column_while_entries_are_hidden() {
    for columns in 1..=5 {
        assert_eq!(*LogWindow::new(None, columns, 100).indexes().end(), 100);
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
fn a_window_never_scrolls_past_the_logs() {
    for requested in [0, 1, 17, 999, 1_001, Index::MAX] {
        for (columns, longest) in [(0, 0), (1, 1), (20, 5), (20, 1_000), (3, 10_000)] {
            let window = LogWindow::new(Some(requested), columns, longest);
            assert!((1..=window.latest).contains(&window.first), "{requested}: {window:?}");
            for by in [i64::MIN, -1, 0, 1, window.page(), i64::MAX] {
                let moved = window.moved(by).unwrap_or(window.latest);
                assert!((1..=window.latest).contains(&moved), "{by}: {window:?}");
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
    assert_eq!(LogWindow::new(None, 20, 1_001).first, 983, "the window follows the end");
}

#[test]
fn rows_of_sixty_entries_are_aligned_and_end_where_the_logs_end() {
    let sim = TestCluster::booted(&[60, 4, 59].map(|it| persistent_state(1, None, &vec![1; it])));
    let logs = table(&sim, 10);
    let indexes: Vec<Index> = logs.columns.iter().map(|column| column.index).collect();
    assert_eq!(indexes, (52..=61).collect::<Vec<_>>());
    for (row, empty) in logs.rows.iter().zip([1, 10, 2]) {
        assert_eq!(row.cells.iter().map(|(index, _)| *index).collect::<Vec<_>>(), indexes);
        assert_eq!(row.cells.iter().filter(|(_, it)| *it == CellStatus::Empty).count(), empty);
    }
    assert_eq!((logs.window.earlier(), logs.window.later()), (51, 0));
    assert_eq!(Logs::conflicts(&sim.cluster), None, "a shorter log is not a conflict");
}

#[test]
fn each_row_uses_its_own_commit_and_applied_index() {
    let mut sim = with_leader(3);
    sim.apply(request("x"));
    sim.deliver(1, 2);
    sim.deliver(2, 1);
    let commit_and_applied = |sim: &TestCluster, number: usize| {
        let logs = table(sim, 8);
        (entry(&logs, number, 1).is_committed, logs.rows[number - 1].applied)
    };
    assert_eq!(
        (commit_and_applied(&sim, 1), commit_and_applied(&sim, 2)),
        ((true, Some(1)), (false, Some(0)))
    );
    sim.crash(&[1]);
    assert_eq!(commit_and_applied(&sim, 1), (false, None), "both indexes are volatile");
}

#[test]
fn only_the_latest_append_or_commit_is_marked_while_paused() {
    let (mut sim, mut past) = (with_leader(3), Past::new());
    record(&mut sim, &mut past, request("x"));
    record(&mut sim, &mut past, request("y"));
    let logs = table_after(&sim, &past, false);
    assert_eq!([1, 2].map(|index| entry(&logs, 1, index).is_new), [false, true]);
    assert_eq!(entry(&logs, 1, 2).replaced, None);

    record_delivery(&mut sim, &mut past, 1, 2);
    let logs = table_after(&sim, &past, false);
    assert!(entry(&logs, 2, 1).is_new && !entry(&logs, 1, 2).is_new);
    assert!(logs.rows.iter().all(|row| !row.has_committed));

    record_delivery(&mut sim, &mut past, 2, 1);
    let logs = table_after(&sim, &past, false);
    let committed: Vec<bool> = logs.rows.iter().map(|row| row.has_committed).collect();
    assert_eq!(committed, [true, false, false]);
    assert!(entry(&logs, 1, 1).is_committed && !entry(&logs, 2, 1).is_new);
}

#[test]
fn highlights_survive_later_steps_and_then_expire_while_playing() {
    let (mut sim, mut past) = (with_leader(3), Past::new());
    sim.apply(Command::Flow);
    record(&mut sim, &mut past, request("x"));
    record(&mut sim, &mut past, Command::Step);
    assert!(entry(&table_after(&sim, &past, true), 1, 1).is_new);
    let later = sim.cluster.now() + 100_000;
    sim.until("100 ms to pass", |sim| sim.cluster.now() >= later);
    assert!(!entry(&table_after(&sim, &past, true), 1, 1).is_new);
}

#[test]
fn an_overwritten_entry_and_the_truncated_ones_after_it_are_marked() {
    for length in [3, 60] {
        let log = |tail: &[Term]| [&vec![1; length - 2], tail].concat();
        let states =
            [persistent_state(3, None, &log(&[3])), persistent_state(2, None, &log(&[2, 2]))];
        let (mut sim, mut past) = (TestCluster::booted(&states), Past::new());
        let last = length as Index;
        sim.apply(Command::Forge(s(1), s(2), append_entries(3, at(last - 2, 1), &[3], 0)));
        record_delivery(&mut sim, &mut past, 1, 2);
        let window = LogWindow::new(None, 8, Logs::longest(&sim.cluster));
        let logs = Logs::new(&sim.cluster, window, &past, Some(1));
        let new = entry(&logs, 2, last - 1);
        assert_eq!((new.term, new.is_new, new.replaced.map(|it| it.0)), (3, true, Some(2)));
        assert!(matches!(cell(&logs, 2, last), CellStatus::Truncated(2, _)));
        assert!(!entry(&logs, 2, last - 2).is_new && conflicts(&logs).is_empty());

        record_delivery(&mut sim, &mut past, 2, 1);
        let logs = Logs::new(&sim.cluster, window, &past, Some(1));
        assert_eq!(
            (entry(&logs, 2, last - 1).replaced, cell(&logs, 2, last)),
            (None, CellStatus::Empty)
        );
    }
}

/// Returns a partitioned cluster. On the minority side, S1 is the leader of term 1 and has two
/// entries that it cannot commit. The majority has elected S3, which has appended a conflicting
/// entry.
fn partitioned() -> TestCluster {
    let mut sim = with_leader(5);
    sim.apply(Command::Split(vec![servers(&[1, 2]), servers(&[3, 4, 5])]));
    sim.apply(Command::Request(Some(s(1)), value("a")));
    sim.apply(Command::Request(Some(s(1)), value("b")));
    sim.settle();
    sim.apply(Command::Timeout(s(3)));
    sim.settle();
    sim.apply(Command::Request(Some(s(3)), value("c")));
    sim
}

#[test]
fn a_conflicting_entry_is_doomed_only_once_its_rival_is_committed() {
    let mut sim = partitioned();
    let doomed = |sim: &TestCluster| [1, 2, 3].map(|it| entry(&table(sim, 8), it, 1).is_doomed);
    assert_eq!(
        (conflicts(&table(&sim, 8)), Logs::conflicts(&sim.cluster)),
        (vec![1], Some((1, 1)))
    );
    assert_eq!(doomed(&sim), [false; 3], "the newest leader can be deposed too");
    sim.settle();
    assert_eq!(doomed(&sim), [true, true, false]);
    sim.apply(Command::Heartbeat(s(3)));
    sim.settle();
    sim.crash(&[1, 3]);
    assert_eq!(doomed(&sim), [true, true, false], "the followers know the commit index");
}

#[test]
fn progress_comes_from_the_leader_on_the_same_side_of_a_partition() {
    let progress = |sim: &TestCluster| -> Vec<_> {
        table(sim, 8).rows.iter().map(|row| row.progress).collect()
    };
    let mut sim = partitioned();
    sim.deliver(3, 4);
    sim.deliver(4, 3);
    assert_eq!(progress(&sim), [None, Some((2, 3)), None, Some((1, 2)), Some((0, 1))]);
    sim.crash(&[1]);
    assert_eq!(progress(&sim)[..2], [None, None], "this side has no leader");
    sim.apply(Command::Heal);
    assert_eq!(progress(&sim)[..2], [Some((0, 1)); 2]);
}

#[test]
fn a_removed_server_has_no_progress() {
    let mut sim = with_leader(3);
    sim.apply(Command::ChangeMembers(servers(&[1, 2])));
    sim.settle();
    let has_progress = [2, 3].map(|it| Logs::progress(&sim.cluster, sim.node(it)).is_some());
    assert_eq!(has_progress, [true, false]);
}

#[test]
fn compacted_entries_are_shown_as_a_snapshot() {
    let sim = TestCluster::booted(&[
        compacted(2, &[1, 1, 2, 2], 3, simple(&[1, 2, 3])),
        persistent_state(2, None, &[1, 1, 2]),
        persistent_state(2, None, &[1, 1]),
    ]);
    let logs = table(&sim, 6);
    assert_eq!(
        [1, 2, 3].map(|it| cell(&logs, 1, it)),
        [None, None, Some(2)].map(CellStatus::Snapshot)
    );
    assert_eq!((entry(&logs, 1, 4).term, cell(&logs, 1, 5)), (2, CellStatus::Empty));
    assert_eq!(Logs::conflicts(&sim.cluster), None);
}

#[test]
fn taking_a_snapshot_is_not_marked_as_a_truncation() {
    let (mut sim, mut past) = (with_leader(1), Past::new());
    sim.apply(request("x"));
    record(&mut sim, &mut past, Command::TakeSnapshot(s(1)));
    assert_eq!(cell(&table_after(&sim, &past, false), 1, 1), CellStatus::Snapshot(Some(1)));
}

/// The term of a snapshot's last entry is known, so a conflict with it is detected.
#[test]
fn an_entry_can_conflict_with_the_end_of_a_snapshot() {
    let sim = TestCluster::booted(&[
        compacted(3, &[1, 3], 2, simple(&[1, 2])),
        persistent_state(2, None, &[1, 2]),
    ]);
    assert_eq!(Logs::conflicts(&sim.cluster), Some((2, 2)));
    assert!(entry(&table(&sim, 6), 2, 2).is_doomed, "entries in a snapshot are committed");
}

#[test]
fn only_the_visible_cells_of_a_long_log_are_built() {
    let other = [vec![1; 700], vec![2; 300]].concat();
    let mut states = vec![persistent_state(3, None, &[1; 1_000]); 4];
    states.push(persistent_state(3, None, &other));
    let sim = TestCluster::booted(&states);
    assert!(table(&sim, 20).rows.iter().all(|row| row.cells.len() == 20));
    assert_eq!(Logs::conflicts(&sim.cluster), Some((701, 1_000)), "hidden conflicts are found too");
    let logs = Logs::new(&sim.cluster, LogWindow::new(Some(695), 20, 1_000), &Past::new(), Some(1));
    assert_eq!(conflicts(&logs), (701..=714).collect::<Vec<_>>());
}

#[test]
fn the_state_machine_is_summarized_by_variable_or_in_order() {
    let cases: [(&[&str], &str); 6] = [
        (&["a", "b"], "ab"),
        (&["x=3", "y=5", "x=4"], "x=4 y=5"),
        (&["add", "b"], "add, b"),
        (&["a", "x=3"], "a, x=3"),
        (&["1", "2"], "1, 2"),
        (&["你", "好"], "你, 好"),
    ];
    for (values, expected) in cases {
        let mut sim = with_leader(1);
        for value in values {
            sim.apply(request(value));
        }
        assert_eq!(table(&sim, 8).rows[0].machine.plain(), expected);
        sim.crash(&[1]);
        assert_eq!(table(&sim, 8).rows[0].machine.plain(), "");
    }
}

#[test]
fn a_value_is_cut_only_beyond_the_length_and_keeps_both_of_its_ends() {
    for nth in 0..TYPED_VALUES.len() {
        let value = typed_value(nth);
        for max_length in 6..=raft::MAX_VALUE_BYTES {
            let text = CellText::new(&raft::Payload::Value(value), max_length).text;
            let Some((start, end)) = text.split_once('…') else {
                assert!(text == value.as_str() && text_length(&text) <= max_length, "{text}");
                continue;
            };
            assert!(text_length(value.as_str()) > max_length, "{text}");
            assert!(text_length(&text) <= max_length, "{text}");
            assert!(!start.is_empty() && value.as_str().starts_with(start), "{text}");
            assert!(!end.is_empty() && value.as_str().ends_with(end), "{text}");
        }
    }
}

#[test]
fn a_shortened_state_keeps_the_latest_write() {
    for count in 1..=8 {
        let mut sim = with_leader(1);
        let writes: Vec<String> =
            (0..count).map(|nth| format!("{}={nth}", ["m", "z", "a"][nth % 3])).collect();
        for write in &writes {
            sim.apply(request(write));
        }
        let state = table(&sim, 8).rows[0].machine.clone();
        for room in 0..12 {
            let shown = state.clone().ending(|text| text.len() <= room).plain();
            assert!(shown.contains(&writes[count - 1]), "{shown} after {writes:?}");
        }
    }
}
