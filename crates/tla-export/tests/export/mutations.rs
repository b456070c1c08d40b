//! Mutation tests: a valid trace with one change must be rejected.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};

use super::line::Line;
use super::play::lines;
use super::raft_tla::{Model, check};
use super::replay::{first_rejected_line, first_violation};

const SERVERS: usize = 3;

/// A run that produces every kind of line.
const RUN: &str = "cluster 3
    seed 5
    set max-entries 1
    set loss 10%
    set duplication 10%
    set latency 5ms..60ms
    until leader
    request \"a\"
    request \"b\"
    until committed \"ab\"
    split S1 | S2 S3
    run 300ms
    heal
    until leader
    request \"c\"
    run 200ms
    hold
    crash S2
    restart S2
    timeout S2
    settle
    request \"d\"
    settle
    heartbeat S2
    settle";

fn run() -> Vec<Value> {
    let lines = lines(RUN);
    if let Err((number, rejected)) = check(SERVERS, &lines) {
        panic!("line {number}: {rejected}");
    }
    lines
}

/// Returns alternative values for a field.
fn alternative_values(name: &str, value: &Value) -> Vec<Value> {
    match (name, value) {
        (_, Value::Bool(truth)) => vec![json!(!truth)],
        (_, Value::Number(_)) => {
            let number = value.as_u64().expect("all numbers are non-negative integers");
            vec![json!(number + 1), json!(number + 100), json!(number.saturating_sub(1))]
        }
        (_, Value::Array(terms)) => {
            let longer = [&terms[..], &[json!(2)]].concat();
            let shorter = terms.split_last().map_or(Vec::new(), |(_, terms)| terms.to_vec());
            let raised = terms.iter().map(|term| json!(term.as_u64().map(|term| term + 1)));
            vec![json!(longer), json!(shorter), raised.collect()]
        }
        ("role", _) => vec![json!("follower"), json!("candidate"), json!("leader"), json!("x")],
        ("voted", _) => vec![json!("nil"), json!("s1"), json!("s2"), json!("s3"), json!("S1")],
        ("i" | "from" | "to", _) => vec![json!("s1"), json!("s2"), json!("s3"), json!("s4")],
        ("mtype", _) => vec![json!("rv"), json!("rvr"), json!("ae"), json!("aer")],
        (_, other) => panic!("no field {name} with {other}"),
    }
}

/// Returns every single-field mutation of the object, each with the field's path.
fn mutations(object: &Map<String, Value>) -> Vec<(String, Value)> {
    let mut all = Vec::new();
    for (name, value) in object.iter().filter(|(name, _)| *name != "e") {
        let others = match value {
            Value::Object(inner) => mutations(inner),
            _ => alternative_values(name, value)
                .into_iter()
                .map(|other| (name.clone(), other))
                .collect(),
        };
        for (inner, other) in others.into_iter().filter(|(_, other)| other != value) {
            let mut object = object.clone();
            object.insert(name.clone(), other);
            let path = if inner == *name { inner } else { format!("{name}.{inner}") };
            all.push((path, Value::Object(object)));
        }
    }
    all
}

#[test]
fn model_and_checker_reject_every_field_mutation_at_the_same_line() {
    let mut lines = run();
    let mut texts: Vec<String> = lines.iter().map(Value::to_string).collect();
    let (mut tried, mut verdicts) = (BTreeSet::new(), BTreeMap::<_, usize>::new());
    let accepts = |model: &mut Model, json: &Value| {
        Line::read(json).and_then(|line| model.apply_line(&line)).is_ok()
    };
    // Replay the lines before the mutated one only once.
    let mut before = Model::new(SERVERS);
    for nth in 0..lines.len() {
        let line = lines[nth].clone();
        for (path, other) in mutations(line.as_object().expect("a line is an object")) {
            tried.insert(format!("{} {path}", line["e"]));
            (texts[nth], lines[nth]) = (other.to_string(), other);
            let mut model = before.clone();
            let Some(accepted) = lines[nth..].iter().position(|line| !accepts(&mut model, line))
            else {
                panic!("{}: {path}: {}", nth + 1, texts[nth]);
            };
            let rejected = nth + accepted + 1;
            let verdict = match first_rejected_line(&texts[..rejected]) {
                Some(found) if found == rejected => ("the same line", true),
                _ => (explain_mismatch(&path, &lines[nth]), first_rejected_line(&texts).is_some()),
            };
            *verdicts.entry(verdict).or_default() += 1;
        }
        assert!(accepts(&mut before, &line));
        (texts[nth], lines[nth]) = (line.to_string(), line);
    }
    assert!(tried.len() > 80, "{tried:?}");
    // Each key says where the checker disagrees with the model and why, and whether the checker
    // rejects the trace at any line.
    let expected = [
        (("the same line", true), 5_307),
        (("there may be a fourth server", true), 31),
        (("network actions have no i", true), 17),
        (("network actions have no i", false), 99),
        (("raft.tla has no such flag", false), 4),
    ];
    assert_eq!(verdicts, expected.into());
}

