//! The warning about a restart that loses entries without proof of a fault.

use proptest::prelude::*;
use raft::{BreakableRule, BrokenRules};
use serde_json::json;
use test_support::cases::cases;
use text::Texts;
use trace_check::{
    Observation, ObservedEvent, ObservedRpc, ObservedRun, TraceOption, TraceOptions, TraceReader,
    TraceViolation, TraceWarning,
};

use super::simulator::{runs_with_slow_disks, trace_of};

const LOST_LOG: &str = r#"{"server":1,"event":"commit","term":1,"log":[1],"commit":1}
{"server":1,"event":"restart","term":1,"log":[],"commit":0}
"#;

fn warnings(run: &ObservedRun) -> Vec<&TraceWarning> {
    run.report().warnings.iter().filter(|warning| warning.kind == "restart-loses-entries").collect()
}

fn reported_loss(run: &ObservedRun, line: usize) -> Option<&TraceViolation> {
    let rules = ["log-persisted", "state-machine-safety", "figure-2"];
    let mut violations = run.violations().iter().map(|(_, violation)| violation);
    violations.find(|violation| violation.line == line && rules.contains(&violation.rule.name))
}

/// What a trace includes.
#[derive(Clone, Debug)]
struct Form {
    lists_entries: bool,
    has_requests: bool,
    has_replies: bool,
    /// Whether each line shows the log, in a cycle.
    shows_log: Vec<bool>,
    restarts_show_log: bool,
}

fn forms() -> impl Strategy<Value = Form> {
    let shows_log =
        prop_oneof![Just(vec![true]), prop::collection::vec(prop::bool::weighted(0.3), 97)];
    (any::<[bool; 3]>(), shows_log, prop::bool::weighted(0.8)).prop_map(
        |([lists_entries, has_requests, has_replies], shows_log, restarts_show_log)| Form {
            lists_entries,
            has_requests,
            has_replies,
            shows_log,
            restarts_show_log,
        },
    )
}

fn to_line(Observation { server, event, state }: &Observation, form: &Form, nth: usize) -> String {
    let mut line =
        json!({"server": server, "event": "state", "term": state.term, "commit": state.commit});
    let mut shows_log = form.shows_log[nth % form.shows_log.len()];
    match event {
        ObservedEvent::Restarted => {
            (line["event"], shows_log) = ("restart".into(), form.restarts_show_log)
        }
        ObservedEvent::Received(received) => {
            let message = match &received.rpc {
                ObservedRpc::AppendEntries { prev: Some(prev), entries, commit }
                    if form.has_requests =>
                {
                    Some(json!({
                        "type": "AppendEntries", "term": received.term, "prevLogIndex": prev.index,
                        "prevLogTerm": prev.term, "entries": entries, "leaderCommit": commit,
                    }))
                }
                ObservedRpc::AppendEntriesReply { success, match_index } if form.has_replies => {
                    Some(json!({
                        "type": "AppendEntriesReply", "term": received.term, "success": success,
                        "matchIndex": match_index,
                    }))
                }
                _ => None,
            };
            if let Some(message) = message {
                (line["event"], line["from"], line["message"]) =
                    ("receive".into(), received.from.clone().into(), message);
            }
        }
        _ => {}
    }
    match state.log.as_ref().filter(|_| shows_log) {
        Some(log) if form.lists_entries => line["log"] = json!(log.terms),
        Some(log) => line["lastIndex"] = log.last_index().into(),
        None => {}
    }
    format!("{line}\n")
}

proptest! {
    #![proptest_config(cases(120))]

    /// The checker without `etcd` is the oracle, up to the first line at which it reports anything.
    #[test]
    fn a_loss_that_is_a_violation_without_etcd_is_never_passed_in_silence(
        mut schedule in runs_with_slow_disks(),
        has_slow_disks: bool,
        persists_log: bool,
        form in forms(),
    ) {
        schedule.settings.raft.snapshot_at = None;
        schedule.settings.disk_us.take_if(|_| !has_slow_disks);
        if !persists_log {
            schedule.settings.raft.broken = BrokenRules::default().with(BreakableRule::PersistLog);
        }
        let observations = trace_of(&schedule);
        let lines: Vec<String> =
            observations.iter().enumerate().map(|(nth, line)| to_line(line, &form, nth)).collect();
        let options = TraceOptions::default().with(TraceOption::Etcd, false);
        let reader = TraceReader::default().with_options(Some(options));
        let strict = ObservedRun::read_with(reader, lines.concat().as_bytes());
        let end = strict.violations().first().map_or(lines.len(), |(_, violation)| violation.line);

        let run = ObservedRun::of(&lines[..end].concat());
        if let Some(loss) = reported_loss(&strict, end) {
            // The warning is given once, so the last line shows only in its count.
            let count = |run: &ObservedRun| warnings(run).first().map_or(0, |warning| warning.count);
            let is_warned = count(&run) > count(&ObservedRun::of(&lines[..end - 1].concat()));
            let is_reported = run.violations().iter().any(|(_, violation)| violation.line == end);
            prop_assert!(is_warned != is_reported, "{}", loss.sentence(&Texts::english()));
        }
    }
}

