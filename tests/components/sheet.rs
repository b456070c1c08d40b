//! A server card: its attributes, its persistent and volatile state, and its buttons.

use std::rc::Rc;

use cluster::{Command, Event};
use expect_test::expect;
use layout::{Point, Rect};
use raft_workshop::stage::sheet::{Sheet, sign};
use raft_workshop::ui::names::term_class;
use test_support::harness::TestCluster;
use test_support::{persistent_state, request, s, servers};
use yew::prelude::*;

use super::draw::{self, Drawn, en, name};
use super::states::fresh;

const RECT: Rect = Rect { center: Point { x: 400.0, y: 300.0 }, width: 332.0, height: 252.0 };

fn draw(sheet: layout::Sheet, chip: bool) -> Drawn {
    let sheet = Rc::new(sheet);
    let inside = html! {
        <Sheet {sheet} rect={RECT} {chip} caption="A caption."
            no_timeout={None::<AttrValue>} no_request={None::<AttrValue>} />
    };
    draw::part(&fresh(3), inside)
}

fn of(table: &TestCluster, number: usize) -> Drawn {
    after(table, number, &[])
}

fn after(table: &TestCluster, number: usize, latest: &[Event]) -> Drawn {
    draw(layout::Sheet::new(&table.cluster, table.node(number), latest), false)
}

/// Returns three servers with held messages. S1 leads, `x` is committed, and S3 lacks it.
fn led() -> TestCluster {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    table.apply(request("x"));
    table.deliver(1, 2);
    table.deliver(2, 1);
    table
}

