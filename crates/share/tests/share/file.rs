//! Tests of run files, the JSON form of a saved simulation.

use cluster::history::{Run, RunError, TimedCommand};
use cluster::{Command, Mode, Rejection, Settings};
use expect_test::expect;
use proptest::prelude::*;
use script::MAX_NAME_BYTES;
use script::{Sentence, parse_line};
use serde_json::{Value, json};
use share::file::{FileError, MAX_FILE_BYTES, from_json, reason_to_reject, to_json};
use share::{Saved, Shown, View};
use test_support::s;
use text::key;

use super::runs::{events_of, presentation_run, saved, shown_at_the_end};
use super::{cases, key_of};

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn files_round_trip(saved in saved(0..80)) {
        let text = to_json(&saved).expect("a short run can be saved");
        let opened = from_json(text.as_bytes());
        let opened = opened.unwrap_or_else(|error| panic!("{error}\n{text}"));
        prop_assert_eq!(&opened, &saved, "{}", text);
        prop_assert_eq!(events_of(&opened.run), events_of(&saved.run));
    }
}

/// Returns a file in which a single server crashes and restarts.
fn minimal_file() -> Value {
    json!({
        "format": "raft-workshop-run",
        "version": 1,
        "settings": {"servers": 1},
        "acts": [
            {"after": 0, "at_us": 10, "do": "crash S1"},
            {"after": 1, "at_us": 20, "do": "restart S1"},
        ],
        "events": 2,
    })
}

fn opened(file: &Value) -> Result<Saved, FileError> {
    from_json(file.to_string().as_bytes())
}

/// Returns the error for a file that has `value` at this JSON pointer.
fn error_with(pointer: &str, value: Value) -> FileError {
    let mut file = minimal_file();
    let (parent, name) = pointer.rsplit_once('/').expect("a pointer has a slash");
    match file.pointer_mut(parent).expect("the JSON pointer is valid") {
        Value::Object(fields) => drop(fields.insert(name.to_string(), value)),
        part => part[name.parse::<usize>().expect("an array index is a number")] = value,
    }
    opened(&file).expect_err("the file is invalid")
}

#[test]
fn a_minimal_file_opens() {
    let action = |after, at, command| TimedCommand { after, at, command };
    let actions = vec![action(0, 10, Command::Crash(s(1))), action(1, 20, Command::Restart(s(1)))];
    let settings = Settings { servers: 1, ..Settings::default() };
    let shown = Shown { position: 0, at: 0, mode: Mode::Flow, view: View::Cluster.into() };
    let run = Run { settings, start: None, commands: actions, steps: 2 };
    let expected = Saved::new(run, shown);
    assert_eq!(opened(&minimal_file()), Ok(expected));
}

#[test]
fn a_file_has_one_setting_or_action_per_line() {
    let run = presentation_run(4, 3);
    let shown = shown_at_the_end(&run);
    let saved = Saved { name: Some("a \"b\"".into()), ..Saved::new(run, shown) };
    let text = to_json(&saved).expect("a short run can be saved");
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    assert!(lines.contains(&"\"name\": \"a \\\"b\\\"\","), "{text}");
    assert!(lines.contains(&"\"election-timeout\": \"150ms..300ms\","), "{text}");
    let actions: Vec<&&str> =
        lines.iter().filter(|line| line.starts_with("{\"after\": ")).collect();
    assert_eq!(actions.len(), 4, "{text}");
}

