//! The contents of a server card.

use cluster::{Command, Event, NodeState};
use layout::{CELLS, Changes, Pip, Sheet};
use raft::{Message, Payload, RoleKind, ServerId, Term};
use test_support::harness::TestCluster;
use test_support::{append_entries, at, denied, granted, persistent_state, request, s, servers};

/// The sheet of a server, with what its latest step changed.
fn after(table: &TestCluster, number: usize, latest: &[Event]) -> Sheet {
    Sheet::new(&table.cluster, table.node(number), latest)
}

fn still(table: &TestCluster, number: usize) -> Sheet {
    after(table, number, &[])
}

/// Applies a command and returns the changes on a server's sheet.
fn changes(table: &mut TestCluster, number: usize, command: Command) -> Changes {
    let before = table.events.len();
    table.apply(command);
    let latest = table.events[before..].to_vec();
    after(table, number, &latest).changed
}

/// Three servers with logs of these lengths, all of term 1.
fn with_logs(lengths: [usize; 3]) -> TestCluster {
    TestCluster::booted(&lengths.map(|length| persistent_state(1, None, &vec![1; length])))
}

#[test]
fn a_fresh_sheet_is_empty() {
    let sheet = still(&TestCluster::of(3), 2);
    assert_eq!((sheet.id, sheet.state, sheet.role), (s(2), NodeState::Up, RoleKind::Follower));
    assert_eq!((sheet.term, sheet.voted_for, sheet.commit), (0, None, Some(0)));
    assert_eq!((sheet.cells.len(), sheet.hidden, sheet.log_text().as_str()), (0, 0, ""));
    assert_eq!((sheet.votes, sheet.marks, sheet.side), (None, None, None));
    assert!(sheet.pips.is_empty() && sheet.has_timer);
    assert_eq!(sheet.changed, Changes::default());
}

#[test]
fn a_log_shows_its_end_and_counts_the_rest() {
    for (length, hidden, first) in [(1, 0, 1), (CELLS, 0, 1), (CELLS + 1, 2, 3), (60, 55, 56)] {
        let table = with_logs([length, 0, 0]);
        let sheet = still(&table, 1);
        // The count takes the place of one entry.
        let room = CELLS - usize::from(hidden > 0);
        assert_eq!((sheet.cells.len(), sheet.hidden), (length.min(room), hidden), "{length}");
        assert_eq!(sheet.shown_from, first);
        let indexes: Vec<u64> = sheet.cells.iter().map(|cell| cell.index).collect();
        assert_eq!(indexes, (first..=length as u64).collect::<Vec<_>>());
        assert_eq!(sheet.log.entries().len(), length, "the whole log is there for the hook");
        assert!(sheet.log_text().starts_with("1.1@1"));
    }
}

/// Log cells in the same column have the same index on all sheets.
#[test]
fn all_sheets_show_the_same_part() {
    let table = with_logs([10, 7, 2]);
    let shown = |number: usize| -> Vec<u64> {
        still(&table, number).cells.iter().map(|cell| cell.index).collect()
    };
    assert_eq!(shown(1), [6, 7, 8, 9, 10]);
    assert_eq!(shown(2), [6, 7]);
    assert!(shown(3).is_empty());
    let hidden = [1, 2, 3].map(|number| still(&table, number).hidden);
    assert_eq!(hidden, [5, 5, 2], "a short log hides no more than it has");
    assert_eq!([1, 2, 3].map(|number| still(&table, number).shown_from), [6; 3]);
}

#[test]
fn entries_are_committed_as_far_as_the_server_knows() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.apply(request("x"));
    table.deliver(1, 2);
    table.deliver(2, 1);
    let known = |number: usize| -> Vec<bool> {
        still(&table, number).cells.iter().map(|cell| cell.committed).collect()
    };
    assert_eq!((known(1), known(2), known(3)), (vec![true], vec![false], vec![]));
    let cell = still(&table, 2).cells[0];
    assert_eq!((cell.index, cell.term), (1, 1));
    assert!(matches!(cell.payload, Payload::Value(value) if value.as_str() == "x"));
    assert_eq!([1, 2].map(|number| still(&table, number).commit), [Some(1), Some(0)]);
    assert_eq!(still(&table, 1).log_text(), "x@1");
}

#[test]
fn a_crash_wipes_the_head_and_leaves_the_paper() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.apply(request("x"));
    table.settle();
    let before = still(&table, 1);
    assert!(before.votes.is_some() && before.commit == Some(1));
    table.crash(&[1]);
    let sheet = still(&table, 1);
    assert_eq!((sheet.state, sheet.role), (NodeState::Crashed, RoleKind::Follower));
    assert_eq!(
        (sheet.commit, sheet.has_timer, sheet.votes, sheet.marks),
        (None, false, None, None)
    );
    assert!(sheet.pips.is_empty());
    assert_eq!(
        (sheet.term, sheet.voted_for, &sheet.log),
        (before.term, before.voted_for, &before.log)
    );
    assert!(sheet.cells.iter().all(|cell| !cell.committed), "what it knew is gone");

    table.apply(Command::Restart(s(1)));
    let sheet = still(&table, 1);
    assert_eq!((sheet.state, sheet.commit), (NodeState::Up, Some(0)));
}

