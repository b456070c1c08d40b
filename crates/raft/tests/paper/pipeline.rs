//! Pipelined replication (dissertation §10.2.2).

use raft::{AppendEntries, Config, Message, Reason, Rule, Timer};
use test_support::single::TestServer;
use test_support::{accepted, rejected_at, s};

fn leader(depth: usize) -> TestServer {
    let config = Config { pipeline: depth, max_entries: 1, ..Config::default() };
    TestServer::configured_leader(3, config, 1, &[])
}

/// Returns the `prevLogIndex` and entry count of each `AppendEntries` sent to `S2`.
fn to_s2(sent: &[(usize, Message)]) -> Vec<(u64, usize)> {
    let mut batches = Vec::new();
    for (to, message) in sent {
        if let (2, Message::AppendEntries(AppendEntries { prev, entries, .. })) = (to, message) {
            batches.push((prev.index, entries.len()));
        }
    }
    batches
}

fn requests(leader: &mut TestServer, texts: &[&str]) -> Vec<(u64, usize)> {
    texts.iter().flat_map(|text| to_s2(&leader.request(text))).collect()
}

/// `nextIndex` advances as entries are sent, up to the pipeline depth.
#[test]
fn next_index_advances_with_each_request_up_to_the_depth() {
    let mut leader = leader(3);
    assert_eq!(requests(&mut leader, &["a", "b", "c", "d", "e"]), [(0, 1), (1, 1), (2, 1)]);
    assert_eq!(leader.progress(2), (4, 0));
    let sent = leader.receive(2, accepted(1, 2));
    assert_eq!(to_s2(&sent), [(3, 1), (4, 1)], "two acknowledged, so two more are sent");
    assert_eq!(leader.progress(2), (6, 2));
}

/// With a depth of one, `nextIndex` advances only on a reply. Figure 2
#[test]
fn without_a_pipeline_next_index_waits_for_the_reply() {
    let mut leader = leader(1);
    assert_eq!(requests(&mut leader, &["a", "b"]), [(0, 1), (0, 1)]);
    assert_eq!(leader.progress(2), (1, 0));
}

/// The leader probes one index at a time until the logs are known to match.
#[test]
fn nothing_is_pipelined_while_the_leader_probes() {
    let config = Config { pipeline: 3, max_entries: 1, ..Config::default() };
    let mut leader = TestServer::configured_leader(3, config, 2, &[1, 1]);
    assert_eq!(requests(&mut leader, &["a", "b"]), [(2, 1), (2, 1)]);
    assert_eq!(to_s2(&leader.receive(2, rejected_at(2, 2))), [(1, 1)]);
    assert_eq!(to_s2(&leader.receive(2, accepted(2, 2))), [(2, 1), (3, 1)]);
}

/// A rejection resets `nextIndex` to `matchIndex + 1`. When the later requests are rejected too,
/// the leader ignores those rejections.
#[test]
fn a_rejection_resets_next_index() {
    let mut leader = leader(4);
    requests(&mut leader, &["a", "b", "c", "d"]);
    leader.receive(2, accepted(1, 1));
    assert_eq!(to_s2(&leader.receive(2, rejected_at(1, 2))), [(1, 1)], "it probes once");
    assert!(leader.fired(Rule::BackUp));
    assert_eq!(leader.progress(2), (3, 1));
    assert_eq!(leader.receive(2, rejected_at(1, 3)), []);
    assert_eq!(to_s2(&leader.receive(2, accepted(1, 2))), [(2, 1), (3, 1)]);
}

/// A retry timeout also resets `nextIndex`.
#[test]
fn a_timeout_resets_next_index() {
    let mut leader = leader(4);
    requests(&mut leader, &["a", "b", "c"]);
    leader.receive(2, accepted(1, 1));
    assert_eq!(to_s2(&leader.fire(Timer::Retry)), [(1, 1)]);
    assert!(leader.ends_at(Timer::Retry) > Some(leader.now), "the retry timer restarted");
}

/// A follower that has lost its log receives it again, regardless of the requests in flight.
#[test]
fn a_follower_that_lost_its_log_receives_it_again() {
    let mut leader = leader(4);
    requests(&mut leader, &["a", "b"]);
    leader.receive(2, accepted(1, 2));
    requests(&mut leader, &["c", "d"]);
    leader.server.mark_log_lost(s(2));
    assert_eq!(to_s2(&leader.receive(2, rejected_at(1, 2))), [(1, 1)]);
    assert_eq!(to_s2(&leader.receive(2, rejected_at(1, 1))), [(0, 1)]);
    assert_eq!(leader.progress(2).1, 0);
}

/// A heartbeat uses `matchIndex` as its `prevLogIndex`, so it is accepted even if it overtakes the
/// entries in flight.
#[test]
fn a_heartbeat_uses_match_index_as_prev_log_index() {
    let mut leader = leader(2);
    requests(&mut leader, &["a", "b", "c"]);
    assert_eq!(to_s2(&leader.fire(Timer::Heartbeat)), [(0, 0)]);
    leader.receive(2, accepted(1, 1));
    assert_eq!(to_s2(&leader.fire(Timer::Heartbeat)), [(1, 0)]);
}

/// Reordered replies do not undo progress.
#[test]
fn replies_may_be_reordered() {
    let mut leader = leader(3);
    requests(&mut leader, &["a", "b", "c"]);
    leader.receive(2, accepted(1, 3));
    assert_eq!((leader.progress(2), leader.commit()), ((4, 3), 3));
    for late in [1, 2] {
        assert_eq!(leader.receive(2, accepted(1, late)), []);
        assert_eq!(leader.progress(2), (4, 3));
    }
    leader.receive(2, rejected_at(1, 1));
    let ignored = leader.step_events.iter().any(|event| {
        matches!(event.effect, raft::Effect::Ignored { reason: Reason::AlreadyMatched(3), .. })
    });
    assert!(ignored);
}
