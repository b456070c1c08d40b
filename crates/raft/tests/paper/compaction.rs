//! §7: log compaction.

use cluster::{Command, Settings};
use raft::RoleKind::Follower;
use raft::{Config, Effect, Message, Reason, Rule, Term, Timer};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{
    accepted, append, append_entries, at, chunk, compacted, entry, granted, installed, joint,
    members_entry, persistent_state, rejected_at, request, request_vote, s, simple, values,
};

fn in_chunks_of(snapshot_chunk: usize) -> Config {
    Config { snapshot_chunk, ..Config::default() }
}

/// Returns the leader of term 4 in a three-server cluster, with the first four of its five entries
/// compacted.
fn leader(snapshot_chunk: usize) -> TestServer {
    let state = compacted(3, &[1, 1, 2, 2, 3], 4, simple(&[1, 2, 3]));
    let mut leader = TestServer::configured(3, in_chunks_of(snapshot_chunk), state);
    leader.fire(Timer::Election);
    leader.receive(2, granted(4));
    assert!(leader.server.is_leader());
    leader
}

/// Returns the chunk that holds values `from..to` of the snapshot that [`leader`] sends.
fn chunk_of(from: usize, to: usize) -> Message {
    chunk(4, &[1, 1, 2, 2], (from, to), simple(&[1, 2, 3]))
}

fn follower(term: Term, log: &[Term]) -> TestServer {
    TestServer::with(3, persistent_state(term, None, log))
}

fn applied(server: &TestServer) -> Vec<raft::Value> {
    server.server.applied().copied().collect()
}

fn kept_log(server: &TestServer) -> Option<bool> {
    server.step_events.iter().find_map(|event| match event.effect {
        Effect::SnapshotInstalled { kept_log, .. } => Some(kept_log),
        _ => None,
    })
}

/// A snapshot holds the state and the last included index and term, and the log up to there is
/// discarded. §7
#[test]
fn a_snapshot_replaces_the_applied_entries() {
    let mut server = follower(2, &[1, 1, 2]);
    server.receive(2, append_entries(2, at(3, 2), &[], 2));
    server.step(raft::Input::TakeSnapshot);
    assert!(server.fired(Rule::TakeSnapshot));
    assert_eq!((server.snapshot(), server.log()), (2, vec![2]), "unapplied entries remain");
    let snapshot = server.server.persistent().snapshot.clone().expect("a snapshot was taken");
    assert_eq!(snapshot.last, at(2, 1));
    assert!(snapshot.state.values().eq(&values(&[1, 1])));
    assert_eq!(snapshot.configuration, simple(&[1, 2, 3]));
}

/// A snapshot holds the configuration as of its last entry, not a later one. §7
#[test]
fn a_snapshot_holds_the_configuration_as_of_its_last_entry() {
    let mut server = TestServer::new(3);
    let old = members_entry(1, joint(&[1, 2, 3], &[1, 2]));
    let new = members_entry(1, simple(&[1, 2]));
    server.receive(2, append(1, at(0, 0), &[entry(1, 1), old, new], 2));
    server.step(raft::Input::TakeSnapshot);
    let snapshot = server.server.persistent().snapshot.clone().expect("a snapshot was taken");
    assert_eq!(snapshot.configuration, joint(&[1, 2, 3], &[1, 2]));
    assert_eq!(server.server.configuration(), simple(&[1, 2]), "the log has a later configuration");
    server.receive(2, append(2, at(2, 1), &[entry(3, 2)], 2));
    assert_eq!(
        server.server.configuration(),
        joint(&[1, 2, 3], &[1, 2]),
        "the later configuration was truncated"
    );
}

/// Each server takes a snapshot independently when its log reaches a fixed size. §7
#[test]
fn servers_take_snapshots_independently() {
    let config = Config { snapshot_at: Some(2), ..Config::default() };
    let mut server = TestServer::configured(3, config, persistent_state(1, None, &[1, 1, 1, 1, 1]));
    server.receive(2, append_entries(1, at(5, 1), &[], 1));
    assert_eq!(server.snapshot(), 0);
    server.receive(2, append_entries(1, at(5, 1), &[], 2));
    assert_eq!(server.snapshot(), 2);
    server.receive(2, append_entries(1, at(5, 1), &[], 3));
    assert_eq!(server.snapshot(), 2);
    server.receive(2, append_entries(1, at(5, 1), &[], 5));
    assert_eq!((server.snapshot(), server.log()), (5, vec![]));
}

