//! Tests the parsing and causal ordering of vector clock logs, such as those for ShiViz.

use expect_test::expect;
use proptest::prelude::*;
use trace_check::{ObservedEvent, ObservedRun, ObservedStep, PatternSet, TraceReader};

use super::formats::error_message;

/// The concatenated logs of three hosts. Host c learns of a only through b.
const EVENTS: [(&str, &str, &str); 4] = [
    ("c", r#"{"a":1, "b":2, "c":1}"#, "ends"),
    ("b", r#"{"a":1, "b":1}"#, "gets"),
    ("b", r#"{"a":1, "b":2}"#, "passes on"),
    ("a", r#"{"a":1}"#, "begins"),
];
const IN_ORDER: [&str; 4] = ["a begins []", "b gets [0]", "b passes on []", "c ends [2]"];

fn log(layout: &str) -> String {
    let event = |(host, clock, text): (&str, &str, &str)| {
        let layout = layout.replace("QUOTED", &format!("{clock:?}")).replace("CLOCK", clock);
        layout.replace("HOST", host).replace("WORDS", text) + "\n"
    };
    EVENTS.map(event).concat()
}

/// Returns each event's host, text and the positions of its remote predecessors.
fn events(run: &ObservedRun) -> Vec<String> {
    assert_eq!(run.progress().error, None);
    let event = |step: ObservedStep| {
        let ObservedEvent::FreeText { text, senders } = step.event else { panic!("{step:?}") };
        let positions: Vec<usize> = senders.iter().map(|(_, position)| *position).collect();
        assert!(positions.iter().all(|position| *position < step.position));
        format!("{} {text} {positions:?}", step.server)
    };
    run.between(0..run.len()).into_iter().map(event).collect()
}

#[test]
fn common_layouts_need_no_parser_expression() {
    for layout in [
        "WORDS\nHOST CLOCK ",
        "HOST CLOCK\r\nWORDS\r",
        "[INFO] [akka://x/user/HOST] CLOCK WORDS\nsomething else",
        r#"{"processId":"HOST","message":"WORDS","VCString":CLOCK}"#,
        r#"{"processId":"HOST","message":"WORDS","VCString":QUOTED}"#,
    ] {
        let run = ObservedRun::of(&log(layout));
        assert_eq!(events(&run), IN_ORDER, "{layout}");
        assert!(run.progress().summary.has_clocks);
    }
}

#[test]
fn the_expression_comes_from_the_first_line_or_a_pattern_file() {
    let parser = r#"^<(?<event>.*)> \d{1,2}\n\/ "(?<clock>{.*})"\n(?<host>\S*)"#;
    let log = log("<WORDS> 12\n/ QUOTED\nHOST");
    assert_eq!(events(&ObservedRun::of(&format!("{parser}\n\n{log}"))), IN_ORDER);
    let description = PatternSet::of(&format!("shiviz {parser}")).expect("the input is valid");
    let run = ObservedRun::read_with(TraceReader::with_patterns(description), log.as_bytes());
    assert_eq!((events(&run), run.number(0)), (IN_ORDER.map(String::from).into(), Some(10)));
}

#[test]
fn several_executions_are_read_in_sequence() {
    let log = log("HOST CLOCK\nWORDS");
    let header = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n^-- (?<trace>.*)\n";
    for both in [format!("=== 1 ===\n{log}=== 2 ===\n{log}"), format!("{header}{log}-- 2\n{log}")] {
        let events = events(&ObservedRun::of(&both));
        assert_eq!(events[3..6], ["c ends [2]", "a begins []", "b gets [4]"]);
    }
}

#[test]
fn an_event_can_have_several_predecessors() {
    let run = ObservedRun::of("a {\"a\":1} x\nb {\"b\":1} y\nc {\"a\":1,\"b\":1,\"c\":1} z");
    assert_eq!(events(&run)[2], "c z [0, 1]");
}

#[test]
fn errors_name_their_line() {
    let with =
        |line: &str| error_message(&format!("(?<host>.) (?<clock>.*) (?<event>.)\n\n{line}"));
    let errors = [with("a {1} x"), with("a {\"b\":1} x"), error_message("(?<host>.) (?<clock>.*)")];
    expect![[r#"
        3: a vector clock must be a JSON object with an integer for each host
        3: the vector clock has no counter for its own host, a
        1: the pattern needs a group named `event`"#]]
    .assert_eq(&errors.join("\n"));
}

proptest! {
    #![proptest_config(test_support::cases::cases(256))]

    #[test]
    fn no_event_is_lost_when_clocks_are_inconsistent(
        clocks in prop::collection::vec(("[ab]", 0..4_u64, prop_oneof![0..4_u64, Just(u64::MAX)]), 1..12),
    ) {
        let line = |(host, a, b): &(String, u64, u64)| format!("{host} {{\"a\":{a},\"b\":{b}}} x\n");
        let run = ObservedRun::of(&clocks.iter().map(line).collect::<String>());
        prop_assert_eq!(events(&run).len(), clocks.len());
    }
}
