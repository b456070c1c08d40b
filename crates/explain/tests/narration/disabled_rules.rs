//! Checks that a reaction allowed only by a disabled rule is explained as a violation of that rule.

use std::collections::BTreeSet;

use cluster::{Command, Settings};
use expect_test::{Expect, expect};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use raft::{BreakableRule, Config as RaftConfig, ServerId};
use test_support::cases::cases;
use test_support::schedule::{
    Schedule, concurrent_reads, contested_elections, leader_churn, membership_changes, schedules,
};
use text::{Texts, key};

use super::support::{assert_captions, assert_narration, explanations, where_s1_leads};

/// Returns a script that violates the rule, and the expected narration.
#[expect(clippy::too_many_lines, reason = "one arm per rule")]
fn example(rule: BreakableRule) -> (String, Expect) {
    let after_boots = |boots: &str, rest: &str| {
        format!("cluster 3\n{boots}\nhold\nbreak {}\n{rest}", rule.name())
    };
    let where_s1_leads = |rest: &str| where_s1_leads(&format!("break {}\n{rest}", rule.name()));
    match rule {
        BreakableRule::StepDownOnNewerTerm => (
            where_s1_leads("timeout S2\ndeliver S2->S1!"),
            expect![[r#"
                §5.1 S1 takes over term 2 from S2 and goes on leading, though a newer term makes it a follower: rule broken.
                §5.2, §5.4.1 S1 votes for S2: first to ask in term 2, and its log is as new.
            "#]],
        ),
        BreakableRule::VoteOnce => (
            after_boots("", "timeout S2\ntimeout S3\ndeliver S2->S1\ndeliver S3->S1!"),
            expect![[r#"
                §5.2, §5.4.1 S1 votes for S3 in term 1, though it has voted for S2: rule broken.
            "#]],
        ),
        BreakableRule::PersistVote => (
            after_boots(
                "",
                "timeout S1\ndeliver S1->S3\ncrash S3!\nrestart S3\ntimeout S2\ndeliver S2->S3!",
            ),
            expect![[r#"
                §5.2 S3 crashed and has lost its term and its vote, though they should be on paper: rule broken.
                §5.2, §5.4.1 S3 votes for S2 in term 1, though it had voted for S1 before it crashed: rule broken.
            "#]],
        ),
        BreakableRule::Majority => (
            "cluster 4
             hold
             break majority
             split S1 S2 | S3 S4!
             timeout S1
             deliver S1->S2
             deliver S2->S1!
             request \"x\"
             deliver newest S1->S2
             deliver S2->S1!"
                .to_owned(),
            expect![[r#"
                The network splits: S1 S2 | S3 S4. Half of the servers are enough to elect and to commit: rule broken.
                §5.2 With S2’s vote S1 leads term 1, though that is no majority: rule broken.
                [§5.2 S1 tells all others at once, so that nobody else stands.]
                §5.3, §5.4.2 S1 commits all up to entry 1 and applies “x”, though no majority holds it: rule broken.
                §5.3 S1 answers its client: “x” is committed.
            "#]],
        ),
        BreakableRule::RandomTimeouts => (
            "cluster 5
             hold
             break random-timeouts
             split-vote begin
             settle
             timeout S1
             deliver newest S1->S2
             deliver newest S1->S3!"
                .to_owned(),
            expect![[r#"
                §5.1 S3 learns of the newer term 2 from S1: it stands no more and is a follower again.
                §5.2, §5.4.1 S3 votes for S1: first to ask in term 2, and its log is as new.
                §5.2 Term 1 ends without a leader: nobody got a majority. All election timeouts are the same, so the next vote may split as well: rule broken.
            "#]],
        ),
        BreakableRule::LogMatchingCheck => (
            after_boots(
                "boot S1 term 1 log a@1 b@1",
                "timeout S1
                 deliver S1->S3
                 deliver S3->S1
                 request \"c\"
                 deliver newest S1->S2!
                 deliver S2->S1!",
            ),
            expect![[r#"
                [§5.2 S2 hears from S1, the leader of term 2, and follows it.]
                §5.3 S2 writes “c” as entry 1.
                §5.3 S2 tells S1 that their logs agree, though S2’s log ends before 2@1: rule broken.
                §5.3, §5.4.2 S1 commits all up to entry 3 and applies “a b c”, though no majority holds it: rule broken.
                §5.3 S1 answers its client: “c” is committed.
            "#]],
        ),
        BreakableRule::TruncateOnlyOnConflict => (
            where_s1_leads(
                "request \"a\"
                 duplicate S1->S2
                 deliver S1->S2
                 request \"b\"
                 deliver newest S1->S2
                 deliver S1->S2!",
            ),
            expect![[r#"
                §5.3 S2 removes 1@1 to 2@1, though nothing in the note conflicts: rule broken. (It is a copy.)
                §5.3 S2 writes “a” as entry 1: before it there is nothing to disagree about.
            "#]],
        ),
        BreakableRule::UpToDateCheck => (
            after_boots("boot S2 term 1 log a@1", "timeout S3\ntimeout S3\ndeliver newest S3->S2!"),
            expect![[r#"
                §5.2, §5.4.1 S2 votes for S3 in term 2, though S3’s log is behind: rule broken.
            "#]],
        ),
        BreakableRule::CurrentTermCommit => (
            after_boots(
                "boot S1 term 3 log a@1 b@2\nboot S2 term 3 log a@1 b@2\nboot S3 term 3",
                "timeout S1
                 deliver S1->S2
                 deliver S2->S1
                 deliver S1->S2 AppendEntries
                 deliver S2->S1 AppendEntriesReply!",
            ),
            expect![[r#"
                §5.3, §5.4.2 S1 commits all up to entry 2 and applies “a b”, though 2@2 is of an older term: rule broken.
            "#]],
        ),
        BreakableRule::JointConsensus => (
            where_s1_leads("remove S3!"),
            expect![[r#"
                §6 S1 is asked for other members: S1 and S2.
                §6 S1 goes straight to the members S1 and S2, though both majorities should decide in between: rule broken.
            "#]],
        ),
        BreakableRule::CommitBeforeChange => (
            "cluster 4
             set membership single
             break commit-before-change
             hold
             timeout S1
             deliver S1->S2
             deliver S2->S1
             deliver S1->S3
             deliver S3->S1
             remove S4!"
                .to_owned(),
            expect![[r#"
                §6 S1 is asked for other members: S1, S2 and S3.
                diss. §4.1 S1 changes the members to S1, S2 and S3, though it has committed nothing in term 1 yet: rule broken.
            "#]],
        ),
        BreakableRule::PersistLog => (
            where_s1_leads("request \"a\"\ndeliver newest S1->S2\ncrash S2!"),
            expect![[r#"
                S2 crashed. What was in its head is gone; its sheet stays.
                §5.2 S2 crashed and has lost entry 1, though the log should be on the disk: rule broken.
            "#]],
        ),
        BreakableRule::SessionDedup => (
            "cluster 3
             seed 1
             set client-retry 60ms
             timer S1 10ms
             until leader S1
             run 30ms
             break session-dedup
             pause S2 S3
             request S1 \"a\"
             run 190ms
             hold
             resume S2
             drop all
             heartbeat S1
             deliver newest S1->S2
             deliver newest S2->S1!"
                .to_owned(),
            expect![[r#"
                §5.3, §5.4.2 With S2’s copy a majority holds entry 2: S1 commits entries 1 to 2 and applies “a a”.
                §5.3 S1 answers its client: “a” is committed.
                §5.3 S1 applies “a” of entry 2@1, though it has applied C1.1 before: rule broken.
                §8 The run stops, for what must never happen has happened: S1 applied the client’s command C1.1 twice, at index 1 and again at index 2.
            "#]],
        ),
        BreakableRule::ReadConfirmation => (
            where_s1_leads("request \"a\"\nsettle\nread S1!"),
            expect![[r#"
                §8 A client asks S1 what is there.
                §8 S1 answers that “a” is there, though it has asked nobody whether it still leads: rule broken.
            "#]],
        ),
        BreakableRule::CommitBeforeRead => (
            where_s1_leads("request \"a\"\nsettle\ntimeout S2\nsettle\nread S2!"),
            expect![[r#"
                §8 A client asks S2 what is there.
                §8 S2 assumes that it knows what is committed, though nothing of its own term is: rule broken.
            "#]],
        ),
    }
}

#[test]
fn every_disabled_rule_is_named_when_it_is_violated() {
    for rule in BreakableRule::ALL {
        let (script, expected) = example(rule);
        assert_narration(&script, expected);
        assert!(explanations(&script).iter().any(|line| line.broken.contains(rule)), "{rule:?}");
    }
}

/// A commit can make the leader append the next entry, which it then commits alone.
#[test]
fn a_violating_commit_is_reported_even_if_another_follows_immediately() {
    assert_narration(
        "cluster 2
         break current-term-commit
         set max-entries 1
         hold
         timeout S1
         settle
         remove S2
         drop all
         crash S1
         restart S1
         timeout S1
         deliver S1->S2
         deliver S2->S1
         deliver S1->S2
         deliver S2->S1
         deliver S1->S2
         deliver S2->S1!",
        expect![[r#"
            §5.3, §5.4.2 S1 commits all up to entry 3 and applies “C-old,new no-op C-new”, though 1@1 is of an older term: rule broken.
            §6 C-old,new is committed: S1 writes C-new. The members are S1 from now on.
        "#]],
    );
    assert_narration(
        "cluster 4
         break majority
         hold
         timeout S1
         settle
         members S1
         deliver S1->S2
         deliver S2->S1!",
        expect![[r#"
            §5.3, §5.4.2 S1 commits all up to entry 2 and applies “C-old,new C-new”, though no majority holds it: rule broken.
            §6 C-old,new is committed: S1 writes C-new. The members are S1 from now on.
        "#]],
    );
}

/// Removing a server shrinks the majority, so the change itself can cause the commit that it should
/// have waited for.
#[test]
fn an_early_membership_change_is_reported_even_if_it_causes_a_commit() {
    assert_narration(
        "cluster 4
         set membership single
         break commit-before-change
         hold
         timeout S1
         deliver S1->S2
         deliver S2->S1
         deliver S1->S3
         deliver S3->S1
         deliver S1->S2 AppendEntries
         deliver S2->S1
         remove S4!",
        expect![[r#"
            §6 S1 is asked for other members: S1, S2 and S3.
            diss. §4.1 S1 changes the members to S1, S2 and S3, though it has committed nothing in term 1 yet: rule broken.
        "#]],
    );
}

#[test]
fn captions_replace_the_reason_with_the_violation() {
    assert_captions(
        "cluster 3
         hold
         break vote-once
         timeout S2
         timeout S3
         deliver S2->S1!
         deliver S3->S1!",
        expect![[r#"
            S1: votes for S2 · first to ask, log as new (§5.4.1)
            S1: votes for S3 · rule broken (§5.4.1)
        "#]],
    );
}

/// Runs a schedule with the rule disabled and checks that every step whose outcome depends on the
/// rule is explained as a violation. Returns the number of such steps.
fn check_violations(schedule: &Schedule, rule: BreakableRule) -> usize {
    let texts = Texts::english();
    let marker = texts.get(key!("cap-rule-broken"));
    let mut cluster = schedule.cluster();
    cluster.apply(&Command::Break(rule), &mut Vec::new()).expect("the rule was enabled");
    let mut violations = 0;
    for act in &schedule.acts {
        for command in act.commands(&cluster) {
            let before = cluster.clone();
            let mut events = Vec::new();
            if cluster.apply(&command, &mut events).is_err() {
                continue;
            }
            if matches!(command, Command::Run(_)) || !app_state::decides(rule, &before, &command) {
                continue;
            }
            violations += 1;
            let lines = explain::explain_step_after(&texts, &before, &events);
            let is_named = lines.iter().any(|line| line.broken.contains(rule));
            assert!(is_named, "{rule:?}: {lines:#?}");
            let of_server = lines.iter().filter(|line| !line.broken.is_empty());
            let servers: BTreeSet<ServerId> = of_server.filter_map(|line| line.server).collect();
            let captions = explain::caption(&texts, &before, &events).into_iter();
            let broken = captions.filter(|(_, caption)| caption.contains(&marker));
            let captioned: BTreeSet<ServerId> = broken.map(|(server, _)| server).collect();
            assert_eq!(captioned, servers, "{rule:?}: {lines:#?}");
        }
    }
    violations
}

#[test]
fn every_step_that_depends_on_a_disabled_rule_is_explained_as_a_violation() {
    let rules = BreakableRule::ALL.into_iter();
    for rule in rules.filter(|rule| *rule != BreakableRule::RandomTimeouts) {
        let mut runner = TestRunner::new(cases(32));
        let mut violations = 0;
        for case in 0..runner.config().cases {
            let acts = 60..120;
            let strategy = match case % 5 {
                4 => concurrent_reads(acts).boxed(),
                0 => schedules(acts).boxed(),
                1 => leader_churn(acts).boxed(),
                2 => contested_elections(acts).boxed(),
                _ => membership_changes(acts).boxed(),
            };
            let tree = strategy.new_tree(&mut runner).expect("a schedule is generated");
            let mut schedule = tree.current();
            let raft = RaftConfig {
                pre_vote: case % 8 == 0,
                // This rule applies only to single-server changes.
                single_server_changes: rule == BreakableRule::CommitBeforeChange,
                ..schedule.settings.raft
            };
            schedule.settings =
                Settings { raft, client_retry_us: Some(60_000), ..schedule.settings };
            violations += check_violations(&schedule, rule);
        }
        assert!(violations > 0, "{rule:?} never mattered");
    }
}
