//! The narration of elections, replication and faults in small clusters.

use expect_test::expect;

use super::support::{assert_captions, assert_narration, where_s1_leads};

#[test]
fn an_election() {
    assert_narration(
        "cluster 5
         run 149ms
         hold
         timeout S3!
         deliver S3->S2!
         deliver S3->S4
         deliver S2->S3!
         deliver S4->S3!
         deliver S3->S5
         deliver S5->S3!
         deliver S3->S1!
         drop S1->S3!
         deliver S3->S1!
         deliver S1->S3!
         heartbeat S3!
         deliver S3->S2
         deliver S3->S2!",
        expect![[r#"
            §5.2 S3 times out and starts an election for term 1: it votes for itself and requests votes.
            §5.2, §5.4.1 S2 votes for S3: a server’s one vote in term 1 goes to the first candidate whose log is not behind its own.
            [§5.2 S3 receives S2’s vote: it has 2 and needs 3.]
            §5.2 S3 is elected leader of term 1: with S4’s vote it has 3 of 5, a majority.
            [§5.2 S3 sends heartbeats immediately: they prevent new elections.]
            [§5.1 S3 ignores S5’s late vote: it is already the leader.]
            §5.2, §5.4.1 S1 votes for S3: a server’s one vote in term 1 goes to the first candidate whose log is not behind its own.
            S1’s vote to S3 is dropped: neither server is notified.
            [§5.2 S1 recognizes S3 as the leader of term 1: followers learn who won from the winner’s own messages.]
            [§5.3 S3 receives S1’s acknowledgment: no new entry is confirmed.]
            [§5.2 S3 sends heartbeats: they assert its leadership of term 1.]
            [§5.2 S2 receives a heartbeat from S3: it resets its election timer.]
        "#]],
    );
}

/// A pre-vote is for a future term. Once that term has begun, a reply is late even though its term
/// equals the receiver's.
#[test]
fn a_late_pre_vote_reply() {
    let script = "cluster 5
         set pre-vote on
         hold
         timeout S1
         deliver S1->*
         deliver S2->S1
         deliver S3->S1
         deliver S4->S1!";
    assert_narration(
        script,
        expect![[r#"
            [§5.1 S1 ignores S4’s late pre-vote: term 1 has already begun.]
        "#]],
    );
    assert_captions(
        script,
        expect![[r#"
            S1: ignores S4 · term 1 has begun (§5.1)
        "#]],
    );
}

#[test]
fn denied_votes() {
    assert_narration(
        "cluster 5
         hold
         boot S1 term 2 log a@1 b@2
         boot S2 term 2 log a@1
         boot S3 term 2 log a@1 b@1 c@1
         boot S4 term 2 voted S2
         timeout S1
         deliver S1->S4
         timeout S2
         deliver S2->S1!
         deliver S2->S4!
         timeout S3
         timeout S3
         deliver S3->S1
         deliver S3->S1!
         timeout S4
         timeout S4
         deliver newest S4->S3!
         timeout S5
         deliver S5->S3!
         deliver S3->S5!",
        expect![[r#"
            §5.2 S1 denies S2 its vote: it already voted for itself in term 3, as every candidate does.
            §5.2 S4 denies S2 its vote: it already voted for S1 in term 3, and a server votes once per term.
            §5.1 Candidate S1 steps down: S3’s higher term 4 makes any server a follower.
            §5.4.1 S1 denies S3 its vote: its own log is more up to date. The last entry’s term (2 > 1) counts before the length.
            §5.1 Candidate S3 steps down: S4’s higher term 5 makes any server a follower.
            §5.4.1 S3 denies S4 its vote: no server votes for a log that is less up to date than its own, and S4’s is empty.
            §5.1 S3 rejects S5’s RequestVote: term 1 is stale, and a server in term 5 rejects every older term.
            §5.1 Candidate S5 steps down: S3’s higher term 3 makes any server a follower.
            §5.2, §5.4.1 S5 votes for S3: a server’s one vote in term 3 goes to the first candidate whose log is not behind its own.
        "#]],
    );
}

#[test]
fn a_candidate_with_an_outdated_log() {
    assert_narration(
        "cluster 3
         hold
         boot S1 term 2 log a@1 b@2 c@2 d@2
         boot S2 term 2 log a@1 b@2 c@2
         boot S3 term 2
         timeout S2
         deliver S2->S1!
         timeout S3
         timeout S3
         deliver newest S3->S1!",
        expect![[r#"
            [§5.1 S1 moves to term 3: a server adopts a higher term that it sees, here from S2.]
            §5.4.1 S1 denies S2 its vote: its own log is more up to date. With equal last terms, the length decides (4 > 3).
            [§5.1 S1 moves to term 4: a server adopts a higher term that it sees, here from S3.]
            §5.4.1 S1 denies S3 its vote: no server votes for a log that is less up to date than its own, and S3’s is empty.
        "#]],
    );
}

#[test]
fn a_candidate_gets_no_majority() {
    assert_narration(
        "cluster 3
         hold
         timeout S1
         drop all
         run 50ms
         timeout S1!",
        expect![[r#"
            §5.2 S1 times out and starts an election for term 2: it votes for itself and requests votes.
        "#]],
    );
    assert_narration(
        "cluster 3
         hold
         timeout S1
         drop S1->S2
         deliver S1->S3
         drop S3->S1
         run 49999us
         step!
         deliver S1->S3!
         deliver S3->S1!
         run 49999us
         step!",
        expect![[r#"
            [§5.1, §5.5 S1 resends RequestVote: it has no reply from S2 and S3.]
            [§5.2, §5.4.1 S3 repeats its vote for S1: the request came again, and it already voted for S1 in term 1.]
            §5.2 S1 is elected leader of term 1: with S3’s vote it has 2 of 3, a majority.
            [§5.2 S1 sends heartbeats immediately: they prevent new elections.]
            [§5.2 S1 sends heartbeats: they assert its leadership of term 1.]
        "#]],
    );
}

#[test]
fn a_candidate_learns_of_a_leader_or_a_newer_term() {
    assert_narration(
        "cluster 3
         hold
         timeout S1
         timeout S2
         deliver S1->S3
         deliver S3->S1
         deliver newest S1->S2!
         timeout S3
         deliver newest S3->S1!
         deliver S2->S3!",
        expect![[r#"
            §5.2 Candidate S2 steps down: it must follow S1, now the leader of term 1.
            §5.1 Leader S1 steps down: S3’s higher term 2 makes any server a follower.
            §5.2, §5.4.1 S1 votes for S3: a server’s one vote in term 2 goes to the first candidate whose log is not behind its own.
            §5.1 S3 rejects S2’s RequestVote: term 1 is stale, and a server in term 2 rejects every older term.
        "#]],
    );
    assert_narration(
        "cluster 3
         hold
         timeout S1
         timeout S2
         timeout S2
         deliver S1->S2
         deliver S2->S1 RequestVoteReply!",
        expect![[r#"
            §5.1 Candidate S1 steps down: the higher term 2 in S2’s reply makes any server a follower.
        "#]],
    );
}

#[test]
fn a_duplicated_vote() {
    assert_narration(
        "cluster 5
         hold
         timeout S1
         duplicate S1->S2!
         deliver S1->S2
         deliver S1->S2!
         deliver S2->S1
         deliver S2->S1!
         deliver S1->S3
         deliver S3->S1",
        expect![[r#"
            S1’s RequestVote to S2 is duplicated: two copies are in flight.
            [§5.2, §5.4.1 S2 repeats its vote for S1: the request came again, and it already voted for S1 in term 1. (The network duplicated this message.)]
            [§5.2 S1 receives S2’s vote again: it counts only once, so S1 still has 2 and needs 3.]
        "#]],
    );
}

#[test]
fn a_request_is_replicated_committed_and_answered() {
    assert_narration(
        &where_s1_leads(
            "request \"x\"!
             deliver S1->S2!
             deliver S2->S1!
             deliver S1->S3
             deliver S3->S1!
             request \"y\"
             request \"z\"
             deliver S1->S2!
             deliver S1->S2!
             deliver S2->S1!
             deliver S2->S1!
             deliver newest S1->S3!
             deliver S1->S3!
             drop all
             heartbeat S1!
             deliver S1->S2!
             deliver S2->S1!",
        ),
        expect![[r#"
            §5.3 S1 appends “x” at index 1: the client waits until a majority acknowledges it.
            §5.3 S2 appends “x” at index 1: a leader sends each follower whatever its log lacks.
            §5.3, §5.4.2 S1 commits “x” at index 1: S2’s reply confirms that a majority stores it.
            §5.3 S1 replies to the client: “x” is committed.
            [§5.3 S1 learns that S3 stores its log up to index 1: that was committed already, without waiting for this reply.]
            §5.3 S2 appends “y” at index 2: the logs match up to index 1, and a leader sends whatever follows.
            §5.3 S2 applies “x” at index 1: a follower applies entries only after learning of the leader’s commit.
            §5.3 S2 appends “z” at index 3: it skips the request’s entries up to index 2, which it already stores.
            §5.3, §5.4.2 S1 commits “y” at index 2: S2’s reply confirms that a majority stores it.
            §5.3 S1 replies to the client: “y” is committed.
            §5.3, §5.4.2 S1 commits “z” at index 3: S2’s reply confirms that a majority stores it.
            §5.3 S1 replies to the client: “z” is committed.
            §5.3 S3 appends “y z” at indexes 2–3: the logs match up to index 1, and a leader sends whatever follows.
            §5.3 S3 applies “x” at index 1: a follower applies entries only after learning of the leader’s commit.
            [§5.3 S3 keeps its log as it is: it already stores this entry, and only a conflict deletes entries.]
            [§5.2 S1 sends AppendEntries for term 1: it includes entries for S3, because a leader resends whatever is unacknowledged.]
            §5.3 S2 applies “y z” at indexes 2–3: a follower applies entries only after learning of the leader’s commit.
            [§5.3 S1 receives S2’s acknowledgment: no new entry is confirmed.]
        "#]],
    );
}

#[test]
fn several_entries_at_once() {
    assert_narration(
        &where_s1_leads(
            "request \"a\"
             drop all
             request \"b\"
             drop all
             heartbeat S1!
             deliver S1->S2!
             deliver S2->S1!
             drop all
             heartbeat S1
             deliver S1->S2!",
        ),
        expect![[r#"
            [§5.2 S1 sends AppendEntries for term 1: it includes entries for S2 and S3, because a leader resends whatever is unacknowledged.]
            §5.3 S2 appends “a b” at indexes 1–2: a leader sends each follower whatever its log lacks.
            §5.3, §5.4.2 S1 commits “a b” at indexes 1–2: S2’s reply confirms that a majority stores them.
            §5.3 S1 replies to the clients: “a b” are committed.
            §5.3 S2 applies “a b” at indexes 1–2: a follower applies entries only after learning of the leader’s commit.
        "#]],
    );
}

#[test]
fn a_client_is_redirected() {
    assert_narration(
        "cluster 3
         hold
         request S2 \"x\"!
         timeout S1
         settle
         request S2 \"x\"!
         crash S1!
         request S2 \"y\"!",
        expect![[r#"
            §8 S2 rejects the request “x”: it knows of no leader, so the client must retry.
            §8 S2 redirects the client with “x” to S1, its last known leader: only a leader accepts commands.
            §5.3 S1 appends “x” at index 1: the client waits until a majority acknowledges it.
            S1 crashes: it loses its volatile state. Its term, vote and log are on disk.
            The client gets no reply from S1: it cannot know whether “x” will be committed.
            §8 S2 redirects the client with “y” to S1, its last known leader: only a leader accepts commands.
            S1 does not respond: the client must retry.
        "#]],
    );
}

#[test]
fn a_server_crashes_and_restarts() {
    assert_narration(
        &where_s1_leads(
            "request \"x\"
             crash S1!
             restart S1!
             crash S2!
             restart S2!",
        ),
        expect![[r#"
            S1 crashes: it loses its volatile state. Its term, vote and log are on disk.
            The client gets no reply from S1: it cannot know whether “x” will be committed.
            §5.2 S1 restarts as a follower: every server does, even a leader. Its disk has term 1, its vote for S1 and its log up to index 1. It must relearn commitIndex and reapply its log to rebuild its state.
            S2 crashes: it loses its volatile state. Its term, vote and log are on disk.
            §5.2 S2 restarts as a follower: every server does, even a leader. Its disk has term 1, its vote for S1 and an empty log. It must relearn commitIndex from a leader.
        "#]],
    );
}

#[test]
fn a_restart_recovers_the_commit_index_of_the_snapshot() {
    assert_narration(
        &where_s1_leads(
            "request \"x\"
             settle
             snapshot S1
             crash S1
             restart S1!",
        ),
        expect![[r#"
            §5.2 S1 restarts as a follower: every server does, even a leader. Its disk has term 1, its vote for S1 and its log up to index 1. Its commitIndex starts at 1, from its snapshot.
        "#]],
    );
}

#[test]
fn committing_an_old_entry_by_counting_is_explained_as_a_violation() {
    assert_narration(
        "cluster 3
         seed 1
         boot S1 term 3 log a@1 b@2
         boot S2 term 3 log a@1 b@2
         boot S3 term 3
         break current-term-commit
         hold
         timeout S1
         deliver S1->S2
         deliver S2->S1
         deliver S1->S2 AppendEntries
         deliver S2->S1 AppendEntriesReply!",
        expect![[r#"
            §5.3, §5.4.2 S1 commits up to index 2 and applies “a b”. Raft forbids this, because index 2 (term 2) is from an earlier term.
        "#]],
    );
}

#[test]
fn a_server_is_paused_and_resumed() {
    assert_narration(
        &where_s1_leads("pause S2!\nresume S2!\ntimer S2 150ms!"),
        expect![[r#"
            S2 is paused: it keeps its state, and its incoming messages wait.
            S2 resumes: it continues in the state that it had when it was paused.
            S2’s election timer is set manually: it expires in 150 ms unless a message resets it.
        "#]],
    );
}

#[test]
fn followers_with_missing_or_conflicting_entries() {
    assert_narration(
        "cluster 3
         hold
         boot S1 term 3 log a@1 b@2 c@3
         boot S2 term 2 log a@1
         boot S3 term 3 log a@1 x@1 y@1
         timeout S1
         deliver S1->S2
         deliver S2->S1
         deliver S1->S2!
         deliver S2->S1!
         deliver S1->S2!
         deliver S2->S1!
         deliver S1->S2!
         deliver S2->S1!
         deliver S1->S3
         deliver S1->S3!
         deliver S3->S1
         deliver S3->S1
         deliver S1->S3!
         deliver S3->S1!
         deliver S1->S3!",
        expect![[r#"
            [§5.2 S2 recognizes S1 as the leader of term 4: followers learn who won from the winner’s own messages.]
            §5.3 S2 rejects S1’s AppendEntries: it has no entry at prevLogIndex 3, and a log never has gaps. Its log ends at index 1.
            §5.3 S1 retries from index 3: S2’s log did not match, and a leader backs up until it does.
            §5.3 S2 rejects S1’s AppendEntries: it has no entry at prevLogIndex 2, and a log never has gaps. Its log ends at index 1.
            §5.3 S1 retries from index 2: S2’s log did not match, and a leader backs up until it does.
            §5.3 S2 appends “b c” at indexes 2–3: the logs match up to index 1, and a leader sends whatever follows.
            [§5.3 S1 learns that S2 stores its log up to index 3: a leader’s commitIndex advances only with an entry from the current term.]
            §5.4.2 S1 does not commit index 3 (term 3): a majority stores it, but that alone does not protect an earlier term’s entry from being overwritten. One from term 4 must commit first.
            [§5.2 S3 recognizes S1 as the leader of term 4: followers learn who won from the winner’s own messages.]
            §5.3 S3 rejects S1’s AppendEntries: the previous entry must match, but index 3 is from term 1 and prevLogTerm is 3.
            §5.3 S3 rejects S1’s AppendEntries: the previous entry must match, but index 2 is from term 1 and prevLogTerm is 2.
            §5.3 S1 retries from index 2: S3’s log did not match, and a leader backs up until it does.
            §5.3 S3 overwrites indexes 2–3 with “b c”: its own entry from term 1 conflicts with leader S1’s log. The old entries were never committed.
        "#]],
    );
}

#[test]
fn a_deposed_leader_returns() {
    assert_narration(
        "cluster 5
         hold
         timeout S1
         settle
         split S1 S2 | S3 S4 S5!
         request S1 \"b\"
         request S1 \"c\"
         settle
         timeout S3
         settle
         request S3 \"d\"
         settle
         heartbeat S1
         deliver S1->S3!
         heal!
         heartbeat S3!
         deliver S3->S1!
         deliver S3->S2!",
        expect![[r#"
            The network is partitioned: only S3, S4 and S5 form a majority, so only they can win a new election or commit a new command.
            [S1’s AppendEntries to S3 is lost: the network between them is partitioned.]
            The network is healed: no link is blocked anymore.
            [§5.2 S3 sends AppendEntries for term 2: it includes entries for S1 and S2, because a leader resends whatever is unacknowledged.]
            §5.1 Leader S1 steps down: it must follow S3, which leads the higher term 2.
            §5.3 S1 overwrites indexes 1–2 with “d”: its own entry from term 1 conflicts with leader S3’s log. The old entries were never committed.
            §5.3 S1 applies “d” at index 1: a follower applies entries only after learning of the leader’s commit.
            The client gets no reply from S1: it cannot know whether “b c” will be committed.
            [§5.2 S2 recognizes S3 as the leader of term 2: followers learn who won from the winner’s own messages.]
            §5.3 S2 overwrites indexes 1–2 with “d”: its own entry from term 1 conflicts with leader S3’s log. The old entries were never committed.
            §5.3 S2 applies “d” at index 1: a follower applies entries only after learning of the leader’s commit.
        "#]],
    );
}

#[test]
fn an_entry_of_an_older_term_is_not_committed_by_counting() {
    assert_narration(
        "cluster 3
         hold
         boot S1 term 2 log a@1 b@2
         boot S2 term 2 log a@1
         boot S3 term 2 log a@1
         timeout S1
         deliver S1->S2
         deliver S2->S1
         deliver S1->S2
         deliver S2->S1
         deliver S1->S2
         deliver S2->S1!
         request \"c\"
         deliver S1->S2
         deliver S2->S1!",
        expect![[r#"
            [§5.3 S1 learns that S2 stores its log up to index 2: a leader’s commitIndex advances only with an entry from the current term.]
            §5.4.2 S1 does not commit index 2 (term 2): a majority stores it, but that alone does not protect an earlier term’s entry from being overwritten. One from term 3 must commit first.
            §5.3, §5.4.2 S1 commits “a b c” at indexes 1–3: with S2, a majority stores index 3 from the current term 3, which also commits earlier entries.
            §5.3 S1 replies to the client: “c” is committed.
        "#]],
    );
}

#[test]
fn a_new_leader_appends_a_no_op() {
    assert_narration(
        "cluster 3
         set no-op on
         hold
         timeout S1
         deliver S1->S2
         deliver S2->S1!
         drop S1->S3
         deliver S1->S2!",
        expect![[r#"
            §5.2 S1 is elected leader of term 1: with S2’s vote it has 2 of 3, a majority.
            [§5.2 S1 appends a no-op entry at index 1 (term 1) and replicates it.]
            [§5.2 S2 recognizes S1 as the leader of term 1: followers learn who won from the winner’s own messages.]
            §5.3 S2 appends “no-op” at index 1: a leader sends each follower whatever its log lacks.
        "#]],
    );
}

#[test]
fn split_votes() {
    assert_narration(
        "cluster 3\nsplit-vote begin!",
        expect![[r#"
            §5.2 A split vote is forced in term 1: S1, S2 and S3 time out together, and each candidate votes for itself.
            §5.2 S1 times out and starts an election for term 1: it votes for itself and requests votes.
            §5.2 S2 times out and starts an election for term 1: it votes for itself and requests votes.
            §5.2 S3 times out and starts an election for term 1: it votes for itself and requests votes.
        "#]],
    );
    assert_narration(
        "cluster 4\nsplit-vote begin!",
        expect![[r#"
            §5.2 A split vote is forced in term 1: S1 and S2 time out together, and the simulator orders the requests so that nobody wins.
            §5.2 S1 times out and starts an election for term 1: it votes for itself and requests votes.
            §5.2 S2 times out and starts an election for term 1: it votes for itself and requests votes.
        "#]],
    );
    assert_narration(
        "cluster 5
         hold
         split-vote begin!
         settle
         timeout S1
         deliver newest S1->S2
         deliver newest S1->S3!
         deliver newest S1->S4!",
        expect![[r#"
            §5.2 A split vote is forced in term 1: S1, S2 and S3 time out together, and the simulator orders the requests so that nobody wins.
            §5.2 S1 times out and starts an election for term 1: it votes for itself and requests votes.
            §5.2 S2 times out and starts an election for term 1: it votes for itself and requests votes.
            §5.2 S3 times out and starts an election for term 1: it votes for itself and requests votes.
            §5.1 Candidate S3 steps down: S1’s higher term 2 makes any server a follower.
            §5.2, §5.4.1 S3 votes for S1: a server’s one vote in term 2 goes to the first candidate whose log is not behind its own.
            §5.2 Term 1 ended without a leader: no candidate won a majority. Randomized timeouts make another split vote unlikely.
            §5.2, §5.4.1 S4 votes for S1: a server’s one vote in term 2 goes to the first candidate whose log is not behind its own.
        "#]],
    );
}

#[test]
fn partitions_and_cut_links() {
    assert_narration(
        "cluster 4
         hold
         split S1 S2 | S3 S4!
         timeout S1
         deliver S1->S3!
         heal!
         cut S1->S2!
         heal S1->S2!",
        expect![[r#"
            The network is partitioned: no side has a running majority, so no server can win a new election or commit a new command.
            [S1’s RequestVote to S3 is lost: the network between them is partitioned.]
            The network is healed: no link is blocked anymore.
            The link from S1 to S2 is cut.
            The link from S1 to S2 is restored.
        "#]],
    );
}

/// The majority side of a partition cannot make progress while too many of its servers are down.
#[test]
fn a_majority_side_with_crashed_servers_cannot_make_progress() {
    assert_narration(
        "cluster 5
         hold
         crash S1
         split S1 S2 S3 | S4 S5!
         heal
         crash S4
         restart S1
         split S1 S2 S3 | S4 S5!",
        expect![[r#"
            The network is partitioned: no side has a running majority, so no server can win a new election or commit a new command.
            The network is partitioned: only S1, S2 and S3 form a majority, so only they can win a new election or commit a new command.
        "#]],
    );
}

#[test]
fn lost_duplicated_and_forged_messages() {
    assert_narration(
        "cluster 3
         set loss 100%
         timeout S1
         step!
         set loss 0%
         set duplication 100%
         timeout S2!
         set heartbeat 60ms!",
        expect![[r#"
            [S1’s RequestVote to S3 is lost: the network dropped it at random.]
            §5.2 S2 times out and starts an election for term 1: it votes for itself and requests votes.
            [The network duplicates messages #3 and #5.]
            The heartbeat interval is now 60 ms: it must stay well below the election timeout.
        "#]],
    );
    assert_narration(
        "cluster 3
         hold
         forge S1->S2 AppendEntries term 1 prev 0@0 entries b@1 c@1 commit 1!
         deliver S1->S2!",
        expect![[r#"
            A message is injected into the network: S1’s AppendEntries to S2.
            [§5.2 S2 recognizes S1 as the leader of term 1: followers learn who won from the winner’s own messages. (The message was injected.)]
            §5.3 S2 appends “b c” at indexes 1–2: a leader sends each follower whatever its log lacks.
            §5.3 S2 applies “b” at index 1: a follower applies entries only after learning of the leader’s commit.
        "#]],
    );
}

#[test]
fn a_single_server_cluster() {
    assert_narration(
        "cluster 1\ntimeout S1!\nrequest \"x\"!\nheartbeat S1!",
        expect![[r#"
            §5.2 S1 is elected leader of term 1: its own vote is a majority.
            §5.3 S1 appends the client’s command “x” at index 1.
            §5.3, §5.4.2 S1 commits “x” at index 1: its own copy completes a majority.
            §5.3 S1 replies to the client: “x” is committed.
            [§5.2 S1 sends no heartbeats: it is the only member.]
        "#]],
    );
}

#[test]
fn captions_on_the_server_cards() {
    assert_captions(
        "cluster 5
         hold
         timeout S3!
         deliver S3->S2!
         deliver S3->S4
         deliver S2->S3!
         deliver S4->S3!
         deliver S3->S2!
         request \"x\"!
         deliver S3->S2!
         deliver S3->S4
         deliver S3->S4
         deliver S2->S3
         deliver S2->S3!
         deliver S4->S3
         deliver S4->S3!
         crash S3!
         restart S3!
         pause S2!
         resume S2!
         timer S2 150ms!
         timeout S1
         deliver newest S1->S4!
         request S1 \"y\"!",
        expect![[r#"
            S3: candidate in term 1 · election timeout (§5.2)
            S2: votes for S3 · not voted yet, log up to date (§5.4.1)
            S3: 2 votes · needs 3 (§5.2)
            S3: leader of term 1 · 3 of 5 votes (§5.2)
            S2: follows S3 · leader of term 1 (§5.2)
            S3: appends “x” at index 1 · client request (§5.3)
            S2: appends “x” · consistency check passed (§5.3)
            S3: matchIndex[S2] = 1 (§5.3)
            S3: commits up to index 1 · stored on a majority (§5.4.2)
            S3: crashes · volatile state lost
            S3: restarts from its persistent state (§5.2)
            S2: paused · incoming messages wait
            S2: resumes
            S2: timer set manually · 150 ms
            S4: denies S1 · voted for S3 (§5.2)
            S1: rejects the client · no known leader (§8)
        "#]],
    );
}
