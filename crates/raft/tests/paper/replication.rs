//! §5.3: log replication.

use cluster::{ClientEvent, Command, EventKind};
use raft::RoleKind::Leader;
use raft::{AppendEntries, Config, Effect, Message, MessageKind, Reason, Rule, Timer};
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{
    FIGURE_7, accepted, append_entries, at, entry, persistent_state, rejected, rejected_at,
    request, request_vote, s, terms, value,
};

/// Returns a newly elected leader whose followers all have its entire log.
fn leader_with_followers(count: usize, term: u64, log: &[u64]) -> TestServer {
    let mut server = TestServer::leader(count, term, log);
    for follower in 2..=count {
        server.receive(follower, accepted(term, log.len() as u64));
    }
    server
}

/// Returns the `prevLogIndex` of an `AppendEntries` and the terms of its entries.
fn content(message: &Message) -> (u64, Vec<u64>) {
    let Message::AppendEntries(AppendEntries { prev, entries, .. }) = message else {
        panic!("expected AppendEntries: {message:?}");
    };
    (prev.index, entries.iter().map(|entry| entry.term).collect())
}

/// The leader appends a client's command to its log and sends it to every other server. §5.3
#[test]
fn a_leader_appends_a_command_and_sends_it_to_all() {
    let mut server = leader_with_followers(5, 2, &[1]);
    let sent = server.request("x");
    assert_eq!(server.log(), [1, 2]);
    assert_eq!(sent.iter().map(|(to, _)| *to).collect::<Vec<_>>(), [2, 3, 4, 5]);
    assert!(sent.iter().all(|(_, message)| content(message) == (1, vec![2])));
    assert_eq!(server.commit(), 0, "it is not committed yet");
}

/// A command is sent immediately, along with everything from `nextIndex` on, even if earlier
/// requests are unacknowledged. §5.3
#[test]
fn a_command_is_sent_while_another_is_unacknowledged() {
    let mut server = leader_with_followers(3, 1, &[]);
    server.request("x");
    for (_, message) in server.request("y") {
        assert_eq!(content(&message), (0, vec![1, 1]), "nextIndex moves on replies only");
    }
}

/// An entry is committed once the leader that created it has replicated it on a majority. The
/// leader then applies it. §5.3
#[test]
fn an_entry_is_committed_once_a_majority_stores_it() {
    for (count, followers) in
        [(1, 0), (2, 1), (3, 1), (4, 2), (5, 2), (6, 3), (7, 3), (8, 4), (9, 4)]
    {
        let mut server = leader_with_followers(count, 1, &[]);
        server.request("x");
        for follower in 2..2 + followers {
            assert_eq!(server.commit(), 0, "{} of {count} hold it", follower - 1);
            server.receive(follower, accepted(1, 1));
        }
        assert_eq!(server.commit(), 1, "{} of {count} hold it", followers + 1);
        assert_eq!(server.just_applied(), [1]);
    }
}

/// Two acknowledgments from the same follower count as one replica. §5.3
#[test]
fn an_acknowledgment_counts_once() {
    let mut server = leader_with_followers(5, 1, &[]);
    server.request("x");
    for _ in 0..3 {
        server.receive(2, accepted(1, 1));
    }
    assert_eq!(server.commit(), 0);
}

/// Committing an entry commits all preceding entries, including those of earlier leaders. §5.3
#[test]
fn a_committed_entry_commits_all_before_it() {
    for log in [&[][..], &[2], &[1, 2], &[1]] {
        let mut server = TestServer::leader(3, 3, log);
        server.request("x");
        let last = log.len() as u64 + 1;
        server.receive(2, accepted(3, last));
        assert_eq!(server.commit(), last);
        assert_eq!(server.just_applied(), (1..=last).collect::<Vec<_>>());
    }
}

/// Later `AppendEntries`, including heartbeats, carry the leader's `commitIndex`. A follower then
/// applies the entries in log order. §5.3
#[test]
fn the_commit_index_reaches_followers_with_the_next_append_entries() {
    let mut server = leader_with_followers(3, 1, &[]);
    server.request("x");
    assert_eq!(server.receive(2, accepted(1, 1)), [], "a commit sends no message");
    assert_eq!(server.commit(), 1);
    for (_, message) in server.fire(Timer::Heartbeat) {
        assert!(matches!(message, Message::AppendEntries(AppendEntries { commit: 1, .. })));
    }

    let mut follower = TestServer::new(3);
    follower.receive(2, append_entries(1, at(0, 0), &[1, 1, 1], 0));
    assert!(follower.just_applied().is_empty());
    follower.receive(2, append_entries(1, at(3, 1), &[], 2));
    assert_eq!(follower.just_applied(), [1, 2]);
    follower.receive(2, append_entries(1, at(3, 1), &[], 3));
    assert_eq!(follower.just_applied(), [3]);
}

