//! Checks that every event of a random run is explained in a few short sentences.

use std::collections::BTreeSet;

use cluster::{
    ClientEvent, Cluster, Command, Event, EventKind, NetworkEvent, OperatorEvent, ReadEvent,
    ServerEvent, Settings,
};
use explain::{Explanation, MAX_CAPTION_CHARS};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use raft::{Config as RaftConfig, Rule, ServerId, ServerSet};
use test_support::cases::{all_cases, has_fresh_seeds};
use test_support::schedule::{Schedule, schedules};
use text::Texts;

use super::support::{assert_filled, assert_sentence};

/// The maximum number of sentences about one reaction: three, plus its side effects.
const MAX_SENTENCES_PER_REACTION: usize = 8;

/// The number of steps and the rules that have been explained so far.
#[derive(Default)]
struct Coverage {
    steps: usize,
    rules: BTreeSet<Rule>,
}

impl Coverage {
    /// Explains a step and checks all its texts.
    fn check_step(&mut self, texts: &Texts, before: &Cluster, after: &Cluster, events: &[Event]) {
        self.steps += 1;
        let lines = explain::explain_step_with_state(texts, before, events);
        check_lines(&lines, events);
        // A server's list of received messages has no earlier cluster to go by.
        if matches!(events[0].kind, EventKind::Network(NetworkEvent::Delivered(_))) {
            let without_state = explain::explain_step(texts, events);
            check_lines(&without_state, events);
            assert_eq!(
                lines.iter().map(|line| line.rule).collect::<Vec<_>>(),
                without_state.iter().map(|line| line.rule).collect::<Vec<_>>(),
            );
        }
        self.rules.extend(lines.iter().filter_map(|line| line.rule));
        check_captions(texts, before, events);
        for envelope in after.network().envelopes().iter().rev().take(9) {
            let text = explain::message_label(texts, envelope);
            assert!(text.title.chars().count() <= 16, "{text:?}");
            assert!(text.short.chars().count() <= 24, "{text:?}");
            assert_filled(&text.detail);
            assert_filled(&text.label);
        }
    }
}

fn check_lines(lines: &[Explanation], events: &[Event]) {
    assert!(!lines.is_empty(), "no explanation for {events:?}");
    let causes = events.iter().filter(|event| {
        matches!(
            event.kind,
            EventKind::Network(NetworkEvent::Delivered(_))
                | EventKind::Server(ServerEvent::TimedOut(..))
                | EventKind::Client(ClientEvent::Requested(..))
                | EventKind::Client(ClientEvent::Retried(..))
                | EventKind::Client(ClientEvent::Read(_, _, ReadEvent::Requested(_)))
                | EventKind::Operator(
                    OperatorEvent::MembersRequested(..) | OperatorEvent::LearnerRequested(..)
                )
                | EventKind::Operator(OperatorEvent::TransferRequested(..))
                | EventKind::Operator(OperatorEvent::SnapshotRequested(_))
        )
    });
    let reactions = causes.count();
    let others =
        events.len() - events.iter().filter(|event| is_part_of_reaction(&event.kind)).count();
    assert!(lines.len() <= reactions * MAX_SENTENCES_PER_REACTION + others, "{lines:#?}");
    for line in lines {
        assert_sentence(&line.text);
        let sentence = line.text.trim_end_matches(" (The network duplicated this message.)");
        assert!(sentence.chars().count() <= 200, "{sentence:?}");
        assert!(line.rule.is_none() || line.section.contains('§'), "{line:?}");
        assert_eq!(line.at, events[0].at);
    }
}

fn is_part_of_reaction(kind: &EventKind) -> bool {
    // An unanswered read can be caused by a crash, and then it gets its own sentence.
    if matches!(kind, EventKind::Client(ClientEvent::Read(_, _, ReadEvent::Unanswered))) {
        return false;
    }
    matches!(
        kind,
        EventKind::Network(NetworkEvent::Delivered(_))
            | EventKind::Server(ServerEvent::TimedOut(..))
            | EventKind::Client(ClientEvent::Requested(..))
            | EventKind::Server(ServerEvent::Effect(..))
            | EventKind::Network(NetworkEvent::Sent(_))
            | EventKind::Network(NetworkEvent::Overflow(..))
            | EventKind::Client(ClientEvent::Redirected(..))
            | EventKind::Client(ClientEvent::NoLeaderKnown(..))
            | EventKind::Client(ClientEvent::Transferring(..))
            | EventKind::Client(ClientEvent::Answered(..))
            | EventKind::Client(ClientEvent::Retried(..))
            | EventKind::Client(ClientEvent::Read(..))
            | EventKind::Operator(
                OperatorEvent::MembersRequested(..) | OperatorEvent::LearnerRequested(..)
            )
            | EventKind::Operator(OperatorEvent::TransferRequested(..))
            | EventKind::Operator(OperatorEvent::SnapshotRequested(_))
            | EventKind::Operator(OperatorEvent::Joined(_))
    )
}

