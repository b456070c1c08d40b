//! Tests room hosts that share a three-node NATS cluster.

use std::collections::BTreeMap;
use std::process::Command;
use std::thread;

use room::RoomAction;

use super::client::{Member, large_edit};
use super::nats_servers::{Admin, Server};
use crate::program::host::{Host, Process, ask, eventually};

const WRITERS: u8 = 20;

/// The number of actions per writer. It is large enough that the hosts take a snapshot and purge
/// the stream while the writers are still active.
const ACTIONS_EACH: u64 = 50;

/// Starts two hosts that initially connect to different servers.
fn two_hosts(servers: &[Server; 3]) -> [Host; 2] {
    [0, 1].map(|index| Host::on_nats(&servers[index].url()))
}

/// Renames a participant repeatedly. Returns each action with its acknowledged entry number.
fn write(writer: &mut Member) -> Vec<(u64, RoomAction)> {
    let you = writer.client.participant_id().expect("the writer is a participant").0;
    let actions = (0..ACTIONS_EACH).map(|nth| RoomAction::Rename { name: format!("{you}/{nth}") });
    actions.map(|action| (writer.submit(&action), action)).collect()
}

#[test]
#[ignore = "needs the NATS server"]
fn concurrent_actions_are_neither_lost_nor_duplicated() {
    let servers = Server::cluster();
    let hosts = two_hosts(&servers);
    let mut presenter = Member::presenter(&hosts[0]);
    let code = presenter.client.code().to_owned();
    let mut writers: Vec<Member> = (0..WRITERS)
        .map(|nth| Member::participant(&hosts[usize::from(nth % 2)], &code, 10 + nth))
        .collect();
    let results: Vec<(u64, RoomAction)> = thread::scope(|scope| {
        let threads: Vec<_> = writers.iter_mut().map(|it| scope.spawn(|| write(it))).collect();
        threads.into_iter().flat_map(|it| it.join().expect("the writer finishes")).collect()
    });
    let mut acknowledged: BTreeMap<u64, RoomAction> = results.iter().cloned().collect();
    assert_eq!(acknowledged.len(), results.len(), "two actions were given the same entry number");

    // A participant does not get the others' entries, so end with one that everyone gets.
    let last = u64::from(WRITERS) * (1 + ACTIONS_EACH) + 1;
    acknowledged.insert(presenter.submit(&ask(1)), ask(1));
    presenter.read_until(last);
    let room = presenter.client.room().clone();
    assert_eq!(room.number, last);
    assert!(room.participants.values().all(|it| it.action_count == 1 + ACTIONS_EACH), "{room:?}");
    for writer in &mut writers {
        writer.read_until(last);
        let you = writer.client.participant_id().expect("the writer is a participant");
        assert_eq!(writer.client.room().seen_by(you), room.seen_by(you));
        for (number, entry) in writer.log.range(u64::from(WRITERS) + 1..) {
            assert_eq!(acknowledged.get(number), Some(&entry.action));
        }
    }
    let fresh_host = Host::on_nats(&servers[2].url());
    assert_eq!(*Member::presenter(&fresh_host).client.room(), room);
}

#[test]
#[ignore = "needs the NATS server"]
fn followers_keep_up_when_any_one_server_is_killed() {
    let mut servers = Server::cluster();
    let hosts = two_hosts(&servers);
    let mut presenter = Member::presenter(&hosts[0]);
    let code = presenter.client.code().to_owned();
    let mut participant = Member::participant(&hosts[1], &code, 2);
    drop(Member::participant(&hosts[1], &code, 3));
    let mut last = 2;
    // Start with the stream's leader, whose loss forces an election.
    let leader = Admin::connect(&servers[0]).healthy_leader();
    for index in [0, 1, 2].map(|offset| (leader + offset) % 3) {
        servers[index].process.kill();
        for _ in 0..3 {
            last += 1;
            assert_eq!(presenter.submit(&ask(last)), last);
            // Rejoining writes nothing, so this checks that the second host catches up even without
            // a write conflict.
            let visitor = Member::participant(&hosts[1], &code, 3);
            assert_eq!(visitor.client.room().exam_number(), Some(last), "the room is stale");
            participant.read_until(last);
        }
        servers[index].restart();
        Admin::connect(&servers[index]).healthy_leader();
    }
    presenter.read_until(last);
    let you = participant.client.participant_id().expect("it has joined");
    assert_eq!(presenter.client.room().seen_by(you), participant.client.room().seen_by(you));
}

