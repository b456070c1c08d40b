//! Helpers that run a script and compare the resulting text with a snapshot.
//!
//! A script line that ends with `!` is marked. Only the events of marked lines are explained.

use std::rc::Rc;

use cluster::history::RecordedStep;
use expect_test::Expect;
use explain::Explanation;
use script::Runner;
use text::Texts;

/// Returns a script that runs `rest` in an idle three-server cluster where S1 leads term 1.
pub fn where_s1_leads(rest: &str) -> String {
    format!("cluster 3\nhold\ntimeout S1\nsettle\n{rest}")
}

/// Runs a script and returns one `RecordedStep` per marked line: the line's events and the cluster before
/// them.
#[track_caller]
pub fn marked_steps(script: &str) -> Vec<RecordedStep> {
    let mut runner = Runner::new();
    let mut steps = Vec::new();
    for line in script.lines() {
        let (line, marked) = line.strip_suffix('!').map_or((line, false), |line| (line, true));
        let before = Rc::new(runner.cluster().clone());
        let mut events = Vec::new();
        for command in script::lines(line) {
            let command = command.expect("the script parses");
            if let Err(error) = runner.run_line(&command, &mut events) {
                panic!("{line}: {error}");
            }
        }
        if marked {
            steps.push(RecordedStep { position: 0, before, events: events.into() });
        }
    }
    steps
}

/// Returns the explanations of a script's marked lines.
#[track_caller]
pub fn explanations(script: &str) -> Vec<Explanation> {
    let texts = Texts::english();
    let explain =
        |step: &RecordedStep| explain::explain_step_with_state(&texts, &step.before, &step.events);
    marked_steps(script).iter().flat_map(explain).collect()
}

/// Compares lines of text with a snapshot.
#[track_caller]
pub fn assert_lines(lines: impl IntoIterator<Item = String>, expected: Expect) {
    expected.assert_eq(&lines.into_iter().map(|line| line + "\n").collect::<String>());
}

/// Checks the explanations of a script's marked lines. Each is prefixed with its section of the
/// paper, and routine ones are in brackets.
#[track_caller]
pub fn assert_narration(script: &str, expected: Expect) {
    let format = |line: Explanation| {
        let text = format!("{} {}", line.section, line.text).trim_start().to_owned();
        if line.is_notable { text } else { format!("[{text}]") }
    };
    assert_lines(explanations(script).into_iter().map(format), expected);
}

/// Checks the captions for a script's marked lines. Each is prefixed with its server.
#[track_caller]
pub fn assert_captions(script: &str, expected: Expect) {
    let (texts, steps) = (Texts::english(), marked_steps(script));
    let captions = steps.iter().flat_map(|it| explain::caption(&texts, &it.before, &it.events));
    assert_lines(captions.map(|(server, caption)| format!("{server}: {caption}")), expected);
}

/// Checks that a text is a complete sentence, with a capital letter and a final period.
#[track_caller]
pub fn assert_sentence(text: &str) {
    assert!(text.ends_with(['.', ')']), "{text:?}");
    assert!(text.starts_with(|c: char| c.is_uppercase() || "(“".contains(c)), "{text:?}");
    assert_filled(text);
}

/// Checks that a text has no missing arguments, raw keys, raw selectors or stray spaces.
#[track_caller]
pub fn assert_filled(text: &str) {
    assert!(!text.is_empty() && !text.contains(['{', '}']), "{text:?}");
    let keys = ["event-", "caption-", "label-", "rejection-", "violation-", "list-"];
    assert!(!keys.iter().any(|key| text.contains(key)), "{text:?}");
    assert!(!text.contains("none") && !text.contains("unknown"), "{text:?}");
    assert!(!text.contains("  ") && text.trim() == text, "{text:?}");
}