#[test]
fn a_follower() {
    let table = led();
    let drawn = of(&table, 3);
    drawn.is_like("follower");
    expect!["S3, follower, term 1"].assert_eq(&name(drawn.one("section")));
    expect!["voted S1"].assert_eq(&drawn.plain_text(".sheet-vote"));
    // The frame loop fills in the remaining time.
    expect![[r#"
        [
            "commit 0",
            "timer",
        ]
    "#]]
    .assert_debug_eq(&drawn.all_texts(".sheet-head > span"));
    assert!(drawn.has(".ring-left"), "its timer is an arc");
    assert_eq!(drawn.plain_text(".sheet-caption"), "A caption.");
    assert_eq!(name(drawn.one(".log-cells")), en!("sheet-log-empty"));
}

#[test]
fn a_leader() {
    let table = led();
    let drawn = of(&table, 1);
    drawn.is_like("leader");
    expect!["S1, leader, term 1"].assert_eq(&name(drawn.one("section")));
    expect![[r#"
        [
            "commit 1",
            "votes 2/2",
        ]
    "#]]
    .assert_debug_eq(&drawn.all_texts(".sheet-head > span"));
    assert!(!drawn.has(".ring-left"), "a leader has no election timer");
    assert_eq!(name(drawn.one(".log-cells")), "Log: x@1");
    assert_eq!(drawn.plain_text(".log-marks"), "", "it holds nothing about itself");
}

#[test]
fn a_candidate() {
    let mut table = TestCluster::in_hold_mode(3);
    table.apply(Command::Timeout(s(2)));
    let drawn = of(&table, 2);
    drawn.is_like("candidate");
    expect!["S2, candidate, term 1"].assert_eq(&name(drawn.one("section")));
    expect!["voted S2"].assert_eq(&drawn.plain_text(".sheet-vote"));
    expect![[r#"
        [
            "commit 0",
            "votes 1/2",
        ]
    "#]]
    .assert_debug_eq(&drawn.all_texts(".sheet-head > span"));
    assert!(drawn.has(".ring-left"));
}

#[test]
fn a_crashed_server_keeps_only_its_persistent_state() {
    let mut table = led();
    table.crash(&[1]);
    let drawn = of(&table, 1);
    drawn.is_like("crashed");
    expect!["S1, crashed, term 1"].assert_eq(&name(drawn.one("section")));
    assert_eq!(drawn.plain_text(".sheet-head"), en!("sheet-forgotten"));
    expect!["voted S1"].assert_eq(&drawn.plain_text(".sheet-vote"));
    assert_eq!(drawn.all(".cell:not(.gap)").len(), 1);
    assert!(!drawn.has(".ring-left"));
}

#[test]
fn a_paused_server_keeps_its_state() {
    let mut table = led();
    table.apply(Command::Pause(s(2)));
    let drawn = of(&table, 2);
    drawn.is_like("paused");
    expect!["S2, paused, term 1"].assert_eq(&name(drawn.one("section")));
    assert_eq!(drawn.attr("section", "data-alive"), Some("paused"));
    expect![[r#"
        [
            "commit 0",
            "timer",
        ]
    "#]]
    .assert_debug_eq(&drawn.all_texts(".sheet-head > span"));
}

#[test]
fn the_card_has_its_stable_attributes() {
    let hooks = |table: &TestCluster, number: usize| -> Vec<String> {
        let names = ["server", "role", "alive", "term", "voted-for", "commit", "log"];
        let drawn = of(table, number);
        let hook = |name: &str| drawn.attr("section", &format!("data-{name}")).map(str::to_owned);
        names.into_iter().map(|name| hook(name).expect("it exists")).collect()
    };
    let mut table = led();
    assert_eq!(hooks(&table, 1), ["S1", "leader", "up", "1", "S1", "1", "x@1"]);
    assert_eq!(hooks(&table, 3), ["S3", "follower", "up", "1", "S1", "0", ""]);
    table.crash(&[1]);
    assert_eq!(hooks(&table, 1), ["S1", "follower", "crashed", "1", "S1", "0", "x@1"]);
    let table = TestCluster::booted(&[
        persistent_state(4, None, &[1, 1, 3]),
        persistent_state(0, None, &[]),
    ]);
    assert_eq!(hooks(&table, 1), ["S1", "follower", "up", "4", "", "0", "1.1@1 2.1@1 3.3@3"]);
}

#[test]
fn the_buttons_depend_on_the_servers_state() {
    let buttons = |table: &TestCluster| -> Vec<String> {
        of(table, 1).all("button").into_iter().map(name).collect()
    };
    let mut table = led();
    assert_eq!(
        buttons(&table),
        [
            en!("server-crash"),
            en!("server-pause"),
            en!("server-timeout"),
            en!("server-heartbeat"),
            en!("server-request"),
            en!("seat-take", server = s(1)),
            en!("server-more")
        ]
    );
    table.apply(Command::Pause(s(1)));
    assert_eq!(
        buttons(&table),
        [
            en!("server-crash"),
            en!("server-resume"),
            en!("server-timeout"),
            en!("server-request"),
            en!("seat-take", server = s(1)),
            en!("server-more")
        ]
    );
    table.crash(&[1]);
    assert_eq!(
        buttons(&table),
        [
            en!("server-restart"),
            en!("server-pause"),
            en!("server-timeout"),
            en!("server-request"),
            en!("seat-take", server = s(1)),
            en!("server-more")
        ]
    );
    expect![[r#"
        Some(
            "S1 is crashed.",
        )
    "#]]
    .assert_debug_eq(&of(&table, 1).reason(en!("server-pause")));
}

#[test]
fn disabled_buttons_say_why() {
    let table = led();
    let sheet = Rc::new(layout::Sheet::new(&table.cluster, table.node(1), &[]));
    let inside = html! {
        <Sheet {sheet} rect={RECT} chip={false} caption=""
            no_timeout={Some(AttrValue::from("It leads."))} no_request={Some(AttrValue::from("No."))} />
    };
    let drawn = draw::part(&fresh(3), inside);
    assert_eq!(drawn.reason(en!("server-timeout")), Some("It leads."));
    assert_eq!(drawn.reason(en!("server-request")), Some("No."));
    assert_eq!(drawn.reason(en!("server-crash")), None);
}

#[test]
fn entries_say_what_they_are_and_whether_they_are_committed() {
    let table = led();
    let title =
        |number: usize| of(&table, number).attr(".cell:not(.gap)", "title").map(str::to_owned);
    assert_eq!(title(1).as_deref(), Some("1: x@1"));
    assert!(!of(&table, 1).has(".cell.uncommitted"));
    assert_eq!(of(&table, 2).plain_text(".cell.uncommitted"), "x1", "S2 doesn't know yet");
}

#[test]
fn a_long_value_is_truncated_only_in_its_cell() {
    let mut table = TestCluster::in_hold_mode(3);
    table.elect_manually(1);
    for text in ["ab", "abc", "counter=42"] {
        table.apply(request(text));
    }
    let drawn = of(&table, 1);
    assert_eq!(drawn.all_texts(".cell:not(.gap) b"), ["ab", "a…", "c…"]);
    expect!["Log: ab@1 abc@1 counter=42@1"].assert_eq(&name(drawn.one(".log-cells")));
}

#[test]
fn a_log_longer_than_its_row_shows_how_much_is_hidden() {
    for (length, hidden, cells) in [(6, None, 6), (7, Some("+2"), 5), (60, Some("+55"), 5)] {
        let table = TestCluster::booted(&[
            persistent_state(1, None, &vec![1; length]),
            persistent_state(1, None, &[1; 4]),
        ]);
        let drawn = of(&table, 1);
        assert_eq!(drawn.all_texts(".log-hidden").first().map(String::as_str), hidden);
        assert_eq!(drawn.all(".cell:not(.gap)").len(), cells);
        assert_eq!(drawn.all(".cell").len(), cells, "no gap is left");
    }
    // A log that ends before the visible range shows only gaps.
    let table =
        TestCluster::booted(&[persistent_state(1, None, &[1; 9]), persistent_state(1, None, &[])]);
    let drawn = of(&table, 2);
    assert_eq!((drawn.plain_text(".log-hidden").as_str(), drawn.all(".cell.gap").len()), ("", 5));
}

/// A marker is placed under its index, whatever this log contains.
#[test]
fn the_leaders_markers_are_under_their_indexes() {
    let place = |drawn: &Drawn, mark: &str| {
        let style = drawn.attr(mark, "style").expect("it has a place");
        style.trim_start_matches("--sheet--place: ").parse::<u64>().expect("a number")
    };
    let mut table = TestCluster::booted(&[
        persistent_state(1, None, &[1; 9]),
        persistent_state(1, None, &[1; 2]),
        persistent_state(1, None, &[1; 9]),
    ]);
    table.apply(Command::Timeout(s(1)));
    table.deliver(1, 3);
    table.deliver(3, 1);
    let drawn = of(&table, 2);
    let label = en!("sheet-marks", next = 10_u64, match = 0_u64);
    assert_eq!(name(drawn.one(".log-marks")), label);
    assert_eq!(drawn.plain_text(".log-marks"), "▲△");
    // The first visible index is 5, so 10 is in the sixth column and 0 is before all of them.
    assert_eq!((place(&drawn, ".mark-next"), place(&drawn, ".mark-match")), (6, 0));

    let table = led();
    let drawn = of(&table, 2);
    assert_eq!((place(&drawn, ".mark-next"), place(&drawn, ".mark-match")), (2, 1));
}

#[test]
fn changed_values_are_highlighted() {
    let mut table = TestCluster::in_hold_mode(3);
    let latest = |table: &mut TestCluster, command: Command| {
        let before = table.events.len();
        table.apply(command);
        table.events[before..].to_vec()
    };
    let events = latest(&mut table, Command::Timeout(s(1)));
    let drawn = after(&table, 1, &events);
    for part in [".sheet-term", ".sheet-vote", ".sheet-role"] {
        assert!(drawn.has(&format!("{part}.changed")), "{part}");
    }
    assert!(!after(&table, 2, &events).has(".changed"));
    table.settle();
    let events = latest(&mut table, request("x"));
    assert_eq!(after(&table, 1, &events).all_texts(".cell.changed"), ["x1"]);
    table.deliver(1, 2);
    let accepted = Command::Deliver(table.envelope(2, 1));
    let events = latest(&mut table, accepted);
    expect!["commit 1"].assert_eq(&after(&table, 1, &events).plain_text(".sheet-head .changed"));
}

#[test]
fn the_side_of_a_partition_is_shown() {
    let mut table = led();
    assert!(!of(&table, 1).has(".sheet-side"));
    table.apply(Command::Split(vec![servers(&[1])]));
    expect!["side A"].assert_eq(&of(&table, 1).plain_text(".sheet-side"));
    expect!["side B"].assert_eq(&of(&table, 3).plain_text(".sheet-side"));
}

#[test]
fn a_chip_has_the_attributes_of_a_card() {
    let table = led();
    let drawn = draw(layout::Sheet::new(&table.cluster, table.node(1), &[]), true);
    let section = drawn.one("section.chip");
    assert_eq!(
        (section.attr("data-server"), section.attr("data-role")),
        (Some("S1"), Some("leader"))
    );
    assert!(drawn.plain_text("section").contains("leader"));
}

#[test]
fn the_card_is_positioned_by_its_rectangle() {
    let table = led();
    let style =
        of(&table, 1).attr("section", "style").map(str::to_owned).expect("it lies somewhere");
    for part in ["translate(234.0px, 174.0px)", "width: 332.0px", "height: 252.0px"] {
        assert!(style.contains(part), "{style}");
    }
}

#[test]
fn term_colors_repeat_after_six() {
    assert_eq!(term_class(0), "term-0");
    assert_eq!(
        [1, 6, 7, 12, 27].map(term_class),
        ["term-1", "term-6", "term-1", "term-6", "term-3"]
    );
    let table = TestCluster::booted(&[persistent_state(27, None, &[])]);
    let drawn = of(&table, 1);
    assert!(drawn.has("section.term-3"));
    expect!["term 27"].assert_eq(&drawn.plain_text(".sheet-term"));
}

/// Color is never the only cue.
#[test]
fn every_state_has_its_own_symbol() {
    let mut table = TestCluster::in_hold_mode(5);
    table.elect_manually(1);
    table.apply(Command::Timeout(s(2)));
    table.crash(&[3]);
    table.apply(Command::Pause(s(4)));
    let signs = [1, 2, 3, 4, 5]
        .map(|number| sign(&layout::Sheet::new(&table.cluster, table.node(number), &[])));
    let mut different = signs.to_vec();
    different.sort_unstable();
    different.dedup();
    assert_eq!(different.len(), 5, "{signs:?}");
}

#[test]
fn a_truncated_value_is_shown_in_full_on_focus() {
    let mut table = led();
    assert!(!of(&table, 1).has(".log-whole"));
    table.apply(request("longest-value-16"));
    let drawn = of(&table, 1);
    assert_eq!(drawn.all_texts(".cell:not(.gap) b"), ["x", "l…"]);
    assert_eq!(drawn.all_texts(".log-whole b"), ["x", "longest-value-16"]);
    assert_eq!(drawn.attr(".log-cells", "tabindex"), Some("0"));
}