/// Explains why the trace checker does not reject the same line as the model. The model is stricter
/// because it knows facts that the trace omits, such as the cluster size.
fn explain_mismatch(path: &str, line: &Value) -> &'static str {
    match path {
        "i" | "m.to" | "m.from" if line.get("st").is_none() => "network actions have no i",
        "i" | "m.to" if line["i"] == "s4" || line["m"]["to"] == "s4" => {
            "there may be a fourth server"
        }
        "m.forced" => "raft.tla has no such flag",
        _ => panic!("{path}: {line}"),
    }
}

#[test]
fn the_checker_rejects_a_reply_that_was_never_sent() {
    let mut lines = run();
    let nth = lines.iter().position(|line| line["m"]["mtype"] == "aer" && line["e"] == "Recv");
    let nth = nth.expect("the run has a reply");
    lines[nth]["m"]["match"] = json!(9);
    assert_eq!(first_violation(&lines), Some((nth + 1, "message-was-sent")));
}

/// The actions that change a server without involving a message.
const LOCAL_ACTIONS: [&str; 4] = ["Timeout", "BecomeLeader", "Commit", "Propose"];

#[test]
fn an_omitted_or_repeated_action_is_rejected() {
    let lines = run();
    let actions =
        lines.iter().enumerate().filter(|(_, line)| LOCAL_ACTIONS.iter().any(|e| line["e"] == *e));
    for (nth, line) in actions {
        let without = [&lines[..nth], &lines[nth + 1..]].concat();
        assert!(check(SERVERS, &without).is_err(), "without line {}: {line}", nth + 1);
        // Without its first line, the trace is an excerpt, whose start gets only a warning.
        assert_eq!(
            first_violation(&without).is_some(),
            nth > 0,
            "without line {}: {line}",
            nth + 1
        );
        let texts: Vec<String> = without.iter().map(Value::to_string).collect();
        assert!(first_rejected_line(&texts).is_some(), "without line {}: {line}", nth + 1);
        let twice = [&lines[..=nth], &lines[nth..]].concat();
        assert!(check(SERVERS, &twice).is_err(), "twice line {}: {line}", nth + 1);
        // AdvanceCommitIndex may be a no-op, although our traces never contain one.
        assert_eq!(first_violation(&twice).is_none(), line["e"] == "Commit", "twice: {line}");
    }
}

#[test]
fn a_renamed_action_is_rejected() {
    let mut lines = run();
    for nth in 0..lines.len() {
        let e = lines[nth]["e"].clone();
        for other in
            ["Send", "Recv", "Drop", "Dup", "Restart", "Crash"].into_iter().chain(LOCAL_ACTIONS)
        {
            let is_network_action = |e: &Value| *e == "Drop" || *e == "Dup";
            // Duplicating a message that is never used again is as valid as dropping it.
            if e != other && !(is_network_action(&e) && is_network_action(&json!(other))) {
                lines[nth]["e"] = json!(other);
                assert!(check(SERVERS, &lines).is_err(), "line {} as {other}", nth + 1);
            }
        }
        lines[nth]["e"] = e;
    }
}

#[test]
fn an_extra_or_missing_field_is_rejected() {
    let mut lines = run();
    for nth in 0..lines.len() {
        let line = lines[nth].clone();
        lines[nth]["at"] = json!(7);
        assert!(check(SERVERS, &lines).is_err(), "line {}", nth + 1);
        for name in line.as_object().expect("a line is an object").keys() {
            lines[nth] = line.clone();
            lines[nth].as_object_mut().expect("a line is an object").remove(name);
            assert!(check(SERVERS, &lines).is_err(), "line {} without {name}", nth + 1);
        }
        lines[nth] = line;
    }
}
