//! Tests the liveness rules, which cover election timers and nextIndex.

use trace_check::TraceReader;

use super::cases::check;
use super::rules::violations;

const TIMER_STARTS: &str =
    r#"{"server":1,"event":"follower","term":2,"votedFor":2,"time":0,"newTimeout":10}"#;

fn is_overdue_after(between: &str, fields: &str) -> bool {
    let at = |time: u8| format!(r#"{{"server":1,"event":"state","time":{time}{fields}}}"#);
    let trace = [TIMER_STARTS, between, &at(8), &at(16), &at(24)].join("\n");
    violations(&trace).contains(&(5, "timer-runs-out"))
}

#[test]
fn only_the_time_in_which_a_server_kept_logging_counts_against_it() {
    let kinds = |times: &[u8]| {
        let at = |time| format!(r#"{{"server":1,"event":"state","time":{time}}}"#);
        let lines: Vec<String> =
            [TIMER_STARTS.to_owned()].into_iter().chain(times.iter().map(at)).collect();
        let (_, findings) = check(TraceReader::default(), &[("f", lines.join("\n").as_bytes())]);
        let kinds = findings.lines().filter_map(|line| line.split([' ', ':']).nth(2));
        kinds.collect::<Vec<_>>().join(", ")
    };
    assert_eq!(kinds(&[9, 18]), "");
    assert_eq!(kinds(&[9, 18, 27, 36]), "timer-runs-out");
    assert_eq!(kinds(&[50, 51, 100]), "silent-server");
    assert_eq!(kinds(&[9, 50, 59, 68, 77]), "timer-runs-out, silent-server");
}

#[test]
fn a_crash_stops_the_timer() {
    assert!(is_overdue_after("", ""));
    assert!(!is_overdue_after(r#"{"server":1,"event":"crash","time":1}"#, ""));
}

#[test]
fn only_members_must_start_elections() {
    assert!(is_overdue_after("", r#","members":[2,3],"newMembers":[1,2]"#));
    assert!(!is_overdue_after("", r#","members":[2,3]"#));
    assert!(!is_overdue_after(r#"{"server":1,"event":"state","members":[2,3]}"#, ""));
}

#[test]
fn a_stale_request_from_the_chosen_candidate_must_not_reset_the_timer() {
    let request_in_term = |term: u8| {
        violations(&format!(
            r#"{TIMER_STARTS}
            {{"server":1,"event":"receive","from":2,"term":2,"role":"follower","votedFor":2,"newTimeout":10,"message":{{"type":"RequestVote","term":{term}}}}}"#
        ))
    };
    assert_eq!(request_in_term(2), []);
    assert_eq!(request_in_term(1), [(2, "timer-restarts")]);
}

fn wins_after(event: &str, fields: &str) -> String {
    format!(
        r#"{{"server":1,"event":"candidate","term":2,"log":[1],"options":"none"}}
        {{"server":1,"event":"{event}","term":2,"log":[1]}}
        {{"server":1,"event":"leader","term":2,{fields}}}"#
    )
}

#[test]
fn a_candidate_keeps_its_role_through_lines_that_omit_it() {
    let wins = |fields| violations(&wins_after("state", fields));
    assert_eq!(wins(r#""log":[1],"nextIndex":{"2":7}"#), [(3, "next-index")]);
    assert_eq!(wins(r#""log":[1,2]"#), [(3, "option-is-on")]);
}

#[test]
fn the_indexes_of_a_next_index_array_are_server_names() {
    let wins = |fields| violations(&wins_after("candidate", fields));
    assert_eq!(wins(r#""log":[1],"nextIndex":[2,0,2],"members":[0,1,2]"#), []);
    assert_eq!(wins(r#""log":[1],"nextIndex":[2,0,7],"members":[0,1,2]"#), [(3, "next-index")]);
    assert_eq!(wins(r#""log":[1],"nextIndex":[0,2,2,2],"members":[1,2,3]"#), []);
    assert_eq!(wins(r#""log":[1],"nextIndex":[0,2,2]"#), []);
    assert_eq!(wins(r#""log":[1],"nextIndex":[2,2,2,0,0],"members":[0,1,2]"#), []);
    assert_eq!(wins(r#""log":[1],"nextIndex":[7,2,2,0],"members":[0,1,2]"#), [(3, "next-index")]);
    assert_eq!(wins(r#""log":[1],"nextIndex":{"0":0,"2":2,"4":1},"members":[1,2,3]"#), []);
    assert_eq!(wins(r#""log":[1],"nextIndex":{"0":7}"#), [(3, "next-index")]);
}
