//! The checks, values and results that the step inspector shows.

use std::collections::BTreeSet;

use cluster::{Cluster, Command, EventKind, NetworkEvent, Settings};
use expect_test::{Expect, expect};
use explain::{Condition, Field, Inspection, Verdict, inspect_message, inspect_step};
use raft::Message;
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use test_support::s;
use text::Texts;

use super::support::{assert_lines, explanations, marked_steps, where_s1_leads};

fn inspections(script: &str) -> Vec<Inspection> {
    let texts = Texts::english();
    marked_steps(script).iter().map(|it| inspect_step(&texts, &it.before, &it.events)).collect()
}

fn describe(inspection: &Inspection) -> Vec<String> {
    let list = |fields: &[Field]| {
        fields.iter().map(|it| format!(" [{} {}]", it.name, it.value)).collect::<String>()
    };
    let Inspection { title, section, fields, checks, result, timer, changes, remark } = inspection;
    let checks = checks.iter().map(|check| {
        let mark = if check.is_deciding { '>' } else { ' ' };
        let name = &check.finding;
        format!("{mark} {:?}: {name} | {}", check.verdict, check.values)
    });
    let header = format!("{title}{} {section}", list(fields));
    let footer = format!("= {result}{} {remark}", list(changes));
    let timer = (!timer.is_empty()).then(|| format!("  {timer}"));
    let lines = [header].into_iter().chain(checks).chain([footer]).chain(timer);
    lines.map(|line| line.trim_end().to_owned()).collect()
}

#[track_caller]
fn assert_inspections(script: &str, expected: Expect) {
    assert_lines(inspections(script).iter().flat_map(describe), expected);
}

