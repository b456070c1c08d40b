//! Checks the inspector, the narration line and the request list on every step of random runs.

use std::collections::BTreeSet;
use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{Cluster, Command, Envelope, Event, EventKind, NetworkEvent, ServerEvent};
use diagnosis::Report;
use explain::{Check, Condition, Inspection, Verdict};
use proptest::strategy::{BoxedStrategy, Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use raft::{BreakableRule, Effect, Message, MessageKind, Persistent, Rule};
use test_support::cases::{all_cases, has_fresh_seeds};
use test_support::harness::TestCluster;
use test_support::s;
use test_support::schedule::{self, Schedule};
use text::{Locale, Texts};

/// What the runs have covered so far.
#[derive(Default)]
struct Coverage {
    kinds: BTreeSet<&'static str>,
    failed: BTreeSet<Condition>,
    bypassed: BTreeSet<Condition>,
}

fn effects(events: &[Event]) -> impl Iterator<Item = (Rule, &Effect)> {
    events.iter().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(_, effect)) => Some((effect.rule, &effect.effect)),
        _ => None,
    })
}

/// Evaluates a condition of Figure 2 independently of the inspector. Returns `None` unless the
/// condition compares the message with the receiver's persistent state.
fn figure_2(condition: Condition, envelope: &Envelope, state: &Persistent) -> Option<bool> {
    let term = envelope.message.term();
    let is_up_to_date = |last| raft::is_up_to_date(last, state.log.last());
    Some(match (condition, &envelope.message) {
        (Condition::TermIsCurrent, message) if message.has_real_term() => {
            term >= state.current_term
        }
        (Condition::TermIsFuture, _) => term > state.current_term,
        (Condition::NotVoted, _) => {
            term > state.current_term || state.voted_for.is_none_or(|it| it == envelope.from)
        }
        (Condition::UpToDate, Message::RequestVote(it)) => is_up_to_date(it.last),
        (Condition::UpToDate, Message::PreVote(it)) => is_up_to_date(it.last),
        (Condition::LogMatches, Message::AppendEntries(it)) => {
            it.prev.index < state.log.start().index
                || state.log.term_at(it.prev.index) == Some(it.prev.term)
        }
        _ => return None,
    })
}

/// Checks a delivery's inspection against the engine's outcome and against Figure 2.
fn check_delivery(step: &RecordedStep, envelope: &Envelope, checks: &[Check]) {
    let has = |wanted: fn(Rule, &Effect) -> bool| {
        effects(&step.events).any(|(rule, effect)| wanted(rule, effect))
    };
    let is_rejected = has(|_, it| matches!(it, Effect::Rejected { .. } | Effect::Ignored { .. }));
    let deciding = checks.iter().find(|check| check.is_deciding).expect("a check decides");
    let has_failure = checks.iter().any(|check| check.verdict == Verdict::Failed);
    assert_eq!(has_failure, is_rejected, "{checks:#?} {:#?}", step.events);
    // The term decides if it makes the server step down. Otherwise a failed check does.
    let yields = has(|_, effect| matches!(effect, Effect::SteppedDown { .. }))
        && deciding.condition == Condition::TermIsCurrent;
    assert!(yields || (deciding.verdict == Verdict::Failed) == is_rejected, "{checks:#?}");
    let was_leader = step.before.node(envelope.to).is_some_and(cluster::Node::is_leader);
    let is_deposed =
        has(|rule, effect| rule == Rule::NewerTerm && matches!(effect, Effect::SteppedDown { .. }));
    assert!(yields || !(was_leader && is_deposed), "{checks:#?} {:#?}", step.events);
    let state = step.before.node(envelope.to).expect("the receiver exists").persistent();
    for check in checks {
        if let Some(holds) = figure_2(check.condition, envelope, state) {
            assert_eq!(check.verdict == Verdict::Passed, holds, "{check:?} {:#?}", step.events);
        }
    }
    let is_met = |condition| {
        checks.iter().any(|check| {
            check.condition == condition
                && matches!(check.verdict, Verdict::Passed | Verdict::Bypassed)
        })
    };
    let context = || format!("{checks:#?} {:#?}", step.events);
    if envelope.message.kind() == MessageKind::RequestVoteReply {
        let has_won = has(|_, it| matches!(it, Effect::BecameLeader { .. }));
        let is_elected =
            has_won || (is_met(Condition::Granted) && completes_majority(step, envelope));
        assert_eq!(is_met(Condition::Elected), is_elected, "{}", context());
    }
    if envelope.message.kind() == MessageKind::AppendEntriesReply {
        let has_committed = has(|rule, _| rule == Rule::AdvanceCommitIndex);
        assert_eq!(is_met(Condition::OwnTerm), has_committed, "{}", context());
    }
}

/// Returns whether a vote and the earlier votes of its receiver are a majority.
fn completes_majority(step: &RecordedStep, vote: &Envelope) -> bool {
    let server = step.before.node(vote.to).and_then(cluster::Node::server).expect("it is up");
    server.role().as_campaigning().is_some_and(|candidate| {
        server.configuration().has_quorum(candidate.votes.with(vote.from), Default::default())
    })
}

