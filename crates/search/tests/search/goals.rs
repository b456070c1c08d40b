//! Tests of searching for a goal. A found schedule must reach the goal, and an impossible goal must
//! not be found.

use expect_test::expect;
use raft::{BreakableRule, BrokenRules};
use script::{Instruction, Runner, lines, parse};
use search::{FoundSchedule, GoalPreset, Limit, Model, Outcome, Search, SearchGoal, play};

use super::summary;

pub fn search_for(text: &str, broken: BrokenRules, servers: usize) -> (SearchGoal, Model, Outcome) {
    let goal = SearchGoal::parse(text, servers).unwrap_or_else(|error| panic!("{text}: {error}"));
    let model = Model::for_goal(&goal, broken, servers);
    let mut search = Search::until(goal.clone(), model).expect("the model is valid");
    let outcome = search.advance(u64::MAX).expect("the search ends").clone();
    (goal, model, outcome)
}

/// Returns the schedule for a goal, after checking that its script runs, ends with the goal and has
/// no unnecessary event.
pub fn found(text: &str, broken: BrokenRules, servers: usize) -> FoundSchedule {
    let (goal, model, outcome) = search_for(text, broken, servers);
    let Outcome::Found(found) = &outcome else { panic!("{}", outcome.describe(&model, &goal)) };
    let last =
        parse(&found.script).expect("the script parses").lines.pop().expect("the script has lines");
    let Instruction::Expect(conditions) = last.command else { panic!("{}", found.script) };
    assert!(goal.to_string().ends_with(&conditions.to_string()), "{}", found.script);
    assert_plays(&found.script);
    assert!(play(&model, &goal, &found.events).is_reached);
    for nth in 0..found.events.len() {
        let mut shorter = found.events.clone();
        shorter.remove(nth);
        assert!(!play(&model, &goal, &shorter).is_reached, "event {nth} of\n{}", found.script);
    }
    (**found).clone()
}

/// Asserts that the script runs to its end in the simulator.
fn assert_plays(script: &str) {
    let (mut runner, mut events) = (Runner::new(), Vec::new());
    for line in lines(script) {
        let line = line.expect("the line parses");
        runner.run_line(&line, &mut events).unwrap_or_else(|error| panic!("{error}\n{script}"));
    }
}

pub fn found_with_all_rules(text: &str, servers: usize) -> FoundSchedule {
    found(text, BrokenRules::default(), servers)
}

#[test]
fn logs_that_diverge_after_a_common_entry_are_found() {
    let found = found_with_all_rules("S1 log a@1 b@3 and S2 log a@1 c@2", 3);
    // Three elections, three requests, and one exchange that replicates the first entry.
    assert_eq!(found.actions.len(), 7, "{}", found.script);
}

#[test]
fn a_goal_that_holds_initially_needs_no_action() {
    let found = found_with_all_rules("S1 follower and S2 log empty", 3);
    assert_eq!((found.actions.len(), found.events.len()), (0, 0));
    assert!(
        found.script.ends_with("hold\nexpect S1 follower and S2 log empty\n"),
        "{}",
        found.script
    );
}

#[test]
fn every_preset_is_found_with_three_to_five_servers() {
    for (preset, actions) in [
        (GoalPreset::SplitVote, [3, 2, 3]),
        (GoalPreset::TwoLeaders, [2, 2, 2]),
        (GoalPreset::OverwrittenEntry, [5, 5, 5]),
        (GoalPreset::Rollback, [6, 6, 6]),
        (GoalPreset::LostEntry, [8, 9, 9]),
    ] {
        let found =
            [3, 4, 5].map(|servers| found_with_all_rules(preset.name(), servers).actions.len());
        assert_eq!(found, actions, "{}", preset.name());
    }
}

#[test]
fn a_goal_can_have_several_stages() {
    let found = found_with_all_rules("S1 log a@1 then S1 log b@2", 3);
    assert_eq!(found.actions.len(), 5, "{}", found.script);
    let lines: Vec<&str> = found.script.lines().filter(|line| line.starts_with("expect")).collect();
    assert_eq!(lines, ["expect S1 log a@1", "expect S1 log b@2"]);
}

/// A deposed leader can still believe that it leads, but no term has two leaders.
#[test]
fn two_leaders_need_two_terms() {
    assert_eq!(found_with_all_rules("leaders 2", 3).actions.len(), 2);
    let in_one_term = "S1 leader and S2 leader and S1 term 1 and S2 term 1";
    let (goal, model, outcome) = search_for(in_one_term, BrokenRules::default(), 3);
    assert!(matches!(outcome, Outcome::Exhausted(_)), "{}", outcome.describe(&model, &goal));
    let broken: BrokenRules = [BreakableRule::VoteOnce].into_iter().collect();
    let found = found("violated election-safety", broken, 3);
    assert_eq!((found.actions.len(), found.violation.is_some()), (2, true));
}

