//! Tests that neither the checker nor the reader invents a violation or hides one.

use std::fs;
use std::path::PathBuf;

use proptest::prelude::*;
use serde_json::json;
use test_support::cases::cases;
use text::Texts;
use trace_check::{MAX_LINE_BYTES, ObservedRun, PatternSet, TraceFile, TraceReader, TraceReading};

use super::cases::check;
use super::rules::violations;

fn reader(patterns: Option<&str>) -> TraceReader {
    let parse = |text| PatternSet::for_server_files(text).expect("the patterns are valid");
    patterns.map(parse).map_or_default(TraceReader::with_patterns)
}

/// Returns the violations and the warnings.
fn findings(patterns: Option<&str>, files: &[&str]) -> String {
    let files: Vec<(&str, &[u8])> = files.iter().map(|text| ("f", text.as_bytes())).collect();
    check(reader(patterns), &files).1
}

/// Checks that the command and the viewer both find `count` violations, and can check some rule.
fn assert_verdict(patterns: Option<&str>, files: &[(&str, &[u8])], count: &str, case: &str) {
    let (outcome, found) = check(reader(patterns), files);
    assert_eq!(outcome.summary.violations.to_string(), count, "{case}\n{found}");
    assert!(!outcome.report.is_unchecked() && outcome.error.is_none(), "{case}");

    let files = files.iter().map(|(name, bytes)| TraceFile::new(*name, *bytes)).collect();
    let (mut reading, mut run) =
        (TraceReading::new(reader(patterns), files), ObservedRun::default());
    run.add(reading.next_chunk(&|| false).expect("there is a first chunk"));
    assert_eq!(run.violations().len(), outcome.summary.violations, "{case}");
}

#[test]
fn the_command_and_the_viewer_give_each_sample_its_verdict() {
    let table = include_str!("../verdicts/expected.tsv");
    for row in table.lines().skip(1) {
        let columns: Vec<&str> = row.split('\t').collect();
        let directory = format!("tests/verdicts/{}", columns[0]);
        let patterns = fs::read_to_string(format!("{directory}/patterns.txt")).ok();
        let paths =
            fs::read_dir(&directory).expect("the case exists").flatten().map(|file| file.path());
        let read = |path: PathBuf| {
            (path.display().to_string(), fs::read(&path).expect("the file is readable"))
        };
        let files: Vec<_> =
            paths.filter(|path| !path.ends_with("patterns.txt")).map(read).collect();
        let files: Vec<(&str, &[u8])> =
            files.iter().map(|(name, bytes)| (&**name, &**bytes)).collect();
        assert_verdict(patterns.as_deref(), &files, columns[1], row);
    }
}

/// A case is a line with `#`, its exit code and the proof, and then its files, separated by `---`.
#[test]
fn the_command_and_the_viewer_give_each_variant_its_verdict() {
    for case in include_str!("../verdicts/variants.txt").split("\n\n") {
        let (title, trace) = case.split_once('\n').expect("the case has a trace");
        let files: Vec<_> = trace.split("---\n").map(|file| ("f", file.as_bytes())).collect();
        assert_verdict(None, &files, &title[2..3], case);
    }
}

/// Returns the lines in which three servers hold an election in each term up to `last`.
fn elections(last: u64, has_boots: bool) -> Vec<String> {
    let boots = (0..3)
        .filter(|_| has_boots)
        .map(|server| json!({ "server": server, "event": "restart", "term": 0 }));
    let election = |term: u64| {
        [("candidate", 0), ("follower", 1), ("follower", 2), ("leader", 0)]
            .map(|(event, offset)| json!({ "server": (term + last + offset) % 3, "event": event, "term": term }))
    };
    boots.chain((1..=last).flat_map(election)).map(|line| line.to_string()).collect()
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn a_line_of_another_test_causes_no_violation_and_hides_none(
        (first, second) in (1..6_u64, 1..6_u64),
        [has_boots, is_verbose, times_out] in any::<[bool; 3]>(),
        (late, title) in (0..4_usize, 0..6_usize),
    ) {
        let heading = |name: &str| format!("{}{name}", if is_verbose { "=== RUN   Test" } else { "Test (3A): " });
        let (server, event, term) = match times_out {
            true => ((2 * first + 1) % 3, "candidate", first + 1),
            false => (2 * first % 3, "leader", first),
        };
        let mut next = elections(second, has_boots);
        let before_election = if has_boots { late } else { 0 };
        next.insert(before_election, json!({ "server": server, "event": event, "term": term }).to_string());
        next.insert(if is_verbose { 0 } else { title.min(next.len() - 1) }, heading("B"));
        let trace = [vec![heading("A")], elections(first, has_boots), vec!["  ... Passed".into()], next].concat();
        let trace = trace.join("\n");
        prop_assert_eq!(violations(&trace), [], "{}", trace);

        let rivals = [7, 8].map(|server| json!({ "server": server, "event": "leader", "term": 9 }).to_string());
        let fall = json!({ "server": 7, "event": "state", "term": 8 });
        let rules: Vec<_> = violations(&format!("{trace}\n{}\n{fall}", rivals.join("\n")));
        prop_assert!(rules.iter().map(|(_, rule)| *rule).eq(["election-safety", "term-never-falls"]));
    }

    #[test]
    fn a_pattern_reads_the_whole_line(length in prop_oneof![2_020..2_060_usize, 0..9_000_usize]) {
        let log = |term: u8| format!("S1 x term=12\nS1 {} term={term}\n", "x".repeat(length));
        let patterns = Some("state S{server} .* term={term}");
        prop_assert_eq!(findings(patterns, &[&log(12)]), "");
        prop_assert!(findings(patterns, &[&log(11)]).contains("from term 12 to term 11"));
    }

    #[test]
    fn a_date_with_slashes_keeps_its_day(
        (start, count, cut) in (0..330_usize, 2..20_usize, 0..20_usize),
        layout in 0..6_usize,
    ) {
        let line = |nth: usize| {
            let (month, day) = ((start + nth) / 28 % 12 + 1, (start + nth) % 28 + 1);
            let (year, hour) = (25 + (start + nth) / 336, 23 - nth);
            let date = match layout {
                0 => format!("{month:02}/{day:02}/20{year}"),
                1 => format!("{day:02}/{month:02}/20{year}"),
                2 => format!("{month}/{day}/20{year},"),
                3 => format!("{month}/{day}/{year}"),
                4 => format!("{day:02}/{month:02}/{year}"),
                _ => format!("{year}/{month:02}/{day:02}"),
            };
            format!("{date} {hour:02}:00:00 S1 term {nth}\n")
        };
        let cut = cut.clamp(1, count - 1);
        let [early, late]: [String; 2] = [0..cut, cut..count].map(|range| range.map(line).collect());
        let found = findings(Some("state S{server} term {term}"), &[&late, &early]);
        // A year with two digits can be taken for a day.
        prop_assert!(found.lines().all(|line| layout > 2 && line.contains("ambiguous-input")), "{}", found);
    }
}