fn check_inspection(step: &RecordedStep, inspection: &Inspection, coverage: &mut Coverage) {
    let Inspection { title, checks, result, .. } = inspection;
    assert!(!title.is_empty(), "{:#?}", step.events);
    let is_command = matches!(
        step.events[0].kind,
        EventKind::Operator(_)
            | EventKind::Server(ServerEvent::Disk(..))
            | EventKind::Network(
                NetworkEvent::Sent(_) | NetworkEvent::Duplicated(..) | NetworkEvent::Overflow(..)
            )
    );
    if !is_command {
        assert_eq!(checks.iter().filter(|it| it.is_deciding).count(), 1, "{inspection:#?}");
        assert!(!result.is_empty(), "{inspection:#?}");
    }
    if let EventKind::Network(NetworkEvent::Delivered(envelope)) = &step.events[0].kind {
        coverage.kinds.insert(envelope.message.kind().name());
        check_delivery(step, envelope, checks);
    }
    for check in checks {
        match check.verdict {
            Verdict::Failed => coverage.failed.insert(check.condition),
            Verdict::Bypassed => coverage.bypassed.insert(check.condition),
            Verdict::Passed | Verdict::Unmet => false,
        };
    }
}

/// Checks that no text has a missing argument or uses the script notation `index@term`.
fn check_texts(texts: &Texts, step: &RecordedStep, after: &Cluster, inspection: &Inspection) {
    let report = Report::new(&Rc::new(step.clone()), &Rc::new(after.clone()));
    let line = explain::narrate_step(texts, &report);
    let state = explain::narrate_state(texts, after);
    assert!(!line.headline.is_empty() && !state.headline.is_empty());
    let lines = explain::explain_step_with_state(texts, &step.before, &step.events);
    let captions = explain::caption(texts, &step.before, &step.events);
    let all_texts = [line.headline, line.reason, state.headline, state.reason]
        .into_iter()
        .chain([&inspection.title, &inspection.result, &inspection.remark].map(String::clone))
        .chain(inspection.checks.iter().flat_map(|it| [it.finding.clone(), it.values.clone()]))
        .chain(lines.into_iter().map(|line| line.text))
        .chain(captions.into_iter().map(|(_, caption)| caption));
    for text in all_texts {
        assert!(!text.contains(['{', '}', '$', '@', '\n']), "{text:?}");
    }
}

fn check_schedule(schedule: &Schedule, texts: &Texts, coverage: &mut Coverage) {
    let mut cluster = schedule.cluster();
    let mut before = Rc::new(cluster.clone());
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut Vec::new(), &mut |after, events| {
            let before = std::mem::replace(&mut before, Rc::new(after.clone()));
            if events.is_empty() {
                return;
            }
            let step = RecordedStep { position: 0, before, events: events.into() };
            let inspection = explain::inspect_step(texts, &step.before, events);
            check_inspection(&step, &inspection, coverage);
            check_texts(texts, &step, after, &inspection);
        });
    }
}

#[test]
fn every_step_has_an_inspection_that_agrees_with_the_engine() {
    let strategies: [BoxedStrategy<Schedule>; 7] = [
        schedule::schedules(40..100).boxed(),
        schedule::all_features(40..100).boxed(),
        schedule::slow_disks(40..100).boxed(),
        schedule::concurrent_reads(40..100).boxed(),
        schedule::snapshot_transfers(40..100).boxed(),
        schedule::contested_elections(40..100).boxed(),
        schedule::lease_hazards(40..100).boxed(),
    ];
    let languages: Vec<Texts> = Locale::all()
        .map(|it| Texts::from_ftl(it.code(), it.catalog()).expect("the catalog is valid"))
        .collect();
    let mut runner = TestRunner::new(all_cases(120));
    let mut coverage = Coverage::default();
    for case in 0..runner.config().cases as usize {
        let tree = strategies[case % strategies.len()].new_tree(&mut runner);
        let mut schedule = tree.expect("a schedule is generated").current();
        if case % 2 == 1 {
            let rule = BreakableRule::ALL[case / 2 % BreakableRule::ALL.len()];
            schedule.settings.raft.broken = schedule.settings.raft.broken.with(rule);
        }
        check_schedule(&schedule, &languages[case % 11 % languages.len()], &mut coverage);
    }
    if has_fresh_seeds() {
        return;
    }
    assert_eq!(coverage.kinds, MessageKind::ALL.map(MessageKind::name).into());
    let rejections = [
        Condition::Delivered,
        Condition::TermIsCurrent,
        Condition::NotVoted,
        Condition::UpToDate,
        Condition::LogMatches,
    ];
    assert!(coverage.failed.is_superset(&rejections.into()), "{:?}", coverage.failed);
    assert!(coverage.bypassed.contains(&Condition::NotVoted), "{:?}", coverage.bypassed);
}

#[test]
fn a_denial_can_elect_a_candidate_once_the_majority_rule_is_disabled() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(2)));
    sim.clear();
    sim.apply(Command::Timeout(s(1)));
    sim.deliver(1, 2);
    sim.apply(Command::Break(BreakableRule::Majority));
    let (before, mut events) = (Rc::new(sim.cluster.clone()), Vec::new());
    let denial = Command::Deliver(sim.envelope(2, 1));
    sim.cluster.apply(&denial, &mut events).expect("the denial is in flight");
    assert_eq!(sim.leader(), s(1));
    let inspection = explain::inspect_step(&Texts::english(), &before, &events);
    let step = RecordedStep { position: 0, before, events: events.into() };
    check_inspection(&step, &inspection, &mut Coverage::default());
}
