//! Tests the mapping of individual simulator steps to `raft.tla` actions.

use serde_json::{Value, json};

use super::play::lines;
use super::raft_tla::check;

/// Runs a script in which messages are delivered only on command, replays its trace against the
/// model and returns the trace.
#[track_caller]
fn checked_trace(servers: usize, script: &str) -> Vec<Value> {
    let lines = lines(&format!("cluster {servers}\nset max-entries 1\nhold\n{script}"));
    if let Err((number, rejected)) = check(servers, &lines) {
        panic!("line {number}: {rejected}");
    }
    lines
}

/// Returns the action of each line.
fn names(lines: &[Value]) -> Vec<&str> {
    lines.iter().filter_map(|line| line["e"].as_str()).collect()
}

fn last(lines: &[Value]) -> &Value {
    lines.last().expect("the trace is not empty")
}

#[test]
fn the_timeout_line_includes_the_candidates_own_vote() {
    let lines = checked_trace(2, "timeout S1");
    assert_eq!(names(&lines), ["Timeout", "Send"]);
    let candidate = json!({"term": 2, "role": "candidate", "voted": "s1", "log": [], "commit": 0});
    assert_eq!(lines[0]["st"], candidate);
}

#[test]
fn a_single_server_wins_and_commits_in_separate_lines() {
    let lines = checked_trace(1, "timeout S1\nrequest \"a\"");
    assert_eq!(names(&lines), ["Timeout", "BecomeLeader", "Propose", "Commit"]);
    let commits: Vec<_> = lines.iter().map(|line| &line["st"]["commit"]).collect();
    assert_eq!(commits, [0, 0, 0, 1]);
}

#[test]
fn the_deciding_vote_is_received_by_a_candidate() {
    let lines = checked_trace(3, "timeout S1\ndeliver S1->S2\ndeliver S2->S1");
    assert_eq!(names(&lines[4..]), ["Recv", "BecomeLeader", "Send", "Send"]);
    let roles: Vec<_> = lines[4..6].iter().map(|line| &line["st"]["role"]).collect();
    assert_eq!(roles, ["candidate", "leader"]);
}

#[test]
fn a_reply_is_received_before_the_leader_commits() {
    let lines =
        checked_trace(2, "timeout S1\nsettle\nrequest \"a\"\ndeliver S1->S2\ndeliver S2->S1");
    let end = &lines[lines.len() - 3..];
    assert_eq!(names(end), ["Recv", "Recv", "Commit"]);
    let commits: Vec<_> = end.iter().map(|line| &line["st"]["commit"]).collect();
    assert_eq!(commits, [0, 0, 1]);
}

#[test]
fn a_follower_commits_and_replaces_entries_within_a_recv_line() {
    let lines = checked_trace(
        3,
        "timeout S1
         deliver S1->S2
         deliver S2->S1
         drop all
         request \"a\"
         drop all
         request \"b\"
         drop all
         timeout S2
         timeout S2
         deliver newest S2->S3
         deliver S3->S2
         request \"c\"
         deliver newest S2->S3
         deliver S3->S2
         deliver newest S2->S1
         heartbeat S2
         deliver newest S2->S1",
    );
    let st = json!({"term": 4, "role": "follower", "voted": "nil", "log": [4], "commit": 1});
    assert_eq!(last(&lines)["st"], st);
    assert!(lines.iter().any(|line| line["i"] == "s1" && line["st"]["log"] == json!([2, 2])));
}

#[test]
fn the_commit_index_in_a_message_is_capped_at_its_last_entry() {
    let lines = checked_trace(
        3,
        "timeout S1
         settle
         request \"a\"
         drop S1->S3
         settle
         request \"b\"
         deliver newest S1->S3",
    );
    let sent: Vec<_> = lines.iter().rev().take(3).map(|line| &line["m"]).collect();
    assert_eq!((&sent[1]["to"], &sent[1]["commit"]), (&json!("s3"), &json!(1)));
    assert_eq!(sent[0], sent[1]);
    // S3 is sent the first entry, so the message's commit index is capped at 1.
    assert_eq!((&sent[0]["prevIndex"], &sent[0]["entries"]), (&json!(0), &json!([2])));
}