/// The snapshot keeps its last included index and term for the consistency check of the next entry.
/// §7
#[test]
fn the_consistency_check_works_after_a_snapshot() {
    let mut server = TestServer::with(3, compacted(2, &[1, 1, 2], 3, simple(&[1, 2, 3])));
    assert_eq!(server.receive(2, append_entries(2, at(3, 2), &[2], 3)), [(2, accepted(2, 4))]);
    assert_eq!(server.receive(2, append_entries(2, at(9, 2), &[2], 3)), [(2, rejected_at(2, 9))]);
    // An old request that starts before the snapshot: the compacted entries are skipped.
    assert_eq!(
        server.receive(2, append_entries(2, at(1, 1), &[1, 2, 2, 2], 3)),
        [(2, accepted(2, 5))]
    );
    assert_eq!((server.snapshot(), server.log()), (3, vec![2, 2]));
}

/// A candidate whose log is fully compacted campaigns with the snapshot's last index and term. §7,
/// §5.4.1
#[test]
fn a_snapshot_counts_as_the_end_of_the_log_in_elections() {
    let mut server = TestServer::with(3, compacted(2, &[1, 1, 2], 3, simple(&[1, 2, 3])));
    assert_eq!(server.fire(Timer::Election)[0], (2, request_vote(3, at(3, 2))));
    let mut voter = TestServer::with(3, compacted(2, &[1, 1, 2], 3, simple(&[1, 2, 3])));
    voter.receive(2, request_vote(3, at(2, 2)));
    assert_eq!(voter.voted_for(), None);
    voter.receive(3, request_vote(3, at(3, 2)));
    assert_eq!(voter.voted_for(), Some(s(3)));
}

/// When the leader has discarded the next entry that it needs to send, it sends the snapshot.
/// §7
#[test]
fn a_follower_that_needs_compacted_entries_gets_the_snapshot() {
    let mut leader = leader(8);
    assert_eq!(leader.receive_rejection(3, 4), [(3, append_entries(4, at(4, 2), &[3], 4))]);
    assert_eq!(leader.receive_rejection(3, 4), [(3, chunk_of(0, 4))]);
    let sent = leader.receive(3, installed(4, at(4, 2), 4, true));
    assert_eq!(sent, [(3, append_entries(4, at(4, 2), &[3], 4))], "the later entries follow");
    assert_eq!(leader.progress(3), (5, 4));
}

/// The snapshot is split into chunks, sent in order. Figure 13
#[test]
fn a_snapshot_is_sent_in_ordered_chunks() {
    let mut leader = leader(3);
    leader.receive_rejection(3, 4);
    assert_eq!(leader.receive_rejection(3, 4), [(3, chunk_of(0, 3))]);
    assert_eq!(leader.receive(3, installed(4, at(4, 2), 3, false)), [(3, chunk_of(3, 4))]);

    let mut follower = follower(4, &[1]);
    assert_eq!(follower.receive(1, chunk_of(0, 3)), [(1, installed(4, at(4, 2), 3, false))]);
    assert_eq!(
        (follower.snapshot(), applied(&follower)),
        (0, vec![]),
        "the snapshot is still incomplete"
    );
    assert_eq!(follower.receive(1, chunk_of(3, 4)), [(1, installed(4, at(4, 2), 4, true))]);
    assert_eq!((follower.snapshot(), follower.commit()), (4, 4));
    assert_eq!(applied(&follower), values(&[1, 1, 2, 2]));
}

/// No value is repeated or skipped when chunks are duplicated, delayed or reordered. Figure 13
#[test]
fn chunks_may_be_duplicated_delayed_and_reordered() {
    let mut follower = follower(4, &[]);
    assert_eq!(follower.receive(1, chunk_of(2, 4)), [(1, installed(4, at(4, 2), 0, false))]);
    assert!(follower.step_events.iter().any(|event| matches!(
        event.effect,
        Effect::Rejected { reason: Reason::ChunkMissing { received: 0 }, .. }
    )));
    follower.receive(1, chunk_of(0, 2));
    assert_eq!(follower.receive(1, chunk_of(0, 2)), [(1, installed(4, at(4, 2), 2, false))]);
    follower.receive(1, chunk_of(1, 3));
    assert_eq!(follower.receive(1, chunk_of(0, 1)), [(1, installed(4, at(4, 2), 3, false))]);
    follower.receive(1, chunk_of(2, 4));
    assert_eq!(applied(&follower), values(&[1, 1, 2, 2]));
    assert_eq!(
        follower.receive(1, chunk_of(2, 4)),
        [(1, installed(4, at(4, 2), 0, true))],
        "duplicate"
    );
}

