//! Unreported state is left open: the possible states, and the bound on their number.

use observed::{MAX_STATES, ObservedRun};
use text::Texts;

const FOLLOWER: &str = r#""event":"follower","term":1,"votedFor":null,"log":[],"commit":0"#;

/// Lines of server 1.
fn run(is_complete: bool, lines: &[&str]) -> ObservedRun {
    let line = |line| format!("{{\"server\":1,\"complete\":{is_complete},{line}}}\n");
    let run = ObservedRun::of(&lines.iter().map(line).collect::<String>());
    assert_eq!(run.progress().mistake, None);
    run
}

fn found(is_complete: bool, lines: &[&str]) -> Vec<String> {
    let (run, texts) = (run(is_complete, lines), Texts::english());
    run.breaches().iter().map(|(_, it)| format!("{}: {}", it.line, it.sentence(&texts))).collect()
}

/// It gets the entry behind this one, and says nothing of its state.
fn gets_entry(prev: usize) -> String {
    format!(
        r#""event":"receive","from":2,"message":{{"type":"AppendEntries","term":1,"prevLogIndex":{prev},"prevLogTerm":1,"entries":[1],"leaderCommit":0}}"#
    )
}

#[test]
fn a_log_is_followed_through_lines_that_do_not_tell_it() {
    let first = gets_entry(0) + r#","term":1,"role":"follower","log":[1]"#;
    let ends = |end: u8| {
        let last = format!(r#"{},"term":1,"lastIndex":{end}"#, gets_entry(7));
        found(false, &[&first, &gets_entry(1), &last])
    };
    assert!(ends(1).is_empty() && ends(2).is_empty());
    assert_eq!(ends(8), ["3: server 1 has log = 8 + [], where Figure 2 leads to [1, 1] | [1]"]);
}

#[test]
fn an_answer_says_which_state_it_was() {
    let accepts = r#""event":"send","to":2,"message":{"type":"AppendEntriesReply","term":1,"success":true,"matchIndex":1}"#;
    let restarts = r#""event":"restart","log":[]"#;
    assert!(found(true, &[FOLLOWER, &gets_entry(0), restarts]).is_empty());
    let lost = found(true, &[FOLLOWER, &gets_entry(0), accepts, restarts]);
    assert_eq!(lost, ["4: server 1 has log = [], where Figure 2 leads to [1]"]);
    let lies = found(true, &[FOLLOWER, &gets_entry(3), accepts]);
    assert_eq!(lies, ["3: server 1 sends 2 a message that does not fit its own state"]);
}

#[test]
fn only_in_a_complete_trace_every_change_needs_its_cause_and_the_check_goes_on() {
    for (line, wrong) in [
        (r#""event":"candidate","term":3"#, "term = 3, where Figure 2 leads to 2"),
        (r#""event":"vote","votedFor":2"#, "votedFor = 2, where Figure 2 leads to null"),
        (r#""event":"append","log":[1]"#, "log = [1], where Figure 2 leads to []"),
        (r#""event":"commit","commit":1"#, "commit = 1, where Figure 2 leads to 0"),
    ] {
        let lines = [FOLLOWER, line, r#""event":"timer""#];
        assert!(found(false, &lines).is_empty(), "{line}");
        assert_eq!(found(true, &lines), [format!("2: server 1 has {wrong}")]);
    }
}

#[test]
fn the_options_of_raft_are_allowed_in_a_complete_trace() {
    let lines = [
        FOLLOWER,
        r#""event":"receive","from":2,"message":{"type":"InstallSnapshot"},"logFrom":5,"log":[],"commit":4"#,
        r#""event":"timer","role":"pre-candidate","term":1"#,
        r#""event":"send","to":2,"message":{"type":"PreVote","term":2}"#,
        r#""event":"receive","from":2,"message":{"type":"PreVoteReply","term":2}"#,
        r#""event":"candidate","term":2,"members":[1]"#,
        // A no-op, a batch with a new member, a snapshot, check quorum, a commit index on the disk.
        r#""event":"leader","term":2,"logFrom":5,"log":[2],"commit":5"#,
        r#""event":"append","logFrom":5,"log":[2,2,2],"members":[1,2]"#,
        r#""event":"state","logFrom":6,"log":[2,2]"#,
        r#""event":"follower","term":2"#,
        r#""event":"restart","commit":5"#,
    ];
    assert_eq!(found(true, &lines), [""; 0]);
}

#[test]
fn running_out_of_bound_is_said_and_is_no_breach() {
    let entries: Vec<String> = (0..2 * MAX_STATES).map(gets_entry).collect();
    let lines: Vec<&str> =
        [FOLLOWER].into_iter().chain(entries.iter().map(String::as_str)).collect();
    let within = run(true, &lines[..MAX_STATES]).progress().summary;
    assert_eq!((within.most_states, within.caveat(&Texts::english())), (MAX_STATES, None));
    let beyond = run(true, &lines).progress().summary;
    let said = beyond.caveat(&Texts::english()).expect("it is said");
    assert!(beyond.breaches == 0 && said.contains("first at line 65."), "{said}");
}
