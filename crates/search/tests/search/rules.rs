//! Disables each Raft rule in turn, and checks which safety property the model checker finds
//! violated.

use cluster::{Event, EventKind, Mode, Property};
use expect_test::expect;
use raft::BreakableRule;
use script::{Condition, Fact, Instruction, Runner, lines, parse};
use search::{DEFAULT_SERVERS, FoundSchedule, Model, Outcome, SearchGoal};

use super::{found, model_of, model_with, outcome_of, summary};

fn property_of(found: &FoundSchedule) -> Property {
    found.violation.expect("a property is violated").property()
}

/// Asserts that the script runs in hold mode and that only its last command violates the property.
fn assert_plays(found: &FoundSchedule, model: &Model) {
    let script = parse(&found.script).expect("the script parses");
    let (last, before) = script.lines.split_last().expect("the script has lines");
    let expectation = Condition { negated: false, fact: Fact::Violated(property_of(found)) };
    assert_eq!(last.command, Instruction::Expect(expectation.into()));
    let mut runner = Runner::new();
    let mut events: Vec<Event> = Vec::new();
    for line in lines(&found.script) {
        let line = line.expect("the script parses");
        if line.number == before[before.len() - 1].number {
            assert!(runner.cluster().violation().is_none(), "violated too early: {}", found.script);
        }
        runner
            .run_line(&line, &mut events)
            .unwrap_or_else(|error| panic!("{error}\n{}", found.script));
    }
    assert_eq!(runner.cluster().violation(), found.violation.as_ref());
    assert_eq!(runner.cluster().mode(), Mode::Hold);
    assert_eq!(runner.cluster().servers().len(), model.servers);
    assert_eq!(runner.cluster().settings().raft.broken, model.broken);
    assert!(matches!(events.last().map(|event| &event.kind), Some(EventKind::Violated(_))));
}

fn assert_violates(rule: BreakableRule, servers: usize, property: Property, actions: usize) {
    let model = model_with(rule, servers);
    let found = found(model);
    assert_plays(&found, &model);
    assert_eq!((property_of(&found), found.actions.len()), (property, actions), "{}", found.script);
    assert_eq!(found.progress.unplayable, 0);
    assert!(found.events.len() < 40, "{}", found.script);
}

#[test]
fn not_stepping_down_elects_two_leaders_in_one_term() {
    let rule = BreakableRule::StepDownOnNewerTerm;
    assert_violates(rule, 3, Property::ElectionSafety, 2);
}

#[test]
fn voting_twice_elects_two_leaders() {
    assert_violates(BreakableRule::VoteOnce, 3, Property::ElectionSafety, 2);
    assert_violates(BreakableRule::VoteOnce, 5, Property::ElectionSafety, 2);
}

#[test]
fn an_unpersisted_vote_elects_two_leaders() {
    assert_violates(BreakableRule::PersistVote, 3, Property::ElectionSafety, 4);
}

#[test]
fn an_unpersisted_log_loses_a_committed_entry() {
    assert_violates(BreakableRule::PersistLog, 3, Property::LeaderCompleteness, 6);
}

/// Losing a disk violates safety even with every rule enabled.
#[test]
fn a_wiped_disk_loses_a_committed_entry() {
    let mut model = Model::for_rules(Default::default(), DEFAULT_SERVERS);
    model.bounds.crashes = 0;
    model.bounds.wipes = 1;
    let found = found(model);
    assert_plays(&found, &model);
    assert!(found.script.contains("wipe"), "{}", found.script);
}

#[test]
fn a_minority_quorum_elects_two_leaders() {
    assert_violates(BreakableRule::Majority, 3, Property::ElectionSafety, 2);
    assert_violates(BreakableRule::Majority, 4, Property::ElectionSafety, 2);
}

#[test]
fn entries_after_a_gap_get_the_wrong_index() {
    assert_violates(BreakableRule::LogMatchingCheck, 3, Property::StateMachineSafety, 7);
}

#[test]
fn a_late_message_truncates_a_committed_entry() {
    let rule = BreakableRule::TruncateOnlyOnConflict;
    assert_violates(rule, 3, Property::LeaderCompleteness, 6);
}

