//! Checks that a value which a trace omits is never reported as 0.

use proptest::prelude::*;
use proptest::{collection, option, sample};
use serde_json::json;
use test_support::cases::cases;
use text::Texts;
use trace_check::ObservedRun;

const EVENTS: &[&str] = &["candidate", "pre-candidate", "leader", "state", "commit", "receive"];
const MESSAGES: &[&str] = &["RequestVote", "AppendEntries"];

/// Generates a line that omits most values and contains no 0. It may repeat often enough for a stall.
fn repeated_line() -> impl Strategy<Value = String> {
    let numbers = proptest::array::uniform4(option::weighted(0.3, 1..5_u64));
    let parts = (1..3, sample::select(EVENTS), sample::select(MESSAGES), numbers, 1..20_usize);
    parts.prop_map(|(server, event, kind, [term, commit, applied, message_term], count)| {
        let mut line = json!({
            "server": server, "event": event, "term": term, "commit": commit, "applied": applied,
        });
        if event == "receive" {
            line["from"] = json!(3);
            line["message"] = json!({ "type": kind, "term": message_term });
        }
        format!("{line}\n").repeat(count)
    })
}

/// Returns every violation, warning and description of a line.
fn sentences(run: &ObservedRun) -> Vec<String> {
    let texts = Texts::english();
    let mut sentences = Vec::new();
    sentences.extend(run.violations().iter().map(|(_, violation)| violation.sentence(&texts)));
    sentences.extend(run.report().warnings.iter().map(|warning| warning.sentence(&texts)));
    for step in run.between(0..run.len()) {
        sentences.push(step.sentence(&texts));
        sentences.extend(step.changes(&texts));
        sentences.extend(step.message().map(|message| message.detail(&texts)));
    }
    sentences
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn no_sentence_has_a_zero_that_the_trace_lacks(lines in collection::vec(repeated_line(), 1..5)) {
        let trace = lines.concat();
        let run = ObservedRun::of(&trace);
        prop_assert_eq!(run.len(), trace.lines().count());
        for sentence in sentences(&run) {
            let mut numbers = sentence.split(|letter: char| !letter.is_ascii_digit());
            prop_assert!(!numbers.any(|number| number == "0"), "{sentence}");
        }
    }
}