#[test]
fn an_election() {
    assert_inspections(
        "cluster 5\nhold\ntimeout S1!\ntimeout S2
         deliver S1->S3!\ndeliver S2->S3!\ndeliver S3->S1!\ndeliver S3->S2!
         deliver S1->S4\ndeliver S4->S1!\ndrop S2->S5!\ncrash S1!",
        expect![[r#"
            S1: election timeout §5.2
            > Passed: Election timer expired | forced
            = Becomes candidate · Sends RequestVote to S2, S3, S4 and S5 [currentTerm 1] [votedFor S1]
            S1 → S3 RequestVote [term 1] [lastLogIndex 0] [lastLogTerm 0] §5.2, §5.4.1
              Passed: Term is higher | 1 > 0, moves to term 1
              Passed: No other vote in this term | votedFor = null
            > Passed: Candidate’s log is up to date | same term, last index 0 = 0
            = Reply: voteGranted = true, term = 1 [currentTerm 1] [votedFor S1]
              Election timer reset
            S2 → S3 RequestVote [term 1] [lastLogIndex 0] [lastLogTerm 0] §5.2
              Passed: Term is not stale | 1 = 1
            > Failed: Already voted in this term | votedFor = S1
            = Reply: voteGranted = false, term = 1
              Election timer not reset
            S3 → S1 RequestVote reply [term 1] [voteGranted true] §5.2
              Passed: Term is not stale | 1 = 1
              Passed: Election is still open | candidate
              Passed: Vote is granted | voteGranted = true
            > Unmet: No majority of votes | 2 of 5, needs 3
            = Nothing is sent
            S3 → S2 RequestVote reply [term 1] [voteGranted false] §5.2
              Passed: Term is not stale | 1 = 1
              Passed: Election is still open | candidate
            > Unmet: Vote is denied | voteGranted = false
            = Nothing is sent
            S4 → S1 RequestVote reply [term 1] [voteGranted true] §5.2
              Passed: Term is not stale | 1 = 1
              Passed: Election is still open | candidate
              Passed: Vote is granted | voteGranted = true
            > Passed: Majority of votes | 3 of 5, needs 3
            = Becomes leader · Sends AppendEntries to S2, S3, S4 and S5
            S2 → S5 RequestVote [term 1] [lastLogIndex 0] [lastLogTerm 0]
            > Failed: Message is lost | dropped
            = S5 never sees the message
            S1 crashes
            =  It loses its volatile state. Its term, vote and log are on disk.
        "#]],
    );
}

#[test]
fn replication_and_commit() {
    assert_inspections(
        &where_s1_leads(
            "request S2 \"a\"!\ndeliver S1->S2!\ndeliver S2->S1!\nsettle\nheartbeat S1!\ndeliver S1->S2!",
        ),
        expect![[r#"
            Client → S1: command [command a] §5.3
            > Passed: Is the leader | leader
            = Sends AppendEntries to S2 and S3 [lastLogIndex 1]
            S1 → S2 AppendEntries [term 1] [prevLogIndex 0] [prevLogTerm 0] [entries [a]] [leaderCommit 0] §5.3
              Passed: Term is not stale | 1 = 1
              Passed: Log matches at prevLogIndex | start of the log
              Passed: No conflicting entries |
            > Passed: Has new entries | appends a at index 1
              Unmet: Nothing new to apply | leaderCommit 0 = 0
            = Reply: success = true, term = 1 [lastLogIndex 1]
            S2 → S1 AppendEntries reply [term 1] [success true] [matchIndex 1] §5.3, §5.4.2
              Passed: Term is not stale | 1 = 1
              Passed: Is the leader | leader
              Passed: Follower accepted | success = true
            > Passed: Stored on a majority | index 1: 2 of 3, needs 2
              Passed: Entry is from the current term | 1 = 1
            = Replies to the client [matchIndex[S2] 1] [nextIndex[S2] 2] [commitIndex 1]
            S1: heartbeat timer §5.2
            > Passed: Is the leader | leader
            = Sends AppendEntries to S2 and S3
            S1 → S2 AppendEntries [term 1] [prevLogIndex 1] [prevLogTerm 1] [entries []] [leaderCommit 1] §5.3
              Passed: Term is not stale | 1 = 1
              Passed: Log matches at prevLogIndex | index 1: term 1 = 1
            > Passed: Leader has committed more | leaderCommit 1 > 0
            = Reply: success = true, term = 1 [commitIndex 1]
        "#]],
    );
}

#[test]
fn a_stale_log_is_denied_a_vote_and_then_overwritten() {
    assert_inspections(
        &where_s1_leads(
            "request S1 \"a\"\ndrop S1->S2\ndrop S1->S3\ntimeout S2\ndeliver S2->S1!\nsettle
             request S2 \"b\"\ndeliver S2->S1!",
        ),
        expect![[r#"
            S2 → S1 RequestVote [term 2] [lastLogIndex 0] [lastLogTerm 0] §5.4.1
            > Passed: Term is higher | 2 > 1, moves to term 2
              Passed: No other vote in this term | votedFor = null
              Failed: Candidate’s log is behind | last term 0 < 1
            = Steps down to follower · Reply: voteGranted = false, term = 2 [currentTerm 2] [votedFor null] A forced election overrides leader stickiness, so this request is not ignored.
              Election timer started
            S2 → S1 AppendEntries [term 2] [prevLogIndex 0] [prevLogTerm 0] [entries [b]] [leaderCommit 0] §5.3
              Passed: Term is not stale | 2 = 2
              Passed: Log matches at prevLogIndex | start of the log
            > Unmet: Conflict at index 1 | deletes from index 1 (term 1)
              Passed: Has new entries | appends b at index 1
              Unmet: Nothing new to apply | leaderCommit 0 = 0
            = Reply: success = true, term = 2 [lastLogIndex 1]
        "#]],
    );
}

#[test]
fn a_read_waits_for_a_majority() {
    assert_inspections(
        &where_s1_leads("request S1 \"a\"\nsettle\nread S1!\ndeliver S1->S2!\ndeliver S2->S1!"),
        expect![[r#"
            Client → S1: read §8
              Passed: Is the leader | leader
              Passed: Has committed in its term | index 1: term 1 = 1
            > Unmet: Leadership is unconfirmed | 1 of 3, needs 2
            = Sends ReadIndex to S2 and S3
            S1 → S2 ReadIndex [term 1] [round 1] §8
            > Passed: Term is not stale | 1 = 1
            = Reply: round = 1, term = 1
            S2 → S1 ReadIndex reply [term 1] [round 1] §8
              Passed: Term is not stale | 1 = 1
              Passed: Is the leader | leader
            > Passed: Leadership is confirmed | 2 of 3, needs 2
            = Replies to the client
        "#]],
    );
}

#[test]
fn a_disabled_rule_is_the_deciding_check() {
    let script = "cluster 3\nbreak vote-once\nhold\ntimeout S1\ntimeout S2
                  deliver S1->S3\ndeliver S2->S3!";
    let checks = inspections(script).remove(0).checks;
    let deciding = checks.iter().find(|check| check.is_deciding).expect("a check decides");
    assert_eq!((deciding.condition, deciding.verdict), (Condition::NotVoted, Verdict::Bypassed));
}

#[test]
fn a_message_that_crosses_a_partition_is_explained() {
    let remark = |wait: &str| {
        let script = format!(
            "cluster 3\nset latency 10ms..10ms\ntimeout S1\nrun {wait}\nsplit S1 | S2 S3\nstep!"
        );
        inspections(&script).remove(0).remark
    };
    assert_eq!(remark("4ms"), "");
    assert_eq!(remark("6ms"), Texts::english().get(text::key!("step-past-the-cut")));
}

#[test]
fn a_message_in_flight_has_fields_but_no_checks() {
    let step = marked_steps("cluster 3\nhold\ntimeout S1\ndeliver S1->S2!").remove(0);
    let inspection =
        inspect_message(&Texts::english(), &step.before, &step.before.network().envelopes()[0]);
    assert_lines(
        describe(&inspection),
        expect![[r#"
            S1 → S2 RequestVote [term 1] [lastLogIndex 0] [lastLogTerm 0]
            =  Deliver this message to see how S2 handles it.
        "#]],
    );
}

#[test]
fn a_forced_denial_is_not_explained_as_a_vote() {
    let script = "cluster 3\nhold\ntimeout S1\ndeviate S2 refused\ndeliver S1->S2!
                  deviate S3 silent\ndeliver S1->S3!";
    assert!(explanations(script).iter().all(|line| line.rule.is_none()));
    assert_lines(
        explanations(script).into_iter().map(|line| line.text),
        expect![[r#"
        S2 rejects S1’s RequestVote: it was instructed to, and it skipped Raft’s checks.
        S3 does not answer S1’s RequestVote: it was instructed to ignore it.
    "#]],
    );
    assert_inspections(
        script,
        expect![[r#"
            S1 → S2 RequestVote [term 1] [lastLogIndex 0] [lastLogTerm 0]
            > Bypassed: Server deviates from Raft | overridden
            = Reply: voteGranted = false, term = 1
              Election timer not reset
            S1 → S3 RequestVote [term 1] [lastLogIndex 0] [lastLogTerm 0]
            > Bypassed: Server deviates from Raft | overridden
            = Nothing is sent
              Election timer not reset
        "#]],
    );
}

#[test]
fn ignoring_a_newer_term_in_a_reply_is_not_attributed_to_the_paper() {
    assert_inspections(
        "cluster 5\nhold\ntimeout S1\ntimeout S2\ntimeout S5\ntimeout S5\ndeliver S2->S5
         deliver S1->S3\ndeliver S1->S4\ndeliver S3->S1\ndeliver S4->S1
         deliver S1->S2\ndeliver S1->S2\ndrop S5->S2\ndrop S5->S2\ndeliver S5->S2!",
        expect![[r#"
            S5 → S2 RequestVote reply [term 2] [voteGranted false]
            > Failed: A leader may still be active | leader is S1
            = The message is ignored This is the simulator’s own rule. In the paper, a server adopts a newer term from every reply.
        "#]],
    );
}

#[test]
fn a_removed_candidate_has_its_majority_but_is_not_a_voter() {
    assert_inspections(
        "cluster 3\nset leader-stickiness off\nhold\ntimeout S1\nsettle\nremove S1\nsettle
         timeout S1\ndeliver S1->S2\ndeliver S1->S3\ndeliver S2->S1\ndeliver S3->S1!",
        expect![[r#"
            S3 → S1 RequestVote reply [term 2] [voteGranted true] §6
              Passed: Term is not stale | 2 = 2
              Passed: Election is still open | candidate
              Passed: Vote is granted | voteGranted = true
              Passed: Majority of votes | 2 of 2, needs 2
            > Unmet: Is not a voting member |
            = Steps down to follower
        "#]],
    );
}

#[test]
fn a_vote_request_says_what_became_of_the_election_timer() {
    let (texts, mut seen) = (Texts::english(), BTreeSet::new());
    for seed in seeds(0..20) {
        let mut sim = TestCluster::with(Settings { seed, ..Settings::default() });
        for nth in 0..300 {
            let server = s(nth % 5 + 1);
            let command = if nth % 37 < 2 { Command::Timeout(server) } else { Command::Step };
            let (before, mut events) = (sim.cluster.clone(), Vec::new());
            // A leader cannot time out.
            let _ = sim.cluster.apply(&command, &mut events);
            let said = inspect_step(&texts, &before, &events).timer;
            let voter = events.first().and_then(|event| match &event.kind {
                EventKind::Network(NetworkEvent::Delivered(request)) => {
                    matches!(request.message, Message::RequestVote(_)).then_some(request.to)
                }
                _ => None,
            });
            let timer = |cluster: &Cluster| cluster.node(voter?)?.up()?.role().election_timer();
            let expected = match (timer(&before), timer(&sim.cluster)) {
                (_, None) => "",
                (None, _) => "Election timer started",
                (old, new) if old == new => "Election timer not reset",
                _ => "Election timer reset",
            };
            assert_eq!(said, expected, "seed {seed}: {events:?}");
            seen.insert(expected);
        }
    }
    assert_eq!(seen.len(), 4, "{seen:?}");
}
