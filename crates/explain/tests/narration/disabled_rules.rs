//! Checks that a reaction allowed only by a disabled rule is explained as a violation of that rule.

use std::collections::BTreeSet;

use cluster::{Command, Settings};
use expect_test::{Expect, expect};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use raft::{BreakableRule, Config as RaftConfig, ServerId};
use test_support::cases::{all_cases, has_fresh_seeds};
use test_support::schedule::{
    Schedule, concurrent_reads, contested_elections, leader_churn, membership_changes, schedules,
};
use text::{Texts, key};

use super::support::{assert_captions, assert_narration, explanations, where_s1_leads};

/// Returns a script that violates the rule, and the expected narration.
#[expect(clippy::too_many_lines, reason = "one arm per rule")]
fn example(rule: BreakableRule) -> (String, Expect) {
    let with_setup = |setup: &str, rest: &str| {
        format!("cluster 3\n{setup}\nhold\nbreak {}\n{rest}", rule.name())
    };
    let where_s1_leads = |rest: &str| where_s1_leads(&format!("break {}\n{rest}", rule.name()));
    match rule {
        BreakableRule::StepDownOnNewerTerm => (
            where_s1_leads("timeout S2\ndeliver S2->S1!"),
            expect![[r#"
                §5.1 S1 adopts term 2 from S2 and remains the leader. Raft forbids this, because a higher term must make it a follower.
                §5.2, §5.4.1 S1 votes for S2: a server’s one vote in term 2 goes to the first candidate whose log is not behind its own.
            "#]],
        ),
        BreakableRule::VoteOnce => (
            with_setup("", "timeout S2\ntimeout S3\ndeliver S2->S1\ndeliver S3->S1!"),
            expect![[r#"
                §5.2, §5.4.1 S1 votes for S3 in term 1. Raft forbids this, because it already voted for S2.
            "#]],
        ),
        BreakableRule::PersistVote => (
            with_setup(
                "",
                "timeout S1\ndeliver S1->S3\ncrash S3!\nrestart S3\ntimeout S2\ndeliver S2->S3!",
            ),
            expect![[r#"
                §5.2 S3 crashes and loses its term and vote. Raft forbids this, because both must be persisted.
                §5.2, §5.4.1 S3 votes for S2 in term 1. Raft forbids this, because it voted for S1 before it crashed.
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
                The network is partitioned into S1 S2 | S3 S4: with the majority rule disabled, half of the servers, rounded down, can elect and commit.
                §5.2 S1 becomes leader of term 1 with S2’s vote. Raft forbids this, because it has no majority.
                [§5.2 S1 sends heartbeats immediately: they prevent new elections.]
                §5.3, §5.4.2 S1 commits up to index 1 and applies “x”. Raft forbids this, because no majority has acknowledged the entry.
                §5.3 S1 replies to the client: “x” is committed.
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
                §5.1 Candidate S3 steps down: S1’s higher term 2 makes any server a follower.
                §5.2, §5.4.1 S3 votes for S1: a server’s one vote in term 2 goes to the first candidate whose log is not behind its own.
                §5.2 Term 1 ended without a leader: no candidate won a majority. With randomized timeouts disabled, the next vote may split too.
            "#]],
        ),
        BreakableRule::LogMatchingCheck => (
            with_setup(
                "boot S1 term 1 log a@1 b@1",
                "timeout S1
                 deliver S1->S3
                 deliver S3->S1
                 request \"c\"
                 deliver newest S1->S2!
                 deliver S2->S1!",
            ),
            expect![[r#"
                [§5.2 S2 recognizes S1 as the leader of term 2: followers learn who won from the winner’s own messages.]
                §5.3 S2 appends “c” at index 1.
                §5.3 S2 accepts S1’s AppendEntries. Raft forbids this, because S2’s log ended before index 2 (term 1).
                §5.3, §5.4.2 S1 commits up to index 3 and applies “a b c”. Raft forbids this, because S2 acknowledged an entry that it lacks.
                §5.3 S1 replies to the client: “c” is committed.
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
                §5.3 S2 deletes index 2. Raft forbids this, because nothing in the request conflicts with its log. (The network duplicated this message.)
            "#]],
        ),
        BreakableRule::UpToDateCheck => (
            with_setup("boot S2 term 1 log a@1", "timeout S3\ntimeout S3\ndeliver newest S3->S2!"),
            expect![[r#"
                §5.2, §5.4.1 S2 votes for S3 in term 2. Raft forbids this, because S3’s log is less up to date.
            "#]],
        ),
        BreakableRule::CurrentTermCommit => (
            with_setup(
                "boot S1 term 3 log a@1 b@2\nboot S2 term 3 log a@1 b@2\nboot S3 term 3",
                "timeout S1
                 deliver S1->S2
                 deliver S2->S1
                 deliver S1->S2 AppendEntries
                 deliver S2->S1 AppendEntriesReply!",
            ),
            expect![[r#"
                §5.3, §5.4.2 S1 commits up to index 2 and applies “a b”. Raft forbids this, because index 2 (term 2) is from an earlier term.
            "#]],
        ),
        BreakableRule::JointConsensus => (
            where_s1_leads("remove S3!"),
            expect![[r#"
                §6 S1 is asked to change the membership: the new members are S1 and S2.
                §6 S1 switches directly to the members S1 and S2. Raft forbids this, because it skips the joint configuration.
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
                §6 S1 is asked to change the membership: the new members are S1, S2 and S3.
                diss. §4.1 S1 changes the members to S1, S2 and S3. Raft forbids this, because it had not yet committed an entry from term 1.
            "#]],
        ),
        BreakableRule::PersistLog => (
            where_s1_leads("request \"a\"\ndeliver newest S1->S2\ncrash S2!"),
            expect![[r#"
                S2 crashes: it loses its volatile state.
                §5.2 S2 crashes and loses index 1. Raft forbids this, because the log must be persisted.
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
                §5.3, §5.4.2 S1 commits “a a” at indexes 1–2: S2’s reply confirms that a majority stores them.
                §5.3 S1 replies to the client: “a” is committed.
                §5.3 S1 applies “a” at index 2 (term 1). Raft forbids this, because it has already applied command C1.1.
                §8 Safety violated: S1 applied client command C1.1 twice, at indexes 1 and 2.
            "#]],
        ),
        BreakableRule::ReadConfirmation => (
            where_s1_leads("request \"a\"\nsettle\nread S1!"),
            expect![[r#"
                §8 S1 receives a read.
                §8 S1 returns “a”. Raft forbids this, because it has not confirmed its leadership.
            "#]],
        ),
        BreakableRule::CommitBeforeRead => (
            where_s1_leads("request \"a\"\nsettle\ntimeout S2\nsettle\nread S2!"),
            expect![[r#"
                §8 S2 receives a read.
                §8 S2 assumes that its commitIndex is current. Raft forbids this, because it has not committed an entry from its own term.
            "#]],
        ),
    }
}

#[test]
fn every_disabled_rule_is_named_when_it_is_violated() {
    for rule in BreakableRule::ALL {
        let (script, expected) = example(rule);
        assert_narration(&script, expected);
        assert!(
            explanations(&script).iter().any(|line| line.violated_rules.contains(rule)),
            "{rule:?}"
        );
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
            §5.3, §5.4.2 S1 commits up to index 3 and applies “C-old,new no-op C-new”. Raft forbids this, because index 1 (term 1) is from an earlier term.
            §6 S1 appends C-new: C-old,new is committed. The members are now S1.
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
            §5.3, §5.4.2 S1 commits up to index 2 and applies “C-old,new C-new”. Raft forbids this, because no majority has acknowledged the entry.
            §6 S1 appends C-new: C-old,new is committed. The members are now S1.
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
            §6 S1 is asked to change the membership: the new members are S1, S2 and S3.
            diss. §4.1 S1 changes the members to S1, S2 and S3. Raft forbids this, because it had not yet committed an entry from term 1.
        "#]],
    );
}

/// S2 has confirmed only the first read, so the second lacks a majority of C-old.
#[test]
fn confirmations_of_an_earlier_read_do_not_count_for_a_later_one() {
    assert_narration(
        "cluster 4
         hold
         timeout S1
         settle
         request \"a\"
         settle
         break majority
         members S3
         drop all
         read S1
         deliver S1->S2
         deliver S2->S1
         read S1
         deliver newest S1->S3
         deliver S3->S1!",
        expect![[r#"
            [§8 S1 receives S3’s confirmation: a read waits until a majority has confirmed its leadership.]
            §8 S1 returns “a”. Raft forbids this, because no majority has confirmed it.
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
            S1: votes for S2 · not voted yet, log up to date (§5.4.1)
            S1: votes for S3 · rule disabled (§5.4.1)
        "#]],
    );
}

/// A forced split vote makes a server time out once for each term that it is behind.
#[test]
fn a_caption_keeps_its_violation_if_the_server_acts_again_in_the_step() {
    assert_captions(
        "cluster 3
         hold
         timeout S1
         break majority
         split-vote!",
        expect![[r#"
            S1: leader of term 2 · rule disabled (§5.2)
            S2: leader of term 1 · rule disabled (§5.2)
            S3: leader of term 1 · rule disabled (§5.2)
        "#]],
    );
}

/// Runs a schedule with the rule disabled and checks that every step whose outcome depends on the
/// rule is explained as a violation. Returns the number of such steps.
fn check_violations(schedule: &Schedule, rule: BreakableRule) -> usize {
    let texts = Texts::english();
    let marker = texts.get(key!("caption-rule-disabled"));
    let mut cluster = schedule.cluster();
    cluster.apply(&Command::Break(rule), &mut Vec::new()).expect("the rule was enabled");
    let mut violations = 0;
    for action in &schedule.actions {
        for command in action.commands(&cluster) {
            let before = cluster.clone();
            let mut events = Vec::new();
            if cluster.apply(&command, &mut events).is_err() {
                continue;
            }
            if matches!(command, Command::Run(_)) || !app_state::decides(rule, &before, &command) {
                continue;
            }
            violations += 1;
            let lines = explain::explain_step_with_state(&texts, &before, &events);
            let is_named = lines.iter().any(|line| line.violated_rules.contains(rule));
            assert!(is_named, "{rule:?}: {lines:#?}");
            let violating_lines = lines.iter().filter(|line| !line.violated_rules.is_empty());
            let servers: BTreeSet<ServerId> =
                violating_lines.filter_map(|line| line.server).collect();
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
        let mut runner = TestRunner::new(all_cases(32));
        let mut violations = 0;
        for case in 0..runner.config().cases {
            let action_count = 60..120;
            let strategy = match case % 5 {
                4 => concurrent_reads(action_count).boxed(),
                0 => schedules(action_count).boxed(),
                1 => leader_churn(action_count).boxed(),
                2 => contested_elections(action_count).boxed(),
                _ => membership_changes(action_count).boxed(),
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
        assert!(violations > 0 || has_fresh_seeds(), "{rule:?} never mattered");
    }
}

#[test]
fn a_read_without_a_majority_does_not_claim_one() {
    for servers in 3..=9 {
        let replies: Vec<String> =
            (2..=servers / 2).map(|id| format!("deliver S1->S{id}\ndeliver S{id}->S1!")).collect();
        let script = format!(
            "cluster {servers}\nhold\ntimeout S1\nsettle\nrequest S1 \"a\"\nsettle
             break majority\nread S1!\n{}",
            replies.join("\n")
        );
        let lines: Vec<String> = explanations(&script).into_iter().map(|line| line.text).collect();
        let answer = lines.iter().find(|line| line.contains("returns “a”")).expect("S1 answers");
        assert!(answer.contains("Raft forbids this, because no majority"), "{lines:#?}");
    }
}
