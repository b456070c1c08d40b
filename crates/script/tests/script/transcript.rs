//! Pins the layout of a transcript.

use expect_test::expect;
use script::{Runner, lines, transcript};

#[test]
fn a_line_has_the_time_a_sentence_and_the_rule() {
    let mut runner = Runner::new();
    let mut events = Vec::new();
    for line in lines(SCRIPT) {
        let line = line.expect("the script can be read");
        runner.run_line(&line, &mut events).expect("the script runs");
    }
    let printed = transcript::text(&events);
    // Without an unindented line, the snapshot would lose the padding of the times.
    expect![[r#"
        Transcript:
             0.000ms  S2 starts from the given persistent state [Start §5.2]
            12.345ms  S1's election timer expires
            12.345ms  S1 advances currentTerm from 0 to 1 [ElectionTimeout §5.2]
            12.345ms  S1 becomes a candidate in term 1 [ElectionTimeout §5.2]
            12.345ms  S1 votes for itself [ElectionTimeout §5.2]
            12.345ms  S1 resets its election timer to 5819.028ms [ElectionTimeout §5.2]
            12.345ms  sent S1->S2 #1 RequestVote term 1 last 0@0 forced [ElectionTimeout §5.2]
            12.345ms  delivered S1->S2 #1 RequestVote term 1 last 0@0 forced
            12.345ms  S2 rejects S1's RequestVote: the candidate's log is less up-to-date, 0@0 < 1@1 [RefuseVote §5.2, §5.4.1]
            12.345ms  sent S2->S1 #2 RequestVoteReply term 1 denied (the candidate's log is less up-to-date, 0@0 < 1@1) [RefuseVote §5.2, §5.4.1]
            12.345ms  lost S2->S1 #2 RequestVoteReply term 1 denied (the candidate's log is less up-to-date, 0@0 < 1@1): dropped
            62.345ms  S1's retry timer expires
            62.345ms  sent S1->S2 #3 RequestVote term 1 last 0@0 forced [Retry §5.1, §5.5]
            74.965ms  delivered S1->S2 #3 RequestVote term 1 last 0@0 forced
            74.965ms  S2 rejects S1's RequestVote: the candidate's log is less up-to-date, 0@0 < 1@1 [RefuseVote §5.2, §5.4.1]
            74.965ms  sent S2->S1 #4 RequestVoteReply term 1 denied (the candidate's log is less up-to-date, 0@0 < 1@1) [RefuseVote §5.2, §5.4.1]
            87.380ms  delivered S2->S1 #4 RequestVoteReply term 1 denied (the candidate's log is less up-to-date, 0@0 < 1@1)
            87.380ms  S1 is denied a vote by S2 [CountVotes §5.2]
          1012.345ms  S1 crashes
    "#]].assert_eq(&format!("Transcript:\n{printed}"));
    let by_line: String = events.iter().map(|event| transcript::line(event) + "\n").collect();
    assert_eq!(by_line, printed);
}

const SCRIPT: &str = "\
set election-timeout 5s..6s
cluster 2
hold
boot S2 term 1 log a@1
run 12345us
timeout S1
deliver S1->S2
drop S2->S1
run 1s
crash S1
";
