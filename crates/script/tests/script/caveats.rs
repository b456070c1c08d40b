//! The behavior that "Caveats" in `docs/scripts.md` describes, each case with its remedy.

use super::progress::{THREE, play};

#[test]
fn a_server_that_is_added_during_a_partition_is_alone_until_the_partition_is_repeated() {
    let replace = "timeout S1\nrun 100ms\npartition S5\nmembers S1 S2 S3 S4 S6";
    play(&format!(
        "{replace}\nrun 4s\nexpect S6 term 0\nheal\nrun 4s\nexpect members S1 S2 S3 S4 S5"
    ));
    play(&format!("{replace}\npartition S5\nuntil members S1 S2 S3 S4 S6"));
}

#[test]
fn disks_that_take_half_the_longest_election_timeout_elect_nobody() {
    for latency in ["140ms", "150ms"] {
        play(&format!(
            "set disk {latency}\nrun 10s\nexpect not leader
             set election-timeout 600ms..1200ms\nuntil leader"
        ));
    }
    play("set disk 120ms\nuntil leader");
    play("set disk 200ms\nuntil leader");
}

#[test]
fn a_deposed_leader_can_hold_a_voter_although_every_link_works() {
    let stall = "timeout S1\nuntil leader S1\nrun 50ms\npartition S1 S2\ntimeout S3
        until leader S3\nrun 100ms\nmembers S2 S6 S7\npartition S1 S2\nrun 2s
        crash S3 S4 S5 S7\nrun 50ms\nheal\nrun 60s\nexpect leaders 1 and leader S1 and S2 term 1";
    for remedy in ["check-quorum on", "leader-stickiness off"] {
        play(&format!(
            "{stall}\nset {remedy}\nuntil leader S6\nrequest \"a\"\nuntil committed \"a\""
        ));
    }
}

#[test]
fn stickiness_also_hides_the_newer_term_of_a_late_vote_reply() {
    for (stickiness, term) in [("on", 1), ("off", 2)] {
        play(&format!(
            "cluster 3\nset leader-stickiness {stickiness}\nhold\ntimeout S1 S2\ndeliver S1->S3
             deliver S3->S1\ndeliver S1->S2 AppendEntries\ntimeout S3\ndeliver S2->S3
             deliver S3->S2 RequestVoteReply\nexpect S2 term {term}"
        ));
    }
}

#[test]
fn a_wiped_former_voter_can_elect_a_server_that_missed_the_change() {
    let wipe = format!("{THREE}crash S2\nmembers S1 S4 S5\nrun 1s\nwipe S3");
    play(&format!("{wipe}\nrestart S2\nuntil violated leader-completeness"));
    play(&format!("{wipe}\nwipe S2\nrestart S2\nrun 2s\nexpect safe"));
}

#[test]
fn a_removed_server_that_kept_campaigning_needs_a_wipe_or_pre_vote_to_be_added_again() {
    let removal = "timeout S1\nuntil leader S1\ncrash S5\nremove S5\nrun 1s\nrestart S5\nrun 1s";
    let (add, everyone) = ("add S5\nrun 2s", "members S1 S2 S3 S4 S5");
    play(&format!("{removal}\n{add}\n{add}\nexpect not {everyone}"));
    play(&format!("{removal}\nwipe S5\n{add}\nexpect {everyone}"));
    play(&format!("set pre-vote on\n{removal}\n{add}\nexpect {everyone}"));
}
