//! The narration of membership changes, snapshots, leadership transfers, reads and retries.

use expect_test::expect;

use super::support::{assert_captions, assert_narration, where_s1_leads};

#[test]
fn a_pre_vote_precedes_the_election() {
    assert_narration(
        "cluster 3
         set pre-vote on
         run 149ms
         hold
         timeout S1!
         deliver S1->S2!
         deliver S2->S1!",
        expect![[r#"
            diss. §9.6 S1 times out and starts a pre-vote for term 1: it keeps its current term until it knows that it can win.
            [diss. §9.6 S2 grants S1 a pre-vote for term 1: it has no active leader, and S1’s log is up to date.]
            diss. §9.6 S1 starts an election for term 1: S2’s pre-vote gives it a majority.
        "#]],
    );
}

#[test]
fn a_server_is_added() {
    assert_narration(
        &where_s1_leads(
            "add S4!
             deliver S1->S4
             deliver S4->S1!
             deliver S1->S2!
             deliver S2->S1
             deliver S1->S4
             deliver S4->S1!",
        ),
        expect![[r#"
            §6 S1 is asked to change the membership: the new members are S1, S2, S3 and S4, with S4 starting empty.
            §6 S1 first waits for S4 to acknowledge its log: a new server votes only after catching up, so that it cannot delay commits.
            [§5.3 S1 receives S4’s acknowledgment: no new entry is confirmed.]
            §6 S1 appends C-old,new: every decision now needs a majority of S1, S2 and S3 and a majority of S1, S2, S3 and S4.
            §5.3 S2 appends “C-old,new” at index 1: a leader sends each follower whatever its log lacks.
            §6 S2 uses C-old,new as soon as it stores it: every decision needs a majority of S1, S2 and S3 and a majority of S1, S2, S3 and S4.
            §5.3, §5.4.2 S1 commits “C-old,new” at index 1: with S4, majorities of both C-old and C-new store the log that far.
            §6 S1 appends C-new: C-old,new is committed. The members are now S1, S2, S3 and S4.
        "#]],
    );
}

/// hashicorp/raft, pull request 526: a server that returns with a high term deposes the leader that
/// is adding it.
#[test]
fn a_pending_addition_lost_with_its_leader_is_explained_with_a_remedy() {
    let request = "split S1 S2 | S3\ntimeout S3\nremove S3\nsettle\nheal\nadd S3";
    let remedy = "flow\nrun 2s\nwipe S3\nadd S3\nuntil members S1 S2 S3";
    let script = |loss: &str| where_s1_leads(&format!("{request}\n{loss}\n{remedy}"));
    assert_narration(
        &script("deliver S1->S3\ndeliver S3->S1!"),
        expect![[r#"
            §5.1 Leader S1 steps down: the higher term 2 in S3’s reply makes any server a follower.
            §6 S1 abandons adding S3: it is no longer the leader. Repeat the request to the next leader.
            §6 S3 will also depose the next leader if its term keeps rising: wipe its disk before adding it.
        "#]],
    );
    assert_narration(
        &script("crash S1!\nrestart S1"),
        expect![[r#"
            S1 crashes. The request to add S3 was not in its log yet, so it must be repeated to the next leader.
        "#]],
    );
}

#[test]
fn a_single_server_change() {
    assert_narration(
        "cluster 3
         set membership single
         hold
         timeout S1
         settle
         add S4
         deliver S1->S4
         deliver S4->S1!
         deliver S1->S2!",
        expect![[r#"
            [§5.3 S1 learns that S4 stores its log up to index 1: this reply answers a request that did not carry the later entries.]
            diss. §4.1 S1 changes the members to S1, S2, S3 and S4: only one server differs, so old and new majorities always overlap.
            §5.3 S2 appends “C-new” at index 2: the logs match up to index 1, and a leader sends whatever follows.
            §5.3 S2 marks index 1 as committed: a follower learns of commits only from the leader.
            §6 S2 adopts the configuration that it received: the voters are S1, S2, S3 and S4.
        "#]],
    );
}

#[test]
fn a_learner_is_added_and_promoted() {
    assert_narration(
        &where_s1_leads(
            "add learner S4!
             deliver S1->S4!
             settle
             promote S4!
             settle
             demote S2!
             settle
             remove S2!",
        ),
        expect![[r#"
            §6 S1 is asked to add S4 as a learner: it will receive the log, but not vote.
            §6 S1 appends a configuration with learners (S4): the voters do not change, so one entry is enough.
            [§5.2 S4 recognizes S1 as the leader of term 1: followers learn who won from the winner’s own messages.]
            §5.3 S4 appends “C-new” at index 1: a leader sends each follower whatever its log lacks.
            §6 S4 adopts the configuration that it received: the voters are S1, S2 and S3.
            §6 S1 is asked to promote S4 to a voter.
            §6 S1 first waits for S4 to acknowledge its log: a new server votes only after catching up, so that it cannot delay commits.
            §6 S1 is asked to demote S2 to a learner.
            §6 S1 appends C-old,new: every decision now needs a majority of S1, S2, S3 and S4 and a majority of S1, S3 and S4.
            §6 S1 is asked to remove the learner S2.
            §6 S1 appends a configuration without learners: the voters do not change, so one entry is enough.
        "#]],
    );
}

#[test]
fn a_removed_server_does_not_disrupt_the_cluster() {
    assert_narration(
        "cluster 3
         hold
         timeout S1
         settle
         remove S3
         deliver S1->S2
         deliver S2->S1
         drop S1->S3
         settle
         timeout S3
         deliver S3->S2!",
        expect![[r#"
            §6 S2 ignores S3’s RequestVote for term 2: it recently heard from leader S1. Leader stickiness is an exception to adopting a higher term.
        "#]],
    );
}

#[test]
fn a_snapshot_is_taken_and_sent() {
    assert_narration(
        &where_s1_leads(
            "crash S3
             request \"a\"
             settle
             snapshot S1!
             restart S3
             heartbeat S1!
             settle",
        ),
        expect![[r#"
            §7 S1 takes a snapshot up to index 1 (term 1): it saves the applied state and discards those entries from its own log.
            [§5.2 S1 sends heartbeats: they announce that the log is committed up to index 1.]
            §7 S1 sends S3 its snapshot up to index 1 (term 1): it has discarded the entries that it would send next.
        "#]],
    );
}

#[test]
fn a_leadership_transfer() {
    assert_captions(
        &where_s1_leads(
            "transfer S1 S2!
             deliver S1->S2!",
        ),
        expect![[r#"
            S1: sends TimeoutNow to S2 (diss. §3.10)
            S2: candidate in term 2 · TimeoutNow from S1 (diss. §3.10)
        "#]],
    );
}

#[test]
fn a_read_waits_until_leadership_is_confirmed() {
    assert_narration(
        &where_s1_leads(
            "read!
             request \"a\"
             settle
             read!
             deliver S1->S2!
             deliver S2->S1!",
        ),
        expect![[r#"
            §8 S1 delays a read: to know what is committed, it must first commit an entry from its own term.
            §8 S1 receives a read: before answering, it confirms with a majority that it is still the leader.
            [§8 S2 confirms that S1 is still its leader.]
            [§8 S1 receives S2’s confirmation: a read waits until a majority has confirmed its leadership.]
            §8 S1 returns “a”: a majority has confirmed its leadership, which rules out a newer leader’s writes.
        "#]],
    );
}

#[test]
fn a_request_with_retries_enabled_is_applied_once() {
    assert_narration(
        "cluster 1
         set client-retry 100ms
         run 310ms
         request \"a\"!",
        expect![[r#"
            §5.3 S1 appends the client’s command “a” at index 1.
            §5.3, §5.4.2 S1 commits “a” at index 1: its own copy completes a majority.
            §5.3 S1 replies to the client: “a” is committed.
        "#]],
    );
}

#[test]
fn a_rule_is_disabled_and_restored() {
    assert_narration(
        "cluster 3
         break vote-once!
         mend vote-once!",
        expect![[r#"
            §5.2 The rule “One vote per term” is disabled. Servers now vote for several candidates in the same term.
            §5.2 The rule “One vote per term” is restored. A server votes for at most one candidate in a term.
        "#]],
    );
}
