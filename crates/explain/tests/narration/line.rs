//! The text of the narration line, for a step and for a whole cluster.

use std::rc::Rc;

use cluster::Cluster;
use diagnosis::{Milestone, Report};
use expect_test::{Expect, expect};
use explain::{Narration, narrate_state, narrate_step};
use raft::Rule;
use text::{Locale, Texts};

use super::support::{assert_lines, explanations, marked_steps, where_s1_leads};

/// Calls `narrate` for each marked line, with its index among the marked lines and the cluster just
/// after it.
fn narrations(script: &str, narrate: impl Fn(usize, &Rc<Cluster>) -> Narration) -> Vec<Narration> {
    let lines: Vec<&str> = script.lines().collect();
    let marked = (0..lines.len()).filter(|&nth| lines[nth].ends_with('!'));
    let after = |nth: usize| {
        let script = format!("{}\nhold!", lines[..=nth].join("\n"));
        marked_steps(&script).pop().expect("the last line is marked").before
    };
    marked.enumerate().map(|(count, nth)| narrate(count, &after(nth))).collect()
}

fn steps(script: &str) -> Vec<Narration> {
    let (texts, marked) = (Texts::english(), marked_steps(script));
    narrations(script, |nth, after| {
        narrate_step(&texts, &Report::new(&Rc::new(marked[nth].clone()), after))
    })
}

fn states(script: &str) -> Vec<Narration> {
    let texts = Texts::english();
    narrations(script, |_, after| narrate_state(&texts, after))
}

#[track_caller]
fn assert_narrations(lines: Vec<Narration>, expected: Expect) {
    let format = |line: Narration| {
        let name = line.milestone.map_or("-", Milestone::name);
        format!("{name} **{}** {}", line.headline, line.reason).trim_end().to_owned()
    };
    assert_lines(lines.into_iter().map(format), expected);
}

