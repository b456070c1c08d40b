//! Checks which explanations the History tab keeps and what it collapses between them.

use std::collections::BTreeSet;

use app_state::{
    Action, AppState, BranchAction, ClockAction, ClusterAction, RunAction, TravelAction,
};
use cluster::history::{BranchId, Mark, MarkKind};
use cluster::{Command, EventKind, ServerEvent, Settings};
use expect_test::expect;
use explain::{HistoryCache, HistoryEntry, HistoryItem, HistoryQuery, HistoryTopic, Tense};
use raft::{Micros, Rule, Timer};
use test_support::s;
use text::Texts;

fn fresh(servers: usize) -> AppState {
    let settings = Settings { servers, ..Settings::default() };
    let state = AppState::new(settings).expect("the settings are valid");
    state.after(ClockAction::Animate(false)).with_slowdown(1)
}

/// Plays the simulation for `span`, one animation frame at a time.
fn run(mut state: AppState, span: Micros, mut each_frame: impl FnMut(&mut AppState)) -> AppState {
    let until = state.cluster().now() + span;
    if !state.is_playing() {
        state = state.after(ClockAction::PlayPause);
    }
    while state.cluster().now() < until {
        state = state.clone().after(ClockAction::Tick(state.cluster().now() + 16_667));
        each_frame(&mut state);
    }
    state
}

thread_local! {
    static TEXTS: Texts = Texts::english();
}

fn lines(
    cache: &mut HistoryCache,
    state: &AppState,
    topic: Option<HistoryTopic>,
) -> Vec<HistoryItem> {
    lines_with(cache, state, topic, false)
}

fn lines_with(
    cache: &mut HistoryCache,
    state: &AppState,
    topic: Option<HistoryTopic>,
    with_later: bool,
) -> Vec<HistoryItem> {
    let query = HistoryQuery {
        branch: state.history().branch(),
        position: state.position(),
        past: state.past(),
        topic,
        readable: state.is_readable(),
        with_later,
    };
    TEXTS.with(|texts| cache.lines(texts, &query))
}

fn entries(lines: &[HistoryItem]) -> impl Iterator<Item = &HistoryEntry> {
    lines.iter().filter_map(|line| match line {
        HistoryItem::Entry(entry) => Some(&**entry),
        HistoryItem::Folded { .. } => None,
    })
}

fn is_candidacy(entry: &HistoryEntry) -> bool {
    entry.explanation.rule == Some(Rule::ElectionTimeout)
}

/// Returns whether the entry reports an election win. The winning vote is the only counted vote
/// that is notable.
fn is_election_win(entry: &HistoryEntry) -> bool {
    entry.explanation.rule == Some(Rule::CountVotes) && entry.explanation.is_notable
}

#[test]
fn the_last_election_is_still_shown_after_a_minute_in_real_time() {
    let mut cache = HistoryCache::default();
    let quiet = run(fresh(5), 60_000_000, |state| {
        lines(&mut cache, state, None);
    });
    let mut frames = 0;
    let busy = run(fresh(5), 60_000_000, |state| {
        frames += 1;
        if frames % 6 == 0 {
            *state = state.clone().after(ClusterAction::Request(None));
        }
    });
    for state in [quiet, busy] {
        assert!(state.cluster().leader().is_some() && state.position() > 5_000);
        let lines = lines(&mut cache, &state, None);
        assert!(entries(&lines).any(is_election_win), "{lines:#?}");
        assert!(entries(&lines).any(is_candidacy), "{lines:#?}");
        assert!(entries(&lines).count() <= 60, "{lines:#?}");
    }
}

#[test]
fn heartbeats_between_explanations_collapse_into_a_count() {
    let state = run(fresh(5), 2_000_000, |_| {});
    let state = state.after(ClusterAction::Execute(Command::Crash(s(5))));
    let lines = lines(&mut HistoryCache::default(), &state, None);
    let folded = lines.iter().position(|line| matches!(line, HistoryItem::Folded { .. }));
    let at = folded.expect("there were heartbeats");
    let (HistoryItem::Entry(above), HistoryItem::Entry(below)) = (&lines[at - 1], &lines[at + 1])
    else {
        panic!("{lines:#?}");
    };
    let between = state.history().branch().steps(below.position..above.position - 1);
    let is_heartbeat = |event: &&cluster::Event| {
        matches!(event.kind, EventKind::Server(ServerEvent::TimedOut(_, Timer::Heartbeat)))
    };
    let heartbeats =
        between.iter().flat_map(|step| step.events.iter()).filter(is_heartbeat).count();
    assert!(heartbeats > 20, "{heartbeats}");
    let expected =
        HistoryItem::Folded { heartbeats: heartbeats as u64, committed: 0, is_quiet: true };
    assert_eq!(lines[at], expected);
}

