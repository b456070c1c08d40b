//! Pins the transcript format. Users store transcripts and compare them.

use script::{Runner, lines, transcript};

#[test]
fn the_transcript_format_is_stable() {
    let mut runner = Runner::new();
    let mut events = Vec::new();
    for line in lines(SCRIPT) {
        let line = line.expect("the script can be read");
        runner.run_line(&line, &mut events).expect("the script runs");
    }
    let printed = transcript::text(&events);
    assert_eq!(printed, TRANSCRIPT);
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

const TRANSCRIPT: &str = "\
\x20    0.000ms  S2 starts from a sheet [Start §5.2]
    12.345ms  S1's election timer runs out
    12.345ms  S1 goes from term 0 to term 1 [ElectionTimeout §5.2]
    12.345ms  S1 stands for election in term 1 [ElectionTimeout §5.2]
    12.345ms  S1 votes for S1 [ElectionTimeout §5.2]
    12.345ms  S1 starts its election timer: 5819.028ms [ElectionTimeout §5.2]
    12.345ms  sent S1->S2 #1 RequestVote term 1 last 0@0 forced [ElectionTimeout §5.2]
    12.345ms  delivered S1->S2 #1 RequestVote term 1 last 0@0 forced
    12.345ms  S2 refuses the RequestVote of S1: log behind 0@0 < 1@1 [RefuseVote §5.2, §5.4.1]
    12.345ms  sent S2->S1 #2 RequestVoteReply term 1 refused (log behind 0@0 < 1@1) [RefuseVote §5.2, §5.4.1]
    12.345ms  lost S2->S1 #2 RequestVoteReply term 1 refused (log behind 0@0 < 1@1): dropped
    62.345ms  S1's retry is due
    62.345ms  sent S1->S2 #3 RequestVote term 1 last 0@0 forced [Retry §5.1, §5.5]
    74.965ms  delivered S1->S2 #3 RequestVote term 1 last 0@0 forced
    74.965ms  S2 refuses the RequestVote of S1: log behind 0@0 < 1@1 [RefuseVote §5.2, §5.4.1]
    74.965ms  sent S2->S1 #4 RequestVoteReply term 1 refused (log behind 0@0 < 1@1) [RefuseVote §5.2, §5.4.1]
    87.380ms  delivered S2->S1 #4 RequestVoteReply term 1 refused (log behind 0@0 < 1@1)
    87.380ms  S1 notes the refusal of S2 [CountVotes §5.2]
  1012.345ms  S1 crashes
";