#[test]
fn a_lost_reply_keeps_the_leader_from_committing() {
    let replicated_but_uncommitted =
        "S1 log a@1 and S2 log a@1 and S1 commit 0 and S2 commit 0 and leaders 2";
    let found = found_with_all_rules(replicated_but_uncommitted, 3);
    assert!(
        found.actions.iter().any(|action| action.ends_with("not answered")),
        "{:?}",
        found.actions
    );
}

#[test]
fn impossible_goals_are_not_found() {
    let mut reports = String::new();
    for (text, servers) in [
        ("S1 log a@1 b@1 and S2 log a@1 c@1", 3),
        ("S1 log a@2 b@1", 3),
        ("S1 commit 1 and S2 log empty and S3 log empty", 3),
    ] {
        let (goal, model, outcome) = search_for(text, BrokenRules::default(), servers);
        assert!(matches!(outcome, Outcome::Exhausted(_)), "{}", outcome.describe(&model, &goal));
        reports += &(summary(&outcome, &model, &goal) + "\n");
    }
    expect![[r#"
        No schedule of this model reaches `S1 log a@1 b@1 and S2 log a@1 c@1`. Searched [statistics].
        No schedule of this model reaches `S1 log a@2 b@1`. Searched [statistics].
        No schedule of this model reaches `S1 commit 1 and S2 log empty and S3 log empty`. Searched [statistics].
    "#]].assert_eq(&reports);
}

#[test]
fn a_search_for_a_condition_gives_up_at_its_limit() {
    let goal = SearchGoal::parse("S1 leader and S1 follower", 3).expect("the goal parses");
    let model = Model { max_states: 50, ..Model::for_goal(&goal, BrokenRules::default(), 3) };
    let mut search = Search::until(goal.clone(), model).expect("the model is valid");
    let outcome = search.advance(u64::MAX).expect("the search ends");
    assert!(matches!(outcome, Outcome::GaveUp(Limit::States(50), _)));
    expect!["Gave up at the limit of 50 states. No schedule of this model with up to 2 actions reaches `S1 leader and S1 follower`, but a longer one may. Searched [statistics]."].assert_eq(&summary(outcome, &model, &goal));
}

#[test]
fn invalid_goals_are_rejected() {
    let goals = ["S4 leader", "S1 leads", "leader then", "", "S1 leader leader"];
    let errors = goals.map(|text| SearchGoal::parse(text, 3).expect_err(text).to_string());
    expect![[r#"
        server S4 does not exist
        unknown server condition `leads`; did you mean `leader`?
        expected a condition (leader, leaders, agreed, committed, leaderless, messages, message, time, safe, violated, members, read, broken), found the end of the line
        expected a condition (leader, leaders, agreed, committed, leaderless, messages, message, time, safe, violated, members, read, broken), found the end of the line
        unexpected `leader`; the line should end here"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn any_goal_that_parses_can_be_searched() {
    let long = format!("S1 terms{}", " 1".repeat(100));
    let many_values = format!("committed \"{}\"", ('一'..).take(260).collect::<String>());
    for text in [
        long.as_str(),
        many_values.as_str(),
        "S1 log a@18446744073709551615 b@0",
        "S1 match S1 1 and leaders >= 99",
        "not S1 log empty and S1 log empty",
        "committed \"ü b\" then S1 commit 18446744073709551615",
        "members S1 then members S1 S2 S3",
        "leaderless 1 and agreed and safe and not broken majority",
        "S1 next S2 2 and S3 applied \"ab\"",
    ] {
        for broken in [BrokenRules::default(), [BreakableRule::Majority].into_iter().collect()] {
            let goal = SearchGoal::parse(text, 3).unwrap_or_else(|error| panic!("{text}: {error}"));
            let model = Model::for_goal(&goal, broken, 3);
            let mut search = Search::until(goal, model).expect("the model is valid");
            search.advance(20_000);
            assert_eq!(search.progress().unplayable, 0, "{text}");
        }
    }
}

#[test]
fn a_server_crashes_if_the_goal_needs_it_to_lose_state() {
    for text in [
        "S1 commit 1 then S1 commit 0",
        "S1 commit 1 then S1 applied \"\"",
        "S1 term 1 and S1 leader then S1 term 1 and S1 follower",
        "committed \"a\" and S1 commit 0 and S2 commit 0 and S3 commit 0",
    ] {
        assert!(found_with_all_rules(text, 3).script.contains("\ncrash "), "{text}");
    }
}

#[test]
fn extra_entries_satisfy_negated_log_conditions() {
    found_with_all_rules("not S1 log empty and not S1 terms 1 and S1 term 1", 3);
}
