//! Tests of search goals that need a complete simulated cluster in each state, such as goals about
//! messages, timers or disks. Every schedule found is also run as a script.

use expect_test::expect;
use raft::{BreakableRule, BrokenRules, MessageKind};
use search::{Bounds, Model, Outcome, Search, SearchGoal};

use super::goals::{found, found_with_all_rules, search_for};
use super::{correct_model, outcome_of, summary};

/// Asserts that each goal is reached in the given number of actions.
fn assert_action_counts(goals: &[(&str, usize)]) {
    for &(text, actions) in goals {
        let found = found_with_all_rules(text, 3);
        let counts = (found.actions.len(), found.progress.unplayable);
        assert_eq!(counts, (actions, 0), "{:?}\n{}", found.actions, found.script);
    }
}

#[test]
fn every_documented_condition_is_found() {
    let examples = include_str!("../../../../docs/scripts.md").split("```raft-syntax").skip(1);
    let examples = examples.filter_map(|block| block.split("```").next()).flat_map(str::lines);
    let examples: Vec<_> =
        examples.filter_map(|it| it.strip_prefix("expect ")?.split('#').next()).collect();
    assert!(examples.len() > 30);
    // Skip the examples that merely combine other conditions with `and`.
    for text in examples.into_iter().filter(|text| !text.contains(" and ")) {
        let needs_fault = text.starts_with("violated");
        found(text, needs_fault.then_some(BreakableRule::VoteOnce).into_iter().collect(), 3);
    }
}

#[test]
fn every_message_kind_is_found() {
    for kind in MessageKind::ALL {
        found_with_all_rules(&format!("note S3->S2 {}", kind.name()), 3);
    }
}

#[test]
fn messages_are_found_by_their_fields() {
    assert_action_counts(&[
        ("note S1->S2 RequestVoteReply refused", 2),
        ("note S1->S2 AppendEntries prev 1@1 entries x@1 commit 1", 4),
        ("note S2->S1 AppendEntriesReply refused end 0", 5),
        ("note S1->S2 InstallSnapshot offset 1 values \"x\"", 6),
        ("note S2->S1 ReadIndex follower", 3),
        ("note S1->S2 ReadIndexReply commit 1", 4),
    ]);
}

#[test]
fn messages_are_kept_dropped_and_duplicated_as_the_goal_needs() {
    assert_action_counts(&[
        ("notes 0 and committed \"a\"", 3),
        ("notes 2 and notes S1->S2 2", 1),
        ("notes *->S1 RequestVoteReply 2 and S1 candidate and S2 voted S1 and S3 voted S1", 1),
        ("note S1->S2 RequestVote and S2 voted S1", 1),
        ("note S1->S3 AppendEntries term 1 and S1 follower and leader S2", 2),
        ("notes >= 1 then notes 0 then not notes <= 6", 3),
        ("notes 1 then leader S1 and S1 term 1", 2),
    ]);
    let plain = found_with_all_rules("leader S1 and notes 2", 3).script;
    assert!(!plain.contains("duplicate"), "{plain}");
}

#[test]
fn times_timers_and_pauses_are_found() {
    assert_action_counts(&[
        ("time 5s and leader S2", 2),
        ("leader S1 and time 0ms then time 7200s and S1 leader", 2),
        ("S1 timer 7ms and not S2 timer <= 1s and leader", 1),
        ("S1 paused", 1),
        ("broken session-dedup and violated exactly-once and time >= 1s", 5),
        ("not S1 up and not S1 crashed", 1),
        ("S1 leader and S1 paused and leaders 1 then leaders 2", 2),
        ("S1 log a@1 b@3 and S2 log a@1 c@2 and S3 paused", 7),
    ]);
}

#[test]
fn the_model_gets_the_extras_that_the_goal_needs() {
    assert_action_counts(&[
        ("S1 pre-candidate and S2 candidate and S3 candidate", 3),
        ("committed \"a\" then leaders 2 and S3 pre-candidate", 5),
        ("S1 snapshot 1 and S1 log x@1", 5),
        ("S1 snapshot 1 and not S1 log empty", 5),
        ("read \"\"", 3),
        ("read \"a\" and S2 term 0", 4),
        ("S1 log no-op@1 a@1", 2),
        ("S3 log members:S1,S2,S3/S2,S3@1", 2),
        ("members S1 S2 + S3", 3),
        ("not S1 commit <= 1", 4),
    ]);
}

