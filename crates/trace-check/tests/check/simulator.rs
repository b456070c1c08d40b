//! Checks random runs of the simulator as if they came from another implementation. A correct
//! cluster has no violations, and a disabled rule is detected.

use std::collections::BTreeSet;
use std::fs;

use cluster::{
    ClientEvent, Cluster, Command, Event, EventKind, NetworkEvent, Node, OperatorEvent, ReadEvent,
    ServerEvent,
};
use expect_test::expect;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use raft::{BreakableRule, BrokenRules, Effect, EntryId, Message, Payload, Role, ServerSet, Timer};
use script::{AppliedChange, Runner};
use test_support::cases::cases;
use test_support::schedule::{
    RandomAction, Schedule, concurrent_reads, contested_elections, leader_churn,
};
use text::Texts;
use trace_check::{
    Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole,
    ObservedRpc, ObservedState, TraceChecker, TraceOption, TraceOptions,
};

/// Checks a run with these rules disabled. Returns the violated rules and the line count.
fn check_schedule(schedule: &Schedule, broken: BrokenRules) -> (BTreeSet<&'static str>, usize) {
    let mut settings = schedule.settings;
    (settings.raft.broken, settings.raft.snapshot_at) = (broken, None);
    let mut cluster = Cluster::new(settings).expect("the settings are valid");
    let (mut checker, mut names, mut lines) = (TraceChecker::default(), BTreeSet::new(), 0);
    // The simulator has none of etcd's extensions, and these runs have no snapshots.
    checker.allow(
        TraceOptions::default().with(TraceOption::Etcd, false).with(TraceOption::Snapshots, false),
    );
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut Vec::new(), &mut |cluster, events| {
            for observation in observations(cluster, events) {
                lines += 1;
                names.extend(
                    checker.observe(&observation).iter().map(|violation| violation.rule.name),
                );
            }
        });
    }
    (names, lines)
}

/// Returns the observations after a command: first its events, then each running server's state.
fn observations(cluster: &Cluster, events: &[Event]) -> Vec<Observation> {
    let answered = |server, request| {
        let applied = state(cluster.node(server)?).applied?;
        Some((server, ObservedEvent::Answered(request, applied)))
    };
    let from_events = events.iter().filter_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::Delivered(envelope)) => {
            let [from, to] = [envelope.from, envelope.to].map(|it| it.to_string());
            let message = message(&envelope.message);
            let (term, rpc) = message?;
            let message = ObservedMessage { id: None, from, to, term: Some(term), rpc };
            Some((envelope.to, ObservedEvent::Received(message)))
        }
        EventKind::Server(ServerEvent::TimedOut(server, Timer::Election)) => {
            Some((*server, ObservedEvent::TimedOut))
        }
        EventKind::Operator(OperatorEvent::Restarted(server)) => {
            Some((*server, ObservedEvent::Restarted))
        }
        EventKind::Server(ServerEvent::Effect(server, step)) => match &step.effect {
            Effect::Applied { id, payload: Payload::Command(session, _) } => {
                Some((*server, ObservedEvent::Applied(session.to_string(), id.index)))
            }
            _ => None,
        },
        EventKind::Client(ClientEvent::Read(read, server, ReadEvent::Requested(_))) => {
            Some((*server, ObservedEvent::ReadReceived(read.to_string())))
        }
        EventKind::Client(ClientEvent::Read(
            read,
            server,
            ReadEvent::Answered(_) | ReadEvent::Stale(_),
        )) => answered(*server, read.to_string()),
        EventKind::Client(ClientEvent::Answered(_, server, _)) => answered(*server, String::new()),
        _ => None,
    });
    let others = cluster.nodes().iter().map(|node| (node.id(), ObservedEvent::Other));
    let up = |server| cluster.node(server).filter(|node| node.is_up());
    let lines = from_events.chain(others).filter_map(|(server, event)| {
        Some(Observation { server: server.to_string(), event, state: state(up(server)?) })
    });
    lines.collect()
}