/// A lower `commitIndex` in a delayed message has no effect. §5.3
#[test]
fn the_commit_index_never_decreases() {
    let mut follower = TestServer::with(3, persistent_state(1, None, &[1, 1, 1]));
    follower.receive(2, append_entries(1, at(3, 1), &[], 3));
    follower.receive(2, append_entries(1, at(3, 1), &[], 1));
    assert_eq!((follower.commit(), follower.just_applied()), (3, vec![]));
}

/// A heartbeat carries any entries from `nextIndex` on. §5.3, Figure 2
#[test]
fn a_heartbeat_carries_the_entries_from_next_index() {
    let mut server = leader_with_followers(3, 1, &[]);
    server.request("x");
    server.receive(2, accepted(1, 1));
    let sent = server.fire(Timer::Heartbeat);
    let contents: Vec<_> = sent.iter().map(|(to, message)| (*to, content(message))).collect();
    assert_eq!(contents, [(2, (1, vec![])), (3, (0, vec![1]))]);
}

/// A minority of slow followers does not delay a command. §5
#[test]
fn a_slow_minority_does_not_delay_a_command() {
    let mut sim = TestCluster::new(5);
    let leader = sim.elect();
    let slow: Vec<_> = sim.members().without(leader).iter().take(2).collect();
    slow.iter().for_each(|&server| drop(sim.apply(Command::Pause(server))));
    sim.apply(request("x"));
    let events = sim.run(30_000);
    assert!(
        events.contains(&EventKind::Client(ClientEvent::Answered(
            cluster::RequestId(1),
            leader,
            value("x")
        ))),
        "the client is answered after one round trip"
    );
}

/// The leader keeps retrying, even after it has answered the client, until every follower stores
/// every entry. §5.3
#[test]
fn a_leader_retries_until_all_followers_store_all_entries() {
    let mut server = leader_with_followers(3, 1, &[]);
    server.request("x");
    server.receive(2, accepted(1, 1));
    assert_eq!(server.just_applied(), [1], "the client is answered");
    for _ in 0..10 {
        let sent = server.fire(Timer::Retry);
        assert_eq!(sent.iter().map(|(to, _)| *to).collect::<Vec<_>>(), [3]);
    }
    server.receive(3, accepted(1, 1));
    assert_eq!(server.ends_at(Timer::Retry), None);
}

/// A follower rejects new entries unless its log contains the index and term of the entry that
/// precedes them. §5.3
#[test]
fn a_follower_rejects_entries_that_fail_the_consistency_check() {
    let ours = [1, 1, 2];
    for (prev, reason) in [
        (at(0, 0), None),
        (at(1, 1), None),
        (at(2, 1), None),
        (at(3, 2), None),
        (at(1, 2), Some(Reason::PrevEntryConflicts { prev: at(1, 2), ours: at(1, 1) })),
        (at(3, 3), Some(Reason::PrevEntryConflicts { prev: at(3, 3), ours: at(3, 2) })),
        (at(4, 2), Some(Reason::PrevEntryMissing { prev: at(4, 2), ours: at(3, 2) })),
        (at(9, 3), Some(Reason::PrevEntryMissing { prev: at(9, 3), ours: at(3, 2) })),
    ] {
        let mut server = TestServer::with(3, persistent_state(3, None, &ours));
        let reply = server.receive(2, append_entries(3, prev, &[], 0));
        let actual = server.step_events.iter().find_map(|event| match event.effect {
            Effect::Rejected { reason, .. } => Some(reason),
            _ => None,
        });
        assert_eq!(actual, reason, "entries after {prev}");
        let expected =
            if reason.is_none() { accepted(3, prev.index) } else { rejected_at(3, prev.index) };
        assert_eq!(reply, [(2, expected)]);
        assert_eq!(server.log(), ours, "the log is unchanged");
    }
}

/// A rejected request leaves even a conflicting log unchanged. §5.3
#[test]
fn a_rejected_request_truncates_nothing() {
    let mut server = TestServer::with(3, persistent_state(3, None, &[1, 2, 2]));
    server.receive(2, append_entries(3, at(3, 3), &[3], 0));
    assert_eq!(server.log(), [1, 2, 2]);
}