#[test]
fn a_crash_loses_the_writes_of_a_stalled_disk() {
    assert_action_counts(&[
        ("S1 commit 1 and S1 written 0 and leader S1", 5),
        ("S1 log a@1 and S1 written 0 then S1 crashed and S1 log empty", 4),
    ]);
}

/// Figure 2: a server persists its state before it replies.
#[test]
fn slow_disks_and_crashes_violate_no_property() {
    let bounds = Bounds { terms: 2, requests: 1, crashes: 1, stalls: 1, ..Bounds::default() };
    let outcome = outcome_of(Model { bounds, ..correct_model() });
    assert!(matches!(outcome, Outcome::Exhausted(it) if it.unplayable == 0), "{outcome:?}");
    let broken = [BreakableRule::PersistLog].into_iter().collect();
    assert!(super::found(Model { bounds, broken, ..correct_model() }).script.contains("\nwrite"));
}

#[test]
fn a_full_simulation_adds_no_states() {
    let [without, with] = ["leaders 3", "leaders 3 and notes 0"].map(|text| {
        let bounds = Bounds { terms: 2, requests: 1, crashes: 1, ..Bounds::default() };
        let goal = SearchGoal::parse(text, 3).expect("the goal parses");
        let mut search =
            Search::until(goal, Model { bounds, ..correct_model() }).expect("the model is valid");
        assert!(matches!(search.advance(u64::MAX), Some(Outcome::Exhausted(_))));
        search.progress().states
    });
    assert_eq!(without, with);
}

#[test]
fn impossible_times_and_messages_are_not_found() {
    for text in ["time 1s then time 0ms", "time >= 90000s", "note S1->S1 AppendEntries"] {
        let (.., outcome) = search_for(text, BrokenRules::default(), 2);
        assert!(matches!(outcome, Outcome::Exhausted(it) if it.unplayable == 0), "{text}");
    }
}

/// Each schedule that is found must also reach the goal when it is run as a script.
#[test]
fn any_two_kinds_of_condition_can_be_combined() {
    let kinds = [
        "notes 3",
        "note S2->S1 AppendEntriesReply",
        "note S1->S2 TimeoutNow",
        "time >= 300ms",
        "time >= 20s",
        "S2 timer 0ms",
        "S3 paused",
        "S2 pre-candidate",
        "S1 snapshot 1",
        "S3 written 0",
        "read \"a\"",
    ];
    for (one, other) in kinds.into_iter().flat_map(|one| kinds.map(|other| (one, other))) {
        for text in [format!("{one} and {other}"), format!("{one} then {other}")] {
            let (goal, model, outcome) = search_for(&text, BrokenRules::default(), 3);
            let is_replayable =
                matches!(&outcome, Outcome::Found(it) if it.progress.unplayable == 0);
            assert!(is_replayable, "{}", outcome.describe(&model, &goal));
        }
    }
}

#[test]
fn messages_are_kept_for_later_stages() {
    for first in ["notes S1->S2 RequestVote 2", "notes 1"] {
        for to in ["S2", "S3"] {
            found_with_all_rules(
                &format!("{first} and S1 term 1 then note S1->{to} RequestVote term 1"),
                3,
            );
        }
    }
}

#[test]
fn shrinking_gives_up_on_a_long_schedule() {
    let text = ["notes 100 then notes 1"; 5].join(" then ");
    let (goal, model, outcome) = search_for(&text, BrokenRules::default(), 3);
    let Outcome::Found(found) = &outcome else { panic!("{}", outcome.describe(&model, &goal)) };
    assert!(!found.needs_every_event);
}

#[test]
fn the_limit_on_arranged_messages_is_reported() {
    let (goal, model, outcome) = search_for("notes 200", BrokenRules::default(), 2);
    expect!["No schedule of this model reaches `messages 200`. Searched [statistics]. The search puts at most 100 messages in flight."].assert_eq(&summary(&outcome, &model, &goal));
}
