//! Tests the changes in behavior between versions 2 and 3 of the simulator's rules (see
//! `CHANGELOG.md`). Also tests the flag that reports whether one of those changes affected
//! a run.

use cluster::{Command, Rejection, Settings, SettingsError};
use raft::{Config, RoleKind};
use test_support::harness::TestCluster;
use test_support::{at, request, request_vote, s, servers, value};

fn cluster_with(servers: usize, raft: Config) -> TestCluster {
    TestCluster::with(Settings { servers, raft, ..Settings::default() })
}

fn with_leases() -> Config {
    Config { lease: true, no_op: true, ..Config::default() }
}

/// Returns a cluster with its clock paused. S1 holds a lease that only S2 has confirmed.
fn cluster_with_lease() -> TestCluster {
    let mut sim = cluster_with(3, with_leases());
    sim.apply(Command::Hold);
    sim.partition(&[3]);
    sim.elect_manually(1);
    sim.apply(Command::Read(Some(s(1))));
    sim.settle();
    assert!(sim.server(1).lease_ends_at(sim.cluster.now()).is_some());
    assert!(!sim.cluster.met_corrected_rule());
    sim
}

#[test]
fn a_server_that_confirmed_a_lease_cannot_win_until_the_lease_expires() {
    for start in [Command::Timeout(s(2)), Command::SetTimer(s(2), 0)] {
        let mut sim = cluster_with_lease();
        sim.partition(&[1]);
        sim.apply(start);
        sim.run(100_000);
        assert_eq!(sim.role(2), RoleKind::Candidate, "S3's vote is not enough");
        assert!(sim.cluster.met_corrected_rule());
        sim.until("S2 or S3 leads", |sim| sim.leader() != s(1));
        assert_eq!(sim.server(1).lease_ends_at(sim.cluster.now()), None);
    }
}

#[test]
fn a_leadership_transfer_does_not_wait_for_the_lease() {
    let mut sim = cluster_with_lease();
    sim.apply(Command::Heal);
    sim.apply(Command::Transfer(s(1), s(2)));
    sim.settle();
    assert_eq!(sim.leader(), s(2));
    assert!(!sim.cluster.met_corrected_rule());
}

#[test]
fn an_election_forced_before_leases_were_switched_on_is_not_forced_afterwards() {
    let mut sim = cluster_with(3, Config { lease: false, ..with_leases() });
    sim.apply(Command::Hold);
    sim.elect_manually(1);
    sim.apply(Command::Timeout(s(2)));
    sim.apply(Command::set(Settings { raft: with_leases(), ..*sim.cluster.settings() }));
    sim.deliver(2, 3);
    assert_eq!(sim.term(3), 1, "S3 ignores the request");
    assert!(sim.cluster.met_corrected_rule());
}

#[test]
fn a_read_round_started_before_the_timeouts_changed_grants_no_lease() {
    let mut sim = cluster_with(3, with_leases());
    sim.apply(Command::Hold);
    sim.elect_manually(1);
    sim.apply(Command::Read(Some(s(1))));
    let (min, max) = (5_000_000, 6_000_000);
    let raft =
        Config { election_timeout_min_us: min, election_timeout_max_us: max, ..with_leases() };
    sim.apply(Command::set(Settings { raft, ..*sim.cluster.settings() }));
    sim.settle();
    assert_eq!(sim.server(1).lease_ends_at(sim.cluster.now()), None);
    assert!(sim.cluster.met_corrected_rule());
}

#[test]
fn a_server_that_is_added_again_starts_with_an_empty_pipeline() {
    let mut sim = cluster_with(1, Config { pipeline: 2, max_entries: 1, ..Config::default() });
    sim.apply(Command::Timeout(s(1)));
    sim.apply(request("a"));
    sim.apply(request("b"));
    sim.apply(Command::ChangeMembers(servers(&[1, 2])));
    sim.clear();
    sim.apply(Command::ChangeMembers(servers(&[1])));
    sim.run(100_000);
    assert!(!sim.cluster.met_corrected_rule());
    sim.apply(Command::ChangeMembers(servers(&[1, 2])));
    sim.until("S2 is a member", |sim| sim.members() == servers(&[1, 2]));
    assert!(sim.cluster.met_corrected_rule());
}

