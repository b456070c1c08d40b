//! Tests of the script runner, for effects that the golden transcripts do not show well.

use cluster::{Cluster, Event, EventKind, Mode, OperatorEvent, Property, Rejection, ServerEvent};
use expect_test::{expect, expect_file};
use raft::ServerId;
use script::{Error, Runner, parse};

/// Runs a whole script.
fn play(script: &str) -> Result<(Runner, Vec<Event>), Error> {
    let mut runner = Runner::new();
    let mut events = Vec::new();
    for line in &parse(script)?.lines {
        runner.run_line(line, &mut events)?;
    }
    Ok((runner, events))
}

fn cluster_after(script: &str) -> Cluster {
    match play(script) {
        Ok((runner, _)) => runner.into_cluster(),
        Err(error) => panic!("{error}"),
    }
}

fn error_of(script: &str) -> String {
    play(script).map(|_| ()).expect_err("the script has an error").to_string()
}

#[test]
fn without_a_cluster_line_there_are_five_servers() {
    assert_eq!(cluster_after("").members().len(), 5);
    assert_eq!(cluster_after("cluster 3").members().len(), 3);
}

#[test]
fn before_the_first_event_the_order_of_lines_does_not_matter() {
    let orders = [
        "seed 42\nset election-timeout 200ms..400ms\nset latency 1ms\ncluster 3\nboot S2 term 3 log a@1",
        "cluster 3\nset latency 1ms\nboot S2 term 3 log a@1\nset election-timeout 200ms..400ms\nseed 42",
        "cluster 9\nset latency 1ms\nboot S1 term 8\nseed 42\ncluster 3\nboot S2 term 3 log a@1\nset election-timeout 200ms..400ms",
    ];
    let [first, rest @ ..] = orders.map(cluster_after);
    for other in rest {
        assert_eq!(first, other);
    }
}

#[test]
fn the_seed_determines_the_run() {
    let run = |seed: u64| {
        let (_, events) = play(&format!("seed {seed}\nrun 2s")).expect("the script runs");
        events
    };
    assert_eq!(run(42), run(42));
    assert_ne!(run(42), run(43));
}

#[test]
fn a_new_cluster_keeps_seed_settings_and_mode_and_nothing_else() {
    let used =
        "seed 9\nset heartbeat 20ms\nhold\ntimeout S1\nsettle\nrequest \"x\"\ncrash S2\ncluster 3";
    assert_eq!(cluster_after(used), cluster_after("cluster 3\nseed 9\nset heartbeat 20ms\nhold"));
}

#[test]
fn settings_can_change_later() {
    let cluster = cluster_after("until leader\nset heartbeat 20ms\nset loss 10%");
    assert_eq!(cluster.settings().raft.heartbeat_us, 20_000);
    assert_eq!(cluster.settings().loss_percent, 10);
}

#[test]
fn a_setting_after_the_start_is_an_event_and_keeps_the_timers() {
    let script = "run 0ms\nset election-timeout 1s..2s\nbreak random-timeouts\n";
    let (runner, events) = play(script).expect("the script runs");
    let kinds: Vec<&EventKind> = events.iter().map(|event| &event.kind).collect();
    assert!(
        matches!(
            kinds[..],
            [
                EventKind::Operator(OperatorEvent::Set(_)),
                EventKind::Operator(OperatorEvent::Broken(_))
            ]
        ),
        "{kinds:?}"
    );
    assert_eq!(runner.cluster().next(), cluster_after("").next());
    expect!["2: `seed` must come before the first event; start a new `cluster` to change it"]
        .assert_eq(&error_of("run 0ms\nseed 2"));
    let recreated = cluster_after("run 0ms\ncluster 5\nset election-timeout 1s..2s");
    assert_eq!(recreated, cluster_after("set election-timeout 1s..2s"));
}