/// A conflicting entry and all entries after it are replaced by the leader's. §5.3
#[test]
fn the_leaders_entries_replace_conflicting_ones() {
    for (ours, prev, new, after) in [
        (&[1, 2][..], at(2, 2), &[3][..], &[1, 2, 3][..]),
        (&[1, 2], at(1, 1), &[3, 4], &[1, 3, 4]),
        (&[1, 2], at(0, 0), &[1], &[1, 2]),
        (&[1, 2], at(0, 0), &[3], &[3]),
        (&[1, 2, 2, 2], at(1, 1), &[2, 3], &[1, 2, 3]),
        (&[1, 2, 2], at(1, 1), &[2, 2, 4], &[1, 2, 2, 4]),
    ] {
        let mut server = TestServer::with(3, persistent_state(4, None, ours));
        let reply = server.receive(2, append_entries(4, prev, new, 0));
        assert_eq!(reply, [(2, accepted(4, prev.index + new.len() as u64))]);
        assert_eq!(server.log(), after, "{ours:?} and {new:?} after {prev}");
    }
}

/// A delayed `AppendEntries` whose entries match is not a conflict, so later entries are kept.
/// Figure 2
#[test]
fn a_late_append_entries_that_matches_does_not_truncate() {
    let mut server = TestServer::with(3, persistent_state(1, None, &[]));
    let early = append_entries(1, at(0, 0), &[1], 0);
    server.receive(2, early.clone());
    server.receive(2, append_entries(1, at(0, 0), &[1, 1, 1], 3));
    for late in [early, append_entries(1, at(1, 1), &[], 0), append_entries(1, at(0, 0), &[], 0)] {
        let Message::AppendEntries(AppendEntries { prev, ref entries, .. }) = late else {
            continue;
        };
        let match_index = prev.index + entries.len() as u64;
        assert_eq!(server.receive(2, late), [(2, accepted(1, match_index))]);
        assert_eq!((server.log(), server.commit()), (vec![1, 1, 1], 3));
        assert!(!server.fired(Rule::TruncateConflict));
    }
}

/// A new leader initializes each `nextIndex` to its last index plus one, and each `matchIndex` to
/// 0. §5.3, Figure 2
#[test]
fn next_index_starts_after_the_leaders_last_entry() {
    let server = TestServer::leader(5, 3, &[1, 2, 2]);
    for follower in 2..=5 {
        assert_eq!(server.progress(follower), (4, 0));
    }
    assert!(server.sent().iter().all(|(_, message)| content(message) == (3, vec![])));
}

/// After a rejection the leader decrements `nextIndex` and retries, until the logs match. §5.3
#[test]
fn the_leader_backs_up_one_entry_per_rejection() {
    let mut server = TestServer::leader(3, 3, &[1, 1, 2, 2]);
    for prev in (0..=3).rev() {
        let sent = server.receive_rejection(2, 3);
        let [(2, message)] = &sent[..] else { panic!("expected a retry to S2: {sent:?}") };
        assert_eq!(content(message), (prev, [1, 1, 2, 2][prev as usize..].to_vec()));
        assert_eq!(server.progress(2), (prev + 1, 0));
        assert!(server.fired(Rule::BackUp));
    }
    assert_eq!(server.receive_rejection(2, 3), [], "it cannot back up further");
    assert_eq!(server.progress(2), (1, 0));
    server.receive(2, accepted(3, 4));
    assert_eq!(server.progress(2), (5, 4));
}

/// After a success the leader advances `nextIndex` and `matchIndex` and sends the remaining
/// entries. §5.3
#[test]
fn after_a_success_the_leader_sends_the_remaining_entries() {
    let config = Config { max_entries: 2, ..Config::default() };
    let mut server = TestServer::configured_leader(3, config, 3, &[1, 1, 1, 2, 2]);
    server.receive(2, accepted(3, 0));
    assert_eq!(server.progress(2), (6, 0), "acknowledging index 0 changes nothing");
    for _ in 0..5 {
        server.receive_rejection(2, 3);
    }
    assert_eq!(server.progress(2), (1, 0));
    for (matched, remaining) in [(2, Some((2, vec![1, 2]))), (4, Some((4, vec![2]))), (5, None)] {
        let sent = server.receive(2, accepted(3, matched));
        assert_eq!(sent.first().map(|(_, message)| content(message)), remaining);
        assert_eq!(server.progress(2), (matched + 1, matched));
    }
}

