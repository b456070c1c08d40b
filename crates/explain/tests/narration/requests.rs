//! The list of client requests, and the narration of retries.

use cluster::{ClientEvent, Cluster, Event, EventKind, Request};
use expect_test::expect;
use script::Runner;
use text::Texts;

use super::support::{assert_lines, where_s1_leads};

/// Plays a script, in which `;` separates lines, on three servers that S1 leads.
fn play(script: &str) -> (Cluster, Vec<Event>) {
    let (mut runner, mut events) = (Runner::new(), Vec::new());
    for line in script::lines(&where_s1_leads(&script.replace(';', "\n"))) {
        runner.run_line(&line.expect("the script parses"), &mut events).expect("the script runs");
    }
    (runner.into_cluster(), events)
}

fn rows(script: &str) -> Vec<String> {
    let (texts, (cluster, _)) = (Texts::english(), play(script));
    let row = |request: Request| {
        let operation = explain::request_operation(&texts, &request);
        let state = explain::request_state(&texts, &request);
        let fate = cluster.write_fate(&request).map(|fate| explain::write_fate(&texts, fate));
        let fate = fate.map(|fate| format!("; {fate}")).unwrap_or_default();
        format!("{operation} {}: {state}{fate}", request.server)
    };
    cluster.clients().requests().map(row).collect()
}

#[test]
fn pending_requests_come_first() {
    let rows = rows(
        r#"request S2 "a"; settle; read S1; settle; partition S1 | S2 S3; request S1 "b"; settle;
           timeout S2; request S2 "c"; settle; request S2 "d"; crash S2"#,
    );
    assert_lines(
        rows,
        expect![[r#"
        Write “b” S1: pending at index 2
        Write “d” S2: no reply, outcome unknown; in fact not committed so far
        Write “c” S2: rejected
        Read S1: returned “a”
        Write “a” S1: committed
    "#]],
    );
}

#[test]
fn an_unanswered_write_is_listed_with_its_fate() {
    let next_term = r#"drop all; timeout S2; settle; request "y"; settle"#;
    let scripts = [
        format!(r#"request "x"; deliver S1->S2; crash S1; {next_term}"#),
        format!(r#"request "x"; crash S1; {next_term}"#),
        format!(r#"break persist-vote; request "x"; crash S1; {next_term}"#),
        r#"crash S1; request S2 "x""#.to_owned(),
    ];
    let oldest = scripts.iter().filter_map(|script| rows(script).pop());
    assert_lines(
        oldest,
        expect![[r#"
            Write “x” S1: no reply, outcome unknown; in fact committed at index 1
            Write “x” S1: no reply, outcome unknown; in fact lost: it can never be committed
            Write “x” S1: no reply, outcome unknown; in fact a conflicting entry was committed instead
            Write “x” S1: no reply, outcome unknown; in fact never appended to a log
        "#]],
    );
}

#[test]
fn a_retry_is_said_to_follow_a_timeout_only_if_there_was_no_reply() {
    let scripts = [
        r#"partition S1 | S2 S3; request S1 "a""#,
        r#"timeout S2; drop all; request S2 "a""#,
        r#"transfer S1 S2; drop all; request S1 "a""#,
        r#"crash S1; request S2 "a""#,
    ];
    let lines = scripts.map(|script| {
        let (before, _) = play(&format!("set client-retry 5ms; {script}"));
        let (_, events) = play(&format!("set client-retry 5ms; {script}; run 5ms"));
        let is_retry =
            |event: &&Event| matches!(event.kind, EventKind::Client(ClientEvent::Retried(..)));
        let step = events.iter().find(is_retry).expect("the client retries").step;
        let events: Vec<Event> = events.into_iter().filter(|event| event.step == step).collect();
        explain::explain_step_with_state(&Texts::english(), &before, &events).remove(0).text
    });
    assert_lines(
        lines,
        expect![[r#"
        The client retries “a” at S2: the request timed out. It keeps its ID, C1.1.
        The client retries “a” at S3: its last attempt was rejected. It keeps its ID, C1.1.
        The client retries “a” at S2: its last attempt was rejected. It keeps its ID, C1.1.
        The client retries “a” at S3: the request timed out. It keeps its ID, C1.1.
    "#]],
    );
}
