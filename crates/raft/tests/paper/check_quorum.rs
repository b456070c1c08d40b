//! Dissertation §6.2: a leader steps down when it can't reach a majority.

use cluster::Settings;
use raft::RoleKind::{Follower, Leader};
use raft::{Config, Message, ReadIndexReply, Rule, Timer};
use test_support::harness::TestCluster;
use test_support::single::TestServer;
use test_support::{accepted, rejected, rejected_at, s};

fn with_check_quorum() -> Config {
    Config { check_quorum: true, ..Config::default() }
}

/// A leader steps down if an election timeout passes without replies from a majority. diss. §6.2
#[test]
fn a_leader_without_replies_from_a_majority_steps_down() {
    let mut leader = TestServer::configured_leader(5, with_check_quorum(), 2, &[]);
    let elected_at = leader.now;
    leader.receive(2, accepted(2, 0));
    assert_eq!(leader.fire(Timer::CheckQuorum), []);
    assert_eq!(leader.now, elected_at + 300_000);
    assert_eq!((leader.role(), leader.term(), leader.voted_for()), (Follower, 2, Some(s(1))));
    assert!(leader.fired(Rule::CheckQuorum));
    assert!(leader.ends_at(Timer::Election).is_some(), "its election timer is running");
}

/// Any reply in the current term counts, even a rejection. The leader steps down exactly one
/// election timeout after the last replies from a majority. diss. §6.2
#[test]
fn replies_from_a_majority_keep_a_leader_for_an_election_timeout() {
    let mut leader = TestServer::configured_leader(5, with_check_quorum(), 2, &[1]);
    let elected_at = leader.now;
    leader.now += 100_000;
    leader.receive(2, accepted(2, 0));
    leader.now += 20_000;
    leader.receive(3, rejected_at(2, 1));
    leader.fire(Timer::CheckQuorum);
    assert_eq!((leader.now, leader.role()), (elected_at + 300_000, Leader));
    leader.receive(2, Message::ReadIndexReply(ReadIndexReply { term: 2, round: 7, commit: None }));
    leader.receive(4, rejected(1));
    leader.receive(5, rejected(2));
    while leader.server.is_leader() {
        leader.fire(Timer::CheckQuorum);
    }
    assert_eq!(
        leader.now,
        elected_at + 420_000,
        "S3 replied 300 ms earlier, and the replies from S4 and S5 were stale"
    );
}

/// In a cluster of one, the leader alone is a majority. diss. §6.2
#[test]
fn a_single_server_never_steps_down() {
    let mut leader = TestServer::configured_leader(1, with_check_quorum(), 2, &[]);
    for _ in 0..3 {
        leader.fire(Timer::CheckQuorum);
        assert!(leader.server.is_leader());
    }
}

/// Without check quorum, a partitioned leader keeps its role. diss. §6.2
#[test]
fn a_minority_leader_steps_down_only_with_check_quorum() {
    for check_quorum in [true, false] {
        let raft = Config { check_quorum, ..Config::default() };
        let mut sim = TestCluster::with(Settings { raft, ..Settings::default() });
        let leader = sim.elect();
        sim.partition(&[leader.number()]);
        sim.run(2_000_000);
        assert_eq!(sim.server(leader.number()).is_leader(), !check_quorum);
        let leaders = sim.cluster.leaders().count();
        assert_eq!(leaders, if check_quorum { 1 } else { 2 });
    }
}

/// If check quorum is enabled and the election timeout is changed at the same time, the first check
/// uses the new timeout. diss. §6.2
#[test]
fn enabling_check_quorum_uses_the_new_timeout() {
    let mut leader = TestServer::leader(3, 2, &[]);
    let config = Config { election_timeout_max_us: 900_000, ..with_check_quorum() };
    leader.server.reconfigure(leader.now, config);
    assert_eq!(leader.ends_at(Timer::CheckQuorum), Some(leader.now + 900_000));
}