#[test]
fn a_malformed_value_is_reported_with_its_path() {
    let cases = [
        ("/format", json!("other")),
        ("/version", json!(3)),
        ("/version", json!("1")),
        ("/rules_version", json!("3")),
        ("/outcome_checksum", json!(7)),
        ("/outcome_checksum", json!("not hex!")),
        ("/settings", json!([])),
        ("/settings/servers", json!(4_294_967_297_u64)),
        ("/settings/seed", json!(1)),
        ("/settings/seed", json!("-1")),
        ("/settings/heartbeat", json!(50)),
        ("/acts", json!({})),
        ("/acts/1", json!(7)),
        ("/acts/1", json!({"after": 1, "at_us": 2})),
        ("/acts/1/after", json!(1.5)),
        ("/acts/1/after", json!(0)),
        ("/acts/0/after", json!(3)),
        ("/acts/1/at_us", json!(u64::MAX)),
        ("/acts/0/do", json!(7)),
        ("/acts/0/do", json!(["set loss 1%", 2])),
        ("/events", json!(2_000_001)),
        ("/events", json!(u64::MAX)),
        ("/shown", json!({"event": 3, "at_us": 0})),
        ("/shown", json!({"event": 0, "at_us": 0, "view": "tabel"})),
        ("/bookmarks", json!([{"event": 0, "at_us": 0}])),
        ("/name", json!("x".repeat(201))),
    ];
    let errors = cases.map(|(pointer, value)| format!("{}\n", error_with(pointer, value)));
    expect![[r#"
        format: expected `raft-workshop-run`
        version: this release reads versions up to 2, but the file has version 3; update Raft Workshop to open it
        version: expected a non-negative integer
        rules_version: expected a non-negative integer
        outcome_checksum: expected a string
        outcome_checksum: expected eight hexadecimal digits
        settings: expected an object
        settings.servers: must be at most 9
        settings.seed: expected a string
        settings.seed: expected a non-negative integer in quotes
        settings.heartbeat: expected a string
        acts: expected an array
        acts[1]: expected an object
        acts[1]: missing field `do`
        acts[1].after: expected a non-negative integer
        acts[1].after: the command is out of order or comes after the last event
        acts[0].after: the command is out of order or comes after the last event
        acts[1].at_us: must be at most 86400000000
        acts[0].do: expected a string
        acts[0].do[1]: expected a string
        events: must be at most 2000000
        events: must be at most 2000000
        shown.event: must be at most 2
        shown.view: expected one of table, diagram, logs
        bookmarks[0]: missing field `name`
        name: a name can be at most 200 bytes long
    "#]].assert_eq(&errors.concat());
}

#[test]
fn an_invalid_setting_or_command_is_reported_with_its_path() {
    let parse_error = |line| parse_line(line).expect_err("the line is invalid");
    let not_one_command =
        |line: &str| Sentence::with(key!("error-not-one-action"), [("command", line.into())]);
    let no_servers = Settings { servers: 0, ..Settings::default() }.validate();
    let no_servers = no_servers.expect_err("a cluster needs a server");
    let (no_command, only_set) = (key!("error-no-command"), key!("error-only-set"));
    let backward = || Sentence::from(Rejection::TimeInPast);
    let cases = [
        ("/settings/servers", json!(0), "settings", no_servers.into()),
        (
            "/settings/heartbeat",
            json!("fast"),
            "settings.heartbeat",
            parse_error("set heartbeat fast"),
        ),
        (
            "/settings/hartbeat",
            json!("50ms"),
            "settings.hartbeat",
            parse_error("set hartbeat 50ms"),
        ),
        ("/settings/# heartbeat", json!("50ms"), "settings.# heartbeat", parse_error("set")),
        ("/acts/1/at_us", json!(5), "acts[1].at_us", backward()),
        ("/acts/0/at_us", json!(900_000_000), "acts[0].at_us", backward()),
        ("/acts/0/do", json!("restart S1"), "acts[0].do", Rejection::IsNotCrashed(s(1)).into()),
        ("/acts/0/do", json!("crash S1 S2"), "acts[0].do", not_one_command("crash S1 S2")),
        ("/acts/0/do", json!("step 1"), "acts[0].do", not_one_command("step 1")),
        ("/acts/0/do", json!("# nothing"), "acts[0].do", Sentence::of(no_command)),
        ("/acts/0/do", json!([]), "acts[0].do", Sentence::of(no_command)),
        ("/acts/0/do", json!(["crash S1", "restart S1"]), "acts[0].do", Sentence::of(only_set)),
        ("/acts/0/do", json!(["set loss 1%", "heal"]), "acts[0].do", Sentence::of(only_set)),
    ];
    for (pointer, value, path, sentence) in cases {
        assert_eq!(error_with(pointer, value), FileError { path: path.into(), message: sentence });
    }
}

#[test]
fn an_event_that_cannot_happen_is_reported_with_its_number() {
    let mut file = minimal_file();
    file["acts"] = json!([{"after": 0, "at_us": 10, "do": "crash S1"}]);
    let sentence = RunError::Step(2, Rejection::NothingCanHappen).into();
    assert_eq!(opened(&file), Err(FileError { path: "events".into(), message: sentence }));
}

#[test]
fn invalid_json_and_oversized_files_are_rejected() {
    for text in ["", "{", "{\"format\": }", &"[".repeat(100_000)] {
        let error = from_json(text.as_bytes()).expect_err("the text is not JSON");
        assert_eq!(key_of(&error.message), key!("file-not-json"));
    }
    assert!(from_json(b"\xff{}").is_err());
    let error = from_json(&vec![b' '; MAX_FILE_BYTES + 1]).expect_err("the file is too large");
    let too_large = Sentence::with(key!("file-too-large"), [("most", MAX_FILE_BYTES.into())]);
    assert_eq!(error.message, too_large);
}

#[test]
fn unknown_fields_are_ignored() {
    let mut file = minimal_file();
    file["remark"] = json!("made by hand");
    file["acts"][0]["why"] = json!(["for fun"]);
    let text = file.to_string();
    assert_eq!(from_json(text.as_bytes()), Ok(opened(&minimal_file()).expect("the file opens")));
}

#[test]
fn a_long_name_is_truncated() {
    let mut saved = opened(&minimal_file()).expect("the file opens");
    saved.name = Some("é".repeat(150).into());
    let text = to_json(&saved).expect("a short run can be saved");
    let name =
        from_json(text.as_bytes()).expect("the file opens").name.expect("the run has a name");
    assert!(name.ends_with("é…") && name.len() <= MAX_NAME_BYTES, "{name}");
}

#[test]
fn a_saved_run_behind_other_text_is_recognized() {
    let run = r#"{"format": "raft-workshop-run"}"#;
    for text in [format!("```json\n{run}\n```"), format!("# From Ann\n\n// see this\n{run}")] {
        assert_eq!(reason_to_reject(&text), Some(Sentence::of(key!("file-wrapped-run"))));
    }
    assert_eq!(reason_to_reject(run), None);
    assert_eq!(reason_to_reject("# not a raft-workshop-run\ncluster 3"), None);
}

#[test]
fn binary_and_empty_files_are_rejected() {
    let png = String::from_utf8_lossy(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR").into_owned();
    assert_eq!(reason_to_reject(&png), Some(Sentence::of(key!("file-no-text"))));
    for text in ["", " \r\n\t"] {
        assert_eq!(reason_to_reject(text), Some(Sentence::of(key!("file-empty"))));
    }
    for text in ["cluster 3\n", "{", "---\ntitle: A\n", "# 日本語\n", "# \u{fffd}\n"] {
        assert_eq!(reason_to_reject(text), None, "{text}");
    }
}