#[test]
fn the_history_can_be_filtered_by_topic() {
    let mut state = run(fresh(5), 1_000_000, |_| {});
    for _ in 0..30 {
        state = state.after(ClusterAction::Request(None));
        state = run(state, 100_000, |_| {});
    }
    for topic in HistoryTopic::ALL {
        let lines = lines(&mut HistoryCache::default(), &state, Some(topic));
        let rules = entries(&lines).map(|it| format!("{:?}", it.explanation.rule.expect("a rule")));
        let expected = match topic {
            HistoryTopic::Election => expect!["CountVotes ElectionTimeout"],
            HistoryTopic::Rejection => expect![""],
            HistoryTopic::Commit => expect!["AdvanceCommitIndex Apply FollowCommitIndex"],
        };
        expected.assert_eq(&Vec::from_iter(BTreeSet::from_iter(rules)).join(" "));
        assert_eq!(lines.is_empty(), topic == HistoryTopic::Rejection, "{topic:?}");
        assert!(lines.iter().all(|line| matches!(line, HistoryItem::Entry(_))));
    }
}

/// A user who jumps back to an explanation can still see the later ones.
#[test]
fn later_events_can_be_shown_while_viewing_the_past() {
    let state = run(fresh(5), 3_000_000, |_| {}).after(ClusterAction::Request(None));
    let state = run(state, 400_000, |_| {}).after(ClockAction::PlayPause);
    let is_won = |mark: &&Mark| matches!(mark.kind, MarkKind::Elected(..));
    let won = state.history().branch().marks().rfind(is_won);
    let position = won.expect("a leader was elected").position;
    let before_win = state.after(TravelAction::Seek(position - 2));
    let lines = lines_with(&mut HistoryCache::default(), &before_win, None, true);
    let tense_of = |wanted: fn(&HistoryEntry) -> bool| {
        entries(&lines).find(|it| wanted(it)).map(|it| it.tense)
    };
    assert_eq!(tense_of(is_election_win), Some(Tense::Later));
    let without_later = lines_with(&mut HistoryCache::default(), &before_win, None, false);
    assert!(!entries(&without_later).any(is_election_win));
    assert_eq!(tense_of(is_candidacy), Some(Tense::Earlier));
    let is_commit = |it: &HistoryEntry| it.explanation.rule == Some(Rule::AdvanceCommitIndex);
    assert_eq!(tense_of(is_commit), Some(Tense::Later), "the commit comes seconds later");
}

/// The cached explanations of one run are never shown for another.
#[test]
fn the_cache_never_changes_the_result() {
    let mut cache = HistoryCache::default();
    let mut state = run(fresh(3), 700_000, |_| {}).after(ClockAction::PlayPause);
    let actions: [Action; 13] = [
        TravelAction::Seek(20).into(),
        ClusterAction::Execute(Command::Crash(s(1))).into(),
        ClockAction::Step.into(),
        TravelAction::Back.into(),
        TravelAction::Back.into(),
        ClusterAction::Execute(Command::Crash(s(2))).into(),
        TravelAction::Seek(5).into(),
        ClusterAction::Execute(Command::Timeout(s(3))).into(),
        TravelAction::Undo.into(),
        BranchAction::SwitchTo(BranchId(1)).into(),
        TravelAction::Seek(60).into(),
        TravelAction::Seek(u64::MAX).into(),
        RunAction::Restore(run(fresh(5), 700_000, |_| {}).after(ClockAction::PlayPause).into())
            .into(),
    ];
    for action in actions {
        state = state.after(action.clone());
        for topic in [None, Some(HistoryTopic::Election)] {
            for with_later in [false, true] {
                let uncached = lines_with(&mut HistoryCache::default(), &state, topic, with_later);
                let cached = lines_with(&mut cache, &state, topic, with_later);
                assert_eq!(cached, uncached, "after {action:?}");
            }
        }
    }
}
