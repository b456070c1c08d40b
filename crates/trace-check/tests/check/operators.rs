//! Tests what an operator learns from the application logs of etcd, hashicorp/raft and raft-rs.

use expect_test::expect;
use text::Texts;
use trace_check::TraceReader;

use super::cases::check;

/// Checks a log that has one of these messages per second. Returns the findings and the remarks.
fn explain<S: AsRef<str>>(messages: impl IntoIterator<Item = S>) -> (String, String) {
    let line = |(nth, text): (usize, S)| {
        format!("2031-07-04T12:{:02}:{:02}Z {}\n", nth / 60, nth % 60, text.as_ref())
    };
    let log: String = messages.into_iter().enumerate().map(line).collect();
    let log = log
        .lines()
        .map(|line| if line.ends_with("...") { "...\n".to_owned() } else { format!("{line}\n") });
    let (outcome, findings) =
        check(TraceReader::default(), &[("f", log.collect::<String>().as_bytes())]);
    (findings, outcome.report.remarks(&Texts::english()).join("\n"))
}

/// Returns the lines in which a candidate asks two peers and wins with the first one's vote.
fn election([server, voter, other]: [&str; 3], term: u8) -> Vec<String> {
    vec![
        format!("{server} became candidate at term {term}"),
        format!("{server} [logterm: 1, index: 3] sent MsgVote request to {voter} at term {term}"),
        format!("{server} [logterm: 1, index: 3] sent MsgVote request to {other} at term {term}"),
        format!("{server} received MsgVoteResp from {voter} at term {term}"),
        format!("{server} became leader at term {term}"),
    ]
}

