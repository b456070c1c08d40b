//! Tests the warnings about a cluster that makes no progress. Each test also has a similar trace
//! that must not cause a warning.

use trace_check::ObservedRun;

fn stalls(trace: &str) -> Vec<String> {
    let run = ObservedRun::of(trace);
    assert!(run.violations().is_empty(), "{:?}", run.violations());
    run.report().warnings.iter().map(|warning| warning.kind.clone()).collect()
}

fn line(server: u8, event: &str, fields: &str) -> String {
    format!("{{\"server\":{server},\"event\":\"{event}\",{fields}}}\n")
}

fn append(prev: u8, log: &str) -> String {
    let message =
        format!(r#"{{"type":"AppendEntries","term":2,"prevLogIndex":{prev},"prevLogTerm":1}}"#);
    line(2, "receive", &format!(r#""from":1,"term":2,"log":{log},"message":{message}"#))
}

fn reply(success: bool, commit: u8) -> String {
    let message =
        format!(r#"{{"type":"AppendEntriesReply","term":2,"success":{success},"matchIndex":2}}"#);
    line(
        1,
        "receive",
        &format!(
            r#""from":2,"term":2,"role":"leader","log":[1,2],"commit":{commit},"message":{message}"#
        ),
    )
}

#[test]
fn repeated_rejections_count_only_if_the_leader_ignores_them() {
    let stuck = (append(1, "[]") + &reply(false, 0)).repeat(15);
    assert_eq!(stalls(&stuck), ["repeated-rejection"]);
    assert_eq!(stalls(&(stuck + &append(0, "[]"))), [""; 0]);
    let burst = append(1, "[]").repeat(15) + &reply(false, 0).repeat(15);
    assert_eq!(stalls(&burst), [""; 0]);
}

#[test]
fn elections_without_a_winner_count_only_if_a_majority_takes_part() {
    let start = [1, 2, 3].map(|server| line(server, "restart", r#""term":0"#)).concat();
    let elections = |servers: u8| -> String {
        (1..=12)
            .map(|term| line(1 + term % servers, "candidate", &format!(r#""term":{term}"#)))
            .collect()
    };
    assert_eq!(stalls(&(start.clone() + &elections(3))), ["no-leader"]);
    assert_eq!(stalls(&(start.clone() + &elections(1))), [""; 0]);
    assert_eq!(stalls(&(start + &elections(3) + &line(1, "leader", r#""term":12"#))), [""; 0]);
}

#[test]
fn an_election_is_won_even_if_the_leader_does_not_repeat_its_term() {
    let elections = |role: &str| -> String {
        let election = |term: u8| {
            line(term % 3, "candidate", &format!(r#""term":{term}"#))
                + &line(term % 3, "state", &format!(r#""role":"{role}""#))
        };
        (1..=12).map(election).collect()
    };
    assert_eq!(stalls(&elections("leader")), [""; 0]);
    assert_eq!(stalls(&elections("follower")), ["no-leader"]);
}

#[test]
fn a_partition_that_heals_is_not_a_stall() {
    let trace = |is_delivered: bool| -> String {
        let election = |term: u8| {
            let request = format!(
                r#""from":{},"term":{term},"message":{{"type":"RequestVote","term":{term}}}"#,
                1 + term % 3
            );
            let delivery =
                (is_delivered || term == 1).then(|| line(1 + (term + 1) % 3, "receive", &request));
            line(1 + term % 3, "candidate", &format!(r#""term":{term}"#))
                + &delivery.unwrap_or_default()
        };
        (1..=42).map(election).chain([line(1, "leader", r#""term":42"#)]).collect()
    };
    assert_eq!(stalls(&trace(true)), ["no-leader"]);
    assert_eq!(stalls(&trace(false)), [""; 0]);
}

#[test]
fn a_replicated_entry_that_is_never_committed_is_a_stall() {
    let stuck = reply(true, 0).repeat(25);
    assert_eq!(stalls(&stuck), ["never-committed"]);
    assert_eq!(stalls(&(stuck + &reply(true, 2))), [""; 0]);
}

#[test]
fn an_election_is_a_pre_vote_only_if_the_trace_shows_it() {
    let rounds = |event, fields| line(1, event, fields).repeat(12);
    let (with_term, without_term) = (r#""term":3"#, r#""commit":0"#);
    assert_eq!(stalls(&rounds("candidate", without_term)), [""; 0]);
    let start = line(1, "restart", with_term);
    assert_eq!(stalls(&(start + &rounds("candidate", without_term))), [""; 0]);
    assert_eq!(stalls(&rounds("pre-candidate", with_term)), ["no-leader"]);
    assert_eq!(stalls(&rounds("pre-candidate", without_term)), ["no-leader"]);
    let majority = [2, 3].map(|server| line(server, "restart", without_term)).concat();
    assert_eq!(stalls(&(majority + &rounds("pre-candidate", without_term))), [""; 0]);
}

#[test]
fn only_a_certain_majority_should_have_committed() {
    let starts =
        |count| (1..=count).map(|server| line(server, "state", r#""term":2"#)).collect::<String>();
    let put = |client| {
        line(1, "receive", &format!(r#""from":"{client}","term":2,"message":{{"type":"Put"}}"#))
    };
    let (clients, replies) = (put("a") + &put("b"), reply(true, 1).repeat(70));
    assert_eq!(stalls(&(starts(3) + &clients + &replies)), ["never-committed"]);
    assert!(stalls(&(starts(5) + &clients + &replies)).is_empty());
    assert_eq!(stalls(&(starts(5) + "[...]\n" + &replies)), ["omitted-lines"]);

    let tester = "{\"server\":\"tester\",\"event\":\"state\"}\n";
    assert_eq!(stalls(&(starts(3) + tester + &replies)), ["never-committed"]);
    let five = line(2, "state", r#""term":2,"members":[1,2,3,4,5]"#);
    assert!(stalls(&(five + &replies)).is_empty());
    assert!(stalls(&(starts(3) + &reply(true, 1).repeat(2) + &starts(5) + &replies)).is_empty());
    let interrupted = starts(3) + &replies + "[...]\n" + &reply(true, 1);
    assert_eq!(stalls(&interrupted), ["never-committed", "omitted-lines"]);
}
