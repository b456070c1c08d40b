//! The lamp for what clients read: it falls where two operations can't be brought into an order, and
//! nowhere else.

use cluster::{ClientEvent, Command, EventKind, Property, ReadNews, Settings, Violation};
use raft::{BreakableRule, Config};
use test_support::table::Table;
use test_support::{request, s, value};

/// S1 leads, and "a" is committed.
fn led() -> Table {
    let raft = Config { no_op: true, ..Config::default() };
    let mut table = Table::with(Settings { servers: 3, raft, ..Settings::default() });
    table.does(Command::Hold);
    table.elect_by_hand(1);
    table.does(request("a"));
    table.settle();
    table
}

/// S1 does not know that S2 leads; nobody asks anybody before it answers.
fn deposed() -> Table {
    let mut table = led();
    table.does(Command::Break(BreakableRule::ReadConfirmation));
    table.split_off(&[1]);
    table.does(Command::Timeout(s(2)));
    table.settle();
    table
}

fn reads(table: &mut Table, number: usize) -> Vec<EventKind> {
    table.does(Command::Read(Some(s(number))))
}

fn answered(kind: &EventKind) -> Option<&str> {
    match kind {
        EventKind::Client(ClientEvent::Read(
            _,
            _,
            ReadNews::Answered(text) | ReadNews::Stale(text),
        )) => Some(text),
        _ => None,
    }
}

#[test]
fn a_read_from_the_past_makes_it_fall_and_both_operations_are_named() {
    let mut table = deposed();
    table.does(Command::Request(Some(s(2)), value("b")));
    table.settle();
    let written_at = table.cluster.now();
    table.run(5_000);
    let news = reads(&mut table, 1);
    assert_eq!(news.iter().find_map(answered), Some("a"));
    let Some(&EventKind::Violated(violation)) = news.last() else {
        panic!("{news:?}");
    };
    assert_eq!(violation.property(), Property::Linearizability);
    let Violation::StaleRead { answer, known, lacking } = violation else {
        panic!("{violation}");
    };
    assert_eq!((answer.server, answer.at, answer.to_read), (s(1), written_at + 5_000, true));
    assert_eq!((known.server, known.at, known.to_read), (s(2), written_at, false));
    assert_eq!(lacking, value("b"));
    assert!(table.cluster.check(&Command::Step).is_err(), "the run stops there");
}

/// A value that one client has read, the next must not miss, even if its writer was never answered.
#[test]
fn a_read_that_sees_less_than_one_before_it_makes_it_fall() {
    let mut table = deposed();
    assert_eq!(reads(&mut table, 1).iter().find_map(answered), Some("a"));
    table.does(Command::Request(Some(s(2)), value("b")));
    table.deliver(2, 3);
    table.deliver(3, 2);
    let events = reads(&mut table, 2);
    assert_eq!(events.iter().find_map(answered), Some("ab"));
    assert_eq!(table.cluster.violation(), None);
    reads(&mut table, 1);
    let violation = table.cluster.violation().expect("S1 says less than S2 did");
    assert!(violation.to_string().contains("did not see \"b\""), "{violation}");
}

#[test]
fn a_write_that_nobody_was_told_of_may_be_missed() {
    let mut table = deposed();
    table.does(Command::Request(Some(s(2)), value("b")));
    reads(&mut table, 1);
    assert_eq!(table.cluster.violation(), None);
}

/// S2's empty entry is committed, and changes nothing that a client could see.
#[test]
fn an_old_answer_that_is_still_right_is_none_from_the_past() {
    let mut table = deposed();
    assert_eq!(reads(&mut table, 2).iter().find_map(answered), Some("a"));
    assert!(table.commit(2) > table.commit(1));
    assert_eq!(reads(&mut table, 1).iter().find_map(answered), Some("a"));
    assert_eq!(table.cluster.violation(), None);
}

/// The read begins before the write ends: either may come first.
#[test]
fn operations_that_overlap_may_stand_in_any_order() {
    let mut table = led();
    reads(&mut table, 1);
    table.deliver(1, 2);
    table.does(Command::Timeout(s(3)));
    table.settle_among(&[2, 3]);
    table.does(Command::Request(Some(s(3)), value("b")));
    table.settle_among(&[2, 3]);
    assert!(table.server(3).applied().any(|it| *it == value("b")));
    assert_eq!(table.deliver(2, 1).iter().find_map(answered), Some("a"));
    assert_eq!(table.cluster.violation(), None);
}

/// A command that was repeated stands where it was applied first.
#[test]
fn a_repeated_command_counts_once() {
    let raft = Config { no_op: true, ..Config::default() };
    let settings = Settings { client_retry_us: Some(40_000), raft, ..Settings::default() };
    let mut table = Table::with(settings);
    let leader = table.elect();
    table.run(50_000);
    table.does(Command::Request(Some(leader), value("a")));
    table.run(1_000_000);
    table.does(Command::Read(Some(leader)));
    table.run(1_000_000);
    assert_eq!(table.cluster.clients().last_read(), Some("a"));
    assert_eq!(table.cluster.violation(), None);
}

/// A run that continues another one still knows the answers that clients got before.
#[test]
fn a_run_that_goes_on_from_another_one_knows_what_clients_were_told() {
    let mut table = deposed();
    table.does(Command::Request(Some(s(2)), value("b")));
    table.settle();
    let (settings, state) = table.cluster.starting_state().expect("nothing has fallen");
    table.cluster = cluster::Cluster::starting_from(settings, &state).expect("it can go on");
    reads(&mut table, 1);
    let fallen = table.cluster.violation().map(Violation::property);
    assert_eq!(fallen, Some(Property::Linearizability));
}
