//! The optimization at the end of §5.3: after a rejection, the leader backs up `nextIndex` by a
//! whole term.

use cluster::{Event, EventKind, NetworkEvent};
use raft::{AppendEntriesReply, BackUpHint, Config, Message};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{append_entries, at, persistent_state, request};

/// Returns the hint that a follower with this log sends when it rejects a request with this
/// `prevLogIndex` and `prevLogTerm`.
fn hint(log: &[u64], (index, term): (u64, u64)) -> Option<BackUpHint> {
    let mut follower = TestServer::configured(3, by_terms(), persistent_state(8, None, log));
    let sent = follower.receive(2, append_entries(8, at(index, term), &[8], 0));
    match sent[..] {
        [(2, Message::AppendEntriesReply(AppendEntriesReply { accepted: false, hint, .. }))] => {
            hint
        }
        _ => panic!("expected a rejection: {sent:?}"),
    }
}

/// A rejection carries the conflicting term and the follower's first index in that term. If the
/// follower's log is too short, it carries the last index instead. §5.3
#[test]
fn a_rejection_carries_a_hint_about_the_followers_log() {
    assert_eq!(hint(&[1, 2, 2, 2], (4, 3)), Some(BackUpHint::Conflict(at(2, 2))));
    assert_eq!(hint(&[2, 2, 3], (2, 1)), Some(BackUpHint::Conflict(at(1, 2))));
    assert_eq!(hint(&[1, 2, 2], (7, 3)), Some(BackUpHint::End(3)));
    assert_eq!(hint(&[], (7, 3)), Some(BackUpHint::End(0)));
}

fn by_terms() -> Config {
    Config { back_up_by_terms: true, ..Config::default() }
}

/// The leader resumes after its own last entry of the conflicting term or, if it has none, at the
/// follower's first entry of that term. §5.3
#[test]
fn the_leader_skips_the_conflicting_term() {
    let log = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
    for (hint, next) in [
        (BackUpHint::End(4), 5),
        (BackUpHint::Conflict(at(4, 4)), 6),
        (BackUpHint::Conflict(at(4, 2)), 4),
        // Forged hints.
        (BackUpHint::End(99), 10),
        (BackUpHint::Conflict(at(0, 0)), 1),
    ] {
        let mut leader = TestServer::configured_leader(3, by_terms(), 8, &log);
        let (term, accepted, match_index) = (8, false, 10);
        let rejection = AppendEntriesReply { term, accepted, match_index, hint: Some(hint) };
        leader.receive(2, Message::AppendEntriesReply(rejection));
        assert_eq!(leader.progress(2), (next, 0), "{hint:?}");
    }
}

/// Backing up takes one rejection per term instead of one per entry. Follower (f) in Figure 7 has
/// eight conflicting entries from two terms. §5.3
#[test]
fn backing_up_takes_one_rejection_per_term() {
    let logs = [&[1, 1, 1, 4, 4, 5, 5, 6, 6, 6][..], &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]];
    let rejections = [true, false].map(|back_up_by_terms| {
        let mut sim = TestCluster::booted(&logs.map(|log| persistent_state(6, None, log)));
        let mut settings = *sim.cluster.settings();
        settings.raft.back_up_by_terms = back_up_by_terms;
        sim.apply(cluster::Command::set(settings));
        sim.elect_manually(1);
        sim.apply(request("x"));
        sim.settle();
        assert_eq!(sim.log(1), sim.log(2));
        let is_rejection = |event: &&Event| match &event.kind {
            EventKind::Network(NetworkEvent::Sent(envelope)) => matches!(
                &envelope.message,
                Message::AppendEntriesReply(reply) if !reply.accepted
            ),
            _ => false,
        };
        sim.events.iter().filter(is_rejection).count()
    });
    assert_eq!(rejections, [2, 7]);
}