fn check_captions(texts: &Texts, before: &Cluster, events: &[Event]) {
    let captions = explain::caption(texts, before, events);
    let servers: Vec<ServerId> = captions.iter().map(|(server, _)| *server).collect();
    assert!(servers.is_sorted_by(|a, b| a < b), "{captions:?}");
    for (_, caption) in &captions {
        assert_filled(caption);
        assert!(caption.chars().count() <= MAX_CAPTION_CHARS, "{caption:?}");
    }
    for event in events {
        if let EventKind::Network(NetworkEvent::Delivered(envelope)) = &event.kind {
            assert!(servers.contains(&envelope.to), "{events:?}");
        }
    }
}

/// Enables the optional features. Pre-vote is a parameter because it suppresses the disruptions
/// that some rules need in order to fire.
fn with_all_features(settings: Settings, pre_vote: bool) -> Settings {
    let raft = RaftConfig {
        pre_vote,
        check_quorum: true,
        snapshot_at: Some(5),
        snapshot_chunk: 2,
        ..settings.raft
    };
    Settings { raft, client_retry_us: Some(90_000), ..settings }
}

/// Returns an occasional extra command: a read, a snapshot, a transfer or a membership change.
fn extra_command(nth: usize, cluster: &Cluster) -> Option<Command> {
    let server = |number: usize| ServerId::new(1 + number % cluster.nodes().len());
    match nth % 9 {
        0 => Some(Command::Read(None)),
        2 => Some(Command::Read(server(nth))),
        3 => Some(Command::FollowerRead(server(nth)?)),
        4 => Some(Command::TakeSnapshot(server(nth)?)),
        5 => Some(Command::Transfer(cluster.leader()?, server(nth)?)),
        7 => {
            let members = cluster.members();
            let new = ServerId::new(cluster.nodes().len() + 1);
            let grown = new.into_iter().chain(members.iter()).collect::<ServerSet>();
            let shrunk = cluster.leader().map_or(members, |leader| members.without(leader));
            let others = server(nth).map_or(members, |other| members.without(other));
            Some(Command::ChangeMembers([grown, shrunk, others, cluster.servers()][nth / 9 % 4]))
        }
        _ => None,
    }
}

/// Runs a schedule and checks the texts of every step.
fn check_schedule(schedule: &Schedule, texts: &Texts, coverage: &mut Coverage) {
    let mut cluster = schedule.cluster();
    let mut events: Vec<Event> = Vec::new();
    let mut explained_events = 0;
    for (nth, action) in schedule.actions.iter().enumerate() {
        let mut before = cluster.clone();
        let mut steps: Vec<(Cluster, Cluster)> = Vec::new();
        let mut keep = |after: &Cluster, _: &[Event]| {
            steps.push((std::mem::replace(&mut before, after.clone()), after.clone()));
        };
        action.apply(&mut cluster, &mut events, &mut keep);
        if schedule.settings.client_retry_us.is_some()
            && let Some(command) = extra_command(nth, &cluster)
            && cluster.apply(&command, &mut events).is_ok()
        {
            keep(&cluster, &[]);
        }
        for (before, after) in &steps {
            let is_in_step = |event: &&Event| event.step <= after.steps();
            let count = events[explained_events..].iter().take_while(is_in_step).count();
            let step = &events[explained_events..explained_events + count];
            explained_events += count;
            if !step.is_empty() {
                coverage.check_step(texts, before, after, step);
            }
        }
    }
}

#[test]
fn every_step_is_explained_in_short_sentences() {
    let texts = Texts::english();
    let mut coverage = Coverage::default();
    let mut runner = TestRunner::new(all_cases(60));
    let strategy = schedules(60..160);
    for case in 0..runner.config().cases {
        let mut schedule =
            strategy.new_tree(&mut runner).expect("a schedule is generated").current();
        if case % 2 == 0 {
            schedule.settings = with_all_features(schedule.settings, case % 4 == 0);
        }
        schedule.settings.raft.single_server_changes = case % 10 == 1;
        check_schedule(&schedule, &texts, &mut coverage);
    }
    assert!(coverage.steps > 10_000, "only {} steps were explained", coverage.steps);
    let unexplained: Vec<Rule> =
        Rule::ALL.into_iter().filter(|rule| !coverage.rules.contains(rule)).collect();
    assert!(
        has_fresh_seeds() || unexplained.is_empty(),
        "these rules were never explained: {unexplained:?}"
    );
}