#[test]
fn dates_whose_order_is_unknown_support_no_violation() {
    let verdict = |dates: [&str; 2], terms: [u8; 2]| {
        let line = |nth: usize| {
            format!("{}/2025 10:00:00 raft: a became follower at term {}\n", dates[nth], terms[nth])
        };
        let (outcome, found) = check(reader(None), &[("f", (line(0) + &line(1)).as_bytes())]);
        (outcome.summary.violations, found.contains("ambiguous-input"))
    };
    assert_eq!(verdict(["01/10", "03/09"], [5, 6]), (0, false));
    assert_eq!(verdict(["10/01", "09/03"], [5, 6]), (0, true));
    assert_eq!(verdict(["01/10", "03/19"], [6, 5]), (1, false));
    assert_eq!(verdict(["01/10", "01/11"], [6, 5]), (1, false));
}

#[test]
fn a_time_keeps_its_half_of_the_day() {
    let times = ["12:30:00 AM", "01:00:00 AM", "11:00:00 AM", "12:30:00 PM", "01:00:00 PM"];
    let lines = (1..).zip(times).map(|(term, time)| format!("1/2/2025 {time} S1 term {term}\n"));
    let lines: Vec<String> = lines.collect();
    let files: Vec<&str> = lines.iter().rev().map(String::as_str).collect();
    assert_eq!(findings(Some("state S{server} term {term}"), &files), "");
}

#[test]
fn a_pattern_reads_a_line_up_to_the_limit() {
    let log = format!("S1 x term=12\nS1 {} term=11\n", "x".repeat(MAX_LINE_BYTES - 20));
    assert!(findings(Some("state S{server} .* term={term}"), &[&log]).contains("to term 11"));
}

#[test]
fn a_word_for_a_flag_is_understood_or_reported() {
    let patterns = "candidate S{server} campaigns in {term}\nleader S{server} leads {term}\n\
        receive type=RequestVoteReply S{server} hears S{from} in {messageTerm}: {voteGranted}";
    for (word, rule) in
        [("Granted", ""), ("denied", "majority-elects"), ("perhaps", "unusable-value")]
    {
        let log = format!(
            "S1 campaigns in 1\nS1 hears S2 in 1: no\nS1 hears S3 in 1: {word}\nS1 leads 1"
        );
        let found = findings(Some(patterns), &[&log]);
        assert!(found.lines().all(|line| line.contains(rule)), "{found}");
        assert_eq!(found.is_empty(), rule.is_empty(), "{word}");
    }
}

