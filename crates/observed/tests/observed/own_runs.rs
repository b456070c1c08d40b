//! Random runs of our own cluster, told as another implementation would: without a broken rule nothing is found,
//! and with one it is.

use std::collections::BTreeSet;
use std::fs;

use cluster::{
    ClientEvent, Cluster, Command, Event, EventKind, NetworkEvent, Node, OperatorEvent, ReadNews,
    ServerEvent,
};
use observed::{
    Observation, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedState, Place, TraceChecker, TraceOption, TraceOptions,
};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use raft::{BreakableRule, BrokenRules, Effect, EntryId, Message, Payload, Role, ServerSet, Timer};
use script::{Played, Runner};
use test_support::schedule::{RandomAct, Schedule, churns, duels, readings};
use text::Texts;

/// Checks a run with these rules broken; returns the names of breached rules and the line count.
fn found(schedule: &Schedule, broken: BrokenRules) -> (BTreeSet<&'static str>, usize) {
    let mut settings = schedule.settings;
    (settings.raft.broken, settings.raft.snapshot_at) = (broken, None);
    let mut cluster = Cluster::new(settings).expect("the settings are right");
    let (mut checker, mut names, mut lines) = (TraceChecker::default(), BTreeSet::new(), 0);
    // Ours has none of etcd's ways, and these runs have no snapshots.
    checker.allow(
        TraceOptions::default().with(TraceOption::Etcd, false).with(TraceOption::Snapshots, false),
    );
    for act in &schedule.acts {
        act.carry_out(&mut cluster, &mut Vec::new(), &mut |cluster, events| {
            for observation in observations(cluster, events) {
                lines += 1;
                names.extend(checker.observe(&observation).iter().map(|breach| breach.rule.name));
            }
        });
    }
    (names, lines)
}

