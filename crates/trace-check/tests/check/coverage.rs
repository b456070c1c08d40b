//! Checks that a rule counts as fully checked only if the trace had what the rule needs.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use serde_json::Value;
use trace_check::{TraceFile, TraceReader, TraceReport, check_files};

const EXERCISES: &str = "../../examples/lab/traces";

/// Returns the name and the steps of each trace in a directory.
fn traces(directory: &str) -> Vec<(String, Vec<Value>)> {
    let mut traces = Vec::new();
    for file in fs::read_dir(directory).expect("the directory exists") {
        let path = file.expect("the directory is readable").path();
        let bytes = fs::read(&path).expect("the file is readable");
        let text = String::from_utf8_lossy(&bytes);
        let objects = text.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
        let steps = objects.filter(|object| object["event"].is_string());
        traces.push((path.display().to_string(), steps.collect()));
    }
    traces
}

/// Returns the rule and the line of each violation, and the report.
fn check(lines: &[impl ToString]) -> (BTreeSet<(&'static str, usize)>, TraceReport) {
    let text = lines.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n");
    let mut violations = BTreeSet::new();
    let files = vec![TraceFile::new("run", text.as_bytes())];
    let outcome = check_files(TraceReader::default(), files, |finding, _| {
        violations.insert((finding.violation.rule.name, finding.violation.line));
    });
    (violations, outcome.report)
}

/// A field to remove from some lines.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Removal<'a> {
    /// The JSON pointer to the object that has the field.
    parent: &'static str,
    field: &'a str,
    lines: Vec<usize>,
}

impl<'a> Removal<'a> {
    /// Lists each field's removal from all lines, from one event's and from one message type's.
    fn all(steps: &'a [Value]) -> BTreeSet<Self> {
        let mut removals: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (line, step) in steps.iter().enumerate() {
            let groups = [Some("all"), step["event"].as_str(), step["message"]["type"].as_str()];
            for parent in ["", "/message"] {
                let Some(Value::Object(object)) = step.pointer(parent) else { continue };
                for field in object.keys() {
                    for group in groups.into_iter().flatten() {
                        removals.entry((parent, field, group)).or_default().push(line);
                    }
                }
            }
        }
        removals
            .into_iter()
            .map(|((parent, field, _), lines)| Self { parent, field, lines })
            .collect()
    }

    /// Returns whether the result is a trace of another run, in which nothing is missing.
    fn changes_meaning(&self, steps: &[Value]) -> bool {
        let is_reply = |line: &usize| {
            steps[*line]["message"]["type"].as_str().is_some_and(|kind| kind.ends_with("Reply"))
        };
        match self.field {
            // Every extension is allowed.
            "options" => true,
            // The file is the log of one server.
            "server" => self.lines.len() == steps.len(),
            // Replies do not reset the timer.
            "newTimeout" => self.lines.iter().all(is_reply),
            _ => false,
        }
    }

    /// Removes the field from `text`, which has a line for each of the steps.
    fn apply(&self, steps: &[Value], mut text: Vec<String>) -> Vec<String> {
        for &line in &self.lines {
            let mut step = steps[line].clone();
            let object = step.pointer_mut(self.parent).and_then(Value::as_object_mut);
            object.expect("the line has the field").remove(self.field);
            text[line] = step.to_string();
        }
        text
    }
}

#[test]
fn a_missing_field_hides_no_violation_of_a_fully_checked_rule() {
    let (mut hidden, mut lost_count) = (Vec::new(), 0);
    for (name, steps) in [traces(EXERCISES), traces("tests/cases")].concat() {
        let text: Vec<String> = steps.iter().map(Value::to_string).collect();
        let (violations, _) = check(&text);
        if violations.is_empty() {
            continue;
        }
        for removal in
            Removal::all(&steps).iter().filter(|removal| !removal.changes_meaning(&steps))
        {
            let (remaining, report) = check(&removal.apply(&steps, text.clone()));
            for (rule, line) in violations.difference(&remaining) {
                lost_count += 1;
                if report.has_checked(rule) && report.missing_for(rule).is_none() {
                    hidden.push(format!("{name}:{line} {rule}: {removal:?}"));
                }
            }
        }
    }
    assert!(lost_count > 100, "only {lost_count} violations depend on a field");
    assert!(hidden.is_empty(), "{}", hidden.join("\n"));
}

#[test]
fn a_trace_with_every_field_is_fully_checked() {
    let mut partly = Vec::new();
    for (name, steps) in traces(EXERCISES) {
        let (violations, _) = check(&steps);
        let first = violations.iter().map(|(_, line)| *line).min().unwrap_or(steps.len());
        let (_, report) = check(&steps[..first - 1]);
        let rules = report.rules(true).filter(|rule| report.missing_for(rule.name).is_some());
        partly.extend(rules.map(|rule| format!("{name}: {}", rule.name)));
    }
    assert_eq!(partly, [""; 0]);
}

#[test]
fn a_trace_with_the_fields_of_the_first_example_in_the_guide_is_fully_checked() {
    let guide = include_str!("../../../../docs/trace-format.md");
    let example = guide.lines().find(|line| line.contains(r#""event":"receive""#));
    let example: Value = serde_json::from_str(example.expect("the guide has an example"))
        .expect("the example is JSON");
    for (name, mut steps) in traces(EXERCISES) {
        for step in steps.iter_mut().filter_map(Value::as_object_mut) {
            step.retain(|field, _| example.get(field).is_some());
        }
        let (_, report) = check(&steps);
        assert!(report.has_checked("election-safety"), "{name}");
        let missing = report.rules(true).filter_map(|rule| report.missing_for(rule.name));
        assert_eq!(missing.collect::<Vec<_>>(), [""; 0], "{name}");
    }
}

#[test]
fn an_election_is_not_checked_if_its_winner_gives_no_term() {
    let trace = r#"[{"server":1,"event":"candidate","term":1,"members":[1,2,3]},
        {"server":1,"event":"receive","from":2,"message":{"type":"RequestVoteReply","term":1,"voteGranted":false}},
        {"server":1,"event":"leader"}]"#;
    let mut steps: Vec<Value> = serde_json::from_str(trace).expect("the trace is JSON");
    assert!(!check(&steps).1.has_checked("majority-elects"));
    steps[2]["term"] = 1.into();
    assert!(check(&steps).0.contains(&("majority-elects", 3)));
}
