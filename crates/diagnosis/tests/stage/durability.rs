//! Checks the answer to "can this entry be lost?" by holding elections on a copy of the cluster.

use std::collections::BTreeSet;

use cluster::{Cluster, Command};
use diagnosis::{Commitment, Durability, Prospect};
use expect_test::expect;
use raft::{BreakableRule, EntryId, Message, ServerId, ServerSet};
use test_support::cases::has_fresh_seeds;
use text::Texts;

use super::experiments::after;
use super::navigation::explore;

/// Returns whether `candidate` wins if only its vote requests to `voters`, and their replies, arrive.
/// It may need several attempts to get past the voters' terms.
fn wins(cluster: &Cluster, candidate: ServerId, voters: ServerSet) -> bool {
    let mut settings = *cluster.settings();
    // These only delay an election until the leader has been silent for a while.
    (settings.raft.pre_vote, settings.raft.lease, settings.raft.leader_stickiness) =
        (false, false, false);
    let mut copy = after(cluster, &Command::Hold);
    let apply = |copy: &mut Cluster, command| copy.apply(&command, &mut Vec::new()).is_ok();
    let revivals =
        cluster.servers().iter().flat_map(|id| [Command::Resume(id), Command::Restart(id)]);
    for command in [Command::set(settings), Command::Heal].into_iter().chain(revivals) {
        apply(&mut copy, command);
    }
    let side = voters.with(candidate);
    for attempt in 0..5 {
        loop {
            let next = copy.network().envelopes().first().map(|it| {
                let is_vote =
                    matches!(it.message, Message::RequestVote(_) | Message::RequestVoteReply(_));
                let arrives =
                    attempt > 0 && is_vote && side.contains(it.to) && !copy.is_blocked(it);
                if arrives { Command::Deliver(it.id) } else { Command::Drop(it.id) }
            });
            let next = next.or_else(|| copy.writing().next().map(Command::FinishWrite));
            if next.is_none_or(|command| !apply(&mut copy, command)) {
                break;
            }
        }
        if copy.node(candidate).is_some_and(|it| it.is_leader()) {
            if attempt > 0 {
                return true;
            }
            // A leader has to win a new election like any other server.
            apply(&mut copy, Command::Crash(candidate));
            apply(&mut copy, Command::Restart(candidate));
        }
        apply(&mut copy, Command::Timeout(candidate));
    }
    false
}

fn check(cluster: &Cluster, claim: &Durability, context: &str) {
    let EntryId { index, term } = claim.entry;
    let committed = cluster.safety().and_then(|it| it.commitments().nth(index as usize - 1));
    let is_committed = committed.is_some_and(|(it, _)| it.term == term);
    assert_eq!(
        matches!(claim.commitment, Commitment::Committed(_)),
        is_committed,
        "{context}: {claim:?}"
    );
    let lacks =
        |id: ServerId| cluster.nodes()[id.slot()].persistent().log.term_at(index) != Some(term);
    let is_true = match claim.prospect {
        Prospect::Outvoted { rival, voters, .. } => lacks(rival) && wins(cluster, rival, voters),
        Prospect::Overruled { leader, .. } => lacks(leader) && cluster.leader() == Some(leader),
        Prospect::Safe => {
            let mut others =
                cluster.members().difference(claim.holders).iter().filter(|id| lacks(*id));
            cluster.settings().raft.broken.is_empty()
                && !others.any(|id| wins(cluster, id, cluster.servers()))
        }
        Prospect::Unprotected => !cluster.settings().raft.broken.is_empty(),
        Prospect::Lost(_) | Prospect::Unwritten | Prospect::Unproven => !is_committed,
    };
    assert!(is_true, "{context}: {claim:?}");
}

#[test]
fn the_named_rival_wins_and_nobody_wins_without_a_safe_entry() {
    let mut seen = BTreeSet::new();
    explore(|state, context| {
        let logs = state.cluster().nodes().iter().flat_map(|it| it.persistent().log.iter());
        let entries: BTreeSet<_> = logs.map(|(id, _)| (id.index, id.term)).collect();
        for command in [Command::Hold, Command::Break(BreakableRule::UpToDateCheck)] {
            let cluster = after(state.cluster(), &command);
            for &(index, term) in &entries {
                let claim =
                    Durability::of(&cluster, EntryId { index, term }).expect("the entry exists");
                check(&cluster, &claim, context);
                seen.insert(
                    format!("{:?}", claim.prospect).split([' ', '(']).take(1).collect::<String>(),
                );
            }
        }
    });
    assert!(has_fresh_seeds() || seen.len() >= 6, "the sequences reached only {seen:?}");
}

/// Plays a script, and returns the answers for the entries with these indexes and terms.
fn answers(script: &str, entries: &[(u64, u64)]) -> String {
    let mut runner = script::Runner::new();
    for line in script::lines(script) {
        runner.run_line(&line.expect("the line parses"), &mut Vec::new()).expect("the line runs");
    }
    let answer = |&(index, term)| {
        let claim =
            Durability::of(runner.cluster(), EntryId { index, term }).expect("the entry exists");
        let line = explain::narrate_entry(&Texts::english(), &claim);
        format!("{} {}\n", line.headline, line.reason)
    };
    entries.iter().map(answer).collect()
}

