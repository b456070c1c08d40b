//! Mixes the lab's traces with the output of other components, and renames their messages.

use std::fs;

use proptest::prelude::*;
use proptest::{collection, sample};
use serde_json::{Value, json};
use test_support::cases::cases;
use trace_check::TraceReader;

use super::cases::check;
use super::rules::violations;

fn lab_traces() -> Vec<String> {
    let files = fs::read_dir("../../examples/lab/traces").expect("the traces exist").flatten();
    let mut paths: Vec<_> = files.map(|file| file.path()).collect();
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "jsonl"));
    paths.sort();
    paths.iter().map(|path| fs::read_to_string(path).expect("the trace is readable")).collect()
}

/// Generates a logger's line that is no step.
fn other_line() -> impl Strategy<Value = Value> {
    let loggers =
        vec![json!({ "level": "info" }), json!({ "msg": "x" }), json!({ "message": "x" })];
    let servers =
        vec![json!({}), json!({ "server": 1 }), json!({ "node": 2 }), json!({ "server": "web" })];
    let events = vec![json!({}), json!({ "event": "health check" })];
    let fields = vec![
        json!({ "term": "xterm" }),
        json!({ "state": "healthy" }),
        json!({ "role": "admin" }),
        json!({ "log": "app.log" }),
        json!({ "commit": "1234567" }),
        json!({ "applied": 3 }),
        json!({ "last_index": 0 }),
        json!({ "members": ["10.0.0.1:7946"] }),
        json!({ "complete": true }),
        json!({ "time": 1_000_000 }),
    ];
    let parts = [loggers, servers, events, fields.clone(), fields].map(sample::select);
    parts.prop_map(|parts| {
        let objects = parts.iter().filter_map(Value::as_object);
        Value::Object(objects.flat_map(Clone::clone).collect())
    })
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn other_output_adds_no_violation_and_hides_none_unless_it_may_be_the_tracers(
        trace in sample::select(lab_traces()),
        others in collection::vec((any::<sample::Index>(), other_line()), 1..6),
        shares_logger in any::<bool>(),
    ) {
        let prefix = if shares_logger { r#"{"level":"info","# } else { "{" };
        let mut lines: Vec<_> = trace.lines().map(|line| line.replacen('{', prefix, 1) + "\n").collect();
        // Blank lines keep the line numbers the same in both traces.
        let mut clean = lines.clone();
        for (at, other) in &others {
            let at = 1 + at.index(lines.len());
            lines.insert(at, format!("{other}\n"));
            clean.insert(at, "\n".to_owned());
        }
        let (found, expected) = (violations(&lines.concat()), violations(&clean.concat()));
        let names_server = |line: &Value| line["server"] == 1 && line["event"].is_string();
        if shares_logger || others.iter().any(|(_, line)| names_server(line)) {
            // The lines before the first violation are those of a correct run.
            let first = expected.iter().map(|(line, _)| *line).min().unwrap_or(usize::MAX);
            prop_assert!(found.iter().all(|(line, _)| *line >= first), "{found:?}");
        } else {
            prop_assert_eq!(found, expected);
        }
    }

    #[test]
    fn a_message_under_another_name_adds_no_violation(
        trace in sample::select(lab_traces()),
        name in sample::select(vec!["Ping", "Heartbeat"]),
        renamed in collection::vec(prop::bool::weighted(0.3), 60),
        (is_complete, has_match_index) in any::<(bool, bool)>(),
    ) {
        let mut steps: Vec<Value> = trace.lines().map(|line| line.parse().expect("the line is JSON")).collect();
        steps[0]["complete"] = is_complete.into();
        steps[0]["options"] = "all".into();
        let text = |steps: &[Value]| steps.iter().map(|step| format!("{step}\n")).collect::<String>();
        let first = violations(&text(&steps)).iter().map(|(line, _)| *line).min();
        steps.truncate(first.map_or(usize::MAX, |line| line - 1));
        for (step, is_renamed) in steps.iter_mut().zip(renamed) {
            let Some(message) = step.get_mut("message").and_then(Value::as_object_mut) else { continue };
            message.retain(|field, _| !is_renamed && (has_match_index || field != "matchIndex"));
            message.entry("type").or_insert(name.into());
        }
        prop_assert_eq!(violations(&text(&steps)), [], "{}", text(&steps));
    }

    #[test]
    fn clients_hide_no_violation_if_their_messages_precede_the_uncommitted_entries(
        trace in sample::select(lab_traces()),
        (clients, shows_log) in (1..12_usize, any::<bool>()),
    ) {
        let (mut mixed, mut clean) = (String::new(), String::new());
        let mut has_replies = false;
        for line in trace.lines() {
            let step: Value = line.parse().expect("the line is JSON");
            has_replies |= step["message"]["type"] == "AppendEntriesReply";
            let is_idle = step["role"] == "leader" && step["log"].as_array().is_some_and(|log| step["commit"] == log.len());
            mixed += &format!("{line}\n");
            clean += &format!("{line}\n");
            if !is_idle || !has_replies {
                continue;
            }
            let mut state = step.clone();
            state.as_object_mut().expect("a step is an object").retain(|field, _| {
                ["time", "server", "term", "role", "votedFor", "log", "commit"].contains(&&**field)
            });
            state["event"] = "state".into();
            for client in 0..clients {
                let mut request = state.clone();
                if !shows_log {
                    request.as_object_mut().expect("a step is an object").remove("log");
                }
                clean += &format!("{request}\n");
                (request["event"], request["message"]) = ("receive".into(), json!({ "type": "Get" }));
                request["from"] = format!("client-{client}").into();
                mixed += &format!("{request}\n");
            }
            mixed += &format!("{state}\n");
            clean += &format!("{state}\n");
        }
        prop_assert_eq!(violations(&mixed), violations(&clean), "{}", mixed);
    }
}

#[test]
fn a_client_is_not_listed_as_a_voter() {
    let trace = r#"{"complete":true,"server":1,"event":"restart","term":0,"members":[1,2,3]}
        {"server":1,"event":"candidate","term":1}
        {"server":1,"event":"receive","from":"client7","message":{"type":"Put"},"term":1}
        {"server":1,"event":"leader","term":1}"#;
    let (_, findings) = check(TraceReader::default(), &[("f", trace.as_bytes())]);
    assert!(findings.contains("only votes are from 1\n"), "{findings}");
}