#[test]
fn milestones_from_election_to_crash_and_restart() {
    let script = "cluster 3\nhold\ntimeout S1!\ndeliver S1->S2!\ndeliver S2->S1!\nsettle
                  request S1 \"a\"!\ndeliver S1->S2!\ndeliver S2->S1!\nsettle\ncrash S1!\nrestart S1!";
    assert_narrations(
        steps(script),
        expect![[r#"
            timeout **S1 times out and starts an election for term 1:** it votes for itself and requests votes.
            - **S2 votes for S1:** a server’s one vote in term 1 goes to the first candidate whose log is not behind its own.
            elected **S1 is elected leader of term 1:** with S2’s vote it has 2 of 3, a majority.
            - **S1 appends “a” at index 1:** the client waits until a majority acknowledges it.
            - **S2 appends “a” at index 1:** a leader sends each follower whatever its log lacks.
            committed **S1 commits “a” at index 1:** S2’s reply confirms that a majority stores it.
            leader-down **Leader S1 is down:** no more heartbeats reset the election timers.
            intervention **S1 restarts as a follower:** servers persist term, vote and log, never roles.
        "#]],
    );
}

#[test]
fn a_step_down_does_not_hide_what_a_disabled_rule_allowed() {
    let script = where_s1_leads(
        "break up-to-date-check\nrequest S1 \"a\"\ndrop all\ntimeout S3\ndeliver S3->S1!",
    );
    assert_narrations(
        steps(&script),
        expect![[r#"
            deposed **S1 votes for S3 in term 2.** Raft forbids this, because S3’s log is less up to date. Leader S1 steps down.
        "#]],
    );
}

/// Returns the narration of the marked commands, which are separated by semicolons.
fn steps_of(commands: &str) -> Vec<Narration> {
    steps(&commands.replace("; ", "\n"))
}

#[test]
fn a_follower_read_says_what_the_leader_must_check() {
    let read = "read S3 follower; deliver S3->S1!";
    let cases = [
        format!("{read}; deliver S1->*; deliver S2->S1"),
        format!("set lease on; read; settle; {read}"),
        "read S3 follower; break read-confirmation; deliver S3->S1!".to_owned(),
    ];
    let lines = cases.iter().flat_map(|case| {
        let lines = format!("request \"a\"; settle; heartbeat S1; settle; {case}; deliver S1->S3!");
        steps_of(&where_s1_leads(&lines))
    });
    assert_narrations(
        lines.collect(),
        expect![[r#"
            - **S1 receives S3’s request for the read index:** it confirms its leadership before answering.
            - **S3 returns “a”:** it applied its log up to a commitIndex requested from the leader, which must first confirm its leadership.
            - **S1 receives S3’s request for the read index:** it must confirm its leadership or hold a lease.
            - **S3 returns “a”:** it applied its log up to a commitIndex requested from the leader, which must confirm its leadership or hold a lease.
            - **S1 receives S3’s request for the read index:** it answers without confirming its leadership.
            - **S3 returns “a”:** it applied its log up to a commitIndex requested from the leader.
        "#]],
    );
}

#[test]
fn a_server_that_returns_from_a_pre_vote_finds_no_new_leader() {
    let lines =
        "set pre-vote on; partition S3; timeout S3; settle; heal; heartbeat S1; deliver S1->S3!";
    assert_narrations(
        steps_of(&where_s1_leads(lines)),
        expect![[r#"
        - **S3 steps down:** it must follow S1, the leader of term 1.
    "#]],
    );
}

#[test]
fn only_wiping_a_voter_is_called_unsafe() {
    let cases = [
        "wipe S2!",
        "crash S1; crash S3; wipe S2!",
        "remove S3; settle; wipe S3!",
        "remove S3; settle; crash S3; wipe S3!",
        "demote S3; settle; wipe S3!",
    ];
    let lines = cases.iter().flat_map(|case| steps_of(&where_s1_leads(case)));
    assert_narrations(
        lines.collect(),
        expect![[r#"
        intervention **S2’s disk is wiped, which is unsafe because Raft relies on disks:** it restarts without its term, vote and log.
        intervention **S2’s disk is wiped, which is unsafe because Raft relies on disks.** No leader can be elected: 1 of 3 voters is running, and a majority is still 2.
        intervention **S3’s disk is wiped:** it restarts without its term, vote and log.
        intervention **S3’s disk is wiped:** its term, vote and log are lost.
        intervention **S3’s disk is wiped:** it restarts without its term, vote and log.
    "#]],
    );
}

#[test]
fn a_step_with_several_effects_is_narrated_with_the_unusual_one() {
    let cases = [
        "request \"a\"; settle; read S3 follower; settle; heartbeat S1; deliver S1->S3!",
        "request \"a\"; settle; read S3 follower; settle; heartbeat S1; deliver S1->S2; deliver S1->S3!",
        "request \"a\"; crash S1!",
        "set disk lies S2; request \"a\"; deliver S1->S2; deliver S2->S1!",
        "request \"a\"; deliver S1->*; deliver S2->S1; transfer S1 S3; deliver S3->S1!",
        "set disk 5ms; request \"a\"; deliver S1->S2!",
        "request \"a\"; drop all; timeout S2; deliver S2->*; deliver S3->S2; deliver S2->S1!",
    ];
    let lines = cases.iter().flat_map(|case| steps_of(&where_s1_leads(case)));
    assert_narrations(
        lines.collect(),
        expect![[r#"
            - **S3 returns “a”:** it applied its log up to a commitIndex requested from the leader, which must first confirm its leadership.
            - **S3 returns “a”:** it applied its log up to a commitIndex requested from the leader, which must first confirm its leadership.
            leader-down **Leader S1 is down:** its client cannot know whether the pending write survives.
            committed **S1 commits “a” at index 1:** after S2’s reply, it wrongly believes that a majority stores the log that far.
            - **S1 sends TimeoutNow to S3:** their logs now match.
            - **S2 appends “a” at index 1.** Its reply waits for the disk: whatever it acknowledges must survive a crash.
            - **S1 follows S2 but keeps its extra entry:** only a conflict with a new entry truncates a log.
        "#]],
    );
}

/// A script in which S1 wins term 2 and replicates an entry from term 1.
const OLDER_ENTRY: &str =
    "hold; boot S1 term 1 log a@1; boot S2 term 1; boot S3 term 1; timeout S1; settle";

#[test]
fn a_joint_commit_names_both_majorities_even_if_it_includes_an_older_entry() {
    let script = format!("cluster 3; {OLDER_ENTRY}; remove S3; deliver S1->S2; deliver S2->S1!");
    assert_narrations(
        steps_of(&script),
        expect![[r#"
        committed **S1 commits “a C-old,new” at indexes 1–2:** with S2, majorities of both C-old and C-new store the log that far.
    "#]],
    );
}

#[test]
fn an_acknowledgment_of_a_current_entry_is_not_explained_by_an_older_one() {
    let script =
        format!("cluster 5; {OLDER_ENTRY}; request \"b\"; deliver S1->S2; deliver S2->S1!");
    let explained = explanations(&script.replace("; ", "\n"));
    assert!(explained.iter().any(|line| line.rule == Some(Rule::CurrentTermOnly)));
    assert_narrations(
        steps_of(&script),
        expect![[r#"
        - **S1 learns that S2 stores its log up to index 2:** a leader needs acknowledgments from a majority of voters.
    "#]],
    );
}

#[test]
fn a_vote_is_not_explained_by_a_disabled_rule() {
    let vote = |setup: &str| steps_of(&format!("hold; {setup}; timeout S1; deliver S1->S2!"));
    for rule in ["persist-vote", "vote-once", "up-to-date-check"] {
        assert_ne!(vote(&format!("break {rule}")), vote("break majority"), "{rule}");
    }
}

#[test]
fn an_entry_from_a_minority_leader_is_overwritten() {
    let script = where_s1_leads(
        "split S1 | S2 S3!\nrequest S1 \"a\"\nsettle\ntimeout S2\nsettle\nheal!
         request S2 \"b\"\ndeliver S2->S1!",
    );
    assert_narrations(
        steps(&script),
        expect![[r#"
            partition **The network is partitioned:** only a majority can elect or commit.
            healed **The network is healed:** no link is blocked anymore.
            overwritten **Leader S1 steps down:** it must follow S2, which leads the higher term 2. S1 overwrites the uncommitted “a” with “b”: the leader’s log wins.
        "#]],
    );
}

#[test]
fn a_split_vote_is_announced_when_the_last_vote_is_counted() {
    let script = "cluster 5\nhold\ntimeout S1!\ntimeout S2!\ntimeout S3!
                  deliver S1->S4!\ndeliver S2->S5!\ndeliver S4->S1!\ndeliver S5->S2!\nstep!";
    let lines = steps(script);
    let is_split = |line: &Narration| line.milestone == Some(Milestone::SplitVote);
    assert_eq!(
        lines.iter().map(is_split).collect::<Vec<_>>(),
        [0, 0, 0, 0, 0, 0, 1, 0].map(|it| it == 1)
    );
    assert_narrations(
        lines,
        expect![[r#"
            timeout **S1 times out and starts an election for term 1:** it votes for itself and requests votes.
            timeout **S2 times out and starts an election for term 1:** it votes for itself and requests votes.
            timeout **S3 times out and starts an election for term 1:** it votes for itself and requests votes.
            - **S4 votes for S1:** a server’s one vote in term 1 goes to the first candidate whose log is not behind its own.
            - **S5 votes for S2:** a server’s one vote in term 1 goes to the first candidate whose log is not behind its own.
            - **S1 receives S4’s vote:** it has 2 and needs 3.
            split-vote **Split vote 2–2–1:** despite S5’s vote for S2, nobody can reach 3 of 5 votes. Random timeouts decide who retries.
            - **S2 denies S1 its vote:** it already voted for itself in term 1, as every candidate does.
        "#]],
    );
}

#[test]
fn candidates_in_a_minority_are_not_a_split_vote() {
    let script = "cluster 5\nhold\nsplit S1 S2 | S3 S4 S5\ntimeout S1\ntimeout S2!";
    assert_eq!(steps(script)[0].milestone, Some(Milestone::Timeout));
}

#[test]
fn punctuation_in_a_value_does_not_end_the_headline() {
    let line = steps(&where_s1_leads("request S1 \"a。b\"!")).remove(0);
    assert!(line.headline.contains("a。b"), "{line:?}");
}

#[test]
fn the_summary_describes_the_current_cluster_state() {
    let script = "cluster 3\nhold!\ntimeout S1!\nsettle!\nrequest S1 \"a\"!\nsettle
                  split S1 | S2 S3!\ntimeout S2\nsettle!\nrequest S2 \"b\"\nsettle!
                  crash S1\ncrash S2!";
    assert_narrations(
        states(script),
        expect![[r#"
            - **There is no leader.** The first timeout starts an election.
            - **An election is in progress:** S1 is requesting votes, and the winner needs 2 of 3 votes.
            - **S1 is the leader of term 1.** Its heartbeats keep the followers from timing out.
            - **S1 is replicating index 1:** it commits the entry once a majority stores it.
            - **Leader S1 cannot reach a majority:** it still accepts commands, but cannot commit them.
            - **S2 is the leader of term 2.** Unaware of that, S1 still acts as leader of term 1. Send a client request.
            - **S2 is the leader of term 2.** Unaware of that, S1 still acts as leader of term 1.
            - **No leader can be elected:** 1 of 3 voters is running, and a majority is still 2. Heal the network. Restart S1.
        "#]],
    );
}

#[test]
fn a_cut_off_leader_is_explained_by_its_newest_request() {
    for order in 0..8 {
        let are_reads = [1, 2, 4].map(|bit| order & bit != 0);
        let requests =
            are_reads.map(|is_read| if is_read { "read S1!" } else { "request S1 \"b\"!" });
        let script = format!("request S1 \"a\"\nsettle\nsplit S1\n{}", requests.join("\n"));
        let is_about_read = |line: &Narration| {
            format!("{} {}", line.headline, line.reason).contains("cannot answer the read")
        };
        let are_about_reads: Vec<bool> =
            steps(&where_s1_leads(&script)).iter().map(is_about_read).collect();
        assert_eq!(are_about_reads, are_reads, "{script}");
    }
}

#[test]
fn a_line_takes_about_as_long_to_read_in_every_language() {
    let script = "cluster 3\nhold\ntimeout S1!\nsettle\nrequest \"a\"!\ncrash S1!\nrestart S1!";
    let marked = marked_steps(script);
    for locale in Locale::all() {
        let texts = Texts::from_ftl(locale.code(), locale.catalog()).expect("the catalog is valid");
        let lines = narrations(script, |nth, after| {
            narrate_step(&texts, &Report::new(&Rc::new(marked[nth].clone()), after))
        });
        for (line, english) in lines.iter().zip(steps(script)) {
            let percent = 100 * line.reading_ms() / english.reading_ms();
            assert!((75..=135).contains(&percent), "{percent}%: {line:?}");
        }
    }
}
