//! Tests that the trace checker reports the expected rule for each bug, and reports nothing for the
//! correct implementation.

use std::path::Path;

use test_support::cases::{has_fresh_seeds, seeds};
use test_support::golden;
use trace_check::{ObservedRun, check, exercise_explanation};

use super::{BUGS, Run, Settings, run};

/// The test cases. Each has a bug, a seed that triggers the bug, and the rule that the bug
/// violates.
const CASES: [(&str, u64, &str); 13] = [
    ("vote-not-persisted", 1, "vote-once"),
    ("logs-not-compared", 60, "up-to-date-vote"),
    ("lock-released", 75, "vote-once"),
    ("old-leader-obeyed", 18, "append-entries"),
    ("heartbeat-always-succeeds", 5, "consistency-check"),
    ("late-entries-truncate", 24, "append-entries"),
    ("leader-stays", 13, "step-down-on-newer-term"),
    (TIMER_BUG, 21, "timer-restarts"),
    ("lock-held", 36, "timer-runs-out"),
    ("old-votes-count", 594, "majority-elects"),
    ("next-index-kept", 16, "next-index"),
    ("match-index-guessed", 3, "majority-commits"),
    ("old-term-committed", 9, "current-term-commit"),
];

/// The only bug that causes many violations in every run.
const TIMER_BUG: &str = "any-message-restarts-timer";

/// Returns the line number and rule name for each violation in a run's trace.
fn violations(run: &Run) -> Vec<(usize, &'static str)> {
    let mut found = Vec::new();
    let trace = run.trace.join("\n");
    let read =
        check(&mut trace.as_bytes(), |line, violation| found.push((line, violation.rule.name)));
    read.expect("the trace is readable");
    found
}

/// The files in `traces/` are exercises in which the user looks for the faulty line, so each file
/// must have exactly one fault.
#[test]
fn every_bug_shows_in_one_line_of_its_trace() {
    for (bug, seed, rule) in CASES {
        let run = run(&Settings { bug, seed, lines: 60 });
        let mut found = violations(&run);
        if bug == TIMER_BUG {
            found.dedup_by_key(|(_, rule)| *rule);
        }
        assert!(exercise_explanation(bug).is_some(), "{bug} has an explanation");
        // A server that holds its lock is as silent as a paused one, which is only a warning.
        assert_eq!(found.len(), usize::from(bug != "lock-held"), "{bug}: {found:?}");
        let fault = ObservedRun::of(&run.trace.join("\n")).first_fault();
        assert_eq!(fault.map(|(_, violated)| violated.name), Some(rule), "{bug}");
        let file = format!("{}/traces/{bug}.jsonl", env!("CARGO_MANIFEST_DIR"));
        let trace = run.trace.join("\n") + "\n";
        golden::check(Path::new(&file), &trace).unwrap_or_else(|error| panic!("{error}"));
    }
    assert_eq!(CASES.map(|(bug, ..)| bug), BUGS);
}

/// Unnecessary timer resets are safe but delay elections, so a run with the timer bug needs more
/// simulated time to produce the same number of trace lines.
#[test]
fn the_correct_implementation_has_no_violations_and_is_faster() {
    let time = |bug| -> u64 {
        let runs: Vec<_> =
            seeds(0..8).map(|seed| (seed, run(&Settings { bug, seed, lines: 300 }))).collect();
        // About one run in a thousand commits nothing, such as seed 2138. Its logs differ from
        // index 1, and a fault deposes every leader while it lowers `nextIndex` by one per heartbeat.
        let commits = |run: &Run| run.trace.iter().any(|line| line.contains(r#""event":"commit""#));
        let stalled = runs.iter().filter(|(_, run)| !commits(run)).count();
        assert!(stalled <= usize::from(has_fresh_seeds()), "{stalled} runs commit nothing");
        let times = runs.into_iter().map(|(seed, run)| {
            let mut found = violations(&run);
            found.retain(|(_, rule)| (bug, *rule) != (TIMER_BUG, "timer-restarts"));
            assert_eq!((found, run.apply_error), (Vec::new(), None), "seed {seed}");
            let time = run.trace[299].split([':', ',']).nth(1);
            time.and_then(|ms| ms.parse::<u64>().ok()).expect("a line begins with its time")
        });
        times.sum()
    };
    let (correct, delayed) = (time(""), time(TIMER_BUG));
    // About one sample of fresh seeds in 200 is faster with the bug.
    assert!(correct < delayed || has_fresh_seeds(), "{correct} ms, and {delayed} ms with the bug");
}

#[test]
fn the_docs_name_every_bug() {
    let docs = include_str!("../../../docs/trace-format.md");
    assert!(BUGS.iter().all(|bug| docs.contains(&format!("`{bug}`"))));
}