#[test]
fn a_server_that_is_added_again_must_catch_up_again() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    sim.apply(Command::ChangeMembers(servers(&[1, 2])));
    sim.settle();
    sim.apply(Command::Wipe(s(3)));
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3])));
    assert_eq!(sim.members(), servers(&[1, 2]), "S3 has no vote while its log is empty");
    sim.settle();
    assert_eq!((sim.members(), sim.log(3)), (servers(&[1, 2, 3]), sim.log(1)));
}

#[test]
fn a_follower_catches_up_while_the_leader_keeps_taking_snapshots() {
    let raft = Config { snapshot_at: Some(2), snapshot_chunk: 1, ..Config::default() };
    let mut sim = cluster_with(3, raft);
    sim.elect_manually(1);
    sim.crash(&[3]);
    let load = |sim: &mut TestCluster, requests| {
        for _ in 0..requests {
            sim.apply(Command::Request(Some(s(1)), value("a")));
            sim.run(30_000);
        }
    };
    load(&mut sim, 20);
    assert!(!sim.cluster.met_corrected_rule(), "a crashed follower pins no snapshot");
    sim.apply(Command::Restart(s(3)));
    load(&mut sim, 30);
    assert!(sim.commit(3) + 3 >= sim.commit(1), "S3 is at {}", sim.commit(3));
    assert!(sim.cluster.met_corrected_rule());
    sim.run(100_000);
    assert!(!sim.server(1).is_sending_superseded_snapshot(), "the pinned snapshot is released");
}

#[test]
fn pipelining_lets_a_follower_catch_up_under_load_after_a_snapshot() {
    let raft = Config { pipeline: 8, max_entries: 1, snapshot_at: Some(5), ..Config::default() };
    let latency =
        Settings { latency_min_us: 10_000, latency_max_us: 10_000, ..Settings::default() };
    let mut sim = TestCluster::with(Settings { servers: 3, raft, ..latency });
    sim.elect_manually(1);
    sim.crash(&[3]);
    for number in 0..150 {
        if number == 25 {
            sim.apply(Command::Restart(s(3)));
        }
        sim.apply(Command::Request(Some(s(1)), value("a")));
        sim.run(10_000);
    }
    assert!(sim.commit(3) + 5 >= sim.commit(1), "S3 is at {}", sim.commit(3));
}

#[test]
fn a_candidate_that_timed_out_during_a_lease_ignores_other_candidates() {
    let mut sim = cluster_with_lease();
    sim.crash(&[1]);
    sim.apply(Command::SetTimer(s(2), 0));
    sim.run(0);
    sim.apply(Command::Heal);
    sim.clear();
    assert!(!sim.cluster.met_corrected_rule());
    sim.forge(3, 2, request_vote(5, at(1, 1)));
    assert_eq!(sim.term(2), 2);
    assert!(sim.cluster.met_corrected_rule());
}

#[test]
fn one_slow_disk_delays_only_its_own_server() {
    let mut sim = TestCluster::new(3);
    sim.elect_manually(1);
    sim.apply(Command::SetDisk(s(2), Some((100_000, 120_000))));
    sim.apply(request("a"));
    sim.run(60_000);
    let written = |sim: &TestCluster| [1, 2, 3].map(|id| sim.cluster.written_index(s(id)));
    assert_eq!((sim.commit(1), written(&sim)), (1, [Some(1), Some(0), Some(1)]));
    sim.run(100_000);
    assert_eq!(written(&sim), [Some(1); 3]);
    sim.apply(Command::SetDisk(s(2), None));
    sim.apply(request("b"));
    sim.run(20_000);
    assert_eq!(written(&sim), [Some(2); 3]);
    let reversed = Command::SetDisk(s(2), Some((2, 1)));
    sim.assert_rejected(reversed, Rejection::Settings(SettingsError::DiskRange));
}

#[test]
fn a_removal_differs_only_if_a_write_follows_it_closely() {
    for has_write in [false, true] {
        let mut sim = cluster_with(3, Config::default());
        sim.elect_manually(1);
        sim.apply(Command::ChangeMembers(servers(&[1, 2])));
        sim.until("C-new is appended", |sim| sim.server(1).persistent().log.last_index() == 2);
        if has_write {
            sim.apply(request("a"));
        }
        sim.run(100_000);
        assert_eq!(sim.cluster.met_corrected_rule(), has_write);
    }
}