#[test]
fn a_paused_server_forgets_nothing() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    let before = still(&table, 1);
    table.apply(Command::Pause(s(1)));
    assert_eq!(still(&table, 1), Sheet { state: NodeState::Paused, ..before });
}

#[test]
fn a_candidate_shows_how_it_stands_with_each_peer() {
    let mut table = TestCluster::in_hold_mode(5);
    table.apply(Command::Timeout(s(5)));
    table.apply(Command::Timeout(s(1)));
    let pips = |table: &TestCluster| -> Vec<(ServerId, Pip)> { still(table, 1).pips };
    let peers = |pips: [Pip; 4]| -> Vec<(ServerId, Pip)> { (2..=5).map(s).zip(pips).collect() };
    assert_eq!(pips(&table), peers([Pip::Open; 4]));
    assert_eq!(votes(&still(&table, 1)), [(1, 3)], "its own, of the three it needs");

    table.deliver(1, 2);
    assert_eq!(pips(&table), peers([Pip::InFlight, Pip::Open, Pip::Open, Pip::Open]));
    table.deliver(2, 1);
    assert_eq!(pips(&table), peers([Pip::Have, Pip::Open, Pip::Open, Pip::Open]));
    assert_eq!(votes(&still(&table, 1)), [(2, 3)]);
    // S5 stands itself: it refuses, which is known only when its answer is here.
    table.deliver(1, 5);
    assert_eq!(pips(&table)[3].1, Pip::Open);
    table.deliver(5, 1);
    table.deliver(5, 1);
    assert_eq!(pips(&table), peers([Pip::Have, Pip::Open, Pip::Open, Pip::Refused]));

    table.deliver(1, 3);
    table.deliver(3, 1);
    let leader = still(&table, 1);
    assert_eq!((leader.role, votes(&leader)), (RoleKind::Leader, vec![(3, 3)]));
    assert!(leader.pips.is_empty(), "it is over");
}

/// A vote of an earlier term is none for this one.
#[test]
fn a_late_vote_is_not_under_way() {
    let mut table = TestCluster::in_hold_mode(3);
    table.apply(Command::Timeout(s(1)));
    table.deliver(1, 2);
    assert_eq!(still(&table, 1).pips[0], (s(2), Pip::InFlight));
    table.apply(Command::Timeout(s(1)));
    assert_eq!(still(&table, 1).pips[0], (s(2), Pip::Open));
}

#[test]
fn marks_are_what_the_leader_holds_about_a_log() {
    let mut table = TestCluster::in_hold_mode(3);
    assert_eq!(still(&table, 2).marks, None, "nobody leads");
    table.elect_manually(1);
    assert_eq!([1, 2, 3].map(|n| still(&table, n).marks), [None, Some((1, 0, 1)), Some((1, 0, 1))]);
    table.apply(request("x"));
    table.deliver(1, 2);
    table.deliver(2, 1);
    assert_eq!([2, 3].map(|n| still(&table, n).marks), [Some((2, 1, 1)), Some((1, 0, 1))]);
    // The leader goes on holding it about one who is crashed.
    table.crash(&[2]);
    assert_eq!(still(&table, 2).marks, Some((2, 1, 1)));
}

#[test]
fn of_two_leaders_the_newer_one_s_marks_are_shown() {
    let mut table = TestCluster::in_hold_mode(5);
    table.elect_manually(1);
    table.clear();
    table.apply(Command::Timeout(s(2)));
    table.settle_among(&[2, 3, 4]);
    assert_eq!(table.cluster.leaders().count(), 2);
    let term = |number: usize| still(&table, number).marks.map(|(.., term)| term);
    assert_eq!([1, 2, 3].map(term), [Some(2), None, Some(2)]);
}

#[test]
fn sides_of_a_split_are_counted_from_0() {
    let mut table = TestCluster::of(5);
    table.apply(Command::Split(vec![servers(&[3, 4]), servers(&[1])]));
    let sides = [1, 2, 3, 4, 5].map(|number| still(&table, number).side);
    assert_eq!(sides, [Some(1), Some(2), Some(0), Some(0), Some(2)]);
    table.apply(Command::Heal);
    assert_eq!(still(&table, 1).side, None);
}

