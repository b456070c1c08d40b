//! Tests `raft-workshop check`.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use expect_test::expect;
use serde_json::Value;

use super::binary::{file, run_cli, run_cli_with_input, temp_dir};

const TWO_LEADERS: &str = r#"{"server":"S1","event":"leader","term":1}
{"server":"S2","event":"leader","term":1}
{"server":"S3","event":"leader","term":1}
"#;

/// Runs the program with both outputs going to one pipe, so that they appear as in a terminal.
fn in_terminal(arguments: &[&str]) -> String {
    let (reader, writer) = io::pipe().expect("a pipe can be created");
    let mut child = Command::new(env!("CARGO_BIN_EXE_raft-workshop"))
        .args(arguments)
        .stdout(writer.try_clone().expect("the pipe can be shared"))
        .stderr(writer)
        .spawn()
        .expect("the program starts");
    let output = io::read_to_string(reader).expect("the output is text");
    child.wait().expect("the program ends");
    output.replace(arguments[1], "FILE")
}

#[test]
fn violations_are_reported_with_their_lines() {
    let output = run_cli_with_input(&["check", "-", "--limit", "1"], TWO_LEADERS.as_bytes());
    assert_eq!(output.code, Some(1));
    expect![[r#"
        Rules checked: 1 of 32; 3 of 3 lines used. See --details.

        FILE:2: server S2 becomes leader of term 1, but S1 already leads that term (§5.2; lesson election-safety)
        FILE:3: server S3 becomes leader of term 1, but S1 already leads that term (§5.2; lesson election-safety)
        2 violations in 3 events
    "#]]
        .assert_eq(&in_terminal(&["check", &file("two-leaders.jsonl", TWO_LEADERS.as_bytes())]));
    let output =
        run_cli_with_input(&["check", "-", "--limit", "1", "--details"], TWO_LEADERS.as_bytes());
    expect![[r#"
        -:2: server S2 becomes leader of term 1, but S1 already leads that term (§5.2; lesson election-safety)
        Lines read: 3. Skipped as other output or unreadable: 0.
        Rules checked: 1 of 32
          election-safety
        Not checked, because no step has these events and fields in a known order:
          term-never-falls         term (2×)
          newer-term-is-taken      receive, term, message.term
          step-down-on-newer-term  receive, term, role, votedFor, message.term
          vote-once                term, votedFor (2×)
          majority-elects          candidate, leader, term, receive RequestVoteReply
          only-leader-sends        leader, receive AppendEntries, message.term
          candidate-steps-down     receive AppendEntries, term, role
          timer-restarts           receive, term, role, newTimeout
          timer-runs-out           time, role, newTimeout
          append-entries           receive AppendEntries, term, log, message.prevLogIndex, message.prevLogTerm, message.entries
          consistency-check        receive AppendEntriesReply, term, role, log, message.term, message.matchIndex
          follower-commit          receive AppendEntries, commit, message.prevLogIndex, message.entries, message.leaderCommit
          majority-commits         leader, commit, receive AppendEntriesReply, message.matchIndex | log
          commit-never-falls       commit (2×)
          commit-within-log        commit, log
          apply-committed          applied, commit
          apply-in-order           apply, index
          leader-append-only       leader, term, log (2×)
          log-matching             term, log (2×)
          log-persisted            restart, log (2×)
          next-index               candidate, leader, log, nextIndex
          up-to-date-vote          receive RequestVote, votedFor, log, message.lastLogIndex, message.lastLogTerm
          current-term-commit      leader, term, commit, log
          leader-completeness      commit, log, leader
          state-machine-safety     term, commit, log (2×) | apply, request
          members-change           complete, leader, log, members
          exactly-once             apply, request, index
          linearizability          read, answer, request, index
          message-was-sent         complete, receive
          option-is-on             options
          figure-2                 term, role (2×)

        2 violations in 3 events; use --limit 2 to see all violations
    "#]].assert_eq(&(output.out + &output.err));
    let output = run_cli_with_input(&["check", "-", "--format", "json"], TWO_LEADERS.as_bytes());
    expect![[r#"
        {"lesson":"election-safety","line":2,"reason":"server S2 becomes leader of term 1, but S1 already leads that term","rule":"election-safety","section":"§5.2","server":"S2"}
        {"lesson":"election-safety","line":3,"reason":"server S3 becomes leader of term 1, but S1 already leads that term","rule":"election-safety","section":"§5.2","server":"S3"}
        {"summary":{"caveat":null,"checked":["election-safety"],"events":3,"failedTests":0,"interrupted":false,"lines":3,"partlyChecked":[],"remarks":[],"runs":[{"checked":["election-safety"],"events":3,"failed":false,"name":null,"violations":2}],"skipped":0,"unchecked":[{"needs":"term (2×)","rule":"term-never-falls"},{"needs":"receive, term, message.term","rule":"newer-term-is-taken"},{"needs":"receive, term, role, votedFor, message.term","rule":"step-down-on-newer-term"},{"needs":"term, votedFor (2×)","rule":"vote-once"},{"needs":"candidate, leader, term, receive RequestVoteReply","rule":"majority-elects"},{"needs":"leader, receive AppendEntries, message.term","rule":"only-leader-sends"},{"needs":"receive AppendEntries, term, role","rule":"candidate-steps-down"},{"needs":"receive, term, role, newTimeout","rule":"timer-restarts"},{"needs":"time, role, newTimeout","rule":"timer-runs-out"},{"needs":"receive AppendEntries, term, log, message.prevLogIndex, message.prevLogTerm, message.entries","rule":"append-entries"},{"needs":"receive AppendEntriesReply, term, role, log, message.term, message.matchIndex","rule":"consistency-check"},{"needs":"receive AppendEntries, commit, message.prevLogIndex, message.entries, message.leaderCommit","rule":"follower-commit"},{"needs":"leader, commit, receive AppendEntriesReply, message.matchIndex | log","rule":"majority-commits"},{"needs":"commit (2×)","rule":"commit-never-falls"},{"needs":"commit, log","rule":"commit-within-log"},{"needs":"applied, commit","rule":"apply-committed"},{"needs":"apply, index","rule":"apply-in-order"},{"needs":"leader, term, log (2×)","rule":"leader-append-only"},{"needs":"term, log (2×)","rule":"log-matching"},{"needs":"restart, log (2×)","rule":"log-persisted"},{"needs":"candidate, leader, log, nextIndex","rule":"next-index"},{"needs":"receive RequestVote, votedFor, log, message.lastLogIndex, message.lastLogTerm","rule":"up-to-date-vote"},{"needs":"leader, term, commit, log","rule":"current-term-commit"},{"needs":"commit, log, leader","rule":"leader-completeness"},{"needs":"term, commit, log (2×) | apply, request","rule":"state-machine-safety"},{"needs":"complete, leader, log, members","rule":"members-change"},{"needs":"apply, request, index","rule":"exactly-once"},{"needs":"read, answer, request, index","rule":"linearizability"},{"needs":"complete, receive","rule":"message-was-sent"},{"needs":"options","rule":"option-is-on"},{"needs":"term, role (2×)","rule":"figure-2"}],"unknownEvents":[],"unknownFields":[],"verdict":"violated","violations":2,"warnings":[]}}
    "#]].assert_eq(&output.out);
}

#[test]
fn the_json_summary_can_be_left_out() {
    let json = |flags: &[&str]| {
        run_cli_with_input(
            &[&["check", "-", "--format", "json"], flags].concat(),
            TWO_LEADERS.as_bytes(),
        )
    };
    let (whole, short) = (json(&[]), json(&["--no-summary"]));
    assert_eq!((short.code, short.out.lines().count()), (Some(1), 2));
    assert!(
        whole.out.strip_prefix(&short.out).is_some_and(|rest| rest.starts_with(r#"{"summary""#))
    );
}

#[test]
fn a_failed_test_leads_the_verdict() {
    let trace = "=== RUN   TestOne\n{\"server\":1,\"event\":\"leader\",\"term\":1,\"x\":1}\n--- FAIL: TestOne (1s)\n";
    expect![[r#"
        Rules checked: 1 of 32; 1 of 3 lines used, 1 name not understood. See --details.

        FILE:3: warning: the test reports: --- FAIL: TestOne (1s) [TestOne]
          Server 1 ends with role leader, term 1, last index not logged, commitIndex not logged, lastApplied not logged
        1 test failed; no violations of the checked rules in 1 event, 1 warning
    "#]]
    .assert_eq(&in_terminal(&["check", &file("failed.jsonl", trace.as_bytes())]));
}

#[test]
fn a_killed_servers_late_line_is_skipped_with_a_remark() {
    let step = |term: u8| format!("{{\"server\":1,\"event\":\"candidate\",\"term\":{term}}}\n");
    let trace =
        format!("=== RUN   TestA\n{}=== RUN   TestB\n{}", step(6), [7, 1, 2].map(step).concat());
    let output = run_cli_with_input(&["check", "-"], trace.as_bytes());
    assert_eq!(output.code, Some(0), "{}", output.out);
    assert!(
        output.err.contains("at the boundary between two tests were skipped"),
        "{}",
        output.err
    );
}

#[test]
fn a_failure_that_ends_no_test_casts_no_doubt_on_a_violation() {
    for failure in [
        "panic: runtime error",
        "fatal error: deadlock",
        "Fatal: no leader",
        "WARNING: DATA RACE",
        "apply error",
        "exit status 2",
    ] {
        for title in ["", "Test (3A): one ...\n"] {
            let log = format!(
                "{title}a1 became follower at term 7\n{failure}\na1 became follower at term 5\n"
            );
            let output = run_cli_with_input(&["check", "-"], log.as_bytes());
            assert_eq!((output.code, output.err.contains("go test")), (Some(1), false), "{log}");
        }
    }
}

#[test]
fn an_operator_is_asked_for_more_logs_rather_than_for_fields() {
    let log = file(
        "short.log",
        b"nomad.raft: entering follower state: follower=\"Node at n1 [Follower]\"\n",
    );
    expect![[r#"
        Read in the hashicorp/raft format, this log shows too few term changes to check. Use a longer log, and add the logs of the other servers.
        Rules checked: 0 of 32; 1 of 1 line used. See --details.
        error: nothing could be checked in the hashicorp/raft log
    "#]].assert_eq(&in_terminal(&["check", &log]));
}

#[test]
fn exported_traces_have_no_violations() {
    let script = b"cluster 3\nset max-entries 1\nuntil leader\nrequest \"a\"\nrun 1s\ncrash leader\nrun 2s\n";
    let traced = run_cli_with_input(&["trace", "-"], script);
    let output = run_cli_with_input(&["check", "-"], traced.out.as_bytes());
    assert_eq!((output.code, output.out.as_str()), (Some(0), ""), "{}", output.err);
}

#[test]
fn unreadable_input_is_an_error() {
    let inputs: [&[u8]; 2] = [b"node 1 leads\n", b""];
    let [unknown, empty] = inputs.map(|input| run_cli_with_input(&["check", "-"], input));
    let missing = run_cli(&["check", "none.jsonl"]);
    assert!([&unknown, &empty, &missing].iter().all(|it| it.code == Some(2) && it.out.is_empty()));
    assert!(missing.err.contains("none.jsonl"), "{}", missing.err);
    expect![[r#"
        error: -:1: this looks like a plain-text log in an unknown format; it needs patterns that identify its events

        To read it, write a pattern file with an event and a regular expression on each line:

            candidate S{server} starts an election in term {term}
            leader    S{server} is the leader of term {term}

        Then run `raft-workshop check FILE --patterns patterns.txt`. See docs/trace-format.md.
        error: -:1: the file is empty
    "#]].assert_eq(&(unknown.err + &empty.err));
}

#[test]
fn a_patterns_file_must_be_valid_text_although_its_log_need_not_be() {
    let log = file("stray-bytes.log", b"S1 \xe8 term 1\nS1 \xe9 term 2\n");
    let check = |name: &str, patterns: &[u8]| {
        run_cli(&["check", &log, "--patterns", &file(name, patterns)])
    };
    assert_eq!(check("ascii.txt", b"state S{server} . term {term}").code, Some(0));
    let refused = check("cp1251.txt", b"state S{server} \xe8 term {term}");
    assert!(refused.code == Some(2) && refused.err.contains("UTF-8"), "{}", refused.err);
}

#[test]
fn the_error_explains_patterns_whenever_no_line_was_used() {
    let [one, two] = ["plain-1.log", "plain-2.log"].map(|name| file(name, b"node 1 leads\n"));
    let (empty, unmatched) =
        (file("empty.txt", b""), file("unmatched.txt", b"leader S{server} won {term}"));
    for logs in [&[&*one][..], &[&one, &two]] {
        for patterns in [&[][..], &["--patterns", &empty], &["--patterns", &unmatched]] {
            let output = run_cli(&[&["check"], logs, patterns].concat());
            assert_eq!(output.code, Some(2));
            let error = output.err.split_once("error: ").expect("there is an error").1;
            let causes = patterns.last().into_iter();
            for part in causes.chain(&["--patterns patterns.txt", "docs/trace-format.md"]) {
                assert!(error.contains(part), "{logs:?} {patterns:?}: {error}");
            }
        }
    }
}

fn example(name: &str) -> String {
    format!("{}/../examples/trace/{name}", env!("CARGO_MANIFEST_DIR"))
}

/// Compiles an example, and returns the command that runs it.
fn compile_example(compiler: &mut Command, source: &str) -> Command {
    let program = file(&format!("{source}-program"), b"");
    let status = compiler.args([&example(source), "-o", &program]).status();
    assert!(status.expect("the compiler starts").success(), "{source} failed to compile");
    Command::new(program)
}

fn assert_writes_valid_trace(command: &mut Command) {
    let written = command.output().expect("the example starts");
    let output = run_cli_with_input(&["check", "-"], &written.stdout);
    assert_eq!(output.code, Some(0), "{command:?}: {}", output.err);
    expect!["no violations of the checked rules in 4 events"]
        .assert_eq(output.err.lines().last().unwrap_or_default());
}

#[test]
fn the_rust_example_writes_a_valid_trace() {
    assert_writes_valid_trace(&mut compile_example(&mut Command::new("rustc"), "trace.rs"));
}

#[test]
#[ignore = "needs g++"]
fn the_cpp_example_writes_a_valid_trace() {
    let mut program = compile_example(Command::new("g++").arg("-std=c++17"), "trace.cpp");
    assert_writes_valid_trace(&mut program);
}

#[test]
#[ignore = "needs Python"]
fn the_python_example_writes_a_valid_trace() {
    assert_writes_valid_trace(Command::new("python3").arg(example("trace.py")));
}

#[test]
#[ignore = "needs a JDK"]
fn the_java_example_writes_a_valid_trace() {
    assert_writes_valid_trace(Command::new("java").arg(example("trace.java")));
}

#[test]
fn a_difference_is_reported_with_both_lines() {
    let vote = |other: &str| {
        format!(
            "{{\"server\":1,\"event\":\"state\",\"term\":1,\"votedFor\":null}}\n\
             {{\"server\":1,\"event\":\"state\",\"term\":1,\"votedFor\":{other}}}\n"
        )
    };
    let (one, other) =
        (file("vote-2.jsonl", vote("2").as_bytes()), file("vote-3.jsonl", vote("3").as_bytes()));
    let output = run_cli(&["check", &one, "--compare", &other]);
    expect![[r#"
        ONE:2: Server 1 reports its state: voted for 2
        OTHER:2: Server 1 reports its state: voted for 3
    "#]]
    .assert_eq(&output.out.replace(&one, "ONE").replace(&other, "OTHER"));
    assert_eq!(output.code, Some(1));
    let output = run_cli(&["check", &one, "--compare", &one]);
    assert_eq!((output.code, output.out.as_str()), (Some(0), ""));
    expect![[r#"
        every server behaves the same in both traces
    "#]]
    .assert_eq(&output.err);
}

#[test]
fn a_log_with_vector_clocks_is_read_but_not_checked() {
    let output = run_cli_with_input(&["check", "-"], b"a {\"a\":1}\nstarts\na {\"a\":2}\nends\n");
    assert_eq!(output.code, Some(2));
    expect![[r#"
        Rules checked: 0 of 32; 4 of 4 lines used. See --details.

        warning: This log has vector clocks but no Raft state, so no rule was checked.
        error: nothing could be checked: no event has the fields that a rule needs
    "#]]
    .assert_eq(&output.err);
}

#[test]
fn command_line_options_override_the_header() {
    let trace =
        file("options.jsonl", br#"{"options":[],"server":1,"event":"state","logFrom":3,"log":[]}"#);
    assert_eq!(run_cli(&["check", &trace]).code, Some(1));
    assert_eq!(run_cli(&["check", &trace, "--options", "no-op,snapshots"]).code, Some(0));
    assert_eq!(run_cli(&["check", &trace, "--options", "noop"]).code, Some(2));
}

#[test]
fn a_lost_log_gets_a_warning_unless_the_options_name_etcd() {
    let lines = r#"{"server":1,"event":"commit","term":1,"log":[1],"commit":1}
{"server":1,"event":"restart","term":1,"log":[],"commit":0}"#;
    let trace = file("lost-log.jsonl", lines.as_bytes());
    let check = |options: &[&str]| run_cli(&[&["check", &trace], options].concat());
    let output = check(&[]);
    assert_eq!(output.code, Some(0));
    assert!(
        output.err.contains(":2: warning: server 1 loses entry 1, and possibly others,"),
        "{}",
        output.err
    );
    assert_eq!(check(&["--options", "all"]).err, output.err);

    let advice = output.err.split('`').find(|part| part.starts_with("--options "));
    let advice: Vec<&str> = advice.expect("the warning gives the options").split(' ').collect();
    let strict = check(&advice);
    assert!(strict.code == Some(1) && !strict.err.contains("warning"), "{}", strict.err);
    for names in ["etcd".to_owned(), "all, etcd".to_owned(), format!("{},etcd", advice[1])] {
        let output = check(&["--options", &names]);
        assert!(output.code == Some(0) && !output.err.contains("warning"), "{}", output.err);
    }
}

#[test]
fn a_trace_without_usable_data_exits_with_2() {
    let trace = br#"{"server":1,"event":"BecameLeader","epoch":3}"#;
    let output = run_cli_with_input(&["check", "-", "--format", "json"], trace);
    let record: Value = output.out.parse().expect("the only record is the summary");
    assert_eq!((output.code, record["summary"]["verdict"].as_str()), (Some(2), Some("unchecked")));
    assert_eq!(run_cli_with_input(&["check", "-"], trace).code, Some(2));
}

#[test]
fn several_files_are_read_with_patterns() {
    let patterns = file("won.txt", b"leader won term {term}\r");
    let [one, two] = [("n1.log", "10:00:02"), ("n2.log", "10:00:01")]
        .map(|(name, time)| file(name, format!("{time} won term 8\n").as_bytes()));
    let output = run_cli(&["check", &one, &two, "--patterns", &patterns, "--format", "json"]);
    let first: Value = output.out.lines().next().and_then(|it| it.parse().ok()).expect("a record");
    assert_eq!(
        (output.code, &first["file"], &first["server"]),
        (Some(1), &one.as_str().into(), &"n1".into())
    );
}

/// Builds the Go lab in `examples/trace/golab` with the tracing helper `trace.go`, after applying
/// `edit` to the lab's `raft.go`. Returns the directory that holds the program.
fn build_go_lab(name: &str, edit: fn(String) -> String) -> PathBuf {
    let (source, lab) =
        (Path::new(env!("CARGO_MANIFEST_DIR")).join("../examples/trace"), temp_dir().join(name));
    fs::create_dir_all(&lab).expect("the directory is writable");
    for name in ["trace.go", "golab/go.mod", "golab/raft.go", "golab/raft_test.go"] {
        let text = fs::read_to_string(source.join(name)).expect("the file exists");
        let text = if name == "golab/raft.go" { edit(text) } else { text };
        fs::write(lab.join(name.trim_start_matches("golab/")), text).expect("the file is writable");
    }
    let mut build = Command::new("go");
    build.args(["test", "-vet=off", "-c", "-o", "lab"]).env("CGO_ENABLED", "0").current_dir(&lab);
    let built =
        build.status().expect("this test needs Go 1.15 or later on PATH (Debian: golang-go)");
    assert!(built.success(), "the lab compiles");
    lab
}

#[test]
#[ignore = "needs Go"]
fn trace_go_names_a_field_that_it_cannot_find() {
    let lab = build_go_lab("renamed", |text| {
        text.replace("PrevLogIndex", "Before")
            .replace("args.Term", "args.Epoch")
            .replace("Term, LeaderId", "Epoch, LeaderId")
            .replace("Term, CandidateId", "Epoch, CandidateId")
    });
    let trace = Command::new(lab.join("lab")).arg("-test.v").output().expect("the lab runs").stdout;
    assert!(!String::from_utf8_lossy(&trace).contains("matchindex"));
    let output = run_cli_with_input(&["check", "-"], &trace);
    assert_eq!(output.code, Some(0), "{}", output.out);
    expect![[r#"
        -:7: warning: trace.go cannot find RequestVoteArgs.Term; map your own field names in traceFieldNames (lines affected: 12)
        -:12: warning: trace.go cannot find AppendEntriesArgs.Term, AppendEntriesArgs.PrevLogIndex; map your own field names in traceFieldNames (lines affected: 55)
        -:201: warning: trace.go cannot find InstallSnapshotArgs.Term; map your own field names in traceFieldNames"#]].assert_eq(
        &output.err.lines().filter(|it| it.contains("warning:")).collect::<Vec<_>>().join("\n"),
    );
}

/// Checks the Go lab's trace once with no bug enabled, and once for each of its bugs.
#[test]
#[ignore = "needs Go"]
fn traces_from_the_go_lab_expose_its_bugs() {
    let lab = build_go_lab("golab", |text| text);
    let first_finding = |bug: &str| {
        let trace = Command::new(lab.join("lab")).arg("-test.v").env("BUG", bug).output();
        let output = run_cli_with_input(&["check", "-"], &trace.expect("the lab runs").stdout);
        let first =
            output.out.lines().chain(output.err.lines().filter(|it| it.contains("warning"))).next();
        format!("{bug}: {:?} {}\n", output.code, first.unwrap_or("-"))
    };
    let bugs = [
        "none",
        "vote-not-persisted",
        "vote-reset-by-heartbeat",
        "longer-log-wins",
        "old-term-committed",
        "entry-not-persisted",
        "snapshot-index-not-persisted",
        "majority-off-by-one",
        "match-index-guessed",
        "heartbeat-truncates",
        "next-index-never-lowered",
        "applied-out-of-order",
        "candidate-stays",
        "never-commits",
        "current-term-as-last-term",
        "denied-vote-resets-timer",
        "snapshot-term-missing",
        "snapshot-not-delivered",
    ];
    expect![[r#"
        none: Some(0) -
        vote-not-persisted: Some(1) -:11: server 1 forgets its vote for 0 in term 1 when it restarts; votedFor must be persisted (§5.2; lesson restart) [TestElection]
        vote-reset-by-heartbeat: Some(1) -:12: server 1 forgets its vote for 0 in term 1 (§5.2; lesson restart) [TestElection]
        longer-log-wins: Some(1) -:85: server 2 votes for 0, whose log (last entry 2, term 1) is less up-to-date than its own (last entry 1, term 2) (§5.4.1; lesson leader-completeness) [TestOldTerms]
        old-term-committed: Some(1) -:91: server 2, the leader of term 4, commits entry 1 of the earlier term 2 by counting replicas (§5.4.2; lesson old-term) [TestOldTerms]
        entry-not-persisted: Some(1) -:36: server 1 loses entry 1, and possibly others, in a restart; the log must be persisted (§5.3; lesson restart) [TestDelayedHeartbeats]
        snapshot-index-not-persisted: Some(1) -:213: server 2 restarts without its snapshot of the entries up to 2; the snapshot’s last index must be persisted (§5.4.3; lesson state-machine-safety) [TestSnapshots]
        majority-off-by-one: Some(1) -:31: server 0 commits entry 2, which only 2 of 5 logs contain (§5.3; lesson quorums) [TestDelayedHeartbeats]
        match-index-guessed: Some(1) -:33: server 0 commits entry 2, which only 2 of 5 logs contain (§5.3; lesson quorums) [TestDelayedHeartbeats]
        heartbeat-truncates: Some(1) -:34: server 1 truncates its log from entry 1 on, although the AppendEntries from 0 does not conflict with it (§5.3; lesson log-matching) [TestDelayedHeartbeats]
        next-index-never-lowered: Some(0) -:113: warning: in term 2, server 2 rejects the same prevLogIndex (1) 30 times; leader 1 does not seem to lower nextIndex [TestCatchUp]
        applied-out-of-order: Some(1) -:41: server 0 applies entry 2 before entry 1 (§5.3; lesson state-machine-safety) [TestDelayedHeartbeats]
        candidate-stays: Some(1) -:14: server 2 stays a candidate after an AppendEntries from 0, the leader of term 1 (§5.2; lesson candidate) [TestElection]
        never-commits: Some(0) -:103: warning: a majority of the members known at this line has stored entry 2 of term 2, but leader 1 has not committed it after 28 more acknowledgments [TestCatchUp]
        current-term-as-last-term: Some(1) -:7: server 0 sends lastLogTerm 1, but its log is empty (§5.4.1; lesson leader-completeness) [TestElection]
        denied-vote-resets-timer: Some(1) -:9: server 2 resets its election timer on a message from 0, which is neither its leader nor granted its vote (§5.2; lesson candidate) [TestElection]
        snapshot-term-missing: Some(1) -:201: server 0 sends lastIncludedTerm 0 for entry 2, but that entry has term 1 in its log (§7; lesson snapshots) [TestSnapshots]
        snapshot-not-delivered: Some(1) -:207: server 2 applies entry 3 after entry 0 without restoring the snapshot of the entries up to 2 (§7; lesson snapshots) [TestSnapshots]
    "#]].assert_eq(&bugs.map(first_finding).concat());
}

#[test]
fn a_file_for_another_command_is_named_as_such() {
    let run = include_str!("../../../crates/share/tests/fixtures/rules-4/2-script.json");
    let link = include_str!("../../../crates/share/tests/fixtures/rules-4/2-script.link");
    for (command, input, code, hint) in [
        ("check", run, 2, "`raft-workshop play -`"),
        ("check", &run.replace('\n', ""), 2, "`raft-workshop play -`"),
        ("play", TWO_LEADERS, 1, "`raft-workshop check -`"),
        ("play", link, 2, "share link"),
        ("trace", link, 2, "share link"),
    ] {
        let output = run_cli_with_input(&[command, "-"], input.as_bytes());
        assert!(output.code == Some(code) && output.err.contains(hint), "{command}: {output:?}");
    }
    let commented = format!("{link}\ncrash S1");
    assert_eq!(run_cli_with_input(&["play", "-"], commented.as_bytes()).code, Some(0));
}
