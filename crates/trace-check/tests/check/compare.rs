//! Tests the comparison of two traces.

use expect_test::expect;
use text::Texts;
use trace_check::ObservedRun;

/// Builds a trace from lines such as `2 5`, which means that server 2 has committed up to entry 5.
fn run(lines: &[&str]) -> ObservedRun {
    let line = |line: &&str| {
        let (server, commit) = line.split_once(' ').expect("a server and an index");
        format!(r#"{{"server":{server},"event":"commit","term":1,"commit":{commit}}}"#)
    };
    ObservedRun::of(&lines.iter().map(line).collect::<Vec<_>>().join("\n"))
}

/// Returns the positions of each difference in both traces.
fn differences(one: &[&str], other: &[&str]) -> Vec<(Option<usize>, Option<usize>)> {
    let found = run(one).differences_from(&run(other));
    found.iter().map(|difference| (difference.here, difference.there)).collect()
}

#[test]
fn the_interleaving_of_servers_is_ignored() {
    assert_eq!(differences(&["1 1", "2 1", "1 2"], &["2 1", "1 1", "1 2"]), []);
}

#[test]
fn the_traces_are_realigned_after_a_difference() {
    let one = ["1 1", "1 2", "1 3", "1 4", "1 5", "1 6", "1 7", "1 9"];
    let other = ["1 1", "1 3", "1 4", "1 5", "1 6", "1 7", "1 8"];
    assert_eq!(differences(&one, &other), [(Some(1), Some(1)), (Some(7), Some(6))]);
    assert_eq!(differences(&one[..3], &one[..2]), [(Some(2), None)]);
    assert_eq!(differences(&["1 1"], &["1 1", "2 1"]), [(None, Some(1))]);
    // Traces with nothing in common have one difference, however long they are.
    let numbers =
        |from: usize| (from..from + 500).map(|nth| format!("1 {nth}")).collect::<Vec<_>>();
    let (low, high) = (numbers(0), numbers(1_000));
    let lines = |all: &[String]| run(&all.iter().map(String::as_str).collect::<Vec<_>>());
    assert_eq!(lines(&low).differences_from(&lines(&high)).len(), 1);
}

#[test]
fn a_difference_is_described() {
    let (one, other) = (run(&["1 1", "1 2"]), run(&["1 1", "1 3"]));
    let difference = &one.differences_from(&other)[0];
    let sides = one.describe_difference(&other, difference, &Texts::english());
    let sides = sides.map(|(step, description)| (step.map(|step| step.number), description));
    expect![[r#"[(Some(2), "Server 1 commits up to entry 2"), (Some(2), "Server 1 commits up to entry 3")]"#]].assert_eq(&format!("{sides:?}"));
}
