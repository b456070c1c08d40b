//! Tests the formats of etcd, CCF and TiKV. The sample lines are modeled on those systems' real
//! logs and source code.

use expect_test::expect;
use trace_check::{ObservedRun, is_known};

use super::rules::violations;

#[test]
fn an_object_with_numeric_values_is_not_mistaken_for_a_vector_clock() {
    assert!(!is_known(r#"{"msg":{"node":"0","packet":{"msg":3,"term":1}}}"#));
    assert!(!is_known("S1 is in term 3 {\"term\":3}\nS2 is in term 3 {\"term\":3}"));
    assert!(is_known(r#"{"host":"a","clock":{"a":1}}"#));
}

#[test]
fn an_etcd_crash_rolls_back_to_the_last_ready() {
    let line = |(name, term, role): (&str, u8, &str)| {
        format!(
            r#"{{"event":{{"name":"{name}","nid":"1","state":{{"term":{term},"vote":"1","commit":0}},"role":"State{role}"}}}}"#
        )
    };
    let restarts_in = |term| {
        let lines = [
            ("Ready", 2, "Follower"),
            ("BecomeCandidate", 3, "Candidate"),
            ("InitState", 0, "Follower"),
            ("BecomeFollower", term, "Follower"),
        ];
        violations(&lines.map(line).join("\n"))
    };
    assert_eq!(restarts_in(2), []);
    assert_eq!(restarts_in(1), [(4, "term-never-falls")]);
}

#[test]
fn an_etcd_log_without_vote_requests_counts_the_servers_that_replied() {
    let election = |reply_of_c: &str| {
        let lines = [
            "a became candidate at term 2",
            "a received MsgVoteResp from a at term 2",
            "a received MsgVoteResp rejection from b at term 2",
            &format!("a received {reply_of_c} from c at term 2"),
            "a became leader at term 2",
        ];
        violations(&lines.map(|line| format!("raft2026/01/01 10:00:00 INFO: {line}")).join("\n"))
    };
    assert_eq!(election("MsgVoteResp"), []);
    assert_eq!(election("MsgVoteResp rejection"), [(5, "majority-elects")]);
}

/// Builds a CCF trace of a two-server cluster. Server 0 receives a vote reply with the fields in
/// `vote`, becomes leader, receives an acknowledgment of entry 2, and commits up to `commit`.
fn ccf(vote: &str, commit: u8) -> String {
    let line = |(function, role, commit, rest): (&str, &str, u8, &str)| {
        format!(
            r#"{{"tag":"raft_trace","msg":{{"function":"{function}","state":{{"node_id":"0","leadership_state":"{role}","current_view":2,"commit_idx":{commit}}}{rest}}}}}"#
        )
    };
    let packet = |fields: &str| format!(r#","from_node_id":"1","packet":{{"term":2,{fields}}}"#);
    let reply = |fields| packet(&format!(r#""msg":"raft_request_vote_response",{fields}"#));
    let accepts = packet(r#""msg":"raft_append_entries_response","success":"OK","last_log_idx":2"#);
    [
        ("become_candidate", "Candidate", 0, ""),
        ("recv_request_vote_response", "Candidate", 0, &reply(r#""vote_granted":false"#)),
        ("recv_request_vote_response", "Candidate", 0, &reply(vote)),
        ("become_leader", "Leader", 0, ""),
        ("recv_append_entries_response", "Leader", 0, &accepts),
        ("replicate", "Leader", commit, ""),
    ]
    .map(line)
    .join("\n")
}

#[test]
fn ccf_votes_and_acknowledgments_are_counted_but_pre_votes_are_not() {
    assert_eq!(violations(&ccf(r#""vote_granted":true"#, 2)), []);
    assert_eq!(violations(&ccf(r#""vote_granted":true"#, 3)), [(6, "majority-commits")]);
    let pre_vote = ccf(r#""vote_granted":true,"election_type":"PreVote""#, 2);
    assert_eq!(violations(&pre_vote), [(4, "majority-elects")]);
}

#[test]
fn the_2023_ccf_format_is_read() {
    let trace = r#"{"tag":"tla","msg":{"event":{"function":"become_candidate"},"leadership":"Candidate","state":{"commit_idx":0,"current_view":1,"my_node_id":"0"}}}
        {"tag":"tla","msg":{"event":{"function":"recv_request_vote_response"},"from":"1","paket":{"msg":4,"term":1,"vote_granted":false},"state":{"commit_idx":0,"current_view":1,"my_node_id":"0"}}}
        {"tag":"tla","msg":{"event":{"function":"become_leader"},"leadership":"Leader","state":{"commit_idx":0,"current_view":1,"my_node_id":"0"}}}
        {"tag":"tla","msg":{"event":{"function":"append"},"state":{"commit_idx":0,"current_view":0,"my_node_id":"0"}}}"#;
    assert_eq!(violations(trace), [(3, "majority-elects")]);
    assert_eq!(violations(&trace.replace("false", "true")), []);
}

const TIKV: &str = r#"[2024/01/02 10:00:00.100 +00:00] [INFO] [raft.rs:1] ["became follower at term 5"] [term=5] [raft_id=3] [region_id=2]
[2024/01/02 10:00:00.100 +00:00] [INFO] [raft.rs:2] [newRaft] [peers="Configuration { incoming: Configuration { voters: {3, 4} }, outgoing: Configuration { voters: {} } }"] ["last term"=5] ["last index"=8] [applied=5] [commit=7] [term=5] [raft_id=3] [region_id=2]
[2024/01/02 10:00:01.000 +00:00] [INFO] [raft.rs:3] ["became pre-candidate at term 5"] [term=5] [raft_id=3] [region_id=2]
[2024/01/02 10:00:01.001 +00:00] [INFO] [raft.rs:4] ["[logterm: 5, index: 7, vote: 4] cast vote for 3 [logterm: 5, index: 8] at term 5"] ["msg type"=MsgRequestPreVote] [raft_id=4] [region_id=2]
[2024/01/02 10:00:01.002 +00:00] [INFO] [raft.rs:5] ["became candidate at term 6"] [term=6] [raft_id=3] [region_id=2]
[2024/01/02 10:00:01.003 +00:00] [INFO] [raft.rs:4] ["[logterm: 5, index: 7, vote: 0] cast vote for 3 [logterm: 5, index: 8] at term 6"] ["msg type"=MsgRequestVote] [raft_id=4] [region_id=2]
[2024/01/02 10:00:01.004 +00:00] [INFO] [raft.rs:6] ["became leader at term 6"] [term=6] [raft_id=3] [region_id=2]
[2024/01/02 10:00:01.005 +00:00] [INFO] [raft.rs:6] ["became leader at term 6"] [term=6] [raft_id=9] [region_id=8]"#;

#[test]
fn tikv_elections_are_checked() {
    let run = ObservedRun::of(TIKV);
    assert_eq!((run.len(), run.violations().len()), (7, 0));
    assert!(run.report().runs.iter().map(|run| run.group.as_deref()).eq([Some("2"), Some("8")]));
    let start = run.at(1).expect("the line exists");
    let state = start.state("3").expect("the server is known");
    assert_eq!((state.term, state.commit, state.members[0].len()), (Some(5), Some(7), 2));
    assert_eq!(start.time.as_deref(), Some("10:00:00.100"));
    assert_eq!(violations(&TIKV.replace("index: 7", "index: 9")), [(6, "up-to-date-vote")]);
    assert_eq!(violations(&TIKV.replace("vote: 0", "vote: 4")), [(6, "vote-once")]);
    let other_layouts = r#"[2024-01-02T10:00:00.100Z INFO  raft::raft] became leader at term 1, raft_id: 7, term: 1
        {"message":"became leader at term 1","term":1,"raft_id":8}
        {"message":"switched to configuration","config":"voters: {7, 8, 9}","raft_id":8}"#;
    assert_eq!(violations(other_layouts), [(2, "election-safety")]);
}

#[test]
fn the_number_of_members_is_limited() {
    let members: Vec<usize> = (0..3_000).collect();
    let trace = format!(r#"{{"server":1,"event":"leader","members":{members:?}}}"#);
    expect!["1: the trace has more than the limit of 1000 servers"]
        .assert_eq(&super::formats::error_message(&trace));
}