/// One `AppendEntries` carries at most `max_entries` entries. Figure 2 does not specify a batch
/// size.
#[test]
fn an_append_entries_carries_no_more_than_max_entries() {
    for max_entries in 1..=3 {
        let config = Config { max_entries, ..Config::default() };
        let mut server = TestServer::configured_leader(3, config, 1, &[]);
        for text in ["a", "b", "c", "d"] {
            server.request(text);
        }
        let sent = server.fire(Timer::Heartbeat);
        for (_, message) in sent {
            assert_eq!(content(&message), (0, vec![1; max_entries]));
        }
    }
}

/// A successful reply that arrives late does not decrease `matchIndex` or `nextIndex`. Figure 2
#[test]
fn a_late_success_does_not_move_match_index_back() {
    let mut server = leader_with_followers(3, 2, &[1]);
    server.request("x");
    server.request("y");
    server.receive(2, accepted(2, 3));
    assert_eq!((server.progress(2), server.commit()), ((4, 3), 3));
    for late in [0, 1, 2, 3] {
        assert_eq!(server.receive(2, accepted(2, late)), []);
        assert_eq!((server.progress(2), server.commit()), ((4, 3), 3));
    }
}

/// A rejection that arrives after the logs are known to match changes nothing. Figure 2
#[test]
fn a_late_rejection_changes_nothing() {
    let mut server = leader_with_followers(3, 2, &[1, 1]);
    assert_eq!(server.receive_rejection(2, 2), []);
    assert_eq!(server.progress(2), (3, 2));
    assert!(server.fired(Rule::LateReply));
    let has_reason = server.step_events.iter().any(|event| {
        let reason = Reason::AlreadyMatched(2);
        event.effect
            == Effect::Ignored { from: s(2), kind: MessageKind::AppendEntriesReply, reason }
    });
    assert!(has_reason, "the reason is reported: {:?}", server.step_events);
}

/// Repeated rejections of the same index back up only once. Figure 2, §5.5
#[test]
fn repeated_rejections_back_up_once() {
    let mut server = TestServer::leader(3, 3, &[1, 2, 2]);
    assert_eq!(server.receive(2, rejected_at(3, 3)).len(), 1);
    for _ in 0..3 {
        assert_eq!(server.receive(2, rejected_at(3, 3)), []);
        assert!(server.fired(Rule::LateReply));
        assert_eq!(server.progress(2), (3, 0));
    }
    server.receive(2, rejected_at(3, 2));
    assert_eq!(server.progress(2), (2, 0));
}

/// A duplicated success triggers only one request, so duplicates do not multiply. Figure 2
#[test]
fn a_duplicated_success_triggers_no_request() {
    let config = Config { max_entries: 1, ..Config::default() };
    let mut server = TestServer::configured_leader(3, config, 3, &[1, 1, 1]);
    for _ in 0..3 {
        server.receive_rejection(2, 3);
    }
    assert_eq!(server.receive(2, accepted(3, 1)).len(), 1);
    assert_eq!(server.receive(2, accepted(3, 1)), []);
    assert!(server.ends_at(Timer::Retry).is_some(), "a lost request will be retried");
}

/// A reply to a server that is no longer leader changes nothing. §5.3
#[test]
fn a_reply_to_a_former_leader_changes_nothing() {
    let mut server = TestServer::with(3, persistent_state(2, None, &[1]));
    let before = server.server.clone();
    for reply in [accepted(2, 1), rejected(2)] {
        assert_eq!(server.receive(2, reply), []);
        assert!(server.fired(Rule::LateReply));
        assert_eq!(server.server, before);
    }
}

/// A leader never overwrites or removes entries of its own log: it only appends. §5.3
#[test]
fn a_leader_only_appends_to_its_own_log() {
    let mut server = TestServer::leader(3, 2, &[1, 1]);
    for message in [
        append_entries(2, at(0, 0), &[2], 0),
        append_entries(1, at(0, 0), &[1, 1, 1], 0),
        request_vote(2, at(9, 2)),
        rejected(2),
        accepted(2, 1),
    ] {
        server.receive(2, message);
        assert_eq!(server.log(), [1, 1]);
    }
    server.request("x");
    assert_eq!(server.log(), [1, 1, 2]);
}