#[test]
fn settings_before_the_first_event_are_not_events() {
    let (_, events) = play("set heartbeat 20ms\nseed 3\nboot S1 term 2").expect("the script runs");
    assert_eq!(events.len(), 1);
    assert!(matches!(events[0].kind, EventKind::Operator(OperatorEvent::Booted(_))));
}

#[test]
fn run_and_until_restore_hold_mode_afterwards() {
    let cluster = cluster_after("hold\nuntil leader\nrun 10ms");
    assert_eq!(cluster.mode(), Mode::Hold);
    let flow = cluster_after("until leader\nrun 10ms");
    assert_eq!((cluster.now(), cluster.leader()), (flow.now(), flow.leader()));
    let cluster = cluster_after("hold\ntimeout S1\nstep 4");
    assert_eq!(cluster.now(), 0);
}

#[test]
fn until_stops_at_the_event_that_satisfies_it() {
    let (runner, events) = play("timer S2 50ms\nuntil S2 candidate").expect("the script runs");
    let last = events
        .iter()
        .rfind(|event| matches!(event.kind, EventKind::Server(ServerEvent::TimedOut(..))));
    assert_eq!(last.map(|event| event.at), Some(runner.cluster().now()));
    assert_eq!(last.map(|event| event.step), Some(runner.cluster().steps()));
}

#[test]
fn until_does_nothing_if_the_condition_already_holds() {
    let (runner, events) = play("crash S1\nuntil S1 crashed").expect("the script runs");
    assert_eq!((runner.cluster().now(), events.len()), (0, 1));
}

#[test]
fn until_can_stop_between_events() {
    assert_eq!(cluster_after("until time >= 12345us").now(), 12_345);
    assert_eq!(cluster_after("until time = 12345us").now(), 12_345);
    assert_eq!(cluster_after("until not time <= 5ms").now(), 5_001);
    let cluster = cluster_after("cluster 3\ntimer S2 100ms\nuntil S2 timer <= 30ms");
    assert_eq!(cluster.now(), 70_000);
    assert_eq!(cluster_after("crash S1 S2 S3 S4 S5\nuntil time >= 10s").now(), 10_000_000);
    let error = error_of("crash S1 S2 S3 S4 S5\nuntil time >= 10001ms");
    expect!["2: time >= 10001ms did not hold within 10 s: the time is 10s"].assert_eq(&error);
}

#[test]
fn run_advances_the_clock_by_exactly_its_duration() {
    assert_eq!(cluster_after("run 100ms\nrun 3us").now(), 100_003);
}

#[test]
fn a_link_selects_the_oldest_message_and_a_star_selects_all() {
    const NONE: [u64; 0] = [];
    let before = "cluster 3\nhold\ntimeout S1\nduplicate S1->S2\n";
    let left = |line: &str| {
        let cluster = cluster_after(&format!("{before}{line}"));
        let envelopes =
            cluster.network().envelopes().iter().filter(|envelope| envelope.to.number() > 1);
        envelopes.map(|envelope| envelope.id.0).collect::<Vec<_>>()
    };
    assert_eq!(left("drop S1->S2"), [2, 3]);
    assert_eq!(left("drop newest S1->S2"), [1, 2]);
    assert_eq!(left("drop newest S1->*"), [1, 2]);
    assert_eq!(left("drop #2"), [1, 3]);
    assert_eq!(left("drop *->S2"), [2]);
    assert_eq!(left("drop S1->*"), NONE);
    assert_eq!(left("drop all"), NONE);
    assert_eq!(left("drop *->* RequestVote"), NONE);
    assert_eq!(left("deliver S1->S2"), [2, 3]);
    // The replies stay in flight, because they did not exist when the line started.
    let cluster = cluster_after(&format!("{before}deliver all"));
    assert!(cluster.network().envelopes().iter().all(|envelope| envelope.to.number() == 1));
    assert_eq!(cluster.network().envelopes().len(), 3);
}

