//! Tests `raft-workshop search`.

use serde_json::Value;

use super::binary::{file, run_cli, run_cli_with_input};

#[test]
fn the_result_is_a_script_that_runs() {
    let output = run_cli(&["search", "--break", "vote-once"]);
    assert_eq!(output.code, Some(0), "{}", output.err);
    assert!(output.out.ends_with("expect violated election-safety\n"), "{}", output.out);
    let played = run_cli_with_input(&["play", "-"], output.out.as_bytes());
    assert_eq!((played.code, played.err.as_str()), (Some(0), ""));
}

#[test]
fn every_outcome_has_a_json_form() {
    let output = run_cli(&["search", "--break", "vote-once", "--format", "json"]);
    let found: Value = serde_json::from_str(&output.out).expect("the output is JSON");
    assert_eq!((output.code, &found["outcome"]), (Some(0), &"found".into()));
    assert_eq!(found["property"], "election-safety");
    assert_eq!(found["model"]["broken"], serde_json::json!(["vote-once"]));
    let script = found["script"].as_str().expect("`script` is a string");
    assert_eq!(run_cli_with_input(&["play", "-"], script.as_bytes()).code, Some(0));

    let output = run_cli(&["search", "--terms", "1", "--requests", "0", "--format", "json"]);
    let nothing: Value = serde_json::from_str(&output.out).expect("the output is JSON");
    assert_eq!((output.code, &nothing["outcome"]), (Some(1), &"nothing".into()));
    assert!(nothing["searched"]["states"].as_u64() > Some(1), "{nothing}");

    let output = run_cli(&["search", "--max-states", "10", "--format", "json"]);
    let gave_up: Value = serde_json::from_str(&output.out).expect("the output is JSON");
    assert_eq!((output.code, &gave_up["outcome"]), (Some(1), &"gave-up".into()));
    assert_eq!(gave_up["limit"], "states");
}

#[test]
fn the_goal_can_be_any_condition() {
    let conditions = "S1 log a@1 b@3 and S2 log a@1 c@2";
    let output = run_cli(&["search", "--until", conditions]);
    assert_eq!(output.code, Some(0), "{}", output.err);
    assert!(output.out.ends_with(&format!("\nexpect {conditions}\n")), "{}", output.out);
    assert_eq!(run_cli_with_input(&["play", "-"], output.out.as_bytes()).code, Some(0));

    let output = run_cli(&["search", "--until", "two-leaders", "--format", "json"]);
    let found: Value = serde_json::from_str(&output.out).expect("the output is JSON");
    assert_eq!((output.code, &found["until"]), (Some(0), &"leaders 2".into()));
    assert_eq!(found.get("property"), None);
}

#[test]
fn a_goal_matches_the_entries_of_clients_that_retry() {
    let output = run_cli(&["search", "--until", "S1 log a@1", "--client-retries", "1"]);
    assert_eq!(output.code, Some(0), "{}", output.err);
    assert_eq!(run_cli_with_input(&["play", "-"], output.out.as_bytes()).code, Some(0));
}

#[test]
fn a_search_that_finds_nothing_reports_what_it_left_out() {
    for arguments in [
        &["--until", "S1 log a@2 b@1"][..],
        &["--terms", "1", "--requests", "0"],
        &["--max-states", "10"],
    ] {
        let output = run_cli(&[&["search"], arguments].concat());
        assert_eq!((output.code, output.out.as_str()), (Some(1), ""));
        let json = run_cli(&[&["search", "--format", "json"], arguments].concat()).out;
        let result: Value = serde_json::from_str(&json).expect("the output is JSON");
        let text = result["text"].as_str().expect("`text` is a string");
        assert!(output.err.ends_with(&format!("{text}\n")), "{}", output.err);
        let omissions = result["not_searched"].as_array().expect("`not_searched` is an array");
        assert!(omissions.iter().any(|it| it["name"] == "delayed-messages"), "{result}");
        for omission in omissions {
            assert!(
                text.contains(omission["text"].as_str().expect("`text` is a string")),
                "{text}"
            );
        }
    }
}

#[test]
fn the_script_can_be_written_to_a_file() {
    let path = file("found.raft", b"");
    let output = run_cli(&["search", "--break", "vote-once", "--out", &path]);
    assert_eq!((output.code, output.out.as_str()), (Some(0), ""));
    assert_eq!(run_cli(&["play", &path]).code, Some(0));
}

#[test]
fn the_script_is_printed_if_its_file_cannot_be_written() {
    let search = |format| {
        let out = ["--out", "no/such/folder/a.raft"];
        let output =
            run_cli(&[&["search", "--break", "vote-once", "--format", format], &out[..]].concat());
        assert_eq!(output.code, Some(2));
        assert!(
            output
                .err
                .lines()
                .last()
                .is_some_and(|error| error.starts_with("error: ") && error.contains(out[1])),
            "{}",
            output.err
        );
        output.out
    };
    let script = search("text");
    assert_eq!(run_cli_with_input(&["play", "-"], script.as_bytes()).code, Some(0));
    let found: Value = serde_json::from_str(&search("json")).expect("the output is JSON");
    assert_eq!(found["script"], script);
}
