//! The texts for a leader that decreases `nextIndex` to find where a follower's log matches its
//! own.

use expect_test::expect;

use super::support::{assert_captions, assert_lines, assert_narration};

/// A script that sets up the leader from Figure 7 as S1 and follower (f) as S2.
const FIGURE_7_F: &str = "cluster 3
    set backup terms
    hold
    boot S1 term 6 log a@1 b@1 c@1 d@4 e@4 f@5 g@5 h@6 i@6 j@6
    boot S2 term 3 log a@1 b@1 c@1 k@2 l@2 m@2 n@3 o@3 p@3 q@3 r@3
    boot S3 term 6 log a@1 b@1 c@1
    timeout S1
    deliver S1->S3
    deliver S3->S1
    drop S1->S2
    deliver S1->S2";

#[test]
fn backing_up_by_terms_names_the_hint() {
    assert_narration(
        &format!("{FIGURE_7_F}\ndeliver S2->S1!\ndeliver S1->S3\ndeliver S3->S1!"),
        expect![[r#"
            §5.3 S1 retries from index 7: it skips the entries of S2’s conflicting term 3 that it lacks itself.
            §5.3 S1 retries from index 4: S3’s log ends at index 3.
        "#]],
    );
    assert_captions(
        &format!("{FIGURE_7_F}\ndeliver S2->S1!"),
        expect![[r#"
            S1: nextIndex[S2] = 7 · fast backtracking (§5.3)
        "#]],
    );
}

#[test]
fn a_rejected_pipelined_request_resets_next_index() {
    let script = "cluster 2\nset pipeline 4\nset max-entries 1\nhold\ntimeout S1\nsettle\n\
                  request \"a\"\nrequest \"b\"\ndeliver newest S1->S2\ndeliver S2->S1!";
    assert_narration(
        script,
        expect![[r#"
            §5.3 S1 resends from index 1: S2 rejected a pipelined request because it lacked earlier entries.
        "#]],
    );
}

#[test]
fn a_rejection_label_includes_the_backtracking_hint() {
    let texts = text::Texts::english();
    let mut runner = script::Runner::new();
    for line in script::lines(FIGURE_7_F) {
        runner
            .run_line(&line.expect("the script parses"), &mut Vec::new())
            .expect("the script runs");
    }
    let reply =
        runner.cluster().network().envelopes().last().expect("S2 has sent a rejection").clone();
    let text = explain::message_label(&texts, &reply);
    assert_lines(
        [text.detail, text.label],
        expect![[r#"
            term 7, conflictIndex 7, conflictTerm 3, logs conflict
            Rejected from S2 to S1: term 7, conflictIndex 7, conflictTerm 3, logs conflict
        "#]],
    );
}
