//! Scenarios in which a connected majority must make progress. Most need a steady load or a long
//! fault, which would make a golden transcript too long to review.

use script::{Runner, parse};

pub const THREE: &str = "cluster 3\ntimeout S1\nrun 100ms\n";

pub fn play(script: &str) {
    let mut runner = Runner::new();
    for line in &parse(script).unwrap_or_else(|error| panic!("{error}")).lines {
        if let Err(error) = runner.run_line(line, &mut Vec::new()) {
            let start: Vec<&str> = script.lines().take(8).collect();
            panic!("{error} in the script that starts with {start:?}");
        }
    }
}

/// Returns the lines that send a write at regular intervals.
pub fn writes(count: usize, interval_ms: u32) -> String {
    format!("request \"x\"\nrun {interval_ms}ms\n").repeat(count)
}

#[test]
fn paused_followers_do_not_stop_the_others() {
    for (servers, paused) in [(5, "S2"), (5, "S5"), (5, "S2 S3"), (9, "S2 S3 S4 S5")] {
        play(&format!(
            "cluster {servers}\ntimeout S1\nrun 100ms\npause {paused}\nrun 60s\nrequest \"a\"
             until committed \"a\"\nexpect leader S1 and S1 term 1\nresume {paused}\nuntil agreed"
        ));
    }
}

#[test]
fn steady_writes_do_not_postpone_the_resending_of_a_read() {
    let load = writes(3, 40);
    play(&format!(
        "{THREE}request \"a\"\nrun 100ms\nread\nrun 100ms\nexpect read \"a\"\nrequest \"b\"
         run 100ms\nread\ndrop S1->* ReadIndex\n{load}expect not read \"a\""
    ));
}

#[test]
fn a_follower_with_a_full_pipeline_still_gets_heartbeats() {
    let load = writes(100, 20);
    play(&format!(
        "{THREE}set pipeline 2\nset retry 2s\nrequest \"a\"\nrun 100ms\ncut S3->S1\n{load}
         expect S3 follower and S3 term 1"
    ));
}

#[test]
fn a_leader_without_a_quorum_votes_for_its_successor() {
    for pre_vote in ["off", "on"] {
        play(&format!(
            "{THREE}split S1 | S2 S3\ntimeout S2\nrun 100ms\nmembers S1 S4 S5
             split S1 | S2 S3 S4 S5\nuntil members S1 S4 S5\nrun 1s\nset pre-vote {pre_vote}
             crash S2 S3 S4\nrun 1s\nheal\nuntil leader S5"
        ));
    }
}

#[test]
fn a_new_server_joins_under_load_at_every_chunk_size_and_snapshot_interval() {
    let (before, after) = (writes(20, 10), writes(150, 10));
    for chunk in [1, 2, 8, 30, 1_000] {
        for (interval, pipeline) in [(1, 1), (2, 1), (4, 1), (16, 1), (1, 2), (4, 8)] {
            play(&format!(
                "{THREE}set snapshot-at {interval}\nset snapshot-chunk {chunk}
                 set pipeline {pipeline}\n{before}add S4\n{after}expect members S1 S2 S3 S4
                 expect S4 commit >= 160"
            ));
        }
    }
}

#[test]
fn a_slower_server_that_keeps_pace_becomes_a_voter() {
    let load = writes(20, 20);
    play(&format!(
        "{THREE}request \"a\"\nrun 100ms\nadd S4\nset disk S4 30ms\n{load}
         expect members S1 S2 S3 S4"
    ));
}

#[test]
fn a_change_is_abandoned_if_the_new_server_does_not_catch_up() {
    // S4 is silent, needs too long for every round, or falls further behind in each.
    for fault in ["crash S4", "set disk S4 400ms", "set max-entries 2\nset disk S4 400ms"] {
        let load = writes(400, 40);
        play(&format!(
            "{THREE}request \"a\"\nadd S4\n{fault}\n{load}expect members S1 S2 S3
             remove S3\nuntil members S1 S2"
        ));
    }
}

#[test]
fn a_learner_that_is_down_is_not_promoted() {
    play(
        "cluster 1\ntimeout S1\nadd learner S2\nrun 200ms\ncrash S2\nrun 10s\npromote S2
         request \"a\"\nuntil committed \"a\"\nrun 5s\nexpect members S1 + S2
         restart S2\npromote S2\nuntil members S1 S2",
    );
}

#[test]
fn a_server_that_fails_after_catching_up_does_not_join_with_a_slower_one() {
    play(&format!(
        "{THREE}add S4 S5\npause S5\nrun 1s\ncrash S4\nresume S5\nrun 5s\nexpect members S1 S2 S3"
    ));
}

#[test]
fn adding_a_server_does_not_fail_the_quorum_check() {
    play(
        "cluster 1\nset check-quorum on\ntimeout S1\nrun 290ms\nadd S2\nrun 100ms
         expect leader S1 and S1 term 1 and members S1 S2",
    );
}

#[test]
fn a_server_that_knows_of_its_removal_does_not_lead() {
    play(&format!(
        "{THREE}remove S3\nrun 500ms\nexpect S3 members S1 S2 and S3 commit 2\ncrash S1 S2
         restart S1 S2\ntimeout S3\nrun 50ms\nexpect S1 voted S3 and S3 follower\nuntil leader"
    ));
}

#[test]
fn a_candidate_with_a_slow_disk_rejoins() {
    for latency in ["300ms", "500ms", "1s", "5s"] {
        play(&format!(
            "{THREE}set disk S3 {latency}\nsplit S3 | S1 S2\nrun 500ms\nheal\nrun 60s\nuntil agreed
             expect S3 term <= 10"
        ));
    }
}
