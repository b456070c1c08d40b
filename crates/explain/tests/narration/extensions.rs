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
            diss. §9.6 S1 heard no leader for 149 ms. Before it stands in term 1 it asks all others whether it would win; its own term stays as it is.
            [diss. §9.6 S2 would vote for S1 in term 1: it has heard no leader lately, and S1’s log is as new. It writes nothing down.]
            diss. §9.6 With S2’s promise S1 can win: it becomes a candidate in term 1, votes for itself and asks all others.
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
            §6 S4 comes to the table, and S1 is asked for the members S1, S2, S3 and S4.
            §6 S1 writes C-old,new: from now on every decision needs a majority of S1, S2 and S3 and one of S1, S2, S3 and S4.
            [§5.3 S4 answers S1: nothing new.]
            §5.3 S2 writes “C-old,new” as entry 1: before it there is nothing to disagree about.
            §6 S2 goes by C-old,new at once, committed or not: every decision needs a majority of S1, S2 and S3 and one of S1, S2, S3 and S4.
            §5.3, §5.4.2 With S4’s copy both majorities, the old and the new, hold entry 1: S1 commits it and applies “C-old,new”.
            §6 C-old,new is committed: S1 writes C-new. The members are S1, S2, S3 and S4 from now on.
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
            §5.1 S1 learns of the newer term 2 from S3: it leads no more and is a follower again.
            §6 S1 leads no more, and the wish to add S3 was only in its head: ask the next leader again.
            §6 If the term of S3 keeps rising, it deposes the next leader too: empty S3’s disk first.
        "#]],
    );
    assert_narration(
        &script("crash S1!\nrestart S1"),
        expect![[r#"
            S1 crashed. What was in its head is gone, and so is the wish to add S3: ask the next leader again.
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
            [§5.3 S4 holds S1’s log up to entry 1, and gets what follows.]
            diss. §4.1 S1 writes the new members, S1, S2, S3 and S4, and goes by them at once. They differ by one server, so any old majority and any new one still have a server in common.
            §5.3 S2’s log agrees with S1’s at 1@1: it writes “C-new” as entry 2.
            §5.3 S2 learns that entry 1 is committed, and applies “no-op”.
            §6 S2 goes by C-new: the members are S1, S2, S3 and S4 from now on.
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
            §6 S1 is asked to send S4 the log, and give it no vote.
            §6 S1 writes down who gets the log without a vote: S4. The same servers vote as before: one entry is enough.
            [§5.2 S4 hears from S1, the leader of term 1, and follows it.]
            §5.3 S4 writes “C-new” as entry 1: before it there is nothing to disagree about.
            §6 S4 goes by C-new: the members are S1, S2 and S3 from now on.
            §6 S1 is asked to give S4 a vote.
            §6 S1 writes C-old,new: from now on every decision needs a majority of S1, S2 and S3 and one of S1, S2, S3 and S4.
            §6 S1 is asked to take S2’s vote away; S2 goes on getting the log.
            §6 S1 writes C-old,new: from now on every decision needs a majority of S1, S2, S3 and S4 and one of S1, S3 and S4.
            §6 S1 is asked to send no more of the log to S2, which has no vote.
            §6 S1 writes down that there are no learners any more. The same servers vote as before: one entry is enough.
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
            §6 S2 takes no notice of S3’s RequestVote: it has heard from the leader S1 lately.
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
            §7 S1 keeps what it applied up to 1@1 as a snapshot: its log begins after that.
            [§5.2 S1 sends its heartbeat: it still leads term 1.]
            §7 S1’s log does not go back far enough for S3: it sends its snapshot up to 1@1, part by part.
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
            S1: tells S2 to stand at once (diss. §3.10)
            S2: candidate in term 2 · S1 told it to (diss. §3.10)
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
            §8 A client asks S1 what is there. S1 has committed nothing in its own term, so it can’t know: the read waits.
            §8 A client asks S1 what is there. S1 knows what is committed, but has to make sure that it still leads: it asks all others.
            [§8 S2 confirms that it follows S1.]
            [§8 S2 confirms that it follows S1.]
            §8 S1 is sure that it leads, and answers its client: “a” is there.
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
            §5.3 A client asks S1 to take “a”: S1 writes it as entry 1.
            §5.3, §5.4.2 S1’s own copy is a majority: it commits entry 1 and applies “a”.
            §5.3 S1 answers its client: “a” is committed.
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
            §5.2 The rule “One vote a term” is broken from now on. When it is broken, a server votes for whoever asks.
            §5.2 The rule “One vote a term” holds again. A server votes once in a term, first come, first served.
        "#]],
    );
}