#[test]
fn options_apply_from_the_line_that_has_them() {
    let trace = |options: &str| {
        let snapshot = r#"{"server":1,"event":"state","logFrom":3,"log":[]}"#;
        findings(None, &[&format!("{snapshot}\n{{\"options\":{options}}}\n{snapshot}")])
    };
    assert!(trace("[]").starts_with("f:3 option-is-on"));
    assert_eq!(trace(r#"["snapshots"]"#), "");
    assert!(trace(r#"["fast"]"#).starts_with("f:2 unusable-value: unknown option `fast`"));
}

#[test]
fn servers_on_all_interfaces_differ_by_port_or_by_file() {
    for host in ["[::]", "0.0.0.0", ""] {
        let leads = |port: u16, term: u8| {
            format!(
                "raft: entering candidate state: node=\"Node at {host}:{port} [Candidate]\" term={term}\n\
                 raft: entering leader state: leader=\"Node at {host}:{port} [Leader]\"\n"
            )
        };
        let named = leads(1, 2).replace(&format!("{host}:1"), "10.0.0.1:1");
        let has_rivals = |files: &[&str]| findings(None, files).contains("both lead term 5");
        assert!(has_rivals(&[&(leads(7, 5) + &leads(8, 5))]), "{host}");
        assert!(has_rivals(&[&(named.clone()
            + &named.replace(":1 ", ":2 ").replace("=2", "=3")
            + &leads(7, 5)
            + &leads(8, 5))]));
        assert!(has_rivals(&[&leads(7, 5), &leads(7, 5)]), "{host}");
        assert_eq!(findings(None, &[&(leads(7, 5) + &leads(8, 4))]), "", "{host}");
        assert!(findings(None, &[&(leads(7, 5) + &leads(7, 4))]).contains("term-never-falls"));
    }
}

#[test]
fn a_panic_in_an_application_is_no_failed_test() {
    let lost = "tocommit(45) is out of range [lastIndex(39)]. Was the raft log corrupted?";
    let log = format!(
        "a1 became follower at term 5\n{lost}\npanic: {lost}\npanic: cannot open the WAL\nexit status 2"
    );
    let run = ObservedRun::of(&log);
    let blamed: Vec<_> =
        run.violations().iter().map(|(_, it)| (it.line, &*it.server, it.rule.name)).collect();
    assert_eq!((blamed, run.report().failed_tests), (vec![(2, "a1", "log-persisted")], 0));
    assert!(run.report().warnings.iter().map(|warning| &warning.kind).eq(["panic"]));
}

#[test]
fn etcd_must_keep_a_term_once_it_has_left_the_server() {
    for (evidence, is_proven) in [
        ("a1 [logterm: 5, index: 9] sent MsgVote request to b2 at term 6", false),
        ("a1 received MsgVoteResp from a1 at term 6", false),
        ("a1 received MsgVoteResp from b2 at term 6", true),
        (
            "b2 [logterm: 5, index: 9, vote: 0] cast MsgVote for a1 [logterm: 5, index: 9] at term 6",
            true,
        ),
    ] {
        let log = format!(
            "a1 became candidate at term 6\n{evidence}\na1 became follower at term 5\n\
             newRaft a1 [peers: [], term: 5, commit: 8, applied: 0, lastindex: 9, lastterm: 5]"
        );
        assert_eq!(
            violations(&log),
            Vec::from_iter(is_proven.then_some((3, "term-never-falls"))),
            "{log}"
        );
    }
}

#[test]
fn an_instance_must_keep_a_vote_once_it_has_left_the_server() {
    let voter = |event: &str, vote: i8, instance: &str| json!({ "server": 1, "event": event, "term": 1, "votedFor": vote, "instance": instance });
    let reply = json!({ "type": "RequestVoteReply", "term": 1, "voteGranted": true });
    let received =
        json!({ "server": 2, "event": "receive", "from": 1, "message": reply }).to_string();
    let trace = |between: &str| {
        format!("{}\n{between}\n{}", voter("state", 2, "a"), voter("restart", -1, "b"))
    };
    assert_eq!(violations(&trace(&received)), [(3, "vote-once")]);
    let found = findings(None, &[&trace("")]);
    assert!(found.starts_with("f:3 restart-loses-vote") && found.lines().count() == 1, "{found}");
}

#[test]
fn an_instance_that_a_restart_has_replaced_is_skipped() {
    let line = |(event, term, instance): (&str, u8, &str)| {
        json!({ "server": 1, "event": event, "term": term, "instance": instance }).to_string()
    };
    let trace = |late| {
        [("restart", 1, "a"), ("restart", 1, "b"), ("state", 2, late), ("state", 1, "b")]
            .map(line)
            .join("\n")
    };
    assert_eq!(violations(&trace("a")), []);
    assert_eq!(violations(&trace("b")), [(4, "term-never-falls")]);
}

#[test]
fn a_false_acknowledgment_in_another_file_shows_when_the_term_ends() {
    let heartbeat = json!({ "type": "AppendEntries", "term": 1, "prevLogIndex": 1, "prevLogTerm": 1, "entries": [] });
    let reply =
        json!({ "type": "AppendEntriesReply", "term": 1, "success": true, "matchIndex": 1 });
    for time in [0, 2, 9] {
        let leader = json!({
            "server": 1, "time": time, "event": "receive", "from": 2, "message": reply, "role": "leader", "term": 1, "log": [1],
        });
        let follower = json!({ "server": 2, "time": 1, "event": "receive", "from": 1, "message": heartbeat, "term": 1, "log": [] });
        let campaign = json!({ "server": 2, "time": 3, "event": "candidate", "term": 2 });
        assert_eq!(findings(None, &[&leader.to_string(), &follower.to_string()]), "");
        let found = findings(None, &[&leader.to_string(), &format!("{follower}\n{campaign}")]);
        assert!(found.starts_with("f:1 consistency-check: server 2"), "{time}: {found}");
    }
}

#[test]
fn a_read_is_compared_with_another_files_answer_only_if_clocks_do_not_matter() {
    let answer = |server: u8| json!({ "server": server, "time": 1, "event": "answer", "request": "a", "index": 5 });
    let read = r#"{"server":2,"time":2,"event":"read","request":"r"}
        {"server":2,"time":3,"event":"answer","request":"r","index":4}"#;
    assert_eq!(findings(None, &[&answer(1).to_string(), read]), "");
    assert!(findings(None, &[&answer(2).to_string(), read]).contains("linearizability"));
}

#[test]
fn a_commit_that_is_logged_after_the_next_leader_still_binds_it() {
    let trace = r#"{"server":2,"event":"leader","term":2,"log":[1]}
        {"server":1,"event":"apply","index":2}
        {"server":1,"event":"state","term":TERM}"#;
    assert_eq!(violations(&trace.replace("TERM", "1")), [(3, "leader-completeness")]);
    assert_eq!(violations(&trace.replace("TERM", "2")), []);
}

#[test]
fn the_viewer_shows_all_entries_that_a_restart_has_lost() {
    for log in [r#""lastIndex":5,"lastTerm":1"#, r#""lastIndex":5"#, r#""log":[1,1,1,1,1]"#] {
        let trace = format!(
            "{{\"server\":1,\"event\":\"state\",{log}}}\n{{\"server\":1,\"event\":\"restart\",\"lastIndex\":0}}"
        );
        let restart = ObservedRun::of(&trace).at(1).expect("there are two events");
        assert_eq!(restart.changes(&Texts::english()), ["entries 1–5 lost"], "{log}");
    }
}

/// Returns the number of violations in named files, and the findings.
fn verdict_of(logs: &[(String, String)]) -> (usize, String) {
    let files: Vec<_> = logs.iter().map(|log| (log.0.as_str(), log.1.as_bytes())).collect();
    let (outcome, found) = check(reader(None), &files);
    (outcome.summary.violations, found)
}

/// Returns the name and the text of each log in each correct run of a real system.
fn real_runs() -> [Vec<(String, String)>; 3] {
    ["consul-recovered-recreated", "etcd-restored-forced-recreated", "vault-peers-json"].map(
        |case| {
            let entries = fs::read_dir(format!("tests/verdicts/{case}")).expect("the case exists");
            let read = |file: fs::DirEntry| {
                let log = fs::read_to_string(file.path()).expect("the file is readable");
                (file.file_name().display().to_string(), log)
            };
            let mut logs: Vec<_> = entries.flatten().map(read).collect();
            logs.sort();
            logs
        },
    )
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn a_correct_log_is_not_accused_however_its_parts_are_joined_or_left_out(
        (run, file) in (0..3_usize, any::<prop::sample::Index>()),
        cuts in any::<[prop::sample::Index; 2]>(),
        order in Just([0, 1, 2]).prop_shuffle(),
        [is_shortened, is_joined, is_doubled] in any::<[bool; 3]>(),
        overlap in 0..4_usize,
    ) {
        let mut logs = real_runs()[run].clone();
        let log = &mut file.get_mut(&mut logs).1;
        let lines: Vec<&str> = log.split_inclusive('\n').collect();
        let mut cuts = cuts.map(|cut| cut.index(lines.len()));
        cuts.sort_unstable();
        let text = |start: usize, end: usize| -> String {
            let lines = lines[start..end.min(lines.len())].iter();
            lines.map(|line| line.repeat(1 + usize::from(is_doubled))).collect()
        };
        let parts = match is_shortened && cuts[0] > 1 {
            true => [text(0, cuts[0]) + "[...]\n", String::new(), text(cuts[1], usize::MAX)],
            false => [text(0, cuts[0] + overlap), text(cuts[0], cuts[1] + overlap), text(cuts[1], usize::MAX)],
        };
        *log = order.map(|nth| parts[nth].as_str()).concat();
        // The JSON lines of Vault name no server.
        if is_joined && run < 2 {
            logs = vec![("all.log".into(), logs.iter().map(|log| log.1.as_str()).collect())];
        }
        let (violations, found) = verdict_of(&logs);
        prop_assert_eq!(violations, 0, "{:?}\n{}", cuts, found);
    }

    #[test]
    fn a_correct_json_log_is_not_accused_wherever_a_line_is_split_or_cut_off(
        (run, file, place) in (0..3_usize, any::<prop::sample::Index>(), any::<prop::sample::Index>()),
        keeps_rest: bool,
    ) {
        let mut logs = real_runs()[run].clone();
        let log = &mut file.get_mut(&mut logs).1;
        let (head, rest) = log.split_at(place.index(log.len()));
        let is_recognizable = head.rsplit('\n').next().is_some_and(|line| line.starts_with("{\""));
        if is_recognizable {
            let rest = if keeps_rest { rest } else { rest.split_once('\n').map_or("", |(_, rest)| rest) };
            *log = format!("{head}\n{rest}");
        }
        let (violations, found) = verdict_of(&logs);
        prop_assert_eq!(violations, 0, "{}", found);
    }
}

/// Rotates one log of each correct run of a real system at every line, with and without an overlap.
#[test]
fn a_correct_log_is_not_accused_wherever_it_is_rotated() {
    for logs in real_runs() {
        for (name, log) in &logs {
            let lines: Vec<&str> = log.split_inclusive('\n').collect();
            for (start, overlap) in (1..lines.len()).flat_map(|start| [(start, 0), (start, 3)]) {
                let older = lines[..(start + overlap).min(lines.len())].concat();
                let newer = lines[start..].concat();
                let (older_name, joined) = (format!("{name}.1"), format!("{newer}{older}"));
                let layouts = [vec![(name, &newer), (&older_name, &older)], vec![(name, &joined)]];
                for mut files in layouts {
                    files.extend(
                        logs.iter().filter(|log| log.0 != *name).map(|log| (&log.0, &log.1)),
                    );
                    let files: Vec<_> =
                        files.iter().map(|file| (file.0.as_str(), file.1.as_bytes())).collect();
                    let (outcome, found) = check(reader(None), &files);
                    assert_eq!(
                        outcome.summary.violations,
                        0,
                        "{name} in {} files at {start}+{overlap}\n{found}",
                        files.len()
                    );
                }
            }
        }
    }
}

#[test]
fn a_number_in_a_files_name_is_not_always_its_server() {
    let candidate = r#"{"event":"restart","role":"follower","term":0,"votedFor":null,"time":1}
        {"event":"candidate","role":"candidate","term":1,"votedFor":0,"time":2}"#;
    let voter = r#"{"event":"receive","from":0,"message":{"type":"RequestVote","term":1},"term":1,"votedFor":0,"time":3}"#;
    for (names, is_right) in [
        (["node0.log", "node1.log"], true),
        (["s0-8080.log", "s1-8081.log"], false),
        (["n0_2027-01-06.log", "n1_2027-01-06.log"], false),
        (["raft-8080.log", "raft-8081.log"], false),
        (["node1.log", "node2.log"], false),
    ] {
        let files = [(names[0], candidate.as_bytes()), (names[1], voter.as_bytes())];
        let (outcome, found) = check(reader(None), &files);
        assert_eq!(outcome.summary.violations, 0, "{found}");
        assert_eq!(found.contains("file’s name"), !is_right, "{names:?}: {found}");
    }
}

#[test]
fn servers_that_share_only_a_loopback_address_are_not_accused() {
    let log = include_str!("../verdicts/vault-peers-json/v1.log");
    let other = log.replace("v1", "w1").replace("Z ", "1Z ");
    let (outcome, found) =
        check(reader(None), &[("a.log", log.as_bytes()), ("b.log", other.as_bytes())]);
    assert!(outcome.summary.violations == 0 && found.contains("two node IDs"), "{found}");
}

#[test]
fn a_cut_number_supports_no_violation_in_any_field() {
    let patterns = "commit S{server} term {term} commit {commit}\napply S{server} applied {index}";
    let start = "S1 term 2 commit 125\nS1 applied 123\nS1 applied 124\nS1 applied 12";
    for (end, count) in [
        ("", "0"),
        ("[...]\n", "0"),
        ("\n...\n", "0"),
        ("\n5\n", "0"),
        ("\n", "1"),
        ("0...\n", "1"),
    ] {
        let log = format!("{start}{end}");
        assert_verdict(Some(patterns), &[("f", log.as_bytes())], count, &log);
    }
}

#[test]
fn a_timestamp_is_not_part_of_the_number_before_it() {
    let patterns = Some(r"state S{server} term=\s*{term}");
    let counters = "008315 S1 term=12\n008316 S1 term=3\n008317 S1 term=13\n";
    assert_verdict(patterns, &[("f", counters.as_bytes())], "1", counters);
    for time in ["2027-01-05T10:00:00Z", "2027/01/05 10:00:00", "1/5/2027 10:00:00", "10:00:00"] {
        let log = format!("{time} S1 term=4\n{time} S1 term=  {time} starting\n{time} S1 term=5\n");
        assert_verdict(patterns, &[("f", log.as_bytes())], "0", &log);
    }
}

#[test]
fn a_verdict_does_not_depend_on_where_a_buffer_ends() {
    let patterns = Some("state S{server} term={term}");
    for padding in (1 << 16) - 40..1 << 16 {
        for (next, count) in [("10:00:00 starting", "1"), ("3", "0")] {
            let log =
                format!("{}\nS1 term=12\nS1 term=1\n{next}\nS1 term=14\n", "x".repeat(padding));
            assert_verdict(patterns, &[("f", log.as_bytes())], count, &format!("{padding} {next}"));
        }
    }
}

#[test]
fn no_prefix_of_a_correct_log_is_accused() {
    let logs = [
        (
            r"state ^{time}\t{server}\t{event}\t{term}",
            "100\t1\tstate\t11\n200\t1\tstate\t12\n300\t1\tstate\t13",
        ),
        ("state ^{time},{server},{term},{commit}", "100,1,3,11\n200,1,3,12\n300,1,3,23"),
        (
            "state S{server}: term={term},commit={commit}",
            "S1: term=3,commit=11\nS1: term=4,commit=12",
        ),
        (
            "candidate S{server} runs in {term}\nleader S{server} leads {term}",
            "S1 runs in 12\nS1 leads 12",
        ),
        ("leader S{server} term={term} log={log}", "S1 term=3 log=1,1,3\nS1 term=3 log=1,1,3,3"),
        (
            "state {server} term {term} votes for {votedFor}",
            "node1 term 1 votes for node2\nnode1 term 1 votes for node2",
        ),
    ];
    for (patterns, log) in logs {
        for end in log.rfind('\n').expect("the log has two lines")..log.len() {
            for sign in ["", "\n[...]\n", "^C\n", "\0\0\n"] {
                let cut = format!("{}{sign}", &log[..end]);
                let (outcome, found) = check(reader(Some(patterns)), &[("f", cut.as_bytes())]);
                assert_eq!(outcome.summary.violations, 0, "{cut}\n{found}");
            }
        }
    }
}

#[test]
fn every_spelling_of_the_afternoon_follows_the_morning() {
    for half in [" PM", " pm", "PM", "\u{202f}PM", " p.m."] {
        for (term, count) in [(5, "0"), (3, "1")] {
            let later = format!("2025-01-03 02:00:00{half} S1 term {term}\n");
            let files = [("a", later.as_bytes()), ("b", b"2025-01-03 10:59:00 S1 term 4\n")];
            assert_verdict(Some("state S{server} term {term}"), &files, count, &later);
        }
    }
}

#[test]
fn a_copy_or_an_empty_file_changes_no_verdict() {
    let trace = include_bytes!("../../../../examples/lab/traces/heartbeat-always-succeeds.jsonl");
    let alone = check(reader(None), &[("a", trace)]).0.summary.violations;
    assert!(alone > 0);
    for other in [&trace[..], b"", b"\n"] {
        assert_verdict(None, &[("a", trace), ("b", other)], &alone.to_string(), "two files");
    }
}

#[test]
fn a_trace_whose_time_shows_a_wrong_order_is_not_accused() {
    let patterns = Some("state S{server} term {term}");
    for layout in [
        "2026-03-01T10:00:0@Z",
        "2026-03-01T10:00:00.00@Z",
        "Mar  1 10:00:0@",
        "10:00:0@",
        "1/2/2025 1:00:0@ PM",
        "9:00:0@",
        "03/01/2026 10:00:0@",
        "I0301 10:00:0@.000",
    ] {
        for (steps, count) in [
            (&[(3, 3), (4, 4), (1, 1), (2, 2)][..], "0"),
            (&[(1, 1), (2, 2), (1, 1), (2, 2), (3, 3)], "0"),
            (&[(5, 3), (5, 2), (4, 1)], "0"),
            (&[(1, 1), (2, 2), (3, 1)], "1"),
        ] {
            let line = |(time, term): &(u8, u8)| {
                format!("{} S1 term {term}\n", layout.replace('@', &time.to_string()))
            };
            let log: String = steps.iter().map(line).collect();
            assert_verdict(patterns, &[("f", log.as_bytes())], count, &log);
        }
    }
}

#[test]
fn a_number_that_runs_into_other_output_is_a_gap() {
    let patterns = Some("state S{server} T{term}");
    for other in [
        "008260 S2 T13",
        "3310 S2 T13",
        "1700000002.123 debug",
        "01/02/2025 10:00:02 S2 T13",
        "[10:00:02] S2 T13",
        "Jan 02 10:00:02 S2 T13",
        "^Csignal: interrupt",
        "debug here",
        "--- FAIL: TestA (1.00s)",
        "{}",
        "重启",
    ] {
        let log = format!("S1 T12\nS1 T1{other}\nS1 T14\n");
        assert_verdict(patterns, &[("f", log.as_bytes())], "0", &log);
    }
    for usual in ["L", "[leader]", "/3", " sees S2 T13", ". Next"] {
        let log = format!("S1 T12{usual}\nS1 T1{usual}\nS1 T14{usual}\n");
        assert_verdict(patterns, &[("f", log.as_bytes())], "1", &log);
    }
}

#[test]
fn an_entry_that_is_removed_later_does_not_make_its_acknowledgment_false() {
    let trace = include_str!("../../../../examples/lab/traces/late-entries-truncate.jsonl");
    let lines_of = |server: u8| -> String {
        let lines = trace.split_inclusive('\n');
        lines.filter(|line| line.contains(&format!("\"server\":{server},"))).collect()
    };
    let logs = [1, 2, 3].map(lines_of);
    let files = logs.each_ref().map(|log| ("f", log.as_bytes()));
    let (outcome, found) = check(reader(None), &files);
    assert!(outcome.summary.violations > 0 && !found.contains("their logs differ"), "{found}");
}

#[test]
fn a_title_after_a_cut_line_starts_a_test() {
    let log = "S1 T11\nS1 T12\nS1 T1=== RUN   TestB\nS1 T0\nS1 T1\n";
    assert_verdict(Some("state S{server} T{term}"), &[("f", log.as_bytes())], "0", log);
}

#[test]
fn the_warning_about_an_exported_excerpt_names_its_server() {
    let line = r#"{"e":"Restart","i":"s2","st":{"term":3,"role":"follower","voted":"nil","log":[],"commit":0}}"#;
    let found = findings(None, &[&format!("{line}\n")]);
    assert!(found.contains("server s2 reports term = 3"), "{found}");
}

#[test]
fn a_log_that_is_split_at_any_byte_is_not_accused() {
    let line = |term| format!("2025/03/01 10:00:0{term} S1 T{term}\n");
    let log: String = (1..=5).map(line).collect();
    for at in 3 * line(1).len()..4 * line(1).len() {
        let (older, newer) = log.as_bytes().split_at(at);
        let files = [("a.log.1", older), ("a.log", newer)];
        assert_verdict(Some("state S{server} T{term}"), &files, "0", &log[at..]);
    }
}

#[test]
fn concatenated_logs_that_list_their_newest_line_first_are_not_accused() {
    let steps = [(2, 1, 3), (2, 1, 2), (1, 1, 1), (2, 2, 3), (1, 2, 1)];
    let log = steps
        .map(|(time, server, term)| format!("2025/03/01 10:00:0{time} S{server} T{term}\n"))
        .concat();
    assert_verdict(Some("state S{server} T{term}"), &[("f", log.as_bytes())], "0", &log);
}

#[test]
fn a_recovery_counts_even_if_its_line_is_split_after_the_phrase() {
    let recovered = include_str!("../verdicts/vault-peers-json/v3.log");
    let phrase = "raft recovery initiated";
    let start = recovered.find(phrase).expect("the log has a recovery") + phrase.len();
    let rest = recovered[start..].find('\n').expect("the line ends");
    for at in start..start + rest {
        let split = format!("{}\n{}", &recovered[..at], &recovered[at..]);
        let files = [
            ("v1.log", &include_bytes!("../verdicts/vault-peers-json/v1.log")[..]),
            ("v2.log", include_bytes!("../verdicts/vault-peers-json/v2.log")),
            ("v3.log", split.as_bytes()),
        ];
        assert_verdict(None, &files, "0", &split);
    }
}

#[test]
fn every_form_of_an_offset_gives_the_same_instant() {
    for offset in ["-05", "-0500", " -0500", "-05:00"] {
        for (term, count) in [(6, "0"), (4, "1")] {
            let later = format!("2025-01-01T09:00:02{offset} S1 T{term}\n");
            let files = [("a", later.as_bytes()), ("b", b"2025-01-01T10:00:00Z S1 T5\n")];
            assert_verdict(Some("state S{server} T{term}"), &files, count, &later);
        }
    }
}

/// Returns a trace with its lines grouped by server, once for each order of the three servers.
fn concatenations(trace: &str) -> [String; 6] {
    let lines_of = |server: u8| -> String {
        let lines = trace.split_inclusive('\n');
        lines.filter(|line| line.contains(&format!("\"server\":{server},"))).collect()
    };
    [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]]
        .map(|order| order.map(lines_of).concat())
}

#[test]
fn a_false_acknowledgment_is_found_in_any_concatenation() {
    let trace = r#"{"server":1,"event":"receive","from":3,"message":{"type":"AppendEntries","term":2,"prevLogIndex":0,"prevLogTerm":0,"entries":[1]},"term":2,"log":[1]}
{"server":2,"event":"receive","from":3,"message":{"type":"AppendEntries","term":2,"prevLogIndex":1,"prevLogTerm":1,"entries":[]},"term":2,"log":[]}
{"server":2,"event":"candidate","term":3,"log":[]}
{"server":3,"event":"receive","from":1,"message":{"type":"AppendEntriesReply","term":2,"success":true,"matchIndex":1},"term":2,"role":"leader","log":[1]}
{"server":3,"event":"receive","from":2,"message":{"type":"AppendEntriesReply","term":2,"success":true,"matchIndex":1},"term":2,"role":"leader","log":[1]}
"#;
    let restart = r#"{"server":2,"event":"restart","term":2,"log":[1]}"#;
    let candidate = r#"{"server":2,"event":"candidate","term":3,"log":[]}"#;
    let with_entry =
        trace.replace(candidate, &format!("{restart}\n{}", candidate.replace("[]", "[1]")));
    for (trace, is_false) in [(trace, true), (&with_entry, false)] {
        for file in concatenations(trace) {
            let found = findings(None, &[&file]);
            assert_eq!(
                found.matches("their logs differ").count(),
                usize::from(is_false),
                "{file}{found}"
            );
        }
    }
}

#[test]
fn a_concatenation_neither_passes_an_unchecked_rule_nor_blames_a_restart_for_a_truncation() {
    let trace = include_str!("../../../../examples/lab/traces/heartbeat-always-succeeds.jsonl");
    for file in concatenations(trace) {
        let (outcome, found) = check(reader(None), &[("f", file.as_bytes())]);
        let (report, rule) = (&outcome.report, "consistency-check");
        let is_admitted = !report.has_checked(rule) || report.missing_for(rule).is_some();
        assert!(is_admitted || found.contains("their logs differ"), "{file}");
    }
    let trace = include_str!("../../../../examples/lab/traces/late-entries-truncate.jsonl");
    for file in concatenations(trace) {
        let found = findings(None, &[&file]);
        assert!(found.contains("truncates") && !found.contains("in a restart"), "{found}");
        assert!(!found.contains("their logs differ"), "{found}");
    }
}

#[test]
fn an_earlier_day_is_noticed_in_every_layout() {
    let patterns = Some("state S{server} T{term}");
    let layouts = [
        "2025/3/@",
        "2025-03-@",
        "2025/3/1@",
        "25-03-0@",
        "0@.03.25",
        "March 0@, 2025",
        "@ September 2025",
        "Sep @ 2025",
    ];
    for layout in layouts {
        let date = |day: u8| layout.replace('@', &day.to_string());
        for (next_day, count) in [(1, "0"), (3, "1")] {
            let log = format!(
                "{0} 09:00:00 S1 T5\n{0} 09:00:01 S1 T6\n{0} 09:00:02 S1 T7\n{1} 19:00:00 S1 T3\n",
                date(2),
                date(next_day)
            );
            assert_verdict(patterns, &[("f", log.as_bytes())], count, &log);
        }
    }
    let log = "19:00:00 S1 T5\n19:00:01 S1 T6\n19:00:02 S1 T7\n00:10:00 S1 T3\n";
    assert_verdict(patterns, &[("f", log.as_bytes())], "0", log);
}

#[test]
fn no_end_of_one_log_is_accused_while_the_others_show_the_recoveries() {
    let read =
        |name| fs::read_to_string(format!("tests/verdicts/etcd-restored-forced-recreated/{name}"));
    let names = ["n1.log", "n2.log", "n3.log"];
    let logs = names.map(|name| read(name).expect("the log exists"));
    for (nth, log) in logs.iter().enumerate() {
        for (start, _) in log.trim_end().match_indices('\n') {
            let mut files = [0, 1, 2].map(|index| (names[index], logs[index].as_bytes()));
            files[nth].1 = &log.as_bytes()[start + 1..];
            assert_verdict(None, &files, "0", &format!("{} from byte {start}", names[nth]));
        }
    }
}

#[test]
fn a_second_leader_is_noticed_however_late_its_server_recovers() {
    let log = |host: u8, recovered_at: &[&str], elections: &[(&str, u8)]| {
        let line = |time: &str, text: &str| {
            format!("2027-01-05T{time}Z [INFO]  agent.server.raft: {text}\n")
        };
        let enters = |time, role: &str, rest: &str| {
            line(
                time,
                &format!("entering {role} state: node=\"Node at 10.0.0.{host}:8300 [X]\" {rest}"),
            )
        };
        let servers = "initial configuration: index=1 servers=\"[{Address:10.0.0.1:8300} {Address:10.0.0.2:8300}]\"";
        let mut log = line("10:00:00", servers) + &enters("10:00:00", "follower", "");
        for time in recovered_at {
            log += &line(time, "found peers.json file, recovering Raft configuration...");
            log += &(line(time, servers) + &enters(time, "follower", ""));
        }
        for (time, term) in elections {
            log +=
                &(enters(time, "candidate", &format!("term={term}")) + &enters(time, "leader", ""));
        }
        log
    };
    let first = log(1, &["10:05:00"], &[("10:05:10", 6), ("10:30:00", 9)]);
    for (recovered_at, count) in
        [(&["10:05:01"][..], 1), (&["10:05:30"], 0), (&["10:05:01", "10:05:05"], 0)]
    {
        let second = log(2, recovered_at, &[("10:30:01", 9)]);
        let (outcome, found) =
            check(reader(None), &[("c1.log", first.as_bytes()), ("c2.log", second.as_bytes())]);
        assert_eq!(outcome.summary.violations, count, "{found}");
        assert!(count == 1 || found.contains("only if no recovery separates"), "{found}");
        let mut shared: Vec<&str> =
            first.split_inclusive('\n').chain(second.split_inclusive('\n')).collect();
        shared.sort_by_key(|line| &line[.."2027-01-05T10:00:00".len()]);
        let found = findings(None, &[&shared.concat()]);
        assert!(found.contains("election-safety"), "{found}");
    }
}

#[test]
fn no_end_of_a_log_turns_its_server_into_two() {
    let lines = include_str!("../verdicts/vault-peers-json/v2.log").split_inclusive('\n');
    let lines: Vec<String> = lines.map(|line| format!("vault-2  | {line}")).collect();
    for start in 0..lines.len() {
        let (whole, end) = (lines.concat(), lines[start..].concat());
        assert_verdict(
            None,
            &[("v2.log.1", whole.as_bytes()), ("v2.log", end.as_bytes())],
            "0",
            &end,
        );
    }
}

#[test]
fn no_copy_of_a_part_of_a_log_is_a_second_server() {
    let log = include_str!("../verdicts/vault-peers-json/v3.log");
    let lines: Vec<&str> = log.split_inclusive('\n').collect();
    for cut in 0..lines.len() {
        for part in [lines[..cut].concat(), lines[cut..].concat()] {
            let mut files = [("v3.log", log.as_bytes()), ("incident.log", part.as_bytes())];
            assert_verdict(None, &files, "0", &part);
            files.reverse();
            assert_verdict(None, &files, "0", &part);
        }
    }
}

#[test]
fn two_leaders_get_a_warning_if_a_third_server_has_started_over_between_them() {
    let line = |time, text| format!("2027-01-05T10:{time}Z INFO: {text}\n");
    let first =
        line("00:00", "a1 became leader at term 7") + &line("10:00", "a1 became leader at term 8");
    let second = line("10:01", "b2 became leader at term 8");
    let wiped = line("00:01", "c3 became follower at term 7")
        + &line("05:00", "c3 became follower at term 0");
    let found = findings(None, &[&first, &second, &wiped]);
    assert!(found.contains("`election-safety` only if no recovery"), "{found}");
}

#[test]
fn a_second_file_does_not_make_the_first_one_servers() {
    let line = |second, term| {
        format!(
            r#"{{"@message":"entering candidate state","@module":"agent.server.raft","@timestamp":"2027-01-05T11:27:5{second}Z","node":{{}},"term":{term}}}"#
        )
    };
    let log = format!("{}\n{}\n", line(2, 4), line(3, 3));
    for other in [String::new(), "agent started\n".to_owned(), line(4, 9) + "\n"] {
        for (name, count) in [("dc1.log", "0"), ("node1.log", "1")] {
            assert_verdict(
                None,
                &[(name, log.as_bytes()), ("dc2.log", other.as_bytes())],
                count,
                name,
            );
        }
    }
}

#[test]
fn two_paths_are_two_servers_only_if_they_tell_them_apart() {
    let (older, newer) =
        (br#"{"time":1,"event":"leader","term":2}"#, br#"{"time":2,"event":"leader","term":2}"#);
    for (one, other, count) in [
        ("node1.log", "./node1.log", "0"),
        ("old/node1.log", "new/node1.log", "0"),
        ("w1.log", "/home/w1.log", "0"),
        ("./raft.log", "backup/raft.log", "0"),
        ("-", "node1.log", "0"),
        ("/dev/fd/63", "node1.log", "0"),
        ("Copy of node1.log", "node1.log", "0"),
        ("node1/old/raft.log", "node1/raft.log", "0"),
        ("node1/stdout.log", "node1/stderr.log", "0"),
        ("node-1/stdout.log", "node-1/stderr.log", "0"),
        ("node_1.log", "old-node_1.log", "0"),
        ("Node01.log", "node1.log", "0"),
        ("node-1/raft.log", "node-2/raft.log", "1"),
        ("all.log", "node1.log", "0"),
        ("a/raft.log", "b/raft.log", "0"),
        ("node1-run1.log", "node2-run1.log", "0"),
        ("node1-s7.log", "node2-s7.log", "0"),
        ("n3/1/raft.log", "n3/2/raft.log", "0"),
        ("node-10.0.0.1.log", "node-10.0.0.2.log", "0"),
        ("node1.log.1", "node2.log.1", "1"),
        ("node1/raft.log", "node2/raft.log", "1"),
        ("old/node1.log", "new/node2.log", "1"),
    ] {
        assert_verdict(None, &[(one, older), (other, newer)], count, &format!("{one} {other}"));
    }
}

#[test]
fn files_are_numbered_like_servers_only_if_the_lines_use_their_numbers() {
    let leader = br#"{"time":1,"event":"leader","term":5}"#;
    let follower = br#"{"time":2,"event":"receive","from":1,"message":{"type":"AppendEntries","term":5},"term":5}"#;
    let (_, found) = check(reader(None), &[("node1.log", leader), ("node2.log", follower)]);
    assert_eq!(found, "", "the leader's file is numbered, although its own lines have no number");
    for names in [["vm4", "vm5"], ["node4", "node5"], ["node0", "node1"], ["node11", "node12"]] {
        let (outcome, found) = check(reader(None), &[(names[0], leader), (names[1], follower)]);
        assert!(outcome.summary.violations == 0 && found.contains("ambiguous-input"), "{found}");
    }
}

#[test]
fn a_name_unlike_a_servers_counts_only_if_the_lines_use_it_for_one_server() {
    let leader = |peer: &str| {
        let reply = json!({ "type": "RequestVoteReply", "term": 1, "voteGranted": true });
        let vote = json!({ "event": "receive", "from": peer, "message": reply, "term": 1 });
        format!("{vote}\n{}\n", json!({ "event": "leader", "term": 1 }))
    };
    for (names, peers, count) in [
        (["alice.log", "bob.log"], ["bob", "alice"], "1"),
        (["raft-1.log", "raft-2.log"], ["2", "1"], "0"),
        (["alice.log", "all.log"], ["bob", "bob"], "0"),
        (["run1.log", "run2.log"], ["1", "2"], "0"),
    ] {
        let [one, other] = peers.map(leader);
        let files = [(names[0], one.as_bytes()), (names[1], other.as_bytes())];
        assert_verdict(None, &files, count, &format!("{names:?}"));
    }
    let mixed = br#"{"server":1,"event":"candidate","term":2,"votedFor":1}
        {"event":"receive","from":1,"message":{"type":"RequestVote","term":2},"role":"follower"}
        {"server":1,"event":"leader","term":2}"#;
    assert_verdict(None, &[("run1.log", mixed)], "0", "a single numbered run");
}

#[test]
fn files_of_different_servers_are_never_merged_silently() {
    let leader = |time: u8| {
        let boot = json!({ "time": time, "event": "restart", "term": 0, "members": [1, 2, 3] });
        format!("{boot}\n{}\n", json!({ "time": time + 2, "event": "leader", "term": 1 }))
    };
    let (one, other) = (leader(1), leader(2));
    let prefixes = ["", "raft-", "n3/", "n3-", "server1/logs/", "run1/"];
    let words = ["", "node", "n", "vm", "node-10.0.0."];
    let suffixes = ["", "-s7", "-n3", "-run1", ".log.1", "/raft", "/raft1", "-8080"];
    for (prefix, word) in prefixes.into_iter().flat_map(|prefix| words.map(|word| (prefix, word))) {
        for suffix in suffixes {
            let names = [1, 2].map(|id| format!("{prefix}{word}{id}{suffix}.log"));
            let files = [(&*names[0], one.as_bytes()), (&*names[1], other.as_bytes())];
            let (_, found) = check(reader(None), &files);
            assert!(found.contains("election-safety"), "{names:?}: {found}");
        }
    }
}

#[test]
fn a_line_contradicts_its_files_name_however_late_it_comes() {
    let candidate = |id: u8| json!({ "event": "candidate", "term": id, "votedFor": id });
    for padding in [0, trace_check::SNIFF_BYTES as usize / 8] {
        let log = format!("{}\n{}{}\n", candidate(1), "waiting\n".repeat(padding), candidate(2));
        let (outcome, found) = check(reader(None), &[("node1.log", log.as_bytes())]);
        assert!(outcome.summary.violations == 0 && found.contains("file’s name"), "{found}");
    }
}

#[test]
fn every_field_that_names_a_steps_own_server_can_contradict_the_files_name() {
    let heartbeat = json!({ "type": "AppendEntries", "term": 5 });
    for (server, count) in [(2, "1"), (3, "0")] {
        for mut step in [
            json!({ "event": "candidate", "votedFor": server }),
            json!({ "event": "leader", "votedFor": server }),
            json!({ "event": "receive", "from": 1, "to": server, "message": heartbeat }),
            json!({ "event": "send", "from": server, "to": 1, "message": heartbeat }),
        ] {
            step["term"] = 5.into();
            let log = format!("{step}\n{}\n", json!({ "event": "state", "term": 4 }));
            assert_verdict(None, &[("node2.log", log.as_bytes())], count, &log);
        }
    }
}

#[test]
fn next_index_shows_that_the_servers_are_numbered() {
    for next in [json!({ "1": 2, "2": 0, "3": 2 }), json!([2, 2, 0])] {
        let leader = json!({ "event": "leader", "term": 2, "log": [1], "nextIndex": next });
        let log = format!("{}\n{leader}\n", json!({ "event": "candidate", "term": 2, "log": [1] }));
        assert_eq!(check(reader(None), &[("node2.log", log.as_bytes())]).1, "");
    }
}

#[test]
fn no_other_line_outweighs_one_that_contradicts_the_files_name() {
    let request = r#""event":"receive","from":2,"message":{"type":"RequestVote","term":5}"#;
    for first in [r#""server":2,"event":"state""#, r#""event":"candidate","votedFor":2"#] {
        for last in [request, r#""event":"leader","votedFor":1"#] {
            let steps = [(first, 5), (r#""event":"state""#, 4), (last, 5)];
            let log =
                steps.map(|(fields, term)| format!("{{{fields},\"term\":{term}}}\n")).concat();
            assert_verdict(None, &[("node2.log", log.as_bytes())], "0", &log);
        }
    }
}

#[test]
fn a_files_name_does_not_fill_in_a_vote() {
    for vote in [0, 8001] {
        let boot = json!({ "complete": true, "event": "restart", "term": 0, "votedFor": null });
        let election = json!({ "event": "candidate", "term": 1 });
        let restart = json!({ "event": "restart", "term": 1, "votedFor": vote });
        let log = format!("{boot}\n{election}\n{restart}\n");
        assert_verdict(None, &[("node1.log", log.as_bytes())], "0", &log);
    }
}

#[test]
fn a_dropped_message_does_not_contradict_the_files_name() {
    let log = br#"{"event":"candidate","term":4,"votedFor":1}
        {"event":"drop","from":1,"to":2,"message":{"type":"RequestVote","term":4}}
        {"event":"restart","term":4,"votedFor":null}"#;
    assert_verdict(None, &[("node1.log", log)], "1", "a lost vote");
}

#[test]
fn no_drop_changes_a_verdict() {
    let (request, command) =
        (json!({ "type": "RequestVote", "term": 1 }), json!({ "type": "Put" }));
    let drops = [
        json!({ "server": "net", "event": "drop", "from": 2, "to": 3, "message": request }),
        json!({ "server": "net", "event": "drop", "from": 1, "message": request }),
        json!({ "server": "net", "event": "drop", "from": "client", "to": 1, "message": command }),
        json!({ "server": 2, "event": "drop", "to": 1, "message": request }),
    ];
    let correct = r#"{"server":3,"event":"restart","term":0}
        {"server":1,"event":"candidate","term":1,"log":[]}
        {"server":1,"event":"receive","from":2,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}
        {"server":1,"event":"leader","term":1,"log":[]}
        {"server":1,"event":"append","term":1,"log":[1]}
        {"server":1,"event":"receive","from":2,"message":{"type":"AppendEntriesReply","term":1,"success":true,"matchIndex":1}}
        {"server":2,"event":"restart","term":0,"log":[]}"#;
    let faulty = format!("{correct}\n{}", json!({ "server": 1, "event": "restart", "term": 0 }));
    for (trace, count) in [(correct, "0"), (&faulty, "1")] {
        for drop in drops.each_ref().map(ToString::to_string) {
            for position in 0..=trace.lines().count() {
                let mut lines: Vec<&str> = trace.lines().collect();
                lines.insert(position, &drop);
                let log = lines.join("\n");
                assert_verdict(None, &[("f", log.as_bytes())], count, &log);
            }
        }
    }
}

#[test]
fn a_next_index_that_is_no_index_gets_a_warning() {
    let leader =
        json!({ "server": 1, "event": "leader", "term": 1, "nextIndex": { "1": -1, "2": -2 } });
    let found = findings(None, &[&leader.to_string()]);
    assert!(found.contains("`nextIndex` is -2"), "{found}");
}

#[test]
fn the_receivers_of_lost_messages_may_be_an_earlier_tests() {
    let request = json!({ "type": "RequestVote", "term": 1 });
    let drop =
        |to| json!({ "server": "net", "event": "drop", "from": 1, "to": to, "message": request });
    let election = r#"{"server":1,"event":"candidate","term":1}
        {"server":1,"event":"receive","from":2,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}
        {"server":1,"event":"leader","term":1}"#;
    let log = format!("{}\n{}\n{election}", drop(3), drop(4));
    assert_verdict(None, &[("f", log.as_bytes())], "0", "two votes of two");
}

#[test]
fn a_gap_hides_as_much_whichever_line_follows_it() {
    let late_reply = [
        r#"{"server":2,"event":"restart","term":1,"log":[]}"#,
        r#"{"server":2,"event":"receive","from":1,"message":{"type":"AppendEntries","term":2,"prevLogIndex":0,"prevLogTerm":0,"entries":[2]},"term":2,"log":[2]}
           {"server":1,"event":"receive","from":2,"message":{"type":"AppendEntriesReply","term":2,"success":true},"term":2,"role":"leader","log":[2]}
           {"server":2,"event":"restart","term":2,"log":[]}"#,
    ];
    let unwritten_term = [
        r#"{"server":1,"instance":"a","event":"restart","term":1,"votedFor":null}
           {"server":1,"instance":"a","event":"candidate","term":2,"votedFor":1}"#,
        r#"{"server":1,"instance":"b","event":"state","term":1}"#,
    ];
    let drop = r#"{"server":"net","event":"drop","from":1,"to":3,"message":{"type":"AppendEntries","term":1}}"#;
    let stale =
        r#"{"server":2,"event":"receive","from":3,"message":{"type":"RequestVote","term":1}}"#;
    let earlier_request = [
        r#"{"server":2,"event":"restart","term":1,"log":[]}
           {"server":2,"event":"receive","from":1,"message":{"type":"AppendEntries","term":2,"prevLogIndex":0,"prevLogTerm":0,"entries":[2]}}"#,
        late_reply[1].split_once('\n').expect("there are several lines").1,
    ];
    let bootstrap = [
        r#"{"server":4,"event":"restart","term":0,"log":[]}"#,
        r#"{"server":4,"event":"state","term":1,"log":[1],"commit":1,"members":[4,5,6]}
           {"server":5,"event":"restart","term":0,"log":[]}
           {"server":6,"event":"restart","term":0,"log":[]}"#,
    ];
    for [before, after] in [late_reply, unwritten_term, earlier_request, bootstrap] {
        for first in ["", drop, stale, r#"{"server":3,"event":"state","term":1}"#] {
            let log = format!("{before}\n[...]\n{first}\n{after}");
            assert_verdict(None, &[("f", log.as_bytes())], "0", &log);
        }
    }
}