#[test]
#[ignore = "needs the NATS server"]
fn a_host_disconnects_its_pages_when_the_cluster_loses_its_majority() {
    let mut servers = Server::cluster::<3>();
    let host = Host::on_nats(&servers[0].url());
    let presenter = Member::presenter(&host);
    let mut participant = host.join(presenter.client.code(), 2);
    servers[1..].iter_mut().for_each(|server| server.process.kill());
    while participant.receive().is_some() {}
    assert_eq!(participant.close_code, Some(4503));
}

#[test]
#[ignore = "needs the NATS server"]
fn a_cluster_of_two_is_explained_while_the_host_waits_for_a_third_server() {
    let servers = Server::cluster::<2>();
    let arguments = ["serve", "--port", "0", "--nats", &servers[0].url()];
    let host = Process::spawn(Command::new(env!("CARGO_BIN_EXE_raft-workshop")).args(arguments));
    let log = eventually("the host reports it", || Some(host.log()).filter(|it| !it.is_empty()));
    assert!(log.starts_with("warning: the NATS cluster has too few servers"), "{log}");
}

#[test]
#[ignore = "needs the NATS server"]
fn a_backup_moves_the_rooms_of_a_single_server_to_a_cluster() {
    let single = Server::start("");
    let host = Host::on_nats(&single.url());
    let mut presenter = Member::presenter(&host);
    drop(Member::participant(&host, presenter.client.code(), 2));
    for nth in 0..4 {
        presenter.submit(&large_edit(nth));
    }
    presenter.submit(&ask(7));
    let admin = Admin::connect(&single);
    eventually("the stream has a gap", || (admin.info().state.first_sequence > 1).then_some(()));
    drop(host);
    let backup = admin.backup();

    let mut servers = Server::cluster::<3>();
    let admin = Admin::connect(&servers[0]);
    admin.restore(&backup, 3);
    // NATS calls a replica current before it has copied the backup.
    eventually("every server has the rooms", || {
        servers.iter().all(|server| server.stored_bytes() > 190_000).then_some(())
    });
    admin.healthy_leader();
    let host = Host::on_nats(&servers[0].url());
    let mut moved = Member::presenter(&host);
    assert!(moved.client.room() == presenter.client.room());
    moved.submit(&ask(8));

    // The server that received the backup is not the only one that has it.
    let leader = admin.healthy_leader();
    servers[leader].process.kill();
    let host = Host::on_nats(&servers[(leader + 1) % 3].url());
    assert!(Member::presenter(&host).client.room() == moved.client.room());
}

#[test]
#[ignore = "needs the NATS server"]
fn a_cluster_holds_a_large_room() {
    let servers = Server::cluster::<3>();
    let admin = Admin::connect(&servers[0]);
    let host = Host::on_nats(&servers[0].url());
    assert_eq!(admin.info().config.num_replicas, 3);
    admin.healthy_leader();
    // This yields snapshots of nearly the maximum message size.
    let mut presenter = Member::presenter(&host);
    for nth in 0..40 {
        presenter.submit(&large_edit(nth.min(18)));
    }
    eventually("superseded messages are purged", || {
        (admin.info().state.messages < 25).then_some(())
    });
    let fresh_host = Host::on_nats(&servers[1].url());
    let visitor = Member::participant(&fresh_host, presenter.client.code(), 2);
    assert!(visitor.client.room().groups == presenter.client.room().groups);
}