#[test]
fn figure_8_gets_the_papers_answers() {
    let b = "hold\ntimeout S1\ndeliver all\ndeliver all\ndrop all\nrequest S1 \"a\"\ndeliver S1->S2\ndrop all
        crash S1\ntimeout S5\ndeliver all\ndeliver all\nrequest S5 \"b\"\ndrop all";
    let c = format!(
        "{b}\ncrash S5\nrestart S1\nsplit S4\ntimeout S1\ndrop all\ntimeout S1\nflow\nrun 120ms\nhold"
    );
    let d = format!(
        "{c}\ncrash S1\nheal\nrestart S5\ntimeout S5\ndrop all\ntimeout S5\ndeliver all\ndeliver all"
    );
    let e = format!("{c}\nrequest S1 \"c\"\ndeliver all");
    let frames = [b, &c, &d, &e].map(|script| answers(script, &[(1, 1), (1, 2)]));
    expect![[r#"
        “a” at index 1 can still be lost: leader S5 has a conflicting entry, and overwrites every copy that it reaches.
        “b” at index 1 can still be lost: S2 lacks it, and could win an election with the votes of S3 and S4.

        “a” at index 1 can still be lost: S5 lacks it, and could win an election with the votes of S1, S2 and S3, once enough servers recover or reconnect.
        “b” at index 1 can still be lost: leader S1 has a conflicting entry, and overwrites every copy that it reaches.

        “a” at index 1 can still be lost: leader S5 has a conflicting entry, and overwrites every copy that it reaches.
        “b” at index 1 can still be lost: S2 lacks it, and could win an election with the votes of S3 and S4.

        “a” at index 1 cannot be lost: no leader has committed it yet, but no server that lacks it can win an election.
        “b” at index 1 is lost: every future leader will have a different entry at index 1, so it can never be committed.
    "#]].assert_eq(&frames.join("\n"));
}

/// S1 commits "a" with S2 alone while it is removing S4. S2 then leads, and overwrites that change.
#[test]
fn an_entry_that_was_committed_under_an_undone_change_is_safe() {
    let script = "cluster 4\nset membership single\nhold\ntimeout S1\nsettle\nrequest S1 \"a\"
        deliver S1->S2\nremove S4\ndeliver S2->S1\nexpect S1 commit 2\ndrop all\ncrash S1\nrestart S1
        timeout S2\ndeliver all\ndeliver all\ndeliver S2->S1\ndrop all\nexpect S1 members S1 S2 S3 S4";
    expect![[r#"
        “a” at index 2 cannot be lost: it is committed, so every future leader will have it.
    "#]]
    .assert_eq(&answers(script, &[(2, 1)]));
}

/// S4 has missed its removal, and has the vote of S5. It also lacks the entries that removed it.
#[test]
fn a_removed_candidate_with_an_earlier_vote_is_no_risk_to_a_committed_entry() {
    let script =
        "cluster 5\nset leader-stickiness off\nhold\ntimeout S1\nsettle\nsplit S1 S2 S3 | S4 S5
        members S2 S3 S5\nsettle\ntimeout S4\nsettle\nsplit S2 S3 S5 | S1 | S4\ntimeout S3
        deliver S3->S2\ndeliver S2->S3\nsplit S3 S5 | S1 | S2 | S4\nsettle\nheartbeat S3\nsettle
        request S3 \"a\"\nsettle\nexpect S3 commit 3";
    expect![[r#"
        “a” at index 3 cannot be lost: it is committed, so every future leader will have it.
    "#]]
    .assert_eq(&answers(script, &[(3, 2)]));
}

/// S1 commits "a" with the only new member, before its own write ends. S3 knows only the old members.
#[test]
fn a_server_that_missed_a_change_is_no_risk_to_a_committed_entry() {
    let script = "cluster 3\nset disk 5ms\nhold\ntimeout S1\nsettle\nsplit S3\nmembers S2\nwrite S1
        deliver S1->S2\nwrite S2\nrequest S1 \"a\"\ndeliver S2->S1\ndeliver S1->S2\nwrite S2
        deliver S2->S1\nexpect S1 commit 2\nexpect S1 written 1";
    expect![[r#"
        “a” at index 2 cannot be lost: it is committed, so every future leader will have it.
    "#]]
    .assert_eq(&answers(script, &[(2, 1)]));
}

/// S3 knows only the old members, and a majority of those lack "a".
#[test]
fn a_committed_entry_is_at_risk_if_the_past_has_left_disjoint_majorities() {
    let elected = "cluster 3\ntimeout S1\nuntil leader S1\nrun 50ms";
    let grow = "add S4 S5\nrun 500ms\nrequest \"a\"\nrun 200ms\nhold";
    let wiped = format!("{elected}\ncrash S3\n{grow}\nwipe S2\nrestart S3\ndrop all");
    let switched = format!(
        "{elected}\nbreak joint-consensus\ncrash S2 S3\n{grow}\nrestore joint-consensus\nrestart S2 S3"
    );
    expect![[r#"
        “a” at index 3 can still be lost: S2 lacks it, and could win an election with the vote of S3.
        “a” at index 2 can still be lost: S2 lacks it, and could win an election with the vote of S3.
    "#]].assert_eq(&(answers(&wiped, &[(3, 1)]) + &answers(&switched, &[(2, 1)])));
}

/// The second question of the quiz in Ongaro's user study. Only the first two entries are safe.
#[test]
fn the_quiz_gets_its_model_answer() {
    let script = "hold
        boot! S1 term 3 log a@1 b@1 c@2 d@2 e@2 f@2
        boot! S2 term 3 log a@1 b@1 x@1 y@3
        boot! S3 term 3 log a@1 b@1 c@2 d@2 e@2
        boot! S4 term 3 log a@1
        boot! S5 term 3 log a@1 b@1 c@2 d@2 e@2 f@2
        timeout S1\ndeliver S1->*\ndeliver *->S1\ndrop all\nrequest \"g\"\ndrop all";
    let entries = [(1, 1), (2, 1), (3, 2), (5, 2), (7, 4), (4, 3)];
    expect![[r#"
        “a” at index 1 cannot be lost: no leader has committed it yet, but no server that lacks it can win an election.
        “b” at index 2 cannot be lost: no leader has committed it yet, but no server that lacks it can win an election.
        “c” at index 3 can still be lost: S2 lacks it, and could win an election with the votes of S3, S4 and S5.
        “e” at index 5 can still be lost: S2 lacks it, and could win an election with the votes of S3, S4 and S5.
        “g” at index 7 can still be lost: S2 lacks it, and could win an election with the votes of S3, S4 and S5.
        “y” at index 4 can still be lost: leader S1 has a conflicting entry, and overwrites every copy that it reaches.
    "#]].assert_eq(&answers(script, &entries));
}

#[test]
fn in_figure_7_every_entry_on_a_majority_is_safe_up_to_index_9() {
    let script = "cluster 7\nhold
        boot S1 term 7 log a@1 b@1 c@1 d@4 e@4 f@5 g@5 h@6 i@6 j@6
        boot S2 term 7 log a@1 b@1 c@1 d@4 e@4 f@5 g@5 h@6 i@6
        boot S3 term 7 log a@1 b@1 c@1 d@4
        boot S4 term 7 log a@1 b@1 c@1 d@4 e@4 f@5 g@5 h@6 i@6 j@6 k@6
        boot S5 term 7 log a@1 b@1 c@1 d@4 e@4 f@5 g@5 h@6 i@6 j@6 l@7 m@7
        boot S6 term 7 log a@1 b@1 c@1 d@4 e@4 n@4 o@4
        boot S7 term 7 log a@1 b@1 c@1 p@2 q@2 r@2 s@3 t@3 u@3 v@3 w@3";
    let entries = [(9, 6), (10, 6), (11, 7), (6, 4), (11, 3)];
    expect![[r#"
        “i” at index 9 cannot be lost: no leader has committed it yet, but no server that lacks it can win an election.
        “j” at index 10 can still be lost: S2 lacks it, and could win an election with the votes of S3, S6 and S7.
        “l” at index 11 can still be lost: S4 lacks it, and could win an election with the votes of S1, S2, S3, S6 and S7.
        “n” at index 6 is lost: every future leader will have a different entry at index 6, so it can never be committed.
        “w” at index 11 is lost: every future leader will have a different entry at index 4, so it can never be committed.
    "#]].assert_eq(&answers(&script.replace("boot", "boot!"), &entries));
}

#[test]
fn only_disks_and_the_rules_for_the_log_matter() {
    let elected = "timeout S1\nuntil leader S1\nrun 100ms";
    let committed = format!("{elected}\nrequest \"a\"\nrun 100ms");
    let scripts = [
        format!("{elected}\nhold\nrequest \"a\"\ndeliver all\ncrash S1"),
        format!("set disk 40ms..40ms\n{elected}\nrequest \"a\"\nrun 20ms"),
        format!("{committed}\nbreak random-timeouts\nbreak read-confirmation"),
        format!("{committed}\nbreak persist-log"),
        format!("{committed}\nwipe S1\nwipe S2\nwipe S3"),
    ];
    expect![[r#"
        “a” at index 1 cannot be lost: no leader has committed it yet, but no server that lacks it can win an election.
        “a” at index 1 can still be lost: it is on disk at 0 of 5 voters, and crashes would erase the other copies.
        “a” at index 1 cannot be lost: it is committed, so every future leader will have it.
        “a” at index 1 is committed, but unprotected: a disabled rule or a faulty server has voided Raft’s guarantee.
        “a” at index 1 can still be lost: S1 lacks it, and could win an election with the votes of S2 and S3.
    "#]].assert_eq(&scripts.map(|script| answers(&script, &[(1, 1)])).concat());
}
