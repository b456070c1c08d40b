//! Tests that no script can cause a hang, and that the error for an exceeded limit names the limit.

use std::fmt::Write;

use expect_test::expect;
use script::{
    Error, MAX_EVENTS_PER_SCRIPT, MAX_LINE_BYTES, MAX_LINES, MAX_SCRIPT_BYTES, Runner, Script,
    Sentence, lines, parse,
};
use text::{Key, key};

/// Runs a script up to its first error.
fn play(script: &str) -> Result<Runner, Error> {
    let Script { lines } = parse(script)?;
    let mut runner = Runner::new();
    let mut events = Vec::new();
    for line in &lines {
        events.clear();
        runner.run_line(line, &mut events)?;
    }
    Ok(runner)
}

fn error_of(script: &str) -> Error {
    play(script).map(|_| ()).expect_err("a limit is exceeded")
}

fn exceeded(line: usize, key: Key, limit: usize) -> Error {
    Error { line, message: Sentence::with(key, [("most", limit.into())]) }
}

fn too_many_events(line: usize) -> Error {
    exceeded(line, key!("error-too-much-work"), MAX_EVENTS_PER_SCRIPT)
}

#[test]
fn script_size_is_limited() {
    let fits = "hold\n".repeat(MAX_LINES);
    assert_eq!(parse(&fits).map(|script| script.lines.len()), Ok(MAX_LINES));
    for bytes in [MAX_SCRIPT_BYTES + 1, 10_000_000] {
        let text = "#".repeat(bytes);
        assert_eq!(parse(&text).map_err(|error| error.line), Err(1));
        let errors: Vec<_> = lines(&text).filter_map(Result::err).collect();
        assert_eq!(errors, [exceeded(1, key!("error-script-too-long"), MAX_SCRIPT_BYTES)]);
    }
}

#[test]
fn line_count_is_limited() {
    let text = "\n".repeat(MAX_LINES) + "hold";
    let error = exceeded(MAX_LINES + 1, key!("error-too-many-lines"), MAX_LINES);
    assert_eq!(parse(&text), Err(error));
}

#[test]
fn line_length_is_limited() {
    assert!(parse(&format!("hold{}", " ".repeat(MAX_LINE_BYTES - 4))).is_ok());
    let error = exceeded(2, key!("error-line-too-long"), MAX_LINE_BYTES);
    let text = format!("hold\nhold{}", " ".repeat(MAX_LINE_BYTES - 3));
    assert_eq!(parse(&text), Err(error));
}

#[test]
fn quoted_input_is_escaped_and_truncated() {
    let error = |line: &str| parse(line).expect_err("the line is invalid").message.to_string();
    assert!(error("ho\0ld").contains("`ho\\0ld`"));
    assert!(error("\u{1b}[31m").contains("`\\u{1b}[31m`"));
    let long = error(&"é".repeat(2_000));
    assert!(long.contains(&format!("`{}…`", "é".repeat(40))), "{long}");
}

#[test]
fn a_busy_run_hits_the_work_limit() {
    assert_eq!(error_of("set heartbeat 1ms\nrun 3600s\nrun 3600s"), too_many_events(2));
}

#[test]
fn large_messages_hit_the_work_limit() {
    let log: String = (0..900).map(|_| " a@1").collect();
    let script = format!(
        "cluster 9\nset heartbeat 1ms\nset max-entries 10000\nboot S1 term 1 log{log}\n\
         timer S1 1ms\nuntil leader S1\ncrash S2 S3 S4\nrun 3600s"
    );
    assert_eq!(error_of(&script), too_many_events(8));
}

#[test]
fn in_flight_messages_are_limited() {
    let mut script = "cluster 3\nhold\ntimeout S1\n".to_string();
    (0..20).for_each(|_| script += "duplicate all\n");
    expect!["12: at most 1000 messages can be in flight"].assert_eq(&error_of(&script).to_string());
}

#[test]
fn running_with_a_full_network_hits_the_work_limit() {
    let mut script = "cluster 3\nhold\ntimeout S1\npause S2\n".to_string();
    (0..8).for_each(|_| script += "duplicate S1->*\n");
    script += "flow\nset heartbeat 1ms\nset election-timeout 1ms..1ms\n";
    (0..100).for_each(|_| script += "run 3600s\n");
    let error = error_of(&script);
    assert_eq!(error, too_many_events(error.line));
}

#[test]
fn waiting_for_an_expensive_condition_terminates() {
    let log: String = (0..900).map(|_| " a@1").collect();
    let mut script = "cluster 9\nset heartbeat 1ms\nset latency 0ms\n".to_string();
    for server in 1..=9 {
        writeln!(script, "boot S{server} term 1 log{log}")
            .expect("writing to a string cannot fail");
    }
    script += "until agreed\n";
    (0..1_000).for_each(|_| script += "until not agreed\n");
    let error = error_of(&script);
    let timed_out =
        matches!(error.message, Sentence::Text(key, _) if key == key!("error-not-within"));
    assert!(timed_out || error == too_many_events(error.line), "{error}");
}

#[test]
fn many_expensive_expectations_fit_the_work_limit() {
    let log: String = (0..900).map(|_| " a@1").collect();
    let mut script = "cluster 9\n".to_string();
    for server in 1..=9 {
        writeln!(script, "boot S{server} term 1 log{log}")
            .expect("writing to a string cannot fail");
    }
    script += &format!("expect S1 terms{}\n", " 1".repeat(900)).repeat(300);
    assert!(play(&script).is_ok());
}

#[test]
fn leaderless_handles_distant_terms() {
    let script = "cluster 3\nhold\nboot S1 term 999998\nboot S2 term 1\ntimeout S1\n\
                  deliver S1->S2\nexpect leaderless >= 1\nexpect leaderless <= 5\n\
                  expect not leaderless 999999\nexpect not leaderless 0";
    assert!(play(script).is_ok());
}
