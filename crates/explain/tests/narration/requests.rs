//! The list of client requests, and the narration of retries.

use cluster::{ClientEvent, Cluster, Event, EventKind, ReadEvent, Request};
use expect_test::expect;
use script::Runner;
use test_support::cases::seeds;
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
        let fate = fate.map_or_default(|fate| format!("; {fate}"));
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

#[test]
fn a_request_takes_from_its_first_event_to_its_answer() {
    for seed in seeds(0..40_u64) {
        let mut runner = Runner::new();
        let script = format!(
            "seed {seed}\nset client-retry 70ms\nset latency S1 20ms..60ms\nuntil leader\nfaults 30%\n{}",
            "request S1 \"x\"\nrun 130ms\nread S2\nrun 90ms\n".repeat(12)
        );
        let mut events = Vec::new();
        for line in script::lines(&script) {
            runner.run_line(&line.expect("the script parses"), &mut events).expect("it runs");
        }
        for request in runner.cluster().clients().requests() {
            let own = || {
                events.iter().filter_map(|event| match &event.kind {
                    EventKind::Client(own) if own.request() == request.id => Some((event.at, own)),
                    _ => None,
                })
            };
            let answer = own().find(|(_, event)| {
                matches!(
                    event,
                    ClientEvent::Answered(..) | ClientEvent::Read(_, _, ReadEvent::Answered(_))
                )
            });
            let expected =
                own().next().zip(answer).map(|((sent, _), (answered, _))| answered - sent);
            assert_eq!(request.duration_us, expected, "seed {seed}: {request:?}");
        }
    }
}

#[test]
fn a_distant_leader_takes_longer_to_commit() {
    let rows = rows(
        r#"flow; set latency 10ms; request "a"; run 50ms; set latency S1 80ms; request "b"; run 200ms"#,
    );
    assert_eq!(rows, ["Write “b” S1: committed in 160 ms", "Write “a” S1: committed in 20 ms"]);
}

#[test]
fn a_retried_read_is_called_a_retry() {
    let scripts = ["partition S1 | S2 S3; read S1", "timeout S2; drop all; read S2"];
    let lines = scripts.into_iter().flat_map(|script| {
        let (mut cluster, _) = play(&format!("set client-retry 5ms; {script}"));
        let (before, mut events) = (cluster.clone(), Vec::new());
        cluster.apply(&cluster::Command::Run(5_000), &mut events).expect("the clock can run");
        let lines = explain::explain_step_with_state(&Texts::english(), &before, &events);
        [script::transcript::event_text(&events[0]), lines[0].text.clone()]
    });
    assert_lines(
        lines,
        expect![[r#"
        a client retries read 1 at S2 after a timeout
        The client retries its read at S2: the request timed out.
        a client retries read 1 at S3 after a rejection
        The client retries its read at S3: its last attempt was rejected.
    "#]],
    );
}

#[test]
fn a_vote_request_is_called_early_only_if_it_would_have_been_answered_on_schedule() {
    for (timeout, is_early) in [("145ms", true), ("100ms", false)] {
        let setup = format!("crash S1; timer S2 {timeout}; step");
        let (before, _) = play(&setup);
        let (_, events) = play(&format!("{setup}; deliver S2->S3"));
        let step = before.steps() + 1;
        let events: Vec<Event> = events.into_iter().filter(|event| event.step == step).collect();
        let line = &explain::explain_step_with_state(&Texts::english(), &before, &events)[0].text;
        assert_eq!(line.contains("delivered by hand"), is_early, "{line}");
        assert_eq!(line.contains("recently heard"), !is_early, "{line}");
    }
}