/// A delayed reply neither undoes progress nor triggers a request. Figure 13
#[test]
fn delayed_chunk_replies_are_ignored() {
    let mut leader = leader(1);
    leader.receive_rejection(3, 4);
    leader.receive_rejection(3, 4);
    for received in 1..=3 {
        leader.receive(3, installed(4, at(4, 2), received, false));
    }
    for late in [installed(4, at(4, 2), 2, false), installed(4, at(2, 1), 2, false)] {
        assert_eq!(leader.receive(3, late), []);
        assert!(leader.fired(Rule::LateReply));
    }
    assert_eq!(
        leader.receive(3, installed(4, at(4, 2), 9, false)),
        [],
        "the reply claims more values than the snapshot has"
    );
    leader.receive(3, installed(4, at(4, 2), 4, true));
    assert_eq!(leader.receive(3, installed(4, at(4, 2), 4, true)), []);
}

/// A follower that lost a partial snapshot receives it from the start, even if a duplicate chunk
/// arrived in the meantime. Figure 13, §5.5
#[test]
fn a_transfer_restarts_after_the_follower_crashes() {
    let mut leader = leader(1);
    leader.receive_rejection(3, 4);
    let first = leader.receive_rejection(3, 4);
    let mut follower = follower(4, &[]);
    let mut messages = first.clone();
    for _ in 0..2 {
        let reply = follower.receive(1, messages[0].1.clone());
        messages = leader.receive(3, reply[0].1.clone());
    }
    assert_eq!(messages, [(3, chunk_of(2, 3))], "the third chunk is in flight");
    follower.restart();
    // A copy of the first chunk arrives once more.
    follower.receive(1, first[0].1.clone());
    for _ in 0..20 {
        let reply = follower.receive(1, messages[0].1.clone());
        messages = leader.receive(3, reply[0].1.clone());
        if messages.is_empty() {
            messages = leader.fire(Timer::Retry);
        }
        messages.retain(|(to, _)| *to == 3);
        if follower.snapshot() == 4 {
            return;
        }
    }
    panic!("the transfer never finished: {messages:?}");
}

/// A lost chunk is sent again. §5.5
#[test]
fn a_lost_chunk_is_sent_again() {
    let mut leader = leader(3);
    leader.receive_rejection(3, 4);
    let sent = leader.receive_rejection(3, 4);
    let again = leader.fire(Timer::Retry);
    assert!(again.contains(&sent[0]), "{again:?}");
    let heartbeat = leader.fire(Timer::Heartbeat);
    assert!(heartbeat.contains(&sent[0]), "a heartbeat resends the chunk too: {heartbeat:?}");
}

/// If the snapshot describes a prefix of the log, the later entries are kept. §7
#[test]
fn entries_after_the_snapshot_are_kept_if_it_is_a_prefix() {
    let mut follower = follower(4, &[1, 1, 2, 2, 3, 3]);
    follower.receive(1, chunk_of(0, 4));
    assert_eq!(kept_log(&follower), Some(true));
    assert_eq!((follower.snapshot(), follower.log(), follower.commit()), (4, vec![3, 3], 4));
}

/// If the snapshot is not a prefix of the log, the entire log is discarded, because it may conflict
/// with the snapshot. §7
#[test]
fn the_log_is_discarded_if_the_snapshot_is_not_a_prefix() {
    for log in [&[1, 1][..], &[1, 1, 1, 1, 1, 1], &[1, 1, 2], &[]] {
        let mut follower = follower(4, log);
        follower.receive(1, chunk_of(0, 4));
        assert_eq!(kept_log(&follower), Some(false));
        assert_eq!((follower.snapshot(), follower.log(), follower.commit()), (4, vec![], 4));
        assert_eq!(applied(&follower), values(&[1, 1, 2, 2]));
    }
}

