//! Checks that a complete trace compares a received message with the sent ones on their common fields.

use proptest::prelude::*;
use proptest::{collection, option};
use serde_json::{Value, json};
use test_support::cases::cases;

use super::cases::check;
use super::rules::violations;

const START: &str = r#"{"complete":true,"server":1,"event":"restart","term":0}
{"server":1,"event":"candidate","term":1}
{"server":1,"event":"leader","term":1,"members":[1]}"#;

/// Generates an `AppendEntries` that omits any of its fields.
fn request() -> impl Strategy<Value = Value> {
    proptest::array::uniform5(option::of(1..3_usize)).prop_map(|[id, term, prev, count, commit]| {
        let mut message = json!({
            "type": "AppendEntries", "id": id, "term": term.and(Some(1)), "prevLogIndex": prev,
            "prevLogTerm": prev.and(Some(1)), "entries": count.map(|count| vec![1; count]),
            "leaderCommit": commit,
        });
        message.as_object_mut().expect("it is an object").retain(|_, value| !value.is_null());
        message
    })
}

fn may_be_same(sent: &Value, received: &Value) -> bool {
    if let (Some(one), Some(other)) = (sent.get("id"), received.get("id")) {
        return one == other;
    }
    let mut fields = sent.as_object().into_iter().flatten();
    fields.all(|(name, value)| received.get(name).is_none_or(|other| other == value))
}

proptest! {
    #![proptest_config(cases(500))]

    #[test]
    fn a_message_was_never_sent_if_it_differs_from_each_sent_one(
        first in request(),
        later in collection::vec((any::<bool>(), request()), 1..8),
    ) {
        let (mut lines, mut sent): (Vec<String>, Vec<Value>) = (START.lines().map(Into::into).collect(), vec![]);
        let mut expected = None;
        for (is_sent, message) in [(true, first)].into_iter().chain(later) {
            let (server, event) = if is_sent { (1, "send") } else { (2, "receive") };
            lines.push(json!({ "server": server, "event": event, "from": 1, "to": 2, "message": message }).to_string());
            // A server's third line in a row would make the file look like a concatenation.
            lines.push(json!({ "server": 1, "event": "state" }).to_string());
            if is_sent {
                sent.push(message);
            } else if !sent.iter().any(|sent| may_be_same(sent, &message)) {
                expected = expected.or(Some(lines.len() - 1));
            }
        }
        let trace = lines.join("\n");
        let found = violations(&trace).into_iter().find(|(_, rule)| *rule == "message-was-sent");
        prop_assert_eq!(found.map(|(line, _)| line), expected, "{}", trace);
    }
}

#[test]
fn a_warning_marks_the_message_that_ends_a_complete_trace() {
    let unusable = r#"{"server":2,"event":"receive","message":{"type":"RequestVote","term":1}}"#;
    let warns = |trace: String| {
        let (_, findings) = check(trace_check::TraceReader::default(), &[("f", trace.as_bytes())]);
        findings.matches("checks that need `complete` end here").count()
    };
    assert_eq!(warns(format!("{START}\n{unusable}\n{unusable}")), 1);
    assert_eq!(warns(format!("{}\n{unusable}", START.replace("true", "false"))), 0);
}