#[test]
fn a_crash_appears_only_as_a_restart() {
    let before = "timeout S1\nsettle\nrequest \"a\"\nsettle";
    assert_eq!(checked_trace(2, before), checked_trace(2, &format!("{before}\ncrash S1")));
    let lines = checked_trace(2, &format!("{before}\ncrash S1\nrestart S1"));
    assert_eq!(lines.len(), checked_trace(2, before).len() + 1);
    let st = json!({"term": 2, "role": "follower", "voted": "s1", "log": [2], "commit": 0});
    assert_eq!(*last(&lines), json!({"e": "Restart", "i": "s1", "st": st}));
}

#[test]
fn a_message_to_a_crashed_server_is_dropped() {
    let lines = checked_trace(2, "timeout S1\ncrash S2\ndeliver S1->S2");
    assert_eq!(names(&lines), ["Timeout", "Send", "Drop"]);
    assert_eq!(*last(&lines), json!({"e": "Drop", "i": "s2", "m": lines[1]["m"]}));
}

/// Leader S1 knows that S2 has two entries, and then receives a duplicate acknowledgment of the
/// first.
const LATE_ACKNOWLEDGMENT: &str = "timeout S1
    deliver S1->S2
    deliver S2->S1
    drop all
    request \"a\"
    request \"b\"
    deliver S1->S2
    duplicate S2->S1
    deliver S2->S1
    deliver newest S1->S2
    deliver newest S2->S1
    deliver S2->S1";

/// Leader S1 knows that S2 has its entry, and then receives an old rejection.
const LATE_REJECTION: &str = "timeout S1
    settle
    request \"a\"
    drop all
    crash S1
    restart S1
    timeout S1
    deliver S1->S2
    deliver S2->S1
    deliver S1->S2
    duplicate S2->S1
    deliver S2->S1
    deliver newest S1->S2
    deliver newest S2->S1
    deliver S2->S1";

/// Leader S1 receives S2's rejection of a message from an earlier term.
const OLD_TERM_REJECTION: &str = "timeout S1
    settle
    request \"a\"
    crash S1
    restart S1
    timeout S1
    deliver S1->S2 RequestVote
    deliver S2->S1
    deliver S1->S2 AppendEntries
    deliver S2->S1";

/// If a stale reply were traced as a `Recv`, `raft.tla` would move nextIndex back and then reject
/// the leader's next message.
#[test]
fn a_stale_reply_is_traced_as_a_drop() {
    for script in [LATE_ACKNOWLEDGMENT, LATE_REJECTION, OLD_TERM_REJECTION] {
        let late = checked_trace(2, script).len() - 1;
        let mut lines = checked_trace(2, &format!("{script}\nheartbeat S1"));
        let (e, mtype) = (&lines[late]["e"], &lines[late]["m"]["mtype"]);
        assert_eq!((e, mtype), (&json!("Drop"), &json!("aer")), "{script}");
        lines[late] = json!({
            "e": "Recv", "i": "s1", "m": lines[late]["m"], "st": lines[late + 1]["st"],
        });
        let rejected = check(2, &lines).err();
        assert_eq!(rejected.map(|(number, _)| number), Some(late + 2), "{script}");
    }
}

/// This is the only case in which the simulator's state differs from the specification's:
/// `raft.tla` would lower the commit index to 0.
#[test]
fn an_old_message_does_not_lower_the_commit_index() {
    let lines = checked_trace(
        2,
        "timeout S1
         settle
         request \"a\"
         duplicate S1->S2
         deliver S1->S2
         deliver S2->S1
         heartbeat S1
         deliver newest S1->S2
         deliver S1->S2",
    );
    let (message, st) = (&last(&lines)["m"], &last(&lines)["st"]);
    assert_eq!((&message["commit"], &st["commit"]), (&json!(0), &json!(1)));
}
