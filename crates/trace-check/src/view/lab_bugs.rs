//! Explanations of the deliberate bugs in `examples/lab`. Each debugging exercise is a trace that
//! shows one of these bugs.

use text::{Key, key};

/// Returns the catalog key of the explanation for the exercise called `name`. The explanation
/// describes the bug, its effect and how to fix it.
#[must_use]
pub fn exercise_explanation(name: &str) -> Option<Key> {
    Some(match name {
        "vote-not-persisted" => key!("trace-lab-vote-not-persisted"),
        "logs-not-compared" => key!("trace-lab-logs-not-compared"),
        "lock-released" => key!("trace-lab-lock-released"),
        "lock-held" => key!("trace-lab-lock-held"),
        "old-leader-obeyed" => key!("trace-lab-old-leader-obeyed"),
        "heartbeat-always-succeeds" => key!("trace-lab-heartbeat-always-succeeds"),
        "late-entries-truncate" => key!("trace-lab-late-entries-truncate"),
        "leader-stays" => key!("trace-lab-leader-stays"),
        "any-message-restarts-timer" => key!("trace-lab-any-message-restarts-timer"),
        "old-votes-count" => key!("trace-lab-old-votes-count"),
        "next-index-kept" => key!("trace-lab-next-index-kept"),
        "match-index-guessed" => key!("trace-lab-match-index-guessed"),
        "old-term-committed" => key!("trace-lab-old-term-committed"),
        _ => return None,
    })
}
