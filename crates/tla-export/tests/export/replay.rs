//! Traces random simulator runs and replays each line against the model of `raft.tla`.

use std::collections::BTreeMap;
use std::fmt::Display;

use cluster::{Cluster, Settings};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::Value;
use test_support::cases::cases;
use test_support::schedule::{RandomAction, Schedule, leader_churn, schedules};
use tla_export::{Record, Tracer};
use trace_check::{TraceFile, TraceReader};

use super::line::{Line, State};
use super::raft_tla::Model;

/// Restricts a schedule to the settings and actions that can be traced.
fn traceable(mut schedule: Schedule) -> Schedule {
    let raft = raft::Config {
        max_entries: 1,
        no_op: false,
        pre_vote: false,
        check_quorum: false,
        snapshot_at: None,
        ..schedule.settings.raft
    };
    schedule.settings = Settings { raft, client_retry_us: None, ..schedule.settings };
    schedule.actions.retain(|action| {
        action.is_in_figure_2()
            && !matches!(action, RandomAction::MaxEntries(_) | RandomAction::NoOp(_))
    });
    schedule
}

/// A schedule's replayed trace, and the number of lines of each kind.
struct Replayed {
    lines: Vec<Value>,
    kinds: BTreeMap<String, usize>,
}

fn replay(schedule: Schedule) -> Replayed {
    let schedule = traceable(schedule);
    let mut cluster = schedule.cluster();
    let servers = cluster.nodes().len();
    let (mut tracer, mut model) = (Tracer::new(servers), Model::new(servers));
    let mut replayed = Replayed { lines: Vec::new(), kinds: BTreeMap::new() };
    let mut events = Vec::new();
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut events, &mut |_, _| {});
        let mut emit = |record: Record| {
            let json = serde_json::from_str(&record.to_string()).expect("a line is JSON");
            replayed.apply_line(&mut model, json);
        };
        let followed = tracer.follow(&events, &mut emit);
        assert_eq!(followed, Ok(()), "every schedule is traceable");
        events.clear();
        compare(&model, &cluster);
    }
    assert_eq!(first_violation(&replayed.lines), None, "`check` allows what raft.tla allows");
    check_damaged(&replayed.lines);
    replayed
}

/// Checks that `check` accuses neither a trace with a line cut off, nor one that follows it in another test.
fn check_damaged(lines: &[Value]) {
    let mut first: Vec<String> = lines.iter().map(Value::to_string).collect();
    let second = first.clone();
    let Some(line) = first.get_mut(lines.len() / 3) else { return };
    line.truncate(2 + lines.len() % (line.len() - 2));
    let title = |name: &str| vec![format!("=== RUN   Test{name}")];
    assert_eq!(first_violation(&[title("A"), first, title("B"), second].concat()), None);
}

/// Returns the line and rule of the first violation that `raft-workshop check` reports.
pub fn first_violation(lines: &[impl Display]) -> Option<(usize, &'static str)> {
    let trace: String = lines.iter().map(|line| format!("{line}\n")).collect();
    let mut first = None;
    let found = |line, violation: trace_check::TraceViolation| {
        first = first.or(Some((line, violation.rule.name)))
    };
    let error =
        trace_check::check(&mut trace.as_bytes(), found).err().filter(|_| !lines.is_empty());
    first.or(error.map(|error| (error.line, "format")))
}

/// Returns the first line that `raft-workshop check` reports as a violation or as unreadable.
pub fn first_rejected_line(lines: &[String]) -> Option<usize> {
    let trace = lines.join("\n") + "\n";
    let mut bytes = trace.as_bytes();
    let mut rejected = Vec::new();
    let files = vec![TraceFile::new("", &mut bytes)];
    let outcome = trace_check::check_files(TraceReader::default(), files, |finding, _| {
        rejected.push(finding.violation.line)
    });
    let unreadable =
        outcome.report.warnings.iter().filter(|warning| warning.kind == "unreadable-line");
    rejected.extend(unreadable.filter_map(|warning| Some(warning.location?.line)));
    rejected.extend(outcome.error.map(|error| error.line));
    rejected.into_iter().min()
}