#[test]
fn blocked_messages_are_selected_only_if_there_are_no_others() {
    let before = "cluster 3\nhold\ntimeout S1 S2\npause S3\n";
    let cluster = cluster_after(&format!("{before}deliver newest *->*"));
    assert_eq!(cluster.network().envelope(cluster::EnvelopeId(3)), None);
    let cluster = cluster_after(&format!("{before}deliver all"));
    assert!(cluster.network().envelopes().iter().any(|envelope| envelope.to.number() == 3));
    let rejected = error_of(&format!("{before}deliver S1->S3"));
    expect!["5: cannot deliver message #2: S3 is paused"].assert_eq(&rejected);
    assert_eq!(error_of(&format!("{before}deliver *->S3")), rejected);
}

#[test]
fn settle_drops_undeliverable_messages_and_keeps_blocked_ones() {
    let script = "cluster 4\nhold\ntimeout S1\ncrash S2\npause S3\ncut S1->S4\nsettle\nnotes 1";
    let cluster =
        cluster_after(script.strip_suffix("\nnotes 1").expect("the script has this suffix"));
    let left: Vec<_> =
        cluster.network().envelopes().iter().map(|envelope| envelope.to.number()).collect();
    assert_eq!(left, [3]);
}

#[test]
fn a_violation_stops_the_run() {
    let violated = "cluster 3\nhold\n\
        boot S1 term 2 log a@1 c@2\nboot S2 term 2 log b@1 c@2\n";
    let stopped = Rejection::Stopped(Property::LogMatching);
    for line in [
        "run 1ms",
        "step 1",
        "until leader",
        "timeout S1",
        "timer S1 1ms",
        "request S1 \"x\"",
        "heartbeat S1",
        "deliver all",
        "settle",
        "split-vote",
    ] {
        assert_eq!(error_of(&format!("{violated}{line}")), format!("5: {stopped}"), "{line}");
    }
    let read_only = "until violated log-matching\nexpect not safe\nexpect not leader\nhold\nflow\n\
        crash S1\nexpect S1 crashed";
    cluster_after(&format!("{violated}{read_only}"));
    cluster_after(&format!("{violated}cluster 3\ntimeout S1\nexpect safe"));
}

#[test]
fn a_line_stops_at_a_violation() {
    let script = "cluster 3\nhold\n\
        forge S1->S2 AppendEntries term 2 entries a@1 b@2\n\
        forge S1->S3 AppendEntries term 2 entries x@1 b@2\n";
    for line in ["deliver all", "settle", "run 1s", "step 9", "until violated log-matching"] {
        cluster_after(&format!("{script}{line}\nexpect violated log-matching"));
    }
}

#[test]
fn agreed_requires_the_same_leader_term_and_log() {
    let elected = "cluster 3\nhold\ntimeout S1\ndeliver S1->*\ndeliver *->S1\n";
    let error = error_of(&format!("{elected}expect agreed"));
    expect!["6: expected agreed, but S2 has not heard from the leader S1"].assert_eq(&error);
    let with_leader = format!("{elected}settle\nexpect agreed\n");
    let error = error_of(&format!("{with_leader}request \"x\"\nexpect agreed"));
    expect!["9: expected agreed, but the log of S1 is x@1 and the log of S2 is empty"]
        .assert_eq(&error);
    let error = error_of(&format!("{with_leader}timeout S3\nexpect agreed"));
    expect!["9: expected agreed, but S1 is the leader of term 1 while S3 is in term 2"]
        .assert_eq(&error);
    // Servers that are not running are ignored.
    cluster_after(&format!("{with_leader}crash S3\nrequest \"x\"\nsettle\nexpect agreed"));
    cluster_after(&format!("{with_leader}pause S3\nrequest \"x\"\nsettle\nexpect agreed"));
}

#[test]
fn a_paused_leader_is_not_counted() {
    let with_leader = "cluster 3\nhold\ntimeout S1\nsettle\nexpect leaders 1\npause S1\n";
    cluster_after(&format!("{with_leader}expect not leader\nexpect leaders 0\nexpect S1 leader"));
}