/// The servers' observations after a command: first those of events, then each running server's state.
fn observations(cluster: &Cluster, events: &[Event]) -> Vec<Observation> {
    let answered = |server, request| {
        let applied = state(cluster.node(server)?).applied?;
        Some((server, ObservedEvent::Answered(request, applied)))
    };
    let acted = events.iter().filter_map(|event| match &event.kind {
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
        EventKind::Server(ServerEvent::Acted(server, acted)) => match &acted.effect {
            Effect::Applied { id, payload: Payload::Command(session, _) } => {
                Some((*server, ObservedEvent::Applied(session.to_string(), id.index)))
            }
            _ => None,
        },
        EventKind::Client(ClientEvent::Read(read, server, ReadNews::Asked)) => {
            Some((*server, ObservedEvent::Asked(read.to_string())))
        }
        EventKind::Client(ClientEvent::Read(
            read,
            server,
            ReadNews::Answered(_) | ReadNews::Stale(_),
        )) => answered(*server, read.to_string()),
        EventKind::Client(ClientEvent::Answered(server, _)) => answered(*server, String::new()),
        _ => None,
    });
    let others = cluster.nodes().iter().map(|node| (node.id(), ObservedEvent::Other));
    let up = |server| cluster.node(server).filter(|node| node.is_up());
    let lines = acted.chain(others).filter_map(|(server, event)| {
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
    let place = |id: EntryId| Place { term: id.term, index: id.index };
    let rpc = match message {
        Message::RequestVote(it) => ObservedRpc::RequestVote { last: Some(place(it.last)) },
        Message::RequestVoteReply(it) => ObservedRpc::RequestVoteReply { granted: it.granted },
        Message::AppendEntries(it) => ObservedRpc::AppendEntries {
            prev: Some(place(it.prev)),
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

/// A line without those parts of its state whose bits are set.
fn with_gaps(mut line: Observation, gaps: u8) -> Observation {
    line.state.term.take_if(|_| gaps & 1 > 0);
    line.state.role.take_if(|_| gaps & 2 > 0);
    line.state.voted_for.take_if(|_| gaps & 4 > 0);
    line.state.log.take_if(|_| gaps & 8 > 0);
    line.state.commit.take_if(|_| gaps & 16 > 0);
    line
}

fn runs() -> impl Strategy<Value = Schedule> {
    prop_oneof![churns(20..120), duels(20..120), readings(20..120)]
}

proptest! {
    #![proptest_config(test_support::cases::cases(300))]

    #[test]
    fn our_own_cluster_breaks_no_rule(schedule in runs()) {
        let (names, _) = found(&schedule, BrokenRules::default());
        prop_assert_eq!(names, BTreeSet::new());
    }

    #[test]
    fn whatever_lines_leave_out_a_state_fits(schedule in runs(), gaps in any::<[u8; 31]>()) {
        let (mut cluster, mut checker) = (schedule.cluster(), TraceChecker::default());
        let mut gaps = gaps.into_iter().cycle();
        for act in &schedule.acts {
            act.carry_out(&mut cluster, &mut Vec::new(), &mut |cluster, events| {
                for (line, gaps) in observations(cluster, events).into_iter().zip(&mut gaps) {
                    let found = checker.observe(&with_gaps(line, gaps));
                    assert!(found.is_empty(), "{found:?}");
                }
            });
        }
    }
}

/// Each is found by what it does first, not by a lamp that falls later.
#[test]
fn a_broken_rule_of_our_own_cluster_is_found() {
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
        let mut runner = TestRunner::deterministic();
        let is_found = (0..3_000).any(|_| {
            let schedule = runs().new_tree(&mut runner).expect("there is a schedule").current();
            found(&schedule, BrokenRules::default().with(broken)).0.contains(name)
        });
        assert!(is_found, "{name}");
    }
}

/// The first thing that is found in the run of one of the scripts of the crate `script`.
fn first_in_script(name: &str) -> Option<String> {
    let text = fs::read_to_string(format!("../script/tests/scripts/{name}.raft"));
    let mut runner = Runner::new();
    let (mut cluster, mut checker) = (runner.cluster().clone(), TraceChecker::default());
    runner.record();
    for line in script::lines(&text.expect("it is there")) {
        runner.run_line(&line.expect("it is a script"), &mut Vec::new()).expect("it runs");
    }
    let mut found = Vec::new();
    for played in runner.take_record() {
        let mut observe = |cluster: &Cluster, events: &[Event]| {
            // Sheets that are laid on the table are no steps.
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
            Played::Fresh(settings, commands) => {
                (cluster, checker) = (Cluster::new(settings).ok()?, TraceChecker::default());
                commands.iter().try_for_each(|command| cluster.apply(command, &mut events)).ok()?;
            }
            Played::Command(Command::Run(until)) => {
                RandomAct::Run(until - cluster.now()).carry_out(
                    &mut cluster,
                    &mut events,
                    &mut observe,
                );
            }
            Played::Command(command) => {
                cluster.apply(&command, &mut events).ok()?;
                observe(&cluster, &events);
            }
        }
    }
    found.first().map(|breach| breach.sentence(&Texts::english()))
}

/// Equal timeouts are missing: they make no step wrong.
#[test]
fn each_rule_that_can_be_broken_is_found_at_the_step_that_breaks_it() {
    for (script, step) in [
        ("commit_before_change", "S3 changes the members before it has committed"),
        ("commit_before_read", "S2 answers the read 2 as of entry 0"),
        ("current_term_commit", "by counting"),
        ("log_matching_check", "has another log after a message of S1"),
        ("majority", "S1 leads term 1 with the votes of S1, S3 only"),
        ("persist_log", "S2 has log = [], where Figure 2 leads to [1]"),
        ("persist_vote", "S3 goes back from term 1 to term 0"),
        ("read_confirmation", "S1 answers the read 3 as of entry 2"),
        ("step_down_on_newer_term", "S1 hears of term 2 and does not become a follower"),
        ("truncate_only_on_conflict", "S2 has another log after a message of S1"),
        ("up_to_date_check", "S1 votes for S3, whose log ends"),
        ("vote_once", "S3 votes for S2 in term 1, in which it voted for S1"),
        ("sessions/without_sessions_a_command_is_applied_twice", "S1 applies C1.1 as entry 2"),
        ("members/without_joint_consensus_two_leaders_are_elected", "S1 changes several members"),
    ] {
        let topic = if script.contains('/') { "" } else { "broken-rules/without_" };
        let first = first_in_script(&format!("{topic}{script}")).unwrap_or_default();
        assert!(first.contains(step), "{script}: {first}");
    }
}