/// A line with only `lastIndex` and `lastTerm` shows that an entry is lost, but not that it is the first.
#[test]
fn a_loss_names_a_lost_entry_without_calling_it_the_first() {
    let options = TraceOptions::default().with(TraceOption::Etcd, false);
    for last in 1..=6_u64 {
        for kept in 0..last {
            let trace = format!(
                "{}\n{}\n",
                json!({"server": 1, "event": "commit", "term": 1, "lastIndex": last, "lastTerm": 1, "commit": last}),
                json!({"server": 1, "event": "restart", "term": 1, "lastIndex": kept, "lastTerm": kept.min(1)}),
            );
            let reader = TraceReader::default().with_options(Some(options));
            let strict = ObservedRun::read_with(reader, trace.as_bytes());
            let loss = reported_loss(&strict, 2).expect("the loss is a violation");
            let entry = loss.entry().expect("the violation names an entry");
            assert!((kept + 1..=last).contains(&entry), "{trace}");

            let start = format!("server 1 loses entry {entry}, and possibly others, in a restart");
            let warning = warnings(&ObservedRun::of(&trace))[0].sentence(&Texts::english());
            for sentence in [loss.sentence(&Texts::english()), warning] {
                assert!(sentence.starts_with(&start), "{sentence}");
            }
        }
    }
}

#[test]
fn a_line_without_a_log_hides_no_loss() {
    let lines = r#"{"server":1,"event":"receive","from":2,"message":{"type":"AppendEntries","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1]},"term":1,"log":[1]}
{"server":1,"event":"state","term":1}
{"server":1,"event":"restart","term":1,"log":[]}"#;
    for is_complete in [true, false] {
        let run = ObservedRun::of(&format!("{}\n{lines}", json!({"complete": is_complete})));
        assert_eq!((run.violations().len(), warnings(&run).len()), (0, 1), "{is_complete}");
    }
}

#[test]
fn the_warning_is_given_once_for_all_servers_and_tests() {
    let trace = format!(
        "=== RUN TestA\n{LOST_LOG}{}=== RUN TestB\n{LOST_LOG}",
        LOST_LOG.replace(r#""server":1"#, r#""server":2"#)
    );
    let run = ObservedRun::of(&trace);
    assert!(run.violations().is_empty());
    let found: Vec<_> =
        warnings(&run).iter().map(|warning| (warning.position, warning.count)).collect();
    assert_eq!(found, [(Some(1), 3)]);
}

#[test]
fn only_a_header_that_names_etcd_silences_the_warning() {
    for (options, count) in [(json!(["no-op", "etcd"]), 0), (json!("etcd"), 0), (json!("all"), 1)] {
        let run = ObservedRun::of(&format!("{}\n{LOST_LOG}", json!({"options": options})));
        assert_eq!((run.violations().len(), warnings(&run).len()), (0, count), "{options}");
    }
}

#[test]
fn a_recognized_system_gets_no_warning() {
    let log = |last: u64| {
        format!(
            "raft: newRaft 1 [peers: [], term: 2, commit: 0, applied: 0, lastindex: {last}, lastterm: 1]\n"
        )
    };
    let state_trace = |name: &str, last: u64| {
        let state = json!({"term": 1, "vote": "0", "commit": last});
        let event =
            json!({"name": name, "nid": "1", "state": state, "role": "StateFollower", "log": last});
        format!("{}\n", json!({"event": event}))
    };
    for trace in [log(3) + &log(2), state_trace("Commit", 3) + &state_trace("InitState", 2)] {
        let run = ObservedRun::of(&trace);
        assert!(run.at(1).is_some_and(|step| step.change().truncated.is_some()), "{trace}");
        assert_eq!(warnings(&run), Vec::<&TraceWarning>::new(), "{trace}");
    }
}

#[test]
fn a_restart_with_the_log_of_the_previous_line_gets_no_warning() {
    let trace = r#"{"server":1,"event":"restart","term":3,"log":[1,1,3,3]}
        {"server":1,"event":"state","term":4,"log":[1,4]}
        {"server":1,"event":"restart","term":4,"log":[1,4]}"#;
    let warnings = |trace: &str| trace_check::ObservedRun::of(trace).report().warnings.len();
    assert_eq!(warnings(trace), 0);
    assert_eq!(warnings(&trace.replacen("[1,4]", "[1,4,4]", 1)), 1);
}