#[test]
fn a_failed_expectation_reports_the_actual_state() {
    let before = "cluster 3\nhold\ntimeout S1\nsettle\nrequest \"x\"\nsettle\ncrash S3\n";
    let conditions = [
        "leader S2",
        "leaders >= 2",
        "not agreed",
        "S2 leader",
        "S3 leader",
        "S2 paused",
        "S3 up",
        "S2 term 3",
        "S2 voted nobody",
        "S2 voted S3",
        "S2 log \"y\"",
        "S2 log y@1",
        "S2 log empty",
        "S2 terms 1 2",
        "S2 commit 1",
        "S3 commit 1",
        "S2 applied \"x\"",
        "S1 applied \"\"",
        "committed \"xy\"",
        "S1 match S2 2",
        "S1 next S2 <= 1",
        "S1 match S1 1",
        "S2 match S1 1",
        "leaderless 1",
        "leaderless 2",
        "leaderless >= 1",
        "notes 4",
        "note S1->S2",
        "time >= 200ms",
        "S1 timer >= 100ms",
        "S3 timer >= 100ms",
        "not safe",
        "violated log-matching",
    ];
    let errors = conditions.map(|condition| match condition {
        // `agreed` only considers running servers, so restart S3 to make it fail.
        "not agreed" => error_of(&format!("{before}restart S3\nexpect agreed")),
        _ => error_of(&format!("{before}expect {condition}")),
    });
    expect_file!["../snapshots/failed_expectations.txt"].assert_eq(&(errors.join("\n") + "\n"));
}

#[test]
fn a_failed_message_expectation_lists_the_messages_in_flight() {
    let error = error_of("cluster 3\nhold\ntimeout S1\nexpect note S1->S2 RequestVote term 2");
    expect!["4: expected message S1->S2 RequestVote term 2, but found only S1->S2 RequestVote term 1 last 0@0 forced"].assert_eq(&error);
}

#[test]
fn unknown_servers_are_rejected() {
    for line in [
        "expect not S4 leader",
        "expect not leader S4",
        "until not S4 up",
        "expect not S1 voted S4",
        "expect not S1 match S4 1",
        "expect notes S4->S1 0",
        "expect not note S1->S4",
        "crash S4",
        "deliver S4->S1",
        "deliver *->S4",
        "timer S4 1ms",
        "heartbeat S4",
        "request S4 \"x\"",
        "boot S4 term 1",
        "forge S4->S1 RequestVote term 1",
        "cut S1->S4",
        "split S1 | S4",
    ] {
        let unknown = Rejection::NoSuchServer(ServerId::new(4).expect("S4 is a valid name"));
        assert_eq!(error_of(&format!("cluster 3\n{line}")), format!("2: {unknown}"), "{line}");
    }
}

#[test]
fn committed_holds_even_if_no_server_remembers_the_commit() {
    let script = "cluster 3\nhold\ntimeout S1\nsettle\nrequest \"x\"\nsettle\n\
                  crash S1 S2 S3\nrestart S1 S2 S3\nexpect S1 commit 0\nexpect committed \"x\"";
    cluster_after(script);
}

#[test]
fn a_failed_condition_is_quoted_in_the_documented_words() {
    for (written, quoted) in [
        ("messages 99", "messages 99"),
        ("notes 99", "messages 99"),
        ("note S1->S2 RequestVoteReply refused", "message S1->S2 RequestVoteReply denied"),
        ("note S1->S2 AppendEntriesReply refused", "message S1->S2 AppendEntriesReply rejected"),
        ("notes 99 and committed \"a notes b\"", "messages 99 and committed \"a notes b\""),
    ] {
        for command in ["expect", "until"] {
            let error = error_of(&format!("hold\ncrash S1\n{command} {written}"));
            assert!(error.contains(quoted), "{error}");
        }
    }
}
