//! Tests `raft-workshop play`.

use serde_json::Value;

use super::binary::{file, run_cli, run_cli_with_input};

/// Runs a script and returns its JSON transcript.
fn json_transcript(script: &[u8]) -> Vec<Value> {
    let output = run_cli_with_input(&["play", "-", "--format", "json"], script);
    assert_eq!((output.code, output.err.as_str()), (Some(0), ""));
    let parse = |line| serde_json::from_str(line).expect("a line is JSON");
    output.out.lines().map(parse).collect()
}

#[test]
fn a_script_comes_from_a_file_or_from_standard_input() {
    let script = b"cluster 3\nuntil leader\n";
    let (by_name, by_pipe) = (
        run_cli(&["play", &file("elects.raft", script)]),
        run_cli_with_input(&["play", "-"], script),
    );
    assert_eq!((by_name.code, by_name.err.as_str()), (Some(0), ""));
    assert_eq!(by_name.out, by_pipe.out);
    assert!(by_name.out.contains("becomes leader of term 1"), "{}", by_name.out);
}

#[test]
fn a_lesson_and_a_saved_run_are_played() {
    let lessons = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/lessons/en/game-2.md");
    assert_eq!(run_cli(&["play", lessons]).code, Some(0));
    let run = br#"{"format": "raft-workshop-run", "version": 1, "settings": {"servers": 3},
                   "acts": [{"after": 0, "at_us": 0, "do": "crash S2"}], "events": 3}"#;
    let output = run_cli_with_input(&["play", "-"], run);
    assert_eq!((output.code, output.err.as_str()), (Some(0), ""));
    assert!(output.out.starts_with("     0.000ms  S2 crashes\n"), "{}", output.out);
}

#[test]
fn a_lesson_with_warnings_still_plays() {
    let page = "[Terms](terms.md), [old](start-up.md), [term](glossary.md#term).\n\n\
        [Typo](termz.md)\n\n```\ncrash S1\n```\n\n```raft\ncrash S2\n```\n";
    let lesson = test_support::lessons::lesson_file(&[page]);
    let output = run_cli_with_input(&["play", "-"], lesson.as_bytes());
    assert_eq!((output.code, output.out.as_str()), (Some(0), "     0.000ms  S2 crashes\n"));
    let locations = output.err.lines().filter_map(|line| Some(line.split_once(": warning: ")?.0));
    assert_eq!(locations.collect::<Vec<_>>(), ["-:10", "-:12"], "{}", output.err);
}

#[test]
fn json_and_text_transcripts_agree() {
    let script = b"cluster 3\nset pre-vote on\nset client-retry 300ms\nset loss 10%\n\
        until leader\nrequest \"x\"\nread\nrun 500ms\nadd S4\nrun 1s\ncrash S2\nsnapshot S1\n\
        restart S2\nsplit S1 S2 | S3 S4\nrun 1s\nheal\nforge S1->S2 TimeoutNow term 1\nrun 1s\n";
    let text = run_cli_with_input(&["play", "-"], script).out;
    let objects = json_transcript(script);
    assert_eq!(objects.len(), text.lines().count());
    for (object, line) in objects.iter().zip(text.lines()) {
        let at = object["at_us"].as_u64().expect("`at_us` is a number");
        let time = format!("{}.{:03}ms", at / 1_000, at % 1_000);
        let description = object["text"].as_str().expect("`text` is a string");
        assert_eq!(format!("{time:>12}  {description}"), line);
        assert!(object["step"].is_u64() && object["event"].is_string(), "{object}");
    }
    for name in ["sent", "delivered", "lost", "became-leader", "appended", "members-changed"] {
        assert!(objects.iter().any(|object| object["event"] == name), "no {name}");
    }
}

#[test]
fn json_events_have_the_documented_fields() {
    let objects = json_transcript(b"cluster 3\nhold\ntimeout S1\ndeliver S1->S2\ndrop S1->S3\n");
    let find_event = |name: &str| {
        let found = objects.iter().find(|object| object["event"] == name);
        found.unwrap_or_else(|| panic!("no {name} event")).clone()
    };
    let message = serde_json::json!({
        "number": 1, "from": "S1", "to": "S2", "kind": "RequestVote", "term": 1,
        "last": {"index": 0, "term": 0}, "forced": true,
    });
    assert_eq!(find_event("delivered")["note"], message);
    assert_eq!(find_event("lost")["loss"], "dropped");
    let candidate = find_event("became-candidate");
    assert_eq!((&candidate["server"], &candidate["term"]), (&"S1".into(), &1.into()));
    assert_eq!(candidate["rule"], "ElectionTimeout");
    assert_eq!(candidate["section"], "§5.2");
}

#[test]
fn every_client_event_has_its_request_id() {
    let script = b"cluster 3\nuntil agreed\nrequest \"x\"\nread\nrequest \"x\"\nsettle\n";
    let objects = json_transcript(script);
    let ids = |name: &str| -> Vec<Option<u64>> {
        let events = objects.iter().filter(|object| object["event"] == name);
        events.map(|object| object["request"].as_u64()).collect()
    };
    assert_eq!([ids("asked"), ids("answered")], [[Some(1), Some(3)]; 2]);
    assert_eq!([ids("read-asked"), ids("read-answered")], [[Some(2)]; 2]);
}

#[test]
fn every_json_event_name_is_documented() {
    let docs = include_str!("../../../docs/transcript-json.md");
    // Names appear in the source as `("became-leader", …)` and as `"name": "log-behind"`.
    let code = include_str!("../../src/json.rs");
    let after = |opening| code.split(opening).skip(1).filter_map(|rest: &str| rest.split_once('"'));
    let events = after("(\"").filter(|(_, rest)| rest.starts_with(", ")).map(|(name, _)| name);
    let reasons = after("\"name\": \"").map(|(name, _)| name);
    let names = events.chain(reasons);
    let mut count = 0;
    for name in names {
        assert!(docs.contains(&format!("`{name}`")), "`{name}` is not documented");
        count += 1;
    }
    assert!(count > 60, "{count} names were found");
}

#[test]
fn encodings_and_line_endings_do_not_change_a_script() {
    let script = "cluster 3\ntimeout S1\nuntil leader\n";
    let utf16: Vec<u8> =
        "\u{feff}".encode_utf16().chain(script.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let expected = super::binary::run_cli_with_input(&["play", "-"], script.as_bytes()).out;
    assert!(expected.contains("S1 becomes leader of term 1"), "{expected}");
    for bytes in [script.replace('\n', "\r").into(), script.replace('\n', "\r\n").into(), utf16] {
        let output = super::binary::run_cli_with_input(&["play", "-"], &bytes);
        assert_eq!((output.code, &output.out), (Some(0), &expected));
    }
}

#[test]
fn utf16_without_a_byte_order_mark_is_rejected() {
    let bytes: Vec<u8> = "cluster 3\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for command in ["play", "check"] {
        let output = super::binary::run_cli_with_input(&[command, "-"], &bytes);
        assert_eq!(output.code, Some(2), "{}", output.err);
        assert!(output.err.contains("save it as UTF-8"), "{}", output.err);
    }
}

#[test]
fn leases_without_leader_stickiness_get_one_warning() {
    let play = |script: &str| super::binary::run_cli_with_input(&["play", "-"], script.as_bytes());
    assert_eq!(play("set lease on\nrun 1ms\n").err, "");
    let output = play("set lease on\nset leader-stickiness off\nrun 1ms\nrun 1ms\n");
    assert_eq!((output.code, output.err.matches("unsafe").count()), (Some(0), 1), "{}", output.err);
}
