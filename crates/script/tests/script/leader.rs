//! Tests of the word `leader` in place of a server.

use script::{AppliedChange, Runner, parse, parse_line};
use test_support::cases::seeds;
use test_support::s;

/// A line for each place in which a command takes a server. `OTHER` is a follower.
const LINES: [&str; 26] = [
    "crash leader",
    "crash OTHER leader",
    "you crash leader",
    "pause leader",
    "timeout leader",
    "heartbeat leader",
    "request leader \"leader\"",
    "read leader",
    "partition leader OTHER",
    "cut leader->OTHER",
    "deliver leader->OTHER",
    "drop leader->* AppendEntries",
    "duplicate newest leader->OTHER",
    "forge OTHER->leader RequestVote term 9",
    "snapshot leader",
    "transfer leader OTHER",
    "remove leader",
    "demote leader",
    "members leader OTHER",
    "wipe leader",
    "fail-write leader",
    "deviate leader silent",
    "set latency leader 80ms..100ms",
    "set disk leader 5ms",
    "set disk lies leader",
    "set clock OTHER -5% leader +10%",
];

/// Runs a script, and returns what it did to the cluster or else its error.
fn play(runner: &mut Runner, script: &str) -> Result<Vec<AppliedChange>, String> {
    runner.record();
    for line in parse(script).map_err(|error| error.to_string())?.lines {
        runner.run_line(&line, &mut Vec::new()).map_err(|error| error.to_string())?;
    }
    Ok(runner.take_record())
}

#[test]
fn a_line_does_the_same_as_with_the_name_of_the_leader() {
    for seed in seeds(0..20) {
        let mut runner = Runner::new();
        let setup =
            format!("seed {seed}\nuntil agreed\nrequest \"a\"\nrun 100ms\nhold\nheartbeat leader");
        play(&mut runner, &setup).expect("the script runs");
        let leader = runner.cluster().leader().expect("there is a leader");
        for line in LINES {
            let line = line.replace("OTHER", &s(leader.number() % 5 + 1).to_string());
            let by_word = play(&mut runner.clone(), &line);
            let by_name =
                play(&mut runner.clone(), &line.replacen("leader", &leader.to_string(), 1));
            assert_eq!(by_word, by_name, "seed {seed}: {line}");
            assert_eq!(
                by_word.is_err(),
                line == "timeout leader",
                "seed {seed}: {line}: {by_word:?}"
            );
        }
    }
}

#[test]
fn a_line_is_printed_as_it_was_written() {
    for line in LINES.map(|line| line.replace("OTHER", "S1")) {
        let parsed = parse_line(&format!(" {} # comment", line.replace(' ', "  ")));
        assert_eq!(parsed.map(|parsed| parsed.map(|parsed| parsed.to_string())), Ok(Some(line)));
    }
}

#[test]
fn without_a_running_leader_the_error_says_so() {
    for setup in ["hold\nflow", "until leader\ncrash leader", "until leader\npause leader"] {
        let result = play(&mut Runner::new(), &format!("{setup}\ncrash leader"));
        assert!(
            result
                .as_ref()
                .is_err_and(|error| error.starts_with("3: ")
                    && error.contains("no running server is a leader")),
            "{result:?}"
        );
    }
}

#[test]
fn with_two_leaders_it_means_the_newest() {
    for (old, new) in [("S1", "S3"), ("S3", "S1")] {
        let script = format!(
            "cluster 3\nhold\ntimeout {old}\nsettle\npartition leader\ntimeout {new}\nsettle
             expect leaders 2\ncrash leader\nexpect {new} crashed and leader {old}"
        );
        play(&mut Runner::new(), &script).expect("the script runs");
    }
}

#[test]
fn a_condition_takes_only_names() {
    for line in ["expect S2 voted leader", "until messages leader->S2 1", "goal members leader"] {
        assert!(parse_line(line).is_err(), "{line}");
    }
}