/// Figure 7: the leader makes every follower's log match its own, whether the follower has missing
/// entries, extra entries or both. §5.3
#[test]
fn figure_7_the_leader_repairs_every_log() {
    let leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
    let followers = [
        ("a", 6, &[1, 1, 1, 4, 4, 5, 5, 6, 6][..]),
        ("b", 4, &[1, 1, 1, 4]),
        ("c", 6, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
        ("d", 7, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
        ("e", 4, &[1, 1, 1, 4, 4, 4, 4]),
        ("f", 3, &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
    ];
    let mut states = vec![persistent_state(7, None, &leader)];
    states.extend(followers.iter().map(|(_, term, log)| persistent_state(*term, None, log)));
    let mut sim = TestCluster::booted(&states);
    sim.elect_manually(1);
    assert_eq!(sim.term(1), 8);
    let voters: Vec<usize> =
        (1..=7).filter(|&n| sim.node(n).persistent().voted_for == Some(s(1))).collect();
    assert_eq!(voters, [1, 2, 3, 6, 7], "c and d are more up to date");
    // Until the leader has an entry of its own, nothing conflicts with the extra entries of (c) and
    // (d).
    assert_eq!((sim.log(4).len(), sim.log(5).len()), (11, 12));
    sim.apply(request("x"));
    sim.settle();
    sim.apply(Command::Heartbeat(s(1)));
    sim.settle();
    for (nth, (name, ..)) in followers.iter().enumerate() {
        let follower = nth + 2;
        assert_eq!(
            sim.node(follower).persistent().log,
            sim.node(1).persistent().log,
            "follower ({name})"
        );
        assert_eq!(sim.commit(follower), 11, "follower ({name})");
    }
    assert_eq!(sim.cluster.violation(), None);
}

/// Repairs each follower of Figure 7 separately, one entry per message, over a network that
/// duplicates, reorders and loses messages. §5.3
#[test]
fn figure_7_logs_are_repaired_on_an_unreliable_network() {
    let [leader, followers @ ..] = FIGURE_7;
    for (seed, follower) in seeds(1..).zip(followers) {
        // The third server only helps the leader win.
        let mut sim = TestCluster::booted(&[
            persistent_state(7, None, leader),
            persistent_state(7, None, follower),
            persistent_state(7, None, leader),
        ]);
        sim.elect_manually(1);
        sim.apply(request("x"));
        let mut settings = *sim.cluster.settings();
        settings.latency_min_us = 0;
        settings.latency_max_us = 60_000;
        settings.loss_percent = 20;
        settings.duplication_percent = 30;
        settings.raft.max_entries = 1;
        // Prevent other elections, since this test is about replication.
        settings.raft.election_timeout_min_us = 50_000_000;
        settings.raft.election_timeout_max_us = 60_000_000;
        settings.seed = seed;
        sim.apply(Command::set(settings));
        sim.apply(Command::Heartbeat(s(1)));
        sim.apply(Command::Flow);
        sim.until("equal logs", |sim| sim.log(2) == sim.log(1) && sim.commit(2) == 11);
        assert_eq!((sim.term(1), sim.role(1)), (8, Leader));
    }
}

/// A new leader needs no special action to repair logs: the consistency check makes each follower's
/// log match up to `matchIndex`. §5.3
#[test]
fn logs_agree_up_to_match_index() {
    let mut server = TestServer::leader(3, 3, &[1, 2, 2]);
    server.receive_rejection(2, 3);
    let sent = server.receive_rejection(2, 3);
    let mut follower = TestServer::with(3, persistent_state(3, None, &[1, 1, 1]));
    let replies = follower.receive(1, sent[0].1.clone());
    assert_eq!(replies, [(1, accepted(3, 3))]);
    assert_eq!(follower.server.persistent().log, server.server.persistent().log);
    assert_eq!(terms(&follower.server.persistent().log), [1, 2, 2]);
    assert_eq!(follower.server.persistent().log.get(2), Some(&entry(2, 2)));
}

/// Only the leader accepts commands. Other servers redirect the client, naming the leader if they
/// know it. §5, §8
#[test]
fn only_a_leader_accepts_commands() {
    let mut follower = TestServer::new(3);
    let redirect = |server: &mut TestServer| {
        assert_eq!(server.request("x"), []);
        assert!(server.log().is_empty());
        server.step_events.iter().find_map(|event| match event.effect {
            Effect::Redirected { leader, .. } => Some(leader),
            _ => None,
        })
    };
    assert_eq!(redirect(&mut follower), Some(None));
    follower.receive(3, append_entries(1, at(0, 0), &[], 0));
    assert_eq!(redirect(&mut follower), Some(Some(s(3))));
    assert_eq!(redirect(&mut TestServer::candidate(3, 1, &[])), Some(None));
}
