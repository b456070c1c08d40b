//! Tests `ObservedRun`, which gives the trace viewer random access to the lines of a trace.

use std::fs;

use trace_check::{
    MAX_LINE_BYTES, ObservedRole, ObservedRun, TraceChunk, TraceFile, TraceReader, TraceReading,
};

/// Builds a trace with one leader per term. The last leader loses an entry.
fn trace(terms: usize) -> String {
    let line = |term: usize| {
        let log: Vec<usize> = if term == terms { Vec::new() } else { vec![1] };
        format!(
            r#"{{"server":{},"event":"leader","term":{term},"log":{log:?},"commit":{}}}"#,
            term % 3,
            log.len()
        )
    };
    (1..=terms).map(line).collect::<Vec<_>>().join("\n\n")
}

#[test]
fn every_line_is_accessible_by_position() {
    let run = ObservedRun::of(&trace(2_000));
    assert_eq!(run.len(), 2_000);
    let first =
        run.violations().first().map(|(position, violation)| (*position, violation.rule.name));
    assert_eq!(first, Some((1_999, "commit-never-falls")));
    for position in [1_999, 0, 63, 64, 1_234] {
        let step = run.at(position).expect("the line exists");
        let term = position as u64 + 1;
        let state = step.state(&step.server).expect("the server is known");
        assert_eq!((step.number, state.term), (2 * position + 1, Some(term)));
        assert_eq!(state.role, Some(ObservedRole::Leader));
        let known = run.names().iter().filter_map(|name| step.state(name));
        assert_eq!(known.count(), (position + 1).min(3));
    }
    assert!(run.at(2_000).is_none());
}

#[test]
fn an_error_stops_reading_and_keeps_the_earlier_lines() {
    let step = "{\"server\":1,\"event\":\"state\"}\n";
    let run = ObservedRun::of(&[step, &"x".repeat(MAX_LINE_BYTES + 1), step].concat());
    assert_eq!((run.len(), run.progress().error.as_ref().map(|it| it.line)), (1, Some(2)));
}

#[test]
fn every_exercise_has_a_fault_and_exactly_one_correct_choice() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/lab/traces");
    for entry in fs::read_dir(folder).expect("the directory exists") {
        let path = entry.expect("the input is readable").path();
        let run = ObservedRun::of(&fs::read_to_string(&path).expect("the input is readable"));
        let (position, violated) = run.first_fault().expect("the trace has a fault");
        assert!(position > 0, "{}", path.display());
        let choices = run.rules_to_choose_from(4);
        let right = choices.iter().filter(|rule| rule.name == violated.name);
        assert_eq!((choices.len(), right.count()), (4, 1), "{}", path.display());
    }
}

#[test]
fn a_step_converts_to_a_script() {
    let trace = r#"{"server":"a","event":"state","term":3,"votedFor":"b","log":[1,3]}
        {"server":"b","event":"state","logFrom":2,"log":[2]}
        {"server":"c","event":"restart"}"#;
    let run = ObservedRun::of(trace);
    let step = run.at(2).expect("the trace has three events");
    let names = ["a", "b", "c"].map(str::to_owned);
    let script = "cluster 3\nhold\nboot! S1 term 3 voted S2 log a@1 c@3\nboot! S2 term 2 log a@1 b@2\nboot! S3 term 0\n";
    assert_eq!(step.to_script(&names).as_deref(), Some(script));
    assert_eq!(step.to_script(&[]), None);
}

/// Builds a trace and returns the position of each line's matching send or receive. In `lines`, `+`
/// sends a message, `-` receives it and `x` drops it. Any further characters are the message's ID.
fn other_ends(lines: &[&str]) -> Vec<Option<usize>> {
    let line = |line: &&str| {
        let (is_sent, id) = (line.starts_with('+'), &line[1..]);
        let who = if is_sent {
            r#""server":1,"event":"send","to":2"#
        } else if line.starts_with('x') {
            r#""server":1,"event":"drop","to":2"#
        } else {
            r#""server":2,"event":"receive","from":1"#
        };
        let id = if id.is_empty() { String::new() } else { format!(r#","id":{id}"#) };
        format!(r#"{{{who},"message":{{"type":"AppendEntries","term":1{id}}}}}"#)
    };
    let run = ObservedRun::of(&lines.iter().map(line).collect::<Vec<_>>().join("\n"));
    run.between(0..run.len()).into_iter().map(|step| step.other_end).collect()
}

#[test]
fn messages_are_paired_by_id_or_else_in_order() {
    assert_eq!(other_ends(&["+", "+", "-", "-", "-"]), [Some(2), Some(3), Some(0), Some(1), None]);
    assert_eq!(other_ends(&["+7", "+8", "-8"]), [None, Some(2), Some(1)]);
    assert_eq!(other_ends(&["+", "x", "+", "-"]), [Some(1), Some(0), Some(3), Some(2)]);
    // Old unmatched messages are forgotten.
    let ends = other_ends(&[&["+"; 40_000][..], &["-"]].concat());
    assert_eq!(ends[40_000], Some(20_000));
}

#[test]
fn serialized_chunks_add_up_to_the_same_run() {
    let text = trace(300);
    let (whole, mut run, mut read) = (ObservedRun::of(&text), ObservedRun::default(), Vec::new());
    let files = vec![TraceFile::new("", text.as_bytes())];
    let mut reading = TraceReading::new(TraceReader::default(), files);
    while let Some(chunk) = reading.next_chunk(&|| true) {
        assert!(!run.progress().is_over);
        run.add(TraceChunk::unpack(&chunk.pack()).expect("the chunk deserializes"));
        read.push(run.progress().bytes as usize);
    }
    assert!(read.len() > 5 && read.is_sorted() && read.ends_with(&[text.len()]), "{read:?}");
    assert_eq!(run.between(0..300), whole.between(0..300));
    assert_eq!(run.violations()[0].1.reason, whole.violations()[0].1.reason);
    assert_eq!(run.differences_from(&whole), []);
    let bytes = run.at(41).expect("the line exists").bytes;
    assert!(text[bytes.start as usize..bytes.end as usize].contains(r#""term":42,"#));
}

#[test]
fn long_lines_take_little_memory() {
    let line = format!("{{\"server\":1,\"event\":\"state\",\"log\":{:?}}}\n", [1; 300]);
    let run = ObservedRun::of(&line.repeat(500));
    assert!(run.progress().memory < 60 * run.len(), "{:?}", run.progress());
}

#[test]
fn all_violations_are_counted_and_the_first_of_each_rule_is_kept() {
    let early = "{\"server\":1,\"event\":\"apply\",\"commit\":1,\"applied\":2}\n".repeat(1_500);
    let run = ObservedRun::of(&(early + r#"{"server":1,"event":"state","commit":0}"#));
    assert_eq!((run.progress().summary.violations, run.violations().len()), (1_501, 1_001));
}

#[test]
fn a_crashed_server_is_down_until_its_next_line_and_timestamps_are_kept() {
    let run = ObservedRun::of(
        r#"{"server":1,"event":"crash","time":"12:00:01"}
           {"server":1,"event":"drop","from":2,"message":{"type":"RequestVote"},"time":7.5}
           {"server":1,"event":"restart"}"#,
    );
    let steps = run.between(0..3);
    let actual: Vec<_> = steps.iter().map(|it| (it.is_crashed("1"), it.time.as_deref())).collect();
    assert_eq!(actual, [(true, Some("12:00:01")), (true, Some("7.5")), (false, None)]);
}