#[test]
fn a_candidate_with_a_stale_log_loses_a_committed_entry() {
    assert_violates(BreakableRule::UpToDateCheck, 3, Property::LeaderCompleteness, 4);
    assert_violates(BreakableRule::UpToDateCheck, 5, Property::LeaderCompleteness, 5);
}

#[test]
fn committing_an_old_term_entry_is_unsafe_with_three_servers() {
    let rule = BreakableRule::CurrentTermCommit;
    assert_violates(rule, 3, Property::LeaderCompleteness, 7);
}

/// Figure 8.
#[test]
fn committing_an_old_term_entry_is_unsafe_with_five_servers() {
    let rule = BreakableRule::CurrentTermCommit;
    assert_violates(rule, 5, Property::LeaderCompleteness, 8);
}

#[test]
fn old_and_new_configurations_form_disjoint_majorities() {
    assert_violates(BreakableRule::JointConsensus, 3, Property::LeaderCompleteness, 3);
    assert_violates(BreakableRule::JointConsensus, 5, Property::LeaderCompleteness, 3);
}

/// The bug in single-server membership changes that Ongaro reported in 2015, here triggered by two
/// removals.
#[test]
fn concurrent_single_server_changes_lose_a_committed_entry() {
    let rule = BreakableRule::CommitBeforeChange;
    assert_violates(rule, 4, Property::LeaderCompleteness, 6);
}

#[test]
fn a_repeated_command_is_applied_twice() {
    assert_violates(BreakableRule::SessionDedup, 3, Property::ExactlyOnce, 4);
}

#[test]
fn an_unconfirmed_read_is_stale() {
    assert_violates(BreakableRule::ReadConfirmation, 3, Property::Linearizability, 4);
}

#[test]
fn a_read_before_the_first_commit_of_a_term_is_stale() {
    assert_violates(BreakableRule::CommitBeforeRead, 3, Property::Linearizability, 5);
}

#[test]
fn fixed_timeouts_are_safe_and_the_outcome_explains_why() {
    let model = model_of(BreakableRule::RandomTimeouts);
    assert!(model.is_about_liveness_only());
    let outcome = outcome_of(model);
    assert!(
        matches!(outcome, Outcome::Exhausted(_)),
        "{}",
        outcome.describe(&model, &SearchGoal::default())
    );
    expect!["No schedule of this model violates a safety property. Searched [statistics]. Randomized timeouts are needed for liveness, not safety: without them, split votes can repeat forever."].assert_eq(&summary(&outcome, &model, &SearchGoal::default()));
}

#[test]
fn every_rule_is_needed_with_four_and_five_servers() {
    let rules = BreakableRule::ALL.into_iter().filter(|&it| it != BreakableRule::RandomTimeouts);
    // Skip the case that would take half a minute. `src/tests.rs` checks its schedule directly.
    let is_quick = |case: &_| *case != (BreakableRule::CommitBeforeChange, 5);
    for (rule, servers) in rules.flat_map(|rule| [(rule, 4), (rule, 5)]).filter(is_quick) {
        let model = model_with(rule, servers);
        assert_plays(&found(model), &model);
    }
}

#[test]
fn every_rule_has_a_test() {
    let source = include_str!("rules.rs");
    for rule in BreakableRule::ALL {
        assert!(source.contains(&format!("BreakableRule::{rule:?}")), "{rule:?}");
    }
}

#[test]
fn two_disabled_rules_are_searched_together() {
    let rules = [BreakableRule::RandomTimeouts, BreakableRule::SessionDedup];
    let model = Model::for_rules(rules.into_iter().collect(), DEFAULT_SERVERS);
    assert!(!model.is_about_liveness_only());
    let found = found(model);
    assert_plays(&found, &model);
    assert_eq!(property_of(&found), Property::ExactlyOnce);
}

#[test]
fn a_single_event_search_finds_a_double_vote() {
    let mut model = model_of(BreakableRule::VoteOnce).in_single_events();
    model.bounds.terms = 1;
    model.bounds.requests = 0;
    let found = found(model);
    assert_plays(&found, &model);
    assert_eq!((found.actions.len(), found.events.len()), (6, 6));
}