/// A snapshot of entries that the follower has already committed changes nothing. §7
#[test]
fn an_obsolete_snapshot_changes_nothing() {
    let mut follower = follower(4, &[1, 1, 2, 2, 3]);
    follower.receive(1, append_entries(4, at(5, 3), &[], 5));
    let before = follower.server.persistent().clone();
    assert_eq!(follower.receive(1, chunk_of(0, 4)), [(1, installed(4, at(4, 2), 0, true))]);
    assert_eq!(*follower.server.persistent(), before);
    assert_eq!((follower.commit(), kept_log(&follower)), (5, None));
}

/// An `InstallSnapshot` from an earlier term is rejected, and the reply carries the newer term.
/// Figure 13
#[test]
fn a_snapshot_from_a_stale_term_is_rejected() {
    let mut follower = follower(5, &[]);
    let ends_at = follower.ends_at(Timer::Election);
    assert_eq!(follower.receive(1, chunk_of(0, 4)), [(1, installed(5, at(0, 0), 0, false))]);
    assert!(follower.fired(Rule::StaleTerm));
    assert_eq!((follower.snapshot(), follower.ends_at(Timer::Election)), (0, ends_at));

    let mut leader = leader(8);
    leader.receive(3, installed(5, at(4, 2), 0, false));
    assert_eq!((leader.role(), leader.term()), (Follower, 5), "§5.1");
}

/// Like any message from the leader, a snapshot makes a candidate step down and resets the election
/// timer. Figure 13, §5.2
#[test]
fn an_install_snapshot_resets_the_election_timer() {
    let mut server = follower(4, &[]);
    server.now = 100_000;
    server.receive(1, chunk_of(0, 2));
    let ends_at = server.ends_at(Timer::Election).expect("a follower has an election timer");
    assert!((250_000..=400_000).contains(&ends_at));
    assert!(server.fired(Rule::Heartbeat));

    let mut candidate = TestServer::candidate(3, 4, &[]);
    candidate.receive(2, chunk_of(0, 2));
    assert_eq!((candidate.role(), candidate.server.known_leader()), (Follower, Some(s(2))));
}

/// A server adopts the snapshot's configuration, unless its log has a later one. §7, §6
#[test]
fn a_snapshot_carries_the_configuration() {
    let mut joining = TestServer::joining();
    let members = simple(&[1, 2, 3, 4]);
    joining.receive(2, chunk(4, &[1, 1], (0, 2), members));
    assert_eq!(joining.server.configuration(), members);
    assert!(joining.server.may_campaign());
    joining.restart();
    assert_eq!(joining.server.configuration(), members, "the configuration is persisted");
}

/// The snapshot is on stable storage, so a restarted server loads its state machine from the
/// snapshot. §7
#[test]
fn a_restarted_server_loads_its_snapshot() {
    let mut server = TestServer::with(3, compacted(3, &[1, 1, 2, 2, 3], 4, simple(&[1, 2, 3])));
    server.receive(2, append_entries(3, at(5, 3), &[], 5));
    assert_eq!(applied(&server), values(&[1, 1, 2, 2, 3]));
    server.restart();
    assert_eq!((server.commit(), applied(&server)), (4, values(&[1, 1, 2, 2])));
    server.receive(2, append_entries(3, at(5, 3), &[], 5));
    assert_eq!(server.just_applied(), [5], "only later entries are applied again");
}

/// A snapshot includes the client sessions, so its commands are not applied again. §7, §8
#[test]
fn a_snapshot_keeps_the_sessions() {
    let mut sim = TestCluster::with(Settings {
        servers: 3,
        client_retry_us: Some(5_000_000),
        ..Settings::default()
    });
    sim.apply(Command::Hold);
    sim.elect_manually(1);
    sim.partition(&[3]);
    sim.apply(request("a"));
    sim.settle();
    sim.apply(Command::TakeSnapshot(s(1)));
    sim.apply(Command::Heal);
    sim.apply(Command::Heartbeat(s(1)));
    sim.settle();
    let session = test_support::session(1, 1);
    assert_eq!(sim.node(3).persistent().log.start(), at(1, 1));
    assert!(sim.server(3).volatile().state_machine.has_applied(session));
}
