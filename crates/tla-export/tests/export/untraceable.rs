//! Tests the error messages for scripts that cannot be exported as a `raft.tla` trace.

use expect_test::expect;

use super::play::traced;

/// Returns the errors of scripts that are valid but cannot be traced, one per line.
#[track_caller]
fn errors(scripts: &[&str]) -> String {
    scripts.iter().map(|it| traced(it).expect_err("the script is untraceable") + "\n").collect()
}

/// Returns the errors for each line when it follows a traceable setup.
fn errors_after_setup(lines: &[&str]) -> String {
    lines.iter().map(|line| errors(&[&format!("cluster 3\nset max-entries 1\n{line}")])).collect()
}

#[test]
fn batches_are_rejected() {
    // In the first script, the default max-entries is still in effect when the run starts. No line
    // is at fault, so the error points to the first line that produces a record.
    let scripts = [
        "cluster 3\nhold\ntimeout S1\nset max-entries 1",
        "cluster 3\nset max-entries 2",
        "cluster 3\nset max-entries 1\nuntil leader\nset max-entries 3",
    ];
    expect![[r#"
        3: cannot trace this run: raft.tla sends one entry at a time, but max-entries is 100; set it to 1 at the start of the script
        2: cannot trace this run: raft.tla sends one entry at a time, but max-entries is 2; set it to 1 at the start of the script
        4: cannot trace this run: raft.tla sends one entry at a time, but max-entries is 3; set it to 1 at the start of the script
    "#]].assert_eq(&errors(&scripts));
}

#[test]
fn no_op_entries_are_rejected() {
    expect![[r#"
        3: cannot trace this run: raft.tla has no no-op entries; leave no-op off
    "#]]
    .assert_eq(&errors_after_setup(&["set no-op on\nuntil leader"]));
    assert!(traced("cluster 3\nset max-entries 1\nset no-op off\nuntil leader").is_ok());
}

#[test]
fn events_without_an_action_are_rejected() {
    let lines = [
        "forge S1->S2 RequestVoteReply term 2 granted",
        "boot S2 term 7",
        "seed 1\ntimeout S1\nsettle\nuntil leader\nmembers S1 S2",
        "seed 1\ntimeout S1\nsettle\nuntil leader\nread",
        "seed 1\ntimeout S1\nsettle\ntransfer S1 S2",
    ];
    expect![[r#"
        3: cannot trace this run: raft.tla has no action for "0.000ms  forged S1->S2 #1 RequestVoteReply term 2 granted"
        3: cannot trace this run: raft.tla has no action for "0.000ms  S2 starts from the given persistent state [Start §5.2]"
        7: cannot trace this run: raft.tla has no action for "0.000ms  S1 is asked to change the voters to S1 S2"
        7: cannot trace this run: raft.tla has no action for "0.000ms  a client sends read 1 to S1"
        6: cannot trace this run: raft.tla has no action for "0.000ms  S1 is asked to transfer leadership to S2"
    "#]].assert_eq(&errors_after_setup(&lines));
}

#[test]
fn a_second_cluster_is_rejected_once_the_first_has_run() {
    let script = "cluster 5\nset max-entries 1\ncluster 3\ntimeout S1";
    assert_eq!(traced(script).map(|lines| lines.len()), Ok(3));
    expect![[r#"
        5: cannot trace this run: a trace covers one cluster, and this line starts another
    "#]]
    .assert_eq(&errors(&[&format!("{script}\ncluster 4")]));
}

#[test]
fn extensions_and_disabled_rules_are_rejected() {
    let lines = [
        "set pre-vote on",
        "set check-quorum on",
        "set snapshot-at 3",
        "set client-retry 50ms",
        "break vote-once",
    ];
    expect![[r#"
        3: cannot trace this run: raft.tla does not model `pre-vote on`
        3: cannot trace this run: raft.tla does not model `check-quorum on`
        3: cannot trace this run: raft.tla does not model `snapshot-at 3`
        3: cannot trace this run: raft.tla does not model `client-retry 50ms`
        3: cannot trace this run: raft.tla requires the rule vote-once, which is disabled
    "#]]
    .assert_eq(&errors_after_setup(&lines));
}