impl Replayed {
    fn apply_line(&mut self, model: &mut Model, json: Value) {
        let result = Line::read(&json).and_then(|line| model.apply_line(&line).map(|()| line));
        self.lines.push(json);
        match result {
            Ok(line) => *self.kinds.entry(kind(&line)).or_default() += 1,
            Err(rejected) => {
                let last = self.lines.len().saturating_sub(40);
                let lines: String =
                    self.lines[last..].iter().map(|json| format!("{json}\n")).collect();
                panic!("{lines}line {}: {rejected}", self.lines.len());
            }
        }
    }
}

fn kind(line: &Line) -> String {
    use super::line::Body;
    let mtype = line.m.as_ref().map(|m| match m.body {
        Body::RequestVote { .. } => " rv",
        Body::RequestVoteReply { .. } => " rvr",
        Body::AppendEntries { .. } => " ae",
        Body::AppendEntriesReply { .. } => " aer",
    });
    format!("{}{}", line.e, mtype.unwrap_or_default())
}

/// Asserts that the specification's state of each server equals the real server's.
fn compare(model: &Model, cluster: &Cluster) {
    for node in cluster.nodes().iter().filter(|node| !node.is_crashed()) {
        let server = node.server().expect("the server is running");
        let persistent = server.persistent();
        let expected = State {
            term: persistent.current_term + 1,
            role: server.role().kind().name().to_string(),
            voted: persistent.voted_for.map_or("nil".to_string(), |id| format!("s{}", id.number())),
            log: persistent.log.entries().map(|entry| entry.term + 1).collect(),
            commit: server.volatile().commit_index as usize,
        };
        let name = format!("s{}", server.id().number());
        assert_eq!(model.server(&name).traced_state(), expected, "{name}");
    }
}

proptest! {
    #![proptest_config(cases(80))]

    #[test]
    fn every_line_is_allowed(schedule in schedules(100..250)) {
        replay(schedule);
    }

    #[test]
    fn every_line_is_allowed_with_a_distant_server(mut schedule in schedules(100..250)) {
        let settings = &mut schedule.settings;
        let far = Some(settings.far_latency_us());
        settings.server_latencies = settings.server_latencies.with(test_support::s(1), far);
        replay(schedule);
    }

    #[test]
    fn every_line_is_allowed_while_leaders_come_and_go(schedule in leader_churn(100..300)) {
        replay(schedule);
    }
}

/// Guards against weak schedules: every kind of line must occur many times.
#[test]
fn the_schedules_cover_every_kind_of_line() {
    let mut runner = TestRunner::new(cases(1));
    let mut kinds: BTreeMap<String, usize> = BTreeMap::new();
    for _ in 0..20 {
        for schedules in [schedules(100..250).boxed(), leader_churn(100..300).boxed()] {
            let tree = schedules.new_tree(&mut runner).expect("a schedule is generated");
            for (kind, count) in replay(tree.current()).kinds {
                *kinds.entry(kind).or_default() += count;
            }
        }
    }
    let expected = [
        "BecomeLeader",
        "Commit",
        "Drop ae",
        "Drop aer",
        "Drop rv",
        "Drop rvr",
        "Dup ae",
        "Dup aer",
        "Dup rv",
        "Dup rvr",
        "Propose",
        "Recv ae",
        "Recv aer",
        "Recv rv",
        "Recv rvr",
        "Restart",
        "Send ae",
        "Send rv",
        "Timeout",
    ];
    let found: Vec<&str> = kinds.keys().map(String::as_str).collect();
    assert_eq!(found, expected);
    assert!(kinds.values().all(|count| *count > 50), "{kinds:?}");
    assert!(kinds.values().sum::<usize>() > 20_000, "{kinds:?}");
}