fn state(node: &Node) -> ObservedState {
    let persistent = node.persistent();
    let server = node.server();
    let voters = server.map(|server| server.configuration().parts());
    let names = |set: ServerSet| set.iter().map(|server| server.to_string()).collect();
    ObservedState {
        term: Some(persistent.current_term),
        role: server.map(|server| match server.role() {
            Role::Leader(_) => ObservedRole::Leader,
            Role::Candidate(_) => ObservedRole::Candidate,
            _ => ObservedRole::Follower,
        }),
        voted_for: Some(persistent.voted_for.map(|server| server.to_string())),
        log: Some(
            ObservedLog {
                first: persistent.log.start().index + 1,
                terms: persistent.log.entries().map(|entry| entry.term).collect(),
            }
            .into(),
        ),
        commit: server.map(|server| server.volatile().commit_index),
        applied: server.map(|server| server.volatile().last_applied),
        members: voters.into_iter().flatten().map(names).collect(),
        ..ObservedState::default()
    }
}

fn message(message: &Message) -> Option<(u64, ObservedRpc)> {
    let entry = |id: EntryId| ObservedEntryId { term: id.term, index: id.index };
    let rpc = match message {
        Message::RequestVote(it) => ObservedRpc::RequestVote { last: Some(entry(it.last)) },
        Message::RequestVoteReply(it) => ObservedRpc::RequestVoteReply { granted: it.granted },
        Message::AppendEntries(it) => ObservedRpc::AppendEntries {
            prev: Some(entry(it.prev)),
            entries: Some(it.entries.iter().map(|entry| entry.term).collect()),
            commit: Some(it.commit),
        },
        Message::AppendEntriesReply(it) => ObservedRpc::AppendEntriesReply {
            success: it.accepted,
            match_index: Some(it.match_index),
        },
        _ => return None,
    };
    Some((message.term(), rpc))
}

/// Removes the state variables whose bits are set in `gaps`.
fn with_gaps(mut line: Observation, gaps: u8) -> Observation {
    line.state.term.take_if(|_| gaps & 1 > 0);
    line.state.role.take_if(|_| gaps & 2 > 0);
    line.state.voted_for.take_if(|_| gaps & 4 > 0);
    line.state.log.take_if(|_| gaps & 8 > 0);
    line.state.commit.take_if(|_| gaps & 16 > 0);
    line
}

fn runs() -> impl Strategy<Value = Schedule> {
    prop_oneof![leader_churn(20..120), contested_elections(20..120), concurrent_reads(20..120)]
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn the_simulator_violates_no_rule(schedule in runs()) {
        let (names, _) = check_schedule(&schedule, BrokenRules::default());
        prop_assert_eq!(names, BTreeSet::new());
    }

    #[test]
    fn omitted_fields_never_cause_a_violation(schedule in runs(), gaps in any::<[u8; 31]>()) {
        let (mut cluster, mut checker) = (schedule.cluster(), TraceChecker::default());
        let mut gaps = gaps.into_iter().cycle();
        for action in &schedule.actions {
            action.apply(&mut cluster, &mut Vec::new(), &mut |cluster, events| {
                for (line, gaps) in observations(cluster, events).into_iter().zip(&mut gaps) {
                    let found = checker.observe(&with_gaps(line, gaps));
                    assert!(found.is_empty(), "{found:?}");
                }
            });
        }
    }
}

/// Generates runs in which servers often crash before a disk write ends.
pub(super) fn runs_with_slow_disks() -> impl Strategy<Value = Schedule> {
    let outages = prop::collection::vec(prop::option::weighted(0.4, 0..1_000_usize), 120);
    (leader_churn(40..120), outages).prop_map(|(mut schedule, outages)| {
        schedule.settings.disk_us = Some((5_000, 60_000));
        for (action, server) in std::mem::take(&mut schedule.actions).into_iter().zip(outages) {
            schedule.actions.push(action);
            schedule.actions.extend(server.map(RandomAction::Crash));
            schedule.actions.extend(server.map(RandomAction::Restart));
        }
        schedule
    })
}