#[test]
fn a_step_marks_what_it_changed() {
    let mut table = TestCluster::in_hold_mode(3);
    let none = Changes::default();
    let all_new = Changes { term: true, vote: true, role: true, ..none };
    assert_eq!(changes(&mut table, 1, Command::Timeout(s(1))), all_new);

    let ask = Command::Deliver(table.envelope(1, 2));
    assert_eq!(changes(&mut table, 2, ask), Changes { term: true, vote: true, ..none });
    let vote = Command::Deliver(table.envelope(2, 1));
    assert_eq!(changes(&mut table, 1, vote), Changes { role: true, ..none });

    assert_eq!(changes(&mut table, 1, request("x")), Changes { log_from: Some(1), ..none });
    let entries = table.messages_between(1, 2);
    let bring = Command::Deliver(entries[entries.len() - 1]);
    assert_eq!(changes(&mut table, 2, bring), Changes { log_from: Some(1), ..none });
    let accept = table.messages_between(2, 1);
    let accept = Command::Deliver(accept[accept.len() - 1]);
    assert_eq!(changes(&mut table, 1, accept), Changes { commit: true, ..none });
    assert_eq!(changes(&mut table, 1, Command::Crash(s(1))), Changes { role: true, ..none });
    assert_eq!(changes(&mut table, 1, Command::Restart(s(1))), Changes { role: true, ..none });
}

#[test]
fn what_others_did_is_no_change() {
    let mut table = TestCluster::in_hold_mode(3);
    assert_eq!(changes(&mut table, 2, Command::Timeout(s(1))), Changes::default());
    assert_eq!(changes(&mut table, 2, Command::Crash(s(1))), Changes::default());
}

/// From where a log was cut to its new end.
#[test]
fn a_log_that_was_cut_and_continued_has_changed_from_the_cut() {
    let mut table = TestCluster::booted(&[
        persistent_state(1, None, &[1, 1, 1]),
        persistent_state(1, None, &[1]),
        persistent_state(1, None, &[1]),
    ]);
    let message: Message = append_entries(2, at(1, 1), &[2, 2], 0);
    table.apply(Command::Forge(s(2), s(1), message));
    let bring = Command::Deliver(table.envelope(2, 1));
    let changed = changes(&mut table, 1, bring);
    assert_eq!((changed.log_from, changed.term), (Some(2), true));
    let terms: Vec<Term> = still(&table, 1).cells.iter().map(|cell| cell.term).collect();
    assert_eq!(terms, [1, 2, 2]);
}

/// Votes that nobody wrote count like others.
#[test]
fn forged_answers_are_seen_like_others() {
    let mut table = TestCluster::in_hold_mode(5);
    table.apply(Command::Timeout(s(1)));
    table.apply(Command::Forge(s(4), s(1), granted(1)));
    assert_eq!(still(&table, 1).pips[2], (s(4), Pip::InFlight));
    table.apply(Command::Forge(s(3), s(1), denied(1)));
    table.deliver(3, 1);
    assert_eq!(still(&table, 1).pips[1], (s(3), Pip::Refused));
}

/// How many votes a sheet says there are and must be, by majority.
fn votes(sheet: &layout::Sheet) -> Vec<(usize, usize)> {
    let tallies = sheet.votes.iter().flatten();
    tallies.map(|tally| (tally.have, tally.needed)).collect()
}

#[test]
fn the_state_machine_shows_what_came_of_its_commands() {
    let cases: [(&[&str], &str); 5] = [
        (&["a", "b"], "ab"),
        (&["x=3", "y=5", "x=4"], "x=4 y=5"),
        (&["add", "b"], "add b"),
        (&["a", "x=3"], "a x=3"),
        (&["counter", "longest-value"], "…ngest-value"),
    ];
    for (values, expected) in cases {
        let mut table = TestCluster::of(3);
        let leader = table.elect();
        for value in values {
            table.apply(request(value));
        }
        table.run(200_000);
        let sheet = still(&table, leader.number());
        assert_eq!(sheet.applied, expected);
        table.apply(Command::Crash(leader));
        assert_eq!(still(&table, leader.number()).applied, "");
    }
}

/// A follower's entry that conflicts with the leader's stays in sight until the next step.
#[test]
fn what_is_torn_off_stays_beside_the_log() {
    [2, 6, 60].into_iter().for_each(tears_off_the_last_of);
}

fn tears_off_the_last_of(length: u64) {
    let log = |last| [vec![1; length as usize - 1], vec![last]].concat();
    let mut table = TestCluster::booted(&[
        persistent_state(3, None, &log(3)),
        persistent_state(2, None, &log(2)),
        persistent_state(1, None, &[1]),
    ]);
    let before = std::rc::Rc::new(table.cluster.clone());
    let message = append_entries(3, at(length - 1, 1), &[3], 0);
    let events = table.events.len();
    table.forge(1, 2, message);
    table.settle();
    let moment =
        cluster::history::Moment { place: 0, before, events: table.events[events..].into() };
    let sheet = Sheet::after(&table.cluster, table.node(2), Some(&moment));
    let torn: Vec<(u64, u64)> = sheet.torn.iter().map(|cell| (cell.index, cell.term)).collect();
    assert_eq!((torn, sheet.log.last_index()), (vec![(length, 2)], length));
    assert!(Sheet::after(&table.cluster, table.node(2), None).torn.is_empty());
}