#[test]
fn the_elections_are_summarized() {
    let rest =
        ["d became candidate at term 4", "raft.node: d changed leader from d to e at term 5"];
    let (findings, remarks) =
        explain(election(["d", "e", "f"], 3).into_iter().chain(rest.map(String::from)));
    assert_eq!(findings, "");
    expect![[r#"
        Read in the etcd format, this log shows elections but not replication. Check the logs of all servers together for the best result.
        Servers: d. Elections: 3, of which 2 show a winner.
        Term 3: d leads from 2031-07-04T12:00:04.
        Term 5: e leads from 2031-07-04T12:00:06."#]].assert_eq(&remarks);
}

#[test]
fn votes_that_are_missing_from_an_excerpt_are_a_warning() {
    let with = |replacement: &str| {
        let mut lines = [election(["d", "e", "f"], 3), election(["d", "e", "f"], 4)].concat();
        replacement.clone_into(&mut lines[8]);
        explain(lines).0
    };
    expect![[r#"
        f:10 missing-votes: the log does not show a majority of votes for d in term 4; lines may be missing, so check its unfiltered log
        f:9 omitted-lines: lines were left out here, so the steps after this point are only partly checked
    "#]].assert_eq(&(with("unrelated") + &with("...")));
}

#[test]
fn clusters_in_one_journal_are_separate() {
    let won = |logger: &str, port: u16| {
        format!(
            "[INFO] {logger}: entering leader state: leader=\"Node at 192.0.2.9:{port} [Leader]\" term=6 peer=192.0.2.8:{}",
            port / 10
        )
    };
    let products =
        [won("agent.server.raft", 8300), won("nomad.raft", 4647), won("storage.raft", 8201)];
    let etcd = [election(["d", "e", "f"], 3), election(["1", "2", "3"], 3)].concat();
    let rival = [won("nomad.raft", 4648), won("agent.server.raft", 8301)];
    expect![[r#"
        f:4 election-safety: server 192.0.2.9:4648 becomes leader of term 6, but 192.0.2.9:4647 already leads that term [group nomad]
        f:5 election-safety: server 192.0.2.9:8301 becomes leader of term 6, but 192.0.2.9:8300 already leads that term [group consul]
        f:10 several-clusters: 1 and d both lead term 3, but no line shows that they are in one cluster; if they should be, check their unfiltered logs and how they were bootstrapped
    "#]].assert_eq(&(explain(products.into_iter().chain(rival)).0 + &explain(etcd).0));
}

fn names_leader(server: &str, leader: &str, term: u8) -> Vec<String> {
    vec![format!("raft.node: {server} elected leader {leader} at term {term}")]
}

/// Returns the ways in which logs show that the first of three servers leads a term.
fn signs_of_leader(servers: [&str; 3], term: u8) -> [Vec<String>; 4] {
    let won = election(servers, term);
    let named = names_leader(servers[1], servers[0], term);
    [[&won[..], &named].concat(), [&named[..], &won].concat(), won, named]
}

/// Returns the rule or the kind of each finding in a log.
fn kinds(parts: &[Vec<String>]) -> Vec<String> {
    let (findings, _) = explain(parts.concat());
    findings.lines().filter_map(|line| line.split([' ', ':']).nth(2)).map(str::to_owned).collect()
}

#[test]
fn a_second_leader_is_reported_once_whoever_names_it() {
    for (servers, kind) in
        [(["f", "e", "d"], "election-safety"), (["1", "2", "3"], "several-clusters")]
    {
        for first in signs_of_leader(["d", "e", "f"], 2) {
            for second in signs_of_leader(servers, 2) {
                let log = [first.clone(), second];
                assert_eq!(kinds(&log), [kind], "{log:#?}");
            }
        }
    }
}

#[test]
fn servers_are_one_cluster_only_if_a_line_connects_them_however_late_it_comes() {
    let rivals = [names_leader("e", "d", 7), names_leader("2", "1", 7)].concat();
    assert_eq!(kinds(std::slice::from_ref(&rivals)), ["several-clusters"]);
    for link in [
        "2 received MsgVoteResp from d at term 9",
        "raft.node: e elected leader 1 at term 9",
        "2 switched to configuration voters=(2 13)",
        "newRaft 2 [peers: [2,e], term: 7, commit: 1, applied: 1, lastindex: 1, lastterm: 1]",
    ] {
        assert_eq!(kinds(&[rivals.clone(), vec![link.to_owned()]]), ["election-safety"], "{link}");
    }
}

#[test]
fn a_restored_member_may_name_other_leaders() {
    let life = |leader| [names_leader("e", leader, 2), names_leader("e", leader, 7)].concat();
    assert_eq!(kinds(&[life("d"), life("f")]), ["state-reset"]);
}

#[test]
fn early_etcd_mistakes_the_sender_of_a_newer_reply_for_the_leader() {
    let after = |message: &str| {
        let cause =
            format!("e [term: 5] received a {message} message with higher term from d [term: 7]");
        [vec![cause], names_leader("e", "d", 7), names_leader("e", "f", 7)]
    };
    assert_eq!(kinds(&after("MsgApp")), ["election-safety"]);
    let log = after("MsgAppResp");
    assert_eq!(kinds(&log), [""; 0]);
    let leaders = |parts: &[Vec<String>]| {
        explain(parts.concat())
            .1
            .lines()
            .skip_while(|line| !line.starts_with("Term"))
            .collect::<String>()
    };
    expect!["Term 7: d leads from 2031-07-04T12:00:01."].assert_eq(&leaders(&log[..2]));
    expect!["Term 7: f leads from 2031-07-04T12:00:02."].assert_eq(&leaders(&log));
}

#[test]
fn a_journal_of_several_hosts_names_the_servers_after_them() {
    let won = |host: &str| {
        format!(
            r#"{host} vault[5]: {{"@message":"election won","@module":"storage.raft","term":7,"peer":"192.0.2.8:8201"}}"#
        )
    };
    expect![[r#"
        f:2 election-safety: server south becomes leader of term 7, but north already leads that term
    "#]].assert_eq(&explain([won("north"), won("south")]).0);
}

#[test]
fn servers_that_start_over_get_one_warning() {
    let restarts = |servers: &[&str]| {
        let follow = |servers: &[&str], term: u8| -> Vec<String> {
            servers.iter().map(|it| format!("{it} became follower at term {term}")).collect()
        };
        let (old, new) = (election(["d", "e", "f"], 2), election(["e", "d", "f"], 2));
        let new = if servers.len() > 1 { new } else { Vec::new() };
        explain([old, follow(&["d", "e", "f"], 8), follow(servers, 1), new].concat()).0
    };
    expect![[r#"
        f:9 state-reset: the state starts over on d, e, f, so a new run begins here. That is expected for a new cluster, a new member or a restored backup. Otherwise, a data directory was lost: remove that member from the cluster, then add it again as a new one
        f:9 state-reset: the state starts over on f, so a new run begins here. That is expected for a new cluster, a new member or a restored backup. Otherwise, a data directory was lost: remove that member from the cluster, then add it again as a new one
    "#]].assert_eq(&(restarts(&["d", "e", "f"]) + &restarts(&["f"])));
}

#[test]
fn a_panic_about_lost_entries_is_explained() {
    let etcd = "panic: tocommit(512) is out of range [lastIndex(0)]. Was the raft log corrupted?";
    let tikv = "[FATAL] [\"to_commit 31 is out of range [last_index 12], raft_id: 4\"]";
    expect![[r#"
        f:1 log-persisted: the tocommit panic means that the leader counted on entries that server f does not have: it says to commit entry 512, but the log ends at entry 0. Either this member’s data directory was wiped or rolled back, or the message was meant for another member at its address. Check the peer addresses; if they are right, remove the member and add it again with an empty data directory
        f:1 log-persisted: the to_commit panic means that the leader counted on entries that server 4 does not have: it says to commit entry 31, but the log ends at entry 12. Either this member’s data directory was wiped or rolled back, or the message was meant for another member at its address. Check the peer addresses; if they are right, remove the member and add it again with an empty data directory
    "#]].assert_eq(&(explain([etcd]).0 + &explain([tikv]).0));
}

#[test]
fn endless_pre_vote_is_a_warning() {
    let etcd = ["d became pre-candidate at term 6", "d became follower at term 6"].repeat(11);
    let consul =
        ["raft: entering candidate state: node=\"Node at 192.0.2.9:8300 [Candidate]\" term=6"; 11];
    expect![[r#"
        f:1 no-leader: server d starts 11 rounds of pre-vote in term 6 and finds no leader; check that it can reach a majority of the members, and that the others still list it as a member
        f:1 no-leader: server 192.0.2.9:8300 starts 11 rounds of pre-vote in term 6 and finds no leader; check that it can reach a majority of the members, and that the others still list it as a member
    "#]].assert_eq(&(explain(&etcd).0 + &explain(consul).0));
    assert_eq!(explain(etcd.into_iter().chain(["raft.node: d elected leader e at term 6"])).0, "");
}

#[test]
fn the_wording_of_early_etcd_is_read() {
    let lines = [
        "d became candidate at term 3",
        "d [logterm: 2, index: 5] sent vote request to e at term 3",
        "d received vote rejection from e at term 3",
        "d became leader at term 3",
        "f [logterm: 2, index: 8, vote: 0] rejected vote from d [logterm: 2, index: 5] at term 3",
        "f [logterm: 2, index: 8, vote: 0] voted for d [logterm: 2, index: 5] at term 3",
    ];
    expect![[r#"
        f:4 majority-elects: server d becomes leader of term 3 without a majority: its only votes are from d
        f:6 up-to-date-vote: server f votes for d, whose log (last entry 5, term 2) is less up-to-date than its own (last entry 8, term 2)
    "#]].assert_eq(&explain(lines).0);
}

#[test]
fn a_longer_log_is_not_advised_if_elections_have_no_terms() {
    let election = "[INFO] raft: Node at 192.0.2.9:4647 [Candidate] entering Candidate state";
    let remarks = explain([election; 6]).1;
    assert!(
        remarks.contains("does not give the terms") && !remarks.contains("longer"),
        "{remarks}"
    );
}

#[test]
fn a_log_that_is_too_short_is_still_named() {
    let etcd =
        "d [logterm: 2, index: 8, vote: 0] cast MsgPreVote for e [logterm: 2, index: 8] at term 2";
    let nomad =
        "nomad.raft: entering follower state: follower=\"Node at 192.0.2.9:4647 [Follower]\"";
    expect![[r#"
        Read in the etcd format, this log shows too few term changes to check. Use a longer log, and add the logs of the other servers.
        If your servers do not use etcd, write patterns to read the skipped lines too.
        Read in the hashicorp/raft format, this log shows too few term changes to check. Use a longer log, and add the logs of the other servers."#]].assert_eq(&[explain([etcd]).1, explain([nomad]).1].join("\n"));
}

#[test]
fn a_log_copied_from_a_web_page_may_have_no_break_spaces() {
    let lines = election(["d", "e", "f"], 3);
    assert_eq!(explain(lines.iter().map(|it| it.replace(' ', "\u{a0}"))), explain(&lines));
}

#[test]
fn a_log_that_only_resembles_etcds_gets_a_hint_about_patterns() {
    let (_, remarks) = explain(["Node 2 votes for 1", "Node 1 became leader at term 1"]);
    expect![[r#"
        Read in the etcd format, this log shows elections but not replication. Check the logs of all servers together for the best result.
        If your servers do not use etcd, write patterns to read the skipped lines too.
        Servers: 1. Elections: 1, of which 1 shows a winner.
        Term 1: 1 leads from 2031-07-04T12:00:01."#]].assert_eq(&remarks);
}

#[test]
fn a_genuine_log_gets_no_hint_about_patterns_however_much_of_it_is_skipped() {
    let elections = [3, 4, 5].map(|term| election(["d", "e", "f"], term)).concat();
    let (_, filtered) = explain(&elections);
    for count in [1, 500] {
        let others = vec!["finished scheduled compaction".to_owned(); count];
        assert_eq!(explain(elections.iter().chain(&others)).1, filtered);
    }
}
