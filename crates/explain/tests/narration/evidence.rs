//! The conditions of Figure 2 with their values filled in, and the elements that show them.

use expect_test::{Expect, expect};
use text::Texts;

use super::support::{assert_lines, marked_steps, where_s1_leads};

/// Checks the evidence for each notable explanation of a script's marked lines: the highlighted
/// elements in brackets, followed by the condition if there is one.
#[track_caller]
fn assert_conditions(script: &str, expected: Expect) {
    let texts = Texts::english();
    let mut found = Vec::new();
    for step in marked_steps(script) {
        let lines = explain::explain_step_with_state(&texts, &step.before, &step.events);
        for line in lines.iter().filter(|line| line.is_notable) {
            let evidence = explain::evidence(&texts, &step, line);
            let targets: Vec<String> = evidence.deciding.iter().map(ToString::to_string).collect();
            let condition = evidence.condition.unwrap_or_default();
            found.push(format!("[{}] {condition}", targets.join(" ")).trim_end().to_owned());
        }
    }
    assert_lines(found, expected);
}

#[test]
fn an_election() {
    assert_conditions(
        "cluster 5
         run 149ms
         hold
         timeout S3!
         deliver S3->S2!
         deliver S3->S4
         deliver S2->S3
         deliver S4->S3!
         timeout S1
         deliver S1->S3!",
        expect![[r#"
            [S3-role S3-timer]
            [S2-vote S2-log S3-log] votedFor is null or S3, and last index 0 (term 0) ≥ 0 (term 0): grant the vote
            [S2-vote S3-vote S4-vote] votes 3 ≥ 3: become leader
            [S3-vote] votedFor = S3, not S1: deny the vote
        "#]],
    );
    assert_conditions(
        "cluster 3\ntimer S1 20ms\nstep!",
        expect![[r#"
            [S1-role S1-timer] election timeout of 20 ms elapsed: start an election
        "#]],
    );
}

#[test]
fn denied_votes() {
    assert_conditions(
        "cluster 3
         hold
         boot S1 term 2 log a@1 b@2
         boot S2 term 2 log a@1
         boot S3 term 2 log a@1 b@2 c@2
         timeout S2
         deliver S2->S1!
         timeout S1
         timeout S1
         deliver newest S1->S3!
         deliver S2->S3!",
        expect![[r#"
            [S1-log S2-log] lastLogTerm 1 < 2: deny the vote
            [S3-log S1-log] lastLogIndex 2 < 3: deny the vote
            [S3-term] term 3 < currentTerm 5: reject
        "#]],
    );
}

#[test]
fn log_repair() {
    assert_conditions(
        "cluster 3
         hold
         boot S1 term 3 log a@1 b@1 c@3
         boot S2 term 2 log a@1
         boot S3 term 3 log a@1 x@2 y@2
         timeout S1
         deliver S1->S2
         deliver S2->S1
         deliver S1->S2!
         deliver S2->S1!
         deliver S1->S3
         deliver S1->S3!
         deliver S3->S1
         deliver S3->S1
         deliver S1->S3!
         deliver S3->S1
         deliver S1->S3!",
        expect![[r#"
            [S2-log S1-log-3] no entry at prevLogIndex 3: reject
            [S1-log S2-log] success = false: nextIndex = 3
            [S3-log-3 S1-log-3] log[3].term = 2 ≠ prevLogTerm 3: reject
            [S3-log-2 S1-log-2] log[2].term = 2 ≠ prevLogTerm 1: reject
            [S3-log-2 S1-log-2] log[2].term = 2 ≠ 1: delete this entry and all that follow
        "#]],
    );
}

#[test]
fn commits() {
    assert_conditions(
        &where_s1_leads(
            "request \"a\"
             deliver S1->S2!
             deliver S2->S1!
             heartbeat S1
             deliver newest S1->S2!",
        ),
        expect![[r#"
            [S2-log-1] log[0].term = prevLogTerm 0: append
            [S1-log-1 S2-log-1] matchIndex ≥ 1 on 2 of 3, log[1].term = currentTerm 1: commit
            [S1]
            [S2-log-1] leaderCommit 1 > commitIndex 0: commitIndex = 1
        "#]],
    );
}

#[test]
fn a_disabled_rule_shows_the_condition_it_would_have_checked() {
    assert_conditions(
        "cluster 3
         boot S2 term 1 log a@1
         hold
         break up-to-date-check
         timeout S3
         timeout S3
         deliver newest S3->S2!",
        expect![[r#"
            [S2-log S3-log] lastLogTerm 0 < 1: deny the vote (rule disabled)
        "#]],
    );
}

#[test]
fn a_forgotten_vote_is_not_blamed_on_the_log() {
    assert_conditions(
        "cluster 3
         hold
         break persist-vote
         timeout S1 S3
         deliver S1->S2
         crash S2
         restart S2
         deliver S3->S2!",
        expect![[r#"
            [S2-vote]
        "#]],
    );
}
