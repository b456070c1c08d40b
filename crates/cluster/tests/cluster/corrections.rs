//! The corrections of rules version 3, and the flag that reports when one of them mattered.

use cluster::{Command, Refusal, Settings, SettingsError};
use raft::{Config, RoleKind};
use test_support::table::Table;
use test_support::{request, s, servers, value};

fn cluster_with(servers: usize, raft: Config) -> Table {
    Table::with(Settings { servers, raft, ..Settings::default() })
}

fn with_leases() -> Config {
    Config { lease: true, no_op: true, ..Config::default() }
}

/// Returns a cluster with a stopped clock in which S1 holds a lease that only S2 has confirmed.
fn leased() -> Table {
    let mut table = cluster_with(3, with_leases());
    table.does(Command::Hold);
    table.split_off(&[3]);
    table.elect_by_hand(1);
    table.does(Command::Read(Some(s(1))));
    table.settle();
    assert!(table.server(1).lease_ends_at(table.cluster.now()).is_some());
    assert!(!table.cluster.met_corrected_rule());
    table
}

#[test]
fn a_server_that_confirmed_a_lease_wins_no_election_until_it_expires() {
    for start in [Command::Timeout(s(2)), Command::SetTimer(s(2), 0)] {
        let mut table = leased();
        table.split_off(&[1]);
        table.does(start);
        table.run(100_000);
        assert_eq!(table.role(2), RoleKind::Candidate, "S3's vote is not enough");
        assert!(table.cluster.met_corrected_rule());
        table.until("S2 or S3 leads", |table| table.leader() != s(1));
        assert_eq!(table.server(1).lease_ends_at(table.cluster.now()), None);
    }
}

#[test]
fn a_leadership_transfer_does_not_wait_for_the_lease() {
    let mut table = leased();
    table.does(Command::Heal);
    table.does(Command::Transfer(s(1), s(2)));
    table.settle();
    assert_eq!(table.leader(), s(2));
    assert!(!table.cluster.met_corrected_rule());
}

#[test]
fn an_election_forced_before_leases_were_switched_on_is_not_forced_afterwards() {
    let mut table = cluster_with(3, Config { lease: false, ..with_leases() });
    table.does(Command::Hold);
    table.elect_by_hand(1);
    table.does(Command::Timeout(s(2)));
    table.does(Command::Set(Settings { raft: with_leases(), ..*table.cluster.settings() }));
    table.deliver(2, 3);
    assert_eq!(table.term(3), 1, "S3 ignores the request");
    assert!(table.cluster.met_corrected_rule());
}

#[test]
fn a_round_that_began_under_other_timeouts_grants_no_lease() {
    let mut table = cluster_with(3, with_leases());
    table.does(Command::Hold);
    table.elect_by_hand(1);
    table.does(Command::Read(Some(s(1))));
    let (min, max) = (5_000_000, 6_000_000);
    let raft =
        Config { election_timeout_min_us: min, election_timeout_max_us: max, ..with_leases() };
    table.does(Command::Set(Settings { raft, ..*table.cluster.settings() }));
    table.settle();
    assert_eq!(table.server(1).lease_ends_at(table.cluster.now()), None);
    assert!(table.cluster.met_corrected_rule());
}

#[test]
fn a_server_that_is_added_again_starts_with_an_empty_pipeline() {
    let mut table = cluster_with(1, Config { pipeline: 2, max_entries: 1, ..Config::default() });
    table.does(Command::Timeout(s(1)));
    table.does(request("a"));
    table.does(request("b"));
    table.does(Command::ChangeMembers(servers(&[1, 2])));
    table.clear();
    table.does(Command::ChangeMembers(servers(&[1])));
    table.run(100_000);
    assert!(!table.cluster.met_corrected_rule());
    table.does(Command::ChangeMembers(servers(&[1, 2])));
    table.until("S2 is a member", |table| table.members() == servers(&[1, 2]));
    assert!(table.cluster.met_corrected_rule());
}

#[test]
fn a_server_that_is_added_again_must_prove_what_it_has() {
    let mut table = Table::held(3);
    table.elect_by_hand(1);
    table.does(Command::ChangeMembers(servers(&[1, 2])));
    table.settle();
    table.does(Command::Wipe(s(3)));
    table.does(Command::ChangeMembers(servers(&[1, 2, 3])));
    assert_eq!(table.members(), servers(&[1, 2]), "S3 has no vote while its log is empty");
    table.settle();
    assert_eq!((table.members(), table.log(3)), (servers(&[1, 2, 3]), table.log(1)));
}

#[test]
fn a_follower_catches_up_while_the_leader_keeps_taking_snapshots() {
    let raft = Config { snapshot_at: Some(2), snapshot_chunk: 1, ..Config::default() };
    let mut table = cluster_with(3, raft);
    table.elect_by_hand(1);
    table.crash(&[3]);
    let load = |table: &mut Table, requests| {
        for _ in 0..requests {
            table.does(Command::Request(Some(s(1)), value("a")));
            table.run(30_000);
        }
    };
    load(&mut table, 20);
    assert!(!table.cluster.met_corrected_rule(), "a crashed follower pins no snapshot");
    table.does(Command::Restart(s(3)));
    load(&mut table, 30);
    assert!(table.commit(3) + 3 >= table.commit(1), "S3 is at {}", table.commit(3));
    assert!(table.cluster.met_corrected_rule());
    table.run(100_000);
    assert!(!table.server(1).is_sending_superseded_snapshot(), "the pinned snapshot is released");
}

#[test]
fn one_slow_disk_delays_only_its_own_server() {
    let mut table = Table::of(3);
    table.elect_by_hand(1);
    table.does(Command::SetDisk(s(2), Some((100_000, 120_000))));
    table.does(request("a"));
    table.run(60_000);
    let written = |table: &Table| [1, 2, 3].map(|id| table.cluster.written_index(s(id)));
    assert_eq!((table.commit(1), written(&table)), (1, [Some(1), Some(0), Some(1)]));
    table.run(100_000);
    assert_eq!(written(&table), [Some(1); 3]);
    table.does(Command::SetDisk(s(2), None));
    table.does(request("b"));
    table.run(20_000);
    assert_eq!(written(&table), [Some(2); 3]);
    let reversed = Command::SetDisk(s(2), Some((2, 1)));
    table.refuses(reversed, Refusal::Settings(SettingsError::DiskRange));
}