/// The ways to report a log: all entries, the last index and term, or only the last index.
const LOG_FORMS: [fn(&ObservedLog) -> ObservedLog; 3] = [
    ObservedLog::clone,
    |log| {
        let terms = Vec::from_iter(log.terms.last().copied());
        ObservedLog { first: log.last_index() + 1 - terms.len() as u64, terms }
    },
    |log| ObservedLog { first: log.last_index() + 1, terms: Vec::new() },
];

/// Checks a trace under `etcd`, and returns the first report of a lost entry.
fn first_lost_entry(lines: impl Iterator<Item = Observation>) -> Option<String> {
    let mut checker = TraceChecker::default();
    let mut violations = lines.flat_map(|line| checker.observe(&line));
    let rules = ["log-persisted", "state-machine-safety", "leader-append-only"];
    let lost = violations.find(|violation| rules.contains(&violation.rule.name))?;
    Some(format!("{}: {}", lost.rule.name, lost.sentence(&Texts::english())))
}

pub(super) fn trace_of(schedule: &Schedule) -> Vec<Observation> {
    let (mut cluster, mut lines) = (schedule.cluster(), Vec::new());
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut Vec::new(), &mut |cluster, events| {
            lines.extend(observations(cluster, events));
        });
    }
    lines
}

proptest! {
    #![proptest_config(cases(100))]

    /// Restarts always show the log. Other lines show it never, always or now and then.
    #[test]
    fn a_crash_during_a_disk_write_is_no_loss_under_etcd(
        schedule in runs_with_slow_disks(),
        shows_log in prop_oneof![
            Just(vec![false]),
            Just(vec![true]),
            prop::collection::vec(prop::bool::weighted(0.1), 97),
        ],
        shows_messages: bool,
    ) {
        let mut trace = trace_of(&schedule);
        trace.retain(|line| shows_messages || !matches!(line.event, ObservedEvent::Received(_)));
        for (nth, form) in LOG_FORMS.into_iter().enumerate() {
            let lines = trace.iter().cloned().zip(shows_log.iter().cycle());
            let lines = lines.map(|(mut line, shows_log)| {
                let log = line.state.log.filter(|_| *shows_log || line.event == ObservedEvent::Restarted);
                line.state.log = log.map(|log| form(&log).into());
                line
            });
            prop_assert_eq!(first_lost_entry(lines), None, "form {}", nth);
        }
    }
}

#[test]
fn a_log_that_is_never_persisted_is_detected_under_etcd() {
    let mut runner = TestRunner::new(cases(1));
    let is_found = (0..100).any(|_| {
        let tree = runs_with_slow_disks().new_tree(&mut runner);
        let mut schedule = tree.expect("there is a schedule").current();
        schedule.settings.raft.broken = BrokenRules::default().with(BreakableRule::PersistLog);
        let report = first_lost_entry(trace_of(&schedule).into_iter());
        report.is_some_and(|report| report.contains("must be persisted"))
    });
    assert!(is_found);
}

/// Each disabled rule is detected directly, not through a later safety violation.
#[test]
fn a_rule_disabled_in_the_simulator_is_detected() {
    for (broken, name) in [
        (BreakableRule::StepDownOnNewerTerm, "step-down-on-newer-term"),
        (BreakableRule::VoteOnce, "vote-once"),
        (BreakableRule::PersistVote, "term-never-falls"),
        (BreakableRule::Majority, "majority-elects"),
        (BreakableRule::LogMatchingCheck, "append-entries"),
        (BreakableRule::TruncateOnlyOnConflict, "append-entries"),
        (BreakableRule::UpToDateCheck, "up-to-date-vote"),
        (BreakableRule::CurrentTermCommit, "current-term-commit"),
    ] {
        let mut runner = TestRunner::new(cases(1));
        let is_found = (0..3_000).any(|_| {
            let schedule = runs().new_tree(&mut runner).expect("there is a schedule").current();
            check_schedule(&schedule, BrokenRules::default().with(broken)).0.contains(name)
        });
        assert!(is_found, "{name}");
    }
}

/// Returns the first violation in one of the `script` crate's test scripts.
fn first_violation_in_script(name: &str) -> Option<String> {
    let text = fs::read_to_string(format!("../script/tests/scripts/{name}.raft"));
    let mut runner = Runner::new();
    let (mut cluster, mut checker) = (runner.cluster().clone(), TraceChecker::default());
    runner.record();
    for line in script::lines(&text.expect("the script exists")) {
        runner
            .run_line(&line.expect("the script parses"), &mut Vec::new())
            .expect("the script runs");
    }
    let mut found = Vec::new();
    for played in runner.take_record() {
        let mut observe = |cluster: &Cluster, events: &[Event]| {
            // Booting a server with a given state is not a Raft step.
            if events
                .iter()
                .any(|it| matches!(it.kind, EventKind::Operator(OperatorEvent::Booted(_))))
            {
                checker = TraceChecker::default();
            }
            checker.expect_every_step();
            found.extend(observations(cluster, events).iter().flat_map(|it| checker.observe(it)));
        };
        let mut events = Vec::new();
        match played {
            AppliedChange::Fresh(settings, commands) => {
                (cluster, checker) = (Cluster::new(*settings).ok()?, TraceChecker::default());
                commands.iter().try_for_each(|command| cluster.apply(command, &mut events)).ok()?;
            }
            AppliedChange::Command(Command::Run(until)) => {
                RandomAction::Run(until - cluster.now()).apply(
                    &mut cluster,
                    &mut events,
                    &mut observe,
                );
            }
            AppliedChange::Command(command) => {
                cluster.apply(&command, &mut events).ok()?;
                observe(&cluster, &events);
            }
        }
    }
    found.first().map(|violation| violation.sentence(&Texts::english()))
}

/// Disabling randomized election timeouts is not tested here, because no step then violates a rule.
#[test]
fn each_disabled_rule_is_reported_at_the_offending_step() {
    let scripts = [
        "commit_before_change",
        "commit_before_read",
        "current_term_commit",
        "log_matching_check",
        "majority",
        "persist_log",
        "persist_vote",
        "read_confirmation",
        "step_down_on_newer_term",
        "truncate_only_on_conflict",
        "up_to_date_check",
        "vote_once",
        "sessions/without_sessions_a_command_is_applied_twice",
        "members/without_joint_consensus_two_leaders_are_elected",
    ];
    let first = |script: &str| {
        let topic = if script.contains('/') { "" } else { "broken-rules/without_" };
        let first = first_violation_in_script(&format!("{topic}{script}"));
        format!("{script}: {}\n", first.expect("the run has a violation"))
    };
    expect![[r#"
        commit_before_change: server S3 changes the membership before it has committed an entry of its own term
        commit_before_read: server S2 answers read 2 as of entry 0, but a client had already seen entry 1 before the read arrived
        current_term_commit: server S1, the leader of term 5, commits entry 2 of the earlier term 2 by counting replicas
        log_matching_check: server S2 accepts an AppendEntries from S1 although it has no entry at prevLogIndex 1 (prevLogTerm 1)
        majority: server S1 becomes leader of term 1 without a majority: its only votes are from S1, S3
        persist_log: server S2 loses entry 1, and possibly others, in a restart; the log must be persisted
        persist_vote: server S3 loses its term in a restart, going from term 1 to term 0; currentTerm must be persisted
        read_confirmation: server S1 answers read 3 as of entry 2, but a client had already seen entry 4 before the read arrived
        step_down_on_newer_term: server S1 sees the newer term 2 but does not step down to follower
        truncate_only_on_conflict: server S2 truncates its log from entry 2 on, although the AppendEntries from S1 does not conflict with it
        up_to_date_check: server S1 votes for S3, whose log (last entry 0, term 0) is less up-to-date than its own (last entry 1, term 1)
        vote_once: server S3 votes for S2 in term 1, but already voted for S1 in that term
        sessions/without_sessions_a_command_is_applied_twice: server S1 applies C1.1 at index 2, but it was already applied at index 1
        members/without_joint_consensus_two_leaders_are_elected: server S1 adds or removes several servers at once without joint consensus
    "#]].assert_eq(&scripts.map(first).concat());
}
